"""When a digest is worth sending, and what a person's settings suppress."""

from datetime import UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.domain.actions import ActionItem, ActionStatus, ActionView
from bot.domain.actions.reminders import ReminderTask
from bot.domain.group.models import Person
from bot.domain.inbox import Inbox
from bot.domain.polls import Poll
from bot.domain.waiting.models import Waiting
from bot.domain.waiting.policy import Notice, is_covered_by_digest, is_digest_due, wants

from support.factories import NOW, make_practice

MONDAY = date(2026, 11, 23)
WEEK = timedelta(weeks=1)


def action(due_in):
    due_on = None if due_in is None else MONDAY + timedelta(days=due_in)
    return ActionView(
        action=ActionItem(number=1, title="Do", due_on=due_on), action_id=1
    )


def is_due(waiting, *, weeks_ago=1, replies_for_cluster=True):
    return is_digest_due(
        waiting,
        today=MONDAY,
        zone=ZoneInfo("UTC"),
        last_sent=MONDAY - weeks_ago * WEEK,
        replies_for_cluster=replies_for_cluster,
    )


@pytest.mark.parametrize(
    ("due_in", "after_a_week", "after_four_weeks"),
    [
        pytest.param(0, True, True, id="due today"),
        pytest.param(6, True, True, id="due on Sunday"),
        pytest.param(7, False, False, id="due next week"),
        pytest.param(28, False, False, id="due in four weeks"),
        pytest.param(29, False, False, id="due next month"),
        pytest.param(None, False, True, id="undated"),
        pytest.param(-20, False, True, id="overdue"),
        pytest.param(-21, True, True, id="three weeks overdue"),
    ],
)
def test_action_prompts_a_digest(due_in, after_a_week, after_four_weeks):
    waiting = Waiting(actions=(action(due_in),))

    assert is_due(waiting) is after_a_week
    assert is_due(waiting, weeks_ago=4) is after_four_weeks


def test_co_owner_gets_no_digest_for_an_action():
    for due_in in (0, -21):
        waiting = Waiting(actions=(action(due_in),), helping=frozenset({1}))
        assert not is_due(waiting, weeks_ago=4)


def test_only_the_representative_gets_a_digest_for_a_poll():
    poll = Poll(
        number=1,
        title="Dates",
        zone="UTC",
        duration_minutes=60,
        mode="online",
        deadline_at=NOW + timedelta(days=4),
    )

    assert is_due(Waiting(polls=(poll,)))
    assert not is_due(Waiting(polls=(poll,)), replies_for_cluster=False)


def test_chair_hears_of_an_overdue_action_when_it_arrives_and_then_monthly():
    arrived = Waiting(inbox=Inbox(overdue_actions=(action(-28),)))
    known = Waiting(inbox=Inbox(overdue_actions=(action(-35),)))

    assert is_due(arrived)
    assert not is_due(known)
    assert is_due(Waiting(inbox=Inbox(overdue_actions=(action(-70),))), weeks_ago=4)


@pytest.mark.parametrize(
    ("person", "wanted"),
    [
        (Person(), set(Notice)),
        (Person(wants_digest=False), {Notice.REQUEST, Notice.REMINDER}),
        (Person(is_reminded=False), {Notice.REQUEST}),
        (Person(paused_until=MONDAY), set()),
        (Person(paused_until=MONDAY - timedelta(days=1)), set(Notice)),
    ],
)
def test_settings_suppress_notices(person, wanted):
    assert {notice for notice in Notice if wants(person, notice, MONDAY)} == wanted


def test_practice_prompts_a_digest_for_the_chair_but_an_idea_none_for_its_author():
    practices = (make_practice(),)

    assert is_due(Waiting(inbox=Inbox(submitted=practices)))
    assert not is_due(Waiting(ideas=practices), weeks_ago=4)


@pytest.mark.parametrize(
    ("person", "due_in", "snoozed_until", "expected"),
    [
        (Person(), 1, None, True),
        (Person(), 6, None, True),
        (Person(), 0, None, False),
        (Person(), None, None, False),
        (Person(), 4, MONDAY + timedelta(days=1), False),
        (Person(wants_digest=False), 4, None, False),
        (Person(paused_until=MONDAY), 4, None, False),
    ],
)
def test_digest_replaces_the_early_reminder(person, due_in, snoozed_until, expected):
    task = ReminderTask(
        id=1,
        number=1,
        status=ActionStatus.OPEN,
        due_on=action(due_in).action.due_on,
        snoozed_until=snoozed_until,
    )

    assert is_covered_by_digest(person, task) is expected


@pytest.mark.parametrize(("days", "expected"), [(28, True), (29, False)])
def test_poll_prompts_a_digest_up_to_four_weeks_ahead(days, expected):
    deadline = datetime.combine(MONDAY + timedelta(days), time(12), UTC)
    poll = Poll(
        number=1,
        title="Dates",
        zone="UTC",
        duration_minutes=60,
        mode="online",
        deadline_at=deadline,
    )

    assert is_due(Waiting(polls=(poll,)), weeks_ago=4) is expected

"""Open actions on the agenda, and their due dates when a meeting is moved."""

from datetime import UTC, date, datetime

import pytest

from bot.domain.actions import ActionItem, ActionStatus
from storage.actions import records as action_rows
from storage.group import clusters, sigs
from templates.common import buttons

from support.clocks import Clock, tick
from support.groups import TEAM
from support.meetings.scenarios_meetings import (
    CHANNEL,
    add_meeting_now,
    posted,
    run_command,
    seed_meeting,
)
from support.slack.forms import messages_with

pytestmark = pytest.mark.extended

TUESDAY = date(2026, 12, 8)
THURSDAY = date(2026, 12, 10)
FRIDAY = date(2026, 12, 11)
QUESTION = "still due on"
SETTLED = "no more due dates to move"


class Group:
    """M-2 is on TUESDAY, and actions belong to the member's cluster."""

    def __init__(self, slack, convenor):
        self.slack = slack
        self.convenor = convenor
        self.db = convenor.deps.db
        self.member, _, self.chair, _ = seed_meeting(slack, convenor)
        with self.db.read() as session:
            self.sig = sigs.by_channel(session, TEAM, CHANNEL)
            self.owner = clusters.active(session, self.sig.id)[0].key
        self.add_meeting(TUESDAY)

    def add_meeting(self, day):
        start = datetime(day.year, day.month, day.day, 10, tzinfo=UTC)
        add_meeting_now(self.db, self.sig.id, start)

    def add(self, *titles, due_on=TUESDAY, **values):
        with self.db.begin() as session:
            for title in titles:
                action = ActionItem(
                    number=0, title=title, owner=self.owner, due_on=due_on, **values
                )
                action_rows.add(session, self.sig.id, action)

    def due_dates(self):
        tick(self.convenor)
        with self.db.read() as session:
            return [a.due_on for a in action_rows.all_actions(session, self.sig.id)]

    def submit(self, **values):
        self.slack.wait_until(lambda: self.chair.view is not None)
        self.chair.fill(values)
        assert self.chair.submit().errors == {}

    def move(self, day, name="M-2", **values):
        assert self.chair.command("/meeting", f"move {name}", channel=CHANNEL).ok
        self.submit(day=day.isoformat(), **values)
        tick(self.convenor)

    def told(self, words, person=None):
        messages = (person or self.chair).direct_messages()
        return [message for message in messages if words in str(message.blocks)]

    def wait_for(self, words):
        self.slack.wait_until(lambda: self.told(words))
        return self.told(words)[-1]

    def move_all(self, day):
        label = f"Move all to {day.day} {day:%B %Y}"
        self.chair.press(self.wait_for(label), label)
        self.slack.wait_until(lambda: not self.told(label))


@pytest.fixture
def clock():
    return Clock(datetime(2026, 11, 18, 12, tzinfo=UTC))


@pytest.fixture
def group(slack, convenor):
    yield Group(slack, convenor)
    assert slack.complaints == []


def test_due_dates_follow_a_meeting_in_one_press_and_back(group):
    group.add("Send figures", "Book a room")
    group.add("Print flyers", due_on=FRIDAY)
    group.add("Draft the agenda", status=ActionStatus.DONE)

    group.move(THURSDAY)

    assert "2 open actions are still due on" in group.wait_for(QUESTION).text
    assert group.due_dates() == [TUESDAY, TUESDAY, FRIDAY, TUESDAY]
    assert group.told("changed the due date", group.member) == []

    group.move_all(THURSDAY)

    # Before any tick, as a second sender could take one of the two notices.
    group.slack.wait_until(lambda: group.told("due date of *A-2*", group.member))
    assert group.due_dates() == [THURSDAY, THURSDAY, FRIDAY, TUESDAY]
    (notice,) = group.told("changed the due date", group.member)
    assert "A-1" in notice.text

    group.move(TUESDAY)
    group.move_all(TUESDAY)

    assert group.due_dates() == [TUESDAY, TUESDAY, FRIDAY, TUESDAY]


def test_one_due_date_can_follow_without_the_others(group):
    group.add("Send figures", "Submit the application")
    group.move(THURSDAY)

    value = buttons.value_of(group.sig.id, "/action due A-1 2026-12-10")
    group.chair.press(group.wait_for(QUESTION), "Move", value=value)

    assert "A-1" not in str(group.wait_for("1 open action is").blocks)
    assert group.due_dates() == [THURSDAY, TUESDAY]


def test_unanswered_question_follows_further_moves(group):
    group.add("Send figures", "Book a room")
    group.move(THURSDAY)
    group.wait_for(QUESTION)

    group.move(FRIDAY)

    assert group.told(QUESTION) == [group.wait_for("Move all to 11 December")]

    group.move(TUESDAY)

    group.wait_for(SETTLED)
    assert group.told(QUESTION) == []
    assert group.due_dates() == [TUESDAY, TUESDAY]


def test_cancelling_the_meeting_settles_the_question(group):
    group.add("Send figures")
    group.move(THURSDAY)
    group.wait_for(QUESTION)

    group.chair.command("/meeting", "cancel M-2", channel=CHANNEL)
    group.submit()

    group.wait_for(SETTLED)


def test_nothing_is_asked_while_the_day_has_a_meeting(group):
    group.add("Send figures")
    group.move(TUESDAY, time="15:30")
    group.add_meeting(TUESDAY)
    group.move(THURSDAY)

    assert group.told(QUESTION) == []


def test_long_list_is_moved_in_parts(group):
    group.add(*["Send figures"] * 101, *(f"Task {n}" for n in range(15)))
    group.move(THURSDAY)

    group.chair.press(group.wait_for(QUESTION), "Move")
    group.wait_for("but 16 open actions are")

    assert group.due_dates() == [THURSDAY] * 100 + [TUESDAY] * 16
    assert "list the other 1 once" in str(group.wait_for(QUESTION).blocks)

    group.chair.press(group.wait_for(QUESTION), "Move all to 10 December 2026")
    group.wait_for("1 open action is")

    assert group.due_dates() == [THURSDAY] * 115 + [TUESDAY]


def test_due_dates_can_follow_a_series(group):
    text = "schedule every Friday from 11 December at 10:00"
    group.chair.command("/meeting", text, channel=CHANNEL)
    group.submit()
    group.submit()
    group.add("Send figures", "Book a room", due_on=FRIDAY)

    group.move(THURSDAY, "M-3", scope="following")
    group.submit()
    group.submit()
    group.move_all(THURSDAY)

    assert group.due_dates() == [THURSDAY, THURSDAY]


@pytest.mark.parametrize("is_posted", [False, True])
def test_agenda_leads_to_the_actions_that_it_omits(group, clock, is_posted):
    group.add(*(f"Task {n}" for n in range(1, 9)))
    if is_posted:
        group.move(THURSDAY)  # which plans its reminders
        clock.moment = datetime(2026, 12, 7, 12, tzinfo=UTC)
        tick(group.convenor)
        agenda = posted(group.slack, group.chair, "and 3 more")
    else:
        agenda = run_command(
            group.slack, group.chair, "/meeting", "agenda M-2", "and 3 more"
        )

    group.chair.press(agenda, "All open actions")

    group.slack.wait_until(lambda: messages_with(group.chair, CHANNEL, "actions: 8"))
    (listing,) = messages_with(group.chair, CHANNEL, "actions: 8")
    assert listing.ephemeral
    assert "Task 8" in str(listing.blocks)
    assert messages_with(group.chair, CHANNEL, "and 3 more")


def test_short_agenda_needs_no_button(group):
    group.add(*(f"Task {n}" for n in range(1, 6)))

    agenda = run_command(group.slack, group.chair, "/meeting", "agenda M-2", "Task 5")

    assert "All open actions" not in str(agenda.blocks)

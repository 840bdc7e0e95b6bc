"""Missing minutes: the minute-taker is asked, then reminded twice."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from sqlmodel import select

from bot.domain.common.outbox import MessageKind, MessageState
from bot.domain.common.permissions import Role
from bot.domain.group.models import Sig
from bot.domain.meetings import MeetingStatus, MinutesStatus
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.meetings import reminders as meeting_reminders
from storage import meetings
from storage.common import outbox
from storage.group import members, sigs
from storage.tables import OutboxRow
from templates.minutes import requests as request_views

from support.factories_meetings import a_meeting
from support.groups import TEAM, a_caller
from support.planned_meetings import CHANNEL, LEASE, START, change, schedule

BRUSSELS = ZoneInfo("Europe/Brussels")


@pytest.fixture
def sig(database):
    with database.begin() as session:
        sig = sigs.add(session, Sig(name="Group"))
        return sigs.bind(session, sig.id, team_id=TEAM, channel_id=CHANNEL)


def nags(database, state=MessageState.PENDING):
    with database.read() as session:
        query = select(OutboxRow).where(
            OutboxRow.kind == MessageKind.MINUTES_MISSING.value,
            OutboxRow.state == state,
        )
        rows = session.exec(query.order_by(OutboxRow.due_at, OutboxRow.recipient))
        return [
            (row.recipient, row.due_at.astimezone(BRUSSELS).strftime("%a %H:%M"))
            for row in rows
        ]


@pytest.fixture
def held(database, sig):
    """A meeting of Tuesday, 14:00 to 15:00 in Brussels, without minutes."""
    a_caller(database, sig, Role.SECRETARIAT, "USECRETARIAT")
    a_caller(database, sig, Role.CHAIR, "UCHAIR")
    meeting = schedule(database, sig, a_meeting(status=MeetingStatus.HELD), now=START)
    meeting_reminders.plan_all(database, lambda: START)
    return meeting


def test_the_secretariat_is_asked_at_the_end_and_reminded_twice(database, held):
    times = ("Tue 15:00", "Fri 09:00", "Wed 09:00")

    assert nags(database) == [("USECRETARIAT", each) for each in times]


def test_nothing_is_asked_once_the_minutes_are_posted(database, sig, held):
    change(database, sig, held, now=START, minutes_status=MinutesStatus.CIRCULATED)

    assert nags(database) == []


def test_after_a_break_there_is_one_word_and_not_one_for_every_day(database, held):
    monday = datetime(2026, 12, 14, 10, tzinfo=UTC)

    for _ in range(2):
        meeting_reminders.plan_all(database, lambda: monday)

    due_now = [message for message, _ in due_nags(database, monday)]
    assert [message.recipient for message in due_now] == ["USECRETARIAT"]


def due_nags(database, now):
    with database.begin() as session:
        found = []
        while message := outbox.claim(session, now, LEASE, "worker"):
            found += [message] if message.not_after > now else []
    told = [
        (message, meeting_reminders.missing_minutes_for_message(database, message))
        for message in found
    ]
    return [(message, missing) for message, missing in told if missing]


def test_without_a_secretariat_the_chair_hears_of_it(database, sig):
    a_caller(database, sig, Role.CHAIR, "UCHAIR")
    a_caller(database, sig, Role.MEMBER, "UMEMBER")

    schedule(database, sig, a_meeting(status=MeetingStatus.HELD), now=START)

    assert {to for to, _ in nags(database)} == {"UCHAIR"}


def test_it_waits_for_the_morning_of_who_reads_it(database, sig, held):
    with database.begin() as session:
        person = members.find_person(session, TEAM, "USECRETARIAT")
        members.save_person(session, replace(person, zone="America/New_York"))

    meeting_reminders.plan_all(database, lambda: START)

    assert nags(database)[1] == ("USECRETARIAT", "Fri 15:00")


def test_the_word_is_private_and_says_what_to_do(database, sig, held):
    friday = datetime(2026, 12, 11, 8, tzinfo=UTC)

    ((message, missing),) = due_nags(database, friday)

    text = str(request_views.request(missing).content())
    assert message.recipient == "USECRETARIAT"
    assert "no minutes yet for *M-1: Monthly meeting*" in text
    assert "Add notes" in text
    assert "It didn't take place" not in text


@pytest.mark.parametrize(
    "changes",
    [
        {"minutes_status": MinutesStatus.CIRCULATED},
        {"minutes_status": MinutesStatus.APPROVED},
        {"status": MeetingStatus.CANCELLED},
    ],
)
def test_a_word_on_its_way_is_not_said_once_it_is_untrue(database, sig, held, changes):
    friday = datetime(2026, 12, 11, 8, tzinfo=UTC)
    with database.begin() as session:
        claimed = outbox.claim(session, friday, LEASE, "worker")
        meetings.change(session, sig.id, replace(held, **changes))

    assert meeting_reminders.missing_minutes_for_message(database, claimed) is None


def test_a_group_that_comes_with_its_history_is_not_asked_about_it(database, sig, held):
    with database.begin() as session:
        meeting_reminders.replan(
            UnitOfWork(session=session, sig=sig, now=START + timedelta(days=61))
        )

    assert nags(database) == []


def test_one_that_nobody_ended_is_asked_about_too(database, sig):
    a_caller(database, sig, Role.CHAIR, "UCHAIR")
    schedule(database, sig, now=START)
    friday = datetime(2026, 12, 11, 8, tzinfo=UTC)

    found = due_nags(database, friday)

    assert "It didn't take place" in str(request_views.request(found[0][1]).content())

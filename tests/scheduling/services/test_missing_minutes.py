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
from storage.common import outbox
from storage.group import members, sigs
from storage.meetings import records as meetings
from storage.tables import OutboxRow
from templates.minutes import requests as request_views

from support.groups import TEAM, add_caller
from support.meetings.factories_meetings import make_meeting
from support.meetings.planned_meetings import CHANNEL, LEASE, START, change, schedule

pytestmark = pytest.mark.extended

BRUSSELS = ZoneInfo("Europe/Brussels")


@pytest.fixture
def sig(database):
    with database.begin() as session:
        sig = sigs.add(session, Sig(name="Group"))
        return sigs.bind(session, sig.id, team_id=TEAM, channel_id=CHANNEL)


def requests(database, state=MessageState.PENDING):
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
    add_caller(database, sig, Role.SECRETARIAT, "USECRETARIAT")
    add_caller(database, sig, Role.CHAIR, "UCHAIR")
    meeting = schedule(
        database, sig, make_meeting(status=MeetingStatus.HELD), now=START
    )
    meeting_reminders.plan_all(database, lambda: START)
    return meeting


def test_secretariat_is_asked_at_end_and_reminded_twice(database, held):
    times = ("Tue 15:00", "Fri 09:00", "Wed 09:00")

    assert requests(database) == [("USECRETARIAT", at) for at in times]


def test_posted_minutes_cancel_requests(database, sig, held):
    change(database, sig, held, now=START, minutes_status=MinutesStatus.CIRCULATED)

    assert requests(database) == []


def test_one_request_is_sent_after_outage(database, held):
    monday = datetime(2026, 12, 14, 10, tzinfo=UTC)

    for _ in range(2):
        meeting_reminders.plan_all(database, lambda: monday)

    due_now = [message for message, _ in due_requests(database, monday)]
    assert [message.recipient for message in due_now] == ["USECRETARIAT"]


def due_requests(database, now):
    with database.begin() as session:
        claimed = []
        while message := outbox.claim(session, now, LEASE, "worker"):
            claimed += [message] if message.not_after > now else []
    loaded = [
        (message, meeting_reminders.load_missing_minutes(database, message))
        for message in claimed
    ]
    return [(message, missing) for message, missing in loaded if missing]


def test_chair_is_asked_without_secretariat(database, sig):
    add_caller(database, sig, Role.CHAIR, "UCHAIR")
    add_caller(database, sig, Role.MEMBER, "UMEMBER")

    schedule(database, sig, make_meeting(status=MeetingStatus.HELD), now=START)

    assert {to for to, _ in requests(database)} == {"UCHAIR"}


def test_reminder_uses_recipients_zone(database, sig, held):
    with database.begin() as session:
        person = members.find_person(session, TEAM, "USECRETARIAT")
        members.save_person(session, replace(person, zone="America/New_York"))

    meeting_reminders.plan_all(database, lambda: START)

    assert requests(database)[1] == ("USECRETARIAT", "Fri 15:00")


def test_request_is_private_and_offers_add_notes(database, sig, held):
    friday = datetime(2026, 12, 11, 8, tzinfo=UTC)

    ((message, missing),) = due_requests(database, friday)

    text = str(request_views.minutes_request(missing).content())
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
def test_obsolete_claimed_request_loads_nothing(database, sig, held, changes):
    friday = datetime(2026, 12, 11, 8, tzinfo=UTC)
    with database.begin() as session:
        claimed = outbox.claim(session, friday, LEASE, "worker")
        meetings.change(session, sig.id, replace(held, **changes))

    assert meeting_reminders.load_missing_minutes(database, claimed) is None


def test_old_meeting_gets_no_requests(database, sig, held):
    with database.begin() as session:
        meeting_reminders.replan(
            UnitOfWork(session=session, sig=sig, now=START + timedelta(days=61))
        )

    assert requests(database) == []


def test_meeting_that_was_never_ended_is_asked_about(database, sig):
    add_caller(database, sig, Role.CHAIR, "UCHAIR")
    schedule(database, sig, now=START)
    friday = datetime(2026, 12, 11, 8, tzinfo=UTC)

    claimed = due_requests(database, friday)

    assert "It didn't take place" in str(
        request_views.minutes_request(claimed[0][1]).content()
    )

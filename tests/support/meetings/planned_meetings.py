"""Helpers for changing stored meetings and inspecting the queued messages."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

from sqlmodel import select

from bot.domain.common.outbox import MessageState
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.meetings import reminders as meeting_reminders
from storage.common import outbox
from storage.meetings import records as meetings
from storage.tables import OutboxRow

from support.meetings.factories_meetings import make_meeting

CHANNEL = "CSIG"
START = datetime(2026, 12, 8, 13, tzinfo=UTC)
LONG_BEFORE = START - timedelta(days=40)
LEASE = timedelta(seconds=60)


def schedule(database, sig, meeting=None, *, now=LONG_BEFORE):
    with database.begin() as session:
        added = meetings.add(session, sig.id, meeting or make_meeting())
        meeting_reminders.replan(
            UnitOfWork(session=session, sig=sig, now=now), [added.number]
        )
    return added


def change(database, sig, meeting, *, now=LONG_BEFORE, **changes):
    with database.begin() as session:
        changed = meetings.change(session, sig.id, replace(meeting, **changes))
        meeting_reminders.replan(
            UnitOfWork(session=session, sig=sig, now=now), [meeting.number]
        )
    return changed


def moved(meeting, **delta):
    later = timedelta(**delta)
    return {
        "starts_local": meeting.starts_local + later,
        "starts_at": meeting.starts_at + later,
    }


def planned(database, state=MessageState.PENDING):
    """Return the pending messages and when they are due."""
    with database.read() as session:
        query = select(OutboxRow).where(OutboxRow.state == state)
        return [
            (row.recipient, row.due_at)
            for row in session.exec(query.order_by(OutboxRow.due_at, OutboxRow.id))
        ]


def outbox_rows(database):
    with database.read() as session:
        rows = session.exec(select(OutboxRow).order_by(OutboxRow.id))
        return [(row.id, row.key, row.state, row.due_at, row.not_after) for row in rows]


def default_reminders(start=START):
    steps = ({"days": 14}, {"days": 5}, {"days": 1}, {"minutes": 15})
    return [(CHANNEL, start - timedelta(**step)) for step in steps]


def claim_due(database, now):
    """Claim the due messages, as the worker does, and return them rendered."""
    claimed = []
    with database.begin() as session:
        while message := outbox.claim(session, now, LEASE, "worker"):
            claimed.append(message)
    return [
        (message, meeting_reminders.load_reminder(database, message))
        for message in claimed
    ]

"""Rescheduling, cancelling and reopening happen once and never silently."""

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest
from sqlmodel import select

from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
    NotFoundError,
)
from bot.domain.common.outbox import MessageKind, MessageState
from bot.domain.common.permissions import Role
from bot.domain.group.models import Sig
from bot.domain.meetings import MeetingStatus
from bot.domain.scheduling.planning import meeting_form_values
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.scheduling import commands as scheduling_commands
from bot.services.scheduling import notifications as meeting_notifications
from storage.common import outbox
from storage.group import sigs
from storage.meetings import records as meetings
from storage.tables import AuditEventRow, OutboxRow
from templates.scheduling import messages

from support.groups import TEAM, add_caller
from support.meetings.factories_meetings import make_meeting

pytestmark = pytest.mark.extended

NOW = datetime(2026, 11, 20, 9, tzinfo=UTC)
NOTICES = {
    MessageKind.MEETING_ANNOUNCED,
    MessageKind.MEETING_MOVED,
    MessageKind.MEETING_CHANGED,
    MessageKind.MEETING_CANCELLED,
    MessageKind.MEETING_REOPENED,
}


def clock():
    return NOW


@pytest.fixture
def sig(database):
    return add_group(database, "CSIG")


@pytest.fixture
def chair(database, sig):
    return add_caller(database, sig, Role.CHAIR)


@pytest.fixture
def planned(database, sig, chair):
    with database.begin() as session:
        return scheduling_commands.create(
            UnitOfWork(session=session, sig=sig, now=NOW), make_meeting()
        )


def add_group(database, channel):
    with database.begin() as session:
        sig = sigs.add(session, Sig(name=f"Group {channel}"))
        return sigs.bind(session, sig.id, team_id=TEAM, channel_id=channel)


def move(database, chair, meeting, *, now=NOW, **values):
    return scheduling_commands.reschedule(
        database,
        lambda: now,
        caller=chair,
        number=meeting.number,
        version=meeting.version,
        values=meeting_form_values(meeting) | values,
    )


def cancel(database, chair, meeting, reason="Too few can come."):
    return scheduling_commands.cancel(
        database,
        clock,
        caller=chair,
        number=meeting.number,
        version=meeting.version,
        values={"reason": reason},
    )


def reopen(database, chair, meeting, now=NOW):
    return scheduling_commands.reopen(
        database, lambda: now, caller=chair, text=meeting.ref
    )


def reload(database, meeting):
    with database.read() as session:
        return meetings.find_by_id(session, meeting.id)[1]


def pending_notices(database):
    """Return the kinds of the pending announcements."""
    with database.read() as session:
        rows = session.exec(select(OutboxRow).order_by(OutboxRow.id))
        return [
            row.kind
            for row in rows
            if row.state is MessageState.PENDING and row.kind in NOTICES
        ]


def test_moved_meeting_keeps_number_and_uid(database, chair, planned):
    day = (planned.starts_local + timedelta(days=7)).date()

    result = move(database, chair, planned, day=day.isoformat(), reason="Conference")

    saved = reload(database, planned)
    assert result.meeting == saved
    assert (saved.number, saved.uid) == (planned.number, planned.uid)
    assert saved.starts_local.date() == day
    assert saved.moved_from == planned.starts_local.date()
    assert (saved.sequence, saved.note) == (1, "Conference")
    assert pending_notices(database) == [MessageKind.MEETING_MOVED]
    with database.read() as session:
        verbs = [row.verb for row in session.exec(select(AuditEventRow))]
    assert verbs == ["scheduled", "moved"]


def test_second_move_supersedes_first_notice(database, chair, planned):
    first = move(database, chair, planned, time="15:00").meeting

    move(database, chair, first, time="16:00")

    assert pending_notices(database) == [MessageKind.MEETING_MOVED]
    with database.read() as session:
        key = f"meeting:{planned.id}:meeting_moved:1:channel"
        superseded = outbox.by_key(session, key)
    assert meeting_notifications.load_announcement(database, superseded) is None


def test_repeated_move_is_noop(database, chair, planned):
    first = move(database, chair, planned, time="15:00")

    repeat = move(database, chair, planned, time="15:00")

    assert (first.is_new, repeat.is_new, repeat.is_stale) == (True, False, False)
    assert repeat.meeting == first.meeting


def test_stale_move_changes_nothing(database, chair, planned):
    first = move(database, chair, planned, time="15:00")

    second = move(database, chair, planned, time="16:00")

    assert second.is_stale
    assert second.meeting == first.meeting == reload(database, planned)


def test_new_link_is_not_a_move(database, chair, planned):
    result = move(database, chair, planned, join_url="https://example.org/new")

    assert (result.meeting.sequence, result.meeting.moved_from) == (1, None)
    assert pending_notices(database) == [MessageKind.MEETING_CHANGED]


@pytest.mark.parametrize(
    ("values", "field"),
    [
        ({"day": "2026-11-19"}, "day"),
        ({"day": "2026-11-20", "time": "09:59"}, "day"),
        ({"join_url": "ftp://example.org"}, "join_url"),
        ({"zone": "Moon/Tranquility"}, "zone"),
        ({"duration": "-30"}, "duration"),
        ({"reason": "x" * 301}, "reason"),
    ],
)
def test_invalid_move_reports_field_error(database, chair, planned, values, field):
    with pytest.raises(InvalidInputError) as caught:
        move(database, chair, planned, **values)

    assert list(caught.value.fields) == [field]
    assert reload(database, planned) == planned


def test_move_into_dst_gap_shifts_forward(database, chair, planned):
    result = move(database, chair, planned, day="2027-03-28", time="02:30")

    assert result.meeting.starts_local.isoformat() == "2027-03-28T03:30:00"
    assert result.meeting.starts_at.isoformat() == "2027-03-28T01:30:00+00:00"


def test_cancel_and_reopen_are_idempotent(database, chair, planned):
    cancelled = cancel(database, chair, planned).meeting
    assert cancel(database, chair, planned).meeting == cancelled
    assert pending_notices(database) == [MessageKind.MEETING_CANCELLED]

    reopened = reopen(database, chair, planned).meeting
    assert reopen(database, chair, planned).meeting == reopened

    assert (cancelled.sequence, reopened.sequence) == (1, 2)
    assert cancelled.cancelled_reason == "Too few can come."
    assert (reopened.status, reopened.cancelled_reason) == (MeetingStatus.SCHEDULED, "")
    assert reopened.uid == planned.uid
    assert pending_notices(database) == [MessageKind.MEETING_REOPENED]


def test_reopening_is_announced_whatever_reason_was_typed(database, chair, planned):
    cancel(database, chair, planned, reason="It did not take place.")

    reopen(database, chair, planned)

    assert pending_notices(database) == [MessageKind.MEETING_REOPENED]


def test_typed_reason_is_never_one_of_the_bots_own(database, chair, planned):
    cancel(database, chair, planned, reason="It did not take place.")

    assert reload(database, planned).cancelled_reason == "It did not take place"


def test_meeting_marked_as_not_held_is_reopened_quietly(database, chair, planned):
    now = planned.ends_at
    marked = scheduling_commands.mark_not_held(
        database, lambda: now, caller=chair, number=planned.number
    )

    reopened = reopen(database, chair, planned, now=now)

    assert marked.cancelled_reason == "It did not take place."
    assert "announce" not in str(messages.saved(reopened))
    assert reload(database, planned).is_assumed_held
    assert MessageKind.MEETING_REOPENED not in pending_notices(database)


def test_cancel_needs_no_reason(database, chair, planned):
    cancel(database, chair, planned, reason=" ")

    assert reload(database, planned).is_cancelled


def test_cancelled_meeting_cannot_be_moved(database, chair, planned):
    cancel(database, chair, planned)

    with pytest.raises(InvalidTransitionError, match="/meeting reopen M-1"):
        move(database, chair, planned, time="15:00")


def test_past_meeting_cannot_be_reopened(database, chair, planned):
    cancel(database, chair, planned)

    with pytest.raises(
        InvalidTransitionError, match="M-1 is in the past, so it can't be restored"
    ):
        reopen(database, chair, planned, now=planned.starts_at)

    assert reload(database, planned).status is MeetingStatus.CANCELLED


@pytest.mark.parametrize("status", [MeetingStatus.HELD, MeetingStatus.IN_PROGRESS])
def test_started_meeting_cannot_be_changed(database, chair, planned, status):
    with database.begin() as session:
        held = meetings.change(session, 1, replace(planned, status=status))

    with pytest.raises(InvalidTransitionError):
        move(database, chair, held, time="15:00")
    with pytest.raises(InvalidTransitionError):
        cancel(database, chair, held)
    with pytest.raises(InvalidTransitionError):
        reopen(database, chair, held)

    assert reload(database, planned) == held


def test_meeting_of_other_group_is_not_found(database, planned):
    other = add_caller(database, add_group(database, "COTHER"), Role.CHAIR, "UELSE")

    with pytest.raises(NotFoundError):
        move(database, other, planned, time="15:00")
    with pytest.raises(NotFoundError):
        cancel(database, other, planned)


def test_member_cannot_move_meeting(database, sig, planned):
    member = add_caller(database, sig, Role.MEMBER, "UMEMBER")

    with pytest.raises(NotAllowedError):
        move(database, member, planned, day=date(2026, 12, 24).isoformat())

"""The meetings that reminders are planned for, and what waits about them."""

from collections.abc import Collection
from datetime import datetime, timedelta
from typing import Any

from sqlmodel import Session, col, select

from bot.domain.meetings.reminders import ASKED_FOR, LADDER, Occasion
from bot.domain.outbox import Message, MessageKind, MessageState
from storage import outbox
from storage.conditions import After
from storage.mapping import record_of
from storage.queries import Query, column
from storage.tables import MeetingRow, MeetingSeriesRow

KINDS = (MessageKind.MEETING_REMINDER, MessageKind.MINUTES_MISSING)
# Longer than any meeting takes.
_LONG = timedelta(days=2)
_MEETINGS = Query(
    Occasion,
    MeetingRow,
    ladder=(MeetingRow.series_id, MeetingSeriesRow.reminder_minutes),
)


def occasions(
    session: Session,
    sig_id: int,
    *,
    numbers: Collection[int] | None,
    now: datetime,
    lock: bool,
) -> tuple[Occasion, ...]:
    """Return the meetings to plan for: those with these numbers, or all that matter.

    With ``lock`` one that somebody else is changing is left out: whoever changes it
    plans for it too, and nobody plans by what was true before.
    """
    which: dict[str, Any] = {"starts_at": After(now - ASKED_FOR - _LONG)}
    if numbers is not None:
        which = {"number": numbers}
    if lock:
        ids = column(session, MeetingRow.id, sig_id=sig_id, **which)
        free = select(MeetingRow.id).where(col(MeetingRow.id).in_(ids))
        which = {"id": session.exec(free.with_for_update(skip_locked=True)).all()}
    return tuple(
        record_of(
            Occasion,
            row,
            ends_at=row.starts_at + timedelta(minutes=row.duration_minutes),
            ladder=LADDER if row.ladder is None else tuple(row.ladder),
        )
        for row in _MEETINGS.rows(session, sig_id=sig_id, **which)
    )


def waiting(session: Session, sig_id: int) -> tuple[Message, ...]:
    """Return what waits about the meetings of a group, the first first."""
    where = {"sig_id": sig_id, "kind": KINDS, "state": MessageState.PENDING}
    return tuple(sorted(outbox.MESSAGES.all(session, **where), key=lambda e: e.due_at))

"""What is planned about meetings: read, compared with what is wanted, put right."""

from collections.abc import Collection, Iterable
from datetime import datetime, timedelta

from sqlmodel import Session, col, select

from bot.domain.outbox import Message, MessageKind
from bot.domain.reminders import ASKED_FOR, LADDER, Occasion
from storage import outbox
from storage.planning import Plan, changes, compared, still_waiting
from storage.tables import MeetingRow, MeetingSeriesRow

KINDS = (MessageKind.MEETING_REMINDER, MessageKind.MINUTES_MISSING)
# Longer than any meeting takes.
_LONG = timedelta(days=2)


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
    which = col(MeetingRow.starts_at) > now - ASKED_FOR - _LONG
    if numbers is not None:
        which = col(MeetingRow.number).in_(list(numbers))
    query = (
        select(MeetingRow, col(MeetingSeriesRow.reminder_minutes))
        .outerjoin(
            MeetingSeriesRow, col(MeetingSeriesRow.id) == col(MeetingRow.series_id)
        )
        .where(MeetingRow.sig_id == sig_id, which)
        .order_by(col(MeetingRow.id))
        .execution_options(populate_existing=True)
    )
    if lock:
        query = query.with_for_update(of=MeetingRow, skip_locked=True)
    return tuple(
        Occasion(
            id=row.id,
            number=row.number,
            starts_at=row.starts_at,
            ends_at=row.starts_at + timedelta(minutes=row.duration_minutes),
            status=row.status,
            minutes_status=row.minutes_status,
            ladder=LADDER if ladder is None else tuple(ladder),
        )
        for row, ladder in session.exec(query)
    )


def plan(
    session: Session,
    sig_id: int,
    wanted: Iterable[Message],
    *,
    about: Collection[int],
    now: datetime,
) -> Plan:
    """Compare what is wanted about these meetings with what is planned.

    What was begun stays as it is.
    """
    planned = still_waiting(session, sig_id, KINDS, about)
    return compared(session, wanted, planned, change=changes, now=now)


def waiting(session: Session, sig_id: int) -> tuple[Message, ...]:
    """Return what waits about the meetings of a group, the first first."""
    about = select(col(MeetingRow.id)).where(MeetingRow.sig_id == sig_id)
    found = (
        outbox.by_key(session, row.key)
        for row in still_waiting(session, sig_id, KINDS, session.exec(about).all())
    )
    known = [message for message in found if message is not None]
    return tuple(sorted(known, key=lambda each: (each.due_at, each.id)))

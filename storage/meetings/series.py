"""Series of meetings, and what the planning of meetings and reminders reads."""

from collections.abc import Collection, Mapping
from datetime import date, datetime, timedelta
from typing import Any

from sqlmodel import Session, col, select

from bot.domain.meetings import COMING, MeetingStatus
from bot.domain.meetings.recurrence import Series
from bot.domain.meetings.reminders import ASKED_FOR, LADDER, Occasion
from bot.domain.outbox import MessageKind
from storage import clusters
from storage.conditions import After, Before
from storage.mapping import record_of, values_of
from storage.queries import Query, Records, column, columns, pairs
from storage.statements import advance, insert_record, update_rows
from storage.tables import MeetingRow, MeetingSeriesRow

_STALE = (
    "This series was changed by somebody else in the meantime. "
    "Look at it with /meeting list, then change it again."
)
_NONE = "There is no such series of meetings in this group."
_SERIES = Query(Series, MeetingSeriesRow)


def add(session: Session, sig_id: int, series: Series, *, source: str) -> Series:
    """Store a new series; ``source`` is unique for the form it came from."""
    new = insert_record(session, MeetingSeriesRow, series, sig_id=sig_id, source=source)
    return of_group(session, sig_id, id=new)[0]


def of_group(session: Session, sig_id: int, **where: Any) -> tuple[Series, ...]:
    """Return the series of the group, or some, the oldest first."""
    rows = _SERIES.rows(session, sig_id=sig_id, **where)
    regions = clusters.regions(session, sig_id) if rows else ()
    return tuple(record_of(Series, row, regions=regions) for row in rows)


_KEPT = Records(MeetingSeriesRow, of_group, _NONE)
find, lock = _KEPT.first, _KEPT.lock


def change(session: Session, series: Series) -> None:
    """Store what was changed about a series; ``version`` is the one that was read.

    Raises:
        StaleVersionError: somebody saved it since it was read.
    """
    values = values_of(series, MeetingSeriesRow)
    advance(session, MeetingSeriesRow, series, stale=_STALE, **values)


def days(session: Session, sig_id: int, series_id: int) -> Mapping[date, MeetingStatus]:
    """Return on which days of its rule a series has meetings, and how they stand."""
    where = {"sig_id": sig_id, "series_id": series_id}
    return pairs(session, MeetingRow.occurs_on, MeetingRow.status, **where)


def zones(session: Session, sig_id: int) -> tuple[str, ...]:
    """Return the names of the zones that the group's meetings and series are in."""
    found = column(session, MeetingRow.zone, sig_id=sig_id)
    found += column(session, MeetingSeriesRow.zone, sig_id=sig_id)
    return tuple(sorted(set(found)))


def rename_zone(session: Session, sig_id: int, *, old: str, new: str) -> None:
    """Call a zone by another name; it is the same one, so nobody's version grows."""
    for table in (MeetingRow, MeetingSeriesRow):
        update_rows(session, table, {"zone": new}, sig_id=sig_id, zone=old)


def coming(
    session: Session, sig_id: int, now: datetime
) -> tuple[tuple[int, datetime, str, datetime], ...]:
    """Return number, wall time, zone and instant of the meetings to come."""
    when = MeetingRow.starts_local, MeetingRow.zone, MeetingRow.starts_at
    where = {"sig_id": sig_id, "status": sorted(COMING), "starts_at": After(now)}
    return tuple(columns(session, MeetingRow.number, *when, **where))


def unfinished(session: Session, sig_id: int, now: datetime) -> tuple[int, ...]:
    """Return the numbers of meetings that have started and are not closed, in order."""
    status = sorted({*COMING, MeetingStatus.IN_PROGRESS})
    where = {"sig_id": sig_id, "status": status, "starts_at": Before(now)}
    found = columns(session, MeetingRow.starts_at, MeetingRow.number, **where)
    return tuple(number for _, number in sorted(map(tuple, found)))


KINDS = (
    MessageKind.MEETING_REMINDER,
    MessageKind.MINUTES_MISSING,
    MessageKind.MEETING_LINK_MISSING,
)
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

"""Storage for meeting series, and queries for scheduling and reminders."""

from collections.abc import Collection, Mapping
from datetime import date, datetime, timedelta
from typing import Any

from sqlmodel import Session, col, select

from bot.domain.common.errors import ErrorMessage
from bot.domain.common.outbox import MessageKind
from bot.domain.meetings import UPCOMING, MeetingStatus
from bot.domain.meetings.recurrence import Series
from bot.domain.meetings.reminders import (
    DEFAULT_LEAD_TIMES,
    MINUTES_FLAGGED_FOR,
    ReminderMeeting,
)
from storage.common.conditions import After, Before
from storage.common.mapping import record_of, values_of
from storage.common.queries import Repository, TableQuery, column, columns, pairs
from storage.common.statements import insert_record, update_rows, update_versioned
from storage.group import clusters as cluster_rows
from storage.tables import MeetingRow, MeetingSeriesRow

_STALE = ErrorMessage(
    "Someone else has just changed this series. Check it with /meeting list and try "
    "again.",
    next_step="/meeting list",
)
_NOT_FOUND = "That meeting series doesn't exist in this group."
_SERIES = TableQuery(Series, MeetingSeriesRow)


def add(session: Session, sig_id: int, series: Series, *, source: str) -> Series:
    """Insert a series. ``source`` is the idempotency key of its form."""
    new = insert_record(session, MeetingSeriesRow, series, sig_id=sig_id, source=source)
    return of_group(session, sig_id, id=new)[0]


def of_group(session: Session, sig_id: int, **where: Any) -> tuple[Series, ...]:
    """Return the group's series, oldest first, optionally filtered."""
    rows = _SERIES.rows(session, sig_id=sig_id, **where)
    regions = cluster_rows.regions(session, sig_id) if rows else ()
    return tuple(record_of(Series, row, regions=regions) for row in rows)


_RECORDS = Repository(MeetingSeriesRow, of_group, _NOT_FOUND)
find = _RECORDS.first
lock = _RECORDS.lock


def part_ids(session: Session, sig_id: int, series_id: int) -> list[int]:
    """Return the ids that a series has had through its reschedulings, oldest first."""
    table = MeetingSeriesRow
    replaced = pairs(session, table.id, table.replaces_id, sig_id=sig_id)
    origins: dict[int, int] = {}
    for part in sorted(replaced):
        origins[part] = origins.get(replaced[part] or 0, part)
    return [part for part, origin in origins.items() if origin == origins[series_id]]


def change(session: Session, series: Series) -> None:
    """Update a series read at ``series.version``.

    Raises:
        StaleVersionError: It was changed after it was read.
    """
    values = values_of(series, MeetingSeriesRow)
    update_versioned(session, MeetingSeriesRow, series, stale=_STALE, **values)


def statuses_by_day(
    session: Session, sig_id: int, series_id: int
) -> Mapping[date, MeetingStatus]:
    """Map the occurrence dates of a series' meetings to their status."""
    where = {"sig_id": sig_id, "series_id": series_id}
    return pairs(session, MeetingRow.occurs_on, MeetingRow.status, **where)


def zones(session: Session, sig_id: int) -> tuple[str, ...]:
    """Return the time zones used by the group's meetings and series."""
    names = column(session, MeetingRow.zone, sig_id=sig_id)
    names += column(session, MeetingSeriesRow.zone, sig_id=sig_id)
    return tuple(sorted(set(names)))


def rename_zone(session: Session, sig_id: int, *, old: str, new: str) -> None:
    """Rename a time zone. Versions are not incremented, as no time changes."""
    for table in (MeetingRow, MeetingSeriesRow):
        update_rows(session, table, {"zone": new}, sig_id=sig_id, zone=old)


def upcoming(
    session: Session, sig_id: int, now: datetime
) -> tuple[tuple[int, datetime, str, datetime], ...]:
    """Return the number, local start, zone and UTC start of upcoming meetings."""
    when = MeetingRow.starts_local, MeetingRow.zone, MeetingRow.starts_at
    where = {"sig_id": sig_id, "status": sorted(UPCOMING), "starts_at": After(now)}
    return tuple(columns(session, MeetingRow.number, *when, **where))


def unfinished(session: Session, sig_id: int, now: datetime) -> tuple[int, ...]:
    """Return the numbers of meetings that have started and are not closed, in order."""
    status = sorted({*UPCOMING, MeetingStatus.IN_PROGRESS})
    where = {"sig_id": sig_id, "status": status, "starts_at": Before(now)}
    rows = columns(session, MeetingRow.starts_at, MeetingRow.number, **where)
    return tuple(number for _, number in sorted(map(tuple, rows)))


KINDS = (
    MessageKind.MEETING_REMINDER,
    MessageKind.MEETING_EMAIL_REMINDER,
    MessageKind.MINUTES_MISSING,
    MessageKind.MINUTES_TEMPLATE,
    MessageKind.MINUTES_TEMPLATE_FILE,
    MessageKind.MEETING_LINK_MISSING,
)
# Longer than any meeting lasts.
_MAX_DURATION = timedelta(days=2)
_MEETINGS = TableQuery(
    ReminderMeeting,
    MeetingRow,
    ladder=(MeetingRow.series_id, MeetingSeriesRow.reminder_minutes),
)


def reminder_meetings(
    session: Session,
    sig_id: int,
    *,
    numbers: Collection[int] | None,
    now: datetime,
    lock: bool,
) -> tuple[ReminderMeeting, ...]:
    """Return the meetings to plan reminders for: those numbered, or all recent ones.

    With ``lock``, a meeting that another transaction is changing is skipped. That
    transaction plans for it, so no one plans from outdated data.
    """
    where: dict[str, Any] = {
        "starts_at": After(now - MINUTES_FLAGGED_FOR - _MAX_DURATION)
    }
    if numbers is not None:
        where = {"number": numbers}
    if lock:
        ids = column(session, MeetingRow.id, sig_id=sig_id, **where)
        free = select(MeetingRow.id).where(col(MeetingRow.id).in_(ids))
        where = {"id": session.exec(free.with_for_update(skip_locked=True)).all()}
    return tuple(
        record_of(
            ReminderMeeting,
            row,
            ends_at=row.starts_at + timedelta(minutes=row.duration_minutes),
            ladder=DEFAULT_LEAD_TIMES if row.ladder is None else tuple(row.ladder),
        )
        for row in _MEETINGS.rows(session, sig_id=sig_id, **where)
    )

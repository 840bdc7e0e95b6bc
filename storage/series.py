"""Series of meetings: their rules, and the meetings that came of them."""

from collections.abc import Mapping
from datetime import date, datetime
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.errors import NotFoundError
from bot.domain.meetings import MeetingStatus
from bot.domain.recurrence import Series
from storage import clusters
from storage.mapping import record_of, values_of
from storage.statements import advance
from storage.tables import MeetingRow, MeetingSeriesRow

_STALE = (
    "This series was changed by somebody else in the meantime. "
    "Look at it with /meeting list, then change it again."
)


def add(session: Session, sig_id: int, series: Series, *, source: str) -> Series:
    """Store a new series; ``source`` is unique for the form it came from."""
    row = MeetingSeriesRow(
        sig_id=sig_id, source=source, **values_of(series, MeetingSeriesRow)
    )
    session.add(row)
    session.flush()
    return _series(session, row)


def find(session: Session, sig_id: int, series_id: int) -> Series | None:
    """Return a series of the group."""
    query = _of(sig_id).where(col(MeetingSeriesRow.id) == series_id)
    row = session.exec(query).first()
    return _series(session, row) if row else None


def find_by_id(session: Session, series_id: int) -> tuple[int, Series] | None:
    """Return the id of its group and a series, for messages that know only its id."""
    row = session.get(MeetingSeriesRow, series_id, populate_existing=True)
    return (row.sig_id, _series(session, row)) if row else None


def by_source(session: Session, source: str) -> Series | None:
    """Return the series that came of a form."""
    query = select(MeetingSeriesRow).where(MeetingSeriesRow.source == source)
    row = session.exec(query.execution_options(populate_existing=True)).first()
    return _series(session, row) if row else None


def of_group(session: Session, sig_id: int) -> tuple[Series, ...]:
    """Return all series of the group, the oldest first."""
    query = _of(sig_id).order_by(col(MeetingSeriesRow.id))
    return tuple(_series(session, row) for row in session.exec(query))


def lock(session: Session, sig_id: int, series_id: int) -> Series:
    """Return a series that nobody else goes on with until the commit.

    Raises:
        NotFoundError: the group has no such series.
    """
    query = _of(sig_id).where(col(MeetingSeriesRow.id) == series_id)
    row = session.exec(query.with_for_update()).first()
    if row is None:
        raise NotFoundError("There is no such series of meetings in this group.")
    return _series(session, row)


def change(session: Session, sig_id: int, series: Series) -> Series:
    """Store what was changed about a series; ``version`` is the one that was read.

    Raises:
        StaleVersionError: somebody saved it since it was read.
    """
    values = values_of(series, MeetingSeriesRow)
    advance(session, MeetingSeriesRow, series, stale=_STALE, **values)
    found = find(session, sig_id, series.id)
    return found or series


def days(session: Session, sig_id: int, series_id: int) -> Mapping[date, MeetingStatus]:
    """Return on which days of its rule a series has meetings, and how they stand."""
    query = select(col(MeetingRow.occurs_on), col(MeetingRow.status)).where(
        MeetingRow.sig_id == sig_id,
        MeetingRow.series_id == series_id,
        col(MeetingRow.occurs_on).is_not(None),
    )
    return {day: status for day, status in session.exec(query) if day is not None}


def _of(sig_id: int) -> Any:
    return (
        select(MeetingSeriesRow)
        .where(col(MeetingSeriesRow.sig_id) == sig_id)
        .execution_options(populate_existing=True)
    )


def _series(session: Session, row: MeetingSeriesRow) -> Series:
    return record_of(Series, row, regions=clusters.regions(session, row.sig_id))


_COMING = (MeetingStatus.PLANNED, MeetingStatus.SCHEDULED)


def zones(session: Session, sig_id: int) -> tuple[str, ...]:
    """Return the names of the zones that the group's meetings and series are in."""
    of_meetings = select(col(MeetingRow.zone)).where(col(MeetingRow.sig_id) == sig_id)
    of_series = select(col(MeetingSeriesRow.zone)).where(
        col(MeetingSeriesRow.sig_id) == sig_id
    )
    return tuple(sorted({*session.exec(of_meetings), *session.exec(of_series)}))


def rename_zone(session: Session, sig_id: int, *, old: str, new: str) -> None:
    """Call a zone by another name; it is the same one, so nobody's version grows."""
    for table in (MeetingRow, MeetingSeriesRow):
        statement = (
            sa.update(table)
            .where(col(table.sig_id) == sig_id, col(table.zone) == old)
            .values(zone=new)
        )
        session.connection().execute(statement)


def coming(
    session: Session, sig_id: int, now: datetime
) -> tuple[tuple[int, datetime, str, datetime], ...]:
    """Return number, wall time, zone and instant of the meetings to come."""
    query = select(
        col(MeetingRow.number),
        col(MeetingRow.starts_local),
        col(MeetingRow.zone),
        col(MeetingRow.starts_at),
    ).where(
        col(MeetingRow.sig_id) == sig_id,
        col(MeetingRow.status).in_(_COMING),
        col(MeetingRow.starts_at) > now,
    )
    return tuple((n, wall, zone, at) for n, wall, zone, at in session.exec(query))

"""Write a meeting's child rows: agenda, attendance and decisions."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import Any

from sqlmodel import Session, select

from bot.domain.common.errors import InvalidInputError
from bot.domain.meetings import AgendaItem, Attendance, Decision, Meeting
from storage.common.mapping import values_of
from storage.group.directory import Directory
from storage.tables import (
    AgendaItemRow,
    AttendanceRow,
    DecisionRow,
    MeetingRow,
    RecommendationRow,
)


def write_numbered[R: (MeetingRow, DecisionRow, RecommendationRow)](
    session: Session, table: type[R], sig_id: int, records: Iterable[dict[str, Any]]
) -> dict[int, R]:
    """Insert or update rows by number, and return all the group's rows by number."""
    query = select(table).where(table.sig_id == sig_id)
    rows = {row.number: row for row in session.exec(query)}
    for values in records:
        if row := rows.get(values["number"]):
            row.sqlmodel_update(values | {"version": row.version + 1})
        else:
            rows[values["number"]] = row = table(sig_id=sig_id, **values)
            session.add(row)
    session.flush()
    return rows


def write_agenda(
    session: Session,
    meeting: Meeting,
    *,
    parties: Directory,
    practices: Mapping[int, int],
    networks: Mapping[str, int],
) -> None:
    """Write an agenda, keeping the rows that notes and decisions refer to.

    An item without an id is matched by position.

    Raises:
        InvalidInputError: An item refers to an unknown person, cluster or record.
    """
    query = select(AgendaItemRow).where(AgendaItemRow.meeting_id == meeting.id)
    by_id = {row.id: row for row in session.exec(query)}
    paired = _with_rows(meeting.agenda, by_id)
    kept = {row.id for _, row in paired if row is not None}
    for row_id, surplus in by_id.items():
        if row_id not in kept:
            session.delete(surplus)
    for item, row in paired:
        values = _values(item, row, parties=parties)
        values["practice_id"] = _lookup(practices, item.practice, "practice P-{}")
        values["network_id"] = _lookup(networks, item.network, "network {}")
        if row is None:
            values["proposed_by"] = item.proposed_by
            values["carried_from_id"] = item.carried_from_id
            session.add(AgendaItemRow(meeting_id=meeting.id, **values))
        elif any(getattr(row, name) != value for name, value in values.items()):
            row.sqlmodel_update(values | {"version": row.version + 1})
    session.flush()


def write_attendance(session: Session, meeting: Meeting, *, parties: Directory) -> None:
    """Write the attendance.

    Rows of people who are no longer known are kept, as the input cannot name them.
    """
    query = select(AttendanceRow).where(AttendanceRow.meeting_id == meeting.id)
    remaining = {
        (row.person_id, row.cluster_id): row
        for row in session.exec(query)
        if parties.key_of(row.person_id, row.cluster_id)
    }
    for (person_id, cluster_id), values in attendance_values(
        meeting.attendance, parties
    ):
        row = remaining.pop((person_id, cluster_id), None)
        if row is None:
            values |= {"person_id": person_id, "cluster_id": cluster_id}
            session.add(AttendanceRow(meeting_id=meeting.id, **values))
        else:
            row.sqlmodel_update(values)
    for row in remaining.values():
        session.delete(row)
    session.flush()


def write_decisions(
    session: Session, sig_id: int, entries: Sequence[tuple[Decision, int | None, int]]
) -> None:
    """Write decisions by number, each with its meeting id and position.

    Raises:
        InvalidInputError: One supersedes an unknown decision.
    """
    values = (
        decision_values(decision) | {"meeting_id": meeting_id, "position": position}
        for decision, meeting_id, position in entries
    )
    rows = write_numbered(session, DecisionRow, sig_id, values)
    for decision, *_ in entries:
        old = decision.supersedes
        if old is not None and old not in rows:
            raise InvalidInputError({"supersedes": f"There is no decision D-{old}."})
        rows[decision.number].supersedes_id = rows[old].id if old else None
    session.flush()


def _with_rows(
    items: Sequence[AgendaItem], by_id: Mapping[int, AgendaItemRow]
) -> list[tuple[AgendaItem, AgendaItemRow | None]]:
    """Pair each agenda item with its existing row, if any."""
    claimed = {item.id for item in items}
    free: defaultdict[int, list[AgendaItemRow]] = defaultdict(list)
    for row_id in sorted(by_id, reverse=True):
        if row_id not in claimed:
            free[by_id[row_id].position].append(by_id[row_id])
    paired = []
    for item in items:
        row = by_id.get(item.id)
        if not item.id and free[item.position]:
            row = free[item.position].pop()
        paired.append((item, row))
    return paired


def _values(
    item: AgendaItem, row: AgendaItemRow | None, *, parties: Directory
) -> dict[str, Any]:
    person_id, cluster_id = parties.ids_of(item.presenter)
    if row is not None and item.presenter is None:
        before = row.presenter_person_id, row.presenter_cluster_id
        if parties.key_of(*before) is None:  # a presenter that a file cannot name
            person_id, cluster_id = before
    values = values_of(item, AgendaItemRow, leave={"proposed_by", "carried_from_id"})
    links = {"presenter_person_id": person_id, "presenter_cluster_id": cluster_id}
    return values | links


def _lookup(ids: Mapping[Any, int], key: Any, label: str) -> int | None:
    if key is not None and key not in ids:
        raise InvalidInputError({"agenda": f"There is no {label.format(key)}."})
    return ids.get(key)


def attendance_values(
    attendance: Attendance, parties: Directory
) -> Iterator[tuple[tuple[int | None, int | None], dict[str, Any]]]:
    """Yield each attendee's person and cluster ids with their row values."""
    lists = (
        ("present", attendance.present),
        ("apologies", attendance.apologies),
        ("absent", attendance.absent),
        ("present", attendance.external_present),
    )
    for state, keys in lists:
        for position, key in enumerate(keys):
            yield parties.ids_of(key), {"state": state, "position": position}


def decision_values(
    decision: Decision, *, leave: Collection[str] = ("agenda_item_id", "author_id")
) -> dict[str, Any]:
    """Return a decision's column values, except for the one that it supersedes."""
    votes = decision.votes
    return values_of(decision, DecisionRow, leave=leave) | {
        "votes_for": votes.in_favour if votes else None,
        "votes_against": votes.against if votes else None,
        "votes_abstain": votes.abstain if votes else None,
    }

"""Storage for meetings with their agendas, decisions and attendance."""

import uuid
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime
from itertools import chain
from typing import Any

from sqlmodel import Session

from bot.domain.common.errors import NotFoundError, StaleVersionError
from bot.domain.common.references import RecordKind
from bot.domain.meetings import (
    AgendaItem,
    Attendance,
    Decision,
    Meeting,
    MeetingStatus,
    Votes,
)
from bot.domain.meetings.agendas import presentation_title
from bot.domain.meetings.decisions import NOTES_SOURCE
from bot.domain.meetings.reminders import MINUTES_FLAGGED_FOR
from storage.common.conditions import After
from storage.common.mapping import record_of, values_of
from storage.common.queries import Row, TableQuery, column, pairs
from storage.common.statements import insert_record, revise_rows
from storage.group.directory import Directory, directory
from storage.group.sigs import next_number
from storage.meetings.child_rows import (
    write_agenda,
    write_attendance,
    write_decisions,
    write_numbered,
)
from storage.practices.queries import all_revisions, load
from storage.tables import (
    AgendaItemRow,
    AttendanceRow,
    DecisionRow,
    MeetingRow,
    NetworkRow,
    PracticeRow,
)

MEETINGS = TableQuery(Meeting, MeetingRow, "number")
_ITEMS = TableQuery(
    lambda row: row,
    AgendaItemRow,
    "position",
    practice=(AgendaItemRow.practice_id, PracticeRow.number),
    network=(AgendaItemRow.network_id, NetworkRow.slug),
)
_ATTENDANCE = TableQuery(lambda row: row, AttendanceRow, "position")


def all_meetings(
    session: Session, sig_id: int, *, parties: Directory | None = None, **where: Any
) -> tuple[Meeting, ...]:
    """Return the group's fully loaded meetings by number, optionally filtered."""
    rows = MEETINGS.rows(session, sig_id=sig_id, **where)
    ids = [row.id for row in rows]
    items = _ITEMS.by(session, "meeting_id", meeting_id=ids)
    decisions = DECISIONS.by(session, "meeting_id", sig_id=sig_id, meeting_id=ids)
    attendance = _ATTENDANCE.by(session, "meeting_id", meeting_id=ids)
    if parties is None:
        is_needed = items or attendance
        parties = directory(session, sig_id) if is_needed else Directory({}, {}, {}, {})
    hidden = _hidden_titles(session, sig_id, chain.from_iterable(items.values()))
    return tuple(
        record_of(
            Meeting,
            row,
            agenda=tuple(_to_item(item, parties, hidden) for item in items[row.id]),
            decisions=decisions[row.id],
            attendance=_to_attendance(attendance[row.id], parties),
        )
        for row in rows
    )


def find(session: Session, sig_id: int, number: int) -> Meeting | None:
    """Return a fully loaded meeting, or None if there is none with this number."""
    return next(iter(all_meetings(session, sig_id, number=number)), None)


def recent_and_future(session: Session, sig_id: int, now: datetime) -> list[Meeting]:
    """Return the meetings that can still need something, by date, without agendas."""
    since = After(now - MINUTES_FLAGGED_FOR)
    meetings = MEETINGS.all(session, sig_id=sig_id, starts_at=since)
    return sorted(meetings, key=lambda meeting: meeting.starts_at)


def with_agenda(session: Session, sig_id: int, meeting: Meeting) -> Meeting:
    """Add a meeting's agenda, but not its decisions or attendance."""
    parties = directory(session, sig_id)
    items = _ITEMS.rows(session, meeting_id=meeting.id)
    hidden = _hidden_titles(session, sig_id, items)
    agenda = tuple(_to_item(item, parties, hidden) for item in items)
    return replace(meeting, agenda=agenda)


def last(session: Session, sig_id: int) -> Meeting | None:
    """Return the group's most recently created meeting, if any."""
    number = max(column(session, MeetingRow.number, sig_id=sig_id), default=0)
    return find(session, sig_id, number)


def held_days(session: Session, sig_id: int) -> tuple[date, ...]:
    """Return the days of the meetings that the group has held."""
    status = MeetingStatus.HELD
    starts = column(session, MeetingRow.starts_local, sig_id=sig_id, status=status)
    return tuple(start.date() for start in starts)


def find_by_id(session: Session, meeting_id: int) -> tuple[int, Meeting] | None:
    """Return a meeting's group id and the meeting, given only its id."""
    for sig_id in column(session, MeetingRow.sig_id, id=meeting_id):
        for meeting in all_meetings(session, sig_id, id=meeting_id):
            return sig_id, meeting
    return None


def save(
    session: Session,
    sig_id: int,
    changed: Iterable[Meeting],
    *,
    outside: Sequence[Decision] = (),
) -> None:
    """Insert or update meetings, matching by number.

    Agenda items and decisions keep their rows, so references to them survive. Decisions
    no longer listed in a meeting are left in place. ``outside`` holds decisions without
    a meeting.

    Raises:
        InvalidInputError: A meeting refers to an unknown person, cluster or record.
    """
    changed = list(changed)
    parties = directory(session, sig_id)
    practices = practice_ids(session, sig_id)
    networks = pairs(session, NetworkRow.slug, NetworkRow.id, sig_id=sig_id)
    # These fields are not in the exchange format.
    local_fields = {"series_id", "thread_channel_id", "thread_ts", "minutes_waived"}
    values = [values_of(m, MeetingRow, leave=local_fields) for m in changed]
    rows = write_numbered(session, MeetingRow, sig_id, values)
    in_meetings: list[tuple[Decision, int | None, int]] = []
    for entry in changed:
        meeting = replace(entry, id=rows[entry.number].id)
        write_agenda(
            session, meeting, parties=parties, practices=practices, networks=networks
        )
        write_attendance(session, meeting, parties=parties)
        in_meetings += [(d, meeting.id, at) for at, d in enumerate(meeting.decisions)]
    # Decisions outside meetings are ordered by number.
    write_decisions(session, sig_id, [*in_meetings, *((d, None, 0) for d in outside)])


def decision_ids(session: Session, sig_id: int) -> dict[int, int]:
    """Return the ids of the group's decisions by number."""
    return pairs(session, DecisionRow.number, DecisionRow.id, sig_id=sig_id)


def meeting_ids(session: Session, sig_id: int) -> dict[int, int]:
    """Return the ids of the group's meetings by number."""
    return pairs(session, MeetingRow.number, MeetingRow.id, sig_id=sig_id)


def practice_ids(session: Session, sig_id: int) -> dict[int, int]:
    """Return the ids of the group's practices by number."""
    return pairs(session, PracticeRow.number, PracticeRow.id, sig_id=sig_id)


def _hidden_titles(
    session: Session, sig_id: int, items: Iterable[Row]
) -> dict[str, str]:
    """Map the suggested topics of practices that are now group-only to their numbers.

    This is done on reading, as an edit, an import or withdrawn consent can restrict
    a practice after it was put on an agenda.
    """
    numbers = tuple({item.practice for item in items if item.practice})
    if not numbers:
        return {}
    practices = load(session, printable=True, sig_id=sig_id, number=numbers)
    restricted = [p.number for p in practices if p.number and not p.title_for_guests]
    return {
        presentation_title(revision.ref, revision.content.title): revision.ref
        for revision in all_revisions(session, sig_id, restricted)
    }


def _to_item(row: Row, parties: Directory, hidden: Mapping[str, str]) -> AgendaItem:
    presenter = parties.key_of(row.presenter_person_id, row.presenter_cluster_id)
    title = hidden.get(row.title, row.title) if row.practice else row.title
    return record_of(AgendaItem, row, presenter=presenter, title=title)


def decisions_outside(session: Session, sig_id: int) -> tuple[Decision, ...]:
    """Return the decisions that were taken outside of meetings, by number."""
    decisions = DECISIONS.all(session, sig_id=sig_id, meeting_id=None)
    return tuple(sorted(decisions, key=lambda decision: decision.number))


def _to_attendance(rows: Sequence[Row], parties: Directory) -> Attendance:
    def keys(state: str, *, external: bool) -> tuple[str, ...]:
        row_keys = (
            parties.key_of(row.person_id, row.cluster_id)
            for row in rows
            if row.state == state and (row.person_id is not None) == external
        )
        return tuple(key for key in row_keys if key)

    return Attendance(
        present=keys("present", external=False),
        apologies=keys("apologies", external=False),
        absent=keys("absent", external=False),
        external_present=keys("present", external=True),
    )


def to_decision(row: Row) -> Decision:
    """Return a row of ``DECISIONS`` as a domain value."""
    votes = None
    if row.votes_for is not None:
        votes = Votes(
            in_favour=row.votes_for,
            against=row.votes_against or 0,
            abstain=row.votes_abstain or 0,
        )
    is_from_notes = (row.source or "").startswith(NOTES_SOURCE)
    return record_of(Decision, row, votes=votes, is_from_notes=is_from_notes)


def add(session: Session, sig_id: int, meeting: Meeting) -> Meeting:
    """Insert a meeting with the group's next number and a permanent UID.

    The UID is random because it must be globally unique (RFC 5545, 3.8.4.7).
    """
    number = next_number(session, sig_id, RecordKind.MEETING)
    new = replace(meeting, number=number, uid=meeting.uid or str(uuid.uuid4()))
    meeting_id = insert_record(session, MeetingRow, new, sig_id=sig_id)
    return replace(new, id=meeting_id, version=1)


def change(session: Session, sig_id: int, meeting: Meeting) -> Meeting:
    """Update a meeting read at ``meeting.version`` and return the new version.

    Raises:
        NotFoundError: The group has no such meeting.
        StaleVersionError: It was changed after it was read.
    """
    where = {"sig_id": sig_id, "number": meeting.number, "version": meeting.version}
    if revise_rows(session, MeetingRow, values_of(meeting, MeetingRow), **where):
        return replace(meeting, version=meeting.version + 1)
    if find(session, sig_id, meeting.number) is None:
        raise NotFoundError(f"There's no meeting {meeting.ref} in this group.")
    raise StaleVersionError(
        f"Someone else has just changed {meeting.ref}. Check it with /meeting show "
        f"{meeting.ref} and try again.",
        next_step=f"/meeting show {meeting.ref}",
    )


DECISIONS = TableQuery(
    to_decision,
    DecisionRow,
    "position",
    supersedes=(DecisionRow.supersedes_id, DecisionRow.number),
    meeting=(DecisionRow.meeting_id, MeetingRow.number),
)

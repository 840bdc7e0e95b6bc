"""Storage for minutes and meeting notes."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from functools import cache
from typing import Any

from pydantic import TypeAdapter
from sqlmodel import Session, col, select

from bot.domain.common.errors import StaleVersionError
from bot.domain.meetings import MinutesStatus
from bot.domain.minutes import (
    MinutesApproval,
    MinutesCoverage,
    MinutesFeedback,
    MinutesVersion,
    Note,
)
from bot.domain.minutes.imports import NotesImport
from storage.common.mapping import record_of, values_of
from storage.common.queries import Repository, TableQuery, column
from storage.common.statements import (
    delete_rows,
    insert_new,
    insert_once,
    insert_record,
    lock_rows,
    revise_rows,
    update_rows,
    update_versioned,
)
from storage.tables import (
    DecisionRow,
    MeetingNoteRow,
    MeetingRow,
    MinutesAnswerRow,
    MinutesApprovalRow,
    MinutesRow,
    PersonRow,
)

_STALE = "Someone else has just edited this note. Please open it again."
_NO_NOTE = "That note doesn't exist in this group."
_NO_FEEDBACK = "That correction doesn't exist in this group."
_NOTES = TableQuery(
    Note,
    MeetingNoteRow,
    "position",
    meeting=(MeetingNoteRow.meeting_id, MeetingRow.number),
    sig_id=(MeetingNoteRow.meeting_id, MeetingRow.sig_id),
)
_FEEDBACK = TableQuery(
    MinutesFeedback,
    MinutesAnswerRow,
    meeting=(MinutesAnswerRow.meeting_id, MeetingRow.number),
    sig_id=(MinutesAnswerRow.meeting_id, MeetingRow.sig_id),
    user_id=(MinutesAnswerRow.person_id, PersonRow.user_id),
)
_APPROVALS = TableQuery(
    MinutesApproval,
    MinutesApprovalRow,
    meeting=(MinutesApprovalRow.approved_in_id, MeetingRow.number),
)


@cache
def _imports() -> TypeAdapter[NotesImport]:
    return TypeAdapter(NotesImport)


_VERSIONS = TableQuery(
    lambda row: record_of(
        MinutesVersion,
        row,
        takes_in=MinutesCoverage(**row.takes_in),
        made_at=row.created_at,
        notes_import=row.notes_import and _imports().validate_python(row.notes_import),
    ),
    MinutesRow,
    "revision",
)
get_note = Repository(MeetingNoteRow, _NOTES.all, _NO_NOTE).get
get_feedback = Repository(MinutesAnswerRow, _FEEDBACK.all, _NO_FEEDBACK).get


def add_note(session: Session, note: Note, *, source: str) -> Note:
    """Insert a note. Idempotent on ``source``."""
    if existing := note_by_source(session, source):
        return existing
    positions = column(session, MeetingNoteRow.position, meeting_id=note.meeting_id)
    position = max(positions, default=0) + 1
    new_id = insert_record(
        session, MeetingNoteRow, note, source=source, position=position
    )
    return _NOTES.one(session, _NO_NOTE, id=new_id)


def note_by_source(session: Session, source: str) -> Note | None:
    """Return the note created from this source."""
    return _NOTES.first(session, source=source)


def list_notes(session: Session, meeting_id: int) -> tuple[Note, ...]:
    """Return the notes of a meeting, in their order."""
    return _NOTES.all(session, meeting_id=meeting_id)


def update_note(session: Session, note: Note) -> Note:
    """Update a note.

    Raises:
        StaleVersionError: It was changed after it was read.
    """
    values = {"text": note.text, "agenda_item_id": note.agenda_item_id}
    update_versioned(session, MeetingNoteRow, note, stale=_STALE, **values)
    return _NOTES.one(session, _NO_NOTE, id=note.id)


def lock(session: Session, sig_id: int, number: int) -> None:
    """Lock a meeting's minutes until the commit."""
    lock_rows(session, MeetingRow, sig_id=sig_id, number=number)


def versions(session: Session, meeting_id: int) -> tuple[MinutesVersion, ...]:
    """Return all versions of a meeting's minutes, oldest first."""
    return _VERSIONS.all(session, meeting_id=meeting_id)


def next_revision(session: Session, meeting_id: int) -> int:
    """Return the number that the next version of a meeting's minutes will get."""
    revisions = column(session, MinutesRow.revision, meeting_id=meeting_id)
    return max(revisions, default=0) + 1


def add_version(
    session: Session, meeting_id: int, version: MinutesVersion
) -> MinutesVersion:
    """Insert a version with the next revision number."""
    new = replace(version, revision=next_revision(session, meeting_id))
    notes_import = _as_json(new.notes_import)
    insert_record(
        session, MinutesRow, new, meeting_id=meeting_id, notes_import=notes_import
    )
    return new


def update_version(session: Session, meeting_id: int, version: MinutesVersion) -> None:
    """Store a version's withdrawal and the state of its import."""
    values = {
        "withdrawn_at": version.withdrawn_at,
        "withdrawn_reason": version.withdrawn_reason,
        "notes_import": _as_json(version.notes_import),
    }
    update_rows(
        session, MinutesRow, values, meeting_id=meeting_id, revision=version.revision
    )


def _as_json(notes_import: NotesImport | None) -> Any:
    return notes_import and _imports().dump_python(notes_import, mode="json")


def set_status(session: Session, meeting_id: int, status: MinutesStatus) -> None:
    """Update the status of a meeting's minutes."""
    if not revise_rows(session, MeetingRow, {"minutes_status": status}, id=meeting_id):
        raise StaleVersionError("That meeting no longer exists.")


def detach_decision(session: Session, decision_id: int) -> None:
    """Remove a decision from its meeting's record; it keeps its number."""
    values = {"meeting_id": None, "agenda_item_id": None}
    update_rows(session, DecisionRow, values, id=decision_id)


def attach_decision(session: Session, decision_id: int, meeting_id: int) -> None:
    """Put a decision back into a meeting's record."""
    update_rows(session, DecisionRow, {"meeting_id": meeting_id}, id=decision_id)


def list_feedback(session: Session, meeting_id: int) -> tuple[MinutesFeedback, ...]:
    """Return the feedback on a meeting's minutes, oldest first."""
    return _FEEDBACK.all(session, meeting_id=meeting_id)


def add_feedback(
    session: Session, feedback: MinutesFeedback, *, source: str
) -> int | None:
    """Insert feedback and return its id, or None if it is a duplicate."""
    values = values_of(feedback, MinutesAnswerRow)
    return insert_once(session, MinutesAnswerRow, source=source, **values)


def resolve_correction(session: Session, answer_id: int) -> bool:
    """Mark a correction as resolved. Return False if it already was."""
    values = {"is_settled": True}
    return update_rows(
        session, MinutesAnswerRow, values, id=answer_id, is_settled=False
    )


def reopen_corrections(session: Session, answer_ids: Sequence[int]) -> None:
    """Mark corrections as unresolved again."""
    if answer_ids:
        update_rows(session, MinutesAnswerRow, {"is_settled": False}, id=answer_ids)


def approve(
    session: Session,
    meeting_id: int,
    approval: MinutesApproval,
    *,
    in_meeting_id: int | None,
    person_id: int,
) -> None:
    """Store the approval, unless there is one already."""
    values = values_of(approval, MinutesApprovalRow)
    values |= {"approved_in_id": in_meeting_id, "person_id": person_id}
    insert_new(session, MinutesApprovalRow, meeting_id=meeting_id, **values)


def move_approval(
    session: Session, meeting_id: int, in_meeting_id: int, day: date
) -> None:
    """Attribute the approval of a meeting's minutes to another meeting."""
    values = {"approved_in_id": in_meeting_id, "approved_on": day}
    update_rows(session, MinutesApprovalRow, values, meeting_id=meeting_id)


def delete_approval(session: Session, meeting_id: int) -> None:
    """Delete the approval of a meeting's minutes."""
    delete_rows(session, MinutesApprovalRow, meeting_id=meeting_id)


def approval(session: Session, meeting_id: int) -> MinutesApproval | None:
    """Return the approval of a meeting's minutes, if any."""
    return _APPROVALS.first(session, meeting_id=meeting_id)


def bodies_with(session: Session, sig_id: int, words: str) -> Sequence[str]:
    """Return the texts of a group's minutes that contain some words, newest first."""
    query = (
        select(MinutesRow.body)
        .join(MeetingRow)
        .where(MeetingRow.sig_id == sig_id, col(MinutesRow.body).contains(words))
        .order_by(col(MinutesRow.id).desc())
    )
    return session.exec(query).all()

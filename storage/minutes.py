"""Minutes of meetings, and the notes they are made of."""

from dataclasses import asdict
from datetime import date

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.errors import NotFoundError, StaleVersionError
from bot.domain.meetings import MinutesStatus
from bot.domain.minutes import Answer, Approval, Note, TakesIn, Version, digest
from storage.mapping import record_of, values_of
from storage.statements import advance, changed_one, insert_new
from storage.tables import (
    MeetingNoteRow,
    MeetingRow,
    MinutesAnswerRow,
    MinutesApprovalRow,
    MinutesRow,
)

_STALE = "Somebody else changed this note. Open it again."


def add(session: Session, note: Note, *, source: str) -> Note:
    """Store a note; the same ``source`` again is the same note."""
    if known := by_source(session, source):
        return known
    last = sa.select(sa.func.coalesce(sa.func.max(MeetingNoteRow.position), 0))
    place = last.where(col(MeetingNoteRow.meeting_id) == note.meeting_id)
    values = values_of(note, MeetingNoteRow)
    values["position"] = session.connection().execute(place).scalar_one() + 1
    row = MeetingNoteRow(source=source, **values)
    session.add(row)
    session.flush()
    return record_of(Note, row)


def by_source(session: Session, source: str) -> Note | None:
    """Return the note that came from there."""
    query = select(MeetingNoteRow).where(MeetingNoteRow.source == source)
    row = session.exec(query).first()
    return record_of(Note, row) if row else None


def of_meeting(session: Session, meeting_id: int) -> tuple[Note, ...]:
    """Return the notes of a meeting, in their order."""
    query = (
        select(MeetingNoteRow)
        .where(MeetingNoteRow.meeting_id == meeting_id)
        .order_by(col(MeetingNoteRow.position), col(MeetingNoteRow.id))
        .execution_options(populate_existing=True)
    )
    return tuple(record_of(Note, row) for row in session.exec(query))


def get(session: Session, sig_id: int, note_id: int) -> tuple[Note, int]:
    """Return a note of a group, and the number of its meeting.

    Raises:
        NotFoundError: the group has no such note.
    """
    query = (
        select(MeetingNoteRow, MeetingRow.number)
        .join(MeetingRow, col(MeetingRow.id) == MeetingNoteRow.meeting_id)
        .where(MeetingNoteRow.id == note_id, MeetingRow.sig_id == sig_id)
        .execution_options(populate_existing=True)
    )
    found = session.exec(query).first()
    if found is None:
        raise NotFoundError("There is no such note in this group.")
    return record_of(Note, found[0]), found[1]


def save(session: Session, note: Note) -> Note:
    """Store a changed note.

    Raises:
        StaleVersionError: somebody saved it since it was read.
    """
    said = {"text": note.text, "agenda_item_id": note.agenda_item_id}
    advance(session, MeetingNoteRow, note, stale=_STALE, **said)
    row = session.get_one(MeetingNoteRow, note.id, populate_existing=True)
    return record_of(Note, row)


def lock(session: Session, sig_id: int, number: int) -> None:
    """Let nobody else write minutes of the meeting until the commit."""
    query = select(MeetingRow).where(
        MeetingRow.sig_id == sig_id, MeetingRow.number == number
    )
    session.exec(query.with_for_update()).first()


def versions(session: Session, meeting_id: int) -> tuple[Version, ...]:
    """Return every text there was, the newest last."""
    query = (
        select(MinutesRow)
        .where(MinutesRow.meeting_id == meeting_id)
        .order_by(col(MinutesRow.revision))
        .execution_options(populate_existing=True)
    )
    return tuple(_version(row) for row in session.exec(query))


def add_version(
    session: Session,
    meeting_id: int,
    *,
    body: str,
    takes_in: TakesIn,
    author_id: int | None,
    reason: str,
) -> Version:
    """Store a new text after the others."""
    known = versions(session, meeting_id)
    row = MinutesRow(
        meeting_id=meeting_id,
        revision=known[-1].revision + 1 if known else 1,
        body=body,
        sha256=digest(body),
        author_id=author_id,
        reason=reason,
        takes_in=asdict(takes_in),
    )
    session.add(row)
    session.flush()
    return _version(row)


def set_status(session: Session, meeting_id: int, status: MinutesStatus) -> None:
    """Store where the minutes of a meeting stand."""
    statement = (
        sa.update(MeetingRow)
        .where(col(MeetingRow.id) == meeting_id)
        .values(minutes_status=status, version=col(MeetingRow.version) + 1)
    )
    if not changed_one(session, statement):
        raise StaleVersionError("This meeting is not there any more.")


def answers(session: Session, meeting_id: int) -> tuple[Answer, ...]:
    """Return what people said about circulated minutes, first come first."""
    query = (
        select(MinutesAnswerRow)
        .where(MinutesAnswerRow.meeting_id == meeting_id)
        .order_by(col(MinutesAnswerRow.id))
        .execution_options(populate_existing=True)
    )
    return tuple(record_of(Answer, row) for row in session.exec(query))


def add_answer(session: Session, answer: Answer, *, source: str) -> bool:
    """Store what somebody says; False: the same was stored before."""
    return insert_new(
        session,
        MinutesAnswerRow,
        source=source,
        **values_of(answer, MinutesAnswerRow),
    )


def answer(session: Session, sig_id: int, answer_id: int) -> tuple[Answer, int]:
    """Return what somebody said, and the number of the meeting.

    Raises:
        NotFoundError: there is no such in the group.
    """
    query = (
        select(MinutesAnswerRow, MeetingRow.number)
        .join(MeetingRow, col(MeetingRow.id) == MinutesAnswerRow.meeting_id)
        .where(MinutesAnswerRow.id == answer_id, MeetingRow.sig_id == sig_id)
        .execution_options(populate_existing=True)
    )
    found = session.exec(query).first()
    if found is None:
        raise NotFoundError("There is no such correction in this group.")
    return record_of(Answer, found[0]), found[1]


def answer_id(session: Session, source: str) -> int:
    """Return the id of what was stored under a source."""
    query = select(MinutesAnswerRow.id).where(MinutesAnswerRow.source == source)
    return session.exec(query).one()


def settle(session: Session, answer_id: int) -> bool:
    """Note that a correction was dealt with; False: it was before."""
    statement = (
        sa.update(MinutesAnswerRow)
        .where(
            col(MinutesAnswerRow.id) == answer_id,
            col(MinutesAnswerRow.is_settled).is_(False),
        )
        .values(is_settled=True)
    )
    return changed_one(session, statement)


def approve(
    session: Session,
    meeting_id: int,
    *,
    revision: int,
    on: date,
    in_meeting_id: int | None,
    person_id: int,
) -> bool:
    """Store the approval; False: they were approved before."""
    return insert_new(
        session,
        MinutesApprovalRow,
        meeting_id=meeting_id,
        revision=revision,
        approved_on=on,
        approved_in_id=in_meeting_id,
        person_id=person_id,
    )


def approval(session: Session, meeting_id: int) -> Approval | None:
    """Return how a meeting's minutes were approved."""
    query = (
        select(MinutesApprovalRow, MeetingRow.number)
        .outerjoin(MeetingRow, col(MeetingRow.id) == MinutesApprovalRow.approved_in_id)
        .where(MinutesApprovalRow.meeting_id == meeting_id)
        .execution_options(populate_existing=True)
    )
    found = session.exec(query).first()
    if found is None:
        return None
    row, meeting = found
    return record_of(Approval, row, meeting=meeting)


def _version(row: MinutesRow) -> Version:
    takes_in = TakesIn(**row.takes_in)
    return record_of(Version, row, takes_in=takes_in, made_at=row.created_at)

"""Adds one meeting and changes one: what scheduling, polls and holding one need."""

import uuid
from dataclasses import replace

import sqlalchemy as sa
from sqlmodel import Session, col

from bot.domain.errors import NotFoundError, StaleVersionError
from bot.domain.meetings import Meeting
from bot.domain.references import Kind
from storage.mapping import values_of
from storage.meetings import find
from storage.sigs import next_number
from storage.statements import changed_one
from storage.tables import MeetingRow


def add(session: Session, sig_id: int, meeting: Meeting) -> Meeting:
    """Store a new meeting with the group's next number and a UID that never changes.

    A UID must be unique in the world (RFC 5545, 3.8.4.7), so it is random.
    """
    number = next_number(session, sig_id, Kind.MEETING)
    new = replace(meeting, number=number, uid=meeting.uid or str(uuid.uuid4()))
    row = MeetingRow(sig_id=sig_id, **values_of(new, MeetingRow))
    session.add(row)
    session.flush()
    return replace(new, id=row.id, version=row.version)


def change(session: Session, sig_id: int, meeting: Meeting) -> Meeting:
    """Store what was changed about a meeting; return it with its new version.

    ``meeting.version`` is the version it was read at.

    Raises:
        NotFoundError: the group has no such meeting.
        StaleVersionError: somebody saved it since it was read.
    """
    statement = (
        sa.update(MeetingRow)
        .where(
            col(MeetingRow.sig_id) == sig_id,
            col(MeetingRow.number) == meeting.number,
            col(MeetingRow.version) == meeting.version,
        )
        .values(**values_of(meeting, MeetingRow), version=meeting.version + 1)
    )
    if changed_one(session, statement):
        return replace(meeting, version=meeting.version + 1)
    if find(session, sig_id, meeting.number) is None:
        raise NotFoundError(f"There is no meeting {meeting.ref} in this group.")
    raise StaleVersionError(
        f"{meeting.ref} was changed by somebody else in the meantime. "
        f"Look at it with /meeting show {meeting.ref}, then change it again."
    )

"""Finds undecided drafts and agenda items, without loading their records."""

from collections.abc import Iterator
from datetime import datetime

import sqlalchemy as sa
from sqlmodel import Session, col

from bot.domain.inbox import AgendaProposal, PaperRequest, PaperRequestKind
from bot.domain.meetings import UPCOMING, AgendaState
from storage.common.queries import columns
from storage.tables import (
    AgendaItemRow,
    AuditEventRow,
    ConflictState,
    ImportState,
    MeetingRow,
    PaperImportRow,
    SectionConflictRow,
)

# The stored key of a conflict about the group's purpose.
_PURPOSE = "purpose:purpose"
# A member's upload is private until they send it to the editors.
_IS_SENT = sa.exists().where(
    col(AuditEventRow.sig_id) == PaperImportRow.sig_id,
    col(AuditEventRow.verb) == "suggested",
    col(AuditEventRow.object_kind) == "paper_import",
    col(AuditEventRow.object_id) == PaperImportRow.id,
    # SQLite reuses the id of a deleted upload.
    col(AuditEventRow.created_at) >= PaperImportRow.created_at,
)
_PENDING = (
    sa.select(
        col(PaperImportRow.id),
        col(PaperImportRow.name),
        col(PaperImportRow.journal),
        _IS_SENT,
    )
    .filter_by(sig_id=sa.bindparam("sig_id"), state=ImportState.PENDING)
    .order_by(col(PaperImportRow.id))
)


def agenda_proposals(
    session: Session, sig_id: int, now: datetime
) -> tuple[AgendaProposal, ...]:
    """Return the items proposed for meetings that have yet to start."""
    rows = session.connection().execute(
        sa.select(col(MeetingRow.number), col(AgendaItemRow.title))
        .where(
            col(MeetingRow.id) == AgendaItemRow.meeting_id,
            col(MeetingRow.sig_id) == sig_id,
            col(MeetingRow.status).in_(UPCOMING),
            col(MeetingRow.starts_at) > now,
            col(AgendaItemRow.state) == AgendaState.PROPOSED,
        )
        .order_by(col(AgendaItemRow.id))
    )
    return tuple(AgendaProposal(*row) for row in rows)


def paper_requests(session: Session, sig_id: int) -> tuple[PaperRequest, ...]:
    """Return the undecided files and then the open conflicts, oldest first."""
    return *_files(session, sig_id), *_conflicts(session, sig_id)


def _files(session: Session, sig_id: int) -> Iterator[PaperRequest]:
    rows = session.connection().execute(_PENDING, {"sig_id": sig_id})
    for import_id, name, journal, is_sent in rows:
        if journal is not None:
            yield PaperRequest(PaperRequestKind.OUTLINE, import_id, name)
        elif is_sent:
            yield PaperRequest(PaperRequestKind.SUGGESTIONS, import_id, name)


def _conflicts(session: Session, sig_id: int) -> Iterator[PaperRequest]:
    row = SectionConflictRow
    rows = columns(
        session,
        row.id,
        row.section_key,
        row.title,
        sig_id=sig_id,
        state=ConflictState.OPEN,
    )
    for conflict_id, key, title in rows:
        if key == _PURPOSE:
            yield PaperRequest(PaperRequestKind.PURPOSE, conflict_id, title)
        else:
            yield PaperRequest(PaperRequestKind.CONFLICT, conflict_id, title)

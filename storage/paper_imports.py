"""Edited drafts that came back, and the conflicts between two texts of a section."""

from collections.abc import Sequence
from dataclasses import asdict, replace
from datetime import datetime
from hashlib import sha256

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.errors import NotFoundError
from bot.domain.whitepaper.conflicts import (
    Conflict,
    ConflictState,
    ImportState,
    PaperImport,
)
from bot.domain.whitepaper.roundtrip import GeneratedEdit
from storage.mapping import record_of, values_of
from storage.statements import advance
from storage.tables import PaperImportRow, SectionConflictRow

# In place of a preview: what went out as a file, itself or as near as it is known.
_EXACT, _SIMILAR = "went out", "went out, similar"


def add(
    session: Session,
    sig_id: int,
    *,
    person_id: int | None,
    name: str,
    text: str,
    preview: str,
    notes: Sequence[GeneratedEdit] = (),
) -> PaperImport:
    """Keep an edited draft until somebody says yes to what it changes."""
    row = PaperImportRow(
        sig_id=sig_id,
        person_id=person_id,
        name=name,
        sha256=sha256(text.encode()).hexdigest(),
        text=text,
        preview=preview,
        notes=[asdict(note) for note in notes],
        state=ImportState.PENDING,
    )
    session.add(row)
    session.flush()
    return record_of(PaperImport, row)


def add_base(
    session: Session,
    sig_id: int,
    *,
    version: str,
    snapshot: str,
    text: str,
    is_exact: bool,
) -> None:
    """Keep a draft that went out as a file only, to compare it when it comes back."""
    preview = _EXACT if is_exact else _SIMILAR
    name = f"{version} {snapshot}"
    add(session, sig_id, person_id=None, name=name, text=text, preview=preview)


def base(
    session: Session, sig_id: int, *, snapshot: str, version: str = ""
) -> tuple[str, bool] | None:
    """Return the text of such a draft, and whether it is the very same."""
    query = select(PaperImportRow).where(
        PaperImportRow.sig_id == sig_id,
        col(PaperImportRow.name).endswith(f"{version} {snapshot}", autoescape=True),
        col(PaperImportRow.preview).in_([_EXACT, _SIMILAR]),
    )
    row = session.exec(query.order_by(col(PaperImportRow.preview))).first()
    return (row.text, row.preview == _EXACT) if row else None


def lock(session: Session, sig_id: int, import_id: int) -> PaperImport:
    """Return an edited draft; until the transaction ends nobody else takes it.

    Raises:
        NotFoundError: the group has none with this id.
    """
    query = (
        select(PaperImportRow)
        .where(PaperImportRow.id == import_id, PaperImportRow.sig_id == sig_id)
        .with_for_update()
        .execution_options(populate_existing=True)
    )
    row = session.exec(query).first()
    if row is None:
        message = "This file is not kept any more. Add it again: /whitepaper import"
        raise NotFoundError(message)
    return record_of(PaperImport, row)


def change(session: Session, kept: PaperImport) -> None:
    """Store where an edited draft stands, and what its sender was shown."""
    values = {"state": kept.state, "preview": kept.preview}
    same = col(PaperImportRow.id) == kept.id
    session.connection().execute(sa.update(PaperImportRow).where(same).values(values))


def forget_before(session: Session, moment: datetime) -> int:
    """Delete files that nobody said yes to, and return how many."""
    statement = sa.delete(PaperImportRow).where(
        col(PaperImportRow.created_at) < moment,
        col(PaperImportRow.state) != ImportState.TAKEN,
    )
    return session.connection().execute(statement).rowcount


def add_conflict(
    session: Session, sig_id: int, import_id: int, *, conflict: Conflict
) -> Conflict:
    """Keep both texts of a section until somebody chooses."""
    values = values_of(conflict, SectionConflictRow)
    row = SectionConflictRow(sig_id=sig_id, import_id=import_id, **values)
    session.add(row)
    session.flush()
    return replace(conflict, id=row.id)


def conflicts(session: Session, sig_id: int) -> tuple[Conflict, ...]:
    """Return what nobody has chosen yet, oldest first."""
    query = (
        select(SectionConflictRow)
        .where(
            SectionConflictRow.sig_id == sig_id,
            SectionConflictRow.state == ConflictState.OPEN,
        )
        .order_by(col(SectionConflictRow.id))
        .execution_options(populate_existing=True)
    )
    return tuple(record_of(Conflict, row) for row in session.exec(query))


def conflict(session: Session, sig_id: int, conflict_id: int) -> Conflict:
    """Return one conflict of the group, settled or not.

    Raises:
        NotFoundError: the group has none with this id.
    """
    query = (
        select(SectionConflictRow)
        .where(
            SectionConflictRow.id == conflict_id, SectionConflictRow.sig_id == sig_id
        )
        .execution_options(populate_existing=True)
    )
    row = session.exec(query).first()
    if row is None:
        raise NotFoundError("There is nothing to choose any more.")
    return record_of(Conflict, row)


def settle(
    session: Session, found: Conflict, *, state: ConflictState, person_id: int
) -> None:
    """Store what somebody chose.

    Raises:
        StaleVersionError: somebody else chose meanwhile.
    """
    stale = f"Somebody else just chose a text for {found.title}."
    said = {"state": state, "settled_by": person_id}
    advance(session, SectionConflictRow, found, stale=stale, **said)

"""Storage for editions, imported drafts and their conflicts."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.common.errors import ErrorMessage, StaleVersionError
from bot.domain.common.text import digest
from bot.domain.whitepaper import Edition, Picture
from bot.domain.whitepaper.markup.markers import EditedDraft
from bot.domain.whitepaper.paper_import.conflicts import (
    Conflict,
    ImportJournal,
    PaperImport,
)
from bot.domain.whitepaper.paper_import.outline_changes import (
    OutlineChange,
    from_journal,
    to_journal,
)
from bot.domain.whitepaper.paper_import.reimport import BodyEdit
from bot.domain.whitepaper.states import ConflictState, ImportState
from storage.common.conditions import After, Before, Not
from storage.common.mapping import record_of, values_of
from storage.common.queries import Repository, TableQuery, column
from storage.common.statements import (
    delete_rows,
    insert_once,
    insert_record,
    update_rows,
    update_versioned,
)
from storage.practices import image_contents
from storage.practices import images as image_rows
from storage.tables import (
    EditionPictureRow,
    EditionRow,
    PaperImportRow,
    SectionConflictRow,
)

_NEWEST = TableQuery(Edition, EditionRow, "-id")


def all_editions(session: Session, sig_id: int) -> tuple[Edition, ...]:
    """Return the group's editions, oldest first."""
    return _NEWEST.all(session, sig_id=sig_id)[::-1]


def find(session: Session, sig_id: int, version: str) -> Edition:
    """Return the group's edition with this number; "" means the latest.

    Raises:
        NotFoundError: There is no such edition.
    """
    if version:
        missing = ErrorMessage(
            f"There's no edition {version}. See /whitepaper history for the full list.",
            next_step="/whitepaper history",
        )
        return _NEWEST.one(session, missing, sig_id=sig_id, label=version)
    none_yet = ErrorMessage(
        "There are no editions yet. Create one with /whitepaper draft.",
        next_step="/whitepaper status",
    )
    return _NEWEST.one(session, none_yet, sig_id=sig_id)


def of_snapshot(
    session: Session, sig_id: int, *, snapshot: str, version: str = ""
) -> Edition | None:
    """Return the group's latest edition with this snapshot id."""
    query = select(EditionRow).where(
        EditionRow.sig_id == sig_id,
        col(EditionRow.fingerprint).startswith(snapshot, autoescape=True),
    )
    if version:
        query = query.where(EditionRow.label == version)
    row = session.exec(query.order_by(col(EditionRow.id).desc())).first()
    return record_of(Edition, row) if row else None


def versions_of(session: Session, sig_id: int, snapshot: str) -> Sequence[str]:
    """Return the editions with this snapshot id, which an undo can bring back."""
    query = select(EditionRow.label).where(
        EditionRow.sig_id == sig_id,
        col(EditionRow.fingerprint).startswith(snapshot, autoescape=True),
    )
    return session.exec(query.order_by(col(EditionRow.id).desc())).all()


def add(
    session: Session, sig_id: int, edition: Edition, *, pictures: Sequence[Picture] = ()
) -> Edition:
    """Insert an edition and return it with its id.

    Raises:
        StaleVersionError: An edition with this version already exists.
    """
    values = values_of(edition, EditionRow)
    edition_id = insert_once(session, EditionRow, sig_id=sig_id, **values)
    if edition_id is None:
        message = (
            f"Someone else has just created edition {edition.version}. Please try "
            "again."
        )
        raise StaleVersionError(message)
    if pictures:
        _add_pictures(session, sig_id, edition_id, pictures)
    return replace(edition, id=edition_id)


def _add_pictures(
    session: Session, sig_id: int, edition_id: int, pictures: Sequence[Picture]
) -> None:
    checksums = image_contents.store(session, sig_id, pictures)
    for position, picture in enumerate(pictures):
        key = {"edition_id": edition_id, "position": position}
        values = {"sha256": checksums[position], "content": b""}
        insert_record(session, EditionPictureRow, picture, **key, **values)
    # An image may have been removed while the draft was being built.
    image_contents.delete_unused(session, sig_id)


def pictures(session: Session, edition_id: int) -> tuple[Picture, ...]:
    """Return an edition's images in order."""
    return image_contents.pictures(session, _select_pictures(edition_id))


def picture_looks(session: Session, sig_id: int, snapshot: str) -> dict[str, bytes]:
    """Return the looks that a draft's images had, by name.

    For a draft that is no edition, only those of the unchanged images are known.
    """
    edition = of_snapshot(session, sig_id, snapshot=snapshot)
    if edition and (
        looks := image_contents.looks(session, _select_pictures(edition.id))
    ):
        return looks
    query = sa.select(sa.func.min(PaperImportRow.created_at)).where(
        col(PaperImportRow.sig_id) == sig_id,
        col(PaperImportRow.name).endswith(f" {snapshot}", autoescape=True),
    )
    return image_rows.looks_until(session, sig_id, session.scalar(query))


def _select_pictures(edition_id: int) -> sa.Select[Any]:
    group = sa.select(col(EditionRow.sig_id)).filter_by(id=edition_id)
    return (
        image_contents.select_from(EditionPictureRow, group.scalar_subquery())
        .where(col(EditionPictureRow.edition_id) == edition_id)
        .order_by(col(EditionPictureRow.position))
    )


def update_state(session: Session, before: Edition, after: Edition) -> None:
    """Record that an edition was published or withdrawn.

    Raises:
        StaleVersionError: Someone else has changed its state.
    """
    values = {"state": after.state, "said": after.said, "settled_at": after.settled_at}
    if not update_rows(session, EditionRow, values, id=before.id, state=before.state):
        message = f"Someone else has just changed edition {before.version}."
        raise StaleVersionError(message)


# Stored in the preview column to mark an exported draft: exact, or rebuilt.
_EXACT = "went out"
_SIMILAR = "went out, similar"
REDACTED_COPY = "published, redacted"
_EXPIRED = "This upload has expired. Upload the file again with /whitepaper import."
_MAX_JOURNALS = 10
_NO_CONFLICT = "This conflict no longer exists."
_IMPORTS = Repository(
    PaperImportRow, TableQuery(PaperImport, PaperImportRow).all, _EXPIRED
)
lock = _IMPORTS.lock
get_import = _IMPORTS.get
_CONFLICTS = TableQuery(Conflict, SectionConflictRow)
conflict = Repository(SectionConflictRow, _CONFLICTS.all, _NO_CONFLICT).get


def base(
    session: Session, sig_id: int, *, snapshot: str, version: str = ""
) -> tuple[str, bool] | None:
    """Return an exported draft's text, and whether it is exact."""
    query = select(PaperImportRow).where(
        PaperImportRow.sig_id == sig_id,
        col(PaperImportRow.name).endswith(f"{version} {snapshot}", autoescape=True),
        col(PaperImportRow.preview).in_([_EXACT, _SIMILAR]),
    )
    row = session.exec(query.order_by(col(PaperImportRow.preview))).first()
    return (row.text, row.preview == _EXACT) if row else None


def bases(session: Session, sig_id: int) -> list[str]:
    """Return the exported drafts that are not editions, oldest first."""
    return column(session, PaperImportRow.text, sig_id=sig_id, preview=_EXACT)


def update_import(
    session: Session, paper_import: PaperImport, **values: object
) -> None:
    """Update an import's state, notes or preview hash."""
    update_rows(session, PaperImportRow, values, id=paper_import.id)


def save_check(session: Session, paper_import: PaperImport) -> None:
    """Store an import's new findings and preview hash."""
    notes = values_of(paper_import, PaperImportRow)["notes"]
    update_import(session, paper_import, notes=notes, preview=paper_import.preview)


def save_journal(
    session: Session, paper_import: PaperImport, changes: Sequence[OutlineChange]
) -> None:
    """Store what an import has changed."""
    update_import(session, paper_import, journal=to_journal(changes))


def journals(session: Session, sig_id: int) -> tuple[ImportJournal, ...]:
    """Return the journals of the latest imports that stand, newest first."""
    row = PaperImportRow
    query = (
        sa.select(
            *map(col, (row.id, row.name, row.person_id, row.created_at, row.journal))
        )
        .where(col(row.sig_id) == sig_id, col(row.state) == ImportState.TAKEN)
        .order_by(col(row.updated_at).desc(), col(row.id).desc())
        .limit(_MAX_JOURNALS)
    )
    return tuple(
        ImportJournal(
            import_id=import_id,
            file_name=name,
            person_id=person_id,
            uploaded_at=created_at,
            changes=from_journal(entries),
        )
        for import_id, name, person_id, created_at, entries in session.execute(query)
        if entries
    )


def applied_imports(
    session: Session, sig_id: int, *, snapshot: str
) -> tuple[PaperImport, ...]:
    """Return the applied uploads that mention a draft's snapshot id, oldest first."""
    query = select(PaperImportRow.id).where(
        PaperImportRow.sig_id == sig_id,
        PaperImportRow.state == ImportState.TAKEN,
        col(PaperImportRow.text).contains(snapshot, autoescape=True),
    )
    ids = tuple(session.exec(query))
    return _IMPORTS.all(session, sig_id, id=ids)


def outline_requests(
    session: Session, sig_id: int, paper_import: PaperImport
) -> list[PaperImport]:
    """Return what an import has left to the chair, if that is still undecided."""
    copies = _IMPORTS.all(session, sig_id, sha256=digest(paper_import.text))
    return [copy for copy in copies if copy.is_outline_request]


def applied_copies(
    session: Session, sig_id: int, paper_import: PaperImport
) -> tuple[PaperImport, ...]:
    """Return the later uploads of the same text that were applied."""
    return _IMPORTS.all(
        session,
        sig_id,
        sha256=digest(paper_import.text),
        state=ImportState.TAKEN,
        id=After(paper_import.id),
    )


def discard_copies(session: Session, sig_id: int, paper_import: PaperImport) -> None:
    """Discard the later uploads of the same text that are still pending."""
    update_rows(
        session,
        PaperImportRow,
        {"state": ImportState.DISCARDED},
        sig_id=sig_id,
        sha256=digest(paper_import.text),
        state=ImportState.PENDING,
        id=After(paper_import.id),
    )


def purge_imports_before(session: Session, moment: datetime) -> int:
    """Delete old imports that were never applied, and return how many."""
    unused = Not(ImportState.TAKEN)
    count = delete_rows(
        session,
        PaperImportRow,
        created_at=Before(moment),
        state=unused,
        preview=Not(REDACTED_COPY),
    )
    if count:
        image_rows.purge_pasted_before(session, moment)
    return count


def add_conflict(
    session: Session,
    sig_id: int,
    import_id: int,
    edit: BodyEdit,
    section_id: int | None,
) -> int:
    """Store both versions of a text until the conflict is resolved; return its id."""
    keys = {"sig_id": sig_id, "import_id": import_id, "section_id": section_id}
    return insert_record(
        session,
        SectionConflictRow,
        edit,
        section_key=edit.key,
        state=ConflictState.OPEN,
        **keys,
    )


def conflicts(session: Session, sig_id: int) -> tuple[Conflict, ...]:
    """Return the unresolved conflicts, oldest first."""
    return _CONFLICTS.all(session, sig_id=sig_id, state=ConflictState.OPEN)


def conflicts_of(session: Session, sig_id: int, import_id: int) -> tuple[Conflict, ...]:
    """Return an import's conflicts, resolved or not."""
    return _CONFLICTS.all(session, sig_id=sig_id, import_id=import_id)


def resolve_conflict(
    session: Session, current: Conflict, *, state: ConflictState, person_id: int | None
) -> None:
    """Record a conflict's resolution.

    Raises:
        StaleVersionError: Someone else has resolved it.
    """
    stale = f"Someone else has just resolved the conflict in {current.title}."
    values = {"state": state, "settled_by": person_id}
    update_versioned(session, SectionConflictRow, current, stale=stale, **values)


def add_import(session: Session, sig_id: int, new: PaperImport) -> int:
    """Store a pending import and return its id."""
    checksum = digest(new.text)
    return insert_record(session, PaperImportRow, new, sig_id=sig_id, sha256=checksum)


def add_base(
    session: Session, sig_id: int, text: str, draft: EditedDraft, *, is_exact: bool
) -> None:
    """Store an exported draft that is not an edition, as a base for re-import."""
    name = f"{draft.version} {draft.snapshot}"
    preview = _EXACT if is_exact else _SIMILAR
    add_import(session, sig_id, PaperImport(name=name, text=text, preview=preview))

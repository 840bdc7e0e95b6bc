"""Editions as they were assembled, edited drafts that came back, and conflicts."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from hashlib import sha256

from sqlmodel import Session, col, select

from bot.domain.errors import StaleVersionError
from bot.domain.text import digest
from bot.domain.whitepaper import Edition, Picture
from bot.domain.whitepaper.conflicts import (
    Conflict,
    ConflictState,
    ImportState,
    PaperImport,
)
from bot.domain.whitepaper.markers import Incoming
from bot.domain.whitepaper.roundtrip import BodyEdit
from storage.conditions import Before, Not
from storage.mapping import record_of, values_of
from storage.queries import Query, Records
from storage.statements import (
    advance,
    delete_rows,
    insert_once,
    insert_record,
    update_rows,
)
from storage.tables import (
    EditionPictureRow,
    EditionRow,
    PaperImportRow,
    SectionConflictRow,
)

_NEWEST = Query(Edition, EditionRow, "-id")
_PICTURES = Query(Picture, EditionPictureRow, "position")


def all_editions(session: Session, sig_id: int) -> tuple[Edition, ...]:
    """Return the group's editions, oldest first."""
    return _NEWEST.all(session, sig_id=sig_id)[::-1]


def find(session: Session, sig_id: int, version: str) -> Edition:
    """Return the group's edition with this number; "" is the newest.

    Raises:
        NotFoundError: there is none.
    """
    if version:
        missing = f"There is no edition {version}. All of them: /whitepaper history"
        return _NEWEST.one(session, missing, sig_id=sig_id, label=version)
    missing = "There is no edition yet. Draft one: /whitepaper draft"
    return _NEWEST.one(session, missing, sig_id=sig_id)


def of_snapshot(
    session: Session, sig_id: int, *, snapshot: str, version: str = ""
) -> Edition | None:
    """Return the group's newest edition whose content is known by this."""
    query = select(EditionRow).where(
        EditionRow.sig_id == sig_id,
        col(EditionRow.fingerprint).startswith(snapshot, autoescape=True),
    )
    if version:
        query = query.where(EditionRow.label == version)
    row = session.exec(query.order_by(col(EditionRow.id).desc())).first()
    return record_of(Edition, row) if row else None


def add(
    session: Session, sig_id: int, edition: Edition, *, pictures: Sequence[Picture] = ()
) -> Edition:
    """Store an assembled draft as it is and return it with its id.

    Raises:
        StaleVersionError: there is an edition with this version.
    """
    values = values_of(edition, EditionRow)
    edition_id = insert_once(session, EditionRow, sig_id=sig_id, **values)
    if edition_id is None:
        message = (
            f"Edition {edition.version} was just drafted by somebody else. "
            "Please try again."
        )
        raise StaleVersionError(message)
    for position, picture in enumerate(pictures):
        place = {"edition_id": edition_id, "position": position}
        mark = sha256(picture.content).hexdigest()
        insert_record(session, EditionPictureRow, picture, sha256=mark, **place)
    return replace(edition, id=edition_id)


def pictures(session: Session, edition_id: int) -> tuple[Picture, ...]:
    """Return the pictures of an edition in its order."""
    return _PICTURES.all(session, edition_id=edition_id)


def settle(session: Session, before: Edition, after: Edition) -> None:
    """Store that an edition was published, or withdrawn and why.

    Raises:
        StaleVersionError: somebody else did meanwhile.
    """
    values = {"state": after.state, "said": after.said, "settled_at": after.settled_at}
    if not update_rows(session, EditionRow, values, id=before.id, state=before.state):
        message = f"Somebody else just changed edition {before.version}."
        raise StaleVersionError(message)


# In place of a preview: what went out as a file, itself or as near as it is known.
_EXACT, _SIMILAR = "went out", "went out, similar"
_NOT_KEPT = "This file is not kept any more. Add it again: /whitepaper import"
_NO_CONFLICT = "There is nothing to choose any more."
lock = Records(PaperImportRow, Query(PaperImport, PaperImportRow).all, _NOT_KEPT).lock
_CONFLICTS = Query(Conflict, SectionConflictRow)
conflict = Records(SectionConflictRow, _CONFLICTS.all, _NO_CONFLICT).get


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


def bases(session: Session, sig_id: int) -> list[str]:
    """Return the texts of all drafts that went out as files only, oldest first."""
    query = select(PaperImportRow.text).where(
        PaperImportRow.sig_id == sig_id, PaperImportRow.preview == _EXACT
    )
    return [*session.exec(query.order_by(col(PaperImportRow.id)))]


def change(session: Session, kept: PaperImport, **values: str) -> None:
    """Store where an edited draft stands, or what its sender was shown."""
    update_rows(session, PaperImportRow, values, id=kept.id)


def forget_before(session: Session, moment: datetime) -> int:
    """Delete files that nobody said yes to, and return how many."""
    unused = Not(ImportState.TAKEN)
    return delete_rows(session, PaperImportRow, created_at=Before(moment), state=unused)


def add_conflict(
    session: Session,
    sig_id: int,
    import_id: int,
    edit: BodyEdit,
    section_id: int | None,
) -> None:
    """Keep both texts of a section until somebody chooses."""
    of = {"sig_id": sig_id, "import_id": import_id, "section_id": section_id}
    insert_record(
        session,
        SectionConflictRow,
        edit,
        section_key=edit.key,
        state=ConflictState.OPEN,
        **of,
    )


def conflicts(session: Session, sig_id: int) -> tuple[Conflict, ...]:
    """Return what nobody has chosen yet, oldest first."""
    return _CONFLICTS.all(session, sig_id=sig_id, state=ConflictState.OPEN)


def choose(
    session: Session, found: Conflict, *, state: ConflictState, person_id: int
) -> None:
    """Store what somebody chose.

    Raises:
        StaleVersionError: somebody else chose meanwhile.
    """
    stale = f"Somebody else just chose a text for {found.title}."
    said = {"state": state, "settled_by": person_id}
    advance(session, SectionConflictRow, found, stale=stale, **said)


def add_import(session: Session, sig_id: int, new: PaperImport) -> int:
    """Keep an edited draft until somebody says yes to it, and return its id."""
    mark = digest(new.text)
    return insert_record(session, PaperImportRow, new, sig_id=sig_id, sha256=mark)


def add_base(
    session: Session, sig_id: int, text: str, of: Incoming, *, is_exact: bool
) -> None:
    """Keep a draft that went out as a file only, to compare it when it comes back."""
    name, preview = f"{of.version} {of.snapshot}", _EXACT if is_exact else _SIMILAR
    add_import(session, sig_id, PaperImport(name=name, text=text, preview=preview))

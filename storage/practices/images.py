"""Storage of uploaded images, keyed by their file name in the Markdown."""

from collections.abc import Collection
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col

from bot.domain.practices.images import PASTED, Picture
from storage.common import personal_data
from storage.common.statements import delete_rows, upsert
from storage.practices import image_contents
from storage.tables import ImportState, PaperImportRow, PictureRow, metadata

# The texts that show a pasted image, or will once they are restored or accepted.
_TEXTS = {
    "section_revision": "body",
    "section_draft": "body",
    "section_comment": "proposal",
    "section_conflict": "edited",
}


def get_by_names(
    session: Session, sig_id: int, names: Collection[str]
) -> tuple[Picture, ...]:
    """Return the stored images with these names."""
    query = _select(sig_id).where(col(PictureRow.name).in_(names))
    return image_contents.pictures(session, query.order_by(PictureRow.name))


def looks_until(
    session: Session, sig_id: int, moment: datetime | None
) -> dict[str, bytes]:
    """Return the looks of the images that have not changed since, by name."""
    query = _select(sig_id)
    if moment:
        query = query.where(col(PictureRow.updated_at) <= moment)
    return image_contents.looks(session, query)


def _select(sig_id: int) -> sa.Select[Any]:
    query = image_contents.select_from(PictureRow, sig_id)
    return query.where(col(PictureRow.sig_id) == sig_id)


def save(session: Session, sig_id: int, picture: Picture) -> None:
    """Insert or replace an image."""
    (checksum,) = image_contents.store(session, sig_id, [picture])
    key = {"sig_id": sig_id, "name": picture.name}
    values = {"alt": picture.alt, "sha256": checksum, "content": b""}
    upsert(session, PictureRow, key, values)
    image_contents.delete_unused(session, sig_id)


def remove(session: Session, sig_id: int, name: str) -> None:
    """Remove an image, and its bytes unless something else needs them."""
    image_contents.lock(session, sig_id)
    delete_rows(session, PictureRow, sig_id=sig_id, name=name)
    image_contents.delete_unused(session, sig_id)


def remove_pasted_copy(session: Session, sig_id: int, name: str) -> None:
    """Remove the second name that an import gave an image, unless it is in use."""
    checksum = sa.select(col(PictureRow.sha256)).filter_by(sig_id=sig_id, name=name)
    _remove_unused_pasted(
        session, col(PictureRow.sig_id) == sig_id, col(PictureRow.sha256).in_(checksum)
    )


def purge_pasted_before(session: Session, moment: datetime) -> None:
    """Remove the images of earlier uploads that are not in use."""
    _remove_unused_pasted(session, col(PictureRow.updated_at) < moment)


def _remove_unused_pasted(session: Session, *where: personal_data.Condition) -> None:
    query = sa.select(col(PictureRow.sig_id), col(PictureRow.name)).where(*where)
    for sig_id, name in session.execute(query).all():
        if PASTED.fullmatch(name) and not _is_in_use(session, sig_id, name):
            remove(session, sig_id, name)


def _is_in_use(session: Session, sig_id: int, name: str) -> bool:
    """Whether a text has a pasted image, or applying or undoing an import needs it."""
    imports = sa.select(col(PaperImportRow.journal)).filter_by(sig_id=sig_id)
    pending = imports.filter_by(state=ImportState.PENDING)
    uses = [pending.where(col(PaperImportRow.text).contains(name)).exists()]
    for table_name, column in _TEXTS.items():
        table = metadata.tables[table_name]
        of_group = personal_data.of_group(table, sig_id)
        uses.append(sa.exists().where(of_group, table.c[column].contains(name)))
    if session.scalar(sa.select(sa.or_(*uses))):
        return True
    journals = session.scalars(imports.filter_by(state=ImportState.TAKEN)).all()
    entries = (entry for journal in journals for entry in journal or ())
    return any(entry["before"] == name for entry in entries)

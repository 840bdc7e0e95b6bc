"""The bytes of a group's images, stored once under their checksum."""

from collections.abc import Sequence
from hashlib import sha256
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col

from bot.domain.practices.image_looks import look_of, removed_image
from bot.domain.practices.images import Picture
from storage.common.statements import delete_rows, update_rows, upsert
from storage.tables import (
    EditionPictureRow,
    EditionRow,
    EditionState,
    PictureRow,
    StoredPictureRow,
)

_LOCK_ID = 7_270_832  # an arbitrary advisory lock id
_STORED = sa.inspect(StoredPictureRow).local_table


def lock(session: Session, sig_id: int) -> None:
    """Keep others from deleting bytes that this transaction is about to refer to."""
    if session.get_bind().dialect.name == "postgresql":
        session.execute(sa.select(sa.func.pg_advisory_xact_lock(_LOCK_ID, sig_id)))


def store(session: Session, sig_id: int, pictures: Sequence[Picture]) -> list[str]:
    """Store the bytes that are new, and return each image's checksum."""
    lock(session, sig_id)
    checksums = [sha256(picture.content).hexdigest() for picture in pictures]
    present = set(session.scalars(_present(sig_id)))
    for checksum, picture in zip(checksums, pictures, strict=True):
        if checksum not in present:
            key = {"sig_id": sig_id, "sha256": checksum}
            values = {"content": picture.content, "look": None}
            upsert(session, StoredPictureRow, key, values)
    return checksums


def find(session: Session, sig_id: int, checksum_start: str) -> bytes | None:
    """Return the stored bytes whose checksum starts so."""
    query = sa.select(_STORED.c.content).filter_by(sig_id=sig_id)
    query = query.where(_STORED.c.sha256.startswith(checksum_start))
    content: bytes | None = session.scalar(query)
    return content


def all_checksums(session: Session, sig_id: int) -> Sequence[str]:
    """Return the checksums of a group's images, including those that left a look."""
    return session.scalars(sa.select(_STORED.c.sha256).filter_by(sig_id=sig_id)).all()


def select_from(table: Any, sig_id: int | sa.ScalarSelect[int]) -> sa.Select[Any]:
    """Return the query for ``pictures`` and ``looks``, on a table that names images."""
    # Only a row that the previous release wrote after the migration has its own bytes.
    content = sa.func.coalesce(sa.func.nullif(table.content, b""), _STORED.c.content)
    is_stored = (_STORED.c.sig_id == sig_id) & (_STORED.c.sha256 == table.sha256)
    query = sa.select(table.name, table.alt, content.label("content"), _STORED.c.look)
    return query.outerjoin_from(table, _STORED, is_stored)


def pictures(session: Session, query: sa.Select[Any]) -> tuple[Picture, ...]:
    """Return the images, with a stand-in for each that has been deleted."""
    return tuple(
        Picture(name=row.name, alt=row.alt, content=row.content or removed_image())
        for row in session.execute(query)
    )


def looks(session: Session, query: sa.Select[Any]) -> dict[str, bytes]:
    """Return the looks of the images by name, including those of deleted ones."""
    rows = session.execute(query.execution_options(yield_per=10))
    return {row.name: row.look or look_of(row.content or b"") for row in rows}


def delete_unused(session: Session, sig_id: int) -> None:
    """Delete the uploaded images that are neither current nor in a published edition.

    One that a draft showed leaves its look, by which that draft's Word file is read.
    """
    lock(session, sig_id)
    in_editions = (
        sa.select(col(EditionPictureRow.sha256))
        .join(EditionRow)
        .where(col(EditionRow.sig_id) == sig_id)
    )
    is_published = col(EditionRow.state) == EditionState.PUBLISHED
    is_chart = col(EditionPictureRow.name).endswith(".png")
    unused = _present(sig_id).except_(
        in_editions.where(is_published | is_chart),
        sa.select(col(PictureRow.sha256)).filter_by(sig_id=sig_id),
    )
    for checksum in session.scalars(unused).all():
        key = {"sig_id": sig_id, "sha256": checksum}
        if session.scalar(in_editions.where(col(EditionPictureRow.sha256) == checksum)):
            content = session.scalars(sa.select(_STORED.c.content).filter_by(**key))
            values = {"content": None, "look": look_of(content.one())}
            update_rows(session, StoredPictureRow, values, **key)
        else:
            delete_rows(session, StoredPictureRow, **key)


def _present(sig_id: int) -> sa.Select[str]:
    return sa.select(_STORED.c.sha256).filter_by(sig_id=sig_id, look=None)

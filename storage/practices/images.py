"""Storage of uploaded images, keyed by their file name in the Markdown."""

from collections.abc import Collection

from sqlmodel import Session

from bot.domain.practices.images import Picture
from storage.common.mapping import values_of
from storage.common.queries import TableQuery
from storage.common.statements import delete_rows, upsert
from storage.tables import PictureRow

_PICTURES = TableQuery(Picture, PictureRow, "name")


def get_by_names(
    session: Session, sig_id: int, names: Collection[str]
) -> tuple[Picture, ...]:
    """Return the stored images with these names."""
    return _PICTURES.all(session, sig_id=sig_id, name=names)


def save(session: Session, sig_id: int, picture: Picture) -> None:
    """Insert or replace an image."""
    key = {"sig_id": sig_id, "name": picture.name}
    upsert(session, PictureRow, key, values_of(picture, PictureRow))


def remove(session: Session, sig_id: int, name: str) -> None:
    delete_rows(session, PictureRow, sig_id=sig_id, name=name)

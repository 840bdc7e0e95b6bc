"""Pictures that people brought, by the name that the Markdown has for them."""

from collections.abc import Collection

from sqlmodel import Session

from bot.domain.pictures import Picture
from storage.mapping import values_of
from storage.queries import Query
from storage.statements import delete_rows, put
from storage.tables import PictureRow

_PICTURES = Query(Picture, PictureRow, "name")


def named(session: Session, sig_id: int, names: Collection[str]) -> tuple[Picture, ...]:
    """Return the pictures that there are of these names."""
    return _PICTURES.all(session, sig_id=sig_id, name=names)


def keep(session: Session, sig_id: int, picture: Picture) -> None:
    """Store a picture in place of the one with its name."""
    key = {"sig_id": sig_id, "name": picture.name}
    put(session, PictureRow, key, values_of(picture, PictureRow))


def remove(session: Session, sig_id: int, name: str) -> None:
    """Forget a picture."""
    delete_rows(session, PictureRow, sig_id=sig_id, name=name)

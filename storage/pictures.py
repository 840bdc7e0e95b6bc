"""Pictures that people brought, by the name that the Markdown has for them."""

from collections.abc import Collection

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.pictures import Picture
from storage.mapping import record_of, values_of
from storage.statements import put
from storage.tables import PictureRow


def named(session: Session, sig_id: int, names: Collection[str]) -> tuple[Picture, ...]:
    """Return the pictures that there are of these names."""
    if not names:
        return ()
    query = select(PictureRow).where(
        PictureRow.sig_id == sig_id, col(PictureRow.name).in_(names)
    )
    found = session.exec(query.order_by(PictureRow.name))
    return tuple(record_of(Picture, row) for row in found)


def keep(session: Session, sig_id: int, picture: Picture) -> None:
    """Store a picture in place of the one with its name."""
    key = {"sig_id": sig_id, "name": picture.name}
    put(session, PictureRow, key, values_of(picture, PictureRow))


def remove(session: Session, sig_id: int, name: str) -> None:
    """Forget a picture."""
    session.exec(sa.delete(PictureRow).filter_by(sig_id=sig_id, name=name))

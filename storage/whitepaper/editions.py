"""Editions of the paper: kept as they were assembled, with their pictures."""

from collections.abc import Sequence
from dataclasses import replace
from hashlib import sha256

from sqlmodel import Session, col, select

from bot.domain.errors import StaleVersionError
from bot.domain.whitepaper import Edition, Picture
from storage.mapping import record_of, values_of
from storage.queries import Query
from storage.statements import insert, insert_record, update_rows
from storage.tables import EditionPictureRow, EditionRow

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
    statement = (
        insert(session, EditionRow)
        .values(sig_id=sig_id, **values_of(edition, EditionRow))
        .on_conflict_do_nothing(index_elements=["sig_id", "label"])
        .returning(col(EditionRow.id))
    )
    edition_id: int | None = session.connection().execute(statement).scalar()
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

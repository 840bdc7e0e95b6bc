"""Practice images and the group's logo; number 0 means the logo."""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from sqlmodel import Session

from bot.domain.common.permissions import Permission
from bot.domain.practices.images import (
    PASTED,
    Picture,
    image_name,
    pasted_checksum,
    pasted_name,
)
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from bot.services.practices.corrections import notify_of_picture
from bot.services.practices.queries import require_editable
from storage.common.database import Database
from storage.practices import image_contents
from storage.practices import images as image_rows
from storage.practices import records as practice_rows


@query(None)
def get_image(work: UserUnitOfWork, *, number: int) -> Picture | None:
    """Return the current image, if the caller may change it."""
    images = image_rows.get_by_names(work.session, work.sig.id, [_name(work, number)])
    return images[0] if images else None


@command(None)
def save(work: UserUnitOfWork, *, number: int, alt: str, content: bytes) -> None:
    """Store an image, replacing the current one."""
    picture = Picture(name=_name(work, number), alt=alt, content=content)
    _tell_author(work, number, content)
    image_rows.remove_pasted_copy(work.session, work.sig.id, picture.name)
    image_rows.save(work.session, work.sig.id, picture)


@command(None)
def remove(work: UserUnitOfWork, *, number: int) -> None:
    """Remove an image, so that future documents leave it out."""
    name = _name(work, number)
    _tell_author(work, number, b"")
    image_rows.remove_pasted_copy(work.session, work.sig.id, name)
    image_rows.remove(work.session, work.sig.id, name)


def _tell_author(work: UserUnitOfWork, number: int, new: bytes) -> None:
    """Tell a practice's author if someone else is about to change its image."""
    old = image_rows.get_by_names(work.session, work.sig.id, [image_name(number)])
    if number and new != (old[0].content if old else b""):
        notify_of_picture(work, number, batch=f"{work.today}:{pasted_name(new)}")


def save_all(db: Database, sig_id: int, pictures: Iterable[Picture]) -> None:
    """Store images from the command line or from a Word file being previewed."""
    for picture in pictures:
        with db.begin() as session:
            image_rows.remove_pasted_copy(session, sig_id, picture.name)
            image_rows.save(session, sig_id, _in_full_size(session, sig_id, picture))


def _in_full_size(session: Session, sig_id: int, picture: Picture) -> Picture:
    """Exchange a reduced copy from a Word draft for the image whose name it has."""
    if not PASTED.fullmatch(picture.name):
        return picture
    original = image_contents.find(session, sig_id, pasted_checksum(picture.name))
    return replace(picture, content=original or picture.content)


def checksums(db: Database, sig_id: int) -> Sequence[str]:
    """Return the checksums of the images that a draft of the group may show."""
    with db.read() as session:
        return image_contents.all_checksums(session, sig_id)


def for_publication(
    db: Database, sig_id: int, numbers: Iterable[int]
) -> tuple[Picture, ...]:
    """Return the logo and the images of the given practices."""
    with db.read() as session:
        return image_rows.get_by_names(
            session, sig_id, [image_name(number) for number in (0, *numbers)]
        )


def _name(work: UserUnitOfWork, number: int) -> str:
    if number:
        practice = practice_rows.get(work.session, work.sig.id, number)
        require_editable(work.clock, work.caller, practice)
    else:
        work.require(Permission.DRAFT_WHITEPAPER)
    return image_name(number)

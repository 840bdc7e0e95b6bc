"""Practice images and the group's logo; number 0 means the logo."""

from collections.abc import Iterable

from bot.domain.permissions import Permission
from bot.domain.pictures import Picture, name_of
from bot.services.practices.reading import require_editable
from bot.services.work import Asked, reads, saves
from storage import pictures as rows
from storage import practices
from storage.database import Database


@reads(None)
def present(work: Asked, *, number: int) -> Picture | None:
    """Return the current image, if the caller may change it."""
    images = rows.named(work.session, work.sig.id, [_name(work, number)])
    return images[0] if images else None


@saves(None)
def keep(work: Asked, *, number: int, alt: str, content: bytes) -> None:
    """Store an image, replacing the current one."""
    picture = Picture(name=_name(work, number), alt=alt, content=content)
    rows.keep(work.session, work.sig.id, picture)


@saves(None)
def remove(work: Asked, *, number: int) -> None:
    """Remove an image, so that future documents leave it out."""
    rows.remove(work.session, work.sig.id, _name(work, number))


def keep_for(db: Database, sig_id: int, pictures: Iterable[Picture]) -> None:
    """Store images from the command line or from a Word file being previewed."""
    for each in pictures:
        with db.begin() as session:
            rows.keep(session, sig_id, each)


def printed(db: Database, sig_id: int, numbers: Iterable[int]) -> tuple[Picture, ...]:
    """Return the logo and the images of the given practices."""
    with db.read() as session:
        return rows.named(session, sig_id, [name_of(each) for each in (0, *numbers)])


def _name(work: Asked, number: int) -> str:
    if number:
        practice = practices.get(work.session, work.sig.id, number)
        require_editable(work.clock, work.caller, practice)
    else:
        work.require(Permission.DRAFT_WHITEPAPER)
    return name_of(number)

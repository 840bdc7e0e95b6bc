"""The white paper: what a draft is made of, its editions, what changed in them."""

from collections.abc import Sequence
from datetime import date

from bot.domain.errors import InvalidInputError
from bot.domain.permissions import Permission
from bot.domain.whitepaper import Document, Edition, Picture, Snapshot, assemble
from bot.domain.whitepaper.changes import Changes, between
from bot.domain.whitepaper.markers import Region, split
from bot.domain.whitepaper.values import THEME_PREFIX
from bot.services.whitepaper.common import ensure
from bot.services.work import Asked, reads, saves
from storage import whitepaper as rows
from storage.database import Database
from storage.whitepaper import editions


@reads(Permission.DRAFT_WHITEPAPER)
def material(work: Asked) -> tuple[Snapshot, date]:
    """Return what the paper is assembled from, and the day it speaks of."""
    return rows.snapshot(work.session, work.sig.id), work.today


def material_of(db: Database, sig_id: int) -> Snapshot:
    """Return what the paper of a group is assembled from, for the operator.

    Raises:
        NotFoundError: there is no such group.
    """
    with db.read() as session:
        return rows.snapshot(session, sig_id)


def published(db: Database, sig_id: int) -> tuple[Edition, Sequence[Picture]] | None:
    """Return the newest edition that is published, with its pictures."""
    with db.read() as session:
        found = [e for e in editions.all_editions(session, sig_id) if e.is_published]
        return (found[-1], editions.pictures(session, found[-1].id)) if found else None


@reads(Permission.READ_WHITEPAPER)
def covered(work: Asked) -> Document:
    """Return the paper as it would be assembled today, to see what it covers."""
    return assemble(rows.snapshot(work.session, work.sig.id), as_of=work.today)


@saves(Permission.DRAFT_WHITEPAPER)
def keep(work: Asked, *, edition: Edition, pictures: Sequence[Picture] = ()) -> Edition:
    """Store an edition as it was assembled; the same one twice is one.

    It is refused where another draft took this number meanwhile.
    """
    for known in editions.all_editions(work.session, work.sig.id):
        if known.version == edition.version and known.sha256 == edition.sha256:
            return known
    # So that the openings of its themes can be edited like any other section.
    regions = (each for each in split(edition.markdown) if isinstance(each, Region))
    openings = [each.key for each in regions if each.key.startswith(THEME_PREFIX)]
    ensure(work.session, work.sig, openings)
    kept = editions.add(work.session, work.sig.id, edition, pictures=pictures)
    work.log("drafted", "edition", kept.id)
    return kept


_TWO = 2
_HOW = "Write two numbers, for example: /whitepaper diff 0.3 0.4"


@reads(Permission.READ_WHITEPAPER)
def listed(work: Asked) -> tuple[Edition, ...]:
    """Return the group's editions, newest first."""
    return editions.all_editions(work.session, work.sig.id)[::-1]


@reads(Permission.READ_WHITEPAPER)
def edition(work: Asked, *, version: str) -> tuple[Edition, Sequence[Picture]]:
    """Return a stored edition as it was kept, and its pictures; "" is the newest."""
    found = editions.find(work.session, work.sig.id, version)
    return found, editions.pictures(work.session, found.id)


@reads(Permission.READ_WHITEPAPER)
def compare(work: Asked, *, text: str) -> tuple[Changes, Edition]:
    """Return what changed between two editions, and the newer one.

    ``text`` names them; with one it is compared with the edition before it, with none
    it is the newest two.
    """
    names = text.replace("..", " ").split()
    if len(names) > _TWO or len(set(names)) < len(names):
        raise InvalidInputError({"edition": _HOW})
    chosen = [editions.find(work.session, work.sig.id, name) for name in names or [""]]
    if len(chosen) < _TWO:
        known = editions.all_editions(work.session, work.sig.id)
        chosen.append(_before(chosen[0], known))
    older, newer = sorted(chosen, key=lambda each: each.id)
    labels = (older.version, newer.version)
    return between(older.markdown, newer.markdown, names=labels), newer


def _before(edition: Edition, known: tuple[Edition, ...]) -> Edition:
    earlier = [each for each in known if each.id < edition.id]
    if not earlier:
        message = f"Edition {edition.version} is the first: there is nothing before it."
        raise InvalidInputError({"edition": message})
    return earlier[-1]

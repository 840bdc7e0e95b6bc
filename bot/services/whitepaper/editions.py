"""Use cases for drafting the white paper and for reading and comparing editions."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from sqlmodel import Session

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.permissions import Permission
from bot.domain.practices.images import LOGO, PLACED
from bot.domain.whitepaper import Edition, Picture, Snapshot
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.changes import EditionDiff, compare_editions
from bot.domain.whitepaper.document import Document
from bot.domain.whitepaper.markup.markers import Region, metadata_of, split_regions
from bot.domain.whitepaper.models import THEME_PREFIX
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from bot.services.whitepaper.sections import ensure_paper
from storage.common.database import Database
from storage.whitepaper import editions as edition_rows
from storage.whitepaper import papers as paper_rows
from storage.whitepaper.redacted_editions import as_redacted


@query(Permission.DRAFT_WHITEPAPER)
def load_snapshot(work: UserUnitOfWork) -> tuple[Snapshot, date]:
    """Return the paper's snapshot and today's date."""
    return paper_rows.snapshot(work.session, work.sig.id), work.today


def snapshot_for_operator(db: Database, sig_id: int) -> Snapshot:
    """Return a group's snapshot, for the operator.

    Raises:
        NotFoundError: There is no such group.
    """
    with db.read() as session:
        return paper_rows.snapshot(session, sig_id)


def latest_published(
    db: Database, sig_id: int
) -> tuple[Edition, Sequence[Picture]] | None:
    """Return the latest published edition and its images."""
    with db.read() as session:
        return _published(session, sig_id)


def redacted_edition(db: Database, sig_id: int, edition: Edition) -> Edition:
    """Return an edition without the names that were erased since its publication."""
    with db.read() as session:
        return as_redacted(session, sig_id, edition)


def picture_looks(db: Database, sig_id: int, draft: str) -> dict[str, bytes]:
    """Return the looks of the pictures that a draft shows in its practices, by name."""
    names = set(PLACED.findall(draft)) - {LOGO}
    if not names:
        return {}
    with db.read() as session:
        snapshot = metadata_of(draft).get("snapshot", "")
        looks = edition_rows.picture_looks(session, sig_id, snapshot)
    return {name: look for name, look in looks.items() if name in names}


@query(Permission.READ_WHITEPAPER)
def current_document(
    work: UserUnitOfWork, *, with_unconfirmed: bool = False
) -> Document:
    """Return the document as it would be built today.

    ``with_unconfirmed`` adds the clusters that take part but are not printed yet.
    """
    snapshot = paper_rows.snapshot(work.session, work.sig.id, with_pictures=False)
    if with_unconfirmed:
        snapshot = replace(snapshot, unconfirmed=frozenset())
    return assemble(snapshot, as_of=work.today)


@command(Permission.DRAFT_WHITEPAPER)
def save_edition(
    work: UserUnitOfWork, *, edition: Edition, pictures: Sequence[Picture] = ()
) -> Edition:
    """Store an edition; idempotent.

    It fails if another draft has taken the same number in the meantime.
    """
    for existing in edition_rows.all_editions(work.session, work.sig.id):
        if existing.version == edition.version and existing.sha256 == edition.sha256:
            return existing
    # Create sections for the theme introductions, so that they can be edited.
    regions = (
        part for part in split_regions(edition.markdown) if isinstance(part, Region)
    )
    openings = [region.key for region in regions if region.key.startswith(THEME_PREFIX)]
    ensure_paper(work.session, work.sig, openings)
    stored = edition_rows.add(work.session, work.sig.id, edition, pictures=pictures)
    work.audit("drafted", "edition", stored.id)
    return stored


_TWO = 2
_DIFF_USAGE = "Enter two edition numbers, for example: /whitepaper diff 0.3 0.4"


@query(Permission.READ_WHITEPAPER)
def list_editions(work: UserUnitOfWork) -> tuple[Edition, ...]:
    """Return the group's editions, newest first."""
    return edition_rows.all_editions(work.session, work.sig.id)[::-1]


@query(Permission.READ_WHITEPAPER)
def get_edition(
    work: UserUnitOfWork, *, version: str
) -> tuple[Edition, Sequence[Picture]]:
    """Return a stored edition and its images; "" means the latest."""
    stored = edition_rows.find(work.session, work.sig.id, version)
    return stored, edition_rows.pictures(work.session, stored.id)


@query(Permission.READ_PUBLISHED)
def find_published(
    work: UserUnitOfWork, *, version: str
) -> tuple[Edition, Sequence[Picture]] | None:
    """Return a published edition and its images; "" means the latest."""
    return _published(work.session, work.sig.id, version)


def _published(
    session: Session, sig_id: int, version: str = ""
) -> tuple[Edition, Sequence[Picture]] | None:
    for edition in reversed(edition_rows.all_editions(session, sig_id)):
        if edition.is_published and version in {"", edition.version}:
            return edition, edition_rows.pictures(session, edition.id)
    return None


@query(Permission.READ_WHITEPAPER)
def compare(work: UserUnitOfWork, *, text: str) -> tuple[EditionDiff, Edition]:
    """Return the changes between two editions, and the newer edition.

    ``text`` names the editions. A single one is compared with its predecessor; the
    default is the latest two.
    """
    names = text.replace("..", " ").split()
    if len(names) > _TWO or len(set(names)) < len(names):
        raise InvalidInputError({"edition": _DIFF_USAGE})
    chosen = [
        edition_rows.find(work.session, work.sig.id, name) for name in names or [""]
    ]
    if len(chosen) < _TWO:
        all_editions = edition_rows.all_editions(work.session, work.sig.id)
        chosen.append(_previous_edition(chosen[0], all_editions))
    older, newer = (
        as_redacted(work.session, work.sig.id, edition)
        for edition in sorted(chosen, key=lambda edition: edition.id)
    )
    labels = (older.version, newer.version)
    return compare_editions(older.markdown, newer.markdown, names=labels), newer


def _previous_edition(edition: Edition, editions: tuple[Edition, ...]) -> Edition:
    earlier = [other for other in editions if other.id < edition.id]
    if not earlier:
        message = (
            f"Edition {edition.version} is the first, so there's nothing to compare "
            "it with."
        )
        raise InvalidInputError({"edition": message})
    return earlier[-1]

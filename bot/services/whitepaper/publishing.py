"""Use cases for publishing and withdrawing editions, and checking readiness."""

from collections.abc import Collection
from dataclasses import dataclass, replace
from datetime import date

from bot.domain.errors import InvalidTransitionError, StaleVersionError
from bot.domain.outbox import Message, MessageKind
from bot.domain.permissions import Permission
from bot.domain.registers.typed import Typed
from bot.domain.whitepaper import (
    DRAFTING,
    PUBLISHED,
    Edition,
    EditionState,
    Picture,
    Snapshot,
    assemble,
)
from bot.domain.whitepaper.checks import check
from bot.domain.whitepaper.coverage import Readiness, has_unplaced
from bot.domain.whitepaper.editions import next_publication, require_withdrawable
from bot.domain.whitepaper.outline import first_paper
from bot.domain.whitepaper.selection import printable
from bot.services import practices
from bot.services.whitepaper.common import ensure, is_writer, listed, reads_outline
from bot.services.work import Asked, Work, reads, saves, tells
from storage import practices as practice_rows
from storage import whitepaper as rows
from storage.whitepaper import comments, editions

REASON_LIMIT = 500
_BLOCKED = "The paper can't be published yet. See /whitepaper status for what's needed."
_CHANGED = (
    "A practice was edited or withdrawn while I was preparing the paper. Nothing has "
    "been published. Please try again."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Publication:
    """An edition to publish, with the practices and images that it contains."""

    edition: Edition
    practices: Collection[int]
    pictures: tuple[Picture, ...] = ()


@reads_outline(Permission.READ_WHITEPAPER)
def status(work: Asked) -> Readiness:
    """Return the paper's status."""
    return _readiness(work, rows.snapshot(work.session, work.sig.id))


@reads(Permission.PUBLISH_WHITEPAPER)
def to_publish(work: Asked) -> tuple[Snapshot, date, Readiness]:
    """Return the snapshot to publish, today's date and the paper's readiness."""
    snapshot = rows.snapshot(work.session, work.sig.id)
    readiness = _readiness(work, snapshot)
    newest = snapshot.newest
    if not (newest and newest.is_published and snapshot.paper.is_published):
        paper = replace(snapshot.paper, status=PUBLISHED, version=readiness.version)
        snapshot = replace(snapshot, paper=paper)
    return snapshot, work.today, readiness


@saves(Permission.PUBLISH_WHITEPAPER)
def publish(work: Asked, *, publication: Publication) -> Edition:
    """Publish an edition; idempotent.

    The authors of its practices are notified. It fails if there are conflicts or
    unplaced text, or if the set of printable practices has changed.
    """
    session, sig, edition = work.session, work.sig, publication.edition
    for existing in editions.all_editions(session, sig.id):
        if existing.is_published and existing.sha256 == edition.sha256:
            return existing
    printed = printable(practice_rows.numbered(session, sig.id), sig.licence)
    if not printed or editions.conflicts(session, sig.id) or has_unplaced(listed(work)):
        raise InvalidTransitionError(_BLOCKED)
    if {each.number for each in printed} != set(publication.practices):
        raise StaleVersionError(_CHANGED)
    published = replace(edition, state=EditionState.PUBLISHED, settled_at=work.now)
    stored = editions.add(session, sig.id, published, pictures=publication.pictures)
    for practice in printed:
        practices.publish(work, practice.id)
    _set_status(work, PUBLISHED, stored.version)
    work.log("published", "edition", stored.id)
    return stored


@reads(Permission.PUBLISH_WHITEPAPER)
def to_withdraw(work: Asked, *, version: str) -> Edition:
    """Return a published edition for the withdrawal modal; "" means the latest."""
    return _withdrawable(work, version)


@saves(Permission.PUBLISH_WHITEPAPER)
def withdraw(work: Asked, *, version: str, reason: str) -> Edition:
    """Withdraw a published edition and announce the reason.

    Copies that have been shared cannot be recalled.
    """
    form = Typed({"reason": reason})
    explanation = form.text(
        "reason",
        REASON_LIMIT,
        missing="Please give a reason. It will be shared with the group.",
    )
    form.require()
    edition, state = _withdrawable(work, version), EditionState.WITHDRAWN
    withdrawn = replace(
        edition, state=state, said=explanation or "", settled_at=work.now
    )
    editions.settle(work.session, edition, withdrawn)
    _set_status(work, DRAFTING)
    work.log("withdrew", "edition", edition.id)
    key = f"edition:{edition.id}:withdrawn"
    work.announce(MessageKind.EDITION_WITHDRAWN, edition.id, key=key)
    return withdrawn


@tells
def for_message(work: Work, message: Message) -> Edition | None:
    """Load the edition that a message is about."""
    stored = editions.all_editions(work.session, work.sig.id)
    return next((each for each in stored if each.id == message.object_id), None)


def _readiness(work: Asked, snapshot: Snapshot) -> Readiness:
    document, sections = assemble(snapshot, as_of=work.today), listed(work)
    unwritten = (e for e in sections if e.section.is_wanted and not e.section.locked)
    return Readiness(
        today=work.today,
        version=next_publication(snapshot.editions),
        newest=snapshot.newest,
        sections=sections,
        gaps=document.missing,
        practices=document.counts.practices,
        conflicts=len(editions.conflicts(work.session, work.sig.id)),
        comments=sum(comments.open_counts(work.session, work.sig.id).values()),
        allowed=frozenset(filter(work.may, Permission)),
        to_write=tuple(each.section.key for each in unwritten if is_writer(work, each)),
        findings=check(document),
        sig_id=work.sig.id,
    )


def _withdrawable(work: Work, version: str) -> Edition:
    stored = () if version else editions.all_editions(work.session, work.sig.id)
    published = [each for each in stored if each.is_published]
    edition = (
        published[-1]
        if published
        else editions.find(work.session, work.sig.id, version)
    )
    require_withdrawable(edition)
    return edition


def _set_status(work: Work, status: str, version: str | None = None) -> None:
    ensure(work.session, work.sig)
    paper = rows.paper(work.session, work.sig.id) or first_paper(work.sig)
    changed = replace(paper, status=status, version=version or paper.version)
    rows.update_paper(work.session, work.sig.id, replace(changed, sections=()))

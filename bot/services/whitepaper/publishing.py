"""Publishing the paper, withdrawing it, and what stands in the way."""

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
_BLOCKED = "The paper cannot be published yet. What is in the way: /whitepaper status"
_CHANGED = (
    "A practice was changed or withdrawn while the paper was assembled. Nothing was "
    "published; please try again."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Publication:
    """What is assembled to be published: the edition and what it prints."""

    edition: Edition
    practices: Collection[int]
    pictures: tuple[Picture, ...] = ()


@reads_outline(Permission.READ_WHITEPAPER)
def status(work: Asked) -> Readiness:
    """Return how far the paper is, for everybody who may read it."""
    return _readiness(work, rows.snapshot(work.session, work.sig.id))


@reads(Permission.PUBLISH_WHITEPAPER)
def to_publish(work: Asked) -> tuple[Snapshot, date, Readiness]:
    """Return what would be published, the day it speaks of, and what is in the way."""
    snapshot = rows.snapshot(work.session, work.sig.id)
    found = _readiness(work, snapshot)
    newest = snapshot.newest
    if not (newest and newest.is_published and snapshot.paper.is_published):
        paper = replace(snapshot.paper, status=PUBLISHED, version=found.version)
        snapshot = replace(snapshot, paper=paper)
    return snapshot, work.today, found


@saves(Permission.PUBLISH_WHITEPAPER)
def publish(work: Asked, *, publication: Publication) -> Edition:
    """Keep an edition as the paper itself; the same one twice is one.

    Authors of the practices that it prints hear of it. It is refused where texts wait
    for a choice or a place, and where what may be printed changed meanwhile.
    """
    session, sig, edition = work.session, work.sig, publication.edition
    for known in editions.all_editions(session, sig.id):
        if known.is_published and known.sha256 == edition.sha256:
            return known
    printed = printable(practice_rows.numbered(session, sig.id), sig.licence)
    if not printed or editions.conflicts(session, sig.id) or has_unplaced(listed(work)):
        raise InvalidTransitionError(_BLOCKED)
    if {each.number for each in printed} != set(publication.practices):
        raise StaleVersionError(_CHANGED)
    settled = replace(edition, state=EditionState.PUBLISHED, settled_at=work.now)
    kept = editions.add(session, sig.id, settled, pictures=publication.pictures)
    for practice in printed:
        practices.publish(work, practice.id)
    _set_status(work, PUBLISHED, kept.version)
    work.log("published", "edition", kept.id)
    return kept


@reads(Permission.PUBLISH_WHITEPAPER)
def to_withdraw(work: Asked, *, version: str) -> Edition:
    """Return a published edition, for the form; "" is the newest."""
    return _withdrawable(work, version)


@saves(Permission.PUBLISH_WHITEPAPER)
def withdraw(work: Asked, *, version: str, reason: str) -> Edition:
    """Take a published edition back; the group is told why.

    Copies that people have cannot be recalled.
    """
    form = Typed({"reason": reason})
    said = form.text("reason", REASON_LIMIT, missing="Say why: the group reads it.")
    form.require()
    found, state = _withdrawable(work, version), EditionState.WITHDRAWN
    gone = replace(found, state=state, said=said or "", settled_at=work.now)
    editions.settle(work.session, found, gone)
    _set_status(work, DRAFTING)
    work.log("withdrew", "edition", found.id)
    key = f"edition:{found.id}:withdrawn"
    work.announce(MessageKind.EDITION_WITHDRAWN, found.id, key=key)
    return gone


@tells
def for_message(work: Work, message: Message) -> Edition | None:
    """Return the edition that a message speaks of."""
    known = editions.all_editions(work.session, work.sig.id)
    return next((each for each in known if each.id == message.object_id), None)


def _readiness(work: Asked, snapshot: Snapshot) -> Readiness:
    document, here = assemble(snapshot, as_of=work.today), listed(work)
    unwritten = (e for e in here if e.section.is_wanted and not e.section.locked)
    return Readiness(
        today=work.today,
        version=next_publication(snapshot.editions),
        newest=snapshot.newest,
        sections=here,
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
    known = () if version else editions.all_editions(work.session, work.sig.id)
    published = [each for each in known if each.is_published]
    found = (
        published[-1]
        if published
        else editions.find(work.session, work.sig.id, version)
    )
    require_withdrawable(found)
    return found


def _set_status(work: Work, status: str, version: str | None = None) -> None:
    ensure(work.session, work.sig)
    known = rows.paper(work.session, work.sig.id) or first_paper(work.sig)
    changed = replace(known, status=status, version=version or known.version)
    rows.update_paper(work.session, work.sig.id, replace(changed, sections=()))

"""Imports practices from messages and offline forms.

Both become drafts. The importer confirms rights and consent in the form before anyone
else sees them.
"""

from dataclasses import dataclass

from sqlmodel import Session

from bot.domain import names
from bot.domain.clock import Clock
from bot.domain.clusters import Cluster, Theme
from bot.domain.errors import (
    InvalidInputError,
    NotAllowedError,
    NotFoundError,
    SetupNeededError,
)
from bot.domain.members import asked_in_private
from bot.domain.outbox import Message, MessageKind
from bot.domain.permissions import Permission
from bot.domain.practices import Practice, PracticeContent, PracticeStatus, tidy
from bot.domain.practices.beginning import nonce_of_file
from bot.domain.practices.checks import check_lengths, require_valid
from bot.domain.practices.outside import Reading
from bot.domain.registers.themes import DEFAULT_THEMES
from bot.domain.sigs import Person, Sig
from bot.services.callers import Origin, groups_at
from bot.services.members import people
from bot.services.work import NEWS, Asked, Work, saves, tells
from storage import clusters as cluster_rows
from storage import members as member_rows
from storage import practices as rows
from storage import sigs as sig_rows
from storage import themes as theme_rows
from storage import trail
from storage.database import Database

_NOWHERE = (
    "You haven't joined a group yet. Type /practice in your group's channel to get "
    "started."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Kept:
    """A stored draft, and whether it has just been created."""

    practice: Practice
    is_new: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Sponsor:
    """The cluster representative who is responsible for an imported form."""

    person: Person
    cluster: Cluster


def groups(db: Database, origin: Origin) -> tuple[Sig, ...]:
    """Return the groups in which a user might want to share a practice.

    That is the channel's group, or else those they belong to. No one can join a group
    without being in its channel.

    Raises:
        SetupNeededError: There is none.
    """
    with db.read() as session:
        if here := groups_at(session, origin):
            return here
    raise SetupNeededError(_NOWHERE)


@saves(Permission.SUBMIT_PRACTICE)
def take_in(work: Asked, *, reading: Reading) -> tuple[Kept, ...]:
    """Import all practices in a form as the caller's drafts, atomically."""
    return _take_in(work, work.caller.person.id, reading)


def form_for(db: Database, sig_id: int | None) -> tuple[tuple[Theme, ...], Sig | None]:
    """Return the themes for the offline form: the group's, or else the defaults.

    Raises:
        NotFoundError: There is no such group, or there are several and none was named.
    """
    with db.read() as session:
        sig = sig_rows.chosen(session, sig_id)
        return theme_rows.themes(session, sig.id) if sig else DEFAULT_THEMES, sig


def sponsor(db: Database, sig: Sig, cluster: str) -> Sponsor:
    """Return the sponsor for a form imported on the command line.

    Raises:
        NotFoundError: There is no such cluster, or it has no representative in Slack.
    """
    with db.read() as session:
        return _sponsor(session, sig, cluster)


def take_in_for(
    db: Database, clock: Clock, *, sig: Sig, cluster: str, reading: Reading
) -> tuple[Kept, ...]:
    """Import a form as drafts of a cluster's representative, and notify them.

    Raises:
        NotFoundError: There is no such cluster, or it has no representative in Slack.
        InvalidInputError: The form has errors; nothing is saved.
    """
    with db.begin() as session:
        person = _sponsor(session, sig, cluster).person
        work = Work(session=session, sig=sig, now=clock())
        kept = _take_in(work, person.id, reading)
        for each in kept:
            _tell(work, each, person)
    return kept


@saves(Permission.ACCEPT_PRACTICE)
def collect_for(
    work: Asked, *, cluster_id: int, nonce: str, content: PracticeContent
) -> Practice:
    """Save a draft for a cluster, owned by its representative or else the caller."""
    group = people.load(work.session, work.sig)
    if group.cluster(cluster_id) is None:
        raise NotFoundError("There is no such cluster in this group.")
    representative = asked_in_private(group.members).get(cluster_id)
    person = representative.person if representative else work.caller.person
    kept = keep_draft(work, person.id, nonce, content, cluster_id=cluster_id)
    if person.id != work.caller.person.id:
        _tell(work, kept, person)
    return kept.practice


def _tell(work: Work, kept: Kept, person: Person) -> None:
    if kept.is_new:
        kind, about = MessageKind.PRACTICE_IMPORTED, kept.practice.id
        work.tell(person, kind, about, key=f"practice:{about}:imported", until=NEWS)


@tells
def imported_for_message(work: Work, message: Message) -> Practice | None:
    """Load the imported draft, or None if the sponsor has already submitted it."""
    practice = rows.by_id(work.session, message.object_id)
    return practice if practice.status is PracticeStatus.DRAFT else None


def is_first_sight(db: Database, clock: Clock, *, file_id: str) -> bool:
    """Record a shared file, and return whether it is the first event about it."""
    with db.begin() as session:
        return trail.first_time(session, f"practice:file:{file_id}", clock())


def _take_in(work: Work, person_id: int, reading: Reading) -> tuple[Kept, ...]:
    if not reading.is_fine:
        raise InvalidInputError({"file": "This form has errors that need correcting."})
    kept = []
    for place, outside in enumerate(reading.practices):
        nonce = nonce_of_file(reading.digest, person_id=person_id, place=place)
        kept.append(keep_draft(work, person_id, nonce, outside.content))
    return tuple(kept)


def keep_draft(
    work: Work,
    person_id: int,
    nonce: str,
    content: PracticeContent,
    *,
    cluster_id: int | None = None,
) -> Kept:
    """Save content as a person's draft; ``nonce`` makes this idempotent."""
    session, sig_id = work.session, work.sig.id
    sig_rows.lock(session, sig_id)  # serialise duplicate deliveries of one click
    existing = rows.by_nonce(session, sig_id, nonce)
    if existing is not None:
        if existing.author_id != person_id:
            raise NotAllowedError("This draft belongs to someone else.")
        return Kept(practice=existing, is_new=False)
    membership = member_rows.membership(session, sig_id, person_id)
    content = tidy(content)
    require_valid(check_lengths(content))
    draft = Practice(
        sig_id=sig_id,
        author_id=person_id,
        cluster_id=cluster_id or (membership.home_cluster_id if membership else None),
        content=content,
    )
    practice = rows.add_draft(session, draft, nonce)
    work.log("collected", "practice", practice.id)
    return Kept(practice=practice, is_new=True)


def _sponsor(session: Session, sig: Sig, typed: str) -> Sponsor:
    clusters = cluster_rows.active(session, sig.id)
    if not typed.strip():
        listed = ", ".join(each.name for each in clusters)
        raise NotFoundError(
            "Which cluster is responsible for this form? Use --sponsor with one of: "
            f"{listed or 'none yet'}."
        )
    named = [(each.key, each) for each in clusters]
    for each in clusters:
        also = (each.name, each.acronym, each.name_original)
        named += [(name, each) for name in also if name]
    matches = names.matches(typed, named) if names.keys(typed) else ()
    if len(matches) != 1:
        listed = ", ".join(each.name for each in matches or clusters)
        what = (
            "matches more than one cluster"
            if matches
            else "is not a cluster in this group"
        )
        raise NotFoundError(f"“{typed}” {what}. Choose from: {listed or 'none yet'}.")
    (cluster,) = matches
    representative = asked_in_private(member_rows.roster(session, sig.id)).get(
        cluster.id
    )
    if representative is None:
        raise NotFoundError(
            f"{cluster.name} has no representative in Slack yet. Ask them to type "
            "/practice in the group's channel first."
        )
    return Sponsor(person=representative.person, cluster=cluster)

"""Practices that come from elsewhere: a message, or a form from outside Slack.

Both become drafts. Whoever brings them in confirms rights and consent in the second
step of the form, before anybody else sees them.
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
    "You are in no group yet. Type /practice in the channel of your group: that takes "
    "you in."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Kept:
    """A draft; ``is_new`` says that it was not there before."""

    practice: Practice
    is_new: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Sponsor:
    """Who answers for a form from outside: the voice of a cluster."""

    person: Person
    cluster: Cluster


def groups(db: Database, origin: Origin) -> tuple[Sig, ...]:
    """Return the groups in which somebody may mean to share a practice.

    That of the channel, else those they belong to. Nobody comes into a group whose
    channel they are not in.

    Raises:
        SetupNeededError: there is none.
    """
    with db.read() as session:
        if here := groups_at(session, origin):
            return here
    raise SetupNeededError(_NOWHERE)


@saves(Permission.SUBMIT_PRACTICE)
def take_in(work: Asked, *, reading: Reading) -> tuple[Kept, ...]:
    """Make drafts of the caller's of a whole form, or of nothing of it."""
    return _take_in(work, work.caller.person.id, reading)


def form_for(db: Database, sig_id: int | None) -> tuple[tuple[Theme, ...], Sig | None]:
    """Return what the form offers, for the operator: of the group, or of a new one.

    Raises:
        NotFoundError: there is no such group, or several and none was named.
    """
    with db.read() as session:
        sig = sig_rows.chosen(session, sig_id)
        return theme_rows.themes(session, sig.id) if sig else DEFAULT_THEMES, sig


def sponsor(db: Database, sig: Sig, cluster: str) -> Sponsor:
    """Return who would answer for a form, for the operator; ``cluster`` as typed.

    Raises:
        NotFoundError: there is no such cluster, or nobody in Slack speaks for it.
    """
    with db.read() as session:
        return _sponsor(session, sig, cluster)


def take_in_for(
    db: Database, clock: Clock, *, sig: Sig, cluster: str, reading: Reading
) -> tuple[Kept, ...]:
    """Make drafts of the sponsor's of a whole form, for the operator, and tell them.

    Raises:
        NotFoundError: there is no such cluster, or nobody in Slack speaks for it.
        InvalidInputError: something in the form is wrong; nothing is saved.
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
    """Keep a text as a draft of a cluster: of its voice, else of the caller."""
    group = people.load(work.session, work.sig)
    if group.cluster(cluster_id) is None:
        raise NotFoundError("There is no such cluster in this group.")
    voice = asked_in_private(group.members).get(cluster_id)
    person = voice.person if voice else work.caller.person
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
    """Return the draft that a sponsor is told about; None: they went on without."""
    practice = rows.by_id(work.session, message.object_id)
    return practice if practice.status is PracticeStatus.DRAFT else None


def is_first_sight(db: Database, clock: Clock, *, file_id: str) -> bool:
    """Note that somebody shared a file with the bot; say whether that is news."""
    with db.begin() as session:
        return trail.first_time(session, f"practice:file:{file_id}", clock())


def _take_in(work: Work, person_id: int, reading: Reading) -> tuple[Kept, ...]:
    if not reading.is_fine:
        raise InvalidInputError({"file": "There is something to mend in this form."})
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
    """Keep a text as a draft of a person's, whoever brings it in."""
    session, sig_id = work.session, work.sig.id
    sig_rows.lock(session, sig_id)  # two deliveries of one click: one is first
    known = rows.by_nonce(session, sig_id, nonce)
    if known is not None:
        if known.author_id != person_id:
            raise NotAllowedError("This draft belongs to somebody else.")
        return Kept(practice=known, is_new=False)
    place = member_rows.membership(session, sig_id, person_id)
    content = tidy(content)
    require_valid(check_lengths(content))
    draft = Practice(
        sig_id=sig_id,
        author_id=person_id,
        cluster_id=cluster_id or (place.home_cluster_id if place else None),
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
            "Which cluster answers for this form? Say it with --sponsor. There are: "
            f"{listed or 'none yet'}."
        )
    named = [(each.key, each) for each in clusters]
    for each in clusters:
        also = (each.name, each.acronym, each.name_original)
        named += [(name, each) for name in also if name]
    found = names.matches(typed, named) if names.keys(typed) else ()
    if len(found) != 1:
        listed = ", ".join(each.name for each in found or clusters)
        what = "fits more than one cluster" if found else "is no cluster of this group"
        raise NotFoundError(f"“{typed}” {what}. There are: {listed or 'none yet'}.")
    (cluster,) = found
    voice = asked_in_private(member_rows.roster(session, sig.id)).get(cluster.id)
    if voice is None:
        raise NotFoundError(
            f"Nobody in Slack speaks for {cluster.name} yet. Somebody who does has to "
            "type /practice in the group's channel first."
        )
    return Sponsor(person=voice.person, cluster=cluster)

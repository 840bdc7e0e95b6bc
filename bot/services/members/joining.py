"""Coming into a group: the privacy notice, and choosing or adding one's cluster."""

from dataclasses import dataclass, replace

from sqlmodel import Session

from bot.domain import members as rules
from bot.domain import privacy
from bot.domain.clock import Clock
from bot.domain.clusters import Cluster
from bot.domain.errors import (
    InvalidInputError,
    NotAllowedError,
)
from bot.domain.permissions import Role
from bot.domain.registers.typed import Values
from bot.domain.sigs import Membership, Person, PersonState, Sig
from bot.services.callers import Caller, Origin, Profile, sig_of
from bot.services.members import people
from bot.services.members.people import Account
from bot.services.members.proposals import add_own_cluster
from bot.services.work import Work
from storage import clusters as cluster_rows
from storage import members as rows
from storage import practices as practice_rows
from storage import trail
from storage.database import Database


@dataclass(frozen=True, slots=True, kw_only=True)
class Arrival:
    """What somebody who comes in is asked and shown.

    ``chairs`` are whom to ask about one's data; ``cluster`` is the one they speak
    for already.
    """

    sig: Sig
    chairs: tuple[Person, ...]
    clusters: tuple[Cluster, ...]
    is_new: bool
    asks_cluster: bool
    shows_notice: bool
    cluster: Cluster | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Joined:
    """Somebody who came in.

    ``cluster`` is the one they speak for, ``voice`` somebody else who votes for it;
    ``has_proposed`` says that they added their cluster themselves. With
    ``has_changed`` their place is another than before; ``is_repeated`` says that
    the same form came before.
    """

    caller: Caller
    cluster: Cluster | None = None
    voice: Person | None = None
    has_proposed: bool = False
    has_changed: bool = False
    is_repeated: bool = False


def require_welcome(profile: Profile) -> None:
    """Let pass whoever may come in without being invited.

    Raises:
        NotAllowedError: bots, guests and people of other workspaces need a sponsor.
    """
    if profile.is_bot or profile.is_guest or profile.is_outside:
        raise NotAllowedError(
            "Guests take part when a member cluster invites them. "
            "Please ask the chair of this group; you are welcome to write in the "
            "channel."
        )


def arrival(db: Database, origin: Origin) -> Arrival:
    """Return what somebody has to be asked and shown before they go on.

    Raises:
        NotAllowedError: the person was taken out of the group.
        SetupNeededError: no group belongs to this channel or person.
    """
    with db.read() as session:
        sig, person = sig_of(session, origin), _account(origin).find(session)
        place = _place(session, sig, origin, person)
        known = {each.id: each for each in cluster_rows.clusters(session, sig.id)}
        return Arrival(
            sig=sig,
            chairs=rows.members_with(session, sig.id, [Role.CHAIR]),
            clusters=cluster_rows.active(session, sig.id),
            is_new=place is None,
            asks_cluster=rules.is_asked_for_cluster(place),
            shows_notice=person is None or not privacy.has_seen(person.notice_version),
            cluster=known.get(place.cluster_id or 0) if place else None,
        )


def search_clusters(db: Database, origin: Origin, typed: str) -> tuple[Cluster, ...]:
    """Return the clusters to choose from that fit what somebody types.

    None for whoever has none to choose: externals, and strangers without a sponsor.

    Raises:
        SetupNeededError: no group belongs to this channel or person.
    """
    with db.read() as session:
        sig, person = sig_of(session, origin), _account(origin).find(session)
        place = rows.place(session, sig.id, person.id) if person else None
        if place.role is Role.EXTERNAL if place else origin.is_outside:
            return ()
        known = cluster_rows.active(session, sig.id)
    return rules.matching(known, typed)


def join(
    db: Database,
    clock: Clock,
    origin: Origin,
    *,
    nonce: str,
    zone: str | None = None,
    cluster_id: int | None = None,
    proposed: Values | None = None,
) -> Joined:
    """Take somebody in who has read the notice; doing it again changes nothing.

    ``nonce`` is the form's own: Slack may deliver it twice.

    Raises:
        InvalidInputError: the cluster is not in the list any more, or the proposed
            one lacks something.
        NotAllowedError: the person was taken out of the group, or needs a sponsor.
        SetupNeededError: no group belongs to this channel or person.
    """
    with db.begin() as session:
        sig, account = sig_of(session, origin), _account(origin, zone)
        group, person = people.lock(session, sig.id), account.find(session)
        place = _place(session, sig, origin, person)
        if cluster_id not in {None, *(each.id for each in group.active)}:
            raise InvalidInputError({"cluster": people.NOT_OFFERED})
        person = person or account.add(session)
        work = Work(session=session, sig=sig, now=clock(), actor_id=person.id)
        is_added = False
        if proposed is not None and rules.is_asked_for_cluster(place):
            cluster, is_added = add_own_cluster(work, group, person, proposed)
            group, cluster_id = people.load(session, sig), cluster.id
        has_changed = place is None or bool(cluster_id and place.cluster_id is None)
        if place is None:
            place = Membership(sig_id=sig.id, person_id=person.id, role=Role.MEMBER)
            work.log("joined", "person", person.id)
        if has_changed:
            rows.admit(session, rules.speaking_for(place, cluster_id, group.members))
        if has_changed and cluster_id:
            theirs = {"sig_id": sig.id, "author_id": person.id, "cluster_id": None}
            practice_rows.assign_cluster(session, cluster_id, **theirs)
        person = note_notice(work, person)
        actor = rows.actor(session, sig.id, person.id)
        if actor is None:
            raise NotAllowedError("You have no place in this group now. Ask its chair.")
        voter = rules.voting(rows.roster(session, sig.id)).get(actor.cluster_id or 0)
        return Joined(
            caller=Caller(sig=sig, person=person, actor=actor),
            cluster=group.cluster(actor.cluster_id),
            voice=group.member(voter).person if voter and voter != person.id else None,
            has_proposed=is_added,
            has_changed=has_changed,
            is_repeated=not trail.first_time(session, f"welcome:{nonce}", work.now),
        )


def returned(db: Database, clock: Clock, origin: Origin) -> Caller | None:
    """Return somebody whose deactivated account is used again, else None.

    Slack tells of it by an event too; whoever types has an account that works.
    """
    with db.read() as session:
        sig, person = sig_of(session, origin), _account(origin).find(session)
    if person is None or person.state is not PersonState.LEFT:
        return None
    with db.begin() as session:
        if rows.place(session, sig.id, person.id) is None:
            return None
        person = rows.save_person(session, replace(person, state=PersonState.ACTIVE))
        work = Work(session=session, sig=sig, now=clock(), actor_id=person.id)
        work.log("returned", "person", person.id)
        actor = rows.actor(session, sig.id, person.id)
    return Caller(sig=sig, person=person, actor=actor) if actor else None


def _account(origin: Origin, zone: str | None = None) -> Account:
    return Account(team_id=origin.home_team_id, user_id=origin.user_id, zone=zone)


def _place(
    session: Session, sig: Sig, origin: Origin, person: Person | None
) -> Membership | None:
    """Return the place somebody has; None for whoever may take one.

    Raises:
        NotAllowedError: they were taken out of the group, or need a sponsor.
    """
    place = rows.place(session, sig.id, person.id) if person else None
    if place is None and origin.is_outside:
        require_welcome(Profile(is_outside=True))
    if place is None and person and rows.was_removed(session, sig.id, person.id):
        message = f"You are not in {sig.name} any more. Ask its chair to come back."
        raise NotAllowedError(message)
    return place


def note_notice(work: Work, person: Person) -> Person:
    """Record that a person has been shown the current privacy notice."""
    if privacy.has_seen(person.notice_version):
        return person
    work.log("saw_notice", "person", person.id)
    version, now = privacy.NOTICE_VERSION, work.now
    seen = replace(person, notice_version=version, notice_seen_at=now)
    return rows.save_person(work.session, seen)

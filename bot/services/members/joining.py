"""Coming into a group: the privacy notice, one's cluster, or one that is proposed."""

from dataclasses import dataclass, replace
from datetime import timedelta

from sqlmodel import Session

from bot.domain import members as rules
from bot.domain import names, privacy
from bot.domain.clock import Clock
from bot.domain.clusters import Cluster
from bot.domain.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
    StaleVersionError,
)
from bot.domain.members import News, Proposal, ProposedCluster
from bot.domain.outbox import Message, MessageKind
from bot.domain.permissions import Permission, Role
from bot.domain.registers.typed import Typed, Values
from bot.domain.sigs import Membership, Person, PersonState, ProposalState, Sig
from bot.services.callers import Caller, Origin, Profile, sig_of
from bot.services.members import people
from bot.services.members.people import Account, Group
from bot.services.work import Asked, Work, earlier, saves, tells
from storage import clusters as cluster_rows
from storage import members as rows
from storage import proposals as proposal_rows
from storage import trail
from storage.database import Database
from storage.mapping import record_of

_USEFUL = timedelta(days=60)
_KEY = 40
# Whom to ask: the secretariat and the chairs, else the vice chairs.
_DECIDERS = {Role.SECRETARIAT, Role.CHAIR}, {Role.VICE_CHAIR}
_ENDS = {
    MessageKind.CLUSTER_PROPOSAL_REFRESH: ":refresh",
    MessageKind.CLUSTER_PROPOSAL_DECIDED: ":decided",
}
_NEWER = "This proposal was changed since. There is a newer message about it."


def propose(work: Work, group: Group, person: Person, typed: Values) -> None:
    """Store what a newcomer proposes and tell those who decide; the same is once."""
    reading, sig_id = Typed(typed), work.sig.id
    proposed = rules.read_proposed(reading, group.active)
    reading.require()
    known = proposal_rows.first(work.session, sig_id, person_id=person.id)
    if known and known.state is ProposalState.OPEN and known.cluster == proposed:
        return
    proposal = proposal_rows.store(work.session, sig_id, person.id, proposed=proposed)
    for each in rules.first_with(group.members, *_DECIDERS):
        _tell(work, proposal, MessageKind.CLUSTER_PROPOSED, each)
    work.log("proposed", "cluster_proposal", proposal.id)


@saves(Permission.MANAGE_CLUSTERS)
def accept_cluster(work: Asked, *, proposal_id: int, version: int) -> News:
    """Add the proposed cluster, let its proposer speak for it, and tell them.

    A cluster that somebody added meanwhile is not added again. Accepting again
    changes nothing. ``version`` is the one that was read.
    """
    group = people.lock(work.session, work.sig.id)
    proposal = _asked(work, proposal_id, version, to=ProposalState.ACCEPTED)
    if proposal.state is ProposalState.OPEN:
        cluster = rules.same_cluster(proposal.cluster.name, group.active)
        cluster = cluster or _add(work, proposal.cluster)
        proposer = group.find(proposal.person_id)
        if proposer and rules.is_asked_for_cluster(proposer.place):
            place = rules.speaking_for(proposer.place, cluster.id, group.members)
            rows.set_membership(work.session, place)
        proposal = _decide(work, group, proposal, cluster.id)
    return _news(work, proposal)


@saves(Permission.MANAGE_CLUSTERS)
def decline_cluster(work: Asked, *, proposal_id: int, version: int) -> News:
    """Do not add the proposed cluster and tell its proposer, who may choose another."""
    group = people.lock(work.session, work.sig.id)
    proposal = _asked(work, proposal_id, version, to=ProposalState.DECLINED)
    if proposal.state is ProposalState.OPEN:
        proposal = _decide(work, group, proposal, None)
    return _news(work, proposal)


@tells
def proposal_for_message(work: Work, message: Message) -> News | None:
    """Return what a message speaks of, or None when its reason is gone."""
    proposal = proposal_rows.get(work.session, work.sig.id, message.object_id)
    is_question = message.kind is MessageKind.CLUSTER_PROPOSED
    holds = proposal.state is ProposalState.OPEN or not is_question
    is_newest = message.key.split(":")[2] == f"v{proposal.asked_version}"
    return _news(work, proposal) if is_newest and holds else None


# The question that a later message brings up to date.
question_of = earlier(lambda message: message.key.removesuffix(":refresh"))


def _asked(
    work: Asked, proposal_id: int, version: int, *, to: ProposalState
) -> Proposal:
    """Return a proposal that waits for a decision, or has this one already."""
    proposal = proposal_rows.get(work.session, work.sig.id, proposal_id)
    if version != proposal.asked_version:
        raise StaleVersionError(_NEWER)
    if proposal.state not in {ProposalState.OPEN, to}:
        was = "added" if proposal.state is ProposalState.ACCEPTED else "declined"
        message = f"{proposal.cluster.name} was {was} already; nothing is changed."
        raise InvalidTransitionError(message)
    return proposal


def _add(work: Asked, proposed: ProposedCluster) -> Cluster:
    taken = cluster_rows.taken_keys(work.session, work.sig.id)
    key = names.unused(f"cl-{names.slug(proposed.name, _KEY)}".rstrip("-"), taken)
    new = record_of(Cluster, proposed, key=key)
    return cluster_rows.add_cluster(work.session, work.sig.id, new)


def _decide(
    work: Asked, group: Group, proposal: Proposal, cluster_id: int | None
) -> Proposal:
    by = work.caller.person.id
    decided = proposal_rows.decide(work.session, proposal, by=by, cluster_id=cluster_id)
    proposer = rows.person(work.session, proposal.person_id)
    _tell(work, decided, MessageKind.CLUSTER_PROPOSAL_DECIDED, proposer)
    for each in rules.first_with(group.members, *_DECIDERS):
        _tell(work, decided, MessageKind.CLUSTER_PROPOSAL_REFRESH, each)
    work.log(decided.state.value, "cluster_proposal", decided.id)
    return decided


def _news(work: Work, proposal: Proposal) -> News:
    session, by, cluster_id = work.session, proposal.decided_by, proposal.cluster_id
    known = work.clusters()
    place = rows.place(session, work.sig.id, proposal.person_id)
    return News(
        sig=work.sig,
        proposal=proposal,
        proposer=rows.person(session, proposal.person_id),
        has_voice=bool(cluster_id and place and place.cluster_id == cluster_id),
        cluster=next((each for each in known if each.id == cluster_id), None),
        decided_by=rows.person(session, by) if by else None,
    )


def _tell(work: Work, proposal: Proposal, kind: MessageKind, to: Person) -> None:
    key = f"proposal:{proposal.id}:v{proposal.asked_version}:{to.id}"
    key += _ENDS.get(kind, "")
    work.send(kind, proposal.id, to=to.user_id, key=key, until=_USEFUL)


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
    ``has_proposed`` says that their own cluster waits for the secretariat. With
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
        has_changed = place is None or bool(cluster_id and place.cluster_id is None)
        if place is None:
            place = Membership(sig_id=sig.id, person_id=person.id, role=Role.MEMBER)
            work.log("joined", "person", person.id)
        if has_changed:
            place = rules.speaking_for(place, cluster_id, group.members)
            rows.admit(session, place)
        has_proposed = proposed is not None and place.cluster_id is None
        if has_proposed:
            propose(work, group, person, proposed or {})
        person = _note_notice(work, person)
        actor = rows.actor(session, sig.id, person.id)
        if actor is None:
            raise NotAllowedError("You have no place in this group now. Ask its chair.")
        voter = rules.voting(rows.roster(session, sig.id)).get(actor.cluster_id or 0)
        return Joined(
            caller=Caller(sig=sig, person=person, actor=actor),
            cluster=group.cluster(actor.cluster_id),
            voice=group.member(voter).person if voter and voter != person.id else None,
            has_proposed=has_proposed,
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


def _note_notice(work: Work, person: Person) -> Person:
    if privacy.has_seen(person.notice_version):
        return person
    work.log("saw_notice", "person", person.id)
    version, now = privacy.NOTICE_VERSION, work.now
    seen = replace(person, notice_version=version, notice_seen_at=now)
    return rows.save_person(work.session, seen)

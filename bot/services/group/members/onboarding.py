"""Joining a group: the privacy notice, and selecting or adding a cluster."""

from dataclasses import dataclass, replace

from sqlmodel import Session

from bot.domain.common.clock import Clock
from bot.domain.common.errors import InvalidInputError, NotAllowedError
from bot.domain.common.form_input import FormValues
from bot.domain.common.permissions import Actor, Role
from bot.domain.common.personal_data import privacy
from bot.domain.group import members as member_rules
from bot.domain.group.clusters import Cluster
from bot.domain.group.models import Membership, Person, PersonState, Sig
from bot.services.group import claims
from bot.services.group.callers import Caller, Origin, Profile, sig_of
from bot.services.group.cluster_proposals import add_own_cluster
from bot.services.group.members import queries as member_queries
from bot.services.group.members.commands import record_change
from bot.services.group.members.notifications import announce_return
from bot.services.group.members.queries import GroupSnapshot, SlackAccount
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, command
from storage.common import audit
from storage.common.database import Database
from storage.group import clusters as cluster_rows
from storage.group import members as member_rows

_ASKED = "asked_for_cluster"
_NOT_A_MEMBER = "You're not currently a member of this group. Please ask its chair."


@dataclass(frozen=True, slots=True, kw_only=True)
class WelcomeData:
    """The data behind the welcome modal.

    ``chairs`` are the contacts for privacy questions. ``cluster`` is the one the person
    already represents.
    """

    sig: Sig
    chairs: tuple[Person, ...]
    clusters: tuple[Cluster, ...]
    is_new: bool
    asks_cluster: bool
    shows_notice: bool
    cluster: Cluster | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class JoinResult:
    """The result of joining.

    ``cluster`` is the person's cluster and ``voter`` its representative, if that is
    someone else. ``has_proposed`` is set if they added the cluster, ``has_changed`` if
    their membership changed, and ``is_repeated`` for a duplicate submission.
    """

    caller: Caller
    cluster: Cluster | None = None
    voter: Person | None = None
    has_proposed: bool = False
    has_changed: bool = False
    is_repeated: bool = False


def require_may_join(profile: Profile) -> None:
    """Check that someone may join without an invitation.

    Raises:
        NotAllowedError: They are a bot, a Slack guest or from another workspace.
    """
    if profile.is_bot or profile.is_guest or profile.is_outside:
        raise NotAllowedError(
            "Guests need an invitation from a member cluster, so please ask the "
            "group's chair. You're still welcome to post in the channel."
        )


def load_welcome(db: Database, origin: Origin) -> WelcomeData:
    """Return what someone must be asked and shown before continuing.

    Raises:
        NotAllowedError: The person was removed from the group.
        SetupNeededError: Neither the channel nor the person identifies a group.
    """
    with db.read() as session:
        sig = sig_of(session, origin)
        person = _account(origin).find(session)
        membership = _membership(session, sig, origin, person)
        clusters = {c.id: c for c in cluster_rows.clusters(session, sig.id)}
        return WelcomeData(
            sig=sig,
            chairs=member_rows.members_with(session, sig.id, [Role.CHAIR]),
            clusters=cluster_rows.active(session, sig.id),
            is_new=not (
                person and member_rows.any_membership(session, sig.id, person.id)
            ),
            asks_cluster=member_rules.needs_cluster(membership),
            shows_notice=person is None or not privacy.has_seen(person.notice_version),
            cluster=clusters.get(membership.cluster_id or 0) if membership else None,
        )


def search_clusters(db: Database, origin: Origin, text: str) -> tuple[Cluster, ...]:
    """Return the active clusters that match a search.

    Guests and uninvited outsiders get no results.

    Raises:
        SetupNeededError: Neither the channel nor the person identifies a group.
    """
    with db.read() as session:
        sig = sig_of(session, origin)
        person = _account(origin).find(session)
        membership = (
            member_rows.any_membership(session, sig.id, person.id) if person else None
        )
        if membership.role is Role.EXTERNAL if membership else origin.is_outside:
            return ()
        clusters = cluster_rows.active(session, sig.id)
    return member_rules.search_clusters(clusters, text)


def join(
    db: Database,
    clock: Clock,
    origin: Origin,
    *,
    nonce: str,
    zone: str | None = None,
    cluster_id: int | None = None,
    proposed: FormValues | None = None,
) -> JoinResult:
    """Add someone who has seen the privacy notice to the group; idempotent.

    ``nonce`` identifies the form, which Slack may deliver twice.

    Raises:
        InvalidInputError: The cluster is no longer listed, or the new one is invalid.
        NotAllowedError: The person was removed, or needs an invitation.
        SetupNeededError: Neither the channel nor the person identifies a group.
    """
    with db.begin() as session:
        sig = sig_of(session, origin)
        account = _account(origin, zone)
        group = member_queries.lock(session, sig.id)
        person = account.find(session)
        membership = _membership(session, sig, origin, person)
        if cluster_id not in {None, *(c.id for c in group.active)}:
            raise InvalidInputError({"cluster": member_queries.CLUSTER_NOT_LISTED})
        person = person or account.add(session)
        work = UnitOfWork(session=session, sig=sig, now=clock(), actor_id=person.id)
        is_new = group.find(person.id) is None
        if is_new and membership and member_rows.restore(session, sig.id, person.id):
            record_change(work, "returned", person.id)
        is_added = False
        if proposed is not None and member_rules.needs_cluster(membership):
            cluster, is_added = add_own_cluster(work, group, person, proposed)
            group = member_queries.load(session, sig)
            cluster_id = cluster.id
        has_changed = membership is None or bool(
            cluster_id and member_rules.needs_cluster(membership)
        )
        if has_changed:
            _enrol(work, person, membership, cluster_id)
        if is_new:
            member_rows.set_presence(session, sig.id, person.id, seen_in=sig.channel_id)
        caller = _as_caller(work, record_notice_seen(work, person))
        return JoinResult(
            caller=caller,
            cluster=group.cluster(caller.actor.cluster_id),
            voter=_other_voter(work, group, caller.actor),
            has_proposed=is_added,
            has_changed=has_changed,
            is_repeated=not audit.claim_idempotency_key(
                session, f"welcome:{nonce}", work.now
            ),
        )


def _enrol(
    work: UnitOfWork,
    person: Person,
    membership: Membership | None,
    cluster_id: int | None,
) -> None:
    """Add a newcomer, or give a member and their practices the chosen cluster."""
    if membership is None:
        membership = Membership(
            sig_id=work.sig.id, person_id=person.id, role=Role.MEMBER
        )
        work.audit("joined", "person", person.id)
    updated = member_rules.with_cluster(membership, cluster_id, work.roster())
    claims.save_own_choice(work, updated)


def _other_voter(work: UnitOfWork, group: GroupSnapshot, actor: Actor) -> Person | None:
    """Return who votes for the actor's cluster, if that is someone else."""
    voter_id = member_rules.representatives(work.roster()).get(actor.cluster_id or 0)
    if voter_id is None or voter_id == actor.person_id:
        return None
    return group.member(voter_id).person


def _as_caller(work: UnitOfWork, person: Person) -> Caller:
    actor = member_rows.actor(work.session, work.sig.id, person.id)
    if actor is None:
        raise NotAllowedError(_NOT_A_MEMBER)
    return Caller(sig=work.sig, person=person, actor=actor)


def reactivate(db: Database, clock: Clock, origin: Origin) -> Caller | None:
    """Reactivate a deactivated person who makes a request; otherwise return None.

    Slack also sends an event, but a request already proves that the account works.
    """
    with db.read() as session:
        sig = sig_of(session, origin)
        person = _account(origin).find(session)
    if person is None or person.state is not PersonState.LEFT:
        return None
    with db.begin() as session:
        if member_rows.any_membership(session, sig.id, person.id) is None:
            return None
        person = member_rows.save_person(
            session, replace(person, state=PersonState.ACTIVE)
        )
        work = UnitOfWork(session=session, sig=sig, now=clock(), actor_id=person.id)
        work.audit("returned", "person", person.id)
        announce_return(work, person.id)
        actor = member_rows.actor(session, sig.id, person.id)
    return Caller(sig=sig, person=person, actor=actor) if actor else None


def _account(origin: Origin, zone: str | None = None) -> SlackAccount:
    return SlackAccount(team_id=origin.home_team_id, user_id=origin.user_id, zone=zone)


def _membership(
    session: Session, sig: Sig, origin: Origin, person: Person | None
) -> Membership | None:
    """Return someone's membership, or None if they are free to join.

    A guest or observer who has left gets their former membership.

    Raises:
        NotAllowedError: They were removed, or need an invitation.
    """
    membership = (
        member_rows.any_membership(session, sig.id, person.id) if person else None
    )
    if membership is None and origin.is_outside:
        require_may_join(Profile(is_outside=True))
    if membership or person is None:
        return membership
    if member_rows.is_suspended(session, sig.id, person.id):
        raise NotAllowedError(
            f"To use {sig.name} again, you need to be in its channel with a full "
            "Slack account. Please ask its chair. If you've just been added, try "
            "again in a minute."
        )
    if member_rows.was_removed(session, sig.id, person.id):
        message = (
            f"You're no longer a member of {sig.name}. To rejoin, please ask its chair."
        )
        raise NotAllowedError(message)
    former = member_rows.former_membership(session, sig.id, person.id)
    return former if former and former.role in {Role.EXTERNAL, Role.OBSERVER} else None


def record_notice_seen(work: UnitOfWork, person: Person) -> Person:
    """Record that a person has been shown the current privacy notice."""
    if privacy.has_seen(person.notice_version):
        return person
    work.audit("saw_notice", "person", person.id)
    version = privacy.NOTICE_VERSION
    now = work.now
    seen = replace(person, notice_version=version, notice_seen_at=now)
    return member_rows.save_person(work.session, seen)


@command(None)
def claim_cluster_question(work: UserUnitOfWork) -> bool:
    """Whether to ask the caller for their cluster, which happens only once."""
    if not member_rules.can_represent_cluster(work.caller.actor.role):
        return False
    person_id = work.caller.person.id
    # Joining includes the question.
    if audit.has_event(
        work.session, work.sig.id, ("joined", _ASKED), "person", person_id
    ):
        return False
    work.audit(_ASKED, "person", person_id)
    return True

"""People who choose their own cluster speak for it once someone confirms them."""

import uuid
from dataclasses import replace

from bot.domain.common.errors import InvalidTransitionError, NotFoundError
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import LEADERS, Permission, Role
from bot.domain.group.keys import ClaimKey
from bot.domain.group.members import (
    ClusterClaim,
    first_by_role,
    reachable_representatives,
    without_cluster,
)
from bot.domain.group.models import Membership, Person
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    command,
    message_loader,
)
from storage.common import form_drafts
from storage.group import cluster_proposals as cluster_proposal_rows
from storage.group import clusters as cluster_rows
from storage.group import members as member_rows
from storage.group import sigs as sig_rows

# Who decides: the secretariat and chairs or, failing that, the vice chairs.
DECIDERS = {Role.SECRETARIAT, Role.CHAIR}, {Role.VICE_CHAIR}
# The requests that wait for a confirmation are stored as drafts of this form.
KEPT_REQUEST = "kept_request"
_MAX_KEPT = 20


def save_own_choice(work: UnitOfWork, membership: Membership) -> None:
    """Store a membership whose holder chose its cluster, and ask to confirm them."""
    is_confirmed = membership.cluster_id is None or membership.role in LEADERS
    member_rows.admit(work.session, replace(membership, is_confirmed=is_confirmed))
    credit_earlier_practices(work, membership)
    # What they tried to do for an earlier cluster is not offered for this one.
    outdated = [key for key, _ in kept_requests(work, membership.person_id)]
    form_drafts.clear_keys(work.session, membership.person_id, work.sig.id, outdated)
    for claim in undecided(work):
        if claim.member.person.id == membership.person_id:
            for person in _deciders(work, claim):
                _notify(work, claim, MessageKind.CLUSTER_CLAIMED, person)


def credit_earlier_practices(work: UnitOfWork, membership: Membership) -> None:
    """Credit a member's cluster for what they shared while they had none."""
    if membership.cluster_id:
        cluster_rows.assign_cluster(
            work.session,
            membership.cluster_id,
            sig_id=work.sig.id,
            author_id=membership.person_id,
            cluster_id=None,
        )


def undecided(work: UnitOfWork) -> tuple[ClusterClaim, ...]:
    """Return the open claims, except those that are decided with a new cluster."""
    proposals = cluster_proposal_rows.undecided(work.session, work.sig.id)
    proposed = {(proposal.person_id, proposal.cluster_id) for proposal in proposals}
    return tuple(
        _claim(work, member.person.id, cluster_id)
        for member in work.roster()
        if member.is_active
        and not member.membership.is_confirmed
        and (cluster_id := member.membership.cluster_id)
        and (member.person.id, cluster_id) not in proposed
    )


@command(Permission.READ_MEMBERS)
def decide(
    work: UserUnitOfWork, *, person_id: int, cluster_id: int, is_confirmed: bool
) -> ClusterClaim:
    """Confirm or decline someone, as a leader or the representative; idempotent."""
    sig_rows.lock(work.session, work.sig.id)
    claim = _claim(work, person_id, cluster_id)
    if work.actor_id not in {person.id for person in _deciders(work, claim)}:
        work.require(Permission.MANAGE_MEMBERS)
    membership = claim.member.membership
    if membership.is_confirmed or claim.is_declined:
        if is_confirmed == claim.is_declined:
            raise InvalidTransitionError(
                "This has already been decided. The chair can change it in the list "
                "of members.",
                next_step="/sig members",
            )
        return claim
    confirmed = replace(membership, is_confirmed=True)
    member_rows.set_membership(
        work.session, confirmed if is_confirmed else without_cluster(membership)
    )
    work.audit("confirmed" if is_confirmed else "declined", "person", person_id)
    tell_outcome(work, membership)
    return _claim(work, person_id, cluster_id)


def tell_outcome(work: UnitOfWork, membership: Membership) -> None:
    """Tell someone that their wait for this membership's cluster is over."""
    if membership.cluster_id:
        claim = _claim(work, membership.person_id, membership.cluster_id)
        _notify(work, claim, MessageKind.CLAIM_DECIDED, claim.member.person)


def kept_requests(work: UnitOfWork, person_id: int) -> tuple[tuple[str, str], ...]:
    """Return the keys and labels of what someone tried to do while unconfirmed."""
    drafts = form_drafts.of_other_views(
        work.session, person_id, work.sig.id, KEPT_REQUEST, ""
    )
    return tuple((key, draft["label"]) for key, draft in drafts.items())[:_MAX_KEPT]


@message_loader
def load_question(work: UnitOfWork, message: OutboxMessage) -> ClusterClaim | None:
    """Load a claim, or return None if it has been decided."""
    claim = claim_in(work, message)
    return claim if claim in undecided(work) else None


@message_loader
def load_outcome(work: UnitOfWork, message: OutboxMessage) -> ClusterClaim | None:
    """Load a decided claim, or return None if the person has made another."""
    claim = claim_in(work, message)
    if not claim.member.membership.is_confirmed:
        return None
    return replace(claim, kept=kept_requests(work, message.object_id))


def claim_in(work: UnitOfWork, message: OutboxMessage) -> ClusterClaim:
    """Return the claim that a message is about, or raise ``NotFoundError``."""
    return _claim(work, message.object_id, ClaimKey.parse(message.key).cluster_id)


def _claim(work: UnitOfWork, person_id: int, cluster_id: int) -> ClusterClaim:
    for member in work.roster():
        if member.person.id == person_id:
            cluster = cluster_rows.cluster(work.session, work.sig.id, cluster_id)
            waiting = cluster_proposal_rows.without_vote(work.session, work.sig.id)
            return ClusterClaim(
                sig=work.sig,
                member=member,
                cluster=cluster,
                has_vote=cluster_id not in waiting,
            )
    raise NotFoundError("This person is no longer in the group.")


def _deciders(work: UnitOfWork, claim: ClusterClaim) -> list[Person]:
    members = work.roster()
    people = first_by_role(members, *DECIDERS)
    representative = reachable_representatives(members).get(claim.cluster.id)
    if representative and representative.person not in people:
        people.append(representative.person)
    return people


def _notify(
    work: UnitOfWork, claim: ClusterClaim, kind: MessageKind, to: Person
) -> None:
    # The same claim can be made again later; a repeated request never gets this far.
    key = ClaimKey(cluster_id=claim.cluster.id, nonce=uuid.uuid4().hex)
    work.enqueue(kind, claim.member.person.id, to=to.user_id, key=str(key))

"""Clusters that newcomers add. One press confirms both cluster and newcomer."""

from dataclasses import replace
from datetime import timedelta

from bot.domain.common import names
from bot.domain.common.errors import InvalidTransitionError, StaleVersionError
from bot.domain.common.form_input import FormReader, FormValues
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import Permission
from bot.domain.group import members as member_rules
from bot.domain.group.clusters import Cluster
from bot.domain.group.keys import ClusterProposalKey
from bot.domain.group.members import ClusterProposal, ProposalNotice, ProposedCluster
from bot.domain.group.models import Person, ProposalState
from bot.services.group import claims
from bot.services.group.members import queries as member_queries
from bot.services.group.members.queries import GroupSnapshot
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    command,
    earlier_message_loader,
    message_loader,
)
from storage.common.mapping import record_of
from storage.group import cluster_proposals as cluster_proposal_rows
from storage.group import clusters as cluster_rows
from storage.group import members as member_rows

_MESSAGE_TTL = timedelta(days=60)
_KEY_LIMIT = 40
_FOLLOW_UPS = {
    MessageKind.CLUSTER_PROPOSAL_DECIDED: "decided",
}
_STALE = "This proposal has since changed. Please use the latest message about it."


def add_own_cluster(
    work: UnitOfWork, group: GroupSnapshot, person: Person, values: FormValues
) -> tuple[Cluster, bool]:
    """Return the cluster that a person describes, and whether it was created.

    Unless the person leads the group, the leaders are asked to confirm its vote.
    """
    form = FormReader(values)
    proposed = member_rules.read_proposed_cluster(form)
    form.raise_errors()
    if existing := member_rules.find_cluster(proposed.name, group.active):
        return existing, False
    withdraw_proposal(work, person.id)
    cluster = _add(work, proposed)
    member = group.find(person.id)
    work.audit("added", "cluster", cluster.id)
    if member is None or member.membership.role not in Permission.MANAGE_CLUSTERS.roles:
        proposal = cluster_proposal_rows.store(
            work.session, work.sig.id, person.id, proposed=proposed, added=cluster.id
        )
        for decider in member_rules.first_by_role(group.members, *claims.DECIDERS):
            _notify(work, proposal, MessageKind.CLUSTER_PROPOSED, decider)
    return cluster, True


@command(Permission.MANAGE_CLUSTERS)
def accept_cluster(
    work: UserUnitOfWork, *, proposal_id: int, version: int
) -> ProposalNotice:
    """Give a newcomer's cluster its vote; idempotent.

    ``version`` is the version that the caller saw.
    """
    group = member_queries.lock(work.session, work.sig.id)
    proposal = _pending_proposal(work, proposal_id, version, to=ProposalState.ACCEPTED)
    if proposal.state is ProposalState.OPEN:
        cluster_id = proposal.cluster_id or _add_legacy_cluster(work, group, proposal)
        proposal = _decide(work, proposal, cluster_id)
        _confirm_proposer(work, group, proposal)
        _tell_colleagues(work, group, proposal)
    return _notice(work, proposal)


def _confirm_proposer(
    work: UnitOfWork, group: GroupSnapshot, proposal: ClusterProposal
) -> None:
    proposer = group.find(proposal.person_id)
    if proposer and proposer.membership.cluster_id == proposal.cluster_id:
        membership = replace(proposer.membership, is_confirmed=True)
        member_rows.set_membership(work.session, membership)
        if claims.kept_requests(work, proposal.person_id):
            claims.tell_outcome(work, membership)


def _tell_colleagues(
    work: UnitOfWork, group: GroupSnapshot, proposal: ClusterProposal
) -> None:
    """Tell those who were confirmed before their cluster that they can now vote."""
    for member in group.members:
        membership = member.membership
        is_listed = membership.cluster_id == proposal.cluster_id
        is_colleague = is_listed and member.person.id != proposal.person_id
        if is_colleague and membership.is_confirmed and member.is_in_slack:
            claims.tell_outcome(work, membership)


def _add_legacy_cluster(
    work: UnitOfWork, group: GroupSnapshot, proposal: ClusterProposal
) -> int:
    """Create the cluster for a proposal from a release that added it on approval."""
    cluster = member_rules.find_cluster(proposal.cluster.name, group.active)
    cluster = cluster or _add(work, proposal.cluster)
    proposer = group.find(proposal.person_id)
    if proposer and member_rules.needs_cluster(proposer.membership):
        membership = member_rules.with_cluster(
            proposer.membership, cluster.id, group.members
        )
        member_rows.set_membership(work.session, membership)
        claims.credit_earlier_practices(work, membership)
    return cluster.id


@command(Permission.MANAGE_CLUSTERS)
def decline_cluster(
    work: UserUnitOfWork, *, proposal_id: int, version: int
) -> ProposalNotice:
    """Remove a newcomer's cluster. Its members stay and may choose another one."""
    group = member_queries.lock(work.session, work.sig.id)
    proposal = _pending_proposal(work, proposal_id, version, to=ProposalState.DECLINED)
    if proposal.state is ProposalState.OPEN:
        added = group.cluster(proposal.cluster_id)
        proposal = _decide(work, proposal, None)
        if added is not None:
            _remove(work, group, added)
    return _notice(work, proposal)


def withdraw_proposal(
    work: UnitOfWork, person_id: int, *, keeps_credit: bool = False
) -> None:
    """Remove the cluster of an open proposal that is about to be erased or replaced.

    Without the proposal it would count as confirmed. It stays if someone has been
    confirmed for it. With ``keeps_credit``, one that has shared practices is dissolved.
    """
    proposal = cluster_proposal_rows.first(
        work.session, work.sig.id, person_id=person_id, state=ProposalState.OPEN
    )
    if proposal is None:
        return
    group = member_queries.load(work.session, work.sig)
    cluster = group.cluster(proposal.cluster_id)
    if cluster and cluster.id not in member_rules.representatives(group.members):
        _remove(work, group, cluster, keeps_credit=keeps_credit)


def _remove(
    work: UnitOfWork,
    group: GroupSnapshot,
    cluster: Cluster,
    *,
    keeps_credit: bool = False,
) -> None:
    for member in group.members:
        membership = member.membership
        if membership.cluster_id == cluster.id:
            member_rows.set_membership(
                work.session, member_rules.without_cluster(membership)
            )
    unshared = {"number": None} if keeps_credit else {}
    cluster_rows.assign_cluster(work.session, None, cluster_id=cluster.id, **unshared)
    cluster_rows.remove_cluster(work.session, work.sig.id, cluster)


@message_loader
def load_proposal_message(
    work: UnitOfWork, message: OutboxMessage
) -> ProposalNotice | None:
    """Load the data for a message about a proposal, or None if it is obsolete."""
    proposal = cluster_proposal_rows.get(work.session, work.sig.id, message.object_id)
    is_question = message.kind is MessageKind.CLUSTER_PROPOSED and not message.is_posted
    is_current = proposal.state is ProposalState.OPEN or not is_question
    key = ClusterProposalKey.parse(message.key)
    is_newest = key.version == proposal.requested_version
    return _notice(work, proposal) if is_newest and is_current else None


# Finds the original request that a later message updates.
load_original_request = earlier_message_loader(
    lambda message: str(ClusterProposalKey.parse(message.key).request)
)


def _pending_proposal(
    work: UserUnitOfWork, proposal_id: int, version: int, *, to: ProposalState
) -> ClusterProposal:
    """Return a proposal that is pending, or already in the target state."""
    proposal = cluster_proposal_rows.get(work.session, work.sig.id, proposal_id)
    if version != proposal.requested_version:
        raise StaleVersionError(_STALE)
    if proposal.state not in {ProposalState.OPEN, to}:
        outcome = (
            "confirmed" if proposal.state is ProposalState.ACCEPTED else "declined"
        )
        message = (
            f"{proposal.cluster.name} has already been {outcome}, so nothing has "
            "changed."
        )
        raise InvalidTransitionError(message)
    return proposal


def _add(work: UnitOfWork, proposed: ProposedCluster) -> Cluster:
    taken = cluster_rows.taken_keys(work.session, work.sig.id)
    key = names.unique_slug(
        f"cl-{names.slug(proposed.name, _KEY_LIMIT)}".rstrip("-"), taken
    )
    new = record_of(Cluster, proposed, key=key)
    return cluster_rows.add_cluster(work.session, work.sig.id, new)


def _decide(
    work: UserUnitOfWork, proposal: ClusterProposal, cluster_id: int | None
) -> ClusterProposal:
    by = work.caller.person.id
    decided = cluster_proposal_rows.decide(
        work.session, proposal, by=by, cluster_id=cluster_id
    )
    proposer = member_rows.person(work.session, proposal.person_id)
    _notify(work, decided, MessageKind.CLUSTER_PROPOSAL_DECIDED, proposer)
    work.audit(decided.state.value, "cluster_proposal", decided.id)
    return decided


def _notice(work: UnitOfWork, proposal: ClusterProposal) -> ProposalNotice:
    session = work.session
    by = proposal.decided_by
    cluster_id = proposal.cluster_id
    clusters = work.clusters()
    membership = member_rows.any_membership(session, work.sig.id, proposal.person_id)
    return ProposalNotice(
        sig=work.sig,
        proposal=proposal,
        proposer=member_rows.person(session, proposal.person_id),
        has_vote=bool(
            cluster_id and membership and membership.cluster_id == cluster_id
        ),
        cluster=next((c for c in clusters if c.id == cluster_id), None),
        decided_by=member_rows.person(session, by) if by else None,
    )


def _notify(
    work: UnitOfWork, proposal: ClusterProposal, kind: MessageKind, to: Person
) -> None:
    key = ClusterProposalKey(
        proposal_id=proposal.id,
        version=proposal.requested_version,
        recipient_id=to.id,
        follow_up=_FOLLOW_UPS.get(kind),
    )
    work.enqueue(kind, proposal.id, to=to.user_id, key=str(key), until=_MESSAGE_TTL)

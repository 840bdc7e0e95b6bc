"""Clusters that newcomers proposed: one per person and group."""

from sqlmodel import Session

from bot.domain.members import Proposal, ProposedCluster
from bot.domain.sigs import ProposalState
from storage.mapping import record_of, values_of
from storage.queries import Query, Records
from storage.statements import put, revise_rows
from storage.tables import ClusterProposalRow

_NONE = "There is no such proposal in this group."
_PROPOSALS = Query(
    lambda row: record_of(Proposal, row, cluster=record_of(ProposedCluster, row)),
    ClusterProposalRow,
)
_KEPT = Records(ClusterProposalRow, _PROPOSALS.all, _NONE)
get, first = _KEPT.get, _KEPT.first


def store(
    session: Session,
    sig_id: int,
    person_id: int,
    *,
    proposed: ProposedCluster,
    added: int | None = None,
) -> Proposal:
    """Store a person's proposal, replacing an earlier one; ``added`` is the cluster."""
    theirs = {"sig_id": sig_id, "person_id": person_id}
    undecided = {"state": ProposalState.OPEN, "cluster_id": added, "decided_by": None}
    values = values_of(proposed, ClusterProposalRow) | undecided
    put(session, ClusterProposalRow, theirs, values, is_revised=True)
    return _PROPOSALS.one(session, _NONE, **theirs)


def undecided(session: Session, sig_id: int) -> tuple[Proposal, ...]:
    """Return the pending proposals."""
    return _KEPT.all(session, sig_id, state=ProposalState.OPEN)


def without_vote(session: Session, sig_id: int) -> set[int]:
    """Return the ids of the clusters whose vote has not been confirmed yet."""
    return {each.cluster_id for each in undecided(session, sig_id) if each.cluster_id}


def decide(
    session: Session, proposal: Proposal, *, by: int, cluster_id: int | None
) -> Proposal:
    """Store the decision on a proposal; no cluster means that it was declined."""
    state = ProposalState.ACCEPTED if cluster_id else ProposalState.DECLINED
    values = {"state": state, "decided_by": by, "cluster_id": cluster_id}
    revise_rows(session, ClusterProposalRow, values, id=proposal.id)
    return get(session, proposal.sig_id, proposal.id)

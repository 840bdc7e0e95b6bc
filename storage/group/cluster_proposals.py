"""Clusters that newcomers proposed: one per person and group."""

from sqlmodel import Session

from bot.domain.group.members import ClusterProposal, ProposedCluster
from bot.domain.group.models import ProposalState
from storage.common.mapping import record_of, values_of
from storage.common.queries import Repository, TableQuery
from storage.common.statements import revise_rows, upsert
from storage.tables import ClusterProposalRow

_NOT_FOUND = "There is no such proposal in this group."
_PROPOSALS = TableQuery(
    lambda row: record_of(
        ClusterProposal, row, cluster=record_of(ProposedCluster, row)
    ),
    ClusterProposalRow,
)
_REPOSITORY = Repository(ClusterProposalRow, _PROPOSALS.all, _NOT_FOUND)
get = _REPOSITORY.get
first = _REPOSITORY.first


def store(
    session: Session,
    sig_id: int,
    person_id: int,
    *,
    proposed: ProposedCluster,
    added: int | None = None,
) -> ClusterProposal:
    """Store a person's proposal, replacing an earlier one; ``added`` is the cluster."""
    key = {"sig_id": sig_id, "person_id": person_id}
    reset = {"state": ProposalState.OPEN, "cluster_id": added, "decided_by": None}
    values = values_of(proposed, ClusterProposalRow) | reset
    upsert(session, ClusterProposalRow, key, values, is_revised=True)
    return _PROPOSALS.one(session, _NOT_FOUND, **key)


def undecided(session: Session, sig_id: int) -> tuple[ClusterProposal, ...]:
    """Return the pending proposals."""
    return _REPOSITORY.all(session, sig_id, state=ProposalState.OPEN)


def without_vote(session: Session, sig_id: int) -> set[int]:
    """Return the ids of the clusters whose vote has not been confirmed yet."""
    return {p.cluster_id for p in undecided(session, sig_id) if p.cluster_id}


def decide(
    session: Session, proposal: ClusterProposal, *, by: int, cluster_id: int | None
) -> ClusterProposal:
    """Store the decision on a proposal; no cluster means that it was declined."""
    state = ProposalState.ACCEPTED if cluster_id else ProposalState.DECLINED
    values = {"state": state, "decided_by": by, "cluster_id": cluster_id}
    revise_rows(session, ClusterProposalRow, values, id=proposal.id)
    return get(session, proposal.sig_id, proposal.id)

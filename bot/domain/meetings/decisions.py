"""A meeting's decisions as they are recorded, with each cluster's vote."""

from dataclasses import dataclass
from datetime import datetime

from bot.domain.common.records import LabelledEnum
from bot.domain.meetings.models import Decision, DecisionStatus


class DecisionKind(LabelledEnum):
    """The method by which a decision is taken."""

    CONSENSUS = "consensus", "By consensus"
    VOTE = "vote", "By vote"
    RULING = "chair_ruling", "By the chair"
    WRITTEN = "written_procedure", "By written procedure"


class VoteChoice(LabelledEnum):
    """A cluster's vote."""

    FOR = "for", "In favour"
    AGAINST = "against", "Against"
    ABSTAIN = "abstain", "Abstain"


NOTES_SOURCE = "notes:"
BALLOTED = {DecisionKind.VOTE, DecisionKind.WRITTEN}
IN_FORCE = {DecisionStatus.ADOPTED, DecisionStatus.SUPERSEDED}
STATES = {
    DecisionStatus.PROPOSED: "open",
    DecisionStatus.ADOPTED: "adopted",
    DecisionStatus.REJECTED: "not adopted",
    DecisionStatus.SUPERSEDED: "superseded",
}
WITHDRAWN = "withdrawn"


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterVote:
    """The latest vote of the cluster with this key."""

    cluster: str
    choice: VoteChoice
    cast_at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordedDecision:
    """A decision with its context. ``meeting`` is None if taken outside a meeting.

    ``superseded_by`` is the number of the adopted decision that replaced it.
    """

    sig_id: int
    decision: Decision
    meeting: int | None = None
    meeting_id: int | None = None
    superseded_by: int | None = None
    ballots: tuple[ClusterVote, ...] = ()

    @property
    def ref(self) -> str:
        """The reference, for example ``D-5``."""
        return self.decision.ref

    @property
    def is_open(self) -> bool:
        """Whether its status and method allow voting."""
        is_proposed = self.decision.status is DecisionStatus.PROPOSED
        return is_proposed and self.decision.kind in BALLOTED

    def is_over(self, now: datetime) -> bool:
        """Whether a written procedure's deadline has passed."""
        return self.decision.due_at is not None and self.decision.due_at <= now


def is_withdrawn_vote(decision: Decision) -> bool:
    """Whether a vote was stopped before it was counted; it is stored as rejected."""
    is_rejected = decision.status is DecisionStatus.REJECTED
    is_counted = decision.votes is not None or decision.quorum_met is not None
    # A decision from another system may have been voted down without any totals.
    was_held_here = decision.kind in BALLOTED and decision.author_id is not None
    return is_rejected and was_held_here and not is_counted


def state_label(decision: Decision) -> str:
    """Return the word for a decision's outcome, or "open"."""
    return WITHDRAWN if is_withdrawn_vote(decision) else STATES[decision.status]


def method_label(decision: Decision) -> str:
    """Return the label of the decision method."""
    if decision.is_from_notes:
        return "Minuted"
    label = DecisionKind.said(decision.kind).replace("_", " ")
    return label[:1].upper() + label[1:]


def votes_line(decision: Decision) -> str:
    """Return the vote totals, or an empty string if there was no vote."""
    votes = decision.votes
    if votes is None:
        return ""
    noun = "abstention" if votes.abstain == 1 else "abstentions"
    return (
        f"{votes.in_favour} in favour, {votes.against} against, {votes.abstain} {noun}"
    )

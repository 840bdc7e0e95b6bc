"""Consultation rounds on recommendations: clusters' positions and their tally.

- A cluster's latest reply counts, whichever of its members sent it.
- Merged clusters have one vote. Until the new cluster replies, its predecessors'
replies stand, and if they differ the most critical one counts: a merger does not erase
an objection.
- After a split, the old cluster's reply stands for each successor until it replies.
- A closed round uses the clusters as they were when it closed, so later mergers cannot
change the result.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import Annotated

from bot.domain.common.records import IntegerField, LabelledEnum, Timestamp
from bot.domain.common.text import digest
from bot.domain.group.successions import Lineage
from bot.domain.recommendations.models import Recommendation, RecommendationStatus

ENDORSE_FIELD = "endorse"
REASON_LIMIT = 1000
# The clusters that must be behind a recommendation, counting the one that proposed it.
MIN_SUPPORTERS = 2
REMINDER = timedelta(days=2)
OPEN = {RecommendationStatus.PROPOSED, RecommendationStatus.DISCUSSED}


class Stance(LabelledEnum):
    """A cluster's reply to a recommendation, from most to least favourable."""

    SUPPORT = "support", "Support"
    LIVE_WITH = "live_with", "Can live with it"
    OBJECT = "object", "Object"


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterStance:
    """A cluster's latest reply, by cluster key; an objection has a reason.

    ``is_printed`` means the cluster wants its objection included in the paper.
    """

    cluster: str
    stance: Stance
    reason: str = ""
    is_printed: bool = False
    said_at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class Round:
    """A consultation round; ``ended_at`` is when it was tallied."""

    number: Annotated[int, IntegerField(1, 10_000)]
    opened_at: Annotated[datetime, Timestamp()]
    closes_at: Annotated[datetime, Timestamp()]
    ended_at: Annotated[datetime | None, Timestamp()] = None

    @property
    def is_open(self) -> bool:
        """Whether the round has yet to be tallied."""
        return self.ended_at is None


@dataclass(frozen=True, slots=True, kw_only=True)
class RecommendationRecord:
    """A stored recommendation, with the ``positions`` from its last round.

    Before any round, the only position is the proposer's endorsement, if it gave one.
    ``other`` is the number of the recommendation it was merged into or superseded by.
    ``has_outdated_replies`` means that its substance has changed since it was adopted
    or the clusters replied, and that no round on the new wording has closed yet.
    """

    id: int
    sig_id: int
    recommendation: Recommendation
    version: int = 1
    author_id: int | None = None
    author_cluster_id: int | None = None
    round: Round | None = None
    positions: tuple[ClusterStance, ...] = ()
    other: int | None = None
    reason: str = ""
    has_outdated_replies: bool = False

    @property
    def ref(self) -> str:
        """The reference, for example ``R-3``."""
        return self.recommendation.ref

    @property
    def status(self) -> RecommendationStatus:
        """The recommendation's status."""
        return self.recommendation.status

    @property
    def is_open(self) -> bool:
        """Whether it is still undecided."""
        return self.status in OPEN

    @property
    def is_new_proposal(self) -> bool:
        """Whether it is undecided, and at most its proposer has taken a position."""
        return self.is_open and self.round is None and not self.has_outdated_replies

    @property
    def has_open_round(self) -> bool:
        """Whether a consultation is in progress."""
        return self.round is not None and self.round.is_open

    @property
    def awaits_consultation(self) -> bool:
        """Whether it is adopted, but the clusters have not seen its new substance."""
        is_adopted = self.status is RecommendationStatus.ADOPTED
        return is_adopted and self.has_outdated_replies and not self.has_open_round

    @property
    def awaits_chair(self) -> bool:
        """Whether the next step is the chair's."""
        return self.awaits_consultation or (self.is_open and not self.has_open_round)

    @property
    def late_objections(self) -> tuple[ClusterStance, ...]:
        """The objections that were raised after the last round had closed."""
        if self.round is None or self.round.ended_at is None:
            return ()
        return tuple(
            position
            for position in self.positions
            if position.stance is Stance.OBJECT
            and position.said_at >= self.round.ended_at
        )

    def accepts_late_objections(self, now: datetime) -> bool:
        """Whether its round is over, but it is or may yet be in the paper."""
        is_current = self.is_open or self.status is RecommendationStatus.ADOPTED
        return is_current and self.round is not None and not self.accepts_replies(now)

    def accepts_replies(self, now: datetime) -> bool:
        """Whether clusters can still reply."""
        return (
            self.round is not None and self.round.is_open and now < self.round.closes_at
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class RoundTally:
    """A round's positions by stance, and the ``silent`` clusters.

    ``proposer`` is the key of the cluster that proposed the wording, if any.
    """

    support: tuple[ClusterStance, ...] = ()
    live_with: tuple[ClusterStance, ...] = ()
    against: tuple[ClusterStance, ...] = ()
    silent: tuple[str, ...] = ()
    proposer: str | None = None

    @property
    def replies(self) -> tuple[ClusterStance, ...]:
        """All replies, one per voting cluster."""
        return (*self.support, *self.live_with, *self.against)

    @property
    def is_consensus(self) -> bool:
        """Whether there are no objections."""
        return not self.against

    @property
    def is_carried(self) -> bool:
        """Whether a second cluster supports it and none objects."""
        supporters = {*self.endorsed_by, self.proposer} - {None}
        return self.is_consensus and len(supporters) >= MIN_SUPPORTERS

    @property
    def endorsed_by(self) -> tuple[str, ...]:
        """The keys of the clusters that explicitly supported it."""
        return tuple(reply.cluster for reply in self.support)

    @property
    def dissent(self) -> str:
        """The objections to be printed, one paragraph each."""
        return "\n\n".join(reply.reason for reply in self.against if reply.is_printed)


@dataclass(frozen=True, slots=True, kw_only=True)
class RecommendationView:
    """A recommendation and its tally, as seen by one reader.

    ``own_stance`` is the position of the reader's cluster. ``meeting`` is the number of
    the meeting that adopted it. Individual positions are shown only to the group.
    """

    record: RecommendationRecord
    tally: RoundTally
    names: dict[str, str] = field(default_factory=dict)
    author: str = ""
    own_stance: ClusterStance | None = None
    meeting: int | None = None
    may_edit: bool = False
    may_decide: bool = False
    may_answer: bool = False
    may_object_late: bool = False
    zone: str = "UTC"
    is_left_out: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class RoundReply:
    """A reply on behalf of a cluster; ``seen`` fingerprints the version replied to."""

    stance: Stance
    reason: str = ""
    is_printed: bool = False
    seen: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class ChairDecision:
    """The chair's decision; ``other`` is the number of the replacement, if any.

    ``version`` and ``seen`` identify the recommendation as the chair saw it.
    """

    status: RecommendationStatus
    version: int
    reason: str = ""
    other: int | None = None
    seen: str = ""


class Facet(LabelledEnum):
    """A part of a recommendation that may have changed since a user saw it."""

    TITLE = "title", "its title"
    STATEMENT = "statement", "its wording"
    RATIONALE = "rationale", "its rationale"
    ADDRESSEES = "addressees", "its addressees"
    EVIDENCE = "evidence", "its supporting practices"
    THEMES = "themes", "its themes"
    HORIZON = "horizon", "its time frame"
    STATUS = "status", "its status"
    ROUND = "round", "its consultation round"


@dataclass(frozen=True, slots=True, kw_only=True)
class RecommendationResult:
    """The result of a command; ``view`` is the recommendation's current state.

    If ``is_saved`` is false, the recommendation had changed in the meantime.
    ``changed`` then lists the differences, where known.
    """

    view: RecommendationView
    is_saved: bool = True
    changed: tuple[Facet, ...] = ()


def tally_round(
    record: RecommendationRecord, voters: Iterable[str], lineage: Lineage
) -> RoundTally:
    """Tally the last round; ``voters`` are the keys of today's voting clusters.

    The order of the positions does not matter.
    """
    ordered = sorted(record.positions, key=lambda p: (p.said_at, p.cluster))
    latest = {p.cluster: p for p in ordered}
    lineage_then = lineage
    if record.round and (ended := record.round.ended_at):
        successions = (s for s in lineage.successions if s.made_at <= ended)
        lineage_then = Lineage(tuple(successions), lineage.names)
    by_voter: defaultdict[str, list[ClusterStance]] = defaultdict(list)
    for cluster, position in latest.items():
        for voter in _current_voters(cluster, lineage_then):
            by_voter[voter].append(position)
    positions = [
        replace(_effective_position(by_voter[voter], lineage_then), cluster=voter)
        for voter in sorted(by_voter)
    ]
    support, live_with, against = (
        tuple(p for p in positions if p.stance is stance) for stance in Stance
    )
    replied = {
        voter for cluster in latest for voter in _current_voters(cluster, lineage)
    }
    silent = tuple(sorted(set(voters) - replied))
    return RoundTally(
        support=support, live_with=live_with, against=against, silent=silent
    )


def _current_voters(key: str, lineage: Lineage) -> frozenset[str]:
    """Return the clusters that now vote for this one: several after a split."""
    voter = lineage.vote_holder(key)
    if voter is not None:
        return frozenset({voter})
    after = (
        _current_voters(follower, lineage) for follower in lineage.descendants(key)
    )
    return frozenset().union(*after)


def _effective_position(
    positions: Sequence[ClusterStance], lineage: Lineage
) -> ClusterStance:
    """Return the position that counts among those of a cluster and its predecessors."""
    current = [
        p
        for p in positions
        if not any(_is_replaced(p, other, lineage) for other in positions)
    ]
    return max(current, key=lambda p: ([*Stance].index(p.stance), p.said_at))


def _is_replaced(
    position: ClusterStance, other: ClusterStance, lineage: Lineage
) -> bool:
    """Whether a successor of the cluster has replied since."""
    change = lineage.end_of(position.cluster)
    if change is None or other.cluster not in lineage.descendants(position.cluster):
        return False
    return other.said_at > max(position.said_at, change.made_at)


# The facets that clusters reply to. Status and round may change in the meantime.
CONTENT_FACETS = frozenset(Facet) - {Facet.STATUS, Facet.ROUND}
_LENGTH = 6


def fingerprint(record: RecommendationRecord) -> str:
    """Return a fingerprint of a recommendation, with one hash per facet."""
    return "".join(_facet_hashes(record).values())


def changed_since(record: RecommendationRecord, seen: str) -> tuple[Facet, ...]:
    """Return the facets that have changed since the fingerprint ``seen``.

    A malformed fingerprint yields no facets.
    """
    current = _facet_hashes(record)
    before = [seen[at : at + _LENGTH] for at in range(0, len(seen), _LENGTH)]
    if len(before) != len(current):
        return ()
    return tuple(
        facet
        for facet, old in zip(current, before, strict=True)
        if current[facet] != old
    )


def _facet_hashes(record: RecommendationRecord) -> dict[Facet, str]:
    value = record.recommendation
    consultation = record.round
    parts: dict[Facet, object] = {
        facet: getattr(value, facet) for facet in CONTENT_FACETS
    }
    parts[Facet.STATUS] = value.status.value
    parts[Facet.ROUND] = (
        (consultation.number, consultation.is_open) if consultation else None
    )
    return {facet: digest(repr(parts[facet]))[:_LENGTH] for facet in Facet}

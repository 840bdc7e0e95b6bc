"""Recommendations and their rounds: what each cluster says, read, and counted.

- What a cluster said last counts, whoever of its people said it.
- Clusters that became one have one voice. Until somebody speaks for it, what they had
  said stands, and where they had said different things the most reserved: an objection
  does not disappear because its cluster went up in another one.
- Where one cluster became several, its word stands for each until that one speaks.
- A round that is over keeps the clusters of its last moment: what becomes of them later
  changes nothing in what was decided.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import Annotated

from bot.domain.recommendations import Recommendation, RecommendationStatus
from bot.domain.records import Count, Moment, Worded
from bot.domain.successions import Lineage
from bot.domain.text import digest

REASON_LIMIT = 1000
REMINDER = timedelta(days=2)
OPEN = {RecommendationStatus.PROPOSED, RecommendationStatus.DISCUSSED}


class Stance(Worded):
    """What a cluster says to a recommendation; the most reserved comes last."""

    SUPPORT = "support", "Support"
    LIVE_WITH = "live_with", "Can live with it"
    OBJECT = "object", "Object"


@dataclass(frozen=True, slots=True, kw_only=True)
class Position:
    """What one cluster (its key) said, and last when; an objection has a reason.

    ``is_printed``: the cluster wants its objection to stand in the paper.
    """

    cluster: str
    stance: Stance
    reason: str = ""
    is_printed: bool = False
    said_at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class Round:
    """A time in which clusters are asked; ``ended_at`` is when it was counted."""

    number: Annotated[int, Count(1, 10_000)]
    opened_at: Annotated[datetime, Moment()]
    closes_at: Annotated[datetime, Moment()]
    ended_at: Annotated[datetime | None, Moment()] = None

    @property
    def is_open(self) -> bool:
        """Whether it was not counted yet."""
        return self.ended_at is None


@dataclass(frozen=True, slots=True, kw_only=True)
class Proposed:
    """A recommendation as it is worked on; ``positions`` are those of its last round.

    ``other`` is the number of the one that it was merged into or superseded by.
    """

    id: int
    sig_id: int
    recommendation: Recommendation
    version: int = 1
    author_id: int | None = None
    author_cluster_id: int | None = None
    round: Round | None = None
    positions: tuple[Position, ...] = ()
    other: int | None = None
    reason: str = ""

    @property
    def ref(self) -> str:
        """The name people say, for example ``R-3``."""
        return self.recommendation.ref

    @property
    def status(self) -> RecommendationStatus:
        """Where it stands."""
        return self.recommendation.status

    @property
    def is_open(self) -> bool:
        """Whether nothing is decided about it yet."""
        return self.status in OPEN

    @property
    def has_open_round(self) -> bool:
        """Whether clusters are being asked."""
        return self.round is not None and self.round.is_open

    def takes(self, now: datetime) -> bool:
        """Whether clusters can still say something."""
        return (
            self.round is not None and self.round.is_open and now < self.round.closes_at
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class Tally:
    """The voices of a round by what they said; ``silent`` ones agree."""

    support: tuple[Position, ...] = ()
    live_with: tuple[Position, ...] = ()
    against: tuple[Position, ...] = ()
    silent: tuple[str, ...] = ()

    @property
    def said(self) -> tuple[Position, ...]:
        """Everything that was said, one position for each voice."""
        return (*self.support, *self.live_with, *self.against)

    @property
    def is_consensus(self) -> bool:
        """Whether nobody objects."""
        return not self.against

    @property
    def endorsed_by(self) -> tuple[str, ...]:
        """The clusters that said yes aloud, by key."""
        return tuple(each.cluster for each in self.support)

    @property
    def dissent(self) -> str:
        """The objections that are to be printed, a paragraph each."""
        return "\n\n".join(each.reason for each in self.against if each.is_printed)


@dataclass(frozen=True, slots=True, kw_only=True)
class Standing:
    """A recommendation with its voices counted and named, as one reader sees it.

    ``mine`` is what the reader's cluster said; ``meeting`` the number of the meeting
    of the decision that adopted it. Who said what is told to people of the group only.
    """

    proposed: Proposed
    tally: Tally
    names: dict[str, str] = field(default_factory=dict)
    author: str = ""
    mine: Position | None = None
    meeting: int | None = None
    may_edit: bool = False
    may_rule: bool = False
    may_answer: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Answer:
    """What somebody says for their cluster; ``seen`` is the mark of what they read."""

    stance: Stance
    reason: str = ""
    is_printed: bool = False
    seen: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Ruling:
    """What the chair decides; ``other`` is the number that takes its place.

    ``version`` and ``seen`` are those of the recommendation that the chair looked at.
    """

    status: RecommendationStatus
    version: int
    reason: str = ""
    other: int | None = None
    seen: str = ""


class Facet(Worded):
    """A part of a recommendation that may have changed since somebody looked."""

    TITLE = "title", "its title"
    STATEMENT = "statement", "what should be done"
    RATIONALE = "rationale", "the reasons"
    ADDRESSEES = "addressees", "whom it is addressed to"
    EVIDENCE = "evidence", "the practices it rests on"
    THEMES = "themes", "its themes"
    HORIZON = "horizon", "its horizon"
    STATUS = "status", "where it stands"
    ROUND = "round", "the round of the clusters"


@dataclass(frozen=True, slots=True, kw_only=True)
class Outcome:
    """What became of something that somebody sent; ``standing`` is what is true now.

    Not ``is_done``: it was about a recommendation that reads otherwise by now, and
    nothing was stored. ``changed`` says what is different, as far as that is known.
    """

    standing: Standing
    is_done: bool = True
    changed: tuple[Facet, ...] = ()


def count(proposed: Proposed, voices: Iterable[str], lineage: Lineage) -> Tally:
    """Count the last round; ``voices`` are the clusters of today, by key.

    The order of the positions does not matter.
    """
    ordered = sorted(proposed.positions, key=lambda each: (each.said_at, each.cluster))
    words, then = {each.cluster: each for each in ordered}, lineage
    if proposed.round and (ended := proposed.round.ended_at):
        made = (each for each in lineage.successions if each.made_at <= ended)
        then = Lineage(tuple(made), lineage.names)
    found: defaultdict[str, list[Position]] = defaultdict(list)
    for cluster, word in words.items():
        for voice in _speakers(cluster, then):
            found[voice].append(word)
    said = [replace(_standing(found[e], then), cluster=e) for e in sorted(found)]
    support, live_with, against = (
        tuple(each for each in said if each.stance is stance) for stance in Stance
    )
    heard = {voice for cluster in words for voice in _speakers(cluster, lineage)}
    silent = tuple(sorted(set(voices) - heard))
    return Tally(support=support, live_with=live_with, against=against, silent=silent)


def _speakers(key: str, lineage: Lineage) -> frozenset[str]:
    """Return whoever speaks for a cluster: several where it was split."""
    voice = lineage.voice(key)
    if voice is not None:
        return frozenset({voice})
    after = (_speakers(each, lineage) for each in lineage.followers(key))
    return frozenset().union(*after)


def _standing(words: Sequence[Position], lineage: Lineage) -> Position:
    """Return the word that stands of those that clusters of one line said."""
    left = [
        each
        for each in words
        if not any(_is_replaced(each, other, lineage) for other in words)
    ]
    return max(left, key=lambda each: ([*Stance].index(each.stance), each.said_at))


def _is_replaced(word: Position, other: Position, lineage: Lineage) -> bool:
    """Whether a cluster that followed spoke since it did."""
    change = lineage.end_of(word.cluster)
    if change is None or other.cluster not in lineage.followers(word.cluster):
        return False
    return other.said_at > max(word.said_at, change.made_at)


# What the clusters answer to; where it stands may change while they do.
WORDS = frozenset(Facet) - {Facet.STATUS, Facet.ROUND}
_LENGTH = 6


def mark(proposed: Proposed) -> str:
    """Return what tells one state of a recommendation from another, part by part."""
    return "".join(_signs(proposed).values())


def changed_since(proposed: Proposed, seen: str) -> tuple[Facet, ...]:
    """Return what is different from what was read; ``seen`` is the mark of that.

    Nothing where it is no mark: then nobody can tell.
    """
    now = _signs(proposed)
    before = [seen[at : at + _LENGTH] for at in range(0, len(seen), _LENGTH)]
    if len(before) != len(now):
        return ()
    return tuple(
        each for each, old in zip(now, before, strict=True) if now[each] != old
    )


def _signs(proposed: Proposed) -> dict[Facet, str]:
    value, asked = proposed.recommendation, proposed.round
    parts: dict[Facet, object] = {each: getattr(value, each) for each in WORDS}
    parts[Facet.STATUS] = value.status.value
    parts[Facet.ROUND] = (asked.number, asked.is_open) if asked else None
    return {e: digest(repr(parts[e]))[:_LENGTH] for e in Facet}

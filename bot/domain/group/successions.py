"""Cluster successions (mergers, splits, renames, replacements) and their lineage."""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from enum import Enum, StrEnum
from typing import Annotated

from bot.domain.common.names import same_as
from bot.domain.common.records import (
    CLUSTER,
    KEY,
    Day,
    EnumField,
    FormOptions,
    JsonKey,
    LongText,
    NestedRecords,
    ShortText,
    Timestamp,
)
from bot.domain.group.clusters import Cluster, OrganisationStatus

CANNOT_UNDO_IMPORTED = (
    "This change was imported from a file, so I don't know what it affected and can't "
    "undo it."
)
_MAX_NAMES_SHOWN = 5


class SuccessionKind(StrEnum):
    """The way in which clusters were succeeded by others."""

    MERGER = "merger"
    SPLIT = "split"
    RENAME = "rename"
    REPLACEMENT = "replacement"


@dataclass(frozen=True, slots=True, kw_only=True)
class SuccessionPair:
    """A predecessor and successor pair, with their keys and names at the time.

    A key is empty if its cluster has been deleted, which only happens after an undo.
    """

    predecessor: Annotated[str, CLUSTER]
    successor: Annotated[str, CLUSTER]
    predecessor_name: Annotated[str, ShortText(150)]
    successor_name: Annotated[str, ShortText(150)]


@dataclass(frozen=True, slots=True, kw_only=True)
class Succession:
    """A change that links every predecessor cluster to every successor.

    ``effective_on`` is a date in the group's time zone. ``nonce`` makes a repeated
    submission idempotent. ``undone_at`` is set once it has been undone.
    """

    id: int = 0
    kind: Annotated[SuccessionKind, EnumField(SuccessionKind)]
    effective_on: Annotated[date, Day()]
    note: Annotated[str, LongText(300)] = ""
    parts: Annotated[tuple[SuccessionPair, ...], NestedRecords(SuccessionPair)]
    nonce: Annotated[str, KEY, JsonKey("id")] = ""
    made_by: int | None = None
    made_at: Annotated[datetime, Timestamp()]
    undone_at: datetime | None = None

    @property
    def predecessors(self) -> Mapping[str, str]:
        """The names of the clusters that ended, by key."""
        return {part.predecessor: part.predecessor_name for part in self.parts}

    @property
    def successors(self) -> Mapping[str, str]:
        """The names of the successors, by key."""
        return {part.successor: part.successor_name for part in self.parts}

    @property
    def old_names(self) -> tuple[str, ...]:
        """The distinct names of the clusters that ended."""
        return tuple(dict.fromkeys(part.predecessor_name for part in self.parts))

    @property
    def new_names(self) -> tuple[str, ...]:
        """The distinct names of the successors."""
        return tuple(dict.fromkeys(part.successor_name for part in self.parts))


@dataclass(frozen=True, slots=True, kw_only=True)
class SuccessionPlan:
    """The merge form's input: cluster ids, and the names of any ``new`` clusters.

    ``left`` holds the numbers of open actions that are not transferred. After a split,
    ``heir`` is the zero-based index of the successor that inherits items needing a
    single owner, or None if undecided.
    """

    kind: SuccessionKind = SuccessionKind.MERGER
    predecessors: tuple[int, ...] = ()
    successors: tuple[int, ...] = ()
    new: tuple[str, ...] = ()
    country: Annotated[str | None, FormOptions(says="{}")] = None
    effective_on: Annotated[date | None, FormOptions(says="effective {}")] = None
    note: str = ""
    left: frozenset[int] = frozenset()
    heir: int | None = None


_REMARKS: Mapping[SuccessionKind, str] = {
    SuccessionKind.MERGER: "since {year} part of {names}",
    SuccessionKind.SPLIT: "since {year} split into {names}",
    SuccessionKind.RENAME: "since {year}: {names}",
    SuccessionKind.REPLACEMENT: "since {year} replaced by {names}",
}


@dataclass(frozen=True, slots=True)
class Lineage:
    """The successions in force, oldest first, and the cluster names by key.

    Current names are used, so a spelling correction applies everywhere. A cluster
    missing from ``names`` falls back on its name at the time.
    """

    successions: tuple[Succession, ...] = ()
    names: Mapping[str, str] = field(default_factory=dict)

    def end_of(self, key: str) -> Succession | None:
        """Return the succession that ended a cluster, or None if it is active."""
        ends = (s for s in self.successions if key in s.predecessors)
        return next(ends, None)

    def has_ended(self, key: str) -> bool:
        """Return whether the cluster has a successor."""
        return self.end_of(key) is not None

    def vote_holder(self, key: str) -> str | None:
        """Return the key of the cluster that now holds this cluster's vote.

        This is None after a split, as there is no single successor.
        """
        last, is_split = self._latest(key, date.max)
        return None if is_split else last

    def vote_holders(self, keys: Iterable[str]) -> frozenset[str]:
        """Return the clusters that now hold these clusters' votes."""
        return frozenset(filter(None, map(self.vote_holder, keys)))

    def vote_holders_on(self, keys: Iterable[str], day: date) -> frozenset[str]:
        """Return who held these clusters' votes on a day; a split one keeps its own."""
        return frozenset(self._latest(key, day)[0] for key in keys)

    def name_on(self, key: str, day: date) -> str:
        """Return a cluster's name on a day; a split cluster keeps its own."""
        return self.name(self._latest(key, day)[0])

    def name(self, key: str) -> str:
        """Return a cluster's name without any remark."""
        if key in self.names:
            return self.names[key]
        for succession in self.successions:
            for names in (succession.predecessors, succession.successors):
                if key in names:
                    return names[key]
        return key

    def remark(self, key: str) -> str:
        """Return a remark such as ``(since 2021 part of X)``, or an empty string."""
        remarks = [
            _REMARKS[step.kind].format(
                year=step.effective_on.year,
                names=_join_names([self.name(other) for other in step.successors]),
            )
            for step in self._steps(key)
        ]
        return f"({'; '.join(remarks)})" if remarks else ""

    def historic_name(self, key: str) -> str:
        """Return a cluster's name followed by its succession remark."""
        return f"{self.name(key)} {self.remark(key)}".rstrip()

    def descendants(self, key: str) -> tuple[str, ...]:
        """Return a cluster's successors in chronological order."""
        return tuple(other for step in self._steps(key) for other in step.successors)

    def ancestors(self, key: str) -> frozenset[str]:
        """Return all direct and indirect predecessors of a cluster."""
        return transitive_closure(self._predecessors(key), self._predecessors)

    def beginning_of(self, key: str) -> Succession | None:
        """Return the latest succession in which the cluster is a successor."""
        successions = [s for s in self.successions if key in s.successors]
        return max(successions, key=lambda s: s.effective_on, default=None)

    def later_than(self, succession: Succession) -> tuple[Succession, ...]:
        """Return the later successions that involve any of this one's clusters."""
        touched = {*succession.successors, *succession.predecessors}
        return tuple(
            other
            for other in self.successions
            if other.id > succession.id
            and touched & {*other.predecessors, *other.successors}
        )

    def _predecessors(self, key: str) -> list[str]:
        steps = (s for s in self.successions if key in s.successors)
        return [other for step in steps for other in step.predecessors]

    def _latest(self, key: str, day: date) -> tuple[str, bool]:
        """Return a cluster's latest successor on a day, and whether that was split."""
        for step in self._steps(key):
            if step.effective_on > day:
                break
            if len(step.successors) > 1:
                return key, True
            (key,) = step.successors
        return key, False

    def _steps(self, key: str) -> Iterator[Succession]:
        """Yield a cluster's chain of successions, stopping after a split."""
        for _ in self.successions:  # bounded: a chain uses each one at most once
            step = self.end_of(key)
            if step is None:
                return
            yield step
            if len(step.successors) > 1:
                return
            (key,) = step.successors


def transitive_closure[T](
    start: Iterable[T], neighbours: Callable[[T], Iterable[T]]
) -> frozenset[T]:
    """Return the transitive closure of ``start`` under ``neighbours``."""
    visited = new = frozenset(start)
    while new := frozenset(item for node in new for item in neighbours(node)) - visited:
        visited |= new
    return visited


def _join_names(names: list[str]) -> str:
    *rest, last = names
    return f"{', '.join(rest)} and {last}" if rest else last


def shape_problem(
    kind: SuccessionKind, pairs: Mapping[str, frozenset[str]], lineage: Lineage
) -> str:
    """Return the error in an imported succession, or an empty string.

    ``pairs`` maps each predecessor's key to its successors' keys. ``lineage`` holds the
    earlier successions.
    """
    successors = frozenset().union(*pairs.values())
    if not pairs or not successors:
        return "No clusters are listed."
    if any(keys != successors for keys in pairs.values()):
        return "Every cluster that ends must have the same successors."
    if (kind is SuccessionKind.SPLIT) != (len(successors) > 1):
        return "A split must have several successors, and any other change exactly one."
    if kind is not SuccessionKind.MERGER and len(pairs) > 1:
        return "Only a merger can end several clusters."
    return _cycle_problem(frozenset(pairs), successors, lineage)


def _cycle_problem(
    predecessors: frozenset[str], successors: frozenset[str], lineage: Lineage
) -> str:
    if same := predecessors & successors:
        return f"{min(same)} can't be its own successor."
    earlier = frozenset().union(*map(lineage.ancestors, predecessors))
    if cycle := successors & earlier:
        return (
            f"{min(cycle)} is a predecessor of one of these clusters, so it can't "
            "also succeed them."
        )
    for key in sorted(predecessors | successors):
        if lineage.has_ended(key):
            return f"{key} has already ended."
    return ""


class DependentKind(Enum):
    """The kinds of item a cluster can own, with singular and plural labels.

    Messages list them in this order.
    """

    SUCCESSIONS = "later change", "later changes"
    PRACTICES = "new practice", "new practices"
    ACTIONS = "new action item", "new action items"
    CO_OWNED = "new shared action item", "new shared action items"
    ATTENDANCE = "meeting invitation", "meeting invitations"
    AGENDA = "agenda item", "agenda items"
    SECTIONS = "white paper section", "white paper sections"
    PEOPLE = "new member", "new members"
    EXTERNALS = "new guest", "new guests"
    OFFERS = "new offer or request", "new offers or requests"
    PROPOSALS = "cluster proposal", "cluster proposals"
    BALLOTS = "vote cast", "votes cast"
    POSITIONS = "response to a recommendation", "responses to recommendations"
    CALLS = "survey answer", "survey answers"

    @property
    def key(self) -> str:
        """The key stored with a succession, so these members must not be renamed."""
        return self.name.lower()


@dataclass(frozen=True, slots=True, kw_only=True)
class Dependent:
    """Items of one kind created after a succession, with their ``names`` if any."""

    kind: DependentKind
    count: int
    names: Sequence[str] = ()

    @property
    def description(self) -> str:
        """A description such as ``2 new practices (P-7, P-9)``."""
        one, many = self.kind.value
        text = f"{self.count} {one if self.count == 1 else many}"
        if not self.names:
            return text
        rest = ", …" if len(self.names) > _MAX_NAMES_SHOWN else ""
        return f"{text} ({', '.join(self.names[:_MAX_NAMES_SHOWN])}{rest})"


def undo_obstacle(dependents: Sequence[Dependent]) -> str:
    """Return why a succession cannot be undone, or an empty string."""
    if not dependents:
        return ""
    summary = ", ".join(dependent.description for dependent in dependents)
    return (
        f"This can no longer be undone, because newer records depend on it: {summary}."
    )


def name_problem(succession: Succession, clusters: Collection[Cluster]) -> str:
    """Return the name clash that an undo would cause, or an empty string."""
    active = [
        (c.name, c)
        for c in clusters
        if c.status is OrganisationStatus.ACTIVE and c.key not in succession.successors
    ]
    for cluster in (c for c in clusters if c.key in succession.predecessors):
        if other := same_as(cluster.name, active):
            return (
                f"This can't be undone while another cluster is called {other.name}. "
                "Please rename that one first."
            )
    return ""


@dataclass(frozen=True, slots=True, kw_only=True)
class SuccessionEntry:
    """A succession in the list; ``obstacle`` says why it cannot be undone.

    ``can_undo`` also takes the reader's permissions into account.
    """

    succession: Succession
    obstacle: str = ""
    can_undo: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class SuccessionPage:
    """One page of a group's successions, newest first."""

    items: tuple[SuccessionEntry, ...]
    offset: int
    total: int

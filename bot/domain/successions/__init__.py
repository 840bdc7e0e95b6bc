"""What becomes of clusters: which ended, who follows them, what cannot be undone."""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from enum import Enum, StrEnum
from typing import Annotated, TypeVar

from bot.domain.clusters import Cluster, OrganisationStatus
from bot.domain.names import same_as
from bot.domain.records import (
    CLUSTER,
    KEY,
    Asks,
    Choice,
    Day,
    Line,
    Moment,
    Named,
    Records,
    Words,
)

T = TypeVar("T")

IMPORTED = (
    "It came with an imported file, so I do not know what it moved and cannot undo it."
)
_SHOWN = 5


class SuccessionKind(StrEnum):
    """How clusters went up in others."""

    MERGER = "merger"
    SPLIT = "split"
    RENAME = "rename"
    REPLACEMENT = "replacement"


@dataclass(frozen=True, slots=True, kw_only=True)
class Part:
    """One cluster that ended and one that follows it, by keys; names as they were.

    A key is empty when its cluster is gone from the group: only a succession that was
    undone can have such a part.
    """

    predecessor: Annotated[str, CLUSTER]
    successor: Annotated[str, CLUSTER]
    predecessor_name: Annotated[str, Line(150)]
    successor_name: Annotated[str, Line(150)]


@dataclass(frozen=True, slots=True, kw_only=True)
class Succession:
    """A change of the graph of clusters: every predecessor to every successor.

    ``effective_on`` is a day of the group's home zone; ``nonce`` makes a repeated
    submission the same change; ``undone_at`` is set once it was taken back.
    """

    id: int = 0
    kind: Annotated[SuccessionKind, Choice(SuccessionKind)]
    effective_on: Annotated[date, Day()]
    note: Annotated[str, Words(300)] = ""
    parts: Annotated[tuple[Part, ...], Records(Part)]
    nonce: Annotated[str, KEY, Named("id")] = ""
    made_by: int | None = None
    made_at: Annotated[datetime, Moment()]
    undone_at: datetime | None = None

    @property
    def predecessors(self) -> Mapping[str, str]:
        """The names of the clusters that ended, by key."""
        return {part.predecessor: part.predecessor_name for part in self.parts}

    @property
    def successors(self) -> Mapping[str, str]:
        """The names of the clusters that follow, by key."""
        return {part.successor: part.successor_name for part in self.parts}

    @property
    def old_names(self) -> tuple[str, ...]:
        """The names of the clusters that ended, each once."""
        return tuple(dict.fromkeys(part.predecessor_name for part in self.parts))

    @property
    def new_names(self) -> tuple[str, ...]:
        """The names of the clusters that follow, each once."""
        return tuple(dict.fromkeys(part.successor_name for part in self.parts))


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """What was filled in; ids are of clusters, ``new`` are names of new ones.

    ``left`` are the numbers of open actions that nobody takes over. After a split
    ``heir`` says which successor takes over what can have one owner only: the place
    of the successor among all, counted from 0; None for nobody yet.
    """

    kind: SuccessionKind = SuccessionKind.MERGER
    predecessors: tuple[int, ...] = ()
    successors: tuple[int, ...] = ()
    new: tuple[str, ...] = ()
    country: Annotated[str | None, Asks(says="{}")] = None
    effective_on: Annotated[date | None, Asks(says="since {}")] = None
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
    """The successions in force, oldest first, and the names of the clusters by key.

    Clusters are named as they are called now, so that a corrected spelling counts
    everywhere; one that is not in ``names`` as it was called then.
    """

    successions: tuple[Succession, ...] = ()
    names: Mapping[str, str] = field(default_factory=dict)

    def end_of(self, key: str) -> Succession | None:
        """Return what ended a cluster, or None while it goes on."""
        ends = (each for each in self.successions if key in each.predecessors)
        return next(ends, None)

    def has_ended(self, key: str) -> bool:
        """Whether another cluster took this one's place."""
        return self.end_of(key) is not None

    def voice(self, key: str) -> str | None:
        """Return the cluster that speaks for this one today.

        None after a split: nobody can say for whom its people will speak.
        """
        last, is_split = self._last(key, date.max)
        return None if is_split else last

    def voices(self, keys: Iterable[str]) -> frozenset[str]:
        """Return the voices of clusters: five that became one have one."""
        return frozenset(filter(None, map(self.voice, keys)))

    def voices_on(self, keys: Iterable[str], day: date) -> frozenset[str]:
        """Return the voices that clusters had on a day; a split one keeps its own."""
        return frozenset(self._last(key, day)[0] for key in keys)

    def name_on(self, key: str, day: date) -> str:
        """Return what a cluster was called on a day; after a split its own name."""
        return self.name(self._last(key, day)[0])

    def name(self, key: str) -> str:
        """Return the name of a cluster alone."""
        if key in self.names:
            return self.names[key]
        for each in self.successions:
            for known in (each.predecessors, each.successors):
                if key in known:
                    return known[key]
        return key

    def remark(self, key: str) -> str:
        """Return what became of a cluster: ``(since 2021 part of X)``, or nothing."""
        said = [
            _REMARKS[step.kind].format(
                year=step.effective_on.year,
                names=_series([self.name(each) for each in step.successors]),
            )
            for step in self._steps(key)
        ]
        return f"({'; '.join(said)})" if said else ""

    def historic_name(self, key: str) -> str:
        """Return a cluster's name with the remark on what became of it."""
        return f"{self.name(key)} {self.remark(key)}".rstrip()

    def followers(self, key: str) -> tuple[str, ...]:
        """Return the clusters that a cluster went up in, one after the other."""
        return tuple(each for step in self._steps(key) for each in step.successors)

    def ancestors(self, key: str) -> frozenset[str]:
        """Return every cluster that went up in this one, over any number of steps."""
        return reached(self._before(key), self._before)

    def beginning_of(self, key: str) -> Succession | None:
        """Return the newest succession by which others went up in a cluster."""
        found = [each for each in self.successions if key in each.successors]
        return max(found, key=lambda each: each.effective_on, default=None)

    def later_than(self, succession: Succession) -> tuple[Succession, ...]:
        """Return what was built on a succession: later ones that touch its clusters."""
        touched = {*succession.successors, *succession.predecessors}
        return tuple(
            each
            for each in self.successions
            if each.id > succession.id
            and touched & {*each.predecessors, *each.successors}
        )

    def _before(self, key: str) -> list[str]:
        steps = (each for each in self.successions if key in each.successors)
        return [each for step in steps for each in step.predecessors]

    def _last(self, key: str, day: date) -> tuple[str, bool]:
        """Return the last cluster of a line on a day, and whether it was split then."""
        for step in self._steps(key):
            if step.effective_on > day:
                break
            if len(step.successors) > 1:
                return key, True
            (key,) = step.successors
        return key, False

    def _steps(self, key: str) -> Iterator[Succession]:
        """Follow a cluster from one succession to the next, until a split."""
        for _ in self.successions:  # each ends a cluster once, so these are enough
            step = self.end_of(key)
            if step is None:
                return
            yield step
            if len(step.successors) > 1:
                return
            (key,) = step.successors


def reached(first: Iterable[T], onward: Callable[[T], Iterable[T]]) -> frozenset[T]:
    """Return some clusters with all that they lead to, over any number of steps."""
    found = new = frozenset(first)
    while new := frozenset(each for one in new for each in onward(one)) - found:
        found |= new
    return found


def _series(names: list[str]) -> str:
    *most, last = names
    return f"{', '.join(most)} and {last}" if most else last


def shape_problem(
    kind: SuccessionKind, pairs: Mapping[str, frozenset[str]], lineage: Lineage
) -> str:
    """Return what is wrong with a succession of a file, or nothing.

    ``pairs`` has the keys of the successors by that of each predecessor; ``lineage``
    holds the successions before it.
    """
    successors = frozenset().union(*pairs.values())
    if not pairs or not successors:
        return "It names no clusters."
    if any(each != successors for each in pairs.values()):
        return "Every cluster that ends must have the same successors."
    if (kind is SuccessionKind.SPLIT) != (len(successors) > 1):
        return "A split has several successors, everything else has one."
    if kind is not SuccessionKind.MERGER and len(pairs) > 1:
        return "Only a merger can end several clusters."
    return _circle_problem(frozenset(pairs), successors, lineage)


def _circle_problem(
    predecessors: frozenset[str], successors: frozenset[str], lineage: Lineage
) -> str:
    if same := predecessors & successors:
        return f"{min(same)} cannot follow itself."
    earlier = frozenset().union(*map(lineage.ancestors, predecessors))
    if circle := successors & earlier:
        return f"{min(circle)} went up in one of these: that would be a circle."
    for key in sorted(predecessors | successors):
        if lineage.has_ended(key):
            return f"{key} has ended already."
    return ""


class Holding(Enum):
    """What can belong to a cluster, in words for one and for several.

    People are told in this order.
    """

    SUCCESSIONS = "later change", "later changes"
    PRACTICES = "new practice", "new practices"
    ACTIONS = "new action", "new actions"
    CO_OWNED = "new action it helps with", "new actions it helps with"
    ATTENDANCE = "meeting it was asked to", "meetings it was asked to"
    AGENDA = "agenda item", "agenda items"
    SECTIONS = "section of the paper", "sections of the paper"
    PEOPLE = "new person", "new people"
    EXTERNALS = "new external", "new externals"
    OFFERS = "new need or offer", "new needs or offers"
    PROPOSALS = "proposal of a newcomer", "proposals of newcomers"
    BALLOTS = "vote it gave", "votes it gave"
    POSITIONS = "answer it gave in a round", "answers it gave in rounds"
    CALLS = "answer it gave to the group", "answers it gave to the group"

    @property
    def key(self) -> str:
        """What the stored record of a succession calls it: names must stay."""
        return self.name.lower()


@dataclass(frozen=True, slots=True, kw_only=True)
class Dependent:
    """Things that came to be after a succession; ``names`` where they have any."""

    holding: Holding
    count: int
    names: Sequence[str] = ()

    @property
    def words(self) -> str:
        """What it is, in plain words: ``2 new practices (P-7, P-9)``."""
        one, many = self.holding.value
        said = f"{self.count} {one if self.count == 1 else many}"
        if not self.names:
            return said
        rest = ", …" if len(self.names) > _SHOWN else ""
        return f"{said} ({', '.join(self.names[:_SHOWN])}{rest})"


def why_not(dependents: Sequence[Dependent]) -> str:
    """Return why a succession cannot be undone, or nothing."""
    if not dependents:
        return ""
    said = ", ".join(each.words for each in dependents)
    return f"It cannot be undone any more, because something depends on it: {said}."


def name_problem(succession: Succession, known: Collection[Cluster]) -> str:
    """Return which name would be there twice after an undoing, or nothing."""
    going_on = [
        (each.name, each)
        for each in known
        if each.status is OrganisationStatus.ACTIVE
        and each.key not in succession.successors
    ]
    for cluster in (each for each in known if each.key in succession.predecessors):
        if other := same_as(cluster.name, going_on):
            return (
                f"It cannot be undone now: another cluster is called {other.name}. "
                "Give that one another name first."
            )
    return ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Listed:
    """A succession in the list; ``obstacle`` says why it cannot be undone.

    ``can_undo`` is for whoever reads the list.
    """

    succession: Succession
    obstacle: str = ""
    can_undo: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Page:
    """Some of the successions of a group, newest first."""

    items: tuple[Listed, ...]
    offset: int
    total: int

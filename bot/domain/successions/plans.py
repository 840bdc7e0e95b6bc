"""What somebody wants to happen to clusters, what it means, what cannot be undone."""

import hashlib
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from enum import StrEnum
from typing import Annotated, TypeVar

from bot.domain.clusters import Cluster, Hub, OrganisationStatus
from bot.domain.names import same_as
from bot.domain.records import Asks
from bot.domain.references import Kind, label
from bot.domain.successions.lineage import Succession, SuccessionKind

T = TypeVar("T")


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


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenAction:
    """An action that a cluster which ends still has to do."""

    number: int
    title: str
    owner: str

    @property
    def ref(self) -> str:
        """The name people say, for example ``A-13``."""
        return label(Kind.ACTION, self.number)


@dataclass(frozen=True, slots=True, kw_only=True)
class Stock:
    """What the clusters that end have now: it moves, except for the practices."""

    practices: int = 0
    people: int = 0
    externals: int = 0
    offers: int = 0
    actions: tuple[OpenAction, ...] = ()
    sections: tuple[str, ...] = ()
    networks: tuple[str, ...] = ()
    hubs: tuple[Hub, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Preview:
    """What a plan would do, before anybody has agreed to it.

    ``voices_before`` and ``voices_after`` count the votes of all clusters concerned;
    ``sample`` is one practice's cluster as the paper would name it.
    """

    kind: SuccessionKind
    effective_on: date
    old_names: tuple[str, ...]
    new_names: tuple[str, ...]
    voices_before: int
    voices_after: int
    sample: str
    stock: Stock

    @property
    def digest(self) -> str:
        """What tells one preview from another: somebody may change the group."""
        return hashlib.sha256(repr(self).encode()).hexdigest()[:16]


def heir(kind: SuccessionKind, names: Sequence[T], chosen: int | None) -> T | None:
    """Return which successor takes over what can have one owner only."""
    if kind is not SuccessionKind.SPLIT:
        return names[0]
    return names[chosen] if chosen is not None and chosen < len(names) else None


def founded(plan: Plan, name: str, *, key: str, parents: Sequence[Cluster]) -> Cluster:
    """Return a new cluster with the profile that it takes over.

    A renamed cluster keeps everything but its name. Otherwise only what all parents
    share is certain; networks, hubs and priorities are joined. Numbers of members are
    never added, because the members of several clusters overlap.
    """
    if plan.kind is SuccessionKind.RENAME:
        return replace(
            parents[0], id=0, key=key, name=name, name_original=None, acronym=None
        )
    country = plan.country or parents[0].country
    in_country = all(each.country == country for each in parents)
    nuts = _shared([(each.nuts, each.nuts_name) for each in parents])
    is_split = plan.kind is SuccessionKind.SPLIT
    return Cluster(
        key=key,
        name=name,
        kind=_shared([each.kind for each in parents]) or "cluster_organisation",
        country=country,
        nuts=nuts[0] if nuts and in_country else None,
        nuts_name=nuts[1] if nuts and in_country else None,
        zone=_shared([each.zone for each in parents]) if in_country else None,
        networks=joined_networks(parents),
        # Which of the new clusters keeps which office, only they can say.
        hubs=() if is_split else joined_hubs(parents),
        s3_priorities=tuple(
            dict.fromkeys(item for each in parents for item in each.s3_priorities)
        ),
    )


def joined_networks(parents: Sequence[Cluster]) -> tuple[str, ...]:
    """Return the networks of clusters, each once."""
    return tuple(dict.fromkeys(slug for each in parents for slug in each.networks))


def joined_hubs(parents: Sequence[Cluster]) -> tuple[Hub, ...]:
    """Return the hubs of clusters; where one had its seat is a hub from now on."""
    found: dict[str, Hub] = {}
    for each in parents:
        seat = (Hub(city=each.city, nuts=each.nuts),) if each.city else ()
        for hub in (*seat, *each.hubs):
            found.setdefault(hub.city.casefold(), hub)
    return tuple(found.values())


def _shared(values: Sequence[T]) -> T | None:
    first = values[0]
    return first if all(each == first for each in values) else None


IMPORTED = (
    "It came with an imported file, so I do not know what it moved and cannot undo it."
)
_SHOWN = 5


class Holding(StrEnum):
    """What can belong to a cluster; in the order in which people are told."""

    SUCCESSIONS = "successions"
    PRACTICES = "practices"
    ACTIONS = "actions"
    CO_OWNED = "co_owned"
    ATTENDANCE = "attendance"
    AGENDA = "agenda"
    SECTIONS = "sections"
    PEOPLE = "people"
    EXTERNALS = "externals"
    OFFERS = "offers"
    PROPOSALS = "proposals"
    BALLOTS = "ballots"
    POSITIONS = "positions"
    CALLS = "calls"


_WORDS: Mapping[Holding, tuple[str, str]] = {
    Holding.SUCCESSIONS: ("later change", "later changes"),
    Holding.PRACTICES: ("new practice", "new practices"),
    Holding.ACTIONS: ("new action", "new actions"),
    Holding.CO_OWNED: ("new action it helps with", "new actions it helps with"),
    Holding.ATTENDANCE: ("meeting it was asked to", "meetings it was asked to"),
    Holding.AGENDA: ("agenda item", "agenda items"),
    Holding.SECTIONS: ("section of the paper", "sections of the paper"),
    Holding.PEOPLE: ("new person", "new people"),
    Holding.EXTERNALS: ("new external", "new externals"),
    Holding.OFFERS: ("new need or offer", "new needs or offers"),
    Holding.PROPOSALS: ("proposal of a newcomer", "proposals of newcomers"),
    Holding.BALLOTS: ("vote it gave", "votes it gave"),
    Holding.POSITIONS: ("answer it gave in a round", "answers it gave in rounds"),
    Holding.CALLS: ("answer it gave to the group", "answers it gave to the group"),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Dependent:
    """Things that came to be after a succession; ``names`` where they have any."""

    holding: Holding
    count: int
    names: Sequence[str] = ()

    @property
    def words(self) -> str:
        """What it is, in plain words: ``2 new practices (P-7, P-9)``."""
        one, many = _WORDS[self.holding]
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


def name_problem(succession: Succession, known: Iterable[Cluster]) -> str:
    """Return which name would be there twice after an undoing, or nothing."""
    clusters = tuple(known)
    going_on = [
        (each.name, each)
        for each in clusters
        if each.status is OrganisationStatus.ACTIVE
        and each.key not in succession.successors
    ]
    for cluster in clusters:
        if cluster.key not in succession.predecessors:
            continue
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

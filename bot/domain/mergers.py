"""Validates a succession plan and works out its effects."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.names import are_same, keys, same_as
from bot.domain.common.places.countries import COUNTRIES
from bot.domain.common.references import RecordKind, label
from bot.domain.common.text import digest, length_error, normalise, normalise_line
from bot.domain.group.clusters import Cluster, Hub, OrganisationStatus
from bot.domain.group.successions import Lineage, SuccessionKind, SuccessionPlan

MAX_NAME = 150
MAX_NOTE = 300
MAX_NEW = 10
MAX_PREDECESSORS = 20
_FIRST_YEAR = 1900
_UNKNOWN = "I can't find one of these clusters. Please select them again."
_SELECT_PREDECESSORS = {
    SuccessionKind.MERGER: "Please select the clusters to merge.",
    SuccessionKind.SPLIT: "Please select one cluster to split.",
    SuccessionKind.RENAME: "Please select one cluster to rename.",
    SuccessionKind.REPLACEMENT: "Please select one cluster to replace.",
}
_NO_SUCCESSOR = (
    "Please select the cluster that takes over above, or enter a new name here."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenAction:
    """An open action item owned by a cluster that is ending."""

    number: int
    title: str
    owner: str

    @property
    def ref(self) -> str:
        """The reference, such as ``A-13``."""
        return label(RecordKind.ACTION, self.number)


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterAssets:
    """What the ending clusters own; all of it is transferred except the practices."""

    practices: int = 0
    people: int = 0
    externals: int = 0
    offers: int = 0
    actions: tuple[OpenAction, ...] = ()
    sections: tuple[str, ...] = ()
    networks: tuple[str, ...] = ()
    hubs: tuple[Hub, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class SuccessionPreview:
    """The effects of a plan, shown before it is confirmed.

    ``votes_before`` and ``votes_after`` count only the clusters involved. ``sample``
    shows how the paper would name one of the ending clusters.
    """

    kind: SuccessionKind
    effective_on: date
    old_names: tuple[str, ...]
    new_names: tuple[str, ...]
    votes_before: int
    votes_after: int
    sample: str
    assets: ClusterAssets

    @property
    def digest(self) -> str:
        """A fingerprint that detects changes to the group since the preview."""
        return digest(repr(self))[:16]


def heir[T](kind: SuccessionKind, names: Sequence[T], chosen: int | None) -> T | None:
    """Return the successor that inherits items needing a single owner."""
    if kind is not SuccessionKind.SPLIT:
        return names[0]
    return names[chosen] if chosen is not None and chosen < len(names) else None


def new_cluster(
    plan: SuccessionPlan, name: str, *, key: str, parents: Sequence[Cluster]
) -> Cluster:
    """Return a new cluster with the profile inherited from its predecessors.

    A renamed cluster keeps everything but its name. Otherwise only values shared by all
    predecessors are kept, and networks, hubs and priorities are combined. Member counts
    are never added up, because memberships overlap.
    """
    if plan.kind is SuccessionKind.RENAME:
        return replace(
            parents[0], id=0, key=key, name=name, name_original=None, acronym=None
        )
    country = plan.country or parents[0].country
    region = None
    zone = None
    if all(parent.country == country for parent in parents):
        region = _common_value([(parent.nuts, parent.nuts_name) for parent in parents])
        zone = _common_value([parent.zone for parent in parents])
    nuts, nuts_name = region or (None, None)
    kind = _common_value([parent.kind for parent in parents])
    priorities = (item for parent in parents for item in parent.s3_priorities)
    is_split = plan.kind is SuccessionKind.SPLIT
    return Cluster(
        key=key,
        name=name,
        kind=kind or "cluster_organisation",
        country=country,
        nuts=nuts,
        nuts_name=nuts_name,
        zone=zone,
        networks=combined_networks(parents),
        # After a split, only the new clusters know which of them keeps each office.
        hubs=() if is_split else combined_hubs(parents),
        s3_priorities=tuple(dict.fromkeys(priorities)),
    )


def combined_networks(parents: Sequence[Cluster]) -> tuple[str, ...]:
    """Return the clusters' networks without duplicates."""
    return tuple(dict.fromkeys(slug for parent in parents for slug in parent.networks))


def combined_hubs(parents: Sequence[Cluster]) -> tuple[Hub, ...]:
    """Return the clusters' hubs, with their head offices added as hubs."""
    by_city: dict[str, Hub] = {}
    for parent in parents:
        head_office = (Hub(city=parent.city, nuts=parent.nuts),) if parent.city else ()
        for hub in (*head_office, *parent.hubs):
            by_city.setdefault(hub.city.casefold(), hub)
    return tuple(by_city.values())


def _common_value[T](values: Sequence[T]) -> T | None:
    first = values[0]
    return first if all(value == first for value in values) else None


@dataclass(frozen=True, slots=True, kw_only=True)
class Parties:
    """The clusters in a plan; ``existing`` are successors that already exist."""

    predecessors: tuple[Cluster, ...]
    existing: tuple[Cluster, ...]


def normalise_plan(plan: SuccessionPlan) -> SuccessionPlan:
    """Return the plan with its text normalised and duplicate selections removed."""
    names = (normalise_line(name) for name in plan.new)
    return replace(
        plan,
        predecessors=tuple(dict.fromkeys(plan.predecessors)),
        successors=tuple(dict.fromkeys(plan.successors)),
        new=tuple(name for name in names if name),
        note=normalise(plan.note),
    )


def validate_plan(
    plan: SuccessionPlan, clusters: Iterable[Cluster], lineage: Lineage, *, today: date
) -> Parties:
    """Validate a plan and return the clusters involved.

    Raises:
        InvalidInputError: With a message per invalid field.
    """
    by_id = {cluster.id: cluster for cluster in clusters}
    parties = Parties(
        predecessors=tuple(by_id[id_] for id_ in plan.predecessors if id_ in by_id),
        existing=tuple(by_id[id_] for id_ in plan.successors if id_ in by_id),
    )
    problems = {
        "predecessors": _predecessors_error(plan, parties, lineage),
        "successors": _successors_error(plan, parties, lineage),
        "new": _new_names_error(plan, parties, by_id.values()),
        "country": _country_error(plan, parties),
        "effective_on": _date_error(plan, parties, lineage, today=today),
        "note": length_error(plan.note, MAX_NOTE),
    }
    if errors := {name: message for name, message in problems.items() if message}:
        raise InvalidInputError(errors)
    return parties


def _predecessors_error(
    plan: SuccessionPlan, parties: Parties, lineage: Lineage
) -> str:
    number = len(plan.predecessors)
    if len(parties.predecessors) != number:
        return _UNKNOWN
    if not number:
        return _SELECT_PREDECESSORS[plan.kind]
    if plan.kind is not SuccessionKind.MERGER and number > 1:
        return f"{_SELECT_PREDECESSORS[plan.kind]} To combine several, select Merger."
    # One cluster joining an existing one also counts as two.
    if plan.kind is SuccessionKind.MERGER and number + len(plan.successors) < 2:  # noqa: PLR2004 - one is nothing to merge
        return "A merger needs at least two clusters. Please select the others too."
    if number > MAX_PREDECESSORS:
        return f"Please select no more than {MAX_PREDECESSORS} clusters at a time."
    return _inactive_error(parties.predecessors, lineage)


def _successors_error(plan: SuccessionPlan, parties: Parties, lineage: Lineage) -> str:
    if len(parties.existing) != len(plan.successors):
        return _UNKNOWN
    if plan.kind is SuccessionKind.RENAME and parties.existing:
        return (
            "For a name change, leave this blank and enter the new name below. To "
            "combine two clusters, select Merger."
        )
    ending = {cluster.key for cluster in parties.predecessors}
    for cluster in parties.existing:
        if cluster.key in ending:
            return (
                f"{cluster.name} can't take over from itself. Remove it from the "
                "clusters that will cease to exist, or enter a new name below."
            )
        if absorbed := ending & lineage.ancestors(cluster.key):
            # The ending cluster has already been absorbed into this one.
            name = lineage.name(min(absorbed))
            return f"{name} is already part of {cluster.name}."
        for predecessor in parties.predecessors:
            if cluster.key in lineage.ancestors(predecessor.key):
                return (
                    f"{lineage.historic_name(cluster.key)} is a predecessor of "
                    f"{predecessor.name}, so it can't take over from it."
                )
    return _inactive_error(parties.existing, lineage) or _successor_count_error(plan)


def _successor_count_error(plan: SuccessionPlan) -> str:
    """Return an error if there are several successors and this is not a split."""
    is_split = plan.kind is SuccessionKind.SPLIT
    if not is_split and plan.successors and len(plan.successors) + len(plan.new) > 1:
        return "Only one cluster can take over. For several, select Split."
    return ""


def _new_names_error(
    plan: SuccessionPlan, parties: Parties, clusters: Iterable[Cluster]
) -> str:
    number = len(plan.successors) + len(plan.new)
    if plan.kind is SuccessionKind.SPLIT and number < 2:  # noqa: PLR2004 - one is no split
        return "A split needs at least two clusters. Please enter one name per line."
    if not number:
        return _NO_SUCCESSOR
    if plan.kind is not SuccessionKind.SPLIT and len(plan.new) > 1:
        return "Please enter just one name. For several, select Split."
    if len(plan.new) > MAX_NEW:
        return f"Please enter no more than {MAX_NEW} names."
    problems = (length_error(name, MAX_NAME) for name in plan.new)
    return next(filter(None, problems), "") or _duplicate_name_error(
        plan, parties, clusters
    )


def _duplicate_name_error(
    plan: SuccessionPlan, parties: Parties, clusters: Iterable[Cluster]
) -> str:
    taken = [
        (cluster.name, cluster)
        for cluster in clusters
        if cluster.status is OrganisationStatus.ACTIVE
    ]
    for index, name in enumerate(plan.new):
        if not keys(name):
            return f"{name} has no letters or numbers. Please enter a name."
        if any(are_same(name, other) for other in plan.new[:index]):
            return f"{name} is listed twice (ignoring capitals and accents)."
        other = same_as(name, taken)
        if other is None:
            continue
        if plan.kind is SuccessionKind.RENAME and other in parties.predecessors:
            return (
                f"{name} is only a different spelling of {other.name}. Please correct "
                "it in the profile instead: /sig clusters."
            )
        return (
            f"There's already a cluster called {other.name}. If it's taking over, "
            "select it above instead. Otherwise, enter a different name."
        )
    return ""


def _country_error(plan: SuccessionPlan, parties: Parties) -> str:
    if plan.country is not None and plan.country not in COUNTRIES:
        return "I don't recognise this country. Please choose one from the list."
    countries = {cluster.country for cluster in parties.predecessors}
    if plan.new and plan.country is None and len(countries) > 1:
        return (
            "These clusters are in different countries. Please select the new "
            "cluster's country."
        )
    return ""


def _date_error(
    plan: SuccessionPlan, parties: Parties, lineage: Lineage, *, today: date
) -> str:
    day = plan.effective_on
    if day is None:
        return "Please select the effective date."
    if day > today:
        return (
            "Changes take effect immediately, so the date can't be in the future. "
            "Please come back on that day."
        )
    if day.year < _FIRST_YEAR:
        return f"Please select a date after {_FIRST_YEAR}."
    for cluster in parties.predecessors:
        origin = lineage.beginning_of(cluster.key)
        if origin and origin.effective_on > day:
            since = f"{origin.effective_on:%Y-%m-%d}"
            return (
                f"{cluster.name} was formed on {since}. Please select that date or a "
                "later one."
            )
    return ""


def _inactive_error(clusters: Iterable[Cluster], lineage: Lineage) -> str:
    for cluster in clusters:
        if lineage.has_ended(cluster.key):
            return (
                f"{lineage.historic_name(cluster.key)} no longer exists. Please "
                "select its successor."
            )
        if cluster.status is not OrganisationStatus.ACTIVE:
            return f"{cluster.name} is no longer active. Please select another cluster."
    return ""

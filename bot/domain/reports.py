"""The figures of a year: what each cluster gave and did.

Years are calendar years in the group's home zone. A cluster that went up in another
keeps its row, under the name it had.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date
from zoneinfo import ZoneInfo

from bot.domain.clusters import Cluster, OrganisationStatus
from bot.domain.errors import InvalidInputError
from bot.domain.meetings import Meeting, MeetingStatus
from bot.domain.practices import Attribution, Practice
from bot.domain.recommendations import Recommendation, RecommendationStatus
from bot.domain.whitepaper.selection import attribution, is_accepted

FIRST_YEAR = 2000
_YEAR = re.compile(r"[12]\d{3}", re.ASCII)


@dataclass(frozen=True, slots=True, kw_only=True)
class Figures:
    """What was counted. Recommendations are those that rest on one's practices."""

    attended: int = 0
    submitted: int = 0
    accepted: int = 0
    closed_in_time: int = 0
    closed_late: int = 0
    recommendations: int = 0

    @property
    def is_empty(self) -> bool:
        """Whether there was nothing to count."""
        return self == Figures()


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterYear:
    """The year of one cluster; ``now_part_of`` names those it went up in since."""

    name: str
    country: str
    figures: Figures
    is_former: bool = False
    now_part_of: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class YearReport:
    """The figures of one year.

    ``others`` is what belongs to no cluster by name: practices given anonymously or
    by externals, and actions of people without a cluster. In ``total`` each thing
    counts once, also a recommendation that rests on practices of several clusters.
    ``undated`` recommendations were adopted without a recorded decision, so nobody
    knows in which year. ``until`` is the last day counted while the year goes on.
    """

    group: str
    year: int
    until: date | None
    held: int
    clusters: tuple[ClusterYear, ...]
    others: Figures
    total: Figures
    undated: int = 0

    @property
    def is_empty(self) -> bool:
        """Whether nothing is known of that year."""
        return not self.held and self.total.is_empty

    @property
    def mean_attendance(self) -> float:
        """How many clusters came to a meeting, on average."""
        return self.total.attended / self.held if self.held else 0.0


@dataclass(frozen=True, slots=True, kw_only=True)
class SharedPractice:
    """A practice with the day its author gave it, where no moment is recorded."""

    practice: Practice
    given_on: date | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ClosedAction:
    """An action item that was done; of whom is None when it was of no cluster's."""

    done_on: date | None
    due_on: date | None = None
    cluster_id: int | None = None

    @property
    def is_late(self) -> bool:
        """Whether it was done after its day; without a day it was in time."""
        return bool(self.done_on and self.due_on and self.done_on > self.due_on)


@dataclass(frozen=True, slots=True, kw_only=True)
class Records:
    """What a report is counted from.

    ``present`` holds the clusters' ids by meeting id, ``decided_in`` the meeting's id
    and ``decided_on`` the day by the number of a decision, ``heirs`` the ids of
    successors by cluster id.
    """

    group: str
    zone: str
    clusters: tuple[Cluster, ...] = ()
    meetings: tuple[Meeting, ...] = ()
    present: Mapping[int, Collection[int]]
    practices: tuple[SharedPractice, ...] = ()
    actions: tuple[ClosedAction, ...] = ()
    recommendations: tuple[Recommendation, ...] = ()
    decided_in: Mapping[int, int | None]
    decided_on: Mapping[int, date | None] = field(default_factory=dict)
    heirs: Mapping[int, Collection[int]]


def read_year(text: str, today: date) -> int:
    """Read a year as it was typed; nothing is the present one.

    Raises:
        InvalidInputError: it is no year, or one of which nothing can be known.
    """
    typed = text.strip()
    if not typed:
        return today.year
    if not _YEAR.fullmatch(typed):
        sentence = f"I need a year with four digits, like /sig report {today.year}."
        raise InvalidInputError({"year": sentence})
    year = int(typed)
    if year > today.year:
        sentence = f"{year} has not begun. The newest report is that of {today.year}."
        raise InvalidInputError({"year": sentence})
    if year < FIRST_YEAR:
        sentence = f"I keep no figures from before {FIRST_YEAR}."
        raise InvalidInputError({"year": sentence})
    return year


def count_year(records: Records, year: int, *, today: date) -> YearReport:
    """Count a year: per cluster, for the others, and all together."""
    zone = ZoneInfo(records.zone)
    held = {
        each.id
        for each in records.meetings
        if each.status is MeetingStatus.HELD
        and each.starts_at.astimezone(zone).year == year
    }
    adopted = [
        each
        for each in records.recommendations
        if each.status is RecommendationStatus.ADOPTED
    ]
    years = _decision_years(records, zone)
    of_year = [each for each in adopted if years.get(each.decision or 0) == year]
    known = {each.id for each in records.clusters}
    counts, total = defaultdict[int | None, Counter[str]](Counter), Counter[str]()
    for name, clusters in _things(records, year, held, of_year):
        total[name] += 1
        for cluster in {each if each in known else None for each in clusters}:
            counts[cluster][name] += 1
    figures = {each: Figures(**counts[each]) for each in (None, *known)}
    return YearReport(
        group=records.group,
        year=year,
        until=today if year == today.year else None,
        held=len(held),
        clusters=_rows(records, figures),
        others=figures[None],
        total=Figures(**total),
        undated=sum(each.decision not in years for each in adopted),
    )


def _decision_years(records: Records, zone: ZoneInfo) -> dict[int, int]:
    """Return the year of each decision: that of its meeting, else of its own day."""
    met = {each.id: each.starts_at.astimezone(zone).year for each in records.meetings}
    own = {number: day.year for number, day in records.decided_on.items() if day}
    return own | {
        number: met[meeting]
        for number, meeting in records.decided_in.items()
        if meeting in met
    }


def _things(
    records: Records, year: int, held: set[int], adopted: list[Recommendation]
) -> Iterator[tuple[str, list[int | None]]]:
    """Yield each thing that counts in a year: as which figure, and for whom."""
    for meeting in held:
        for cluster in set(records.present.get(meeting, ())):
            yield "attended", [cluster]
    givers = {}
    for shared in records.practices:
        giver = givers[shared.practice.number] = _giver(shared.practice)
        years = _years(shared, ZoneInfo(records.zone))
        yield from ((name, [giver]) for name in years if years[name] == year)
    for action in records.actions:
        if action.done_on and action.done_on.year == year:
            name = "closed_late" if action.is_late else "closed_in_time"
            yield name, [action.cluster_id]
    for each in adopted:
        yield "recommendations", [givers[e] for e in each.evidence if e in givers]


def _years(shared: SharedPractice, zone: ZoneInfo) -> dict[str, int | None]:
    """Return the years of submission and acceptance.

    Where no moment is recorded, as in imported lists, it is the day the author agreed
    to publish: without that word nothing is submitted.
    """
    practice = shared.practice
    submitted, accepted = (
        each.astimezone(zone).year if each else None
        for each in (practice.submitted_at, practice.accepted_at)
    )
    if submitted is None and shared.given_on:
        submitted = shared.given_on.year
    if accepted is None and is_accepted(practice):
        accepted = submitted
    return {"submitted": submitted, "accepted": accepted}


def _giver(practice: Practice) -> int | None:
    """Return the cluster that gave it, unless its author wants to stay anonymous."""
    if attribution(practice) is Attribution.ANONYMOUS:
        return None
    return practice.cluster_id


def _rows(
    records: Records, figures: Mapping[int | None, Figures]
) -> tuple[ClusterYear, ...]:
    """Return the clusters by name; former ones only where they did something."""
    names = {each.id: each.name for each in records.clusters}
    ordered = sorted(records.clusters, key=lambda each: (each.name.casefold(), each.id))
    rows = []
    for cluster in ordered:
        is_former = cluster.status is not OrganisationStatus.ACTIVE
        if is_former and figures[cluster.id].is_empty:
            continue
        heirs = (names.get(heir, "") for heir in records.heirs.get(cluster.id, ()))
        rows.append(
            ClusterYear(
                name=cluster.name,
                country=cluster.country,
                figures=figures[cluster.id],
                is_former=is_former,
                now_part_of=tuple(sorted(filter(None, heirs))) if is_former else (),
            )
        )
    return tuple(rows)

"""The annual report: the group's activity in a year, and the figures by cluster.

Years are calendar years in the group's time zone. A cluster that has merged into
another keeps its own row under its former name.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date
from zoneinfo import ZoneInfo

from bot.domain.actions.models import was_late
from bot.domain.common.errors import InvalidInputError
from bot.domain.group.clusters import Cluster, OrganisationStatus
from bot.domain.meetings import Meeting, MeetingStatus
from bot.domain.overview.report_contents import (
    HeldMeeting,
    ReportContents,
    select_contents,
)
from bot.domain.practices import Practice
from bot.domain.recommendations import Recommendation, RecommendationStatus
from bot.domain.surveys import SurveyView
from bot.domain.whitepaper.document import Document
from bot.domain.whitepaper.selection import is_accepted

FIRST_YEAR = 2000
_YEAR = re.compile(r"[12]\d{3}", re.ASCII)


@dataclass(frozen=True, slots=True, kw_only=True)
class Figures:
    """Activity counts; ``recommendations`` are the adopted ones that it supported."""

    attended: int = 0
    submitted: int = 0
    accepted: int = 0
    closed_in_time: int = 0
    closed_late: int = 0
    recommendations: int = 0

    @property
    def closed(self) -> int:
        """The number of completed actions."""
        return self.closed_in_time + self.closed_late

    @property
    def is_empty(self) -> bool:
        """Whether all counts are zero."""
        return self == Figures()


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterYear:
    """One cluster's year; ``now_part_of`` names its successors."""

    name: str
    country: str
    figures: Figures
    is_former: bool = False
    now_part_of: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class PublishedEdition:
    """An edition of the white paper and the day on which it was published."""

    version: str
    published_on: date
    title: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Quarter:
    """The meetings held, practices submitted and actions completed in a quarter."""

    meetings: int
    practices: int
    actions: int


@dataclass(frozen=True, slots=True, kw_only=True)
class YearReport:
    """The report for one year.

    ``others`` covers anything not attributed to a cluster: practices shared anonymously
    or by guests, and actions owned by people without a cluster. ``total`` counts each
    item once, even a recommendation based on several clusters' practices. ``undated``
    counts recommendations adopted without a recorded decision, whose year is unknown.
    ``until`` is the last day counted if the year is not over yet. ``unrecorded``
    counts the meetings held without a record of attendance. ``editions`` are those
    published that year and not withdrawn. ``quarters`` are those that have begun.
    """

    group: str
    year: int
    until: date | None
    held: int
    clusters: tuple[ClusterYear, ...]
    others: Figures
    total: Figures
    undated: int = 0
    unrecorded: int = 0
    editions: tuple[PublishedEdition, ...] = ()
    quarters: tuple[Quarter, ...] = ()
    contents: ReportContents | None = None

    @property
    def is_empty(self) -> bool:
        """Whether there was no activity that year."""
        return not (self.held or self.editions) and self.total.is_empty

    @property
    def recorded(self) -> int:
        """The number of meetings whose attendance was recorded."""
        return self.held - self.unrecorded

    @property
    def mean_attendance(self) -> float:
        """The average number of clusters per meeting with recorded attendance."""
        return self.total.attended / self.recorded if self.recorded else 0.0


@dataclass(frozen=True, slots=True, kw_only=True)
class SharedPractice:
    """A practice with the date it was shared, for when it has no timestamp."""

    practice: Practice
    given_on: date | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ClosedAction:
    """A completed action item; ``cluster_id`` is None if no cluster owned it."""

    done_on: date | None
    due_on: date | None = None
    cluster_id: int | None = None

    @property
    def is_late(self) -> bool:
        """Whether it was completed after its due date, regardless of meetings."""
        return was_late(self.done_on, self.due_on)


@dataclass(frozen=True, slots=True, kw_only=True)
class ReportData:
    """The input data for a report.

    ``present`` maps meeting ids to cluster ids. ``decided_in`` and ``decided_on`` map
    decision numbers to meeting ids and dates. ``heirs`` maps cluster ids to their
    successors' ids. Without ``paper``, the report has figures only.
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
    editions: tuple[PublishedEdition, ...] = ()
    surveys: tuple[SurveyView, ...] = ()
    paper: Document | None = None
    member_names: Collection[str] = ()


def parse_year(text: str, today: date) -> int:
    """Parse a year, defaulting to the current one.

    Raises:
        InvalidInputError: The text is not a year, or the year is out of range.
    """
    digits = text.strip()
    if not digits:
        return today.year
    if not _YEAR.fullmatch(digits):
        message = (
            f"Please enter a four-digit year, for example /sig report {today.year}."
        )
        raise InvalidInputError({"year": message})
    year = int(digits)
    if year > today.year:
        message = f"{year} hasn't started yet. The latest report is for {today.year}."
        raise InvalidInputError({"year": message})
    if year < FIRST_YEAR:
        message = f"Reports aren't available for years before {FIRST_YEAR}."
        raise InvalidInputError({"year": message})
    return year


def build_report(records: ReportData, year: int, *, today: date) -> YearReport:
    """Compute a year's figures per cluster, for others, and in total."""
    zone = ZoneInfo(records.zone)
    held = {
        meeting.id: HeldMeeting(
            day=meeting.starts_at.astimezone(zone).date(),
            title=meeting.title,
            clusters=len(set(records.present.get(meeting.id, ()))),
        )
        for meeting in records.meetings
        if meeting.status is MeetingStatus.HELD
        and meeting.starts_at.astimezone(zone).year == year
    }
    adopted = [
        item
        for item in records.recommendations
        if item.status is RecommendationStatus.ADOPTED
    ]
    years = {number: day.year for number, day in _decision_days(records, zone).items()}
    of_year = [item for item in adopted if years.get(item.decision or 0) == year]
    cluster_ids = {cluster.id for cluster in records.clusters}
    counts = defaultdict[int | None, Counter[str]](Counter)
    total = Counter[str]()
    for name, clusters in _counted_items(records, year, held, of_year):
        total[name] += 1
        for cluster in {c if c in cluster_ids else None for c in clusters}:
            counts[cluster][name] += 1
    figures = {key: Figures(**counts[key]) for key in (None, *cluster_ids)}
    return YearReport(
        group=records.group,
        year=year,
        until=today if year == today.year else None,
        held=len(held),
        clusters=_rows(records, figures),
        others=figures[None],
        total=Figures(**total),
        undated=sum(item.decision not in years for item in adopted),
        unrecorded=sum(not records.present.get(meeting) for meeting in held),
        editions=tuple(e for e in records.editions if e.published_on.year == year),
        quarters=_quarters(records, held.values(), min(today, date(year, 12, 31))),
        contents=_contents(records, held.values(), year),
    )


def _quarters(
    records: ReportData, held: Collection[HeldMeeting], last_day: date
) -> tuple[Quarter, ...]:
    def by_quarter(days: Iterable[date | None]) -> Counter[int]:
        return Counter(
            _quarter(day) for day in days if day and day.year == last_day.year
        )

    zone = ZoneInfo(records.zone)
    meetings = by_quarter(meeting.day for meeting in held)
    practices = by_quarter(_submitted_on(shared, zone) for shared in records.practices)
    actions = by_quarter(action.done_on for action in records.actions)
    return tuple(
        Quarter(
            meetings=meetings[index], practices=practices[index], actions=actions[index]
        )
        for index in range(_quarter(last_day) + 1)
    )


def _quarter(day: date) -> int:
    return (day.month - 1) // 3


def _contents(
    records: ReportData, held: Collection[HeldMeeting], year: int
) -> ReportContents | None:
    if records.paper is None:
        return None
    zone = ZoneInfo(records.zone)
    days = _decision_days(records, zone)
    return select_contents(
        records.paper,
        meetings=held,
        accepted={
            shared.practice.number
            for shared in records.practices
            if _years(shared, zone)["accepted"] == year
        },
        decided={number: day for number, day in days.items() if day.year == year},
        surveys=[view for view in records.surveys if view.last_day.year == year],
        member_names=records.member_names,
    )


def _decision_days(records: ReportData, zone: ZoneInfo) -> dict[int, date]:
    """Return each decision's day, from its meeting or else its own date."""
    meeting_days = {m.id: m.starts_at.astimezone(zone).date() for m in records.meetings}
    own_days = {number: day for number, day in records.decided_on.items() if day}
    return own_days | {
        number: meeting_days[meeting]
        for number, meeting in records.decided_in.items()
        if meeting in meeting_days
    }


def _counted_items(
    records: ReportData, year: int, held: Collection[int], adopted: list[Recommendation]
) -> Iterator[tuple[str, list[int | None]]]:
    """Yield (figure name, clusters credited) for each item counted in the year."""
    for meeting in held:
        for cluster in set(records.present.get(meeting, ())):
            yield "attended", [cluster]
    contributors = {}
    for shared in records.practices:
        contributor = _contributor(shared.practice)
        contributors[shared.practice.number] = contributor
        years = _years(shared, ZoneInfo(records.zone))
        yield from ((name, [contributor]) for name in years if years[name] == year)
    meeting_days = [
        meeting.starts_local.date()
        for meeting in records.meetings
        if meeting.status is MeetingStatus.HELD
    ]
    for action in records.actions:
        if action.done_on and action.done_on.year == year:
            is_late = was_late(action.done_on, action.due_on, meeting_days)
            yield "closed_late" if is_late else "closed_in_time", [action.cluster_id]
    cluster_ids = {cluster.key: cluster.id for cluster in records.clusters}
    for item in adopted:
        supporters = [cluster_ids.get(key) for key in item.endorsed_by]
        cited = [contributors[n] for n in item.evidence if n in contributors]
        yield "recommendations", supporters or cited


def _submitted_on(shared: SharedPractice, zone: ZoneInfo) -> date | None:
    """Return the day of submission.

    Without a timestamp, as in imported lists, the date of the author's consent to
    publish is used, since every submission requires it.
    """
    moment = shared.practice.submitted_at
    return moment.astimezone(zone).date() if moment else shared.given_on


def _years(shared: SharedPractice, zone: ZoneInfo) -> dict[str, int | None]:
    """Return the years of submission and acceptance."""
    practice = shared.practice
    day = _submitted_on(shared, zone)
    submitted = day.year if day else None
    moment = practice.accepted_at
    accepted = moment.astimezone(zone).year if moment else None
    if accepted is None and is_accepted(practice):
        accepted = submitted
    return {"submitted": submitted, "accepted": accepted}


def _contributor(practice: Practice) -> int | None:
    """Return the contributing cluster, or None for an anonymous practice."""
    if practice.is_anonymous:
        return None
    return practice.cluster_id


def _rows(
    records: ReportData, figures: Mapping[int | None, Figures]
) -> tuple[ClusterYear, ...]:
    """Return rows sorted by cluster name, omitting former clusters with no activity."""
    names = {cluster.id: cluster.name for cluster in records.clusters}
    ordered = sorted(records.clusters, key=lambda c: (c.name.casefold(), c.id))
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

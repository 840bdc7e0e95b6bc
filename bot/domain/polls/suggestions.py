"""Suggest meeting times and find the time zones where they are early or late."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from itertools import islice
from zoneinfo import ZoneInfo

from bot.domain.meetings.holidays import is_working_day
from bot.domain.polls.models import to_utc

WORK_BEGINS = time(9)
WORK_ENDS = time(17)
_HALF_HOUR = timedelta(minutes=30)
# The search horizon in days. It also ends the search when the holidays of many
# countries leave few working days.
_HORIZON_DAYS = 120
# Among equally good starts, alternate between early and late in the day, so that people
# who are never free in the morning get an option too.
_PARTS_OF_DAY = (1, 3)
_PARTS = 4


@dataclass(frozen=True, slots=True, kw_only=True)
class OutsideHours:
    """The time zones in which a meeting falls outside 9:00 to 17:00.

    ``early`` pairs each zone with the local start, and ``late`` with the local end.
    """

    early: tuple[tuple[str, datetime], ...] = ()
    late: tuple[tuple[str, datetime], ...] = ()


def outside_hours(
    starts_at: datetime, minutes: int, zones: Collection[str]
) -> OutsideHours:
    """Find the time zones in which a meeting starts before 9:00 or ends after 17:00.

    Each zone is listed once, under whichever is further outside working hours.
    """
    early = []
    late = []
    for zone in sorted(zones):
        begins, ends = _local_span(starts_at, minutes, zone)
        before, after = _minutes_outside(begins, ends)
        if before and before >= after:
            early.append((zone, begins))
        elif after:
            late.append((zone, ends))
    return OutsideHours(early=tuple(early), late=tuple(late))


def suggest_times(
    *,
    zone: str,
    minutes: int,
    zones: Mapping[str, int],
    countries: Collection[str],
    after: datetime,
    count: int,
) -> tuple[datetime, ...]:
    """Suggest local times in ``zone`` on the working days following ``after``.

    ``zones`` counts people by time zone. Each time is within everyone's working hours
    if possible, and otherwise minimises the person-minutes outside them. Each is on a
    different day.
    """
    first = after.astimezone(ZoneInfo(zone)).date() + timedelta(days=1)
    upcoming = (first + timedelta(days=number) for number in range(_HORIZON_DAYS))
    days = islice((day for day in upcoming if is_working_day(day, countries)), count)
    weights = dict(zones) or {zone: 1}
    starts = (
        _best_start(day, zone, minutes=minutes, zones=weights, part=number % 2)
        for number, day in enumerate(days)
    )
    return tuple(filter(None, starts))


def _best_start(
    day: date, zone: str, *, minutes: int, zones: Mapping[str, int], part: int
) -> datetime | None:
    """Return the best start in the earlier or later part of a day."""
    starts = (datetime.combine(day, time()) + _HALF_HOUR * n for n in range(48))
    costs = {}
    for local in starts:
        moment = to_utc(local, zone)
        if moment is None:
            continue
        costs[local] = 0
        for their_zone, people in zones.items():
            span = _local_span(moment, minutes, their_zone)
            costs[local] += people * sum(_minutes_outside(*span))
    if not costs:
        return None
    least = min(costs.values())
    best = [local for local, cost in costs.items() if cost == least]
    on_the_hour = [local for local in best if local.minute == 0] or best
    return on_the_hour[len(on_the_hour) * _PARTS_OF_DAY[part] // _PARTS]


def _local_span(
    starts_at: datetime, minutes: int, zone: str
) -> tuple[datetime, datetime]:
    """Return the local start and end in a time zone."""
    tz = ZoneInfo(zone)
    ends_at = starts_at + timedelta(minutes=minutes)
    begins = starts_at.astimezone(tz)
    ends = ends_at.astimezone(tz)
    return begins.replace(tzinfo=None), ends.replace(tzinfo=None)


def _minutes_outside(begins: datetime, ends: datetime) -> tuple[int, int]:
    """Return the minutes before and after working hours.

    Both are measured from the start date, so an end after midnight counts as late.
    """
    opens = datetime.combine(begins.date(), WORK_BEGINS)
    closes = datetime.combine(begins.date(), WORK_ENDS)
    return _minutes(opens - begins), _minutes(ends - closes)


def _minutes(length: timedelta) -> int:
    return max(0, int(length.total_seconds() // 60))

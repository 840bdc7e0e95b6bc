"""Converts between wall times and instants.

Zone names are from the IANA time zone database; obsolete names resolve to their
replacements.
"""

from bisect import bisect_left
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from enum import StrEnum
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from bot.domain.common.errors import InvalidInputError

# Renamed zones (from the database's "backward" file). Both directions are needed,
# because a system may know only the old name or only the new one.
_RENAMED = (
    ("Europe/Kyiv", "Europe/Kiev"),
    ("Europe/Kyiv", "Europe/Uzhgorod"),
    ("Europe/Kyiv", "Europe/Zaporozhye"),
    ("Asia/Kolkata", "Asia/Calcutta"),
    ("Asia/Yangon", "Asia/Rangoon"),
    ("Asia/Ho_Chi_Minh", "Asia/Saigon"),
    ("Asia/Kathmandu", "Asia/Katmandu"),
    ("Asia/Dhaka", "Asia/Dacca"),
    ("Asia/Ulaanbaatar", "Asia/Ulan_Bator"),
    ("Atlantic/Faroe", "Atlantic/Faeroe"),
    ("America/Nuuk", "America/Godthab"),
    ("America/Los_Angeles", "US/Pacific-New"),
    ("America/Argentina/Buenos_Aires", "America/Buenos_Aires"),
    ("Pacific/Kanton", "Pacific/Enderbury"),
    ("Pacific/Pohnpei", "Pacific/Ponape"),
    ("Pacific/Chuuk", "Pacific/Truk"),
)
_NO_PLACES = {"UTC", "GMT", "UCT", "Zulu", "Universal"}
_WEEK = timedelta(days=7)
# Longer than the gap between any two regions' clock changes.
_FOUR_WEEKS = timedelta(days=28)
_HOUR = 3600


class ClockShift(StrEnum):
    """How a daylight saving change affects a wall time."""

    NONE = "none"
    GAP = "gap"
    OVERLAP = "overlap"


@dataclass(frozen=True, slots=True, kw_only=True)
class ZonedTime:
    """A valid wall time and its instant.

    A time that is skipped by a clock change moves forward by the gap. For an ambiguous
    time, the first occurrence is used (``fold=0``, PEP 495).
    """

    starts_local: datetime
    starts_at: datetime
    zone: str
    shift: ClockShift = ClockShift.NONE


@dataclass(frozen=True, slots=True, kw_only=True)
class LocalTime:
    """The local time in a zone, and the number of people there."""

    zone: str
    local: datetime
    people: int


def zone_of(name: str) -> ZoneInfo:
    """Return a time zone by its current or former name.

    Raises:
        InvalidInputError: The zone is unknown.
    """
    for candidate in _names(name):
        try:
            return ZoneInfo(candidate)
        except ZoneInfoNotFoundError, ValueError, OSError:
            continue
    message = f"I don't recognise the time zone {name[:40]}. Please select another one."
    raise InvalidInputError({"zone": message})


def is_known(name: str) -> bool:
    """Return whether the zone exists."""
    try:
        zone_of(name)
    except InvalidInputError:
        return False
    return True


def place_of(name: str) -> str:
    """Return the place that a zone is named after, such as "Brussels"."""
    return name.rpartition("/")[2].replace("_", " ")


def zone_label(name: str) -> str:
    """Return a zone's everyday name, such as "Brussels time"."""
    place = place_of(name)
    return place if place in _NO_PLACES else f"{place} time"


def same_day(moment: datetime, one: str, other: str) -> bool:
    """Return whether an instant falls on the same date in two zones."""
    if not is_known(one) or not is_known(other):
        return False
    first, second = (moment.astimezone(zone_of(zone)) for zone in (one, other))
    return first.date() == second.date()


def resolve(wall: datetime, zone: str) -> ZonedTime:
    """Resolve a wall time, which may be skipped or ambiguous, to an instant.

    Raises:
        InvalidInputError: The zone is unknown.
    """
    tz = zone_of(zone)
    first = wall.replace(tzinfo=tz, fold=0)
    instant = first.astimezone(UTC)
    real = instant.astimezone(tz).replace(tzinfo=None, fold=0)
    shift = ClockShift.NONE
    if real != wall:
        shift = ClockShift.GAP
    elif first.utcoffset() != first.replace(fold=1).utcoffset():
        shift = ClockShift.OVERLAP
    return ZonedTime(starts_local=real, starts_at=instant, zone=zone, shift=shift)


def local_times(moment: datetime, people: Mapping[str, int]) -> tuple[LocalTime, ...]:
    """Return the local times of an instant, earliest first.

    ``people`` maps zones to head counts; unknown zones are skipped.
    """
    times = (
        LocalTime(
            zone=zone,
            local=moment.astimezone(zone_of(zone)).replace(tzinfo=None),
            people=count,
        )
        for zone, count in people.items()
        if is_known(zone)
    )
    return tuple(sorted(times, key=lambda entry: (entry.local, entry.zone)))


def clock_change_note(
    zone: str, starts_local: datetime, *, others: Collection[str] = ()
) -> str:
    """Return a note about recent clock changes, or an empty string.

    It covers a change in ``zone`` during the previous week, and any zone in ``others``
    where the meeting's local time differs from four weeks earlier because its clocks
    change on another day, or not at all.
    """
    if not is_known(zone):
        return ""
    own = _own_change(zone, starts_local)
    return " ".join((*own, *_other_changes(zone, starts_local, others=others)))


def first_second(
    predicate: Callable[[datetime], bool], low: datetime, high: datetime
) -> datetime:
    """Bisect for the first second in a period at which ``predicate`` holds."""
    seconds = range(int((high - low).total_seconds()))
    second = timedelta(seconds=1)
    return low + second * bisect_left(
        seconds, 1, key=lambda n: predicate(low + second * n)
    )


def _names(name: str) -> Iterable[str]:
    yield name
    for new, old in _RENAMED:
        if name == old:
            yield new
        elif name == new:
            yield old


def _own_change(zone: str, starts_local: datetime) -> Iterable[str]:
    now = resolve(starts_local, zone).starts_at
    before = resolve(starts_local - _WEEK, zone).starts_at
    old = _offset(before, zone)
    if change := _offset(now, zone) - old:
        direction = "forward" if change > timedelta() else "back"
        changed_at = first_second(
            lambda moment: _offset(moment, zone) != old, before, now
        )
        day = changed_at.astimezone(zone_of(zone))
        # No tense: a reminder may come before or after the change.
        yield (
            f"Clock change in {place_of(zone)}: {direction} "
            f"{_format_duration(change)} on {day:%A %-d %B}. The meeting is still at "
            f"{starts_local:%H:%M} local time."
        )


def _other_changes(
    zone: str, starts_local: datetime, *, others: Collection[str]
) -> Iterable[str]:
    now = resolve(starts_local, zone).starts_at
    before = resolve(starts_local - _FOUR_WEEKS, zone).starts_at
    for other in filter(is_known, sorted(set(others) - {zone})):
        local = now.astimezone(zone_of(other))
        change = (_offset(now, other) - _offset(now, zone)) - (
            _offset(before, other) - _offset(before, zone)
        )
        if change:
            direction = "later" if change > timedelta() else "earlier"
            yield (
                f"In {place_of(other)} it starts at {local:%H:%M}, "
                f"{_format_duration(change)} {direction} than four weeks before."
            )


def _offset(moment: datetime, zone: str) -> timedelta:
    return moment.astimezone(zone_of(zone)).utcoffset() or timedelta()


def _format_duration(change: timedelta) -> str:
    seconds = abs(int(change.total_seconds()))
    if seconds == _HOUR:
        return "one hour"
    hours, rest = divmod(seconds, _HOUR)
    return f"{hours} hours" if not rest else f"{seconds // 60} minutes"

"""The results of parsing a date, and calendar arithmetic."""

from calendar import month_name, monthrange
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

from dateutil.relativedelta import relativedelta

from bot.domain.dates import words

DAY, WEEK = timedelta(days=1), timedelta(days=7)
_HALF_A_YEAR = timedelta(days=183)
_FRIDAY, _SATURDAY = 4, 5
_LEAP_DAY = (2, 29)
_MONTHS = {words.MONTH: 1, words.QUARTER: 3, words.YEAR: 12}
_DAYS = {words.DAY: 1, words.WEEK: 7, words.FORTNIGHT: 14}


@dataclass(frozen=True, slots=True, kw_only=True)
class _Said:
    """The parsed words; ``has_hour`` says they include a time, which is lost."""

    words: str = ""
    has_hour: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Understood(_Said):
    """Exactly one day."""

    day: date


@dataclass(frozen=True, slots=True, kw_only=True)
class Ambiguous(_Said):
    """Words that may mean any of these days, or none; the user has to choose.

    The days are sorted and none is in the past. For a range they are its two ends.
    """

    days: tuple[date, ...]
    is_range: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Past(_Said):
    """A day in the past; ``instead`` is the same date next year, if plausible."""

    day: date
    instead: date | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Impossible(_Said):
    """Words that give no valid day; ``why`` completes a sentence that quotes them."""

    why: str


@dataclass(frozen=True, slots=True)
class Span:
    """A week, month, quarter or year, from its first day to its last relevant one."""

    first: date
    last: date


Reading = Understood | Ambiguous | Past | Impossible
Meant = date | Span | Ambiguous | Past | Impossible
_SAID = "{:%A %-d %B %Y}"
UNCLEAR = Impossible(why="doesn't give a specific day")


@dataclass(frozen=True, slots=True, kw_only=True)
class Now:
    """The user's current day, and the day of the next meeting if there is one."""

    day: date
    next_meeting: date | None = None


def today_in(now: datetime, zone: str) -> date:
    """Return the current day in a time zone."""
    return now.astimezone(ZoneInfo(zone)).date()


def in_words(reading: Reading) -> str:
    """Explain to the user how their words were read."""
    match reading:
        case Ambiguous(days=days):
            means = f"could mean {' or '.join(map(_SAID.format, days))}"
        case Past(day=day):
            means = f"is in the past: {_SAID.format(day)}"
        case Impossible(why=why):
            means = why
        case _:
            means = f"is {_SAID.format(reading.day)}"
    return f"“{reading.words}” {means}."


def day_of(year: int, month: int, day: int) -> date | Impossible:
    """Return the date, or why it doesn't exist."""
    if not (year and 1 <= month < len(month_name)):
        return Impossible(why=f"isn't a valid date: there's no month {month}")
    last = monthrange(year, month)[1]
    if not 1 <= day <= last:
        return Impossible(
            why=f"isn't a valid date: {month_name[month]} {year} has {last} days"
        )
    return date(year, month, day)


def coming(today: date, month: int, day: int) -> Meant:
    """Return the next occurrence of a day and month; a recent one counts as past."""
    if (month, day) == _LEAP_DAY:
        return _leap_day(today)
    this = day_of(today.year, month, day)
    if isinstance(this, Impossible):
        return day_of(today.year + (month < today.month), month, day)
    if this >= today:
        return this
    then = date(today.year + 1, month, day)
    return then if today - this > _HALF_A_YEAR else Past(day=this, instead=then)


def _leap_day(today: date) -> Meant:
    """Return 29 February; in a common year it may be a mistake for the 28th."""
    year = today.year if today <= date(today.year, 3, 1) else today.year + 1
    this = day_of(year, *_LEAP_DAY)
    if isinstance(this, date):
        return this if this >= today else Past(day=this)
    leap = next(y for y in range(year, year + 9) if monthrange(y, 2)[1] == _LEAP_DAY[1])
    return Ambiguous(days=(date(year, 2, 28), date(leap, *_LEAP_DAY)))


def moved(day: date, count: int, unit: int) -> date:
    """Add a number of days, weeks or months, which may be negative."""
    if unit in _MONTHS:
        return day + relativedelta(months=count * _MONTHS[unit])
    if unit in _DAYS:
        return day + DAY * count * _DAYS[unit]
    step = DAY if count > 0 else -DAY
    for _ in range(abs(count)):  # working days
        day += step
        while day.weekday() >= _SATURDAY:
            day += step
    return day


def from_day(day: date, wanted: int) -> date:
    """Return the first such weekday on or after a day."""
    return day + DAY * ((wanted - day.weekday()) % 7)


def week_of(day: date) -> Span:
    """Return the working days of a day's week."""
    monday = day - DAY * day.weekday()
    return Span(monday, monday + DAY * _FRIDAY)


def months(first: date, length: int) -> Span:
    """Return a span of whole months."""
    return Span(first, first + relativedelta(months=length) - DAY)


def unit_of(today: date, unit: int, ahead: int) -> Span | None:
    """Return this or the next week, month, quarter or year."""
    if unit == words.WEEK:
        return week_of(today + WEEK * ahead)
    if unit not in _MONTHS:
        return None
    length = _MONTHS[unit]
    first = today.replace(day=1, month=(today.month - 1) // length * length + 1)
    return months(first + relativedelta(months=length * ahead), length)


def part_of(span: Span, part: int, today: date) -> Meant:
    """Return the beginning, the middle or the end of a span."""
    day = span.first if part == words.START else span.last
    if part == words.MIDDLE:
        length = (span.last - span.first).days + 1
        day = span.first + DAY * (14 if length in range(28, 32) else length // 2)
    return ended(span, today) if day < today else day


def ended(span: Span, today: date) -> Ambiguous | Past:
    """Return a finished span as past; at a weekend, offer Sunday or next Friday."""
    sunday = span.first + DAY * 6
    if (span.last - span.first).days == _FRIDAY and span.last < today <= sunday:
        return Ambiguous(days=(sunday, span.last + WEEK))
    return Past(day=span.last if span.last < today else span.first)


def nth_weekday(span: Span, nth: int, wanted: int) -> Meant:
    """Return the first, second … or last (-1) such weekday of a span."""
    if nth < 0:
        return from_day(span.last - DAY * 6, wanted)
    day = from_day(span.first, wanted) + WEEK * (nth - 1)
    return (
        day
        if day <= span.last
        else Impossible(why="isn't a valid date: that period has no such day")
    )


def nth_unit(span: Span, nth: int, unit: int) -> Meant | None:
    """Return the first, second … or last (-1) day or week of a span."""
    start = span.last + DAY if nth < 0 else span.first - DAY
    if unit in {words.DAY, words.WORKDAY}:
        return moved(start, nth, unit)
    if unit != words.WEEK:
        return None
    week = week_of(start + WEEK * nth)
    if week.first >= span.first and week.last <= span.last:
        return week
    return Ambiguous(days=(week.last, week.last + (-WEEK if nth < 0 else WEEK)))


def any_of(found: Iterable[Meant | None], *, is_range: bool = False) -> Meant | None:
    """Combine readings into alternatives; if none has a day, return the first."""
    every = [each for each in found if each]
    days = [day for each in every for day in _days(each)]
    if not days:
        return every[0] if every else None
    return Ambiguous(days=tuple(days), is_range=is_range)


def _days(meant: Meant) -> tuple[date, ...]:
    if isinstance(meant, Past):
        return (meant.instead or meant.day,)
    if isinstance(meant, Ambiguous):
        return meant.days
    if isinstance(meant, Span):
        return (meant.last,)
    return (meant,) if isinstance(meant, date) else ()

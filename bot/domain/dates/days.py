"""What words can mean, and the days, weeks and months of the calendar that they are."""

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
    """``has_hour``: the words name an hour, which is not kept."""

    words: str = ""
    has_hour: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Understood(_Said):
    """One day and no other."""

    day: date


@dataclass(frozen=True, slots=True, kw_only=True)
class Ambiguous(_Said):
    """Words that may mean any of these days, or perhaps none: whoever wrote them says.

    The days are in order, and none is over; of a range they are both ends.
    """

    days: tuple[date, ...]
    is_range: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Past(_Said):
    """A day that is over; ``instead`` is the same one a year later, where it fits."""

    day: date
    instead: date | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Impossible(_Said):
    """Words that give no day; ``why`` ends a sentence that begins with them."""

    why: str


@dataclass(frozen=True, slots=True)
class Span:
    """A week, month, quarter or year: from its first day to the last that counts."""

    first: date
    last: date


Reading = Understood | Ambiguous | Past | Impossible
Meant = date | Span | Ambiguous | Past | Impossible
_SAID = "{:%A %-d %B %Y}"
UNCLEAR = Impossible(why="does not say until which day")


@dataclass(frozen=True, slots=True, kw_only=True)
class Now:
    """The writer's own day, and the day of the next meeting where there is one."""

    day: date
    next_meeting: date | None = None


def today_in(now: datetime, zone: str) -> date:
    """Return the day that people in a zone have at this moment."""
    return now.astimezone(ZoneInfo(zone)).date()


def in_words(reading: Reading) -> str:
    """Say what words can mean, for whoever wrote them."""
    match reading:
        case Ambiguous(days=days):
            means = f"can be {' or '.join(map(_SAID.format, days))}"
        case Past(day=day):
            means = f"is over: that was {_SAID.format(day)}"
        case Impossible(why=why):
            means = why
        case _:
            means = f"is {_SAID.format(reading.day)}"
    return f"“{reading.words}” {means}."


def day_of(year: int, month: int, day: int) -> date | Impossible:
    """Return a day, if the calendar has it."""
    if not (year and 1 <= month < len(month_name)):
        return Impossible(why=f"is no date: there is no month {month}")
    last = monthrange(year, month)[1]
    if not 1 <= day <= last:
        return Impossible(why=f"is no date: {month_name[month]} {year} has {last} days")
    return date(year, month, day)


def coming(today: date, month: int, day: int) -> Meant:
    """Return a day of the year when it comes next; just over is asked about."""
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
    """Return 29 February; in a year without one it may be a slip for the 28th."""
    year = today.year if today <= date(today.year, 3, 1) else today.year + 1
    this = day_of(year, *_LEAP_DAY)
    if isinstance(this, date):
        return this if this >= today else Past(day=this)
    leap = next(y for y in range(year, year + 9) if monthrange(y, 2)[1] == _LEAP_DAY[1])
    return Ambiguous(days=(date(year, 2, 28), date(leap, *_LEAP_DAY)))


def moved(day: date, count: int, unit: int) -> date:
    """Return the day so many days, weeks or months later, or earlier below zero."""
    if unit in _MONTHS:
        return day + relativedelta(months=count * _MONTHS[unit])
    if unit in _DAYS:
        return day + DAY * count * _DAYS[unit]
    step = DAY if count > 0 else -DAY
    for _ in range(abs(count)):  # of working days there are five in a week
        day += step
        while day.weekday() >= _SATURDAY:
            day += step
    return day


def from_day(day: date, wanted: int) -> date:
    """Return the first such weekday from a day on, that day included."""
    return day + DAY * ((wanted - day.weekday()) % 7)


def week_of(day: date) -> Span:
    """Return the working days of a day's week."""
    monday = day - DAY * day.weekday()
    return Span(monday, monday + DAY * _FRIDAY)


def months(first: date, length: int) -> Span:
    """Return so many whole months."""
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
    """Return what is over; of a week at its end its Sunday or the next Friday."""
    sunday = span.first + DAY * 6
    if (span.last - span.first).days == _FRIDAY and span.last < today <= sunday:
        return Ambiguous(days=(sunday, span.last + WEEK))
    return Past(day=span.last if span.last < today else span.first)


def nth_weekday(span: Span, nth: int, wanted: int) -> Meant:
    """Return the first, second … or last (-1) such weekday of a span."""
    if nth < 0:
        return from_day(span.last - DAY * 6, wanted)
    day = from_day(span.first, wanted) + WEEK * (nth - 1)
    return day if day <= span.last else Impossible(why="is no date: it has fewer")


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
    """Return the days of which one is meant; with no day, why there is none."""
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

"""The rule of a series of meetings, in the wall time of one zone."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta
from enum import StrEnum
from itertools import count, islice, takewhile
from typing import Annotated

from dateutil.relativedelta import relativedelta, weekday

from bot.domain import public_holidays
from bot.domain.meetings.reminders import LADDER
from bot.domain.public_holidays import Holiday
from bot.domain.records import (
    SLUG,
    Address,
    Asks,
    Choice,
    Clock,
    Count,
    Counts,
    Day,
    Line,
    Lines,
    Named,
    Worded,
    Zone,
)
from bot.domain.zones import Moment, resolve

# A rule that never comes to a meeting (a holiday each time) is looked at this far.
_HORIZON = relativedelta(years=30)
_DAYS_OF_WEEK = 7
# So many meetings of a series exist beforehand, unless the chair says otherwise.
USUAL_AHEAD = 3
# Minutes before a meeting: the first reminder is four weeks earlier at most.
_LONGEST = 28 * 24 * 60


class Cadence(StrEnum):
    """How a series repeats."""

    WEEKDAY_OF_MONTH = "weekday_of_month"
    DAY_OF_MONTH = "day_of_month"
    WEEKS = "weeks"


class OnHoliday(Worded):
    """What happens to a meeting that falls on a public holiday."""

    SKIP = "skip", "Leave that meeting out"
    NEXT_WORKING_DAY = "next_working_day", "Meet on the next working day"
    ASK = "ask", "Ask me each time"


class Fate(StrEnum):
    """What becomes of one turn of a rule."""

    MEETS = "meets"
    MEETS_LATER = "meets_later"
    ASKS = "asks"
    HOLIDAY = "holiday"
    SKIPPED_MONTH = "skipped_month"
    NO_SUCH_DAY = "no_such_day"


@dataclass(frozen=True, slots=True, kw_only=True)
class Series:
    """A rule for meetings.

    Every ``every`` months or weeks: on the ``nth`` (1 to 5, -1 is the last)
    ``weekday`` (Monday is 0), on ``month_day`` (1 to 31), or on ``weekday`` of the
    week. ``starts_on`` and ``ends_on`` belong to it; ``local_time`` is wall time in
    the IANA ``zone``. ``skip_months`` are 1 to 12, ``holiday_countries`` ISO 3166-1
    alpha-2; ``regions`` are the NUTS codes of the group's clusters, whose holidays
    count in those countries. ``ahead`` meetings exist beforehand. ``reminder_minutes``
    are lengths of time before the start; None is the usual ladder.
    """

    id: int = 0
    title: Annotated[str, Line(150, blank=True)]
    cadence: Annotated[Cadence, Choice(Cadence), Asks("repeats", first=True)]
    every: Annotated[int, Count(1, 52), Asks()] = 1
    weekday: Annotated[int | None, Count(0, 6)] = None
    nth: Annotated[int | None, Count(1, 5, also=-1)] = None
    month_day: Annotated[int | None, Count(1, 31)] = None
    starts_on: Annotated[date, Day()]
    ends_on: Annotated[date | None, Day(), Asks(says="until {}")] = None
    local_time: Annotated[time, Clock()]
    zone: Annotated[str, Zone(), Named("tz")]
    duration_minutes: Annotated[int, Count(1, 24 * 60), Named("duration_min")]
    mode: Annotated[str, SLUG] = "online"
    join_url: Annotated[str, Address()] = ""
    place: Annotated[str, Line(200)] = ""
    skip_months: Annotated[
        tuple[int, ...], Counts(1, 12), Asks(again=True, says="not in {}")
    ] = ()
    holiday_countries: Annotated[
        tuple[str, ...], Lines(), Asks(again=True, says="public holidays of {}")
    ] = ()
    on_holiday: Annotated[OnHoliday, Choice(OnHoliday), Asks(again=True)] = (
        OnHoliday.SKIP
    )
    ahead: Annotated[int, Count(1, 12)] = USUAL_AHEAD
    reminder_minutes: Annotated[
        tuple[int, ...] | None, Counts(0, _LONGEST), Asks("reminders", again=True)
    ] = None
    replaces_id: int | None = None
    regions: tuple[str, ...] = ()
    version: int = 1

    @property
    def holiday_places(self) -> tuple[str, ...]:
        """Whose public holidays count."""
        return public_holidays.places(self.holiday_countries, self.regions)

    @property
    def ladder(self) -> tuple[int, ...]:
        """How many minutes before a meeting the channel is reminded."""
        return LADDER if self.reminder_minutes is None else self.reminder_minutes


@dataclass(frozen=True, slots=True, kw_only=True)
class Turn:
    """One turn of a rule: a meeting, or why there is none.

    ``occurs_on`` is the day of the rule, which names the turn also where the meeting
    is on a later one; where a month has no such day, it is the month's first.
    ``moment`` is None when nobody meets; ``wall`` is the time that the rule says, which
    may not exist on that day.
    """

    occurs_on: date
    fate: Fate
    moment: Moment | None = None
    wall: datetime | None = None
    holidays: tuple[Holiday, ...] = ()


def turns(series: Series, *, since: date | None = None) -> Iterator[Turn]:
    """Return the turns of the rule from a day on, in order, with those left out.

    A month without the day (31st, 29 February, a fifth Friday) has no meeting. One
    that a holiday moves to the next working day is left out when that day would be
    in a skipped month or reach the next turn: meetings never change their order.

    Raises:
        InvalidInputError: nobody knows the zone of the series any more.
    """
    since = since or date.min
    until = min(max(series.starts_on, since) + _HORIZON, series.ends_on or date.max)
    for day, exists in _days(series, until):
        if day >= since:
            yield _turn(series, day, exists=exists)


def meetings(series: Series, *, after: datetime) -> Iterator[Turn]:
    """Return the turns that lead to a meeting that begins after an instant.

    Raises:
        InvalidInputError: nobody knows the zone of the series any more.
    """
    # A meeting may be some days later than its turn, after holidays.
    since = after.date() - timedelta(days=31)
    for turn in turns(series, since=since):
        if turn.moment is not None and turn.moment.starts_at > after:
            yield turn


def preview(series: Series, *, after: datetime, count: int = 6) -> tuple[Turn, ...]:
    """Return the next meetings, with the turns between them that are left out.

    Raises:
        InvalidInputError: nobody knows the zone of the series any more.
    """
    chosen = tuple(islice(meetings(series, after=after), count))
    if not chosen:
        return ()
    between = turns(replace(series, ends_on=chosen[-1].occurs_on), since=after.date())
    left_out = [turn for turn in between if turn.moment is None]
    return tuple(sorted((*chosen, *left_out), key=lambda turn: turn.occurs_on))


def on_day(series: Series, day: date, *, is_last: bool = False) -> Series:
    """Return the rule that begins on a day, and means what the day stands for.

    13 April 2021 stands for the second Tuesday, or the 13th, or Tuesdays.
    """
    nth = -1 if is_last else (day.day - 1) // _DAYS_OF_WEEK + 1
    by_day = series.cadence is Cadence.DAY_OF_MONTH
    return replace(
        series,
        starts_on=day,
        weekday=None if by_day else day.weekday(),
        nth=nth if series.cadence is Cadence.WEEKDAY_OF_MONTH else None,
        month_day=day.day if by_day else None,
    )


def from_the_first(series: Series, *, before: int, after: datetime) -> Series:
    """Return the rule so many meetings earlier, in step with the day that was typed.

    The typed day is that of a later meeting; the ``before`` meetings that come sooner
    follow the rule too. Nothing begins before ``after``.
    """
    found, typed = series, series.starts_on
    for steps in count(1):
        coming = meetings(found, after=after)
        sooner = [*takewhile(lambda turn: turn.occurs_on < typed, coming)]
        earlier, exists = _step(series, typed, -steps * series.every)
        if len(sooner) >= before or earlier < after.date():
            break
        if exists:
            found = replace(series, starts_on=earlier)
    return found


def _turn(series: Series, day: date, *, exists: bool) -> Turn:
    if not exists:
        return Turn(occurs_on=day, fate=Fate.NO_SUCH_DAY)
    if day.month in series.skip_months:
        return Turn(occurs_on=day, fate=Fate.SKIPPED_MONTH)
    found = public_holidays.on(day, series.holiday_places)
    on, fate = day, Fate.ASKS if found else Fate.MEETS
    if found and series.on_holiday is not OnHoliday.ASK:
        on = public_holidays.next_working_day(day, series.holiday_places)
        fate = Fate.MEETS_LATER
        reached = sum(exists for _, exists in _days(replace(series, starts_on=day), on))
        fits = reached == 1 and on.month not in series.skip_months
        if series.on_holiday is OnHoliday.SKIP or not fits:
            return Turn(occurs_on=day, fate=Fate.HOLIDAY, holidays=found)
    wall = datetime.combine(on, series.local_time)
    moment = resolve(wall, series.zone)
    return Turn(occurs_on=day, fate=fate, moment=moment, wall=wall, holidays=found)


def _days(series: Series, until: date) -> Iterator[tuple[date, bool]]:
    """Return the days of the rule: the first, then every so many weeks or months."""
    start = series.starts_on
    near = (_step(series, start, steps) for steps in count())
    first = next(day for day, exists in near if exists and day >= start)
    days = (_step(series, first, steps) for steps in count(0, series.every))
    return takewhile(lambda each: each[0] <= until, days)


def _step(series: Series, start: date, steps: int) -> tuple[date, bool]:
    """Return the day of the rule so many weeks or months on, and whether it exists.

    Of a month that has none it is the first.
    """
    name, nth = weekday(series.weekday or 0), series.nth or 1
    if series.cadence is Cadence.WEEKS:
        return start + relativedelta(weeks=steps, weekday=name), True
    month = start + relativedelta(months=steps, day=1)
    if series.cadence is Cadence.DAY_OF_MONTH:
        day = month + timedelta(days=(series.month_day or 1) - 1)
    else:
        day = month + relativedelta(day=31 if nth < 0 else 1, weekday=name(nth))
    return (day, True) if day.month == month.month else (month, False)

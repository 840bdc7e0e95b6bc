"""Recurrence rules for meeting series, evaluated in one time zone's local time."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from enum import StrEnum
from itertools import count, islice, takewhile

from dateutil.relativedelta import relativedelta, weekday

from bot.domain.common.places.zones import ZonedTime, resolve
from bot.domain.meetings import holidays as holiday_rules
from bot.domain.meetings.holidays import Holiday
from bot.domain.meetings.recurrence import Cadence, OnHoliday, Series

# How far to search when a rule never yields a meeting (always a holiday, say).
_HORIZON = relativedelta(years=30)
_DAYS_OF_WEEK = 7


class OccurrenceOutcome(StrEnum):
    """The outcome of one occurrence of a rule."""

    MEETS = "meets"
    MEETS_LATER = "meets_later"
    ASKS = "asks"
    HOLIDAY = "holiday"
    SKIPPED_MONTH = "skipped_month"
    NO_SUCH_DAY = "no_such_day"


@dataclass(frozen=True, slots=True, kw_only=True)
class Occurrence:
    """One occurrence of a rule: a meeting, or the reason there is none.

    ``occurs_on`` is the rule's date and identifies the occurrence even if the meeting
    is moved; in a month without that date it is the 1st. ``moment`` is None if there is
    no meeting. ``wall`` is the rule's local time, which may not exist on that day.
    """

    occurs_on: date
    outcome: OccurrenceOutcome
    moment: ZonedTime | None = None
    wall: datetime | None = None
    holidays: tuple[Holiday, ...] = ()


def occurrences(series: Series, *, since: date | None = None) -> Iterator[Occurrence]:
    """Yield the occurrences from a date onwards, in order, including skipped ones.

    A month without the date (the 31st, 29 February, a fifth Friday) has no meeting. A
    meeting postponed by a holiday is skipped if it would fall in a skipped month or
    reach the next occurrence, so meetings never change order.

    Raises:
        InvalidInputError: The series' time zone is no longer known.
    """
    since = since or date.min
    until = min(max(series.starts_on, since) + _HORIZON, series.ends_on or date.max)
    for day, exists in _days(series, until):
        if day >= since:
            yield _occurrence(series, day, exists=exists)


def meetings(series: Series, *, after: datetime) -> Iterator[Occurrence]:
    """Yield the occurrences whose meeting starts after an instant.

    Raises:
        InvalidInputError: The series' time zone is no longer known.
    """
    # Holidays can postpone a meeting by several days.
    since = after.date() - timedelta(days=31)
    for occurrence in occurrences(series, since=since):
        if occurrence.moment is not None and occurrence.moment.starts_at > after:
            yield occurrence


def preview(
    series: Series, *, after: datetime, count: int = 6
) -> tuple[Occurrence, ...]:
    """Return the next meetings and the skipped occurrences between them.

    Raises:
        InvalidInputError: The series' time zone is no longer known.
    """
    upcoming = tuple(islice(meetings(series, after=after), count))
    if not upcoming:
        return ()
    between = occurrences(
        replace(series, ends_on=upcoming[-1].occurs_on), since=after.date()
    )
    skipped = [occurrence for occurrence in between if occurrence.moment is None]
    return tuple(
        sorted((*upcoming, *skipped), key=lambda occurrence: occurrence.occurs_on)
    )


def starting_on(series: Series, day: date, *, is_last: bool = False) -> Series:
    """Start the series on a date and derive its rule from that date.

    Depending on the cadence, 13 April 2021 means second Tuesdays, the 13th or Tuesdays.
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


def start_earlier(series: Series, *, before: int, after: datetime) -> Series:
    """Start the series ``before`` meetings earlier, in step with the entered date.

    The entered date is that of a later meeting, and the earlier meetings follow the
    same rule. None starts before ``after``.
    """
    shifted = series
    entered = series.starts_on
    for steps in count(1):
        upcoming = meetings(shifted, after=after)
        sooner = [
            *takewhile(lambda occurrence: occurrence.occurs_on < entered, upcoming)
        ]
        earlier, exists = _step(series, entered, -steps * series.every)
        if len(sooner) >= before or earlier < after.date():
            break
        if exists:
            shifted = replace(series, starts_on=earlier)
    return shifted


def _occurrence(series: Series, day: date, *, exists: bool) -> Occurrence:
    if not exists:
        return Occurrence(occurs_on=day, outcome=OccurrenceOutcome.NO_SUCH_DAY)
    if day.month in series.skip_months:
        return Occurrence(occurs_on=day, outcome=OccurrenceOutcome.SKIPPED_MONTH)
    holidays = holiday_rules.on(day, series.holiday_places)
    on = day
    outcome = OccurrenceOutcome.ASKS if holidays else OccurrenceOutcome.MEETS
    if holidays and series.on_holiday is not OnHoliday.ASK:
        on = holiday_rules.next_working_day(day, series.holiday_places)
        outcome = OccurrenceOutcome.MEETS_LATER
        reached = sum(exists for _, exists in _days(replace(series, starts_on=day), on))
        fits = reached == 1 and on.month not in series.skip_months
        if series.on_holiday is OnHoliday.SKIP or not fits:
            return Occurrence(
                occurs_on=day, outcome=OccurrenceOutcome.HOLIDAY, holidays=holidays
            )
    wall = datetime.combine(on, series.local_time)
    moment = resolve(wall, series.zone)
    return Occurrence(
        occurs_on=day, outcome=outcome, moment=moment, wall=wall, holidays=holidays
    )


def _days(series: Series, until: date) -> Iterator[tuple[date, bool]]:
    """Yield the rule's dates up to ``until``, each with whether it exists."""
    start = series.starts_on
    for steps in count():
        first, exists = _step(series, start, steps)
        if exists and first >= start:
            break
    days = (_step(series, first, steps) for steps in count(0, series.every))
    return takewhile(lambda pair: pair[0] <= until, days)


def _step(series: Series, start: date, steps: int) -> tuple[date, bool]:
    """Return the rule's date ``steps`` weeks or months on, and whether it exists.

    For a month without that date, return the 1st.
    """
    name = weekday(series.weekday or 0)
    nth = series.nth or 1
    if series.cadence is Cadence.WEEKS:
        return start + relativedelta(weeks=steps, weekday=name), True
    month = start + relativedelta(months=steps, day=1)
    if series.cadence is Cadence.DAY_OF_MONTH:
        day = month + timedelta(days=(series.month_day or 1) - 1)
    else:
        day = month + relativedelta(day=31 if nth < 0 else 1, weekday=name(nth))
    return (day, True) if day.month == month.month else (month, False)

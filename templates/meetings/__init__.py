"""Words about meetings and their rules."""

from collections.abc import Iterable
from datetime import date, datetime

from bot.domain.countries import COUNTRIES
from bot.domain.meetings import Meeting, MeetingStatus
from bot.domain.meetings.recurrence import Cadence, OnHoliday, Series
from bot.domain.meetings.schedules import Mode
from bot.domain.public_holidays import Holiday
from bot.domain.zones import in_words, same_day
from templates.documents.words import MONTHS, count, long_date
from templates.text import cut, link, mrkdwn
from templates.times import WEEKDAYS, reader_time

_TITLE = 600
_HOLIDAYS = 400
_HOUR = 60
_NTH = {1: "first", 2: "second", 3: "third", 4: "fourth", 5: "fifth", -1: "last"}


def named(meeting: Meeting) -> str:
    """Return a meeting with its title."""
    return f"*{meeting.ref}: {cut(mrkdwn(meeting.title), _TITLE)}*"


def when(meeting: Meeting, *, reader: str | None = None, both: str = "{0}\n{1}") -> str:
    """Return a time as its reader's clock shows it.

    ``reader`` is the zone of the one person who reads it, where that is known. Where it
    is another day for the others, ``both`` says how their time stands beside it.
    """
    own = reader_time(meeting.starts_at)
    is_enough = reader is None or same_day(meeting.starts_at, reader, meeting.zone)
    return own if is_enough else both.format(own, there(meeting))


def state(meeting: Meeting) -> str:
    """Return where a meeting stands, in a word or two."""
    is_running = meeting.status is MeetingStatus.IN_PROGRESS
    return "Running now" if is_running else meeting.status.capitalize()


def there(meeting: Meeting) -> str:
    """Return day and time on the clocks of the meeting's zone, in words."""
    return wall(meeting.starts_local, meeting.zone)


def wall(local: datetime, zone: str) -> str:
    """Return a wall time in words: Tuesday 14 December 2021, 14:00 Brussels time."""
    return mrkdwn(f"{day(local.date())}, {local:%H:%M} {in_words(zone)}")


def day(of: date) -> str:
    """Return a day with the name of its weekday."""
    return f"{WEEKDAYS[of.weekday()]} {long_date(of)}"


def length(minutes: int) -> str:
    """Return a length of time: 1 h 30 min."""
    hours, rest = divmod(minutes, _HOUR)
    said = [f"{hours} h" if hours else "", f"{rest} min" if rest else ""]
    return " ".join(each for each in said if each)


def where(meeting: Meeting) -> str:
    """Return how long a meeting is, how people come together, and where."""
    parts = [length(meeting.duration_minutes), Mode.said(meeting.mode)]
    said = " · ".join(mrkdwn(part) for part in parts)
    if meeting.place:
        said += f" · {mrkdwn(meeting.place)}"
    if address := link(meeting.join_url):
        said += f" · <{address}|Join>"
    return said


def before(minutes: int) -> str:
    """Return how long before a meeting something is: 5 days, 15 minutes."""
    for unit, size in (("day", _HOUR * 24), ("hour", _HOUR)):
        if minutes % size == 0:
            return count(minutes // size, unit)
    return count(minutes, "minute")


def rule(series: Series) -> str:
    """Return a rule in words: every second Tuesday of the month at 14:00 Brussels time.

    Months that are left out, the last day and holidays are said too.
    """
    said = f"{_cadence(series)} at {series.local_time:%H:%M} {in_words(series.zone)}"
    if series.skip_months:
        months = ", ".join(MONTHS[month - 1] for month in series.skip_months)
        said += f", not in {months}"
    if series.ends_on is not None:
        said += f", until {long_date(series.ends_on)}"
    return mrkdwn(said)


def remarks(series: Series) -> list[str]:
    """Return what a rule does in months without its day, and on holidays."""
    said = []
    if series.cadence is Cadence.DAY_OF_MONTH and (series.month_day or 0) > 28:  # noqa: PLR2004 - every month has 28 days
        said.append(f"A month without a {_month_day(series)} has no meeting.")
    if series.nth == 5:  # noqa: PLR2004 - the fifth of its weekday
        name = WEEKDAYS[series.weekday or 0]
        said.append(f"A month without a fifth {name} has no meeting.")
    if series.holiday_countries:
        names = ", ".join(COUNTRIES.get(c, c) for c in series.holiday_countries)
        does = {
            OnHoliday.SKIP: "that meeting is left out",
            OnHoliday.NEXT_WORKING_DAY: "it is on the next day that is no weekend "
            "and no holiday in any of them",
            OnHoliday.ASK: "I ask the chair what to do",
        }[series.on_holiday]
        said.append(mrkdwn(f"On a public holiday in {names}, {does}."))
    return said


def holidays(found: Iterable[Holiday]) -> str:
    """Return holidays in words: Labour Day in Belgium and Estonia."""
    by_name: dict[str, list[str]] = {}
    for each in found:
        by_name.setdefault(each.name, []).append(each.where)
    said = [f"{name} ({', '.join(where)})" for name, where in by_name.items()]
    return cut(mrkdwn("; ".join(said)), _HOLIDAYS)


def _cadence(series: Series) -> str:
    name = WEEKDAYS[series.weekday or 0]
    if series.cadence is Cadence.WEEKS:
        weeks = "every" if series.every == 1 else f"every {series.every} weeks, on"
        return f"{weeks} {name}"
    month = "every month" if series.every == 1 else f"every {series.every} months"
    if series.cadence is Cadence.DAY_OF_MONTH:
        return f"on the {_month_day(series)} of {month}"
    return f"on the {_NTH[series.nth or 1]} {name} of {month}"


def _month_day(series: Series) -> str:
    """Return 1st, 2nd, 3rd, 4th ..."""
    number = series.month_day or 1
    endings = {1: "st", 2: "nd", 3: "rd", 21: "st", 22: "nd", 23: "rd", 31: "st"}
    return f"{number}{endings.get(number, 'th')}"

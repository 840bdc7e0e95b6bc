"""Shared wording for meetings and their recurrence."""

from collections.abc import Iterable
from datetime import date, datetime

from bot.domain.common.places.countries import COUNTRIES
from bot.domain.common.places.zones import same_day, zone_label
from bot.domain.meetings import Meeting, MeetingStatus
from bot.domain.meetings.holidays import Holiday
from bot.domain.meetings.models import MeetingFormat
from bot.domain.meetings.recurrence import Cadence, OnHoliday, Series
from templates.common.text import mrkdwn, safe_url, truncate
from templates.common.words import MONTHS, WEEKDAYS, count, long_date, reader_time
from templates.common.words import series as join_words

_TITLE = 600
_HOLIDAYS = 400
_HOUR = 60
_NTH = {1: "first", 2: "second", 3: "third", 4: "fourth", 5: "fifth", -1: "last"}


def bold_title(meeting: Meeting) -> str:
    """Return the meeting's reference and title in bold."""
    return f"*{meeting.ref}: {truncate(mrkdwn(meeting.title), _TITLE)}*"


def when(meeting: Meeting, *, reader: str | None = None, both: str = "{0}\n{1}") -> str:
    """Return the start time, which Slack shows in the reader's time zone.

    ``reader`` is the time zone of the only reader, if known. If the date differs in the
    meeting's own zone, both times are combined with the format ``both``.
    """
    own = reader_time(meeting.starts_at)
    is_enough = reader is None or same_day(meeting.starts_at, reader, meeting.zone)
    return own if is_enough else both.format(own, local_start(meeting))


def state(meeting: Meeting) -> str:
    """Return the meeting's status label."""
    is_running = meeting.status is MeetingStatus.IN_PROGRESS
    return "In progress" if is_running else meeting.status.capitalize()


def local_start(meeting: Meeting) -> str:
    """Return the start date and time in the meeting's own time zone."""
    return local_time(meeting.starts_local, meeting.zone)


def local_time(local: datetime, zone: str) -> str:
    """Format a local time: Tuesday 14 December 2021, 14:00 Brussels time."""
    return mrkdwn(f"{day(local.date())}, {local:%H:%M} {zone_label(zone)}")


def day(value: date) -> str:
    """Format a date with its weekday."""
    return f"{WEEKDAYS[value.weekday()]} {long_date(value)}"


def duration(minutes: int) -> str:
    """Format a duration: 1 h 30 min."""
    hours, rest = divmod(minutes, _HOUR)
    parts = [f"{hours} h" if hours else "", f"{rest} min" if rest else ""]
    return " ".join(part for part in parts if part)


def where(meeting: Meeting) -> str:
    """Return the meeting's duration, format, location and join link."""
    parts = [duration(meeting.duration_minutes), MeetingFormat.said(meeting.mode)]
    text = " · ".join(mrkdwn(part) for part in parts)
    if meeting.place:
        text += f" · {mrkdwn(meeting.place)}"
    if address := safe_url(meeting.join_url):
        text += f" · <{address}|Join>"
    return text


def lead_time(minutes: int) -> str:
    """Format a reminder's lead time: 5 days, 15 minutes."""
    for unit, size in (("day", _HOUR * 24), ("hour", _HOUR)):
        if minutes % size == 0:
            return count(minutes // size, unit)
    return count(minutes, "minute")


def recurrence(series: Series) -> str:
    """Describe a recurrence: on the second Tuesday of every month at 14:00 and so on.

    Includes the time zone, any skipped months and the end date.
    """
    text = f"{_cadence(series)} at {series.local_time:%H:%M} {zone_label(series.zone)}"
    if series.skip_months:
        months = join_words([MONTHS[month - 1] for month in series.skip_months])
        text += f", except in {months}"
    if series.ends_on is not None:
        text += f", until {long_date(series.ends_on)}"
    return mrkdwn(text)


def recurrence_notes(series: Series) -> list[str]:
    """Explain what happens on public holidays and in months without the series' day."""
    sentences = []
    if series.cadence is Cadence.DAY_OF_MONTH and (series.month_day or 0) > 28:  # noqa: PLR2004 - every month has 28 days
        sentences.append(
            f"There's no meeting in months without a {_month_day(series)}."
        )
    if series.nth == 5:  # noqa: PLR2004 - the fifth of its weekday
        name = WEEKDAYS[series.weekday or 0]
        sentences.append(f"There's no meeting in months without a fifth {name}.")
    if series.holiday_countries:
        names = ", ".join(COUNTRIES.get(c, c) for c in series.holiday_countries)
        outcome = {
            OnHoliday.SKIP: "it will be skipped",
            OnHoliday.NEXT_WORKING_DAY: "it will move to the next working day",
            OnHoliday.ASK: "I'll ask the chair what to do",
        }[series.on_holiday]
        sentences.append(
            mrkdwn(f"If a meeting falls on a public holiday in {names}, {outcome}.")
        )
    return sentences


def holidays(days: Iterable[Holiday]) -> str:
    """Format holidays with their countries: Labour Day (Belgium, Estonia)."""
    by_name: dict[str, list[str]] = {}
    for holiday in days:
        by_name.setdefault(holiday.name, []).append(holiday.where)
    labels = [f"{name} ({', '.join(where)})" for name, where in by_name.items()]
    return truncate(mrkdwn("; ".join(labels)), _HOLIDAYS)


def _cadence(series: Series) -> str:
    name = WEEKDAYS[series.weekday or 0]
    if series.cadence is Cadence.WEEKS:
        weeks = "every" if series.every == 1 else f"every {series.every} weeks on"
        return f"{weeks} {name}"
    month = "every month" if series.every == 1 else f"every {series.every} months"
    if series.cadence is Cadence.DAY_OF_MONTH:
        return f"on the {_month_day(series)} of {month}"
    return f"on the {_NTH[series.nth or 1]} {name} of {month}"


def _month_day(series: Series) -> str:
    """Return the day of the month as an ordinal: 1st, 2nd, 3rd."""
    number = series.month_day or 1
    endings = {1: "st", 2: "nd", 3: "rd", 21: "st", 22: "nd", 23: "rd", 31: "st"}
    return f"{number}{endings.get(number, 'th')}"

"""Read a due date as minutes write it."""

import re
from calendar import month_name
from datetime import date

from bot.domain.common import dates
from bot.domain.common.personal_data.person_names import MAX_NAME
from bot.domain.minutes.notes.people import (
    EDGES,
)

_NUMERIC_DAY = re.compile(
    r"(?<![\d./-])(\d\d?)[./-](0?[1-9]|1[0-2])\b(?:[./-](?:20)?(\d\d)\b|\.)?"
)


def read_due(text: str, held_on: date) -> date | None:
    """Parse a due date that was set at a meeting on this day."""
    text = text[:MAX_NAME].strip(EDGES + "[]")
    if text == "Jan":  # more often a colleague than a deadline
        return None
    now = dates.DateContext(day=held_on)
    return day_of(dates.read(text, now) or dates.read(f"by {text}", now), held_on)


def day_of(reading: dates.DateReading | None, held_on: date) -> date | None:
    """Return the day of a reading: 03/04 is in April, and "by March" is its end."""
    is_range = isinstance(reading, dates.AmbiguousDate) and reading.is_range
    if isinstance(reading, dates.AmbiguousDate | dates.PastDate) and not is_range:
        # Of two readings the later one is preferred, but an action may be overdue.
        words, count = _NUMERIC_DAY.subn(_spelled_out, reading.words, count=1)
        day_first = dates.read(words, dates.DateContext(day=held_on)) if count else None
        if day_first is None and (figures := _NUMERIC_DAY.search(reading.words)):
            # "Deadline 10/03" is found in a sentence, but is no date by itself.
            day_first = dates.read(
                _spelled_out(figures), dates.DateContext(day=held_on)
            )
        if isinstance(day_first, dates.ExactDate | dates.PastDate):
            return day_first.day
    if isinstance(reading, dates.AmbiguousDate):
        # If the weekday in "Friday 12 May" is wrong, the number counts.
        numbers = () if is_range else re.findall(r"\b\d\d?(?!\d)", reading.words)
        written = [day for day in reading.days if day.day in map(int, numbers)]
        return (written or reading.days)[-1]
    return (
        reading.day if isinstance(reading, dates.ExactDate | dates.PastDate) else None
    )


def _spelled_out(match: re.Match[str]) -> str:
    day, month, year = match.groups()
    return f"{day} {month_name[int(month)]}" + (f" 20{year}" if year else "")

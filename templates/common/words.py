"""English wording for dates, numbers and lists. Nothing is escaped."""

from collections.abc import Mapping, Sequence
from datetime import date, datetime

from bot.domain.common.deadlines import local_deadline
from bot.domain.common.places.countries import COUNTRIES
from bot.domain.common.places.zones import zone_label
from bot.domain.common.text import series as series  # noqa: PLC0414 - re-exported

MONTHS = (
    *("January", "February", "March", "April", "May", "June", "July"),
    *("August", "September", "October", "November", "December"),
)
_NUMBERS = (
    *("no", "one", "two", "three", "four", "five", "six"),
    *("seven", "eight", "nine", "ten", "eleven", "twelve"),
)
WEEKDAYS = (
    *("Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"),
)


def plain_words(slug: str) -> str:
    """Return a slug with spaces for underscores, as a fallback label."""
    return slug.replace("_", " ")


def sentence_case(words: str) -> str:
    """Capitalise the first letter and leave the rest unchanged."""
    return words[:1].upper() + words[1:]


def inside(words: str) -> str:
    """Lower-case the first letter, for use in the middle of a sentence."""
    return words[:1].lower() + words[1:]


def look_up(table: Mapping[str, str], slug: str) -> str:
    """Return a slug's label, falling back to the slug itself in sentence case."""
    return table.get(slug) or sentence_case(plain_words(slug))


def country(code: str | None) -> str:
    """Return a country's English name, or its code if unknown."""
    return COUNTRIES.get(code, code) if code else ""


def long_date(day: date) -> str:
    """Return a date in words: 15 November 2021."""
    return f"{day.day} {MONTHS[day.month - 1]} {day.year}"


def partial_date(text: str) -> str:
    """Return an ISO 8601 date of any precision in words: 2021, March 2021."""
    match [*map(int, filter(str.isdecimal, text.split("-")))]:
        case [year, month, day]:
            return f"{day} {MONTHS[month - 1]} {year}"
        case [year, month]:
            return f"{MONTHS[month - 1]} {year}"
    return text


def count(number: int, one: str, many: str | None = None) -> str:
    """Return a number with its noun: 1 practice, 2 practices."""
    return f"{number} {one if number == 1 else many or one + 's'}"


def number(value: int) -> str:
    """Return a number for running text, spelt out up to twelve."""
    return _NUMBERS[value] if value < len(_NUMBERS) else str(value)


def spelled(value: int, one: str, many: str | None = None) -> str:
    """Return a number with its noun for running text: five practices."""
    return f"{number(value)} {one if value == 1 else many or one + 's'}"


def first_of(names: Sequence[str], most: int) -> str:
    """List the first names, followed by the number of remaining ones."""
    more = len(names) - most
    return series([*names[:most], f"{more} more"] if more > 1 else [*names])


def tally(numbers: Mapping[str, int]) -> str:
    """Join counts with their labels, omitting zeros."""
    return ", ".join(f"{number} {words}" for words, number in numbers.items() if number)


def deadline(closes_at: datetime, zone: str) -> str:
    """Return a deadline: Monday, 11 January 2027, 23:59 Brussels time.

    In the reader's own time zone, the end of a day could fall on the next one.
    """
    local = local_deadline(closes_at, zone)
    day = f"{WEEKDAYS[local.weekday()]}, {long_date(local.date())}"
    return f"{day}, {local:%H:%M} {zone_label(zone)}"


def reader_time(moment: datetime) -> str:
    """Return a date token, which Slack displays in the reader's time zone.

    https://docs.slack.dev/messaging/formatting-message-text#date-formatting
    """
    fallback = f"{long_date(moment.date())}, {moment:%H:%M} UTC"
    stamp = int(moment.timestamp())
    return f"<!date^{stamp}^{{date_long_pretty}}, {{time}}|{fallback}>"

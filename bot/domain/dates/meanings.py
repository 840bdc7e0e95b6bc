"""What words can mean: a day, one of several, a day that is over, or no day at all."""

from dataclasses import dataclass
from datetime import date, datetime
from zoneinfo import ZoneInfo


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

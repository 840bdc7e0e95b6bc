"""What an idea lacks for the paper, asked one question at a time."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from bot.domain.practices.practice import Practice
from bot.domain.practices.values import ASKED_LATER

# Long enough to forget the form; after half a year it is no use to ask any more.
_EARLIEST = timedelta(days=3)
_LATEST = timedelta(weeks=26)
_TUESDAY = 1
_MORNING = time(9)


@dataclass(frozen=True, slots=True, kw_only=True)
class Question:
    """What an author is asked about an idea.

    ``name`` is the field; without one everything is there, and the question is whether
    it may be sent and printed under the ``licence``.
    """

    practice: Practice
    licence: str
    name: str | None = None


def open_questions(practice: Practice, missing: Collection[str]) -> tuple[str, ...]:
    """Return the fields to ask its author for; ``missing`` must be there in print."""
    return tuple(
        name
        for name in ASKED_LATER
        if name not in practice.unknown
        and (
            name in missing or (name == "resources" and not practice.content.resources)
        )
    )


def next_morning(now: datetime, zone: ZoneInfo) -> datetime:
    """Return when somebody is asked next: on a Tuesday, so never twice in a week."""
    today = now.astimezone(zone).date()
    ahead = (_TUESDAY - today.weekday()) % 7
    moment = _at(today + timedelta(days=ahead), zone)
    return moment if moment > now else _at(today + timedelta(days=ahead + 7), zone)


def is_time(shared_at: datetime, moment: datetime) -> bool:
    """Whether its author is asked about an idea at that moment."""
    return _EARLIEST <= moment - shared_at <= _LATEST


def key_of(person_id: int, moment: datetime, zone: ZoneInfo) -> str:
    """Return the key of the one question that a person gets in a week, in any group."""
    year, week, _ = moment.astimezone(zone).isocalendar()
    return f"practice:question:{person_id}:{year}-W{week:02}"


def _at(day: date, zone: ZoneInfo) -> datetime:
    return datetime.combine(day, _MORNING, zone)

"""A poll that is being written: what its form holds before it is saved."""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from bot.domain.polls.forming import DURATIONS, MOST_SLOTS, wall_time
from bot.domain.polls.suggesting import suggested
from bot.domain.polls.values import Poll
from bot.domain.registers.typed import Typed, Values

USUAL_MINUTES = 60
_SHOWN = 4
_MORE = 3
_DAYS_TO_ANSWER = 7
_CLOSES = "17:00"
_SATURDAY = 5


@dataclass(frozen=True, slots=True, kw_only=True)
class Draft:
    """What was typed so far, with fields for ``shown`` times.

    ``generation`` counts how often times were filled in; ``zones`` say how many of
    those who will be asked live in each zone.
    """

    values: Values
    shown: int = _SHOWN
    generation: int = 0
    zones: Mapping[str, int] = field(default_factory=dict)

    @property
    def zone(self) -> str:
        """The zone of the times, or nothing."""
        return Typed(self.values).raw("zone")

    @property
    def minutes(self) -> int:
        """How long the meeting is, or is usually."""
        typed = Typed(self.values).raw("minutes")
        return int(typed) if typed in map(str, DURATIONS) else USUAL_MINUTES

    def moment(self, day: str, hour: str) -> tuple[datetime, datetime] | None:
        """Return the wall time of two fields and its moment, where it is complete."""
        typed = Typed(self.values)
        return wall_time(typed, day, hour, zone=self.zone) if self.zone else None

    def times(self) -> Iterator[tuple[datetime, datetime]]:
        """Yield the wall times that are complete, each with its moment."""
        for number in range(1, self.shown + 1):
            found = self.moment(f"day_{number}", f"time_{number}")
            if found is not None:
                yield found


def blank(zone: str, *, zones: Mapping[str, int], now: datetime) -> Draft:
    """Return a new draft: an hour online, a week to answer."""
    day = now.astimezone(ZoneInfo(zone)).date() + timedelta(days=_DAYS_TO_ANSWER)
    while day.weekday() >= _SATURDAY:
        day += timedelta(days=1)
    values = {
        "minutes": str(USUAL_MINUTES),
        "mode": "online",
        "zone": zone,
        "deadline_day": day.isoformat(),
        "deadline_time": _CLOSES,
    }
    return Draft(values=values, zones=zones)


def typed_of(poll: Poll) -> dict[str, str]:
    """Return a poll as its form would say it, but for its times."""
    return {
        "title": poll.title,
        "minutes": str(poll.duration_minutes),
        "mode": poll.mode,
        "join_url": poll.join_url,
        "place": poll.place,
        "zone": poll.zone,
    }


def with_more(draft: Draft) -> Draft:
    """Return the draft with fields for more times, as far as there is room."""
    shown = draft.shown + _MORE if draft.shown else _SHOWN
    return replace(draft, shown=min(shown, MOST_SLOTS))


def with_suggestions(
    draft: Draft, *, zone: str, countries: Collection[str], now: datetime
) -> Draft:
    """Return the draft with its empty times filled in; where none is empty, with more.

    The first day is the one after the deadline. ``zone`` is used where none was
    chosen.
    """
    if not _empty(draft):
        draft = with_more(draft)
    empty, typed = _empty(draft), dict(draft.times())
    chosen = draft.zone or zone
    deadline = draft.moment("deadline_day", "deadline_time")
    found = suggested(
        zone=chosen,
        minutes=draft.minutes,
        zones=draft.zones,
        countries=countries,
        after=max(now, deadline[1]) if deadline else now,
        count=len(empty) + len(typed),
    )
    days = {local.date() for local in typed}
    fresh = [local for local in found if local.date() not in days]
    values = dict(draft.values) | {"zone": chosen}
    for number, local in zip(empty, fresh, strict=False):
        values[f"day_{number}"] = local.date().isoformat()
        values[f"time_{number}"] = f"{local:%H:%M}"
    return replace(draft, values=values, generation=draft.generation + 1)


def _empty(draft: Draft) -> list[int]:
    """Return the numbers of the times of which nothing was typed."""
    typed = Typed(draft.values)
    return [
        number
        for number in range(1, draft.shown + 1)
        if not (typed.raw(f"day_{number}") or typed.raw(f"time_{number}"))
    ]

"""A poll in its form: what that begins with, what is filled in, and how it is read.

Each problem is said beside its field.
"""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from bot.domain.errors import InvalidInputError
from bot.domain.meetings.schedules import Mode
from bot.domain.polls import Poll, Slot, instant
from bot.domain.polls.suggesting import suggested
from bot.domain.public_holidays import next_working_day
from bot.domain.registers.typed import ADDRESS_LIMIT, Typed, Values
from bot.domain.setup import zones as known_zones
from bot.domain.zones import place_of

TITLE_LIMIT = 120
DURATIONS = (15, 30, 45, 60, 75, 90, 120, 150, 180, 240, 300, 360, 420, 480)
FEWEST_SLOTS = 2
MOST_SLOTS = 10
_FURTHEST = timedelta(days=366)
_CHOOSE = "Please choose one."
_PAST = "This is over already. Choose a later time."
_HALF = "Choose the day and the time, or leave both empty."
_FEW = "A poll needs at least two times. Give another one here, or press Suggest times."
_AFTER_SLOTS = "Answers have to be in before the first of the times: {}."
USUAL_MINUTES = 60
_SHOWN = 4
_MORE = 3
_DAYS_TO_ANSWER = 7
_CLOSES = "17:00"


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

    @property
    def empty(self) -> list[int]:
        """The numbers of the times of which nothing was typed."""
        begun = _begun(Typed(self.values))
        return [number for number in range(1, self.shown + 1) if number not in begun]

    def moment(self, day: str, hour: str) -> tuple[datetime, datetime] | None:
        """Return the wall time of two fields and its moment, where it is complete."""
        typed = Typed(self.values)
        return _wall_time(typed, day, hour, zone=self.zone) if self.zone else None

    def times(self) -> Iterator[tuple[datetime, datetime]]:
        """Return the wall times that are complete, each with its moment."""
        numbers = range(1, self.shown + 1)
        return filter(None, (self.moment(f"day_{n}", f"time_{n}") for n in numbers))


def blank(zone: str, *, zones: Mapping[str, int], now: datetime) -> Draft:
    """Return a new draft: an hour online, a week to answer."""
    today = now.astimezone(ZoneInfo(zone)).date()
    day = next_working_day(today + timedelta(days=_DAYS_TO_ANSWER - 1), ())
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
    draft = draft if draft.empty else with_more(draft)
    empty, typed = draft.empty, dict(draft.times())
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


def read_poll(values: Values, *, now: datetime) -> Poll:
    """Return the poll that a form describes, without a number.

    Raises:
        InvalidInputError: with a sentence per field.
    """
    typed = Typed(values)
    title = typed.line("title", TITLE_LIMIT, missing="What is the meeting called?")
    minutes = typed.choice(
        "minutes", [str(each) for each in DURATIONS], missing=_CHOOSE
    )
    mode = typed.choice("mode", [*Mode], missing=_CHOOSE)
    link = typed.address("join_url", None)
    place = typed.line("place", ADDRESS_LIMIT)
    zone = _zone(typed)
    slots = _slots(typed, zone, now) if zone else ()
    deadline = _deadline(typed, zone, now, slots=slots) if zone else None
    typed.require()
    return Poll(
        number=0,
        title=title or "",
        zone=zone,
        duration_minutes=int(minutes or 0),
        mode=mode or "",
        join_url=link or "",
        place=place or "",
        deadline_at=deadline or now,
        slots=slots,
    )


def read_deadline(values: Values, poll: Poll, *, now: datetime) -> datetime:
    """Return another deadline for a poll, in the wall time of its zone.

    Raises:
        InvalidInputError: with a sentence per field.
    """
    typed = Typed(values)
    if all(each.starts_at <= now for each in poll.slots):
        said = "All times of this poll are over. Ask for new ones: /meeting poll."
        typed.complain("deadline_day", said)
    found = _deadline(typed, poll.zone, now, slots=poll.slots)
    typed.require()
    return found or now


def read_zone(values: Values) -> str:
    """Return the zone that was chosen.

    Raises:
        InvalidInputError: it is none.
    """
    typed = Typed(values)
    zone = _zone(typed)
    typed.require()
    return zone


def moved(poll: Poll, zone: str, *, now: datetime) -> Poll:
    """Return the poll in another zone: its times keep what the clocks show.

    The deadline stays the moment that everybody was told.

    Raises:
        InvalidInputError: a time does not exist there, or comes before the deadline.
    """
    slots = []
    for each in poll.slots:
        moment = instant(each.starts_local, zone)
        if moment is None:
            raise InvalidInputError({"zone": _gap(each.starts_local, zone)})
        slots.append(replace(each, starts_at=moment))
    first = min(each.starts_at for each in slots)
    if now < poll.deadline_at and first <= poll.deadline_at:
        said = (
            "There the first time would be before the answers are in. Choose an "
            "earlier deadline first."
        )
        raise InvalidInputError({"zone": said})
    return replace(poll, zone=zone, slots=tuple(slots))


def _zone(typed: Typed) -> str:
    if typed.raw("zone") in known_zones():
        return typed.raw("zone")
    typed.complain("zone", "Type the name of a large city and choose its zone.")
    return ""


def _deadline(
    typed: Typed, zone: str, now: datetime, *, slots: tuple[Slot, ...]
) -> datetime | None:
    found = _wall_time(typed, "deadline_day", "deadline_time", zone=zone)
    if found is None:
        typed.complain("deadline_day", "Until when can people answer?")
        return None
    _, moment = found
    if moment <= now:
        typed.complain("deadline_day", _PAST)
    ahead = (each.starts_at for each in slots if each.starts_at > now)
    first = min(ahead, default=None)
    if first is not None and moment >= first:
        local = first.astimezone(ZoneInfo(zone))
        said = _AFTER_SLOTS.format(f"{local:%-d %B %Y, %H:%M}")
        typed.complain("deadline_day", said)
    return moment


def _slots(typed: Typed, zone: str, now: datetime) -> tuple[Slot, ...]:
    """Return the times in order; the fields are day_1, time_1, day_2 and so on."""
    seen: dict[datetime, datetime] = {}
    begun = _begun(typed)
    for number in begun:
        day = f"day_{number}"
        found = _wall_time(typed, day, f"time_{number}", zone=zone)
        if found is None:
            continue
        local, moment = found
        if moment <= now:
            typed.complain(day, _PAST)
        elif moment > now + _FURTHEST:
            typed.complain(day, "That is more than a year ahead.")
        elif local in seen:
            typed.complain(day, "This time is in the list already.")
        seen[local] = moment
    if len(begun) < FEWEST_SLOTS:
        typed.complain(f"day_{min({1, FEWEST_SLOTS} - {*begun})}", _FEW)
    return tuple(
        Slot(position=position, starts_local=local, starts_at=seen[local])
        for position, local in enumerate(sorted(seen), start=1)
    )


def _begun(typed: Typed) -> list[int]:
    """Return the numbers of the times of which something was typed."""
    numbers = range(1, MOST_SLOTS + 1)
    return [n for n in numbers if typed.raw(f"day_{n}") or typed.raw(f"time_{n}")]


def _wall_time(
    typed: Typed, day_field: str, time_field: str, *, zone: str
) -> tuple[datetime, datetime] | None:
    """Return a wall time and its moment; None where there is none."""
    day, hour = typed.day(day_field), typed.raw(time_field)
    if day is None or not hour:
        if day is not None or hour:
            typed.complain(time_field if day else day_field, _HALF)
        return None
    clock = typed.clock(time_field, "Write a time like 14:00.")
    if clock is None:
        return None
    local = datetime.combine(day, clock)
    moment = instant(local, zone)
    if moment is None:
        typed.complain(time_field, _gap(local, zone))
        return None
    return local, moment


def _gap(local: datetime, zone: str) -> str:
    city = place_of(zone)
    return (
        f"On {local:%-d %B %Y} the clocks in {city} jump over {local:%H:%M}: summer "
        "time begins. Choose another time."
    )

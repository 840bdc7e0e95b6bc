"""The poll form: its defaults, suggested times, parsing and validation.

Each problem is reported on its own field.
"""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.form_input import ADDRESS_LIMIT, FormReader, FormValues
from bot.domain.common.zones import place_of
from bot.domain.group.settings import zones as known_zones
from bot.domain.meetings.holidays import next_working_day
from bot.domain.meetings.planning import MeetingFormat
from bot.domain.polls import Poll, Slot, to_utc
from bot.domain.polls.suggestions import suggest_times

TITLE_LIMIT = 120
DURATIONS = (15, 30, 45, 60, 75, 90, 120, 150, 180, 240, 300, 360, 420, 480)
MIN_SLOTS = 2
MAX_SLOTS = 10
_FURTHEST = timedelta(days=366)
_CHOOSE = "Please select an option."
_PAST = "That time has passed. Select a later one."
_HALF = "Select both a date and a time, or leave both empty."
_FEW = "A poll needs at least two times. Add another here, or select Suggest times."
_AFTER_SLOTS = "The deadline must be before the first proposed time ({})."
DEFAULT_MINUTES = 60
_SHOWN = 4
_MORE = 3
_DAYS_TO_ANSWER = 7
_CLOSES = "17:00"


@dataclass(frozen=True, slots=True, kw_only=True)
class PollDraft:
    """The poll form's input so far, with fields for ``shown`` slots.

    ``generation`` counts how often times have been suggested. ``zones`` counts the
    voters by time zone.
    """

    values: FormValues
    shown: int = _SHOWN
    generation: int = 0
    zones: Mapping[str, int] = field(default_factory=dict)

    @property
    def zone(self) -> str:
        """The selected time zone, or an empty string."""
        return FormReader(self.values).raw("zone")

    @property
    def minutes(self) -> int:
        """The selected duration, or the default."""
        typed = FormReader(self.values).raw("minutes")
        return int(typed) if typed in map(str, DURATIONS) else DEFAULT_MINUTES

    @property
    def empty(self) -> list[int]:
        """The numbers of the slots that are still empty."""
        begun = _filled_slots(FormReader(self.values))
        return [number for number in range(1, self.shown + 1) if number not in begun]

    def moment(self, day: str, hour: str) -> tuple[datetime, datetime] | None:
        """Return the local and UTC time of a date and a time field, if both are set."""
        typed = FormReader(self.values)
        return _wall_time(typed, day, hour, zone=self.zone) if self.zone else None

    def times(self) -> Iterator[tuple[datetime, datetime]]:
        """Yield the local and UTC time of each complete slot."""
        numbers = range(1, self.shown + 1)
        return filter(None, (self.moment(f"day_{n}", f"time_{n}") for n in numbers))


def blank(zone: str, *, zones: Mapping[str, int], now: datetime) -> PollDraft:
    """Return a new draft: one hour, online, with a week to vote."""
    today = now.astimezone(ZoneInfo(zone)).date()
    day = next_working_day(today + timedelta(days=_DAYS_TO_ANSWER - 1), ())
    values = {
        "minutes": str(DEFAULT_MINUTES),
        "mode": "online",
        "zone": zone,
        "deadline_day": day.isoformat(),
        "deadline_time": _CLOSES,
    }
    return PollDraft(values=values, zones=zones)


def form_values(poll: Poll) -> dict[str, str]:
    """Return a poll as form values, without its slots."""
    return {
        "title": poll.title,
        "minutes": str(poll.duration_minutes),
        "mode": poll.mode,
        "join_url": poll.join_url,
        "place": poll.place,
        "zone": poll.zone,
    }


def with_more(draft: PollDraft) -> PollDraft:
    """Add fields for more slots, up to the maximum."""
    shown = draft.shown + _MORE if draft.shown else _SHOWN
    return replace(draft, shown=min(shown, MAX_SLOTS))


def with_suggestions(
    draft: PollDraft, *, zone: str, countries: Collection[str], now: datetime
) -> PollDraft:
    """Fill the empty slots with suggestions, adding more fields if none is empty.

    Suggestions start the day after the deadline. ``zone`` is the fallback time zone.
    """
    draft = draft if draft.empty else with_more(draft)
    empty, typed = draft.empty, dict(draft.times())
    chosen = draft.zone or zone
    deadline = draft.moment("deadline_day", "deadline_time")
    suggestions = suggest_times(
        zone=chosen,
        minutes=draft.minutes,
        zones=draft.zones,
        countries=countries,
        after=max(now, deadline[1]) if deadline else now,
        count=len(empty) + len(typed),
    )
    days = {local.date() for local in typed}
    fresh = [local for local in suggestions if local.date() not in days]
    values = dict(draft.values) | {"zone": chosen}
    for number, local in zip(empty, fresh, strict=False):
        values[f"day_{number}"] = local.date().isoformat()
        values[f"time_{number}"] = f"{local:%H:%M}"
    return replace(draft, values=values, generation=draft.generation + 1)


def read_poll(values: FormValues, *, now: datetime) -> Poll:
    """Parse the form into an unnumbered poll.

    Raises:
        InvalidInputError: With one message per invalid field.
    """
    typed = FormReader(values)
    title = typed.line("title", TITLE_LIMIT, missing="Please enter a title.")
    minutes = typed.choice(
        "minutes", [str(each) for each in DURATIONS], missing=_CHOOSE
    )
    mode = typed.choice("mode", [*MeetingFormat], missing=_CHOOSE)
    link = typed.address("join_url", None)
    place = typed.line("place", ADDRESS_LIMIT)
    zone = _zone(typed)
    slots = _slots(typed, zone, now) if zone else ()
    deadline = _deadline(typed, zone, now, slots=slots) if zone else None
    typed.raise_errors()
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


def read_deadline(values: FormValues, poll: Poll, *, now: datetime) -> datetime:
    """Parse a new deadline, entered in the poll's time zone.

    Raises:
        InvalidInputError: With one message per invalid field.
    """
    typed = FormReader(values)
    if all(each.starts_at <= now for each in poll.slots):
        message = (
            "All the times in this poll have passed. Start a new one with /meeting "
            "poll."
        )
        typed.add_error("deadline_day", message)
    deadline = _deadline(typed, poll.zone, now, slots=poll.slots)
    typed.raise_errors()
    return deadline or now


def read_zone(values: FormValues) -> str:
    """Parse the selected time zone.

    Raises:
        InvalidInputError: It is not a known time zone.
    """
    typed = FormReader(values)
    zone = _zone(typed)
    typed.raise_errors()
    return zone


def with_time_zone(poll: Poll, zone: str, *, now: datetime) -> Poll:
    """Move the poll to another time zone, keeping its local times.

    The deadline stays at the instant that was announced.

    Raises:
        InvalidInputError: A time does not exist there or precedes the deadline.
    """
    slots = []
    for each in poll.slots:
        moment = to_utc(each.starts_local, zone)
        if moment is None:
            raise InvalidInputError(
                {"zone": _clock_change_message(each.starts_local, zone)}
            )
        slots.append(replace(each, starts_at=moment))
    first = min(each.starts_at for each in slots)
    if now < poll.deadline_at and first <= poll.deadline_at:
        message = (
            "In that time zone, the first option would be before the voting deadline. "
            "Please bring the deadline forward first."
        )
        raise InvalidInputError({"zone": message})
    return replace(poll, zone=zone, slots=tuple(slots))


def _zone(typed: FormReader) -> str:
    if typed.raw("zone") in known_zones():
        return typed.raw("zone")
    typed.add_error("zone", "Select a time zone by typing the name of a large city.")
    return ""


def _deadline(
    typed: FormReader, zone: str, now: datetime, *, slots: tuple[Slot, ...]
) -> datetime | None:
    parsed = _wall_time(typed, "deadline_day", "deadline_time", zone=zone)
    if parsed is None:
        typed.add_error("deadline_day", "Please select a voting deadline.")
        return None
    _, moment = parsed
    if moment <= now:
        typed.add_error("deadline_day", _PAST)
    ahead = (each.starts_at for each in slots if each.starts_at > now)
    first = min(ahead, default=None)
    if first is not None and moment >= first:
        local = first.astimezone(ZoneInfo(zone))
        message = _AFTER_SLOTS.format(f"{local:%-d %B %Y, %H:%M}")
        typed.add_error("deadline_day", message)
    return moment


def _slots(typed: FormReader, zone: str, now: datetime) -> tuple[Slot, ...]:
    """Parse the slots from the fields day_1, time_1, day_2 and so on, in order."""
    seen: dict[datetime, datetime] = {}
    begun = _filled_slots(typed)
    for number in begun:
        day = f"day_{number}"
        parsed = _wall_time(typed, day, f"time_{number}", zone=zone)
        if parsed is None:
            continue
        local, moment = parsed
        if moment <= now:
            typed.add_error(day, _PAST)
        elif moment > now + _FURTHEST:
            typed.add_error(day, "That's more than a year away.")
        elif local in seen:
            typed.add_error(day, "This time is already in the list.")
        seen[local] = moment
    if len(begun) < MIN_SLOTS:
        typed.add_error(f"day_{min({1, MIN_SLOTS} - {*begun})}", _FEW)
    return tuple(
        Slot(position=position, starts_local=local, starts_at=seen[local])
        for position, local in enumerate(sorted(seen), start=1)
    )


def _filled_slots(typed: FormReader) -> list[int]:
    """Return the numbers of the slots with any input."""
    numbers = range(1, MAX_SLOTS + 1)
    return [n for n in numbers if typed.raw(f"day_{n}") or typed.raw(f"time_{n}")]


def _wall_time(
    typed: FormReader, day_field: str, time_field: str, *, zone: str
) -> tuple[datetime, datetime] | None:
    """Return the local and UTC time of two fields, or None if empty or invalid."""
    day, hour = typed.day(day_field), typed.raw(time_field)
    if day is None or not hour:
        if day is not None or hour:
            typed.add_error(time_field if day else day_field, _HALF)
        return None
    clock = typed.clock(time_field, "Enter a time, such as 14:00.")
    if clock is None:
        return None
    local = datetime.combine(day, clock)
    moment = to_utc(local, zone)
    if moment is None:
        typed.add_error(time_field, _clock_change_message(local, zone))
        return None
    return local, moment


def _clock_change_message(local: datetime, zone: str) -> str:
    city = place_of(zone)
    return (
        f"There's no {local:%H:%M} in {city} on {local:%-d %B %Y}, because the clocks "
        "go forward. Please select another time."
    )

"""The poll form: its defaults, suggested times, parsing and validation.

Each problem is reported on its own field.
"""

import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

from bot.domain.common.dates.times import day_and_time
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.form_input import FormReader, FormValues
from bot.domain.common.places.zones import place_of
from bot.domain.group.settings import zones as known_zones
from bot.domain.meetings import Meeting
from bot.domain.meetings.holidays import next_working_day
from bot.domain.meetings.models import MeetingFormat
from bot.domain.polls.models import Poll, Slot, to_utc
from bot.domain.polls.suggestions import suggest_times

PLACE_LIMIT = 300

TITLE_LIMIT = 120
# The value of the field "meeting" for a poll that moves none.
NEW_MEETING = "new"
DURATIONS = (15, 30, 45, 60, 75, 90, 120, 150, 180, 240, 300, 360, 420, 480)
MIN_SLOTS = 2
MAX_SLOTS = 10
# Catches a wrong year, such as 2072 for 2027.
_MAX_ADVANCE = timedelta(days=366)
_CHOOSE = "Please select an option."
_PAST = "That time has passed. Select a later one."
_INCOMPLETE_SLOT = "Select both a date and a time, or leave both empty."
_TOO_FEW_SLOTS = (
    "A poll needs at least two times. Add another here, or select Suggest times."
)
_AFTER_SLOTS = "The deadline must be before the first proposed time ({})."
DEFAULT_MINUTES = 60
_INITIAL_SLOTS = 4
_ADDED_SLOTS = 3
_DAYS_TO_ANSWER = 7
_DEFAULT_DEADLINE_TIME = "17:00"
# Only after a time, because titles and dates have commas too.
_NEXT_OPTION = re.compile(
    r"(\d(?:[:.h]\d\d| ?[ap]m|h)(?: [A-Z]{3,4})?)(?:,? (?:or|and) |,)"
)
# Such a title would hold a part of the first option.
_PART_OF_OPTION = re.compile(r"(?i)\b(?:or|and|not|next|before|after|to)$")


@dataclass(frozen=True, slots=True, kw_only=True)
class PollDraft:
    """The poll form's input so far, with fields for ``slot_count`` slots.

    ``generation`` counts how often times have been suggested. ``zones`` counts the
    voters by time zone. ``movable`` are the meetings that the poll could move.
    """

    values: FormValues
    slot_count: int = _INITIAL_SLOTS
    generation: int = 0
    zones: Mapping[str, int] = field(default_factory=dict)
    movable: tuple[Meeting, ...] = ()

    @property
    def zone(self) -> str:
        """The selected time zone, or an empty string."""
        return FormReader(self.values).raw("zone")

    @property
    def minutes(self) -> int:
        """The selected duration, or the default."""
        value = FormReader(self.values).raw("minutes")
        return int(value) if value in map(str, DURATIONS) else DEFAULT_MINUTES

    @property
    def empty_slots(self) -> list[int]:
        """The numbers of the slots that are still empty."""
        filled = _filled_slots(FormReader(self.values))
        return [
            number for number in range(1, self.slot_count + 1) if number not in filled
        ]

    def moment(self, day: str, hour: str) -> tuple[datetime, datetime] | None:
        """Return the local and UTC time of a date and a time field, if both are set."""
        form = FormReader(self.values)
        return _wall_time(form, day, hour, zone=self.zone) if self.zone else None

    def times(self) -> Iterator[tuple[datetime, datetime]]:
        """Yield the local and UTC time of each complete slot."""
        numbers = range(1, self.slot_count + 1)
        return filter(None, (self.moment(f"day_{n}", f"time_{n}") for n in numbers))


def new_draft(zone: str, *, zones: Mapping[str, int], now: datetime) -> PollDraft:
    """Return a new draft: one hour, online, with a week to vote."""
    today = now.astimezone(ZoneInfo(zone)).date()
    day = next_working_day(today + timedelta(days=_DAYS_TO_ANSWER - 1), ())
    values = {
        "minutes": str(DEFAULT_MINUTES),
        "mode": "online",
        "zone": zone,
        "deadline_day": day.isoformat(),
        "deadline_time": _DEFAULT_DEADLINE_TIME,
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


def with_more_slots(draft: PollDraft) -> PollDraft:
    """Add fields for more slots, up to the maximum."""
    count = draft.slot_count + _ADDED_SLOTS if draft.slot_count else _INITIAL_SLOTS
    return replace(draft, slot_count=min(count, MAX_SLOTS))


def with_typed_times(draft: PollDraft, text: str, *, today: date) -> PollDraft | None:
    """Propose "3 May 10:00; 4 May 14:00", which may follow a title.

    Returns None unless all of the text can be used.
    """
    listed = text if ";" in text else _NEXT_OPTION.sub(r"\1;", text)
    first, *others = listed.split(";", MAX_SLOTS)
    title, first = _split_title(first, today)
    options = [
        day_and_time(part.strip(), today=today, near=today, zone=draft.zone)
        for part in (first, *others)
    ]
    if not any("time" in option for option in options) and "time_1" in draft.values:
        options = [{**each, "time": str(draft.values["time_1"])} for each in options]
    is_complete = all({"day", "time"} <= option.keys() for option in options)
    if not (is_complete and MIN_SLOTS <= len(options) <= MAX_SLOTS):
        return None
    values = {
        k: v for k, v in draft.values.items() if not k.startswith(("day_", "time_"))
    }
    if title:
        values["title"] = title
    for number, option in enumerate(options, 1):
        values[f"day_{number}"] = option["day"]
        values[f"time_{number}"] = option["time"]
    eve = date.fromisoformat(min(each["day"] for each in options)) - timedelta(days=1)
    values["deadline_day"] = min(str(values["deadline_day"]), str(max(eve, today)))
    return replace(draft, values=values, slot_count=max(len(options), draft.slot_count))


def _split_title(text: str, today: date) -> tuple[str, str]:
    """Return a title, if there is one, and the longest option that follows it."""
    for word in re.finditer(r"\S+", text[: TITLE_LIMIT + 2]):
        title = text[: word.start()].rstrip(" ,:-\u2013")
        option = text[word.start() :]
        if _is_option(option, today):
            return ("", text) if _PART_OF_OPTION.search(title) else (title, option)
    return "", text


def _is_option(text: str, today: date) -> bool:
    return "day" in day_and_time(text, today=today, near=today)


def with_suggestions(
    draft: PollDraft, *, zone: str, countries: Collection[str], now: datetime
) -> PollDraft:
    """Fill the empty slots with suggestions, adding more fields if none is empty.

    Suggestions start the day after the deadline. ``zone`` is the fallback time zone.
    """
    draft = draft if draft.empty_slots else with_more_slots(draft)
    empty = draft.empty_slots
    entered = dict(draft.times())
    poll_zone = draft.zone or zone
    deadline = draft.moment("deadline_day", "deadline_time")
    suggestions = suggest_times(
        zone=poll_zone,
        minutes=draft.minutes,
        zones=draft.zones,
        countries=countries,
        after=max(now, deadline[1]) if deadline else now,
        count=len(empty) + len(entered),
    )
    days = {local.date() for local in entered}
    fresh = [local for local in suggestions if local.date() not in days]
    values = dict(draft.values) | {"zone": poll_zone}
    for number, local in zip(empty, fresh, strict=False):
        values[f"day_{number}"] = local.date().isoformat()
        values[f"time_{number}"] = f"{local:%H:%M}"
    return replace(draft, values=values, generation=draft.generation + 1)


def read_poll(values: FormValues, *, now: datetime) -> Poll:
    """Parse the form into an unnumbered poll.

    Raises:
        InvalidInputError: With one message per invalid field.
    """
    form = FormReader(values)
    title = form.line("title", TITLE_LIMIT, missing="Please enter a title.")
    minutes = form.choice(
        "minutes", [str(length) for length in DURATIONS], missing=_CHOOSE
    )
    mode = form.choice("mode", [*MeetingFormat], missing=_CHOOSE)
    link = form.url("join_url", None)
    place = form.line("place", PLACE_LIMIT)
    zone = _zone(form)
    slots = _slots(form, zone, now) if zone else ()
    deadline = _deadline(form, zone, now, slots=slots) if zone else None
    form.raise_errors()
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
    form = FormReader(values)
    if all(slot.starts_at <= now for slot in poll.slots):
        message = (
            "All the times in this poll have passed. Start a new one with /meeting "
            "poll."
        )
        form.add_error("deadline_day", message)
    deadline = _deadline(form, poll.zone, now, slots=poll.slots)
    form.raise_errors()
    return deadline or now


def read_zone(values: FormValues) -> str:
    """Parse the selected time zone.

    Raises:
        InvalidInputError: It is not a known time zone.
    """
    form = FormReader(values)
    zone = _zone(form)
    form.raise_errors()
    return zone


def with_time_zone(poll: Poll, zone: str, *, now: datetime) -> Poll:
    """Move the poll to another time zone, keeping its local times.

    The deadline stays at the instant that was announced.

    Raises:
        InvalidInputError: A time does not exist there or precedes the deadline.
    """
    slots = []
    for slot in poll.slots:
        moment = to_utc(slot.starts_local, zone)
        if moment is None:
            raise InvalidInputError(
                {"zone": _clock_change_message(slot.starts_local, zone)}
            )
        slots.append(replace(slot, starts_at=moment))
    first = min(slot.starts_at for slot in slots)
    if now < poll.deadline_at and first <= poll.deadline_at:
        message = (
            "In that time zone, the first option would be before the voting deadline. "
            "Please bring the deadline forward first."
        )
        raise InvalidInputError({"zone": message})
    return replace(poll, zone=zone, slots=tuple(slots))


def _zone(form: FormReader) -> str:
    if form.raw("zone") in known_zones():
        return form.raw("zone")
    form.add_error("zone", "Select a time zone by typing the name of a large city.")
    return ""


def _deadline(
    form: FormReader, zone: str, now: datetime, *, slots: tuple[Slot, ...]
) -> datetime | None:
    parsed = _wall_time(form, "deadline_day", "deadline_time", zone=zone)
    if parsed is None:
        form.add_error("deadline_day", "Please select a voting deadline.")
        return None
    _, moment = parsed
    if moment <= now:
        form.add_error("deadline_day", _PAST)
    ahead = (slot.starts_at for slot in slots if slot.starts_at > now)
    first = min(ahead, default=None)
    if first is not None and moment >= first:
        local = first.astimezone(ZoneInfo(zone))
        message = _AFTER_SLOTS.format(f"{local:%-d %B %Y, %H:%M}")
        form.add_error("deadline_day", message)
    return moment


def _slots(form: FormReader, zone: str, now: datetime) -> tuple[Slot, ...]:
    """Parse the slots from the fields day_1, time_1, day_2 and so on, in order."""
    seen: dict[datetime, datetime] = {}
    filled = _filled_slots(form)
    for number in filled:
        day = f"day_{number}"
        parsed = _wall_time(form, day, f"time_{number}", zone=zone)
        if parsed is None:
            continue
        local, moment = parsed
        if moment <= now:
            form.add_error(day, _PAST)
        elif moment > now + _MAX_ADVANCE:
            form.add_error(day, "That's more than a year away.")
        elif local in seen:
            form.add_error(day, "This time is already in the list.")
        seen[local] = moment
    if len(filled) < MIN_SLOTS:
        form.add_error(f"day_{min({1, MIN_SLOTS} - {*filled})}", _TOO_FEW_SLOTS)
    return tuple(
        Slot(position=position, starts_local=local, starts_at=seen[local])
        for position, local in enumerate(sorted(seen), start=1)
    )


def _filled_slots(form: FormReader) -> list[int]:
    """Return the numbers of the slots with any input."""
    numbers = range(1, MAX_SLOTS + 1)
    return [n for n in numbers if form.raw(f"day_{n}") or form.raw(f"time_{n}")]


def _wall_time(
    form: FormReader, day_field: str, time_field: str, *, zone: str
) -> tuple[datetime, datetime] | None:
    """Return the local and UTC time of two fields, or None if empty or invalid."""
    day = form.day(day_field)
    hour = form.raw(time_field)
    if day is None or not hour:
        if day is not None or hour:
            form.add_error(time_field if day else day_field, _INCOMPLETE_SLOT)
        return None
    clock = form.time_of_day(time_field, "Enter a time, such as 14:00.")
    if clock is None:
        return None
    local = datetime.combine(day, clock)
    moment = to_utc(local, zone)
    if moment is None:
        form.add_error(time_field, _clock_change_message(local, zone))
        return None
    return local, moment


def _clock_change_message(local: datetime, zone: str) -> str:
    city = place_of(zone)
    return (
        f"There's no {local:%H:%M} in {city} on {local:%-d %B %Y}, because the clocks "
        "go forward. Please select another time."
    )

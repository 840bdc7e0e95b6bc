"""Pre-fill, parse and validate the forms for scheduling and editing meetings."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime, time, timedelta
from typing import Any, Protocol

from bot.domain.common.form_input import FormReader
from bot.domain.common.places import zones
from bot.domain.common.places.countries import COUNTRIES
from bot.domain.common.places.zones import ZonedTime
from bot.domain.common.records import LabelledEnum
from bot.domain.meetings import holidays as holiday_rules
from bot.domain.meetings.models import (
    Meeting,
    MeetingFormat,
    MeetingStatus,
    MinutesStatus,
)
from bot.domain.meetings.recurrence import DEFAULT_AHEAD, Cadence, OnHoliday, Series
from bot.domain.meetings.reminders import DEFAULT_LEAD_TIMES, NEW_SERIES_LEAD_TIMES
from bot.domain.scheduling.recurrence import Occurrence, OccurrenceOutcome, starting_on

FormValues = dict[str, str | tuple[str, ...]]
TITLE_LIMIT = 150
PLACE_LIMIT = 200
REASON_LIMIT = 300
MAX_COUNTRIES = 30
# Bounds for a meeting's duration in minutes, and for meetings created in advance.
DURATION_RANGE = (5, 24 * 60)
AHEAD_RANGE = (1, 12)
# The reminder lead times on offer, in minutes.
_HOUR = 60
_DAY = 24 * 60
LEAD_TIME_OPTIONS = (
    *(_DAY * days for days in (28, 21, 14, 10, 7, 5, 3, 2, 1)),
    *(3 * _HOUR, _HOUR, 30, 15, 5),
)
# Catches a wrong year, such as 2072 for 2027.
_MAX_ADVANCE = timedelta(days=365 * 10)
_NO_TIME = "Please select a time, such as 14:00."


class Repeats(LabelledEnum):
    """How a meeting repeats, relative to its first date."""

    ONCE = "once", "Does not repeat"
    WEEKDAY = "weekday", "Monthly by weekday (e.g. second Tuesday)"
    LAST_WEEKDAY = "last_weekday", "Monthly by last weekday (e.g. last Friday)"
    DAY = "day", "Monthly by date (e.g. the 14th)"
    WEEKS = "weeks", "Weekly"


class SeriesScope(LabelledEnum):
    """Which meetings of a series a change applies to."""

    THIS = "this", "This meeting only"
    FOLLOWING = "following", "This and all following meetings"
    ALL = "all", "All upcoming meetings"


_CADENCES = {
    Repeats.WEEKDAY: Cadence.WEEKDAY_OF_MONTH,
    Repeats.LAST_WEEKDAY: Cadence.WEEKDAY_OF_MONTH,
    Repeats.DAY: Cadence.DAY_OF_MONTH,
    Repeats.WEEKS: Cadence.WEEKS,
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Schedule:
    """A meeting and its recurrence. ``series`` is None for a one-off meeting.

    ``occurrences`` are the next occurrences. ``people`` counts members by time zone,
    for the preview.
    """

    meeting: Meeting
    occurrences: tuple[Occurrence, ...]
    series: Series | None = None
    people: Mapping[str, int] = field(default_factory=dict)


def new_meeting(**details: Any) -> Meeting:
    """Return a meeting that is not stored yet."""
    status = MeetingStatus.SCHEDULED
    minutes = MinutesStatus.NONE
    return Meeting(number=0, status=status, minutes_status=minutes, **details)


class Start(Protocol):
    """A start time in both forms, such as a ``ZonedTime`` or a poll's slot."""

    @property
    def starts_local(self) -> datetime: ...

    @property
    def starts_at(self) -> datetime: ...


def shared_fields(source: object) -> dict[str, Any]:
    """Return the fields that a meeting shares with its series or poll."""
    names = "title", "zone", "duration_minutes", "mode", "join_url", "place"
    return {name: getattr(source, name) for name in names}


def start_fields(at: Start) -> dict[str, Any]:
    """Return the start fields of a meeting at this time."""
    return {"starts_local": at.starts_local, "starts_at": at.starts_at}


def occurrence_fields(series: Series, occurrence: Occurrence) -> dict[str, Any]:
    """Return the fields of the meeting for one occurrence of a series."""
    wall = datetime.combine(occurrence.occurs_on, series.local_time)
    moment = occurrence.moment or zones.resolve(wall, series.zone)
    series_fields = {"series_id": series.id, "occurs_on": occurrence.occurs_on}
    return shared_fields(series) | start_fields(moment) | series_fields


def is_rescheduled(meeting: Meeting, existing: Meeting) -> bool:
    """Whether the meeting's start or time zone has changed."""
    return (meeting.starts_at, meeting.zone) != (existing.starts_at, existing.zone)


def read_meeting(
    form: FormReader, *, now: datetime, existing: Meeting | None = None
) -> Schedule:
    """Parse one meeting's time and location, recording problems on ``form``.

    ``existing`` is the meeting being edited, which may keep a start in the past.
    """
    zone = form.raw("zone")
    if not zones.is_known(zone):
        form.add_error("zone", "Select a time zone by typing the name of a large city.")
        zone = "UTC"
    zone = zones.zone_of(zone).key  # the zone's current name
    day = form.day("day", missing="Please select a date.")
    clock = form.time_of_day("time", _NO_TIME)
    wall = datetime.combine(day or date(2000, 1, 1), clock or time())
    moment = zones.resolve(wall, zone)
    title = form.line("title", TITLE_LIMIT, missing="Please enter a title.")
    message = "Enter a duration in minutes, from"
    details: dict[str, Any] = start_fields(moment) | {
        "title": title or "",
        "zone": zone,
        "duration_minutes": _number(form, "duration", DURATION_RANGE, message),
        "mode": _enum_choice(form, "mode", MeetingFormat.ONLINE).value,
        "join_url": form.url("join_url", existing.join_url if existing else None) or "",
        "place": form.line("place", PLACE_LIMIT) or "",
    }
    meeting = replace(existing, **details) if existing else new_meeting(**details)
    if day and clock and (existing is None or is_rescheduled(meeting, existing)):
        _check_future(form, moment, now=now)
    on = moment.starts_local.date()
    occurrence = Occurrence(
        occurs_on=on, outcome=OccurrenceOutcome.MEETS, moment=moment, wall=wall
    )
    return Schedule(meeting=meeting, occurrences=(occurrence,))


def read_schedule(form: FormReader, *, now: datetime) -> Schedule:
    """Parse a meeting and its recurrence, recording problems on ``form``."""
    schedule = read_meeting(form, now=now)
    repeats = _enum_choice(form, "repeats", Repeats.ONCE)
    if repeats is Repeats.ONCE:
        meeting = replace(schedule.meeting, note=read_reason(form) or None)
        return replace(schedule, meeting=meeting)
    day = form.day("day") or now.date()
    is_last = repeats is Repeats.LAST_WEEKDAY
    if is_last and (day + timedelta(days=7)).month == day.month:
        form.add_error("day", f"{day:%-d %B} isn't the last {day:%A} of the month.")
    unit, maximum = ("weeks", 52) if repeats is Repeats.WEEKS else ("months", 12)
    series = Series(
        **shared_fields(schedule.meeting),
        cadence=_CADENCES[repeats],
        every=_number(
            form, "every", (1, maximum), f"Enter a number of {unit} from", default=1
        ),
        starts_on=day,
        ends_on=_last_day(form, day),
        local_time=form.time_of_day("time", _NO_TIME) or time(),
        skip_months=_numbers(form, "skip_months", range(1, 13)),
        holiday_countries=_countries(form),
        on_holiday=_enum_choice(form, "on_holiday", OnHoliday.SKIP),
        ahead=_number(
            form, "ahead", AHEAD_RANGE, "Enter a number from", default=DEFAULT_AHEAD
        ),
        reminder_minutes=_reminders(form),
    )
    return replace(schedule, series=starting_on(series, day, is_last=is_last))


def read_reason(form: FormReader, *, missing: str = "") -> str:
    """Parse the reason for a change."""
    return form.line("reason", REASON_LIMIT, missing=missing) or ""


def meeting_form_values(meeting: Meeting) -> FormValues:
    """Return a meeting as form values."""
    return {
        "title": meeting.title,
        "day": f"{meeting.starts_local:%Y-%m-%d}",
        "time": f"{meeting.starts_local:%H:%M}",
        "zone": meeting.zone,
        "duration": str(meeting.duration_minutes),
        "mode": meeting.mode,
        "join_url": meeting.join_url,
        "place": meeting.place,
    }


def recurrence_form_values(series: Series) -> FormValues:
    """Return a series' recurrence as form values."""
    repeats = next(
        key for key, cadence in _CADENCES.items() if cadence is series.cadence
    )
    is_last = repeats is Repeats.WEEKDAY and series.nth == -1
    return {
        "repeats": (Repeats.LAST_WEEKDAY if is_last else repeats).value,
        "every": str(series.every),
        "ends_on": series.ends_on.isoformat() if series.ends_on else "",
        "skip_months": tuple(map(str, series.skip_months)),
        "holiday_countries": series.holiday_countries,
        "on_holiday": series.on_holiday.value,
        "ahead": str(series.ahead),
        "reminders": tuple(map(str, series.lead_times)),
    }


def _enum_choice[EnumT: LabelledEnum](
    form: FormReader, name: str, default: EnumT
) -> EnumT:
    options = [*type(default)]
    value = form.choice(name, options)
    return next((option for option in options if option == value), default)


def _number(
    form: FormReader,
    name: str,
    bounds: tuple[int, int],
    message: str,
    *,
    default: int = 0,
) -> int:
    value = form.count(name)
    number = default if value is None else value
    low, high = bounds
    if not low <= number <= high:
        form.add_error(name, f"{message} {low} to {high}.")
    return number


def _numbers(form: FormReader, name: str, options: Sequence[int]) -> tuple[int, ...]:
    """Parse a multi-select of numbers, in the order offered."""
    selected = form.choices(name, [str(option) for option in options])
    return tuple(option for option in options if str(option) in selected)


def _check_future(form: FormReader, moment: ZonedTime, *, now: datetime) -> None:
    local = moment.starts_local
    if moment.starts_at <= now:
        local_now = now.astimezone(zones.zone_of(moment.zone))
        message = (
            f"That time has passed: it's already {local_now:%H:%M} on "
            f"{local_now:%-d %B %Y} in {zones.place_of(moment.zone)}. Please select a "
            "later time."
        )
        form.add_error("day", message)
    elif moment.starts_at > now + _MAX_ADVANCE:
        message = f"Is {local.year} right? That's more than ten years away."
        form.add_error("day", message)


def _last_day(form: FormReader, first: date) -> date | None:
    last = form.day("ends_on")
    if last is not None and last < first:
        message = f"The end date is before the first meeting on {first:%-d %B %Y}."
        form.add_error("ends_on", message)
    return last


def _countries(form: FormReader) -> tuple[str, ...]:
    codes = form.choices("holiday_countries", COUNTRIES)
    unknown = [code for code in codes if code not in holiday_rules.countries()]
    if unknown:
        names = ", ".join(COUNTRIES.get(code, code) for code in unknown)
        message = (
            f"I don't have public holidays for {names}. Please remove that from the "
            "list."
        )
        form.add_error("holiday_countries", message)
    if len(codes) > MAX_COUNTRIES:
        message = f"Please select no more than {MAX_COUNTRIES} countries."
        form.add_error("holiday_countries", message)
    return codes


def _reminders(form: FormReader) -> tuple[int, ...] | None:
    """Parse the reminder lead times, returning None for ``DEFAULT_LEAD_TIMES``."""
    if form.values.get("reminders") is None:
        return NEW_SERIES_LEAD_TIMES
    minutes = _numbers(form, "reminders", LEAD_TIME_OPTIONS)
    return None if minutes == DEFAULT_LEAD_TIMES else minutes

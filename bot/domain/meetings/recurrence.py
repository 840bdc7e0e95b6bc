"""A series of meetings and how it repeats."""

from dataclasses import dataclass
from datetime import date, time
from enum import StrEnum
from typing import Annotated

from bot.domain.common.records import (
    SLUG,
    Day,
    EnumField,
    FormOptions,
    IntegerField,
    IntegerList,
    JsonKey,
    LabelledEnum,
    ShortText,
    TextList,
    TimeOfDay,
    UrlField,
    Zone,
)
from bot.domain.meetings import holidays as holiday_rules
from bot.domain.meetings.reminders import DEFAULT_LEAD_TIMES

# How many meetings of a series are created in advance by default.
DEFAULT_AHEAD = 3
# The earliest reminder is four weeks before a meeting, in minutes.
_MAX_LEAD_TIME = 28 * 24 * 60


class Cadence(StrEnum):
    """How a series repeats."""

    WEEKDAY_OF_MONTH = "weekday_of_month"
    DAY_OF_MONTH = "day_of_month"
    WEEKS = "weeks"


class OnHoliday(LabelledEnum):
    """What happens to a meeting that falls on a public holiday."""

    SKIP = "skip", "Skip that meeting"
    NEXT_WORKING_DAY = "next_working_day", "Meet on the next working day"
    ASK = "ask", "Ask me each time"


@dataclass(frozen=True, slots=True, kw_only=True)
class Series:
    """A meeting series and its recurrence rule.

    It repeats every ``every`` months or weeks: on the ``nth`` (1 to 5, or -1 for last)
    ``weekday`` (Monday is 0), on ``month_day`` (1 to 31), or weekly on ``weekday``.
    ``starts_on`` and ``ends_on`` are inclusive, and ``local_time`` is in the IANA
    ``zone``. ``skip_months`` are 1 to 12 and ``holiday_countries`` are ISO 3166-1
    alpha-2 codes. ``regions`` are the NUTS codes of the group's clusters, whose
    regional holidays also count. ``ahead`` meetings are created in advance.
    ``reminder_minutes`` are lead times, or None for the defaults.
    """

    id: int = 0
    title: Annotated[str, ShortText(150, blank=True)]
    cadence: Annotated[Cadence, EnumField(Cadence), FormOptions("repeats", first=True)]
    every: Annotated[int, IntegerField(1, 52), FormOptions()] = 1
    weekday: Annotated[int | None, IntegerField(0, 6)] = None
    nth: Annotated[int | None, IntegerField(1, 5, also=-1)] = None
    month_day: Annotated[int | None, IntegerField(1, 31)] = None
    starts_on: Annotated[date, Day()]
    ends_on: Annotated[date | None, Day(), FormOptions(says="until {}")] = None
    local_time: Annotated[time, TimeOfDay()]
    zone: Annotated[str, Zone(), JsonKey("tz")]
    duration_minutes: Annotated[int, IntegerField(1, 24 * 60), JsonKey("duration_min")]
    mode: Annotated[str, SLUG] = "online"
    join_url: Annotated[str, UrlField()] = ""
    place: Annotated[str, ShortText(200)] = ""
    skip_months: Annotated[
        tuple[int, ...],
        IntegerList(1, 12),
        FormOptions(again=True, says="except in {}"),
    ] = ()
    holiday_countries: Annotated[
        tuple[str, ...],
        TextList(),
        FormOptions(again=True, says="avoids public holidays in {}"),
    ] = ()
    on_holiday: Annotated[OnHoliday, EnumField(OnHoliday), FormOptions(again=True)] = (
        OnHoliday.SKIP
    )
    ahead: Annotated[int, IntegerField(1, 12), FormOptions()] = DEFAULT_AHEAD
    reminder_minutes: Annotated[
        tuple[int, ...] | None,
        IntegerList(0, _MAX_LEAD_TIME),
        FormOptions("reminders", again=True),
    ] = None
    replaces_id: int | None = None
    regions: tuple[str, ...] = ()
    version: int = 1

    @property
    def holiday_places(self) -> tuple[str, ...]:
        """The countries and regions whose public holidays apply."""
        return holiday_rules.places(self.holiday_countries, self.regions)

    @property
    def lead_times(self) -> tuple[int, ...]:
        """The lead times of the channel reminders, in minutes."""
        return (
            DEFAULT_LEAD_TIMES
            if self.reminder_minutes is None
            else self.reminder_minutes
        )

"""Read models for scheduling: previews, announcements and the results of changes."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from bot.domain.common.places.zones import ZonedTime
from bot.domain.common.records import LabelledEnum
from bot.domain.group.models import Sig
from bot.domain.meetings.holidays import Holiday
from bot.domain.meetings.models import Meeting
from bot.domain.meetings.recurrence import Series
from bot.domain.scheduling.recurrence import Occurrence


class HolidayChoice(LabelledEnum):
    """The chair's choice for a meeting that falls on a public holiday."""

    KEEP = "keep", "Keep the date"
    NEXT_WORKING_DAY = "next", "Move to next working day"
    SKIP = "skip", "Skip this meeting"


@dataclass(frozen=True, slots=True, kw_only=True)
class ScheduledMeetings:
    """The newly scheduled meetings and their series."""

    meetings: tuple[Meeting, ...]
    series: Series | None = None
    sig: Sig


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingChange:
    """The result of changing a meeting.

    ``is_stale`` means that someone else edited it after the modal was opened, so
    nothing was saved. ``is_new`` means that this request changed it. ``cancelled``
    holds the meetings cancelled by ending its series. ``is_held_again`` means that
    "It didn't take place" was undone, which isn't announced.
    """

    meeting: Meeting
    series: Series | None = None
    is_stale: bool = False
    is_new: bool = False
    is_held_again: bool = False
    cancelled: tuple[Meeting, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class SeenVersions:
    """The versions of a meeting and its series when a modal was opened."""

    meeting: int = 1
    series: int = 1


@dataclass(frozen=True, slots=True, kw_only=True)
class SeriesChange:
    """The effect of changing a series, as a preview or after saving.

    ``pairs`` pairs each meeting of the old rule, in order, with its occurrence in the
    new one. An unchanged meeting also uses up an occurrence, so that none takes place
    twice. ``seen`` holds the versions this is based on. ``is_stale`` means that someone
    else edited the series or meeting, so nothing was saved. ``people`` counts members
    by time zone.
    """

    series: Series
    occurrences: tuple[Occurrence, ...] = ()
    pairs: tuple[tuple[Meeting, Occurrence | None], ...] = ()
    people: Mapping[str, int] = field(default_factory=dict)
    seen: SeenVersions = SeenVersions()
    is_stale: bool = False

    @property
    def unchanged(self) -> list[Meeting]:
        """The unchanged meetings: individually rescheduled, cancelled or held."""
        return [m for m, _ in self.pairs if m.moved_from or not m.is_upcoming]

    @property
    def moved(self) -> list[tuple[Meeting, Occurrence]]:
        """The meetings that follow the new rule, each with its occurrence."""
        return [(m, slot) for m, slot in self.pairs if slot and m not in self.unchanged]

    @property
    def rescheduled(self) -> list[tuple[Meeting, ZonedTime]]:
        """The meetings that the new rule gives another start, each with that start."""
        return [
            (meeting, slot.moment)
            for meeting, slot in self.moved
            if slot.moment and slot.moment.starts_at != meeting.starts_at
        ]

    @property
    def surplus(self) -> list[Meeting]:
        """The meetings that have no occurrence in the new rule."""
        return [m for m, slot in self.pairs if not slot and m not in self.unchanged]


@dataclass(frozen=True, slots=True, kw_only=True)
class SeriesAnnouncement:
    """The data for an announcement about a series.

    ``meetings`` are upcoming, and ``cancelled`` were cancelled by ending the series.
    """

    series: Series
    meetings: tuple[Meeting, ...] = ()
    cancelled: tuple[Meeting, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class HolidayQuestion:
    """A meeting on a public holiday, for the chair to decide on."""

    sig_id: int
    meeting: Meeting
    holidays: tuple[Holiday, ...]

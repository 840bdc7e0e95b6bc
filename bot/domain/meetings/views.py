"""What people are shown of meetings: lists, cards, previews, and what was changed."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from bot.domain.meetings import Meeting
from bot.domain.meetings.recurrence import Series, Turn
from bot.domain.public_holidays import Holiday
from bot.domain.quorum import Forecast
from bot.domain.records import Worded
from bot.domain.sigs import Sig


class Which(Worded):
    """Which meetings a list shows."""

    COMING = "coming", "To come"
    PAST = "past", "Past"
    CANCELLED = "cancelled", "Cancelled"


class Choice(Worded):
    """What becomes of a meeting on a public holiday."""

    KEEP = "keep", "Keep the day"
    NEXT_WORKING_DAY = "next", "Next working day"
    SKIP = "skip", "Skip it"


@dataclass(frozen=True, slots=True, kw_only=True)
class Listed:
    """The meetings of a list, those nearest to now first."""

    which: Which
    meetings: tuple[Meeting, ...]
    may_schedule: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Shown:
    """One meeting with what its card says of it."""

    meeting: Meeting
    series: Series | None = None
    forecast: Forecast = field(default_factory=Forecast)
    may_change: bool = False
    is_over: bool = False
    sig_id: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Scheduled:
    """What was scheduled: meetings, and the series they belong to."""

    meetings: tuple[Meeting, ...]
    series: Series | None = None
    sig: Sig


@dataclass(frozen=True, slots=True, kw_only=True)
class Changed:
    """A meeting after a change, or before one that somebody else came before.

    ``is_stale``: it was changed since the form was opened; nothing is saved.
    ``is_new``: this change is what changed it. ``called_off`` are the meetings that
    went with it, where its series ends.
    """

    meeting: Meeting
    series: Series | None = None
    is_stale: bool = False
    is_new: bool = False
    called_off: tuple[Meeting, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Versions:
    """What was seen of a meeting and its series when a form was opened."""

    meeting: int = 1
    series: int = 1


@dataclass(frozen=True, slots=True, kw_only=True)
class Reshaping:
    """What a change of a series comes to, before or after it is saved.

    ``placed`` are the meetings of the old rule, each with its turn of the new one, in
    the same order. One that stays as it is takes a turn too, so that none takes place
    twice. ``seen`` is what it was worked out from. ``is_stale``: somebody changed the
    series or the meeting since the form was opened, and nothing is saved. ``people``
    counts the members by time zone.
    """

    series: Series
    turns: tuple[Turn, ...] = ()
    placed: tuple[tuple[Meeting, Turn | None], ...] = ()
    people: Mapping[str, int] = field(default_factory=dict)
    seen: Versions = Versions()
    is_stale: bool = False

    @property
    def kept(self) -> list[Meeting]:
        """Those that were moved alone, cancelled or held before: they stay."""
        return [e for e, _ in self.placed if e.moved_from or not e.is_coming]

    @property
    def moved(self) -> list[tuple[Meeting, Turn]]:
        """Those that follow the new rule, each with its turn."""
        return [(e, turn) for e, turn in self.placed if turn and e not in self.kept]

    @property
    def surplus(self) -> list[Meeting]:
        """Those that have no place in it any more."""
        return [e for e, turn in self.placed if not turn and e not in self.kept]


@dataclass(frozen=True, slots=True, kw_only=True)
class SeriesNews:
    """A series with its meetings, for what is said of it.

    ``meetings`` are those to come, ``called_off`` those that its end cancelled.
    """

    series: Series
    meetings: tuple[Meeting, ...] = ()
    called_off: tuple[Meeting, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class HolidayQuestion:
    """A meeting on a public holiday, of which the chair decides."""

    sig_id: int
    meeting: Meeting
    holidays: tuple[Holiday, ...]

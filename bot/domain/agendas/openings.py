"""An agenda as it is shown: its points, what the meeting opens with, and the time."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date

from bot.domain.actions import ActionItem
from bot.domain.agendas import (
    OPEN,
    TAKES_SPACE,
    USUAL_MINUTES,
    AgendaKind,
    OpeningKind,
    in_state,
    is_correctable,
    listed,
)
from bot.domain.clusters import Network
from bot.domain.meetings import (
    AgendaItem,
    AgendaState,
    Meeting,
    MeetingStatus,
    MinutesStatus,
)
from bot.domain.practices import Practice
from bot.domain.registers.networks import is_silent

_BLANK = AgendaItem(
    position=0, kind=AgendaKind.DISCUSSION, title="", minutes=USUAL_MINUTES
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Opening:
    """Something that a meeting opens with, made from what is open; never stored."""

    kind: OpeningKind
    minutes: int = 5
    meeting: Meeting | None = None
    actions: tuple[ActionItem, ...] = ()
    overdue: int = 0
    networks: tuple[Network, ...] = ()
    done: tuple[ActionItem, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Situation:
    """What is open in a group when an agenda is made.

    ``practice`` is the suggestion of the month, ``today`` a day of the home zone,
    ``done`` what was done since the last meeting and is read out.
    """

    meetings: tuple[Meeting, ...] = ()
    actions: tuple[ActionItem, ...] = ()
    done: tuple[ActionItem, ...] = ()
    networks: tuple[Network, ...] = ()
    practice: Practice | None = None
    today: date


def openings(meeting: Meeting, situation: Situation) -> tuple[Opening, ...]:
    """Return what a meeting opens with, but for what its agenda has already."""
    if meeting.status not in OPEN:
        return ()
    found = _approval(meeting, situation), _review(situation), _liaison(situation)
    planned = {each.kind for each in listed(meeting)}
    return tuple(each for each in found if each and each.kind not in planned)


def suggestion(meeting: Meeting, situation: Situation) -> Practice | None:
    """Return a practice that somebody could present, if none is to be presented."""
    is_planned = any(
        each.practice is not None or each.kind == AgendaKind.PRACTICE_PRESENTATION
        for each in in_state(meeting, *TAKES_SPACE)
    )
    is_open = meeting.status in OPEN
    return situation.practice if is_open and not is_planned else None


def last_held(known: Iterable[Meeting], before: Meeting) -> Meeting | None:
    """Return the last meeting that was held before another one."""
    held = (each for each in known if each.status is MeetingStatus.HELD)
    earlier = [each for each in held if each.starts_at < before.starts_at]
    return max(earlier, key=lambda each: (each.starts_at, each.number), default=None)


def _approval(meeting: Meeting, situation: Situation) -> Opening | None:
    """Return the approval of the last minutes, when all have them."""
    last = last_held(situation.meetings, meeting)
    if last is None or last.minutes_status is not MinutesStatus.CIRCULATED:
        return None
    return Opening(kind=OpeningKind.MINUTES, meeting=last)


def _review(situation: Situation) -> Opening | None:
    """Return the review of actions; by their days, so what is late comes first."""
    waiting = [each for each in situation.actions if each.is_open]
    if not waiting and not situation.done:
        return None
    waiting.sort(key=lambda each: (each.due_on or date.max, each.number))
    return Opening(
        kind=OpeningKind.ACTIONS,
        minutes=10,
        actions=tuple(waiting),
        overdue=sum(each.is_overdue(situation.today) for each in waiting),
        done=situation.done,
    )


def _liaison(situation: Situation) -> Opening | None:
    silent = [each for each in situation.networks if is_silent(each, situation.today)]
    return Opening(kind=OpeningKind.NETWORKS, networks=(*silent,)) if silent else None


@dataclass(frozen=True, slots=True, kw_only=True)
class Timing:
    """How long everything takes together, of how many minutes there are."""

    planned: int
    available: int

    @property
    def overrun(self) -> int:
        """By how many minutes it is too long."""
        return max(0, self.planned - self.available)


def timing(meeting: Meeting, openings: Iterable[Opening] = ()) -> Timing:
    """Add up what the meeting goes through, and what it opens with."""
    planned = sum(each.minutes for each in listed(meeting))
    planned += sum(each.minutes for each in openings)
    return Timing(planned=planned, available=meeting.duration_minutes)


@dataclass(frozen=True, slots=True, kw_only=True)
class Presenter:
    """Who presents: a Slack account where there is one, else a name or a role."""

    name: str
    user_id: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Agenda:
    """A meeting's agenda; ``presenters`` are by key.

    ``suggestion`` is a practice that somebody could present. ``own`` are the ids of
    the points that the reader proposed; ``is_open``: it can still change, and
    ``is_running``: the meeting takes place now. ``is_full``: the reader may see what
    the group knows besides. ``is_stale``: what they pressed was overtaken, and nothing
    was changed.
    """

    meeting: Meeting
    timing: Timing
    openings: tuple[Opening, ...] = ()
    suggestion: Practice | None = None
    presenters: Mapping[str, Presenter] = field(default_factory=dict)
    own: frozenset[int] = frozenset()
    is_open: bool = False
    is_running: bool = False
    is_full: bool = True
    may_order: bool = False
    is_stale: bool = False

    @property
    def is_correctable(self) -> bool:
        """Whether one can still say what the meeting did, though it is over."""
        return is_correctable(self.meeting)

    @property
    def points(self) -> tuple[AgendaItem, ...]:
        """What the meeting goes through, in order."""
        return listed(self.meeting)

    @property
    def proposed(self) -> tuple[AgendaItem, ...]:
        """What waits for the chair's word."""
        return in_state(self.meeting, AgendaState.PROPOSED)


@dataclass(frozen=True, slots=True, kw_only=True)
class Choices:
    """What the form of a point offers; names by key, short name and slug.

    ``item`` has no id while it is new; ``person`` is the account that presents it.
    Where ``is_full`` is False, the reader may not see the clusters and networks.
    """

    meeting: Meeting
    item: AgendaItem = _BLANK
    person: str | None = None
    clusters: Mapping[str, str] = field(default_factory=dict)
    networks: Mapping[str, str] = field(default_factory=dict)
    is_full: bool = True
    may_order: bool = False

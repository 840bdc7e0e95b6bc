"""The agenda as displayed: its items, the standing items and the timing."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date

from bot.domain.actions import ActionItem
from bot.domain.group.clusters import Network
from bot.domain.meetings import (
    AgendaItem,
    AgendaState,
    Meeting,
    MeetingStatus,
    MinutesStatus,
)
from bot.domain.meetings.agendas import AgendaKind, accepted_items, in_state
from bot.domain.practices import Practice
from bot.domain.scheduling.agendas import (
    DEFAULT_MINUTES,
    OPEN,
    TAKES_SPACE,
    StandingItemKind,
    is_correctable,
)

_BLANK = AgendaItem(
    position=0, kind=AgendaKind.DISCUSSION, title="", minutes=DEFAULT_MINUTES
)


@dataclass(frozen=True, slots=True, kw_only=True)
class StandingItem:
    """A standing agenda item, derived from the group's open business and not stored."""

    kind: StandingItemKind
    minutes: int = 5
    meeting: Meeting | None = None
    actions: tuple[ActionItem, ...] = ()
    overdue: int = 0
    networks: tuple[Network, ...] = ()  # unused; older programs pass it
    done: tuple[ActionItem, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenBusiness:
    """The group's open business, from which the standing items are derived.

    ``practice`` is the suggested practice of the month, ``today`` is in the group's
    time zone and ``done`` holds the actions completed since the last meeting.
    """

    meetings: tuple[Meeting, ...] = ()
    actions: tuple[ActionItem, ...] = ()
    done: tuple[ActionItem, ...] = ()
    networks: tuple[Network, ...] = ()  # unused; older programs pass it
    practice: Practice | None = None
    today: date


def standing_items(
    meeting: Meeting, business: OpenBusiness
) -> tuple[StandingItem, ...]:
    """Return the standing items that the meeting's agenda does not already cover."""
    if meeting.status not in OPEN:
        return ()
    candidates = _approval(meeting, business), _review(business)
    planned = {item.kind for item in accepted_items(meeting)}
    return tuple(item for item in candidates if item and item.kind not in planned)


def suggestion(meeting: Meeting, business: OpenBusiness) -> Practice | None:
    """Suggest a practice to present, unless a presentation is already planned."""
    is_planned = any(
        item.practice is not None or item.kind == AgendaKind.PRACTICE_PRESENTATION
        for item in in_state(meeting, *TAKES_SPACE)
    )
    is_open = meeting.status in OPEN
    return business.practice if is_open and not is_planned else None


def last_held(meetings: Iterable[Meeting], before: Meeting) -> Meeting | None:
    """Return the last meeting that was held before another one."""
    held = (meeting for meeting in meetings if meeting.status is MeetingStatus.HELD)
    earlier = [meeting for meeting in held if meeting.starts_at < before.starts_at]
    return max(
        earlier, key=lambda meeting: (meeting.starts_at, meeting.number), default=None
    )


def _approval(meeting: Meeting, business: OpenBusiness) -> StandingItem | None:
    """Return the item for approving the last minutes, if they have been circulated."""
    last = last_held(business.meetings, meeting)
    if last is None or last.minutes_status is not MinutesStatus.CIRCULATED:
        return None
    return StandingItem(kind=StandingItemKind.MINUTES, meeting=last)


def _review(business: OpenBusiness) -> StandingItem | None:
    """Return the review of actions, sorted by due date."""
    actions = [action for action in business.actions if action.is_open]
    if not actions and not business.done:
        return None
    actions.sort(key=lambda action: (action.due_on or date.max, action.number))
    return StandingItem(
        kind=StandingItemKind.ACTIONS,
        minutes=10,
        actions=tuple(actions),
        overdue=sum(action.is_overdue(business.today) for action in actions),
        done=business.done,
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class AgendaTiming:
    """The minutes allocated to the agenda and the minutes available."""

    planned: int
    available: int

    @property
    def overrun(self) -> int:
        """The number of minutes by which the agenda overruns."""
        return max(0, self.planned - self.available)


def timing(meeting: Meeting, standing: Iterable[StandingItem] = ()) -> AgendaTiming:
    """Add up the accepted and standing items."""
    planned = sum(item.minutes for item in accepted_items(meeting))
    planned += sum(item.minutes for item in standing)
    return AgendaTiming(planned=planned, available=meeting.duration_minutes)


@dataclass(frozen=True, slots=True, kw_only=True)
class Presenter:
    """A presenter: a Slack user if possible, otherwise a name or role."""

    name: str
    user_id: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Agenda:
    """A meeting's agenda as one reader sees it. ``presenters`` is keyed by party key.

    ``suggestion`` is a practice that could be presented. ``own_item_ids`` holds the ids
    of the reader's proposals. ``is_open`` means it can be edited and ``is_running``
    that the meeting is in progress. ``is_full`` means the reader may see the group's
    other records. ``is_stale`` means the reader's change was rejected because the
    agenda had changed. ``covered`` holds the standing items that its own items replace.
    """

    meeting: Meeting
    timing: AgendaTiming
    sig_id: int = 0
    standing: tuple[StandingItem, ...] = ()
    covered: tuple[StandingItem, ...] = ()
    suggestion: Practice | None = None
    presenters: Mapping[str, Presenter] = field(default_factory=dict)
    own_item_ids: frozenset[int] = frozenset()
    is_open: bool = False
    is_running: bool = False
    is_full: bool = True
    may_order: bool = False
    is_stale: bool = False

    @property
    def is_correctable(self) -> bool:
        """Whether the agenda of this past meeting can still be corrected."""
        return is_correctable(self.meeting)

    @property
    def accepted(self) -> tuple[AgendaItem, ...]:
        """The accepted and completed items, in order."""
        return accepted_items(self.meeting)

    @property
    def proposed(self) -> tuple[AgendaItem, ...]:
        """The items waiting for the chair's decision."""
        return in_state(self.meeting, AgendaState.PROPOSED)


@dataclass(frozen=True, slots=True, kw_only=True)
class AgendaItemOptions:
    """The options for the agenda item modal, as names by key.

    ``item`` has no id while it is new, and ``person`` is the presenter's Slack user id.
    If ``is_full`` is False, the reader may not see the clusters and networks.
    """

    meeting: Meeting
    item: AgendaItem = _BLANK
    person: str | None = None
    clusters: Mapping[str, str] = field(default_factory=dict)
    networks: Mapping[str, str] = field(default_factory=dict)
    is_full: bool = True
    may_order: bool = False

"""What a meeting opens with, in which order its points come, and how they look."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from enum import StrEnum

from bot.domain.actions import ActionItem, ActionStatus
from bot.domain.agendas.points import OPEN, AgendaKind, is_correctable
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

_DONE = {ActionStatus.DONE, ActionStatus.CANCELLED}
_PLANNED = {AgendaState.ACCEPTED, AgendaState.DONE}


class OpeningKind(StrEnum):
    """With what a meeting opens, in this order."""

    MINUTES = "minutes"
    ACTIONS = "actions"
    NETWORKS = "networks"


_OPENING_MINUTES = {
    OpeningKind.MINUTES: 5,
    OpeningKind.ACTIONS: 10,
    OpeningKind.NETWORKS: 5,
}
_SAME_KIND = {
    OpeningKind.MINUTES: AgendaKind.MINUTES_APPROVAL,
    OpeningKind.ACTIONS: AgendaKind.ACTION_REVIEW,
    OpeningKind.NETWORKS: AgendaKind.NETWORK_LIAISON,
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Opening:
    """Something that a meeting opens with, made from what is open; never stored."""

    kind: OpeningKind
    minutes: int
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
    found = (
        _approval(meeting, situation.meetings),
        _review(situation),
        _liaison(situation),
    )
    planned = {each.kind for each in meeting.agenda if each.state in _PLANNED}
    return tuple(
        each for each in found if each and _SAME_KIND[each.kind] not in planned
    )


def suggestion(meeting: Meeting, situation: Situation) -> Practice | None:
    """Return a practice that somebody could present, if none is to be presented."""
    is_planned = any(
        each.practice is not None or each.kind == AgendaKind.PRACTICE_PRESENTATION
        for each in meeting.agenda
        if each.state in {*_PLANNED, AgendaState.PROPOSED}
    )
    is_open = meeting.status in OPEN
    return situation.practice if is_open and not is_planned else None


def _approval(meeting: Meeting, known: Collection[Meeting]) -> Opening | None:
    """Return the approval of the last minutes, when all have them."""
    held = [
        each
        for each in known
        if each.status is MeetingStatus.HELD and each.starts_at < meeting.starts_at
    ]
    last = max(held, key=lambda each: (each.starts_at, each.number), default=None)
    if last is None or last.minutes_status is not MinutesStatus.CIRCULATED:
        return None
    return _opening(OpeningKind.MINUTES, meeting=last)


def _review(situation: Situation) -> Opening | None:
    waiting = [each for each in situation.actions if each.status not in _DONE]
    late = [each for each in waiting if each.is_overdue(situation.today)]
    if not waiting and not situation.done:
        return None
    rest = [each for each in waiting if each not in late]
    ordered = sorted(late, key=_by_day) + sorted(rest, key=_by_day)
    return _opening(
        OpeningKind.ACTIONS,
        actions=tuple(ordered),
        overdue=len(late),
        done=situation.done,
    )


def _by_day(action: ActionItem) -> tuple[date, int]:
    return (action.due_on or date.max, action.number)


def _liaison(situation: Situation) -> Opening | None:
    silent = [each for each in situation.networks if is_silent(each, situation.today)]
    return _opening(OpeningKind.NETWORKS, networks=tuple(silent)) if silent else None


def _opening(
    kind: OpeningKind,
    *,
    meeting: Meeting | None = None,
    actions: tuple[ActionItem, ...] = (),
    overdue: int = 0,
    networks: tuple[Network, ...] = (),
    done: tuple[ActionItem, ...] = (),
) -> Opening:
    return Opening(
        kind=kind,
        minutes=_OPENING_MINUTES[kind],
        meeting=meeting,
        actions=actions,
        overdue=overdue,
        networks=networks,
        done=done,
    )


LISTED = {AgendaState.ACCEPTED, AgendaState.DONE}
_WAITING = {AgendaState.PROPOSED, AgendaState.ACCEPTED}


class Move(StrEnum):
    """Where a point goes in the order."""

    UP = "up"
    DOWN = "down"


@dataclass(frozen=True, slots=True, kw_only=True)
class Timing:
    """How long everything takes together, of how many minutes there are."""

    planned: int
    available: int

    @property
    def overrun(self) -> int:
        """By how many minutes it is too long."""
        return max(0, self.planned - self.available)


def listed(meeting: Meeting) -> tuple[AgendaItem, ...]:
    """Return what the meeting goes through, in order."""
    return _in_order(each for each in meeting.agenda if each.state in LISTED)


def proposed(meeting: Meeting) -> tuple[AgendaItem, ...]:
    """Return what waits for the chair's word, first come first."""
    wanted = AgendaState.PROPOSED
    return _in_order(each for each in meeting.agenda if each.state is wanted)


def put_off(meeting: Meeting) -> tuple[AgendaItem, ...]:
    """Return what goes on in the next meeting."""
    wanted = AgendaState.DEFERRED
    return _in_order(each for each in meeting.agenda if each.state is wanted)


def unfinished(meeting: Meeting) -> tuple[AgendaItem, ...]:
    """Return what was to be spoken about, or proposed, and is not done."""
    return _in_order(each for each in meeting.agenda if each.state in _WAITING)


def _in_order(items: Iterable[AgendaItem]) -> tuple[AgendaItem, ...]:
    return tuple(sorted(items, key=lambda each: (each.position, each.id)))


def moved(
    items: Iterable[AgendaItem], item_id: int, move: Move
) -> tuple[AgendaItem, ...]:
    """Return the same points with one of them a place further up or down.

    The first stays the first when it is moved up, the last the last. Positions count
    from 1 without gaps afterwards.
    """
    order = list(_in_order(items))
    ids = [each.id for each in order]
    if item_id in ids:
        at = ids.index(item_id)
        to = at - 1 if move is Move.UP else at + 1
        if 0 <= to < len(order):
            order[at], order[to] = order[to], order[at]
    return renumbered(order)


def placed(
    items: Iterable[AgendaItem], item_id: int, place: int
) -> tuple[AgendaItem, ...]:
    """Return the same points with one of them at a place that counts from 1."""
    order = list(_in_order(items))
    chosen = [each for each in order if each.id == item_id]
    rest = [each for each in order if each.id != item_id]
    at = min(max(place, 1), len(order)) - 1
    return renumbered([*rest[:at], *chosen, *rest[at:]])


def renumbered(items: Sequence[AgendaItem]) -> tuple[AgendaItem, ...]:
    """Return points with positions from 1, in the order in which they are given."""
    return tuple(
        replace(each, position=place) for place, each in enumerate(items, start=1)
    )


def timing(meeting: Meeting, openings: Iterable[Opening] = ()) -> Timing:
    """Add up what the meeting goes through, and what it opens with."""
    minutes = sum(each.minutes for each in listed(meeting))
    return Timing(
        planned=minutes + sum(each.minutes for each in openings),
        available=meeting.duration_minutes,
    )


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
        return proposed(self.meeting)

    @property
    def put_off(self) -> tuple[AgendaItem, ...]:
        """What goes on in another meeting."""
        return put_off(self.meeting)

    def presenter(self, item: AgendaItem) -> Presenter | None:
        """Return who presents a point."""
        return self.presenters.get(item.presenter or "")


@dataclass(frozen=True, slots=True, kw_only=True)
class Choices:
    """What the form of a point offers; names by key, short name and slug.

    ``item`` is None for a blank one and has no id while it is new; ``person`` is the
    account that presents it. Where ``is_full`` is False, the reader may not see the
    clusters and networks. ``places`` counts the points that are in order, ``place``
    is that of this one.
    """

    meeting: Meeting
    item: AgendaItem | None = None
    person: str | None = None
    clusters: Mapping[str, str] = field(default_factory=dict)
    networks: Mapping[str, str] = field(default_factory=dict)
    is_full: bool = True
    may_order: bool = False
    places: int = 0
    place: int = 0

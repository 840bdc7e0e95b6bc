"""Filters for action lists, and the actions that a meeting reviews or carries over."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from enum import StrEnum

from bot.domain.actions import ActionItem, ActionStatus, ActionView
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.references import RecordKind, is_reference, label, parse
from bot.domain.meetings import Meeting

_UNKNOWN = (
    "I don't recognise “{}” as a filter. Use open, overdue or all, optionally "
    "followed by a meeting or a cluster. For example: /action list all meeting M-4"
)


class ActionStatusFilter(StrEnum):
    """The status filter of an action list."""

    OPEN = "open"
    OVERDUE = "overdue"
    ALL = "all"


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionFilter:
    """The filter of an action list.

    ``cluster`` is the name as typed. ``is_mine`` limits the list to the reader's
    actions.
    """

    which: ActionStatusFilter = ActionStatusFilter.OPEN
    meeting: int | None = None
    cluster: str = ""
    is_mine: bool = False

    @property
    def typed(self) -> str:
        """The filter as it is typed after `/action list`."""
        parts = [self.which.value]
        if self.meeting is not None:
            parts.append(f"meeting {label(RecordKind.MEETING, self.meeting)}")
        if self.cluster:
            parts.append(f"cluster {self.cluster}")
        return " ".join(parts)


def read_filter(typed: str, *, is_mine: bool = False) -> ActionFilter:
    """Parse the arguments of `/action list`, in any order but with a cluster last.

    Raises:
        InvalidInputError: A word is not recognised.
    """
    chosen, words = ActionFilter(is_mine=is_mine), typed.split()
    while words:
        word = words.pop(0)
        lowered = word.lower()
        if lowered in {*ActionStatusFilter}:
            chosen = replace(chosen, which=ActionStatusFilter(lowered))
        elif is_reference(word, RecordKind.MEETING):
            chosen = replace(chosen, meeting=parse(word, RecordKind.MEETING))
        elif lowered == "meeting" and words:
            chosen = replace(chosen, meeting=parse(words.pop(0), RecordKind.MEETING))
        elif lowered in {"cluster", "of"} and words:
            return replace(chosen, cluster=" ".join(words))
        else:
            raise InvalidInputError({"filter": _UNKNOWN.format(word)})
    return chosen


def matches(action: ActionItem, chosen: ActionFilter, *, today: date) -> bool:
    """Whether an action item matches the status and meeting filters."""
    if chosen.meeting is not None and action.meeting != chosen.meeting:
        return False
    if chosen.which is ActionStatusFilter.OVERDUE:
        return action.is_overdue(today)
    return chosen.which is ActionStatusFilter.ALL or action.is_open


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenActions:
    """A group's open action items, with summary counts."""

    actions: tuple[ActionItem, ...]
    today: date

    @property
    def overdue(self) -> int:
        """The number of overdue actions."""
        return sum(each.is_overdue(self.today) for each in self.actions)

    @property
    def without_owner(self) -> int:
        """The number of unassigned actions."""
        return sum(each.owner is None for each in self.actions)

    @property
    def without_date(self) -> int:
        """The number of actions without a due date."""
        return sum(each.due_on is None for each in self.actions)


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionList:
    """A filtered list of action items. ``today`` is in the group's time zone."""

    found: Sequence[ActionView]
    chosen: ActionFilter
    today: date
    sig_id: int
    cluster: str = ""

    @property
    def work(self) -> OpenActions:
        """The open actions in the list."""
        actions = tuple(each.action for each in self.found if each.action.is_open)
        return OpenActions(actions=actions, today=self.today)


# The chair is alerted once an open action has been carried over this many times.
ESCALATE_AFTER = 2


def is_escalated(action: ActionItem) -> bool:
    """Whether it has been carried over often enough to alert the chair."""
    return action.is_open and action.carried >= ESCALATE_AFTER


def to_carry_over(
    actions: Iterable[ActionItem], meeting: Meeting, *, new: Collection[int]
) -> tuple[ActionItem, ...]:
    """Return the open actions that a meeting carries over to the next one.

    These existed before the meeting started and were due by its date or undated.
    ``new`` holds the ids of actions created since it started, which are excluded.
    """
    day = meeting.starts_local.date()
    return tuple(
        each
        for each in actions
        if each.is_open
        and each.meeting != meeting.number
        and each.id not in new
        and (each.due_on is None or each.due_on <= day)
    )


def to_report(
    actions: Iterable[ActionItem],
    *,
    heard: Mapping[int, date],
    last: date | None,
) -> tuple[ActionItem, ...]:
    """Return the actions completed since the last meeting and not yet reported.

    ``heard`` maps action ids to the date they were reported. ``last`` is the date of
    the last meeting held; anything completed earlier is left out, even if it was
    imported later.
    """
    news = [
        each
        for each in actions
        if each.status is ActionStatus.DONE
        and each.done_on is not None
        and (last is None or each.done_on >= last)
        and (each.id not in heard or each.done_on > heard[each.id])
    ]
    return tuple(sorted(news, key=lambda each: (each.done_on, each.number)))


@dataclass(frozen=True, slots=True, kw_only=True)
class EscalatedActions:
    """Actions that need the chair's attention, and the meeting that left them open."""

    actions: Sequence[ActionView]
    today: date
    meeting: str = ""

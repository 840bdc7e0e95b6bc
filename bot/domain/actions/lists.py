"""Filters for action lists, and the actions that a meeting reviews or carries over."""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from enum import StrEnum

from bot.domain.actions.models import ActionItem, ActionStatus, ActionView
from bot.domain.common import dates
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.references import RecordKind, is_reference, label, parse
from bot.domain.common.text import MENTION, decode_slack
from bot.domain.meetings import Meeting

_UNKNOWN = (
    "I don't recognise “{}” as a filter. Use open, overdue or all, optionally "
    "followed by an @name, a meeting or a cluster. For example: "
    "/action list all meeting M-4"
)
_SYNONYMS = {
    **dict.fromkeys(("late", "delayed", "expired"), "overdue"),
    **dict.fromkeys(("pending", "pendings", "outstanding", "active"), "open"),
    **dict.fromkeys(("done", "completed", "closed"), "all"),
    **dict.fromkeys(("my", "me"), "mine"),
}
_FILLERS = (
    "for",
    "from",
    "of",
    "to",
    "assigned",
    "actions",
    "items",
    "tasks",
    "list",
    "points",
)
_FILTER_WORDS = "|".join(("open|overdue|all|mine", *_SYNONYMS, *_FILLERS))
# A pattern for what may follow "due" in a request for a list.
DUE_PERIOD = (
    r"(?:this \w+|next \w+|today|tomorrow|soon"
    r"|(?:before|by|until) (?:(?:the )?end of |\S+ )?[\w./]+(?: 20\d\d)?)"
)
# The period runs up to the next filter.
_DUE = re.compile(
    r"(?i)(?<!\S)due (?P<period>.+?)(?= (?:for |cluster |meeting \S*\d|M-\d|<@)|$)"
)
# A pattern for a line that has nothing but filters.
ONLY_FILTERS = (
    rf"(?:-*(?:{_FILTER_WORDS}|<@[^>]*>|(?:meeting (?:M-)?|M-)\d+)(?: |\??$))*"
    rf"(?:due {DUE_PERIOD}|cluster (?-i:[A-Z]\S*+ ?)+)?$"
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
    actions, and ``user_id`` to those of someone who was mentioned. ``due_by`` is the
    last due date to include.
    """

    status: ActionStatusFilter = ActionStatusFilter.OPEN
    meeting: int | None = None
    cluster: str = ""
    is_mine: bool = False
    user_id: str = ""
    due_by: date | None = None

    @property
    def as_text(self) -> str:
        """The filter as it is typed after `/action list`, without ``due_by``."""
        parts = [self.status.value]
        if self.meeting is not None:
            parts.append(f"meeting {label(RecordKind.MEETING, self.meeting)}")
        if self.user_id:
            parts.append(f"<@{self.user_id}>")
        if self.cluster:
            parts.append(f"cluster {self.cluster}")
        return " ".join(parts)


def parse_filter(text: str, *, is_mine: bool = False) -> ActionFilter:
    """Parse the arguments of `/action list`, in any order but with a cluster last.

    Raises:
        InvalidInputError: A word is not recognised.
    """
    filters = ActionFilter(is_mine=is_mine)
    if mention := MENTION.search(text):
        filters = replace(filters, user_id=mention[1])
    words = decode_slack(MENTION.sub("", text, count=1)).split()
    while words:
        word = words.pop(0)
        lowered = word.lower().strip("-?")
        lowered = _SYNONYMS.get(lowered, lowered)
        if lowered in {*ActionStatusFilter}:
            filters = replace(filters, status=ActionStatusFilter(lowered))
        elif lowered == "mine":
            filters = replace(filters, is_mine=True)
        elif is_reference(word, RecordKind.MEETING):
            filters = replace(filters, meeting=parse(word, RecordKind.MEETING))
        elif lowered == "meeting" and words:
            filters = replace(filters, meeting=parse(words.pop(0), RecordKind.MEETING))
        elif words and (
            lowered in {"cluster", "of"} or _is_for_name(lowered, words[0])
        ):
            return replace(filters, cluster=" ".join(words))
        elif lowered not in _FILLERS:
            raise InvalidInputError({"filter": _UNKNOWN.format(word)})
    return filters


def split_due(text: str, *, today: date) -> tuple[str, date | None, str]:
    """Return a list's other filters, its last due date, and any unreadable period."""
    match = _DUE.search(text)
    if match is None:
        return text, None, ""
    rest = (text[: match.start()] + text[match.end() :]).strip()
    reading = dates.read(match["period"].rstrip("?"), dates.DateContext(day=today))
    if isinstance(reading, dates.ExactDate | dates.PastDate):
        return rest, reading.day, ""
    if isinstance(reading, dates.AmbiguousDate) and reading.days:
        return rest, max(reading.days), ""  # the latest reading hides nothing
    return rest, None, match[0]


def _is_for_name(word: str, following: str) -> bool:
    """Whether two words begin a phrase such as "for France"."""
    is_filter = re.fullmatch(f"{_FILTER_WORDS}|meeting|cluster", following.lower())
    return (
        word == "for" and following.isalpha() and following.istitle() and not is_filter
    )


def matches(action: ActionItem, filters: ActionFilter, *, today: date) -> bool:
    """Whether an action item matches the status, meeting and due date filters."""
    if filters.due_by and (action.due_on is None or action.due_on > filters.due_by):
        return False
    if filters.meeting is not None and action.meeting != filters.meeting:
        return False
    if filters.status is ActionStatusFilter.OVERDUE:
        return action.is_overdue(today)
    return filters.status is ActionStatusFilter.ALL or action.is_open


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenActions:
    """A group's open action items, with summary counts."""

    actions: tuple[ActionItem, ...]
    today: date
    offered: int = 0

    @property
    def overdue(self) -> int:
        """The number of overdue actions."""
        return sum(action.is_overdue(self.today) for action in self.actions)

    @property
    def without_owner(self) -> int:
        """The number of unassigned actions that no one has been offered."""
        return sum(action.owner is None for action in self.actions) - self.offered

    @property
    def without_date(self) -> int:
        """The number of actions without a due date."""
        return sum(action.due_on is None for action in self.actions)


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionList:
    """A filtered list of action items. ``today`` is in the group's time zone.

    ``closable`` are the numbers of those that the reader may mark as done.
    """

    actions: Sequence[ActionView]
    filters: ActionFilter
    today: date
    sig_id: int
    cluster: str = ""
    closable: frozenset[int] = frozenset()
    may_remind: bool = False

    @property
    def open_actions(self) -> OpenActions:
        """The open actions in the list."""
        actions = tuple(view.action for view in self.actions if view.action.is_open)
        offered = sum(bool(view.offered_to) for view in self.actions if not view.owner)
        return OpenActions(actions=actions, today=self.today, offered=offered)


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
    carried = []
    for action in actions:
        existed = action.meeting != meeting.number and action.id not in new
        was_due = action.due_on is None or action.due_on <= day
        if action.is_open and existed and was_due:
            carried.append(action)
    return tuple(carried)


def to_report(
    actions: Iterable[ActionItem],
    *,
    reported_on: Mapping[int, date],
    last: date | None,
) -> tuple[ActionItem, ...]:
    """Return the actions completed since the last meeting and not yet reported.

    ``reported_on`` maps action ids to the date they were reported. ``last`` is the date
    of the last meeting held; anything completed earlier is left out, even if it was
    imported later.
    """
    completed = []
    for action in actions:
        if action.status is not ActionStatus.DONE or action.done_on is None:
            continue
        is_recent = last is None or action.done_on >= last
        reported = reported_on.get(action.id)
        is_unreported = reported is None or action.done_on > reported
        if is_recent and is_unreported:
            completed.append(action)
    return tuple(sorted(completed, key=lambda action: (action.done_on, action.number)))


@dataclass(frozen=True, slots=True, kw_only=True)
class EscalatedActions:
    """Actions that need the chair's attention, and the meeting that left them open."""

    actions: Sequence[ActionView]
    today: date
    meeting: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class DueDatesToMove:
    """A meeting that has moved, and the open actions that are due on its old day."""

    sig_id: int
    meeting: Meeting
    old_day: date
    actions: Sequence[ActionItem]

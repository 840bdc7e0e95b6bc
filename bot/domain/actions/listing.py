"""Which action items a list shows, and which a meeting reads out or carries over."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from enum import StrEnum

from bot.domain.actions import ActionItem, ActionStatus, Shown
from bot.domain.errors import InvalidInputError
from bot.domain.meetings import Meeting
from bot.domain.references import Kind, is_reference, label, parse

_UNKNOWN = (
    "I do not understand “{}” here. /action list takes open, overdue or all, and then "
    "meeting M-4 or cluster and a name, for example: /action list all meeting M-4"
)


class Which(StrEnum):
    """Which action items by where they stand."""

    OPEN = "open"
    OVERDUE = "overdue"
    ALL = "all"


@dataclass(frozen=True, slots=True, kw_only=True)
class Filter:
    """What a list is limited to.

    ``cluster`` is what somebody typed; ``is_mine`` limits it to the reader's own.
    """

    which: Which = Which.OPEN
    meeting: int | None = None
    cluster: str = ""
    is_mine: bool = False

    @property
    def typed(self) -> str:
        """The filter as it is typed after `/action list`."""
        parts = [self.which.value]
        if self.meeting is not None:
            parts.append(f"meeting {label(Kind.MEETING, self.meeting)}")
        if self.cluster:
            parts.append(f"cluster {self.cluster}")
        return " ".join(parts)


def read_filter(typed: str, *, is_mine: bool = False) -> Filter:
    """Read what follows `/action list`: in any order, a cluster last.

    Raises:
        InvalidInputError: a word says nothing here; nothing is left out silently.
    """
    chosen, words = Filter(is_mine=is_mine), typed.split()
    while words:
        word = words.pop(0)
        lowered = word.lower()
        if lowered in {*Which}:
            chosen = replace(chosen, which=Which(lowered))
        elif is_reference(word, Kind.MEETING):
            chosen = replace(chosen, meeting=parse(word, Kind.MEETING))
        elif lowered == "meeting" and words:
            chosen = replace(chosen, meeting=parse(words.pop(0), Kind.MEETING))
        elif lowered in {"cluster", "of"} and words:
            return replace(chosen, cluster=" ".join(words))
        else:
            raise InvalidInputError({"filter": _UNKNOWN.format(word)})
    return chosen


def stands_in(action: ActionItem, chosen: Filter, *, today: date) -> bool:
    """Whether a list of this kind shows an action item, whoever owns it."""
    if chosen.meeting is not None and action.meeting != chosen.meeting:
        return False
    if chosen.which is Which.OVERDUE:
        return action.is_overdue(today)
    return chosen.which is Which.ALL or action.is_open


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenWork:
    """What a group has to do, without saying who: ``actions`` are all that are open."""

    actions: tuple[ActionItem, ...]
    today: date

    @property
    def overdue(self) -> int:
        """How many should have been done by now."""
        return sum(each.is_overdue(self.today) for each in self.actions)

    @property
    def without_owner(self) -> int:
        """How many nobody has taken."""
        return sum(each.owner is None for each in self.actions)

    @property
    def without_date(self) -> int:
        """How many have no day by which they are due."""
        return sum(each.due_on is None for each in self.actions)


@dataclass(frozen=True, slots=True, kw_only=True)
class Listing:
    """A list as one person sees it; ``today`` is a day of the group's home zone."""

    found: Sequence[Shown]
    chosen: Filter
    today: date
    sig_id: int
    cluster: str = ""

    @property
    def work(self) -> OpenWork:
        """What of it is still to be done."""
        actions = tuple(each.action for each in self.found if each.action.is_open)
        return OpenWork(actions=actions, today=self.today)


# So often an open action is carried over before the chair hears of it.
RAISED_AFTER = 2


def is_raised(action: ActionItem) -> bool:
    """Whether it was carried over so often that the chair is to look at it."""
    return action.is_open and action.carried >= RAISED_AFTER


def left_over(
    actions: Iterable[ActionItem], meeting: Meeting, *, new: Collection[int]
) -> tuple[ActionItem, ...]:
    """Return what a meeting found open on its agenda and leaves to the next one.

    That is what was there before it began and was to be done by its day, or has no
    date. ``new`` are the ids of what was recorded since it began: that is new work,
    and so is what is due later; neither is carried over yet.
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


def to_read_out(
    actions: Iterable[ActionItem],
    *,
    heard: Mapping[int, date],
    last: date | None,
) -> tuple[ActionItem, ...]:
    """Return what was done since the last meeting and not read out yet.

    ``heard`` says when each was read out, by its id; ``last`` is the day of the last
    meeting that was held: what was done before it is an old story, also where a file
    brought it in.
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
class Raised:
    """What the chair is to look at; ``meeting`` is the name of one that left it."""

    actions: Sequence[Shown]
    today: date
    meeting: str = ""

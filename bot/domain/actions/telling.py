"""What becomes of an action item: told to whom it concerns, or by a row of a table."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Any

from bot.domain.actions import FINISHED, ActionItem, ActionStatus, Shown
from bot.domain.actions.states import (
    STEPS,
    Event,
    Verb,
    after,
    assigned,
    due,
    possible,
    snoozed,
)
from bot.domain.decisions import Recorded
from bot.domain.meetings import AgendaItem, Meeting
from bot.domain.practices import Practice


def is_true(action: ActionItem, verb: Verb) -> bool:
    """Whether what happened still holds, so that it is worth telling."""
    if verb in {Verb.DONE, Verb.BLOCKED, Verb.CANCELLED}:
        return action.status is ActionStatus(verb)
    if verb in {Verb.REOPENED, Verb.UNBLOCKED, Verb.MOVED, Verb.ASSIGNED}:
        return action.is_open
    return True


@dataclass(frozen=True, slots=True, kw_only=True)
class Notice:
    """A message to one person; ``by_user_id`` is the account of who did it."""

    shown: Shown
    verb: Verb
    today: date
    by_user_id: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Worked:
    """What came of a step; ``is_new`` is False where it was so already.

    ``by`` says who had said it before, as an account or a title.
    """

    shown: Shown
    today: date
    is_new: bool = True
    by: str = ""
    by_user_id: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Story:
    """An action item with what it comes from and belongs to.

    ``meeting`` is its own, or that of its decision. ``section`` is the title of a
    section, ``may_work`` says whether the reader may say how it goes on.
    """

    shown: Shown
    today: date
    may_work: bool
    meeting: Meeting | None = None
    point: AgendaItem | None = None
    decision: Recorded | None = None
    practice: Practice | None = None
    section: str = ""
    said_by_user_id: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Around:
    """What was decided and is to be done because of another thing.

    ``points`` are the titles of the points of a meeting's agenda, by their ids.
    """

    actions: Sequence[Shown]
    decisions: Sequence[Recorded]
    today: date
    points: Mapping[int, str] = field(default_factory=dict)


def verb_of(values: Mapping[str, Any]) -> Verb:
    """Return what the log and the messages say of a change."""
    steps = (each for each in STEPS.values() if each.to == values.get("status"))
    return next((each.verb for each in steps), Verb.EDITED)


def changed(
    action: ActionItem, values: Mapping[str, Any], *, today: date, by: int | None = None
) -> ActionItem:
    """Return an action item with new values, by the names of its fields.

    Raises:
        InvalidInputError: a reason is missing, or a day is over.
        InvalidTransitionError: that cannot be said of it now.
    """
    left = dict(values)
    status = left.pop("status", action.status)
    words = str(left.get("evidence" if status is ActionStatus.DONE else "reason") or "")
    if status not in FINISHED:
        action = _moved(action, status, today=today, by=by, words=words)
    if "due_on" in left:
        action = due(action, left.pop("due_on"), today=today)
    if "snoozed_until" in left:
        action = snoozed(action, left.pop("snoozed_until"), today=today)
    if {"owner", "co_owners"} & {*left}:
        owner = left.pop("owner", action.owner)
        action = assigned(action, owner, left.pop("co_owners", None))
    action = _moved(action, status, today=today, by=by, words=words)
    return replace(action, **left)


def _moved(action: ActionItem, to: ActionStatus, **said: Any) -> ActionItem:
    """Bring it to another state, where there is no other way by the open one."""
    if action.status is to:
        return action
    for event in possible(action):
        if STEPS[event].to is to:
            return after(action, event, **said)
    back = Event.REOPEN if action.status in FINISHED else Event.UNBLOCK
    return _moved(after(action, back, **said), to, **said)

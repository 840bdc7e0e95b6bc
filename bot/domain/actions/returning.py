"""What a row of a table says of an action item, by the rules of each single step."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from typing import Any

from bot.domain.actions import states
from bot.domain.actions.items import FINISHED, ActionItem, ActionStatus
from bot.domain.actions.states import TRANSITIONS, Event
from bot.domain.actions.telling import Verb

_VERBS = {
    ActionStatus.OPEN: Verb.REOPENED,
    ActionStatus.IN_PROGRESS: Verb.STARTED,
    ActionStatus.BLOCKED: Verb.BLOCKED,
    ActionStatus.DONE: Verb.DONE,
    ActionStatus.CANCELLED: Verb.CANCELLED,
}


def verb_of(values: Mapping[str, Any]) -> Verb:
    """Return what the log and the messages say of a change."""
    return _VERBS[values["status"]] if "status" in values else Verb.EDITED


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
        action = states.due(action, left.pop("due_on"), today=today)
    if "snoozed_until" in left:
        action = states.snoozed(action, left.pop("snoozed_until"), today=today)
    if {"owner", "co_owners"} & {*left}:
        owner = left.pop("owner", action.owner)
        action = states.assigned(action, owner, left.pop("co_owners", None))
    action = _moved(action, status, today=today, by=by, words=words)
    return replace(action, **left)


def _moved(action: ActionItem, to: ActionStatus, **said: Any) -> ActionItem:
    """Bring it to another state, where there is no other way by the open one."""
    if action.status is to:
        return action
    for event in states.possible(action):
        if TRANSITIONS[event][action.status] is to:
            return states.after(action, event, **said)
    back = Event.REOPEN if action.status in FINISHED else Event.UNBLOCK
    return _moved(states.after(action, back, **said), to, **said)

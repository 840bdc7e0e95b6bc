"""The action item state machine and the other pure rules for changing an action."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from enum import StrEnum
from typing import Any, NamedTuple

from bot.domain.actions.models import FINISHED, ActionItem, ActionStatus, ActionView
from bot.domain.common.errors import InvalidInputError, InvalidTransitionError
from bot.domain.common.form_input import clean_field
from bot.domain.meetings import AgendaItem, Meeting
from bot.domain.meetings.decisions import RecordedDecision
from bot.domain.practices import Practice

# The maximum length, in characters, of a reason or a result.
MAX_REASON_LENGTH = 300
LONGEST_SNOOZE = timedelta(days=366)


class ActionEvent(StrEnum):
    """An event that changes an action item's status.

    ```mermaid
    stateDiagram-v2
        [*] --> open
        open --> in_progress: start
        open --> done: done
        in_progress --> done: done
        open --> blocked: block
        in_progress --> blocked: block
        blocked --> open: unblock
        blocked --> done: done
        done --> open: reopen
        cancelled --> open: reopen
        open --> cancelled: cancel
        in_progress --> cancelled: cancel
        blocked --> cancelled: cancel
        done --> cancelled: cancel
    ```

    Overdue is derived rather than a status. Completing a blocked action also unblocks
    it, and one cancelled by mistake can be reopened.
    """

    START = "start"
    DONE = "done"
    REOPEN = "reopen"
    BLOCK = "block"
    UNBLOCK = "unblock"
    CANCEL = "cancel"


class ActionChange(StrEnum):
    """The kind of a change, as stored in the audit log and in outbox keys."""

    STARTED = "started"
    DONE = "done"
    REOPENED = "reopened"
    BLOCKED = "blocked"
    UNBLOCKED = "unblocked"
    CANCELLED = "cancelled"
    SNOOZED = "snoozed"
    MOVED = "moved"
    ASSIGNED = "assigned"
    TAKEN_AWAY = "taken_away"
    SPONSORED = "sponsored"
    EVIDENCED = "evidenced"
    LINKED = "linked"
    UNLINKED = "unlinked"
    EDITED = "edited"


class ActionTransition(NamedTuple):
    """A transition's target and sources. ``participle`` completes "It can't be …"."""

    to: ActionStatus
    sources: Collection[ActionStatus]
    verb: ActionChange
    participle: str


_OPEN = ActionStatus.OPEN
_IN_PROGRESS = ActionStatus.IN_PROGRESS
_BLOCKED = ActionStatus.BLOCKED
_DONE = ActionStatus.DONE
_CANCELLED = ActionStatus.CANCELLED
TRANSITIONS: Mapping[ActionEvent, ActionTransition] = {
    ActionEvent.START: ActionTransition(
        _IN_PROGRESS, {_OPEN}, ActionChange.STARTED, "started"
    ),
    ActionEvent.DONE: ActionTransition(
        _DONE, {_OPEN, _IN_PROGRESS, _BLOCKED}, ActionChange.DONE, "done"
    ),
    ActionEvent.REOPEN: ActionTransition(
        _OPEN, FINISHED, ActionChange.REOPENED, "reopened"
    ),
    ActionEvent.BLOCK: ActionTransition(
        _BLOCKED, {_OPEN, _IN_PROGRESS}, ActionChange.BLOCKED, "blocked"
    ),
    ActionEvent.UNBLOCK: ActionTransition(
        _OPEN, {_BLOCKED}, ActionChange.UNBLOCKED, "unblocked"
    ),
    ActionEvent.CANCEL: ActionTransition(
        _CANCELLED,
        {_OPEN, _IN_PROGRESS, _BLOCKED, _DONE},
        ActionChange.CANCELLED,
        "cancelled",
    ),
}
_STATUS_HINTS = {
    _OPEN: "It's open.",
    _IN_PROGRESS: "It's in progress.",
    _BLOCKED: "It's blocked. To unblock it, use /action unblock {ref}.",
    _DONE: "It's already done. To reopen it, use /action reopen {ref}.",
    _CANCELLED: "It has been cancelled. To reopen it, use /action reopen {ref}.",
}


def allowed_events(action: ActionItem) -> tuple[ActionEvent, ...]:
    """Return the events allowed in the action's current status."""
    return tuple(
        event for event in ActionEvent if action.status in TRANSITIONS[event].sources
    )


def apply_event(
    action: ActionItem,
    event: ActionEvent,
    *,
    today: date,
    by: int | None = None,
    words: str = "",
) -> ActionItem:
    """Apply an event to an action item. Repeating an event changes nothing.

    ``by`` is the id of the person acting. ``words`` is the result, or the reason for
    blocking or cancelling.

    Raises:
        InvalidInputError: The reason is missing or the text is too long.
        InvalidTransitionError: The event is not allowed in the current status.
    """
    transition = TRANSITIONS[event]
    if action.status is transition.to:
        return action
    _require(
        action, transition.participle, is_possible=action.status in transition.sources
    )
    is_done = transition.to is _DONE
    is_over = transition.to in FINISHED
    reason = None
    if transition.to in {_BLOCKED, _CANCELLED}:
        reason = validate_text("reason", words, missing="Please give a short reason.")
    evidence = validate_text("evidence", words) if is_done else None
    return replace(
        action,
        status=transition.to,
        done_on=today if is_done else None,
        done_by=by if is_done else None,
        reason=reason or "",
        evidence=evidence or action.evidence,
        snoozed_until=None if is_over else action.snoozed_until,
    )


def validate_text(name: str, raw_text: str, *, missing: str = "") -> str | None:
    """Validate and normalise a reason or a result.

    Raises:
        InvalidInputError: It is too long, or empty when ``missing`` is given.
    """
    return clean_field(name, raw_text, MAX_REASON_LENGTH, empty=missing) or None


def snooze(
    action: ActionItem, until: date | None, *, today: date, moves_due: bool = False
) -> ActionItem:
    """Snooze an action item's reminders until a date.

    A snooze cannot outlast the due date unless ``moves_due`` extends that too.

    Raises:
        InvalidInputError: The date is past, too far ahead or after the due date.
        InvalidTransitionError: The action is done or cancelled.
    """
    _require(action, "snoozed", is_possible=action.is_open)
    if until is None:
        return replace(action, snoozed_until=None)
    if until <= today:
        raise InvalidInputError({"until": "Select a date after today."})
    if until > today + LONGEST_SNOOZE:
        raise InvalidInputError({"until": "Select a date within the next year."})
    if action.due_on is None or until <= action.due_on:
        return replace(action, snoozed_until=until)
    if not moves_due:
        was = "was" if action.due_on < today else "is"
        message = (
            f"{action.ref} {was} due on {action.due_on:%-d %B %Y}, so it can't be "
            f"snoozed until {until:%-d %B %Y}. Select an earlier date, or extend the "
            "due date by ticking the box in the form or with /action due "
            f"{action.ref} {until}."
        )
        raise InvalidInputError({"until": message})
    return replace(action, snoozed_until=until, due_on=until)


def set_due_date(action: ActionItem, on: date | None, *, today: date) -> ActionItem:
    """Set or clear an action item's due date.

    Raises:
        InvalidInputError: The date is in the past.
        InvalidTransitionError: The action is done or cancelled.
    """
    _require(action, "given a new due date", is_possible=action.is_open)
    # Saving an overdue action with its date unchanged is no error.
    if on is not None and on < today and on != action.due_on:
        raise InvalidInputError({"due_on": "That date has passed. Select a later one."})
    until = action.snoozed_until
    # Snoozed until Friday but now due on Tuesday, it would get no reminder in time.
    if until is not None and on is not None and until > on:
        until = None
    return replace(action, due_on=on, snoozed_until=until)


def assign(
    action: ActionItem, owner: str | None, co_owners: tuple[str, ...] | None = None
) -> ActionItem:
    """Assign an action item, removing the new owner from its co-owners.

    Raises:
        InvalidTransitionError: The action is done or cancelled.
    """
    _require(action, "reassigned", is_possible=action.is_open)
    keys = action.co_owners if co_owners is None else co_owners
    others = tuple(dict.fromkeys(key for key in keys if key != owner))
    return replace(action, owner=owner, co_owners=others)


def _require(action: ActionItem, participle: str, *, is_possible: bool) -> None:
    if not is_possible:
        hint = _STATUS_HINTS[action.status].format(ref=action.ref)
        raise InvalidTransitionError(f"{action.ref} can't be {participle}. {hint}")


def still_applies(action: ActionItem, verb: ActionChange) -> bool:
    """Whether a change still applies, so that its notification is worth sending."""
    if verb in {ActionChange.DONE, ActionChange.BLOCKED, ActionChange.CANCELLED}:
        return action.status is ActionStatus(verb)
    if verb in {
        ActionChange.REOPENED,
        ActionChange.UNBLOCKED,
        ActionChange.MOVED,
        ActionChange.ASSIGNED,
    }:
        return action.is_open
    return True


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionNotification:
    """The data for a change notification.

    ``by_user_id`` made the change, or else the person without Slack named ``by``.
    """

    view: ActionView
    verb: ActionChange
    today: date
    by_user_id: str | None = None
    by: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionResult:
    """The result of an operation. ``is_new`` is False if nothing changed.

    ``by`` is then the job title or name of the person who had already made the change.
    """

    view: ActionView
    today: date
    is_new: bool = True
    by: str = ""
    by_user_id: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionDetails:
    """An action item with its linked records.

    ``meeting`` is its own meeting or that of its decision. ``section`` is a section's
    title. ``may_update`` says whether the reader may update the action.
    """

    view: ActionView
    today: date
    may_update: bool
    meeting: Meeting | None = None
    agenda_item: AgendaItem | None = None
    decision: RecordedDecision | None = None
    practice: Practice | None = None
    section: str = ""
    said_by_user_id: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class RelatedRecords:
    """The decisions and action items linked to a record.

    ``agenda_titles`` maps a meeting's agenda item ids to their titles.
    """

    actions: Sequence[ActionView]
    decisions: Sequence[RecordedDecision]
    today: date
    agenda_titles: Mapping[int, str] = field(default_factory=dict)


def verb_of(values: Mapping[str, Any], *, before: ActionStatus = _DONE) -> ActionChange:
    """Return the verb that describes a change in the audit log and notifications."""
    status = values.get("status")
    if status == _OPEN and before not in FINISHED:
        return ActionChange.UNBLOCKED if before is _BLOCKED else ActionChange.EDITED
    steps = (step for step in TRANSITIONS.values() if step.to == status)
    return next((step.verb for step in steps), ActionChange.EDITED)


def apply_changes(
    action: ActionItem, values: Mapping[str, Any], *, today: date, by: int | None = None
) -> ActionItem:
    """Apply new field values to an action item, through the usual rules.

    Raises:
        InvalidInputError: A reason is missing or a date is in the past.
        InvalidTransitionError: The change is not allowed in the current status.
    """
    remaining = dict(values)
    status = remaining.pop("status", action.status)
    text = str(
        remaining.get("evidence" if status is ActionStatus.DONE else "reason") or ""
    )
    # A finished action cannot be changed, so reopen first and finish last: “done” with
    # a new owner reassigns it while it is still open.
    if status not in FINISHED:
        action = _with_status(action, status, today=today, words=text)
    if "due_on" in remaining:
        action = set_due_date(action, remaining.pop("due_on"), today=today)
    if "snoozed_until" in remaining:
        action = snooze(action, remaining.pop("snoozed_until"), today=today)
    if {"owner", "co_owners"} & {*remaining}:
        owner = remaining.pop("owner", action.owner)
        action = assign(action, owner, remaining.pop("co_owners", None))
    action = _with_status(action, status, today=today, by=by, words=text)
    return replace(action, **remaining)


def _with_status(action: ActionItem, to: ActionStatus, **details: Any) -> ActionItem:
    """Change the status, going through open if there is no direct transition."""
    if action.status is to:
        return action
    for event in allowed_events(action):
        if TRANSITIONS[event].to is to:
            return apply_event(action, event, **details)
    # No event undoes a start, but an edited table can set the status back to open.
    if action.status is _IN_PROGRESS:
        return replace(action, status=_OPEN)
    back = ActionEvent.REOPEN if action.status in FINISHED else ActionEvent.UNBLOCK
    return _with_status(apply_event(action, back, **details), to, **details)

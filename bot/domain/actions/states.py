"""What happens to an action item and is told of it: it decides, and touches nothing."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from enum import StrEnum
from typing import Any, NamedTuple

from bot.domain.actions import FINISHED, ActionItem, ActionStatus, Shown
from bot.domain.decisions import Recorded
from bot.domain.errors import InvalidInputError, InvalidTransitionError
from bot.domain.meetings import AgendaItem, Meeting
from bot.domain.practices import Practice
from bot.domain.registers.typed import Typed

# Of a reason, and of what shows that it is done.
MAX_WORDS = 300
LONGEST_SNOOZE = timedelta(days=366)


class Event(StrEnum):
    """What somebody says of an action item.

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

    Overdue is derived, not a state. Whoever says "done" of something that was blocked
    says that nothing is in its way any more; that which was cancelled by mistake is
    reopened.
    """

    START = "start"
    DONE = "done"
    REOPEN = "reopen"
    BLOCK = "block"
    UNBLOCK = "unblock"
    CANCEL = "cancel"


class Verb(StrEnum):
    """What somebody did; the words of the log and of the keys of messages."""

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


class Step(NamedTuple):
    """Where an event leads and from where; ``words`` complete "It cannot be …"."""

    to: ActionStatus
    sources: Collection[ActionStatus]
    verb: Verb
    words: str


_OPEN, _DOING = ActionStatus.OPEN, ActionStatus.IN_PROGRESS
_BLOCKED, _DONE = ActionStatus.BLOCKED, ActionStatus.DONE
_CANCELLED = ActionStatus.CANCELLED
STEPS: Mapping[Event, Step] = {
    Event.START: Step(_DOING, {_OPEN}, Verb.STARTED, "started"),
    Event.DONE: Step(_DONE, {_OPEN, _DOING, _BLOCKED}, Verb.DONE, "done"),
    Event.REOPEN: Step(_OPEN, FINISHED, Verb.REOPENED, "opened again"),
    Event.BLOCK: Step(_BLOCKED, {_OPEN, _DOING}, Verb.BLOCKED, "blocked"),
    Event.UNBLOCK: Step(_OPEN, {_BLOCKED}, Verb.UNBLOCKED, "unblocked"),
    Event.CANCEL: Step(
        _CANCELLED, {_OPEN, _DOING, _BLOCKED, _DONE}, Verb.CANCELLED, "cancelled"
    ),
}
_INSTEAD = {
    _OPEN: "It is open.",
    _DOING: "It is in progress.",
    _BLOCKED: "It is blocked: /action unblock {ref} lets it go on.",
    _DONE: "It is done: /action reopen {ref} opens it again.",
    _CANCELLED: "It was cancelled: /action reopen {ref} opens it again.",
}


def possible(action: ActionItem) -> tuple[Event, ...]:
    """Return what can be said of an action item now."""
    return tuple(each for each in Event if action.status in STEPS[each].sources)


def after(
    action: ActionItem,
    event: Event,
    *,
    today: date,
    by: int | None = None,
    words: str = "",
) -> ActionItem:
    """Return an action item after somebody said something of it.

    ``by`` is the id of who says it, ``words`` the evidence of what is done, or the
    reason why it is blocked or cancelled. What was said before changes nothing.

    Raises:
        InvalidInputError: a reason is missing, or the words are too long.
        InvalidTransitionError: that cannot be said of it now.
    """
    step = STEPS[event]
    if action.status is step.to:
        return action
    _require(action, step.words, is_possible=action.status in step.sources)
    is_done, is_over = step.to is _DONE, step.to in FINISHED
    reason = None
    if step.to in {_BLOCKED, _CANCELLED}:
        reason = checked("reason", words, missing="Say why, in a few words.")
    evidence = checked("evidence", words) if is_done else None
    return replace(
        action,
        status=step.to,
        done_on=today if is_done else None,
        done_by=by if is_done else None,
        reason=reason or "",
        evidence=evidence or action.evidence,
        snoozed_until=None if is_over else action.snoozed_until,
    )


def checked(name: str, words: str, *, missing: str = "") -> str | None:
    """Return a reason, or what shows that it is done, as it is stored.

    Raises:
        InvalidInputError: it is too long, or ``missing`` where there is that sentence.
    """
    typed = Typed({name: words})
    text = typed.text(name, MAX_WORDS, missing=missing)
    typed.require()
    return text


def snoozed(
    action: ActionItem, until: date | None, *, today: date, moves_due: bool = False
) -> ActionItem:
    """Return an action item of which nobody is reminded before a day.

    A snooze ends by the due date; ``moves_due`` puts that date off as well.

    Raises:
        InvalidInputError: the day is not to come, too far away, or after it is due.
        InvalidTransitionError: it is finished, so there is nothing to put off.
    """
    _require(action, "snoozed", is_possible=action.is_open)
    if until is None:
        return replace(action, snoozed_until=None)
    if until <= today:
        raise InvalidInputError({"until": "Choose a day after today."})
    if until > today + LONGEST_SNOOZE:
        raise InvalidInputError({"until": "Choose a day within a year."})
    if action.due_on is None or until <= action.due_on:
        return replace(action, snoozed_until=until)
    if not moves_due:
        was = "was" if action.due_on < today else "is"
        said = (
            f"{action.ref} {was} due on {action.due_on:%-d %B %Y}, so it cannot wait "
            f"until {until:%-d %B %Y} as it is. Choose an earlier day, or move its due "
            "date as well: tick that in the form, or type "
            f"/action due {action.ref} {until}."
        )
        raise InvalidInputError({"until": said})
    return replace(action, snoozed_until=until, due_on=until)


def due(action: ActionItem, on: date | None, *, today: date) -> ActionItem:
    """Return an action item with another due date, or none.

    Raises:
        InvalidInputError: the day is over.
        InvalidTransitionError: it is finished.
    """
    _require(action, "given another date", is_possible=action.is_open)
    if on is not None and on < today and on != action.due_on:
        raise InvalidInputError({"due_on": "That day is over. Choose one to come."})
    until = action.snoozed_until
    if until is not None and on is not None and until > on:
        until = None
    return replace(action, due_on=on, snoozed_until=until)


def assigned(
    action: ActionItem, owner: str | None, co_owners: tuple[str, ...] | None = None
) -> ActionItem:
    """Return an action item of another owner, who is none of its helpers then.

    Raises:
        InvalidTransitionError: it is finished.
    """
    _require(action, "given to somebody else", is_possible=action.is_open)
    helpers = action.co_owners if co_owners is None else co_owners
    kept = tuple(dict.fromkeys(each for each in helpers if each != owner))
    return replace(action, owner=owner, co_owners=kept)


def _require(action: ActionItem, words: str, *, is_possible: bool) -> None:
    if not is_possible:
        said = _INSTEAD[action.status].format(ref=action.ref)
        raise InvalidTransitionError(f"{action.ref} cannot be {words}. {said}")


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

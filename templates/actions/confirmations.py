"""Confirmations of changes to an action item, and notifications to others affected."""

from bot.domain.actions import ActionStatus
from bot.domain.actions.rules import ActionChange, ActionNotification, ActionResult
from templates.actions import formatting
from templates.common.messages import Post
from templates.common.text import mrkdwn, truncate
from templates.common.words import long_date

_SHORT = 300
_UNCHANGED = {
    ActionStatus.DONE: "has already been marked as done",
    ActionStatus.CANCELLED: "has already been cancelled",
    ActionStatus.BLOCKED: "has already been marked as blocked",
    ActionStatus.IN_PROGRESS: "has already been started",
    ActionStatus.OPEN: "is already open",
}
_CHANGED = {
    ActionStatus.DONE: ":white_check_mark: {} is done. Thank you!",
    ActionStatus.CANCELLED: "{} has been cancelled. I'll let those involved know.",
    ActionStatus.BLOCKED: "{} has been marked as blocked. I'll let the chair know.",
    ActionStatus.IN_PROGRESS: "{} is now in progress.",
    ActionStatus.OPEN: "{} is open again.",
}


def changed(worked: ActionResult) -> Post:
    """Confirm the new status with an undo button, or say who had already set it."""
    action = worked.shown.action
    if worked.is_new:
        text = _CHANGED[action.status].format(action.ref)
        return _confirmation(worked, text, may_undo=not action.is_open)
    by = f"<@{worked.by_user_id}>" if worked.by_user_id else mrkdwn(worked.by)
    by = "you" if worked.by == "you" else by
    text = f"{action.ref} {_UNCHANGED[action.status]}" + (f" by {by}" if by else "")
    if action.status is ActionStatus.DONE and action.done_on:
        text += f" on {long_date(action.done_on)}"
    return _confirmation(worked, f"{text}.")


def assigned(worked: ActionResult) -> Post:
    """Confirm the new owner."""
    ref, owner = worked.shown.action.ref, formatting.owner(worked.shown)
    when = "now" if worked.is_new else "already"
    return _confirmation(worked, f"{ref} is {when} assigned to {owner}.")


def taken(worked: ActionResult) -> Post:
    """Confirm that the caller now owns the action."""
    return _confirmation(
        worked, f"{worked.shown.action.ref} is now assigned to you. Thank you!"
    )


def due_date_changed(worked: ActionResult) -> Post:
    """Confirm the new due date."""
    action, when = worked.shown.action, "now" if worked.is_new else "already"
    said = f"is {when} due {long_date(action.due_on)}" if action.due_on else ""
    return _confirmation(worked, f"{action.ref} {said or 'has no due date'}.")


def snoozed(worked: ActionResult) -> Post:
    """Confirm how long reminders are snoozed."""
    action = worked.shown.action
    until = action.snoozed_until
    text = f"{action.ref} is no longer snoozed."
    if until is not None:
        text = f"Reminders for {action.ref} are snoozed until {long_date(until)}."
        if action.due_on == until:
            text += " That's also its due date."
    return _confirmation(worked, text)


def result_added(worked: ActionResult) -> Post:
    """Confirm that the result has been saved."""
    return _confirmation(
        worked, f"The result has been added to {worked.shown.action.ref}."
    )


def linked(worked: ActionResult) -> Post:
    """Confirm what the action is now linked to."""
    action = worked.shown.action
    refs = ", ".join(map(mrkdwn, action.links.values()))
    text = f"is now linked to {refs}" if refs else "is no longer linked to anything"
    return _confirmation(worked, f"{action.ref} {text}.")


def _confirmation(worked: ActionResult, text: str, *, may_undo: bool = False) -> Post:
    """Build a confirmation from the sentence ``text``, the action and its buttons."""
    shown = worked.shown
    buttons = (
        [formatting.button(formatting.REOPEN, shown, text="Undo")] if may_undo else []
    )
    if (
        buttons
        and shown.action.status is ActionStatus.DONE
        and not shown.action.evidence
    ):
        buttons.append(formatting.button(formatting.EVIDENCE, shown))
    buttons.append(formatting.button(formatting.SHOW, shown))
    return Post.of(
        f"{text}\n{formatting.line(shown, worked.today)}", buttons, text=text
    )


def notice(notification: ActionNotification) -> Post:
    """Notify someone of a change to an action item that affects them."""
    shown, action = notification.shown, notification.shown.action
    by = f"<@{notification.by_user_id}>" if notification.by_user_id else "The group"
    title = mrkdwn(truncate(action.title, _SHORT))
    reason = f": {mrkdwn(truncate(action.reason, _SHORT))}" if action.reason else "."
    owner = formatting.owner(shown) or "no one"
    due = long_date(action.due_on) if action.due_on else "none"
    text = {
        ActionChange.DONE: f":white_check_mark: {by} marked *{action.ref}* as done.",
        ActionChange.REOPENED: f"{by} reopened *{action.ref}*.",
        ActionChange.BLOCKED: (
            f":no_entry_sign: {by} marked *{action.ref}* as blocked{reason}"
        ),
        ActionChange.UNBLOCKED: f"{by} unblocked *{action.ref}*.",
        ActionChange.CANCELLED: f"{by} cancelled *{action.ref}*{reason}",
        ActionChange.MOVED: f"{by} changed the due date of *{action.ref}* to {due}.",
        ActionChange.ASSIGNED: f"{by} assigned *{action.ref}* to you.",
        ActionChange.TAKEN_AWAY: f"{by} reassigned *{action.ref}* to {owner}.",
        ActionChange.SPONSORED: (
            f"{by} assigned *{action.ref}* to {owner}, a guest invited by your cluster."
        ),
    }.get(notification.verb, f"{by} updated *{action.ref}*.")
    details = formatting.line(shown, notification.today)
    is_over = notification.verb in {ActionChange.TAKEN_AWAY, ActionChange.SPONSORED}
    rest = (
        formatting.row(shown, formatting.SHOW) if is_over else formatting.buttons(shown)
    )
    return Post.of(f"{text}\n{details}", rest, text=f"{text} {title}")

"""Action item reminders. They avoid "tomorrow" because delivery can be late."""

from collections.abc import Sequence
from datetime import date

from slack_sdk.models.blocks import Block, ButtonElement

from bot.domain.actions import ActionItem, ActionStatus, ActionView
from bot.domain.actions.lists import DueDatesToMove, EscalatedActions
from bot.domain.actions.numbers import MAX_ACTIONS, format_numbers
from bot.domain.actions.reminders import ActionReminder, DueActions, NewAssignments
from templates.actions import formatting as action_formatting
from templates.common.buttons import command_button
from templates.common.messages import (
    Content,
    Post,
    button,
    fallback_text,
    section,
)
from templates.common.text import mrkdwn, truncate
from templates.common.words import count, long_date
from templates.group.members import member_name

TAKE_UP = "action_take_up"
_ESCAPED = 220
_NAME = 80
_CLOSED_TEXTS = {
    ActionStatus.DONE: "Done. Thank you!",
    ActionStatus.CANCELLED: "This is no longer needed.",
    ActionStatus.BLOCKED: "This is blocked. I'll remind you again once it's unblocked.",
}


def reminder(action_reminder: ActionReminder) -> Post:
    """Remind an owner of an action item, or show its new status if that has changed."""
    view = action_reminder.view
    action = view.action
    group = mrkdwn(truncate(action_reminder.sig.name, _NAME))
    line = _title(action)
    if action.due_on is not None:
        line += f"\nDue {long_date(action.due_on)}."
    possessive = "your" if view.owner_user_id or view.people else "your cluster's"
    head = f":bell: *A reminder about {possessive} action in {group}:*"
    if not action_reminder.is_current:
        status = _CLOSED_TEXTS.get(
            action.status, "This has changed since I reminded you."
        )
        head = f"{status} ({group})"
        line = action_formatting.line(
            action_reminder.view, action_reminder.today, with_owner=False
        )
    return Post.of(f"{head}\n{line}", _buttons(action_reminder.view))


def _buttons(view: ActionView) -> Content:
    if view.action.status is not ActionStatus.DONE:
        return action_formatting.buttons(view)
    show = action_formatting.button(action_formatting.SHOW, view)
    return [show, action_formatting.undo_button(view)]


def list_row(view: ActionView, today: date) -> Block:
    """Return an owner's action with the button for its next step."""
    button = action_formatting.button(action_formatting.SHOW, view)
    if view.action.is_open:
        button = action_formatting.button(action_formatting.DONE, view)
    elif view.action.status is ActionStatus.DONE:
        button = action_formatting.undo_button(view)
    return section(action_formatting.line(view, today), button)


def overdue_question(view: ActionView, today: date) -> list[Block]:
    """Ask the owner of a long-overdue action what should happen to it."""
    text = (
        f"{action_formatting.line(view, today, with_owner=False)}\n"
        "Is this done, does it need a new date, or can it be dropped? Otherwise I'll "
        "leave it to the chair."
    )
    update = action_formatting.button(action_formatting.SHOW, view, text="Update")
    return [section(text, update)]


def assigned(assignments: NewAssignments) -> Post:
    """Notify someone of their new action items."""
    group = mrkdwn(truncate(assignments.sig.name, _NAME))
    total = len(assignments.actions)
    meetings = {view.action.meeting for view in assignments.actions}
    source = f" from M-{meetings.pop()}" if len(meetings) == 1 and all(meetings) else ""
    new = "a new action" if total == 1 else f"{total} new actions"
    head = f":pushpin: *You have {new}{source} in {group}*"
    if not any(view.action.is_open for view in assignments.actions):
        head = f"*Your {'action' if total == 1 else 'actions'}{source} in {group}*"
    rows: list[Content] = []
    for view in assignments.actions[:_MAX_ROWS]:
        if assignments.must_join:
            join = button("Join and continue", TAKE_UP, view.sig_id, style="primary")
            rows += [action_formatting.line(view, assignments.today), join]
        elif total == 1:
            rows += [action_formatting.line(view, assignments.today), _buttons(view)]
        else:
            rows.append(list_row(view, assignments.today))
    more = (
        f"… and {total - _MAX_ROWS} more on my Home tab." if total > _MAX_ROWS else ""
    )
    titles = (_title(view.action) for view in assignments.actions)
    return Post.of(head, rows, more, text=fallback_text(head, *titles))


def offer_reminder(offer: NewAssignments) -> Post:
    """Remind someone who hasn't joined yet of their action."""
    group = mrkdwn(truncate(offer.sig.name, _NAME))
    head = f":bell: *A reminder about your action in {group}*"
    return Post.of(head, assigned(offer).blocks[1:])


def due(listed: DueActions) -> Post:
    """Remind an owner of their actions, before a meeting or in a leader's name."""
    group = mrkdwn(truncate(listed.sig.name, _NAME))
    noun = "action" if len(listed.actions) == 1 else "actions"
    head = f"A reminder about your {noun} in {group}"
    if listed.meeting_day:
        day = long_date(listed.meeting_day)
        head = f"Your {noun} in {group} before the meeting on {day}"
    elif listed.sender:
        sender = member_name(listed.sender)
        head = f"{sender} asked me to remind you of your {noun} in {group}"
    head = f":bell: *{head}*"
    rows = (list_row(view, listed.today) for view in listed.actions[:_MAX_ROWS])
    left = len(listed.actions[_MAX_ROWS:])
    titles = (_title(view.action) for view in listed.actions)
    more = f"… and {left} more." if left else ""
    return Post.of(head, rows, more, text=fallback_text(head, *titles))


def _title(action: ActionItem) -> str:
    return f"*{action.ref}* {truncate(mrkdwn(action.title), _ESCAPED)}"


_MAX_ROWS = 15


def carried_over(actions: EscalatedActions) -> Post:
    """Notify the chair of actions that have been carried over a second time."""
    total = count(len(actions.actions), "action was", "actions were")
    text = (
        f"{total} carried over for the second time at the end of "
        f"{actions.meeting}. A smaller task, a new due date or a different owner might "
        "help. Only you can see this."
    )
    return _alert(
        text,
        actions,
        action_formatting.DUE,
        action_formatting.ASSIGN,
        action_formatting.CANCEL,
        action_formatting.SHOW,
    )


def to_assign(actions: EscalatedActions) -> Post:
    """Ask the chair or secretariat to reassign actions that have lost their owner."""
    total = count(len(actions.actions), "open action needs", "open actions need")
    return _alert(
        f":bust_in_silhouette: {total} an owner.",
        actions,
        action_formatting.ASSIGN,
        action_formatting.CANCEL,
        action_formatting.SHOW,
    )


def to_move(due_dates: DueDatesToMove) -> Post:
    """Offer to move due dates to a meeting's new day, one by one or all at once."""
    day = due_dates.meeting.starts_local.date()
    total = count(len(due_dates.actions), "open action is", "open actions are")
    text = (
        f"{due_dates.meeting.ref} has moved to {long_date(day)}, but {total} still due "
        f"on {long_date(due_dates.old_day)}. If you move a due date, I'll let the "
        "owner know."
    )

    def move(label: str, actions: Sequence[ActionItem]) -> ButtonElement:
        refs = format_numbers(action.number for action in actions)
        return command_button(label, f"/action due {refs} {day}", due_dates.sig_id)

    tasks = action_formatting.by_task(due_dates.actions[:MAX_ACTIONS])[:_MAX_ROWS]
    rows = []
    for copies in tasks:
        refs = format_numbers(action.number for action in copies)
        line = f"*{refs}* {truncate(mrkdwn(copies[0].title), _ESCAPED)}"
        rows.append(section(line, move("Move", copies)))
    listed = [action for copies in tasks for action in copies]
    left = len(due_dates.actions) - len(listed)
    move_all = move(f"Move all to {long_date(day)}", listed) if tasks[1:] else None
    more = f"I'll list the other {left} once these have moved." if left else ""
    return Post.of(text, rows, move_all, more)


def _alert(text: str, actions: EscalatedActions, *action_ids: str) -> Post:
    rows = (
        (
            action_formatting.line(view, actions.today),
            [
                *action_formatting.buttons_for_all(view.sig_id, view.numbers),
                action_formatting.button(action_formatting.SHOW, view),
            ]
            if view.copies
            else action_formatting.row(view, *action_ids),
        )
        for view in actions.actions[:_MAX_ROWS]
    )
    left = len(actions.actions) - _MAX_ROWS
    return Post.of(text, rows, f"And {left} more: `/action list`." if left > 0 else "")

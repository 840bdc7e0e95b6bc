"""What people hear after they said something of an action item, and others do."""

from bot.domain.actions import ActionStatus
from bot.domain.actions.states import Notice, Verb, Worked
from templates.actions import words
from templates.documents.words import long_date
from templates.messages import Post
from templates.text import cut, mrkdwn

_SHORT = 300
_BEFORE = {
    ActionStatus.DONE: "is done already",
    ActionStatus.CANCELLED: "was cancelled already",
    ActionStatus.BLOCKED: "is blocked already",
    ActionStatus.IN_PROGRESS: "is in progress already",
    ActionStatus.OPEN: "is open already",
}
_NOW = {
    ActionStatus.DONE: ":white_check_mark: {} is done. Thank you!",
    ActionStatus.CANCELLED: "{} is cancelled. Those who had it are told why.",
    ActionStatus.BLOCKED: "{} is blocked. Those who lead the group are told why.",
    ActionStatus.IN_PROGRESS: "{} is in progress.",
    ActionStatus.OPEN: "{} is open again.",
}


def changed(worked: Worked) -> Post:
    """Say how it stands now, with a way back; or that it was so, and who said it."""
    action = worked.shown.action
    if worked.is_new:
        said = _NOW[action.status].format(action.ref)
        return _answered(worked, said, may_undo=not action.is_open)
    by = f"<@{worked.by_user_id}>" if worked.by_user_id else mrkdwn(worked.by)
    by = "you" if worked.by == "you" else by
    said = f"{action.ref} {_BEFORE[action.status]}" + (f", as {by} said" if by else "")
    if action.status is ActionStatus.DONE and action.done_on:
        said += f", since {long_date(action.done_on)}"
    return _answered(worked, f"{said}. Nothing has changed.")


def assigned(worked: Worked) -> Post:
    """Say whose it is now."""
    ref, owner = worked.shown.action.ref, words.owner(worked.shown)
    when = "now, who is told" if worked.is_new else "already"
    return _answered(worked, f"{ref} belongs to {owner} {when}.")


def taken(worked: Worked) -> Post:
    """Say that it is theirs now."""
    return _answered(worked, f"{worked.shown.action.ref} is yours now. Thank you!")


def moved(worked: Worked) -> Post:
    """Say when it is due now."""
    action, when = worked.shown.action, "now" if worked.is_new else "already"
    said = f"is due {long_date(action.due_on)}" if action.due_on else "has no date"
    return _answered(worked, f"{action.ref} {said} {when}.")


def snoozed(worked: Worked) -> Post:
    """Say until when nobody is reminded."""
    action = worked.shown.action
    until = action.snoozed_until
    said = f"{action.ref} is not snoozed any more."
    if until is not None:
        said = f"No reminder of {action.ref} before {long_date(until)}."
        if action.due_on == until:
            said += " It is due on that day."
    return _answered(worked, said)


def evidenced(worked: Worked) -> Post:
    """Say that what shows it is kept."""
    return _answered(worked, f"Noted with {worked.shown.action.ref}.")


def linked(worked: Worked) -> Post:
    """Say what it belongs to now."""
    action = worked.shown.action
    refs = ", ".join(map(mrkdwn, action.links.values()))
    said = f"belongs to {refs}" if refs else "has no link now"
    return _answered(worked, f"{action.ref} {said}.")


def _answered(worked: Worked, said: str, *, may_undo: bool = False) -> Post:
    """Tell whoever did something what came of it; ``said`` is a sentence."""
    shown = worked.shown
    ways = [words.button(words.REOPEN, shown, text="Undo")] if may_undo else []
    if ways and shown.action.status is ActionStatus.DONE and not shown.action.evidence:
        ways.append(words.button(words.EVIDENCE, shown))
    ways.append(words.button(words.SHOW, shown))
    return Post.of(f"{said}\n{words.line(shown, worked.today)}", ways, text=said)


def notice(found: Notice) -> Post:
    """Tell somebody what became of an action item that concerns them."""
    shown, action = found.shown, found.shown.action
    by = f"<@{found.by_user_id}>" if found.by_user_id else "The group"
    title = mrkdwn(cut(action.title, _SHORT))
    reason = f": {mrkdwn(cut(action.reason, _SHORT))}" if action.reason else "."
    owner = words.owner(shown) or "nobody"
    due = long_date(action.due_on) if action.due_on else "no day"
    text = {
        Verb.DONE: f":white_check_mark: {by} has done *{action.ref}*.",
        Verb.REOPENED: f"{by} has opened *{action.ref}* again.",
        Verb.BLOCKED: f":no_entry_sign: {by} cannot go on with *{action.ref}*{reason}",
        Verb.UNBLOCKED: f"*{action.ref}* can go on: {by} says that nothing blocks it.",
        Verb.CANCELLED: f"{by} has cancelled *{action.ref}*{reason}",
        Verb.MOVED: f"{by} has given *{action.ref}* another date: {due}.",
        Verb.ASSIGNED: f"{by} has given you *{action.ref}*.",
        Verb.TAKEN_AWAY: f"*{action.ref}* belongs to {owner} now. {by} changed that.",
        Verb.SPONSORED: (
            f"{by} has given *{action.ref}* to {owner}, for whom your cluster answers."
        ),
    }.get(found.verb, f"{by} has changed *{action.ref}*.")
    details = words.line(shown, found.today)
    is_over = found.verb in {Verb.TAKEN_AWAY, Verb.SPONSORED}
    rest = words.row(shown, words.SHOW) if is_over else words.buttons(shown)
    return Post.of(f"{text}\n{details}", rest, text=f"{text} {title}")

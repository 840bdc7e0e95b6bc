"""How an action item is put into words: one line, its state, what is missing.

They say which group they are about, so they work in a channel, a direct message and in
App Home alike.
"""

from collections.abc import Iterable, Iterator
from datetime import date

from slack_sdk.models.blocks import Block, ButtonElement

from bot.domain.actions import ActionItem, ActionStatus, Shown
from templates import messages
from templates.documents.words import long_date
from templates.text import cut, mrkdwn

_SHORT = 150
_NAMES = 600
_TIMES = {1: "once", 2: "twice"}
NEEDS_OWNER = ":warning: needs an owner"
NEEDS_DATE = ":warning: needs a date"
STATES = {each: each.replace("_", " ") for each in ActionStatus}


def line(shown: Shown, today: date, *, with_owner: bool = True) -> str:
    """Return an action item on one line of mrkdwn, with what is missing."""
    action = shown.action
    facts = [owner(shown)] if with_owner and shown.owner else []
    facts += _standing(shown, today) if action.is_open else [state(action)]
    if shown.copies:
        left = [each for each in shown.copies if each.action.is_open]
        facts[1:] = [due(left[0].action, today)] if left else []
        if len(left) < len(shown.copies) and left:
            names = ", ".join(f"{mrkdwn(e.owner)} ({e.action.ref})" for e in left)
            facts.append(f"still open: {cut(names, _NAMES)}")
    title = cut(mrkdwn(cut(action.title, _SHORT)), 2 * _SHORT)
    return f"*{ref(shown)}* {title}\n{' · '.join(facts)}"


def ref(shown: Shown) -> str:
    """Return its number, or the range of numbers of its copies."""
    first, *rest = shown.copies or (shown,)
    return f"{first.action.ref} to {rest[-1].action.ref}" if rest else first.action.ref


def _standing(shown: Shown, today: date) -> Iterator[str]:
    """Yield when an open one is due, where it stands, and what it lacks."""
    action = shown.action
    if action.due_on is not None:
        yield due(action, today)
    if action.status is not ActionStatus.OPEN:
        yield STATES[action.status]
    if action.snoozed_until is not None and action.snoozed_until > today:
        yield f"snoozed until {long_date(action.snoozed_until)}"
    if not shown.owner:
        yield NEEDS_OWNER
    if action.due_on is None:
        yield NEEDS_DATE


def owner(shown: Shown) -> str:
    """Return who does it: the account where there is one, else a title or a name."""
    if shown.copies:
        done = sum(not each.action.is_open for each in shown.copies)
        return f"{len(shown.copies)} clusters, {done} done"
    user = shown.owner_user_id
    return f"<@{user}>" if user else mrkdwn(shown.owner)


def helpers(shown: Shown) -> str:
    """Return who helps: accounts where there are, else titles and names."""
    users = shown.helper_user_ids or (None,) * len(shown.helpers)
    named = zip(users, shown.helpers, strict=True)
    return ", ".join(f"<@{user}>" if user else mrkdwn(name) for user, name in named)


def state(action: ActionItem) -> str:
    """Return where it stands, in lower case."""
    said = STATES[action.status]
    if action.status is ActionStatus.DONE and action.done_on:
        return f"{said} on {long_date(action.done_on)}"
    return said


def due(action: ActionItem, today: date) -> str:
    """Return the due date, and whether it is over."""
    if action.due_on is None:
        return "no date"
    if action.due_on == today:
        return "due today"
    was = "was " if action.is_overdue(today) else ""
    return f"{was}due {long_date(action.due_on)}"


def carried(action: ActionItem) -> str:
    """Return how often it was carried over, where that is worth a word."""
    if action.carried == 0 or not action.is_open:
        return ""
    return f"carried over {_TIMES.get(action.carried, f'{action.carried} times')}"


DONE = "action_done"
SNOOZE = "action_snooze"
SHOW = "action_show"
START = "action_start"
BLOCK = "action_block"
UNBLOCK = "action_unblock"
CANCEL = "action_cancel"
REOPEN = "action_reopen"
ASSIGN = "action_assign"
DUE = "action_due"
EVIDENCE = "action_evidence"
LINK = "action_link"
TAKE = "action_take"
_WORDS = {
    DONE: "Done",
    SNOOZE: "Snooze",
    SHOW: "Show",
    START: "Start",
    BLOCK: "Blocked",
    UNBLOCK: "Unblock",
    CANCEL: "Cancel it",
    REOPEN: "Open it again",
    ASSIGN: "Assign",
    DUE: "Change the date",
    EVIDENCE: "Add the result",
    LINK: "Link",
    TAKE: "I do it",
}
# What else can be done about it, on its full card.
MORE = {
    ActionStatus.OPEN: (START, BLOCK, ASSIGN, DUE, LINK, CANCEL),
    ActionStatus.IN_PROGRESS: (BLOCK, ASSIGN, DUE, LINK, CANCEL),
    ActionStatus.BLOCKED: (UNBLOCK, ASSIGN, DUE, LINK, CANCEL),
    ActionStatus.DONE: (REOPEN, EVIDENCE, LINK),
    ActionStatus.CANCELLED: (REOPEN, LINK),
}


def button(action_id: str, shown: Shown, *, text: str = "") -> ButtonElement:
    """Return one button about an action item: it carries its group and its number."""
    said = text or _WORDS[action_id]
    return messages.button(said, action_id, shown.sig_id, shown.action.number)


def row(shown: Shown, *action_ids: str) -> list[Block]:
    """Return some of them in a row."""
    return messages.row(*(button(each, shown) for each in action_ids))


def buttons(shown: Shown) -> list[Block]:
    """Return the buttons that every action item has wherever it is shown."""
    return (
        row(shown, DONE, SNOOZE, SHOW)
        if shown.action.is_open and not shown.copies
        else row(shown, SHOW)
    )


def distinct(actions: Iterable[ActionItem]) -> list[tuple[ActionItem, str]]:
    """Return each task once for a list without owners, with how many have it."""
    groups: dict[object, list[ActionItem]] = {}
    for each in actions:
        groups.setdefault((each.title, each.meeting), []).append(each)
    return [
        (first, f" ({len(rest) + 1} owners)" if rest else "")
        for first, *rest in groups.values()
    ]

"""Action item reminders. They avoid "tomorrow" because delivery can be late."""

from bot.domain.actions import ActionItem, ActionStatus
from bot.domain.actions.listing import OpenWork, Raised
from bot.domain.actions.reminders import Assigned, Nudge
from templates.actions import words
from templates.documents.words import count, long_date
from templates.messages import (
    SECTION_LIMIT,
    Post,
    blocks_of,
    some,
    spoken,
)
from templates.status import tally
from templates.text import cut, mrkdwn

_ESCAPED = 220
_NAME = 80
_TITLES = 10
_OVER = {
    ActionStatus.DONE: "Done. Thank you!",
    ActionStatus.CANCELLED: "This is no longer needed.",
    ActionStatus.BLOCKED: "This is blocked. I'll remind you again once it's unblocked.",
}


def reminder(found: Nudge) -> Post:
    """Remind an owner of an action item, or show its new status if that has changed."""
    action, group = found.shown.action, mrkdwn(cut(found.sig.name, _NAME))
    line = _title(action)
    if action.due_on is not None:
        line += f"\nDue {long_date(action.due_on)}."
    who = "your" if found.shown.owner_user_id else "your cluster's"
    head = f":bell: *A reminder about {who} action in {group}:*"
    if not found.is_waiting:
        status = _OVER.get(action.status, "This has changed since I reminded you.")
        head = f"{status} ({group})"
        line = words.line(found.shown, found.today, with_owner=False)
    return Post.of(f"{head}\n{line}", words.buttons(found.shown))


def assigned(found: Assigned) -> Post:
    """Notify someone of their new action items, each with its buttons."""
    group, total = mrkdwn(cut(found.sig.name, _NAME)), len(found.actions)
    meetings = {each.action.meeting for each in found.actions}
    source = f" from M-{meetings.pop()}" if len(meetings) == 1 and all(meetings) else ""
    new = "a new action" if total == 1 else f"{total} new actions"
    head = f":pushpin: *You have {new}{source} in {group}*"
    rows = [
        (words.line(e, found.today), words.buttons(e)) for e in found.actions[:_MOST]
    ]
    more = f"… and {total - _MOST} more on my Home tab." if total > _MOST else ""
    titles = (_title(each.action) for each in found.actions)
    return Post.of(head, rows, more, text=spoken(head, *titles))


def with_open_work(post: Post, work: OpenWork) -> Post:
    """Append the open actions to a meeting reminder, without naming their owners."""
    if not work.actions:
        return post
    titles = [f"• {_title(each)}{more}" for each, more in words.distinct(work.actions)]
    lines = some(titles, _TITLES, "… and {} more: `/action list`")
    text = spoken(f"*Open actions:* {_numbers(work)}.", *lines, limit=SECTION_LIMIT)
    return Post(text=f"{post.text}\n{text}", blocks=blocks_of(post.blocks, text))


def _numbers(work: OpenWork) -> str:
    """Summarise the gaps as counts, so that no one is singled out."""
    gaps = {
        "overdue": work.overdue,
        "without an owner": work.without_owner,
        "without a due date": work.without_date,
    }
    summary = tally(gaps)
    return f"{len(work.actions)} ({summary})" if summary else str(len(work.actions))


def _title(action: ActionItem) -> str:
    return f"*{action.ref}* {cut(mrkdwn(action.title), _ESCAPED)}"


_MOST = 15


def carried(found: Raised) -> Post:
    """Notify the chair of actions that have been carried over a second time."""
    total = count(len(found.actions), "action")
    verb = "was" if len(found.actions) == 1 else "were"
    text = (
        f"{total} {verb} carried over for the second time at the end of "
        f"{found.meeting}. A smaller task, a new due date or a different owner might "
        "help. Only you can see this."
    )
    return _raised(text, found, words.DUE, words.ASSIGN, words.CANCEL, words.SHOW)


def to_assign(found: Raised) -> Post:
    """Ask the chair or secretariat to reassign actions that have lost their owner."""
    total = count(len(found.actions), "open action")
    verb = "needs" if len(found.actions) == 1 else "need"
    text = (
        f":bust_in_silhouette: {total} {verb} a new owner because someone has left or "
        "the clusters have changed."
    )
    return _raised(text, found, words.ASSIGN, words.CANCEL, words.SHOW)


def _raised(text: str, found: Raised, *action_ids: str) -> Post:
    rows = (
        (words.line(each, found.today), words.row(each, *action_ids))
        for each in found.actions[:_MOST]
    )
    left = len(found.actions) - _MOST
    return Post.of(text, rows, f"And {left} more: `/action list`." if left > 0 else "")

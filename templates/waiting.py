"""`/sig deadlines` and `/sig pending`: what is due, and who has not replied."""

from collections.abc import Iterator
from datetime import date

from bot.domain.group.models import Sig
from bot.domain.waiting.models import (
    ItemKind,
    OpenRequest,
    Waiting,
    WaitingItem,
    comment_item,
    request_item,
)
from templates.common.buttons import command_button
from templates.common.messages import Post, fallback_text, paragraph, section
from templates.common.text import mrkdwn, truncate
from templates.common.words import count, long_date, sentence_case

_MAX_ROWS = 15
_TITLE_LENGTH = 200
_NAMES_LENGTH = 1500
# What an item is called, given its reference and title.
_NAMES = {
    ItemKind.SURVEY: "the survey “{title}”",
    ItemKind.POLL: "the poll *{title}*",
    ItemKind.RECOMMENDATION: "the consultation on *{ref}* {title}",
    ItemKind.VOTE: "the written procedure on *{ref}* {title}",
    ItemKind.INVITATION: "the invitation to *{ref}* {title}",
    ItemKind.ACTION: "*{ref}* {title}",
    ItemKind.SECTION: "the white paper section “{title}”",
    ItemKind.COMMENTS: "the comment period for the white paper",
}
_TASKS = {
    ItemKind.SURVEY: "reply to {}",
    ItemKind.POLL: "vote in {}",
    ItemKind.RECOMMENDATION: "reply to {}",
    ItemKind.VOTE: "vote in {}",
    ItemKind.INVITATION: "reply to {}",
    ItemKind.ACTION: "{}",
    ItemKind.SECTION: "write {}",
}
_COMMANDS = {
    ItemKind.SURVEY: "/sig ask list",
    ItemKind.POLL: "/meeting poll {}",
    ItemKind.RECOMMENDATION: "/whitepaper recommend {}",
    ItemKind.VOTE: "/decision show {}",
    ItemKind.INVITATION: "/meeting rsvp {}",
    ItemKind.ACTION: "/action show {}",
    ItemKind.SECTION: "/whitepaper section {}",
    ItemKind.COMMENTS: "/whitepaper comments",
}


def deadlines(sig: Sig, today: date, waiting: Waiting) -> Post:
    """List the reader's deadlines and the group's closing dates, earliest first."""
    dated = sorted(_dated_items(sig, waiting), key=lambda row: row[0])
    if not dated:
        text = "There are no deadlines at the moment."
        return paragraph(text, command_button("Next meeting", "/meeting next", sig.id))
    rows = []
    for day, text, item in dated:
        late = " (overdue)" if day < today else ""
        rows.append((f"{long_date(day)}{late}: {text}", item))
    return _listing(sig, "*Deadlines*", rows)


def _dated_items(sig: Sig, waiting: Waiting) -> Iterator[tuple[date, str, WaitingItem]]:
    zone = sig.zone_for(None)
    own = {item.key: item for item in waiting.items(zone)}
    for item in own.values():
        if item.due_on:
            yield item.due_on, _TASKS[item.kind].format(_name(item)), item
    others = [request_item(request.record, zone) for request in waiting.requests]
    others += [comment_item(period, zone) for period in waiting.comment_periods]
    for item in others:
        if item.due_on and item.key not in own and item.kind is not ItemKind.INVITATION:
            yield item.due_on, f"{_name(item)} closes", item


def pending(sig: Sig, waiting: Waiting) -> Post:
    """Show which clusters have not replied to each open request."""
    if not waiting.requests:
        text = "No survey, poll, consultation or invitation is waiting for replies."
        return paragraph(
            text, command_button("Show the surveys", "/sig ask list", sig.id)
        )
    rows = []
    for request in waiting.requests:
        item = request_item(request.record, sig.zone_for(None))
        rows.append((f"{sentence_case(_name(item))}\n{_missing(request)}", item))
    return _listing(sig, "*Who hasn't replied yet*", rows)


def _missing(request: OpenRequest) -> str:
    if not request.silent:
        return "Every cluster has replied."
    if not request.may_see_names:
        return f"No reply yet: {count(len(request.silent), 'cluster')}"
    names = ", ".join(sorted(request.silent, key=str.casefold))
    return f"No reply yet: {mrkdwn(truncate(names, _NAMES_LENGTH))}"


def _name(item: WaitingItem) -> str:
    title = mrkdwn(truncate(" ".join(item.title.split()), _TITLE_LENGTH))
    return _NAMES[item.kind].format(ref=mrkdwn(item.ref), title=title)


def _listing(sig: Sig, head: str, rows: list[tuple[str, WaitingItem]]) -> Post:
    shown = rows[:_MAX_ROWS]
    blocks = [
        section(
            text, command_button("View", _COMMANDS[item.kind].format(item.ref), sig.id)
        )
        for text, item in shown
    ]
    more = f"… and {len(rows) - len(shown)} more." if len(rows) > len(shown) else ""
    summary = fallback_text(head, *(text for text, _ in shown))
    return Post.of(head, blocks, more, text=summary)

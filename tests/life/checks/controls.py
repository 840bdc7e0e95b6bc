"""No control on a lasting message is refused as already done or too late."""

import re

from support.slack.lasting import check_current

_REFUSAL = re.compile(
    r"\balready\b|no longer (open|possible)|(has|is|are) (closed|ended|over)|too late"
    r"|out of date|can't be \w+ed"
)
_QUEUED = "SELECT id FROM outbox WHERE redraw_at < datetime(:now, '+61 seconds')"


def check_messages(group):
    if not group.bot.rows(_QUEUED, now=group.bot.now):
        check_current(group.bot.db, group.workspace, group.clock())


def check_press(group, button, event):
    """Check the reply to a button in a message from the outbox."""
    metadata = getattr(button.surface, "metadata", None) or {}
    key = metadata.get("event_payload", {}).get("key")
    if not key or group.bot.rows(_QUEUED, now=group.bot.now):
        return
    # These may well show that something has closed.
    if button.label in {"View", "Show overview"}:
        return
    for reply in event.replies:
        text = reply.body.get("text", "")
        if "has already voted" in text:  # the post is shared, and a vote can be changed
            continue
        if "You already belong to" in text:  # notice of a declined claim isn't redrawn
            continue
        is_refusal = reply.kind == "ephemeral" and _REFUSAL.search(text)
        assert not is_refusal, f"{button.label} in {key} is refused: {text}"

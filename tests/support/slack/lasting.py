"""Checks that no posted message offers something that has been settled."""

from dataclasses import replace

from bot.delivery import drawing
from bot.domain.common.outbox import MessageKind, MessageState
from bot.features.lasting import LASTING
from bot.features.registry import UPDATES
from bot.playground.schema import elements
from storage.common import outbox

# Their buttons only open something, which is never too late.
TIMELESS = {
    MessageKind.CLAIM_DECIDED,
    MessageKind.CLUSTER_PROPOSAL_DECIDED,
    MessageKind.CORRECTION_DECIDED,
    MessageKind.EDITION_PUBLISHED,
    MessageKind.EXTERNAL_INVITED,
    MessageKind.GROUP_SET_UP,
    MessageKind.MEMBER_LEFT,
    MessageKind.MINUTES_CORRECTED,
    MessageKind.PRACTICE_PROPOSAL,
    MessageKind.PRACTICE_REJECTED,
    MessageKind.PRACTICE_REOPENED,
    MessageKind.ROLE_CHANGED,
    MessageKind.ROUND_DISPUTED,
    MessageKind.VOTE_REPLACED,
    MessageKind.MEETING_EMAIL_REMINDER,
}


def controls(blocks):
    return {e["action_id"] for _, e in elements(blocks or []) if "action_id" in e}


def check_declared(kind, blocks):
    is_declared = kind in LASTING or kind in TIMELESS or kind in UPDATES
    assert is_declared or not controls(blocks), f"Declare {kind} in LASTING"


def _follows_members(message):
    return "person" in (message.about or "").split()


def check_current(db, workspace, now):
    """Compare the controls in Slack with those that each message would get now."""
    with db.read() as session:
        rows = outbox.MESSAGES.all(session, state=MessageState.SENT)
    messages = {}
    for row in rows:
        if ":" not in row.recipient:
            messages.setdefault((row.channel_id, row.ts), []).append(row)
    for (channel, ts), parts in messages.items():
        posted = workspace.find_message(channel, ts)
        if posted is None:
            continue
        if not any(part.kind in LASTING for part in parts):
            if len(parts) == 1:
                check_declared(parts[0].kind, posted.blocks)
            continue
        drawings = [drawing.draw(db, part, now) for part in parts]
        # Losing access settles nothing: the reader keeps the message, and is refused.
        if not (drawings[0].may_read or _follows_members(parts[0])):
            continue
        post = drawing.join(drawings)
        if drawing.checksum(post) != parts[0].shown:
            stale = controls(posted.blocks) - controls(post.content()["blocks"])
            is_replaced = "replaced by a later one" in post.text
            assert is_replaced or not stale, f"{parts[0].key} still offers {stale}"


def redrawn(db, message, now):
    """Return what a message shows once it has been sent and then redrawn."""
    return drawing.draw(db, replace(message, state=MessageState.SENT), now).post


def as_posted(slack, channel):
    """Return the first version of each message in a channel."""
    items = list(slack.workspace.published)
    return [i.body for i in items if i.kind == "message" and i.to == channel]

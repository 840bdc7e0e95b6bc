"""Sends a person one message when one event has several notifications for them.

The first notification takes in the others, whose ``thread_key`` then makes them wait
for it. They count as sent once it is, and are sent on their own if it never is.
"""

from bot.domain.common.outbox import MessageKind, MessageState, OutboxMessage
from bot.features.registry import RENDERERS
from bot.services.waiting.notifications import is_unwanted
from storage.common import outbox
from storage.common.database import Database
from templates.common import combined
from templates.common.messages import Post

# None of these is a reply in a thread, is updated later, or has a weekly limit.
KINDS = frozenset(
    {
        MessageKind.PRACTICE_ACCEPTED,
        MessageKind.PRACTICE_REOPENED,
        MessageKind.PRACTICE_CORRECTED,
        MessageKind.PRACTICE_PROPOSAL,
        MessageKind.PRACTICE_TAKEN_UP,
        MessageKind.PRACTICE_CHANGES,
        MessageKind.PRACTICE_EDITED,
        MessageKind.PRACTICE_PICTURE,
        MessageKind.REVIEW_ADVICE,
        MessageKind.REVIEW_ASKED,
        MessageKind.REVIEW_OVER,
        MessageKind.REVIEW_MISSING,
        MessageKind.PAPER_SELECTION,
        MessageKind.PAPER_SUGGESTIONS,
        MessageKind.PAPER_DECIDED,
        MessageKind.PURPOSE_SUGGESTED,
        MessageKind.MINUTES_WITHDRAWN,
        MessageKind.MINUTES_MISSING,
        MessageKind.MEMBER_LEFT,
        MessageKind.CLUSTER_UNREPRESENTED,
        MessageKind.ACTIONS_TO_ASSIGN,
    }
)


def render(db: Database, message: OutboxMessage) -> Post | None:
    """Render a claimed message, with as many others of its event as fit."""
    post = RENDERERS[message.kind](db, message)
    if post is None or message.kind not in KINDS:
        return post
    for other in _due_with(db, message):
        addition = None if is_unwanted(db, other) else RENDERERS[other.kind](db, other)
        longer = combined.join(post, addition) if addition else None
        with db.begin() as session:
            key = message.key if longer else None
            is_pending = outbox.set_thread_key(session, other, key)
        if longer and is_pending:
            post = longer
    return post


def _due_with(db: Database, message: OutboxMessage) -> list[OutboxMessage]:
    with db.read() as session:
        pending = outbox.MESSAGES.all(
            session,
            sig_id=message.sig_id,
            state=MessageState.PENDING,
            recipient=message.recipient,
            due_at=message.due_at,
            kind=sorted(KINDS),
            first_tried_at=None,
        )
    # A message that Slack may have already cannot take in any more.
    keys = {message.key} if message.is_uncertain else {message.key, None}
    return [other for other in pending if other.thread_key in keys]


def sent_as(db: Database, message: OutboxMessage) -> tuple[str, str] | None:
    """Return the channel and id of the sent message that has included this one."""
    if message.kind not in KINDS or message.thread_key is None:
        return None
    with db.read() as session:
        first = outbox.by_key(session, message.thread_key)
    if first is None or first.channel_id is None or first.ts is None:
        return None
    return first.channel_id, first.ts

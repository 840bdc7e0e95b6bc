"""Sends a person one message when one event has several notifications for them.

The first notification takes in the others, whose ``thread_key`` then makes them wait
for it. They count as sent once it is, and are sent on their own if it never is.
"""

from dataclasses import replace

from bot.domain.common.outbox import MessageKind, MessageState, OutboxMessage
from bot.features.registry import RENDERERS
from bot.services.waiting.notifications import is_unwanted
from storage.common import outbox
from storage.common.database import Database
from templates.common import combined
from templates.common.messages import Post

# Reminders are only joined with each other.
_REMINDERS = frozenset({MessageKind.ACTION_REMINDER})
# None of these is a reply in a thread or has a weekly limit.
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
        MessageKind.PRACTICE_IN_DRAFTS,
        MessageKind.PAPER_SELECTION,
        MessageKind.PAPER_SUGGESTIONS,
        MessageKind.PAPER_DECIDED,
        MessageKind.PURPOSE_SUGGESTED,
        MessageKind.MINUTES_WITHDRAWN,
        MessageKind.MINUTES_MISSING,
        MessageKind.MEMBER_LEFT,
        MessageKind.CLAIM_DECIDED,
        MessageKind.ROLE_CHANGED,
        MessageKind.VOTE_REPLACED,
        MessageKind.LATE_OBJECTION,
        MessageKind.CLUSTER_UNREPRESENTED,
        MessageKind.ACTIONS_TO_ASSIGN,
        MessageKind.ACTIONS_ASSIGNED,
        MessageKind.ACTION_OFFERED,
        MessageKind.ACTION_CHANGED,
        MessageKind.MINUTES_EMAIL,
        *_REMINDERS,
    }
)


def render(db: Database, message: OutboxMessage) -> Post | None:
    """Render a claimed message, with as many others of its event as fit."""
    post = RENDERERS[message.kind](db, message)
    if post is None or message.kind not in KINDS:
        return post
    for other in _due_with(db, message):
        # Take it before reading it, so that a later change gets its own notification.
        if not _set_thread_key(db, other, message.key):
            continue
        if longer := _join(db, post, other):
            post = longer
        else:
            _set_thread_key(db, replace(other, thread_key=message.key), None)
    return post


def parts_of(db: Database, message: OutboxMessage) -> list[OutboxMessage]:
    """Return a message that has just been rendered, and those that it has taken in."""
    others = _due_with(db, message)
    return [message, *(other for other in others if other.thread_key == message.key)]


def _set_thread_key(db: Database, message: OutboxMessage, key: str | None) -> bool:
    with db.begin() as session:
        return outbox.set_thread_key(session, message, key)


def _join(db: Database, post: Post, other: OutboxMessage) -> Post | None:
    addition = None if is_unwanted(db, other) else RENDERERS[other.kind](db, other)
    if addition is None:
        return None
    if other.kind is MessageKind.MINUTES_EMAIL:  # first, to give the email its subject
        return combined.join(addition, post)
    return combined.join(post, addition)


def _due_with(db: Database, message: OutboxMessage) -> list[OutboxMessage]:
    kinds = _REMINDERS if message.kind in _REMINDERS else KINDS - _REMINDERS
    with db.read() as session:
        pending = outbox.MESSAGES.all(
            session,
            sig_id=message.sig_id,
            state=MessageState.PENDING,
            recipient=message.recipient,
            due_at=message.due_at,
            kind=sorted(kinds),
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

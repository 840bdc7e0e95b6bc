"""Renders a posted message again, from its records as they are now."""

import json
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime

from bot.domain.common.errors import NotFoundError
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.text import digest
from bot.features.lasting import LASTING, Lasting
from bot.features.registry import RENDERERS
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.overview import message_limits, subjects
from bot.services.overview.subjects import Subject
from storage.common.database import Database
from templates.common import combined
from templates.common.messages import Post, paragraph
from templates.overview import outcomes
from templates.overview.digests import with_deferred, without_controls


@dataclass(frozen=True, slots=True, kw_only=True)
class Drawing:
    """What one outbox row shows now, what it is ``about``, and when it is next due."""

    post: Post
    about: str
    due_at: datetime | None
    is_settled: bool
    may_read: bool


def draw(
    db: Database, message: OutboxMessage, now: datetime, *, post: Post | None = None
) -> Drawing:
    """Render a row or its outcome; pass the ``post`` if it has just been rendered."""
    lasting = LASTING.get(message.kind, Lasting())
    # A loader reads the time from its message.
    message = replace(message, due_at=now) if message.is_posted else message
    subject = Subject()
    outcome = paragraph(lasting.outcome or outcomes.NOT_NEEDED)
    may_read = not message.sig_id
    with suppress(NotFoundError), db.read() as session:
        work = UnitOfWork.for_group(session, message.sig_id, now)
        subject = lasting.find(work, message)
        may_read = subjects.may_read(work, message, subject, lasting.needs)
        note = outcomes.reply_note(subject.rsvp) or lasting.outcome
        outcome = outcomes.outcome(
            subject.record, work.sig, now, note=note, revision=subject.revision
        )
    if not (may_read or lasting.is_public):
        outcome = paragraph(outcomes.NOT_NEEDED)
    elif post is None and message.kind in RENDERERS:
        post = with_additions(db, message, RENDERERS[message.kind](db, message))
        if post is None and message.kind is MessageKind.ACTION_DIGEST:
            # The later digest doesn't repeat the news that was deferred to this one.
            outcome = without_controls(with_additions(db, message, outcome) or outcome)
    # It keeps following a record that has dropped out of it, as that may be undone.
    earlier = (tag for tag in (message.about or "").split() if ":" in tag)
    due_at = subject.next_deadline(now)
    # Until its deadline, a request can fall back to someone who was relieved of it.
    tags = {*earlier, *subject.tags, *(lasting.also if post or due_at else ())}
    return Drawing(
        post=post or outcome,
        about=" ".join(sorted(tags)),
        due_at=due_at,
        is_settled=post is None,
        may_read=may_read,
    )


def with_additions(
    db: Database, message: OutboxMessage, post: Post | None
) -> Post | None:
    """Add to a weekly digest the messages that were deferred to it."""
    if post is None or message.kind is not MessageKind.ACTION_DIGEST:
        return post
    deferred = message_limits.included_in_digest(db, message) or ()
    return with_deferred(post, (RENDERERS[each.kind](db, each) for each in deferred))


def join(drawings: Sequence[Drawing]) -> Post:
    """Return the message that these rows were sent as."""
    post = drawings[0].post
    for drawing in drawings[1:]:
        post = combined.join(post, drawing.post) or post
    return post


def checksum(post: Post) -> str:
    """Identify a message's content without keeping its text."""
    return digest(json.dumps((post.preferred or post).content(), sort_keys=True))

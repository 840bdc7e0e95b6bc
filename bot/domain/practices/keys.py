"""Outbox keys of messages about practices."""

from bot.domain.common.outbox import MessageKind
from bot.domain.common.typed_keys import TypedKey


class RevisionNoticeKey(
    TypedKey, template="practice:{practice_id}:r{revision}:{kind}:{recipient_id}"
):
    """Tells the chair or secretariat that a revision needs their decision."""

    practice_id: int
    revision: int
    kind: MessageKind
    recipient_id: int

"""Outbox keys of messages about the white paper."""

from bot.domain.common.typed_keys import TypedKey


class ForwardedCommentKey(
    TypedKey, template="practice:{practice_id}:proposal:{comment_id}"
):
    """Forwards a comment on a practice's box to the practice's author."""

    practice_id: int
    comment_id: int

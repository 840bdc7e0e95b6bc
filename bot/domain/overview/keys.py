"""Outbox keys of messages about downtime and erasures."""

from bot.domain.common.typed_keys import TypedKey


class DowntimeKey(TypedKey, template="absence:{sig_id}:{since}"):
    """Tells the chair of a period of downtime; ``since`` is a Unix time."""

    sig_id: int
    since: int


class ErasureReviewKey(TypedKey, template="erasure:{token}:{reader_id}"):
    """Sends someone the places that may still name an erased person."""

    token: str
    reader_id: int

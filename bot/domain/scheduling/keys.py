"""Outbox keys of messages about changes to meetings."""

from bot.domain.common.typed_keys import TypedKey


class SupersededKey(TypedKey, template="{original}:overtaken:{sequence}"):
    """Replaces a posted announcement that the change ``sequence`` has outdated."""

    original: str
    sequence: int

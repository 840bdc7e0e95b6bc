"""The renderer of each outbox message kind; they run at send time, on current data."""

from collections.abc import Mapping
from datetime import datetime
from typing import Protocol

from bot.domain.outbox import Message, MessageKind
from bot.rendering import group, meetings, operations, practices, whitepaper
from bot.rendering.common import Earlier, Render
from bot.services import matching
from storage.database import Database


class Instead(Protocol):
    """Abandons a message and runs a fallback, in one transaction."""

    def __call__(
        self, db: Database, message: Message, *, worker: str, reason: str, now: datetime
    ) -> None:
        """Run the fallback; ``reason`` is Slack's error code."""


RENDER: Mapping[MessageKind, Render] = {
    **group.RENDER,
    **practices.RENDER,
    **meetings.RENDER,
    **whitepaper.RENDER,
    **operations.RENDER,
}
# Not Slack messages: their carrier renders them itself.
CARRIED = frozenset(
    {
        MessageKind.MEETING_FILE,
        MessageKind.MEETING_MAIL,
        MessageKind.CALL_FILES,
        MessageKind.LETTER,
    }
)
# These update an earlier message, so they are idempotent.
UPDATES: Mapping[MessageKind, Earlier] = {
    **group.UPDATES,
    **practices.UPDATES,
    **meetings.UPDATES,
}
# These have a fallback when delivery fails, so the chairs are not notified.
INSTEAD: Mapping[MessageKind, Instead] = {
    MessageKind.INTRODUCTION: matching.introduce_directly,
}

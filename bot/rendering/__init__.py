"""What each kind of message says: rendered when it is sent, from what is true then."""

from collections.abc import Mapping
from datetime import datetime
from typing import Protocol

from bot.domain.outbox import Message, MessageKind
from bot.rendering import group, meetings, operations, practices, whitepaper
from bot.rendering.common import Earlier, Render
from bot.services import matching
from storage.database import Database


class Instead(Protocol):
    """Gives a message up and does something else, in one transaction."""

    def __call__(
        self, db: Database, message: Message, *, worker: str, reason: str, now: datetime
    ) -> None:
        """Do it; ``reason`` is Slack's word for what does not work."""


RENDER: Mapping[MessageKind, Render] = {
    **group.RENDER,
    **practices.RENDER,
    **meetings.RENDER,
    **whitepaper.RENDER,
    **operations.RENDER,
}
# These are no messages of Slack: who takes them out makes them too.
CARRIED = frozenset(
    {
        MessageKind.MEETING_FILE,
        MessageKind.MEETING_MAIL,
        MessageKind.CALL_FILES,
        MessageKind.LETTER,
    }
)
# These change an earlier message: doing it twice is doing it once.
UPDATES: Mapping[MessageKind, Earlier] = {
    **group.UPDATES,
    **practices.UPDATES,
    **meetings.UPDATES,
}
# Where these cannot be delivered there is another way, and the chairs hear nothing.
INSTEAD: Mapping[MessageKind, Instead] = {
    MessageKind.INTRODUCTION: matching.introduce_directly,
}

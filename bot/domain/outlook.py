"""What lies ahead of a group, for its page in Slack and the summary by e-mail."""

from collections.abc import Sequence
from dataclasses import dataclass

from bot.domain.actions import Shown
from bot.domain.meetings import Meeting
from bot.domain.whitepaper import Edition


@dataclass(frozen=True, slots=True, kw_only=True)
class Outlook:
    """The next meetings, the open actions by their day, and the newest edition."""

    meetings: Sequence[Meeting] = ()
    actions: Sequence[Shown] = ()
    edition: Edition | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class GroupPage:
    """The canvas of a group; it has no ``canvas_id`` while it is being made."""

    sig_id: int
    channel_id: str
    canvas_id: str = ""
    fingerprint: str = ""

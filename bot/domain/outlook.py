"""A group's upcoming meetings and open work, for its canvas and email digest."""

from collections.abc import Sequence
from dataclasses import dataclass

from bot.domain.actions import Shown
from bot.domain.meetings import Meeting
from bot.domain.whitepaper import Edition


@dataclass(frozen=True, slots=True, kw_only=True)
class Outlook:
    """The next meetings, the open actions by due date, and the latest edition."""

    meetings: Sequence[Meeting] = ()
    actions: Sequence[Shown] = ()
    edition: Edition | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class GroupPage:
    """A group's canvas; ``canvas_id`` is empty while it is being created."""

    sig_id: int
    channel_id: str
    canvas_id: str = ""
    fingerprint: str = ""

"""What the minutes template and the printed minutes are made from."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime

from bot.domain.meetings import Meeting
from bot.domain.minutes.approvals import Approval
from bot.domain.minutes.models import MinutedAction
from bot.domain.practices.images import Picture


@dataclass(frozen=True, slots=True, kw_only=True)
class GroupDesign:
    """A group's name, language and colour, and its logo if it has one."""

    group: str
    language: str
    accent: str
    pictures: tuple[Picture, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesTemplate:
    """The open business of a meeting. ``replies`` are by cluster name."""

    design: GroupDesign
    meeting: Meeting
    prepared_at: datetime
    replies: Mapping[str, str]
    approvals: tuple[Approval, ...]
    actions: tuple[MinutedAction, ...]
    finished: tuple[MinutedAction, ...]

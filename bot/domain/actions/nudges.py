"""The reminders that a leader sends to the owners of actions."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from enum import Enum, auto

from bot.domain.actions.models import ActionView
from bot.domain.actions.numbers import leading_numbers
from bot.domain.group.members import Member

_REFERENCE = re.compile(r"(?i)^#?\d|\bA-?\d")
_SUBJECT = re.compile(
    r"(?is)(?:^|\s)(?:about|re|regarding|on|(?:of|for) (?:his|her|the|their)"
    r"|(?<=\w )(?<!all )the(?! (?:owner|late|over|open|member)))\b(.*)|\b(?:of|for) $"
)
_FILLERS = re.compile(
    r"(?i)(?<!\S)(?:every(?:one|body)|all|overdue|late|open|the|owners?|actions?"
    r"|items|people|members|please|again|those|who|is|are|with)(?![^\s,.!])"
)


class Obstacle(Enum):
    """Why someone won't be reminded."""

    UNREACHABLE = auto()
    PAUSED = auto()
    ALREADY_REMINDED = auto()


@dataclass(frozen=True, slots=True, kw_only=True)
class Nudge:
    """One owner's reminder, which would arrive on ``day``."""

    owner: Member
    actions: tuple[ActionView, ...]
    day: date
    last_sent: date | None
    obstacle: Obstacle | None


@dataclass(frozen=True, slots=True, kw_only=True)
class NudgePlan:
    """Who is reminded of what; ``unowned`` are the actions without anyone to remind."""

    sig_id: int
    nudges: tuple[Nudge, ...]
    unowned: tuple[ActionView, ...]

    @property
    def possible(self) -> list[Nudge]:
        """The reminders that can be sent."""
        return [nudge for nudge in self.nudges if nudge.obstacle is None]


def parse_request(text: str) -> tuple[Sequence[int], str, str]:
    """Split "Anna about the logo" into any numbers, whom it names, and its subject."""
    reference = _REFERENCE.search(text)
    numbers = leading_numbers(text[reference.start() :])[0] if reference else ()
    head = text[: reference.start()] if reference else text
    who = _FILLERS.sub("", _SUBJECT.sub("", head)).strip(" ,.:!")
    return numbers, who, "".join(_SUBJECT.findall(head))

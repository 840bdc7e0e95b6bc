"""A group's upcoming meetings and open work, for its canvas and email digest."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from bot.domain.actions import ActionView
from bot.domain.group.mailboxes import EmailRequest, LinkPurpose, Mailbox
from bot.domain.group.models import Sig
from bot.domain.meetings import Meeting
from bot.domain.waiting.models import Waiting
from bot.domain.whitepaper import Edition


@dataclass(frozen=True, slots=True, kw_only=True)
class Upcoming:
    """The next meetings, the open actions by due date, and the latest edition."""

    meetings: Sequence[Meeting] = ()
    actions: Sequence[ActionView] = ()
    edition: Edition | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class EmailContent:
    """The content of an email; only a digest has ``upcoming`` and ``waiting``."""

    sig: Sig
    to: Mailbox
    purpose: LinkPurpose
    requests: Sequence[EmailRequest]
    upcoming: Upcoming | None = None
    waiting: Waiting | None = None
    today: date = date.min

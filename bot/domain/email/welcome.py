"""What someone's first email tells them about their invitation."""

from dataclasses import dataclass

from bot.domain.group.members import MemberEntry
from bot.domain.group.models import Sig


@dataclass(frozen=True, slots=True, kw_only=True)
class Welcome:
    """An invitation to a group; ``inviter`` is None if unknown or no longer in it."""

    sig: Sig
    invitee: MemberEntry
    inviter: MemberEntry | None

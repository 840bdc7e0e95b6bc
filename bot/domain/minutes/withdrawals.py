"""The withdrawal of posted minutes, as it is reported."""

from dataclasses import dataclass

from bot.domain.actions import ActionView
from bot.domain.meetings import Decision, Meeting


@dataclass(frozen=True, slots=True, kw_only=True)
class Withdrawal:
    """Withdrawn minutes, with the current state of the records that they had changed.

    ``revision`` is the earlier version that applies again, or 0. ``was_posted`` is
    False if the minutes were withdrawn before they reached the channel. ``kept`` names
    the new records that stay because someone has acted on them. ``is_uncirculated``
    means that only a version before ``revision`` has been circulated. ``replaced``
    names the records that changed because moved minutes replaced others.
    """

    sig_id: int
    meeting: Meeting
    reason: str = ""
    revision: int = 0
    was_posted: bool = True
    decisions: tuple[Decision, ...] = ()
    actions: tuple[ActionView, ...] = ()
    kept: tuple[str, ...] = ()
    approvals: tuple[str, ...] = ()
    is_uncirculated: bool = False
    replaced: tuple[str, ...] = ()

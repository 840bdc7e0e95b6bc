"""Whether someone's place in Slack still gives them access to a group."""

from dataclasses import dataclass, replace

from bot.domain.common.permissions import Role


@dataclass(frozen=True, slots=True, kw_only=True)
class ChannelRoster:
    """A complete list of the accounts in a channel."""

    channel_id: str
    is_private: bool
    user_ids: frozenset[str]


@dataclass(frozen=True, slots=True, kw_only=True)
class Presence:
    """What was last known of a member's place in Slack.

    Only a change ends access. Someone who was never ``seen_in`` the channel has not
    left it, for example after a move, and the chair may give a Slack guest any role.
    """

    person_id: int
    user_id: str
    role: Role
    seen_in: str | None
    may_be_slack_guest: bool
    is_suspended: bool = False


def updated(
    known: Presence, channel: ChannelRoster | None, *, is_guest: bool | None
) -> Presence:
    """Apply Slack's answers; None means that there was none, which changes nothing."""
    may_be_guest = known.may_be_slack_guest or known.role is Role.EXTERNAL
    is_inside = channel is not None and known.user_id in channel.user_ids
    if known.is_suspended:
        is_back = is_inside or known.seen_in is None
        if not (is_back and (may_be_guest or is_guest is False)):
            return known
    seen_in = known.seen_in
    has_left = False
    if channel is not None:
        was_inside = channel.is_private and seen_in == channel.channel_id
        has_left = was_inside and not is_inside
        seen_in = channel.channel_id if is_inside or has_left else None
    return replace(
        known,
        seen_in=seen_in,
        may_be_slack_guest=known.may_be_slack_guest and is_guest is not False,
        is_suspended=has_left or bool(is_guest and not may_be_guest),
    )

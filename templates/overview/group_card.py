"""The reply to a bare `/sig`: what the group is for, and who is in it."""

from collections.abc import Iterator

from slack_sdk.models.blocks import HeaderBlock

from bot.domain.common.permissions import Role
from bot.domain.group.members import Roster
from bot.domain.group.models import Sig
from templates.common import buttons
from templates.common.messages import Post, fallback_text
from templates.common.text import mrkdwn, plain, truncate
from templates.group.members import member_name

_NAME = 150
_OBJECTIVES = 400
_CONTACTS = {Role.CHAIR: "Chair", Role.SECRETARIAT: "Secretariat"}


def card(sig: Sig, roster: Roster) -> Post:
    """Show the group's objectives, leaders and size."""
    objectives = mrkdwn(truncate(sig.objectives, _OBJECTIVES))
    people = "\n".join(_people(roster))
    first, second = buttons.INTENT_ACTIONS
    return Post.of(
        "",
        HeaderBlock(text=plain(sig.name, _NAME)),
        objectives,
        people,
        buttons.button("Members", first, sig.id, argument="/sig members"),
        buttons.button("Clusters", second, sig.id, argument="/sig clusters"),
        # For someone who has already joined, this action only shows their summary.
        buttons.button("My tasks", buttons.START, sig.id),
        buttons.button("Help", buttons.HELP, sig.id),
        text=fallback_text(mrkdwn(sig.name), objectives, people),
    )


def _people(roster: Roster) -> Iterator[str]:
    members = [entry.member for entry in roster.entries if entry.member.is_active]
    for role, label in _CONTACTS.items():
        if names := [member_name(m) for m in members if m.membership.role is role]:
            yield f"*{label}:* {', '.join(names)}"
    guests = sum(m.membership.role is Role.EXTERNAL for m in members)
    yield f"*Members:* {len(members) - guests}"
    if guests:
        yield f"*Guests:* {guests}"

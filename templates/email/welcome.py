"""The opening of someone's first email: who invited them, to which group and why."""

from bot.domain.common.permissions import Role
from bot.domain.common.text import normalise_line
from bot.domain.email.welcome import Welcome
from bot.domain.group.members import MemberEntry
from templates.group import labels as group_labels


def introduction(welcome: Welcome, inviter_name: str) -> str:
    """Return the paragraphs that explain why this person gets an email."""
    sig = welcome.sig
    invitee = welcome.invitee
    person = invitee.member.person
    membership = invitee.member.membership
    if person.user_id:
        return f"You asked in Slack for emails from {normalise_line(sig.name)}.\n\n"
    invited = "You've been invited"
    if welcome.inviter:
        invited = f"{_describe(welcome.inviter, inviter_name)} has invited you"
    invited += f" to the group “{sig.name}”"
    if membership.role is Role.EXTERNAL:
        invited += " as a guest"
    elif invitee.cluster:
        invited += f" to represent {invitee.cluster.name}"
    lines = [f"Hello {person.display_name},", f"{invited}."]
    if membership.purpose:
        lines.append(f"Reason for the invitation: {membership.purpose}")
    if sig.objectives:
        lines.append(f"The group's objectives: {sig.objectives}")
    lines.append(
        "I'm Convenor, the group's assistant. You don't need an account or a "
        "password to take part."
    )
    return "".join(f"{normalise_line(line)}\n\n" for line in lines)


def _describe(inviter: MemberEntry, name: str) -> str:
    role = group_labels.ROLES[inviter.member.membership.role].lower()
    position = f"{role}, {inviter.cluster.name}" if inviter.cluster else role
    return f"{name or 'Someone in the group'} ({position})"

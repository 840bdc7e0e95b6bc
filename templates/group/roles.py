"""The handover form, and messages about new roles and people who have left."""

from collections.abc import Iterable

from slack_sdk.models.blocks import ButtonElement
from slack_sdk.models.views import View

from bot.domain.common.permissions import Role
from bot.domain.group.changes import (
    ChairNotice,
    DepartureNotice,
    Handover,
    ReplacedVote,
    RoleNotice,
    UnrepresentedCluster,
)
from bot.domain.group.clusters import Cluster
from bot.domain.group.members import ROLES_AFTER_HANDOVER
from bot.domain.group.models import Person, PersonState, Sig
from templates.common import buttons, forms
from templates.common.messages import Post, button, paragraph
from templates.common.text import mrkdwn
from templates.group.labels import ROLES
from templates.group.member_modals import MemberModalState, person_input
from templates.group.members import CONFIRM_REMOVAL, REMOVE

HANDOVER = "members_handover_form"
_LEADING = "schedule meetings, accept practices, manage members and publish the paper"
# Completes the sentence "You can ...".
_ABILITIES = {
    Role.CHAIR: _LEADING,
    Role.VICE_CHAIR: _LEADING,
    Role.SECRETARIAT: _LEADING,
    Role.EDITOR: "accept practices, write minutes and edit the white paper",
    Role.REVIEWER: "review practices when you're asked to",
    Role.MEMBER: "share practices, attend meetings and reply for your cluster",
    Role.ALTERNATE: "share practices and stand in for your cluster's representative",
    Role.OBSERVER: "attend meetings and read the group's work",
    Role.EXTERNAL: "attend the meetings that you're invited to",
}


def handover_form(state: MemberModalState) -> View:
    """Ask the chair for their successor and their own new role."""
    successor = person_input("New chair", state.user)
    roles = {role.value: ROLES[role] for role in ROLES_AFTER_HANDOVER}
    own_role = forms.menu(
        "role", "Your new role", roles, Role.MEMBER, placeholder=None, required=True
    )
    warning = (
        "I'll tell your successor and announce the change in the channel. You can't "
        "undo this as a member, but the new chair can hand the role back."
    )
    return forms.modal(
        HANDOVER,
        state,
        successor,
        own_role,
        warning,
        title="Hand over the chair",
        submit="Hand over",
    )


def handed_over(handover: Handover) -> Post:
    """Confirm a handover to the outgoing chair."""
    own_role = ROLES[handover.outgoing.member.membership.role]
    return paragraph(
        f"{_mentions([handover.incoming.member.person])} is now the chair, and your "
        f"role is *{own_role}*. I'll let them and the channel know. Thank you for "
        "chairing the group."
    )


def must_hand_over(sig: Sig) -> Post:
    """Tell the only chair that they need a successor before they can leave."""
    text = (
        f"*{mrkdwn(sig.name)}* needs at least one chair, so please hand over before "
        "you leave."
    )
    return paragraph(
        text, buttons.command_button("Hand over the chair", "/sig handover", sig.id)
    )


def role_changed(notice: RoleNotice) -> Post:
    """Tell someone that they have a new role, or have been removed."""
    sig = notice.sig
    change = notice.change
    group = f"*{mrkdwn(sig.name)}*"
    if change.new is None and notice.is_suspended:
        return paragraph(
            f"Your access to {group} has ended, because you've left its channel or "
            "become a Slack guest. Nothing has been deleted, and you'll get your role "
            "back when you return. If this is a mistake, please contact the chair. "
            "To see or delete your data, type `/sig privacy` here."
        )
    if change.new is None:
        return paragraph(
            f"You've been removed from {group}. Your practices have been kept. If "
            "this is a mistake, please contact the chair."
        )
    role = f"*{ROLES[change.new]}*"
    if change.old is None:
        news = f"You've been added to {group} with the role {role}."
    else:
        news = f"Your role in {group} has changed from {ROLES[change.old]} to {role}."
    return paragraph(
        f"{news} You can {_ABILITIES[change.new]}.",
        buttons.button("Show overview", buttons.START, sig.id),
        buttons.button("Help", buttons.HELP, sig.id),
    )


def chair_changed(notice: ChairNotice) -> Post:
    """Announce a change of chair in the channel."""
    group = f"*{mrkdwn(notice.sig.name)}*"
    incoming = _mentions(notice.incoming)
    outgoing = _mentions(notice.outgoing)
    if incoming and outgoing:
        return paragraph(
            f"{incoming} has taken over from {outgoing} as chair of {group}."
        )
    if incoming:
        return paragraph(f"{incoming} is now a chair of {group}.")
    return paragraph(f"{outgoing} is no longer a chair of {group}.")


def member_left(notice: DepartureNotice) -> Post:
    """Tell the chair that someone is no longer in the group."""
    group = f"*{mrkdwn(notice.sig.name)}*"
    name = _name(notice.person)
    if notice.is_guest:
        name = f"{name} (guest)" if name else "A guest"
    text = f"{name or 'A member'} has left {group}."
    removal = []
    if notice.person and notice.person.state is PersonState.LEFT:
        text += " Their Slack account has been deactivated."
    elif notice.person and notice.is_suspended:
        removal.append(
            button(
                "Remove from group", REMOVE, notice.person.id, confirm=CONFIRM_REMOVAL
            )
        )
        text += (
            " They're no longer in the channel, or have become a Slack guest. Nothing "
            "has been deleted, and they'll get their role back when they return."
        )
    if notice.unrepresented is None:
        return paragraph(
            text,
            buttons.command_button("List members", "/sig members", notice.sig.id),
            *removal,
        )
    text += f" {_no_representative(notice.unrepresented)}"
    return paragraph(text, _appoint_button(notice.sig), *removal)


def vote_replaced(notice: ReplacedVote) -> Post:
    """Tell someone that a colleague has replaced their vote or position."""
    subject = mrkdwn(notice.subject)
    what, command = {
        "D-": (f"vote on {subject}", f"/decision show {notice.subject}"),
        "R-": (f"reply to {subject}", f"/whitepaper recommend {notice.subject}"),
        "Q-": ("answer to a survey", "/sig ask list"),
    }.get(
        subject[:2],
        (
            f"position on the section “{subject}”",
            f"/whitepaper comments {notice.subject}",
        ),
    )
    text = (
        f"{_name(notice.by) or 'A colleague'} has replaced your {what} for "
        f"*{mrkdwn(notice.cluster.name)}*. If that wasn't agreed, please talk to them "
        "or the chair."
    )
    show = buttons.open_button("Show", command, notice.sig.id)
    return paragraph(text, show)


def cluster_unrepresented(notice: UnrepresentedCluster) -> Post:
    """Tell the chair that a cluster has lost its last representative."""
    text = f"*{mrkdwn(notice.sig.name)}:* {_no_representative(notice.cluster)}"
    return paragraph(text, _appoint_button(notice.sig))


def _no_representative(cluster: Cluster) -> str:
    return (
        f"*{mrkdwn(cluster.name)}* has no representative left, so no one can vote or "
        "reply for it."
    )


def _appoint_button(sig: Sig) -> ButtonElement:
    return buttons.command_button("Add a representative", "/sig members change", sig.id)


def _mentions(people: Iterable[Person]) -> str:
    return " and ".join(_name(person) or "A member" for person in people)


def _name(person: Person | None) -> str:
    if person is None:
        return ""
    return f"<@{person.user_id}>" if person.user_id else mrkdwn(person.display_name)

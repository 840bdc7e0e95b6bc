"""Member messages: list, card, cluster proposals, invitations and warnings."""

from datetime import date

from slack_sdk.models.blocks import ButtonElement

from bot.domain.common.permissions import Permission, Role
from bot.domain.group.clusters import OrganisationKind
from bot.domain.group.members import (
    ChairVacancy,
    ClusterClaim,
    ClusterProposal,
    GuestNotice,
    Member,
    MemberCard,
    MemberEntry,
    ProposalNotice,
    Roster,
    can_represent_cluster,
)
from bot.domain.group.models import Membership, ProposalState, Sig
from templates.common import buttons, pagination
from templates.common.button_values import ButtonValue
from templates.common.messages import (
    Confirm,
    Post,
    button,
    fallback_text,
    paragraph,
    section,
)
from templates.common.text import mrkdwn, truncate
from templates.common.words import count, country, inside, long_date, look_up
from templates.group import labels as group_labels
from templates.group.registers import address

ADD_CLUSTER = "members_cluster_add"
DECLINE_CLUSTER = "members_cluster_decline"
CHOOSE_CLUSTER = "members_cluster_choose"
CONFIRM_MEMBER = "members_claim_confirm"
DECLINE_MEMBER = "members_claim_decline"
CONTINUE = "members_claim_continue"
_LABEL_LIMIT = 200
SHARE = "members_external_share"
MY_PRACTICES = "members_external_mine"
EXTEND = "members_external_extend"
LET_EXPIRE = "members_external_let_end"
_CONFIRM_VOTE = Confirm(
    "Give this cluster a vote?", "This can't be undone.", "Confirm", "Cancel"
)
_CONFIRM_DECLINE = Confirm(
    "Decline this cluster?",
    "It will be deleted. This can't be undone, but you can add it again.",
    "Decline",
    "Cancel",
)
_CONSEQUENCES = (
    "They'll lose access to members-only content and can't rejoin unless they're "
    "restored. Their practices will be kept."
)
CONFIRM_REMOVAL = Confirm(
    "Remove this person?", _CONSEQUENCES, "Remove", "Cancel", is_danger=True
)


class ProposalButton(ButtonValue, template="{sig_id}:{proposal_id}:{version}"):
    """The version of a proposed cluster that a button adds or declines."""

    sig_id: int
    proposal_id: int
    version: int


class ClaimButton(ButtonValue, template="{sig_id}:{person_id}:{cluster_id}"):
    """A person, and the cluster that a button confirms or declines them for."""

    sig_id: int
    person_id: int
    cluster_id: int


class KeptRequestButton(ButtonValue, template="{sig_id}:{key}"):
    """A request that was kept until its sender was confirmed."""

    sig_id: int
    key: str


class GuestAccessButton(ButtonValue, template="{sig_id}:{person_id}:{last_day}"):
    """A guest, and the last day of their access as the user saw it."""

    sig_id: int
    person_id: int
    last_day: date


class MemberPageButton(ButtonValue, template="{offset}[:{only}]"):
    """A page of the list of members, and its filter."""

    offset: int
    only: str = ""


def proposed(notice: ProposalNotice) -> Post:
    """Ask the chair to confirm a new cluster's vote, or show the decision."""
    proposal = notice.proposal
    text = (
        f"{_mention(notice.proposer.user_id)} has joined *{mrkdwn(notice.sig.name)}* "
        f"with a new cluster: {_cluster(notice)}."
    )
    if proposal.state is ProposalState.OPEN:
        text += " They can vote and answer for it once you've confirmed it."
        value = _proposal_value(proposal)
        decline = button("Decline", DECLINE_CLUSTER, value, confirm=_CONFIRM_DECLINE)
        return paragraph(text, confirm_button(proposal), decline)
    by = notice.decided_by.user_id if notice.decided_by else None
    is_accepted = proposal.state is ProposalState.ACCEPTED
    outcome = "confirmed it" if is_accepted else "declined it"
    return paragraph(f"{text} {_mention(by)} {outcome}.")


def confirm_button(proposal: ClusterProposal) -> ButtonElement:
    """Return the button that gives a new cluster its vote."""
    value = _proposal_value(proposal)
    return button(
        "Confirm cluster", ADD_CLUSTER, value, confirm=_CONFIRM_VOTE, style="primary"
    )


def _proposal_value(proposal: ClusterProposal) -> ProposalButton:
    return ProposalButton(
        sig_id=proposal.sig_id,
        proposal_id=proposal.id,
        version=proposal.requested_version,
    )


def decided(notice: ProposalNotice) -> Post:
    """Notify a new member of the decision about the cluster they added."""
    group = mrkdwn(notice.sig.name)
    if notice.proposal.state is ProposalState.ACCEPTED and notice.cluster is not None:
        text = f"*{mrkdwn(notice.cluster.name)}* now has a vote in *{group}*."
        return paragraph(text + (" You represent it." if notice.has_vote else ""))
    text = (
        f"*{mrkdwn(notice.proposal.cluster.name)}* wasn't accepted as a cluster of "
        f"*{group}*. Perhaps it's listed under another name? You're still in the "
        "group; ask the chair if this doesn't seem right."
    )
    return paragraph(text, button("Choose my cluster", CHOOSE_CLUSTER, notice.sig.id))


def decided_for_actor(notice: ProposalNotice) -> Post:
    """Confirm a decision to the person who took it."""
    proposer = _mention(notice.proposer.user_id)
    if notice.proposal.state is ProposalState.DECLINED:
        name = mrkdwn(notice.proposal.cluster.name)
        return paragraph(
            f"*{name}* has been removed. {proposer} can choose another cluster."
        )
    name = mrkdwn(notice.cluster.name if notice.cluster else "")
    return paragraph(f"*{name}* now has a vote. I've notified {proposer}.")


def claimed(claim: ClusterClaim) -> Post:
    """Ask a representative or leader whether someone belongs to a cluster."""
    return paragraph(claim_text(claim), *claim_buttons(claim))


def claim_text(claim: ClusterClaim) -> str:
    """Say who is waiting to be confirmed."""
    return (
        f"{member_name(claim.member)} has joined *{mrkdwn(claim.sig.name)}* for "
        f"*{mrkdwn(claim.cluster.name)}*. They can vote and answer for it once "
        "you've confirmed that they belong to it."
    )


def claim_buttons(claim: ClusterClaim) -> tuple[ButtonElement, ButtonElement]:
    """Return the buttons that confirm and decline someone."""
    value = ClaimButton(
        sig_id=claim.sig.id,
        person_id=claim.member.person.id,
        cluster_id=claim.cluster.id,
    )
    confirm = button("Confirm member", CONFIRM_MEMBER, value, style="primary")
    return confirm, button("Decline", DECLINE_MEMBER, value)


def claim_decided(claim: ClusterClaim) -> Post:
    """Tell someone whether they were confirmed, and offer what they tried to do."""
    sig_id = claim.sig.id
    where = f"*{mrkdwn(claim.cluster.name)}* in *{mrkdwn(claim.sig.name)}*"
    if claim.is_declined:
        text = (
            f"You weren't confirmed for {where}. You're still in the group; ask the "
            "chair if this doesn't seem right."
        )
        return paragraph(text, button("Choose my cluster", CHOOSE_CLUSTER, sig_id))
    if not claim.has_vote:
        return paragraph(
            f"You've been confirmed for {where}. The cluster itself still awaits the "
            "chair's confirmation, and I'll let you know when it can vote."
        )
    text = f"You've been confirmed, so you can now vote and answer for {where}."
    if claim.kept:
        text += " What you tried earlier doesn't count until you press *Continue*:"
    kept = [
        section(
            mrkdwn(truncate(label, _LABEL_LIMIT)) or "Your request",
            button("Continue", CONTINUE, KeptRequestButton(sig_id=sig_id, key=key)),
        )
        for key, label in claim.kept
    ]
    return Post.of(text, kept, text=text)


def claim_decided_for_actor(claim: ClusterClaim) -> Post:
    """Confirm a decision about a member to the person who took it."""
    if not (claim.has_vote or claim.is_declined):
        return paragraph(
            f"{member_name(claim.member)} has been confirmed. "
            f"*{mrkdwn(claim.cluster.name)}* can vote once the cluster has been "
            "confirmed too; it's in the chair's inbox."
        )
    outcome = "is no longer listed under" if claim.is_declined else "can now vote for"
    return paragraph(
        f"{member_name(claim.member)} {outcome} *{mrkdwn(claim.cluster.name)}*."
    )


def request_expired(sig_id: int) -> Post:
    """Say that a kept request has been deleted."""
    text = "I no longer have this request. The overview shows what's still open."
    return paragraph(text, buttons.button("Show overview", buttons.START, sig_id))


def invited(notice: GuestNotice) -> Post:
    """Return a guest's invitation, with buttons for what they can do."""
    sig = notice.sig
    entry = notice.entry
    membership = entry.member.membership
    text = (
        f"*You've been invited to {mrkdwn(sig.name)}* by {_sponsor(entry)}: "
        f"{mrkdwn(membership.purpose)}\n{_limits(entry)}"
    )
    if not membership.may_submit:
        return paragraph(text)
    value = sig.id
    share = button("Share a practice", SHARE, value, style="primary")
    my_practices = button("My practices", MY_PRACTICES, value)
    return paragraph(text, share, my_practices)


def access_expiring(notice: GuestNotice) -> Post:
    """Warn a guest's sponsor that the guest's access is about to expire."""
    entry = notice.entry
    sig = notice.sig
    membership = entry.member.membership
    last_day = membership.expires_on or date.min
    affiliation = f" ({mrkdwn(entry.organisation)})" if entry.organisation else ""
    text = (
        f"Guest access to *{mrkdwn(sig.name)}* for "
        f"{member_name(entry.member)}{affiliation} ends on "
        f"{long_date(last_day)}. They were invited by {_sponsor(entry)} for: "
        f"{mrkdwn(membership.purpose)}"
    )
    return paragraph(text, *access_buttons(membership))


def access_buttons(guest: Membership) -> list[ButtonElement]:
    """Return the buttons that extend a guest's access, or let it expire."""
    value = GuestAccessButton(
        sig_id=guest.sig_id,
        person_id=guest.person_id,
        last_day=guest.expires_on or date.min,
    )
    extend = button("Extend by 6 months", EXTEND, value)
    expire = button("Let it expire", LET_EXPIRE, value)
    return [extend, expire]


def access_extended(entry: MemberEntry, *, is_extended: bool) -> Post:
    """Confirm when a guest's access now ends."""
    guest = member_name(entry.member)
    last_day = long_date(entry.member.membership.expires_on or date.min)
    text = f"Access for {guest} has been extended until {last_day}."
    if not is_extended:
        text = f"Access for {guest} will end automatically on {last_day}."
    return paragraph(text)


def chair_deactivated(vacancy: ChairVacancy) -> Post:
    """Report that the group no longer has a chair."""
    channel = (
        f"<#{vacancy.sig.channel_id}>"
        if vacancy.sig.channel_id
        else "the group's channel"
    )
    reason = "the chair's Slack account has been deactivated"
    if vacancy.is_suspended:
        reason = "the chair has left the channel or become a Slack guest"
    text = f"*{mrkdwn(vacancy.sig.name)}* no longer has a chair, because {reason}. "
    if vacancy.can_appoint:
        text += f"To appoint a new one, type `/sig members change` in {channel}."
    else:
        text += f"Please ask a workspace admin to type `/sig setup` in {channel}."
    return paragraph(text)


def meetings_of(membership: Membership, default: str) -> str:
    """List the meetings that a guest is invited to."""
    if membership.meetings is None:
        return default
    return ", ".join(f"M-{number}" for number in membership.meetings)


def _limits(entry: MemberEntry) -> str:
    membership = entry.member.membership
    until = (
        f" until {long_date(membership.expires_on)}" if membership.expires_on else ""
    )
    meetings = meetings_of(membership, "all meetings")
    return (
        f"You have access{until} to {meetings or 'no meetings'} and to the group's "
        "public practices."
    )


def _sponsor(entry: MemberEntry) -> str:
    return f"*{mrkdwn(entry.sponsor.name)}*" if entry.sponsor else "the group"


def _cluster(notice: ProposalNotice) -> str:
    proposed_cluster = notice.proposal.cluster
    parts = (
        f"*{mrkdwn(proposed_cluster.name)}*",
        country(proposed_cluster.country),
        address(proposed_cluster.website),
    )
    return ", ".join(filter(None, parts))


def _mention(user_id: str | None) -> str:
    return f"<@{user_id}>" if user_id else "someone"


PREVIOUS_PAGE, NEXT_PAGE = pagination.paging_action_ids("members")
CHANGE = "members_change"
CHANGE_ONE = "members_change_one"
INVITE = "members_invite"
INVITATION = "members_invitation"
REMOVE = "members_remove"
RESTORE = "members_put_back"
LEAVE = "members_leave"
PAGE_SIZE = 15
_NAME_LIMIT = 110
_KIND_LIMIT = 40
_KIND_LABELS = {str(kind): kind.word for kind in OrganisationKind}
# The number of maximum-length lines that fit in one section block.
_LINES_PER_BLOCK = 8
# Asks for a mention, which Slack resolves to an account.
MENTION_REQUIRED = (
    "Who do you mean? Type @ and select the person, for example `/sig members show "
    "@name`."
)


def listing(roster: Roster, sig: Sig, *, offset: int = 0, only: str = "") -> Post:
    """Return one page of the member list, grouped by cluster."""
    entries = roster.entries
    if not entries:
        message = (
            f"No one matches “{mrkdwn(only[:60])}”." if only else "No members yet."
        )
        return paragraph(f"{message} Type `/sig members` to see everyone.")
    page = pagination.ListPage(entries, offset, PAGE_SIZE)
    total = count(page.total, "person", "people") + page.range_text
    matching = f" matching “{mrkdwn(only[:60])}”" if only else ""
    head = (
        f"*{total}*{matching} in {mrkdwn(sig.name)}. "
        "For details, type `/sig members show @name`."
    )
    groups: dict[str, list[str]] = {}
    for entry in page.entries:
        groups.setdefault(_heading(entry), []).append(f"• {_line(entry)}")
    parts = []
    for name, rows in groups.items():
        lines = [f"*{name}*", *rows]
        for start in range(0, len(lines), _LINES_PER_BLOCK):
            chunk = lines[start : start + _LINES_PER_BLOCK]
            parts.append("\n".join(chunk))
    controls = page.buttons(
        "members", lambda start: MemberPageButton(offset=start, only=only)
    )
    if roster.may_manage:
        controls.append(button("Change role or cluster", CHANGE, 0))
        by_email = "/sig invite-by-email"
        controls.append(
            buttons.open_button("Add someone without Slack", by_email, sig.id)
        )
    if roster.may_invite:
        controls.append(button("Invite a guest", INVITE, 0))
    return Post.of(head, parts, controls, text=fallback_text(head, *parts))


def card(member_card: MemberCard) -> Post:
    """Return a member's card, with the actions available to the reader."""
    entry = member_card.entry
    membership = entry.member.membership
    person = entry.member.person
    lines = [f"*{member_name(entry.member)}* — {_role(entry)}"]
    if entry.cluster is not None:
        lines.append(f"Cluster: {mrkdwn(entry.cluster.name)}")
    lines.append(f"Joined on {long_date(entry.member.joined_at.date())}")
    is_guest = membership.role is Role.EXTERNAL
    if is_guest:
        lines += _terms(entry, _kind(entry))
    text = "\n".join(lines)
    buttons = []
    if member_card.may_manage and person.user_id and not is_guest:
        buttons.append(button("Edit", CHANGE_ONE, person.user_id))
    if member_card.may_invite and person.user_id and is_guest:
        buttons.append(button("Edit", INVITATION, person.id))
    if member_card.may_manage:
        buttons.append(_remove_button(entry))
    return paragraph(text, *buttons)


def changed(entry: MemberEntry) -> Post:
    """Confirm a member's new role and cluster."""
    text = f"{member_name(entry.member)} now has the role *{_role(entry)}*"
    text += f" ({mrkdwn(entry.cluster.name)})." if entry.cluster else "."
    membership = entry.member.membership
    if not can_represent_cluster(membership.role):
        text += " In this role they don't represent a cluster."
    may_vote = membership.role in Permission.VOTE.roles and membership.is_confirmed
    if entry.cluster is not None and may_vote and not entry.is_voting:
        text += " They can cast or change its vote, as its representative can."
    return paragraph(text)


def invitation_sent(entry: MemberEntry) -> Post:
    """Confirm an invitation to its sender."""
    head = f"{member_name(entry.member)} has been invited. I'll let them know."
    reminder = (
        "If their access lasts more than a week, I'll ask a week before it ends "
        "whether to extend it."
    )
    return paragraph("\n".join([head, *_terms(entry), reminder]))


def confirm_removal(entry: MemberEntry) -> Post:
    """Ask for confirmation before removing a member."""
    name = member_name(entry.member)
    text = f"Remove {name} ({_role(entry)}) from the group? {_CONSEQUENCES}"
    return paragraph(text, _remove_button(entry))


def removed(member: Member) -> Post:
    """Confirm a removal, with a button to undo it."""
    text = (
        f"{member_name(member)} has been removed from the group. Their practices have "
        "been kept."
    )
    return paragraph(text, button("Undo", RESTORE, member.person.id))


def confirm_leaving(sig: Sig, *, has_cluster: bool = False) -> Post:
    """Ask for confirmation before leaving the group."""
    text = (
        f"Leave *{mrkdwn(sig.name)}*? You'll lose your role and I'll stop messaging "
        "you. I'll tell the chair. The group will keep your practices under your "
        "organisation's name. To rejoin, just use any Convenor command here."
    )
    if has_cluster:
        text += (
            f"\n*Do you have a successor?* Add them to <#{sig.channel_id}> before you "
            "leave. They can then join the group and select your cluster."
        )
    text += "\nTo have your data deleted as well, use `/sig privacy`, now or later."
    return paragraph(text, button("Leave group", LEAVE, sig.id, style="danger"))


def left(sig: Sig) -> Post:
    return paragraph(f"You've left *{mrkdwn(sig.name)}*. Thank you for taking part.")


def cluster_prompt(sig_id: int) -> Post:
    """Offer the choice of a cluster, as only a click can open its form."""
    choose = button("Choose my cluster", CHOOSE_CLUSTER, sig_id)
    return paragraph("You don't represent a cluster yet.", choose)


def already_in_cluster(name: str) -> Post:
    """Reply to someone who tries to choose a cluster but already has one."""
    return paragraph(
        f"You already belong to *{mrkdwn(name)}*. Ask the chair if that needs to "
        "change."
    )


def _heading(entry: MemberEntry) -> str:
    if entry.member.membership.role is Role.EXTERNAL:
        return "Guests"
    if entry.cluster is None:
        return "No cluster"
    return truncate(mrkdwn(entry.cluster.name), _NAME_LIMIT)


def _line(entry: MemberEntry) -> str:
    is_named = entry.member.person.user_id or entry.member.person.display_name
    facts = [_role(entry)] if is_named else []
    if entry.member.membership.role is Role.EXTERNAL:
        facts += filter(None, _affiliation(entry))
    if not entry.member.membership.is_confirmed:
        facts.append("not confirmed yet")
    line = " — ".join(filter(None, (member_name(entry.member), ", ".join(facts))))
    return line if entry.member.is_active else f"{line} (account deactivated)"


def _affiliation(entry: MemberEntry) -> tuple[str, ...]:
    """Return a guest's affiliation, which distinguishes guests without an account."""
    sponsor = mrkdwn(entry.sponsor.name) if entry.sponsor else ""
    last_day = entry.member.membership.expires_on
    return (
        truncate(mrkdwn(entry.organisation), _NAME_LIMIT),
        truncate(mrkdwn(_kind(entry)), _KIND_LIMIT),
        f"invited by {truncate(sponsor, _NAME_LIMIT)}" if sponsor else "",
        f"until {long_date(last_day)}" if last_day else "",
    )


def _kind(entry: MemberEntry) -> str:
    """Return the organisation type's label, or nothing for "other"."""
    if entry.kind in {"", OrganisationKind.OTHER}:
        return ""
    return inside(look_up(_KIND_LABELS, entry.kind))


def _role(entry: MemberEntry) -> str:
    role = group_labels.ROLES[entry.member.membership.role]
    return f"{role}, cluster representative" if entry.is_voting else role


def _terms(entry: MemberEntry, kind: str = "") -> list[str]:
    membership = entry.member.membership
    sponsor = mrkdwn(entry.sponsor.name) if entry.sponsor else "not specified"
    last_day = membership.expires_on
    return [
        f"Organisation: {mrkdwn(entry.organisation) or 'not specified'}",
        *([f"Type of organisation: {mrkdwn(kind)}"] if kind else []),
        f"Invited by: {sponsor}",
        f"Purpose: {mrkdwn(membership.purpose) or 'not specified'}",
        f"Access ends: {long_date(last_day) if last_day else 'no end date'}",
        f"Meetings: {meetings_of(membership, 'all') or 'none'}",
        f"Can share practices: {'yes' if membership.may_submit else 'no'}",
    ]


def _remove_button(entry: MemberEntry) -> ButtonElement:
    """Return a Remove button with a confirmation, as it is easy to tap by accident."""
    return button(
        "Remove",
        REMOVE,
        entry.member.person.id,
        confirm=CONFIRM_REMOVAL,
        style="danger",
    )


def member_name(member: Member) -> str:
    """Return a mention, or else what the member list calls them."""
    if member.person.user_id:
        return f"<@{member.person.user_id}>"
    if name := member.person.display_name:
        return f"{truncate(mrkdwn(name), _NAME_LIMIT)} (not in Slack)"
    return (
        f"{group_labels.ROLES[member.membership.role]} (not linked to a Slack account)"
    )

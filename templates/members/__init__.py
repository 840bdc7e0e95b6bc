"""Messages about people: the list, one person, proposals, invitations, warnings."""

from datetime import date

from slack_sdk.models.blocks import ButtonElement

from bot.domain.clusters import OrganisationKind
from bot.domain.members import (
    Card,
    Chairless,
    Entry,
    Guest,
    Member,
    News,
    Proposal,
    Roster,
)
from bot.domain.permissions import Role
from bot.domain.sigs import Membership, ProposalState, Sig
from templates import labels, pages
from templates.documents.words import count, country, inside, long_date, look_up
from templates.messages import Post, Sure, button, paragraph, spoken
from templates.registers import address
from templates.text import cut, mrkdwn

ADD_CLUSTER = "members_cluster_add"
DECLINE_CLUSTER = "members_cluster_decline"
CHOOSE_CLUSTER = "members_cluster_choose"
SHARE = "members_external_share"
MINE = "members_external_mine"
EXTEND = "members_external_extend"
LET_END = "members_external_let_end"


def proposed(news: News) -> Post:
    """Ask the leaders to confirm a new cluster's vote, or say what was decided."""
    proposal = news.proposal
    text = (
        f"{_who(news.proposer.user_id)} has joined *{mrkdwn(news.sig.name)}* with a "
        f"new cluster: {_cluster(news)}."
    )
    if proposal.state is ProposalState.OPEN:
        text += " It can take part now, and vote once you've confirmed it."
        decline = button("Decline", DECLINE_CLUSTER, _proposal_value(proposal))
        return paragraph(text, confirm_button(proposal), decline)
    by = news.decided_by.user_id if news.decided_by else None
    is_accepted = proposal.state is ProposalState.ACCEPTED
    done = "confirmed its vote" if is_accepted else "declined it"
    return paragraph(f"{text} {_who(by)} {done}.")


def confirm_button(proposal: Proposal) -> ButtonElement:
    """Return the button that gives a new cluster its vote."""
    value = _proposal_value(proposal)
    return button("Confirm its vote", ADD_CLUSTER, value, style="primary")


def _proposal_value(proposal: Proposal) -> str:
    return f"{proposal.sig_id}:{proposal.id}:{proposal.asked_version}"


def decided(news: News) -> Post:
    """Tell a newcomer what was decided about the cluster they added."""
    group = mrkdwn(news.sig.name)
    if news.proposal.state is ProposalState.ACCEPTED and news.cluster is not None:
        text = f"*{mrkdwn(news.cluster.name)}* now has a vote in *{group}*."
        return paragraph(text + (" You represent it." if news.has_voice else ""))
    text = (
        f"*{mrkdwn(news.proposal.cluster.name)}* wasn't accepted as a cluster of "
        f"*{group}*. Perhaps it's listed under another name? You're still in the "
        "group; ask the chair if this doesn't seem right."
    )
    return paragraph(text, button("Choose my cluster", CHOOSE_CLUSTER, news.sig.id))


def decided_for_actor(news: News) -> Post:
    """Confirm a decision to the person who took it."""
    who = _who(news.proposer.user_id)
    if news.proposal.state is ProposalState.DECLINED:
        name = mrkdwn(news.proposal.cluster.name)
        return paragraph(
            f"*{name}* has been removed. {who} can choose another cluster."
        )
    name = mrkdwn(news.cluster.name if news.cluster else "")
    return paragraph(f"*{name}* now has a vote. I've told {who}.")


def invited(about: Guest) -> Post:
    """Tell an external what they are invited for, with what they can do."""
    sig, entry = about.sig, about.entry
    place = entry.member.place
    text = (
        f"*You are invited to {mrkdwn(sig.name)}* by {_sponsor(entry)}: "
        f"{mrkdwn(place.purpose)}\n{_limits(entry)}"
    )
    if not place.may_submit:
        return paragraph(text)
    value = sig.id
    share = button("Share a practice", SHARE, value, style="primary")
    mine = button("My practices", MINE, value)
    return paragraph(text, share, mine)


def ending(about: Guest) -> Post:
    """Warn whoever answers for an external that their access ends soon."""
    entry, sig = about.entry, about.sig
    place = entry.member.place
    last = place.expires_on or date.min
    from_where = f" ({mrkdwn(entry.organisation)})" if entry.organisation else ""
    text = (
        f"The access of {_who(entry.member.person.user_id)}{from_where} to "
        f"*{mrkdwn(sig.name)}* ends on {long_date(last)}. "
        f"Invited by {_sponsor(entry)} for: {mrkdwn(place.purpose)}"
    )
    value = f"{sig.id}:{place.person_id}:{last.isoformat()}"
    longer = button("Extend by 6 months", EXTEND, value)
    let_end = button("Let it end", LET_END, value)
    return paragraph(text, longer, let_end)


def stays(entry: Entry, *, is_longer: bool) -> Post:
    """Say how long an external stays now."""
    who = _who(entry.member.person.user_id)
    last = long_date(entry.member.place.expires_on or date.min)
    text = f"{who} stays until {last}."
    if not is_longer:
        text = f"The access of {who} ends on {last} by itself. There is nothing to do."
    return paragraph(text)


def chair_gone(about: Chairless) -> Post:
    """Raise the matter of a group without a chair."""
    channel = f"<#{about.sig.channel_id}>" if about.sig.channel_id else "its channel"
    text = (
        f"The account of the chair of *{mrkdwn(about.sig.name)}* was deactivated, and "
        "there is no other chair. "
    )
    if about.can_appoint:
        text += f"Please appoint one: type `/sig members change` in {channel}."
    else:
        text += (
            f"Please ask an admin of this workspace to type `/sig setup` in {channel}."
        )
    return paragraph(text)


def read_ids(value: str) -> tuple[int, int, str]:
    """Read group, row and version or last day of a button."""
    sig_id, object_id, rest = value.split(":", 2)
    return int(sig_id), int(object_id), rest


def meetings_of(place: Membership, all_of_them: str) -> str:
    """Name the meetings that an external is invited to."""
    if place.meetings is None:
        return all_of_them
    return ", ".join(f"M-{number}" for number in place.meetings)


def _limits(entry: Entry) -> str:
    place = entry.member.place
    until = f" until {long_date(place.expires_on)}" if place.expires_on else ""
    meetings = meetings_of(place, "all meetings")
    return f"You take part{until}: {meetings}, and the practices that are public."


def _sponsor(entry: Entry) -> str:
    return f"*{mrkdwn(entry.sponsor.name)}*" if entry.sponsor else "the group"


def _cluster(news: News) -> str:
    given = news.proposal.cluster
    parts = f"*{mrkdwn(given.name)}*", country(given.country), address(given.website)
    return ", ".join(filter(None, parts))


def _who(user_id: str | None) -> str:
    return f"<@{user_id}>" if user_id else "somebody"


BEFORE, AFTER = pages.turns("members")
CHANGE = "members_change"
CHANGE_ONE = "members_change_one"
INVITE = "members_invite"
INVITATION = "members_invitation"
REMOVE = "members_remove"
PUT_BACK = "members_put_back"
LEAVE = "members_leave"
PAGE = 15
_NAME = 110
_KIND = 40
_KINDS = {str(each): each.word for each in OrganisationKind}
# So many lines of the longest names fit into one section.
_LINES = 8
_CONSEQUENCES = (
    "They see nothing for members any more and come back only when somebody puts them "
    "back. Their practices stay."
)
# Asks for a person in a way that Slack turns into an account.
WHO_IS_MEANT = (
    "Whom do you mean? Type @ and choose the person, for example "
    "`/sig members show @name`. `/sig members` lists everybody."
)


def listing(roster: Roster, sig: Sig, *, offset: int = 0, only: str = "") -> Post:
    """List people by cluster, a page at a time."""
    entries = roster.entries
    if not entries:
        said = f"I find nobody for “{mrkdwn(only[:60])}”." if only else "Nobody yet."
        return paragraph(f"{said} Type `/sig members` for everybody.")
    page = pages.Page(entries, offset, PAGE)
    many = count(page.total, "person", "people") + page.shown
    head = f"*{many}* in {mrkdwn(sig.name)}. More on one: `/sig members show @name`."
    groups: dict[str, list[str]] = {}
    for entry in page.entries:
        groups.setdefault(_heading(entry), []).append(f"• {_line(entry)}")
    parts = [
        "\n".join(lines[start : start + _LINES])
        for name, found in groups.items()
        for lines in [[f"*{name}*", *found]]
        for start in range(0, len(lines), _LINES)
    ]
    buttons = page.buttons("members", lambda at: f"{at}:{only}")
    if roster.may_manage:
        buttons.append(button("Change a role or cluster", CHANGE, 0))
    if roster.may_invite:
        buttons.append(button("Invite an external", INVITE, 0))
    return Post.of(head, parts, buttons, text=spoken(head, *parts))


def card(shown: Card) -> Post:
    """Show one person, with what the reader may do about it."""
    entry = shown.entry
    place, person = entry.member.place, entry.member.person
    lines = [f"*{_name(entry.member)}* — {_role(entry)}"]
    if entry.cluster is not None:
        lines.append(f"Cluster: {mrkdwn(entry.cluster.name)}")
    lines.append(f"In the group since {long_date(entry.member.joined_at.date())}")
    if place.role is Role.EXTERNAL:
        lines += _terms(entry, _kind(entry))
    text = "\n".join(lines)
    buttons = []
    if shown.may_manage and person.user_id and place.role is not Role.EXTERNAL:
        buttons.append(button("Change", CHANGE_ONE, person.user_id))
    if shown.may_invite and person.user_id and place.role is Role.EXTERNAL:
        buttons.append(button("Change", INVITATION, person.id))
    if shown.may_manage:
        buttons.append(_remove(entry))
    return paragraph(text, *buttons)


def changed(entry: Entry) -> Post:
    """Confirm what somebody is now."""
    text = f"{_name(entry.member)} is *{_role(entry)}* now"
    text += f" for {mrkdwn(entry.cluster.name)}." if entry.cluster else "."
    if entry.cluster is not None and not entry.is_voting:
        text += " Its vote is with somebody else of that cluster."
    return paragraph(text)


def invitation_stands(entry: Entry) -> Post:
    """Confirm an invitation to whoever sent it."""
    text = "\n".join(
        [f"{_name(entry.member)} is invited; I tell them.", *_terms(entry)]
    )
    text += "\nA week before the last day I ask whether they should go on."
    return paragraph(text)


def ask_to_remove(entry: Entry) -> Post:
    """Ask before somebody is taken out."""
    text = (
        f"Take {_name(entry.member)} ({_role(entry)}) out of the group? {_CONSEQUENCES}"
    )
    return paragraph(text, _remove(entry))


def removed(member: Member) -> Post:
    """Say that somebody is out, with the way back."""
    text = f"{_name(member)} is not in the group any more. Their practices stay."
    return paragraph(text, button("Put back", PUT_BACK, member.person.id))


def ask_to_leave(sig: Sig) -> Post:
    """Ask before somebody leaves."""
    text = (
        f"Leave *{mrkdwn(sig.name)}*? You get no messages from me any more and lose "
        "your place. Your practices stay with the group under the name of the "
        "organisation. You can come back: type a command here again."
    )
    return paragraph(text, button("Leave the group", LEAVE, sig.id, style="danger"))


def left(sig: Sig) -> Post:
    """Say goodbye."""
    return paragraph(f"You have left *{mrkdwn(sig.name)}*. Thank you for taking part.")


def speaks_already(name: str) -> Post:
    """Answer somebody who wants to choose a cluster and has one."""
    return paragraph(
        f"You speak for *{mrkdwn(name)}* already. The chair can change it: "
        "`/sig members change`."
    )


def _heading(entry: Entry) -> str:
    if entry.member.place.role is Role.EXTERNAL:
        return "Externals"
    if entry.cluster is None:
        return "Without a cluster"
    return cut(mrkdwn(entry.cluster.name), _NAME)


def _line(entry: Entry) -> str:
    facts = [_role(entry)] if entry.member.person.user_id else []
    if entry.member.place.role is Role.EXTERNAL:
        facts += filter(None, _represented(entry))
    line = " — ".join(filter(None, (_name(entry.member), ", ".join(facts))))
    return line if entry.member.is_active else f"{line} (account deactivated)"


def _represented(entry: Entry) -> tuple[str, ...]:
    """Return what an external stands for: it tells apart those without an account."""
    sponsor = mrkdwn(entry.sponsor.name) if entry.sponsor else ""
    last = entry.member.place.expires_on
    return (
        cut(mrkdwn(entry.organisation), _NAME),
        cut(mrkdwn(_kind(entry)), _KIND),
        f"invited by {cut(sponsor, _NAME)}" if sponsor else "",
        f"until {long_date(last)}" if last else "",
    )


def _kind(entry: Entry) -> str:
    """Return the sort of organisation in words; "other" says nothing."""
    if entry.kind in {"", OrganisationKind.OTHER}:
        return ""
    return inside(look_up(_KINDS, entry.kind))


def _role(entry: Entry) -> str:
    role = labels.ROLES[entry.member.place.role]
    return f"{role}, votes for the cluster" if entry.is_voting else role


def _terms(entry: Entry, kind: str = "") -> list[str]:
    place = entry.member.place
    sponsor = mrkdwn(entry.sponsor.name) if entry.sponsor else "nobody named"
    return [
        f"Organisation: {mrkdwn(entry.organisation) or 'not named'}",
        *([f"Kind of organisation: {mrkdwn(kind)}"] if kind else []),
        f"Invited by: {sponsor}",
        f"What for: {mrkdwn(place.purpose) or 'not said'}",
        f"Last day: {long_date(place.expires_on) if place.expires_on else 'none'}",
        f"Meetings: {meetings_of(place, 'all of them') or 'none'}",
        f"May share practices: {'yes' if place.may_submit else 'no'}",
    ]


def read_page(value: str) -> tuple[int, str]:
    """Read which page of which people a button is about."""
    offset, _, only = value.partition(":")
    return int(offset), only


def _remove(entry: Entry) -> ButtonElement:
    """A button that asks first: on a phone it lies under the thumb."""
    sure = Sure("Take them out?", _CONSEQUENCES, "Take out", "Cancel", is_danger=True)
    return button("Take out", REMOVE, entry.member.person.id, sure=sure, style="danger")


def _name(member: Member) -> str:
    if member.person.user_id:
        return f"<@{member.person.user_id}>"
    return f"{labels.ROLES[member.place.role]} (not linked to a Slack account)"

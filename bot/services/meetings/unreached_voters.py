"""Tells the person who opens a vote or consultation who will not receive it."""

from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Permission
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.meetings.lookup import seats_of
from storage.group import mailboxes as mailbox_rows


def report_unreached_voters(work: UnitOfWork, kind: MessageKind, key: str) -> None:
    """Report the unconfirmed email members of clusters in which nobody is reached."""
    mailboxes = mailbox_rows.of_group(work.session, work.sig.id).values()
    unconfirmed = [mailbox.member for mailbox in mailboxes if not mailbox.agreed_at]
    if not unconfirmed:
        return
    seats = seats_of(work)
    voters = {person.id for person in work.people_with(Permission.VOTE.roles)}
    unreached = set(seats.voting) - {
        seats.voting_key_of(member.membership.cluster_id)
        for member in work.roster()
        if member.person.id in voters and work.can_reach(member.person)
    }
    for member in unconfirmed:
        cluster = seats.voting_key_of(member.membership.cluster_id)
        if member.person.id in voters and cluster in unreached:
            work.report_not_reached(member.person, kind, key)

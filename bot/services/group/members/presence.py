"""Ends and restores memberships as people lose and regain their place in Slack."""

from collections.abc import Mapping

from bot.domain.common.clock import Clock
from bot.domain.group.models import PersonState, Sig
from bot.domain.group.presence import Presence
from bot.services.group.members.commands import (
    AccountEvent,
    apply_account_event,
    record_change,
    report_loss,
)
from bot.services.group.members.notifications import announce_changes
from bot.services.group.unit_of_work import UnitOfWork
from storage.common.database import Database
from storage.group import members as member_rows


def record_accounts(
    db: Database, clock: Clock, sig_id: int, deactivated: Mapping[str, bool]
) -> None:
    """Record whether members' accounts, given by user id, are deactivated."""
    with db.read() as session:
        members = member_rows.roster(session, sig_id)
    for member in members:
        user_id = member.person.user_id or ""
        if deactivated.get(user_id) == member.is_active:
            event = AccountEvent(
                team_id=member.person.team_id or "",
                user_id=user_id,
                is_deactivated=deactivated[user_id],
            )
            apply_account_event(db, clock, event)


def record_presence(
    db: Database, clock: Clock, sig: Sig, *, before: Presence, after: Presence
) -> None:
    """Store a change, unless the member or channel changed while Slack was asked."""
    with db.begin() as session:
        work = UnitOfWork.locked(session, sig, clock)
        has_moved = work.sig.channel_id != sig.channel_id
        if has_moved or before not in member_rows.presences(session, sig.id):
            return
        person = member_rows.person(session, before.person_id)
        if after.is_suspended and person.state is not PersonState.ACTIVE:
            return  # Slack takes a deactivated account out of its channels
        members = work.roster()
        where = session, sig.id, person.id
        if before.is_suspended:
            member_rows.restore(*where)
            record_change(work, "returned", person.id)
            announce_changes(work, members)
        member_rows.set_presence(
            *where, seen_in=after.seen_in, may_be_slack_guest=after.may_be_slack_guest
        )
        if after.is_suspended:
            member_rows.end(*where, by=None, now=work.now)
            record_change(work, "suspended", person.id)
            report_loss(work, person, members)


def record_seen(db: Database, sig: Sig, person_id: int) -> None:
    """Record that a member is in the group's channel, so that leaving it counts."""
    with db.begin() as session:
        member_rows.set_presence(session, sig.id, person_id, seen_in=sig.channel_id)

"""Membership and account changes, and the notifications they trigger.

A guest's sponsor is warned a week before their access expires. When someone leaves, the
chair and secretariat are asked to reassign their work.
"""

from collections.abc import Collection, Container, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import date, datetime
from zoneinfo import available_timezones

from sqlmodel import Session

from bot.domain.common.clock import Clock
from bot.domain.common.errors import InvalidInputError, NotFoundError, StaleVersionError
from bot.domain.common.outbox import MessageKind, MessageState, OutboxMessage
from bot.domain.common.permissions import LEADERS, Permission, Role
from bot.domain.group import members as member_rules
from bot.domain.group.changes import chair_ids
from bot.domain.group.cluster_profiles import sort_clusters
from bot.domain.group.clusters import Cluster
from bot.domain.group.guests import expiry_recipients, warning_due
from bot.domain.group.keys import ExpiryWarningKey
from bot.domain.group.members import (
    ChairVacancy,
    GuestNotice,
    Member,
    MemberEntry,
    first_by_role,
)
from bot.domain.group.models import Membership, Person, PersonState
from bot.services.group import claims
from bot.services.group.members import queries as member_queries
from bot.services.group.members.notifications import announce_changes, announce_return
from bot.services.group.members.queries import GroupSnapshot, SlackAccount
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    command,
    message_loader,
    query,
)
from storage.common.database import Database
from storage.common.outbox_plans import pending_rows, reconcile
from storage.group import guests as guest_rows
from storage.group import members as member_rows

# States in which a warning can no longer be replanned.
_STARTED = (MessageState.CLAIMED, MessageState.SENT, MessageState.MISSED)


def record_change(work: UnitOfWork, verb: str, person_id: int) -> None:
    """Log a membership change and replan the guest expiry warnings."""
    work.audit(verb, "person", person_id)
    replan(work)


def replan(work: UnitOfWork) -> None:
    """Replan a group's guest expiry warnings after any membership change.

    The warnings are scheduled outbox rows, so they survive a restart. None is sent
    twice for the same expiry date, even if the recipient changes.
    """
    session = work.session
    sig = work.sig
    group = member_queries.load(session, sig)
    states = guest_rows.lock_warnings(session, sig.id)
    started = {_expiry_of(key) for key, state in states.items() if state in _STARTED}
    known = {_expiry_of(key) for key in states}
    messages = [
        message
        for guest in group.members
        for message in _warnings(work, group, guest, known)
        if _expiry_of(message.key) not in started
    ]
    pending = pending_rows(session, sig.id, [MessageKind.EXTERNAL_ENDING])
    planned = [row for row in pending if _expiry_of(row.key) not in started]
    reconcile(session, messages, planned, now=work.now)


@message_loader
def load_expiry_message(work: UnitOfWork, message: OutboxMessage) -> GuestNotice | None:
    """Return the guest for an expiry warning, or None if it is obsolete.

    It is obsolete if the expiry date has changed or the guest has left.
    """
    entry = member_queries.entry(work, message.object_id)
    is_current = ExpiryWarningKey.parse(message.key).last_day == _last_day(entry.member)
    return GuestNotice(sig=work.sig, entry=entry) if is_current else None


def _last_day(member: Member) -> date | None:
    is_guest = member.membership.role is Role.EXTERNAL
    return member.membership.expires_on if is_guest and member.is_active else None


def _warnings(
    work: UnitOfWork,
    group: GroupSnapshot,
    guest: Member,
    known: Container[tuple[int, date]],
) -> Iterator[OutboxMessage]:
    """Yield one guest's expiry warning for each recipient.

    No warning is sent for a date that was set less than a week ahead. ``known`` has the
    expiries for which a warning has been planned before.
    """
    last_day = _last_day(guest)
    now = work.now
    if last_day is None or group.sig.end_of(last_day) <= now:
        return
    was_planned = (guest.person.id, last_day) in known
    for recipient in expiry_recipients(group.members, guest.membership):
        due = warning_due(group.sig, recipient, last_day)
        if due > now or was_planned:
            key = ExpiryWarningKey(
                sig_id=work.sig.id,
                guest_id=guest.person.id,
                last_day=last_day,
                recipient_id=recipient.id,
            )
            yield work.message(
                MessageKind.EXTERNAL_ENDING,
                guest.person.id,
                to=recipient.user_id,
                key=str(key),
                due=max(due, now),
                until=group.sig.end_of(last_day),
            )


def _expiry_of(key: str) -> tuple[int, date]:
    return ExpiryWarningKey.parse(key).expiry


def ask_for_owners(work: UnitOfWork, reason: str) -> None:
    """Ask the leaders, once per ``reason``, to assign the unowned actions."""
    for person in work.people_with(LEADERS):
        key = f"actions:{work.sig.id}:owners:{reason}:{person.recipient}"
        kind = MessageKind.ACTIONS_TO_ASSIGN
        work.notify_user(person, kind, work.sig.id, key=key, at_once=True)


@contextmanager
def ask_for_owners_after(work: UnitOfWork, reason: str) -> Iterator[None]:
    """Ask for new owners if the enclosed change leaves any action unowned."""
    before = member_rows.unowned_actions(work.session, work.sig.id)
    yield
    if member_rows.unowned_actions(work.session, work.sig.id) - before:
        ask_for_owners(work, reason)


def reassign_actions_of(work: UnitOfWork, person_id: int) -> None:
    """Ask for new owners if someone who left had open actions."""
    if member_rows.open_actions_of(work.session, work.sig.id, person_id=person_id):
        ask_for_owners(work, f"person:{person_id}:{int(work.now.timestamp())}")


_STALE = (
    "Someone else has just changed this person's role or cluster. Please close this "
    "form and open it again."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class RoleFormData:
    """The data behind the role form; ``entry`` is None for someone new."""

    clusters: tuple[Cluster, ...]
    entry: MemberEntry | None = None


@query(Permission.MANAGE_MEMBERS)
def role_form(work: UserUnitOfWork, *, user_id: str) -> RoleFormData:
    """Return the role form's data for a Slack account."""
    group = member_queries.load(work.session, work.sig)
    entries = group.entries(m for m in group.members if m.person.user_id == user_id)
    return RoleFormData(clusters=sort_clusters(group.active), entry=next(entries, None))


@query(Permission.MANAGE_MEMBERS)
def get_removable(work: UserUnitOfWork, *, person_id: int) -> MemberEntry:
    """Return a member for the removal confirmation, checking they can be removed."""
    group = member_queries.load(work.session, work.sig)
    member_rules.require_another_chair(group.members, person_id)
    return group.entry(person_id)


@query(None, after_access=True)
def require_can_leave(work: UserUnitOfWork) -> None:
    """Check that the caller is not the last chair."""
    member_rules.require_another_chair(work.roster(), work.caller.person.id)


@command(Permission.MANAGE_MEMBERS)
def change(
    work: UserUnitOfWork,
    *,
    account: SlackAccount,
    version: int,
    role: Role,
    cluster_id: int | None,
) -> MemberEntry:
    """Change someone's role or cluster, adding them if needed; idempotent.

    ``version`` is the membership version shown in the form, or 0 for someone new.
    """
    group = member_queries.lock(work.session, work.sig.id)
    person = account.find(work.session)
    member = group.find(person.id) if person else None
    blank = Membership(sig_id=work.sig.id, person_id=0, role=role, version=0)
    membership = member.membership if member else blank
    if cluster_id not in {None, membership.cluster_id, *(c.id for c in group.active)}:
        raise InvalidInputError({"cluster": member_queries.CLUSTER_NOT_LISTED})
    is_outside = account.team_id != group.sig.team_id
    updated = member_rules.with_role(
        membership, role, cluster_id, is_outside=is_outside
    )
    is_same = (membership.role, membership.cluster_id) == (role, updated.cluster_id)
    if member and is_same and membership.is_confirmed:
        return group.entry(membership.person_id)
    if membership.version != version:
        raise StaleVersionError(_STALE)
    if role is not Role.CHAIR:
        member_rules.require_another_chair(group.members, membership.person_id)
    person = person or account.add(work.session)
    member_rows.admit(work.session, replace(updated, person_id=person.id))
    member_rows.set_presence(
        work.session, work.sig.id, person.id, may_be_slack_guest=account.is_slack_guest
    )
    # A former guest's practices stay those of their own organisation.
    if member and membership.role is not Role.EXTERNAL and not membership.cluster_id:
        claims.credit_earlier_practices(work, updated)
    if not membership.is_confirmed:
        claims.tell_outcome(work, updated)
    record_change(work, "changed_role" if member else "added", person.id)
    announce_changes(work, group.members)
    return member_queries.entry(work, person.id)


@command(Permission.MANAGE_MEMBERS)
def remove(work: UserUnitOfWork, *, person_id: int) -> Member:
    """Remove someone from the group; idempotent.

    Their practices are kept. They cannot rejoin unless they are restored.
    """
    return end_membership(work, person_id)


@command(None, after_access=True)
def leave(work: UserUnitOfWork) -> Member:
    """Leave the group, which anyone but the last chair may do at any time."""
    return end_membership(work, work.caller.person.id)


@command(Permission.MANAGE_MEMBERS)
def restore(work: UserUnitOfWork, *, person_id: int) -> MemberEntry:
    """Restore the membership of someone who left or was removed; idempotent."""
    group = member_queries.lock(work.session, work.sig.id)
    if member_rows.any_membership(work.session, work.sig.id, person_id) is None:
        if not member_rows.restore(work.session, work.sig.id, person_id):
            raise NotFoundError("This person has no earlier membership to restore.")
        # The next comparison with Slack must not overrule the chair.
        member_rows.set_presence(
            work.session, work.sig.id, person_id, seen_in=None, may_be_slack_guest=True
        )
        record_change(work, "put_back", person_id)
        announce_changes(work, group.members)
    return member_queries.entry(work, person_id)


def end_membership(work: UnitOfWork, person_id: int) -> Member:
    """End a membership, unless it is that of the last chair."""
    group = member_queries.lock(work.session, work.sig.id)
    by = work.actor_id or person_id
    if member := group.find(person_id):
        member_rules.require_another_chair(group.members, person_id)
        member_rows.end(work.session, work.sig.id, person_id, by=by, now=work.now)
        record_change(work, "left" if by == person_id else "removed", person_id)
        announce_changes(work, group.members)
        reassign_actions_of(work, person_id)
        return member
    # Already removed, for example by a second click.
    membership = member_rows.former_membership(work.session, work.sig.id, person_id)
    if membership is None:
        raise NotFoundError(member_queries.NOT_A_MEMBER)
    if member_rows.end_suspension(work.session, work.sig.id, person_id, by=by):
        work.audit("removed", "person", person_id)
    person = member_rows.person(work.session, person_id)
    return Member(person=person, membership=membership, joined_at=work.now)


# Who is told when the last chair is deactivated: the first of these sets that has
# anyone in it.
_VACANCY_RECIPIENTS = (
    {Role.SECRETARIAT},
    {Role.VICE_CHAIR},
    {Role.EDITOR},
    {Role.REVIEWER, Role.MEMBER, Role.ALTERNATE},
)


@dataclass(frozen=True, slots=True, kw_only=True)
class AccountEvent(SlackAccount):
    """An account's state according to a Slack event."""

    is_deactivated: bool


def apply_account_event(db: Database, clock: Clock, event: AccountEvent) -> None:
    """Record an account's deactivation, reactivation or new time zone; idempotent.

    Deactivation is not an erasure request: the person gets the same membership back if
    the account is reactivated.
    """
    with db.begin() as session:
        person = event.find(session)
        if person is None or person.state is PersonState.ERASED:
            return
        state = PersonState.LEFT if event.is_deactivated else PersonState.ACTIVE
        zone = event.zone if event.zone in available_timezones() else person.zone
        updated = replace(person, state=state, zone=zone)
        if updated == person:
            return
        member_rows.save_person(session, updated)
        if state is not person.state:
            for sig_id in member_rows.groups_of(session, person.id):
                _record_account_change(session, sig_id, updated, clock())


@message_loader
def load_vacancy_message(
    work: UnitOfWork, message: OutboxMessage
) -> ChairVacancy | None:
    """Return the chair vacancy for a message, or None if it has been filled."""
    members = work.roster()
    if first_by_role(members, {Role.CHAIR}):
        return None
    leaders = {person.user_id for person in first_by_role(members, LEADERS)}
    return ChairVacancy(
        sig=work.sig,
        can_appoint=message.recipient in leaders,
        is_suspended=member_rows.is_suspended(
            work.session, work.sig.id, message.object_id
        ),
    )


def _record_account_change(
    session: Session, sig_id: int, person: Person, now: datetime
) -> None:
    group = member_queries.lock(session, sig_id)
    work = UnitOfWork(session=session, sig=group.sig, now=now)
    is_back = person.state is PersonState.ACTIVE
    record_change(work, "reactivated" if is_back else "deactivated", person.id)
    if is_back:
        announce_return(work, person.id)
        return
    active = replace(person, state=PersonState.ACTIVE)
    before = [
        replace(member, person=active) if member.person.id == person.id else member
        for member in group.members
    ]
    report_loss(work, person, before)


def report_loss(work: UnitOfWork, person: Person, before: Collection[Member]) -> None:
    """Report that someone has lost access through Slack, even the last chair."""
    announce_changes(work, before)
    reassign_actions_of(work, person.id)
    members = work.roster()
    if person.id in chair_ids(before) and not chair_ids(members):
        prefix = f"chairless:{work.sig.id}:{person.id}:{int(work.now.timestamp())}"
        for recipient in first_by_role(members, *_VACANCY_RECIPIENTS):
            key = f"{prefix}:{recipient.id}"
            work.enqueue(
                MessageKind.CHAIR_GONE, person.id, to=recipient.user_id, key=key
            )

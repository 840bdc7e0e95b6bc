"""Tells people about changes of role, a new chair and members who have left.

Each key ends with a random part, because the same change can be made twice, with its
reversal in between. A repeated request changes nothing and so notifies no one.
"""

import uuid
from collections.abc import Collection

from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import Permission, Role
from bot.domain.group.changes import (
    ChairNotice,
    DepartureNotice,
    ReplacedVote,
    RoleChange,
    RoleNotice,
    RosterChange,
    UnrepresentedCluster,
    chair_ids,
)
from bot.domain.group.clusters import Cluster
from bot.domain.group.guests import has_expired
from bot.domain.group.keys import (
    ChairChangeKey,
    DepartureKey,
    ReplacedVoteKey,
    RoleChangeKey,
)
from bot.domain.group.members import Member, first_by_role, representatives
from bot.domain.group.models import Person
from bot.services.group.unit_of_work import UnitOfWork, message_loader
from storage.group import clusters as cluster_rows
from storage.group import members as member_rows


def announce_changes(work: UnitOfWork, before: Collection[Member]) -> None:
    """Notify everyone concerned of how the membership differs from ``before``."""
    change = RosterChange(before=before, after=work.roster())
    _tell_new_roles(work, change)
    _tell_channel(work, change)
    _tell_chairs(work, change)


def announce_return(work: UnitOfWork, person_id: int) -> None:
    """Tell the channel if a reactivated account is a chair again."""
    members = work.roster()
    others = [member for member in members if member.person.id != person_id]
    _tell_channel(work, RosterChange(before=others, after=members))


def _tell_new_roles(work: UnitOfWork, change: RosterChange) -> None:
    for role in change.roles:
        if role.person.id != work.actor_id:
            key = str(RoleChangeKey(old=role.old, new=role.new, nonce=_nonce()))
            work.notify_user(
                role.person, MessageKind.ROLE_CHANGED, role.person.id, key=key
            )


def _tell_channel(work: UnitOfWork, change: RosterChange) -> None:
    before = chair_ids(change.before)
    after = chair_ids(change.after)
    if before != after:
        key = ChairChangeKey(
            incoming=frozenset(after - before),
            outgoing=frozenset(before - after),
            nonce=_nonce(),
        )
        work.post_announcement(MessageKind.CHAIR_CHANGED, work.sig.id, key=str(key))


def _tell_chairs(work: UnitOfWork, change: RosterChange) -> None:
    """Report departures; each also says whether it left a cluster unrepresented."""
    for chair in first_by_role(change.after, {Role.CHAIR}):
        unreported = change.unrepresented
        # A chair who has removed someone knows that already.
        departed = change.departed if chair.id != work.actor_id else []
        for member in departed:
            cluster_id = member.membership.cluster_id or 0
            unrepresented_id = cluster_id if cluster_id in unreported else 0
            departure = DepartureKey(
                unrepresented_id=unrepresented_id,
                nonce=_nonce(),
                role=member.membership.role,
            )
            work.notify_user(
                chair, MessageKind.MEMBER_LEFT, member.person.id, key=str(departure)
            )
            unreported.discard(cluster_id)
        for cluster_id in sorted(unreported):
            kind = MessageKind.CLUSTER_UNREPRESENTED
            key = f"members:unrepresented:{_nonce()}"
            work.notify_user(chair, kind, cluster_id, key=key)


@message_loader
def load_role_notice(work: UnitOfWork, message: OutboxMessage) -> RoleNotice | None:
    """Load a change of role, or return None if the role has changed again."""
    key = RoleChangeKey.parse(message.key)
    person_id = message.object_id
    membership = member_rows.any_membership(work.session, work.sig.id, person_id)
    current = membership.role if membership else None
    person = member_rows.person(work.session, person_id)
    if current != key.new or person.recipient != message.recipient:
        return None
    # Back in the channel, they may still lack the rights that the notice lists.
    if membership and (
        not membership.is_confirmed or has_expired(membership, work.today)
    ):
        return None
    change = RoleChange(person=person, old=key.old, new=key.new)
    return RoleNotice(
        sig=work.sig,
        change=change,
        is_suspended=member_rows.is_suspended(work.session, work.sig.id, person_id),
    )


@message_loader
def load_chair_notice(work: UnitOfWork, message: OutboxMessage) -> ChairNotice | None:
    """Load a change of chair, or return None if it has been reversed."""
    key = ChairChangeKey.parse(message.key)
    members = work.roster()
    chairs = chair_ids(members)
    incoming = key.incoming & chairs
    outgoing = (_if_known(work, each) for each in sorted(key.outgoing - chairs))
    notice = ChairNotice(
        sig=work.sig,
        incoming=tuple(m.person for m in members if m.person.id in incoming),
        outgoing=tuple(filter(None, outgoing)),
    )
    return notice if notice.incoming or notice.outgoing else None


@message_loader
def load_departure(work: UnitOfWork, message: OutboxMessage) -> DepartureNotice | None:
    """Load a departure, or return None if the person is back."""
    person_id = message.object_id
    if member_rows.membership(work.session, work.sig.id, person_id):
        return None
    key = DepartureKey.parse(message.key)
    person = _if_known(work, person_id)
    cluster = _if_unrepresented(work, key.unrepresented_id)
    return DepartureNotice(
        sig=work.sig,
        person=person,
        unrepresented=cluster,
        is_guest=key.role is Role.EXTERNAL,
        is_suspended=member_rows.is_suspended(work.session, work.sig.id, person_id),
    )


@message_loader
def load_unrepresented(
    work: UnitOfWork, message: OutboxMessage
) -> UnrepresentedCluster | None:
    """Load a cluster, or return None if it has a representative again."""
    cluster = _if_unrepresented(work, message.object_id)
    return UnrepresentedCluster(sig=work.sig, cluster=cluster) if cluster else None


def tell_replaced(
    work: UnitOfWork, voter_id: int | None, cluster_id: int, subject: str
) -> None:
    """Tell a voter that someone else has replaced their cluster's vote or position."""
    for person in work.people_with(Permission.READ_DECISIONS.roles):
        if person.id == voter_id != work.actor_id:
            key = ReplacedVoteKey(
                subject=subject, by=work.actor_id or 0, nonce=_nonce()
            )
            # The vote may close before their quiet hours end.
            work.notify_user(
                person,
                MessageKind.VOTE_REPLACED,
                cluster_id,
                key=str(key),
                at_once=True,
            )


@message_loader
def load_replaced(work: UnitOfWork, message: OutboxMessage) -> ReplacedVote:
    """Load who has replaced a cluster's vote."""
    key = ReplacedVoteKey.parse(message.key)
    return ReplacedVote(
        sig=work.sig,
        cluster=cluster_rows.cluster(work.session, work.sig.id, message.object_id),
        by=_if_known(work, key.by),
        subject=key.subject,
    )


def _if_unrepresented(work: UnitOfWork, cluster_id: int) -> Cluster | None:
    if cluster_id in representatives(work.roster()):
        return None
    return next((c for c in work.active_clusters() if c.id == cluster_id), None)


def _if_known(work: UnitOfWork, person_id: int) -> Person | None:
    """Return a person if the group still has their record, which erasure deletes."""
    where = work.session, work.sig.id, person_id
    if member_rows.any_membership(*where) or member_rows.former_membership(*where):
        return member_rows.person(work.session, person_id)
    return None


def _nonce() -> str:
    return uuid.uuid4().hex

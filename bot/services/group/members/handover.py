"""Hands the chair to a successor in one step."""

from dataclasses import replace

from bot.domain.common.errors import InvalidInputError, StaleVersionError
from bot.domain.common.permissions import Permission, Role
from bot.domain.group import members as member_rules
from bot.domain.group.changes import Handover
from bot.domain.group.members import Member
from bot.domain.group.models import Membership
from bot.services.group.members import queries as member_queries
from bot.services.group.members.commands import record_change
from bot.services.group.members.notifications import announce_changes
from bot.services.group.members.queries import GroupSnapshot, SlackAccount
from bot.services.group.unit_of_work import UserUnitOfWork, command
from storage.group import members as member_rows

_NOT_CHAIR = "You're no longer the chair, so there's nothing to hand over."
_SELF = "That's you. Please select your successor."
_OUTSIDER = "The chair must be a member of this workspace. Please select someone else."
_DEACTIVATED = "This account has been deactivated. Please select someone else."


@command(Permission.HAND_OVER)
def hand_over(
    work: UserUnitOfWork, *, successor: SlackAccount, own_role: Role = Role.MEMBER
) -> Handover:
    """Make someone the chair, adding them if needed, and give the caller another role.

    Both keep their clusters.
    """
    group = member_queries.lock(work.session, work.sig.id)
    outgoing = group.member(work.caller.person.id)
    if outgoing.membership.role is not Role.CHAIR:
        raise StaleVersionError(_NOT_CHAIR)
    if own_role not in member_rules.ROLES_AFTER_HANDOVER:
        raise InvalidInputError({"role": "Please select one of the listed roles."})
    successor_id = _appoint(work, group, successor)
    _step_down(work, outgoing, own_role)
    announce_changes(work, group.members)
    after = member_queries.load(work.session, work.sig)
    return Handover(
        incoming=after.entry(successor_id), outgoing=after.entry(outgoing.person.id)
    )


def _appoint(work: UserUnitOfWork, group: GroupSnapshot, account: SlackAccount) -> int:
    """Make an account's owner a chair, and return their person id."""
    if account.team_id != group.sig.team_id:
        raise InvalidInputError({"person": _OUTSIDER})
    person = account.find(work.session) or account.add(work.session)
    if person.id == work.caller.person.id:
        raise InvalidInputError({"person": _SELF})
    member = group.find(person.id)
    if member and not member.is_active:
        raise InvalidInputError({"person": _DEACTIVATED})
    chair = Membership(
        sig_id=work.sig.id,
        person_id=person.id,
        role=Role.CHAIR,
        cluster_id=member.membership.cluster_id if member else None,
    )
    member_rows.admit(work.session, chair)
    member_rows.set_presence(
        work.session, work.sig.id, person.id, may_be_slack_guest=account.is_slack_guest
    )
    record_change(work, "changed_role" if member else "added", person.id)
    return person.id


def _step_down(work: UserUnitOfWork, chair: Member, role: Role) -> None:
    cluster_id = chair.membership.cluster_id
    membership = member_rules.with_role(
        chair.membership, role, cluster_id, is_outside=False
    )
    # As an alternate, they do not take the vote from their cluster's representative.
    voter_id = member_rules.representatives(work.roster()).get(cluster_id or 0)
    if role is Role.MEMBER and voter_id not in {None, chair.person.id}:
        membership = replace(membership, role=Role.ALTERNATE)
    member_rows.admit(work.session, membership)
    record_change(work, "changed_role", chair.person.id)

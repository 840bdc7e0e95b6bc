"""The checklist for a new group, and inviting the people in its channel."""

from collections.abc import Collection

from bot.domain.home import FirstSteps
from bot.domain.outbox import MessageKind
from bot.domain.permissions import Permission
from bot.services.work import Asked, reads, saves
from storage import home as home_rows


def of_group(work: Asked) -> FirstSteps:
    """Return the group's progress through the checklist."""
    has_cluster = work.caller.actor.cluster_id is not None
    return home_rows.first_steps(work.session, work.sig.id, has_cluster=has_cluster)


@reads(Permission.MANAGE_MEMBERS)
def read(work: Asked) -> FirstSteps:
    return of_group(work)


@saves(Permission.MANAGE_MEMBERS)
def invite(work: Asked, *, user_ids: Collection[str]) -> int:
    """Invite the users who have not joined, once each; return how many there are."""
    members = {each.person.user_id for each in work.roster()}
    invited = sorted({*user_ids} - members)
    work.post(
        work.message(
            MessageKind.MEMBER_GREETING,
            work.sig.id,
            to=user_id,
            key=f"welcome:{work.sig.id}:{user_id}",
        )
        for user_id in invited
    )
    if invited:
        work.log("invited", "sig", work.sig.id)
    return len(invited)

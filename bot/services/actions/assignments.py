"""Assign an action item to a person or cluster, or to oneself."""

from bot.domain.actions import ActionView
from bot.domain.actions import rules as action_rules
from bot.domain.actions.rules import ActionChange, ActionResult
from bot.domain.common.errors import InvalidInputError, InvalidTransitionError
from bot.domain.common.permissions import Permission
from bot.domain.common.text import decode_slack
from bot.domain.group.cluster_profiles import sort_clusters
from bot.domain.group.clusters import Cluster
from bot.domain.group.members import mentioned_user
from bot.services.actions import common
from bot.services.group import owners
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork, command, query
from storage import actions as action_rows

_NOT_IN_GROUP = (
    "This person isn't in the group yet. Ask them to type /sig members in the group's "
    "channel, or select someone else."
)
_DEACTIVATED = "This account has been deactivated. Please select someone else."
_OWNER_MISSING = (
    "Who should own it? Mention a person or name a cluster, for example: /action "
    "assign {ref} @name"
)


@query(Permission.WORK_ACTION)
def assign_form(
    work: UserUnitOfWork, *, number: int
) -> tuple[ActionView, tuple[Cluster, ...]]:
    """Return an action item, and the clusters that can own it."""
    view = common.get_editable(work, number)
    return view, sort_clusters(work.active_clusters())


@command(Permission.WORK_ACTION)
def assign(
    work: UserUnitOfWork,
    *,
    number: int,
    typed: str = "",
    user_id: str | None = None,
    cluster: str | None = None,
    version: int | None = None,
    names: SlackNames | None = None,
) -> ActionResult:
    """Assign an action item and notify the new and previous owners.

    ``typed`` is the command's argument in Slack markup. If the new owner is a guest,
    their sponsor is notified too. ``version`` is the one that the modal was opened
    with.
    """
    action_rows.lock(work.session, work.sig.id, number)
    view = common.get_editable(work, number, version=version)
    if typed:
        user_id = mentioned_user(typed)
        cluster = None if user_id else _resolve_owner(work, typed, names or {})
    owner = _key_of(work, user_id) if user_id else cluster
    if owner is None:
        raise InvalidInputError({"owner": _OWNER_MISSING.format(ref=view.action.ref)})
    return _assign_to(work, view, owner)


@command(Permission.RECORD_ACTION)
def assign_to_self(work: UserUnitOfWork, *, number: int) -> ActionResult:
    """Assign an unowned action item to the caller."""
    action_rows.lock(work.session, work.sig.id, number)
    view = common.get_visible(work, number)
    own_key = work.directory().people[work.caller.person.id]
    if view.owner and view.action.owner != own_key:
        raise InvalidTransitionError(
            f"{view.action.ref} has already been assigned to "
            f"{common.owner_label(view)}."
        )
    return _assign_to(work, view, own_key)


def _assign_to(work: UserUnitOfWork, old: ActionView, owner: str) -> ActionResult:
    """Save the new owner and notify them, the previous owner and any sponsor."""
    reassigned = action_rules.assign(old.action, owner)
    if reassigned == old.action:
        return ActionResult(view=old, today=work.today, is_new=False)
    new = common.store(work, reassigned, ActionChange.ASSIGNED)
    members = work.roster()
    receivers = common.owner_ids(new, members)
    previous = common.owner_ids(old, members) - receivers
    common.notify(work, new, ActionChange.ASSIGNED, receivers)
    common.notify(work, new, ActionChange.TAKEN_AWAY, previous)
    sponsors = common.sponsors_of(new, members) - receivers - previous
    common.notify(work, new, ActionChange.SPONSORED, sponsors)
    return ActionResult(view=new, today=work.today)


def _resolve_owner(work: UnitOfWork, name: str, names: SlackNames) -> str:
    """Return the key of the one person or cluster that a name means."""
    match = owners.index_of(work, names).resolve(decode_slack(name))
    if match.owner:
        return owners.key_of(match.owner, work.directory())
    if match.is_ambiguous:
        choices = " or ".join(map(owners.label_of, match.candidates))
        raise InvalidInputError(
            {"owner": f"Do you mean {choices}? Please use the full name."}
        )
    return common.resolve_cluster(work, name)


def _key_of(work: UnitOfWork, user_id: str) -> str:
    for member in work.roster():
        if member.person.user_id == user_id:
            if not member.is_active:
                raise InvalidInputError({"owner": _DEACTIVATED})
            return work.directory().people[member.person.id]
    raise InvalidInputError({"owner": _NOT_IN_GROUP})

"""Shared helpers for action items: access checks, saving and notifications."""

from collections.abc import Callable, Container, Iterable, Sequence
from dataclasses import replace
from datetime import date, timedelta

from sqlmodel import Session

from bot.domain.actions import ActionItem, ActionView, collapse_copies
from bot.domain.actions.keys import ActionChangeKey
from bot.domain.actions.rules import ActionChange
from bot.domain.actions.statements import change_of, sources_of
from bot.domain.common.dates import today_in
from bot.domain.common.errors import ErrorMessage, NotAllowedError, StaleVersionError
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import (
    REPRESENTATIVE_ROLES,
    Permission,
    Role,
    require_confirmed,
)
from bot.domain.common.references import RecordKind, parse
from bot.domain.common.text import decode_slack
from bot.domain.group.members import Member
from bot.domain.group.models import Person
from bot.domain.group.owners import OwnerIndex
from bot.domain.group.registers import find
from bot.services.actions import jobs
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    earlier_message_loader,
    message_loader,
)
from storage.actions import offers as offer_rows
from storage.actions import records as action_rows
from storage.actions import statements as statement_rows
from storage.common import outbox
from storage.group import members as member_rows
from storage.group.directory import Directory, directory
from storage.meetings import records as meeting_rows

_EXPIRES_AFTER = timedelta(days=7)
_CONFIRMS = {
    ActionChange.DONE: "status",
    ActionChange.CANCELLED: "status",
    ActionChange.REOPENED: "status",
    ActionChange.EVIDENCED: "status",
    ActionChange.MOVED: "due",
    ActionChange.ASSIGNED: "owners",
}
NO_MEETING = ErrorMessage(
    "There's no meeting M-{}. Use /meeting list to see them all.",
    next_step="/meeting list",
)
_UNOWNED = ErrorMessage(
    "{ref} has no owner yet. To take it on, open it with /action show {ref} and select "
    "“Assign to me”. Otherwise only the chair, the secretariat and editors can change "
    "it.",
    next_step="/action show {ref}",
)


def get_visible(work: UserUnitOfWork, reference: str | int) -> ActionView:
    """Look up an action item by reference or number. Guests only see their own.

    Raises:
        InvalidInputError: The reference is malformed.
        NotAllowedError: The caller may not see it.
        NotFoundError: The group has no action with this number.
    """
    number = (
        reference if isinstance(reference, int) else parse(reference, RecordKind.ACTION)
    )
    view = view_of(work, action_rows.find(work.session, work.sig.id, number))
    if not is_visible(work, view):
        raise NotAllowedError(
            f"{view.action.ref} isn't one of your actions. Use /action mine to see "
            "yours.",
            next_step="/action mine",
        )
    return view


def get_editable(
    work: UserUnitOfWork, number: int, *, version: int | None = None
) -> ActionView:
    """Look up an action item that the caller may update.

    ``version`` is the one that the modal was opened with.

    Raises:
        NotAllowedError: It belongs to someone else.
        StaleVersionError: It has changed since that version.
    """
    view = get_visible(work, number)
    ref = view.action.ref
    co_owners = ", its co-owners" if view.co_owner_names else ""
    if not may_update(work, view):
        if work.caller.actor.cluster_id in view.clusters:
            require_confirmed(work.caller.actor)
        raise NotAllowedError(
            (
                f"{ref} is assigned to {owner_label(view)}. Only its "
                f"owner{co_owners}, the chair, the secretariat and editors can change "
                "it."
            )
            if view.owner
            else _UNOWNED.format(ref=ref)
        )
    if version not in {None, view.action.version}:
        raise StaleVersionError(
            f"Someone else has just changed {ref}. Close this form and open it again "
            "to see the latest version."
        )
    return view


def caller_today(work: UserUnitOfWork) -> date:
    """Return today's date in the caller's time zone."""
    return today_in(work.now, work.caller.person.zone or work.sig.zone)


def view_of(work: UnitOfWork, action: ActionItem) -> ActionView:
    """Return the view of one action item."""
    return views_of(work.session, work.sig.id, [action])[0]


def view_for_message(work: UnitOfWork, message: OutboxMessage) -> ActionView | None:
    """Return the action item that a message is about."""
    action = action_rows.first(work.session, work.sig.id, id=message.object_id)
    return view_of(work, action) if action else None


@message_loader
def load_announcement(work: UnitOfWork, message: OutboxMessage) -> ActionView | None:
    """Return the action that a message in the channel shows, with its copies."""
    view = view_for_message(work, message)
    return with_copies(work, [view])[0] if view else None


def with_copies(
    work: UnitOfWork, actions: Sequence[ActionView]
) -> tuple[ActionView, ...]:
    """Collapse the per-cluster copies of these actions into single entries."""
    titles = {view.action.title for view in actions if view.is_cluster_owned}
    return collapse_copies(
        actions, views_where(work, lambda item: item.title in titles) if titles else ()
    )


def views_where(
    work: UnitOfWork, predicate: Callable[[ActionItem], bool]
) -> tuple[ActionView, ...]:
    """Return views of the group's action items that match a predicate, by number."""
    parties = work.directory()
    actions = action_rows.all_actions(work.session, work.sig.id, parties=parties)
    return views_of(
        work.session, work.sig.id, filter(predicate, actions), parties=parties
    )


def views_of(
    session: Session,
    sig_id: int,
    actions: Iterable[ActionItem],
    *,
    parties: Directory | None = None,
) -> tuple[ActionView, ...]:
    """Return views of action items, using a fixed number of queries."""
    parties = parties or directory(session, sig_id)
    user_ids = slack_user_ids(session, sig_id)
    labels = parties.labels
    people = {key: row_id for row_id, key in parties.people.items()}
    clusters = {key: row_id for row_id, key in parties.clusters.items()}
    users = {key: user_ids.get(row_id) for key, row_id in people.items()}
    offers = offer_rows.list_open(session, sig_id)
    actions = tuple(actions)
    may_be_late = any(action.is_done_late for action in actions)
    meeting_days = meeting_rows.held_days(session, sig_id) if may_be_late else ()

    def to_view(action: ActionItem) -> ActionView:
        owner = action.owner or ""
        keys = (owner, *action.co_owners)
        return ActionView(
            action=action,
            action_id=action.id,
            sig_id=sig_id,
            owner=labels.get(owner, ""),
            owner_user_id=users.get(owner),
            owner_person_id=people.get(owner),
            co_owner_names=tuple(labels.get(key, key) for key in action.co_owners),
            co_owner_user_ids=tuple(map(users.get, action.co_owners)),
            people=tuple(people[key] for key in keys if key in people),
            clusters=tuple(clusters[key] for key in keys if key in clusters),
            done_by=labels.get(parties.people.get(action.done_by or 0, ""), ""),
            done_by_user_id=user_ids.get(action.done_by or 0),
            offered_to=tuple(
                each.recipient
                for each in offers
                if each.object_id == action.id and action.is_open
            ),
            meeting_days=meeting_days if action.is_done_late else (),
        )

    return tuple(map(to_view, actions))


def slack_user_ids(session: Session, sig_id: int) -> dict[int, str]:
    """Map the ids of the group's active members to their Slack user ids."""
    return {
        member.person.id: member.person.user_id
        for member in member_rows.roster(session, sig_id)
        if member.is_active and member.person.user_id
    }


def owners_outside_slack(work: UnitOfWork) -> dict[str, str]:
    """Return the email members' names by key, as Slack's user menu lacks them."""
    members = work.email_members(MessageKind.ACTIONS_ASSIGNED)
    keys = work.directory().people if members else {}
    return {keys[m.person.id]: m.listed_name for m in members if m.listed_name}


def is_callers(work: UserUnitOfWork, view: ActionView) -> bool:
    """Whether the caller, or the cluster they represent, is an owner or co-owner."""
    actor = work.caller.actor
    represents = (
        actor.role in REPRESENTATIVE_ROLES and actor.speaks_for in view.clusters
    )
    return represents or work.caller.person.id in view.people


def is_visible(work: UserUnitOfWork, view: ActionView) -> bool:
    """Whether the caller may see it. Guests only see their own actions."""
    return work.caller.actor.role is not Role.EXTERNAL or is_callers(work, view)


def may_update(work: UserUnitOfWork, view: ActionView) -> bool:
    """Whether the caller may update an action item."""
    if work.may(Permission.MANAGE_ACTIONS):
        return True
    return work.may(Permission.WORK_ACTION) and is_callers(work, view)


def owner_label(view: ActionView) -> str:
    """Return the owner for plain-text errors, which cannot mention a Slack user."""
    return "someone else" if view.owner_user_id else view.owner


def store(work: UserUnitOfWork, changed: ActionItem, verb: ActionChange) -> ActionView:
    """Save a changed action item and replan its reminders.

    Raises:
        StaleVersionError: It was changed after it was read.
    """
    session = work.session
    sig_id = work.sig.id
    saved = action_rows.change(session, sig_id, changed)
    work.audit(verb, "action", saved.id)
    jobs.replan(work, [saved.number])
    return view_of(work, saved)


def record_change(
    work: UnitOfWork, before: ActionItem, after: ActionItem, verb: ActionChange
) -> None:
    """Store a person's change as a statement.

    Confirming what only the minutes say counts too, as it outlasts their withdrawal.
    """
    scope = work.session, work.sig.id
    change = change_of(before, after, work.now, work.actor_id)
    if not change.fields and (name := _CONFIRMS.get(verb)):
        stored = statement_rows.all_statements(*scope, action_id=before.id)
        source = sources_of(stored).get(name)
        if source and source.is_minuted:
            change = replace(change, fields=(name,))
    if change.fields:
        statement_rows.save(*scope, [change])


def recorded_key(action_id: int) -> str:
    """Return the outbox key of a new action item's channel post."""
    return f"action:{action_id}:recorded"


# Finds the channel post that a refresh message updates.
recorded_message = earlier_message_loader(
    lambda message: recorded_key(message.object_id)
)


def notify(
    work: UserUnitOfWork,
    view: ActionView,
    verb: ActionChange,
    person_ids: Iterable[int | None],
) -> None:
    """Notify people, given by id, of a change to an action item, once each.

    The caller and anyone who has left are skipped.
    """
    action = view.action
    kind = MessageKind.ACTION_CHANGED
    for person in _others_among(work, {*person_ids}):
        key = ActionChangeKey(
            action_id=action.id,
            change=verb,
            version=action.version,
            user_id=person.recipient,
        )
        work.notify_user(
            person, kind, action.id, key=str(key), until=_EXPIRES_AFTER, at_once=True
        )


def notify_of_reassignment(
    work: UserUnitOfWork, old: ActionView, new: ActionView
) -> None:
    """Notify an action's new and former owners, and a new owner's sponsors."""
    offer_rows.close(work.session, work.sig.id, object_id=new.action_id)
    members = work.roster()
    receivers = owner_ids(new, members)
    previous = owner_ids(old, members) - receivers
    notify(work, new, ActionChange.ASSIGNED, receivers)
    notify(work, new, ActionChange.TAKEN_AWAY, previous)
    sponsors = sponsors_of(new, members) - receivers - previous
    notify(work, new, ActionChange.SPONSORED, sponsors)


def _others_among(work: UserUnitOfWork, ids: Container[int | None]) -> list[Person]:
    """Return the active members with these ids, except the caller."""
    people = work.people_with(frozenset(Role))
    return [p for p in people if p.id in ids and p.id != work.actor_id]


def notify_owners(
    work: UserUnitOfWork, new: ActionView, members: tuple[Member, ...]
) -> None:
    """Notify the owners and co-owners of a new action, batching several into one.

    A notification lists all the reader's actions from its own onwards, so a pending one
    covers this action too.
    """
    kind = MessageKind.ACTIONS_ASSIGNED
    people = {*new.people, *representative_ids(new.clusters, members)}
    for person in _others_among(work, people):
        to = person.recipient
        if not outbox.lock_pending(work.session, work.sig.id, kind, recipient=to):
            key = f"action:{new.action_id}:new:{to}"
            work.notify_user(
                person, kind, new.action_id, key=key, until=_EXPIRES_AFTER, at_once=True
            )


def owner_ids(view: ActionView, members: tuple[Member, ...]) -> set[int]:
    """Return the owner's id, or those of the owning cluster's representatives."""
    if view.owner_person_id:
        return {view.owner_person_id}
    return {*representative_ids(view.clusters[:1], members)} if view.owner else set()


def representative_ids(
    clusters: tuple[int, ...], members: tuple[Member, ...]
) -> tuple[int, ...]:
    """Return the ids of these clusters' active representatives."""
    return tuple(
        member.person.id
        for member in members
        if member.membership.cluster_id in clusters
        and member.is_active
        and member.membership.is_confirmed
        and member.membership.role in REPRESENTATIVE_ROLES
    )


def sponsors_of(view: ActionView, members: tuple[Member, ...]) -> set[int]:
    """Return the ids of the sponsor's representatives if the owner is a guest."""
    sponsors: set[int] = set()
    for member in members:
        membership = member.membership
        is_owner = member.person.id == view.owner_person_id
        if is_owner and membership.role is Role.EXTERNAL:
            cluster_id = membership.sponsor_cluster_id or 0
            sponsors.update(representative_ids((cluster_id,), members))
    return sponsors


def resolve_cluster(work: UserUnitOfWork, name: str) -> str:
    """Return the key of the cluster with this name, or the only one in this place.

    Raises:
        NotFoundError: None or several match. Members are told the nearest.
    """
    name = decode_slack(name).strip()
    clusters = work.active_clusters()
    may_list = work.may(Permission.READ_GROUP)
    match = OwnerIndex((), clusters if may_list else ()).resolve(name)
    if match.owner and match.owner.cluster and not match.is_partial:
        return match.owner.cluster.key
    spellings = []
    for cluster in clusters:
        forms = (cluster.key, *cluster.names)
        spellings += [(form, cluster.name, cluster.key) for form in forms]
    return find("cluster", name, spellings, may_list=may_list)

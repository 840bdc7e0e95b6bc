"""Shared helpers for action items: access checks, saving and notifications."""

from collections.abc import Callable, Iterable, Sequence
from datetime import date, timedelta

from sqlmodel import Session

from bot.domain.actions import ActionItem, Shown, folded
from bot.domain.actions.states import Verb
from bot.domain.dates import today_in
from bot.domain.errors import NotAllowedError, StaleVersionError
from bot.domain.members import Member
from bot.domain.outbox import Message, MessageKind
from bot.domain.permissions import CLUSTER_VOICES, Permission, Role
from bot.domain.references import Kind, parse
from bot.domain.registers import find
from bot.domain.registers.clusters import is_former
from bot.domain.text import decode_slack
from bot.services.actions import reminding
from bot.services.work import Asked, Work, earlier, tells
from storage import actions as rows
from storage import members as member_rows
from storage import outbox
from storage.directory import Directory, directory

_USEFUL = timedelta(days=7)
_NOBODYS = (
    "{ref} has no owner yet. To take it on, open it with /action show {ref} and select "
    "“Assign to me”. Otherwise only the chair, the secretariat and editors can change "
    "it."
)


def asked(work: Asked, named: str | int) -> Shown:
    """Look up an action item by reference or number. Guests only see their own.

    Raises:
        InvalidInputError: The reference is malformed.
        NotAllowedError: The caller may not see it.
        NotFoundError: The group has no action with this number.
    """
    number = named if isinstance(named, int) else parse(named, Kind.ACTION)
    view = one(work, rows.find(work.session, work.sig.id, number))
    if not is_seen(work, view):
        raise NotAllowedError(
            f"{view.action.ref} isn't one of your actions. Use /action mine to see "
            "yours."
        )
    return view


def workable(work: Asked, number: int, *, version: int | None = None) -> Shown:
    """Look up an action item that the caller may update.

    ``version`` is the one that the modal was opened with.

    Raises:
        NotAllowedError: It belongs to someone else.
        StaleVersionError: It has changed since that version.
    """
    view = asked(work, number)
    ref, helpers = view.action.ref, ", its co-owners" if view.helpers else ""
    if not may_work(work, view):
        raise NotAllowedError(
            (
                f"{ref} is assigned to {owner_in_words(view)}. Only its "
                f"owner{helpers}, the chair, the secretariat and editors can change "
                "it."
            )
            if view.owner
            else _NOBODYS.format(ref=ref)
        )
    if version not in {None, view.action.version}:
        raise StaleVersionError(
            f"Someone else has just changed {ref}. Close this form and open it again "
            "to see the latest version."
        )
    return view


def day_of(work: Asked) -> date:
    """Return today's date in the caller's time zone."""
    return today_in(work.now, work.caller.person.zone or work.sig.zone)


def one(work: Work, action: ActionItem) -> Shown:
    """Return the view of one action item."""
    return shown(work.session, work.sig.id, [action])[0]


def of_message(work: Work, message: Message) -> Shown | None:
    """Return the action item that a message is about."""
    action = rows.first(work.session, work.sig.id, id=message.object_id)
    return one(work, action) if action else None


@tells
def for_message(work: Work, message: Message) -> Shown | None:
    """Return the action that a message in the channel shows, with its copies."""
    view = of_message(work, message)
    return with_copies(work, [view])[0] if view else None


def with_copies(work: Work, actions: Sequence[Shown]) -> tuple[Shown, ...]:
    """Collapse the per-cluster copies of these actions into single entries."""
    titles = {each.action.title for each in actions if each.is_cluster_owned}
    return folded(actions, those(work, lambda e: e.title in titles) if titles else ())


def those(work: Work, which: Callable[[ActionItem], bool]) -> tuple[Shown, ...]:
    """Return views of the group's action items that match a predicate, by number."""
    who = work.directory()
    actions = rows.all_actions(work.session, work.sig.id, who=who)
    return shown(work.session, work.sig.id, filter(which, actions), who=who)


def shown(
    session: Session,
    sig_id: int,
    actions: Iterable[ActionItem],
    *,
    who: Directory | None = None,
) -> tuple[Shown, ...]:
    """Return views of action items, using a fixed number of queries."""
    who, user_ids = who or directory(session, sig_id), accounts(session, sig_id)
    people = {key: each for each, key in who.people.items()}
    clusters = {key: each for each, key in who.clusters.items()}
    users = {key: user_ids.get(each) for key, each in people.items()}

    def show(action: ActionItem) -> Shown:
        owner = action.owner or ""
        keys = (owner, *action.co_owners)
        return Shown(
            action=action,
            action_id=action.id,
            sig_id=sig_id,
            owner=who.names.get(owner, ""),
            owner_user_id=users.get(owner),
            helpers=tuple(who.names.get(key, key) for key in action.co_owners),
            helper_user_ids=tuple(map(users.get, action.co_owners)),
            people=tuple(people[key] for key in keys if key in people),
            clusters=tuple(clusters[key] for key in keys if key in clusters),
        )

    return tuple(map(show, actions))


def accounts(session: Session, sig_id: int) -> dict[int, str]:
    """Map the ids of the group's active members to their Slack user ids."""
    return {
        each.person.id: each.person.user_id
        for each in member_rows.roster(session, sig_id)
        if each.is_active and each.person.user_id
    }


def is_theirs(work: Asked, found: Shown) -> bool:
    """Whether the caller, or the cluster they represent, is an owner or co-owner."""
    actor = work.caller.actor
    speaks = actor.role in CLUSTER_VOICES and actor.cluster_id in found.clusters
    return speaks or work.caller.person.id in found.people


def is_seen(work: Asked, found: Shown) -> bool:
    """Whether the caller may see it. Guests only see their own actions."""
    return work.caller.actor.role is not Role.EXTERNAL or is_theirs(work, found)


def may_work(work: Asked, found: Shown) -> bool:
    """Whether the caller may update an action item."""
    if work.may(Permission.MANAGE_ACTIONS):
        return True
    return work.may(Permission.WORK_ACTION) and is_theirs(work, found)


def owner_in_words(found: Shown) -> str:
    """Return the owner for plain-text errors, which cannot mention a Slack user."""
    return "someone else" if found.owner_user_id else found.owner


def store(work: Asked, changed: ActionItem, verb: Verb) -> Shown:
    """Save a changed action item, replan its reminders and refresh its channel post.

    Raises:
        StaleVersionError: It was changed after it was read.
    """
    session, sig_id = work.session, work.sig.id
    saved = rows.change(session, sig_id, changed)
    work.log(verb, "action", saved.id)
    reminding.replan(work, [saved.number])
    view = one(work, saved)
    # For an action assigned to all clusters, the channel shows the first copy.
    first = (*with_copies(work, [view])[0].copies, view)[0].action_id
    posted = outbox.by_key(session, recorded_key(first))
    if posted is not None and work.sig.channel_id is not None:
        key, to = f"action:{saved.id}:refresh:v{saved.version}", posted.recipient
        work.send(MessageKind.ACTION_REFRESH, first, to=to, key=key, until=_USEFUL)
    return view


def recorded_key(action_id: int) -> str:
    """Return the outbox key of a new action item's channel post."""
    return f"action:{action_id}:recorded"


# Finds the channel post that a refresh message updates.
recorded_message = earlier(lambda message: recorded_key(message.object_id))


def tell(work: Asked, found: Shown, verb: Verb, whom: Iterable[int | None]) -> None:
    """Notify people, given by id, of a change to an action item, once each.

    The caller and anyone who has left are skipped.
    """
    user_ids, action = accounts(work.session, work.sig.id), found.action
    for person_id in sorted({each for each in whom if each} - {work.caller.person.id}):
        to = user_ids.get(person_id)
        key = f"action:{action.id}:{verb}:v{action.version}:{to}"
        work.send(MessageKind.ACTION_CHANGED, action.id, to=to, key=key, until=_USEFUL)


def notify_owners(work: Asked, new: Shown, members: tuple[Member, ...]) -> None:
    """Notify the owners and co-owners of a new action, batching several into one.

    A notification lists all the reader's actions from its own onwards, so a pending one
    covers this action too.
    """
    kind, user_ids = MessageKind.ACTIONS_ASSIGNED, accounts(work.session, work.sig.id)
    people = {*new.people, *voices(new.clusters, members)} - {work.caller.person.id}
    for to in sorted(user_ids[each] for each in people if each in user_ids):
        if not outbox.lock_pending(work.session, work.sig.id, kind, recipient=to):
            key = f"action:{new.action_id}:new:{to}"
            work.send(kind, new.action_id, to=to, key=key, until=_USEFUL)


def readers(shown: Shown, members: tuple[Member, ...]) -> set[int]:
    """Return the owner's id, or those of the owning cluster's representatives."""
    if shown.owner_user_id:
        return {*shown.people[:1]}
    return {*voices(shown.clusters[:1], members)} if shown.owner else set()


def voices(clusters: tuple[int, ...], members: tuple[Member, ...]) -> tuple[int, ...]:
    """Return the ids of these clusters' active representatives."""
    return tuple(
        each.person.id
        for each in members
        if each.place.cluster_id in clusters
        and each.is_active
        and each.place.role in CLUSTER_VOICES
    )


def sponsors_of(shown: Shown, members: tuple[Member, ...]) -> set[int]:
    """Return the ids of the sponsor's representatives if the owner is a guest."""
    return {
        person_id
        for member in members
        if member.person.id in shown.people[:1] and member.place.role is Role.EXTERNAL
        for person_id in voices((member.place.sponsor_cluster_id or 0,), members)
    }


def cluster_named(work: Work, typed: str) -> str:
    """Return the key of the cluster with this name.

    Raises:
        NotFoundError: None or several match. The message suggests the nearest.
    """
    words = [
        (word, each.name, each.key)
        for each in work.clusters()
        if not is_former(each)
        for word in (each.key, each.name, each.name_original, each.acronym)
        if word
    ]
    return find("cluster", decode_slack(typed).strip(), words)

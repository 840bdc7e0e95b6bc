"""What all steps of an action item share: who may, what is stored, who hears of it."""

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
    "{ref} has no owner yet. If you do it, press “I do it” on its card (/action show "
    "{ref}); else the chair, the secretariat and editors can change it."
)


def asked(work: Asked, named: str | int) -> Shown:
    """Return the action item that somebody names; externals see their own only.

    Raises:
        InvalidInputError: it is no such name.
        NotAllowedError: it is not theirs.
        NotFoundError: the group has none with this number.
    """
    number = named if isinstance(named, int) else parse(named, Kind.ACTION)
    found = one(work, rows.find(work.session, work.sig.id, number))
    if not is_seen(work, found):
        raise NotAllowedError(
            f"There is no action {found.action.ref} of yours. /action mine shows yours."
        )
    return found


def workable(work: Asked, number: int, *, version: int | None = None) -> Shown:
    """Return the same if the caller may say how it goes on.

    ``version`` is the one that a form was opened with.

    Raises:
        NotAllowedError: it belongs to others; the message says who can.
        StaleVersionError: somebody changed it since.
    """
    found = asked(work, number)
    ref, helpers = found.action.ref, ", those who help" if found.helpers else ""
    if not may_work(work, found):
        raise NotAllowedError(
            f"{ref} belongs to {owner_in_words(found)}. They{helpers}, the chair, the "
            "secretariat and editors can change it."
            if found.owner
            else _NOBODYS.format(ref=ref)
        )
    if version not in {None, found.action.version}:
        raise StaleVersionError(
            f"{ref} was changed by somebody else in the meantime. Close this "
            "form and open it again to see how it stands."
        )
    return found


def day_of(work: Asked) -> date:
    """Return the day that the caller has now."""
    return today_in(work.now, work.caller.person.zone or work.sig.zone)


def one(work: Work, action: ActionItem) -> Shown:
    """Return an action item as it is shown."""
    return shown(work.session, work.sig.id, [action])[0]


def of_message(work: Work, message: Message) -> Shown | None:
    """Return the action item that a message is about."""
    found = rows.first(work.session, work.sig.id, id=message.object_id)
    return one(work, found) if found else None


@tells
def for_message(work: Work, message: Message) -> Shown | None:
    """Return the action that a message in the channel shows, with its copies."""
    found = of_message(work, message)
    return with_copies(work, [found])[0] if found else None


def with_copies(work: Work, actions: Sequence[Shown]) -> tuple[Shown, ...]:
    """Return actions with those that all clusters have folded into one entry."""
    titles = {each.action.title for each in actions if each.is_cluster_owned}
    return folded(actions, those(work, lambda e: e.title in titles) if titles else ())


def those(work: Work, which: Callable[[ActionItem], bool]) -> tuple[Shown, ...]:
    """Return some of the group's action items as they are shown, by number."""
    who = work.directory()
    known = rows.all_actions(work.session, work.sig.id, who=who)
    return shown(work.session, work.sig.id, filter(which, known), who=who)


def shown(
    session: Session,
    sig_id: int,
    actions: Iterable[ActionItem],
    *,
    who: Directory | None = None,
) -> tuple[Shown, ...]:
    """Return action items as they are shown; few queries, however many they are."""
    who, known = who or directory(session, sig_id), accounts(session, sig_id)
    people = {key: each for each, key in who.people.items()}
    clusters = {key: each for each, key in who.clusters.items()}
    users = {key: known.get(each) for key, each in people.items()}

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
    """Return the Slack accounts of the people who are in the group, by their ids."""
    return {
        each.person.id: each.person.user_id
        for each in member_rows.roster(session, sig_id)
        if each.is_active and each.person.user_id
    }


def is_theirs(work: Asked, found: Shown) -> bool:
    """Whether the caller owns it, helps, or speaks for a cluster that does."""
    actor = work.caller.actor
    speaks = actor.role in CLUSTER_VOICES and actor.cluster_id in found.clusters
    return speaks or work.caller.person.id in found.people


def is_seen(work: Asked, found: Shown) -> bool:
    """Whether the caller sees it: externals see only what is theirs."""
    return work.caller.actor.role is not Role.EXTERNAL or is_theirs(work, found)


def may_work(work: Asked, found: Shown) -> bool:
    """Whether the caller may say how an action item goes on."""
    if work.may(Permission.MANAGE_ACTIONS):
        return True
    return work.may(Permission.WORK_ACTION) and is_theirs(work, found)


def owner_in_words(found: Shown) -> str:
    """Return who owns it for a sentence without accounts; titles alone say little."""
    return "somebody else" if found.owner_user_id else found.owner


def store(work: Asked, changed: ActionItem, verb: Verb) -> Shown:
    """Save a changed action item, with everything that follows from its change.

    The message that shows it says then what is true now.

    Raises:
        StaleVersionError: somebody saved it since it was read.
    """
    session, sig_id = work.session, work.sig.id
    saved = rows.change(session, sig_id, changed)
    work.log(verb, "action", saved.id)
    reminding.replan(work, [saved.number])
    found = one(work, saved)
    # Of an action for all clusters, the channel shows the first copy.
    first = (*with_copies(work, [found])[0].copies, found)[0].action_id
    posted = outbox.by_key(session, recorded_key(first))
    if posted is not None and work.sig.channel_id is not None:
        key, to = f"action:{saved.id}:refresh:v{saved.version}", posted.recipient
        work.send(MessageKind.ACTION_REFRESH, first, to=to, key=key, until=_USEFUL)
    return found


def recorded_key(action_id: int) -> str:
    """Return the key of the message that shows a new action item."""
    return f"action:{action_id}:recorded"


# The message that shows the action item of another message.
recorded_message = earlier(lambda message: recorded_key(message.object_id))


def tell(work: Asked, found: Shown, verb: Verb, whom: Iterable[int | None]) -> None:
    """Tell persons, by their ids, each alone and once, what became of it.

    Whoever did it knows; who has left hears nothing.
    """
    known, action = accounts(work.session, work.sig.id), found.action
    for person_id in sorted({each for each in whom if each} - {work.caller.person.id}):
        to = known.get(person_id)
        key = f"action:{action.id}:{verb}:v{action.version}:{to}"
        work.send(MessageKind.ACTION_CHANGED, action.id, to=to, key=key, until=_USEFUL)


def notify_owners(work: Asked, new: Shown, members: tuple[Member, ...]) -> None:
    """Tell those who own a new action or help with it; once for many at a time.

    A message lists the reader's actions from its own on, so one that is still waiting
    covers this action too.
    """
    kind, known = MessageKind.ACTIONS_ASSIGNED, accounts(work.session, work.sig.id)
    people = {*new.people, *voices(new.clusters, members)} - {work.caller.person.id}
    for to in sorted(known[each] for each in people if each in known):
        if not outbox.lock_pending(work.session, work.sig.id, kind, recipient=to):
            key = f"action:{new.action_id}:new:{to}"
            work.send(kind, new.action_id, to=to, key=key, until=_USEFUL)


def readers(shown: Shown, members: tuple[Member, ...]) -> set[int]:
    """Return the person who owns it, or the people of the cluster that does."""
    if shown.owner_user_id:
        return {*shown.people[:1]}
    return {*voices(shown.clusters[:1], members)} if shown.owner else set()


def voices(clusters: tuple[int, ...], members: tuple[Member, ...]) -> tuple[int, ...]:
    """Return the ids of the people who speak for clusters."""
    return tuple(
        each.person.id
        for each in members
        if each.place.cluster_id in clusters
        and each.is_active
        and each.place.role in CLUSTER_VOICES
    )


def sponsors_of(shown: Shown, members: tuple[Member, ...]) -> set[int]:
    """Return the ids of the people who answer for the external that owns it."""
    return {
        person_id
        for member in members
        if member.person.id in shown.people[:1] and member.place.role is Role.EXTERNAL
        for person_id in voices((member.place.sponsor_cluster_id or 0,), members)
    }


def cluster_named(work: Work, typed: str) -> str:
    """Return the key of the cluster that somebody means.

    Raises:
        NotFoundError: none is meant, or several; the message names the nearest.
    """
    words = [
        (word, each.name, each.key)
        for each in work.clusters()
        if not is_former(each)
        for word in (each.key, each.name, each.name_original, each.acronym)
        if word
    ]
    return find("cluster", decode_slack(typed).strip(), words)

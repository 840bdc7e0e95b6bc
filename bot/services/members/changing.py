"""Places and accounts that change, and who is warned or asked because of it.

A week before an external's access ends, whoever answers for them hears of it. When
somebody leaves, those who lead the group are asked who does their work now.
"""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import date, datetime
from zoneinfo import available_timezones

from sqlmodel import Session

from bot.domain import members as rules
from bot.domain.clock import Clock
from bot.domain.clusters import Cluster
from bot.domain.errors import InvalidInputError, NotFoundError, StaleVersionError
from bot.domain.externals import warned, warning_due
from bot.domain.members import Chairless, Entry, Guest, Member, first_with
from bot.domain.outbox import Message, MessageKind, MessageState
from bot.domain.permissions import LEADERS, Permission, Role
from bot.domain.registers.clusters import ordered
from bot.domain.sigs import Membership, Person, PersonState
from bot.services.members import people
from bot.services.members.people import Account, Group
from bot.services.work import Asked, Work, reads, saves, tells
from storage import actions as action_rows
from storage import externals as external_rows
from storage import members as rows
from storage.database import Database
from storage.planning import let_wait, still_waiting

# Somebody heard of it already, or is about to.
_BEGUN = (MessageState.CLAIMED, MessageState.SENT, MessageState.MISSED)


def note(work: Work, verb: str, person_id: int) -> None:
    """Note what was done to somebody's place, and plan the warnings anew."""
    work.log(verb, "person", person_id)
    replan(work)


def replan(work: Work) -> None:
    """Plan the warnings of a group anew, after any change of its people.

    They are rows of the outbox that are due on that day: a restart loses nothing,
    and none is sent twice for the same last day, whoever gets it.
    """
    session, sig = work.session, work.sig
    group, known = people.load(session, sig), external_rows.warnings(session, sig.id)
    begun = {_about(key) for key, state in known.items() if state in _BEGUN}
    wanted = [
        each
        for external in group.members
        for each in _warnings(work, group, external, known)
        if _about(each.key) not in begun
    ]
    waiting = still_waiting(session, sig.id, [MessageKind.EXTERNAL_ENDING])
    planned = [row for row in waiting if _about(row.key) not in begun]
    let_wait(session, wanted, planned, now=work.now)


@tells
def ending_for_message(work: Work, message: Message) -> Guest | None:
    """Return what a warning speaks of, or None when its reason is gone.

    It is gone when the last day is another one by now, or the external is no longer
    in the group.
    """
    entry = people.entry(work, message.object_id)
    holds = _last_day(entry.member) and _about(message.key) == _prefix(entry.member)
    return Guest(sig=work.sig, entry=entry) if holds else None


def _last_day(member: Member) -> date | None:
    is_external = member.place.role is Role.EXTERNAL
    return member.place.expires_on if is_external and member.is_active else None


def _warnings(
    work: Work, group: Group, external: Member, known: Iterable[str]
) -> Iterator[Message]:
    """Yield the warnings for one external, to each who is to hear of it.

    Nobody is warned of a last day that they have only just given.
    """
    last, prefix, now = _last_day(external), _prefix(external), work.now
    if last is None or group.sig.end_of(last) <= now:
        return
    was_planned = any(key.startswith(prefix) for key in known)
    for reader in warned(group.members, external.place):
        due = warning_due(group.sig, reader, last)
        if due > now or was_planned:
            yield work.message(
                MessageKind.EXTERNAL_ENDING,
                external.person.id,
                to=reader.user_id,
                key=f"{prefix}{reader.id}",
                due=max(due, now),
                until=group.sig.end_of(last),
            )


def _prefix(external: Member) -> str:
    place = external.place
    return f"external:{place.sig_id}:{place.person_id}:{place.expires_on}:"


def _about(key: str) -> str:
    """Return the part of a key that says which last day of whom it is about."""
    return f"{key.rpartition(':')[0]}:"


def ask_for_owners(work: Work, reason: str) -> None:
    """Ask, once for each ``reason``, who takes what has no owner now; never guess."""
    for person in work.people_with(LEADERS):
        key = f"actions:{work.sig.id}:owners:{reason}:{person.user_id}"
        kind = MessageKind.ACTIONS_TO_ASSIGN
        work.send(kind, work.sig.id, to=person.user_id, key=key)


@contextmanager
def asking_for_owners(work: Work, reason: str) -> Iterator[None]:
    """Ask who takes what has an owner before a change, and none after it."""
    before = action_rows.unowned(work.session, work.sig.id)
    yield
    if action_rows.unowned(work.session, work.sig.id) - before:
        ask_for_owners(work, reason)


def owner_gone(work: Work, person_id: int) -> None:
    """Ask who takes over from a person who has left, where they had something open."""
    if action_rows.open_of(work.session, work.sig.id, person_id=person_id):
        ask_for_owners(work, f"person:{person_id}:{int(work.now.timestamp())}")


_STALE = (
    "Somebody changed the place of this person in the meantime. Close this form and "
    "open it again to see it; nothing is lost but your choice here."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class PlaceForm:
    """What the form of somebody's place shows: nothing of somebody new."""

    clusters: tuple[Cluster, ...]
    entry: Entry | None = None


@reads(Permission.MANAGE_MEMBERS)
def place_form(work: Asked, *, user_id: str) -> PlaceForm:
    """Return what the form shows about the person with an account."""
    group = people.load(work.session, work.sig)
    found = group.entries(m for m in group.members if m.person.user_id == user_id)
    return PlaceForm(clusters=ordered(group.active), entry=next(found, None))


@reads(Permission.MANAGE_MEMBERS)
def to_remove(work: Asked, *, person_id: int) -> Entry:
    """Return somebody who may be taken out, to ask about it first."""
    group = people.load(work.session, work.sig)
    rules.require_chair_left(group.members, person_id)
    return group.entry(person_id)


@reads(None, after_access=True)
def require_leavable(work: Asked) -> None:
    """Let pass whoever may leave: all but the last chair."""
    rules.require_chair_left(work.roster(), work.caller.person.id)


@saves(Permission.MANAGE_MEMBERS)
def change(
    work: Asked, *, account: Account, version: int, role: Role, cluster_id: int | None
) -> Entry:
    """Give somebody another role or cluster, or a place; the same again is once.

    ``version`` is the one that was seen, 0 for somebody who had no place.
    """
    group, person = people.lock(work.session, work.sig.id), account.find(work.session)
    known = group.find(person.id) if person else None
    none = Membership(sig_id=work.sig.id, person_id=0, role=role, version=0)
    place = known.place if known else none
    if cluster_id not in {None, place.cluster_id, *(e.id for e in group.active)}:
        raise InvalidInputError({"cluster": people.NOT_OFFERED})
    is_outside = account.team_id != group.sig.team_id
    wanted = rules.changed(place, role, cluster_id, is_outside=is_outside)
    if known and (place.role, place.cluster_id) == (role, wanted.cluster_id):
        return group.entry(place.person_id)
    if place.version != version:
        raise StaleVersionError(_STALE)
    if role is not Role.CHAIR:
        rules.require_chair_left(group.members, place.person_id)
    person = person or account.add(work.session)
    rows.admit(work.session, replace(wanted, person_id=person.id))
    note(work, "changed_role" if known else "added", person.id)
    return people.entry(work, person.id)


@saves(Permission.MANAGE_MEMBERS)
def remove(work: Asked, *, person_id: int) -> Member:
    """Take somebody out of the group; a second time changes nothing.

    Their practices stay. They come back only when somebody puts them back.
    """
    return end_place(work, person_id)


@saves(None, after_access=True)
def leave(work: Asked) -> Member:
    """Leave the group. Everybody may, at any time, but the last chair."""
    return end_place(work, work.caller.person.id)


@saves(Permission.MANAGE_MEMBERS)
def put_back(work: Asked, *, person_id: int) -> Entry:
    """Give somebody who was taken out or left their place back; twice is once."""
    people.lock(work.session, work.sig.id)
    if rows.place(work.session, work.sig.id, person_id) is None:
        if not rows.put_back(work.session, work.sig.id, person_id):
            raise NotFoundError("This person has no place to be put back to.")
        note(work, "put_back", person_id)
    return people.entry(work, person_id)


def end_place(work: Work, person_id: int) -> Member:
    """Take somebody's place away, unless they are the last chair."""
    group, by = people.lock(work.session, work.sig.id), work.actor_id or person_id
    if member := group.find(person_id):
        rules.require_chair_left(group.members, person_id)
        rows.end(work.session, work.sig.id, person_id, by=by, now=work.now)
        note(work, "left" if by == person_id else "removed", person_id)
        owner_gone(work, person_id)
        return member
    # Somebody who is out already, for a second click.
    place = rows.place_of(work.session, work.sig.id, person_id)
    if place is None:
        raise NotFoundError(people.NOBODY)
    person = rows.person(work.session, person_id)
    return Member(person=person, place=place, joined_at=work.now)


# Who is to see to a new chair: the secretariat, or else a vice chair. Where there are
# none of both the editors hear of it, and then every member.
_HEAR_OF_CHAIR = (
    {Role.SECRETARIAT},
    {Role.VICE_CHAIR},
    {Role.EDITOR},
    {Role.REVIEWER, Role.MEMBER, Role.ALTERNATE},
)


@dataclass(frozen=True, slots=True, kw_only=True)
class AccountNews(Account):
    """What an event says about one account."""

    is_deactivated: bool


def account_changed(db: Database, clock: Clock, news: AccountNews) -> None:
    """Note that an account is gone, back, or in another zone; twice is once.

    A deactivated account is no request to erase anything: the person has left, and
    is back in the same place when the account is.
    """
    with db.begin() as session:
        person = news.find(session)
        if person is None or person.state is PersonState.ERASED:
            return
        state = PersonState.LEFT if news.is_deactivated else PersonState.ACTIVE
        zone = news.zone if news.zone in available_timezones() else person.zone
        changed = replace(person, state=state, zone=zone)
        if changed == person:
            return
        rows.save_person(session, changed)
        if state is not person.state:
            for sig_id in rows.groups_of(session, person.id):
                _note(session, sig_id, changed, clock())


@tells
def chairless_for_message(work: Work, message: Message) -> Chairless | None:
    """Return the group that a message speaks of; None when it has a chair again."""
    members = work.roster()
    if first_with(members, {Role.CHAIR}):
        return None
    leaders = {each.user_id for each in first_with(members, LEADERS)}
    return Chairless(sig=work.sig, can_appoint=message.recipient in leaders)


def _note(session: Session, sig_id: int, person: Person, now: datetime) -> None:
    group = people.lock(session, sig_id)
    work = Work(session=session, sig=group.sig, now=now)
    is_back = person.state is PersonState.ACTIVE
    note(work, "reactivated" if is_back else "deactivated", person.id)
    if is_back:
        return
    owner_gone(work, person.id)
    was_chair = group.member(person.id).place.role is Role.CHAIR
    if was_chair and not first_with(group.members, {Role.CHAIR}):
        begins = f"chairless:{sig_id}:{person.id}:{int(now.timestamp())}"
        for reader in first_with(group.members, *_HEAR_OF_CHAIR):
            key = f"{begins}:{reader.id}"
            work.send(MessageKind.CHAIR_GONE, person.id, to=reader.user_id, key=key)

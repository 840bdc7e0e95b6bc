"""Roles and places: change, take out, put back, leave."""

from dataclasses import dataclass, replace

from bot.domain import members as rules
from bot.domain.clock import Clock
from bot.domain.clusters import Cluster
from bot.domain.errors import (
    InvalidInputError,
    NotFoundError,
    StaleVersionError,
)
from bot.domain.members import Entry, Member
from bot.domain.permissions import Permission, Role
from bot.domain.registers.clusters import is_former, ordered
from bot.domain.sigs import Membership, Person
from bot.services.callers import Caller
from bot.services.members import people
from bot.services.members.people import Group
from bot.services.members.reassigning import owner_gone
from bot.services.members.roster import entry_of
from bot.services.members.warning import replan
from bot.services.work import Asked, Work, reads, saves
from storage import externals as external_rows
from storage import members as rows
from storage.database import Database

_STALE = (
    "Somebody changed the place of this person in the meantime. Close this form and "
    "open it again to see it; nothing is lost but your choice here."
)
_WAS_NOT = "This person has no place to be put back to."


@dataclass(frozen=True, slots=True, kw_only=True)
class Account:
    """The Slack account of somebody who gets a place; ``zone`` where Slack says it."""

    user_id: str
    team_id: str
    zone: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class PlaceForm:
    """What the form of somebody's place shows: nothing of somebody new.

    ``account`` is theirs, where the group knows them.
    """

    clusters: tuple[Cluster, ...]
    entry: Entry | None = None
    account: Account | None = None


@reads(Permission.MANAGE_MEMBERS)
def place_form(work: Asked, *, user_id: str) -> PlaceForm:
    """Return what the form shows about the person with an account."""
    group = people.load(work.session, work.sig)
    offered = ordered([each for each in group.clusters if not is_former(each)])
    found = [m for m in group.members if m.person.user_id == user_id]
    if not found:
        return PlaceForm(clusters=offered)
    person = found[0].person
    return PlaceForm(
        clusters=offered,
        entry=_entry(work, group, person.id),
        account=Account(user_id=user_id, team_id=str(person.team_id), zone=person.zone),
    )


@reads(Permission.MANAGE_MEMBERS)
def to_remove(work: Asked, *, person_id: int) -> Entry:
    """Return somebody who may be taken out, to ask about it first."""
    group = people.load(work.session, work.sig)
    group.member(person_id)
    rules.require_chair_left(group.members, person_id)
    return _entry(work, group, person_id)


def require_leavable(db: Database, *, caller: Caller) -> None:
    """Let pass whoever may leave: all but the last chair."""
    with db.read() as session:
        group = people.load(session, caller.sig)
    rules.require_chair_left(group.members, caller.person.id)


@saves(Permission.MANAGE_MEMBERS)
def change(
    work: Asked, *, account: Account, version: int, role: Role, cluster_id: int | None
) -> Entry:
    """Give somebody another role or cluster, or a place; the same again is once.

    ``version`` is the one that was seen, 0 for somebody who had no place.
    """
    group = people.lock(work.session, work.sig.id)
    person = rows.find_person(work.session, account.team_id, account.user_id)
    known = next((m for m in group.members if _is(m, person)), None)
    wanted = _wanted(group, account, known, role=role, cluster_id=cluster_id)
    if known is None or not _is_same(known.place, wanted):
        if (known.place.version if known else 0) != version:
            raise StaleVersionError(_STALE)
        if known and known.place.role is Role.CHAIR and role is not Role.CHAIR:
            rules.require_chair_left(group.members, known.person.id)
        person = person or add(work, account)
        _store(work, replace(wanted, person_id=person.id))
    return _entry(work, group, (person or add(work, account)).id)


@saves(Permission.MANAGE_MEMBERS)
def remove(work: Asked, *, person_id: int) -> Member:
    """Take somebody out of the group; a second time changes nothing.

    Their practices stay. They come back only when somebody puts them back.
    """
    return end_place(work, person_id)


def leave(db: Database, clock: Clock, caller: Caller) -> Member:
    """Leave the group. Everybody may, at any time, but the last chair."""
    with db.begin() as session:
        return end_place(Asked.by(caller, session, clock()), caller.person.id)


@saves(Permission.MANAGE_MEMBERS)
def put_back(work: Asked, *, person_id: int) -> Entry:
    """Give somebody who was taken out or left their place back; twice is once."""
    group = people.lock(work.session, work.sig.id)
    if rows.place(work.session, work.sig.id, person_id) is None:
        if not rows.put_back(work.session, work.sig.id, person_id):
            raise NotFoundError(_WAS_NOT)
        work.log("put_back", "person", person_id)
        replan(work.session, work.sig, work.now)
    return _entry(work, group, person_id)


def _wanted(
    group: Group,
    account: Account,
    known: Member | None,
    *,
    role: Role,
    cluster_id: int | None,
) -> Membership:
    """Return the place that somebody is to have.

    Raises:
        InvalidInputError: with a sentence per field.
    """
    offered = {each.id for each in group.clusters if not is_former(each)}
    now = known.place.cluster_id if known else None
    if cluster_id not in {None, now, *offered}:
        message = "This cluster is not in the list any more. Please choose again."
        raise InvalidInputError({"cluster": message})
    place = Membership(sig_id=group.sig.id, person_id=0, role=role, version=0)
    return rules.changed(
        known.place if known else place,
        role,
        cluster_id,
        is_outside=account.team_id != group.sig.team_id,
    )


def _is(member: Member, person: Person | None) -> bool:
    return person is not None and member.person.id == person.id


def _is_same(place: Membership, wanted: Membership) -> bool:
    return (place.role, place.cluster_id) == (wanted.role, wanted.cluster_id)


def add(work: Work, account: Account) -> Person:
    """Note somebody whom the group does not know yet."""
    return rows.add_person(
        work.session,
        Person(team_id=account.team_id, user_id=account.user_id, zone=account.zone),
    )


def _store(work: Asked, place: Membership) -> None:
    rows.set_membership(work.session, place)
    rows.forget(work.session, place.sig_id, place.person_id)
    verb = "changed_role" if place.version else "added"
    work.log(verb, "person", place.person_id)
    replan(work.session, work.sig, work.now)


def end_place(work: Work, person_id: int) -> Member:
    """Take somebody's place away, unless they are the last chair."""
    group, by = people.lock(work.session, work.sig.id), work.actor_id or person_id
    found = [m for m in group.members if m.person.id == person_id]
    if not found:
        return _ended(work, person_id)
    (member,) = found
    rules.require_chair_left(group.members, person_id)
    rows.end(work.session, work.sig.id, person_id, by=by, now=work.now)
    work.log("left" if by == person_id else "removed", "person", person_id)
    replan(work.session, group.sig, work.now)
    owner_gone(work, person_id)
    return member


def _ended(work: Work, person_id: int) -> Member:
    """Return somebody who is out already, for a second click."""
    place = rows.place_of(work.session, work.sig.id, person_id)
    if place is None:
        raise NotFoundError("This person is not in the group.")
    person = rows.person(work.session, person_id)
    return Member(person=person, place=place, joined_at=work.now)


def _entry(work: Asked, group: Group, person_id: int) -> Entry:
    known = external_rows.organisations(work.session, group.sig.id)
    return entry_of(people.load(work.session, group.sig), known, person_id)

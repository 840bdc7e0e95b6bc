"""Roles and places: change, take out, put back, leave."""

from dataclasses import dataclass, replace

from bot.domain import members as rules
from bot.domain.clusters import Cluster
from bot.domain.errors import InvalidInputError, NotFoundError, StaleVersionError
from bot.domain.members import Entry, Member
from bot.domain.permissions import Permission, Role
from bot.domain.registers.clusters import ordered
from bot.domain.sigs import Membership
from bot.services.members import people
from bot.services.members.following import note, owner_gone
from bot.services.members.people import Account
from bot.services.work import Asked, Work, reads, saves
from storage import members as rows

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
    members = rows.roster(work.session, work.sig.id)
    rules.require_chair_left(members, work.caller.person.id)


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

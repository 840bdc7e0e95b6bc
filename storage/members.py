"""People and their places in groups, also of those who left."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import date, datetime
from operator import attrgetter
from typing import Any

from sqlmodel import Session

from bot.domain.errors import InvalidInputError
from bot.domain.members import Member
from bot.domain.permissions import Actor, Role
from bot.domain.sigs import Membership, Person, PersonState
from storage.conditions import Not
from storage.mapping import record_of, values_of
from storage.queries import Query, column
from storage.statements import (
    delete_rows,
    insert_new,
    insert_record,
    put,
    revise_rows,
)
from storage.tables import ClusterRow, FormerMemberRow, MembershipRow, PersonRow

_NO_PERSON = "There is no such person."
_PEOPLE = Query(Person, PersonRow)
_STATE = MembershipRow.person_id, PersonRow.state
_PLACES = Query(Membership, MembershipRow, state=_STATE)
MEMBERS = Query(
    lambda row: Member(
        person=record_of(Person, row.person),
        place=record_of(Membership, row),
        joined_at=row.created_at,
    ),
    MembershipRow,
    state=_STATE,
    user_id=(MembershipRow.person_id, PersonRow.user_id),
    person=(MembershipRow.person_id, PersonRow),
)


def find_person(session: Session, team_id: str, user_id: str) -> Person | None:
    """Return the person with this Slack account."""
    return _PEOPLE.first(session, team_id=team_id, user_id=user_id)


def add_person(session: Session, person: Person) -> Person:
    """Store a person and return them with their id.

    A Slack account that is known already is returned as it is, so that two messages
    of a newcomer at the same time make one person.
    """
    if person.team_id is None or person.user_id is None:
        return replace(person, id=insert_record(session, PersonRow, person))
    insert_new(session, PersonRow, **values_of(person, PersonRow))
    account = {"team_id": person.team_id, "user_id": person.user_id}
    return _PEOPLE.one(session, _NO_PERSON, **account)


def person(session: Session, person_id: int) -> Person:
    """Return a person.

    Raises:
        NotFoundError: there is none with this id.
    """
    return _PEOPLE.one(session, _NO_PERSON, id=person_id)


def save_person(session: Session, changed: Person) -> Person:
    """Store a person's name, zone, state and the notice they were shown.

    Raises:
        NotFoundError: there is none with this id.
    """
    values = values_of(changed, PersonRow, leave={"key", "team_id", "user_id"})
    revise_rows(session, PersonRow, values, id=changed.id)
    return person(session, changed.id)


def rename_person(session: Session, person_id: int, name: str) -> Person:
    """Store the name a person goes by.

    Raises:
        NotFoundError: there is no such person.
    """
    return save_person(session, replace(person(session, person_id), display_name=name))


def link_person(
    session: Session, person_id: int, *, team_id: str, user_id: str
) -> Person:
    """Tell which Slack account a person known by role only has.

    Raises:
        NotFoundError: there is no such person.
        InvalidInputError: the account belongs to another person.
    """
    known = find_person(session, team_id, user_id)
    if known is not None and known.id != person_id:
        message = "This Slack account belongs to another person already."
        raise InvalidInputError({"person": message})
    account = {"team_id": team_id, "user_id": user_id}
    revise_rows(session, PersonRow, account, id=person_id)
    return person(session, person_id)


def actor(session: Session, sig_id: int, person_id: int) -> Actor | None:
    """Return the person as the group sees them, or None for a stranger."""
    place = membership(session, sig_id, person_id)
    return record_of(Actor, place) if place else None


def membership(session: Session, sig_id: int, person_id: int) -> Membership | None:
    """Return a person's place in a group; somebody who left or was erased has none."""
    state = PersonState.ACTIVE
    return _PLACES.first(session, sig_id=sig_id, person_id=person_id, state=state)


def place(session: Session, sig_id: int, person_id: int) -> Membership | None:
    """Return a person's place in a group, also when their account is deactivated."""
    return _PLACES.first(session, sig_id=sig_id, person_id=person_id)


def roster(session: Session, sig_id: int) -> tuple[Member, ...]:
    """Return everybody who has a place in the group, first come first.

    Deactivated accounts are among them, erased people are not.
    """
    known = MEMBERS.all(session, sig_id=sig_id, state=Not(PersonState.ERASED))
    return tuple(sorted(known, key=attrgetter("joined_at")))


def in_group(session: Session, sig_id: int, *, user_id: str) -> tuple[Person, ...]:
    """Return the people with this Slack id, of any workspace, who have a place."""
    return tuple(e.person for e in MEMBERS.all(session, sig_id=sig_id, user_id=user_id))


def groups_of(session: Session, person_id: int) -> tuple[int, ...]:
    """Return the ids of the groups in which a person has a place."""
    return tuple(column(session, MembershipRow.sig_id, person_id=person_id))


def set_membership(session: Session, place: Membership) -> None:
    """Give a person a place in a group, or change it."""
    key = {"sig_id": place.sig_id, "person_id": place.person_id}
    values = values_of(place, MembershipRow, leave=key)
    put(session, MembershipRow, key, values, is_revised=True)


def admit(session: Session, place: Membership) -> None:
    """Do the same, and forget that they had left or were taken out."""
    set_membership(session, place)
    forget(session, place.sig_id, place.person_id)


def first_with(
    session: Session, sig_id: int, *choices: Collection[Role]
) -> Person | None:
    """Return somebody in Slack with one of the first roles, else of the next."""
    people = (
        each for roles in choices for each in members_with(session, sig_id, roles)
    )
    return next((each for each in people if each.user_id), None)


def members_with(
    session: Session, sig_id: int, roles: Collection[Role]
) -> tuple[Person, ...]:
    """Return the active people who have one of these roles, first come first."""
    known = MEMBERS.all(session, sig_id=sig_id, role=roles, state=PersonState.ACTIVE)
    return tuple(each.person for each in known)


# What a place is made of; the rest of the row is kept by the database itself.
_KEPT = (
    "cluster_id",
    "sponsor_cluster_id",
    "organisation_id",
    "purpose",
    "may_submit",
    "meetings",
    "invited_by",
    "key",
    "title",
    "listed_as",
    "position",
    "extra",
)


def end(
    session: Session, sig_id: int, person_id: int, *, by: int, now: datetime
) -> bool:
    """Take a person's place away and remember it; say whether there was one."""
    row = session.get(MembershipRow, (sig_id, person_id), populate_existing=True)
    if row is None:
        return False
    values = {"ended_at": now, "ended_by": by, "place": _packed(row)}
    put(session, FormerMemberRow, {"sig_id": sig_id, "person_id": person_id}, values)
    session.delete(row)
    session.flush()
    return True


def put_back(session: Session, sig_id: int, person_id: int) -> bool:
    """Give a person the place back that they had; say whether there was one."""
    former = _kept_row(session, sig_id, person_id)
    if former is None:
        return False
    place = _unpacked(former.place)
    for name in ("cluster_id", "sponsor_cluster_id"):
        if place[name] and session.get(ClusterRow, place[name]) is None:
            place[name] = None  # a cluster that was only there for a while
    if place["key"] in column(session, MembershipRow.key, sig_id=sig_id):
        place["key"] = None
    session.add(MembershipRow(sig_id=sig_id, person_id=person_id, **place))
    session.delete(former)
    session.flush()
    return True


def place_of(session: Session, sig_id: int, person_id: int) -> Membership | None:
    """Return the place that a person had and can be given back."""
    former = _kept_row(session, sig_id, person_id)
    if former is None:
        return None
    row = MembershipRow(sig_id=sig_id, person_id=person_id, **_unpacked(former.place))
    return record_of(Membership, row)


def was_removed(session: Session, sig_id: int, person_id: int) -> bool:
    """Say whether somebody else took this person out of the group."""
    former = _kept_row(session, sig_id, person_id)
    return former is not None and former.ended_by != person_id


def forget(session: Session, sig_id: int, person_id: int) -> None:
    """Forget that a person was there before, for example because they are again."""
    delete_rows(session, FormerMemberRow, sig_id=sig_id, person_id=person_id)


def _kept_row(session: Session, sig_id: int, person_id: int) -> FormerMemberRow | None:
    return session.get(FormerMemberRow, (sig_id, person_id), populate_existing=True)


def _packed(row: MembershipRow) -> dict[str, Any]:
    last = row.expires_on.isoformat() if row.expires_on else None
    kept = {name: getattr(row, name) for name in _KEPT}
    return kept | {"role": row.role.value, "expires_on": last}


def _unpacked(place: Mapping[str, Any]) -> dict[str, Any]:
    last = place["expires_on"]
    return {name: place[name] for name in _KEPT} | {
        "role": Role(place["role"]),
        "expires_on": date.fromisoformat(last) if last else None,
    }

"""People and their current and former group memberships."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import date, datetime
from operator import attrgetter
from typing import Any

from sqlmodel import Session, select

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.permissions import Actor, Role
from bot.domain.group.members import Member
from bot.domain.group.models import Membership, Person, PersonState
from bot.domain.group.presence import Presence
from storage.common.conditions import Not
from storage.common.mapping import record_of, values_of
from storage.common.queries import TableQuery, column, pairs
from storage.common.statements import (
    delete_rows,
    insert_new,
    insert_record,
    revise_rows,
    update_rows,
    upsert,
)
from storage.tables import (
    FINISHED,
    ActionItemRow,
    ClusterRow,
    FormerMemberRow,
    MembershipRow,
    PersonRow,
)

_NO_PERSON = "I can't find that person."
_PEOPLE = TableQuery(Person, PersonRow)
_STATE = MembershipRow.person_id, PersonRow.state
_MEMBERSHIPS = TableQuery(Membership, MembershipRow, state=_STATE)
MEMBERS = TableQuery(
    lambda row: Member(
        person=record_of(Person, row.person),
        membership=record_of(Membership, row),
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

    An existing Slack account is returned unchanged, so concurrent requests from a
    newcomer create only one person.
    """
    if person.team_id is None or person.user_id is None:
        return replace(person, id=insert_record(session, PersonRow, person))
    insert_new(session, PersonRow, **values_of(person, PersonRow))
    account = {"team_id": person.team_id, "user_id": person.user_id}
    return _PEOPLE.one(session, _NO_PERSON, **account)


def person(session: Session, person_id: int) -> Person:
    """Return a person.

    Raises:
        NotFoundError: The id is unknown.
    """
    return _PEOPLE.one(session, _NO_PERSON, id=person_id)


def save_person(session: Session, updated: Person) -> Person:
    """Update a person, except for their key and Slack account.

    Raises:
        NotFoundError: The id is unknown.
    """
    values = values_of(updated, PersonRow, leave={"key", "team_id", "user_id"})
    revise_rows(session, PersonRow, values, id=updated.id)
    return person(session, updated.id)


def rename_person(session: Session, person_id: int, name: str) -> Person:
    """Update a person's display name.

    Raises:
        NotFoundError: The id is unknown.
    """
    return save_person(session, replace(person(session, person_id), display_name=name))


def link_person(
    session: Session, person_id: int, *, team_id: str, user_id: str
) -> Person:
    """Link a Slack account to a person known only by role.

    Raises:
        NotFoundError: The id is unknown.
        InvalidInputError: The account belongs to another person.
    """
    owner = find_person(session, team_id, user_id)
    if owner is not None and owner.id != person_id:
        message = "This Slack account already belongs to someone else."
        raise InvalidInputError({"person": message})
    account = {"team_id": team_id, "user_id": user_id}
    revise_rows(session, PersonRow, account, id=person_id)
    return person(session, person_id)


def actor(session: Session, sig_id: int, person_id: int) -> Actor | None:
    """Return a person's role and limits in a group, or None for a non-member."""
    stored = membership(session, sig_id, person_id)
    return record_of(Actor, stored) if stored else None


def membership(session: Session, sig_id: int, person_id: int) -> Membership | None:
    """Return a person's membership, or None if they are deactivated or erased."""
    state = PersonState.ACTIVE
    return _MEMBERSHIPS.first(session, sig_id=sig_id, person_id=person_id, state=state)


def any_membership(session: Session, sig_id: int, person_id: int) -> Membership | None:
    """Return a person's membership, even if their account is deactivated."""
    return _MEMBERSHIPS.first(session, sig_id=sig_id, person_id=person_id)


def roster(session: Session, sig_id: int) -> tuple[Member, ...]:
    """Return a group's members in order of joining.

    This includes deactivated accounts but not erased people.
    """
    members = MEMBERS.all(session, sig_id=sig_id, state=Not(PersonState.ERASED))
    return tuple(sorted(members, key=attrgetter("joined_at")))


def in_group(session: Session, sig_id: int, *, user_id: str) -> tuple[Person, ...]:
    """Return the group's members with this Slack user id, from any workspace."""
    return tuple(m.person for m in MEMBERS.all(session, sig_id=sig_id, user_id=user_id))


def groups_of(session: Session, person_id: int) -> tuple[int, ...]:
    """Return the ids of the groups that a person belongs to."""
    return tuple(column(session, MembershipRow.sig_id, person_id=person_id))


def set_membership(session: Session, membership: Membership) -> None:
    """Create or update a membership."""
    key = {"sig_id": membership.sig_id, "person_id": membership.person_id}
    values = values_of(membership, MembershipRow, leave=key)
    upsert(session, MembershipRow, key, values, is_revised=True)


def admit(session: Session, membership: Membership) -> None:
    """Create or update a membership, clearing any record of an earlier departure."""
    set_membership(session, membership)
    delete_former(session, membership.sig_id, membership.person_id)


def first_with(
    session: Session, sig_id: int, *role_sets: Collection[Role]
) -> Person | None:
    """Return a Slack user from the first set of roles that has one."""
    people = (p for roles in role_sets for p in members_with(session, sig_id, roles))
    return next((p for p in people if p.user_id), None)


def members_with(
    session: Session, sig_id: int, roles: Collection[Role]
) -> tuple[Person, ...]:
    """Return the active people with any of these roles, oldest first."""
    members = MEMBERS.all(session, sig_id=sig_id, role=roles, state=PersonState.ACTIVE)
    return tuple(m.person for m in members)


# The membership columns saved for a former member; the database maintains the rest.
_SAVED_COLUMNS = (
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
    "is_confirmed",
)
# Also saved for a suspended member, who comes back exactly as they were.
_SUSPENDED_COLUMNS = ("email", "seen_in", "may_be_slack_guest")


def end(
    session: Session, sig_id: int, person_id: int, *, by: int | None, now: datetime
) -> bool:
    """End a membership, saving it for a restore; return whether there was one.

    Without ``by``, it is only suspended.
    """
    row = session.get(MembershipRow, (sig_id, person_id), populate_existing=True)
    if row is None:
        return False
    place = _to_json(row)
    if by is None:
        place |= {name: getattr(row, name) for name in _SUSPENDED_COLUMNS}
        place["joined_at"] = row.created_at.isoformat()
    values = {
        "ended_at": now,
        "ended_by": by,
        "place": place,
        "is_suspended": by is None,
    }
    upsert(session, FormerMemberRow, {"sig_id": sig_id, "person_id": person_id}, values)
    session.delete(row)
    session.flush()
    return True


def restore(session: Session, sig_id: int, person_id: int) -> bool:
    """Restore a former membership; return whether there was one."""
    former = _former_row(session, sig_id, person_id)
    if former is None:
        return False
    values = _from_json(former.place)
    for name in ("cluster_id", "sponsor_cluster_id"):
        if values[name] and session.get(ClusterRow, values[name]) is None:
            values[name] = None  # the cluster has since been deleted
    if values["key"] in column(session, MembershipRow.key, sig_id=sig_id):
        values["key"] = None
    session.add(MembershipRow(sig_id=sig_id, person_id=person_id, **values))
    session.delete(former)
    session.flush()
    if joined_at := former.place.get("joined_at"):  # decides who represents a cluster
        since = {"created_at": datetime.fromisoformat(joined_at)}
        update_rows(session, MembershipRow, since, sig_id=sig_id, person_id=person_id)
    return True


def former_membership(
    session: Session, sig_id: int, person_id: int
) -> Membership | None:
    """Return a person's former membership, if it can be restored."""
    former = _former_row(session, sig_id, person_id)
    if former is None:
        return None
    row = MembershipRow(sig_id=sig_id, person_id=person_id, **_from_json(former.place))
    return record_of(Membership, row)


def was_removed(session: Session, sig_id: int, person_id: int) -> bool:
    """Return whether the person was removed by someone else."""
    former = _former_row(session, sig_id, person_id)
    return former is not None and former.ended_by != person_id


def is_suspended(session: Session, sig_id: int, person_id: int) -> bool:
    """Return whether the person's membership ended with their place in Slack."""
    former = _former_row(session, sig_id, person_id)
    return former is not None and former.is_suspended


def end_suspension(session: Session, sig_id: int, person_id: int, *, by: int) -> bool:
    """Turn a suspension into a removal; return whether there was one."""
    former = _former_row(session, sig_id, person_id)
    if former is None or not former.is_suspended:
        return False
    former.is_suspended = False
    former.ended_by = by
    kept = (*_SAVED_COLUMNS, "role", "expires_on")
    former.place = {name: former.place[name] for name in kept}
    session.flush()
    return True


def suspended_from(session: Session, team_id: str, user_id: str) -> list[int]:
    """Return the ids of the groups in which a Slack user is suspended."""
    found = find_person(session, team_id, user_id)
    if found is None:
        return []
    where = {"person_id": found.id, "is_suspended": True}
    return list(column(session, FormerMemberRow.sig_id, **where))


def presences(session: Session, sig_id: int) -> list[Presence]:
    """Return what is known of the current and suspended members who use Slack."""
    known = {
        row.person_id: record_of(Presence, row, user_id=row.person.user_id)
        for row in MEMBERS.rows(session, sig_id=sig_id)
        if row.person.user_id
    }
    suspended = select(FormerMemberRow).filter_by(sig_id=sig_id, is_suspended=True)
    for former in session.exec(suspended).all():
        saved = MembershipRow(
            sig_id=sig_id, person_id=former.person_id, **_from_json(former.place)
        )
        user_id = person(session, former.person_id).user_id
        presence = record_of(Presence, saved, user_id=user_id, is_suspended=True)
        known.setdefault(former.person_id, presence)
    return [*known.values()]


def set_presence(
    session: Session, sig_id: int, person_id: int, **values: str | bool | None
) -> None:
    """Store fields of a ``Presence``, without making an open role form stale."""
    update_rows(session, MembershipRow, values, sig_id=sig_id, person_id=person_id)


def delete_former(session: Session, sig_id: int, person_id: int) -> None:
    """Delete the record of a former membership, for example on rejoining."""
    delete_rows(session, FormerMemberRow, sig_id=sig_id, person_id=person_id)


def _former_row(
    session: Session, sig_id: int, person_id: int
) -> FormerMemberRow | None:
    return session.get(FormerMemberRow, (sig_id, person_id), populate_existing=True)


def _to_json(row: MembershipRow) -> dict[str, Any]:
    last_day = row.expires_on.isoformat() if row.expires_on else None
    values = {name: getattr(row, name) for name in _SAVED_COLUMNS}
    return values | {"role": row.role.value, "expires_on": last_day}


def _from_json(data: Mapping[str, Any]) -> dict[str, Any]:
    last_day = data["expires_on"]
    names = (*_SAVED_COLUMNS, *_SUSPENDED_COLUMNS)
    return {name: data[name] for name in names if name in data} | {
        "role": Role(data["role"]),
        "expires_on": date.fromisoformat(last_day) if last_day else None,
    }


def open_actions_of(
    session: Session, sig_id: int, *, person_id: int
) -> tuple[int, ...]:
    """Return the numbers of a person's open actions, even if they have left."""
    where = {"sig_id": sig_id, "owner_person_id": person_id, "status": Not(FINISHED)}
    return tuple(column(session, ActionItemRow.number, **where))


def unowned_actions(session: Session, sig_id: int) -> frozenset[int]:
    """Return the numbers of the open actions without an owner."""
    return frozenset(unowned_action_titles(session, sig_id))


def unowned_action_titles(session: Session, sig_id: int) -> dict[int, str]:
    """Return the titles of the open actions without an owner, by number."""
    unowned = {"owner_person_id": None, "owner_cluster_id": None}
    where = {"sig_id": sig_id, "status": Not(FINISHED), **unowned}
    return pairs(session, ActionItemRow.number, ActionItemRow.title, **where)

"""People of a document with their places in the group."""

from collections.abc import Iterable
from typing import Any

import sqlalchemy as sa
from sqlmodel import col, select

from bot.domain.errors import InvalidInputError
from bot.domain.exchange.documents import LISTS, Entry
from bot.domain.exchange.group import Member
from bot.domain.permissions import Role
from bot.domain.records import PERSON
from bot.domain.sigs import Membership, Person, PersonState
from bot.domain.whitepaper.credit import CreditRole
from storage import members
from storage.directory import person_key
from storage.exchange.rows import Rows
from storage.mapping import record_of
from storage.tables import (
    ContributorCreditRow,
    MembershipRow,
    OrganisationRow,
    PersonRow,
)


def load_people(rows: Rows) -> dict[str, list[Entry[Member]]]:
    """Return the people of a group by the list they belong to."""
    query = (
        select(MembershipRow, PersonRow, OrganisationRow, ContributorCreditRow)
        .join(PersonRow, col(PersonRow.id) == MembershipRow.person_id)
        .outerjoin(
            OrganisationRow, col(OrganisationRow.id) == MembershipRow.organisation_id
        )
        .outerjoin(
            ContributorCreditRow,
            (col(ContributorCreditRow.person_id) == PersonRow.id)
            & (col(ContributorCreditRow.sig_id) == MembershipRow.sig_id),
        )
        .where(
            MembershipRow.sig_id == rows.sig_id, PersonRow.state != PersonState.ERASED
        )
        .order_by(col(MembershipRow.position), col(PersonRow.id))
        .execution_options(populate_existing=True)
    )
    found: dict[str, list[Entry[Member]]] = {}
    people = rows.who.people
    listed: Any = rows.session.exec(query)  # the last two may be missing
    for place, person, organisation, credit in listed:
        member = rows.record(
            LISTS[place.listed_as],
            place,
            person,
            key=person_key(person, place),
            organisation=(organisation.name or None) if organisation else None,
            kind=organisation.kind if organisation else None,
            country=(organisation.country or None) if organisation else None,
            credit=credit
            and tuple(each for each in CreditRole if each in credit.roles),
            credit_by=people.get(credit.changed_by or 0) if credit else None,
        )
        entry = Entry(value=member, extra=place.extra or {})
        found.setdefault(place.listed_as, []).append(entry)
    return found


def save_people(rows: Rows, listed: Iterable[tuple[str, Member]]) -> None:
    """Store people; a Slack account that is known anywhere stays one person.

    Raises:
        InvalidInputError: a Slack account belongs to somebody else.
    """
    listed = list(listed)
    if not listed:
        return
    ids = {key: person_id for person_id, key in rows.who.people.items()}
    position = max((row.position for row in rows.all(MembershipRow)), default=0)
    for name, member in listed:
        is_new = member.key not in ids
        person_id = _save_person(rows, member, ids.get(member.key))
        _save_place(rows, person_id, member)
        position += is_new
        place = rows.session.get_one(
            MembershipRow, (rows.sig_id, person_id), populate_existing=True
        )
        place.key, place.title, place.listed_as = member.key, member.title, name
        place.position = position if is_new else place.position
        place.organisation_id = _save_organisation(rows, place, member)
        rows.session.flush()
    # Who invited whom, and corrected roles, once all of them are there.
    rows = Rows(rows.session, rows.sig_id)
    places = {row.person_id: row for row in rows.all(MembershipRow)}
    corrected = {row.person_id for row in rows.all(ContributorCreditRow)}
    for _, member in listed:
        person_id = rows.who.find(member.key)[0] or 0
        place = places[person_id]
        before = place.invited_by
        place.invited_by = rows.id_of(PERSON, member.invited_by, before)
        if member.credit is not None and person_id not in corrected:
            row = ContributorCreditRow(
                sig_id=rows.sig_id,
                person_id=person_id,
                roles=list(member.credit),
                changed_by=rows.id_of(PERSON, member.credit_by),
            )
            rows.session.add(row)
    rows.session.flush()


def _save_place(rows: Rows, person_id: int, member: Member) -> None:
    known = members.place(rows.session, rows.sig_id, person_id)
    place = record_of(
        Membership,
        member,
        sig_id=rows.sig_id,
        person_id=person_id,
        cluster_id=rows.who.find(member.cluster)[1],
        sponsor_cluster_id=rows.who.find(member.sponsor)[1],
        invited_by=known.invited_by if known else None,
    )
    members.set_membership(rows.session, place)
    # Somebody who was erased here had this key, and needs it no more.
    statement = sa.update(MembershipRow).where(
        col(MembershipRow.sig_id) == rows.sig_id,
        col(MembershipRow.key) == member.key,
        col(MembershipRow.person_id) != person_id,
    )
    rows.session.connection().execute(statement.values(key=None))


def _save_person(rows: Rows, member: Member, person_id: int | None) -> int:
    session = rows.session
    if person_id is None:
        return _add_person(rows, member)
    row = session.get_one(PersonRow, person_id)
    if member.user_id and member.team_id and row.user_id != member.user_id:
        if row.user_id is not None:
            message = f"{member.key} belongs to another Slack account."
            raise InvalidInputError({"people": message})
        members.link_person(
            session, person_id, team_id=member.team_id, user_id=member.user_id
        )
    row.display_name, row.zone, row.state = member.name, member.zone, member.state
    session.flush()
    return person_id


def _add_person(rows: Rows, member: Member) -> int:
    session, known = rows.session, None
    if member.user_id and member.team_id:
        known = members.find_person(session, member.team_id, member.user_id)
    if known is None:
        new = record_of(Person, member, display_name=member.name)
        return members.add_person(session, new).id
    place = session.get(MembershipRow, (rows.sig_id, known.id), populate_existing=True)
    if place is not None and place.key is not None:
        message = f"The Slack account of {member.key} is known as {place.key}."
        raise InvalidInputError({"people": message})
    row = session.get_one(PersonRow, known.id)
    if row.state is PersonState.ACTIVE:  # no file brings somebody back
        row.state = member.state
    row.display_name = member.name or row.display_name
    session.flush()
    return known.id


def _save_organisation(rows: Rows, place: MembershipRow, member: Member) -> int | None:
    """Store what is known of an external's organisation."""
    says = (member.kind, member.country, member.organisation)
    if member.role is not Role.EXTERNAL or not any(says):
        return None
    values: dict[str, Any] = {
        "kind": member.kind or "other",
        "country": member.country or "",
        "name": member.organisation or "",
    }
    found = [
        row
        for row in rows.all(OrganisationRow)
        if place.organisation_id in {None, row.id}
        and (place.organisation_id or row.key == member.key)
    ]
    if found:
        found[0].sqlmodel_update(values)
        rows.session.flush()
        return int(found[0].id)
    new = OrganisationRow(sig_id=rows.sig_id, key=member.key, **values)
    rows.session.add(new)
    rows.session.flush()
    return new.id

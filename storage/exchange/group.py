"""The group of a document: its settings, its clusters, and its people."""

from typing import Any

from sqlmodel import col, select

from bot.domain.clusters import Cluster
from bot.domain.errors import InvalidInputError
from bot.domain.exchange.documents import LISTS, PEOPLE, Document, Entry
from bot.domain.exchange.group import Member, Purpose, SigRecord
from bot.domain.permissions import Role
from bot.domain.records import PERSON
from bot.domain.sigs import Membership, Person, PersonState
from bot.domain.successions import Succession
from bot.domain.whitepaper.credit import CreditRole
from storage import clusters, members, sigs, successions
from storage.conditions import Not
from storage.directory import person_key
from storage.exchange.rows import Rows
from storage.mapping import record_of
from storage.statements import update_rows
from storage.tables import (
    ContributorCreditRow,
    MembershipRow,
    OrganisationRow,
    PersonRow,
    SigObjectivesRow,
    SigRow,
    SuccessionRow,
)


def load_sig(rows: Rows) -> SigRecord:
    """Return the group with the texts that its objectives have had."""
    history = rows.parts(Purpose, SigObjectivesRow.sig_id, "revision")[rows.sig_id]
    return rows.record(SigRecord, sigs.get(rows.session, rows.sig_id), history=history)


def save_sig(rows: Rows, document: Document) -> None:
    """Store settings and older texts; the group's channels are Slack's matter."""
    for sig in document.all(SigRecord):
        row = rows.session.get_one(SigRow, rows.sig_id)
        rows.update(row, sig, leave={"team_id", "channel_id"})
        row.version += 1
        for each in sig.history:
            rows.row(SigObjectivesRow, each, "revision")


def save_clusters(rows: Rows, document: Document) -> None:
    """Store clusters, and what became of them: history that moves nothing here.

    Of a change that is known only day and note are taken.

    Raises:
        InvalidInputError: a change was taken back here, which no file undoes.
    """
    for cluster in document.all(Cluster):
        is_known = cluster.key in rows.ids("cluster")
        save = clusters.update_cluster if is_known else clusters.add_cluster
        save(rows.session, rows.sig_id, cluster)
    known = rows.by(SuccessionRow, "nonce")
    for each in document.all(Succession):
        if (row := known.get(each.nonce)) is None:
            successions.add(rows.session, rows.sig_id, each)
        elif row.undone_at is None:
            row.effective_on, row.note = each.effective_on, each.note
            row.version += 1
        else:
            message = f"The change {each.nonce} was undone here. Take it out."
            raise InvalidInputError({"successions": message})


def load_people(rows: Rows) -> dict[str, tuple[Entry[Member], ...]]:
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
    found: dict[str, tuple[Entry[Member], ...]] = {}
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
            credit_by=rows.who.people.get(credit.changed_by or 0) if credit else None,
        )
        entry = Entry(value=member, extra=place.extra or {})
        found[place.listed_as] = (*found.get(place.listed_as, ()), entry)
    return found


def save_people(rows: Rows, document: Document) -> None:
    """Store people; a Slack account that is known anywhere stays one person.

    Raises:
        InvalidInputError: a Slack account belongs to somebody else.
    """
    listed = [(name, each) for name in PEOPLE for each in document.lists.get(name, ())]
    if not listed:
        return
    position = max((row.position for row in rows.all(MembershipRow)), default=0)
    places = []
    for name, entry in listed:
        member, known = entry.value, rows.ids("person").get(entry.value.key)
        person_id = _save_person(rows, member, known) if known else _add(rows, member)
        place = _save_place(rows, person_id, member)
        place.key, place.title, place.listed_as = member.key, member.title, name
        place.extra = dict(entry.extra) or None
        if not known:
            place.position = position = position + 1
        place.organisation_id = _save_organisation(rows, place, member)
        places.append((place, member))
    # Who invited whom, and corrected roles, once all of them are there.
    rows = Rows(rows.session, rows.sig_id)
    corrected = rows.by(ContributorCreditRow, "person_id")
    for place, member in places:
        place.invited_by = rows.id_of(PERSON, member.invited_by, place.invited_by)
        if member.credit is not None and place.person_id not in corrected:
            row = ContributorCreditRow(
                sig_id=rows.sig_id,
                person_id=place.person_id,
                roles=list(member.credit),
                changed_by=rows.id_of(PERSON, member.credit_by),
            )
            rows.session.add(row)


def _save_place(rows: Rows, person_id: int, member: Member) -> MembershipRow:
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
    others = {"sig_id": rows.sig_id, "key": member.key, "person_id": Not(person_id)}
    update_rows(rows.session, MembershipRow, {"key": None}, **others)
    key = rows.sig_id, person_id
    return rows.session.get_one(MembershipRow, key, populate_existing=True)


def _save_person(rows: Rows, member: Member, person_id: int) -> int:
    session = rows.session
    row = session.get_one(PersonRow, person_id)
    if member.user_id and member.team_id and row.user_id != member.user_id:
        if row.user_id is not None:
            message = f"{member.key} belongs to another Slack account."
            raise InvalidInputError({"people": message})
        members.link_person(
            session, person_id, team_id=member.team_id, user_id=member.user_id
        )
    row.display_name, row.zone, row.state = member.name, member.zone, member.state
    return person_id


def _add(rows: Rows, member: Member) -> int:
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
    by = "id" if place.organisation_id else "key"
    row = rows.by(OrganisationRow, by).get(place.organisation_id or member.key)
    row = row or OrganisationRow(sig_id=rows.sig_id, key=member.key, **values)
    rows.session.add(row.sqlmodel_update(values))
    rows.session.flush()
    return int(row.id)

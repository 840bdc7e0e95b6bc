"""Load and save a document's group settings, clusters and people."""

from typing import Any

from sqlmodel import col, select

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.permissions import Role
from bot.domain.common.records import PERSON
from bot.domain.exchange.documents import LISTS, PEOPLE, ExchangeDocument, ExchangeEntry
from bot.domain.exchange.group import MemberRecord, ObjectivesRevision, SigRecord
from bot.domain.group.clusters import Cluster
from bot.domain.group.models import Membership, Person, PersonState
from bot.domain.group.successions import Succession
from bot.domain.whitepaper.credit import CreditRole
from storage import mergers as merger_rows
from storage.common.conditions import Not
from storage.common.mapping import record_of
from storage.common.statements import update_rows
from storage.exchange.rows import GroupRows
from storage.group import clusters as cluster_rows
from storage.group import members as member_rows
from storage.group import sigs as sig_rows
from storage.group.directory import person_key
from storage.tables import (
    ContributorCreditRow,
    MembershipRow,
    OrganisationRow,
    PersonRow,
    SigObjectivesRow,
    SigRow,
    SuccessionRow,
)


def load_sig(rows: GroupRows) -> SigRecord:
    """Load the group with the history of its objectives."""
    sig = sig_rows.get(rows.session, rows.sig_id)
    revisions = rows.parts(ObjectivesRevision, SigObjectivesRow.sig_id, "revision")
    return rows.record(SigRecord, sig, history=revisions[sig.id])


def save_sig(rows: GroupRows, document: ExchangeDocument) -> None:
    """Store settings and objectives history, but not the workspace or channel."""
    for sig in document.all(SigRecord):
        row = rows.session.get_one(SigRow, rows.sig_id)
        rows.update(row, sig, leave={"team_id", "channel_id"})
        row.version += 1
        for revision in sig.history:
            rows.get_or_add(SigObjectivesRow, revision, "revision")


def save_clusters(rows: GroupRows, document: ExchangeDocument) -> None:
    """Store clusters and their merger history, without reassigning any records.

    For an existing merger, only the date and note are updated.

    Raises:
        InvalidInputError: The merger has been undone, which an import cannot reverse.
    """
    for cluster in document.all(Cluster):
        is_known = cluster.key in rows.ids("cluster")
        save = cluster_rows.update_cluster if is_known else cluster_rows.add_cluster
        save(rows.session, rows.sig_id, cluster)
    stored = rows.by(SuccessionRow, "nonce")
    for succession in document.all(Succession):
        if (row := stored.get(succession.nonce)) is None:
            merger_rows.add(rows.session, rows.sig_id, succession)
        elif row.undone_at is None:
            row.effective_on = succession.effective_on
            row.note = succession.note
            row.version += 1
        else:
            message = (
                f"The merger or split {succession.nonce} has been undone. Please "
                "remove it from the file."
            )
            raise InvalidInputError({"successions": message})


def load_people(rows: GroupRows) -> dict[str, tuple[ExchangeEntry[MemberRecord], ...]]:
    """Load the group's people, keyed by the list that they belong to."""
    query = (
        select(MembershipRow, PersonRow, OrganisationRow, ContributorCreditRow)
        .join(PersonRow, col(PersonRow.id) == MembershipRow.person_id)
        .outerjoin(
            OrganisationRow,
            (col(OrganisationRow.id) == MembershipRow.organisation_id)
            # A guest who has become a member keeps the link, but it no longer applies.
            & (col(MembershipRow.role) == Role.EXTERNAL),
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
    by_list: dict[str, tuple[ExchangeEntry[MemberRecord], ...]] = {}
    results: Any = rows.session.exec(query)  # outer joins give None
    people = rows.directory.people
    for membership, person, organisation, credit in results:
        roles = None
        credit_by = None
        if credit:
            roles = tuple(role for role in CreditRole if role in credit.roles)
            credit_by = people.get(credit.changed_by or 0)
        member = rows.record(
            LISTS[membership.listed_as],
            membership,
            person,
            key=person_key(person, membership),
            organisation=(organisation.name or None) if organisation else None,
            kind=organisation.kind if organisation else None,
            country=(organisation.country or None) if organisation else None,
            credit=roles,
            credit_by=credit_by,
        )
        entry = ExchangeEntry(value=member, extra=membership.extra or {})
        by_list[membership.listed_as] = (*by_list.get(membership.listed_as, ()), entry)
    return by_list


def save_people(rows: GroupRows, document: ExchangeDocument) -> None:
    """Store people, reusing the existing person for a known Slack account.

    Raises:
        InvalidInputError: A Slack account belongs to someone else.
    """
    entries = [
        (name, entry) for name in PEOPLE for entry in document.lists.get(name, ())
    ]
    if not entries:
        return
    position = max((row.position for row in rows.all(MembershipRow)), default=0)
    memberships = []
    for name, entry in entries:
        member = entry.value
        existing_id = rows.ids("person").get(entry.value.key)
        person_id = (
            _save_person(rows, member, existing_id)
            if existing_id
            else _add_person(rows, member)
        )
        membership = _save_membership(rows, person_id, member)
        membership.key = member.key
        membership.title = member.title
        membership.listed_as = name
        membership.extra = dict(entry.extra) or None
        if not existing_id:
            membership.position = position = position + 1
            membership.may_be_slack_guest = True  # until compared with Slack
        membership.organisation_id = _save_organisation(rows, membership, member)
        memberships.append((membership, member))
    # Inviters and corrected contributor roles, now that everyone is stored.
    rows = GroupRows(rows.session, rows.sig_id)
    corrected = rows.by(ContributorCreditRow, "person_id")
    for membership, member in memberships:
        membership.invited_by = rows.id_of(
            PERSON, member.invited_by, membership.invited_by
        )
        if member.credit is not None and membership.person_id not in corrected:
            row = ContributorCreditRow(
                sig_id=rows.sig_id,
                person_id=membership.person_id,
                roles=list(member.credit),
                changed_by=rows.id_of(PERSON, member.credit_by),
            )
            rows.session.add(row)


def _save_membership(
    rows: GroupRows, person_id: int, member: MemberRecord
) -> MembershipRow:
    existing = member_rows.any_membership(rows.session, rows.sig_id, person_id)
    membership = record_of(
        Membership,
        member,
        sig_id=rows.sig_id,
        person_id=person_id,
        cluster_id=rows.directory.find(member.cluster)[1],
        sponsor_cluster_id=rows.directory.find(member.sponsor)[1],
        invited_by=existing.invited_by if existing else None,
    )
    member_rows.set_membership(rows.session, membership)
    # Release the key if an erased person still holds it.
    others = {"sig_id": rows.sig_id, "key": member.key, "person_id": Not(person_id)}
    update_rows(rows.session, MembershipRow, {"key": None}, **others)
    key = rows.sig_id, person_id
    return rows.session.get_one(MembershipRow, key, populate_existing=True)


def _save_person(rows: GroupRows, member: MemberRecord, person_id: int) -> int:
    session = rows.session
    row = session.get_one(PersonRow, person_id)
    if member.user_id and member.team_id and row.user_id != member.user_id:
        if row.user_id is not None:
            message = f"{member.key} belongs to another Slack account."
            raise InvalidInputError({"people": message})
        member_rows.link_person(
            session, person_id, team_id=member.team_id, user_id=member.user_id
        )
    row.display_name = member.name
    row.zone = member.zone
    row.state = member.state
    return person_id


def _add_person(rows: GroupRows, member: MemberRecord) -> int:
    session = rows.session
    existing = None
    if member.user_id and member.team_id:
        existing = member_rows.find_person(session, member.team_id, member.user_id)
    if existing is None:
        new = record_of(Person, member, display_name=member.name)
        return member_rows.add_person(session, new).id
    membership = session.get(
        MembershipRow, (rows.sig_id, existing.id), populate_existing=True
    )
    if membership is not None and membership.key is not None:
        message = (
            f"The Slack account of {member.key} already belongs to {membership.key}."
        )
        raise InvalidInputError({"people": message})
    row = session.get_one(PersonRow, existing.id)
    if row.state is PersonState.ACTIVE:  # an import never reactivates a person
        row.state = member.state
    row.display_name = member.name or row.display_name
    return existing.id


def _save_organisation(
    rows: GroupRows, membership: MembershipRow, member: MemberRecord
) -> int | None:
    """Store a guest's organisation."""
    details = (member.kind, member.country, member.organisation)
    if member.role is not Role.EXTERNAL or not any(details):
        return None
    values: dict[str, Any] = {
        "kind": member.kind or "other",
        "country": member.country or "",
        "name": member.organisation or "",
    }
    by = "id" if membership.organisation_id else "key"
    row = rows.by(OrganisationRow, by).get(membership.organisation_id or member.key)
    row = row or OrganisationRow(sig_id=rows.sig_id, key=member.key, **values)
    rows.session.add(row.sqlmodel_update(values))
    rows.session.flush()
    return int(row.id)

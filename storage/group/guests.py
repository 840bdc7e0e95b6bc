"""Guests' organisations and their scheduled expiry warnings."""

from typing import Any

from sqlmodel import Session, select

from bot.domain.common.outbox import MessageKind, MessageState
from storage.common.conditions import Not
from storage.common.queries import TableQuery, pairs, through
from storage.common.statements import lock_rows
from storage.group.directory import person_key
from storage.tables import MembershipRow, OrganisationRow, OutboxRow, PersonRow

_MEMBERSHIPS = TableQuery(
    tuple,
    MembershipRow,
    **through(
        MembershipRow.organisation_id, OrganisationRow.name, OrganisationRow.kind
    ),
)


def organisation_details(session: Session, sig_id: int) -> dict[int, tuple[str, str]]:
    """Return the name and type of each guest's organisation, by person id."""
    rows = _MEMBERSHIPS.rows(session, sig_id=sig_id, organisation_id=Not(None))
    return {row.person_id: (row.name, row.kind) for row in rows}


def organisations(session: Session, sig_id: int) -> dict[int, str]:
    """Return the name of each guest's organisation, by person id."""
    return {
        person: name
        for person, (name, _) in organisation_details(session, sig_id).items()
    }


def set_organisation(
    session: Session, sig_id: int, person_id: int, *, name: str
) -> None:
    """Store a guest's organisation."""
    membership = session.get_one(
        MembershipRow, (sig_id, person_id), populate_existing=True
    )
    key = person_key(session.get_one(PersonRow, person_id), membership)
    query = select(OrganisationRow).filter_by(sig_id=sig_id, key=key)
    row = session.exec(query).first()
    if row is None:
        row = OrganisationRow(
            sig_id=sig_id, key=key, name=name, kind="other", country=""
        )
        session.add(row)
    row.name = name
    session.flush()
    membership.organisation_id = row.id
    session.flush()


def lock_warnings(session: Session, sig_id: int) -> dict[str, MessageState]:
    """Lock a group's expiry warnings and return their states by key."""
    where: dict[str, Any] = {"sig_id": sig_id, "kind": MessageKind.EXTERNAL_ENDING}
    lock_rows(session, OutboxRow, **where)
    return pairs(session, OutboxRow.key, OutboxRow.state, **where)

"""A group's email subscribers and the secrets that sign their links."""

import secrets
from collections.abc import Mapping, Sequence
from datetime import datetime

from sqlmodel import Session, select

from bot.domain.group.mailboxes import Mailbox
from storage.common.conditions import Not
from storage.common.mapping import record_of
from storage.common.queries import column
from storage.common.statements import delete_rows, insert_new, update_rows
from storage.group import members as member_rows
from storage.tables import MailboxRow, MembershipRow


def of_group(session: Session, sig_id: int) -> Mapping[int, Mailbox]:
    """Return the active members' mailboxes by person id."""
    query = select(MailboxRow, MembershipRow.email).where(
        MailboxRow.sig_id == sig_id,
        MembershipRow.sig_id == sig_id,
        MembershipRow.person_id == MailboxRow.person_id,
        MembershipRow.email != "",
    )
    rows = session.exec(query.execution_options(populate_existing=True)).all()
    roster = member_rows.roster(session, sig_id) if rows else ()
    people = {m.person.id: m for m in roster if m.is_active}
    return {
        row.person_id: record_of(Mailbox, row, member=people[row.person_id], address=to)
        for row, to in rows
        if row.person_id in people
    }


def groups(session: Session) -> Sequence[int]:
    """Return the ids of the groups that have confirmed subscribers."""
    return sorted({*column(session, MailboxRow.sig_id, agreed_at=Not(None))})


def ensure(session: Session, sig_id: int, person_id: int) -> None:
    """Create a mailbox unless one exists."""
    secret = secrets.token_hex()
    insert_new(session, MailboxRow, sig_id=sig_id, person_id=person_id, secret=secret)


def agree(session: Session, sig_id: int, person_id: int, now: datetime) -> None:
    """Record the time of opt-in, unless already set."""
    key = {"sig_id": sig_id, "person_id": person_id}
    update_rows(session, MailboxRow, {"agreed_at": now}, agreed_at=None, **key)


def renew(session: Session, sig_id: int, person_id: int) -> None:
    """Revoke all of a person's links by rotating their secret."""
    new = {"secret": secrets.token_hex()}
    update_rows(session, MailboxRow, new, sig_id=sig_id, person_id=person_id)


def remove(session: Session, sig_id: int, person_id: int) -> None:
    """Delete a mailbox, which revokes its links and the opt-in."""
    delete_rows(session, MailboxRow, sig_id=sig_id, person_id=person_id)

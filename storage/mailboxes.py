"""Who gets e-mails of a group, and the secret that signs the links in them."""

import secrets
from collections.abc import Mapping, Sequence
from datetime import datetime

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.mailboxes import Mailbox
from storage import members
from storage.mapping import record_of
from storage.statements import insert_new
from storage.tables import MailboxRow, MembershipRow


def of_group(session: Session, sig_id: int) -> Mapping[int, Mailbox]:
    """Return the mailboxes of those who are in the group, by the id of the person."""
    query = select(MailboxRow, MembershipRow.email).where(
        MailboxRow.sig_id == sig_id,
        MembershipRow.sig_id == sig_id,
        MembershipRow.person_id == MailboxRow.person_id,
        MembershipRow.email != "",
    )
    found = session.exec(query.execution_options(populate_existing=True)).all()
    roster = members.roster(session, sig_id) if found else ()
    people = {each.person.id: each for each in roster if each.is_active}
    return {
        row.person_id: record_of(Mailbox, row, member=people[row.person_id], address=to)
        for row, to in found
        if row.person_id in people
    }


def groups(session: Session) -> Sequence[int]:
    """Return the ids of the groups in which somebody takes part by e-mail."""
    query = select(MailboxRow.sig_id).where(col(MailboxRow.agreed_at).is_not(None))
    return session.exec(query.distinct()).all()


def ensure(session: Session, sig_id: int, person_id: int) -> None:
    """Give somebody a mailbox, unless they have one."""
    secret = secrets.token_hex()
    insert_new(session, MailboxRow, sig_id=sig_id, person_id=person_id, secret=secret)


def agree(session: Session, sig_id: int, person_id: int, now: datetime) -> None:
    """Note when somebody agreed first."""
    theirs = sa.update(MailboxRow).filter_by(sig_id=sig_id, person_id=person_id)
    session.exec(theirs.filter_by(agreed_at=None).values(agreed_at=now))


def renew(session: Session, sig_id: int, person_id: int) -> None:
    """End all links that somebody was sent."""
    theirs = sa.update(MailboxRow).filter_by(sig_id=sig_id, person_id=person_id)
    session.exec(theirs.values(secret=secrets.token_hex()))


def remove(session: Session, sig_id: int, person_id: int) -> None:
    """Forget a mailbox, with its links and what was agreed."""
    session.exec(sa.delete(MailboxRow).filter_by(sig_id=sig_id, person_id=person_id))

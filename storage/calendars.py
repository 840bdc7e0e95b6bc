"""What calendars need: UIDs, last changes, e-mail guests, and secret addresses."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.meetings import AgendaState
from bot.domain.members import Member
from bot.domain.outbox import MessageKind, MessageState
from bot.domain.permissions import Role
from bot.domain.sigs import PersonState
from storage import mailboxes, members
from storage.conditions import Not
from storage.queries import Row, column, columns, pairs
from storage.statements import delete_rows, insert_new, update_rows
from storage.tables import (
    AgendaItemRow,
    CalendarFeedRow,
    MeetingRow,
    MembershipRow,
    OutboxRow,
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Guest:
    """Somebody who is invited by e-mail."""

    member: Member
    email: str


def keep_uid(session: Session, meeting_id: int, uid: str) -> None:
    """Store a UID that was made for a meeting without one; one that is there stays."""
    statement = (
        sa.update(MeetingRow)
        .where(col(MeetingRow.id) == meeting_id, col(MeetingRow.uid).is_(None))
        .values(uid=uid, updated_at=col(MeetingRow.updated_at))
    )
    session.connection().execute(statement)


def changed_at(session: Session, sig_id: int) -> dict[int, datetime]:
    """Return when each meeting of a group, or its agenda, was changed last, by its id.

    What is only proposed for an agenda is not on it yet.
    """
    item = AgendaItemRow
    is_on_it = sa.and_(
        col(item.meeting_id) == MeetingRow.id,
        col(item.state) != AgendaState.PROPOSED,
    )
    agenda = sa.func.coalesce(sa.func.max(item.updated_at), MeetingRow.updated_at)
    query = (
        select(MeetingRow.id, MeetingRow.updated_at, agenda)
        .join(item, is_on_it, isouter=True)
        .where(MeetingRow.sig_id == sig_id)
        .group_by(col(MeetingRow.id), col(MeetingRow.updated_at))
    )
    return {meeting_id: max(moments) for meeting_id, *moments in session.exec(query)}


def guests(session: Session, sig_id: int) -> tuple[Guest, ...]:
    """Return the externals of a group who have an e-mail address and no account."""
    where = {"sig_id": sig_id, "role": Role.EXTERNAL, "email": Not("")}
    addresses = pairs(session, MembershipRow.person_id, MembershipRow.email, **where)
    return tuple(
        Guest(member=each, email=addresses[each.person.id])
        for each in members.roster(session, sig_id)
        if each.person.id in addresses
        and each.person.user_id is None
        and each.person.state is PersonState.ACTIVE
    )


def by_mail(session: Session, sig_id: int) -> tuple[Guest, ...]:
    """Return who is invited by e-mail: guests, and whoever agreed to take part so."""
    agreed = {
        person_id: Guest(member=each.member, email=each.address)
        for person_id, each in mailboxes.of_group(session, sig_id).items()
        if each.agreed_at
    }
    invited = {each.member.person.id: each for each in guests(session, sig_id)}
    return tuple((invited | agreed).values())


def set_email(session: Session, sig_id: int, person_id: int, email: str) -> None:
    """Store the address to which somebody's e-mails go."""
    theirs = {"sig_id": sig_id, "person_id": person_id}
    update_rows(session, MembershipRow, {"email": email}, **theirs)


def send_again(session: Session, key: str, *, due: datetime) -> None:
    """Let a message wait again that was cancelled because its reason was gone."""
    again = {"state": MessageState.PENDING, "reason": None, "due_at": due}
    update_rows(session, OutboxRow, again, key=key, state=MessageState.CANCELLED)


def recipients(
    session: Session,
    meeting_id: int,
    kind: MessageKind,
    states: Collection[MessageState],
) -> frozenset[str]:
    """Return who has, or will get, messages of this kind about a meeting."""
    where = {"object_id": meeting_id, "kind": kind.value, "state": states}
    return frozenset(column(session, OutboxRow.recipient, **where))


def token_of(session: Session, sig_id: int, person_id: int) -> str | None:
    """Return the hash of a person's secret for a group; None where there is none."""
    theirs = {"sig_id": sig_id, "person_id": person_id}
    return next(iter(column(session, CalendarFeedRow.token_sha256, **theirs)), None)


def replace(
    session: Session, sig_id: int, person_id: int, *, token: str, seen: str | None
) -> bool:
    """Store the hash of a new secret in place of the one that was ``seen``.

    Returns:
        False when it is not that one any more.
    """
    theirs, new = {"sig_id": sig_id, "person_id": person_id}, {"token_sha256": token}
    if seen is None:
        return insert_new(session, CalendarFeedRow, **theirs, **new)
    return update_rows(session, CalendarFeedRow, new, token_sha256=seen, **theirs)


def remove(session: Session, sig_id: int, person_id: int) -> bool:
    """Forget the secret; say whether there was one."""
    return delete_rows(session, CalendarFeedRow, sig_id=sig_id, person_id=person_id) > 0


def find(session: Session, token: str) -> Row | None:
    """Return whose secret has this hash: the ids of group and person, and the hash."""
    whose = CalendarFeedRow.sig_id, CalendarFeedRow.person_id
    found = columns(session, *whose, CalendarFeedRow.token_sha256, token_sha256=token)
    return next(iter(found), None)

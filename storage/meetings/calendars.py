"""Storage for calendars: UIDs, change times, email guests and feed secrets."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.common.outbox import MessageKind, MessageState
from bot.domain.common.permissions import Role
from bot.domain.group.members import Member
from bot.domain.group.models import PersonState
from bot.domain.meetings import AgendaState
from storage.common.conditions import Not
from storage.common.queries import Row, column, columns, pairs
from storage.common.statements import delete_rows, insert_new, update_rows
from storage.group import mailboxes as mailbox_rows
from storage.group import members as member_rows
from storage.tables import (
    AgendaItemRow,
    CalendarFeedRow,
    MeetingRow,
    MembershipRow,
    OutboxRow,
)


@dataclass(frozen=True, slots=True, kw_only=True)
class EmailRecipient:
    """Someone who is invited by email."""

    member: Member
    email: str


def ensure_uid(session: Session, meeting_id: int, uid: str) -> None:
    """Store a meeting's UID unless it already has one."""
    statement = (
        sa.update(MeetingRow)
        .where(col(MeetingRow.id) == meeting_id, col(MeetingRow.uid).is_(None))
        .values(uid=uid, updated_at=col(MeetingRow.updated_at))
    )
    session.connection().execute(statement)


def changed_at(session: Session, sig_id: int) -> dict[int, datetime]:
    """Map meeting ids to when the meeting or its agenda last changed.

    Proposed agenda items are not counted.
    """
    item = AgendaItemRow
    is_on_agenda = sa.and_(
        col(item.meeting_id) == MeetingRow.id,
        col(item.state) != AgendaState.PROPOSED,
    )
    agenda = sa.func.coalesce(sa.func.max(item.updated_at), MeetingRow.updated_at)
    query = (
        select(MeetingRow.id, MeetingRow.updated_at, agenda)
        .join(item, is_on_agenda, isouter=True)
        .where(MeetingRow.sig_id == sig_id)
        .group_by(col(MeetingRow.id), col(MeetingRow.updated_at))
    )
    return {meeting_id: max(moments) for meeting_id, *moments in session.exec(query)}


def guests(session: Session, sig_id: int) -> tuple[EmailRecipient, ...]:
    """Return the group's guests who have an email address but no Slack account."""
    where = {"sig_id": sig_id, "role": Role.EXTERNAL, "email": Not("")}
    addresses = pairs(session, MembershipRow.person_id, MembershipRow.email, **where)
    return tuple(
        EmailRecipient(member=member, email=addresses[member.person.id])
        for member in member_rows.roster(session, sig_id)
        if member.person.id in addresses
        and member.person.user_id is None
        and member.person.state is PersonState.ACTIVE
    )


def email_recipients(session: Session, sig_id: int) -> tuple[EmailRecipient, ...]:
    """Return everyone invited by email: guests, and people who opted in."""
    agreed = {
        person_id: EmailRecipient(member=box.member, email=box.address)
        for person_id, box in mailbox_rows.of_group(session, sig_id).items()
        if box.agreed_at
    }
    invited = {guest.member.person.id: guest for guest in guests(session, sig_id)}
    return tuple((invited | agreed).values())


def set_email(session: Session, sig_id: int, person_id: int, email: str) -> None:
    """Store a member's email address."""
    owner = {"sig_id": sig_id, "person_id": person_id}
    update_rows(session, MembershipRow, {"email": email}, **owner)


def revive(session: Session, key: str, *, due: datetime) -> None:
    """Revive a message that was cancelled as obsolete."""
    pending = {"state": MessageState.PENDING, "reason": None, "due_at": due}
    update_rows(session, OutboxRow, pending, key=key, state=MessageState.CANCELLED)


def recipients(
    session: Session,
    meeting_id: int,
    kind: MessageKind,
    states: Collection[MessageState],
) -> frozenset[str]:
    """Return the recipients of a meeting's messages of this kind and state."""
    where = {"object_id": meeting_id, "kind": kind.value, "state": states}
    return frozenset(column(session, OutboxRow.recipient, **where))


def token_of(session: Session, sig_id: int, person_id: int) -> str | None:
    """Return the hash of a person's feed secret, if they have one."""
    owner = {"sig_id": sig_id, "person_id": person_id}
    return next(iter(column(session, CalendarFeedRow.token_sha256, **owner)), None)


def replace(
    session: Session, sig_id: int, person_id: int, *, token: str, previous: str | None
) -> bool:
    """Replace the hash ``previous`` with that of a new secret.

    Returns:
        False if the stored hash is no longer ``previous``.
    """
    owner = {"sig_id": sig_id, "person_id": person_id}
    new = {"token_sha256": token}
    if previous is None:
        return insert_new(session, CalendarFeedRow, **owner, **new)
    return update_rows(session, CalendarFeedRow, new, token_sha256=previous, **owner)


def remove(session: Session, sig_id: int, person_id: int) -> bool:
    """Delete a person's feed secret and return whether there was one."""
    return delete_rows(session, CalendarFeedRow, sig_id=sig_id, person_id=person_id) > 0


def find(session: Session, token: str) -> Row | None:
    """Return the group id, person id and hash of the feed with this hash."""
    owner = CalendarFeedRow.sig_id, CalendarFeedRow.person_id
    rows = columns(session, *owner, CalendarFeedRow.token_sha256, token_sha256=token)
    return next(iter(rows), None)

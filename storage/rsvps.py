"""Answers to invitations: what each person said last, and where it is shown."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.meetings import Rsvp
from bot.domain.outbox import MessageKind, MessageState
from storage.mapping import record_of, values_of
from storage.statements import put
from storage.tables import OutboxRow, RsvpRow


@dataclass(frozen=True, slots=True, kw_only=True)
class Reply:
    """What a person answered, and since when."""

    person_id: int
    cluster_id: int | None
    answer: Rsvp
    represented_by: str = ""
    since: datetime | None = None


def answer(session: Session, meeting_id: int, reply: Reply) -> bool:
    """Store what a person answered, and say whether it is another answer."""
    known = of_person(session, meeting_id, reply.person_id)
    if known is not None and _said(known) == _said(reply):
        return False
    key = {"meeting_id": meeting_id, "person_id": reply.person_id}
    put(session, RsvpRow, key, values_of(reply, RsvpRow, leave=key))
    return True


def of_person(session: Session, meeting_id: int, person_id: int) -> Reply | None:
    """Return what a person answered."""
    which = col(RsvpRow.person_id) == person_id
    return next(iter(_replies(session, meeting_id, which)), None)


def of_meeting(session: Session, meeting_id: int) -> tuple[Reply, ...]:
    """Return every answer, the first given first."""
    return _replies(session, meeting_id, sa.true())


def shown_in(
    session: Session,
    sig_id: int,
    meeting_id: int,
    *,
    kinds: Collection[MessageKind],
) -> dict[str, str]:
    """Return the messages about a meeting that are out: their places by their keys."""
    query = (
        select(OutboxRow.key, OutboxRow.recipient)
        .where(
            OutboxRow.sig_id == sig_id,
            OutboxRow.object_id == meeting_id,
            col(OutboxRow.kind).in_([kind.value for kind in kinds]),
            col(OutboxRow.state).in_([MessageState.SENT, MessageState.CLAIMED]),
        )
        .order_by(col(OutboxRow.id))
    )
    return dict(session.exec(query).all())


def _said(reply: Reply) -> tuple[int | None, Rsvp, str]:
    return (reply.cluster_id, reply.answer, reply.represented_by)


def _replies(
    session: Session, meeting_id: int, which: sa.ColumnElement[bool]
) -> tuple[Reply, ...]:
    query = (
        select(RsvpRow)
        .where(RsvpRow.meeting_id == meeting_id, which)
        .order_by(col(RsvpRow.created_at), col(RsvpRow.person_id))
        .execution_options(populate_existing=True)
    )
    found = session.exec(query)
    return tuple(record_of(Reply, row, since=row.updated_at) for row in found)

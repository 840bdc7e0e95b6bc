"""Answers to invitations: what each person said last, and where it is shown."""

from collections.abc import Collection
from dataclasses import dataclass

from sqlmodel import Session

from bot.domain.meetings import Rsvp
from bot.domain.outbox import MessageKind, MessageState
from storage.mapping import values_of
from storage.queries import Query, pairs
from storage.statements import put
from storage.tables import OutboxRow, RsvpRow


@dataclass(frozen=True, slots=True, kw_only=True)
class Reply:
    """What a person answered."""

    person_id: int
    cluster_id: int | None
    answer: Rsvp
    represented_by: str = ""


_REPLIES = Query(Reply, RsvpRow, "created_at")


def answer(session: Session, meeting_id: int, reply: Reply) -> bool:
    """Store what a person answered, and say whether it is another answer."""
    if of_person(session, meeting_id, reply.person_id) == reply:
        return False
    key = {"meeting_id": meeting_id, "person_id": reply.person_id}
    put(session, RsvpRow, key, values_of(reply, RsvpRow, leave=key))
    return True


def of_person(session: Session, meeting_id: int, person_id: int) -> Reply | None:
    """Return what a person answered."""
    return _REPLIES.first(session, meeting_id=meeting_id, person_id=person_id)


def of_meeting(session: Session, meeting_id: int) -> tuple[Reply, ...]:
    """Return every answer, the first given first."""
    return _REPLIES.all(session, meeting_id=meeting_id)


def shown_in(
    session: Session, sig_id: int, meeting_id: int, *, kinds: Collection[MessageKind]
) -> dict[str, str]:
    """Return the messages about a meeting that are out: their places by their keys."""
    where = {"sig_id": sig_id, "object_id": meeting_id, "kind": kinds}
    states = MessageState.SENT, MessageState.CLAIMED
    return pairs(session, OutboxRow.key, OutboxRow.recipient, state=states, **where)

"""Storage for RSVPs, and a lookup of the messages that display them."""

from collections.abc import Collection
from dataclasses import dataclass

from sqlmodel import Session

from bot.domain.common.outbox import MessageKind, MessageState
from bot.domain.meetings import Rsvp
from storage.common.mapping import values_of
from storage.common.queries import TableQuery, pairs
from storage.common.statements import upsert
from storage.tables import OutboxRow, RsvpRow


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredRsvp:
    """One person's RSVP."""

    person_id: int
    cluster_id: int | None
    answer: Rsvp
    represented_by: str = ""


_REPLIES = TableQuery(StoredRsvp, RsvpRow, "created_at")


def answer(session: Session, meeting_id: int, reply: StoredRsvp) -> bool:
    """Store a person's reply and return whether it changed."""
    if of_person(session, meeting_id, reply.person_id) == reply:
        return False
    key = {"meeting_id": meeting_id, "person_id": reply.person_id}
    upsert(session, RsvpRow, key, values_of(reply, RsvpRow, leave=key))
    return True


def of_person(session: Session, meeting_id: int, person_id: int) -> StoredRsvp | None:
    """Return a person's reply, if any."""
    replies = of_meeting(session, meeting_id)
    return next((reply for reply in replies if reply.person_id == person_id), None)


def of_meeting(session: Session, meeting_id: int) -> tuple[StoredRsvp, ...]:
    """Return all replies, oldest first."""
    return _REPLIES.all(session, meeting_id=meeting_id)


def shown_in(
    session: Session, sig_id: int, meeting_id: int, *, kinds: Collection[MessageKind]
) -> dict[str, str]:
    """Map the outbox keys of a meeting's posted messages to their recipients."""
    where = {"sig_id": sig_id, "object_id": meeting_id, "kind": kinds}
    states = MessageState.SENT, MessageState.CLAIMED
    return pairs(session, OutboxRow.key, OutboxRow.recipient, state=states, **where)

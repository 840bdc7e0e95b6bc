"""Queries about the emails that subscribers have been sent."""

from datetime import datetime

from sqlmodel import Session

from bot.domain.common.outbox import MessageKind, MessageState
from bot.domain.group.mailboxes import LinkPurpose
from storage.common.conditions import After
from storage.common.queries import column
from storage.tables import AuditEventRow, OutboxRow

# The emails that carry follow-up questions, by the second part of their outbox key.
_WITH_QUESTIONS = {LinkPurpose.PRACTICE, LinkPurpose.WEEK}


def count_unanswered(
    session: Session, sig_id: int, person_id: int, *, recipient: str, since: datetime
) -> int:
    """Count the emailed questions since a person last worked on a practice.

    ``since`` is when the first question became due; earlier digests had none.
    """
    own = {"sig_id": sig_id, "actor_id": person_id, "object_kind": "practice"}
    last_active = max((since, *column(session, AuditEventRow.at, **own)))
    keys = column(
        session,
        OutboxRow.key,
        sig_id=sig_id,
        recipient=recipient,
        kind=MessageKind.LETTER,
        state=MessageState.SENT,
        due_at=After(last_active),
    )
    return sum(key.split(":")[1] in _WITH_QUESTIONS for key in keys)

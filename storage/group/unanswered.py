"""Counts the reminders that someone has been sent without reacting."""

from datetime import datetime

import sqlalchemy as sa
from sqlmodel import Session, col

from bot.domain.common.outbox import MessageKind, MessageState
from bot.domain.group.keys import EmailKey
from bot.domain.group.mailboxes import LinkPurpose
from storage.tables import AuditEventRow, OutboxRow


def count_unanswered(
    session: Session, sig_id: int, person_id: int, *, before: datetime | None = None
) -> int:
    """Count the questions about practices, in Slack and by email, that were ignored."""
    return count_since_active(
        session,
        sig_id,
        person_id,
        object_kind="practice",
        matching=_is_question(person_id),
        before=before,
    )


def count_since_active(
    session: Session,
    sig_id: int,
    person_id: int,
    *,
    object_kind: str,
    matching: sa.ColumnElement[bool],
    before: datetime | None,
) -> int:
    """Count matching messages sent since the person last worked on a kind of record.

    ``object_kind`` is its name in the audit log. Only messages due ``before`` count.
    """
    last_active = (
        sa.select(sa.func.max(col(AuditEventRow.at)))
        .filter_by(sig_id=sig_id, actor_id=person_id, object_kind=object_kind)
        .scalar_subquery()
    )
    query = (
        sa.select(sa.func.count())
        .select_from(OutboxRow)
        .filter_by(sig_id=sig_id, state=MessageState.SENT)
        .where(matching)
        .where(last_active.is_(None) | (col(OutboxRow.due_at) > last_active))
    )
    if before is not None:
        query = query.where(col(OutboxRow.due_at) < before)
    return session.connection().execute(query).scalar_one()


def _is_question(person_id: int) -> sa.ColumnElement[bool]:
    kind = col(OutboxRow.kind)
    key = col(OutboxRow.key)
    in_slack = (kind == MessageKind.PRACTICE_QUESTION) & (
        col(OutboxRow.object_id) == person_id
    )
    by_email = key.startswith(EmailKey.prefix(purpose=LinkPurpose.PRACTICE)) & (
        col(OutboxRow.recipient) == f"mail:{person_id}"
    )
    return in_slack | by_email

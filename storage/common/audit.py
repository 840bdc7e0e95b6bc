"""The audit log, which holds no text, and the idempotency keys of Slack requests."""

from collections.abc import Collection
from datetime import datetime

from sqlmodel import Session, col, select

from storage.common.conditions import After, Before
from storage.common.queries import column
from storage.common.statements import delete_rows, insert_new, insert_row
from storage.tables import AuditEventRow, InboundRow


def record(
    session: Session,
    sig_id: int,
    actor_id: int | None,
    *,
    verb: str,
    object_kind: str,
    object_id: int,
    now: datetime,
) -> None:
    """Add an audit event; ``actor_id`` is a person's id, or None for the system."""
    event = {"verb": verb, "object_kind": object_kind, "object_id": object_id}
    insert_row(
        session,
        AuditEventRow,
        sig_id=sig_id,
        at=now,
        actor_id=actor_id,
        is_new=True,
        **event,
    )


def last_actor(
    session: Session,
    sig_id: int,
    *,
    verb: str,
    object_kind: str,
    object_id: int,
    skip: int = 0,
) -> int | None:
    """Return the id of the person who last did this to a record, if it is known.

    ``skip`` is the number of later occasions to ignore.
    """
    event = {"verb": verb, "object_kind": object_kind, "object_id": object_id}
    statement = (
        select(AuditEventRow.actor_id)
        .filter_by(sig_id=sig_id, **event)
        .order_by(col(AuditEventRow.id).desc())
    )
    return session.exec(statement.offset(skip or None)).first()


def last_event_id(
    session: Session, sig_id: int, verbs: Collection[str], **record: object
) -> int:
    """Return the id of the latest event with one of these verbs, or else 0."""
    ids = column(session, AuditEventRow.id, sig_id=sig_id, verb=verbs, **record)
    return max(ids, default=0)


def verb_endings(session: Session, sig_id: int, prefix: str) -> frozenset[str]:
    """Return the rest of each logged verb that starts with this prefix."""
    statement = select(AuditEventRow.verb).where(
        AuditEventRow.sig_id == sig_id,
        col(AuditEventRow.verb).startswith(prefix, autoescape=True),
    )
    return frozenset(verb.removeprefix(prefix) for verb in session.exec(statement))


def has_event_since(session: Session, sig_id: int, verb: str, since: datetime) -> bool:
    """Whether an event with this verb has been recorded after that time."""
    ids = column(session, AuditEventRow.id, sig_id=sig_id, verb=verb, at=After(since))
    return bool(ids)


def object_ids(
    session: Session, sig_id: int, verb: str, start: datetime, end: datetime
) -> tuple[int, ...]:
    """Return the records that had this event from ``start`` until before ``end``."""
    statement = (
        select(AuditEventRow.object_id)
        .filter_by(sig_id=sig_id, verb=verb)
        .where(AuditEventRow.at >= start, AuditEventRow.at < end)
    )
    return tuple(session.exec(statement))


def claim_idempotency_key(session: Session, key: str, now: datetime) -> bool:
    """Claim an idempotency key; return whether it is new.

    Call this in the same transaction as the effect, so that a rollback releases the key
    for Slack's retry.
    """
    return insert_new(session, InboundRow, key=key, received_at=now)


def delete_keys_before(session: Session, moment: datetime) -> int:
    """Delete old keys and return how many; Slack retries for about an hour."""
    return delete_rows(session, InboundRow, received_at=Before(moment))


def has_event(
    session: Session, sig_id: int, verbs: Collection[str], kind: str, record_id: int
) -> bool:
    """Whether a record has had any of these events."""
    record = {"object_kind": kind, "object_id": record_id}
    return bool(column(session, AuditEventRow.id, sig_id=sig_id, verb=verbs, **record))


def has_departure_since(session: Session, sig_id: int, since: datetime) -> bool:
    """Whether anyone has left the group, or been removed, after that time."""
    ids = column(
        session,
        AuditEventRow.id,
        sig_id=sig_id,
        object_kind="person",
        verb=["left", "removed"],
        at=After(since),
    )
    return bool(ids)

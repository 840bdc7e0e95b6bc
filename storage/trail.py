"""What has happened, without any text: the audit trail, and what Slack sent before."""

from datetime import datetime

from sqlmodel import Session

from storage.conditions import Before
from storage.statements import delete_rows, insert_new, insert_row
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
    """Note an event; ``actor_id`` is a person's id, or None for the program."""
    what = {"verb": verb, "object_kind": object_kind, "object_id": object_id}
    insert_row(session, AuditEventRow, sig_id=sig_id, at=now, actor_id=actor_id, **what)


def first_time(session: Session, key: str, now: datetime) -> bool:
    """Note a key and say whether it is new.

    Call it in the transaction of the effect: if that is rolled back, the key is new
    again and Slack's repetition gets its chance.
    """
    return insert_new(session, InboundRow, key=key, received_at=now)


def forget_before(session: Session, moment: datetime) -> int:
    """Delete old keys and return how many; Slack repeats for about an hour."""
    return delete_rows(session, InboundRow, received_at=Before(moment))

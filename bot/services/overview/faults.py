"""Faults of the server, which stay in the chairs' inboxes until they are fixed."""

from datetime import datetime

from sqlmodel import Session

from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import LEADERS, Role
from bot.services.group.unit_of_work import UnitOfWork, message_loader
from storage.common import heartbeat
from storage.common.database import Database
from storage.group import members as member_rows
from storage.group import sigs as sig_rows


def report_backup(db: Database, now: datetime, reason: str) -> None:
    """Record a failed backup; notify each group's chair once until one succeeds."""
    with db.begin() as session:
        heartbeat.record_backup(session, now, error=reason)
        last_good = heartbeat.backup_status(session).last_good
        since = int(last_good.timestamp()) if last_good else 0
        _notify_chairs(session, now, MessageKind.BACKUP_FAILED, "backup", since)


def mail_error(db: Database) -> str | None:
    """Return why the last connection to the mail server failed, if it did."""
    with db.read() as session:
        return heartbeat.faults(session).mail


def report_mail(
    db: Database, now: datetime, reason: str | None, *, is_lasting: bool = False
) -> None:
    """Record how a connection to the mail server went; announce a lasting fault."""
    if reason == mail_error(db):
        return
    with db.begin() as session:
        heartbeat.record_mail(session, now, reason)
        if is_lasting:
            _notify_chairs(
                session, now, MessageKind.MAIL_FAILED, "smtp", now.toordinal()
            )


def _notify_chairs(
    session: Session, now: datetime, kind: MessageKind, topic: str, occasion: int
) -> None:
    for sig in sig_rows.all_sigs(session):
        if chair := member_rows.first_with(session, sig.id, [Role.CHAIR], LEADERS):
            work = UnitOfWork(session=session, sig=sig, now=now)
            key = f"{topic}:{sig.id}:{occasion}:{chair.id}"
            work.notify_user(chair, kind, sig.id, key=key)


@message_loader
def load_mail_error(work: UnitOfWork, _: OutboxMessage) -> str | None:
    """Load the reason for the chair's notification; None if mail works again."""
    return heartbeat.faults(work.session).mail

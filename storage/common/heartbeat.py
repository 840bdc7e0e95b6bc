"""The heartbeat, the messages delayed by downtime, and the server's faults."""

from datetime import datetime
from typing import NamedTuple

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.common.faults import ServerFaults
from bot.domain.common.outbox import LATE, MessageState
from storage.common.queries import TableQuery
from storage.common.statements import insert_new, update_rows
from storage.tables import OutboxRow, PulseRow

_FAULTS = TableQuery(
    lambda row: ServerFaults(row.backup_error, row.backup_at, row.mail_error), PulseRow
)


class BackupStatus(NamedTuple):
    """The last good nightly backup, and why a later one failed."""

    last_good: datetime | None = None
    error: str | None = None


def backup_status(session: Session) -> BackupStatus:
    row = session.get(PulseRow, 1, populate_existing=True)
    return BackupStatus(row.backup_at, row.backup_error) if row else BackupStatus()


def record_backup(
    session: Session,
    now: datetime,
    *,
    backup_at: datetime | None = None,
    error: str | None = None,
) -> None:
    """Record a good backup or a failure."""
    insert_new(session, PulseRow, id=1, ready_at=now)
    good = {"backup_at": backup_at} if backup_at else {}
    update_rows(session, PulseRow, {"backup_error": error, **good}, id=1)


def forget_backup(session: Session) -> None:
    """Record that there is no good backup."""
    update_rows(session, PulseRow, {"backup_at": None}, id=1)


def record_mail(session: Session, now: datetime, error: str | None) -> None:
    """Record why the mail server cannot be used, or that it works."""
    insert_new(session, PulseRow, id=1, ready_at=now)
    update_rows(session, PulseRow, {"mail_error": error}, id=1)


def faults(session: Session) -> ServerFaults:
    """Return what is wrong with backups and email."""
    return _FAULTS.first(session) or ServerFaults()


def beat(session: Session, now: datetime, *, is_ready: bool) -> datetime:
    """Write the heartbeat; return when a process was last ready before it."""
    insert_new(session, PulseRow, id=1, ready_at=now)
    row = session.get_one(PulseRow, 1, with_for_update=True)
    before = row.ready_at
    row.updated_at = now
    row.ready_at = now if is_ready else before
    return before


def last_beat(session: Session) -> datetime | None:
    """Return when any process last wrote the heartbeat, whatever the schema."""
    if not sa.inspect(session.connection()).has_table(str(PulseRow.__tablename__)):
        return None
    return session.exec(select(col(PulseRow.updated_at))).first()


def late_and_missed(
    session: Session, sig_id: int, since: datetime, until: datetime
) -> tuple[int, int]:
    """Count the messages due in a period that were sent late, and those missed."""
    was_due = col(OutboxRow.due_at).between(since, until)
    rows = session.exec(select(OutboxRow).filter_by(sig_id=sig_id).where(was_due)).all()
    late = sum(row.sent_at - row.due_at > LATE for row in rows if row.sent_at)
    return late, sum(row.state is MessageState.MISSED for row in rows)

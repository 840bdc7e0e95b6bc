"""A database's epochs: its first start and its restores."""

import secrets
from datetime import datetime

import sqlalchemy as sa
from sqlmodel import Session, select

from bot.domain.common.lineage import TOKEN_LENGTH, Epoch, Lineage
from storage import tables
from storage.common.queries import TableQuery, column
from storage.common.statements import insert_record

_EPOCHS = TableQuery(Epoch, tables.EpochRow)


def lineage(session: Session) -> Lineage:
    """Return the stored epochs; there are none before the bot's first start."""
    return Lineage(_EPOCHS.all(session))


def first_epoch(session: Session, now: datetime) -> Epoch:
    """Return the epoch that a database without any would start now."""
    created = [
        *column(session, tables.SigRow.created_at),
        *column(session, tables.PulseRow.created_at),
    ]
    # A backup's time has no fractions of a second.
    oldest = min([now, *created]).replace(microsecond=0)
    return Epoch(token=_new_token(), started_at=now, data_from=oldest)


def add(session: Session, epoch: Epoch) -> None:
    """Store an epoch."""
    insert_record(session, tables.EpochRow, epoch)


def add_restore(
    session: Session, *, made_at: datetime | None, now: datetime, is_incomplete: bool
) -> Epoch:
    """Start a new epoch. An export has no time, so its last event stands in."""
    last_event = select(sa.func.max(tables.AuditEventRow.at))
    made_at = made_at or session.exec(last_event).first() or now
    if not lineage(session).epochs:
        add(session, first_epoch(session, made_at))
    epoch = Epoch(
        token=_new_token(),
        started_at=now,
        data_from=made_at,
        is_incomplete=is_incomplete,
    )
    add(session, epoch)
    return epoch


def is_unused(session: Session) -> bool:
    """Whether no group has recorded a practice, meeting, action or the like."""
    return not column(session, tables.SigCounterRow.last)


def _new_token() -> str:
    return secrets.token_hex(TOKEN_LENGTH // 2)

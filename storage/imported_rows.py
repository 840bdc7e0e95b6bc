"""Idempotency keys for imported spreadsheet rows."""

from datetime import datetime

from sqlmodel import Session

from storage import trail
from storage.tables import InboundRow


def add(session: Session, key: str, now: datetime) -> bool:
    """Mark a row as imported; return False if it already was."""
    return trail.first_time(session, f"row:{key}", now)


def imported_at(session: Session, key: str) -> datetime | None:
    """Return when a row was imported, or None."""
    row = session.get(InboundRow, f"row:{key}")
    return row.received_at if row else None

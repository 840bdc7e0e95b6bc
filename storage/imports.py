"""Idempotency keys for imported spreadsheet rows."""

from datetime import datetime

from sqlmodel import Session

from storage.common import audit
from storage.tables import InboundRow


def mark_imported(session: Session, key: str, now: datetime) -> bool:
    """Mark a row as imported; return False if it already was."""
    return audit.claim_idempotency_key(session, f"row:{key}", now)


def imported_at(session: Session, key: str) -> datetime | None:
    """Return when a row was imported, or None."""
    row = session.get(InboundRow, f"row:{key}")
    return row.received_at if row else None

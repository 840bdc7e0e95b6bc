"""Which rows of people's tables have been imported, so that none is imported twice."""

from datetime import datetime

from sqlmodel import Session

from storage import trail
from storage.tables import InboundRow


def add(session: Session, key: str, now: datetime) -> bool:
    """Note that a row is imported; False if it was already."""
    return trail.first_time(session, f"row:{key}", now)


def imported_at(session: Session, key: str) -> datetime | None:
    """Return when a row was imported, if it was."""
    row = session.get(InboundRow, f"row:{key}")
    return row.received_at if row else None

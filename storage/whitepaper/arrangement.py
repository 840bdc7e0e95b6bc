"""Storage for the order of the paper's records, and for those that are left out."""

from collections.abc import Sequence

from sqlmodel import Session

from storage.common.queries import column
from storage.common.statements import update_rows
from storage.tables import WhitePaperRow


def order(session: Session, sig_id: int) -> tuple[str, ...]:
    """Return the references of the records in their stored order."""
    stored = column(session, WhitePaperRow.record_order, sig_id=sig_id)
    return tuple(stored[0]) if stored else ()


def left_out(session: Session, sig_id: int) -> tuple[str, ...]:
    """Return the references of the records that are left out of the paper."""
    stored = column(session, WhitePaperRow.left_out, sig_id=sig_id)
    return tuple(stored[0]) if stored else ()


def save_order(session: Session, sig_id: int, refs: Sequence[str]) -> None:
    """Replace the order; the caller holds the outline's lock."""
    update_rows(session, WhitePaperRow, {"record_order": [*refs]}, sig_id=sig_id)


def save_left_out(session: Session, sig_id: int, refs: Sequence[str]) -> None:
    """Replace the records that are left out; the caller holds the outline's lock."""
    update_rows(session, WhitePaperRow, {"left_out": [*refs]}, sig_id=sig_id)

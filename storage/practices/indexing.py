"""Indexes an import at once."""

from sqlmodel import Session

from storage.search.indexing import refresh


def reindex(session: Session, _sig_id: int) -> None:
    refresh(session)

"""What people typed into forms that they have not sent."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col

from storage.statements import put
from storage.tables import UnsentFormRow

Typed = Mapping[str, Any]


def find(session: Session, person_id: int, sig_id: int, form: str) -> tuple[str, Typed]:
    """Return the modal in which somebody typed last, and what; nothing: it was sent."""
    row = session.get(UnsentFormRow, (person_id, sig_id, form), populate_existing=True)
    return (row.view, row.typed) if row else ("", {})


def keep(
    session: Session, person_id: int, sig_id: int, form: str, **values: Any
) -> None:
    """Keep what stands in a form now, in the place of what stood there before."""
    key = {"person_id": person_id, "sig_id": sig_id, "form": form}
    put(session, UnsentFormRow, key, values)


def forget(session: Session, person_id: int, view: str) -> None:
    """Forget what was typed into a modal, which was sent."""
    is_theirs = col(UnsentFormRow.person_id) == person_id
    sent = sa.update(UnsentFormRow).where(is_theirs, col(UnsentFormRow.view) == view)
    session.connection().execute(sent.values(typed={}))


def forget_before(session: Session, moment: datetime) -> None:
    """Delete what was typed last before that moment."""
    is_old = col(UnsentFormRow.updated_at) < moment
    session.connection().execute(sa.delete(UnsentFormRow).where(is_old))

"""Autosaved input from forms that have not been submitted."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from sqlmodel import Session

from storage.conditions import Before
from storage.statements import delete_rows, put, update_rows
from storage.tables import UnsentFormRow

Typed = Mapping[str, Any]


def find(session: Session, person_id: int, sig_id: int, form: str) -> tuple[str, Typed]:
    """Return the view id and input of a draft; the input is empty once submitted."""
    row = session.get(UnsentFormRow, (person_id, sig_id, form), populate_existing=True)
    return (row.view, row.typed) if row else ("", {})


def keep(
    session: Session, person_id: int, sig_id: int, form: str, **values: Any
) -> None:
    """Create or replace a form's draft."""
    key = {"person_id": person_id, "sig_id": sig_id, "form": form}
    put(session, UnsentFormRow, key, values)


def forget(session: Session, person_id: int, view: str) -> None:
    """Clear the draft of a modal that has been submitted."""
    update_rows(session, UnsentFormRow, {"typed": {}}, person_id=person_id, view=view)


def forget_before(session: Session, moment: datetime) -> None:
    """Delete the drafts last updated before ``moment``."""
    delete_rows(session, UnsentFormRow, updated_at=Before(moment))

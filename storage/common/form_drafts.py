"""Autosaved input from forms that have not been submitted."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from sqlmodel import Session, col, delete, select

from storage.common.conditions import Before
from storage.common.statements import delete_rows, update_rows, upsert
from storage.tables import UnsentFormRow

DraftValues = Mapping[str, Any]
# Stored beside the inputs: Slack's time of the latest event that was saved.
EVENT_TS = "_event_ts"
# The key of a draft of notes starts with this, and its token follows.
NOTES_PREFIX = "notes:"
# The token of notes that have been saved, and are kept only for Undo, starts with this.
SAVED_PREFIX = "saved-"


def find(
    session: Session, person_id: int, sig_id: int, form: str
) -> tuple[str, DraftValues]:
    """Return the view id and input of a draft; the input is empty once submitted."""
    row = session.get(UnsentFormRow, (person_id, sig_id, form), populate_existing=True)
    return (row.view, _inputs(row)) if row else ("", {})


def lock_latest_ts(
    session: Session, person_id: int, sig_id: int, form: str
) -> float | None:
    """Lock a draft and return the time of its latest event."""
    row = session.get(UnsentFormRow, (person_id, sig_id, form), with_for_update=True)
    return row.typed.get(EVENT_TS) if row else None


def _inputs(row: UnsentFormRow) -> DraftValues:
    return {name: value for name, value in row.typed.items() if name != EVENT_TS}


def of_other_views(
    session: Session, person_id: int, sig_id: int, form: str, view: str
) -> dict[str, DraftValues]:
    """Return a form's drafts by key, the latest first, except those of one modal."""
    key = col(UnsentFormRow.form)
    rows = session.exec(
        select(UnsentFormRow)
        .filter_by(person_id=person_id, sig_id=sig_id)
        # Earlier releases stored one draft per form, without a suffix.
        .where((key == form) | key.startswith(f"{form}@", autoescape=True))
        .where(UnsentFormRow.view != view)
        .order_by(col(UnsentFormRow.updated_at).desc(), key.desc())
    )
    return {row.form: _inputs(row) for row in rows if row.typed}


def save(
    session: Session, person_id: int, sig_id: int, form: str, **values: Any
) -> None:
    """Create or replace a form's draft."""
    key = {"person_id": person_id, "sig_id": sig_id, "form": form}
    upsert(session, UnsentFormRow, key, values)


def clear(session: Session, person_id: int, view: str) -> None:
    """Clear the draft of a modal that has been submitted."""
    update_rows(session, UnsentFormRow, {"typed": {}}, person_id=person_id, view=view)


def clear_keys(session: Session, person_id: int, sig_id: int, keys: list[str]) -> None:
    """Clear the drafts with these keys."""
    update_rows(
        session,
        UnsentFormRow,
        {"typed": {}},
        person_id=person_id,
        sig_id=sig_id,
        form=keys,
    )


def delete_except_unsaved_notes(session: Session, moment: datetime) -> None:
    """Delete the drafts last updated before ``moment``, but not unsaved notes."""
    key = col(UnsentFormRow.form)
    is_saved = key.startswith(NOTES_PREFIX + SAVED_PREFIX)
    session.exec(
        delete(UnsentFormRow)
        .where(col(UnsentFormRow.updated_at) < moment)
        .where(is_saved | ~key.startswith(NOTES_PREFIX))
    )


def delete_before(session: Session, moment: datetime) -> None:
    """Delete the drafts last updated before ``moment``."""
    delete_rows(session, UnsentFormRow, updated_at=Before(moment))

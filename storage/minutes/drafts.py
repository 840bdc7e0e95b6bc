"""Storage for drafts of imported notes, which are kept with other form drafts."""

from functools import cache

from pydantic import TypeAdapter
from sqlmodel import Session

from bot.domain.minutes.drafts import NotesDraft
from storage.common import form_drafts
from storage.common.statements import delete_rows
from storage.tables import UnsentFormRow


def find(
    session: Session, sig_id: int, person_id: int, token: str
) -> NotesDraft | None:
    """Return a person's draft; None once it is saved, discarded or expired."""
    _, stored = form_drafts.find(session, person_id, sig_id, _form_key(token))
    return _adapter().validate_python(stored) if stored else None


def save(session: Session, sig_id: int, person_id: int, draft: NotesDraft) -> None:
    """Store a person's draft, new or changed."""
    stored = _adapter().dump_python(draft, mode="json")
    form_drafts.save(
        session, person_id, sig_id, _form_key(draft.token), view="", typed=stored
    )


def delete(session: Session, sig_id: int, person_id: int, token: str) -> None:
    """Delete a person's draft."""
    where = {"sig_id": sig_id, "person_id": person_id, "form": _form_key(token)}
    delete_rows(session, UnsentFormRow, **where)


def _form_key(token: str) -> str:
    return form_drafts.NOTES_PREFIX + token


@cache
def _adapter() -> TypeAdapter[NotesDraft]:
    return TypeAdapter(NotesDraft)

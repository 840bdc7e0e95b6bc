"""Earlier texts of a practice, and new ones that are still being written."""

from dataclasses import asdict, dataclass
from typing import Any

from sqlmodel import Session

from bot.domain.errors import StaleVersionError
from bot.domain.practices import Practice, PracticeContent, PracticeStatus
from bot.domain.practices.values import FIELDS
from bot.domain.records import Choice
from storage.mapping import read, record_of
from storage.queries import column
from storage.statements import delete_rows, put
from storage.tables import PracticeEditRow, PracticeRow


@dataclass(frozen=True, slots=True, kw_only=True)
class Edit:
    """A new text that a person is writing of a practice.

    ``version`` and ``revision`` are those of the practice when they began, or when
    they were last told that somebody else changed it.
    """

    practice_id: int
    person_id: int
    version: int
    revision: int
    content: PracticeContent


def edit_of(session: Session, practice_id: int, person_id: int) -> Edit | None:
    """Return the new text that somebody is writing."""
    row = session.get(PracticeEditRow, (practice_id, person_id), populate_existing=True)
    if row is None:
        return None
    return record_of(Edit, row, content=_content(row.content))


def keep_edit(session: Session, edit: Edit) -> None:
    """Keep what somebody has written so far, in the place of what they had before."""
    key = {"practice_id": edit.practice_id, "person_id": edit.person_id}
    said = {"version": edit.version, "revision": edit.revision}
    put(session, PracticeEditRow, key, said | {"content": asdict(edit.content)})


def drop_edit(session: Session, practice_id: int, person_id: int) -> None:
    """Forget it: it was saved as a version, or is not wanted any more."""
    delete_rows(session, PracticeEditRow, practice_id=practice_id, person_id=person_id)


def delete_draft(session: Session, practice: Practice) -> bool:
    """Throw a draft away; whatever was submitted stays.

    Returns:
        False when it is gone already, as after the same click twice.

    Raises:
        StaleVersionError: it was saved or submitted since it was read.
    """
    same = {"id": practice.id, "version": practice.version}
    if delete_rows(session, PracticeRow, status=PracticeStatus.DRAFT, **same):
        return True
    if not column(session, PracticeRow.id, id=practice.id):
        return False
    message = "This draft was saved from elsewhere meanwhile. Please try again."
    raise StaleVersionError(message)


def _content(stored: dict[str, Any]) -> PracticeContent:
    """Return the text; a field that was not known when it was written is empty."""
    values = {}
    for name, each in FIELDS.items():
        if (value := stored.get(name)) is not None:
            is_choice = isinstance(each.kind, Choice)
            values[name] = each.kind.of(value) if is_choice else read(value, each.kind)
    return PracticeContent(**values)

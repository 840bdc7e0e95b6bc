"""Links practices to the surveys that asked for them."""

from datetime import datetime

from sqlmodel import Session

from storage.common.conditions import After
from storage.common.queries import column
from storage.common.statements import insert_new
from storage.tables import CallPracticeRow, CallRow


def open_for_practices(session: Session, sig_id: int, now: datetime) -> list[int]:
    """Return the ids of the open surveys that ask for practices."""
    is_open = {"closes_at": After(now), "is_withdrawn": False}
    return column(session, CallRow.id, sig_id=sig_id, is_for_practices=True, **is_open)


def link_practice(
    session: Session, sig_id: int, survey_id: int | None, practice_id: int
) -> None:
    """Link a practice to a survey, if ``survey_id`` is one of the group's."""
    if survey_id and column(session, CallRow.id, sig_id=sig_id, id=survey_id):
        insert_new(session, CallPracticeRow, call_id=survey_id, practice_id=practice_id)


def surveys_of(session: Session, practice_id: int) -> list[int]:
    """Return the ids of the surveys that a practice responds to."""
    return column(session, CallPracticeRow.call_id, practice_id=practice_id)

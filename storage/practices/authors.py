"""Whose ideas there are, of all groups, in one small query."""

from datetime import datetime
from typing import NamedTuple

import sqlalchemy as sa
from sqlmodel import Session, col

from bot.domain.practices import PracticeStatus
from bot.domain.sigs import PersonState
from storage.tables import PersonRow, PracticeRow


class Author(NamedTuple):
    """Somebody with an account, and when they shared an idea."""

    sig_id: int
    person_id: int
    user_id: str
    zone: str | None
    shared_at: datetime


def of_ideas(session: Session) -> tuple[Author, ...]:
    """Return the author of each idea that can be written to."""
    query = (
        sa.select(
            col(PracticeRow.sig_id),
            col(PersonRow.id),
            col(PersonRow.user_id),
            col(PersonRow.zone),
            col(PracticeRow.submitted_at),
        )
        .join(PersonRow, col(PersonRow.id) == PracticeRow.author_id)
        .where(
            col(PracticeRow.status) == PracticeStatus.IDEA,
            col(PracticeRow.submitted_at).is_not(None),
            col(PersonRow.user_id).is_not(None),
            col(PersonRow.state) == PersonState.ACTIVE,
        )
        .order_by(col(PracticeRow.id))
    )
    return tuple(map(Author._make, session.connection().execute(query)))

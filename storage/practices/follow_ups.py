"""Which practices get follow-up questions."""

from datetime import datetime
from typing import NamedTuple

import sqlalchemy as sa
from sqlmodel import Session

from bot.domain.group.models import PersonState
from bot.domain.practices.models import Practice, PracticeStatus
from storage.practices.queries import load
from storage.tables import metadata

_FOLLOW_UP_STATUSES = (PracticeStatus.IDEA, PracticeStatus.ACCEPTED)


class Incomplete(NamedTuple):
    """An idea or a short practice, with an author who can be reached."""

    id: int
    sig_id: int
    status: PracticeStatus
    shared_at: datetime
    person_id: int
    user_id: str
    zone: str | None


def list_incomplete(session: Session, *, since: datetime) -> list[Incomplete]:
    """Return all ideas, and the short practices that were shared since then."""
    practice = metadata.tables["practice"].c
    text = metadata.tables["practice_revision"].c
    person = metadata.tables["person"].c
    is_short = sa.or_(text.problem == "", text.transfer == "", text.summary == "")
    is_recent = (practice.submitted_at >= since) & is_short
    query = sa.select(
        *(practice[name] for name in ("id", "sig_id", "status", "submitted_at")),
        *(person[name] for name in ("id", "user_id", "zone")),
    ).where(
        practice.status.in_(_FOLLOW_UP_STATUSES),
        practice.submitted_at.is_not(None),
        (practice.status == PracticeStatus.IDEA) | is_recent,
        (text.practice_id == practice.id) & (text.revision == practice.revision),
        person.id == practice.author_id,
        person.user_id.is_not(None),
        person.state == PersonState.ACTIVE,
    )
    return [Incomplete(*row) for row in session.connection().execute(query)]


def of_author(session: Session, sig_id: int, person_id: int) -> tuple[Practice, ...]:
    """Return a person's ideas and accepted practices, oldest first."""
    return load(session, sig_id=sig_id, author_id=person_id, status=_FOLLOW_UP_STATUSES)

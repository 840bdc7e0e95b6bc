"""Counts how far a new group has got with its checklist."""

from functools import cache
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col

from bot.domain.group.settings import FirstSteps
from storage.tables import (
    AuditEventRow,
    CallRow,
    MeetingRow,
    MembershipRow,
    PracticeRow,
)

# With this many members or practices, the checklist step counts as done.
_ENOUGH = 3


def first_steps(session: Session, sig_id: int, *, has_cluster: bool) -> FirstSteps:
    """Return which checklist steps the group has completed, by whatever route."""
    meetings, invited, members, surveys, practices = (
        session.connection().execute(_counts(), {"sig_id": sig_id}).one()
    )
    return FirstSteps(
        has_meeting=meetings > 0,
        has_invited=invited > 0 or members >= _ENOUGH,
        has_survey=surveys > 0 or practices >= _ENOUGH,
        has_cluster=has_cluster,
    )


@cache
def _counts() -> sa.Executable:
    sig_id = sa.bindparam("sig_id", type_=sa.Integer)

    def count(table: Any, *where: Any, **filters: Any) -> Any:
        rows = sa.select(table.sig_id).filter_by(sig_id=sig_id, **filters).where(*where)
        sample = rows.limit(_ENOUGH).subquery()
        return sa.select(sa.func.count()).select_from(sample).scalar_subquery()

    return sa.select(
        count(MeetingRow),
        count(AuditEventRow, verb="invited", object_kind="sig"),
        count(MembershipRow),
        count(CallRow, is_for_practices=True),
        count(PracticeRow, col(PracticeRow.number).is_not(None)),
    )

"""What has been kept for longer than its period."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.permissions import Role
from bot.domain.privacy import Period
from bot.domain.sigs import PersonState
from storage.privacy import finding, register
from storage.tables import FormerMemberRow, MembershipRow, PersonRow


def count(session: Session, sig_id: int, period: Period, before: datetime) -> int:
    """Return how much has been over since ``before``."""
    if period is Period.FORMER:
        return len(gone(session, sig_id, before))
    return sum(finding.count(session, *each) for each in _over(sig_id, period, before))


def delete(session: Session, sig_id: int, period: Period, before: datetime) -> None:
    """Delete the rows that have been over since ``before``."""
    for table, where in _over(sig_id, period, before):
        session.connection().execute(sa.delete(table).where(where))


def gone(session: Session, sig_id: int, before: datetime) -> Sequence[int]:
    """Return who left, was deactivated or had their last day before then.

    An external who is only a role in an imported list is nobody's data.
    """
    former, place, person = FormerMemberRow, MembershipRow, PersonRow
    here = select(place.person_id).filter_by(sig_id=sig_id)
    left = select(former.person_id).where(
        former.sig_id == sig_id,
        former.ended_at < before,
        col(former.person_id).not_in(here),
    )
    is_off = (col(person.state) == PersonState.LEFT) & (col(person.updated_at) < before)
    is_over = sa.and_(
        col(place.role) == Role.EXTERNAL,
        col(place.expires_on) < before.date(),
        col(place.updated_at) < before,
        col(place.invited_by).is_not(None) | col(place.key).is_(None),
    )
    ended = here.where(place.person_id == person.id, is_off | is_over)
    return [*session.exec(left), *session.exec(ended)]


def _over(
    sig_id: int, period: Period, before: datetime
) -> Iterator[tuple[sa.Table, Any]]:
    for table in register.tables():
        if (kept := register.kept(table)).period is period:
            moment = sa.bindparam("before", before, type_=table.c.updated_at.type)
            is_over = sa.text(f"({kept.over})").bindparams(moment)
            yield table, sa.and_(register.of_group(table, sig_id), is_over)

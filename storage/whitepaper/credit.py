"""Storage for contributor roles: activity queries and manual overrides."""

from collections.abc import Iterable
from datetime import datetime

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.common.errors import StaleVersionError
from bot.domain.group.models import PersonState
from bot.domain.practices import ReviewState
from bot.domain.whitepaper.credit import Contributor, CreditRole, sort_roles
from storage.common.conditions import Not
from storage.common.queries import TableQuery, column, columns
from storage.common.statements import delete_rows, insert_new, update_rows
from storage.group.directory import directory
from storage.group.members import MEMBERS
from storage.tables import (
    ContributorCreditRow,
    MeetingRow,
    MinutesRow,
    PracticeRow,
    ReviewRow,
    SectionCommentRow,
    SectionRevisionRow,
    SectionRow,
    WhitePaperRow,
)

_NUMBERS = TableQuery(lambda row: row.number, PracticeRow)
_CREDIT = ContributorCreditRow
_CHANGED = (
    "Someone else has just changed these roles. Check them with /whitepaper credit."
)


def contributors(session: Session, sig_id: int) -> tuple[Contributor, ...]:
    """Return all members with their activity, including those without a cluster."""
    clusters = directory(session, sig_id).clusters
    practices = _NUMBERS.by(session, "author_id", sig_id=sig_id, number=Not(None))
    drafted, edited = _writers(session, sig_id)
    commented = column(session, SectionCommentRow.person_id, sig_id=sig_id)
    completed = {"sig_id": sig_id, "state": ReviewState.GIVEN}
    reviewed = column(session, ReviewRow.reviewer_id, **completed)
    minutes = select(MinutesRow.author_id).join(MeetingRow)
    minute_takers = set(session.exec(minutes.where(MeetingRow.sig_id == sig_id)))
    overrides = columns(
        session, _CREDIT.person_id, _CREDIT.roles, _CREDIT.version, sig_id=sig_id
    )
    roles_by_person = {
        person: frozenset(sort_roles(roles)) for person, roles, _ in overrides
    }
    versions = {person: version for person, _, version in overrides}
    return tuple(
        Contributor(
            person_id=row.person_id,
            role=row.role,
            cluster=clusters.get(row.cluster_id or 0),
            practices=frozenset(practices[row.person_id]),
            has_drafted=row.person_id in drafted,
            has_edited=row.person_id in edited or row.person_id in commented,
            has_reviewed=row.person_id in reviewed,
            has_taken_minutes=row.person_id in minute_takers,
            override=roles_by_person.get(row.person_id),
            version=versions.get(row.person_id, 0),
        )
        for row in MEMBERS.rows(session, sig_id=sig_id, state=Not(PersonState.ERASED))
    )


def save_override(
    session: Session,
    sig_id: int,
    person_id: int,
    *,
    version: int,
    roles: Iterable[CreditRole] | None,
    by: int,
    now: datetime,
) -> None:
    """Save a role override, or clear it if ``roles`` is None.

    ``version`` is that of the override the user saw, or 0 for none.

    Raises:
        StaleVersionError: Someone else has changed it since.
    """
    key = {"sig_id": sig_id, "person_id": person_id}
    values = {"changed_by": by, "version": version + 1, "roles": [*(roles or ())]}
    if roles is None and version == 0:
        is_saved = not column(session, _CREDIT.person_id, **key)
    elif roles is None:
        is_saved = delete_rows(session, _CREDIT, version=version, **key) > 0
    elif version == 0:
        is_saved = insert_new(session, _CREDIT, **values, **key)
    else:
        values["updated_at"] = now
        is_saved = update_rows(session, _CREDIT, values, version=version, **key)
    if not is_saved:
        raise StaleVersionError(_CHANGED)


def _writers(session: Session, sig_id: int) -> tuple[set[int], set[int]]:
    """Return the ids of sections' first authors, and of those who edited them."""
    query = (
        select(SectionRevisionRow.section_id, SectionRevisionRow.author_id)
        .join(SectionRow, col(SectionRow.id) == SectionRevisionRow.section_id)
        .join(WhitePaperRow, col(WhitePaperRow.id) == SectionRow.paper_id)
        .where(
            WhitePaperRow.sig_id == sig_id,
            col(SectionRow.removed_at).is_(None),
            sa.func.trim(SectionRevisionRow.body) != "",
        )
        .order_by(col(SectionRevisionRow.section_id), col(SectionRevisionRow.revision))
    )
    first: dict[int, int | None] = {}
    edited: set[int] = set()
    for section, author in session.exec(query):
        if first.setdefault(section, author) != author and author is not None:
            edited.add(author)
    return {author for author in first.values() if author is not None}, edited

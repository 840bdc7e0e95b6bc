"""Who did what for the paper: read from what people did, and corrected by them."""

from collections.abc import Iterable
from datetime import datetime

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.errors import StaleVersionError
from bot.domain.practices import ReviewState
from bot.domain.sigs import PersonState
from bot.domain.whitepaper.credit import Contributor, CreditRole, in_order
from storage.conditions import Not
from storage.directory import directory
from storage.members import MEMBERS
from storage.queries import Query, column, columns
from storage.statements import delete_rows, insert_new, update_rows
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

_NUMBERS = Query(lambda row: row.number, PracticeRow)
_CREDIT = ContributorCreditRow
_CHANGED = (
    "Somebody else just changed these roles. Look at them again: /whitepaper credit"
)


def contributors(session: Session, sig_id: int) -> tuple[Contributor, ...]:
    """Return everybody of the group with what they did, those of no cluster too."""
    clusters = directory(session, sig_id).clusters
    practices = _NUMBERS.by(session, "author_id", sig_id=sig_id, number=Not(None))
    drafted, edited = _writers(session, sig_id)
    commented = column(session, SectionCommentRow.person_id, sig_id=sig_id)
    given = {"sig_id": sig_id, "state": ReviewState.GIVEN}
    reviewed = column(session, ReviewRow.reviewer_id, **given)
    meetings = column(session, MeetingRow.id, sig_id=sig_id)
    kept = column(session, MinutesRow.author_id, meeting_id=meetings)
    chosen = columns(
        session, _CREDIT.person_id, _CREDIT.roles, _CREDIT.version, sig_id=sig_id
    )
    corrected = {person: frozenset(in_order(roles)) for person, roles, _ in chosen}
    versions = {person: version for person, _, version in chosen}
    return tuple(
        Contributor(
            person_id=row.person_id,
            role=row.role,
            cluster=clusters.get(row.cluster_id or 0),
            practices=frozenset(practices[row.person_id]),
            has_drafted=row.person_id in drafted,
            has_edited=row.person_id in edited or row.person_id in commented,
            has_reviewed=row.person_id in reviewed,
            has_kept_minutes=row.person_id in kept,
            corrected=corrected.get(row.person_id),
            version=versions.get(row.person_id, 0),
        )
        for row in MEMBERS.rows(session, sig_id=sig_id, state=Not(PersonState.ERASED))
    )


def correct(
    session: Session,
    sig_id: int,
    person_id: int,
    *,
    version: int,
    roles: Iterable[CreditRole] | None,
    by: int,
    now: datetime,
) -> None:
    """Keep the roles that somebody chose; None: those that are counted again.

    ``version`` is the number of the correction that they saw, 0 for none.

    Raises:
        StaleVersionError: somebody else corrected them since.
    """
    theirs = {"sig_id": sig_id, "person_id": person_id}
    values = {"changed_by": by, "version": version + 1, "roles": [*(roles or ())]}
    if roles is None and version == 0:
        is_kept = not column(session, _CREDIT.person_id, **theirs)
    elif roles is None:
        is_kept = delete_rows(session, _CREDIT, version=version, **theirs) > 0
    elif version == 0:
        is_kept = insert_new(session, _CREDIT, **values, **theirs)
    else:
        values["updated_at"] = now
        is_kept = update_rows(session, _CREDIT, values, version=version, **theirs)
    if not is_kept:
        raise StaleVersionError(_CHANGED)


def _writers(session: Session, sig_id: int) -> tuple[set[int], set[int]]:
    """Return who wrote the first text of a section, and who changed another's."""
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
    return {each for each in first.values() if each is not None}, edited

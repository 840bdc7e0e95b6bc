"""Storage of reviews, and the query for possible reviewers."""

from collections.abc import Collection
from dataclasses import replace
from functools import cache
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col

from bot.domain.common.permissions import Role
from bot.domain.group.models import PersonState
from bot.domain.practices import IN_REVIEW, Practice, Review, ReviewState
from bot.domain.practices.reviews import (
    Criterion,
    CriterionAnswer,
    Opinion,
    ReviewerCandidate,
)
from storage.common.conditions import one_of
from storage.common.mapping import record_of, values_of
from storage.common.queries import Repository, TableQuery
from storage.common.statements import insert_new, revise_rows, update_versioned
from storage.practices.queries import undecided
from storage.tables import MembershipRow, PersonRow, ReviewRow


def add(session: Session, review: Review) -> Review:
    """Insert a review request; an existing one for that reviewer is returned as is."""
    insert_new(session, ReviewRow, **_values(review))
    where = {"practice_id": review.practice_id, "revision": review.revision}
    return _REVIEWS.all(session, reviewer_id=review.reviewer_id, **where)[-1]


def of_revision(
    session: Session, practice_id: int, revision: int
) -> tuple[Review, ...]:
    """Return the reviews of one revision, in the order requested."""
    return _REVIEWS.all(session, practice_id=practice_id, revision=revision)


def save(session: Session, review: Review) -> Review:
    """Update a review.

    Raises:
        StaleVersionError: It has changed since ``review`` was read.
    """
    values = _values(review, leave={"reviewer_id", "cluster_id"})  # may be deleted
    stale = "This review has just been saved somewhere else. Please open it again."
    update_versioned(session, ReviewRow, review, stale=stale, **values)
    return replace(review, version=review.version + 1)


def close(session: Session, review: Review) -> None:
    """Close a review that is no longer needed, keeping its answers so far."""
    closed = {"state": ReviewState.CLOSED}
    revise_rows(session, ReviewRow, closed, id=review.id, state=ReviewState.OPEN)


def queue(
    session: Session, sig_id: int, person_id: int
) -> tuple[tuple[Review, Practice], ...]:
    """Return a person's pending reviews, oldest first."""
    filters = {"sig_id": sig_id, "reviewer_id": person_id, "state": ReviewState.OPEN}
    pending = sorted(_REVIEWS.rows(session, **filters), key=lambda row: row.asked_at)
    practices = undecided(session, sig_id) if pending else ()
    waiting = {(p.id, p.revision): p for p in practices if p.status in IN_REVIEW}
    pairs = ((row, waiting.get((row.practice_id, row.revision))) for row in pending)
    return tuple((_review(row), practice) for row, practice in pairs if practice)


def candidates(
    session: Session, sig_id: int, roles: Collection[Role]
) -> tuple[ReviewerCandidate, ...]:
    """Return the active people with these roles, and their review workload."""
    rows = session.connection().execute(_candidates(*roles), {"sig_id": sig_id})
    return tuple(ReviewerCandidate(**row._asdict()) for row in rows)


@cache
def _candidates(*roles: Role) -> Any:
    sig_id: Any = sa.bindparam("sig_id")
    is_open = sa.case((col(ReviewRow.state) == ReviewState.OPEN, 1), else_=0)
    workload = (
        sa.select(
            col(ReviewRow.reviewer_id).label("person_id"),
            sa.func.sum(is_open).label("open_reviews"),
            sa.func.count().label("all_reviews"),
            sa.func.max(col(ReviewRow.asked_at)).label("last_asked_at"),
        )
        .where(col(ReviewRow.sig_id) == sig_id)
        .group_by(col(ReviewRow.reviewer_id))
        .subquery()
    )
    return (
        sa.select(
            col(PersonRow.id).label("person_id"),
            col(PersonRow.user_id),
            col(MembershipRow.role),
            col(MembershipRow.cluster_id),
            col(PersonRow.zone),
            sa.func.coalesce(workload.c.open_reviews, 0).label("open_reviews"),
            sa.func.coalesce(workload.c.all_reviews, 0).label("all_reviews"),
            workload.c.last_asked_at,
        )
        .join(MembershipRow, col(MembershipRow.person_id) == PersonRow.id)
        .outerjoin(workload, workload.c.person_id == col(PersonRow.id))
        .where(
            col(MembershipRow.sig_id) == sig_id,
            col(PersonRow.state) == PersonState.ACTIVE,
            one_of(MembershipRow.role, roles),
        )
        .order_by(col(PersonRow.id))
    )


def _values(review: Review, *, leave: Collection[str] = ()) -> dict[str, Any]:
    opinion = values_of(review.opinion, ReviewRow)
    return values_of(review, ReviewRow, leave=leave) | opinion


def _review(row: ReviewRow) -> Review:
    answers = {
        Criterion(key): CriterionAnswer(answer) for key, answer in row.answers.items()
    }
    return record_of(Review, row, opinion=record_of(Opinion, row, answers=answers))


_REVIEWS = TableQuery(_review, ReviewRow)
get = Repository(ReviewRow, _REVIEWS.all, "There is no such review in this group.").get

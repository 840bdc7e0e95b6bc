"""Storage for section comments, cluster positions and comment periods."""

from collections import Counter
from collections.abc import Collection
from dataclasses import replace
from datetime import datetime

from sqlmodel import Session

from bot.domain.common.errors import ErrorMessage
from bot.domain.whitepaper.comments import Comment, CommentPeriod
from bot.domain.whitepaper.states import CommentState
from storage.common.mapping import values_of
from storage.common.queries import Repository, TableQuery, column
from storage.common.statements import insert_new, revise_rows, update_versioned
from storage.tables import CommentWindowRow, SectionCommentRow, SigRow

_NO_PERIOD = "I can't find that comment period in this group."
_NOT_FOUND = ErrorMessage(
    "I can't find that comment in this group. See /whitepaper comments.",
    next_step="/whitepaper comments",
)
_CHANGED = ErrorMessage(
    "Someone else has just changed this, so your change wasn't saved. Check the "
    "latest version with /whitepaper comments.",
    next_step="/whitepaper comments",
)
_PERIODS = Repository(
    CommentWindowRow,
    TableQuery(
        CommentPeriod,
        CommentWindowRow,
        "-closes_at",
        zone=(CommentWindowRow.sig_id, SigRow.zone),
    ).all,
    _NO_PERIOD,
)
list_periods = _PERIODS.all
get_period = _PERIODS.get
_COMMENTS = TableQuery(
    Comment, SectionCommentRow, said_at=[SectionCommentRow.created_at]
)
_RECORDS = Repository(SectionCommentRow, _COMMENTS.all, _NOT_FOUND)
list_comments = _RECORDS.all
first = _RECORDS.first
find = _RECORDS.get


def add_period(
    session: Session, sig_id: int, period: CommentPeriod, *, by: int | None
) -> CommentPeriod:
    """Insert a comment period and return it with its id; idempotent by nonce."""
    values = values_of(period, CommentWindowRow) | {"sig_id": sig_id}
    insert_new(session, CommentWindowRow, opened_by=by, **values)
    return list_periods(session, sig_id, nonce=period.nonce)[0]


def close_period(session: Session, period: CommentPeriod, *, at: datetime) -> None:
    """End a comment period.

    Raises:
        StaleVersionError: It has changed since it was read.
    """
    update_versioned(session, CommentWindowRow, period, stale=_CHANGED, closes_at=at)


def add(session: Session, sig_id: int, new: Comment, *, nonce: str) -> Comment:
    """Insert a comment; a repeated nonce returns the original."""
    values = values_of(new, SectionCommentRow)
    names = {"sig_id": sig_id, "nonce": nonce, "version": new.version}
    insert_new(session, SectionCommentRow, **values, **names)
    return _COMMENTS.one(session, _NOT_FOUND, sig_id=sig_id, nonce=nonce)


def save(session: Session, comment: Comment) -> Comment:
    """Update a comment with optimistic locking, and return it.

    Raises:
        StaleVersionError: It has changed since it was read.
    """
    values = values_of(comment, SectionCommentRow)
    update_versioned(session, SectionCommentRow, comment, stale=_CHANGED, **values)
    return replace(comment, version=comment.version + 1)


def reopen_late(session: Session, sig_id: int, section_ids: Collection[int]) -> None:
    """Reopen late comments that have not been answered."""
    late = {"state": CommentState.KEPT, "is_late": True, "answered_by": None}
    where = {"sig_id": sig_id, "section_id": section_ids, **late}
    revise_rows(session, SectionCommentRow, {"state": CommentState.OPEN}, **where)


def open_counts(session: Session, sig_id: int) -> dict[int, int]:
    """Count the unanswered comments by section."""
    where = {"sig_id": sig_id, "state": CommentState.OPEN}
    return Counter(column(session, SectionCommentRow.section_id, **where))

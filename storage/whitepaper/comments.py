"""Storage for section comments, cluster positions and comment periods."""

from collections import Counter
from collections.abc import Collection
from dataclasses import replace
from datetime import datetime

from sqlmodel import Session

from bot.domain.whitepaper.comments import Comment, CommentState, Window
from storage.mapping import values_of
from storage.queries import Query, Records, column
from storage.statements import advance, insert_new, revise_rows
from storage.tables import CommentWindowRow, SectionCommentRow

_NO_WINDOW = "I can't find that comment period in this group."
_NONE = "I can't find that comment in this group. See /whitepaper comments."
_CHANGED = (
    "Someone else has just changed this, so your change wasn't saved. Check the "
    "latest version with /whitepaper comments."
)
_WINDOWS = Records(
    CommentWindowRow, Query(Window, CommentWindowRow, "-closes_at").all, _NO_WINDOW
)
windows, window = _WINDOWS.all, _WINDOWS.get
_COMMENTS = Query(Comment, SectionCommentRow, said_at=[SectionCommentRow.created_at])
_KEPT = Records(SectionCommentRow, _COMMENTS.all, _NONE)
listed, first, find = _KEPT.all, _KEPT.first, _KEPT.get


def add_window(
    session: Session, sig_id: int, window: Window, *, by: int | None
) -> Window:
    """Insert a comment period and return it with its id; idempotent by nonce."""
    values = values_of(window, CommentWindowRow) | {"sig_id": sig_id}
    insert_new(session, CommentWindowRow, opened_by=by, **values)
    return windows(session, sig_id, nonce=window.nonce)[0]


def close_window(session: Session, found: Window, *, at: datetime) -> None:
    """End a comment period.

    Raises:
        StaleVersionError: It has changed since it was read.
    """
    advance(session, CommentWindowRow, found, stale=_CHANGED, closes_at=at)


def add(session: Session, sig_id: int, new: Comment, *, nonce: str) -> Comment:
    """Insert a comment; a repeated nonce returns the original."""
    values = values_of(new, SectionCommentRow)
    names = {"sig_id": sig_id, "nonce": nonce, "version": new.version}
    insert_new(session, SectionCommentRow, **values, **names)
    return _COMMENTS.one(session, _NONE, sig_id=sig_id, nonce=nonce)


def save(session: Session, changed: Comment) -> Comment:
    """Update a comment with optimistic locking, and return it.

    Raises:
        StaleVersionError: It has changed since it was read.
    """
    values = values_of(changed, SectionCommentRow)
    advance(session, SectionCommentRow, changed, stale=_CHANGED, **values)
    return replace(changed, version=changed.version + 1)


def take_up_late(session: Session, sig_id: int, section_ids: Collection[int]) -> None:
    """Reopen late comments that have not been answered."""
    late = {"state": CommentState.KEPT, "is_late": True, "answered_by": None}
    where = {"sig_id": sig_id, "section_id": section_ids, **late}
    revise_rows(session, SectionCommentRow, {"state": CommentState.OPEN}, **where)


def open_counts(session: Session, sig_id: int) -> dict[int, int]:
    """Count the unanswered comments by section."""
    where = {"sig_id": sig_id, "state": CommentState.OPEN}
    return Counter(column(session, SectionCommentRow.section_id, **where))

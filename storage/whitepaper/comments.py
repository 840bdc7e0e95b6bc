"""Comments on sections, positions of clusters, and the windows they are made in."""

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

_NO_WINDOW = "There is no such time for comments in this group."
_NONE = "There is no such comment in this group. /whitepaper comments shows all."
_CHANGED = (
    "Somebody else changed this meanwhile, so nothing was changed now. Look at it "
    "again: /whitepaper comments"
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
    """Store a window and return it with its id; the same nonce is the same window."""
    values = values_of(window, CommentWindowRow) | {"sig_id": sig_id}
    insert_new(session, CommentWindowRow, opened_by=by, **values)
    return windows(session, sig_id, nonce=window.nonce)[0]


def close_window(session: Session, found: Window, *, at: datetime) -> None:
    """Let a window end now.

    Raises:
        StaleVersionError: somebody else changed it meanwhile.
    """
    advance(session, CommentWindowRow, found, stale=_CHANGED, closes_at=at)


def add(session: Session, sig_id: int, new: Comment, *, nonce: str) -> Comment:
    """Store a comment; the same nonce is the same comment, as it was said first."""
    values = values_of(new, SectionCommentRow)
    names = {"sig_id": sig_id, "nonce": nonce, "version": new.version}
    insert_new(session, SectionCommentRow, **values, **names)
    return _COMMENTS.one(session, _NONE, sig_id=sig_id, nonce=nonce)


def save(session: Session, changed: Comment) -> Comment:
    """Store a comment that nobody changed since it was read, and return it.

    Raises:
        StaleVersionError: somebody did.
    """
    values = values_of(changed, SectionCommentRow)
    advance(session, SectionCommentRow, changed, stale=_CHANGED, **values)
    return replace(changed, version=changed.version + 1)


def take_up_late(session: Session, sig_id: int, section_ids: Collection[int]) -> None:
    """Let comments that came too late, and that nobody answered, be open now."""
    late = {"state": CommentState.KEPT, "is_late": True, "answered_by": None}
    where = {"sig_id": sig_id, "section_id": section_ids, **late}
    revise_rows(session, SectionCommentRow, {"state": CommentState.OPEN}, **where)


def open_counts(session: Session, sig_id: int) -> dict[int, int]:
    """Return how many comments wait for an answer, by section."""
    where = {"sig_id": sig_id, "state": CommentState.OPEN}
    return Counter(column(session, SectionCommentRow.section_id, **where))

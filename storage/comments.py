"""Comments on sections, positions of clusters, and the windows they are made in."""

from collections.abc import Collection
from dataclasses import replace
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.errors import NotFoundError
from bot.domain.whitepaper.comments import Comment, CommentState, Window
from storage.mapping import record_of, values_of
from storage.statements import advance, insert_new
from storage.tables import CommentWindowRow, SectionCommentRow

_NO_WINDOW = "There is no such time for comments in this group."
_NONE = "There is no such comment in this group. /whitepaper comments shows all."
_CHANGED = (
    "Somebody else changed this meanwhile, so nothing was changed now. Look at it "
    "again: /whitepaper comments"
)


def add_window(
    session: Session, sig_id: int, window: Window, *, by: int | None
) -> Window:
    """Store a window and return it with its id; the same nonce is the same window."""
    insert_new(
        session,
        CommentWindowRow,
        opened_by=by,
        version=1,
        **values_of(window, CommentWindowRow) | {"sig_id": sig_id},
    )
    query = select(CommentWindowRow).where(
        CommentWindowRow.sig_id == sig_id, CommentWindowRow.nonce == window.nonce
    )
    return record_of(Window, session.exec(query).one())


def windows(session: Session, sig_id: int) -> tuple[Window, ...]:
    """Return the group's windows, the newest first."""
    query = (
        select(CommentWindowRow)
        .where(CommentWindowRow.sig_id == sig_id)
        .order_by(col(CommentWindowRow.closes_at).desc(), col(CommentWindowRow.id))
        .execution_options(populate_existing=True)
    )
    return tuple(record_of(Window, row) for row in session.exec(query))


def window(session: Session, sig_id: int, window_id: int) -> Window:
    """Return a window of the group.

    Raises:
        NotFoundError: the group has none with this id.
    """
    for each in windows(session, sig_id):
        if each.id == window_id:
            return each
    raise NotFoundError(_NO_WINDOW)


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
    found = by_nonce(session, sig_id, nonce)
    if found is None:  # gone again since
        raise NotFoundError(_NONE)
    return found


def by_nonce(session: Session, sig_id: int, nonce: str) -> Comment | None:
    """Return the comment with this nonce."""
    found = _load(session, sig_id, col(SectionCommentRow.nonce) == nonce)
    return next(iter(found), None)


def find(session: Session, sig_id: int, comment_id: int) -> Comment:
    """Return a comment of the group.

    Raises:
        NotFoundError: the group has none with this id.
    """
    for each in _load(session, sig_id, col(SectionCommentRow.id) == comment_id):
        return each
    raise NotFoundError(_NONE)


def listed(
    session: Session, sig_id: int, *, section_id: int | None = None
) -> tuple[Comment, ...]:
    """Return the group's comments, or those on one section, first come first."""
    if section_id is None:
        return _load(session, sig_id)
    return _load(session, sig_id, col(SectionCommentRow.section_id) == section_id)


def save(session: Session, changed: Comment) -> Comment:
    """Store a comment that nobody changed since it was read, and return it.

    Raises:
        StaleVersionError: somebody did.
    """
    values = values_of(changed, SectionCommentRow)
    advance(session, SectionCommentRow, changed, stale=_CHANGED, **values)
    return replace(changed, version=changed.version + 1)


def _load(session: Session, sig_id: int, *conditions: Any) -> tuple[Comment, ...]:
    query = (
        select(SectionCommentRow)
        .where(SectionCommentRow.sig_id == sig_id, *conditions)
        .order_by(col(SectionCommentRow.id))
        .execution_options(populate_existing=True)
    )
    return tuple(
        record_of(Comment, row, said_at=row.created_at) for row in session.exec(query)
    )


def take_up_late(session: Session, sig_id: int, section_ids: Collection[int]) -> None:
    """Let comments that came too late, and that nobody answered, be open now."""
    statement = (
        sa.update(SectionCommentRow)
        .where(
            col(SectionCommentRow.sig_id) == sig_id,
            col(SectionCommentRow.section_id).in_(section_ids),
            col(SectionCommentRow.state) == CommentState.KEPT,
            col(SectionCommentRow.is_late),
            col(SectionCommentRow.answered_by).is_(None),
        )
        .values(state=CommentState.OPEN, version=col(SectionCommentRow.version) + 1)
    )
    session.connection().execute(statement)


def open_counts(session: Session, sig_id: int) -> dict[int, int]:
    """Return how many comments wait for an answer, by section."""
    query = (
        select(SectionCommentRow.section_id, sa.func.count())
        .where(
            SectionCommentRow.sig_id == sig_id,
            SectionCommentRow.state == CommentState.OPEN,
        )
        .group_by(col(SectionCommentRow.section_id))
    )
    return dict(session.exec(query).all())

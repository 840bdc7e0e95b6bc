"""Use cases for section comments, cluster positions and replies."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from bot.domain.errors import InvalidInputError
from bot.domain.permissions import Permission
from bot.domain.registers.typed import Typed, Values
from bot.domain.whitepaper import comments as rules
from bot.domain.whitepaper.comments import (
    ANSWER_LIMIT,
    COMMENT_LIMIT,
    Board,
    Comment,
    CommentKind,
    CommentState,
    Overview,
    Position,
    Said,
    Window,
)
from bot.domain.whitepaper.sections import Kept, may_write
from bot.services.whitepaper import windows
from bot.services.whitepaper.common import SOMEBODY, find, listed, people, reads_outline
from bot.services.work import Asked, reads, saves
from storage import clusters as cluster_rows
from storage.whitepaper import comments as rows


@reads_outline(Permission.READ_WHITEPAPER)
def overview(work: Asked) -> Overview:
    """Return the comment counts by section, and the open comment periods."""
    counted = []
    for stored in listed(work):
        states = [each.comment.state for each in seen(work, stored)]
        counted.append((stored, len(states), states.count(CommentState.OPEN)))
    periods = rows.windows(work.session, work.sig.id)
    return Overview(
        sections=tuple(counted),
        windows=tuple(each for each in periods if each.is_open(work.now)),
        may_open=work.may(Permission.OUTLINE_WHITEPAPER),
    )


@reads_outline(Permission.READ_WHITEPAPER)
def board(work: Asked, *, name: str | int) -> Board:
    """Return the comments on a section that the caller may see.

    Its writers see all. Others see their own, their cluster's and all cluster
    positions.
    """
    return _board(work, name)


@reads_outline(Permission.COMMENT_WHITEPAPER)
def to_comment(work: Asked, *, name: str | int) -> Board:
    """Return the data for the comment modal."""
    return _board(work, name)


def _board(work: Asked, name: str | int) -> Board:
    stored = find(work, name)
    window, is_late = window_of(work, stored)
    return Board(
        kept=stored,
        said=seen(work, stored),
        window=window,
        is_late=is_late,
        may_comment=work.may(Permission.COMMENT_WHITEPAPER),
        may_answer=work.may(Permission.ANSWER_COMMENTS),
        has_cluster=work.caller.actor.cluster_id is not None,
    )


@reads(Permission.READ_WHITEPAPER)
def waiting(work: Asked, *, section_id: int) -> int:
    """Count the unanswered comments on a section."""
    return rows.open_counts(work.session, work.sig.id).get(section_id, 0)


def window_of(work: Asked, kept: Kept) -> tuple[Window | None, bool]:
    """Return the period that a new comment belongs to, and whether it has ended."""
    periods = rows.windows(work.session, work.sig.id)
    return rules.window_for(periods, kept.section.key, work.now)


def seen(work: Asked, kept: Kept) -> tuple[Said, ...]:
    """Return the comments on a section that the caller may see."""
    comments = rows.listed(work.session, work.sig.id, section_id=kept.id)
    actor = work.caller.actor
    sees_all = work.may(Permission.ANSWER_COMMENTS) or may_write(actor, kept)
    return tuple(
        each
        for each in (_said(work, comments) if comments else ())
        if sees_all or each.is_mine or each.is_ours or each.comment.is_position
    )


def _said(work: Asked, comments: Sequence[Comment]) -> Iterator[Said]:
    """Yield comments as the caller sees them."""
    clusters = {e.id: e.name for e in work.clusters()}
    persons, own_cluster = people(work), work.caller.actor.cluster_id
    taken_up = {number for e in comments if e.is_position for number in e.consolidates}
    for each in comments:
        by = persons.get(each.person_id or 0, SOMEBODY)
        yield Said(
            comment=each,
            by=clusters.get(each.cluster_id or 0, SOMEBODY) if each.is_position else by,
            is_mine=not each.is_position and each.person_id == work.actor_id,
            is_ours=own_cluster is not None and each.cluster_id == own_cluster,
            taken_up=each.id in taken_up,
        )


@reads(Permission.ANSWER_COMMENTS)
def to_answer(work: Asked, *, comment_id: int) -> tuple[Kept, Said]:
    """Return a comment and its section, for the reply modal."""
    comment = rows.find(work.session, work.sig.id, comment_id)
    return find(work, comment.section_id), next(_said(work, [comment]))


_NO_CLUSTER = (
    "You don't represent a cluster in this group, so you can't submit a position. You "
    "can still comment with /whitepaper comment."
)
# Stored positions start at version 2, because a modal for a new one has version 1.
_FIRST = 2
_MISSING = "Please enter a comment or suggest new wording."


@saves(Permission.COMMENT_WHITEPAPER)
def comment(work: Asked, *, section_id: int, nonce: str, typed: Values) -> Comment:
    """Add a comment, deferred to the next edition if late; idempotent by nonce."""
    content = _read(Typed(typed))
    return say(work, find(work, section_id), said=content, nonce=nonce)


def say(work: Asked, kept: Kept, *, said: tuple[str, str], nonce: str) -> Comment:
    """Store a comment; ``said`` is its text and suggested wording."""
    window, is_late = window_of(work, kept)
    new = Comment(
        section_id=kept.id,
        window_id=window.id if window else None,
        person_id=work.actor_id,
        cluster_id=work.caller.actor.cluster_id,
        text=said[0],
        proposal=said[1],
    )
    added = rows.add(work.session, work.sig.id, new.said(is_late=is_late), nonce=nonce)
    work.log("said", "comment", added.id)
    return added


def _cluster_of(work: Asked) -> int:
    if work.caller.actor.cluster_id is None:
        raise InvalidInputError({"text": _NO_CLUSTER})
    return work.caller.actor.cluster_id


def _read(form: Typed) -> tuple[str, str]:
    text = form.text("text", COMMENT_LIMIT) or ""
    proposal = form.text("proposal", COMMENT_LIMIT) or ""
    if not text and not proposal:
        form.complain("text", _MISSING)
    form.require()
    return text, proposal


@reads_outline(Permission.COMMENT_WHITEPAPER)
def position(work: Asked, *, name: str | int) -> Position:
    """Return the current position of the caller's cluster, for the modal."""
    cluster_id = _cluster_of(work)
    return _position(work, find(work, name), cluster_id)[0]


def _position(work: Asked, kept: Kept, cluster_id: int) -> tuple[Position, str]:
    """Return a cluster's position and its idempotency key."""
    window, is_late = window_of(work, kept)
    nonce = rules.position_nonce(kept.id, cluster_id, window)
    blank = Comment(
        section_id=kept.id,
        window_id=window.id if window else None,
        kind=CommentKind.POSITION,
        cluster_id=cluster_id,
        text="",
    )
    view = Position(
        kept=kept,
        cluster=next(each.name for each in work.clusters() if each.id == cluster_id),
        comment=rows.first(work.session, work.sig.id, nonce=nonce) or blank,
        colleagues=tuple(
            e for e in seen(work, kept) if e.is_ours and not e.comment.is_position
        ),
        is_late=is_late,
    )
    return view, nonce


@saves(Permission.COMMENT_WHITEPAPER)
def save_position(
    work: Asked, *, section_id: int, version: int, typed: Values
) -> Position:
    """Save the position of the caller's cluster; ``version`` 1 means a new one.

    If a colleague has saved since, nothing is overwritten and the result has both
    versions.
    """
    cluster_id, form = _cluster_of(work), Typed(typed)
    text, proposal = _read(form)
    cluster_rows.lock(work.session, work.sig.id, cluster_id)
    current, nonce = _position(work, find(work, section_id), cluster_id)
    allowed = {str(each.comment.id) for each in current.colleagues}
    chosen = form.choices("consolidates", allowed)
    form.require()
    numbers = tuple(map(int, chosen))
    edited = replace(
        current.comment, text=text, proposal=proposal, consolidates=numbers
    )
    if edited == current.comment:
        return current
    edited = replace(edited.said(is_late=current.is_late), person_id=work.actor_id)
    if current.comment.version != version:
        return replace(current, refused=edited)
    if edited.id:
        saved = rows.save(work.session, edited)
    else:
        new = replace(edited, version=_FIRST)
        saved = rows.add(work.session, work.sig.id, new, nonce=nonce)
    work.log("stated", "comment", saved.id)
    return replace(current, comment=saved)


@saves(Permission.ANSWER_COMMENTS)
def answer(work: Asked, *, comment_id: int, version: int, typed: Values) -> Comment:
    """Reply to a comment, and notify its author privately."""
    form = Typed(typed)
    state = form.choice("state", list(CommentState))
    if state is None:
        form.complain("state", "Please select a status.")
    reply = form.text("answer", ANSWER_LIMIT) or ""
    form.require()
    comment = rows.find(work.session, work.sig.id, comment_id)
    if (comment.state, comment.answer) == (state, reply):
        return comment  # unchanged, or a duplicate submission
    changed = replace(
        comment,
        state=CommentState(state or comment.state),
        answer=reply,
        answered_by=work.actor_id,
        version=version,
    )
    saved = rows.save(work.session, changed)
    windows.tell_answer(work, saved)
    work.log(saved.state, "comment", saved.id)
    return saved

"""What the group says about sections: comments, positions of clusters, answers."""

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
    """Return where comments are, and the times for comments that are open."""
    counted = []
    for kept in listed(work):
        states = [each.comment.state for each in seen(work, kept)]
        counted.append((kept, len(states), states.count(CommentState.OPEN)))
    found = rows.windows(work.session, work.sig.id)
    return Overview(
        sections=tuple(counted),
        windows=tuple(each for each in found if each.is_open(work.now)),
        may_open=work.may(Permission.OUTLINE_WHITEPAPER),
    )


@reads_outline(Permission.READ_WHITEPAPER)
def board(work: Asked, *, name: str | int) -> Board:
    """Return the comments on a section: to its writers all of them.

    Others see their own, those of their cluster, and the positions of clusters.
    """
    return _board(work, name)


@reads_outline(Permission.COMMENT_WHITEPAPER)
def to_comment(work: Asked, *, name: str | int) -> Board:
    """Return what the form of a comment is about."""
    return _board(work, name)


def _board(work: Asked, name: str | int) -> Board:
    kept = find(work, name)
    window, is_late = window_of(work, kept)
    return Board(
        kept=kept,
        said=seen(work, kept),
        window=window,
        is_late=is_late,
        may_comment=work.may(Permission.COMMENT_WHITEPAPER),
        may_answer=work.may(Permission.ANSWER_COMMENTS),
        has_cluster=work.caller.actor.cluster_id is not None,
    )


@reads(Permission.READ_WHITEPAPER)
def waiting(work: Asked, *, section_id: int) -> int:
    """Return how many comments on a section wait for an answer."""
    return rows.open_counts(work.session, work.sig.id).get(section_id, 0)


def window_of(work: Asked, kept: Kept) -> tuple[Window | None, bool]:
    """Return the time for comments that one of now belongs to, and if it is over."""
    known = rows.windows(work.session, work.sig.id)
    return rules.window_for(known, kept.section.key, work.now)


def seen(work: Asked, kept: Kept) -> tuple[Said, ...]:
    """Return the comments on a section that the caller may see."""
    found = rows.listed(work.session, work.sig.id, section_id=kept.id)
    actor = work.caller.actor
    sees_all = work.may(Permission.ANSWER_COMMENTS) or may_write(actor, kept)
    return tuple(
        each
        for each in (_said(work, found) if found else ())
        if sees_all or each.is_mine or each.is_ours or each.comment.is_position
    )


def _said(work: Asked, found: Sequence[Comment]) -> Iterator[Said]:
    """Yield comments as the caller sees them."""
    clusters = {e.id: e.name for e in work.clusters()}
    persons, ours = people(work), work.caller.actor.cluster_id
    taken_up = {number for e in found if e.is_position for number in e.consolidates}
    for each in found:
        by = persons.get(each.person_id or 0, SOMEBODY)
        yield Said(
            comment=each,
            by=clusters.get(each.cluster_id or 0, SOMEBODY) if each.is_position else by,
            is_mine=not each.is_position and each.person_id == work.actor_id,
            is_ours=ours is not None and each.cluster_id == ours,
            taken_up=each.id in taken_up,
        )


@reads(Permission.ANSWER_COMMENTS)
def to_answer(work: Asked, *, comment_id: int) -> tuple[Kept, Said]:
    """Return a comment with its section, for the form that answers it."""
    found = rows.find(work.session, work.sig.id, comment_id)
    return find(work, found.section_id), next(_said(work, [found]))


_NO_CLUSTER = (
    "You speak for no cluster in this group, so there is no position to write. You "
    "can comment yourself: /whitepaper comment"
)
# A form that was opened before there was a position speaks of version 1.
_FIRST = 2
_MISSING = "Please write what you think, or the text you propose."


@saves(Permission.COMMENT_WHITEPAPER)
def comment(work: Asked, *, section_id: int, nonce: str, typed: Values) -> Comment:
    """Say something about a section; too late it is kept for the next edition.

    The same nonce is the same comment.
    """
    said = _read(Typed(typed))
    return say(work, find(work, section_id), said=said, nonce=nonce)


def say(work: Asked, kept: Kept, *, said: tuple[str, str], nonce: str) -> Comment:
    """Store a comment on a section: its text and what it proposes."""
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
    """Return what the caller's cluster says of a section so far, for the form."""
    cluster_id = _cluster_of(work)
    return _position(work, find(work, name), cluster_id)[0]


def _position(work: Asked, kept: Kept, cluster_id: int) -> tuple[Position, str]:
    """Return the position of a cluster, and what makes it one."""
    window, is_late = window_of(work, kept)
    nonce = rules.position_nonce(kept.id, cluster_id, window)
    blank = Comment(
        section_id=kept.id,
        window_id=window.id if window else None,
        kind=CommentKind.POSITION,
        cluster_id=cluster_id,
        text="",
    )
    found = Position(
        kept=kept,
        cluster=next(each.name for each in work.clusters() if each.id == cluster_id),
        comment=rows.first(work.session, work.sig.id, nonce=nonce) or blank,
        colleagues=tuple(
            e for e in seen(work, kept) if e.is_ours and not e.comment.is_position
        ),
        is_late=is_late,
    )
    return found, nonce


@saves(Permission.COMMENT_WHITEPAPER)
def save_position(
    work: Asked, *, section_id: int, version: int, typed: Values
) -> Position:
    """Save the one position of the caller's cluster; ``version`` 1 is a new one.

    Where a colleague saved meanwhile nothing is overwritten: the answer has both.
    """
    cluster_id, form = _cluster_of(work), Typed(typed)
    text, proposal = _read(form)
    cluster_rows.lock(work.session, work.sig.id, cluster_id)
    known, nonce = _position(work, find(work, section_id), cluster_id)
    taken = {str(each.comment.id) for each in known.colleagues}
    chosen = form.choices("consolidates", taken)
    form.require()
    numbers = tuple(map(int, chosen))
    wanted = replace(known.comment, text=text, proposal=proposal, consolidates=numbers)
    if wanted == known.comment:
        return known
    wanted = replace(wanted.said(is_late=known.is_late), person_id=work.actor_id)
    if known.comment.version != version:
        return replace(known, refused=wanted)
    if wanted.id:
        saved = rows.save(work.session, wanted)
    else:
        new = replace(wanted, version=_FIRST)
        saved = rows.add(work.session, work.sig.id, new, nonce=nonce)
    work.log("stated", "comment", saved.id)
    return replace(known, comment=saved)


@saves(Permission.ANSWER_COMMENTS)
def answer(work: Asked, *, comment_id: int, version: int, typed: Values) -> Comment:
    """Say what became of a comment; whoever made it is told privately."""
    form = Typed(typed)
    state = form.choice("state", list(CommentState))
    if state is None:
        form.complain("state", "Please say what became of it.")
    said = form.text("answer", ANSWER_LIMIT) or ""
    form.require()
    found = rows.find(work.session, work.sig.id, comment_id)
    if (found.state, found.answer) == (state, said):
        return found  # nothing new, or the same save twice
    changed = replace(
        found,
        state=CommentState(state or found.state),
        answer=said,
        answered_by=work.actor_id,
        version=version,
    )
    saved = rows.save(work.session, changed)
    windows.tell_answer(work, saved)
    work.log(saved.state, "comment", saved.id)
    return saved

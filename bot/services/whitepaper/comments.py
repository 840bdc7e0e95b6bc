"""Use cases for section comments, cluster positions and replies."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.form_input import FormReader, FormValues
from bot.domain.common.permissions import Permission
from bot.domain.whitepaper import comments as rules
from bot.domain.whitepaper.comments import (
    ANSWER_LIMIT,
    COMMENT_LIMIT,
    Comment,
    CommentKind,
    CommentPeriod,
    CommentsOverview,
    CommentState,
    CommentView,
    PositionView,
    SectionComments,
)
from bot.domain.whitepaper.sections import StoredSection, may_write
from bot.services.group.unit_of_work import UserUnitOfWork, command, query
from bot.services.whitepaper import comment_periods
from bot.services.whitepaper.common import (
    FORMER_MEMBER,
    find,
    list_sections,
    member_labels,
    outline_query,
)
from storage.group import clusters as cluster_rows
from storage.whitepaper import comments as comment_rows


@outline_query(Permission.READ_WHITEPAPER)
def overview(work: UserUnitOfWork) -> CommentsOverview:
    """Return the comment counts by section, and the open comment periods."""
    counts = []
    for stored in list_sections(work):
        states = [view.comment.state for view in visible_comments(work, stored)]
        counts.append((stored, len(states), states.count(CommentState.OPEN)))
    periods = comment_rows.list_periods(work.session, work.sig.id)
    return CommentsOverview(
        sections=tuple(counts),
        periods=tuple(period for period in periods if period.is_open(work.now)),
        may_open=work.may(Permission.OUTLINE_WHITEPAPER),
        sig_id=work.sig.id,
    )


@outline_query(Permission.READ_WHITEPAPER)
def section_comments(work: UserUnitOfWork, *, name: str | int) -> SectionComments:
    """Return the comments on a section that the caller may see.

    Its writers see all. Others see their own, their cluster's and all cluster
    positions.
    """
    return _section_comments(work, name)


@outline_query(Permission.COMMENT_WHITEPAPER)
def comment_form_data(work: UserUnitOfWork, *, name: str | int) -> SectionComments:
    """Return the data for the comment modal."""
    return _section_comments(work, name)


def _section_comments(work: UserUnitOfWork, name: str | int) -> SectionComments:
    stored = find(work, name)
    period, is_late = current_period(work, stored)
    return SectionComments(
        stored=stored,
        entries=visible_comments(work, stored),
        period=period,
        is_late=is_late,
        may_comment=work.may(Permission.COMMENT_WHITEPAPER),
        may_answer=work.may(Permission.ANSWER_COMMENTS),
        has_cluster=work.caller.actor.cluster_id is not None,
    )


@query(Permission.READ_WHITEPAPER)
def count_unanswered(work: UserUnitOfWork, *, section_id: int) -> int:
    """Count the unanswered comments on a section."""
    return comment_rows.open_counts(work.session, work.sig.id).get(section_id, 0)


def current_period(
    work: UserUnitOfWork, section: StoredSection
) -> tuple[CommentPeriod | None, bool]:
    """Return the period that a new comment belongs to, and whether it has ended."""
    periods = comment_rows.list_periods(work.session, work.sig.id)
    return rules.period_for(periods, section.section.key, work.now)


def visible_comments(
    work: UserUnitOfWork, section: StoredSection
) -> tuple[CommentView, ...]:
    """Return the comments on a section that the caller may see."""
    comments = comment_rows.list_comments(
        work.session, work.sig.id, section_id=section.id
    )
    actor = work.caller.actor
    sees_all = work.may(Permission.ANSWER_COMMENTS) or may_write(actor, section)
    return tuple(
        view
        for view in (_comment_views(work, comments) if comments else ())
        if sees_all or view.is_mine or view.is_ours or view.comment.is_position
    )


def _comment_views(
    work: UserUnitOfWork, comments: Sequence[Comment]
) -> Iterator[CommentView]:
    """Yield comments as the caller sees them."""
    clusters = {cluster.id: cluster.name for cluster in work.clusters()}
    labels, own_cluster = member_labels(work), work.caller.actor.cluster_id
    consolidated = {
        number
        for comment in comments
        if comment.is_position
        for number in comment.consolidates
    }
    for comment in comments:
        author = labels.get(comment.person_id or 0, FORMER_MEMBER)
        yield CommentView(
            comment=comment,
            author=clusters.get(comment.cluster_id or 0, FORMER_MEMBER)
            if comment.is_position
            else author,
            is_mine=not comment.is_position and comment.person_id == work.actor_id,
            is_ours=own_cluster is not None and comment.cluster_id == own_cluster,
            is_consolidated=comment.id in consolidated,
        )


@query(Permission.ANSWER_COMMENTS)
def reply_form_data(
    work: UserUnitOfWork, *, comment_id: int
) -> tuple[StoredSection, CommentView]:
    """Return a comment and its section, for the reply modal."""
    comment = comment_rows.find(work.session, work.sig.id, comment_id)
    return find(work, comment.section_id), next(_comment_views(work, [comment]))


_NO_CLUSTER = (
    "You don't represent a cluster in this group, so you can't submit a position. You "
    "can still comment with /whitepaper comment."
)
# Stored positions start at version 2, because a modal for a new one has version 1.
_FIRST_VERSION = 2
_EMPTY_COMMENT = "Please enter a comment or suggest new wording."


@command(Permission.COMMENT_WHITEPAPER)
def add_comment(
    work: UserUnitOfWork, *, section_id: int, nonce: str, values: FormValues
) -> Comment:
    """Add a comment, deferred to the next edition if late; idempotent by nonce."""
    content = _read_comment(FormReader(values))
    return store_comment(work, find(work, section_id), content=content, nonce=nonce)


def store_comment(
    work: UserUnitOfWork,
    section: StoredSection,
    *,
    content: tuple[str, str],
    nonce: str,
) -> Comment:
    """Store a comment; ``content`` is its text and suggested wording."""
    period, is_late = current_period(work, section)
    new = Comment(
        section_id=section.id,
        window_id=period.id if period else None,
        person_id=work.actor_id,
        cluster_id=work.caller.actor.cluster_id,
        text=content[0],
        proposal=content[1],
    )
    added = comment_rows.add(
        work.session, work.sig.id, new.with_initial_state(is_late=is_late), nonce=nonce
    )
    work.audit("said", "comment", added.id)
    return added


def _require_cluster(work: UserUnitOfWork) -> int:
    if work.caller.actor.cluster_id is None:
        raise InvalidInputError({"text": _NO_CLUSTER})
    return work.caller.actor.cluster_id


def _read_comment(form: FormReader) -> tuple[str, str]:
    text = form.text("text", COMMENT_LIMIT) or ""
    proposal = form.text("proposal", COMMENT_LIMIT) or ""
    if not text and not proposal:
        form.add_error("text", _EMPTY_COMMENT)
    form.raise_errors()
    return text, proposal


@outline_query(Permission.COMMENT_WHITEPAPER)
def position(work: UserUnitOfWork, *, name: str | int) -> PositionView:
    """Return the current position of the caller's cluster, for the modal."""
    cluster_id = _require_cluster(work)
    return _position(work, find(work, name), cluster_id)[0]


def _position(
    work: UserUnitOfWork, section: StoredSection, cluster_id: int
) -> tuple[PositionView, str]:
    """Return a cluster's position and its idempotency key."""
    period, is_late = current_period(work, section)
    nonce = rules.position_nonce(section.id, cluster_id, period)
    blank = Comment(
        section_id=section.id,
        window_id=period.id if period else None,
        kind=CommentKind.POSITION,
        cluster_id=cluster_id,
        text="",
    )
    view = PositionView(
        stored=section,
        cluster=next(
            cluster.name for cluster in work.clusters() if cluster.id == cluster_id
        ),
        comment=comment_rows.first(work.session, work.sig.id, nonce=nonce) or blank,
        colleagues=tuple(
            view
            for view in visible_comments(work, section)
            if view.is_ours and not view.comment.is_position
        ),
        is_late=is_late,
    )
    return view, nonce


@command(Permission.COMMENT_WHITEPAPER)
def save_position(
    work: UserUnitOfWork, *, section_id: int, version: int, values: FormValues
) -> PositionView:
    """Save the position of the caller's cluster; ``version`` 1 means a new one.

    If a colleague has saved since, nothing is overwritten and the result has both
    versions.
    """
    cluster_id, form = _require_cluster(work), FormReader(values)
    text, proposal = _read_comment(form)
    cluster_rows.lock(work.session, work.sig.id, cluster_id)
    current, nonce = _position(work, find(work, section_id), cluster_id)
    allowed = {str(view.comment.id) for view in current.colleagues}
    chosen = form.choices("consolidates", allowed)
    form.raise_errors()
    numbers = tuple(map(int, chosen))
    edited = replace(
        current.comment, text=text, proposal=proposal, consolidates=numbers
    )
    if edited == current.comment:
        return current
    edited = replace(
        edited.with_initial_state(is_late=current.is_late), person_id=work.actor_id
    )
    if current.comment.version != version:
        return replace(current, unsaved=edited)
    if edited.id:
        saved = comment_rows.save(work.session, edited)
    else:
        new = replace(edited, version=_FIRST_VERSION)
        saved = comment_rows.add(work.session, work.sig.id, new, nonce=nonce)
    work.audit("stated", "comment", saved.id)
    return replace(current, comment=saved)


@command(Permission.ANSWER_COMMENTS)
def save_reply(
    work: UserUnitOfWork, *, comment_id: int, version: int, values: FormValues
) -> Comment:
    """Reply to a comment, and notify its author privately."""
    form = FormReader(values)
    state = form.choice("state", list(CommentState))
    if state is None:
        form.add_error("state", "Please select a status.")
    reply = form.text("answer", ANSWER_LIMIT) or ""
    form.raise_errors()
    comment = comment_rows.find(work.session, work.sig.id, comment_id)
    if (comment.state, comment.answer) == (state, reply):
        return comment  # unchanged, or a duplicate submission
    updated = replace(
        comment,
        state=CommentState(state or comment.state),
        answer=reply,
        answered_by=work.actor_id,
        version=version,
    )
    saved = comment_rows.save(work.session, updated)
    comment_periods.notify_reply(work, saved)
    work.audit(saved.state, "comment", saved.id)
    return saved

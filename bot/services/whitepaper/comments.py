"""Section comments, cluster positions, comment periods and their notifications."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import datetime, timedelta

from bot.domain.common.errors import InvalidInputError, NotFoundError
from bot.domain.common.form_input import FormReader, FormValues
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import Permission, require_confirmed
from bot.domain.practices import Practice
from bot.domain.whitepaper import comments as comment_rules
from bot.domain.whitepaper.comments import (
    ANSWER_LIMIT,
    COMMENT_LIMIT,
    NOTE_LIMIT,
    REMINDER,
    Comment,
    CommentPeriod,
    CommentPeriodNotice,
    CommentReplyNotice,
    CommentsOverview,
    CommentView,
    PositionView,
    SectionComments,
)
from bot.domain.whitepaper.keys import ForwardedCommentKey
from bot.domain.whitepaper.sections import StoredSection, may_write
from bot.domain.whitepaper.states import CommentKind, CommentState
from bot.services.group.members.notifications import tell_replaced
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    command,
    message_loader,
    query,
)
from bot.services.whitepaper.sections import (
    FORMER_MEMBER,
    find,
    list_sections,
    member_labels,
    outline_query,
)
from storage.common import outbox
from storage.group import clusters as cluster_rows
from storage.group import members as member_rows
from storage.practices import records as practice_rows
from storage.whitepaper import comments as comment_rows
from storage.whitepaper import sections as section_rows

_NO_CLUSTER = (
    "You don't represent a cluster in this group, so you can't submit a position. You "
    "can still comment with /whitepaper comment."
)
# Stored positions start at version 2, because a modal for a new one has version 1.
_FIRST_VERSION = 2
_EMPTY_COMMENT = "Please enter a comment or suggest new wording."
_NOTIFICATION_TTL = timedelta(days=14)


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
        may_open=work.may(Permission.REQUEST_COMMENTS),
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
    return replace(_section_comments(work, name), sections=list_sections(work))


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
    work: UnitOfWork, section: StoredSection
) -> tuple[CommentPeriod | None, bool]:
    """Return the period that a new comment belongs to, and whether it has ended."""
    periods = comment_rows.list_periods(work.session, work.sig.id)
    return comment_rules.period_for(periods, section.section.key, work.now)


def visible_comments(
    work: UserUnitOfWork, section: StoredSection
) -> tuple[CommentView, ...]:
    """Return the comments on a section that the caller may see."""
    comments = comment_rows.list_comments(
        work.session, work.sig.id, section_id=section.id
    )
    actor = work.caller.actor
    sees_all = work.may(Permission.ANSWER_COMMENTS) or may_write(actor, section)
    if not comments:
        return ()
    views = _comment_views(work, comments)
    if sees_all:
        return tuple(views)
    return tuple(
        view
        for view in views
        if view.is_mine or view.is_ours or view.comment.is_position
    )


def _comment_views(
    work: UserUnitOfWork, comments: Sequence[Comment]
) -> Iterator[CommentView]:
    """Yield comments as the caller sees them."""
    clusters = {cluster.id: cluster.name for cluster in work.clusters()}
    labels = member_labels(work)
    own_cluster = work.caller.actor.speaks_for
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


@command(Permission.COMMENT_WHITEPAPER)
def add_comment(
    work: UserUnitOfWork, *, section_id: int, nonce: str, values: FormValues
) -> Comment:
    """Add a comment, deferred to the next edition if late; idempotent by nonce."""
    content = _read_comment(FormReader(values))
    return store_comment(work, find(work, section_id), content=content, nonce=nonce)


def store_comment(
    work: UnitOfWork,
    section: StoredSection,
    *,
    content: tuple[str, str],
    nonce: str,
    author_id: int | None = None,
) -> Comment:
    """Store a comment; ``content`` is its text and suggested wording.

    It is the caller's, unless they save it for the person with ``author_id``.
    """
    period, is_late = current_period(work, section)
    actor = work.caller.actor if isinstance(work, UserUnitOfWork) else None
    if author_id and author_id != work.actor_id:
        actor = member_rows.actor(work.session, work.sig.id, author_id)
    new = Comment(
        section_id=section.id,
        window_id=period.id if period else None,
        person_id=author_id or work.actor_id,
        cluster_id=actor.cluster_id if actor else None,
        text=content[0],
        proposal=content[1],
    )
    added = comment_rows.add(
        work.session, work.sig.id, new.with_initial_state(is_late=is_late), nonce=nonce
    )
    work.audit("said", "comment", added.id)
    return added


def _require_cluster(work: UserUnitOfWork) -> int:
    require_confirmed(work.caller.actor)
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
    nonce = comment_rules.position_nonce(section.id, cluster_id, period)
    blank = Comment(
        section_id=section.id,
        window_id=period.id if period else None,
        kind=CommentKind.POSITION,
        cluster_id=cluster_id,
        text="",
    )
    name = next(cluster.name for cluster in work.clusters() if cluster.id == cluster_id)
    comment = comment_rows.first(work.session, work.sig.id, nonce=nonce)
    colleagues = tuple(
        view
        for view in visible_comments(work, section)
        if view.is_ours and not view.comment.is_position
    )
    view = PositionView(
        stored=section,
        cluster=name,
        comment=comment or blank,
        colleagues=colleagues,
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
    cluster_id = _require_cluster(work)
    form = FormReader(values)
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
    tell_replaced(
        work, current.comment.person_id, cluster_id, current.stored.section.key
    )
    work.audit("stated", "comment", saved.id)
    return replace(current, comment=saved)


@command(Permission.ANSWER_COMMENTS)
def save_reply(
    work: UserUnitOfWork, *, comment_id: int, version: int, values: FormValues
) -> Comment:
    """Reply to a comment, and notify its author privately."""
    form = FormReader(values)
    state = form.choice("state", list(CommentState), missing="Please select a status.")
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
    notify_reply(work, saved)
    work.audit(saved.state, "comment", saved.id)
    return saved


# --- Comment periods ---


@outline_query(Permission.REQUEST_COMMENTS)
def commentable_sections(work: UserUnitOfWork) -> tuple[StoredSection, ...]:
    """Return the sections that a comment period can cover."""
    return list_sections(work)


@command(Permission.REQUEST_COMMENTS)
def open_period(
    work: UserUnitOfWork, *, nonce: str, values: FormValues
) -> CommentPeriod:
    """Open a comment period until the end of a day, and announce it once.

    Unanswered late comments from the previous period are reopened.
    """
    sections = list_sections(work)
    keys = {stored.section.key for stored in sections}
    period = _read_period(work, FormReader(values), keys, nonce=nonce)
    covered = [stored.id for stored in sections if period.covers(stored.section.key)]
    comment_rows.reopen_late(work.session, work.sig.id, covered)
    added = comment_rows.add_period(work.session, work.sig.id, period, by=work.actor_id)
    _announce(work, MessageKind.COMMENTS_OPENED, added, due=work.now)
    reminder = added.closes_at - REMINDER
    if reminder > work.now + REMINDER / 2:
        _announce(work, MessageKind.COMMENTS_REMINDER, added, due=reminder)
    work.audit("opened", "comments", added.id)
    return added


def _read_period(
    work: UserUnitOfWork, form: FormReader, keys: set[str], *, nonce: str
) -> CommentPeriod:
    until = form.day("until", missing="Please select a closing date.")
    sections = form.choices("sections", keys)
    note = form.text("note", NOTE_LIMIT) or ""
    form.raise_errors()
    closes_at = work.sig.end_of(until or work.now.date())
    if closes_at <= work.now:
        raise InvalidInputError(
            {"until": "That date has passed. Please select a later one."}
        )
    return CommentPeriod(
        nonce=nonce,
        sections=sections,
        note=note,
        opened_at=work.now,
        closes_at=closes_at,
    )


def _message_key(kind: MessageKind, period: CommentPeriod) -> str:
    return f"{kind.value}:{period.id}"


def _announce(
    work: UserUnitOfWork, kind: MessageKind, period: CommentPeriod, *, due: datetime
) -> None:
    key = _message_key(kind, period)
    work.notify_channel(kind, period.id, key=key, due=due, until=period.closes_at)


@command(Permission.REQUEST_COMMENTS)
def end_period(work: UserUnitOfWork, *, period_id: int) -> CommentPeriod:
    """End a comment period now; later comments are deferred to the next edition."""
    period = comment_rows.get_period(work.session, work.sig.id, period_id)
    if period.is_open(work.now):
        comment_rows.close_period(work.session, period, at=work.now)
        reminder = _message_key(MessageKind.COMMENTS_REMINDER, period)
        outbox.cancel(work.session, reminder, reason="ended early")
        work.audit("ended", "comments", period.id)
    return comment_rows.get_period(work.session, work.sig.id, period_id)


@message_loader
def load_period_notice(
    work: UnitOfWork, message: OutboxMessage
) -> CommentPeriodNotice | None:
    """Load the comment period that a message is about; None once it has ended."""
    period = comment_rows.get_period(work.session, work.sig.id, message.object_id)
    if not period.is_open(work.now):
        return None
    sections = (
        stored.section
        for stored in list_sections(work)
        if stored.section.key in period.sections
    )
    titles = tuple(section.title for section in sections)
    count = len(
        comment_rows.list_comments(work.session, work.sig.id, window_id=period.id)
    )
    return CommentPeriodNotice(
        period=period, titles=titles, zone=work.sig.zone, comments=count
    )


# --- Notifications ---


def notify_reply(work: UserUnitOfWork, comment: Comment) -> None:
    """Notify a comment's author of the reply, outside their quiet hours."""
    if comment.person_id in {None, work.actor_id} or comment.state is CommentState.OPEN:
        return
    person = member_rows.person(work.session, comment.person_id or 0)
    key = f"comment:{comment.id}:v{comment.version}:answered"
    work.notify_user(
        person,
        MessageKind.COMMENT_ANSWERED,
        comment.id,
        key=key,
        until=_NOTIFICATION_TTL,
    )


@message_loader
def load_reply_notice(
    work: UnitOfWork, message: OutboxMessage
) -> CommentReplyNotice | None:
    """Load the comment for a reply notification; None if it is open again."""
    comment = comment_rows.find(work.session, work.sig.id, message.object_id)
    if comment.state is CommentState.OPEN or comment.person_id is None:
        return None
    if member_rows.membership(work.session, work.sig.id, comment.person_id) is None:
        return None
    stored = section_rows.find(work.session, work.sig.id, comment.section_id)
    return CommentReplyNotice(
        comment=comment, section=stored.section.title, group=work.sig.name
    )


def forward_to_author(work: UnitOfWork, comment: Comment, *, anchor: str) -> None:
    """Forward a comment made on a practice's box to the practice's author."""
    kind, _, number = anchor.partition("-")
    if kind != "p" or not number.isdecimal():
        return
    with suppress(NotFoundError):
        practice = practice_rows.get(work.session, work.sig.id, int(number))
        author = member_rows.person(work.session, practice.author_id or 0)
        if member_rows.membership(work.session, work.sig.id, author.id):
            key = ForwardedCommentKey(practice_id=practice.id, comment_id=comment.id)
            work.notify_user(
                author, MessageKind.PRACTICE_PROPOSAL, comment.id, key=str(key)
            )


@message_loader
def load_proposal(
    work: UnitOfWork, message: OutboxMessage
) -> tuple[Practice, Comment] | None:
    """Load a practice and the change suggested for it."""
    key = ForwardedCommentKey.parse(message.key)
    comment = comment_rows.find(work.session, work.sig.id, message.object_id)
    return practice_rows.by_id(work.session, key.practice_id), comment

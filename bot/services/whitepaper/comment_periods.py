"""Comment periods, and notifications about comments."""

from contextlib import suppress
from datetime import datetime, timedelta

from bot.domain.common.errors import InvalidInputError, NotFoundError
from bot.domain.common.form_input import FormReader, FormValues
from bot.domain.common.outbox import MessageKind, OutboxMessage, subject_of
from bot.domain.common.permissions import Permission
from bot.domain.practices import Practice
from bot.domain.whitepaper.comments import (
    NOTE_LIMIT,
    REMINDER,
    Comment,
    CommentPeriod,
    CommentPeriodNotice,
    CommentReplyNotice,
    CommentState,
)
from bot.domain.whitepaper.sections import StoredSection
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    command,
    message_loader,
)
from bot.services.whitepaper.common import list_sections, outline_query
from storage import practices
from storage.common import outbox
from storage.group import members
from storage.whitepaper import comments as comment_rows
from storage.whitepaper import sections as section_rows

_NOTIFICATION_TTL = timedelta(days=14)


@outline_query(Permission.OUTLINE_WHITEPAPER)
def commentable_sections(work: UserUnitOfWork) -> tuple[StoredSection, ...]:
    """Return the sections that a comment period can cover."""
    return list_sections(work)


@command(Permission.OUTLINE_WHITEPAPER)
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
    until = form.day("until")
    if until is None:
        form.add_error("until", "Please select a closing date.")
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


@command(Permission.OUTLINE_WHITEPAPER)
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


def notify_reply(work: UserUnitOfWork, comment: Comment) -> None:
    """Notify a comment's author of the reply, outside their quiet hours."""
    if comment.person_id in {None, work.actor_id} or comment.state is CommentState.OPEN:
        return
    person = members.person(work.session, comment.person_id or 0)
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
    if members.membership(work.session, work.sig.id, comment.person_id) is None:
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
        practice = practices.get(work.session, work.sig.id, int(number))
        author = members.person(work.session, practice.author_id or 0)
        if members.membership(work.session, work.sig.id, author.id):
            key = f"practice:{practice.id}:proposal:{comment.id}"
            work.notify_user(author, MessageKind.PRACTICE_PROPOSAL, comment.id, key=key)


@message_loader
def load_proposal(
    work: UnitOfWork, message: OutboxMessage
) -> tuple[Practice, Comment] | None:
    """Load a practice and the change suggested for it."""
    subject = subject_of(message.key)
    comment = comment_rows.find(work.session, work.sig.id, message.object_id)
    return practices.by_id(work.session, subject.id if subject else 0), comment

"""Comment periods, and notifications about comments."""

from contextlib import suppress
from datetime import datetime, timedelta

from bot.domain.errors import InvalidInputError, NotFoundError
from bot.domain.outbox import Message, MessageKind, subject_of
from bot.domain.permissions import Permission
from bot.domain.practices import Practice
from bot.domain.registers.typed import Typed, Values
from bot.domain.whitepaper.comments import (
    NOTE_LIMIT,
    REMINDER,
    Answered,
    Comment,
    CommentState,
    Opened,
    Window,
)
from bot.domain.whitepaper.sections import Kept
from bot.services.whitepaper.common import listed, reads_outline
from bot.services.work import Asked, Work, saves, tells
from storage import members, outbox, practices
from storage.whitepaper import comments as rows
from storage.whitepaper import sections as section_rows

_USEFUL = timedelta(days=14)


@reads_outline(Permission.OUTLINE_WHITEPAPER)
def to_open(work: Asked) -> tuple[Kept, ...]:
    """Return the sections that a comment period can cover."""
    return listed(work)


@saves(Permission.OUTLINE_WHITEPAPER)
def open_window(work: Asked, *, nonce: str, typed: Values) -> Window:
    """Open a comment period until the end of a day, and announce it once.

    Unanswered late comments from the previous period are reopened.
    """
    sections = listed(work)
    keys = {each.section.key for each in sections}
    window = _read(work, Typed(typed), keys, nonce=nonce)
    covered = [each.id for each in sections if window.covers(each.section.key)]
    rows.take_up_late(work.session, work.sig.id, covered)
    added = rows.add_window(work.session, work.sig.id, window, by=work.actor_id)
    _tell(work, MessageKind.COMMENTS_OPENED, added, due=work.now)
    reminder = added.closes_at - REMINDER
    if reminder > work.now + REMINDER / 2:
        _tell(work, MessageKind.COMMENTS_REMINDER, added, due=reminder)
    work.log("opened", "comments", added.id)
    return added


def _read(work: Asked, form: Typed, keys: set[str], *, nonce: str) -> Window:
    until = form.day("until")
    if until is None:
        form.complain("until", "Please select a closing date.")
    sections = form.choices("sections", keys)
    note = form.text("note", NOTE_LIMIT) or ""
    form.require()
    closes_at = work.sig.end_of(until or work.now.date())
    if closes_at <= work.now:
        raise InvalidInputError(
            {"until": "That date has passed. Please select a later one."}
        )
    return Window(
        nonce=nonce,
        sections=sections,
        note=note,
        opened_at=work.now,
        closes_at=closes_at,
    )


def _key(kind: MessageKind, window: Window) -> str:
    return f"{kind.value}:{window.id}"


def _tell(work: Asked, kind: MessageKind, window: Window, *, due: datetime) -> None:
    key = _key(kind, window)
    work.announce(kind, window.id, key=key, due=due, until=window.closes_at)


@saves(Permission.OUTLINE_WHITEPAPER)
def end_window(work: Asked, *, window_id: int) -> Window:
    """End a comment period now; later comments are deferred to the next edition."""
    period = rows.window(work.session, work.sig.id, window_id)
    if period.is_open(work.now):
        rows.close_window(work.session, period, at=work.now)
        reminder = _key(MessageKind.COMMENTS_REMINDER, period)
        outbox.cancel(work.session, reminder, reason="ended early")
        work.log("ended", "comments", period.id)
    return rows.window(work.session, work.sig.id, window_id)


@tells
def opened_for_message(work: Work, message: Message) -> Opened | None:
    """Load the comment period that a message is about; None once it has ended."""
    period = rows.window(work.session, work.sig.id, message.object_id)
    if not period.is_open(work.now):
        return None
    about = (e.section for e in listed(work) if e.section.key in period.sections)
    titles = tuple(each.title for each in about)
    count = len(rows.listed(work.session, work.sig.id, window_id=period.id))
    return Opened(window=period, titles=titles, zone=work.sig.zone, comments=count)


def tell_answer(work: Asked, comment: Comment) -> None:
    """Notify a comment's author of the reply, outside their quiet hours."""
    if comment.person_id in {None, work.actor_id} or comment.state is CommentState.OPEN:
        return
    person = members.person(work.session, comment.person_id or 0)
    key = f"comment:{comment.id}:v{comment.version}:answered"
    work.tell(person, MessageKind.COMMENT_ANSWERED, comment.id, key=key, until=_USEFUL)


@tells
def answer_for_message(work: Work, message: Message) -> Answered | None:
    """Load the comment for a reply notification; None if it is open again."""
    comment = rows.find(work.session, work.sig.id, message.object_id)
    if comment.state is CommentState.OPEN or comment.person_id is None:
        return None
    if members.membership(work.session, work.sig.id, comment.person_id) is None:
        return None
    stored = section_rows.find(work.session, work.sig.id, comment.section_id)
    return Answered(comment=comment, section=stored.section.title, group=work.sig.name)


def pass_on(work: Work, comment: Comment, *, anchor: str) -> None:
    """Forward a comment made on a practice's box to the practice's author."""
    kind, _, number = anchor.partition("-")
    if kind != "p" or not number.isdecimal():
        return
    with suppress(NotFoundError):
        practice = practices.get(work.session, work.sig.id, int(number))
        author = members.person(work.session, practice.author_id or 0)
        if members.membership(work.session, work.sig.id, author.id):
            key = f"practice:{practice.id}:proposal:{comment.id}"
            work.tell(author, MessageKind.PRACTICE_PROPOSAL, comment.id, key=key)


@tells
def for_message(work: Work, message: Message) -> tuple[Practice, Comment] | None:
    """Load a practice and the change suggested for it."""
    about = subject_of(message.key)
    comment = rows.find(work.session, work.sig.id, message.object_id)
    return practices.by_id(work.session, about.id if about else 0), comment

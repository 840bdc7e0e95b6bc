"""Times for comments, and what the channel and authors are told about comments."""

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
    """Return the sections that a time for comments may be about."""
    return listed(work)


@saves(Permission.OUTLINE_WHITEPAPER)
def open_window(work: Asked, *, nonce: str, typed: Values) -> Window:
    """Ask for comments until the end of a day; the channel is told once.

    What came too late for the last edition, and has no answer yet, is open again.
    """
    here = listed(work)
    known = {each.section.key for each in here}
    window = _read(work, Typed(typed), known, nonce=nonce)
    covered = [each.id for each in here if window.covers(each.section.key)]
    rows.take_up_late(work.session, work.sig.id, covered)
    added = rows.add_window(work.session, work.sig.id, window, by=work.actor_id)
    _tell(work, MessageKind.COMMENTS_OPENED, added, due=work.now)
    reminder = added.closes_at - REMINDER
    if reminder > work.now + REMINDER / 2:
        _tell(work, MessageKind.COMMENTS_REMINDER, added, due=reminder)
    work.log("opened", "comments", added.id)
    return added


def _read(work: Asked, form: Typed, known: set[str], *, nonce: str) -> Window:
    until = form.day("until")
    if until is None:
        form.complain("until", "Please choose the last day for comments.")
    sections = form.choices("sections", known)
    note = form.text("note", NOTE_LIMIT) or ""
    form.require()
    closes_at = work.sig.end_of(until or work.now.date())
    if closes_at <= work.now:
        raise InvalidInputError({"until": "This day is over. Choose a later one."})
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
    """End a time for comments now; what is said later waits for the next edition."""
    found = rows.window(work.session, work.sig.id, window_id)
    if found.is_open(work.now):
        rows.close_window(work.session, found, at=work.now)
        reminder = _key(MessageKind.COMMENTS_REMINDER, found)
        outbox.cancel(work.session, reminder, reason="ended early")
        work.log("ended", "comments", found.id)
    return rows.window(work.session, work.sig.id, window_id)


@tells
def opened_for_message(work: Work, message: Message) -> Opened | None:
    """Return the time for comments that a message tells of; None once it is over."""
    found = rows.window(work.session, work.sig.id, message.object_id)
    if not found.is_open(work.now):
        return None
    about = (e.section for e in listed(work) if e.section.key in found.sections)
    titles = tuple(each.title for each in about)
    count = len(rows.listed(work.session, work.sig.id, window_id=found.id))
    return Opened(window=found, titles=titles, zone=work.sig.zone, comments=count)


def tell_answer(work: Asked, comment: Comment) -> None:
    """Tell whoever made a comment what became of it, when they are awake."""
    if comment.person_id in {None, work.actor_id} or comment.state is CommentState.OPEN:
        return
    person = members.person(work.session, comment.person_id or 0)
    key = f"comment:{comment.id}:v{comment.version}:answered"
    work.tell(person, MessageKind.COMMENT_ANSWERED, comment.id, key=key, until=_USEFUL)


@tells
def answer_for_message(work: Work, message: Message) -> Answered | None:
    """Return the comment that a message tells its author of; None if it is open."""
    found = rows.find(work.session, work.sig.id, message.object_id)
    if found.state is CommentState.OPEN or found.person_id is None:
        return None
    if members.membership(work.session, work.sig.id, found.person_id) is None:
        return None
    kept = section_rows.find(work.session, work.sig.id, found.section_id)
    return Answered(comment=found, section=kept.section.title, group=work.sig.name)


def pass_on(work: Work, comment: Comment, *, anchor: str) -> None:
    """Tell the author of a comment that stood below the heading of their practice."""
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
    """Return the practice, and what is proposed for it."""
    about = subject_of(message.key)
    comment = rows.find(work.session, work.sig.id, message.object_id)
    return practices.by_id(work.session, about.id if about else 0), comment

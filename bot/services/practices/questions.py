"""Follow-up questions about short practices, and requests to publish ideas."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial

from sqlmodel import Session

from bot.domain.clock import Clock
from bot.domain.errors import InvalidInputError, NotFoundError, StaleVersionError
from bot.domain.outbox import Message, MessageKind
from bot.domain.permissions import Permission, may
from bot.domain.practices import checks
from bot.domain.practices.follow_up import (
    EARLIEST,
    LATEST,
    MOST_UNANSWERED,
    Question,
    is_short,
    is_time,
    key_of,
    next_morning,
    open_questions,
)
from bot.domain.practices.practice import Practice, PracticeStatus
from bot.domain.practices.reviews import DEFAULT_REVIEWS
from bot.domain.practices.short_form import full_consent, needs_title
from bot.domain.practices.values import ASKED_LATER
from bot.services.practices import writing
from bot.services.practices.reading import editable, locked, require_own
from bot.services.practices.telling import save_version, spoken_of
from bot.services.practices.writing import Change
from bot.services.work import Asked, Work, reads, saves, tells
from storage import members as member_rows
from storage import outbox, sigs
from storage import practices as rows
from storage import themes as theme_rows
from storage.database import Database
from storage.planning import Plan, carry_out, compared
from storage.practices import follow_up

# A question that is still unsent by the end of the week is dropped.
_USEFUL = timedelta(days=3)
# The request for permission comes first, and no question is sent in the same week.
_AFTER_PERMISSION = timedelta(days=6)


def ask_all(db: Database, clock: Clock) -> None:
    """Schedule the next message to each author of a short practice or an idea."""
    now = clock()
    with db.read() as session:
        wanted = list(_wanted(session, now))
        plan = compared(session, wanted, (), change=lambda *_: {}, now=now)
    if not plan.is_empty:
        with db.begin() as session:
            carry_out(session, Plan(new=plan.new))


@tells
def question_of(work: Work, message: Message) -> Question | None:
    """Load this week's question for an author, or None if there is none."""
    actor = member_rows.actor(work.session, work.sig.id, message.object_id)
    if actor is None or not may(actor, Permission.SUBMIT_PRACTICE, today=work.today):
        return None
    ignored = follow_up.unanswered(work.session, work.sig.id, message.object_id)
    if ignored >= MOST_UNANSWERED:
        return None
    for practice in follow_up.of_author(work.session, work.sig.id, message.object_id):
        question = about(work, practice) if _is_due(work, practice) else None
        if question and question.name:
            return question
    return None


@tells
def permission_of(work: Work, message: Message) -> Question | None:
    """Load the request for permission, or None once it is no longer an idea."""
    practice = spoken_of(work, message)
    return Question(practice=practice, licence=work.sig.licence) if practice else None


@saves(Permission.ACCEPT_PRACTICE)
def remind_author(work: Asked, *, practice_id: int) -> Practice:
    """Ask the author of an idea for permission to publish, at most once a week."""
    practice = locked(work, practice_id)
    if practice.status is not PracticeStatus.IDEA:
        raise StaleVersionError(f"{practice.ref} is now {practice.status.word}.")
    if practice.author_id is None or practice.author_user_id is None:
        raise NotFoundError(f"The author of {practice.ref} can't be reached in Slack.")
    author = member_rows.person(work.session, practice.author_id)
    key = f"{_permission_key(practice.id)}:{work.now:%G-W%V}"
    work.tell(author, MessageKind.PRACTICE_PERMISSION, practice.id, key=key)
    return practice


@tells
def completed(work: Work, message: Message) -> Question | None:
    """Load the request for permission for an idea that an editor has completed."""
    practice = rows.by_id(work.session, message.object_id)
    is_idea = practice.status is PracticeStatus.IDEA
    return Question(practice=practice, licence=work.sig.licence) if is_idea else None


@reads(Permission.SUBMIT_PRACTICE)
def next_of(work: Asked, *, practice_id: int) -> Question | None:
    """Return the next question that the caller's idea needs for publication."""
    practice = rows.by_id(work.session, practice_id)
    require_own(work.caller, practice)
    return before_printing(work, practice)


@saves(Permission.SUBMIT_PRACTICE)
def answer(
    work: Asked, *, practice_id: int, change: Change, needed: int = DEFAULT_REVIEWS
) -> Question | None:
    """Save an answer in the caller's practice, and return the next question.

    The answer is also applied to their working copy, if they have one.
    """
    practice = _own(work, practice_id)
    content = checks.tidy(change(practice.content))
    checks.require_valid(checks.check_limits(content) | checks.check_details(content))
    if working_copy := rows.edit_of(work.session, practice.id, work.caller.person.id):
        text = checks.tidy(change(working_copy.content))
        revision = practice.revision + (content != practice.content)
        edit = replace(working_copy, content=text, revision=revision)
        rows.keep_edit(work.session, edit)
    practice = save_version(work, practice, content, needed=needed)
    return about(work, practice)


@saves(Permission.SUBMIT_PRACTICE)
def leave_open(work: Asked, *, practice_id: int, field: str) -> Question | None:
    """Stop asking the caller about a field; editors see it marked as unknown."""
    practice = _own(work, practice_id)
    if field not in ASKED_LATER:
        raise InvalidInputError({"field": "There is no such question."})
    if field not in practice.unknown:
        after = replace(practice, unknown=(*practice.unknown, field))
        practice = rows.change_status(work.session, practice, after)
        work.log("skipped", "practice", practice.id)
    return about(work, practice)


@saves(Permission.SUBMIT_PRACTICE)
def confirm(
    work: Asked, *, practice_id: int, revision: int, needed: int = DEFAULT_REVIEWS
) -> Practice:
    """Submit the revision of the caller's idea that they saw, with full consent.

    Idempotent.
    """
    practice = rows.lock(work.session, practice_id)
    require_own(work.caller, practice)
    if practice.status is not PracticeStatus.IDEA:
        return practice
    if practice.revision != revision:
        message = (
            f"{practice.ref} has changed since you opened it. Please read it again."
        )
        raise StaleVersionError(message)
    declaration = full_consent(work.caller.person.display_name)
    writing.require_entry(work, practice.content, declaration)
    return writing.hand_in(
        work, writing.record_consent(work, practice, declaration), needed=needed
    )


def _wanted(session: Session, now: datetime) -> Iterator[Message]:
    groups = {sig.id: sig for sig in sigs.all_sigs(session)}
    for each in follow_up.incomplete(session, since=now - LATEST):
        sig = groups[each.sig_id]
        zone = sig.clock_of(each.zone)
        moment = next_morning(now, zone)
        due = sig.when_awake(moment, each.zone)
        message = partial(Message, sig_id=sig.id, recipient=each.user_id, due_at=due)
        if each.status is PracticeStatus.IDEA and moment - each.shared_at >= EARLIEST:
            kind, key = MessageKind.PRACTICE_PERMISSION, _permission_key(each.id)
            yield message(key=key, kind=kind, object_id=each.id)
        if is_time(each.shared_at, moment):
            yield message(
                key=key_of(each.person_id, moment, zone),
                kind=MessageKind.PRACTICE_QUESTION,
                object_id=each.person_id,
                not_after=moment + _USEFUL,
            )


def _permission_key(practice_id: int) -> str:
    return f"practice:{practice_id}:permission"


def _is_due(work: Work, practice: Practice) -> bool:
    """Return whether a question about this practice may be sent now."""
    shared_at = practice.submitted_at
    if not (shared_at and is_time(shared_at, work.now) and is_short(practice.content)):
        return False
    if practice.status is not PracticeStatus.IDEA:
        return True
    asked = outbox.by_key(work.session, _permission_key(practice.id))
    return asked is not None and work.now - asked.due_at >= _AFTER_PERMISSION


def _own(work: Asked, practice_id: int) -> Practice:
    practice = editable(work, practice_id)
    require_own(work.caller, practice)
    if practice.number is None:
        raise NotFoundError("This practice hasn't been shared yet.")
    return practice


def before_printing(work: Work, practice: Practice) -> Question | None:
    """Return the next question needed to publish an idea; permission comes last."""
    missing = checks.missing_fields(practice.content)
    if practice.status is not PracticeStatus.IDEA or {*missing} & {*practice.unknown}:
        return None
    if needs_title(practice.content) and "title" not in practice.unknown:
        missing = ("title", *missing)
    name = next(iter(missing), None)
    return Question(practice=practice, licence=work.sig.licence, name=name)


def about(work: Work, practice: Practice) -> Question | None:
    """Return the next question; for an idea, the last is whether to publish it."""
    has_themes = bool(theme_rows.themes(work.session, work.sig.id))
    name = next(iter(open_questions(practice, has_themes=has_themes)), None)
    if name is None and practice.status is not PracticeStatus.IDEA:
        return None
    return Question(practice=practice, licence=work.sig.licence, name=name)

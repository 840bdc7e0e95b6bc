"""What ideas lack: asked of their authors once a week, answered, and then sent."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime, timedelta

from sqlmodel import Session

from bot.domain.clock import Clock
from bot.domain.errors import InvalidInputError, StaleVersionError
from bot.domain.outbox import Message, MessageKind
from bot.domain.permissions import Permission, may
from bot.domain.practices import checks
from bot.domain.practices.beginning import (
    Question,
    is_time,
    key_of,
    next_morning,
    open_questions,
)
from bot.domain.practices.checks import Declaration
from bot.domain.practices.practice import Practice, PracticeStatus
from bot.domain.practices.reviews import DEFAULT_REVIEWS
from bot.domain.practices.values import ASKED_LATER
from bot.services.practices import writing
from bot.services.practices.reading import editable, require_own
from bot.services.practices.telling import save_version
from bot.services.practices.writing import Change
from bot.services.work import Asked, Work, reads, saves, tells
from storage import members as member_rows
from storage import practices as rows
from storage import sigs
from storage.database import Database
from storage.planning import Plan, carry_out, compared
from storage.practices import outlines

# By the end of the week the question is not worth a message any more.
_USEFUL = timedelta(days=3)


def ask_all(db: Database, clock: Clock) -> None:
    """Plan the next question to everybody who has an idea; write only for new ones."""
    now = clock()
    with db.read() as session:
        wanted = list(_wanted(session, now))
        found = compared(session, wanted, (), change=lambda *_: {}, now=now)
    if not found.is_empty:
        with db.begin() as session:
            carry_out(session, Plan(new=found.new))


@tells
def question_of(work: Work, message: Message) -> Question | None:
    """Return what somebody is asked this week; None where nothing is open."""
    actor = member_rows.actor(work.session, work.sig.id, message.object_id)
    if actor is None or not may(actor, Permission.SUBMIT_PRACTICE, today=work.today):
        return None
    ideas = rows.ideas_of(work.session, work.sig.id, message.object_id)
    due = (e for e in ideas if e.submitted_at and is_time(e.submitted_at, work.now))
    return next(filter(None, (about(work, each) for each in due)), None)


@tells
def completed(work: Work, message: Message) -> Question | None:
    """Return the question whether an idea is right that an editor has completed."""
    practice = rows.by_id(work.session, message.object_id)
    return about(work, practice) if practice.status is PracticeStatus.IDEA else None


@reads(Permission.SUBMIT_PRACTICE)
def next_of(work: Asked, *, practice_id: int) -> Question | None:
    """Return what the caller is asked next about their idea, while it is one."""
    practice = rows.by_id(work.session, practice_id)
    require_own(work.caller, practice)
    return about(work, practice) if practice.status is PracticeStatus.IDEA else None


@saves(Permission.SUBMIT_PRACTICE)
def answer(work: Asked, *, practice_id: int, change: Change) -> Question | None:
    """Put an answer into the text of the caller's idea; return what is next, if any.

    What they have begun to write in the whole form has it too.
    """
    practice = _own(work, practice_id)
    content = checks.tidy(change(practice.content))
    checks.require_valid(checks.check_limits(content) | checks.check_details(content))
    if kept := rows.edit_of(work.session, practice.id, work.caller.person.id):
        text = checks.tidy(change(kept.content))
        revision = practice.revision + (content != practice.content)
        edit = replace(kept, content=text, revision=revision)
        rows.keep_edit(work.session, edit)
    practice = save_version(work, practice, content, needed=0)
    return about(work, practice)


@saves(Permission.SUBMIT_PRACTICE)
def leave_open(work: Asked, *, practice_id: int, field: str) -> Question | None:
    """Never ask the caller again for a field; editors see that it is open."""
    practice = _own(work, practice_id)
    if field not in ASKED_LATER:
        raise InvalidInputError({"field": "There is no such question."})
    if field not in practice.unknown:
        after = replace(practice, unknown=(*practice.unknown, field))
        practice = rows.change_status(work.session, practice, after)
    return about(work, practice)


@saves(Permission.SUBMIT_PRACTICE)
def confirm(
    work: Asked, *, practice_id: int, revision: int, needed: int = DEFAULT_REVIEWS
) -> Practice:
    """Submit the caller's idea as they read it, declaring all that has to be declared.

    Pressing twice is pressing once.
    """
    practice = rows.lock(work.session, practice_id)
    require_own(work.caller, practice)
    if practice.status is not PracticeStatus.IDEA:
        return practice
    if practice.revision != revision:
        said = f"{practice.ref} was changed in the meantime. Please read it again."
        raise StaleVersionError(said)
    declaration = Declaration(
        has_rights=True,
        may_publish=True,
        names_no_patient=True,
        printed_name=work.caller.person.display_name,
    )
    writing.require_entry(work, practice.content, declaration)
    return writing.hand_in(
        work, writing.record_consent(work, practice, declaration), needed=needed
    )


def _wanted(session: Session, now: datetime) -> Iterator[Message]:
    known = {sig.id: sig for sig in sigs.all_sigs(session)}
    for author in outlines.of_ideas(session):
        sig = known[author.sig_id]
        zone = sig.clock_of(author.zone)
        moment = next_morning(now, zone)
        if is_time(author.shared_at, moment):
            yield Message(
                key=key_of(author.person_id, moment, zone),
                kind=MessageKind.PRACTICE_QUESTION,
                sig_id=sig.id,
                object_id=author.person_id,
                recipient=author.user_id,
                due_at=sig.when_awake(moment, author.zone),
                not_after=moment + _USEFUL,
            )


def _own(work: Asked, practice_id: int) -> Practice:
    practice = editable(work, practice_id)
    require_own(work.caller, practice)
    if practice.status is not PracticeStatus.IDEA:
        said = f"{practice.ref} is no idea any more: change it with `/practice edit`."
        raise StaleVersionError(said)
    return practice


def about(work: Work, practice: Practice) -> Question | None:
    """Return what is asked next about an idea."""
    missing = writing.check_entry(work, practice.content)
    question = Question(practice=practice, licence=work.sig.licence)
    if not missing:
        return question
    found = open_questions(practice, missing)
    return replace(question, name=found[0]) if found else None

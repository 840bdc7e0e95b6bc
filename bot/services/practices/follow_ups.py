"""Follow-up questions about short practices, and requests to publish ideas."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial

from sqlmodel import Session

from bot.domain.common.clock import Clock
from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotFoundError,
    StaleVersionError,
)
from bot.domain.common.outbox import (
    MessageKind,
    MessageState,
    OutboxMessage,
    SkipReason,
)
from bot.domain.common.permissions import Permission, may
from bot.domain.practices import validation
from bot.domain.practices.content import (
    FOLLOW_UP_FIELDS,
    LESSON_FIELDS,
    PracticeContent,
    Visibility,
)
from bot.domain.practices.follow_ups import (
    EARLIEST,
    LATEST,
    FollowUpQuestion,
    is_question_age,
    is_short,
    next_question_time,
    only_fills_gaps,
    open_lessons,
    open_questions,
    question_key,
)
from bot.domain.practices.models import DECIDED, IN_REVIEW, Practice, PracticeStatus
from bot.domain.practices.reviews import DEFAULT_REVIEWS
from bot.domain.practices.short_form import full_consent, needs_title
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    command,
    message_loader,
    query,
)
from bot.services.practices import drafts
from bot.services.practices.decisions import require_revision
from bot.services.practices.drafts import ContentChange
from bot.services.practices.notifications import (
    load_practice,
    reachable_author,
    save_version,
    store_version,
)
from bot.services.practices.queries import lock_editable, lock_practice, require_own
from storage.common import outbox
from storage.common.database import Database
from storage.common.outbox_plans import OutboxPlan, apply_plan, diff
from storage.group import members as member_rows
from storage.group import sigs as sig_rows
from storage.group import themes as theme_rows
from storage.practices import follow_ups
from storage.practices import records as practice_rows

# A question that is still unsent by the end of the week is dropped.
_QUESTION_TTL = timedelta(days=3)
# The request for permission comes first, and no question is sent in the same week.
_AFTER_PERMISSION = timedelta(days=6)


def schedule_follow_ups(db: Database, clock: Clock) -> None:
    """Schedule the next message to each author of a short practice or an idea."""
    now = clock()
    with db.read() as session:
        messages = list(_due_messages(session, now))
        plan = diff(session, messages, (), change=lambda *_: {}, now=now)
    if not plan.is_empty:
        with db.begin() as session:
            apply_plan(session, OutboxPlan(new=plan.new))


@message_loader
def load_question(work: UnitOfWork, message: OutboxMessage) -> FollowUpQuestion | None:
    """Load an author's question, unless they've had one since they last shared."""
    actor = member_rows.actor(work.session, work.sig.id, message.object_id)
    if actor is None or not may(actor, Permission.SUBMIT_PRACTICE, today=work.today):
        return None
    asked_at = _last_asked(work, message)
    # A posted question doesn't move on to practices that were shared after it.
    moment = (message.is_posted and message.first_tried_at) or work.now
    for practice in follow_ups.of_author(work.session, work.sig.id, message.object_id):
        if not _is_due(work, practice, asked_at=asked_at, moment=moment):
            continue
        question = next_question(work, practice)
        if question and question.name:
            return question
    return None


def _last_asked(work: UnitOfWork, message: OutboxMessage) -> datetime | None:
    """Return when the author's previous question went out, alone or in a digest."""
    same = {"kind": message.kind, "object_id": message.object_id}
    sent = work.find_messages(state=MessageState.SENT, **same)
    in_digests = work.find_messages(reason=SkipReason.HELD_BACK, **same)
    asked = [each for each in (*sent, *in_digests) if each.id != message.id]
    if message.is_posted or message in in_digests:
        asked = [each for each in asked if each.id < message.id]
    return max((each.due_at for each in asked), default=None)


@message_loader
def load_permission_request(
    work: UnitOfWork, message: OutboxMessage
) -> FollowUpQuestion | None:
    """Load the request for permission, or None once it is no longer an idea."""
    if _is_replaced_by_reminder(work, message):
        return None
    practice = load_practice(work, message)
    return (
        FollowUpQuestion(practice=practice, licence=work.sig.licence)
        if practice
        else None
    )


@command(Permission.ACCEPT_PRACTICE)
def remind_author(work: UserUnitOfWork, *, practice_id: int) -> Practice:
    """Ask the author of an idea for permission to publish, at most once a week."""
    practice = lock_practice(work, practice_id)
    if practice.status is not PracticeStatus.IDEA:
        raise StaleVersionError(f"{practice.ref} is now {practice.status.word}.")
    author = reachable_author(work, practice)
    if author is None:
        raise NotFoundError(f"The author of {practice.ref} can't be reached.")
    key = _reminder_key(practice.id, work.now)
    if outbox.by_key(work.session, key):
        raise InvalidTransitionError(
            f"Permission for {practice.ref} has already been requested. "
            "I only ask an author once a week."
        )
    work.notify_user(author, MessageKind.PRACTICE_PERMISSION, practice.id, key=key)
    work.redraw("practice", practice.id)  # this replaces the automatic request
    return practice


@message_loader
def load_completed_idea(
    work: UnitOfWork, message: OutboxMessage
) -> FollowUpQuestion | None:
    """Load the request for permission for an idea that an editor has completed."""
    practice = practice_rows.by_id(work.session, message.object_id)
    is_idea = practice.status is PracticeStatus.IDEA
    return (
        FollowUpQuestion(practice=practice, licence=work.sig.licence)
        if is_idea
        else None
    )


@query(Permission.SUBMIT_PRACTICE)
def get_next_question(
    work: UserUnitOfWork, *, practice_id: int
) -> FollowUpQuestion | None:
    """Return what the caller's idea needs for publication, and then the lessons."""
    practice = practice_rows.by_id(work.session, practice_id)
    require_own(work.caller, practice)
    if practice.status in IN_REVIEW | DECIDED and (names := open_lessons(practice)):
        licence = work.sig.licence
        return FollowUpQuestion(practice=practice, licence=licence, name=names[0])
    return next_required_question(work, practice)


@command(Permission.SUBMIT_PRACTICE)
def answer(
    work: UserUnitOfWork,
    *,
    practice_id: int,
    change: ContentChange,
    needed: int = DEFAULT_REVIEWS,
    is_about_lessons: bool = False,
) -> FollowUpQuestion | None:
    """Save an answer in the caller's practice, and return the next question.

    The answer is also applied to their working copy, if they have one. The lessons that
    they leave empty are not asked for again.
    """
    practice = _own_practice(work, practice_id)
    content = validation.tidy(change(practice.content))
    problems = validation.check_limits(content) | validation.check_details(content)
    if practice.content.evidence and not content.evidence:
        problems["evidence"] = validation.check_submission(content)["evidence"]
    validation.require_valid(problems)
    if working_copy := practice_rows.working_copy(
        work.session, practice.id, work.caller.person.id
    ):
        text = validation.tidy(change(working_copy.content))
        revision = practice.revision
        if content != practice.content:
            revision += 1  # the one that is saved below
        edit = replace(working_copy, content=text, revision=revision)
        practice_rows.save_working_copy(work.session, edit)
    practice = _save_answer(work, practice, content, needed=needed)
    if is_about_lessons:
        practice = _skip(work, practice, open_lessons(practice))
    return next_question(work, practice)


def _save_answer(
    work: UserUnitOfWork, practice: Practice, content: PracticeContent, *, needed: int
) -> Practice:
    if practice.status in DECIDED and only_fills_gaps(practice.content, content):
        return store_version(work, practice, content, needed=needed, is_accepted=True)
    return save_version(work, practice, content, needed=needed)


@command(Permission.SUBMIT_PRACTICE)
def skip_question(
    work: UserUnitOfWork, *, practice_id: int, field: str
) -> FollowUpQuestion | None:
    """Stop asking the caller about a field; editors see it marked as unknown."""
    practice = _own_practice(work, practice_id)
    if field not in FOLLOW_UP_FIELDS:
        raise InvalidInputError({"field": "There is no such question."})
    names = open_lessons(practice) if field in LESSON_FIELDS else [field]
    return next_question(work, _skip(work, practice, names))


def _skip(work: UserUnitOfWork, practice: Practice, names: Iterable[str]) -> Practice:
    new = [name for name in names if name not in practice.unknown]
    if not new:
        return practice
    work.audit("skipped", "practice", practice.id)
    after = replace(practice, unknown=(*practice.unknown, *new))
    return practice_rows.change_status(work.session, practice, after)


@command(Permission.SUBMIT_PRACTICE)
def confirm(
    work: UserUnitOfWork,
    *,
    practice_id: int,
    revision: int,
    needed: int = DEFAULT_REVIEWS,
    accepts_own: bool = False,
) -> Practice:
    """Submit the revision of the caller's idea that they saw, with full consent.

    Idempotent.
    """
    practice = practice_rows.lock(work.session, practice_id)
    require_own(work.caller, practice)
    if practice.status is not PracticeStatus.IDEA:
        return practice
    require_revision(practice, revision)
    declaration = full_consent(work.caller.person.display_name)
    drafts.require_submittable(work, practice.content, declaration)
    practice = drafts.record_consent(work, practice, declaration)
    return drafts.submit_idea(work, practice, needed=needed, accepts_own=accepts_own)


def _due_messages(session: Session, now: datetime) -> Iterator[OutboxMessage]:
    groups = {sig.id: sig for sig in sig_rows.all_sigs(session)}
    for candidate in follow_ups.list_incomplete(session, since=now - LATEST):
        sig = groups[candidate.sig_id]
        zone = sig.zone_for(candidate.zone)
        moment = next_question_time(now, zone)
        due = sig.after_quiet_hours(moment, candidate.zone)
        message = partial(
            OutboxMessage, sig_id=sig.id, recipient=candidate.user_id, due_at=due
        )
        if (
            candidate.status is PracticeStatus.IDEA
            and moment - candidate.shared_at >= EARLIEST
        ):
            kind = MessageKind.PRACTICE_PERMISSION
            key = _permission_key(candidate.id)
            yield message(key=key, kind=kind, object_id=candidate.id)
        if is_question_age(candidate.shared_at, moment):
            yield message(
                key=question_key(candidate.person_id, moment, zone),
                kind=MessageKind.PRACTICE_QUESTION,
                object_id=candidate.person_id,
                not_after=moment + _QUESTION_TTL,
            )


def _permission_key(practice_id: int) -> str:
    return f"practice:{practice_id}:permission"


def _reminder_key(practice_id: int, moment: datetime) -> str:
    return f"{_permission_key(practice_id)}:{moment:%G-W%V}"


def _is_replaced_by_reminder(work: UnitOfWork, message: OutboxMessage) -> bool:
    """Whether this is the automatic request, and the chair has recently asked."""
    moments = (message.due_at - _AFTER_PERMISSION, message.due_at)
    keys = {_reminder_key(message.object_id, moment) for moment in moments}
    is_automatic = message.key == _permission_key(message.object_id)
    return is_automatic and any(outbox.by_key(work.session, key) for key in keys)


def _is_due(
    work: UnitOfWork, practice: Practice, *, asked_at: datetime | None, moment: datetime
) -> bool:
    """Return whether a question about this practice may be sent at that moment."""
    shared_at = practice.submitted_at
    if not (
        shared_at
        and is_question_age(shared_at, moment)
        and is_short(practice.content)
        and practice.audience is Visibility.PUBLIC
    ):
        return False
    if asked_at and asked_at >= shared_at:
        return False
    if practice.status is not PracticeStatus.IDEA:
        return True
    request = outbox.by_key(work.session, _permission_key(practice.id))
    return request is not None and moment - request.due_at >= _AFTER_PERMISSION


def _own_practice(work: UserUnitOfWork, practice_id: int) -> Practice:
    practice = lock_editable(work, practice_id)
    require_own(work.caller, practice)
    if practice.number is None:
        raise NotFoundError("This practice hasn't been shared yet.")
    return practice


def next_required_question(
    work: UnitOfWork, practice: Practice
) -> FollowUpQuestion | None:
    """Return the next question needed to publish an idea; permission comes last."""
    missing = validation.missing_fields(practice.content)
    if practice.status is not PracticeStatus.IDEA or {*missing} & {*practice.unknown}:
        return None
    if needs_title(practice.content) and "title" not in practice.unknown:
        missing = ("title", *missing)
    name = next(iter(missing), None)
    return FollowUpQuestion(practice=practice, licence=work.sig.licence, name=name)


def next_question(work: UnitOfWork, practice: Practice) -> FollowUpQuestion | None:
    """Return the next question; for an idea, the last is whether to publish it."""
    has_themes = bool(theme_rows.themes(work.session, work.sig.id))
    name = next(iter(open_questions(practice, has_themes=has_themes)), None)
    if name is None and practice.status is not PracticeStatus.IDEA:
        return None
    return FollowUpQuestion(practice=practice, licence=work.sig.licence, name=name)

"""Use cases for minutes: edit, circulate, correct and approve.

Every edit creates a version. Members confirm or correct circulated minutes. Approved
minutes are immutable.
"""

from dataclasses import replace
from datetime import timedelta

from bot.domain import minutes
from bot.domain.common import form_input
from bot.domain.common.errors import (
    ErrorMessage,
    InvalidTransitionError,
    StaleVersionError,
)
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import Permission
from bot.domain.common.text import digest, normalise_line
from bot.domain.group.registers import EditResult
from bot.domain.meetings import Meeting, MeetingStatus, MinutesStatus
from bot.domain.minutes import (
    MinutesApproval,
    MinutesCoverage,
    MinutesFeedback,
    MinutesSource,
    MinutesVersion,
    SavedFeedback,
    lists,
)
from bot.domain.minutes import rules as minutes_rules
from bot.domain.minutes import text as minutes_text
from bot.domain.minutes.edits import AFTER_EDIT, last_applied
from bot.domain.minutes.imports import NotesImport
from bot.domain.minutes.keys import CirculatedKey
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    command,
    earlier_message_loader,
    message_loader,
    query,
)
from bot.services.meetings import reminders as meeting_reminders
from bot.services.meetings.lookup import get_by_number, meeting_loader
from bot.services.minutes import circulation, statements
from bot.services.minutes.live import get_meeting, load_record
from storage.common import outbox
from storage.meetings import records as meeting_rows
from storage.minutes import records as minutes_rows

_APPROVED = "approved"
_UNAPPROVED = "withdrew approval"
_CORRECTION_LIFETIME = timedelta(days=14)
_EDITED = ErrorMessage(
    "The minutes of {ref} have been edited since. Check them with "
    "/meeting minutes {ref} before {step} them.",
    next_step="/meeting minutes {ref}",
)


@query(Permission.WRITE_MINUTES)
def get_for_edit(work: UserUnitOfWork, *, number: int) -> MinutesSource:
    """Return the record of a meeting whose minutes can be edited."""
    meeting = get_meeting(work, number)
    minutes_rules.require_open(meeting)
    has_statements = any(s.is_in_force for s in statements.of_meeting(work, meeting))
    return replace(load_record(work, meeting), has_statements=has_statements)


@command(Permission.WRITE_MINUTES)
def edit(
    work: UserUnitOfWork,
    *,
    number: int,
    revision: int,
    body: str,
    takes_in: MinutesCoverage,
    reason: str = "",
) -> EditResult[MinutesVersion]:
    """Save a new version, unless someone else has saved one meanwhile.

    ``revision`` is the one that the modal was opened with, or 0 for none, and
    ``takes_in`` the records that it covers. On a conflict, both texts are returned.
    """
    tidied = minutes_text.tidy_body(body)
    meeting = lock_meeting(work, number)
    minutes_rules.require_open(meeting)
    latest = _latest_version(work, meeting)
    if latest is not None and latest.body == tidied:
        return EditResult(stored=latest)  # unchanged, or a repeated submission
    if latest is not None and latest.revision != revision:
        submitted = MinutesVersion(
            revision=revision, body=tidied, sha256=digest(tidied)
        )
        return EditResult(stored=latest, unsaved=submitted)
    reason = normalise_line(reason)[: minutes.MAX_REASON]
    stored = add_version(work, meeting, tidied, takes_in=takes_in, reason=reason)
    after_change(work, meeting, "wrote minutes")
    return EditResult(stored=stored)


@command(Permission.WRITE_MINUTES)
def circulate(
    work: UserUnitOfWork,
    *,
    number: int,
    revision: int,
    body: str,
    takes_in: MinutesCoverage,
) -> MinutesSource:
    """Post the minutes in the channel. Idempotent for the same text.

    ``body`` is the text as shown, based on version ``revision``.
    """
    tidied = minutes_text.tidy_body(body)
    meeting = lock_meeting(work, number)
    status = minutes_rules.status_after_circulation(meeting)
    latest = _latest_version(work, meeting)
    if latest is not None:
        is_same = latest.body == tidied
        key = circulated_key(meeting.id, latest.revision)
        if is_same and outbox.by_key(work.session, key):
            return replace(load_record(work, meeting), was_posted=True)
        is_own_edit = is_same and latest.author_id == work.actor_id
        if latest.revision != revision and not is_own_edit:
            raise StaleVersionError(_EDITED.format(ref=meeting.ref, step="circulating"))
    if latest is None or latest.body != tidied:
        reason = "As circulated"
        latest = add_version(work, meeting, tidied, takes_in=takes_in, reason=reason)
    minutes_rows.set_status(work.session, meeting.id, status)
    circulation.post(work, meeting, latest.revision)
    after_change(work, meeting, "circulated")
    return _after_status_change(work, number)


def publish(
    work: UserUnitOfWork,
    record: MinutesSource,
    body: str,
    *,
    reason: str,
    is_posted: bool,
    notes_import: NotesImport | None = None,
) -> bool:
    """Save a text as the latest version and return whether it is being posted."""
    meeting = record.meeting
    latest = record.newest
    tidied = minutes_text.tidy_body(body)
    has_changes = notes_import is not None and notes_import.has_changes
    # An edit that has been answered is not offered again, even if nothing was ticked.
    if notes_import and notes_import.is_edit:
        has_changes |= last_applied(record.versions) != [tidied]
    if latest is None or latest.body != tidied or has_changes or reason == AFTER_EDIT:
        reason = normalise_line(reason)[: minutes.MAX_REASON]
        latest = add_version(
            work, meeting, tidied, takes_in=record.takes_in, reason=reason
        )
        latest = replace(latest, notes_import=notes_import)
        minutes_rows.update_version(work.session, meeting.id, latest)
    key = circulated_key(meeting.id, latest.revision)
    is_new = is_posted and outbox.by_key(work.session, key) is None
    if is_new:
        minutes_rows.set_status(
            work.session,
            meeting.id,
            minutes_rules.status_after_circulation(meeting),
        )
        circulation.post(work, meeting, latest.revision)
        meeting_reminders.replan(work, {meeting.number})
    after_change(work, meeting, "circulated" if is_new else "wrote minutes")
    return is_new


@command(Permission.WRITE_MINUTES)
def waive(work: UserUnitOfWork, *, number: int) -> Meeting:
    """Stop asking for the minutes of a meeting; notes can still be added."""
    minutes_rules.require_started(lock_meeting(work, number))
    meeting = get_by_number(work, number)
    if not meeting.minutes_waived:
        waived = replace(meeting, minutes_waived=True)
        meeting = meeting_rows.change(work.session, work.sig.id, waived)
        work.audit("waived minutes", "meeting", meeting.id)
        meeting_reminders.replan(work, {number})
    return meeting


@command(Permission.APPROVE_MINUTES)
def approve(work: UserUnitOfWork, *, number: int, revision: int) -> MinutesSource:
    """Approve the version that the caller saw. Idempotent.

    If another meeting is in progress, the approval is attributed to it.
    """
    running = (
        other
        for other in meeting_rows.all_meetings(work.session, work.sig.id)
        if other.at(work.now).status is MeetingStatus.IN_PROGRESS
        and other.number != number
    )
    return record_approval(work, number, revision, at=next(running, None))


def record_approval(
    work: UserUnitOfWork, number: int, revision: int, *, at: Meeting | None
) -> MinutesSource:
    """Approve a version of a meeting's minutes, at a later meeting or else today."""
    meeting = lock_meeting(work, number)
    status = minutes_rules.status_after_approval(meeting)
    record = load_record(work, meeting)
    if meeting.minutes_status is MinutesStatus.APPROVED:
        return record
    require_approvable(record, revision)
    # A post that is old enough has left the outbox, and needs no second one.
    if 0 < circulation.as_posted(work, record).revision < revision:
        circulation.post(work, meeting, revision)
    day = min(at.starts_local.date(), work.today) if at else work.today
    minutes_rows.set_status(work.session, meeting.id, status)
    minutes_rows.approve(
        work.session,
        meeting.id,
        MinutesApproval(revision=revision, approved_on=day),
        in_meeting_id=at.id if at else None,
        person_id=work.caller.person.id,
    )
    circulation.update_pdf(work, meeting.id)
    after_change(work, meeting, _APPROVED)
    return _after_status_change(work, number)


def remove_approval(work: UserUnitOfWork, number: int) -> None:
    """Make approved minutes await approval again."""
    meeting = lock_meeting(work, number)
    circulation.update_pdf(work, meeting.id)
    minutes_rows.delete_approval(work.session, meeting.id)
    minutes_rows.set_status(work.session, meeting.id, MinutesStatus.CIRCULATED)
    after_change(work, meeting, _UNAPPROVED)


@command(Permission.READ_MINUTES)
def confirm(work: UserUnitOfWork, *, number: int) -> SavedFeedback:
    """Record that the minutes look right to the caller. Idempotent."""
    return _save_feedback(work, number)


@query(Permission.READ_MINUTES)
def get_for_correction(work: UserUnitOfWork, *, number: int) -> Meeting:
    """Return a meeting whose minutes are open to corrections."""
    return _require_circulated(work, number)[0]


@command(Permission.READ_MINUTES)
def suggest_correction(
    work: UserUnitOfWork, *, number: int, nonce: str, text: str
) -> SavedFeedback:
    """Save a suggested correction. Idempotent on ``nonce``."""
    empty = "Please describe the correction."
    tidied = form_input.clean_field("text", text, minutes.MAX_CORRECTION, empty=empty)
    return _save_feedback(work, number, text=tidied, nonce=nonce)


@command(Permission.WRITE_MINUTES)
def resolve_correction(work: UserUnitOfWork, *, answer_id: int) -> SavedFeedback:
    """Mark a correction as resolved. Idempotent."""
    feedback = minutes_rows.get_feedback(work.session, work.sig.id, answer_id)
    meeting = get_meeting(work, feedback.meeting)
    is_new = minutes_rows.resolve_correction(work.session, answer_id)
    if is_new:
        after_change(work, meeting, "settled")
    return SavedFeedback(feedback=feedback, is_new=is_new)


def answer_suggestion(work: UserUnitOfWork, answer_id: int) -> None:
    """Resolve a suggestion that a correction answers, and tell its author once."""
    feedback = minutes_rows.get_feedback(work.session, work.sig.id, answer_id)
    minutes_rows.resolve_correction(work.session, answer_id)
    for member in work.roster():
        if member.is_active and member.person.id == feedback.person_id != work.actor_id:
            work.notify_user(
                member.person,
                MessageKind.MINUTES_CORRECTED,
                answer_id,
                key=f"minutes:corrected:{answer_id}",
                until=_CORRECTION_LIFETIME,
            )


@message_loader
def load_answered(work: UnitOfWork, message: OutboxMessage) -> MinutesFeedback | None:
    """Load a suggestion for its author, unless the correction has been undone."""
    feedback = minutes_rows.get_feedback(work.session, work.sig.id, message.object_id)
    return feedback if feedback.is_settled else None


@meeting_loader
def load_message(
    work: UnitOfWork, meeting: Meeting, message: OutboxMessage
) -> tuple[MinutesSource, int] | None:
    """Load circulated minutes and the revision that the message refers to."""
    key = CirculatedKey.match(message.key)
    if key is None:
        return None
    return circulation.with_corrected(work, load_record(work, meeting)), key.revision


# Finds the post of circulated minutes that a refresh message updates.
circulated_message = earlier_message_loader(
    lambda message: str(CirculatedKey.parse(message.key).post)
)


@message_loader
def load_correction(work: UnitOfWork, message: OutboxMessage) -> MinutesFeedback | None:
    """Load a correction for its notification, unless it has been resolved."""
    feedback = minutes_rows.get_feedback(work.session, work.sig.id, message.object_id)
    return None if feedback.is_settled else feedback


def lock_meeting(work: UserUnitOfWork, number: int) -> Meeting:
    """Return a meeting, locking its minutes until the commit."""
    minutes_rows.lock(work.session, work.sig.id, number)
    return get_meeting(work, number)


def _latest_version(work: UnitOfWork, meeting: Meeting) -> MinutesVersion | None:
    return minutes.latest_version(minutes_rows.versions(work.session, meeting.id))


def add_version(
    work: UnitOfWork,
    meeting: Meeting,
    body: str,
    *,
    takes_in: MinutesCoverage,
    reason: str,
) -> MinutesVersion:
    """Store a version; the first one makes the minutes a draft."""
    status = minutes_rules.status_after_edit(meeting)
    if status is not meeting.minutes_status:
        minutes_rows.set_status(work.session, meeting.id, status)
    new = MinutesVersion(
        revision=0,
        body=body,
        sha256=digest(body),
        takes_in=takes_in,
        author_id=work.actor_id,
        reason=reason,
        made_at=work.now,
    )
    return minutes_rows.add_version(work.session, meeting.id, new)


def _after_status_change(work: UserUnitOfWork, number: int) -> MinutesSource:
    """Replan the reminders after a change of status and return the new record."""
    meeting_reminders.replan(work, {number})
    return load_record(work, get_meeting(work, number))


def _require_circulated(work: UserUnitOfWork, number: int) -> tuple[Meeting, int]:
    """Return a meeting with circulated minutes, and their latest revision."""
    meeting = get_meeting(work, number)
    minutes_rules.require_open(meeting)
    latest = _latest_version(work, meeting)
    if latest is None or meeting.minutes_status is not MinutesStatus.CIRCULATED:
        raise InvalidTransitionError(
            f"The minutes of {meeting.ref} are still being written. They'll be posted "
            "in the channel when they're ready."
        )
    return meeting, latest.revision


def _save_feedback(
    work: UserUnitOfWork, number: int, *, text: str = "", nonce: str = ""
) -> SavedFeedback:
    """Save the caller's confirmation or correction of the latest version."""
    meeting, revision = _require_circulated(work, number)
    person_id = work.caller.person.id
    feedback = MinutesFeedback(
        meeting_id=meeting.id, revision=revision, person_id=person_id, text=text
    )
    suffix = f"{person_id}:{nonce}" if text else f"r{revision}:right:{person_id}"
    source = f"minutes:{meeting.id}:{suffix}"
    new_id = minutes_rows.add_feedback(work.session, feedback, source=source)
    if new_id:
        after_change(work, meeting, "proposed a correction" if text else "agreed")
    if new_id and text:  # notify the chair and secretariat individually
        for person in work.people_with(Permission.APPROVE_MINUTES.roles):
            kind = MessageKind.MINUTES_CORRECTION
            key = f"minutes:correction:{new_id}:{person.id}"
            work.notify_user(
                person, kind, new_id, key=key, until=_CORRECTION_LIFETIME, at_once=True
            )
    return SavedFeedback(
        feedback=replace(feedback, id=new_id or 0), is_new=bool(new_id)
    )


def require_approvable(record: MinutesSource, revision: int) -> None:
    """Refuse a version that is outdated or has open corrections."""
    ref = record.meeting.ref
    if record.revision != revision:
        raise StaleVersionError(_EDITED.format(ref=ref, step="approving"))
    if record.corrections:
        raise InvalidTransitionError(
            f"The minutes of {ref} have unresolved corrections "
            f"({len(record.corrections)}). Open them with /meeting minutes {ref} and "
            "mark each correction as resolved first.",
            next_step=f"/meeting minutes {ref}",
        )
    latest = record.newest
    if latest is None:  # imported minutes may have no text to compare with
        return
    has_additions = record.without_listed.takes_in.exceeds(latest.takes_in)
    if has_additions or any(lists.changed_outcomes(record)):
        raise InvalidTransitionError(
            f"Something has been added to {ref} or changed since these minutes were "
            "written. Please circulate them again so that everyone can see it.",
            next_step=f"/meeting minutes {ref}",
        )


def circulated_key(meeting_id: int, revision: int) -> str:
    return str(CirculatedKey(meeting_id=meeting_id, revision=revision))


def after_change(work: UnitOfWork, meeting: Meeting, verb: str) -> None:
    """Log a change to a meeting's minutes."""
    work.audit(verb, "meeting", meeting.id)

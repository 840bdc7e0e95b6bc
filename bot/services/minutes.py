"""Use cases for minutes: edit, circulate, correct and approve.

Every edit creates a version, and earlier versions can be restored. Members confirm or
correct circulated minutes. Approved minutes are immutable.
"""

import re
from dataclasses import replace
from datetime import timedelta

from bot.domain import minutes as rules
from bot.domain.errors import InvalidTransitionError, NotFoundError, StaleVersionError
from bot.domain.meetings import Meeting, MeetingStatus, MinutesStatus
from bot.domain.minutes import Answer, Answered, Approval, Record, TakesIn, Version
from bot.domain.outbox import Message, MessageKind
from bot.domain.permissions import Permission
from bot.domain.registers import Edited
from bot.domain.text import digest, normalise_line
from bot.services.holding import current, record_of
from bot.services.meetings import numbered, reminding, told
from bot.services.work import Asked, Work, earlier, reads, saves, tells
from storage import meetings as meeting_rows
from storage import minutes as rows
from storage import outbox

_REVISION = re.compile(r":r(\d+):circulated")
_CORRECTION_USEFUL = timedelta(days=14)


@reads(Permission.WRITE_MINUTES)
def to_edit(work: Asked, *, number: int) -> Record:
    """Return the record of a meeting whose minutes can be edited."""
    meeting = current(work, number)
    rules.require_open(meeting)
    return record_of(work, meeting)


@saves(Permission.WRITE_MINUTES)
def edit(
    work: Asked,
    *,
    number: int,
    revision: int,
    body: str,
    takes_in: TakesIn,
    reason: str = "",
) -> Edited[Version]:
    """Save a new version, unless someone else has saved one meanwhile.

    ``revision`` is the one that the modal was opened with, or 0 for none, and
    ``takes_in`` the records that it covers. On a conflict, both texts are returned.
    """
    tidied, meeting = rules.tidy_body(body), _locked(work, number)
    rules.require_open(meeting)
    newest = _newest(work, meeting)
    if newest is not None and newest.body == tidied:
        return Edited(stored=newest)  # unchanged, or a repeated submission
    if newest is not None and newest.revision != revision:
        typed = Version(revision=revision, body=tidied, sha256=digest(tidied))
        return Edited(stored=newest, typed=typed)
    reason = normalise_line(reason)[: rules.MAX_REASON]
    stored = _write(work, meeting, tidied, takes_in=takes_in, reason=reason)
    _changed(work, meeting, "wrote minutes")
    return Edited(stored=stored)


@saves(Permission.WRITE_MINUTES)
def restore(work: Asked, *, number: int, revision: int) -> Version:
    """Restore an earlier text as a new version. Idempotent.

    Records added since then are appended again, so nothing is lost.
    """
    meeting = _locked(work, number)
    rules.require_open(meeting)
    versions = {each.revision: each for each in rows.versions(work.session, meeting.id)}
    old = versions.get(revision)
    if old is None:
        raise NotFoundError(f"These minutes have no version {revision}.")
    newest = versions[max(versions)]
    if newest.body == old.body:
        return newest
    reason = f"Restored from version {revision}"
    stored = _write(work, meeting, old.body, takes_in=old.takes_in, reason=reason)
    _changed(work, meeting, "restored minutes")
    return stored


@saves(Permission.WRITE_MINUTES)
def circulate(
    work: Asked, *, number: int, revision: int, body: str, takes_in: TakesIn
) -> Record:
    """Post the minutes in the channel. Idempotent for the same text.

    ``body`` is the text as shown, based on version ``revision``.
    """
    tidied, meeting = rules.tidy_body(body), _locked(work, number)
    status, newest = rules.circulated(meeting), _newest(work, meeting)
    if newest is not None and newest.revision != revision:
        if newest.body == tidied:  # a double click
            return record_of(work, meeting)
        raise StaleVersionError(
            f"Someone else has just edited the minutes of {meeting.ref}. Check them "
            f"with /meeting minutes {meeting.ref} before circulating them."
        )
    if newest is None or newest.body != tidied:
        reason = "As circulated"
        newest = _write(work, meeting, tidied, takes_in=takes_in, reason=reason)
    rows.set_status(work.session, meeting.id, status)
    key = _circulated_key(meeting.id, newest.revision)
    work.say(MessageKind.MINUTES_CIRCULATED, meeting.id, key=key)
    _changed(work, meeting, "circulated")
    return _moved_on(work, number)


def publish(
    work: Asked, record: Record, body: str, *, reason: str, is_posted: bool
) -> bool:
    """Save a text as the latest version and return whether it is being posted."""
    meeting, newest, tidied = record.meeting, record.newest, rules.tidy_body(body)
    if newest is None or newest.body != tidied:
        reason = normalise_line(reason)[: rules.MAX_REASON]
        newest = _write(work, meeting, tidied, takes_in=record.takes_in, reason=reason)
    key = _circulated_key(meeting.id, newest.revision)
    is_new = is_posted and outbox.by_key(work.session, key) is None
    if is_new:
        rows.set_status(work.session, meeting.id, rules.circulated(meeting))
        work.say(MessageKind.MINUTES_CIRCULATED, meeting.id, key=key)
        reminding.replan(work, {meeting.number})
    _changed(work, meeting, "circulated" if is_new else "wrote minutes")
    return is_new


@saves(Permission.WRITE_MINUTES)
def waive(work: Asked, *, number: int) -> Meeting:
    """Stop asking for the minutes of a meeting; notes can still be added."""
    rules.require_started(_locked(work, number))
    meeting = numbered(work, number)
    if not meeting.minutes_waived:
        waived = replace(meeting, minutes_waived=True)
        meeting = meeting_rows.change(work.session, work.sig.id, waived)
        work.log("waived minutes", "meeting", meeting.id)
        reminding.replan(work, {number})
    return meeting


@saves(Permission.APPROVE_MINUTES)
def approve(work: Asked, *, number: int, revision: int) -> Record:
    """Approve the version that the caller saw. Idempotent.

    If another meeting is in progress, the approval is attributed to it.
    """
    meeting = _locked(work, number)
    status, record = rules.approved(meeting), record_of(work, meeting)
    if meeting.minutes_status is MinutesStatus.APPROVED:
        return record
    _require_finished(record, revision)
    running = [
        each.id
        for each in meeting_rows.all_meetings(work.session, work.sig.id)
        if each.at(work.now).status is MeetingStatus.IN_PROGRESS
        and each.id != meeting.id
    ]
    rows.set_status(work.session, meeting.id, status)
    rows.approve(
        work.session,
        meeting.id,
        Approval(revision=revision, approved_on=work.today),
        in_meeting_id=next(iter(running), None),
        person_id=work.caller.person.id,
    )
    _changed(work, meeting, "approved")
    return _moved_on(work, number)


@saves(Permission.READ_MINUTES)
def agree(work: Asked, *, number: int) -> Answered:
    """Record that the minutes look right to the caller. Idempotent."""
    return _answer(work, number)


@reads(Permission.READ_MINUTES)
def to_correct(work: Asked, *, number: int) -> Meeting:
    """Return a meeting whose minutes are open to corrections."""
    return _readable(work, number)[0]


@saves(Permission.READ_MINUTES)
def propose(work: Asked, *, number: int, nonce: str, text: str) -> Answered:
    """Save a suggested correction. Idempotent on ``nonce``."""
    empty = "Please describe the correction."
    tidied = rules.tidy("text", text, rules.MAX_CORRECTION, empty=empty)
    return _answer(work, number, text=tidied, nonce=nonce)


@saves(Permission.WRITE_MINUTES)
def settle(work: Asked, *, answer_id: int) -> Answered:
    """Mark a correction as resolved. Idempotent."""
    answer = rows.answer(work.session, work.sig.id, answer_id)
    meeting = current(work, answer.meeting)
    is_new = rows.settle(work.session, answer_id)
    if is_new:
        _changed(work, meeting, "settled")
    return Answered(answer=answer, is_new=is_new)


@told
def for_message(
    work: Work, meeting: Meeting, message: Message
) -> tuple[Record, int] | None:
    """Load circulated minutes and the revision that the message refers to."""
    revision = _REVISION.search(message.key)
    return (record_of(work, meeting), int(revision[1])) if revision else None


# Finds the post of circulated minutes that a refresh message updates.
circulated_message = earlier(lambda e: "".join(e.key.partition(":circulated")[:2]))


@tells
def correction_for_message(work: Work, message: Message) -> Answer | None:
    """Load a correction for its notification, unless it has been resolved."""
    answer = rows.answer(work.session, work.sig.id, message.object_id)
    return None if answer.is_settled else answer


def _locked(work: Asked, number: int) -> Meeting:
    """Return a meeting, locking its minutes until the commit."""
    rows.lock(work.session, work.sig.id, number)
    return current(work, number)


def _newest(work: Work, meeting: Meeting) -> Version | None:
    return next(reversed(rows.versions(work.session, meeting.id)), None)


def _write(
    work: Work, meeting: Meeting, body: str, *, takes_in: TakesIn, reason: str
) -> Version:
    """Store a version; the first one makes the minutes a draft."""
    status = rules.drafted(meeting)
    if status is not meeting.minutes_status:
        rows.set_status(work.session, meeting.id, status)
    new = Version(
        revision=0,
        body=body,
        sha256=digest(body),
        takes_in=takes_in,
        author_id=work.actor_id,
        reason=reason,
        made_at=work.now,
    )
    return rows.add_version(work.session, meeting.id, new)


def _moved_on(work: Asked, number: int) -> Record:
    """Replan the reminders after a change of status and return the new record."""
    reminding.replan(work, {number})
    return record_of(work, current(work, number))


def _readable(work: Asked, number: int) -> tuple[Meeting, int]:
    """Return a meeting with circulated minutes, and their latest revision."""
    meeting = current(work, number)
    rules.require_open(meeting)
    newest = _newest(work, meeting)
    if newest is None or meeting.minutes_status is not MinutesStatus.CIRCULATED:
        raise InvalidTransitionError(
            f"The minutes of {meeting.ref} are still being written. They'll be posted "
            "in the channel when they're ready."
        )
    return meeting, newest.revision


def _answer(work: Asked, number: int, *, text: str = "", nonce: str = "") -> Answered:
    """Save the caller's confirmation or correction of the latest version."""
    (meeting, revision), person_id = _readable(work, number), work.caller.person.id
    answer = Answer(
        meeting_id=meeting.id, revision=revision, person_id=person_id, text=text
    )
    rest = f"{person_id}:{nonce}" if text else f"r{revision}:right:{person_id}"
    source = f"minutes:{meeting.id}:{rest}"
    new_id = rows.add_answer(work.session, answer, source=source)
    if new_id:
        _changed(work, meeting, "proposed a correction" if text else "agreed")
    if new_id and text:  # notify the chair and secretariat individually
        for person in work.people_with(Permission.APPROVE_MINUTES.roles):
            kind, to = MessageKind.MINUTES_CORRECTION, person.user_id
            key = f"minutes:correction:{new_id}:{person.id}"
            work.send(kind, new_id, to=to, key=key, until=_CORRECTION_USEFUL)
    return Answered(answer=replace(answer, id=new_id or 0), is_new=bool(new_id))


def _require_finished(record: Record, revision: int) -> None:
    ref, newest = record.meeting.ref, record.newest
    if newest is None or newest.revision != revision:
        raise StaleVersionError(
            f"Someone else has just edited the minutes of {ref}. Check them with "
            f"/meeting minutes {ref} before approving them."
        )
    if record.corrections:
        raise InvalidTransitionError(
            f"The minutes of {ref} have unresolved corrections "
            f"({len(record.corrections)}). Open them with /meeting minutes {ref} and "
            "mark each correction as resolved first."
        )
    if record.takes_in.goes_beyond(newest.takes_in):
        raise InvalidTransitionError(
            f"Something has been added to {ref} since these minutes were written. "
            "Please circulate them again so that everyone can see it."
        )


def _circulated_key(meeting_id: int, revision: int) -> str:
    return f"minutes:{meeting_id}:r{revision}:circulated"


def _changed(work: Work, meeting: Meeting, verb: str) -> None:
    """Log a change and refresh every post that circulated these minutes."""
    work.log(verb, "meeting", meeting.id)
    versions = rows.versions(work.session, meeting.id)
    answers = rows.answers(work.session, meeting.id)
    settled = sum(each.is_settled for each in answers)
    is_approved = rows.approval(work.session, meeting.id) is not None
    state = f"{len(versions)}.{len(answers)}.{settled}.{is_approved:d}"
    for version in versions:
        key = _circulated_key(meeting.id, version.revision)
        if outbox.by_key(work.session, key) is not None:
            work.say(MessageKind.MINUTES_REFRESH, meeting.id, key=f"{key}:{state}")

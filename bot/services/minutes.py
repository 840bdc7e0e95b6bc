"""Minutes: writing, circulating, correcting, approving.

Each text is a version, and an older one can come back. Everybody reads what is
circulated, says that it is right, or corrects it. Once approved, nothing changes.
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
    """Return what is known of a meeting whose minutes can be written."""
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
    """Store a new text; one that somebody else wrote meanwhile is not overwritten.

    ``revision`` is the text that the form was opened with, 0 for none; ``takes_in``
    up to what it goes. Both texts come back where they met.
    """
    tidied, meeting = rules.tidy_body(body), _locked(work, number)
    rules.require_open(meeting)
    newest = _newest(work, meeting)
    if newest is not None and newest.body == tidied:
        return Edited(stored=newest)  # nothing new, or the same save twice
    if newest is not None and newest.revision != revision:
        typed = Version(revision=revision, body=tidied, sha256=digest(tidied))
        return Edited(stored=newest, typed=typed)
    reason = normalise_line(reason)[: rules.MAX_REASON]
    stored = _write(work, meeting, tidied, takes_in=takes_in, reason=reason)
    _changed(work, meeting, "wrote minutes")
    return Edited(stored=stored)


@saves(Permission.WRITE_MINUTES)
def restore(work: Asked, *, number: int, revision: int) -> Version:
    """Let an older text hold again, as a new version; twice is once.

    What was noted after it comes at the end again, so nothing is lost.
    """
    meeting = _locked(work, number)
    rules.require_open(meeting)
    known = {each.revision: each for each in rows.versions(work.session, meeting.id)}
    old = known.get(revision)
    if old is None:
        raise NotFoundError(f"There is no version {revision} of these minutes.")
    newest = known[max(known)]
    if newest.body == old.body:
        return newest
    reason = f"Version {revision} again"
    stored = _write(work, meeting, old.body, takes_in=old.takes_in, reason=reason)
    _changed(work, meeting, "restored minutes")
    return stored


@saves(Permission.WRITE_MINUTES)
def circulate(
    work: Asked, *, number: int, revision: int, body: str, takes_in: TakesIn
) -> Record:
    """Send everybody the minutes; the same text twice is once.

    ``body`` is the text as it was shown, which began as version ``revision``.
    """
    tidied, meeting = rules.tidy_body(body), _locked(work, number)
    status, newest = rules.circulated(meeting), _newest(work, meeting)
    if newest is not None and newest.revision != revision:
        if newest.body == tidied:  # the same button, pressed twice
            return record_of(work, meeting)
        raise StaleVersionError(
            f"Somebody changed the minutes of {meeting.ref} since. Read them with "
            f"/meeting minutes {meeting.ref}, then circulate them."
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
    """Store a text as the newest version; return whether the channel gets it now."""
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
    """Approve the text that the caller saw; twice is once.

    Where another meeting runs just now, that is where they are approved.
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
    """Note that the minutes look right to the caller; twice is once."""
    return _answer(work, number)


@reads(Permission.READ_MINUTES)
def to_correct(work: Asked, *, number: int) -> Meeting:
    """Return a meeting to whose minutes the caller can propose a correction."""
    return _readable(work, number)[0]


@saves(Permission.READ_MINUTES)
def propose(work: Asked, *, number: int, nonce: str, text: str) -> Answered:
    """Store a correction that somebody proposes; the same nonce is the same one."""
    empty = "Write what should read differently, and how."
    tidied = rules.tidy("text", text, rules.MAX_CORRECTION, empty=empty)
    return _answer(work, number, text=tidied, nonce=nonce)


@saves(Permission.WRITE_MINUTES)
def settle(work: Asked, *, answer_id: int) -> Answered:
    """Note that a correction was dealt with; twice is once."""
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
    """Return the minutes that a message circulates, and which version it is about."""
    revision = _REVISION.search(message.key)
    return (record_of(work, meeting), int(revision[1])) if revision else None


# The message that circulated the version another one speaks of.
circulated_message = earlier(lambda e: "".join(e.key.partition(":circulated")[:2]))


@tells
def correction_for_message(work: Work, message: Message) -> Answer | None:
    """Return the correction that somebody is told of, while it waits."""
    answer = rows.answer(work.session, work.sig.id, message.object_id)
    return None if answer.is_settled else answer


def _locked(work: Asked, number: int) -> Meeting:
    """Return a meeting whose minutes nobody else writes until the commit."""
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
    """Return the record after the minutes got further; nobody waits for them now."""
    reminding.replan(work, {number})
    return record_of(work, current(work, number))


def _readable(work: Asked, number: int) -> tuple[Meeting, int]:
    """Return a meeting and its newest version; imported ones may have no text."""
    meeting = current(work, number)
    rules.require_open(meeting)
    newest = _newest(work, meeting)
    if newest is None or meeting.minutes_status is not MinutesStatus.CIRCULATED:
        raise InvalidTransitionError(
            f"The minutes of {meeting.ref} are still being written. You will find them "
            "in the channel."
        )
    return meeting, newest.revision


def _answer(work: Asked, number: int, *, text: str = "", nonce: str = "") -> Answered:
    """Store what the caller says of the newest text: it is right, or a correction."""
    (meeting, revision), person_id = _readable(work, number), work.caller.person.id
    answer = Answer(
        meeting_id=meeting.id, revision=revision, person_id=person_id, text=text
    )
    rest = f"{person_id}:{nonce}" if text else f"r{revision}:right:{person_id}"
    source = f"minutes:{meeting.id}:{rest}"
    new_id = rows.add_answer(work.session, answer, source=source)
    if new_id:
        _changed(work, meeting, "proposed a correction" if text else "agreed")
    if new_id and text:  # those who lead the group hear of it, each alone
        for person in work.people_with(Permission.APPROVE_MINUTES.roles):
            kind, to = MessageKind.MINUTES_CORRECTION, person.user_id
            key = f"minutes:correction:{new_id}:{person.id}"
            work.send(kind, new_id, to=to, key=key, until=_CORRECTION_USEFUL)
    return Answered(answer=replace(answer, id=new_id or 0), is_new=bool(new_id))


def _require_finished(record: Record, revision: int) -> None:
    ref, newest = record.meeting.ref, record.newest
    if newest is None or newest.revision != revision:
        raise StaleVersionError(
            f"Somebody changed the minutes of {ref} since you saw them. Read them with "
            f"/meeting minutes {ref} first."
        )
    if record.corrections:
        raise InvalidTransitionError(
            f"Corrections to the minutes of {ref} are still open: "
            f"{len(record.corrections)}. Take each in or press Settled: "
            f"/meeting minutes {ref}."
        )
    if record.takes_in.goes_beyond(newest.takes_in):
        raise InvalidTransitionError(
            f"Something was noted in {ref} after this text was written. Circulate the "
            "minutes once more, so that everybody can read it."
        )


def _circulated_key(meeting_id: int, revision: int) -> str:
    return f"minutes:{meeting_id}:r{revision}:circulated"


def _changed(work: Work, meeting: Meeting, verb: str) -> None:
    """Record a step; each message that circulated a version says what is true now."""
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

"""Run a live meeting: start it, take notes, end it and load its record."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime, timedelta

from bot.domain import minutes as rules
from bot.domain.actions import ActionItem
from bot.domain.clock import Clock
from bot.domain.errors import InvalidTransitionError, NotAllowedError, NotFoundError
from bot.domain.meetings import Meeting, MeetingStatus, MinutesStatus
from bot.domain.minutes import Done, Note, Noted, Present, Record
from bot.domain.outbox import Message, MessageKind
from bot.domain.permissions import Permission
from bot.domain.references import Kind, parse
from bot.domain.registers import Edited
from bot.domain.sigs import Sig
from bot.services import owners
from bot.services.agendas import carrying
from bot.services.meetings import asked, count_of, invited, numbered, reminding, told
from bot.services.work import Asked, Work, earlier, reads, saves, tells
from storage import actions as action_rows
from storage import decisions as decision_rows
from storage import meetings, outbox
from storage import minutes as minutes_rows
from storage.database import Database, alone
from storage.meetings import series as series_rows
from storage.successions.loading import lineage

# After this long, a meeting that no one ended stops blocking the next one. It also
# stops a meeting on another day from being started by mistake.
_HALF_A_DAY = timedelta(hours=12)


@saves(Permission.RUN_MEETING)
def start(work: Asked, *, text: str = "") -> Meeting:
    """Start a meeting and open its thread in the channel."""
    meeting = asked(work, text)
    if meeting.is_assumed_held and work.now < meeting.ends_at + _HALF_A_DAY:
        meeting = carrying.reopened(work, meeting)  # it is starting late
    _require_startable(work, meeting)
    begun = replace(meeting, status=MeetingStatus.IN_PROGRESS, began_at=work.now)
    begun = meetings.change(work.session, work.sig.id, begun)
    work.log("started", "meeting", begun.id)
    work.say(MessageKind.MEETING_STARTED, begun.id, key=head_key(begun.id))
    reminding.replan(work, {begun.number})
    return begun


@saves(Permission.RUN_MEETING)
def end(work: Asked, *, text: str = "") -> Meeting:
    """End a meeting, carry over its unfinished agenda items and post a summary."""
    meeting = numbered(work, _running_or_latest(work, text).number)
    rules.require_started(meeting.at(work.now))
    if meeting.status is MeetingStatus.HELD and not meeting.is_assumed_held:
        raise InvalidTransitionError(
            f"{meeting.ref} has already ended. To see its minutes, use /meeting "
            f"minutes {meeting.ref}."
        )
    over = close(work, meeting, ended_at=work.now)
    key, thread = f"meeting:{over.id}:ended", thread_of(work, over.id)
    work.say(MessageKind.MEETING_ENDED, over.id, key=key, thread_key=thread)
    carrying.carry_over(work, over)
    return over


def close(work: Work, meeting: Meeting, *, ended_at: datetime) -> Meeting:
    """Mark a meeting as held and record which actions it left open."""
    over = replace(meeting, status=MeetingStatus.HELD, ended_at=ended_at)
    head = outbox.by_key(work.session, head_key(meeting.id))
    if head and head.ts and not meeting.thread_ts:
        over = replace(over, thread_channel_id=head.channel_id, thread_ts=head.ts)
    over = meetings.change(work.session, work.sig.id, over)
    work.log("ended", "meeting", over.id)
    if head:
        work.say(MessageKind.MEETING_CLOSED, over.id, key=f"meeting:{over.id}:closed")
    carrying.close(work, meeting)
    carrying.pick_up(work)
    reminding.replan(work)
    return over


def close_past(db: Database, clock: Clock, sig: Sig) -> None:
    """Mark the group's meetings as held once their time has passed."""
    with db.read() as session:
        if not _past(Work(session=session, sig=sig, now=clock())):
            return
    with db.begin() as session:
        alone(session)
        work = Work(session=session, sig=sig, now=clock())
        for meeting in _past(work):
            close(work, meeting, ended_at=meeting.ends_at)


def _past(work: Work) -> list[Meeting]:
    """Return the meetings to close, allowing a started one to overrun."""
    numbers = series_rows.unfinished(work.session, work.sig.id, work.now)
    candidates = (meetings.find(work.session, work.sig.id, each) for each in numbers)
    return [
        each
        for each in filter(None, candidates)
        if each.took_place(work.now)
        or max(each.ends_at, each.began_at or each.ends_at) + _HALF_A_DAY <= work.now
    ]


def head_key(meeting_id: int) -> str:
    """Return the outbox key of the message that opens a meeting's thread."""
    return f"meeting:{meeting_id}:started"


def thread_of(work: Work, meeting_id: int) -> str | None:
    """Return the key of a meeting's thread, if it has one."""
    key = head_key(meeting_id)
    return key if outbox.by_key(work.session, key) else None


# Finds the message that opens the thread of another message's meeting.
head_of = earlier(lambda message: head_key(message.object_id))


@told
def started_for_message(work: Work, meeting: Meeting, _: Message) -> Record:
    """Load the meeting for the message that opens its thread."""
    return record_of(work, meeting)


@told
def ended_for_message(work: Work, meeting: Meeting, _: Message) -> Record | None:
    """Load the meeting for its closing summary."""
    is_over = meeting.status is MeetingStatus.HELD
    return record_of(work, meeting) if is_over else None


@reads(Permission.TAKE_NOTES)
def note_form(work: Asked) -> Meeting:
    """Return the meeting that a new note goes to."""
    return _require_open_meeting(work)


@saves(Permission.TAKE_NOTES)
def note(
    work: Asked,
    *,
    text: str,
    source: str,
    agenda_item_id: int | None = None,
    number: int | None = None,
) -> Noted:
    """Save a note. Idempotent on ``source``.

    ``number`` is the modal's meeting and defaults to the current one. Notes can be
    added after a meeting until its minutes are approved.
    """
    meeting = _require_open_meeting(work) if number is None else current(work, number)
    rules.require_open(meeting)
    new = Note(
        meeting_id=meeting.id,
        text=rules.tidy_note(text),
        agenda_item_id=agenda_item_id,
        author_id=work.caller.person.id,
    )
    rules.require_point(meeting, agenda_item_id)
    existing = minutes_rows.by_source(work.session, source)
    if existing is not None and existing.meeting_id == meeting.id:
        return Noted(note=existing, meeting=meeting)
    source = source if existing is None else f"{source}:{meeting.id}"
    stored = minutes_rows.add(work.session, new, source=source)
    work.log("noted", "note", stored.id)
    key, thread = f"note:{stored.id}", thread_of(work, meeting.id)
    work.say(MessageKind.MEETING_NOTE, stored.id, key=key, thread_key=thread)
    return Noted(note=stored, meeting=meeting)


@reads(Permission.TAKE_NOTES)
def note_to_change(work: Asked, *, note_id: int) -> Noted:
    """Return a note that the caller may change, and its meeting."""
    return _changeable(work, note_id)


@saves(Permission.TAKE_NOTES)
def change_note(
    work: Asked,
    *,
    note_id: int,
    version: int,
    text: str,
    agenda_item_id: int | None = None,
) -> Edited[Note]:
    """Save an edited note, unless someone else has edited it meanwhile."""
    form = _changeable(work, note_id)
    rules.require_point(form.meeting, agenda_item_id)
    text = rules.tidy_note(text)
    after = replace(form.note, text=text, agenda_item_id=agenda_item_id)
    if after == form.note:
        return Edited(stored=form.note)
    if form.note.version != version:
        return Edited(stored=form.note, typed=after)
    stored = minutes_rows.save(work.session, after)
    work.log("changed note", "note", stored.id)
    key, thread = f"note:{note_id}:v{stored.version}", thread_of(work, form.meeting.id)
    work.say(MessageKind.MEETING_NOTE_REFRESH, note_id, key=key, thread_key=thread)
    return Edited(stored=stored)


@tells
def note_for_message(work: Work, message: Message) -> Noted | None:
    """Return the note that a message shows."""
    stored = minutes_rows.get(work.session, work.sig.id, message.object_id)
    meeting = meetings.find(work.session, work.sig.id, stored.meeting)
    return Noted(note=stored, meeting=meeting) if meeting else None


# Finds the post of the note that a refresh message updates.
shown_note = earlier(lambda message: f"note:{message.object_id}")


@reads(Permission.READ_MINUTES)
def material(work: Asked, *, text: str = "") -> Record:
    """Return the record of the named meeting, or of the current or latest one."""
    meeting = _running_or_latest(work, text)
    rules.require_started(meeting)
    return record_of(work, meeting)


def current(work: Asked, number: int) -> Meeting:
    """Return a meeting with the status implied by the clock. For reading only."""
    return numbered(work, number).at(work.now)


def open_meeting(work: Asked) -> Meeting | None:
    """Return the meeting that new notes and decisions belong to, if any.

    This is the meeting in progress, or else the latest until its minutes are approved.
    """
    meeting = _latest(work)
    return (
        None
        if meeting and meeting.minutes_status is MinutesStatus.APPROVED
        else meeting
    )


def record_of(work: Work, meeting: Meeting) -> Record:
    """Load everything recorded about a meeting."""
    session, sig = work.session, work.sig
    who = work.directory()
    all_actions = action_rows.all_actions(session, sig.id, who=who)

    def named(actions: Iterable[ActionItem]) -> tuple[Done, ...]:
        found = list(actions)
        if not found:
            return ()
        keys = {key for each in found for key in (each.owner, *each.co_owners)}
        clusters = [each.key for each in work.active_clusters()]
        names = owners.printed_names(work, keys)
        return rules.listed(found, names=names, clusters=clusters)

    return Record(
        group=sig.name,
        meeting=meeting,
        present=_present(work, meeting),
        notes=minutes_rows.of_meeting(session, meeting.id),
        decisions=decision_rows.of_meeting(session, meeting.id),
        actions=named(each for each in all_actions if each.meeting == meeting.number),
        read_out=named(carrying.reading_out(work, all_actions, meeting)),
        versions=minutes_rows.versions(session, meeting.id),
        answers=minutes_rows.answers(session, meeting.id),
        approval=minutes_rows.approval(session, meeting.id),
    )


def _running_or_latest(work: Asked, text: str) -> Meeting:
    """Return the named meeting, or else the current or latest one."""
    if text.strip():
        return current(work, parse(text, Kind.MEETING))
    meeting = _latest(work)
    if meeting is None:
        raise NotFoundError(
            "No meeting has taken place yet. Use /meeting list to see upcoming "
            "meetings."
        )
    return meeting


def _latest(work: Asked) -> Meeting | None:
    all_meetings = (each.at(work.now) for each in invited(work))
    started = [each for each in all_meetings if each.status in rules.BEGUN]
    running = [each for each in started if each.status is MeetingStatus.IN_PROGRESS]
    return max(running or started, key=lambda e: (e.starts_at, e.number), default=None)


def _require_open_meeting(work: Asked) -> Meeting:
    meeting = open_meeting(work)
    if meeting is None:
        raise InvalidTransitionError(
            "There's no meeting to add this to: none is in progress or has minutes "
            "awaiting approval. To propose it for the next meeting, use /meeting "
            "agenda."
        )
    return meeting


def _require_startable(work: Work, meeting: Meeting) -> None:
    ref = meeting.ref
    problem = {
        MeetingStatus.IN_PROGRESS: "is in progress. To end it, use /meeting end.",
        MeetingStatus.HELD: f"has ended. For its minutes, use /meeting minutes {ref}.",
        MeetingStatus.CANCELLED: (
            "was cancelled. If it's going ahead after all, restore it first with "
            f"/meeting reopen {ref}."
        ),
    }.get(meeting.status)
    if problem is None and meeting.starts_at > work.now + _HALF_A_DAY:
        problem = (
            f"is scheduled for {meeting.starts_local:%-d %B %Y}. If it's taking place "
            f"today, reschedule it first with /meeting move {ref}."
        )
    if problem is not None:
        raise InvalidTransitionError(f"{ref} {problem}")
    for other in meetings.all_meetings(work.session, work.sig.id):
        is_running = other.status is MeetingStatus.IN_PROGRESS
        if is_running and work.now < (other.began_at or work.now) + _HALF_A_DAY:
            raise InvalidTransitionError(
                f"{other.ref} is still in progress. End it first with /meeting end "
                f"{other.ref}."
            )


def _changeable(work: Asked, note_id: int) -> Noted:
    stored = minutes_rows.get(work.session, work.sig.id, note_id)
    meeting = current(work, stored.meeting)
    rules.require_open(meeting)
    is_own = stored.author_id == work.caller.person.id
    if not is_own and not work.may(Permission.RUN_MEETING):
        raise NotAllowedError(
            "Only a note's author, the chair and the secretariat can edit it."
        )
    return Noted(meeting=meeting, note=stored)


def _present(work: Work, meeting: Meeting) -> Present:
    line, day = lineage(work.session, work.sig.id), meeting.starts_local.date()
    attendance = meeting.attendance
    count = count_of(work, attendance.present)
    clusters, apologies = (
        tuple(sorted({line.name_on(key, day) for key in keys}))
        for keys in (attendance.present, attendance.apologies)
    )
    return Present(
        clusters=clusters,
        apologies=apologies,
        guests=meeting.guests,
        externals=len(attendance.external_present),
        seats=count.seats,
        needed=count.needed,
        is_met=count.is_met if attendance.present else None,
    )

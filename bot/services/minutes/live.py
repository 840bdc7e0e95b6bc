"""Run a live meeting: start it, take notes, end it and load its record."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial

from bot.domain import meetings, minutes
from bot.domain.actions import ActionItem, ActionStatus
from bot.domain.common.clock import Clock
from bot.domain.common.errors import (
    InvalidTransitionError,
    NotAllowedError,
    NotFoundError,
)
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import Permission
from bot.domain.common.references import RecordKind, parse
from bot.domain.group.models import Sig
from bot.domain.group.registers import EditResult
from bot.domain.meetings import Meeting, MeetingStatus
from bot.domain.minutes import (
    MinutedAction,
    MinutedAttendance,
    MinutesSource,
    Note,
    SavedNote,
)
from bot.domain.minutes import rules as minutes_rules
from bot.domain.minutes import text as minutes_text
from bot.domain.minutes.drafts import OWNER_NOTE
from bot.services.actions import common as action_common
from bot.services.group import owners
from bot.services.group.unit_of_work import (
    UnitOfWork,
    UserUnitOfWork,
    command,
    earlier_message_loader,
    message_loader,
    query,
)
from bot.services.meetings import reminders as meeting_reminders
from bot.services.meetings.lookup import (
    get_by_number,
    meeting_loader,
    quorum_count,
    resolve_meeting,
)
from bot.services.meetings.threads import (
    latest_started,
    open_meeting,
    thread_key,
    thread_of,
)
from bot.services.minutes import statements
from bot.services.scheduling import carryover
from storage.actions import records as action_rows
from storage.actions import statements as statement_rows
from storage.common import outbox
from storage.common.database import Database, lock_globally
from storage.group import sigs as sig_rows
from storage.group.successions import lineage
from storage.meetings import decisions as decision_rows
from storage.meetings import records as meeting_rows
from storage.meetings import series as series_rows
from storage.minutes import records as minutes_rows

# After this long, a meeting that no one ended stops blocking the next one. It also
# stops a meeting on another day from being started by mistake.
_HALF_A_DAY = timedelta(hours=12)


@command(Permission.RUN_MEETING)
def start(work: UserUnitOfWork, *, text: str = "") -> Meeting:
    """Start a meeting and open its thread in the channel."""
    meeting = resolve_meeting(work, text)
    if meeting.is_assumed_held and work.now < meeting.ends_at + _HALF_A_DAY:
        meeting = carryover.undo_close(work, meeting)  # it is starting late
    _require_startable(work, meeting)
    started = replace(meeting, status=MeetingStatus.IN_PROGRESS, began_at=work.now)
    started = meeting_rows.change(work.session, work.sig.id, started)
    work.audit("started", "meeting", started.id)
    work.post_announcement(
        MessageKind.MEETING_STARTED, started.id, key=thread_key(started.id)
    )
    meeting_reminders.replan(work, {started.number})
    return started


@command(Permission.RUN_MEETING)
def end(work: UserUnitOfWork, *, text: str = "") -> Meeting:
    """End a meeting, carry over its unfinished agenda items and post a summary."""
    meeting = get_by_number(work, _running_or_latest(work, text).number)
    minutes_rules.require_started(meeting.at(work.now))
    if meeting.status is MeetingStatus.HELD and not meeting.is_assumed_held:
        raise InvalidTransitionError(
            f"{meeting.ref} has already ended. To see its minutes, use /meeting "
            f"minutes {meeting.ref}.",
            next_step=f"/meeting minutes {meeting.ref}",
        )
    ended = close(work, meeting, ended_at=work.now)
    key = f"meeting:{ended.id}:ended"
    thread = thread_of(work, ended.id)
    work.post_announcement(
        MessageKind.MEETING_ENDED, ended.id, key=key, thread_key=thread
    )
    carryover.carry_over(work, ended)
    return ended


def close(work: UnitOfWork, meeting: Meeting, *, ended_at: datetime) -> Meeting:
    """Mark a meeting as held and record which actions it left open."""
    ended = replace(meeting, status=MeetingStatus.HELD, ended_at=ended_at)
    thread_start = outbox.by_key(work.session, thread_key(meeting.id))
    if thread_start and thread_start.ts and not meeting.thread_ts:
        ended = replace(
            ended, thread_channel_id=thread_start.channel_id, thread_ts=thread_start.ts
        )
    ended = meeting_rows.change(work.session, work.sig.id, ended)
    work.audit("ended", "meeting", ended.id)
    carryover.close(work, meeting)
    carryover.carry_over_deferred(work)
    meeting_reminders.replan(work)
    return ended


def close_past(db: Database, clock: Clock, sig: Sig) -> None:
    """Mark the group's meetings as held once their time has passed."""
    with db.read() as session:
        if not _overdue_meetings(UnitOfWork(session=session, sig=sig, now=clock())):
            return
    with db.begin() as session:
        lock_globally(session)
        work = UnitOfWork(session=session, sig=sig, now=clock())
        for meeting in _overdue_meetings(work):
            close(work, meeting, ended_at=meeting.ends_at)


def _overdue_meetings(work: UnitOfWork) -> list[Meeting]:
    """Return the meetings to close, allowing a started one to overrun."""
    numbers = series_rows.unfinished(work.session, work.sig.id, work.now)
    candidates = (
        meeting_rows.find(work.session, work.sig.id, number) for number in numbers
    )
    overdue = []
    for meeting in filter(None, candidates):
        latest = max(meeting.ends_at, meeting.began_at or meeting.ends_at)
        if meeting.took_place(work.now) or latest + _HALF_A_DAY <= work.now:
            overdue.append(meeting)
    return overdue


# Finds the message that opens the thread of another message's meeting.
thread_message = earlier_message_loader(lambda message: thread_key(message.object_id))


@meeting_loader
def load_started(work: UnitOfWork, meeting: Meeting, _: OutboxMessage) -> MinutesSource:
    """Load the meeting for the message that opens its thread."""
    return load_record(work, meeting)


@meeting_loader
def load_ended(
    work: UnitOfWork, meeting: Meeting, _: OutboxMessage
) -> MinutesSource | None:
    """Load the meeting for its closing summary."""
    is_over = meeting.status is MeetingStatus.HELD
    return load_record(work, meeting) if is_over else None


@query(Permission.TAKE_NOTES)
def meeting_for_note(work: UserUnitOfWork) -> Meeting:
    """Return the meeting that a new note goes to."""
    return _require_open_meeting(work)


@command(Permission.TAKE_NOTES)
def add_note(
    work: UserUnitOfWork,
    *,
    text: str,
    source: str,
    agenda_item_id: int | None = None,
    number: int | None = None,
) -> SavedNote:
    """Save a note. Idempotent on ``source``.

    ``number`` is the modal's meeting and defaults to the current one. Notes can be
    added after a meeting until its minutes are approved.
    """
    meeting = (
        _require_open_meeting(work) if number is None else get_meeting(work, number)
    )
    minutes_rules.require_open(meeting)
    new = Note(
        meeting_id=meeting.id,
        text=minutes_text.tidy_note(text),
        agenda_item_id=agenda_item_id,
        author_id=work.caller.person.id,
    )
    meetings.require_agenda_item(meeting, agenda_item_id)
    existing = minutes_rows.note_by_source(work.session, source)
    if existing is not None and existing.meeting_id == meeting.id:
        return SavedNote(note=existing, meeting=meeting)
    source = source if existing is None else f"{source}:{meeting.id}"
    stored = minutes_rows.add_note(work.session, new, source=source)
    work.audit("noted", "note", stored.id)
    key = f"note:{stored.id}"
    thread = thread_of(work, meeting.id)
    work.post_announcement(
        MessageKind.MEETING_NOTE, stored.id, key=key, thread_key=thread
    )
    return SavedNote(note=stored, meeting=meeting)


@query(Permission.TAKE_NOTES)
def get_note_for_edit(work: UserUnitOfWork, *, note_id: int) -> SavedNote:
    """Return a note that the caller may change, and its meeting."""
    return _editable_note(work, note_id)


@command(Permission.TAKE_NOTES)
def edit_note(
    work: UserUnitOfWork,
    *,
    note_id: int,
    version: int,
    text: str,
    agenda_item_id: int | None = None,
) -> EditResult[Note]:
    """Save an edited note, unless someone else has edited it meanwhile."""
    saved = _editable_note(work, note_id)
    meetings.require_agenda_item(saved.meeting, agenda_item_id)
    text = minutes_text.tidy_note(text)
    edited = replace(saved.note, text=text, agenda_item_id=agenda_item_id)
    if edited == saved.note:
        return EditResult(stored=saved.note)
    if saved.note.version != version:
        return EditResult(stored=saved.note, unsaved=edited)
    stored = minutes_rows.update_note(work.session, edited)
    work.audit("changed note", "note", stored.id)
    return EditResult(stored=stored)


@message_loader
def load_note(work: UnitOfWork, message: OutboxMessage) -> SavedNote | None:
    """Return the note that a message shows."""
    stored = minutes_rows.get_note(work.session, work.sig.id, message.object_id)
    meeting = meeting_rows.find(work.session, work.sig.id, stored.meeting)
    return SavedNote(note=stored, meeting=meeting) if meeting else None


# Finds the post of the note that a refresh message updates.
note_message = earlier_message_loader(lambda message: f"note:{message.object_id}")


@query(Permission.READ_MINUTES)
def get_record(work: UserUnitOfWork, *, text: str = "") -> MinutesSource:
    """Return the record of the named meeting, or of the current or latest one."""
    meeting = _running_or_latest(work, text)
    minutes_rules.require_started(meeting)
    return statements.with_action_table(work, load_record(work, meeting))


def get_meeting(work: UserUnitOfWork, number: int) -> Meeting:
    """Return a meeting with the status implied by the clock. For reading only."""
    return get_by_number(work, number).at(work.now)


def load_record(
    work: UnitOfWork, meeting: Meeting, *, as_minuted: bool = False
) -> MinutesSource:
    """Load everything recorded about a meeting; its actions as they are, or were."""
    session = work.session
    sig = work.sig
    load = partial(action_rows.all_actions, session, sig.id, parties=work.directory())
    if meeting.status is MeetingStatus.HELD:
        reported = load(id=action_rows.reported_in(session, meeting.id))
    else:
        reported = carryover.reported_actions(work, load(), meeting)
    own = list(load(meeting_id=meeting.id))
    if as_minuted:
        own = statements.as_minuted(work, meeting, own)

    def to_minuted(actions: Iterable[ActionItem]) -> tuple[MinutedAction, ...]:
        items = list(actions)
        if not items:
            return ()
        keys = {key for item in items for key in (item.owner, *item.co_owners)}
        clusters = [cluster.key for cluster in work.active_clusters()]
        names = owners.printed_names(work, keys)
        entries = minutes.minuted_actions(items, names=names, clusters=clusters)
        return tuple(_with_newcomer(work, entry) for entry in entries)

    return MinutesSource(
        group=sig.name,
        meeting=meeting,
        present=_attendance(work, meeting),
        notes=minutes_rows.list_notes(session, meeting.id),
        decisions=decision_rows.of_meeting(session, meeting.id),
        actions=to_minuted(own),
        read_out=to_minuted(a for a in reported if a.status is ActionStatus.DONE),
        versions=minutes_rows.versions(session, meeting.id),
        answers=minutes_rows.list_feedback(session, meeting.id),
        approval=minutes_rows.approval(session, meeting.id),
        listed=frozenset(statements.listed_in(work, meeting)),
    )


def _with_newcomer(work: UnitOfWork, entry: MinutedAction) -> MinutedAction:
    """Print an owner who hadn't joined yet as the notes have them."""
    written = entry.action.detail.partition(OWNER_NOTE)[2]
    if not written or _is_reassigned(work, entry.action):
        return entry
    offers = work.find_messages(
        kind=MessageKind.ACTION_OFFERED, object_id=entry.action.id
    )
    view = action_common.view_of(work, entry.action)
    joined = {view.owner_user_id, *view.co_owner_user_ids}
    if all(each.recipient in joined for each in offers):
        return entry
    owner = " and ".join(filter(None, (entry.owner, written)))
    return replace(entry, owner=owner, newcomer=written)


def _is_reassigned(work: UnitOfWork, action: ActionItem) -> bool:
    """Whether an action's owner differs from any that minutes gave beside a name."""
    said = statement_rows.all_statements(work.session, work.sig.id, action_id=action.id)
    earlier = {each.owner for each in said if each.owner_text}
    return bool(earlier) and action.owner not in earlier


def warm_up(db: Database, clock: Clock) -> None:
    """Load one meeting's record, so that its many queries are compiled in advance."""
    with db.read() as session:
        for sig in sig_rows.all_sigs(session):
            if meeting := meeting_rows.find(session, sig.id, 1):
                load_record(UnitOfWork(session=session, sig=sig, now=clock()), meeting)
                return


def _running_or_latest(work: UserUnitOfWork, text: str) -> Meeting:
    """Return the named meeting, or else the current or latest one."""
    if text.strip():
        return get_meeting(work, parse(text, RecordKind.MEETING))
    meeting = latest_started(work)
    if meeting is None:
        raise NotFoundError(
            "No meeting has taken place yet. Use /meeting list to see upcoming "
            "meetings.",
            next_step="/meeting list",
        )
    return meeting


def _require_open_meeting(work: UserUnitOfWork) -> Meeting:
    meeting = open_meeting(work)
    if meeting is None:
        raise InvalidTransitionError(
            "There's no meeting to add this to: none is in progress or has minutes "
            "awaiting approval. To propose it for the next meeting, use /meeting "
            "agenda.",
            next_step="/meeting agenda",
        )
    return meeting


def _require_startable(work: UnitOfWork, meeting: Meeting) -> None:
    ref = meeting.ref
    if meeting.status is MeetingStatus.IN_PROGRESS:
        raise InvalidTransitionError(
            f"{ref} is in progress. To end it, use /meeting end."
        )
    if meeting.status is MeetingStatus.HELD:
        raise InvalidTransitionError(
            f"{ref} has ended. For its minutes, use /meeting minutes {ref}.",
            next_step=f"/meeting minutes {ref}",
        )
    if meeting.status is MeetingStatus.CANCELLED:
        raise InvalidTransitionError(
            f"{ref} was cancelled. If it's going ahead after all, restore it first "
            f"with /meeting reopen {ref}."
        )
    if meeting.starts_at > work.now + _HALF_A_DAY:
        raise InvalidTransitionError(
            f"{ref} is scheduled for {meeting.starts_local:%-d %B %Y}. If it's taking "
            f"place today, reschedule it first with /meeting move {ref}.",
            next_step=f"/meeting move {ref}",
        )
    for other in meeting_rows.all_meetings(work.session, work.sig.id):
        is_running = other.status is MeetingStatus.IN_PROGRESS
        if is_running and work.now < (other.began_at or work.now) + _HALF_A_DAY:
            raise InvalidTransitionError(
                f"{other.ref} is still in progress. End it first with /meeting end "
                f"{other.ref}."
            )


def _editable_note(work: UserUnitOfWork, note_id: int) -> SavedNote:
    stored = minutes_rows.get_note(work.session, work.sig.id, note_id)
    meeting = get_meeting(work, stored.meeting)
    minutes_rules.require_open(meeting)
    is_own = stored.author_id == work.caller.person.id
    if not is_own and not work.may(Permission.RUN_MEETING):
        raise NotAllowedError(
            "Only a note's author, the chair and the secretariat can edit it."
        )
    return SavedNote(meeting=meeting, note=stored)


def _attendance(work: UnitOfWork, meeting: Meeting) -> MinutedAttendance:
    history = lineage(work.session, work.sig.id)
    day = meeting.starts_local.date()
    attendance = meeting.attendance
    count = quorum_count(work, attendance.present)
    clusters, apologies = (
        tuple(sorted({history.name_on(key, day) for key in keys}))
        for keys in (attendance.present, attendance.apologies)
    )
    return MinutedAttendance(
        clusters=clusters,
        apologies=apologies,
        guests=meeting.guests,
        externals=len(attendance.external_present),
        seats=count.seats,
        needed=count.needed,
        is_met=count.is_met if attendance.present else None,
    )

"""Save a draft in one transaction: attendance, decisions, actions and minutes."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, time

from bot.domain.common.errors import InvalidTransitionError
from bot.domain.common.permissions import Permission
from bot.domain.common.places import zones
from bot.domain.common.text import shorten
from bot.domain.meetings import Attendance, Meeting, MeetingStatus
from bot.domain.meetings.models import MeetingFormat
from bot.domain.minutes import MinutesSource, imports
from bot.domain.minutes import rules as minutes_rules
from bot.domain.minutes.approvals import Approval
from bot.domain.minutes.drafts import OWN_DOWNLOAD, ImportedNotes, NotesDraft
from bot.domain.minutes.imports import ImportedItem, NotesImport, NotesItemKind
from bot.domain.minutes.notes.template.places import prepared_at
from bot.domain.minutes.notes.topics import minuted_proposals, postponed_topics
from bot.domain.minutes.notes.vocabulary import mentions
from bot.domain.minutes.questions import answers_of
from bot.domain.scheduling.planning import new_meeting, start_fields
from bot.services.group import owners
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import UserUnitOfWork, command
from bot.services.meetings.lookup import get_by_number
from bot.services.minutes import approvals, circulation, live, statements
from bot.services.minutes import commands as minutes_commands
from bot.services.minutes.notes import (
    action_review,
    drafts,
    parser,
    records,
    resends,
    revisions,
)
from bot.services.minutes.notes import items as note_items
from bot.services.minutes.notes.records import SavedItems
from bot.services.minutes.notes.revisions import Compose
from bot.services.minutes.notes.versions import NewVersion, Published, record_to_print
from bot.services.scheduling import carryover
from storage.actions import statements as statement_rows
from storage.meetings import attendance as attendance_rows
from storage.meetings import records as meeting_rows
from storage.minutes import records as minutes_rows

_UNTICKED = "Its line wasn't ticked. To adopt it, select Undo and tick it."
_DEFAULT_START = time(10)
_DEFAULT_MINUTES = 90


@command(Permission.WRITE_MINUTES)
def save(
    work: UserUnitOfWork,
    *,
    token: str,
    compose: Compose,
    ticks: Mapping[int, bool] | None = None,
    names: SlackNames | None = None,
) -> ImportedNotes:
    """Save the ticked items of the caller's draft and post the minutes.

    The same notes can be saved again. An attendance report or a transcript only changes
    the attendance.
    """
    draft = drafts.load(work, token).with_ticks(ticks or {})
    draft = _ready_to_save(work, draft, names or {}, compose)
    meeting, is_added = _meeting_of(work, draft)
    number = meeting.number
    revisions.require_unchanged(work, draft)
    items = note_items.up_to_date(work, replace(draft, meeting=number)).items
    draft = action_review.with_finished(replace(draft, items=items))
    version = NewVersion(work, meeting, draft, compose, names or {})
    shown = draft.stored_attendance or meeting.attendance
    save_attendance(work, meeting, draft.attendance, shown)
    saved = records.save_items(work, meeting, draft)
    _remember_names(work, draft, names or {})
    decided = _approve(work, meeting, draft, names or {})
    carryover.finish_minuted(work, minuted_proposals(meeting, draft.text))
    carryover.carry_over_postponed(work, postponed_topics(meeting, draft.text))
    drafts.delete(work, draft)
    record = record_to_print(work, number, is_added=is_added)
    applied = [each for each in decided if not each.obstacle]
    notes_import = NotesImport(
        items=tuple(_imported_items(draft, saved)),
        edited_items=tuple(_edited_decisions(draft)),
        has_statements=saved.is_new,
        replaced=saved.replaced,
        answers=answers_of(draft),
        next_meeting=statements.planned_after(work, meeting),
        stated_on=draft.stated_on,
        attendance_read=draft.read_attendance,
        attendance_before=meeting.attendance,
        attendance_after=record.meeting.attendance,
        has_text=bool(draft.text),
        added_meeting=is_added,
        is_template=draft.is_template,
        prepared_at=prepared_at(draft.text),
        approved=tuple(each.ref for each in applied if not each.is_reversal),
        unapproved=tuple(each for each in applied if each.is_reversal),
    )
    published = Published()
    if record.newest or not draft.is_attendance_only:
        published = version.publish(record, notes_import)
    stored = live.load_record(work, live.get_meeting(work, number))
    if stored.revision != record.revision:
        statement_rows.save(work.session, work.sig.id, saved.repeated)
    _send_to_guests(work, draft, stored)
    if published.is_posted:
        drafts.keep_for_undo(work, draft, stored)
    return _result(work, draft, stored, published, saved=saved, decided=decided)


def _ready_to_save(
    work: UserUnitOfWork, draft: NotesDraft, names: SlackNames, compose: Compose
) -> NotesDraft:
    if draft.is_download:
        raise InvalidTransitionError(OWN_DOWNLOAD.format(number=draft.meeting))
    if resends.is_outdated(work, draft):
        return resends.read_again(work, draft, names, compose)
    return draft


def _result(
    work: UserUnitOfWork,
    draft: NotesDraft,
    record: MinutesSource,
    published: Published,
    *,
    saved: SavedItems,
    decided: Sequence[Approval],
) -> ImportedNotes:
    # Many groups never approve their minutes, so silence leaves nothing out.
    is_raised = mentions("minutes|approved", draft.searched_text)
    rows = [
        row
        for row in draft.open_rows.values()
        if row.written or is_raised or not row.is_approval
    ]
    return ImportedNotes(
        sig_id=work.sig.id,
        record=record,
        is_posted=published.is_posted,
        is_held_back=published.has_unanswered_edits,
        is_attendance_only=draft.is_attendance_only,
        unanswered=sum(item.is_asked for item in draft.items) + len(rows),
        open_items=tuple(item for item in draft.items if item.is_asked),
        open_rows=tuple(rows),
        skipped=drafts.skipped_meetings(work, draft, record.meeting)
        if work.may(Permission.SCHEDULE_MEETINGS)
        else (),
        replaced_edits=len(draft.correction.lost) if draft.correction else 0,
        approvals=(*decided, *_overlooked(draft)),
        **saved.counts,
    )


def _send_to_guests(
    work: UserUnitOfWork, draft: NotesDraft, record: MinutesSource
) -> None:
    ticked = [*filter(draft.guests.get, draft.guests)]
    if ticked and work.may(Permission.APPROVE_MINUTES):
        circulation.send_to_guests(work, record, ticked)


def _remember_names(work: UserUnitOfWork, draft: NotesDraft, names: SlackNames) -> None:
    for item in draft.items:
        for name, key in item.identified:
            if item.selected and key in item.owners:
                owners.remember_name(work, name, key, names)


def _overlooked(draft: NotesDraft) -> Iterator[Approval]:
    """Yield the recommendations that stay open although a decision adopts them."""
    for each in draft.approvals:
        if not (each.selected or each.obstacle) and draft.states(each):
            yield replace(each, obstacle=_UNTICKED)


def _approve(
    work: UserUnitOfWork, meeting: Meeting, draft: NotesDraft, names: SlackNames
) -> tuple[Approval, ...]:
    """Apply the approvals, except of minutes with a change that awaits an answer."""
    allowed = []
    refused = []
    for each in draft.approvals:
        if each.selected and (obstacle := revisions.obstacle(work, each, names)):
            refused.append(replace(each, obstacle=obstacle))
        else:
            allowed.append(each)
    return *approvals.apply(work, meeting, allowed), *refused


def _meeting_of(work: UserUnitOfWork, draft: NotesDraft) -> tuple[Meeting, bool]:
    """Like ``held_meeting``, but a typed text doesn't end a meeting in progress."""
    if draft.is_edit and draft.meeting:
        meeting = minutes_commands.lock_meeting(work, draft.meeting)
        if meeting.status is MeetingStatus.IN_PROGRESS:
            return meeting, False
    return held_meeting(work, draft.meeting or draft.held_on)


def held_meeting(work: UserUnitOfWork, held: int | date) -> tuple[Meeting, bool]:
    """Return a meeting as held and locked, and whether it had to be added."""
    is_added = False
    if isinstance(held, date):
        existing = parser.find_meeting(parser.past_meetings(work), held)
        is_added = existing is None
        number = (existing or _add_meeting(work, held)).number
    else:
        number = held
    minutes_rows.lock(work.session, work.sig.id, number)
    meeting = get_by_number(work, number)
    if meeting.status is not MeetingStatus.HELD and not meeting.is_cancelled:
        meeting = live.close(work, meeting, ended_at=min(work.now, meeting.ends_at))
    minutes_rules.require_open(meeting)
    return meeting, is_added


def _add_meeting(work: UserUnitOfWork, day: date) -> Meeting:
    """Add a past meeting, at the group's usual time and without an announcement."""
    last = meeting_rows.last(work.session, work.sig.id)
    start = last.starts_local.time() if last else _DEFAULT_START
    zone = last.zone if last and zones.is_known(last.zone) else work.sig.zone
    neutral = shorten(f"{work.sig.name} meeting", 150)
    meeting = new_meeting(
        title=last.title if last and last.series_id else neutral,
        zone=zone,
        duration_minutes=last.duration_minutes if last else _DEFAULT_MINUTES,
        mode=last.mode if last else MeetingFormat.ONLINE.value,
        join_url=last.join_url if last else "",
        **start_fields(zones.resolve(datetime.combine(day, start), zone)),
    )
    added = meeting_rows.add(work.session, work.sig.id, meeting)
    work.audit("scheduled", "meeting", added.id)
    return added


def save_attendance(
    work: UserUnitOfWork, meeting: Meeting, new: Attendance, shown: Attendance
) -> None:
    """Apply the previewed changes, keeping any made to the attendance since."""
    if new == Attendance():
        return
    attendance = imports.merge_attendance(meeting.attendance, old=shown, new=new)
    mentioned = {*attendance.present, *attendance.apologies}
    absent = (c.key for c in work.active_clusters() if c.key not in mentioned)
    attendance = replace(attendance, absent=tuple(absent) if attendance.present else ())
    if attendance != meeting.attendance:
        attendance_rows.save(work.session, work.sig.id, meeting.id, attendance)
        work.audit("marked attendance", "meeting", meeting.id)


def _edited_decisions(draft: NotesDraft) -> Iterator[ImportedItem]:
    for item in draft.items if draft.is_edit else ():
        if item.is_decision and item.read:
            yield replace(item.read, numbers=item.numbers)


def _imported_items(draft: NotesDraft, saved: SavedItems) -> Iterator[ImportedItem]:
    """Yield the items that came from the notes, as the notes had them."""
    for index, item in enumerate(draft.items):
        is_open = item.choices or (item.questions and not item.selected)
        if item.read and not (is_open or item.is_done or draft.is_edit):
            numbers = saved.numbers.get(index, item.numbers)
            is_same_kind = item.is_decision == (
                item.read.kind is NotesItemKind.DECISION
            )
            yield replace(item.read, numbers=numbers if is_same_kind else ())

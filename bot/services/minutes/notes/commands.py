"""Save a draft in one transaction: attendance, decisions, actions and minutes."""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, time

from bot.domain import minutes as minutes_rules
from bot.domain.actions import ALL_CLUSTERS, ActionItem
from bot.domain.actions import rules as action_rules
from bot.domain.actions.drafts import MAX_TITLE
from bot.domain.actions.rules import ActionChange, ActionEvent
from bot.domain.common import zones
from bot.domain.common.permissions import Permission
from bot.domain.common.text import shorten
from bot.domain.group.cluster_profiles import sort_clusters
from bot.domain.meetings import (
    Attendance,
    Decision,
    DecisionStatus,
    Meeting,
    MeetingStatus,
    MinutesStatus,
)
from bot.domain.meetings.decisions import DecisionKind
from bot.domain.meetings.planning import MeetingFormat, new_meeting, start_fields
from bot.domain.minutes import MinutesSource
from bot.domain.minutes import drafts as rules
from bot.domain.minutes.drafts import (
    ImportedNotes,
    NotesDraft,
    NotesItem,
    NotesItemKind,
)
from bot.services import decisions, minutes
from bot.services.actions import common, creation
from bot.services.group import owners
from bot.services.group.unit_of_work import UserUnitOfWork, command
from bot.services.meetings import get_by_number
from bot.services.minutes import live
from bot.services.minutes.notes import drafts, parser
from storage import actions as action_rows
from storage import meetings as meeting_rows
from storage import minutes as minutes_rows
from storage.meetings import attendance as attendance_rows
from storage.meetings import decisions as decision_rows
from storage.minutes import drafts as draft_rows

# Generates the minutes from the meeting's record and the text of the notes.
Compose = Callable[[MinutesSource, str], str]
_CANCEL_REASON = "Not in the corrected minutes."
_DEFAULT_START, _DEFAULT_MINUTES = time(10), 90


@command(Permission.WRITE_MINUTES)
def save(
    work: UserUnitOfWork,
    *,
    token: str,
    compose: Compose,
    ticks: Mapping[int, bool] | None = None,
) -> ImportedNotes:
    """Save the ticked items of the caller's draft and post the minutes.

    An item that duplicates a stored decision or action updates it, so the same notes
    can be saved again. An attendance report or a transcript only changes the
    attendance.
    """
    draft = drafts.load(work, token).with_ticks(ticks or {})
    meeting = _held_meeting(work, draft)
    _save_attendance(work, meeting, draft.attendance)
    selected = [item for item in draft.items if item.selected]
    counts = _save_decisions(work, meeting, selected, token)
    counts += _save_actions(work, meeting, selected)
    draft_rows.delete(work.session, work.sig.id, work.caller.person.id, token)
    record = live.load_record(work, live.get_meeting(work, meeting.number))
    is_posted = False
    if record.newest or not draft.is_attendance_only:
        reason = f"From {draft.file_name or 'notes'}"
        is_draft = record.meeting.minutes_status is MinutesStatus.DRAFT
        is_posted = minutes.publish(
            work,
            record,
            compose(record, draft.text),
            reason=reason,
            is_posted=not (draft.is_attendance_only and is_draft),
        )
    return ImportedNotes(
        sig_id=work.sig.id,
        record=live.load_record(work, live.get_meeting(work, meeting.number)),
        is_posted=is_posted,
        is_attendance_only=draft.is_attendance_only,
        decisions=counts["decisions"],
        actions=counts["actions"],
        updated=counts["updated"],
        done=counts["done"],
    )


def _held_meeting(work: UserUnitOfWork, draft: NotesDraft) -> Meeting:
    """Return the draft's meeting as held, creating it if it was never scheduled."""
    existing = parser.find_meeting(parser.past_meetings(work), draft.held_on)
    number = draft.meeting or (existing or _add_meeting(work, draft.held_on)).number
    minutes_rows.lock(work.session, work.sig.id, number)
    meeting = get_by_number(work, number)
    if meeting.status is not MeetingStatus.HELD and not meeting.is_cancelled:
        meeting = live.close(work, meeting, ended_at=min(work.now, meeting.ends_at))
    minutes_rules.require_open(meeting)
    return meeting


def _add_meeting(work: UserUnitOfWork, day: date) -> Meeting:
    """Add a past meeting, at the group's usual time and without an announcement."""
    last = meeting_rows.last(work.session, work.sig.id)
    start = last.starts_local.time() if last else _DEFAULT_START
    zone = last.zone if last and zones.is_known(last.zone) else work.sig.zone
    meeting = new_meeting(
        title=last.title if last else shorten(f"{work.sig.name} meeting", 150),
        zone=zone,
        duration_minutes=last.duration_minutes if last else _DEFAULT_MINUTES,
        mode=last.mode if last else MeetingFormat.ONLINE.value,
        join_url=last.join_url if last else "",
        **start_fields(zones.resolve(datetime.combine(day, start), zone)),
    )
    added = meeting_rows.add(work.session, work.sig.id, meeting)
    work.audit("scheduled", "meeting", added.id)
    return added


def _save_attendance(
    work: UserUnitOfWork, meeting: Meeting, attendance: Attendance
) -> None:
    if attendance == Attendance():
        return
    mentioned = {*attendance.present, *attendance.apologies}
    absent = (c.key for c in work.active_clusters() if c.key not in mentioned)
    attendance = replace(attendance, absent=tuple(absent) if attendance.present else ())
    if attendance != meeting.attendance:
        attendance_rows.save(work.session, work.sig.id, meeting.id, attendance)
        work.audit("marked attendance", "meeting", meeting.id)


def _save_decisions(
    work: UserUnitOfWork, meeting: Meeting, selected: Sequence[NotesItem], token: str
) -> Counter[str]:
    stored, counts = {d.number: d for d in meeting.decisions}, Counter[str]()
    items = [item for item in selected if item.kind is NotesItemKind.DECISION]
    # Match again, as someone may have saved the same notes since the preview.
    for index, item in enumerate(rules.link_decisions(items, meeting.decisions)):
        existing = next(
            (stored[n] for n in item.numbers or items[index].numbers if n in stored),
            None,
        )
        if existing is None:
            new = Decision(
                number=0,
                text=item.text,
                kind=DecisionKind.CONSENSUS.value,
                status=DecisionStatus.ADOPTED,
                decided_on=meeting.starts_local.date(),
                author_id=work.caller.person.id,
            )
            source = f"notes:{token}:{work.caller.person.id}:{index}"
            added = decision_rows.add(
                work.session, work.sig.id, new, meeting_id=meeting.id, source=source
            )
            work.audit("recorded", "decision", added.decision.id)
            counts["decisions"] += 1
        elif existing.text != item.text and existing.kind == DecisionKind.CONSENSUS:
            reworded = decisions.store(
                work, replace(existing, text=item.text), "reworded"
            )
            stored[existing.number] = reworded.decision
            counts["updated"] += 1
    return counts


def _save_actions(
    work: UserUnitOfWork, meeting: Meeting, selected: Sequence[NotesItem]
) -> Counter[str]:
    session, sig_id, counts = work.session, work.sig.id, Counter[str]()
    items = rules.link_actions(
        [item for item in selected if item.kind is not NotesItemKind.DECISION],
        action_rows.all_actions(session, sig_id, meeting_id=meeting.id),
        meeting=meeting.number,
        cluster_of=owners.clusters_by_key(work),
    )
    default_due = drafts.next_meeting(work, meeting)
    for item in items:
        stored = [action_rows.find(session, sig_id, n) for n in item.numbers]
        if item.kind is NotesItemKind.ACTION:
            due = item.due or (stored[0].due_on if stored else default_due)
            counts += _save_action(
                work, meeting, replace(item, due=due), stored, is_dated=bool(item.due)
            )
        else:
            counts += _finish(work, meeting, item.kind, stored)
    return counts


def _save_action(
    work: UserUnitOfWork,
    meeting: Meeting,
    item: NotesItem,
    stored: Sequence[ActionItem],
    *,
    is_dated: bool,
) -> Counter[str]:
    """Add an action, once per cluster if it is for all, or update the stored ones."""
    if any(a.meeting != meeting.number for a in stored):
        # It belongs to an earlier meeting, so only update its due date.
        moved = [replace(a, due_on=item.due) for a in stored if is_dated and a.is_open]
        return Counter(updated=_update(work, stored, moved))
    names = work.directory().names
    keys = tuple(key for key in item.owners if key in names)
    targets: Sequence[str | None] = keys[:1]
    co_owners = keys[1:]
    if ALL_CLUSTERS in item.owners:
        targets = [*(c.key for c in sort_clusters(work.active_clusters()))]
    targets = targets or [a.owner for a in stored] or [None]
    title = shorten(item.text, MAX_TITLE)
    detail = item.text if title != item.text else ""
    if item.written:
        detail = f"{detail}\n\nOwner in the notes: {item.written}".strip()
    matched = [(a, a.owner) for a in stored if a.owner in targets]
    surplus = [a for a in stored if a.owner not in targets]
    missing = [key for key in targets if key not in {a.owner for a in stored}]
    changed = [
        replace(
            a,
            title=title,
            detail=detail or a.detail,
            owner=owner,
            co_owners=co_owners if item.owners else a.co_owners,
            due_on=item.due if is_dated else a.due_on,
        )
        for a, owner in (*matched, *zip(surplus, missing, strict=False))
    ]
    for owner in missing[len(surplus) :]:
        new = ActionItem(
            number=0,
            title=title,
            detail=detail,
            owner=owner,
            co_owners=co_owners,
            meeting=meeting.number,
            due_on=item.due,
            recorded_by=work.caller.person.id,
        )
        creation.add(work, new)
    _finish(work, meeting, NotesItemKind.CANCEL, surplus[len(missing) :])
    is_updated = _update(work, stored, changed)
    return Counter(actions=len(missing) > len(surplus), updated=is_updated)


def _update(
    work: UserUnitOfWork, stored: Sequence[ActionItem], changed: Sequence[ActionItem]
) -> bool:
    """Save the changed actions, notify new owners and return whether any changed."""
    before = {a.number: a for a in stored}
    different = [a for a in changed if a != before[a.number]]
    for action in different:
        is_reassigned = action.owner != before[action.number].owner
        view = common.store(
            work, action, ActionChange.ASSIGNED if is_reassigned else ActionChange.MOVED
        )
        if is_reassigned and action.is_open:
            common.notify(
                work, view, ActionChange.ASSIGNED, common.owner_ids(view, work.roster())
            )
    return bool(different)


def _finish(
    work: UserUnitOfWork,
    meeting: Meeting,
    kind: NotesItemKind,
    actions: Sequence[ActionItem],
) -> Counter[str]:
    """Mark open actions as done, so that the minutes list them, or cancel them."""
    is_done, still_open = kind is NotesItemKind.DONE, [a for a in actions if a.is_open]
    event, comment = (
        (ActionEvent.DONE, "") if is_done else (ActionEvent.CANCEL, _CANCEL_REASON)
    )
    day, by = meeting.starts_local.date(), work.caller.person.id
    for action in still_open:
        finished = action_rules.apply_event(
            action, event=event, today=day, by=by, words=comment
        )
        common.store(work, finished, action_rules.TRANSITIONS[event].verb)
    if is_done:
        ids = [a.id for a in still_open if a.meeting != meeting.number]
        action_rows.uncarry(work.session, meeting.id, action_id=ids)
        action_rows.carry(work.session, meeting.id, left_open=(), read_out=ids)
    return Counter({"done" if is_done else "updated": bool(still_open)})

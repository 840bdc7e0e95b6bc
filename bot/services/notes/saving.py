"""Save a draft in one transaction: attendance, decisions, actions and minutes."""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, time

from bot.domain import minutes as minutes_rules
from bot.domain import minutes_drafts as rules
from bot.domain import zones
from bot.domain.actions import ALL_CLUSTERS, ActionItem, states
from bot.domain.actions.drafts import MAX_TITLE
from bot.domain.actions.states import Event, Verb
from bot.domain.decisions import DecisionKind
from bot.domain.meetings import (
    Attendance,
    Decision,
    DecisionStatus,
    Meeting,
    MeetingStatus,
    MinutesStatus,
)
from bot.domain.meetings.schedules import Mode, beginning, new_meeting
from bot.domain.minutes import Record
from bot.domain.minutes_drafts import Imported, Item, ItemKind, NotesDraft
from bot.domain.permissions import Permission
from bot.domain.registers.clusters import ordered
from bot.domain.text import shortened
from bot.services import decisions, holding, minutes, owners
from bot.services.actions import common, recording
from bot.services.meetings import numbered
from bot.services.notes import drafts, reading
from bot.services.work import Asked, saves
from storage import actions as action_rows
from storage import attendance as attendance_rows
from storage import decisions as decision_rows
from storage import meetings as meeting_rows
from storage import minutes as minutes_rows
from storage import minutes_drafts as rows

# Generates the minutes from the meeting's record and the text of the notes.
Compose = Callable[[Record, str], str]
_LEFT_OUT = "Not in the corrected minutes."
_USUAL_START, _USUAL_MINUTES = time(10), 90


@saves(Permission.WRITE_MINUTES)
def save(
    work: Asked,
    *,
    token: str,
    compose: Compose,
    ticks: Mapping[int, bool] | None = None,
) -> Imported:
    """Save the ticked items of the caller's draft and post the minutes.

    An item that duplicates a stored decision or action updates it, so the same notes
    can be saved again. An attendance report or a transcript only changes the
    attendance.
    """
    draft = drafts.load(work, token).ticked(ticks or {})
    meeting = _held_meeting(work, draft)
    _save_attendance(work, meeting, draft.attendance)
    chosen = [each for each in draft.items if each.selected]
    counts = _save_decisions(work, meeting, chosen, token)
    counts += _save_actions(work, meeting, chosen)
    rows.delete(work.session, work.sig.id, work.caller.person.id, token)
    record = holding.record_of(work, holding.current(work, meeting.number))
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
    return Imported(
        sig_id=work.sig.id,
        record=holding.record_of(work, holding.current(work, meeting.number)),
        is_posted=is_posted,
        is_attendance_only=draft.is_attendance_only,
        decisions=counts["decisions"],
        actions=counts["actions"],
        updated=counts["updated"],
        done=counts["done"],
    )


def _held_meeting(work: Asked, draft: NotesDraft) -> Meeting:
    """Return the draft's meeting as held, creating it if it was never scheduled."""
    existing = reading.chosen(reading.past_meetings(work), draft.held_on)
    number = draft.meeting or (existing or _add_meeting(work, draft.held_on)).number
    minutes_rows.lock(work.session, work.sig.id, number)
    meeting = numbered(work, number)
    if meeting.status is not MeetingStatus.HELD and not meeting.is_cancelled:
        meeting = holding.close(work, meeting, ended_at=min(work.now, meeting.ends_at))
    minutes_rules.require_open(meeting)
    return meeting


def _add_meeting(work: Asked, day: date) -> Meeting:
    """Add a past meeting, at the group's usual time and without an announcement."""
    last = meeting_rows.last(work.session, work.sig.id)
    start = last.starts_local.time() if last else _USUAL_START
    zone = last.zone if last and zones.is_known(last.zone) else work.sig.zone
    meeting = new_meeting(
        title=last.title if last else shortened(f"{work.sig.name} meeting", 150),
        zone=zone,
        duration_minutes=last.duration_minutes if last else _USUAL_MINUTES,
        mode=last.mode if last else Mode.ONLINE.value,
        join_url=last.join_url if last else "",
        **beginning(zones.resolve(datetime.combine(day, start), zone)),
    )
    added = meeting_rows.add(work.session, work.sig.id, meeting)
    work.log("scheduled", "meeting", added.id)
    return added


def _save_attendance(work: Asked, meeting: Meeting, attendance: Attendance) -> None:
    if attendance == Attendance():
        return
    listed = {*attendance.present, *attendance.apologies}
    absent = (e.key for e in work.active_clusters() if e.key not in listed)
    attendance = replace(attendance, absent=tuple(absent) if attendance.present else ())
    if attendance != meeting.attendance:
        attendance_rows.save(work.session, work.sig.id, meeting.id, attendance)
        work.log("marked attendance", "meeting", meeting.id)


def _save_decisions(
    work: Asked, meeting: Meeting, chosen: Sequence[Item], token: str
) -> Counter[str]:
    stored, counts = {each.number: each for each in meeting.decisions}, Counter[str]()
    items = [each for each in chosen if each.kind is ItemKind.DECISION]
    # Match again, as someone may have saved the same notes since the preview.
    for index, item in enumerate(rules.link_decisions(items, meeting.decisions)):
        existing = next(
            (stored[e] for e in item.numbers or items[index].numbers if e in stored),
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
            work.log("recorded", "decision", added.decision.id)
            counts["decisions"] += 1
        elif existing.text != item.text and existing.kind == DecisionKind.CONSENSUS:
            reworded = decisions.store(
                work, replace(existing, text=item.text), "reworded"
            )
            stored[existing.number] = reworded.decision
            counts["updated"] += 1
    return counts


def _save_actions(
    work: Asked, meeting: Meeting, chosen: Sequence[Item]
) -> Counter[str]:
    session, sig_id, counts = work.session, work.sig.id, Counter[str]()
    items = rules.link_actions(
        [each for each in chosen if each.kind is not ItemKind.DECISION],
        action_rows.all_actions(session, sig_id, meeting_id=meeting.id),
        meeting=meeting.number,
        cluster_of=owners.clusters_by_key(work),
    )
    usual_due = drafts.next_meeting(work, meeting)
    for item in items:
        stored = [action_rows.find(session, sig_id, each) for each in item.numbers]
        if item.kind is ItemKind.ACTION:
            due = item.due or (stored[0].due_on if stored else usual_due)
            counts += _save_action(
                work, meeting, replace(item, due=due), stored, is_dated=bool(item.due)
            )
        else:
            counts += _finish(work, meeting, item.kind, stored)
    return counts


def _save_action(
    work: Asked,
    meeting: Meeting,
    item: Item,
    stored: Sequence[ActionItem],
    *,
    is_dated: bool,
) -> Counter[str]:
    """Add an action, once per cluster if it is for all, or update the stored ones."""
    if any(each.meeting != meeting.number for each in stored):
        # It belongs to an earlier meeting, so only update its due date.
        moved = [replace(e, due_on=item.due) for e in stored if is_dated and e.is_open]
        return Counter(updated=_update(work, stored, moved))
    names = work.directory().names
    keys = tuple(each for each in item.owners if each in names)
    wanted: Sequence[str | None] = keys[:1]
    helpers = keys[1:]
    if ALL_CLUSTERS in item.owners:
        wanted = [*(each.key for each in ordered(work.active_clusters()))]
    wanted = wanted or [each.owner for each in stored] or [None]
    title = shortened(item.text, MAX_TITLE)
    detail = item.text if title != item.text else ""
    if item.written:
        detail = f"{detail}\n\nOwner in the notes: {item.written}".strip()
    kept = [(each, each.owner) for each in stored if each.owner in wanted]
    spare = [each for each in stored if each.owner not in wanted]
    missing = [each for each in wanted if each not in {e.owner for e in stored}]
    changed = [
        replace(
            each,
            title=title,
            detail=detail or each.detail,
            owner=owner,
            co_owners=helpers if item.owners else each.co_owners,
            due_on=item.due if is_dated else each.due_on,
        )
        for each, owner in (*kept, *zip(spare, missing, strict=False))
    ]
    for owner in missing[len(spare) :]:
        new = ActionItem(
            number=0,
            title=title,
            detail=detail,
            owner=owner,
            co_owners=helpers,
            meeting=meeting.number,
            due_on=item.due,
            recorded_by=work.caller.person.id,
        )
        recording.add(work, new)
    _finish(work, meeting, ItemKind.CANCEL, spare[len(missing) :])
    is_updated = _update(work, stored, changed)
    return Counter(actions=len(missing) > len(spare), updated=is_updated)


def _update(
    work: Asked, stored: Sequence[ActionItem], changed: Sequence[ActionItem]
) -> bool:
    """Save the changed actions, notify new owners and return whether any changed."""
    before = {each.number: each for each in stored}
    different = [each for each in changed if each != before[each.number]]
    for each in different:
        is_reassigned = each.owner != before[each.number].owner
        view = common.store(work, each, Verb.ASSIGNED if is_reassigned else Verb.MOVED)
        if is_reassigned and each.is_open:
            common.tell(work, view, Verb.ASSIGNED, common.readers(view, work.roster()))
    return bool(different)


def _finish(
    work: Asked, meeting: Meeting, kind: ItemKind, actions: Sequence[ActionItem]
) -> Counter[str]:
    """Mark open actions as done, so that the minutes list them, or cancel them."""
    is_done, still_open = kind is ItemKind.DONE, [e for e in actions if e.is_open]
    event, words = (Event.DONE, "") if is_done else (Event.CANCEL, _LEFT_OUT)
    day, by = meeting.starts_local.date(), work.caller.person.id
    for each in still_open:
        finished = states.after(each, event=event, today=day, by=by, words=words)
        common.store(work, finished, states.STEPS[event].verb)
    if is_done:
        ids = [each.id for each in still_open if each.meeting != meeting.number]
        action_rows.uncarry(work.session, meeting.id, action_id=ids)
        action_rows.carry(work.session, meeting.id, left_open=(), read_out=ids)
    return Counter({"done" if is_done else "updated": bool(still_open)})

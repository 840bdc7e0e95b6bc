"""Save the ticked items of a draft as decisions and action items."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from bot.domain.actions import ALL_CLUSTERS, ActionItem, ActionStatus
from bot.domain.actions import rules as action_rules
from bot.domain.actions.drafts import MAX_TITLE
from bot.domain.actions.rules import ActionChange, ActionEvent
from bot.domain.common.text import shorten
from bot.domain.group.cluster_profiles import sort_clusters
from bot.domain.meetings import Decision, DecisionStatus, Meeting
from bot.domain.meetings.decisions import NOTES_SOURCE, DecisionKind
from bot.domain.minutes import corrections, reopening
from bot.domain.minutes import drafts as minutes_drafts
from bot.domain.minutes.drafts import OWNER_NOTE, NotesDraft, NotesItem
from bot.domain.minutes.history import orphaned_actions, resent_actions
from bot.domain.minutes.imports import (
    ActionCancelReason,
    ItemValues,
    NotesItemKind,
)
from bot.services import decisions
from bot.services.actions import common as action_common
from bot.services.actions import creation
from bot.services.group import owners
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork
from bot.services.minutes.notes import drafts
from storage.actions import records as action_rows
from storage.meetings import decisions as decision_rows
from storage.minutes import records as minutes_rows


@dataclass(slots=True)
class SavedItems:
    """How many items had each effect, and their records' numbers by item index."""

    counts: Counter[str] = field(default_factory=Counter)
    numbers: dict[int, tuple[int, ...]] = field(default_factory=dict)


def save_items(work: UserUnitOfWork, meeting: Meeting, draft: NotesDraft) -> SavedItems:
    """Save the ticked items; stored records change only as the preview showed."""
    saved = SavedItems()
    ticked = {index: item for index, item in enumerate(draft.items) if item.selected}
    proposed = {
        i: item for i, item in ticked.items() if item.kind is NotesItemKind.DECISION
    }
    dropped = {
        i: item.numbers[0]
        for i, item in ticked.items()
        if item.kind is NotesItemKind.WITHDRAW
    }
    # Reopen first, or a new due date would count as a change by someone else.
    order = sorted(ticked, key=lambda i: ticked[i].kind is not NotesItemKind.REOPEN)
    actions = {i: ticked[i] for i in order if i not in proposed and i not in dropped}
    # Match again, as someone may have saved the same notes since the preview.
    linked = minutes_drafts.link_decisions([*proposed.values()], meeting.decisions)
    for index, match in zip(proposed, linked, strict=True):
        source = f"{NOTES_SOURCE}{draft.token}:{work.caller.person.id}:{index}"
        item = _as_previewed(match, proposed[index])
        saved.numbers[index] = _save_decision(work, meeting, item, source, saved.counts)
    for number in dropped.values():
        decision = decision_rows.lock(work.session, work.sig.id, number).decision
        saved.counts["withdrawn"] += withdraw_decision(work, decision)
    _move_kept_actions(work, meeting, draft)
    # An unticked action's record is not that of a similar one under another heading.
    shown = {
        n for i in draft.items if i.kind is NotesItemKind.ACTION for n in i.numbers
    }
    stored = action_rows.all_actions(work.session, work.sig.id, meeting_id=meeting.id)
    linked = minutes_drafts.link_actions(
        [*actions.values()],
        [action for action in stored if action.number not in shown],
        meeting=meeting.number,
        cluster_of=owners.clusters_by_key(work),
    )
    for index, match in zip(actions, linked, strict=True):
        item = _as_previewed(match, actions[index])
        saved.numbers[index] = _save_action(work, meeting, item, saved.counts)
    return saved


def withdraw_decision(work: UnitOfWork, decision: Decision) -> bool:
    """Withdraw a decision unless another depends on it; return whether it was."""
    if decision.status is not DecisionStatus.ADOPTED or decision.supersedes is not None:
        return False
    decisions.store(work, replace(decision, status=DecisionStatus.REJECTED), "withdrew")
    minutes_rows.detach_decision(work.session, decision.id)
    return True


def close_again(
    work: UserUnitOfWork, meeting: Meeting, action: ActionItem, status: ActionStatus
) -> None:
    """Close an action as the notes had, before corrected ones reopened it."""
    kind = NotesItemKind.DONE if status is ActionStatus.DONE else NotesItemKind.CANCEL
    _finish(work, meeting, kind, [action], ActionCancelReason.REPORTED)


def leave_open(work: UnitOfWork, meeting: Meeting, action: ActionItem) -> None:
    """Record that a meeting carried an earlier action forward after all."""
    if action.meeting != meeting.number:
        action_rows.uncarry(work.session, meeting.id, action_id=[action.id])
        action_rows.carry(work.session, meeting.id, left_open=[action.id], read_out=())


def _move_kept_actions(
    work: UserUnitOfWork, meeting: Meeting, draft: NotesDraft
) -> None:
    """Take over the actions that stayed when these notes left the wrong meeting."""
    imports = minutes_rows.all_imports(work.session, work.sig.id)
    texts = {item.read.read.text for item in draft.items if item.read}
    resent = resent_actions(imports, texts) & orphaned_actions(imports)
    for item in draft.items:
        if item.kind is not NotesItemKind.ACTION or item.is_earlier:
            continue
        for number in sorted(resent.intersection(item.numbers)):
            action = action_rows.find(work.session, work.sig.id, number)
            if action.meeting != meeting.number:
                moved = replace(action, meeting=meeting.number, agenda_item=None)
                action_common.store(work, moved, ActionChange.EDITED)
                action_rows.uncarry(work.session, meeting.id, action_id=[action.id])


def _as_previewed(linked: NotesItem, previewed: NotesItem) -> NotesItem:
    """Return an item that was previewed as new so that it changes no stored record."""
    if previewed.numbers or not linked.numbers:
        return linked
    if previewed.read is None:  # added by hand, so it is meant to be new
        return previewed
    return replace(linked, current=linked.values)


def _save_decision(
    work: UserUnitOfWork,
    meeting: Meeting,
    item: NotesItem,
    source: str,
    counts: Counter[str],
) -> tuple[int, ...]:
    """Add or reword a decision, and return its number."""
    existing = next((d for d in meeting.decisions if d.number in item.numbers), None)
    if existing is not None:
        text = corrections.changes_to_apply(item, ItemValues(text=existing.text)).text
        if text and existing.kind == DecisionKind.CONSENSUS:
            decisions.store(work, replace(existing, text=text), "reworded")
            counts["updated"] += 1
        return (existing.number,)
    new = Decision(
        number=0,
        text=item.text,
        kind=DecisionKind.CONSENSUS.value,
        status=DecisionStatus.ADOPTED,
        decided_on=meeting.starts_local.date(),
        author_id=work.caller.person.id,
    )
    added = decision_rows.add(
        work.session, work.sig.id, new, meeting_id=meeting.id, source=source
    )
    work.audit("recorded", "decision", added.decision.id)
    counts["decisions"] += 1
    return (added.decision.number,)


def _save_action(
    work: UserUnitOfWork, meeting: Meeting, item: NotesItem, counts: Counter[str]
) -> tuple[int, ...]:
    """Add, update, finish or reopen an action, and return the numbers of its copies."""
    stored = [action_rows.find(work.session, work.sig.id, n) for n in item.numbers]
    if item.kind is NotesItemKind.REOPEN:
        counts["reopened"] += _reopen(work, meeting, stored)
        return item.numbers
    if item.kind is not NotesItemKind.ACTION:
        reason = (
            ActionCancelReason.REPORTED
            if item.is_cancelled
            else ActionCancelReason.OMITTED
        )
        if _finish(work, meeting, item.kind, stored, reason):
            counts["done" if item.kind is NotesItemKind.DONE else "cancelled"] += 1
        return item.numbers
    if stored:
        numbers, is_updated = _update(work, meeting, item, stored)
        if is_updated:
            counts["updated"] += 1
        return numbers
    title, detail = _title_and_detail(item)
    new = ActionItem(
        number=0,
        title=title,
        detail=detail,
        meeting=meeting.number,
        due_on=item.due or drafts.next_meeting(work, meeting),
    )
    targets, co_owners = _assignees(work, item.owners)
    counts["actions"] += 1
    return tuple(_add(work, new, owner, co_owners) for owner in targets or [None])


def _title_and_detail(item: NotesItem) -> tuple[str, str]:
    title = shorten(item.text, MAX_TITLE)
    detail = item.text if title != item.text else ""
    if item.written:
        detail = f"{detail}\n\n{OWNER_NOTE}{item.written}".strip()
    return title, detail


def _assignees(
    work: UserUnitOfWork, keys: Sequence[str]
) -> tuple[Sequence[str | None], tuple[str, ...]]:
    """Return the owner of each copy of an action, and its co-owners."""
    if ALL_CLUSTERS in keys:
        return [cluster.key for cluster in sort_clusters(work.active_clusters())], ()
    known = tuple(key for key in keys if key in work.directory().names)
    return known[:1], known[1:]


def _add(
    work: UserUnitOfWork,
    action: ActionItem,
    owner: str | None,
    co_owners: tuple[str, ...],
) -> int:
    new = ActionItem(
        number=0,
        title=action.title,
        detail=action.detail,
        owner=owner,
        co_owners=co_owners,
        meeting=action.meeting,
        due_on=action.due_on,
        recorded_by=work.caller.person.id,
    )
    return creation.add(work, new).view.action.number


def _update(
    work: UserUnitOfWork,
    meeting: Meeting,
    item: NotesItem,
    stored: Sequence[ActionItem],
) -> tuple[tuple[int, ...], bool]:
    """Apply the previewed changes; return the copies' numbers and if any changed."""
    current = corrections.action_values(stored)
    changes = corrections.changes_to_apply(item, current)
    if any(action.meeting != meeting.number for action in stored):
        changes = ItemValues(due=changes.due)  # the rest belongs to an earlier meeting
    copies = []
    for action in stored:
        copy = action
        if changes.text:
            title, detail = _title_and_detail(item)
            copy = replace(copy, title=title, detail=detail or action.detail)
        if changes.due and action.due_on == current.due:
            copy = replace(copy, due_on=changes.due)
        copies.append(copy)
    targets, co_owners = _assignees(work, changes.owners)
    added: list[int] = []
    surplus: list[ActionItem] = []
    if targets:
        missing = [key for key in targets if key not in {c.owner for c in copies}]
        spare = [copy for copy in copies if copy.owner not in targets]
        added = [_add(work, copies[0], key, co_owners) for key in missing[len(spare) :]]
        surplus = spare[len(missing) :]
        new_owners = {c.number: key for c, key in zip(spare, missing, strict=False)}
        copies = [
            replace(
                copy, owner=new_owners.get(copy.number, copy.owner), co_owners=co_owners
            )
            for copy in copies
            if copy not in surplus
        ]
    _finish(work, meeting, NotesItemKind.CANCEL, surplus, ActionCancelReason.OMITTED)
    is_changed = _store(work, stored, copies)
    numbers = (*(copy.number for copy in copies), *added)
    return numbers, is_changed or bool(added or surplus)


def _store(
    work: UserUnitOfWork, stored: Sequence[ActionItem], changed: Sequence[ActionItem]
) -> bool:
    """Save the changed actions, notify new owners and return whether any changed."""
    before = {a.number: a for a in stored}
    different = [a for a in changed if a != before[a.number]]
    for action in different:
        is_reassigned = action.owner != before[action.number].owner
        view = action_common.store(
            work, action, ActionChange.ASSIGNED if is_reassigned else ActionChange.MOVED
        )
        if is_reassigned and action.is_open:
            old = action_common.view_of(work, before[action.number])
            action_common.notify_of_reassignment(work, old, view)
    return bool(different)


def _finish(
    work: UserUnitOfWork,
    meeting: Meeting,
    kind: NotesItemKind,
    actions: Sequence[ActionItem],
    reason: ActionCancelReason,
) -> bool:
    """Mark open actions as done or cancel them; return whether there were any."""
    is_done = kind is NotesItemKind.DONE
    still_open = [a for a in actions if a.is_open]
    event, comment = (ActionEvent.DONE, "") if is_done else (ActionEvent.CANCEL, reason)
    day = meeting.starts_local.date()
    by = work.caller.person.id
    for action in still_open:
        finished = action_rules.apply_event(
            action, event=event, today=day, by=by, words=comment
        )
        verb = action_rules.TRANSITIONS[event].verb
        view = action_common.store(work, finished, verb)
        if not is_done:  # or the owner would carry on with it
            owner_ids = action_common.owner_ids(view, work.roster())
            action_common.notify(work, view, verb, owner_ids)
    if is_done:  # so that the minutes list them
        ids = [a.id for a in still_open if a.meeting != meeting.number]
        action_rows.uncarry(work.session, meeting.id, action_id=ids)
        action_rows.carry(work.session, meeting.id, left_open=(), read_out=ids)
    return bool(still_open)


def _reopen(
    work: UserUnitOfWork, meeting: Meeting, actions: Sequence[ActionItem]
) -> bool:
    """Reopen actions and notify their owners; return whether there were any."""
    versions = minutes_rows.versions(work.session, meeting.id)
    earlier = corrections.imports_in_force(versions)
    # Check again, as an owner may have added a result since the preview.
    closed = [*reopening.closed_by_notes(actions, earlier, meeting)]
    for action in closed:
        reopened = action_rules.apply_event(
            action, ActionEvent.REOPEN, today=work.today
        )
        leave_open(work, meeting, action)
        view = action_common.store(work, reopened, ActionChange.REOPENED)
        owner_ids = action_common.owner_ids(view, work.roster())
        action_common.notify(work, view, ActionChange.REOPENED, owner_ids)
    return bool(closed)

"""Find what an edit to the text of minutes changes in their decisions and actions."""

import html
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from bot.domain.actions import ActionStatus
from bot.domain.common.permissions import Permission
from bot.domain.meetings.decisions import DecisionKind
from bot.domain.minutes import MinutesSource, conflicts, edits, linking, outcomes
from bot.domain.minutes.corrections import imports_in_force
from bot.domain.minutes.decision_list import wordings_in
from bot.domain.minutes.drafts import (
    ITEM_FIELDS,
    MAX_DECISION,
    MAX_NOTES,
    NotesDraft,
    NotesItem,
)
from bot.domain.minutes.entries import Entry, is_rewritten, read_entries
from bot.domain.minutes.history import History
from bot.domain.minutes.imports import ImportedItem, ItemValues, NotesItemKind
from bot.domain.minutes.notes.actions import read_due
from bot.domain.minutes.notes.template.places import introduction
from bot.services.group import owners
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import UserUnitOfWork, query
from bot.services.minutes import approvals, live
from bot.services.minutes.notes import items as note_items
from bot.services.minutes.notes import parser
from bot.services.minutes.notes.commands import Compose
from storage.actions import statements as statement_rows


@query(Permission.WRITE_MINUTES)
def changes(
    work: UserUnitOfWork, *, number: int, names: SlackNames, compose: Compose
) -> NotesDraft | None:
    """Return a draft that makes the records follow the edited text, if they differ."""
    record = live.load_record(work, live.get_meeting(work, number))
    if record.newest is None:
        return None
    body = record.newest.body
    earlier = edits.last_applied(record.versions) or compose(
        replace(record, versions=()), ""
    )
    draft = NotesDraft(
        token=parser.new_token(),
        meeting=number,
        held_on=record.meeting.starts_local.date(),
        edit_of=record.revision,
        basis=statement_rows.version(work.session, work.sig.id),
    )
    history = note_items.history_of(work, draft)
    items: list[NotesItem] = []
    is_edited = edits.notes_text(earlier) != edits.notes_text(body)
    if is_edited and any(map(edits.is_from_notes, record.versions)):
        old, new = (_read_notes(work, record, text, names) for text in (earlier, body))
        items += _changed_items(old.items if old else (), new.items if new else ())
        if old and new:
            marked = (each for each in new.approvals if each not in old.approvals)
            draft = replace(draft, approvals=tuple(marked))
    found = {(item.is_decision, item.numbers) for item in items}
    for item in _changed_entries(work, draft, history, (earlier, body), names):
        if item.kind is NotesItemKind.DECISION:
            items = [each for each in items if not _is_same_decision(each, item)]
            items.append(item)
        elif (item.is_decision, item.numbers) not in found:
            items.append(item)
    draft = outcomes.describe(replace(draft, items=tuple(items)), history)
    if restored := record.newest.notes_import:
        stated = dict.fromkeys(restored.approved, True)
        offers = approvals.propose(work, draft.held_on, stated, restored.approved)
        draft = replace(draft, approvals=tuple(a for a in offers if not a.is_reversal))
    return draft if draft.items or draft.approvals else None


def _changed_entries(
    work: UserUnitOfWork,
    draft: NotesDraft,
    history: History,
    texts: tuple[str, str],
    names: SlackNames,
) -> Iterator[NotesItem]:
    """Yield an item for each numbered line that differs between two texts."""
    if is_rewritten(texts[1]):  # that withdraws nothing
        return
    before, after = map(read_entries, texts)
    for ref, old in before.items():
        new = after.get(ref)
        if new and new.is_same_apart_from_remark(old):
            continue
        if ref.startswith("D"):
            item = _decision(int(ref[2:]), new, history)
        else:
            item = _action(int(ref[2:]), history)
            if item and new:
                item = _edited(work, item, old, new, names=names, day=draft.held_on)
                item = linking.with_edited_owners(item, history)
            elif item:
                item = replace(item, is_omitted=True)
        if item:
            yield item


def _is_same_decision(item: NotesItem, entry: NotesItem) -> bool:
    """Whether an item from the notes is the edited entry, before or after the edit."""
    is_same = item.numbers == entry.numbers or item.text == entry.text
    return item.is_decision and is_same


def _read_notes(
    work: UserUnitOfWork, record: MinutesSource, body: str, names: SlackNames
) -> NotesDraft | None:
    """Read the notes in a version of the minutes, if it has any."""
    text = edits.notes_text(body)
    if not text:
        return None
    imports = [each for each in imports_in_force(record.versions) if each.has_text]
    if imports and imports[0].is_template:  # its hints were left out
        text = f"{introduction(imports[0].prepared_at)}\n\n{text}"
    number = record.meeting.number
    return parser.read(work, text[:MAX_NOTES], names=names, held=number, part=0)


def _changed_items(
    before: Sequence[NotesItem], after: Sequence[NotesItem]
) -> Iterator[NotesItem]:
    """Yield the items that the notes in the minutes give only since the edit."""
    for item in after:
        if item.kind is NotesItemKind.DECISION:
            if all(item.read != each.read for each in before):
                is_ticked = item.selected or item.is_conflict
                yield replace(item, text=item.cells.text, selected=is_ticked)
        elif item not in before:
            yield _as_correction(item, before)


def _as_correction(item: NotesItem, before: Sequence[NotesItem]) -> NotesItem:
    """Mark the cells of a stored action's row that an edit has changed."""
    rows = (each for each in before if not each.is_decision)
    old = next((each for each in rows if {*each.records} & {*item.records}), None)
    if old is None or item.is_decision or not item.read:
        return item
    values = {
        name: getattr(item.cells, name)
        for name in ITEM_FIELDS
        if getattr(item.cells, name) != getattr(old.cells, name)
    }
    corrected = [*values]
    if (item.status, item.closed_for) != (old.status, old.closed_for):
        corrected.append("status")
    return replace(item, **values, corrected=tuple(corrected), is_linked_by_hand=True)


def _decision(number: int, entry: Entry | None, history: History) -> NotesItem | None:
    recorded = history.decisions.get(number)
    if recorded is None or recorded.meeting != history.blank.meeting:
        return None
    text = recorded.decision.text
    item = NotesItem(kind=NotesItemKind.WITHDRAW, text=text, numbers=(number,))
    if entry is None:
        return item if history.depends_on(recorded) else None
    wordings = wordings_in(entry.line, recorded.decision) or [entry.markdown]
    edited = [html.unescape(each) for each in wordings]
    if text in edited or recorded.decision.kind != DecisionKind.CONSENSUS:
        return None
    current = ItemValues(text=text)
    return replace(
        item,
        kind=NotesItemKind.DECISION,
        text=edited[0][:MAX_DECISION],
        current=current,
        read=ImportedItem(kind=NotesItemKind.DECISION, read=current),
    )


def _action(number: int, history: History) -> NotesItem | None:
    """Return an item that repeats what the minutes in force say about an action."""
    if number not in history.actions:
        return None
    item = NotesItem(kind=NotesItemKind.ACTION, text="")
    if said := history.earlier_version(number):
        cells = conflicts.cells_of(said)
        item = replace(
            item,
            text=cells.text,
            owners=cells.owners,
            due=cells.due,
            read=None
            if said.is_added_by_hand
            else ImportedItem(kind=item.kind, read=cells),
            row=said.row,
            written=said.owner_text,
            due_text=said.due_text,
            read_status=said.read_status,
            is_done=said.closes and not said.is_partial,
            is_cancelled=said.status is ActionStatus.CANCELLED,
        )
    return linking.link_by_hand(item, number, history)


def _edited(
    work: UserUnitOfWork,
    item: NotesItem,
    old: Entry,
    new: Entry,
    *,
    names: SlackNames,
    day: date,
) -> NotesItem:
    """Apply an edit to a line such as "Book a room (Harbour Cluster, due 3 May)"."""
    old_owner, _, old_due = old.details.partition(", due ")
    owner, _, due = new.details.partition(", due ")
    values: dict[str, Any] = {}
    if new.text != old.text:
        values["text"] = new.text[:MAX_DECISION]
    if due != old_due and (due_on := read_due(due, day)):
        values["due"] = due_on
    if owner != old_owner:
        matches = owners.index_of(work, names).resolve_each(owner)
        keys = [owners.key_of(m.owner, work.directory()) for m in matches if m.owner]
        values |= {"owners": tuple(keys)} if keys else {"written": owner}
    return replace(item, **values, edited=tuple(values))

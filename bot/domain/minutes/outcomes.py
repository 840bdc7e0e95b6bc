"""Turn the actions of a draft into statements, and work out what those would change."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date

from bot.domain.actions import ALL_CLUSTERS, ActionItem, ActionStatus
from bot.domain.actions.statements import (
    ActionCancelReason,
    Statement,
    StatementKind,
    compute_action,
    full_text,
    origin_of,
    owners_of,
    sources_of,
)
from bot.domain.minutes import scope
from bot.domain.minutes.corrections import action_values
from bot.domain.minutes.drafts import ITEM_FIELDS, NotesDraft, NotesItem
from bot.domain.minutes.history import History
from bot.domain.minutes.imports import NotesItemKind
from bot.domain.minutes.notes.duplicates import keywords

# Stands for an action's number in a preview, where it may not have one yet.
_UNNUMBERED = 1
_KINDS = {
    ActionStatus.DONE: NotesItemKind.DONE,
    ActionStatus.CANCELLED: NotesItemKind.CANCEL,
}


def statements_of(item: NotesItem, history: History) -> Iterator[list[Statement]]:
    """Yield the statements for each copy of an action, the item's own first.

    A copy that does not exist yet has no number.
    """
    for number, owners in _copies(item, history):
        statement = _statement(item, number, owners or (), history)
        if owners is None:
            statement = replace(
                statement,
                fields=("status",),
                status=ActionStatus.CANCELLED,
                reason=ActionCancelReason.OMITTED,
            )
        said = [statement, *_adopted(item, statement, history)]
        if number is None:
            said += scope.inherited_statements(item, history)
        others = history.others(number) if number else []
        if item.is_fresh:
            said += _overwritten(statement, others)
        elif _is_closed_again(item, others):
            said += _overwritten(replace(statement, fields=("status",)), others)
        sources = sources_of([*others, *said])
        # An edit in the preview is deliberate, even if its cell is only a copy.
        edited = [name for name in item.edited if name in statement.fields]
        if lost := tuple(name for name in edited if sources.get(name) is not statement):
            change = replace(statement, kind=StatementKind.CHANGED, at=history.now)
            said.append(replace(change, fields=lost))
        yield said


def _overwritten(statement: Statement, others: Sequence[Statement]) -> list[Statement]:
    """Apply the cells of a new template that only look like a copy of older minutes."""
    sources = sources_of([*(s for s in others if s.at <= statement.at), statement])
    lost = [name for name in statement.fields if sources.get(name) is not statement]
    is_closed = "status" in sources and sources["status"].closes
    if "status" in lost and (is_closed or not statement.closes):
        lost.remove("status")
    change = replace(statement, kind=StatementKind.CHANGED, fields=tuple(lost))
    return [change] if lost else []


def _is_closed_again(item: NotesItem, others: Sequence[Statement]) -> bool:
    """Whether the date in its status shows that it was written after a reopening."""
    source = sources_of(others).get("status")
    is_later = source and item.done_on and source.at.date() <= item.done_on
    return item.is_done and not item.closed_for and bool(is_later)


def is_unmatched(item: NotesItem) -> bool:
    """Whether an item is only noted, in case its action is saved later."""
    is_task = item.selected and item.text and not item.is_done
    is_partly_open = item.text and item.closed_for and ALL_CLUSTERS in item.owners
    return not (item.numbers or is_task or (item.selected and is_partly_open))


def _copies(
    item: NotesItem, history: History
) -> list[tuple[int | None, tuple[str, ...] | None]]:
    """Pair each copy's number with its owners, or with None if it is not needed."""
    if item.is_copy and not item.is_shared:
        return [(number, ()) for number in item.numbers]
    if not _is_for_all(item):
        first = item.numbers[0] if item.numbers else None
        return [(first, item.owners), *((n, None) for n in item.numbers[1:])]
    if item.is_shared:
        return [(number, _cluster_of(number, history)) for number in item.numbers]
    numbers = iter(item.numbers)
    owners: list[tuple[str, ...]] = [(key,) for key in history.clusters]
    return [(next(numbers, None), each) for each in owners or [()]]


def _is_for_all(item: NotesItem) -> bool:
    return ALL_CLUSTERS in item.owners or (item.is_shared and not item.owners)


def _cluster_of(number: int, history: History) -> tuple[str, ...]:
    """Return whom a copy was made for, although it may have been reassigned."""
    stored = [each for each in history.by_action[number] if not each.successor]
    shared = [each for each in stored if ALL_CLUSTERS in each.read_owners]
    created = [each for each in stored if each.kind is StatementKind.CREATED]
    sources = shared[::-1] + created
    return owners_of(sources[0] if sources else history.actions[number])


def _statement(
    item: NotesItem, number: int | None, owners: tuple[str, ...], history: History
) -> Statement:
    default = _defaults(number, history)
    is_earlier = default.meeting is None or default.meeting != history.blank.meeting
    text = "" if is_earlier and _is_short_name(item, default) else item.text
    values = {"text": text, "owners": owners, "due": item.due}
    fields = tuple(name for name in ITEM_FIELDS if values[name])
    owners = owners or owners_of(default)
    is_for_all = _is_for_all(item)
    statement = replace(
        history.blank,
        action=number,
        fields=fields,
        text=text or full_text(default),
        owner=next(iter(owners), None),
        co_owners=owners[1:],
        due_on=item.due or default.due_on,
        row=item.row,
        read_text=item.cells.text,
        read_owners=(ALL_CLUSTERS,) if is_for_all else item.cells.owners,
        read_due=item.cells.due,
        owner_text=item.written,
        due_text=item.due_text,
        is_partial=bool(item.closed_for) and (is_for_all or item.is_copy),
        is_added_by_hand=item.read is None,
    )
    is_closed = item.is_done
    is_cancelled = item.is_cancelled
    is_open = item.is_open or item.is_carried_forward
    if statement.is_partial:
        cluster = history.cluster_of.get(statement.owner or "")
        is_closed = cluster in item.closed_for
        is_cancelled = cluster in item.cancelled_for
        is_open = False
    if is_closed and is_cancelled:
        reason = ActionCancelReason.REPORTED
        statement = replace(statement, status=ActionStatus.CANCELLED, reason=reason)
    elif is_closed:
        statement = replace(statement, status=ActionStatus.DONE)
    if is_closed or is_open:
        statement = replace(statement, fields=(*fields, "status"))
    return _with_corrections(statement, item, history.earlier_version(number))


def _is_short_name(item: NotesItem, action: ActionItem) -> bool:
    """Whether a report only names an action in fewer words than its title."""
    is_report = item.is_done or item.is_open or item.is_earlier or item.remark
    is_as_read = "text" not in (*item.edited, *item.corrected)
    if not (is_report and is_as_read) or item.row or item.entry:
        return False
    return keywords(item.text) < keywords(action.title)


def _with_corrections(
    statement: Statement, item: NotesItem, earlier: Statement | None
) -> Statement:
    """Keep corrections apart from the file's cells, which next month's will copy."""
    cell = item.read_status or statement.status
    is_restated = "status" in (*item.edited, *item.corrected)
    if earlier and earlier.read_status is cell and not is_restated:
        statement = replace(statement, status=earlier.status, reason=earlier.reason)
    if earlier and item.corrected:
        cell = earlier.read_status or earlier.status
        statement = replace(
            statement,
            read_text=earlier.read_text,
            read_due=earlier.read_due,
            due_text=earlier.due_text,
        )
        if ALL_CLUSTERS not in (*earlier.read_owners, *statement.read_owners):
            statement = replace(statement, read_owners=earlier.read_owners)
    if cell is statement.status:
        return statement
    fields = tuple(dict.fromkeys((*statement.fields, "status")))
    return replace(statement, fields=fields, read_status=cell)


def _defaults(number: int | None, history: History) -> ActionItem:
    """Return the values for the fields that an item leaves empty."""
    if number is None:
        return ActionItem(number=0, title="", due_on=history.default_due)
    action = history.actions[number]
    before = [each for each in history.others(number) if each.at <= history.blank.at]
    if earlier := history.earlier_version(number):
        before = [earlier]
    if origin_of(before):
        return compute_action(action, before, history.parties)
    return action


def _adopted(item: NotesItem, own: Statement, history: History) -> Iterator[Statement]:
    """Yield the adopted statements as new ones about this copy."""
    for statement in history.by_action[None]:
        if statement.id in item.adopts:
            adopted = replace(
                statement, id=0, action=own.action, text=statement.text or own.text
            )
            if statement in history.own:
                adopted = replace(adopted, replaced_by=own.revision)
            if ALL_CLUSTERS not in item.owners:
                yield adopted
            elif statement.read_owners in {(), (ALL_CLUSTERS,), (own.owner,)}:
                yield replace(adopted, owner=own.owner)


def describe(draft: NotesDraft, history: History) -> NotesDraft:
    """Return the draft with what saving each action would do, and what it omits."""
    items = [
        item if item.is_decision else _describe(item, history)
        for item in draft.items
        if not item.is_omitted
    ]
    offered = {i.numbers: i.selected for i in draft.items if i.is_omitted}
    items += [
        replace(item, selected=offered.get(item.numbers, True))
        for item in _omitted(items, history)
        if draft.text or item.numbers in offered
    ]
    contradicted = tuple(
        number
        for item in items
        if item.is_open or item.is_carried_forward or item.is_cancelled
        if not (item.is_decision or item.is_copy)
        if item.row is None or item.is_cancelled  # an open row may only be a copy
        for number in item.numbers
    )
    return replace(draft, items=tuple(items), contradicted=contradicted)


def _describe(item: NotesItem, history: History) -> NotesItem:
    item = replace(
        item, kind=NotesItemKind.ACTION, result=None, closed_as=None, left_open=()
    )
    if item.choices:
        return item
    if is_unmatched(replace(item, selected=True)):
        return replace(item, kind=NotesItemKind.CLOSED)
    stated = list(statements_of(item, history))
    copies = [history.result(said[0].action, said) for said in stated]
    left_open = tuple(
        copy.number
        for copy, said in zip(copies, stated, strict=True)
        if said[0].closes and copy.is_open and copy.number
    )
    item = _with_effect(replace(item, left_open=left_open), copies, history)
    ended = tuple(_ended(item, history))
    item = replace(item, overruled_by=_overruled_by(item, history))
    differing = (c.number for c in copies if c.is_open and c.due_on != item.outcome.due)
    item = replace(item, with_own_date=tuple(filter(None, differing)))
    item = replace(item, ended=ended, is_replaced=False)
    if any(copy.reason == ActionCancelReason.REPLACED for copy in copies):
        kind = NotesItemKind.ACTION
        return replace(item, kind=kind, closed_as=None, affected=(), is_replaced=True)
    return item


def _overruled_by(item: NotesItem, history: History) -> int | None:
    """Return the later meeting whose minutes keep an item from taking effect."""
    names = {*item.kept_fields, *item.overruled_fields}
    if item.left_open or item.is_status_overruled:
        names.add("status")
    if not (names and item.numbers):
        return None
    said = next(statements_of(item, history))
    for name, source in sources_of([*history.others(item.numbers[0]), *said]).items():
        if name in names and source.is_minuted and source.at > history.blank.at:
            return source.meeting
    return None


def _ended(item: NotesItem, history: History) -> Iterator[int]:
    """Yield the open actions that are cancelled because the item replaces them."""
    said = list(scope.replacements(item, _UNNUMBERED, history))
    for number in item.replaces:
        after = history.result(number, [s for s in said if s.action == number])
        if history.actions[number].is_open and after.status is ActionStatus.CANCELLED:
            yield number


def _with_effect(
    item: NotesItem, copies: Sequence[ActionItem], history: History
) -> NotesItem:
    needed = [c for c in copies if c.reason != ActionCancelReason.OMITTED] or [*copies]
    stored = [history.actions[number] for number in item.numbers]
    if item.numbers or item.adopts:
        item = replace(item, result=action_values(needed))
    if not any(copy.is_open for copy in needed):
        closed_on = _closed_on(needed[0], history)
        item = replace(item, closed_as=needed[0].status, closed_on=closed_on)
    if all(history.has_lapsed(action) for action in stored):
        return replace(item, current=None)
    statuses = {action.number: action.status for action in stored}
    changed = [c for c in needed if c.status is not statuses.get(c.number, c.status)]
    kind = NotesItemKind.CLOSED if item.closed_as else NotesItemKind.ACTION
    return replace(
        item,
        kind=_KINDS.get(changed[0].status, NotesItemKind.REOPEN) if changed else kind,
        current=action_values(stored),
        affected=tuple(copy.number for copy in changed),
        reopened=tuple(copy.number for copy in changed if copy.is_open),
    )


def _closed_on(action: ActionItem, history: History) -> date | None:
    source = sources_of(history.by_action[action.number]).get("status")
    return action.done_on or (source.at.date() if source and source.closes else None)


def _omitted(items: Sequence[NotesItem], history: History) -> Iterator[NotesItem]:
    """Yield the actions that change because only the earlier notes mention them."""
    mentioned = {n for item in items for n in actions_of(item, history)}
    groups: dict[object, list[int]] = {}
    for each in history.own:
        if each.action and each.action not in mentioned and not each.is_added_by_hand:
            key = each.row, each.text, each.read_owners, each.successor
            groups.setdefault(key, []).append(each.action)
    for numbers in groups.values():
        item = NotesItem(
            kind=NotesItemKind.ACTION,
            text=full_text(history.actions[numbers[0]]),
            numbers=tuple(numbers),
            is_omitted=True,
        )
        item = _with_effect(item, [history.result(n, []) for n in numbers], history)
        if item.affected or item.changed_fields:
            yield item


def actions_of(item: NotesItem, history: History) -> set[int]:
    """Return the actions that an item is about, or may be while it is a question."""
    if item.is_decision:
        return set()
    texts = {each.text for each in history.own if each.action in item.choices}
    possible = {s.action for s in history.own if s.action and s.text in texts}
    return possible.union(item.records)

"""Former pure functions on the before-and-after records of saved notes."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import asdict, replace
from typing import NamedTuple

from bot.compat.adapters.minutes_edits import with_edits
from bot.compat.adapters.minutes_merging import lines_only_in
from bot.domain.actions import ActionItem, ActionStatus
from bot.domain.meetings import Decision, Meeting
from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.imports import (
    ActionState,
    ChangedAction,
    ChangedDecision,
    NotesImport,
    NotesItemKind,
)
from bot.domain.minutes.models import MinutesVersion


class MergedText(NamedTuple):
    """New minutes with earlier edits, and how many of those could not be kept."""

    body: str
    replaced_edits: int = 0


def keep_edits(composed: str, versions: Sequence[MinutesVersion]) -> MergedText:
    """Carry edits over to newly composed minutes, except where those changed too."""
    body = with_edits(composed, versions)
    other = with_edits(composed, versions, prefers_edits=True)
    replaced = lines_only_in(other, body) or lines_only_in(body, other)
    return MergedText(body, len(replaced))


def changed_actions(
    before: Iterable[ActionItem], after: Iterable[ActionItem]
) -> Iterator[ChangedAction]:
    """Yield the action items that are new or different."""
    states = {action.number: ActionState.of(action) for action in before}
    for action in after:
        old = states.get(action.number)
        new = ActionState.of(action)
        if new != old:
            yield ChangedAction(number=action.number, before=old, after=new)


def changed_decisions(
    before: Iterable[Decision], after: Iterable[Decision]
) -> Iterator[ChangedDecision]:
    """Yield the decisions that are new, reworded or withdrawn."""
    texts = {decision.number: decision.text for decision in before}
    for decision in after:
        old = texts.pop(decision.number, None)
        if decision.text != old:
            yield ChangedDecision(
                number=decision.number, before=old, after=decision.text
            )
    for number, text in texts.items():
        yield ChangedDecision(number=number, before=text, after=text, is_withdrawn=True)


def restore_action(
    action: ActionItem, before: ActionState, after: ActionState
) -> ActionItem:
    """Put back the fields that an import changed and nobody has changed since."""
    restored = {
        name: value
        for name, value in asdict(before).items()
        if getattr(action, name) == getattr(after, name)
    }
    result = replace(action, **restored)
    if result.is_open and not action.is_open:
        return replace(result, done_on=None, done_by=None, reason="")
    return result


def reported_closed(imports: Iterable[NotesImport]) -> set[int]:
    """Return the actions that earlier notes reported as done or cancelled."""
    kinds = {NotesItemKind.DONE, NotesItemKind.CANCEL}
    closed = set[int]()
    for record in reversed([*imports]):
        closed |= {n for old in record.items if old.kind in kinds for n in old.numbers}
        closed -= {change.number for change in record.actions if change.is_reopened}
    return closed


def without_undone(
    actions: Iterable[ActionItem], imports: Iterable[NotesImport]
) -> list[ActionItem]:
    """Leave out the actions that were cancelled because their import was undone.

    Later notes may save these anew, unlike an action that someone chose to cancel.
    """
    added = _added(record for record in imports if record.is_undone)
    return [a for a in actions if not (a.number in added and is_taken_back(a))]


def is_taken_back(added: ActionItem) -> bool:
    """Whether undoing cancelled an action; one cancelled by hand keeps its meeting."""
    return added.status is ActionStatus.CANCELLED and not added.meeting


def minuted_actions(imports: Iterable[NotesImport]) -> set[int]:
    """Return the numbers of the actions that the imports in force set or continue."""
    return {n for record in imports if not record.is_undone for n in _listed(record)}


def resent_actions(imports: Iterable[NotesImport], texts: Collection[str]) -> set[int]:
    """Return the actions that notes with these items listed before they were undone.

    ``imports`` are oldest first. Most items must recur, and only the first notes to be
    saved count, as next month's may set "Send the agenda" again.
    """
    numbers = set[int]()
    for record in imports:
        recurring = [item for item in record.items if item.read.text in texts]
        if not record.is_undone:
            numbers -= _listed(record)
        elif len(recurring) > len(record.items) / 2:
            numbers |= _listed(record)
    return numbers


def orphaned_actions(imports: Collection[NotesImport]) -> set[int]:
    """Return the actions that undone imports added and no other import lists."""
    added = _added(record for record in imports if record.is_undone)
    return added - minuted_actions(imports)


def _listed(record: NotesImport) -> set[int]:
    actions = (item for item in record.items if item.kind is NotesItemKind.ACTION)
    return {number for item in actions for number in item.numbers}


def _added(imports: Iterable[NotesImport]) -> set[int]:
    changes = (change for record in imports for change in record.actions)
    return {change.number for change in changes if change.before is None}


def keeping_corrections(
    record: NotesImport, undone: Iterable[NotesImport]
) -> NotesImport:
    """Return the part of an import to revert when all of ``undone`` are withdrawn.

    For an action that they added, only the status is reverted. If the action survives
    the withdrawal, it keeps its corrected owner, wording and due date.
    """
    added = _added(undone)
    changes = []
    for change in record.actions:
        before = change.before
        if before and change.number in added:
            before = replace(change.after, status=before.status)
        changes.append(replace(change, before=before))
    return replace(record, actions=tuple(changes))


def closed_by_notes(
    actions: Iterable[ActionItem], imports: Sequence[NotesImport], meeting: Meeting
) -> Iterator[ActionItem]:
    """Yield the actions that a meeting's notes closed and nobody has changed since."""
    reported = reported_closed(imports)
    states = {c.number: c.after for record in reversed(imports) for c in record.actions}
    for action in actions:
        if action.is_open or action.number not in reported:
            continue
        # Notes complete an action on the meeting's day, and never record a result.
        if action.evidence or action.done_on not in {None, meeting.starts_local.date()}:
            continue
        if ActionState.of(action) == states.get(action.number):
            yield action


def propose(
    items: Sequence[NotesItem], closed: Iterable[ActionItem]
) -> Iterator[NotesItem]:
    """Offer to reopen what these notes don't close, ticked if they still list it."""
    listed = {number for item in items for number in item.numbers}
    still_closed = {number for item in items if item.is_done for number in item.numbers}
    # A task that is also set again is linked to its new copy only.
    carried = {
        (i.text, owner) for i in items if i.is_carried_forward for owner in i.owners
    }
    copies = defaultdict(list)
    for action in closed:
        if action.number not in still_closed:
            is_carried = (action.title, action.owner) in carried
            is_listed = action.number in listed or is_carried
            copies[action.title, is_listed].append(action.number)
    for (title, is_listed), numbers in copies.items():
        yield NotesItem(
            kind=NotesItemKind.REOPEN,
            text=title,
            selected=is_listed,
            numbers=tuple(numbers),
        )


def contradicted(
    items: Iterable[NotesItem],
    actions: Iterable[ActionItem],
    imports: Iterable[NotesImport],
) -> Iterator[int]:
    """Yield the numbers of the closed actions to which notes give another status."""
    reported = reported_closed(imports)
    by_number = {number: item for item in items for number in item.numbers}
    for action in actions:
        item = by_number.get(action.number)
        if item is None or action.is_open:
            continue
        if item.is_done:
            differs = item.is_cancelled != (action.status is ActionStatus.CANCELLED)
        else:
            # A list of last month's actions may just not say which have been done.
            differs = item.is_carried_forward or action.number in reported
        if differs:
            yield action.number

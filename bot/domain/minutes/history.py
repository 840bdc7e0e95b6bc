"""What a group's earlier imports of notes, undone or in force, say about an action."""

from collections.abc import Collection, Iterable
from dataclasses import replace

from bot.domain.actions import ActionItem, ActionStatus
from bot.domain.minutes.imports import NotesImport, NotesItemKind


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

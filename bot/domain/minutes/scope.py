"""Rows whose owner changes to all clusters, or from all clusters to some of them."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from bot.domain.actions import ALL_CLUSTERS
from bot.domain.actions.statements import ActionCancelReason
from bot.domain.minutes.candidates import Candidate, Comparison
from bot.domain.minutes.corrections import action_values
from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.history import History
from bot.domain.minutes.imports import ImportedItem, ItemValues, NotesItemKind

_REPLACED = "It has been reassigned, and continues under a new number."
_OVERTAKEN = "Later minutes assign this differently, so I've left it unticked."
_FINISHED = "Its previous owner has already closed it, so I've left it unticked."
_NARROWED = "Its row now names only other clusters. Tick this if it's no longer needed."


def is_rescoped(item: NotesItem, candidate: Candidate, history: History) -> bool:
    """Whether an item moves an action between one owner and all clusters.

    That ends the action and starts another, since each copy has its own history. All
    minutes with the new owner say so, so that any of them can be withdrawn.
    """
    if item.is_done or not item.owners or "owners" in item.prefilled:
        return False
    said = [each for n in candidate.numbers for each in history.by_action[n]]
    if item.row is None and all(map(history.is_own, said)) and candidate.is_own:
        return False  # it is only corrected
    if ALL_CLUSTERS in item.owners:
        return ALL_CLUSTERS not in candidate.owners
    is_shared = len(candidate.copies) > 1 and item.row is not None
    return is_shared and candidate.owners.isdisjoint(item.owners)


def cancellations(
    items: Sequence[NotesItem],
    candidates: Sequence[Candidate],
    replaced: Sequence[Candidate],
    history: History,
) -> Iterator[NotesItem]:
    """Offer to cancel what has been replaced, and the copies that no row names."""
    actions = [item for item in items if not item.is_decision]
    listed = {number for item in actions for number in item.numbers}
    narrowed = {
        item.numbers[0]
        for item in actions
        if item.is_copy and item.owners and item.row is not None and not item.is_done
    }
    for candidate in candidates:
        is_replaced = candidate in replaced
        if not is_replaced and narrowed.isdisjoint(candidate.numbers):
            continue
        copies = (history.result(n, []) for n in candidate.numbers if n not in listed)
        numbers = tuple(
            copy.number
            for copy in copies
            if copy.is_open
            or (is_replaced and copy.reason == ActionCancelReason.REPLACED)
        )
        warning = _REPLACED if is_replaced else _NARROWED
        if numbers:
            earlier = history.earlier_version(numbers[0])
            yield NotesItem(
                kind=NotesItemKind.ACTION,
                text="",
                read=ImportedItem(kind=NotesItemKind.ACTION, read=ItemValues()),
                numbers=numbers,
                selected=is_replaced or bool(earlier and earlier.closes),
                is_done=True,
                is_cancelled=True,
                is_copy=len(candidate.copies) > 1,
                is_replaced=is_replaced,
                is_linked_by_hand=True,
                warning=warning if candidate.is_open else "",
            )


def successor(
    item: NotesItem, ended: Sequence[Comparison], history: History
) -> NotesItem:
    """Return an item with the due date of what it replaces, or unticked in doubt."""
    if any(each.candidate.is_continued and each.candidate.is_open for each in ended):
        return _unticked(item, _OVERTAKEN)
    clusters = {history.cluster_of.get(key) for key in item.owners}
    for each in ended:
        candidate = each.candidate
        if each.same_scope or candidate.has_lapsed:
            continue
        is_finished = not candidate.is_open and all(
            copy.reason != ActionCancelReason.REPLACED for copy in candidate.copies
        )
        if is_finished and candidate.is_current:
            return _unticked(item, _FINISHED)
        own = [c for c in candidate.copies if c.owner in clusters and not c.done_on]
        if each.same_due or not (item.due or candidate.is_replaced):
            return replace(item, due=action_values(own or candidate.copies).due)
    return item


def _unticked(item: NotesItem, warning: str) -> NotesItem:
    return replace(item, selected=False, is_suggestion=True, warning=warning)

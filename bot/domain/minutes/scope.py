"""Rows whose owner changes to all clusters, or from all clusters to some of them."""

from collections.abc import Iterator, Sequence

from bot.domain.actions import ALL_CLUSTERS
from bot.domain.minutes.candidates import Candidate
from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.history import History
from bot.domain.minutes.imports import ImportedItem, ItemValues, NotesItemKind

_WIDENED = "The action for all clusters replaces it."
_NARROWED = "Its row now names only other clusters. Tick this if it's no longer needed."


def is_widened(item: NotesItem, candidate: Candidate, history: History) -> bool:
    """Whether an item gives all clusters what an earlier meeting gave one owner."""
    is_single = ALL_CLUSTERS not in candidate.owners
    is_earlier = candidate.starts_at < history.blank.at
    return ALL_CLUSTERS in item.owners and not item.is_done and is_single and is_earlier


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
        numbers = tuple(
            number
            for number in candidate.numbers
            if number not in listed and history.result(number, []).is_open
        )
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
                is_copy=not is_replaced,
                is_linked_by_hand=True,
                warning=_WIDENED if is_replaced else _NARROWED,
            )

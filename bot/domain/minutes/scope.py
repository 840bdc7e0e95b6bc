"""Rows whose owner changes to all clusters, or from all clusters to some of them."""

from collections.abc import Iterator, Sequence

from bot.domain.actions import ALL_CLUSTERS
from bot.domain.minutes.candidates import Candidate
from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.history import History
from bot.domain.minutes.imports import ImportedItem, ItemValues, NotesItemKind

_REPLACED = "It has been reassigned, and continues under a new number."
_NARROWED = "Its row now names only other clusters. Tick this if it's no longer needed."


def is_rescoped(item: NotesItem, candidate: Candidate, history: History) -> bool:
    """Whether an item moves an earlier action between one owner and all clusters.

    That ends the action and starts another, since each copy has its own history.
    """
    is_own = candidate.copies[0].meeting == history.blank.meeting
    if is_own or candidate.is_later or candidate.has_lapsed or item.is_done:
        return False
    if not item.owners or "owners" in item.prefilled:
        return False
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
                is_copy=len(candidate.copies) > 1,
                is_replaced=is_replaced,
                is_linked_by_hand=True,
                warning=_REPLACED if is_replaced else _NARROWED,
            )

"""The decisions and actions of resent notes that have taken over earlier edits."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from bot.domain.minutes.corrections import as_correction, link_edited_decisions
from bot.domain.minutes.drafts import NotesItem

AS_EDITED = "This stays as it was saved when the minutes were edited."
_UNDOES_EDIT = "This would undo an edit to the minutes, so I've left it unticked."
_Cells = tuple[object, ...]


def merged_items(
    merged: Sequence[NotesItem],
    applied: Sequence[NotesItem],
    original: Sequence[NotesItem],
    sent: Sequence[NotesItem],
    *,
    is_settled: bool = True,
) -> Iterator[NotesItem]:
    """Yield the items of the merged text, so that only its changes change records.

    The others are from the text that the records follow, and the old and new notes.
    ``is_settled`` means that no conflict awaits an answer.
    """
    saved, old, new = map(_stated, (applied, original, sent))
    for item in link_edited_decisions(applied, merged):
        key = _identity(item)
        cells = _stated([item]).get(key)
        is_edited = saved.get(key) != old.get(key) or new.get(key) != cells
        if item.choices or not is_edited:
            yield item
        elif cells == saved.get(key) and (item.records or item.selected):
            yield replace(
                item, selected=False, is_conflict=True, warning=AS_EDITED, questions=()
            )
        elif item.is_decision and item.is_editable:
            is_stated = item.selected or (item.is_conflict and is_settled)
            yield replace(item, text=item.cells.text, selected=is_stated)
        else:
            yield as_correction(item, applied)


def unless_edited(
    item: NotesItem, original: Sequence[NotesItem], edited: Sequence[NotesItem]
) -> NotesItem:
    """Untick an item that repeats what an edit has changed in another text."""
    is_old = _cells(item) in {*_stated(original).values()} - {*_stated(edited).values()}
    if is_old and item.is_editable and not item.is_unchanged:
        return replace(item, selected=False, is_conflict=True, warning=_UNDOES_EDIT)
    return item


def _stated(items: Sequence[NotesItem]) -> dict[str, _Cells]:
    """Return what a text says about each item, apart from mere suggestions."""
    stated = (item for item in items if item.records or item.selected)
    return {_identity(item): _cells(item) for item in stated if item.is_editable}


def _identity(item: NotesItem) -> str:
    return item.link if item.records else item.cells.text


def _cells(item: NotesItem) -> _Cells:
    return item.cells, item.status, item.closed_for

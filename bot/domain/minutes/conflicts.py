"""Point out the rows of a preview that may come from an outdated copy."""

from collections.abc import Sequence
from dataclasses import replace

from bot.domain.actions.statements import Statement, StatementKind, sources_of
from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.history import History
from bot.domain.minutes.imports import ItemValues

_OUTDATED = (
    "The later minutes of M-{} say something else, which would then apply, so I've "
    "left this unticked. Tick it if you'll correct those minutes too."
)
_FROM_OLDER_FILE = (
    "This may be copied from an older file, and would undo a change made since. Tick "
    "it if the meeting really agreed to it."
)
_UNCORRECTED = "This is what the minutes of M-{} said before they were corrected."


def with_conflict(item: NotesItem, history: History) -> NotesItem:
    """Untick or flag an item that would make an old, copied cell look new."""
    if item.is_decision or item.is_omitted or item.is_unchanged or not item.current:
        return item
    listed = [each for each in history.by_action[item.numbers[0]] if each.is_listing]
    own = [_cells(each) for each in listed if history.is_own(each)]
    is_correction = bool(own) and own[-1] != item.cells
    is_correction |= any(map(history.earlier_version, item.numbers))
    older = [s for s in listed if not s.is_withdrawn and s.at < history.blank.at]
    if is_correction:
        later = item.overruled_fields and item.overruled_by
        return _unticked(item, _OUTDATED.format(later)) if later else item
    if item.is_fresh:
        return item
    if _reverts_change(item, older, history):
        return _unticked(item, _FROM_OLDER_FILE)
    repeated = [s for s in older if (_cells(s), s.closes) == (item.cells, item.is_done)]
    if repeated and all(each.replaced_by for each in repeated) and not item.warning:
        return replace(item, warning=_UNCORRECTED.format(repeated[-1].meeting))
    return item


def _unticked(item: NotesItem, warning: str) -> NotesItem:
    return replace(
        item, selected=False, is_conflict=True, warning=warning, overruled_by=None
    )


def _cells(said: Statement) -> ItemValues:
    return ItemValues(text=said.read_text, owners=said.read_owners, due=said.read_due)


def _reverts_change(
    item: NotesItem, older: Sequence[Statement], history: History
) -> bool:
    """Whether a cell that older minutes had would override a person's change."""
    sources = sources_of(history.by_action[item.numbers[0]])
    return not item.is_done and any(
        getattr(item.outcome, name) == getattr(_cells(each), name)
        for name, source in sources.items()
        if name in item.changed_fields and source.kind is StatementKind.CHANGED
        for each in older
    )

"""Point out the rows of a preview that may come from an outdated copy."""

from collections.abc import Sequence
from dataclasses import replace

from bot.domain.actions import ActionStatus
from bot.domain.actions.statements import Statement, first_version, in_force
from bot.domain.meetings import DecisionStatus
from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.history import History
from bot.domain.minutes.imports import ItemValues

_OUTDATED = (
    "The later minutes of M-{} say something else, which would then apply. Save this "
    "only if you'll correct those minutes too."
)
_FROM_OLDER_FILE = (
    "This may be copied from an older file, and would undo a change made since."
)
_UNCORRECTED = "This is what the minutes of M-{} said before they were corrected."
_REPEATED = "{} has the same wording, so this may be left over."


def with_conflict(item: NotesItem, history: History) -> NotesItem:
    """Untick an item that would make an old, copied cell look new."""
    if not item.is_editable or item.is_unchanged or not item.numbers:
        return item
    if item.is_decision:
        said = [s for s in history.statements if s.decision in item.numbers]
        return item if item.current else _unless_corrected(item, said, history)
    listed = [each for each in history.by_action[item.numbers[0]] if each.is_listing]
    own = [cells_of(each) for each in listed if history.is_own(each)]
    is_correction = bool(own) and own[-1] != item.cells
    is_correction |= any(map(history.earlier_version, item.numbers))
    if is_correction:
        is_overruled = item.overruled_fields or item.is_status_overruled
        later = is_overruled and item.overruled_by
        return _unticked(item, _OUTDATED.format(later)) if later else item
    if item.is_fresh:
        return item
    older = [s for s in listed if s.is_in_force and s.at < history.blank.at]
    item = _unless_corrected(item, listed, history)
    is_old = not item.is_conflict and _reverts_change(item, older)
    return _unticked(item, _FROM_OLDER_FILE) if is_old else item


def unless_repeated(item: NotesItem, history: History) -> NotesItem:
    """Untick a new decision in the words that another has, or was minuted in."""
    if item.numbers or not (item.is_decision and item.selected):
        return item
    wordings = [(n, each.decision.text) for n, each in history.decisions.items()]
    wordings += [
        (s.decision, s.read_text) for s in in_force(history.statements) if s.decision
    ]
    for number, text in wordings:
        recorded = history.decisions[number]
        is_other = recorded.meeting != history.blank.meeting
        is_adopted = recorded.decision.status is not DecisionStatus.REJECTED
        if is_other and is_adopted and text.removesuffix(".") == item.text:
            return replace(item, selected=False, warning=_REPEATED.format(recorded.ref))
    return item


def _unless_corrected(
    item: NotesItem, said: Sequence[Statement], history: History
) -> NotesItem:
    older = (s for s in said if s.is_minuted and s.at < history.blank.at)
    original = first_version(s for s in older if s.meeting in history.minuted_meetings)
    if original and _reverts_correction(item, original, history):
        return _unticked(item, _UNCORRECTED.format(original.meeting))
    return item


def _unticked(item: NotesItem, warning: str) -> NotesItem:
    return replace(
        item, selected=False, is_conflict=True, warning=warning, overruled_by=None
    )


def cells_of(said: Statement) -> ItemValues:
    return ItemValues(text=said.read_text, owners=said.read_owners, due=said.read_due)


def _reverts_correction(item: NotesItem, original: Statement, history: History) -> bool:
    """Whether an item brings back what was corrected in the previous minutes."""
    if original.is_in_force:
        return False
    said = [s for s in history.statements if s.meeting == original.meeting]
    said = [each for each in said if each.is_listing]
    if item.current is None:  # the correction has removed the row
        is_first = original.revision == min(each.revision for each in said)
        return is_first and item.due_text == original.due_text
    before = {s.action: s for s in said if s.revision == original.revision}
    after = {s.action: s for s in said if s.is_in_force}
    if item.affected:
        were_closed = {number for number, each in before.items() if each.closes}
        are_closed = {number for number, each in after.items() if each.closes}
        closing = set(item.affected) - set(item.reopened)
        if (are_closed - were_closed).intersection(item.reopened):
            return True
        is_same = (original.status is ActionStatus.CANCELLED) == item.is_cancelled
        return is_same and bool((were_closed - are_closed) & closing)
    corrected = after.get(original.action)
    old = cells_of(original)
    new = cells_of(corrected) if corrected else ItemValues()
    return any(
        getattr(item.cells, name) == getattr(old, name) != getattr(new, name)
        for name in item.changed_fields
    )


def _reverts_change(item: NotesItem, older: Sequence[Statement]) -> bool:
    """Whether a cell that older minutes had would undo a change made since."""
    return not item.closed_as and any(
        getattr(item.outcome, name) == getattr(cells_of(each), name)
        for name in item.changed_fields
        for each in older
    )

"""Tell the cells that a template came with from those that were written in it."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from bot.domain.actions import ActionItem, ActionStatus
from bot.domain.actions.numbers import listed_numbers
from bot.domain.actions.statements import (
    BEGINNING,
    Statement,
    compute_action,
    full_text,
    in_force,
    origin_of,
    repeats,
)
from bot.domain.common.folding import letters_only
from bot.domain.minutes import MinutedAction, minuted_actions
from bot.domain.minutes.drafts import ITEM_FIELDS, NotesItem
from bot.domain.minutes.history import History
from bot.domain.minutes.imports import ImportedItem
from bot.domain.minutes.models import NO_OWNER
from bot.domain.minutes.notes import ProposedAction
from bot.domain.minutes.notes.duplicates import DUPLICATE_SCORE, keywords, similarity
from bot.domain.minutes.notes.statuses import may_close
from bot.services.group import owners
from bot.services.group.unit_of_work import UnitOfWork
from storage.actions import statements as statement_rows

# The time in a template has no fractions of a second.
_PRECISION = timedelta(seconds=1)
_IN_TABLE = "The table has a similar action."


def mark(
    work: UnitOfWork,
    rows: Iterable[tuple[ProposedAction, NotesItem]],
    history: History,
    prepared_at: datetime | None,
) -> list[NotesItem]:
    """Return the items with their prefilled cells marked, except the untouched rows."""
    names = owners.printed_names(work, history.parties)
    moments = (prepared_at, prepared_at + _PRECISION) if prepared_at else ()
    last_ids = [statement_rows.last_id(work.session, work.sig.id, at) for at in moments]
    numbered = []
    added = []
    for action, item in rows:
        numbers = listed_numbers(action.row or "")[0]
        is_ours = numbers and history.actions.keys() >= set(numbers)
        if is_ours and not item.is_suggestion:
            numbered.append((numbers, action, item))
        else:
            added.append(item)
    items = []
    for numbers, action, item in numbered:
        said = [each for number in numbers for each in history.by_action[number]]
        # Without the time, any value that the action has had may have been printed.
        ids = last_ids or [each.id for each in _before_printing(said, history)] or [0]
        printed = [row for at in ids for row in _rows(numbers, history, at, names)]
        if all(each.id <= max(ids) for each in said):  # it may be printed as it is now
            copies = (history.actions[number] for number in numbers)
            printed += minuted_actions(copies, names=names, clusters=history.clusters)
        prefilled = _prefilled(action, [*printed, *_for_outsiders(printed, said)])
        is_fresh = prepared_at is not None and not any(
            each.is_minuted and prepared_at < each.at < history.blank.at
            for each in in_force(said)
        )
        marked = replace(item, prefilled=prefilled, is_fresh=is_fresh)
        if prefilled != ITEM_FIELDS and not (
            action.remark or may_close(action.comment)
        ):
            # The comment explains the other change.
            marked = replace(marked, questions=(), is_unread=False)
        is_needed = bool(action.remark or action.comment) or prefilled != ITEM_FIELDS
        earlier = history.earlier_version(numbers[0])
        if earlier and earlier.id <= max(ids):
            marked = _repeating(marked, earlier)
            is_needed = is_needed or not any(_is_twin(each, item) for each in added)
        if is_needed:
            items.append(marked)
    return _with_added(items, added, history)


def _with_added(
    rows: Sequence[NotesItem], added: Sequence[NotesItem], history: History
) -> list[NotesItem]:
    """Append the new entries; one that repeats a row only if it says something else."""
    items = list(rows)
    for item in added:
        twin = next((other for other in items if _is_twin(item, other)), None)
        if twin is None:
            items.append(item)
            continue
        own, theirs = (
            {history.cluster_of.get(key, key) for key in each.owners}
            for each in (item, twin)
        )
        is_reworded = keywords(item.text) != keywords(twin.text)
        if is_reworded or item.due not in {None, twin.due} or not own <= theirs:
            items.append(
                replace(item, selected=False, is_suggestion=True, warning=_IN_TABLE)
            )
    return items


def _before_printing(
    said: Sequence[Statement], history: History
) -> Sequence[Statement]:
    """Leave out what these minutes say about an action that is older than they are."""
    others = [each for each in said if not history.is_own(each)]
    return others if origin_of(others) else said


def without_guess(
    item: NotesItem, history: History, prepared_at: datetime | None
) -> NotesItem:
    """Untick a qualified "Done", and what an earlier meeting left in a reused file."""
    if item.is_uncertain and item.affected:
        return replace(item, selected=False, is_unread=True)
    since = prepared_at or BEGINNING
    if item.is_unchanged or item.warning or not item.read:
        return item
    cells = item.cells.text, item.cells.owners, item.due_text, item.is_done
    for each in history.statements:
        is_earlier = each.is_listing and since < each.at < history.blank.at
        is_same = cells == (
            each.read_text,
            each.read_owners,
            each.due_text,
            each.closes,
        )
        is_about_it = each.read_text or each.action in item.numbers
        if each.is_in_force and is_earlier and is_same and is_about_it:
            warning = f"This may be left over from M-{each.meeting}."
            return replace(item, selected=False, is_suggestion=True, warning=warning)
    return item


def _is_twin(item: NotesItem, row: NotesItem) -> bool:
    """Whether an entry repeats a row, rather than setting a similar task."""
    score = similarity(keywords(item.text), keywords(row.text))
    is_set_again = row.is_done and item.due != row.due
    is_for_others = not row.row and item.owners != row.owners
    is_repeat = row.row is not None and score >= DUPLICATE_SCORE
    return is_repeat and not (is_set_again or is_for_others)


def _repeating(item: NotesItem, earlier: Statement) -> NotesItem:
    """Keep what a meeting's minutes said, if the row was printed from those minutes."""
    cells: dict[str, dict[str, Any]] = {
        "text": {"text": earlier.read_text},
        "owners": {"owners": earlier.read_owners, "written": earlier.owner_text},
        "due": {"due": earlier.read_due, "due_text": earlier.due_text},
    }
    for name in set(item.prefilled) & set(earlier.fields):
        item = replace(item, **cells[name])
    return replace(
        item,
        prefilled=tuple(name for name in item.prefilled if name not in earlier.fields),
        read=ImportedItem(kind=item.kind, read=item.values),
    )


def _rows(
    numbers: Sequence[int], history: History, last_id: int, names: Mapping[str, str]
) -> tuple[MinutedAction, ...]:
    """Return how some copies were printed after the statement with this id."""
    copies: list[ActionItem] = []
    for number in numbers:
        action = history.actions[number]
        stored = history.by_action[number]
        known = [each for each in stored if each.id <= last_id]
        if known and (known != stored or not stored[-1].is_in_force):
            then = _before_later_corrections(known)
            if not in_force(then):
                then = [replace(each, is_withdrawn=False) for each in then]
            action = compute_action(action, then, history.parties)
        copies.append(replace(action, status=ActionStatus.OPEN))
    return minuted_actions(copies, names=names, clusters=history.clusters)


def _before_later_corrections(known: Sequence[Statement]) -> list[Statement]:
    """Put statements back in force unless one of the others has replaced them."""
    versions = {(each.meeting, each.revision) for each in known}
    return [
        each
        if (each.meeting, each.replaced_by) in versions
        else replace(each, replaced_by=None)
        for each in known
    ]


def _for_outsiders(
    rows: Sequence[MinutedAction], said: Sequence[Statement]
) -> list[MinutedAction]:
    """Return the rows without an owner, with each name that minutes have given them."""
    unassigned = (row for row in rows if not row.owner)
    return [replace(row, owner=each.owner_text) for row in unassigned for each in said]


def _prefilled(
    action: ProposedAction, printed: Sequence[MinutedAction]
) -> tuple[str, ...]:
    """Return the fields whose cells are empty, or as they were printed."""
    texts = {full_text(row.action) for row in printed}
    texts.update(row.action.title for row in printed)
    names = {"", *(_letters(row.owner or NO_OWNER) for row in printed)}
    days = {row.action.due_on for row in printed} - {None}
    is_same = {
        "text": _letters(action.text) in map(_letters, texts)
        or any(repeats(action.text, text) for text in texts),
        "owners": _letters("".join(action.owners)) in names,
        "due": not action.due_text or action.due in days,
    }
    return tuple(name for name in ITEM_FIELDS if is_same[name])


def _letters(text: str) -> str:
    # Earlier templates have "and" between all owners.
    return letters_only(text.replace(" and ", " ")).casefold()

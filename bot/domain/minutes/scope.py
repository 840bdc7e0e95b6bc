"""Rows whose owner changes to all clusters, or from all clusters to some of them.

Each cluster's copy has its own history, so such a row has two sets of records: the
copies, and one action for a single owner. All minutes that name its owners state which
of the two they mean, and the latest in force decide which is open.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from bot.domain.actions import ALL_CLUSTERS, ActionStatus
from bot.domain.actions.statements import (
    ReplacedBy,
    Statement,
    in_force,
    origin_of,
    sources_of,
)
from bot.domain.minutes.candidates import Candidate
from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.history import History
from bot.domain.minutes.imports import ImportedItem, ItemValues, NotesItemKind

_FINISHED = "Its previous owner has already closed it."
_NARROWED = "Its row now names only other clusters. Tick this if it's no longer needed."


def resolve(
    item: NotesItem, candidate: Candidate, history: History
) -> tuple[NotesItem, Candidate | None]:
    """Return an item and the records that it means; None if they must be added."""
    if candidate.is_replaced and (item.text or item.prefilled):
        candidate = candidate.counterpart or candidate
    meant: Candidate | None = candidate
    other = candidate.counterpart
    if _has_other_scope(item, candidate, history):
        if (item.is_done and not item.closed_for) or _is_copied(item, candidate):
            item = replace(item, owners=())
        else:
            meant = other
            other = candidate
            is_closed = not (candidate.is_open or candidate.has_lapsed)
            is_doubtful = is_closed and not (
                candidate.earlier or candidate.is_continued
            )
            if is_doubtful and not item.is_linked_by_hand:
                item = replace(
                    item, selected=False, is_suggestion=True, warning=_FINISHED
                )
    if other and (item.owners or item.cells.owners):
        item = replace(item, replaces=other.numbers)
        item = _with_inherited_date(item, other, history, is_new=meant is None)
        if other.copies[1:] and _closes_for_others(item, history):
            item = replace(
                item, is_done=False, is_cancelled=False, selected=not item.is_suggestion
            )
    return item, meant


def _has_other_scope(item: NotesItem, candidate: Candidate, history: History) -> bool:
    said = [each for n in candidate.numbers for each in history.by_action[n]]
    is_corrected = item.row is None and candidate.is_own and not candidate.counterpart
    if not item.owners or (is_corrected and all(map(history.is_own, said))):
        return False
    is_shared = len(candidate.copies) > 1
    if ALL_CLUSTERS in item.owners:
        return not is_shared and len(history.clusters) > 1
    owners = set(item.owners)
    # Outside its row, or with "Done", a name means that cluster's part.
    is_finished = item.is_done and not _closes_for_others(item, history)
    if is_finished or (item.row is None and not candidate.is_own):
        owners.update(history.cluster_of.get(key, key) for key in item.owners)
    return is_shared and owners.isdisjoint(copy.owner for copy in candidate.copies)


def _closes_for_others(item: NotesItem, history: History) -> bool:
    """Whether its status names clusters that its owners don't belong to."""
    return not set(item.closed_for) <= {history.cluster_of.get(k) for k in item.owners}


def _is_copied(item: NotesItem, candidate: Candidate) -> bool:
    """Whether its owners only repeat a cell that was overruled in the last minutes."""
    last = candidate.assignment
    if "owners" in item.edited or last is None:
        return False
    if candidate.copies[1:] and ALL_CLUSTERS not in last.read_owners:
        return False  # those minutes only reported one cluster's part
    other = candidate.counterpart and candidate.counterpart.assignment
    return item.cells.owners == (other or last).read_owners


def _with_inherited_date(
    item: NotesItem, other: Candidate, history: History, *, is_new: bool
) -> NotesItem:
    """Keep a postponement of the replaced action, unless the row has a new date."""
    clusters = {history.cluster_of.get(key) for key in item.owners}
    unfinished = [copy for copy in other.copies if not copy.done_on]
    dates = set()
    for copy in [c for c in unfinished if c.owner in clusters] or unfinished:
        said = [s for s in history.others(copy.number) if s.at <= history.blank.at]
        cells = [s.read_due for s in in_force(said) if s.is_listing and s.read_due]
        source = sources_of(said).get("due")
        if source and (item.due in cells[-1:] or (is_new and not item.due)):
            dates.add(source.due_on)
    return replace(item, due=dates.pop()) if len(dates) == 1 else item


def replacements(item: NotesItem, number: int, history: History) -> Iterator[Statement]:
    """Yield the statements that the item's other records continue as this action."""
    for replaced in item.replaces:
        cells = item.cells.owners
        earlier = history.earlier_version(replaced)
        if earlier and "owners" in item.corrected:  # the file still has the old cell
            cells = earlier.read_owners
        said = replace(history.blank, text=item.text, row=item.row, read_owners=cells)
        yield _replacement(said, replaced, number)
        for each in history.by_action[replaced]:
            if _closes_successor(each, item, history):  # the new record takes it over
                yield replace(_replacement(each, replaced, number), id=each.id)
        if item.replaces[1:]:
            yield from _closure(item, replace(said, action=replaced), history)


def _closure(item: NotesItem, said: Statement, history: History) -> Iterator[Statement]:
    """Yield that a cluster finished its copy before the rest was reassigned."""
    copy = history.actions[said.action or 0]
    cluster = history.cluster_of.get(copy.owner or "")
    if cluster in item.closed_for and cluster not in item.cancelled_for:
        yield replace(
            said,
            fields=("status",),
            status=ActionStatus.DONE,
            owner=copy.owner,
            read_owners=(),
            is_partial=True,
        )


def inherited_statements(item: NotesItem, history: History) -> Iterator[Statement]:
    """Yield what the minutes saved so far say about a record that is being added."""
    by_version = {
        (each.meeting, each.revision): each
        for number in item.replaces
        for each in history.by_action[number]
        if each.names_owners and each.is_listing
    }
    for each in by_version.values():
        if _closes_successor(each, item, history):
            closure = replace(each, id=0, action=None, fields=("status",))
            yield replace(closure, read_owners=())
            continue
        said = _replacement(each, None, item.replaces[0])
        is_corrected = each in history.own
        yield (
            replace(said, replaced_by=history.blank.revision) if is_corrected else said
        )


def _closes_successor(said: Statement, item: NotesItem, history: History) -> bool:
    """Whether later minutes closed it for its new owners, before they had a record."""
    is_later = said.is_minuted and said.at > history.blank.at and not item.numbers
    return is_later and said.closes and said.read_owners == item.owners


def _replacement(said: Statement, action: int | None, successor: int) -> Statement:
    return replace(
        said,
        id=0,
        action=action,
        fields=(),
        owner=None,
        co_owners=(),
        reason=str(ReplacedBy(number=successor)),
    )


def cancellations(
    items: Sequence[NotesItem], candidates: Sequence[Candidate], history: History
) -> Iterator[NotesItem]:
    """Offer to cancel the copies that no row names any more."""
    actions = [item for item in items if not item.is_decision]
    listed = {number for item in actions for number in item.numbers}
    narrowed = {
        item.numbers[0]
        for item in actions
        if item.is_copy and item.owners and item.row is not None
    }
    for candidate in candidates:
        if narrowed.isdisjoint(candidate.numbers):
            continue
        unlisted = (number for number in candidate.numbers if number not in listed)
        copies = (history.result(n, []) for n in unlisted if not _is_later(n, history))
        if numbers := tuple(copy.number for copy in copies if copy.is_open):
            earlier = history.earlier_version(numbers[0])
            yield NotesItem(
                kind=NotesItemKind.ACTION,
                text="",
                read=ImportedItem(kind=NotesItemKind.ACTION, read=ItemValues()),
                numbers=numbers,
                selected=bool(earlier and earlier.closes),
                is_done=True,
                is_cancelled=True,
                is_copy=True,
                is_linked_by_hand=True,
                warning=_NARROWED if candidate.is_open else "",
            )


def _is_later(number: int, history: History) -> bool:
    """Whether only later minutes set an action, so that these cannot cancel it."""
    origin = origin_of(history.others(number))
    return origin is not None and origin.is_minuted and origin.at > history.blank.at

"""Compare the decisions in notes that are sent again with the stored ones.

Only what differs from the earlier notes is a change, so that a decision that has been
reworded since is not reverted.
"""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from itertools import product

from bot.domain.actions import ALL_CLUSTERS, ActionItem
from bot.domain.common.comparing import diff
from bot.domain.meetings import Decision, Meeting, MinutesStatus
from bot.domain.meetings.decisions import DecisionKind
from bot.domain.minutes.drafts import (
    ITEM_FIELDS,
    OWNER_NOTE,
    NotesItem,
    link_decisions,
)
from bot.domain.minutes.history import History
from bot.domain.minutes.imports import (
    ImportedItem,
    ItemValues,
    NotesImport,
    NotesItemKind,
)
from bot.domain.minutes.models import MinutesVersion
from bot.domain.minutes.notes import match_existing

_FIGURE = re.compile(r"\d+")
# In a shorter text, one word is the whole subject: "To approve the budget".
_MIN_REWORDED = 5
# "Hold the party in May" keeps 0.6 of "Hold the conference in Porto".
_MIN_SHARE_KEPT = 0.7
# Per cent. An edit is made in place, so less is needed: "Buy a van", "Buy a bus".
_MIN_EDITED = 60


def imports_in_force(versions: Iterable[MinutesVersion]) -> list[NotesImport]:
    """Return the imports that have not been undone, newest first."""
    imports = [version.notes_import for version in versions if version.notes_import]
    return [record for record in reversed(imports) if not record.is_undone]


def match_decisions(
    items: Sequence[NotesItem], meeting: Meeting | None, imports: Sequence[NotesImport]
) -> list[NotesItem]:
    """Link proposed decisions to stored ones, and work out what they would change."""
    stored = {d.number: d for d in (meeting.decisions if meeting else ())}
    texts = {each.text.removesuffix("."): each.text for each in stored.values()}
    items = [  # ignore a difference in the final full stop
        replace(item, text=texts.get(item.text.removesuffix("."), item.text))
        for item in items
    ]
    pairs = _pair_with_earlier(items, imports, NotesItemKind.DECISION, stored.values())
    linked = link_decisions(_with_earlier_links(items, pairs, stored), stored.values())
    warning = _about_dropped(linked, imports, stored.values())
    matched = []
    for item, earlier in zip(linked, pairs, strict=True):
        if warning and not (item.numbers or earlier):
            matched.append(replace(item, selected=False, warning=warning))
            continue
        if not item.numbers:
            matched.append(_new_item(item, earlier))
            continue
        decision = stored[item.numbers[0]]
        is_rewordable = decision.kind == DecisionKind.CONSENSUS
        reconciled = _reconcile(
            item,
            earlier,
            ItemValues(text=decision.text),
            is_edited=decision.version > 1 or _has_minutes(meeting),
            fields=("text",) if is_rewordable else (),
        )
        # A conflict counts as still decided, which a mere suggestion must not.
        is_conflict = reconciled.is_conflict and item.selected
        matched.append(replace(reconciled, is_conflict=is_conflict))
    return matched


def _about_dropped(
    items: Sequence[NotesItem],
    imports: Sequence[NotesImport],
    stored: Iterable[Decision],
) -> str:
    """Return a warning if the notes have lost a decision that they cannot withdraw."""
    earlier = next((each.items for each in imports if each.has_text), ())
    before = {old.numbers for old in earlier if old.kind is NotesItemKind.DECISION}
    dropped = before - {item.numbers for item in items}
    for decision in stored:
        if (decision.number,) in dropped and not decision.is_from_notes:
            return (
                f"These notes no longer have {decision.ref}. Save this if it's a new "
                f"decision, or correct that one with `/decision show {decision.ref}`."
            )
    return ""


def link_former_wordings(
    items: Sequence[NotesItem], history: History
) -> list[NotesItem]:
    """Link items to the meeting's decisions that a person has reworded from them."""
    linked = list(items)
    positions = {item.text.removesuffix("."): at for at, item in enumerate(items)}
    for change in history.statements:
        at = positions.get(change.read_text.removesuffix("."))
        if at is None or change.decision is None or change.is_minuted:
            continue
        recorded = history.decisions[change.decision]
        is_listed = recorded.decision.text.removesuffix(".") in positions
        if recorded.meeting == history.blank.meeting and not is_listed:
            linked[at] = replace(items[at], numbers=(change.decision,))
    return linked


def link_edited_decisions(
    before: Sequence[NotesItem], after: Sequence[NotesItem]
) -> list[NotesItem]:
    """Link a new decision to a similar one that the same edit has removed."""
    items = list(after)
    stated = {item.numbers for item in after if item.kind is NotesItemKind.DECISION}
    known = {item.read for item in before}
    for old in before:
        if old.kind is not NotesItemKind.DECISION or old.numbers in {*stated, ()}:
            continue
        if old.result:  # it was left over from another meeting's minutes
            continue
        scores = {
            at: diff.similarity(item.text.split(), old.cells.text.split())
            for at, item in enumerate(items)
            if item.kind is old.kind and not item.numbers and item.read not in known
        }
        best = max(scores, key=scores.__getitem__, default=None)
        if best is None or old.current is None or scores[best] < _MIN_EDITED:
            continue
        items[best] = replace(
            old, read=items[best].read, selected=True, is_conflict=False, warning=""
        )
        withdrawal = NotesItemKind.WITHDRAW, old.numbers
        items = [each for each in items if (each.kind, each.numbers) != withdrawal]
    return items


def as_correction(item: NotesItem, before: Sequence[NotesItem]) -> NotesItem:
    """Mark the cells of a stored action's row that an edit has changed."""
    rows = (each for each in before if not each.is_decision)
    old = next((each for each in rows if {*each.records} & {*item.records}), None)
    if old is None or item.is_decision or not item.read:
        return item
    values = {
        name: getattr(item.cells, name)
        for name in ITEM_FIELDS
        if getattr(item.cells, name) != getattr(old.cells, name)
    }
    corrected = [*values]
    if (item.status, item.closed_for) != (old.status, old.closed_for):
        corrected.append("status")
    return replace(item, **values, corrected=tuple(corrected), is_linked_by_hand=True)


def as_written(item: NotesItem) -> NotesItem:
    """Apply all cells of an action's line, whatever was corrected earlier."""
    cells = {name: getattr(item.cells, name) for name in ITEM_FIELDS}
    values = {name: value for name, value in cells.items() if value}
    corrected = (*values, "status")
    return replace(item, **values, corrected=corrected, is_linked_by_hand=True)


def _has_minutes(meeting: Meeting | None) -> bool:
    return meeting is not None and meeting.minutes_status is not MinutesStatus.NONE


def _with_earlier_links(
    items: Sequence[NotesItem],
    pairs: Sequence[ImportedItem | None],
    stored: Collection[int],
) -> list[NotesItem]:
    """Link items to what they were saved as, which may have been reworded since."""
    linked = []
    for item, earlier in zip(items, pairs, strict=True):
        numbers = item.numbers or (earlier.numbers if earlier else ())
        linked.append(
            replace(
                item,
                numbers=tuple(number for number in numbers if number in stored),
                read=ImportedItem(kind=item.kind, read=item.values),
            )
        )
    return linked


def _new_item(item: NotesItem, earlier: ImportedItem | None) -> NotesItem:
    """Leave an item unticked if it was unticked last time and has not changed."""
    is_declined = earlier and earlier.read == item.values and not earlier.numbers
    return replace(item, selected=False) if is_declined else item


def _pair_with_earlier(
    items: Sequence[NotesItem],
    imports: Sequence[NotesImport],
    kind: NotesItemKind,
    stored: Iterable[Decision] = (),
) -> list[ImportedItem | None]:
    """Return for each item how earlier notes or an edit had it, if they did."""
    by_wording = {each.text.removesuffix("."): (each.number,) for each in stored}
    remaining = _latest_items(imports, kind, by_wording)
    pairs: dict[int, ImportedItem] = {}
    # Identical items go first, as two people may have actions with the same text.
    # If a task was completed and set again, the saved action is the one still to do.
    current = {by_wording.get(item.text.removesuffix(".")) for item in items}
    for index, item in sorted(enumerate(items), key=lambda pair: pair[1].is_done):
        numbers = by_wording.get(item.text.removesuffix("."))
        # An earlier wording gives way to an item with the recorded one.
        free = [old for old in remaining if old.numbers not in current - {numbers}]
        same = [old for old in free if old.read == item.values]
        same += [old for old in free if old.numbers == numbers]
        if same:
            pairs[index] = same[0]
            remaining.remove(same[0])
    others = [index for index in range(len(items)) if index not in pairs]
    candidates = {old: old.read.text for old in remaining}
    matches = match_existing([items[index].text for index in others], candidates)
    similar = dict(zip(others, matches, strict=True))
    if kind is NotesItemKind.DECISION:  # "EUR 450" may have been corrected to "EUR 475"
        unpaired = [index for index in others if similar[index] is None]
        candidates = {
            old: _FIGURE.sub("", old.read.text)
            for old in remaining
            if old not in matches
        }
        texts = [_FIGURE.sub("", items[index].text) for index in unpaired]
        matches = match_existing(texts, candidates)
        similar.update(zip(unpaired, matches, strict=True))
        for index, old in product(unpaired, candidates):
            is_free = similar[index] is None and old not in similar.values()
            if is_free and _is_reworded(items[index].text, old.read.text):
                similar[index] = old
    return [pairs.get(index) or similar[index] for index in range(len(items))]


def _latest_items(
    imports: Sequence[NotesImport],
    kind: NotesItemKind,
    by_wording: Mapping[str, tuple[int, ...]],
) -> list[ImportedItem]:
    """Return each item as the latest notes had it, or else as an edit added it."""
    latest: dict[object, ImportedItem] = {}
    for record in imports:
        for old in record.items:
            if old.kind is kind:
                latest.setdefault(old.numbers or old.read, old)
    for record in imports:
        for old in record.edited_items:
            if numbers := by_wording.get(old.read.text.removesuffix(".")):
                latest.setdefault(numbers, replace(old, numbers=numbers))
    return list(latest.values())


def _is_reworded(new: str, old: str) -> bool:
    """Whether only a small part of a longer text is replaced: "Porto" by "Lisbon"."""
    words = old.split()
    kept = diff.similarity(new.split(), words) / 100
    return len(words) >= _MIN_REWORDED and kept >= _MIN_SHARE_KEPT


def _reconcile(
    item: NotesItem,
    earlier: ImportedItem | None,
    current: ItemValues,
    *,
    is_edited: bool,
    fields: Sequence[str],
) -> NotesItem:
    """Return an item as the preview offers it, given the stored record's values.

    A change to something that was corrected in the meantime starts unticked. Without
    ``earlier``, ``is_edited`` says whether the record may have been corrected. Only
    ``fields`` can change.
    """
    values = {name: getattr(current, name) for name in ITEM_FIELDS}
    is_conflict = False
    for name in fields:
        new = getattr(item, name)
        old = getattr(earlier.read, name) if earlier else None
        if not new or new in {old, values[name]}:
            continue
        if earlier is None:
            is_conflict = is_edited
        elif old or name == "owners":  # an undated action has a default due date
            is_conflict |= old != values[name]
        values[name] = new
    if earlier and current.owners and not item.owners:  # a name was resolved by hand
        item = replace(item, written="", candidates={})
    return replace(
        item,
        **values,
        current=current,
        is_conflict=is_conflict,
        selected=item.selected and not is_conflict,
    )


def changes_to_apply(item: NotesItem, stored: ItemValues) -> ItemValues:
    """Return the previewed changes, except to fields changed since the preview."""
    shown = item.current or stored
    changes = {
        name: getattr(item, name)
        for name in ITEM_FIELDS
        if getattr(item, name) != getattr(shown, name) == getattr(stored, name)
    }
    return ItemValues(**changes)


def action_values(copies: Sequence[ActionItem]) -> ItemValues:
    """Return the values of an action, or those that most of its copies share."""
    first = copies[0]
    is_shortened = first.title.endswith("…") and first.detail
    owners = (first.owner, *first.co_owners) if first.owner else ()
    return ItemValues(
        text=first.detail.partition(f"\n\n{OWNER_NOTE}")[0]
        if is_shortened
        else first.title,
        owners=(ALL_CLUSTERS,) if len(copies) > 1 else owners,
        due=Counter(copy.due_on for copy in copies).most_common(1)[0][0],
    )

"""Find the closed actions that corrected notes no longer close."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence

from bot.domain.actions import ActionItem, ActionStatus
from bot.domain.meetings import Meeting
from bot.domain.minutes.corrections import reported_closed
from bot.domain.minutes.drafts import NotesItem
from bot.domain.minutes.imports import ActionState, NotesImport, NotesItemKind


def closed_by_notes(
    actions: Iterable[ActionItem], imports: Sequence[NotesImport], meeting: Meeting
) -> Iterator[ActionItem]:
    """Yield the actions that a meeting's notes closed and nobody has changed since."""
    reported = reported_closed(imports)
    states = {c.number: c.after for record in reversed(imports) for c in record.actions}
    for action in actions:
        if action.is_open or action.number not in reported:
            continue
        # Notes complete an action on the meeting's day, and never record a result.
        if action.evidence or action.done_on not in {None, meeting.starts_local.date()}:
            continue
        if ActionState.of(action) == states.get(action.number):
            yield action


def propose(
    items: Sequence[NotesItem], closed: Iterable[ActionItem]
) -> Iterator[NotesItem]:
    """Offer to reopen what these notes don't close, ticked if they still list it."""
    listed = {number for item in items for number in item.numbers}
    still_closed = {number for item in items if item.is_done for number in item.numbers}
    # A task that is also set again is linked to its new copy only.
    carried = {
        (i.text, owner) for i in items if i.is_carried_forward for owner in i.owners
    }
    copies = defaultdict(list)
    for action in closed:
        if action.number not in still_closed:
            is_carried = (action.title, action.owner) in carried
            is_listed = action.number in listed or is_carried
            copies[action.title, is_listed].append(action.number)
    for (title, is_listed), numbers in copies.items():
        yield NotesItem(
            kind=NotesItemKind.REOPEN,
            text=title,
            selected=is_listed,
            numbers=tuple(numbers),
        )


def contradicted(
    items: Iterable[NotesItem],
    actions: Iterable[ActionItem],
    imports: Iterable[NotesImport],
) -> Iterator[int]:
    """Yield the numbers of the closed actions to which notes give another status."""
    reported = reported_closed(imports)
    by_number = {number: item for item in items for number in item.numbers}
    for action in actions:
        item = by_number.get(action.number)
        if item is None or action.is_open:
            continue
        if item.is_done:
            differs = item.is_cancelled != (action.status is ActionStatus.CANCELLED)
        else:
            # A list of last month's actions may just not say which have been done.
            differs = item.is_carried_forward or action.number in reported
        if differs:
            yield action.number

"""Keep the items of free notes from repeating a report on an open action."""

from collections.abc import Collection, Sequence
from dataclasses import replace

from bot.domain.actions.numbers import listed_numbers
from bot.domain.minutes.citations import after_title
from bot.domain.minutes.completion import Progress
from bot.domain.minutes.drafts import NotesDraft, NotesItem
from bot.domain.minutes.history import History
from bot.domain.minutes.imports import ItemValues
from bot.domain.minutes.notes import signals
from bot.domain.minutes.notes.people import starts_with_verb
from bot.domain.minutes.notes.prose import reports_ongoing_work
from bot.domain.minutes.notes.vocabulary import mentions
from bot.domain.minutes.report_items import (
    continues_task,
    is_mere_guess,
    is_report,
    is_status_of,
    repeats_verb,
    sets_task,
)
from bot.domain.minutes.reports import Report
from bot.domain.minutes.status_lists import terse_statuses
from bot.domain.minutes.summaries import is_summary


def without_citations(draft: NotesDraft, reports: Sequence[Report]) -> NotesDraft:
    """Leave out the item of a line like "A-2 in progress", which is only a report."""
    items = (i for i in draft.items if not any(_only_cites(i, r) for r in reports))
    return replace(draft, items=tuple(items))


def with_status_entries(draft: NotesDraft, actions: Sequence[NotesItem]) -> NotesDraft:
    """Read "Flyer: no news" as a review of the flyer's action, under any heading."""
    tasks = [action.outcome.text for action in actions]
    items = (
        _as_review(item, actions)
        for item in draft.items
        if not (_only_lists_statuses(item, tasks) or is_summary(item.text))
    )
    return replace(draft, items=tuple(items))


def _only_lists_statuses(item: NotesItem, tasks: Sequence[str]) -> bool:
    statuses = terse_statuses(item.text, tasks)
    is_promise = item.due and not statuses[1:]  # "Flyer ready by 3 May"
    return bool(statuses) and not (item.is_decision or item.numbers or is_promise)


def _as_review(item: NotesItem, actions: Sequence[NotesItem]) -> NotesItem:
    action = next((each for each in actions if is_status_of(item, each)), None)
    if action is None:
        return item
    if item.numbers or item.has_free_status:
        return replace(item, is_review=True)
    choices = item.choices
    if item.is_done and not choices:  # it is asked about unless a report explains it
        choices = {action.numbers[0]: action.outcome}
    return replace(_unticked(item), is_review=True, choices=choices)


def may_only_cite(item: NotesItem) -> bool:
    """Whether an item refers to a known action without clearly closing it."""
    if item.is_done:  # "A-1: I paid it, closed" has none of its title's words
        return bool(item.row and item.choices) and not starts_with_verb(item.text)
    is_known = item.row or item.numbers or item.choices or item.is_review
    return bool(is_known) and not item.is_decision


def stated_numbers(draft: NotesDraft) -> set[int]:
    """Return the actions about which a ticked item says something."""
    ticked = (item for item in draft.items if item.selected and not item.is_decision)
    return {n for item in ticked if not _is_mention(item) for n in item.records}


def as_before(
    draft: NotesDraft,
    reports: Sequence[Report],
    history: History,
    seen: Collection[ItemValues],
) -> NotesDraft:
    """Leave out the items of unchanged reports that the saved minutes left out."""
    texts = {each.text for each in seen}
    answered = {each.action for each in history.own if each.is_added_by_hand}
    listed = {each.action for each in history.own} - answered

    def is_kept(item: NotesItem) -> bool:
        is_reported = any(item in r.items or _only_cites(item, r) for r in reports)
        # Its line would replace the answer about that action.
        if answered.intersection(item.numbers) and not item.is_decision:
            return not (is_reported or item.is_mention)
        is_saved = item.cells.text in texts or listed.intersection(item.numbers)
        return bool(is_saved) or not is_reported

    return replace(draft, items=tuple(filter(is_kept, draft.items)))


def as_follow_up(item: NotesItem, reports: Sequence[Report]) -> NotesItem:
    """Don't ask whether a new task is an action that the notes report as finished."""
    if item.is_done or any(item in each.items for each in reports):
        return item
    finished = {
        number
        for each in reports
        if each.progress.may_be_done
        for number in each.action.numbers
    }
    choices = {n: values for n, values in item.choices.items() if n not in finished}
    return replace(item, choices=choices)


def unless_reported(
    item: NotesItem, reports: Sequence[Report], changed: Collection[tuple[int, ...]]
) -> NotesItem | None:
    """Drop an item that is only a report; untick it if a resend would tick it."""
    own = [each.action.numbers for each in reports if item in each.items]
    is_change = any(numbers in changed for numbers in own)
    if _only_alters(item, reports) or (own and is_mere_guess(item)):
        return None
    if item.is_decision:
        return _unticked(item) if is_change and not item.selected else item
    if _is_mention(item) and (is_change or (own and item.has_free_status)):
        return None
    is_stated = item.numbers or item.row or item.is_cancelled
    is_same_work = (
        mentions(f"^{signals.HANDOVER}", item.text)
        or continues_task(item)
        or any(
            item in each.items and repeats_verb(item, each.action) for each in reports
        )
    )
    if is_stated or not (is_change or (own and (is_same_work or is_report(item)))):
        return item
    if (is_change and (is_same_work or not sets_task(item))) or item.has_free_status:
        return None
    is_remark = item.is_review or reports_ongoing_work(item.text) or not item.owners
    return (
        None if item.is_done or (is_remark and not item.selected) else _unticked(item)
    )


def has_own_item(action: NotesItem, draft: NotesDraft) -> bool:
    """Whether an action has an item, which may be unticked on purpose."""
    own = (item for item in draft.items if not (item.is_decision or _is_mention(item)))
    return any(number in action.numbers for item in own for number in item.records)


def _only_cites(item: NotesItem, report: Report) -> bool:
    """Whether an item has a report as its text, or else changes nothing."""
    if not may_only_cite(item):
        return False
    action = report.action
    if item.is_done:
        is_closed = report.is_cited and report.progress is Progress.DONE
        return is_closed and (*item.choices,) == action.numbers
    remark = after_title(item.cells.text, action.outcome.text)
    if remark == "":
        has_status = item.is_open or item.is_carried_forward
        has_change = any(getattr(item, name) for name in item.changed_fields)
        return item.numbers == action.numbers and not (has_status or has_change)
    has_number = not {*action.numbers}.isdisjoint(listed_numbers(item.row or "")[0])
    is_report = not item.numbers or "text" in item.changed_fields
    is_numbered_report = has_number and is_report and not sets_task(item)
    return report.is_cited and bool(remark or is_numbered_report)


def _only_alters(item: NotesItem, reports: Sequence[Report]) -> bool:
    """Whether an item only repeats that an action is postponed or dropped."""
    is_stated = item.numbers or item.row or (item.is_decision and item.selected)
    if is_stated or starts_with_verb(item.text):
        return False
    own = {each.progress for each in reports if item in each.items}
    if any(progress.may_be_dropped for progress in own):
        return item.is_cancelled or mentions(signals.CALLED_OFF, item.text)
    is_postponed = mentions(signals.CHANGE, item.text) and not item.is_decision
    return Progress.OPEN in own and is_postponed


def _unticked(item: NotesItem) -> NotesItem:
    return replace(
        item,
        selected=False,
        choices={},
        questions=(),
        is_untouched=False,
        is_unread=False,
    )


def _is_mention(item: NotesItem) -> bool:
    """Whether an item is linked to an action, and leaves any news to its report."""
    # The news may follow a status: "ongoing, new deadline 1 March".
    has_remark = item.is_open and bool(item.remark) and item.row is None
    return (item.is_mention or has_remark) and item.selected and item.is_unchanged

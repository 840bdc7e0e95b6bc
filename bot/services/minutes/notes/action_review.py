"""Apply what notes report about the open actions, and ask where that is unclear."""

import html
import re
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace
from datetime import date

from bot.domain.actions import ActionStatus
from bot.domain.actions.models import FINISHED
from bot.domain.group.owners import OwnerIndex
from bot.domain.meetings import Meeting
from bot.domain.minutes import outcomes, questions, reported_items
from bot.domain.minutes.candidates import Candidate, candidates_of
from bot.domain.minutes.comment_cells import with_hints
from bot.domain.minutes.completion import Progress, is_unfinished
from bot.domain.minutes.corrections import action_values
from bot.domain.minutes.drafts import NotesDraft, NotesItem
from bot.domain.minutes.history import History
from bot.domain.minutes.imports import ItemValues, NotesItemKind
from bot.domain.minutes.notes.duplicates import keywords
from bot.domain.minutes.plain_changes import with_plain_changes
from bot.domain.minutes.reports import Report, find_reports
from bot.domain.minutes.shares import narrow_to_cited, split_by_cluster
from bot.domain.minutes.text_changes import is_new_text
from bot.services.group import owners
from bot.services.group.owners import SlackNames
from bot.services.group.unit_of_work import UserUnitOfWork
from bot.services.minutes import statements
from bot.services.minutes.notes import items as note_items
from storage.actions import records as action_rows

# More would not fit in a message once all are ticked.
_MAX_TO_REVIEW = 15
_SHARE_OF_WORDS = 0.3


def with_reports(
    work: UserUnitOfWork, draft: NotesDraft, meeting: Meeting | None, names: SlackNames
) -> NotesDraft:
    """Return a draft with its checklist, and the cancellations and changes reported."""
    free_items = () if draft.is_template else draft.items
    citing = [*filter(reported_items.may_only_cite, free_items)]
    cited = (number for item in citing for number in (*item.numbers, *item.choices))
    numbers = [*{*_open_numbers(work), *cited}]
    if not numbers:
        return replace(draft, to_review=())
    history = statements.load_history(work, meeting, draft.held_on, actions=numbers)
    earlier = [*_earlier_actions(history, meeting)]
    still_open = [_closing_item(each) for each in earlier if each.is_open]
    index = owners.index_of(work, names)
    key_of = note_items.member_keys(work, index)
    if not draft.is_template:
        draft = reported_items.with_status_entries(draft, still_open)
    if citing:
        found = _reports(draft, [*map(_closing_item, earlier)], history, key_of)
        draft = reported_items.without_citations(draft, found)
    stated = reported_items.stated_numbers(draft)
    if draft.is_template and any(item.is_done for item in draft.items):
        return replace(draft, to_review=())  # the rows left blank are still open
    others = (item for item in still_open if stated.isdisjoint(item.numbers))
    actions = sorted(others, key=lambda item: item.outcome.due or date.max)
    text = "" if draft.is_template else draft.searched_text
    if not (actions and text):
        return replace(draft, to_review=_checklist(actions, [], draft, ""))
    whole = _reports(draft, actions, history, key_of)
    reports = _by_cluster(work, whole, history, index)
    follow_ups = (reported_items.as_follow_up(item, reports) for item in draft.items)
    draft = replace(draft, items=tuple(follow_ups))
    closing = [
        each for each in reports if not reported_items.has_own_item(each.action, draft)
    ]
    changes = _changes(work, draft, reports, key_of)
    cancelled = _cancellations(work, draft, closing)
    changed = {item.numbers for item in (*changes, *cancelled)}
    kept = (
        reported_items.unless_reported(item, reports, changed) for item in draft.items
    )
    return replace(
        draft,
        items=(*changes, *filter(None, kept), *cancelled),
        to_review=_checklist(actions, closing, draft, text),
    )


def with_new_reports(
    work: UserUnitOfWork,
    draft: NotesDraft,
    meeting: Meeting | None,
    names: SlackNames,
    seen: Collection[ItemValues],
) -> NotesDraft:
    """Apply the reports that resent notes add or change, and leave out the others.

    ``seen`` are the items of the saved minutes, as they were read.
    """
    may_report = not all(item.is_decision for item in draft.items)
    if draft.is_template or not (may_report or draft.changes):
        return draft
    numbers = _open_numbers(work)
    history = statements.load_history(work, meeting, draft.held_on, actions=numbers)
    earlier = [
        _closing_item(candidate)
        for candidate in candidates_of(history)
        if candidate.starts_at < history.blank.at
    ]
    index = owners.index_of(work, names)
    key_of = note_items.member_keys(work, index)
    draft = reported_items.with_status_entries(draft, earlier)
    reports = _reports(draft, earlier, history, key_of)
    fresh = [r for r in reports if is_new_text(r.cited_as + r.text, draft.changes)]
    old = [report for report in reports if report not in fresh]
    draft = reported_items.as_before(draft, old, history, seen)
    draft = reported_items.without_citations(draft, fresh)
    unstated = {*numbers} - reported_items.stated_numbers(draft)
    new = [
        part
        for part in _by_cluster(work, fresh, history, index)
        if unstated.issuperset(part.action.numbers)
    ]
    changes = (
        *_changes(work, draft, new, key_of),
        *_cancellations(work, draft, new),
        *_reopenings(work, draft, fresh, history, key_of),
    )
    changed = {item.numbers for item in changes}
    kept = (
        reported_items.unless_reported(item, fresh, changed) for item in draft.items
    )
    return replace(
        draft,
        items=(*changes, *filter(None, kept)),
        to_review=tuple(map(_as_reported, new[:_MAX_TO_REVIEW])),
    )


def _reopenings(
    work: UserUnitOfWork,
    draft: NotesDraft,
    reports: Sequence[Report],
    history: History,
    key_of: Callable[[str], str],
) -> list[NotesItem]:
    """Reopen what these minutes have closed, if its report now says otherwise."""
    closed = {each.action for each in history.own if each.closes}
    closed -= reported_items.stated_numbers(draft)
    unfinished = [
        each
        for each in reports
        if closed.issuperset(each.action.numbers)
        if each.progress is Progress.OPEN and is_unfinished(each.text)
    ]
    if not unfinished:
        return []
    # What the chair ticked without any report stays closed.
    removed = html.unescape("\n".join(each.before for each in draft.changes))
    actions = [each.action for each in unfinished]
    old = find_reports(removed, actions, (), key_of)
    misreported = [
        each.action
        for each in old
        if each.progress.may_be_done or each.progress.may_be_dropped
    ]
    corrected = [each for each in unfinished if each.action in misreported]
    changes = _changes(work, draft, corrected, key_of)
    changed = {item.numbers for item in changes}
    rows = [
        replace(each.action, report=each.text, is_done=False, selected=True)
        for each in corrected
        if each.action.numbers not in changed
    ]
    if not rows:
        return changes
    reopened, _ = _described(work, draft, rows)
    return [*changes, *reopened.items]


def with_unanswered_changes(
    work: UserUnitOfWork, draft: NotesDraft, saved: NotesDraft
) -> NotesDraft:
    """Ask again about the postponements and handovers that were saved unanswered."""
    rows = [
        item
        for item in saved.items
        if item.is_unanswered_change and draft.actions.isdisjoint(item.numbers)
    ]
    if not rows:
        return draft
    own, _ = _described(work, draft, rows)
    return replace(draft, items=(*own.items, *draft.items))


def with_finished(draft: NotesDraft) -> NotesDraft:
    """Make an item of each action that has been ticked as done.

    One that has a line in the notes is closed there, or resending them would reopen it.
    """
    done = [item for item in draft.unmentioned.values() if item.selected]
    others = (item for item in draft.to_review if item not in done)
    finished = {item.numbers for item in done}
    linked = [
        item
        for item in draft.items
        if item.selected and not item.is_decision and item.numbers in finished
    ]
    lines = (
        i.with_status(ActionStatus.DONE) if i in linked else i for i in draft.items
    )
    with_line = {item.numbers for item in linked}
    added = (item for item in done if item.numbers not in with_line)
    return replace(draft, items=(*lines, *added), to_review=tuple(others))


def _reports(
    draft: NotesDraft,
    actions: Sequence[NotesItem],
    history: History,
    key_of: Callable[[str], str],
) -> list[Report]:
    is_ours = all(each.ours_in(each.copies[0].ref) for each in candidates_of(history))
    text = draft.searched_text
    if is_ours:
        actions = [narrow_to_cited(action, text, history) for action in actions]
    return [*find_reports(text, actions, draft.items, key_of, reads_numbers=is_ours)]


def _by_cluster(
    work: UserUnitOfWork, reports: Sequence[Report], history: History, index: OwnerIndex
) -> list[Report]:
    key_of = note_items.member_keys(work, index, accepts_partial=True)
    return [
        part for each in reports for part in split_by_cluster(each, history, key_of)
    ]


def _checklist(
    actions: Sequence[NotesItem],
    reports: Sequence[Report],
    draft: NotesDraft,
    text: str,
) -> tuple[NotesItem, ...]:
    """Return the actions that were due, and any others that the text touches on."""
    written = set[str]().union(*map(keywords, re.split(r"\n|\. ", text)))
    listed: list[NotesItem] = []
    for action in actions:
        words = keywords(action.outcome.text)
        is_due = (action.outcome.due or date.max) <= draft.held_on
        is_touched = len(words & written) > len(words) * _SHARE_OF_WORDS
        if own := [
            each for each in reports if each.action.numbers[0] in action.numbers
        ]:
            listed += (_as_reported(each) for each in own if not each.is_plainly_open)
        elif is_due or is_touched:
            listed.append(action)
    return tuple(listed[:_MAX_TO_REVIEW])


def _as_reported(report: Report) -> NotesItem:
    is_relevant = report.is_convincing or report.progress.may_be_done
    return replace(
        report.action,
        report=report.text if is_relevant else "",
        selected=report.progress is Progress.DONE,
        is_untouched=report.progress is Progress.PROBABLY_DONE,
    )


def _cancellations(
    work: UserUnitOfWork, draft: NotesDraft, reports: Sequence[Report]
) -> tuple[NotesItem, ...]:
    """Return an item that cancels each action that is no longer needed."""
    dropped = [each for each in reports if each.progress.may_be_dropped]
    if not dropped:
        return ()
    rows = [replace(each.action, is_cancelled=True, selected=True) for each in dropped]
    own, _ = _described(work, draft, rows)
    return tuple(
        replace(
            item,
            report=report.text,
            selected=report.progress is Progress.DROPPED,
            is_untouched=report.progress is Progress.PROBABLY_DROPPED,
        )
        for item, report in zip(own.items, dropped, strict=True)
    )


def _changes(
    work: UserUnitOfWork,
    draft: NotesDraft,
    reports: Sequence[Report],
    key_of: Callable[[str], str],
) -> list[NotesItem]:
    """Return a change, or a question, for each report with another date or owner."""
    still_open = [each for each in reports if each.progress is Progress.OPEN]
    rows = [
        replace(each.action, comment=each.text, is_done=False, selected=True)
        for each in still_open
    ]
    if not rows:
        return []
    own, history = _described(work, draft, rows)
    hinted = (with_hints(item, history, key_of) for item in own.items)
    read = (
        with_plain_changes(item, history, key_of) if report.is_convincing else item
        for item, report in zip(hinted, still_open, strict=True)
    )
    own = outcomes.describe(replace(own, items=tuple(read)), history)
    asked = (questions.with_questions(item, {}) for item in own.items)
    return [
        item
        for item in asked
        if item.is_asked or (item.changed_fields and (item.due or item.owners))
    ]


def _described(
    work: UserUnitOfWork, draft: NotesDraft, rows: Sequence[NotesItem]
) -> tuple[NotesDraft, History]:
    """Return a draft of only these rows with their outcomes, and their history."""
    own = NotesDraft(
        token="", meeting=draft.meeting, held_on=draft.held_on, items=tuple(rows)
    )
    history = note_items.history_of(work, own, is_whole=False)
    return outcomes.describe(own, history), history


def _open_numbers(work: UserUnitOfWork) -> list[int]:
    statuses = [status for status in ActionStatus if status not in FINISHED]
    stored = action_rows.all_actions(work.session, work.sig.id, status=statuses)
    return [action.number for action in stored]


def _earlier_actions(history: History, meeting: Meeting | None) -> Iterator[Candidate]:
    """Yield the actions on which these minutes would be the latest report."""
    for candidate in candidates_of(history):
        # Minutes that have been withdrawn no longer speak for an action.
        is_own = meeting and (
            candidate.earlier or candidate.copies[0].meeting == meeting.number
        )
        is_earlier = candidate.starts_at <= history.blank.at and not is_own
        if is_earlier and not (candidate.is_continued or candidate.has_lapsed):
            yield candidate


def _closing_item(candidate: Candidate) -> NotesItem:
    return NotesItem(
        kind=NotesItemKind.DONE,
        text="",
        selected=False,
        numbers=candidate.numbers,
        is_done=True,
        is_copy=len(candidate.numbers) > 1,
        result=action_values(candidate.copies),
    )

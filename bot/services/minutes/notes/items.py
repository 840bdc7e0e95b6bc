"""Turn the decisions and actions found in notes into the items of a preview."""

import re
from collections import ChainMap
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from datetime import date
from functools import cache

from bot.domain.actions import ALL_CLUSTERS
from bot.domain.group.owners import OwnerIndex
from bot.domain.meetings import Meeting, MeetingStatus
from bot.domain.minutes import conflicts, corrections, linking, outcomes
from bot.domain.minutes.approvals import only_names_minutes
from bot.domain.minutes.comment_cells import with_hints
from bot.domain.minutes.drafts import NotesDraft, NotesItem
from bot.domain.minutes.history import History
from bot.domain.minutes.imports import ImportedItem, NotesImport, NotesItemKind
from bot.domain.minutes.notes import ParsedNotes, ProposedAction, statuses
from bot.domain.minutes.notes.due_dates import read_due
from bot.domain.minutes.notes.duplicates import distinct_text
from bot.domain.minutes.notes.template.places import prepared_at
from bot.domain.minutes.questions import with_questions
from bot.domain.minutes.status_cells import with_remark, with_status_question
from bot.services.group import owners
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork
from bot.services.minutes import approvals, statements
from bot.services.minutes.notes import prefilled
from storage.actions import statements as statement_rows
from storage.group.directory import Directory
from storage.meetings import records as meeting_rows

_MEETING_IN = re.compile(r"\b(?:by|before|for) (?:the|our) meeting in (\w+)$")
_FOR_MEETING = re.compile(
    r"\b(?:for|by|before|at|in) (?:the )?(\w+) (?:meeting|call)\b"
)


def history_of(
    work: UnitOfWork, draft: NotesDraft, *, is_whole: bool = True
) -> History:
    """Load the history for a draft: the whole group's, or that of its own actions."""
    meeting = meeting_rows.find(work.session, work.sig.id, draft.meeting or 0)
    actions = None if is_whole else draft.actions
    return statements.load_history(work, meeting, draft.held_on, actions=actions)


def propose(
    work: UnitOfWork,
    draft: NotesDraft,
    parsed: ParsedNotes,
    *,
    index: OwnerIndex,
    meeting: Meeting | None,
    earlier: Sequence[NotesImport],
) -> NotesDraft:
    """Return the draft with its items, matched with the stored records."""
    history = statements.load_history(work, meeting, draft.held_on)
    decisions = _decisions(parsed, meeting, earlier, history)
    approved = {ref: None for each in earlier if draft.text for ref in each.approved}
    if parsed.approvals and (
        approved
        or any(each.is_minutes for each in approvals.pending(work, draft.held_on))
    ):
        decisions = list(_without_approvals(decisions))
    dropped = list(_withdrawals(decisions, history)) if draft.text else []
    withdrawn = {item.numbers for item in dropped if item.selected}
    decisions = [item for item in decisions if item.numbers not in withdrawn]
    dated = (_with_meeting_day(work, each, draft.held_on) for each in parsed.actions)
    parsed = replace(parsed, actions=tuple(dated))
    actions, untouched = _actions(work, draft, parsed, index, history)
    actions = [
        replace(item, selected=False)
        if _is_settled(item, draft, history, earlier)
        else item
        for item in linking.link_items(actions, history)
    ]
    draft = replace(draft, items=(*decisions, *actions, *dropped), untouched=untouched)
    draft = with_comment_hints(work, outcomes.describe(draft, history), index, history)
    draft = _with_doubts(
        replace(draft, is_template=parsed.is_template), history, earlier
    )
    return replace(
        draft,
        items=tuple(sorted(draft.items, key=_position)),
        approvals=tuple(
            approvals.propose(
                work, draft.held_on, parsed.approvals, approved, parsed.refused
            )
        ),
        unread=parsed.unread,
        unclear=parsed.unclear,
        basis=statement_rows.version(work.session, work.sig.id),
    )


def _actions(
    work: UnitOfWork,
    draft: NotesDraft,
    parsed: ParsedNotes,
    index: OwnerIndex,
    history: History,
) -> tuple[list[NotesItem], int]:
    """Return the actions, and the number of rows that a template leaves untouched."""
    directory = work.directory()
    dated = (
        replace(each, due=statements.due_date(work, each.due_text, draft.held_on))
        if each.due_text and not each.due
        else each
        for each in parsed.actions
    )
    actions = [_action(each, index, directory, history) for each in dated]
    if not parsed.is_template:
        return actions, 0
    rows = (
        (action, each)
        for action, item in zip(parsed.actions, actions, strict=True)
        for each in _without_excluded(item, action.excluded, history)
    )
    written = prefilled.mark(work, rows, history, prepared_at(draft.text))
    numbered = {item.row for item in actions if item.row}
    return written, len(numbered - {item.row for item in written})


def _without_excluded(
    item: NotesItem, excluded: Sequence[str], history: History
) -> list[NotesItem]:
    """Make "all except one" a separate action for each of the others."""
    if not (excluded and ALL_CLUSTERS in item.owners):
        return [item]
    own = (
        replace(item, owners=(key,)) for key in history.clusters if key not in excluded
    )
    return [
        replace(each, read=ImportedItem(kind=each.kind, read=each.values))
        for each in own
    ]


def _with_meeting_day(
    work: UnitOfWork, action: ProposedAction, held_on: date
) -> ProposedAction:
    """Make a task "for the April meeting" due on the day of that meeting."""
    # On its own, "in March" has been read as the end of that month.
    is_month = action.due_text in action.text
    in_month = _MEETING_IN.search(action.text) if is_month else None
    named = in_month or _FOR_MEETING.search(action.text)
    if (action.due and not in_month) or action.is_review or not named:
        return action
    meetings = meeting_rows.all_meetings(work.session, work.sig.id)
    days = (
        each.starts_local.date()
        for each in meetings
        if each.status is not MeetingStatus.CANCELLED
    )
    later = (day for day in days if day > held_on and f"{day:%B}" == named[1])
    return replace(action, due=min(later, default=action.due))


def with_comment_hints(
    work: UnitOfWork, draft: NotesDraft, index: OwnerIndex, history: History
) -> NotesDraft:
    """Note the other owners and due dates that the items' comments mention."""
    key_of = member_keys(work, index)
    items = (with_hints(item, history, key_of) for item in draft.items)
    return replace(draft, items=tuple(items))


def member_keys(
    work: UnitOfWork, index: OwnerIndex, *, accepts_partial: bool = False
) -> Callable[[str], str]:
    """Return a function for the key of the member that a word names, if any.

    If it ``accepts_partial`` names, "Porto" may stand for "Porto Health Cluster".
    """

    @cache
    def key_of(word: str) -> str:
        if word in {"I", "me", "my", "My"} and isinstance(work, UserUnitOfWork):
            return work.directory().people.get(work.caller.person.id, "")
        match = index.resolve(word)
        if match.owner is None or (match.is_partial and not accepts_partial):
            return ""
        return owners.key_of(match.owner, work.directory())

    return key_of


def _with_doubts(
    draft: NotesDraft, history: History, earlier: Sequence[NotesImport]
) -> NotesDraft:
    """Point out what may be left over, and ask about what is unclear."""
    items = (conflicts.with_conflict(item, history) for item in draft.items)
    if draft.is_template:
        prepared = prepared_at(draft.text)
        items = (prefilled.without_guess(item, history, prepared) for item in items)
    items = (conflicts.unless_repeated(item, history) for item in items)
    answers = dict(ChainMap(*(dict(each.answers) for each in earlier)))
    items = (with_questions(item, answers) for item in items)
    draft = replace(draft, items=tuple(items), answers=answers)
    return outcomes.describe(draft, history) if answers else draft


def _decisions(
    parsed: ParsedNotes,
    meeting: Meeting | None,
    earlier: Sequence[NotesImport],
    history: History,
) -> list[NotesItem]:
    decisions = [
        NotesItem(
            kind=NotesItemKind.DECISION,
            text=d.text,
            selected=d.selected,
            is_cancelled=d.has_failed,
            entry=d.entry,
            agenda_item=d.agenda_item,
        )
        for d in parsed.decisions
    ]
    decisions = corrections.link_former_wordings(decisions, history)
    decisions = corrections.match_decisions(decisions, meeting, earlier)
    return list(linking.link_repeated_decisions(decisions, history))


def _without_approvals(items: Sequence[NotesItem]) -> Iterator[NotesItem]:
    """Leave it to the preview's approval to record that minutes are approved."""
    for item in items:
        wordings = item.text, f"{item.agenda_item} {item.text}"
        if item.numbers or not any(map(only_names_minutes, wordings)):
            yield item
        elif not item.entry:
            yield replace(item, selected=False)


def up_to_date(work: UnitOfWork, draft: NotesDraft) -> NotesDraft:
    """Match a draft again if other minutes have been saved or withdrawn since."""
    basis = statement_rows.version(work.session, work.sig.id)
    if basis == draft.basis or not draft.items:
        return draft
    history = history_of(work, draft)
    # Drafts from before schema 0034 don't mark their offers to cancel or reopen.
    offers = {NotesItemKind.CANCEL, NotesItemKind.REOPEN} if draft.basis is None else ()
    items = [
        replace(item, is_omitted=True)
        if item.kind in offers and not item.read
        else item
        for item in draft.items
    ]
    declined = {at: item.numbers for at, item in enumerate(items) if not item.selected}
    items = [
        replace(item, selected=False) if declined.get(at) == item.numbers else item
        for at, item in enumerate(linking.link_items(items, history))
    ]
    items = list(linking.link_repeated_decisions(items, history))
    if draft.text:
        items += _withdrawals([item for item in items if item.is_decision], history)
    return outcomes.describe(replace(draft, items=tuple(items), basis=basis), history)


def _position(item: NotesItem) -> tuple[bool, ...]:
    """Sort doubts first, and rows that change nothing after those that do."""
    return (
        item.is_omitted,
        not item.is_editable,
        not item.choices,
        not item.is_decision,
        item.is_asked
        or not (
            item.is_unread or item.warning or item.overruled_by or item.is_replaced
        ),
        item.kind is NotesItemKind.CLOSED,
        item.is_unchanged and not item.is_decision,
        *(item.kind is not kind for kind in NotesItemKind),
        not (item.selected or item.is_asked),
    )


def _withdrawals(items: Sequence[NotesItem], history: History) -> Iterator[NotesItem]:
    """Offer to withdraw the earlier notes' decisions, ticked unless still mentioned."""
    by_number = {number: item for item in items for number in item.numbers}
    for statement in history.own:
        recorded = history.decisions.get(statement.decision or 0)
        if recorded is None or statement.is_added_by_hand:
            continue
        number = recorded.decision.number
        item = by_number.get(number)
        is_failed = item is not None and item.is_cancelled and not item.selected
        is_same = item is not None and item.cells.text == statement.read_text
        is_settled = item and (
            item.selected or item.is_conflict or not item.is_editable
        )
        if is_settled or (is_same and not is_failed):
            continue
        if history.depends_on(recorded):
            yield NotesItem(
                kind=NotesItemKind.WITHDRAW,
                text=recorded.decision.text,
                selected=item is None or is_failed,
                numbers=(number,),
            )


def _is_settled(
    item: NotesItem, draft: NotesDraft, history: History, earlier: Sequence[NotesImport]
) -> bool:
    """Whether the user has already left this action out, or saved it from the notes."""
    if item.is_done:
        return False
    if item.numbers:
        return not draft.text and history.earlier_version(item.numbers[0]) is not None
    copied = (
        each
        for each in history.by_action[None]
        if each.is_in_force and each.at <= history.blank.at and not each.closes
    )
    if item.row and any((s.row, s.read_text) == (item.row, item.text) for s in copied):
        return True
    return any(item.read in record.items for record in earlier[:1])


def _action(
    action: ProposedAction, index: OwnerIndex, directory: Directory, history: History
) -> NotesItem:
    matches = [match for name in action.owners for match in index.resolve_each(name)]
    keys = [owners.key_of(m.owner, directory) for m in matches if m.owner]
    if any(m.is_all for m in matches):
        keys = [ALL_CLUSTERS]
        matches = []
    newcomers = tuple(m.newcomer for m in matches if not m.owner)
    ambiguous = next((m for m in matches if m.is_ambiguous), None)
    # It was saved with its agenda item if other notes had the same words twice.
    distinct = distinct_text(action)
    is_distinct = any(each.title == distinct for each in history.actions.values())
    text = distinct if is_distinct else action.text
    # A running table has the new actions too, whatever its heading says.
    is_tracked = action.is_open or (action.row is not None and not action.remark)
    is_stated = action.selected or action.is_done or (action.is_review and is_tracked)
    item = NotesItem(
        kind=NotesItemKind.ACTION,
        text="" if text == f"A-{action.number}" else text,
        selected=is_stated and not action.is_suggestion,
        is_suggestion=action.is_suggestion,
        owners=tuple(dict.fromkeys(keys)),
        written=", ".join(m.text for m in matches if not m.owner),
        newcomers=newcomers if all(newcomers) else (),
        candidates={
            owners.key_of(owner, directory): owners.label_of(owner)
            for owner in (ambiguous.candidates if ambiguous else ())
        },
        due=action.due,
        due_text=action.due_text,
        row=_row(action),
        is_done=action.is_done,
        is_open=action.is_open and not action.is_done,
        is_cancelled=action.is_cancelled,
        is_carried_forward=action.is_carried_forward and not action.is_done,
        is_review=action.is_review,
        agenda_item=action.agenda_item,
        entry=action.entry,
    )
    if not statuses.is_plain(action.remark):
        item = with_remark(item, action.remark, index)
    elif (day := history.blank.day) and (dated := re.search(r"\d.*", action.remark)):
        done_on = read_due(dated[0], day)
        item = replace(item, done_on=done_on if done_on and done_on <= day else None)
    if action.entry and action.row is not None:
        item = with_status_question(item, action, index, history.clusters)
    if any(map(str.isdigit, item.due_text)) and not (item.due or item.is_done):
        item = replace(item, is_unread=True)
    return replace(item, read=ImportedItem(kind=item.kind, read=item.values))


def _row(action: ProposedAction) -> str | None:
    """Return an action's number in the notes."""
    if action.row:
        return action.row.strip("#.")
    reference = f"A-{action.number}"
    is_cited = reference in action.text and reference != action.text
    return reference if action.number and not is_cited else action.row

"""Ask about each entry of a template that can't be applied as written.

Answers are stored with the minutes, so a resent file raises no old question.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from bot.domain.actions import ALL_CLUSTERS
from bot.domain.common.folding import letters_only
from bot.domain.meetings import Attendance
from bot.domain.minutes.answers import (
    WHO_CAME,
    Answer,
    Answers,
    Question,
    UnclearRow,
    answer_key,
)
from bot.domain.minutes.drafts import FIRST_ROW, NotesDraft, NotesItem
from bot.domain.minutes.history import History
from bot.domain.minutes.imports import merge_attendance
from bot.domain.minutes.linking import with_edited_owners

_ANSWERS = {
    Question.RECORD: {Answer.YES, Answer.NO},
    Question.OWNER: {Answer.YES, Answer.NO},
    Question.DUE: {Answer.YES},
    Question.NEW_DUE: {Answer.YES, Answer.NO},
    Question.NEW_OWNER: {Answer.YES, Answer.NO},
    Question.STATUS: {Answer.DONE, Answer.DONE_FOR, Answer.OPEN, Answer.DROPPED},
}
_HINTED_FIELDS = {Question.NEW_DUE: "due", Question.NEW_OWNER: "owners"}


def with_questions(item: NotesItem, answers: Answers) -> NotesItem:
    """Return an item with the earlier answers applied, and the remaining questions."""
    item = replace(item, questions=tuple(_questions(item)))
    is_unowned = Question.OWNER in item.questions and not (item.written or item.numbers)
    if is_unowned and item.entry:
        item = replace(item, selected=False)  # it may be only a remark
    if item.comment and any(
        Answer.YES in answers.get(_key(item, each), ()) for each in _HINTED_FIELDS
    ):
        item = _still_open(item)
    for question in item.questions:
        answer = answers.get(_key(item, question))
        if answer and question in item.questions:  # an earlier answer may settle it
            item = _answered(item, question, answer)
    return item


def as_question(item: NotesItem) -> NotesItem:
    """Ask about a new item, instead of only suggesting it."""
    is_suggested = not (item.selected or item.numbers or item.is_asked or item.is_done)
    return replace(item, questions=(Question.RECORD,)) if is_suggested else item


def _questions(item: NotesItem) -> Iterator[Question]:
    if not item.is_editable:
        return
    is_task = not (item.is_decision or item.is_done or item.closed_as)
    is_unowned = item.unknown_owner or not (item.outcome.owners or item.numbers)
    is_wanted = is_task and (item.entry or item.selected)
    needs_owner = is_wanted and is_unowned and not item.newcomers
    if item.entry and not (item.selected or item.is_unchanged or needs_owner):
        yield Question.RECORD
    for question, name in _HINTED_FIELDS.items():
        if is_task and getattr(item.hinted, name):
            yield question
    if Question.STATUS in item.questions and not item.closed_as:
        yield Question.STATUS
    if needs_owner:
        yield Question.OWNER
    if item.entry and is_task and letters_only(item.due_text) and not item.due:
        yield Question.DUE


def _key(item: NotesItem, question: Question) -> str:
    written = {
        Question.RECORD: item.entry,
        Question.STATUS: item.remark,
        Question.OWNER: item.written,
        Question.DUE: item.due_text,
        Question.NEW_DUE: item.comment,
        Question.NEW_OWNER: item.comment,
    }
    return answer_key(question, item.row or item.cells.text, written[question])


def _answered(item: NotesItem, question: Question, answer: Sequence[str]) -> NotesItem:
    choice, *clusters = answer
    if name := _HINTED_FIELDS.get(question):
        changes = {name: getattr(item.hinted, name)} if choice == Answer.YES else {}
        edited = (*item.edited, *changes)
        selected = bool(item.entry or edited)  # a mere sentence says nothing else
        item = replace(item, **changes, edited=edited, selected=selected)
        return (_still_open(item) if changes else item).without_question(question)
    if choice == Answer.NO:
        return replace(item, questions=(), selected=False)
    item = replace(item.without_question(question), selected=True, is_unread=False)
    if question is not Question.STATUS:
        return item
    if choice in {Answer.DONE, Answer.DROPPED}:
        item = replace(item, questions=())
    return replace(
        item,
        is_open=choice == Answer.OPEN,
        is_done=choice != Answer.OPEN,
        is_cancelled=choice == Answer.DROPPED,
        closed_for=tuple(clusters),
    )


def _still_open(item: NotesItem) -> NotesItem:
    """Drop the question whether a postponed or reassigned action is finished."""
    return replace(item.without_question(Question.STATUS), is_unread=False)


def with_answer(
    draft: NotesDraft,
    index: int,
    question: str,
    answer: Answer,
    clusters: Sequence[str],
) -> NotesDraft:
    """Return the draft with a question answered, unless it already has been.

    The answer about a new owner also holds for the date in the same comment.
    """
    if index >= FIRST_ROW:
        row = draft.open_rows.get(index)
        return _with_row_answer(draft, row, answer) if row else draft
    item = next(iter(draft.items[index:]), None)
    if item is None or question not in item.questions:
        return draft
    asked = Question(question)
    if answer not in _ANSWERS[asked]:
        return draft
    if asked is Question.NEW_OWNER and Question.NEW_DUE in item.questions:
        draft = with_answer(draft, index, Question.NEW_DUE, answer, ())
        item = draft.items[index]
    given = (answer, *clusters)
    draft = replace(draft, answers={**draft.answers, _key(item, asked): given})
    return draft.with_item(index, _answered(item, asked, given))


def _with_row_answer(draft: NotesDraft, row: UnclearRow, answer: str) -> NotesDraft:
    """Apply an answer about a cluster's attendance, or about an approval."""
    answers = {**draft.answers, row.key: (answer,)}
    draft = replace(draft, answers=answers, revision=draft.revision + 1)
    if row == WHO_CAME:
        marked = draft.expected if answer == Answer.YES else draft.attendance
        return replace(draft, attendance=marked)
    if row.is_approval:
        approvals = (
            replace(each, selected=(answer == Answer.YES) != each.is_reversal)
            if each.ref == row.subject
            else each
            for each in draft.approvals
        )
        return replace(draft, approvals=tuple(approvals))
    cluster = (row.subject,)
    marked = Attendance(
        present=cluster if answer == Answer.YES else (),
        apologies=cluster if answer == Answer.APOLOGIES else (),
    )
    either = Attendance(present=cluster, apologies=cluster)
    unmarked = merge_attendance(draft.attendance, old=either, new=Attendance())
    return replace(
        draft, attendance=merge_attendance(unmarked, old=Attendance(), new=marked)
    )


def with_owner(draft: NotesDraft, index: int, key: str, history: History) -> NotesDraft:
    """Give an item its owner, and likewise the others with the same unknown name."""
    asked = next(iter(draft.items[index:]), None)
    name = asked.written if asked and not asked.candidates else ""
    for at, item in enumerate(draft.items):
        is_meant = at == index or (name.istitle() and item.written == name)
        if is_meant and (Question.OWNER in item.questions or key in item.candidates):
            owners = dict.fromkeys((key, *item.owners))
            owned = replace(
                item.without_question(Question.OWNER),
                selected=True,
                owners=(key,) if key == ALL_CLUSTERS else tuple(owners),
                written="" if key in item.owners else item.written,
                candidates={},
                identified=((name, key),) if name else (),
                edited=(*item.edited, "owners"),
            )
            draft = draft.with_item(at, with_edited_owners(owned, history))
    return draft


def answers_of(draft: NotesDraft) -> Answers:
    """Return a draft's answers, including the entries that were left out by hand."""
    declined = {
        _key(item, Question.RECORD): (Answer.NO,)
        for item in draft.items
        if item.is_declined
    }
    return {**draft.answers, **declined}

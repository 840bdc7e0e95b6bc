"""The questions in a preview of notes, each with a button for every answer."""

from collections.abc import Iterator
from functools import partial

from slack_sdk.models.blocks import (
    ActionsBlock,
    ButtonElement,
    ExternalDataSelectElement,
    InteractiveElement,
)

from bot.domain.actions import ALL_CLUSTERS
from bot.domain.minutes.answers import WHO_CAME, Answer, Question, UnclearRow
from bot.domain.minutes.approvals import Approval
from bot.domain.minutes.drafts import ImportedNotes, NotesItem, NotesPreview
from templates.common.messages import Content, button, row, truncate_list
from templates.common.text import mrkdwn, truncate
from templates.common.words import count, long_date
from templates.minutes import preview_items
from templates.minutes.buttons import AnswerButton, LinkButton
from templates.minutes.preview_parts import MEETING, NEW_ITEM, block_id, item_ref, menu

OWNER = "notes_owner"
SOME_CLUSTERS = "notes_some_clusters"
LINKS = ("notes_link_none", "notes_link_1", "notes_link_2")
ANSWERS = {f"notes_answer_{answer}": answer for answer in Answer}
UNLISTED_OWNER = (
    "If the owner hasn't joined the group yet, save the action without one. You can "
    "then assign it to them with /action assign."
)
_ACTION_IDS = {answer: action_id for action_id, answer in ANSWERS.items()}
_MAX_CANDIDATES = 5
_MAX_QUOTE = 260
_MAX_NAMES = 50
_MAX_LEFT_OUT = 8
_MISSING = {
    Question.STATUS: "The status of",
    Question.OWNER: "The owner of",
    Question.DUE: "The due date of",
    Question.NEW_DUE: "A new due date for",
    Question.NEW_OWNER: "A new owner for",
}


def about_item(view: NotesPreview, index: int, item: NotesItem) -> Content:
    """Ask the first open question about an item."""
    controls = list(_controls(view, index, item))
    question = item_question(view, item)
    has_choice = item.choices or item.candidates or item.outcome.owners
    if not has_choice and item.questions[0] is Question.OWNER:
        question += f"\n{UNLISTED_OWNER}"
    return (
        question,
        ActionsBlock(block_id=block_id(view, index, "answer"), elements=controls),
    )


def item_question(view: NotesPreview, item: NotesItem) -> str:
    """Return the wording of the first open question about an item."""
    title = truncate(mrkdwn(preview_items.title(item)), _MAX_QUOTE)
    details = "\n".join(preview_items.lines(view, item))
    if item.choices:
        return _asking("Is this already on the action list?", details)
    match _first_question(item):
        case Question.STATUS:
            return _asking("Is this finished?", f"{title}: {_quoted(item.remark)}")
        case Question.OWNER if item.written:
            if item.outcome.owners:
                title += f" · {preview_items.names(view, item.outcome.owners)}"
            return _asking(f"Who is {_quoted(item.written)}?", title)
        case Question.OWNER:
            written = _quoted(item.entry or item.text)
            return _asking("Who will do this?", f"{written}\n{item.warning}".strip())
        case Question.DUE | Question.NEW_DUE | Question.NEW_OWNER:
            question, written = _about_cell(view, item)
            return _asking(question, f"{title}: {_quoted(written)}")
    if item.entry not in {"", item.text} and not (item.is_decision or item.warning):
        details += f"\nYou wrote {_quoted(item.entry)}"
    return _asking(f"{preview_items.tick_label(item)}?", details)


def _about_cell(view: NotesPreview, item: NotesItem) -> tuple[str, str]:
    """Return the question about a row's due date or comment, and that cell."""
    hinted = item.hinted
    question = _first_question(item)
    if question is Question.DUE:
        return "When is this due?", item.due_text
    day = long_date(hinted.due) if hinted.due else ""
    if question is Question.NEW_DUE:
        return f"Is this now due on {day}?", item.comment
    owners = preview_items.names(view, hinted.owners)
    is_shared = len(hinted.owners) > 1
    text = f"Are {owners} now the owners" if is_shared else f"Is {owners} the new owner"
    if Question.NEW_DUE in item.questions:
        text += f", and is it now due on {day}"
    return f"{text}?", item.comment


def _first_question(item: NotesItem) -> Question:
    """Return the question to ask. The one about a new owner covers a new date."""
    first = item.questions[0]
    is_covered = first is Question.NEW_DUE and Question.NEW_OWNER in item.questions
    return Question.NEW_OWNER if is_covered else first


def _asking(question: str, details: str) -> str:
    return f":grey_question: *{question}*\n{details}"


def _quoted(text: str) -> str:
    return f"“{truncate(mrkdwn(text.replace(' | ', ', ')), _MAX_QUOTE)}”"


def _controls(
    view: NotesPreview, index: int, item: NotesItem
) -> Iterator[InteractiveElement]:
    if item.choices:
        yield from _links(view, index, item)
        return
    question = _first_question(item)
    answer = partial(_answer_button, view, index, question)
    if question in {Question.RECORD, Question.NEW_DUE, Question.NEW_OWNER}:
        yield answer("Yes", Answer.YES)
        yield answer("No", Answer.NO)
        yield button("Edit", NEW_ITEM, item_ref(view, index))
    elif question is Question.OWNER:
        yield _owner_menu(item)
        yield answer(
            "Leave as it is" if item.outcome.owners else "No owner yet", Answer.YES
        )
        if not item.numbers:
            yield answer("Not an action", Answer.NO)
    elif question is Question.DUE:
        day = item.outcome.due or (None if item.numbers else view.next_meeting)
        yield answer(long_date(day) if day else "No date", Answer.YES)
        yield button("Choose a date", NEW_ITEM, item_ref(view, index))
    else:
        yield from _statuses(view, index, item)


def _statuses(
    view: NotesPreview, index: int, item: NotesItem
) -> Iterator[ButtonElement]:
    answer = partial(_answer_button, view, index, Question.STATUS)
    is_shared = len(item.numbers) > 1 or ALL_CLUSTERS in item.owners
    yield answer("Done for all" if is_shared else "Done", Answer.DONE)
    named = ", ".join(view.names.get(key, "") for key in item.named)
    if 0 < len(named) <= _MAX_NAMES:
        yield answer(f"Done except {named}", Answer.DONE_EXCEPT)
        yield answer(f"Done only for {named}", Answer.DONE_FOR)
    if is_shared:
        yield button("Done for some…", SOME_CLUSTERS, item_ref(view, index))
    yield answer("Still open", Answer.OPEN)
    yield answer("Dropped", Answer.DROPPED)


def _owner_menu(item: NotesItem) -> InteractiveElement:
    label = "Select the owner"
    if 0 < len(item.candidates) <= _MAX_CANDIDATES:
        return menu(OWNER, label, item.candidates)
    return ExternalDataSelectElement(
        action_id=OWNER, placeholder=label, min_query_length=0
    )


def _links(view: NotesPreview, index: int, item: NotesItem) -> Iterator[ButtonElement]:
    value = partial(LinkButton, sig_id=view.sig_id, token=view.draft.token, item=index)
    for action_id, number in zip(LINKS[1:], item.choices, strict=False):
        yield button(f"Same as A-{number}", action_id, value(number=number))
    label = "Not on the list" if item.is_done or not item.text else "New action"
    yield button(label, LINKS[0], value(number=0))


def _answer_button(
    view: NotesPreview, index: int, question: Question, label: str, answer: Answer
) -> ButtonElement:
    value = AnswerButton(
        sig_id=view.sig_id, token=view.draft.token, item=index, question=question
    )
    return button(label, _ACTION_IDS[answer], value)


def about_row(view: NotesPreview, index: int, unclear: UnclearRow) -> Content:
    """Ask whether a cluster attended, or whether something was approved."""
    answer = partial(_answer_button, view, index, Question.RECORD)
    buttons = [answer("Yes", Answer.YES), answer("No", Answer.NO)]
    if unclear == WHO_CAME:
        return _who_came(view, answer("Yes, they came", Answer.YES))
    if not unclear.written:
        day = next(a.title for a in view.draft.approvals if a.ref == unclear.subject)
        question = f"Were the minutes of {unclear.subject} approved?"
        return _asking(question, f"That meeting was on {day}."), row(*buttons)
    if not unclear.is_approval:
        name = truncate(preview_items.names(view, [unclear.subject]), _MAX_NAMES)
        question = f"Was {name} present?"
        buttons.append(answer("Sent apologies", Answer.APOLOGIES))
    else:
        question = f"{preview_items.approval_label(Approval(ref=unclear.subject))}?"
    return _asking(question, f"You wrote {_quoted(unclear.written)}"), row(*buttons)


def _who_came(view: NotesPreview, confirm: ButtonElement) -> Content:
    expected = view.draft.expected
    choose = button("Choose who came", MEETING, item_ref(view, 0))
    if not expected.present:
        return _asking("Who came?", "I found no clusters in the notes."), row(choose)
    present = preview_items.names(view, (*expected.present, *expected.external_present))
    details = f"Expected: {present}"
    if expected.apologies:
        details += f"\nApologies: {preview_items.names(view, expected.apologies)}"
    listed = {*expected.present, *expected.apologies}
    if others := [key for key in view.clusters if key not in listed]:
        details += f"\nNot included: {preview_items.names(view, others)}"
    return _asking("Who came?", details), row(confirm, choose)


def _missing_part(item: NotesItem) -> str | None:
    """Name what a saved item lacks while its first question is open."""
    question = _first_question(item)
    if question is Question.OWNER and item.outcome.owners:
        return f"{_quoted(item.written)} as an owner of"
    if question is Question.NEW_OWNER and Question.NEW_DUE in item.questions:
        return "A new owner and due date for"
    return _MISSING.get(question)


def left_out(result: ImportedNotes) -> str:
    """List what was not saved because its question is still open."""
    if not result.unanswered:
        return ""
    lines = [
        f"• {_quoted(each.entry) if each.written else each.entry}"
        for each in result.open_rows
    ]
    for item in result.open_items:
        is_saved = item.selected and not item.choices
        part = _missing_part(item) if is_saved else None
        lines.append(f"• {part or 'The item'} {_quoted(preview_items.title(item))}")
    lead = f":warning: With {count(result.unanswered, 'question')} open, I've left out:"
    return "\n".join([lead, *truncate_list(lines, _MAX_LEFT_OUT)])

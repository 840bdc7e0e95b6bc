"""Follow-up questions about a practice, and the request for permission to publish."""

from dataclasses import replace

from slack_sdk.models.blocks import ButtonElement
from slack_sdk.models.views import View

from bot.domain.practices import Practice, PracticeContent, PracticeStatus
from bot.domain.practices.content import FIELDS, LESSON_FIELDS
from bot.domain.practices.excerpts import sentence_choices
from bot.domain.practices.follow_ups import FollowUpQuestion, open_lessons
from templates.common.button_values import ButtonValue
from templates.common.messages import Post, blocks_of, button, paragraph
from templates.practices import buttons as practice_buttons
from templates.practices import fields, sentence_menus
from templates.practices.fields import PracticeFormContext
from templates.practices.form import QUESTION, PracticeModalState, modal
from templates.practices.formatting import quoted_title
from templates.practices.short_form import permission_button, permission_text

ANSWER = "practice_question_answer"
LATER = "practice_question_later"
UNKNOWN = "practice_question_unknown"
CHOOSE_DIFFICULTY = "practice_choose_difficulty"
LESSONS_TITLE = "Difficulty and advice"
LESSONS_QUESTION = "What was the main difficulty, and what would you advise others?"
LESSONS_PURPOSE = (
    "The white paper uses this to show the obstacles that practices share."
)


class QuestionButton(ButtonValue, template="{practice_id}:{sig_id}:{field}"):
    """The practice, and the field that a question asks about."""

    practice_id: int
    sig_id: int
    field: str

    def is_valid(self) -> bool:
        return self.field in FIELDS


class DifficultyChoice(ButtonValue, template="{practice_id}:{sig_id}:{sentence}"):
    """A sentence chosen as the main difficulty, in an earlier release's receipt."""

    practice_id: int
    sig_id: int
    sentence: str


def _lessons_question(practice: Practice) -> str:
    if open_lessons(practice) == ("difficulty_kinds",):
        return "What kind of difficulty did you have?"
    return LESSONS_QUESTION


def lessons_button(practice: Practice) -> ButtonElement:
    """Return the button that opens the question about the lessons."""
    value = QuestionButton(
        practice_id=practice.id, sig_id=practice.sig_id, field=LESSON_FIELDS[0]
    )
    return button("Add difficulty and advice", ANSWER, value)


def weekly_question(question: FollowUpQuestion) -> Post:
    """Ask an author one optional question that would improve their practice."""
    return _question(
        question, f"One optional question about {quoted_title(question.practice)}:"
    )


def permission_request(question: FollowUpQuestion) -> Post:
    """Ask the author of an idea for permission to publish it."""
    return _permission(question, f"{quoted_title(question.practice)} is still an idea.")


def idea_completed(question: FollowUpQuestion) -> Post:
    """Tell an author that an editor changed their idea, and ask to publish it."""
    head = f"An editor has updated your idea {quoted_title(question.practice)}."
    return _permission(question, head, practice_buttons.compare(question.practice))


def answered(question: FollowUpQuestion | None) -> Post:
    """Thank an author for an answer; only an idea leads on to another question."""
    if question is None or question.practice.status is not PracticeStatus.IDEA:
        return paragraph("*Thank you!* That was the last question.")
    if question.name is None:
        return _permission(
            question, f"*Thank you!* That completes {quoted_title(question.practice)}."
        )
    return _question(question, "*Thank you!* If you have another minute:")


def answer_saved(practice: Practice) -> Post:
    """Confirm an answer about a practice that has been submitted."""
    text = f"*Thank you!* Your answer about {quoted_title(practice)} has been saved."
    if practice.has_pending_revision:
        text += " It will be included once it's been accepted."
    return paragraph(text, practice_buttons.read(practice))


def postponed() -> Post:
    """Acknowledge that a question was postponed."""
    return paragraph("No problem. You can add it any time by editing your practice.")


def question_modal(
    state: PracticeModalState,
    name: str,
    content: PracticeContent,
    context: PracticeFormContext,
    difficulty: str = "",
) -> View:
    """Return a question's modal; ``difficulty`` is the id of a sentence to select."""
    if name not in LESSON_FIELDS:
        single = fields.inputs_for([name], content, context)
        blocks = blocks_of(sentence_menus.with_menus(single, content))
        return modal(QUESTION, state, blocks, title="One question", submit="Save")
    # The selected difficulty is not saved yet, but can already suggest a kind.
    selected = sentence_choices(content, "difficulties").get(difficulty)
    suggesting = replace(content, difficulties=selected or content.difficulties)
    inputs = [
        fields.input_of("difficulties", content),
        *fields.inputs_for(["difficulty_kinds", "transfer"], suggesting, context),
    ]
    with_menus = sentence_menus.with_menus(inputs, content, difficulty)
    blocks = blocks_of(LESSONS_QUESTION, with_menus)
    return modal(QUESTION, state, blocks, title=LESSONS_TITLE, submit="Save")


def _question(question: FollowUpQuestion, head: str) -> Post:
    label = FIELDS[question.name or ""].label
    text = f"{head}\n*{label.text}*\n{label.hint or ''}".strip()
    if question.name in LESSON_FIELDS:
        text = f"{head}\n*{LESSONS_TITLE}*\n{_lessons_question(question.practice)}"
    return paragraph(
        text,
        _button("Answer", ANSWER, question, style="primary"),
        _button("Not now", LATER, question),
        _button("I don't know", UNKNOWN, question),
    )


def _permission(question: FollowUpQuestion, head: str, *more: ButtonElement) -> Post:
    practice = question.practice
    return paragraph(
        f"{head} {permission_text(practice, question.licence)}",
        permission_button(practice, question.licence),
        practice_buttons.read(practice),
        practice_buttons.edit(practice),
        *more,
    )


def _button(
    text: str, action_id: str, question: FollowUpQuestion, *, style: str | None = None
) -> ButtonElement:
    practice = question.practice
    value = QuestionButton(
        practice_id=practice.id, sig_id=practice.sig_id, field=question.name or ""
    )
    return button(text, action_id, value, style=style)

"""Follow-up questions about a practice, and the request for permission to publish."""

from slack_sdk.models.blocks import ButtonElement
from slack_sdk.models.views import View

from bot.domain.practices import PracticeContent, PracticeStatus
from bot.domain.practices.content import FIELDS
from bot.domain.practices.follow_ups import FollowUpQuestion
from templates.common.button_values import ButtonValue
from templates.common.messages import Post, button, paragraph
from templates.practices import buttons as practice_buttons
from templates.practices import fields
from templates.practices.fields import PracticeFormContext
from templates.practices.form import QUESTION, PracticeModalState, modal
from templates.practices.formatting import quoted_title
from templates.practices.short_form import permission_button, permission_text

ANSWER = "practice_question_answer"
LATER = "practice_question_later"
UNKNOWN = "practice_question_unknown"


class QuestionButton(ButtonValue, template="{practice_id}:{sig_id}:{field}"):
    """The practice, and the field that a question asks about."""

    practice_id: int
    sig_id: int
    field: str

    def is_valid(self) -> bool:
        return self.field in FIELDS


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
    """Thank an author for an answer, and offer the next question."""
    if question is None:
        return paragraph("*Thank you!* That was the last question.")
    if question.name is None:
        return _permission(
            question, f"*Thank you!* That completes {quoted_title(question.practice)}."
        )
    head = "*Thank you!*"
    if (
        question.practice.status is not PracticeStatus.IDEA
        and question.practice.has_pending_revision
    ):
        head += " Your answer will be included once it's been accepted."
    return _question(question, f"{head} If you have another minute:")


def postponed() -> Post:
    """Acknowledge that a question was postponed."""
    return paragraph("No problem. I won't ask again until next week.")


def question_modal(
    state: PracticeModalState,
    name: str,
    content: PracticeContent,
    context: PracticeFormContext,
) -> View:
    """Return the prefilled modal for a single question."""
    inputs = fields.inputs_for([name], content, context)
    return modal(QUESTION, state, inputs, title="One question", submit="Save")


def _question(question: FollowUpQuestion, head: str) -> Post:
    label = FIELDS[question.name or ""].label
    text = f"{head}\n*{label.text}*\n{label.hint or ''}".strip()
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
        permission_button(practice),
        practice_buttons.read(practice),
        practice_buttons.button("Edit", practice_buttons.EDIT, practice),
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

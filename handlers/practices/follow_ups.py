"""Follow-up questions about a practice: answer, postpone or skip."""

from bot.domain.common.permissions import Permission
from bot.domain.practices import PracticeStatus
from bot.services import practices
from bot.slack.router import Request, Router
from handlers.group.buttons import group_button
from handlers.practices.long_form import base_context, read_submission, with_options
from templates.common.messages import Post
from templates.practices import follow_ups, form
from templates.practices.form import PracticeModalState


def bind(on: Router) -> None:
    on.action(follow_ups.ANSWER, handler=_open)
    on.action(follow_ups.CHOOSE_DIFFICULTY, handler=_open_with_difficulty)
    on.action(follow_ups.LATER, handler=_postpone)
    on.action(follow_ups.UNKNOWN, handler=_skip)
    on.form(form.QUESTION, on_submit=_submit_answer)


def _open(request: Request) -> None:
    request, button = group_button(request, follow_ups.QuestionButton)
    _open_question(request, button.practice_id, button.field)


def _open_with_difficulty(request: Request) -> None:
    request, choice = group_button(request, follow_ups.DifficultyChoice)
    _open_question(request, choice.practice_id, "difficulties", choice.sentence)


def _open_question(
    request: Request, practice_id: int, name: str, chosen: str = ""
) -> None:
    practice = request.read(practices.read, practice_id=practice_id)
    state = PracticeModalState(
        sig_id=practice.sig_id, practice_id=practice.id, number=practice.number
    )
    context = with_options(request, base_context(request, practice, state))
    request.open_modal(
        follow_ups.question_modal(state, name, practice.content, context, chosen)
    )


def _submit_answer(request: Request) -> Post:
    state, answers = read_submission(request)
    question = request.save(
        practices.answer,
        practice_id=state.practice_id or 0,
        change=answers.apply_to,
        needed=request.deps.reviews,
        is_about_lessons="difficulties" in answers.content,
    )
    practice = request.read(practices.read, practice_id=state.practice_id or 0)
    if practice.status is PracticeStatus.IDEA:
        return follow_ups.answered(question)
    return follow_ups.answer_saved(practice)


def _postpone(request: Request) -> None:
    request, _ = group_button(request, follow_ups.QuestionButton)
    request.require(Permission.SUBMIT_PRACTICE)
    request.reply(follow_ups.postponed(), instead=True)


def _skip(request: Request) -> None:
    request, button = group_button(request, follow_ups.QuestionButton)
    question = request.save(
        practices.skip_question, practice_id=button.practice_id, field=button.field
    )
    request.reply(follow_ups.answered(question), instead=True)

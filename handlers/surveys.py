"""`/sig ask`: surveys of all clusters, their answers and results."""

from dataclasses import replace

from slack_sdk.models.views import View

from bot.domain.common.permissions import Permission
from bot.domain.practices import PracticeContent
from bot.services import surveys
from bot.slack.router import Request, Router
from handlers.group.buttons import group_button
from handlers.practices.short_form import open_new
from templates.common.messages import Post
from templates.surveys import messages as survey_messages
from templates.surveys import modals as survey_modals
from templates.surveys.modals import SurveyModalState

_CHAIR_ACTIONS = {
    survey_messages.END: surveys.end,
    survey_messages.WITHDRAW: surveys.withdraw,
}


def bind(on: Router) -> None:
    on.form(survey_modals.NEW, on_submit=_submit_survey, push=True)
    on.form(survey_modals.SEND, on_submit=_send, closes_all=True)
    on.form(survey_modals.ANSWER_FORM, on_submit=_submit_answer)
    on.form(survey_modals.DEADLINE_FORM, on_submit=_submit_deadline)
    on.action(survey_messages.SHARE, handler=_share_practice)
    on.action(survey_messages.ANSWER, handler=_open_answer)
    on.action(survey_messages.NOTHING, handler=_answer_nothing)
    on.action(survey_messages.SHOW, handler=_show)
    on.action(*_CHAIR_ACTIONS, handler=_handle_chair_action)
    on.action(survey_messages.EXTEND, handler=_open_deadline)
    on.pagination(
        survey_messages.FEATURE, surveys.list_surveys, survey_messages.listing
    )


def ask_command(request: Request, text: str) -> None:
    if text.lower() == "list":
        request.reply(survey_messages.listing(request.read(surveys.list_surveys)))
        return
    state = SurveyModalState(
        sig_id=request.caller.sig.id, nonce=request.new_modal_state().nonce
    )
    request.open_modal(
        survey_modals.new(state, request.read(surveys.form_defaults, text=text))
    )


def _submit_survey(request: Request) -> View:
    """Push the preview on top of the form, so that Back preserves the input."""
    draft = request.read(surveys.preview_survey, values=request.inputs)
    state = replace(SurveyModalState.read(request.view), **request.inputs)
    # The tidied choices are sure to fit into the modal's metadata.
    choices = "\n".join(draft.survey.choices or ())
    return survey_modals.preview(replace(state, choices=choices), draft)


def _send(request: Request) -> Post:
    state = SurveyModalState.read(request.view)
    return survey_messages.sent(
        request.save(surveys.send_survey, nonce=state.nonce, values=state.values)
    )


def _open_answer(request: Request) -> None:
    request, button = group_button(request, survey_messages.SurveyButton)
    survey = request.read(surveys.get_answerable, survey_id=button.survey_id)
    state = SurveyModalState(sig_id=button.sig_id, call_id=button.survey_id)
    request.open_modal(survey_modals.answer(state, survey))


def _submit_answer(request: Request) -> Post:
    survey_id = SurveyModalState.read(request.view).call_id
    return survey_messages.answer_saved(
        request.save(surveys.answer, survey_id=survey_id, values=request.inputs)
    )


def _answer_nothing(request: Request) -> None:
    request, button = group_button(request, survey_messages.SurveyButton)
    survey = request.save(surveys.answer, survey_id=button.survey_id, values={})
    request.reply(survey_messages.answer_saved(survey), instead=request.is_private)


def _show(request: Request) -> None:
    request, button = group_button(request, survey_messages.SurveyButton)
    survey = request.read(surveys.get_survey, survey_id=button.survey_id)
    request.reply(survey_messages.card(survey))


def _handle_chair_action(request: Request) -> None:
    request, button = group_button(request, survey_messages.SurveyButton)
    survey = request.save(_CHAIR_ACTIONS[request.action_id], survey_id=button.survey_id)
    request.reply(survey_messages.card(survey), instead=request.is_private)


def _open_deadline(request: Request) -> None:
    request, button = group_button(request, survey_messages.SurveyButton)
    survey = request.read(surveys.get_survey, survey_id=button.survey_id)
    state = SurveyModalState(sig_id=button.sig_id, call_id=button.survey_id)
    request.open_modal(survey_modals.extend_deadline(state, survey, request.today))


def _submit_deadline(request: Request) -> Post:
    survey_id = SurveyModalState.read(request.view).call_id
    return survey_messages.card(
        request.save(surveys.extend, survey_id=survey_id, values=request.inputs)
    )


def _share_practice(request: Request) -> None:
    request, button = group_button(request, survey_messages.SurveyButton)
    if not request.caller.may(request.deps.clock, Permission.ANSWER_CALL):
        # A guest answers for no cluster, but may still share a practice.
        open_new(request, PracticeContent())
        return
    request.read(surveys.get_answerable, survey_id=button.survey_id)
    open_new(request, PracticeContent(), call_id=button.survey_id)

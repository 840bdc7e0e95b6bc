"""Answer the questions in a preview of notes."""

from functools import partial

from bot.domain.minutes.answers import Answer, Question
from bot.domain.minutes.drafts import NotesPreview
from bot.domain.minutes.notes.prose import find_new_time
from bot.services.group.unit_of_work import UseCase
from bot.services.minutes.notes import answers, drafts
from bot.slack import presses
from bot.slack.durable_jobs.job import button_request
from bot.slack.router import AfterAck, Request, Router, SelectOptions
from handlers.group.buttons import group_button
from handlers.group.names import slack_names
from handlers.minutes.notes import draft_target, redraw, show, state_of, sync_checkboxes
from templates.minutes import document, notes, preview, questions, routine
from templates.minutes.buttons import (
    AnswerButton,
    DraftItemRef,
    LinkButton,
    UndoMinutesButton,
)


def bind(on: Router) -> None:
    on.action(*questions.ANSWERS, handler=_answer)
    on.action(*questions.LINKS, handler=_choose_link)
    on.action(questions.OWNER, handler=_choose_owner)
    on.options(questions.OWNER, handler=_find_owner)
    on.action(questions.SOME_CLUSTERS, handler=_open_clusters)
    on.form(notes.CLUSTERS_FORM, on_submit=_submit_clusters)
    on.action(notes.FINISH, handler=_finish)
    on.action(routine.MOVE_NEXT, routine.CANCEL_NEXT, handler=_change_next_meeting)


def _save_answer(
    request: Request, use_case: UseCase[..., NotesPreview], **answer: object
) -> None:
    """Save an answer, and show the page that has the next question."""
    request, ref = draft_target(request)
    sync_checkboxes(request, ref)
    updated = request.run(use_case, token=ref.token, index=ref.item, **answer)
    asked = (at for at, item in enumerate(updated.draft.items) if item.is_asked)
    at = 0 if updated.draft.open_rows else next(asked, 0)
    request.reply(preview.preview(updated, at=at), instead=True)


def _answer(request: Request) -> None:
    question = request.value_as(AnswerButton).question
    choice = questions.ANSWERS[request.action_id]
    _save_answer(request, answers.answer, question=question, choice=choice)


def _choose_link(request: Request) -> None:
    number = request.value_as(LinkButton).number or None
    _save_answer(request, drafts.choose_link, number=number)


def _choose_owner(request: Request) -> None:
    _save_answer(request, drafts.choose_owner, key=request.value)


def _find_owner(request: Request, query: str) -> SelectOptions:
    request = request.for_group(DraftItemRef.read(request.args.body["block_id"]).sig_id)
    owners = request.read(drafts.owner_choices, names=slack_names(request))
    return notes.matching_options(owners, query)


def _open_clusters(request: Request) -> None:
    request, ref = draft_target(request)
    current = sync_checkboxes(request, ref)
    request.open_modal(notes.clusters_form(state_of(request, ref), current))


def _submit_clusters(request: Request) -> AfterAck:
    state = notes.NotesState.read(request.view)
    updated = request.run(
        answers.answer,
        token=state.token,
        index=state.index,
        question=Question.STATUS,
        choice=Answer.DONE_FOR,
        clusters=request.inputs.get("clusters") or (),
    )
    return partial(redraw, request, state, updated)


def _finish(request: Request) -> None:
    request, button = group_button(request, UndoMinutesButton)
    draft = request.read(
        answers.resume,
        number=button.number,
        revision=button.revision,
        names=slack_names(request),
        compose=document.compose,
    )
    show(request, draft)


def _change_next_meeting(request: Request) -> None:
    request, ref = draft_target(request)
    draft = sync_checkboxes(request, ref).draft
    show_again = button_request(preview.PAGES[0], str(ref._replace(item=0)))
    presses.refresh_after_form(request.args, show_again)
    text = f"cancel M-{ref.item}"
    if request.action_id == routine.MOVE_NEXT:
        text = f"move M-{ref.item} {find_new_time(draft.text)}"
    command = {"command": "/meeting", "text": text}
    request.redispatch(command, sig_id=ref.sig_id)

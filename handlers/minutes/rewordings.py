"""Correct the wording of a decision, in its record and in the minutes."""

from dataclasses import replace

from slack_sdk.models.views import View

from bot.services import decisions
from bot.services.minutes import live, rewordings
from bot.slack.router import Request, Router
from handlers.decisions import load_card
from handlers.group.buttons import group_button
from templates import decisions as decision_views
from templates.common.messages import Post
from templates.common.text import markdown_inline
from templates.minutes import wordings
from templates.minutes.wordings import WordingButton


def bind(on: Router) -> None:
    on.action(decision_views.REWORD, handler=_reword)
    on.form(decision_views.WORDING_FORM, on_submit=_submit_wording)
    on.action(wordings.USE_RECORD, wordings.USE_MINUTES, handler=_settle)
    on.action(wordings.KEEP_BOTH, handler=_keep_both)


def load_question(request: Request, number: int, kept: int = 0) -> Post:
    """Ask about the next mismatch in a meeting's minutes, or offer to circulate."""
    record, unsettled = request.read(rewordings.check, number=number)
    return wordings.question(record, unsettled, sig_id=request.caller.sig.id, kept=kept)


def _settle(request: Request) -> None:
    request, button = group_button(request, WordingButton)
    is_settled = request.save(
        rewordings.settle,
        number=button.number,
        mention_key=button.key or "",
        is_record_right=request.action_id == wordings.USE_RECORD,
        escape=markdown_inline,
    )
    if not is_settled:
        request.reply(wordings.CHANGED)
    request.reply(load_question(request, button.number), instead=True)


def _keep_both(request: Request) -> None:
    request, button = group_button(request, WordingButton)
    record, _ = request.read(rewordings.check, number=button.number)
    kept = button.kept + 1
    if record.revision != button.revision:
        request.reply(wordings.CHANGED)
        kept = 0
    request.reply(load_question(request, button.number, kept), instead=True)


def _reword(request: Request) -> None:
    decision = request.read(decisions.get_rewordable, number=request.number).decision
    request.open_modal(
        decision_views.wording_form(
            request.new_modal_state(decision.number, decision.version), decision
        )
    )


def _submit_wording(request: Request) -> Post | View:
    number = request.modal_state.record_id
    version = request.modal_state.version
    edited = request.save(
        rewordings.reword,
        number=number,
        version=version,
        values=request.inputs,
        escape=markdown_inline,
    )
    if edited.unsaved is None:
        meeting = edited.stored.meeting
        if meeting and request.read(live.get_record, text=str(meeting)).newest:
            return load_question(request, meeting)
        return load_card(request, number)
    stored = edited.stored.decision
    unsaved = edited.unsaved.decision
    return decision_views.wording_form(
        replace(request.modal_state, version=stored.version), stored, unsaved
    )

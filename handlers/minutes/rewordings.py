"""Correct the wording of a decision, in its record and in the minutes."""

from dataclasses import replace

from slack_sdk.models.views import View

from bot.domain.minutes.edits import REWORDED
from bot.services import decisions
from bot.services.minutes import live, rewordings
from bot.slack.router import Request, Router
from handlers.decisions import load_card
from templates import decisions as decision_views
from templates.common.messages import Post
from templates.common.text import markdown_inline
from templates.minutes import messages as minutes_messages


def bind(on: Router) -> None:
    on.action(decision_views.REWORD, handler=_reword)
    on.form(decision_views.WORDING_FORM, on_submit=_submit_wording)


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
        if meeting := edited.stored.meeting:
            record = request.read(live.get_record, text=str(meeting))
            if record.newest and record.newest.reason == REWORDED:
                return minutes_messages.saved(record)
        return load_card(request, number)
    stored = edited.stored.decision
    unsaved = edited.unsaved.decision
    return decision_views.wording_form(
        replace(request.modal_state, version=stored.version), stored, unsaved
    )

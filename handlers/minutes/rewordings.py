"""Reword or remove a decision, in its record and in the minutes."""

from dataclasses import replace

from slack_sdk.models.views import View

from bot.domain.common.errors import InvalidTransitionError
from bot.domain.common.permissions import Permission
from bot.domain.meetings import DecisionStatus
from bot.domain.minutes.edits import REWORDED
from bot.domain.minutes.imports import NotesItemKind
from bot.services import decisions
from bot.services.minutes import live, rewordings
from bot.services.minutes.notes import drafts, revisions
from bot.slack.router import Request, Router
from handlers.decisions import load_card
from handlers.minutes import notes
from templates import decisions as decision_views
from templates.common.messages import Post
from templates.common.text import markdown_inline
from templates.minutes import messages as minutes_messages


def bind(on: Router) -> None:
    on.action(decision_views.REWORD, handler=_reword)
    on.form(decision_views.WORDING_FORM, on_submit=_submit_wording)
    on.action(decision_views.REMOVE, handler=_remove)


def _remove(request: Request) -> None:
    """Withdraw a decision from its minutes, as ticking it under Edit lists does."""
    request.require(Permission.WRITE_MINUTES)
    number = request.number
    recorded = request.read(decisions.get_decision, number=number).recorded
    ref = recorded.ref
    if not recorded.meeting or recorded.decision.status is not DecisionStatus.ADOPTED:
        request.reply(load_card(request, number), instead=request.is_private)
        return
    request.read(decisions.get_rewordable, number=number)  # refuses approved minutes
    if notes.ask_about_edit(request, recorded.meeting):
        raise InvalidTransitionError(
            f"I haven't removed {ref} yet. Please check and save the earlier changes "
            "to these minutes, then try again."
        )
    draft = request.read(revisions.listed, number=recorded.meeting)
    ticks = {
        index: True
        for index, item in enumerate(draft.items)
        if item.kind is NotesItemKind.WITHDRAW and item.link == ref
    }
    if not ticks:
        raise InvalidTransitionError(
            f"{ref} can't be removed here, because it's also in other minutes or was "
            f"recorded separately. To replace it, use /decision supersede {ref}."
        )
    request.run(drafts.store, draft=draft)
    notes.save_draft(request, draft.token, ticks)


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

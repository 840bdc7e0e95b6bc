"""Undo the posting of minutes, withdraw them later, or move them."""

from bot.services.minutes import commands as minutes_commands
from bot.services.minutes import moves, withdrawals
from bot.slack.router import Request, Router
from handlers.group.buttons import group_button
from handlers.group.names import slack_names
from templates.common.messages import Post
from templates.meetings.cards import MeetingButton
from templates.minutes import document, preview
from templates.minutes import moves as move_views
from templates.minutes import withdrawals as withdrawal_views
from templates.minutes.buttons import MinutesButton, UndoMinutesButton


def bind(on: Router) -> None:
    on.action(
        withdrawal_views.UNDO_NOTES, withdrawal_views.UNDO_CIRCULATE, handler=_undo
    )
    on.action(withdrawal_views.WITHDRAW, handler=_open_form)
    on.form(withdrawal_views.FORM, on_submit=_submit)
    on.action(move_views.MOVE, handler=_open_move)
    on.form(move_views.FORM, on_submit=_submit_move)


def _undo(request: Request) -> None:
    request, button = group_button(request, UndoMinutesButton)
    withdrawal, notes = request.save(
        withdrawals.undo,
        number=button.number,
        revision=button.revision,
        keep_draft=request.action_id == withdrawal_views.UNDO_CIRCULATE,
    )
    confirmation = withdrawal_views.confirmation(
        withdrawal, has_preview=notes is not None
    )
    request.reply(confirmation, instead=True)
    if notes is not None:
        request.reply(preview.preview(notes))


def _open_form(request: Request) -> None:
    button = request.value_as(MinutesButton)
    record = request.read(minutes_commands.get_for_edit, number=button.number)
    state = request.new_modal_state(record.meeting.number)
    request.open_modal(withdrawal_views.form(state, record))


def _submit(request: Request) -> Post:
    withdrawal = request.save(
        withdrawals.withdraw,
        number=request.modal_state.record_id,
        reason=request.text("reason"),
        with_records=bool(request.inputs.get(withdrawal_views.WITH_RECORDS)),
    )
    return withdrawal_views.confirmation(withdrawal)


def _open_move(request: Request) -> None:
    request, button = group_button(request, MeetingButton)
    record, meetings = request.read(moves.destinations, number=button.number)
    request.open_modal(move_views.form(button.sig_id, record, meetings))


def _submit_move(request: Request) -> Post:
    state = move_views.MoveState.read(request.view)
    withdrawal, target = request.save(
        moves.move,
        number=state.number,
        revision=state.revision,
        values=request.inputs,
        names=slack_names(request),
        compose=document.compose_markdown,
    )
    return move_views.confirmation(withdrawal, target)

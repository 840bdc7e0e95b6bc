"""`/meeting agenda`: members propose agenda items and the chair orders them."""

import re
from dataclasses import replace

from slack_sdk.models.views import View

from bot.domain.common.text import MENTION
from bot.domain.scheduling.agenda_times import split_duration
from bot.domain.scheduling.agenda_views import Agenda, AgendaItemOptions
from bot.domain.scheduling.agendas import split_reference
from bot.services.scheduling import agendas
from bot.slack.router import Request, Router
from templates.common import pagination
from templates.common.messages import Post
from templates.meetings.cards import AGENDA
from templates.scheduling import agendas as agenda_views

# "Budget (@Anna)" or "Budget - @Anna", but not "Interview with @Anna".
_PRESENTER = re.compile(r"(.+?)(?:, | - | \()@[^@,()]+\)?")


def bind(on: Router) -> None:
    on.action(agenda_views.PROPOSE, agenda_views.SUGGESTED, handler=_propose)
    on.form(agenda_views.NEW_FORM, on_submit=_submit_new, expand=_expanded_new_form)
    on.action(agenda_views.EDIT, handler=_open_edit)
    on.form(agenda_views.EDIT_FORM, on_submit=_submit_edit, expand=_expanded_edit_form)
    on.action(
        agenda_views.ACCEPT, agenda_views.FINISH, *agenda_views.MOVES, handler=_change
    )
    on.action(AGENDA, handler=_show)
    on.action(*pagination.paging_action_ids(agenda_views.FEATURE), handler=_turn_page)


def agenda_command(request: Request, text: str) -> None:
    meeting, topic = split_reference(text)
    if topic:
        _open_new(
            request, request.read(agendas.new_item_options, text=meeting), text=topic
        )
    else:
        request.reply(
            agenda_views.listing(request.read(agendas.get_agenda, text=meeting))
        )


def _propose(request: Request) -> None:
    number = str(request.value_as(agenda_views.AgendaButton).number)
    suggested = request.action_id == agenda_views.SUGGESTED
    _open_new(
        request,
        request.read(agendas.new_item_options, text=number, suggested=suggested),
    )


def _open_new(request: Request, options: AgendaItemOptions, *, text: str = "") -> None:
    minutes, topic = split_duration(text)
    if minutes and topic:
        options = replace(options, item=replace(options.item, minutes=minutes))
        text = topic
    mentions = MENTION.findall(request.raw_arguments)
    presented = _PRESENTER.fullmatch(text)
    if presented and len(mentions) == 1 and options.is_full:
        options = replace(options, person=mentions[0][0])
        text = presented[1]
    request.open_modal(
        agenda_views.new_item_modal(
            request.new_modal_state(options.meeting.number), options, text=text
        )
    )


def _expanded_new_form(request: Request) -> View:
    number = request.modal_state.record_id
    return agenda_views.new_item_modal(
        request.modal_state, request.read(agendas.new_item_options, text=str(number))
    )


def _submit_new(request: Request) -> Post:
    number = request.modal_state.record_id
    nonce = request.modal_state.nonce
    agenda = request.save(
        agendas.propose, number=number, nonce=nonce, values=request.inputs
    )
    return agenda_views.saved(agenda)


def _open_edit(request: Request) -> None:
    button = request.value_as(agenda_views.AgendaItemButton)
    options = request.read(agendas.editable, item_id=button.item_id)
    state = replace(
        request.new_modal_state().of(options.item), nonce=options.meeting.ref
    )
    request.open_modal(agenda_views.edit_item_modal(state, options))


def _expanded_edit_form(request: Request) -> View:
    options = request.read(agendas.editable, item_id=request.modal_state.record_id)
    return agenda_views.edit_item_modal(request.modal_state, options)


def _submit_edit(request: Request) -> Post | View:
    state = request.modal_state
    values = request.inputs
    edited = request.save(
        agendas.edit, item_id=state.record_id, version=state.version, values=values
    )
    if edited.unsaved is None:
        agenda = request.read(agendas.get_agenda, text=state.nonce)
        return agenda_views.listing(agenda, notice="Saved.")
    options = request.read(agendas.editable, item_id=state.record_id)
    options = replace(options, item=edited.stored, person=values.get("person") or None)
    return agenda_views.edit_item_modal(
        state.of(edited.stored), options, edited.unsaved
    )


def _change(request: Request) -> None:
    """Accept, complete or move an agenda item, depending on the button."""
    button = request.value_as(agenda_views.AgendaItemButton)
    if request.action_id in agenda_views.MOVES:
        to = agenda_views.MOVES[request.action_id]
        agenda = request.save(
            agendas.move, item_id=button.item_id, version=button.version, to=to
        )
    else:
        use_case = (
            agendas.accept
            if request.action_id == agenda_views.ACCEPT
            else agendas.finish
        )
        agenda = request.save(use_case, item_id=button.item_id, version=button.version)
    _redraw(request, agenda, button.offset)


def _show(request: Request) -> None:
    button = request.value_as(agenda_views.AgendaButton)
    agenda = request.read(agendas.get_agenda, text=str(button.number))
    request.reply(agenda_views.listing(agenda))


def _turn_page(request: Request) -> None:
    button = request.value_as(agenda_views.AgendaButton)
    agenda = request.read(agendas.get_agenda, text=str(button.number))
    _redraw(request, agenda, button.offset)


def _redraw(request: Request, agenda: Agenda, offset: int) -> None:
    """Redraw the agenda on the page that held the clicked button."""
    request.reply(
        agenda_views.listing(agenda, offset=offset), instead=request.is_private
    )

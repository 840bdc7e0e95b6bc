"""`/meeting poll`: create a date poll, vote in it and pick the date."""

from dataclasses import replace
from datetime import date, timedelta

from slack_sdk.models.views import View

from bot.domain.common.dates.times import day_and_time
from bot.domain.common.permissions import Permission
from bot.domain.common.references import RecordKind, is_reference
from bot.domain.polls import Poll, PollAnswer
from bot.domain.polls.drafts import TITLE_LIMIT, PollDraft, with_typed_times
from bot.services.group.unit_of_work import UseCase
from bot.services.polls import commands as poll_commands
from bot.services.scheduling import commands as scheduling_commands
from bot.slack import callers
from bot.slack.router import Request, Router
from handlers.group.buttons import group_button
from templates.common import pagination
from templates.common.messages import Post, info_modal
from templates.polls import messages as poll_messages
from templates.polls import modals as poll_modals
from templates.polls.modals import PollModalState

_VIEWS = {
    poll_messages.SHOW: poll_messages.card,
    poll_messages.SHOW_ANSWERS: poll_messages.answers,
}
_FORMS = {
    poll_messages.DEADLINE: poll_modals.deadline,
    poll_messages.ZONE: poll_modals.zone,
}


def bind(on: Router) -> None:
    on.form(poll_modals.NEW, on_submit=_submit_new, expand=_expanded_form)
    on.form(poll_modals.BALLOT, on_submit=_submit_ballot)
    on.form(poll_modals.NEW_DEADLINE, poll_modals.NEW_ZONE, on_submit=_submit_change)
    on.action(poll_modals.SUGGEST, poll_modals.MORE, handler=_redraw)
    on.action(poll_messages.ANSWER, handler=_open_ballot)
    on.action(*_VIEWS, handler=_show)
    on.action(poll_messages.EDIT, handler=_offer_changes)
    on.action(poll_messages.CLOSE, handler=_close)
    on.action(poll_messages.CANCEL, handler=_cancel)
    on.action(poll_messages.DECIDE, poll_messages.DECIDE_OTHER, handler=_decide)
    on.action(poll_messages.SET_MEETING, handler=_set_meeting)
    on.action(*_FORMS, handler=_open_change)
    on.action(*pagination.paging_action_ids(poll_messages.FEATURE), handler=_turn_page)


def poll_command(request: Request, text: str) -> None:
    rest = text.partition(" ")[2]
    match text.lower().split():
        case []:
            _open_form(request, _default_draft(request, ""))
        case ["new", *_] if ";" not in text and _is_day(request, rest):
            _open_form(request, _default_draft(request, rest))
        case ["new", *_]:
            _open_with_times(request, _default_draft(request, ""), rest)
        case [name, *_] if is_reference(name, RecordKind.MEETING):
            meeting = request.read(scheduling_commands.editable, text=name).meeting
            draft = request.read(poll_commands.form_defaults)
            values = {"meeting": meeting.ref, "title": meeting.title[:TITLE_LIMIT]}
            draft = replace(draft, values={**draft.values, **values})
            _open_with_times(request, draft, rest)
        case ["list"]:
            all_polls = request.read(poll_commands.list_polls)
            sig_id = request.caller.sig.id
            may_add = request.caller.may(request.deps.clock, Permission.POLL_DATES)
            request.reply(
                poll_messages.listing(all_polls, sig_id=sig_id, may_add=may_add)
            )
        case [_, _, *_]:
            _open_with_times(request, _default_draft(request, ""), text)
        case _:
            request.reply(
                poll_messages.card(request.read(poll_commands.get_by_number, text=text))
            )


def _is_day(request: Request, text: str) -> bool:
    """Whether a text is one day, from which times are to be suggested."""
    today = request.today
    return "day" in day_and_time(text, today=today, near=today)


def _open_with_times(request: Request, draft: PollDraft, text: str) -> None:
    typed = with_typed_times(draft, text, today=request.today)
    # The collapsed form would say that these times suit most members.
    _open_form(request, typed or draft, is_expanded=typed is not None)
    if typed is None:
        request.report_unused(text)


def _open_form(
    request: Request, draft: PollDraft, *, is_expanded: bool = False
) -> None:
    state = PollModalState(
        sig_id=request.caller.sig.id,
        nonce=request.new_modal_state().nonce,
        generation=draft.generation,
    )
    if is_expanded:
        state = replace(state, shown=draft.slot_count)
    modal = poll_modals.expanded if is_expanded else poll_modals.collapsed
    request.open_modal(modal(state, draft))


def _default_draft(request: Request, first_day: str) -> PollDraft:
    """Return a new poll's defaults, with suggestions from ``first_day`` onwards."""
    draft = request.read(poll_commands.form_defaults)
    now = request.today
    day = day_and_time(first_day, today=now, near=now).get("day", "")
    deadline = str(draft.values["deadline_day"])
    if day <= deadline:
        return draft
    # Suggestions start on the day after the deadline.
    values = {
        k: v for k, v in draft.values.items() if not k.startswith(("day_", "time_"))
    }
    values["deadline_day"] = str(date.fromisoformat(day) - timedelta(days=1))
    later = request.read(
        poll_commands.suggest, values=values, slot_count=draft.slot_count
    )
    return replace(later, values={**later.values, "deadline_day": deadline})


def _turn_page(request: Request) -> None:
    all_polls = request.read(poll_commands.list_polls)
    offset = request.number
    request.reply(
        poll_messages.listing(all_polls, sig_id=request.caller.sig.id, offset=offset),
        instead=True,
    )


def _redraw(request: Request) -> None:
    """Redraw the modal with different fields, keeping what has been entered."""
    use_case = (
        poll_commands.suggest
        if request.action_id == poll_modals.SUGGEST
        else poll_commands.add_slots
    )
    request.update_modal(_expanded_form(request, use_case))


def _expanded_form(
    request: Request, use_case: UseCase[..., PollDraft] = poll_commands.add_slots
) -> View:
    state, values = poll_modals.read(request.view)
    draft = request.read(use_case, values=values, slot_count=state.shown)
    draft = replace(draft, generation=draft.generation + state.generation)
    state = replace(state, shown=draft.slot_count, generation=draft.generation)
    return poll_modals.expanded(state, draft)


def _submit_new(request: Request) -> Post:
    state, values = poll_modals.read(request.view)
    poll = request.save(poll_commands.open_poll, nonce=state.nonce, values=values)
    return poll_messages.opened(poll, state.sig_id)


def _open_ballot(request: Request) -> None:
    request, button = group_button(request, poll_messages.PollButton)
    callers.ask_for_cluster(request.args, request.caller)
    ballot = request.read(poll_commands.voter_answers, poll_id=button.poll_id)
    state = _form_state(button.sig_id, ballot.poll)
    request.open_modal(poll_modals.ballot(state, ballot, request.zone))


def _submit_ballot(request: Request) -> Post | View:
    state, values = poll_modals.read(request.view)
    answers = poll_modals.read_answers(values)
    if set(answers.values()) == {PollAnswer.NO} and not state.was_empty:
        saved = request.read(poll_commands.voter_answers, poll_id=state.poll_id)
        state = replace(state, was_empty=True)
        return poll_modals.ballot(state, replace(saved, answers={}), request.zone)
    ballot = request.save(
        poll_commands.answer, poll_id=state.poll_id, zone=state.zone, answers=answers
    )
    if ballot.is_saved:
        return poll_messages.answered(ballot.poll, ballot.answers)
    state = replace(state, zone=ballot.poll.zone, was_empty=False)
    return poll_modals.ballot(state, ballot, request.zone)


def _show(request: Request) -> None:
    request, button = group_button(request, poll_messages.PollButton)
    view = request.read(poll_commands.get_poll, poll_id=button.poll_id)
    post = _VIEWS[request.action_id](view)
    # A reply lands far below the poll, but the chair's buttons need a message.
    is_read_only = request.action_id == poll_messages.SHOW_ANSWERS and not view.may_lead
    if is_read_only and request.channel and not request.is_private:
        request.open_modal(info_modal("Poll answers", post.blocks))
    else:
        request.reply(post)


def _offer_changes(request: Request) -> None:
    request, button = group_button(request, poll_messages.PollButton)
    poll = request.read(poll_commands.get_editable, poll_id=button.poll_id)
    request.reply(poll_messages.edit_choices(poll, button.sig_id))


def _close(request: Request) -> None:
    request, button = group_button(request, poll_messages.PollButton)
    view = request.save(poll_commands.close, poll_id=button.poll_id)
    post = poll_messages.closed(view.poll, request.caller.sig.chairs_channel_id)
    request.reply(post, instead=request.is_private)


def _cancel(request: Request) -> None:
    request, button = group_button(request, poll_messages.PollButton)
    view = request.save(poll_commands.cancel, poll_id=button.poll_id)
    request.reply(poll_messages.card(view), instead=request.is_private)


def _decide(request: Request) -> None:
    request, button = group_button(request, poll_messages.PollButton)
    view = request.save(
        poll_commands.decide, poll_id=button.poll_id, slot_id=button.slot_id
    )
    request.reply(poll_messages.card(view), instead=request.is_private)


def _set_meeting(request: Request) -> None:
    request, button = group_button(request, poll_messages.PollPurposeOption)
    view = request.save(
        poll_commands.set_meeting, poll_id=button.poll_id, meeting=button.meeting
    )
    request.reply(poll_messages.card(view), instead=request.is_private)


def _open_change(request: Request) -> None:
    request, button = group_button(request, poll_messages.PollButton)
    poll = request.read(poll_commands.get_editable, poll_id=button.poll_id)
    form = _FORMS[request.action_id]
    request.open_modal(form(_form_state(button.sig_id, poll), poll))


def _submit_change(request: Request) -> Post:
    """Save a new deadline or time zone, depending on the modal."""
    state, values = poll_modals.read(request.view)
    use_case = (
        poll_commands.extend
        if request.callback_id == poll_modals.NEW_DEADLINE
        else poll_commands.correct_zone
    )
    view = request.save(
        use_case, poll_id=state.poll_id, version=state.version, values=values
    )
    return poll_messages.card(view)


def _form_state(sig_id: int, poll: Poll) -> PollModalState:
    return PollModalState(
        sig_id=sig_id, poll_id=poll.id, version=poll.version, zone=poll.zone
    )

"""`/meeting list`, `show`, `schedule`, `move`, `cancel` and `reopen`."""

import re
from collections.abc import Callable
from dataclasses import replace

from slack_sdk.models.views import View

from bot.domain.common.errors import UnavailableError
from bot.domain.common.form_input import FormValues
from bot.domain.common.references import RecordKind, label
from bot.domain.meetings.views import MeetingFilter
from bot.domain.scheduling.agendas import split_reference
from bot.domain.scheduling.planning import (
    REASON_LIMIT,
    SeriesScope,
    meeting_form_values,
    recurrence_form_values,
)
from bot.domain.scheduling.typed_details import (
    read_break,
    read_details,
    read_series_changes,
)
from bot.domain.scheduling.views import MeetingChange, SeenVersions
from bot.services.actions import queries as action_queries
from bot.services.meetings import queries as meeting_queries
from bot.services.scheduling import commands as scheduling_commands
from bot.services.scheduling import creation
from bot.services.scheduling import series as series_service
from bot.slack.replies import open_view
from bot.slack.router import CommandHandler, Request, RequestHandler, Router
from handlers.group.buttons import group_button, useful_buttons
from templates.actions.cards import with_actions
from templates.common.messages import Post
from templates.meetings import cards as meeting_cards
from templates.scheduling import messages as meeting_messages
from templates.scheduling import modals as scheduling_modals
from templates.scheduling import previews
from templates.scheduling.modals import MeetingModalState

COMMAND = "/meeting"
_NO_SERIES = "{} has the standard reminders. You can only change those of a series."
_FILTERS = {
    "": MeetingFilter.COMING,
    **{period.value: period for period in MeetingFilter},
}


def bind(on: Router) -> None:
    on.action(*meeting_cards.FILTERS.values(), *meeting_cards.PAGES, handler=_turn_page)
    on.action(meeting_cards.SHOW, handler=_for_named_meeting(show_command))
    on.action(meeting_cards.NEW, handler=_for_named_meeting(schedule_command))
    on.form(
        scheduling_modals.SCHEDULE,
        on_submit=_preview,
        push=True,
        expand=_expanded(scheduling_modals.schedule_modal),
    )
    on.form(previews.PREVIEW, on_submit=_submit_schedule, closes_all=True)
    on.action(meeting_cards.MOVE, handler=_for_named_meeting(move_command))
    on.form(
        scheduling_modals.CHANGE, on_submit=_submit_edit, expand=_expanded_edit_form
    )
    on.form(
        scheduling_modals.RULE,
        on_submit=_preview_recurrence,
        push=True,
        expand=_expanded(scheduling_modals.series_modal),
    )
    on.form(previews.RULE_PREVIEW, on_submit=_submit_recurrence, closes_all=True)
    on.action(meeting_cards.CANCEL, handler=_for_named_meeting(cancel_command))
    on.form(scheduling_modals.CANCEL, on_submit=_submit_cancel)
    on.action(meeting_cards.REOPEN, handler=_for_named_meeting(reopen_command))
    on.action(meeting_cards.LINK, handler=_open_link_form)
    on.form(scheduling_modals.LINK, on_submit=_submit_link)
    on.action(*meeting_messages.HOLIDAY_CHOICES, handler=_decide_on_holiday)


def _for_named_meeting(handler: CommandHandler) -> RequestHandler:
    """Return a button's handler that does what a subcommand does for its meeting."""
    return lambda request: handler(request, request.value)


def _expanded(render: Callable[[MeetingModalState], View]) -> Callable[[Request], View]:
    return lambda request: render(scheduling_modals.read(request.view))


def _expanded_edit_form(request: Request) -> View:
    state = scheduling_modals.read(request.view)
    editable = request.read(
        scheduling_commands.editable, text=label(RecordKind.MEETING, state.number)
    )
    return scheduling_modals.edit_modal(state, editable, reader=request.zone)


def list_command(request: Request, rest: str) -> None:
    if rest.lower() in _FILTERS:
        request.reply(_listing(request, _FILTERS[rest.lower()]))
    else:
        useful = useful_buttons(request, COMMAND)
        request.reply(request.listeners.help.unknown(COMMAND, f"list {rest}", *useful))


def _turn_page(request: Request) -> None:
    button = request.value_as(meeting_cards.MeetingPageButton)
    request.reply(_listing(request, button.period, offset=button.offset), instead=True)


def _listing(request: Request, period: MeetingFilter, *, offset: int = 0) -> Post:
    meetings = request.read(meeting_queries.list_meetings, period=period)
    return meeting_cards.listing(meetings, offset=offset, reader=request.zone)


def show_command(request: Request, text: str) -> None:
    view = request.read(meeting_queries.show, text=text)
    number = view.meeting.number
    related = request.read(
        action_queries.related_to, kind=RecordKind.MEETING, number=number
    )
    request.reply(with_actions(meeting_cards.card(view, reader=request.zone), related))


def schedule_command(request: Request, text: str) -> None:
    defaults = request.read(creation.form_defaults)
    nonce = request.new_modal_state().nonce
    day = request.today
    zone = str(defaults["zone"])
    details = read_details(text, today=day, zone=zone)
    values = {**defaults, **details.values}
    if "every" in details.values and (months := read_break(text)):
        values["skip_months"] = months
    request.open_modal(
        scheduling_modals.schedule_modal(
            MeetingModalState(sig_id=request.caller.sig.id, nonce=nonce, typed=values),
            details,
        )
    )


def _preview(request: Request) -> View:
    state = scheduling_modals.read(request.view)
    return previews.schedule_preview(
        state, request.read(creation.preview, values=state.typed)
    )


def _submit_schedule(request: Request) -> Post:
    state = scheduling_modals.read(request.view)
    result = request.save(creation.schedule, nonce=state.nonce, values=state.typed)
    return meeting_messages.scheduled(result, reader=request.zone)


def move_command(request: Request, text: str) -> None:
    name, when = _split_name(text, "to")
    editable = request.read(scheduling_commands.editable, text=name.strip())
    day = request.today
    near = editable.meeting.starts_local.date()
    details = read_details(when, today=day, near=near, zone=editable.meeting.zone)
    state = replace(
        _form_state(request, editable),
        typed={**meeting_form_values(editable.meeting), **details.values},
    )
    request.open_modal(
        scheduling_modals.edit_modal(state, editable, details, reader=request.zone)
    )


def _split_name(text: str, joiner: str) -> tuple[str, str]:
    """Split off the meeting's number; the next meeting needs none before the joiner."""
    name, rest = split_reference(text)
    if not name and not re.match(r"from \d[\d:.apmh ]* to ", text):
        name, _, rest = f" {text}".partition(f" {joiner} ")
    return name, rest.removeprefix(f"{joiner} ").lstrip(",: ")


def reminders_command(request: Request, text: str) -> None:
    """Open the form of a meeting's series, with what was typed filled in."""
    name, when = split_reference(text)
    editable = request.read(scheduling_commands.editable, text=name)
    if editable.series is None:
        raise UnavailableError(_NO_SERIES.format(editable.meeting.ref))
    values = meeting_form_values(editable.meeting)
    values |= recurrence_form_values(editable.series)
    changes, unused = read_series_changes(when, values, today=request.today)
    state = _form_state(request, editable)
    state = replace(state, scope=SeriesScope.FOLLOWING, typed={**values, **changes})
    # Not collapsed, which would hide the reminders.
    open_view(request.args, scheduling_modals.series_modal(state))
    request.report_unused(unused)


def _submit_edit(request: Request) -> Post | View:
    """Reschedule one meeting, or ask for the recurrence if the series is to change."""
    state = scheduling_modals.read(request.view)
    if state.scope is SeriesScope.THIS:
        result = request.save(
            scheduling_commands.reschedule,
            number=state.number,
            version=state.seen.meeting,
            values=state.typed,
        )
        if result.is_stale:
            return scheduling_modals.edit_modal(
                _with_current_version(state, result), result, reader=request.zone
            )
        return meeting_messages.saved(result, reader=request.zone)
    checked = request.read(
        scheduling_commands.validate_reschedule, number=state.number, values=state.typed
    )
    current = meeting_form_values(checked.meeting)
    changed = {k for k, old in current.items() if (state.typed.get(k) or "") != old}
    if changed == {"join_url"} and state.typed.get("join_url"):
        return _save_link(request, state.number, state.typed)
    rule = recurrence_form_values(checked.series) if checked.series else {}
    return scheduling_modals.series_modal(replace(state, typed={**rule, **state.typed}))


def _preview_recurrence(request: Request) -> View:
    state = scheduling_modals.read(request.view)
    preview = request.read(
        series_service.preview,
        number=state.number,
        scope=state.scope,
        values=state.typed,
    )
    # Show any concurrent edit here, before anything is saved.
    preview = replace(preview, is_stale=preview.seen != state.seen)
    return previews.series_change_preview(replace(state, seen=preview.seen), preview)


def _submit_recurrence(request: Request) -> Post | View:
    state = scheduling_modals.read(request.view)
    result = request.save(
        series_service.save,
        number=state.number,
        scope=state.scope,
        seen=state.seen,
        nonce=state.nonce,
        values=state.typed,
    )
    if result.is_stale:
        return previews.series_change_preview(replace(state, seen=result.seen), result)
    return meeting_messages.series_changed(result)


def link_command(request: Request, text: str) -> None:
    """Save the typed join link or ask for one."""
    name, scheme, rest = text.partition("https://")
    name = name.removesuffix("to ")
    editable = request.read(scheduling_commands.editable, text=name.strip())
    if scheme:
        request.reply(
            _save_link(request, editable.meeting.number, {"join_url": scheme + rest})
        )
    else:
        request.open_modal(
            scheduling_modals.link_modal(
                _form_state(request, editable), editable.meeting
            )
        )


def _submit_link(request: Request) -> Post:
    state = scheduling_modals.read(request.view)
    return _save_link(request, state.number, state.typed)


def _save_link(request: Request, number: int, values: FormValues) -> Post:
    return meeting_messages.link_saved(
        request.save(scheduling_commands.set_link, number=number, values=values)
    )


def cancel_command(request: Request, text: str) -> None:
    name, reason = _split_name(text, "because")
    if others := re.match(r"(?:(?:and )?M-\d+[ ,]*)+", reason):
        request.report_unused(others[0].strip(" ,"))
        reason = reason[others.end() :]
    editable = request.read(scheduling_commands.editable, text=name.strip())
    state = replace(
        _form_state(request, editable), typed={"reason": reason[:REASON_LIMIT]}
    )
    request.open_modal(
        scheduling_modals.cancel_modal(state, editable, reader=request.zone)
    )


def _submit_cancel(request: Request) -> Post | View:
    """Cancel one meeting, or this and all following meetings."""
    state = scheduling_modals.read(request.view)
    is_single = state.scope is SeriesScope.THIS
    use_case = scheduling_commands.cancel if is_single else series_service.end
    result = request.save(
        use_case, number=state.number, version=state.seen.meeting, values=state.typed
    )
    if result.is_stale:
        return scheduling_modals.cancel_modal(
            _with_current_version(state, result), result, reader=request.zone
        )
    return (meeting_messages.saved if is_single else meeting_messages.ended)(
        result, reader=request.zone
    )


def reopen_command(request: Request, text: str) -> None:
    request.reply(
        meeting_messages.saved(
            request.save(scheduling_commands.reopen, text=text), reader=request.zone
        )
    )


def _open_link_form(request: Request) -> None:
    request, button = group_button(request, meeting_cards.MeetingButton)
    link_command(request, str(button.number))


def _decide_on_holiday(request: Request) -> None:
    request, button = group_button(request, meeting_cards.MeetingButton)
    choice = meeting_messages.HOLIDAY_CHOICES[request.action_id]
    decided = request.save(
        scheduling_commands.resolve_holiday, number=button.number, choice=choice
    )
    request.reply(meeting_messages.holiday_resolved(decided.meeting), instead=True)


def _form_state(request: Request, change: MeetingChange) -> MeetingModalState:
    series = change.series.version if change.series else 1
    return MeetingModalState(
        sig_id=request.caller.sig.id,
        nonce=request.new_modal_state().nonce,
        number=change.meeting.number,
        seen=SeenVersions(meeting=change.meeting.version, series=series),
    )


def _with_current_version(
    state: MeetingModalState, result: MeetingChange
) -> MeetingModalState:
    return replace(state, seen=replace(state.seen, meeting=result.meeting.version))

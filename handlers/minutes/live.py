"""`/meeting start`, `note` and `end`: run a live meeting in a Slack thread."""

from slack_sdk.models.views import View

from bot.domain.common.errors import (
    InvalidTransitionError,
)
from bot.domain.common.permissions import Permission
from bot.domain.meetings import MeetingStatus
from bot.domain.meetings.views import MeetingFilter
from bot.services.meetings import queries as meeting_queries
from bot.services.minutes import live
from bot.services.scheduling import commands as scheduling_commands
from bot.slack.router import Request, Router
from handlers.minutes import notes
from handlers.scheduling.checks import meeting_name
from templates import decisions as decision_views
from templates.common.messages import Post
from templates.minutes import live as live_views


def bind(on: Router) -> None:
    on.action(live_views.NOTE, handler=_open_note)
    on.action(live_views.NOTE_CHANGE, handler=_open_edit)
    on.action(
        live_views.END, handler=lambda request: end_command(request, request.value)
    )
    on.form(live_views.NEW_FORM, on_submit=_submit_note)
    on.form(live_views.CHANGE_FORM, on_submit=_submit_edit)


def start_command(request: Request, name: str) -> None:
    request.reply(live_views.started(request.save(live.start, text=name)))


def end_command(request: Request, name: str) -> None:
    """End a meeting and, if its thread has replies, preview them as notes."""
    request.require(Permission.RUN_MEETING)
    number = request.read(live.get_record, text=name).meeting.number
    has_replies = notes.read_thread(request, number)
    request.reply(live_views.ended(request.save(live.end, text=name)))
    if has_replies:
        notes.receive(request, "", held=number)


def note_command(request: Request, text: str) -> None:
    if not text:
        _open_note(request)
        return
    source = f"command:{request.args.body['trigger_id']}"
    request.reply(
        live_views.note_saved(request.save(live.add_note, text=text, source=source))
    )


def _open_note(request: Request) -> None:
    meeting = request.read(live.meeting_for_note)
    request.open_modal(
        live_views.note_form(
            request.new_modal_state(meeting.number, version=0), meeting
        )
    )


def _submit_note(request: Request) -> Post:
    saved = request.save(
        live.add_note,
        text=request.text("text"),
        agenda_item_id=decision_views.read_agenda_item(request.inputs),
        number=request.modal_state.record_id,
        source=f"form:{request.modal_state.nonce}",
    )
    return live_views.note_saved(saved)


def _open_edit(request: Request) -> None:
    editable = request.read(live.get_note_for_edit, note_id=request.number)
    request.open_modal(
        live_views.note_form(
            request.new_modal_state().of(editable.note), editable.meeting, editable.note
        )
    )


def _submit_edit(request: Request) -> Post | View:
    state = request.modal_state
    edited = request.save(
        live.edit_note,
        note_id=state.record_id,
        version=state.version,
        text=request.text("text"),
        agenda_item_id=decision_views.read_agenda_item(request.inputs),
    )
    if edited.unsaved is None:
        record = request.read(live.get_record, text=str(edited.stored.meeting))
        return live_views.note_changed(edited.stored, record)
    editable = request.read(live.get_note_for_edit, note_id=state.record_id)
    stored = edited.stored
    return live_views.note_form(
        state.of(stored), editable.meeting, stored, edited.unsaved
    )


def check_start(request: Request, _: str, argument: str) -> None:
    meeting = request.read(
        scheduling_commands.editable, text=meeting_name(argument)
    ).meeting
    if meeting.starts_local.date() > request.today:
        raise InvalidTransitionError(
            f"{meeting.ref} isn't until {meeting.starts_local:%-d %B}. If it's taking "
            f"place today, reschedule it first with /meeting move {meeting.ref}.",
            next_step=f"/meeting move {meeting.ref}",
        )


def check_end(request: Request, *_: str) -> None:
    page = request.read(meeting_queries.list_meetings, period=MeetingFilter.COMING)
    now = request.deps.clock()
    if all(m.at(now).status is not MeetingStatus.IN_PROGRESS for m in page.meetings):
        raise InvalidTransitionError("No meeting is in progress.")


def check_note(request: Request, *_: str) -> None:
    request.read(live.meeting_for_note)

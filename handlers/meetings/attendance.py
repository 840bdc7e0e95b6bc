"""`/meeting attendance`: the chair or secretariat records who attended."""

from dataclasses import replace

from slack_sdk.models.views import View

from bot.domain.meetings.attendance import AttendanceSheet
from bot.services.meetings import attendance
from bot.slack.router import Request, Router
from templates.common.messages import Post
from templates.meetings import attendance as attendance_views


def bind(on: Router) -> None:
    on.action(
        attendance_views.MARK,
        handler=lambda request: _open(request, _editable_sheet(request, request.value)),
    )
    on.form(attendance_views.FORM, on_submit=_submit)


def attendance_command(request: Request, text: str) -> None:
    sheet = request.read(attendance.get_sheet, text=text)
    if sheet.may_mark and not sheet.is_marked:
        _open(request, sheet)
    else:
        request.reply(attendance_views.card(sheet))


def _editable_sheet(request: Request, text: str) -> AttendanceSheet:
    return request.read(attendance.editable_sheet, text=text)


def _open(request: Request, sheet: AttendanceSheet) -> None:
    state = replace(
        request.new_modal_state(sheet.meeting.number), nonce=sheet.stored.digest
    )
    request.open_modal(attendance_views.form(state, sheet))


def _submit(request: Request) -> Post | View:
    state = request.modal_state
    edited = request.save(
        attendance.record,
        number=state.record_id,
        digest=state.nonce,
        values=request.inputs,
    )
    if edited.unsaved is None:
        sheet = request.read(attendance.get_sheet, text=str(state.record_id))
        return attendance_views.card(sheet, saved=True)
    sheet = _editable_sheet(request, str(state.record_id))
    state = replace(state, nonce=sheet.stored.digest)
    return attendance_views.form(state, sheet, unsaved=edited.unsaved)

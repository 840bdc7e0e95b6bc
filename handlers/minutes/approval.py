"""`/meeting minutes`: read, circulate, correct, approve and download minutes."""

import re
from collections.abc import Mapping
from functools import partial
from typing import Any

from bot.domain.common.errors import NotFoundError
from bot.domain.common.permissions import Permission
from bot.domain.common.references import RecordKind, is_reference, parse
from bot.domain.meetings import MinutesStatus
from bot.domain.minutes import MinutesSource
from bot.services.group.setup import channels
from bot.services.meetings import queries as meeting_queries
from bot.services.minutes import commands as minutes_commands
from bot.services.minutes import documents, live, restorations
from bot.services.scheduling import commands as scheduling_commands
from bot.slack import canvases
from bot.slack.canvases import CanvasLocation
from bot.slack.payloads import outbox_key
from bot.slack.router import Request, Router
from handlers.group.buttons import group_button
from handlers.group.names import owner_names, plain_text
from handlers.minutes import editing, notes, questions, rewordings
from templates.common.messages import Post
from templates.meetings.cards import TEMPLATE, MeetingButton
from templates.minutes import blank, document, printing, requests
from templates.minutes import messages as minutes_messages
from templates.minutes import modals as minutes_modals
from templates.minutes.buttons import MinutesButton, OpenMinutesButton, ResolveButton
from templates.minutes.live import MINUTES

_MIN_NOTES_WORDS = 6


def bind(on: Router) -> None:
    editing.bind(on)
    notes.bind(on)
    questions.bind(on)
    rewordings.bind(on)
    on.listeners.paste_detectors.append(partial(_is_command_with_notes, on))
    on.action(TEMPLATE, handler=_send_template)
    on.action(MINUTES, handler=_open)
    on.action(
        requests.WAIVE, requests.NOT_HELD, requests.WAS_HELD, handler=_answer_request
    )
    on.action(minutes_messages.CIRCULATE, handler=_circulate)
    on.action(minutes_messages.APPROVE, handler=_approve)
    on.action(minutes_messages.CONFIRM, handler=_confirm)
    on.action(minutes_messages.CORRECT, handler=_open_correction)
    on.action(minutes_messages.RESOLVE, handler=_resolve_correction)
    on.action(
        minutes_messages.VERSIONS,
        handler=lambda request: request.reply(
            minutes_messages.versions(_load_record(request))
        ),
    )
    on.action(minutes_messages.RESTORE, handler=_restore)
    on.action(
        minutes_messages.FILES,
        handler=lambda request: _send_files(request, _load_record(request)),
    )
    on.action(minutes_messages.CANVAS, handler=_make_canvas)
    on.form(minutes_modals.CORRECTION_FORM, on_submit=_submit_correction)


def _is_notes(text: str) -> bool:
    """Whether it is more than a few words such as "of M-4", which ask for minutes."""
    return "\n" in text or ":" in text or len(text.split()) >= _MIN_NOTES_WORDS


def _is_command_with_notes(on: Router, body: Mapping[str, Any]) -> bool:
    text = body.get("text") or ""
    if body.get("command") != "/meeting" or not re.search(
        "(?i)minutes|notes|summ", text
    ):
        return False
    line = on.listeners.command("/meeting").read(text)
    return line.subcommand == "minutes" and _is_notes(line.arguments)


def minutes_command(request: Request, text: str) -> None:
    """Show the named meeting's minutes, or parse the notes pasted after the command."""
    parts = iter(text.split(maxsplit=1))
    first = next(parts, "")
    rest = next(parts, "")
    has_ref = is_reference(first, RecordKind.MEETING)
    if not _is_notes(text):
        refs = (word for word in text.split() if is_reference(word, RecordKind.MEETING))
        _show(request, next(refs, text))
        request.report_unused(rest if has_ref else "")
        return
    raw = request.raw_arguments.removeprefix(first if has_ref else "").lstrip()
    held = parse(first, RecordKind.MEETING) if has_ref else None

    def read() -> None:
        pasted = rest if has_ref else text
        if "<@" in raw:
            pasted = plain_text(raw, owner_names(request))
        notes.receive(request, pasted, held=held)

    request.run_job(lambda _: read())


def _show(request: Request, name: str) -> None:
    """Show the minutes, or take the minute-taker to the next step."""
    permissions = request.listeners.permissions_of(request.args) or ()
    may_write = Permission.WRITE_MINUTES in permissions
    has_form = may_write and bool(request.args.body.get("trigger_id"))
    try:
        record = request.read(live.get_record, text=name)
    except NotFoundError:
        if name or not has_form:
            raise
        notes.open_form(request, None)
        return
    number = record.meeting.number
    if may_write and notes.read_thread(request, number):
        notes.receive(request, "", held=number)
        return
    if has_form and record.is_blank and not record.meeting.began_at:
        notes.open_form(request, record.meeting)
        return
    request.reply(_card(request, record))


def _card(request: Request, record: MinutesSource) -> Post:
    may = partial(request.caller.may, request.deps.clock)
    return minutes_messages.card(
        record,
        printing.for_reading(record),
        sig_id=request.caller.sig.id,
        may_write=may(Permission.WRITE_MINUTES),
        may_approve=may(Permission.APPROVE_MINUTES),
    )


def _open(request: Request) -> None:
    """Show the minutes. In a direct message, the button also carries the group id."""
    button = request.value_as(OpenMinutesButton)
    if button.sig_id is not None:
        request = request.for_group(button.sig_id)
    _show(request, str(button.number))


def _answer_request(request: Request) -> None:
    """Handle the "no minutes", "not held" and undo buttons of a minutes request."""
    request, button = group_button(request, MeetingButton)
    if request.action_id == requests.WAIVE:
        meeting = request.save(minutes_commands.waive, number=button.number)
        post = requests.waived(button.sig_id, meeting)
    elif request.action_id == requests.NOT_HELD:
        meeting = request.save(scheduling_commands.mark_not_held, number=button.number)
        post = requests.not_held(button.sig_id, meeting)
    else:
        reopened = request.save(scheduling_commands.reopen, text=str(button.number))
        post = requests.was_held(button.sig_id, reopened.meeting)
    request.reply(post, instead=True)


def _load_record(request: Request) -> MinutesSource:
    """Return the record of the meeting that the clicked button refers to."""
    button = request.value_as(MinutesButton)
    return request.read(live.get_record, text=str(button.number))


def _circulate(request: Request) -> None:
    button = request.value_as(MinutesButton)
    number = button.number
    unreviewed_replies = notes.read_thread(request, number)
    if unreviewed_replies:
        notes.receive(request, "", held=number)
        return
    record = request.read(minutes_commands.get_for_edit, number=number)
    if notes.ask_about_edit(request, number):
        return
    record = request.save(
        minutes_commands.circulate,
        number=number,
        revision=button.revision,
        body=document.text_of(record),
        takes_in=record.takes_in,
    )
    request.reply(minutes_messages.circulated(record, request.caller.sig.id))


def _approve(request: Request) -> None:
    button = request.value_as(MinutesButton)
    request.require(Permission.APPROVE_MINUTES)
    if notes.ask_about_edit(request, button.number):
        return
    record = request.save(
        minutes_commands.approve, number=button.number, revision=button.revision
    )
    request.reply(minutes_messages.approved(record))


def _confirm(request: Request) -> None:
    button = request.value_as(MinutesButton)
    feedback = request.save(minutes_commands.confirm, number=button.number)
    request.reply(minutes_messages.feedback_received(feedback))


def _open_correction(request: Request) -> None:
    button = request.value_as(MinutesButton)
    meeting = request.read(minutes_commands.get_for_correction, number=button.number)
    request.open_modal(
        minutes_modals.correction_form(request.new_modal_state(meeting.number), meeting)
    )


def _submit_correction(request: Request) -> Post:
    state = request.modal_state
    text = request.text("text")
    number = state.record_id
    nonce = state.nonce
    reply = request.save(
        minutes_commands.suggest_correction, number=number, nonce=nonce, text=text
    )
    return minutes_messages.feedback_received(reply)


def _resolve_correction(request: Request) -> None:
    button = request.value_as(ResolveButton)
    saved = request.save(
        minutes_commands.resolve_correction, answer_id=button.answer_id
    )
    if request.is_private and not outbox_key(request.args.body):
        record = request.read(live.get_record, text=f"M-{saved.feedback.meeting}")
        request.reply(_card(request, record), instead=True)
    else:
        request.reply(minutes_messages.RESOLVED)


def _restore(request: Request) -> None:
    button = request.value_as(MinutesButton)
    before = _load_record(request).revision
    restored = request.save(
        restorations.restore,
        number=button.number,
        revision=button.revision,
        compose=document.compose,
    )
    if restored.revision == before:
        request.reply(minutes_messages.NOTHING_TO_RESTORE)
    else:
        request.reply(minutes_messages.restored(_load_record(request)))
    notes.offer_changes(request, button.number)


def _send_files(request: Request, record: MinutesSource) -> None:
    make = partial(printing.all_files, record, request.read(documents.get_design))
    request.send_files(make, minutes_messages.sending(record))


def _send_template(request: Request) -> None:
    request, button = group_button(request, MeetingButton)
    template_command(request, str(button.number))


def template_command(request: Request, name: str) -> None:
    """Send the minutes template for a meeting, by default the next one."""
    number = request.read(meeting_queries.show, text=name).meeting.number
    template = request.read(documents.get_template, text=str(number))
    messages = blank.sending(template.meeting)
    request.send_files(lambda: [blank.word_file(template)], messages)


def _make_canvas(request: Request) -> None:
    record = _load_record(request)
    is_draft = record.meeting.minutes_status is MinutesStatus.DRAFT
    location = canvases.create(
        request.args.client,
        user=str(request.caller.person.user_id),
        title=f"Minutes of {record.meeting.ref}",
        markdown=document.canvas_text(record),
        channel=None if is_draft else request.read(channels.free_channel),
    )
    if location is not CanvasLocation.NOWHERE:
        is_shared = location is CanvasLocation.IN_CHANNEL
        request.reply(minutes_messages.canvas_created(record, is_shared=is_shared))
        return
    request.reply(minutes_messages.NO_CANVAS)
    _send_files(request, record)

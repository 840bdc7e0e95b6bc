"""Edit the text of minutes in a form, or replace it with a file."""

from dataclasses import replace
from functools import partial

from slack_sdk.models.views import View

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.files.encodings import decode_unambiguous
from bot.domain.common.pasting.wrapped_links import unwrap_links
from bot.domain.minutes import MinutesSource, MinutesVersion, lists
from bot.domain.minutes.text import fits_form, normalise_spacing, tidy_body
from bot.sandbox import run
from bot.services.minutes import commands as minutes_commands
from bot.services.minutes import live
from bot.slack import files as slack_files
from bot.slack.router import AfterAck, Request, Router
from handlers.minutes import notes
from templates.common import forms
from templates.common.messages import Post
from templates.minutes import document, markdown
from templates.minutes import messages as minutes_messages
from templates.minutes import modals as minutes_modals
from templates.minutes.buttons import MinutesButton

_SAVE_AS = "Please save it as plain text (UTF-8)."


def bind(on: Router) -> None:
    on.action(minutes_messages.EDIT, handler=_edit)
    on.action(minutes_messages.EDIT_LISTS, handler=notes.edit_lists)
    on.action(minutes_messages.UPLOAD, handler=_upload)
    on.form(minutes_modals.TEXT_FORM, on_submit=_submit_text)
    on.form(minutes_modals.FILE_FORM, on_submit=_submit_file)


def _load_for_edit(request: Request) -> tuple[minutes_modals.EditBase, str]:
    """Return the base revision and the text of the minutes."""
    button = request.value_as(MinutesButton)
    record = request.read(minutes_commands.get_for_edit, number=button.number)
    base = minutes_modals.EditBase(
        record.meeting.number, record.revision, record.takes_in
    )
    return base, document.text_of(record)


def _edit(request: Request) -> None:
    base, text = _load_for_edit(request)
    if fits_form(lists.own_text(text)):
        request.open_modal(minutes_modals.text_form(base, text))
    else:
        request.open_modal(minutes_modals.file_form(base, minutes_messages.TOO_LONG))


def _upload(request: Request) -> None:
    request.open_modal(minutes_modals.file_form(_load_for_edit(request)[0]))


def _save_text(
    request: Request, record: MinutesSource, text: str, reason: str, *, has_lists: bool
) -> list[Post] | MinutesVersion:
    """Save the text and return the confirmations, or the conflicting newer version."""
    base = minutes_modals.read_base(request.view)
    body = text
    takes_in = base.takes_in
    if has_lists:
        body = document.with_lists(record, tidy_body(text))
        takes_in = replace(record.takes_in, note=takes_in.note)
    edited = request.save(
        minutes_commands.edit,
        number=base.number,
        revision=base.revision,
        body=body,
        takes_in=takes_in,
        reason=reason,
    )
    if edited.unsaved is not None:
        return edited.stored
    saved = request.read(live.get_record, text=str(base.number))
    typed = lists.lines_of(normalise_spacing(text))
    kept = lists.lines_of(edited.stored.body)
    if not typed or typed == kept:
        return [minutes_messages.saved(saved)]
    unused = [line for line in typed if line not in kept]
    return [minutes_messages.saved(saved), minutes_messages.lists_kept(unused)]


def _edited_record(request: Request) -> MinutesSource:
    number = minutes_modals.read_base(request.view).number
    return request.read(minutes_commands.get_for_edit, number=number)


def _confirm_edit(request: Request, confirmations: list[Post]) -> None:
    for each in confirmations:
        request.reply(each)
    notes.offer_changes(request, minutes_modals.read_base(request.view).number)


def _submit_text(request: Request) -> AfterAck | View:
    record = _edited_record(request)
    current = document.text_of(record)
    typed = minutes_modals.read_text(minutes_modals.with_headings(request.view))
    text = markdown.from_edited(typed, current)
    has_lists = not (lists.is_rewritten(current) and lists.is_rewritten(text))
    reason = request.text("reason")
    result = _save_text(request, record, text, reason, has_lists=has_lists)
    if isinstance(result, list):
        return partial(_confirm_edit, request, result)
    new_base = minutes_modals.read_base(request.view)._replace(revision=result.revision)
    return minutes_modals.text_form(
        new_base,
        normalise_spacing(text),
        reason=reason,
        newer=result,
    )


def _submit_file(request: Request) -> AfterAck:
    _edited_record(request)
    if (file := forms.read_file(request.view, minutes_modals.FILE)) is None:
        raise InvalidInputError({minutes_modals.FILE: "Please attach the file."})
    return partial(_save_upload, request, file.id)


def _save_upload(request: Request, file_id: str) -> None:
    """Download and save the file, outside Slack's time limit for a modal submission."""
    file = slack_files.fetch(request.args.client, file_id)
    reason = request.text("reason") or f"Uploaded from {file.name}"
    text = tidy_body(unwrap_links(run(decode_unambiguous, file.data, _SAVE_AS)))
    record = _edited_record(request)
    has_lists = not lists.is_rewritten(text)
    result = _save_text(request, record, text, reason, has_lists=has_lists)
    if isinstance(result, list):
        _confirm_edit(request, result)
    else:
        request.reply(minutes_messages.upload_conflict(result))

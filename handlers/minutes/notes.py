"""Meeting notes in Slack: the modal, the editable preview and saving."""

import logging
from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import date
from functools import partial

from slack_bolt import Respond

from bot import documents
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.files.content import ContentKind, require_size
from bot.domain.common.files.documents import Document
from bot.domain.common.pasting import slack_input
from bot.domain.common.permissions import Permission
from bot.domain.common.rich_text.blocks import from_slack, to_plain_text
from bot.domain.meetings import Meeting
from bot.domain.minutes.drafts import NotesDraft, NotesPreview
from bot.domain.minutes.imports import merge_attendance
from bot.domain.minutes.notes import TextKind
from bot.services.group.owners import SlackNames
from bot.services.minutes import live
from bot.services.minutes.notes import answers, drafts, parser, revisions, threads
from bot.services.minutes.notes import commands as note_commands
from bot.services.minutes.notes.threads import MeetingThread, ThreadReply
from bot.slack import errors, origins
from bot.slack import files as slack_files
from bot.slack.files import SharedFile
from bot.slack.posting import history
from bot.slack.replies import reply_directly
from bot.slack.router import AfterAck, Request, Router, SelectOptions
from handlers.group.buttons import group_button
from handlers.group.names import owner_names, plain_text, slack_names
from templates.common import forms
from templates.meetings import attendance as attendance_views
from templates.meetings.cards import MeetingButton
from templates.minutes import (
    document,
    last_check,
    notes,
    preview,
    preview_list,
    preview_parts,
    requests,
    routine,
)
from templates.minutes.buttons import DraftItemRef, MinutesButton
from templates.minutes.notes import NotesState

logger = logging.getLogger(__name__)


def bind(on: Router) -> None:
    on.content(ContentKind.NOTES, handler=_receive_file)
    on.action(requests.ADD, handler=_add)
    on.form(notes.FORM, on_submit=_submit_notes)
    on.action(preview_parts.TICK, last_check.KEEP, handler=_save_checkboxes)
    on.action(*preview.PAGES, notes.REVIEW, handler=_turn_page)
    on.action(preview_list.CORRECT, preview_parts.NEW_ITEM, handler=_edit_item)
    on.options(notes.SENTENCE, handler=_find_sentence)
    on.form(notes.ITEM_FORM, on_submit=_submit_item)
    on.action(preview.MEETING, handler=_change_meeting)
    on.form(notes.MEETING_FORM, on_submit=_submit_meeting)
    on.action(preview.SAVE, preview.SAVE_ALL, preview.SAVE_TICKED, handler=_save)
    on.action(attendance_views.TO_MINUTES, handler=_correct_attendance)
    on.action(*preview.READINGS, handler=_choose_reading)
    on.action(*preview.RETIRED, handler=_reopen)
    on.action(preview.DISCARD, preview.KEEP, handler=_discard)
    on.action(notes.FORWARD, handler=_forward)


def open_form(request: Request, meeting: Meeting | None) -> None:
    """Open the notes modal. ``meeting`` is None if it is not known yet."""
    state = NotesState(
        sig_id=request.caller.sig.id, number=meeting.number if meeting else 0
    )
    request.open_modal(notes.form(state, meeting))


def receive(
    request: Request,
    text: str,
    *,
    file_name: str = "",
    held: int | date | None = None,
    omissions: tuple[str, ...] = (),
    guessed_from: str = "",
) -> None:
    """Parse notes and show a preview.

    ``held`` is the meeting's number or date. ``omissions`` say what could not be read
    from the file.
    """
    draft = replace(_read(request, text, file_name, held), guessed_from=guessed_from)
    show(request, replace(draft, omissions=draft.omissions + omissions))


def offer_changes(request: Request, number: int) -> None:
    """Preview what an edit to a meeting's minutes changes in their records, if any."""
    if draft := _changes(request, number):
        show(request, draft)


def ask_about_edit(request: Request, number: int) -> bool:
    """Show the preview of an edit again if it awaits an answer, and return whether."""
    draft = _changes(request, number)
    if draft is None or not draft.has_proposals:
        return False
    show(request, draft)
    return True


def edit_lists(request: Request) -> None:
    """Show a meeting's decisions and actions for correction."""
    number = request.value_as(MinutesButton).number
    if not ask_about_edit(request, number):
        show(request, request.read(revisions.listed, number=number))


def _changes(request: Request, number: int) -> NotesDraft | None:
    return request.read(
        revisions.changes,
        number=number,
        names=owner_names(request),
        compose=document.compose,
    )


def show(request: Request, draft: NotesDraft) -> None:
    """Store a draft and send its preview."""
    result = request.run(drafts.store, draft=draft)
    if not result.may_save:
        request.reply(notes.offer_forwarding(result))
    elif origins.of(request.args.body).is_home:
        # On Home, the preview would be a modal and easily lost.
        reply_directly(request.args, preview.preview(result))
        request.reply(notes.IN_MESSAGES)
    else:
        request.reply(preview.preview(result))


def _read(
    request: Request,
    text: str,
    file_name: str,
    held: int | date | None,
    part: int | None = None,
) -> NotesDraft:
    """Build a draft from the text and the replies in the meeting's thread."""
    names = owner_names(request)

    def read() -> NotesDraft:
        return request.read(
            drafts.parse,
            text=text,
            names=names,
            file_name=file_name,
            held=held,
            part=part,
            compose=document.compose,
        )

    if not text.strip() and isinstance(held, int):
        read_thread(request, held, names)
        return read()
    draft = read()
    if draft.meeting and read_thread(request, draft.meeting, names):
        return read()
    return draft


def read_thread(request: Request, number: int, names: SlackNames | None = None) -> int:
    """Save the replies in a meeting's threads as notes and return how many are new."""
    try:
        replies = [
            reply
            for thread in request.read(threads.list_threads, number=number)
            for reply in _replies(request, thread)
        ]
    except errors.CALL_ERRORS as error:
        logger.warning("Could not read a meeting's thread: %s", type(error).__name__)
        request.reply(notes.THREAD_UNREAD)
        return 0
    if not replies:
        return 0
    if names is None:
        names = owner_names(request)
    decoded = [replace(r, text=plain_text(r.text, names)) for r in replies]
    return request.save(
        threads.save_replies, number=number, replies=decoded, names=names
    )


def _replies(request: Request, thread: MeetingThread) -> Iterator[ThreadReply]:
    oldest = f"{thread.since.timestamp():.6f}" if thread.since else "0"
    messages = []
    with errors.ignoring("thread_not_found"):  # it was deleted
        messages = list(history(request.args.client, thread.channel, thread.ts, oldest))
    for message in map(dict, messages):
        if (
            message["ts"] != thread.ts
            and message.get("user")
            and not message.get("bot_id")
        ):
            slack_input.normalise_message(message)
            source = f"{thread.channel}:{message['ts']}"
            names = (
                file.get("name") or "a file" for file in message.get("files") or ()
            )
            shared = (f"(Shared in the thread: {name})" for name in names)
            text = "\n".join((message.get("text") or "", *shared))
            yield ThreadReply(source=source, user_id=message["user"], text=text)


def _receive_file(request: Request, file: SharedFile, text: str) -> None:
    omissions: tuple[str, ...] = ()
    if file.name:  # pasted text has none
        omissions = documents.read_document(file.name, file.data).omissions
    receive(
        request,
        text,
        file_name=file.name,
        omissions=omissions,
        guessed_from=file.guessed_from,
    )


def _add(request: Request) -> None:
    request, button = group_button(request, MeetingButton)
    request.require(Permission.WRITE_MINUTES)
    open_form(request, request.read(live.get_record, text=str(button.number)).meeting)


def _submit_notes(request: Request) -> AfterAck:
    """Close the modal first, because reading a file may exceed Slack's time limit."""
    pasted = request.inputs.get("text")
    file = forms.read_file(request.view, "file")
    number = NotesState.read(request.view).number or None
    if not (file or number or (pasted and to_plain_text(from_slack(pasted)).strip())):
        raise InvalidInputError(
            {"text": "Paste the notes here, or attach a file below."}
        )

    def read_file(attached: forms.AttachedFile) -> Document:
        fetched = slack_files.fetch(
            request.args.client, attached.id, require=require_size
        )
        return documents.read_document(fetched.name, fetched.data)

    def work() -> None:
        names = owner_names(request) if pasted else {}
        parts = [to_plain_text(from_slack(pasted, names.get))] if pasted else []
        attached: list[Document] = []
        if file:
            request.run_guarded(lambda: attached.append(read_file(file)))
        parts += [content.text for content in attached]
        if parts or not file:
            receive(
                request,
                "\n\n".join(parts),
                file_name=file.name if file else "",
                held=number,
                omissions=attached[0].omissions if attached else (),
            )

    return request.submission_job(work)


def draft_target(request: Request) -> tuple[Request, DraftItemRef]:
    """Return the request scoped to the draft's group, and the item referred to."""
    action = request.args.body["actions"][0]
    ref = DraftItemRef.read(action.get("value") or action["block_id"])
    return request.for_group(ref.sig_id), ref


def _save_checkboxes(request: Request) -> None:
    sync_checkboxes(*draft_target(request))


def sync_checkboxes(request: Request, ref: DraftItemRef) -> NotesPreview:
    """Save the state of the message's checkboxes and return the preview."""
    ticks = preview.read_checkboxes(request.args.body)
    return request.run(drafts.tick, token=ref.token, ticks=ticks)


def _turn_page(request: Request) -> None:
    request, ref = draft_target(request)
    request.reply(
        preview.preview(sync_checkboxes(request, ref), at=ref.item), instead=True
    )


def _choose_reading(request: Request) -> None:
    request, ref = draft_target(request)
    current = sync_checkboxes(request, ref)
    for reading in current.draft.readings[ref.item : ref.item + 1]:
        held = reading.meeting or (reading.day if reading.part is None else None)
        current = _read_again(request, current.draft, held, reading.part)
    request.reply(preview.preview(current), instead=True)


def _read_again(
    request: Request, old: NotesDraft, held: int | date | None, part: int | None = None
) -> NotesPreview:
    """Replace a draft by one for another meeting, or of another part."""
    new = _read(request, old.document or old.text, old.file_name, held, part)
    new = replace(new, omissions=tuple(dict.fromkeys(new.omissions + old.omissions)))
    if old.read_attendance and new.text == old.text and not old.must_choose:
        edited = merge_attendance(
            new.attendance, old=old.read_attendance, new=old.attendance
        )
        new = replace(new, attendance=edited)
    result = request.run(drafts.store, draft=new)
    request.run(drafts.discard, token=old.token)
    return result


def state_of(request: Request, ref: DraftItemRef) -> NotesState:
    """Return the state of a modal that is opened from a preview."""
    url = str(request.args.body.get("response_url") or "")
    return NotesState(
        sig_id=ref.sig_id, token=ref.token, index=ref.item, response_url=url
    )


def _edit_item(request: Request) -> None:
    request, ref = draft_target(request)
    current = sync_checkboxes(request, ref)
    if request.action_id == preview_list.CORRECT:
        ref = ref._replace(item=request.number)
    owners = request.read(drafts.owner_choices, names=owner_names(request))
    links = request.read(drafts.link_choices, draft=current.draft, index=ref.item)
    request.open_modal(notes.item_form(state_of(request, ref), current, owners, links))


def _find_sentence(request: Request, query: str) -> SelectOptions:
    state = NotesState.read(request.view)
    found = request.for_group(state.sig_id).read(drafts.sentences, token=state.token)
    return notes.sentence_options(found, query)


def _submit_item(request: Request) -> AfterAck:
    state = NotesState.read(request.view)
    updated = request.run(
        drafts.edit_item,
        token=state.token,
        index=state.index,
        values=request.inputs,
        names=owner_names(request) if request.inputs.get("sentence") else None,
    )
    return partial(redraw, request, state, updated)


def _change_meeting(request: Request) -> None:
    request, ref = draft_target(request)
    view = sync_checkboxes(request, ref)
    names = slack_names(request) if view.guests else None
    request.open_modal(notes.meeting_form(state_of(request, ref), view, names))


def _submit_meeting(request: Request) -> AfterAck:
    state = NotesState.read(request.view)
    updated, held = request.run(
        drafts.change_meeting, token=state.token, values=request.inputs
    )

    def reparse() -> None:
        redraw(request, state, _read_again(request, updated.draft, held))

    return reparse if held else partial(redraw, request, state, updated)


def redraw(request: Request, state: NotesState, notes_preview: NotesPreview) -> None:
    """Replace the preview that the modal was opened from, or send a new one."""
    original = request.with_payload(
        request.args.body | {"response_url": state.response_url}
    )
    original.args.respond = Respond(response_url=state.response_url)
    original.reply(preview.preview(notes_preview, at=state.index), instead=True)


def _refresh(request: Request, ref: DraftItemRef) -> NotesPreview | None:
    return request.run(
        drafts.refresh,
        token=ref.token,
        ticks=preview.read_checkboxes(request.args.body),
        names=owner_names(request),
        compose=document.compose,
    )


def _reopen(request: Request) -> None:
    request, ref = draft_target(request)
    current = _refresh(request, ref) or sync_checkboxes(request, ref)
    request.reply(preview.preview(current), instead=True)


def _save(request: Request) -> None:
    request, ref = draft_target(request)
    ticks = preview.read_checkboxes(request.args.body)
    edited = _refresh(request, ref)
    if changed := edited or request.run(drafts.recheck, token=ref.token, ticks=ticks):
        request.reply(preview.preview(changed), instead=True)
        request.reply(notes.RECHECKED)
        return
    current = sync_checkboxes(request, ref)
    if request.action_id == preview.SAVE_ALL:
        declined = last_check.read_declined(request.args.body)
        current = request.run(
            answers.accept_overlooked, token=ref.token, declined=declined
        )
    if request.action_id != preview.SAVE_TICKED and current.draft.overlooked:
        request.reply(preview.overlooked(current), instead=True)
        return
    save_draft(request, ref.token, ticks)


def _correct_attendance(request: Request) -> None:
    """Save the minutes again, with the attendance that has been recorded since."""
    request.require(Permission.WRITE_MINUTES)
    meeting = request.read(live.get_record, text=str(request.number)).meeting
    draft = NotesDraft(
        token=parser.new_token(),
        kind=TextKind.ATTENDANCE_REPORT,
        meeting=meeting.number,
        held_on=meeting.starts_local.date(),
    )
    request.run(drafts.store, draft=draft)
    save_draft(request, draft.token, {})


def save_draft(request: Request, token: str, ticks: Mapping[int, bool]) -> None:
    """Save the caller's stored draft, and reply with the result."""
    result = request.save(
        note_commands.save,
        token=token,
        ticks=ticks,
        compose=document.compose,
        names=owner_names(request),
    )
    request.reply(notes.saved(result), instead=True)
    for offer in routine.skipped_after_saving(result):
        request.reply(offer)
    if result.is_held_back:
        offer_changes(request, result.record.meeting.number)


def _discard(request: Request) -> None:
    request, ref = draft_target(request)
    request.save(drafts.discard, token=ref.token)
    is_kept = request.action_id == preview.KEEP
    request.reply(notes.KEPT if is_kept else notes.DISCARDED, instead=True)


def _forward(request: Request) -> None:
    request, ref = draft_target(request)
    request.reply(
        notes.forward_confirmed(request.save(drafts.forward, token=ref.token)),
        instead=True,
    )

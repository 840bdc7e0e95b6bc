"""Meeting notes in Slack: the modal, the editable preview and saving."""

import logging
from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from functools import partial

from slack_bolt import Respond
from slack_sdk.errors import SlackApiError, SlackClientError

from bot import documents, slack_files
from bot.delivery.posting import history
from bot.domain.content import ContentKind, require_size
from bot.domain.errors import InvalidInputError
from bot.domain.meetings import Meeting
from bot.domain.minutes_drafts import NotesDraft, Preview
from bot.domain.permissions import Permission
from bot.domain.rich_text.blocks import from_slack, readable
from bot.domain.text import MENTION
from bot.services import holding
from bot.services.notes import drafts, saving, threads
from bot.services.notes.threads import Reply, Thread
from bot.services.owners import SlackNames
from bot.slack_files import SharedFile
from handlers.asking import Ask, Asking, Then
from handlers.errors import tell_directly
from handlers.memory import is_from_home
from handlers.people import plain_text, slack_names
from templates import uploads
from templates.minutes import document, notes, preview, requests
from templates.minutes.notes import NotesState
from templates.minutes.preview import Place

logger = logging.getLogger(__name__)


def register(on: Asking) -> None:
    on.content(ContentKind.NOTES, then=_receive_file)
    on.action(requests.ADD, then=_add)
    on.form(notes.FORM, take=_take_notes)
    on.action(preview.TICK, then=_ticked)
    on.action(*preview.PAGES, notes.REVIEW, then=_turn)
    on.action(preview.OWNER, then=_choose_owner)
    on.action(preview.CORRECT, preview.NEW_ITEM, then=_correct)
    on.form(notes.ITEM_FORM, take=_take_item)
    on.action(preview.MEETING, then=_change_meeting)
    on.form(notes.MEETING_FORM, take=_take_meeting)
    on.action(preview.SAVE, then=_save)
    on.action(preview.DISCARD, then=_discard)
    on.action(notes.FORWARD, then=_forward)


def open_form(ask: Ask, meeting: Meeting | None) -> None:
    """Open the notes modal. ``meeting`` is None if it is not known yet."""
    state = NotesState(sig_id=ask.who.sig.id, number=meeting.number if meeting else 0)
    ask.open(notes.form(state, meeting))


def receive(
    ask: Ask, text: str, *, file_name: str = "", held: int | date | None = None
) -> None:
    """Parse notes and show a preview. ``held`` is the meeting's number or date."""
    kept = ask.read(drafts.keep, draft=_read(ask, text, file_name, held))
    if not kept.may_save:
        ask.tell(notes.not_allowed(kept))
    elif is_from_home(
        ask.args.body
    ):  # on Home, the preview would be a modal and easily lost
        tell_directly(ask.args, preview.preview(kept))
        ask.tell(notes.IN_MESSAGES)
    else:
        ask.tell(preview.preview(kept))


def _read(ask: Ask, text: str, file_name: str, held: int | date | None) -> NotesDraft:
    """Build a draft from the text and the replies in the meeting's thread."""
    names = slack_names(ask)

    def read() -> NotesDraft:
        return ask.read(
            drafts.read, text=text, names=names, file_name=file_name, held=held
        )

    if not text.strip() and isinstance(held, int):
        read_thread(ask, held, names)
        return read()
    draft = read()
    return read() if draft.meeting and read_thread(ask, draft.meeting, names) else draft


def read_thread(ask: Ask, number: int, names: SlackNames | None = None) -> int:
    """Save the replies in a meeting's threads as notes and return how many are new."""
    try:
        replies = [
            reply
            for thread in ask.read(threads.of_meeting, number=number)
            for reply in _replies(ask, thread)
        ]
    except (SlackClientError, OSError) as error:
        logger.warning("Could not read a meeting's thread: %s", type(error).__name__)
        ask.tell(notes.THREAD_UNREAD)
        return 0
    if names is None and any(MENTION.search(each.text) for each in replies):
        names = slack_names(ask)
    decoded = [
        replace(each, text=plain_text(each.text, names or {})) for each in replies
    ]
    return ask.save(threads.keep, number=number, replies=decoded) if replies else 0


def _replies(ask: Ask, thread: Thread) -> Iterator[Reply]:
    oldest = f"{thread.since.timestamp():.6f}" if thread.since else "0"
    try:
        messages = list(history(ask.args.client, thread.channel, thread.ts, oldest))
    except SlackApiError as error:
        if error.response.get("error") != "thread_not_found":  # it was deleted
            raise
        return
    for each in messages:
        if each["ts"] != thread.ts and each.get("user") and not each.get("bot_id"):
            source = f"{thread.channel}:{each['ts']}"
            names = (file.get("name") or "a file" for file in each.get("files") or ())
            shared = (f"(Shared in the thread: {name})" for name in names)
            text = "\n".join((each.get("text") or "", *shared))
            yield Reply(source=source, user_id=each["user"], text=text)


def _receive_file(ask: Ask, file: SharedFile, text: str) -> None:
    receive(ask, text, file_name=file.name)


def _add(ask: Ask) -> None:
    sig_id, number = ask.numbers
    ask = ask.of(sig_id)
    ask.require(Permission.WRITE_MINUTES)
    open_form(ask, ask.read(holding.material, text=str(number)).meeting)


def _take_notes(ask: Ask) -> Then:
    """Close the modal first, because reading a file may exceed Slack's time limit."""
    typed, file = ask.typed.get("text"), uploads.read(ask.view, "file")
    number = NotesState.read(ask.view).number or None
    if not (file or number or (typed and readable(from_slack(typed)).strip())):
        raise InvalidInputError(
            {"text": "Paste the notes here, or attach a file below."}
        )

    def read_file(added: uploads.Added) -> str:
        fetched = slack_files.fetch(ask.args.client, added.id, require=require_size)
        return documents.read_text(fetched.name, fetched.data)

    def work() -> None:
        names = slack_names(ask) if typed else {}
        parts = [readable(from_slack(typed, names.get))] if typed else []
        if file:
            ask.attempt(lambda: parts.append(read_file(file)))
        if parts or not file:
            receive(
                ask,
                "\n\n".join(parts),
                file_name=file.name if file else "",
                held=number,
            )

    return partial(ask.later, work)


def _used(ask: Ask) -> tuple[Ask, Place]:
    """Return the request scoped to the draft's group, and the item referred to."""
    action = ask.args.body["actions"][0]
    place = Place.read(action.get("value") or action["block_id"])
    return ask.of(place.sig_id), place


def _ticked(ask: Ask) -> None:
    _current(*_used(ask))


def _current(ask: Ask, place: Place) -> Preview:
    """Save the state of the message's checkboxes and return the preview."""
    ticks = preview.read_ticks(ask.args.body)
    return ask.read(drafts.tick, token=place.token, ticks=ticks)


def _turn(ask: Ask) -> None:
    ask, place = _used(ask)
    ask.tell(preview.preview(_current(ask, place), at=place.item), instead=True)


def _choose_owner(ask: Ask) -> None:
    ask, place = _used(ask)
    _current(ask, place)
    updated = ask.read(
        drafts.choose_owner, token=place.token, index=place.item, key=ask.value
    )
    ask.tell(preview.preview(updated, at=place.item), instead=True)


def _state(ask: Ask, place: Place) -> NotesState:
    url = str(ask.args.body.get("response_url") or "")
    return NotesState(
        sig_id=place.sig_id, token=place.token, index=place.item, response_url=url
    )


def _correct(ask: Ask) -> None:
    ask, place = _used(ask)
    current = _current(ask, place)
    if ask.pressed == preview.CORRECT:
        place = place._replace(item=int(ask.value))
    owners = ask.read(drafts.owner_choices, names=slack_names(ask))
    ask.open(notes.item_form(_state(ask, place), current, owners))


def _take_item(ask: Ask) -> Then:
    state = NotesState.read(ask.view)
    updated = ask.read(
        drafts.correct, token=state.token, index=state.index, typed=ask.typed
    )
    return partial(_show_again, ask, state, updated)


def _change_meeting(ask: Ask) -> None:
    ask, place = _used(ask)
    ask.open(notes.meeting_form(_state(ask, place), _current(ask, place)))


def _take_meeting(ask: Ask) -> Then:
    state = NotesState.read(ask.view)
    found, held = ask.read(drafts.change_meeting, token=state.token, typed=ask.typed)

    def read_again() -> None:
        old = found.draft
        new = _read(ask, old.text, old.file_name, held)
        if old.attendance.present:
            new = replace(new, attendance=old.attendance)
        shown = ask.read(drafts.keep, draft=new)
        ask.read(drafts.discard, token=old.token)
        _show_again(ask, state, shown)

    return read_again if held else partial(_show_again, ask, state, found)


def _show_again(ask: Ask, state: NotesState, found: Preview) -> None:
    """Replace the preview that the modal was opened from, or send a new one."""
    again = ask.as_if(ask.args.body | {"response_url": state.response_url})
    again.args.respond = Respond(response_url=state.response_url)
    again.tell(preview.preview(found, at=state.index), instead=True)


def _save(ask: Ask) -> None:
    ask, place = _used(ask)
    ticks = preview.read_ticks(ask.args.body)
    done = ask.save(
        saving.save, token=place.token, ticks=ticks, compose=document.compose
    )
    ask.tell(notes.saved(done), instead=True)


def _discard(ask: Ask) -> None:
    ask, place = _used(ask)
    ask.save(drafts.discard, token=place.token)
    ask.tell(notes.DISCARDED, instead=True)


def _forward(ask: Ask) -> None:
    ask, place = _used(ask)
    ask.tell(notes.passed_on(ask.save(drafts.forward, token=place.token)), instead=True)

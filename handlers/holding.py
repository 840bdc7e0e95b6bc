"""`/meeting start`, `note` and `end`: run a live meeting in a Slack thread."""

from slack_sdk.models.views import View

from bot.domain.permissions import Permission
from bot.services import holding
from handlers import notes
from handlers.asking import Ask, Asking
from templates import holding as cards
from templates.messages import Post

COMMAND = "/meeting"


def register(on: Asking) -> None:
    on.word(COMMAND, "start", then=_start)
    on.word(COMMAND, "note", then=_note)
    on.word(COMMAND, "end", then=_end)
    on.action(cards.NOTE, then=_open_note)
    on.action(cards.NOTE_CHANGE, then=_open_change)
    on.action(cards.END, then=lambda ask: _end(ask, ask.value))
    on.form(cards.NEW_FORM, take=_take_note)
    on.form(cards.CHANGE_FORM, take=_take_change)


def _start(ask: Ask, name: str) -> None:
    ask.tell(cards.started(ask.save(holding.start, text=name)))


def _end(ask: Ask, name: str) -> None:
    """End a meeting and, if its thread has replies, preview them as notes."""
    ask.require(Permission.RUN_MEETING)
    number = ask.read(holding.material, text=name).meeting.number
    has_replies = notes.read_thread(ask, number)
    ask.tell(cards.ended(ask.save(holding.end, text=name)))
    if has_replies:
        notes.receive(ask, "", held=number)


def _note(ask: Ask, text: str) -> None:
    if not text:
        _open_note(ask)
        return
    source = f"command:{ask.args.body['trigger_id']}"
    ask.tell(cards.thanks(ask.save(holding.note, text=text, source=source)))


def _open_note(ask: Ask) -> None:
    meeting = ask.read(holding.note_form)
    ask.open(cards.note_form(ask.new(meeting.number, version=0), meeting))


def _take_note(ask: Ask) -> Post:
    noted = ask.save(
        holding.note,
        text=ask.text("text"),
        agenda_item_id=cards.read_point(ask.typed),
        number=ask.about.record_id,
        source=f"form:{ask.about.nonce}",
    )
    return cards.thanks(noted)


def _open_change(ask: Ask) -> None:
    editable = ask.read(holding.note_to_change, note_id=int(ask.value))
    ask.open(
        cards.note_form(ask.new().of(editable.note), editable.meeting, editable.note)
    )


def _take_change(ask: Ask) -> Post | View:
    about = ask.about
    edited = ask.save(
        holding.change_note,
        note_id=about.record_id,
        version=about.version,
        text=ask.text("text"),
        agenda_item_id=cards.read_point(ask.typed),
    )
    if edited.typed is None:
        return cards.CHANGED
    editable = ask.read(holding.note_to_change, note_id=about.record_id)
    stored = edited.stored
    return cards.note_form(about.of(stored), editable.meeting, stored, edited.typed)

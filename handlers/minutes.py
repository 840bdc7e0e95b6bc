"""`/meeting minutes`: read, edit, circulate, correct, approve and download minutes."""

from functools import partial

from slack_sdk.models.views import View

from bot import slack_canvases, slack_files
from bot.domain.encodings import text_of
from bot.domain.errors import InvalidInputError, NotFoundError
from bot.domain.meetings import MinutesStatus
from bot.domain.minutes import Record, Version, fits_form, spaced
from bot.domain.permissions import Permission
from bot.domain.references import Kind, is_reference, parse
from bot.sandbox import run
from bot.services import holding, minutes, outlook
from bot.services.meetings import changing
from bot.slack_canvases import Made
from handlers import notes
from handlers.asking import Ask, Asking, Then
from handlers.people import plain_text, slack_names
from templates import minutes as cards
from templates import uploads
from templates.holding import MINUTES
from templates.messages import Post
from templates.minutes import document, requests

COMMAND = "/meeting"
_FEWEST_WORDS = 6
_SAVE_AS = "Please save it as plain text (UTF-8)."


def register(on: Asking) -> None:
    notes.register(on)
    on.word(COMMAND, "minutes", then=_typed)
    on.action(MINUTES, then=_open)
    on.action(
        requests.WAIVE, requests.NOT_HELD, requests.WAS_HELD, then=_answer_request
    )
    on.action(cards.EDIT, then=_edit)
    on.action(cards.UPLOAD, then=_upload)
    on.action(cards.CIRCULATE, then=_circulate)
    on.action(cards.APPROVE, then=_approve)
    on.action(cards.RIGHT, then=_agree)
    on.action(cards.CORRECT, then=_correct)
    on.action(cards.SETTLE, then=_settle)
    on.action(cards.VERSIONS, then=lambda ask: ask.tell(cards.versions(_read(ask))))
    on.action(cards.RESTORE, then=_restore)
    on.action(cards.FILES, then=lambda ask: _send_files(ask, _read(ask)))
    on.action(cards.CANVAS, then=_make_canvas)
    on.form(cards.TEXT_FORM, take=_take_text)
    on.form(cards.CORRECTION_FORM, take=_take_correction)
    on.form(cards.FILE_FORM, take=_take_file)


def _typed(ask: Ask, text: str) -> None:
    """Show the named meeting's minutes, or parse the notes pasted after the command."""
    first, rest = (*text.split(maxsplit=1), "", "")[:2]
    is_named = is_reference(first, Kind.MEETING)
    # A few words, such as "of M-4", are a request for minutes rather than notes.
    if "\n" not in text and ":" not in text and len(text.split()) < _FEWEST_WORDS:
        named = (each for each in text.split() if is_reference(each, Kind.MEETING))
        _show(ask, next(named, text))
        return
    # Use the raw text: decoding a mention loses its user id.
    raw = str(ask.args.body.get("text") or "").split(maxsplit=1 + is_named)[-1]
    pasted = (
        plain_text(raw, slack_names(ask)) if "<@" in raw else rest if is_named else text
    )
    notes.receive(ask, pasted, held=parse(first, Kind.MEETING) if is_named else None)


def _show(ask: Ask, name: str) -> None:
    """Show the minutes, or take the minute-taker to the next step."""
    permissions = ask.listeners.rights(ask.args) or ()
    may_write = Permission.WRITE_MINUTES in permissions
    has_form = may_write and bool(ask.args.body.get("trigger_id"))
    try:
        record = ask.read(holding.material, text=name)
    except NotFoundError:
        if name or not has_form:
            raise
        notes.open_form(ask, None)
        return
    number = record.meeting.number
    if may_write and notes.read_thread(ask, number):
        notes.receive(ask, "", held=number)
        return
    if has_form and record.is_blank and not record.meeting.began_at:
        notes.open_form(ask, record.meeting)
        return
    card = cards.card(
        record,
        document.text_of(record),
        sig_id=ask.who.sig.id,
        may_write=may_write,
        may_approve=Permission.APPROVE_MINUTES in permissions,
    )
    ask.tell(card)


def _open(ask: Ask) -> None:
    """Show the minutes. In a direct message, the button also carries the group id."""
    number, *group = ask.numbers
    _show(ask.of(group[0]) if group else ask, str(number))


def _answer_request(ask: Ask) -> None:
    """Handle the "no minutes", "not held" and undo buttons of a minutes request."""
    sig_id, number = ask.numbers
    ask = ask.of(sig_id)
    if ask.pressed == requests.WAIVE:
        post = requests.waived(sig_id, ask.save(minutes.waive, number=number))
    elif ask.pressed == requests.NOT_HELD:
        post = requests.not_held(
            sig_id, ask.save(changing.mark_not_held, number=number)
        )
    else:
        post = requests.was_held(
            sig_id, ask.save(changing.reopen, text=str(number)).meeting
        )
    ask.tell(post, instead=True)


def _read(ask: Ask) -> Record:
    """Return the record of the meeting that the clicked button refers to."""
    return ask.read(holding.material, text=str(ask.numbers[0]))


def _to_edit(ask: Ask) -> tuple[cards.Base, str]:
    """Return the base revision and the text of the minutes, to edit or circulate."""
    record = ask.read(minutes.to_edit, number=ask.numbers[0])
    base = cards.Base(record.meeting.number, record.revision, record.takes_in)
    return base, document.text_of(record)


def _edit(ask: Ask) -> None:
    base, text = _to_edit(ask)
    if fits_form(text):
        ask.open(cards.text_form(base, text))
    else:
        ask.open(cards.file_form(base, cards.TOO_LONG))


def _upload(ask: Ask) -> None:
    ask.open(cards.file_form(_to_edit(ask)[0]))


def _write(ask: Ask, body: str, reason: str) -> Post | Version:
    """Save the text and return a confirmation, or the conflicting newer version."""
    base = cards.read_base(ask.view)
    edited = ask.save(
        minutes.edit,
        number=base.number,
        revision=base.revision,
        body=body,
        takes_in=base.takes_in,
        reason=reason,
    )
    if edited.typed is not None:
        return edited.stored
    return cards.saved(ask.read(holding.material, text=str(base.number)))


def _take_text(ask: Ask) -> Post | View:
    body, reason = cards.read_text(ask.typed), ask.text("reason")
    result = _write(ask, body, reason)
    if isinstance(result, Post):
        return result
    later = cards.read_base(ask.view)._replace(revision=result.revision)
    return cards.text_form(later, spaced(body), reason=reason, newer=result)


def _take_file(ask: Ask) -> Then:
    ask.read(minutes.to_edit, number=cards.read_base(ask.view).number)
    if (file := uploads.read(ask.view, cards.FILE)) is None:
        raise InvalidInputError({cards.FILE: "Please attach the file."})
    return partial(_take_in, ask, file.id)


def _take_in(ask: Ask, file_id: str) -> None:
    """Download and save the file, outside Slack's time limit for a modal submission."""
    file = slack_files.fetch(ask.args.client, file_id)
    reason = ask.text("reason") or f"Uploaded from {file.name}"
    result = _write(ask, run(text_of, file.data, _SAVE_AS), reason)
    ask.tell(result if isinstance(result, Post) else cards.not_taken(result))


def _circulate(ask: Ask) -> None:
    if notes.read_thread(ask, ask.numbers[0]):  # replies that no one has reviewed yet
        notes.receive(ask, "", held=ask.numbers[0])
        return
    (number, revision), (base, body) = _pressed(ask), _to_edit(ask)
    sent = ask.save(
        minutes.circulate,
        number=number,
        revision=revision,
        body=body,
        takes_in=base.takes_in,
    )
    ask.tell(cards.sent(sent))


def _approve(ask: Ask) -> None:
    number, revision = _pressed(ask)
    ask.tell(cards.done(ask.save(minutes.approve, number=number, revision=revision)))


def _agree(ask: Ask) -> None:
    ask.tell(cards.thanks(ask.save(minutes.agree, number=ask.numbers[0])))


def _correct(ask: Ask) -> None:
    meeting = ask.read(minutes.to_correct, number=ask.numbers[0])
    ask.open(cards.correction_form(ask.new(meeting.number), meeting))


def _take_correction(ask: Ask) -> Post:
    about, text = ask.about, ask.text("text")
    number, nonce = about.record_id, about.nonce
    reply = ask.save(minutes.propose, number=number, nonce=nonce, text=text)
    return cards.thanks(reply)


def _settle(ask: Ask) -> None:
    ask.save(minutes.settle, answer_id=ask.numbers[0])
    ask.tell(cards.SETTLED)


def _restore(ask: Ask) -> None:
    number, revision = _pressed(ask)
    ask.save(minutes.restore, number=number, revision=revision)
    ask.tell(cards.restored(_read(ask)))


def _send_files(ask: Ask, record: Record) -> None:
    make = partial(document.files, record, language=ask.who.sig.language)
    ask.send_files(make, cards.sending(record))


def _make_canvas(ask: Ask) -> None:
    record = _read(ask)
    is_draft = record.meeting.minutes_status is MinutesStatus.DRAFT
    location = slack_canvases.make(
        ask.args.client,
        user=str(ask.who.person.user_id),
        title=f"Minutes of {record.meeting.ref}",
        markdown=document.canvas_text(record),
        channel=None if is_draft else ask.read(outlook.free_channel),
    )
    if location is not Made.NOWHERE:
        ask.tell(cards.canvas_made(record, is_shared=location is Made.IN_CHANNEL))
        return
    ask.tell(cards.NO_CANVAS)
    _send_files(ask, record)


def _pressed(ask: Ask) -> tuple[int, ...]:
    """Return the meeting number and revision that a button carries."""
    return (*ask.numbers, 0)[:2]

"""`/sig ask`: surveys of all clusters, their answers and results."""

from dataclasses import replace

from slack_sdk.models.views import View

from bot.services import calls
from handlers.asking import Ask, Asking
from templates import calls as cards
from templates.calls import form
from templates.calls.form import Form
from templates.messages import Post

COMMAND = "/sig"
_LEADS = {cards.END: calls.end, cards.WITHDRAW: calls.withdraw}


def register(on: Asking) -> None:
    on.word(COMMAND, "ask", then=_typed)
    on.form(form.NEW, take=_take_new, above=True)
    on.form(form.SEND, take=_send, closes_all=True)
    on.form(form.SAY, take=_take_answer)
    on.form(form.MORE_TIME, take=_take_day)
    on.action(cards.ANSWER, then=_open_answer)
    on.action(cards.NOTHING, then=_say_nothing)
    on.action(cards.SHOW, then=_show)
    on.action(*_LEADS, then=_lead)
    on.action(cards.EXTEND, then=_open_day)
    on.pages(cards.FEATURE, calls.listed, cards.listing)


def _typed(ask: Ask, text: str) -> None:
    if text.lower() == "list":
        ask.tell(cards.listing(ask.read(calls.listed)))
        return
    about = Form(sig_id=ask.who.sig.id, nonce=ask.new().nonce)
    ask.open(form.new(about, ask.read(calls.begun, text=text)))


def _take_new(ask: Ask) -> View:
    """Push the preview on top of the form, so that Back preserves the input."""
    draft = ask.read(calls.draft, values=ask.typed)
    return form.preview(replace(Form.read(ask.view), **ask.typed), draft)


def _send(ask: Ask) -> Post:
    about = Form.read(ask.view)
    return cards.sent(ask.save(calls.ask, nonce=about.nonce, values=about.values))


def _open_answer(ask: Ask) -> None:
    call_id, sig_id = ask.numbers
    survey = ask.of(sig_id).read(calls.sheet, call_id=call_id)
    ask.open(form.answer(Form(sig_id=sig_id, call_id=call_id), survey))


def _take_answer(ask: Ask) -> Post:
    call_id = Form.read(ask.view).call_id
    return cards.answered(ask.save(calls.answer, call_id=call_id, values=ask.typed))


def _say_nothing(ask: Ask) -> None:
    call_id, sig_id = ask.numbers
    survey = ask.of(sig_id).save(calls.answer, call_id=call_id, values={})
    ask.tell(cards.answered(survey), instead=ask.is_private)


def _show(ask: Ask) -> None:
    call_id, sig_id = ask.numbers
    ask.tell(cards.card(ask.of(sig_id).read(calls.shown, call_id=call_id)))


def _lead(ask: Ask) -> None:
    call_id, sig_id = ask.numbers
    survey = ask.of(sig_id).save(_LEADS[ask.pressed], call_id=call_id)
    ask.tell(cards.card(survey), instead=ask.is_private)


def _open_day(ask: Ask) -> None:
    call_id, sig_id = ask.numbers
    survey = ask.of(sig_id).read(calls.shown, call_id=call_id)
    ask.open(form.more_time(Form(sig_id=sig_id, call_id=call_id), survey))


def _take_day(ask: Ask) -> Post:
    call_id = Form.read(ask.view).call_id
    return cards.card(ask.save(calls.extend, call_id=call_id, values=ask.typed))

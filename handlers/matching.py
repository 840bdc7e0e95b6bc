"""`/sig offer` and `/sig match`: offers, requests and introductions."""

from dataclasses import replace

from slack_sdk.models.views import View

from bot.domain.contact_details import fingerprint
from bot.domain.matching import OfferKind, Statement
from bot.services import matching
from handlers.asking import Ask, Asking, Options
from templates import help as helps
from templates import matching as asking
from templates.matching import offers as views
from templates.matching.offers import Filled, Form, Place
from templates.messages import Post

COMMAND = "/sig"


def register(on: Asking) -> None:
    """Register this feature's listeners."""
    on.word(COMMAND, "offer", then=_offer)
    on.word(COMMAND, "match", then=lambda ask, _: _matches(ask))
    on.form(views.OFFER_FORM, take=_take, whole=_whole)
    on.options(views.PRACTICE_SEARCH, take=_search)
    on.action(*views.SHOW.values(), views.BEFORE, views.AFTER, then=_turn)
    on.action(views.NEW, then=_open)
    on.action(views.EDIT, then=_edit)
    on.action(views.CLOSE, then=_close)
    on.action(views.REOPEN, then=_reopen)
    on.pages(views.MATCHES, matching.matches, views.matches)
    on.action(views.INTRODUCE, then=_introduce)
    on.action(asking.YES, asking.NO, then=_answer)


def _offer(ask: Ask, rest: str) -> None:
    word, _, text = rest.partition(" ")
    match word.lower(), text.strip():
        case "" | "new", "":
            _open(ask)
        case "new", text:
            _open(ask, OfferKind.OFFER, text)
        case "need", text:
            _open(ask, OfferKind.NEED, text)
        case "list", "":
            ask.tell(_list(ask, Place()))
        case _:
            ask.tell(helps.unknown(COMMAND, f"offer {rest}"))


def _open(ask: Ask, kind: OfferKind | None = None, text: str = "") -> None:
    choices = ask.read(matching.choices)
    about = Form(nonce=ask.new().nonce, sig_id=ask.who.sig.id)
    filled = Filled(statement=Statement(kind=kind, text=text, until=choices.until))
    ask.open(views.view(about, filled, choices.themes))


def _edit(ask: Ask) -> None:
    offer = ask.read(matching.editable, offer_id=views.read_row(ask.value)[0])
    about = Form(sig_id=ask.who.sig.id, offer_id=offer.id, version=offer.version)
    themes = ask.read(matching.choices).themes
    ask.open(views.view(about, views.filled_with(offer), themes))


def _whole(ask: Ask) -> View:
    about, filled = Form.read(ask.view), views.read_filled(ask.view)
    if about.offer_id is not None and not filled.practice:
        offer = ask.read(matching.editable, offer_id=about.offer_id)
        filled = replace(filled, practice=views.filled_with(offer).practice)
    return views.view(about, filled, ask.read(matching.choices).themes)


def _take(ask: Ask) -> Post | View:
    about, filled = Form.read(ask.view), views.read_filled(ask.view)
    statement, confirmed = filled.statement, about.confirmed
    if about.offer_id is None:
        saved = ask.save(
            matching.state, nonce=about.nonce, statement=statement, confirmed=confirmed
        )
    else:
        saved = ask.save(
            matching.change,
            offer_id=about.offer_id,
            version=about.version,
            statement=statement,
            confirmed=confirmed,
        )
    if saved.offer is not None:
        return views.saved(saved.offer)
    if saved.newer is not None:
        about = replace(about, version=saved.newer.version)
    if saved.warned:
        about = replace(about, confirmed=fingerprint(statement.text))
    themes = ask.read(matching.choices).themes
    return views.view(about, filled, themes, warned=saved.warned, newer=saved.newer)


def _search(ask: Ask, typed: str) -> Options:
    return views.practice_options(ask.read(matching.practices_to_choose, typed=typed))


def _list(ask: Ask, place: Place, *, said: str = "") -> Post:
    return views.listing(ask.read(matching.listed, shown=place.shown), place, said=said)


def _turn(ask: Ask) -> None:
    ask.tell(_list(ask, views.read_place(ask.value)), instead=True)


def _close(ask: Ask) -> None:
    offer_id, place = views.read_row(ask.value)
    confirmation = views.closed(ask.save(matching.close, offer_id=offer_id))
    ask.tell(_list(ask, place, said=confirmation), instead=True)


def _reopen(ask: Ask) -> None:
    offer_id, place = views.read_row(ask.value)
    confirmation = views.reopened(ask.save(matching.reopen, offer_id=offer_id))
    ask.tell(_list(ask, place, said=confirmation), instead=True)


def _matches(ask: Ask) -> None:
    ask.tell(views.matches(ask.read(matching.matches)))


def _introduce(ask: Ask) -> None:
    need_id, offer_id, offset = ask.numbers
    match = ask.save(matching.propose, need_id=need_id, offer_id=offer_id)
    matches, confirmation = ask.read(matching.matches), views.asked(match)
    ask.tell(views.matches(matches, offset=offset, said=confirmation), instead=True)


def _answer(ask: Ask) -> None:
    introduction_id, sig_id = ask.numbers
    yes = ask.pressed == asking.YES
    request = ask.of(sig_id).save(
        matching.answer, introduction_id=introduction_id, yes=yes
    )
    ask.tell(asking.request(request), instead=True)

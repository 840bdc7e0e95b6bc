"""`/sig offer` and `/sig match`: offers, requests and introductions."""

from dataclasses import replace

from slack_sdk.models.views import View

from bot.domain.common.contact_details import fingerprint
from bot.domain.matching import OfferInput, OfferKind
from bot.services import matching
from bot.slack.router import Request, Router, SelectOptions
from templates.common import help as helps
from templates.common.messages import Post
from templates.matching import messages as asking
from templates.matching import offers as offer_views
from templates.matching.offers import (
    OfferFormValues,
    OfferListPosition,
    OfferModalState,
)

COMMAND = "/sig"


def register(on: Router) -> None:
    """Register this feature's listeners."""
    on.subcommand(COMMAND, "offer", handler=_offer)
    on.subcommand(COMMAND, "match", handler=lambda request, _: _matches(request))
    on.form(offer_views.OFFER_FORM, on_submit=_submit, whole=_expanded_form)
    on.options(offer_views.PRACTICE_SEARCH, handler=_search)
    on.action(
        *offer_views.SHOW.values(),
        offer_views.BEFORE,
        offer_views.AFTER,
        handler=_change_page,
    )
    on.action(offer_views.NEW, handler=_open)
    on.action(offer_views.EDIT, handler=_edit)
    on.action(offer_views.CLOSE, handler=_close)
    on.action(offer_views.REOPEN, handler=_reopen)
    on.pagination(offer_views.MATCHES, matching.matches, offer_views.matches)
    on.action(offer_views.INTRODUCE, handler=_introduce)
    on.action(asking.YES, asking.NO, handler=_answer)


def _offer(request: Request, rest: str) -> None:
    word, _, text = rest.partition(" ")
    match word.lower(), text.strip():
        case "" | "new", "":
            _open(request)
        case "new", text:
            _open(request, OfferKind.OFFER, text)
        case "need", text:
            _open(request, OfferKind.NEED, text)
        case "list", "":
            request.reply(_list(request, OfferListPosition()))
        case _:
            request.reply(helps.unknown(COMMAND, f"offer {rest}"))


def _open(request: Request, kind: OfferKind | None = None, text: str = "") -> None:
    choices = request.read(matching.choices)
    about = OfferModalState(
        nonce=request.new_modal_state().nonce, sig_id=request.caller.sig.id
    )
    filled = OfferFormValues(
        statement=OfferInput(kind=kind, text=text, until=choices.until)
    )
    request.open_modal(offer_views.offer_modal(about, filled, choices.themes))


def _edit(request: Request) -> None:
    offer = request.read(
        matching.editable, offer_id=offer_views.read_row(request.value)[0]
    )
    about = OfferModalState(
        sig_id=request.caller.sig.id, offer_id=offer.id, version=offer.version
    )
    themes = request.read(matching.choices).themes
    request.open_modal(
        offer_views.offer_modal(about, offer_views.form_values(offer), themes)
    )


def _expanded_form(request: Request) -> View:
    about, filled = (
        OfferModalState.read(request.view),
        offer_views.read_form_values(request.view),
    )
    if about.offer_id is not None and not filled.practice:
        offer = request.read(matching.editable, offer_id=about.offer_id)
        filled = replace(filled, practice=offer_views.form_values(offer).practice)
    return offer_views.offer_modal(about, filled, request.read(matching.choices).themes)


def _submit(request: Request) -> Post | View:
    about, filled = (
        OfferModalState.read(request.view),
        offer_views.read_form_values(request.view),
    )
    statement, confirmed = filled.statement, about.confirmed
    if about.offer_id is None:
        saved = request.save(
            matching.state, nonce=about.nonce, statement=statement, confirmed=confirmed
        )
    else:
        saved = request.save(
            matching.change,
            offer_id=about.offer_id,
            version=about.version,
            statement=statement,
            confirmed=confirmed,
        )
    if saved.offer is not None:
        return offer_views.saved(saved.offer)
    if saved.newer is not None:
        about = replace(about, version=saved.newer.version)
    if saved.warned:
        about = replace(about, confirmed=fingerprint(statement.text))
    themes = request.read(matching.choices).themes
    return offer_views.offer_modal(
        about, filled, themes, warned=saved.warned, newer=saved.newer
    )


def _search(request: Request, typed: str) -> SelectOptions:
    return offer_views.practice_options(
        request.read(matching.practices_to_choose, typed=typed)
    )


def _list(request: Request, place: OfferListPosition, *, said: str = "") -> Post:
    return offer_views.listing(
        request.read(matching.listed, shown=place.shown), place, said=said
    )


def _change_page(request: Request) -> None:
    request.reply(
        _list(request, offer_views.read_position(request.value)), instead=True
    )


def _close(request: Request) -> None:
    offer_id, place = offer_views.read_row(request.value)
    confirmation = offer_views.closed(request.save(matching.close, offer_id=offer_id))
    request.reply(_list(request, place, said=confirmation), instead=True)


def _reopen(request: Request) -> None:
    offer_id, place = offer_views.read_row(request.value)
    confirmation = offer_views.reopened(
        request.save(matching.reopen, offer_id=offer_id)
    )
    request.reply(_list(request, place, said=confirmation), instead=True)


def _matches(request: Request) -> None:
    request.reply(offer_views.matches(request.read(matching.matches)))


def _introduce(request: Request) -> None:
    need_id, offer_id, offset = request.numbers
    match = request.save(matching.propose, need_id=need_id, offer_id=offer_id)
    matches, confirmation = (
        request.read(matching.matches),
        offer_views.introduction_requested(match),
    )
    request.reply(
        offer_views.matches(matches, offset=offset, said=confirmation), instead=True
    )


def _answer(ask: Request) -> None:
    introduction_id, sig_id = ask.numbers
    yes = ask.action_id == asking.YES
    request = ask.for_group(sig_id).save(
        matching.answer, introduction_id=introduction_id, yes=yes
    )
    ask.reply(asking.introduction_request(request), instead=True)

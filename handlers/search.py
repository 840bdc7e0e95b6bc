"""Search from a command, the field on Home or a button."""

from bot.domain.search import RecordKind
from bot.services.search import search
from handlers.asking import Ask, Asking
from templates import search as views
from templates.messages import Post
from templates.practices import listing

_IN_PRACTICES = f"in:{RecordKind.PRACTICE}"


def register(on: Asking) -> None:
    on.word("/sig", "search", "find", then=_search)
    on.word("/practice", "search", "find", then=_search_practices)
    on.action(views.FIELD, then=_on_enter)
    on.action(views.BEFORE, views.AFTER, views.EVERYTHING, then=_turn_page)
    # "Search" below free text, and the paging buttons of earlier releases.
    practice_buttons = listing.WORDS, listing.FOUND_BEFORE, listing.FOUND_AFTER
    on.action(*practice_buttons, then=lambda ask: _turn_page(ask, _IN_PRACTICES))


def _search(ask: Ask, text: str) -> None:
    if text.strip():
        ask.tell(views.results(ask.read(search, words=text)))
    else:
        ask.tell(Post.of("What are you looking for?", views.field(ask.who.sig.id)))


def _search_practices(ask: Ask, text: str) -> None:
    _search(ask, f"{_IN_PRACTICES} {text}")


def _on_enter(ask: Ask) -> None:
    sig_id = views.group_of_field(ask.args.body["actions"][0]["block_id"])
    ask = ask.of(sig_id)
    ask.tell(views.results(ask.read(search, words=ask.value)))


def _turn_page(ask: Ask, prefix: str = "") -> None:
    sig_id, text, offset = views.read_button(ask.value)
    page = ask.of(sig_id).read(search, words=f"{prefix} {text}", offset=offset)
    ask.tell(views.results(page), instead=True)

"""Search from a command, the field on Home or a button."""

from bot.domain.overview.search import RecordKind
from bot.services.overview import contacts
from bot.services.overview.search import search
from bot.slack.router import Request, Router
from templates.common.messages import Post
from templates.overview import contacts as contact_views
from templates.overview import search as search_views
from templates.practices import lists as practice_lists

_IN_PRACTICES = f"in:{RecordKind.PRACTICE}"


def bind(on: Router) -> None:
    on.action(search_views.FIELD, handler=_on_enter)
    on.action(
        search_views.BEFORE,
        search_views.AFTER,
        search_views.EVERYTHING,
        search_views.AGAIN,
        handler=_turn_page,
    )
    # "Search" below free text, and the paging buttons of earlier releases.
    practice_buttons = (
        practice_lists.SEARCH,
        practice_lists.SEARCH_BEFORE,
        practice_lists.SEARCH_AFTER,
    )
    on.action(
        *practice_buttons, handler=lambda request: _turn_page(request, _IN_PRACTICES)
    )


def search_command(request: Request, text: str) -> None:
    if text.strip():
        request.reply(search_views.results(request.read(search, words=text)))
    else:
        request.reply(
            Post.of(
                "What are you looking for?", search_views.field(request.caller.sig.id)
            )
        )


def practice_search_command(request: Request, text: str) -> None:
    search_command(request, f"{_IN_PRACTICES} {text}")


def contacts_command(request: Request, text: str) -> None:
    clusters = request.read(contacts.find, topic=text)
    request.reply(contact_views.listing(request.caller.sig, text, clusters))


def _on_enter(request: Request) -> None:
    sig_id = search_views.group_of_field(request.args.body["actions"][0]["block_id"])
    request = request.for_group(sig_id)
    request.reply(search_views.results(request.read(search, words=request.value)))


def _turn_page(request: Request, prefix: str = "") -> None:
    sig_id, text, offset = search_views.read_button(request.value)
    page = request.for_group(sig_id).read(
        search, words=f"{prefix} {text}", offset=offset
    )
    request.reply(search_views.results(page), instead=True)

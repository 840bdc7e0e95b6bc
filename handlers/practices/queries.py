"""Shows, lists, exports and compares practices."""

import re
from collections.abc import Iterable
from dataclasses import replace

from slack_sdk.models.views import View

from bot.domain.common.places.countries import COUNTRIES
from bot.domain.practices import PracticeStatus
from bot.services import practices
from bot.slack.router import Request, Router
from handlers.practices.lookup import find_practice, read_button
from templates.common.files import OutgoingFile
from templates.common.messages import Post
from templates.practices import buttons as practice_buttons
from templates.practices import cards
from templates.practices import comparison as comparison_views
from templates.practices import exports as practice_exports
from templates.practices import lists as practice_lists


def bind(on: Router) -> None:
    on.action(practice_lists.BEFORE, practice_lists.AFTER, handler=_change_page)
    on.action(practice_buttons.COMPARE, handler=_compare_button)
    on.action(comparison_views.FIRST, comparison_views.SECOND, handler=_show_revision)
    on.action(
        comparison_views.BEFORE, comparison_views.AFTER, handler=_change_comparison_page
    )


def list_command(request: Request, filters: str) -> None:
    request.reply(_list(request, _with_filter_name(filters)))


def _with_filter_name(text: str) -> str:
    """Complete a filter that is only a status or a country."""
    value = text.removeprefix("from ").replace("approved", "accepted")
    if value in tuple(PracticeStatus):
        return f"status:{value}"
    return f"country:{value}" if value.title() in COUNTRIES.values() else text


def mine_command(request: Request, _: str) -> None:
    request.reply(cards.own_practices(request.read(practices.list_own)))


def _change_page(request: Request) -> None:
    request.reply(
        _list(request, *practice_lists.read_position(request.value)), instead=True
    )


def _list(request: Request, filters: str, offset: int = 0) -> Post:
    selection = request.read(practices.filter_practices, filters=filters)
    return practice_lists.listing(
        selection.practices,
        selection.filters,
        total=selection.total,
        offset=offset,
    )


def suggest_command(request: Request, _: str) -> None:
    suggestion = request.read(practices.suggest)
    request.reply(
        practice_lists.suggestion(suggestion.practice, waiting=suggestion.waiting)
    )


def export_command(request: Request, text: str) -> None:
    text = re.sub(r"(?i)^(?:all )?(?:to |as )?", "", text)
    format_name, _, filters = text.partition(" ")
    kind = practice_exports.read_format(format_name)
    sig = request.caller.sig
    if kind is None:
        request.reply(practice_exports.format_prompt(format_name))
        return
    selection = request.run(practices.export, filters=filters)

    def build_files() -> Iterable[OutgoingFile]:
        yield practice_exports.export_file(
            kind,
            selection.practices,
            group=sig.name,
            filters=selection.filters,
            themes=selection.themes,
            references=practices.referenced_entries(
                request.deps.db, sig.id, selection.practices
            ),
        )

    request.send_files(
        build_files, practice_exports.delivery_messages(kind, len(selection.practices))
    )


def compare_command(request: Request, text: str) -> None:
    name, version = comparison_views.parse_arguments(text)
    request.open_modal(
        _comparison_view(request, find_practice(request, name).id, version)
    )


def _compare_button(request: Request) -> None:
    request, target = read_button(request)
    request.open_modal(_comparison_view(request, target.practice_id, target.revision))


def _show_revision(request: Request) -> None:
    request, target = read_button(request)
    practice_id = target.practice_id
    number = target.revision or 1
    practice, content = request.read(
        practices.get_revision, practice_id=practice_id, number=number
    )
    request.open_modal(
        cards.reading_view(replace(practice, content=content), version=number)
    )


def _change_comparison_page(request: Request) -> None:
    request.update_modal(
        _comparison_view(
            request,
            *comparison_views.read_comparison(request.view),
            offset=request.number,
        )
    )


def _comparison_view(
    request: Request, practice_id: int, version: int | None, *, offset: int = 0
) -> View:
    comparison = request.read(
        practices.compare, practice_id=practice_id, version=version
    )
    return comparison_views.compare_view(
        comparison.practice,
        comparison.before,
        first=comparison.first,
        fields=comparison.fields,
        themes=comparison.themes,
        offset=offset,
        may_restore=practices.may_edit(
            request.deps.clock, request.caller, comparison.practice
        ),
    )

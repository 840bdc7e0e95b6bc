"""Handles the inputs that all forms share: autosave, and searching long menus."""

from contextlib import suppress

from bot.domain.common.errors import ConvenorError
from bot.slack.router import Request, Router, SelectOptions, save_form_draft
from templates.common import expandable, forms
from templates.common.long_menus import LONG_MENUS


def bind(on: Router) -> None:
    on.action(forms.VALUE, expandable.RESTORED_VALUE, handler=_autosave)
    on.options(forms.VALUE, handler=_search_menu)


def _autosave(request: Request) -> None:
    with suppress(ConvenorError):  # never interrupt someone who is typing
        save_form_draft(request, expandable.changed_inputs(request.view))


def _search_menu(request: Request, text: str) -> SelectOptions:
    menu = LONG_MENUS.get(request.args.body["block_id"])
    return [option.to_dict() for option in menu.search(text)] if menu else []

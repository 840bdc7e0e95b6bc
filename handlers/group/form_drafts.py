"""Handles the inputs that all forms share: autosave, requirements and long menus."""

from contextlib import suppress

from bot.domain.common.errors import ConvenorError
from bot.slack.replies import update_view
from bot.slack.router import Request, Router, SelectOptions, save_form_draft
from templates.common import expandable, forms, requirements
from templates.common.long_menus import LONG_MENUS
from templates.common.messages import with_blocks


def bind(on: Router) -> None:
    on.action(
        forms.VALUE,
        expandable.RESTORED_VALUE,
        expandable.SEPARATE_VALUE,
        handler=_autosave,
    )
    # Newcomers fill in forms too, and this reads only the form itself.
    on.action(requirements.CHOICE, handler=_update_requirements, anybody=True)
    on.options(forms.VALUE, handler=_search_menu)


def _autosave(request: Request) -> None:
    with suppress(ConvenorError):  # never interrupt someone who is typing
        save_form_draft(request, expandable.changed_inputs(request.view))
    _update_requirements(request)


def _update_requirements(request: Request) -> None:
    view = request.view
    blocks = requirements.current_blocks(view)
    if blocks != view["blocks"]:
        # The hash keeps a late update from replacing the form's next step.
        update_view(request.args, with_blocks(view, blocks), view_hash=view["hash"])


def _search_menu(request: Request, text: str) -> SelectOptions:
    menu = LONG_MENUS.get(request.args.body["block_id"])
    return [option.to_dict() for option in menu.search(text)] if menu else []

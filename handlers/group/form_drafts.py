"""Handles the inputs that all forms share: autosave, requirements and long menus."""

from collections.abc import Mapping
from typing import Any

from bot.services.group import form_drafts
from bot.slack.replies import update_view
from bot.slack.router import Request, Router, SelectOptions, autosave
from templates.common import expandable, forms, requirements
from templates.common.long_menus import LONG_MENUS
from templates.common.messages import with_blocks


def bind(on: Router) -> None:
    on.action(
        forms.VALUE,
        expandable.RESTORED_VALUE,
        expandable.SEPARATE_VALUE,
        expandable.RESUMED_VALUE,
        handler=_autosave,
    )
    on.action(expandable.DISCARD, handler=_discard)
    # Newcomers fill in forms too, but nothing is stored for them.
    on.action(requirements.CHOICE, handler=_autosave, anybody=True)
    for action_id in (forms.VALUE, expandable.RESTORED_VALUE, expandable.RESUMED_VALUE):
        on.options(action_id, handler=_search_menu)


def _autosave(request: Request) -> None:
    if expandable.is_autosaved(request.view):
        autosave(request)
    update_requirements(request)


def _discard(request: Request) -> None:
    request.run(form_drafts.discard_offered, keys=expandable.offered_keys(request.view))
    request.update_modal(expandable.without_drafts(request.view))


def update_requirements(request: Request) -> None:
    update_open_form(request, requirements.updated(request.view))


def update_open_form(request: Request, view: Mapping[str, Any]) -> None:
    """Show a changed form to someone who is still filling it in."""
    if view != request.view:
        # The hash keeps a late update from replacing the form's next step.
        update_view(
            request.args, with_blocks(view, view["blocks"]), view_hash=view["hash"]
        )


def _search_menu(request: Request, text: str) -> SelectOptions:
    menu = LONG_MENUS.get(request.args.body["block_id"])
    return [option.to_dict() for option in menu.search(text)] if menu else []

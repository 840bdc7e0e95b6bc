"""Autosaves input in larger forms so that it can be restored later."""

from contextlib import suppress

from bot.domain.common.errors import ConvenorError
from bot.slack.router import Request, Router, save_form_draft
from templates.common import expandable, forms


def register(on: Router) -> None:
    on.action(forms.VALUE, expandable.RESTORED_VALUE, handler=_autosave)


def _autosave(request: Request) -> None:
    with suppress(ConvenorError):  # never interrupt someone who is typing
        save_form_draft(request, expandable.changed_inputs(request.view))

"""Autosaves input in larger forms so that it can be restored later."""

from contextlib import suppress

from bot.domain.errors import ConvenorError
from handlers.asking import Ask, Asking, keep
from templates import forms, growing


def register(on: Asking) -> None:
    on.action(forms.VALUE, growing.TAKEN_BACK, then=_keep)


def _keep(ask: Ask) -> None:
    with suppress(ConvenorError):  # never interrupt someone who is typing
        keep(ask, growing.typed_in(ask.view))

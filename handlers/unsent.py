"""What people type into larger forms is kept while they type, and offered again."""

from contextlib import suppress

from bot.deps import Deps
from bot.domain.errors import ConvenorError
from handlers.asking import Ask, Asking, keep
from handlers.listeners import Listeners
from templates import forms, growing


def register(listeners: Listeners, deps: Deps) -> None:
    """Bind the listeners of this feature."""
    Asking(listeners, deps).action(forms.VALUE, growing.TAKEN_BACK, then=_keep)


def _keep(ask: Ask) -> None:
    with suppress(ConvenorError):  # nobody is disturbed while they type
        keep(ask, growing.typed_in(ask.view))

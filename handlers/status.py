"""`/sig status`: how the group is doing, on one screen."""

from bot.deps import Deps
from bot.services import status
from handlers.asking import Ask, Asking
from handlers.listeners import Listeners
from templates import delivery_log
from templates import status as views


def register(listeners: Listeners, deps: Deps) -> None:
    """Bind the listeners of this feature."""
    on = Asking(listeners, deps)
    on.word("/sig", "status", then=_screen)
    on.action(delivery_log.BUTTON, then=_log)


def _screen(ask: Ask, _: str) -> None:
    ask.tell(views.screen(ask.read(status.read)))


def _log(ask: Ask) -> None:
    ask.tell(delivery_log.log(*ask.read(status.delivery_log)))

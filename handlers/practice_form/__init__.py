"""The practice form: opened, kept from step to step, checked, sent."""

from bot.deps import Deps
from handlers.asking import Asking
from handlers.listeners import Listeners
from handlers.practice_form import ideas, opening, questions, sending, steps


def register(listeners: Listeners, deps: Deps) -> None:
    """Bind the listeners of this feature."""
    on = Asking(listeners, deps)
    for each in (ideas, questions, opening, steps, sending):
        each.register(on)

"""`/sig funding`: schemes that finance companies or help them into a market."""

from bot.deps import Deps
from bot.services.schemes import REGISTER
from handlers.listeners import Listeners
from handlers.registers import COMMAND, Plain


def register(listeners: Listeners, deps: Deps) -> None:
    """Bind the listeners of this feature."""
    schemes = Plain(listeners, deps, REGISTER)
    schemes.on.word(COMMAND, "funding", then=schemes.typed)

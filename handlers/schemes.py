"""`/sig funding`: schemes that finance companies or help them into a market."""

from bot.services.schemes import REGISTER
from handlers.asking import Asking
from handlers.registers import COMMAND, bind_plain


def register(on: Asking) -> None:
    """Bind the listeners of this feature."""
    on.word(COMMAND, "funding", then=bind_plain(on, REGISTER).typed)

"""`/sig funding`: funding and market access schemes for companies."""

from bot.services.schemes import REGISTER
from handlers.asking import Asking
from handlers.registers import COMMAND, bind_plain


def register(on: Asking) -> None:
    on.word(COMMAND, "funding", then=bind_plain(on, REGISTER).typed)

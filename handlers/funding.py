"""`/sig funding`: funding and market access schemes for companies."""

from bot.services.funding import REGISTER
from bot.slack.router import Router
from handlers.group.registers import COMMAND, bind_plain


def bind(on: Router) -> None:
    on.subcommand(COMMAND, "funding", handler=bind_plain(on, REGISTER).dispatch)

"""`/sig funding`: funding and market access schemes for companies."""

from bot.services.funding import REGISTER
from bot.slack.router import Router
from handlers.group.registers import COMMAND, bind_plain
from templates.funding import messages as funding_messages


def bind(on: Router) -> None:
    handlers = bind_plain(on, REGISTER, funding_messages.listing)
    on.subcommand(COMMAND, "funding", handler=handlers.dispatch)

"""The register of funding schemes."""

from bot.features.base import Feature
from bot.features.command import Command
from bot.intents.catalogue import Effect, IntentSpec
from bot.services import funding
from bot.services.group import registers
from handlers import funding as funding_handlers

_COMMANDS = (
    Command(
        "/sig funding",
        use_case=registers.list_records,
        help="list funding and market access schemes for companies",
        button="List funding schemes",
        intents=(IntentSpec(Effect.READS, "Show funding schemes"),),
    ),
    Command(
        "/sig funding add",
        use_case=registers.add,
        needs=funding.REGISTER.manage,
        help="add a funding scheme",
        intents=(IntentSpec(Effect.CHANGES, "Add a funding scheme"),),
    ),
)

FEATURE = Feature(
    commands=_COMMANDS,
    listeners=(funding_handlers.bind,),
)

"""The chair's inbox of pending decisions."""

from bot.domain.common import command_words as say
from bot.domain.common.command_words import Takes, Wording
from bot.features.base import Feature
from bot.features.command import Command
from bot.intents.catalogue import Effect, IntentSpec
from bot.services.practices import reviews
from handlers import inbox as inbox_handlers

_COMMANDS = (
    Command(
        "/practice review",
        handler=inbox_handlers.review_command,
        takes=Takes.NUMBER,
        wordings=[Wording("pending", say.END, after="list, show")],
        use_case=reviews.queue,
        help="list practices waiting for your decision or review",
        intents=(IntentSpec(Effect.READS, "Show the practices awaiting review"),),
    ),
)

FEATURE = Feature(
    commands=_COMMANDS,
    listeners=(inbox_handlers.bind,),
)

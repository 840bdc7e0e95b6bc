"""Clusters that merge, split or change their name."""

from functools import partial

from bot.domain.common.outbox import MessageKind
from bot.features.base import Feature, renderer
from bot.features.command import Command
from bot.intents.catalogue import Effect, IntentSpec
from bot.services import mergers
from handlers import mergers as mergers_handlers
from templates.mergers import messages as merger_messages

_succession = partial(renderer, mergers.load_message)


_COMMANDS = (
    Command(
        "/sig merge",
        handler=mergers_handlers.merge_command,
        use_case=mergers.commit,
        help="merge, split, rename or replace clusters",
        intents=(IntentSpec(Effect.CHANGES, "Record a merger or a new name"),),
    ),
    Command(
        "/sig merge list",
        use_case=mergers.list_successions,
        help="list mergers and other changes to clusters, or undo one",
        intents=(IntentSpec(Effect.READS, "Show mergers and name changes"),),
    ),
)

FEATURE = Feature(
    commands=_COMMANDS,
    listeners=(mergers_handlers.bind,),
    renderers={
        MessageKind.CLUSTERS_CHANGED: _succession(merger_messages.announcement),
        MessageKind.CLUSTERS_RESTORED: _succession(merger_messages.restoration),
    },
)

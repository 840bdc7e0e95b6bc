"""Clusters that merge, split or change their name."""

from functools import partial

from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Permission
from bot.features.base import Feature, renderer
from bot.services import mergers
from handlers import mergers as mergers_handlers
from templates.common.help import HelpLine
from templates.mergers import messages as merger_messages

_succession = partial(renderer, mergers.load_message)


FEATURE = Feature(
    listeners=(mergers_handlers.register,),
    renderers={
        MessageKind.CLUSTERS_CHANGED: _succession(merger_messages.announcement),
        MessageKind.CLUSTERS_RESTORED: _succession(merger_messages.restoration),
    },
    help=(
        HelpLine(
            "/sig merge",
            "merge, split, rename or replace clusters (chair, secretariat)",
            Permission.MERGE_CLUSTERS,
        ),
        HelpLine(
            "/sig merge list",
            "list mergers and other changes to clusters, or undo one",
            Permission.READ_GROUP,
        ),
    ),
)

"""Clusters that merge, split or change their name."""

from functools import partial

from bot.domain.common.outbox import MessageKind
from bot.features.base import Feature, renderer
from bot.services import mergers
from handlers import mergers as mergers_handlers
from templates.mergers import messages as succession_views

_succession = partial(renderer, mergers.load_message)


FEATURE = Feature(
    listeners=(mergers_handlers.register,),
    renderers={
        MessageKind.CLUSTERS_CHANGED: _succession(succession_views.announcement),
        MessageKind.CLUSTERS_RESTORED: _succession(succession_views.restoration),
    },
)

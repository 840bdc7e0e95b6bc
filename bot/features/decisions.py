"""Decisions and written votes."""

from bot.domain.common.outbox import MessageKind
from bot.features.base import Feature, renderer
from bot.services import decisions
from handlers import decisions as decisions_handlers
from templates import decisions as decision_views

FEATURE = Feature(
    listeners=(decisions_handlers.register,),
    renderers={
        MessageKind.DECISION_RECORDED: renderer(
            decisions.load_decision, decision_views.public
        ),
        MessageKind.DECISION_REFRESH: renderer(
            decisions.load_decision, decision_views.public
        ),
        MessageKind.DECISION_DECIDED: renderer(
            decisions.load_result, decision_views.decided
        ),
    },
    updates={
        MessageKind.DECISION_REFRESH: decisions.recorded_message,
    },
)

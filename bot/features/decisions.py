"""Decisions and written votes."""

from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Permission
from bot.features.base import Feature, renderer
from bot.services import decisions
from handlers import decisions as decisions_handlers
from templates import decisions as decision_views
from templates.common.help import HelpLine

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
    help=(
        HelpLine(
            "/decision",
            "record a consensus, vote, chair's decision or written procedure; any "
            "text you add goes into the form",
            Permission.RECORD_DECISION,
        ),
        HelpLine(
            "/decision list",
            "list all decisions, including pending ones",
            Permission.READ_DECISIONS,
        ),
        HelpLine("/decision show D-5", "show its details", Permission.READ_DECISIONS),
        HelpLine(
            "/decision supersede D-5",
            "record a decision that replaces it; add D-8 to use an existing one",
            Permission.RECORD_DECISION,
        ),
    ),
)

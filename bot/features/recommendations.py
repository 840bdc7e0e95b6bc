"""Recommendations and their consensus rounds."""

from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Permission
from bot.features.base import Feature, renderer
from bot.services.recommendations import rounds
from handlers import recommendations as recommendations_handlers
from templates.common.help import HelpLine
from templates.recommendations import messages as recommendation_messages

FEATURE = Feature(
    listeners=(recommendations_handlers.register,),
    renderers={
        MessageKind.ROUND_OPENED: renderer(
            rounds.load_message, recommendation_messages.round_opened
        ),
        MessageKind.ROUND_REMINDER: renderer(
            rounds.load_message, recommendation_messages.reminder
        ),
        MessageKind.ROUND_ENDED: renderer(
            rounds.load_message, recommendation_messages.round_adopted
        ),
        MessageKind.ROUND_DISPUTED: renderer(
            rounds.load_message, recommendation_messages.round_disputed
        ),
        MessageKind.ROUND_REFRESH: renderer(
            rounds.load_message, recommendation_messages.round_closed
        ),
        MessageKind.LATE_OBJECTION: renderer(
            rounds.load_message, recommendation_messages.late_objection
        ),
        MessageKind.RECOMMENDATION_PROPOSED: renderer(
            rounds.load_message, recommendation_messages.proposal_notice
        ),
        MessageKind.RECOMMENDATION_RULED: renderer(
            rounds.load_message, recommendation_messages.decision_announcement
        ),
    },
    updates={MessageKind.ROUND_REFRESH: rounds.load_question},
    jobs=(rounds.close_overdue_rounds,),
    help=(
        HelpLine(
            "/whitepaper recommend",
            "propose a recommendation; add R-3 to view it and respond for your cluster",
            Permission.PROPOSE_RECOMMENDATION,
        ),
        HelpLine(
            "/whitepaper amend R-3",
            "correct an adopted recommendation or add evidence",
            Permission.DRAFT_WHITEPAPER,
        ),
        HelpLine(
            "/whitepaper reopen R-3",
            "undo the decision on a recommendation (chair, secretariat)",
            Permission.RULE_RECOMMENDATIONS,
        ),
        HelpLine(
            "/whitepaper recommendations",
            "list open, adopted and rejected recommendations",
            Permission.READ_WHITEPAPER,
        ),
    ),
)

"""Surveys of all clusters."""

from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Permission
from bot.features.base import Feature, renderer
from bot.services import surveys
from handlers import surveys as surveys_handlers
from templates.common.help import HelpLine
from templates.surveys import messages as call_cards

FEATURE = Feature(
    listeners=(surveys_handlers.register,),
    renderers={
        MessageKind.CALL_OPENED: renderer(
            surveys.load_message, call_cards.announcement
        ),
        MessageKind.CALL_REFRESH: renderer(
            surveys.load_message, call_cards.announcement
        ),
        MessageKind.CALL_ASKED: renderer(surveys.load_message, call_cards.question),
        MessageKind.CALL_REMINDER: renderer(surveys.load_message, call_cards.reminder),
        MessageKind.CALL_OVER: renderer(surveys.load_message, call_cards.announcement),
        MessageKind.CALL_RESULT: renderer(surveys.load_message, call_cards.result),
    },
    updates={
        MessageKind.CALL_REFRESH: surveys.load_announcement,
        MessageKind.CALL_OVER: surveys.load_announcement,
    },
    group_jobs=(lambda db, clock, sig: surveys.plan_all(db, clock, [sig]),),
    help=(
        HelpLine(
            "/sig ask",
            "send all clusters a survey, one answer per cluster (chair, secretariat)",
            Permission.ASK_CLUSTERS,
        ),
        HelpLine(
            "/sig ask practices about remote monitoring",
            "ask all clusters to share practices (chair, secretariat)",
            Permission.ASK_CLUSTERS,
        ),
        HelpLine(
            "/sig ask list",
            "list surveys, who has replied and their answers",
            Permission.READ_STATUS,
        ),
    ),
)

"""Surveys of all clusters."""

from bot.domain.common.outbox import MessageKind
from bot.features.base import Feature, renderer
from bot.services import surveys
from handlers import surveys as surveys_handlers
from templates.surveys import messages as call_cards

FEATURE = Feature(
    listeners=(surveys_handlers.register,),
    renderers={
        MessageKind.CALL_OPENED: renderer(surveys.for_message, call_cards.announcement),
        MessageKind.CALL_REFRESH: renderer(
            surveys.for_message, call_cards.announcement
        ),
        MessageKind.CALL_ASKED: renderer(surveys.for_message, call_cards.question),
        MessageKind.CALL_REMINDER: renderer(surveys.for_message, call_cards.reminder),
        MessageKind.CALL_OVER: renderer(surveys.for_message, call_cards.announcement),
        MessageKind.CALL_RESULT: renderer(surveys.for_message, call_cards.result),
    },
    updates={
        MessageKind.CALL_REFRESH: surveys.announcement_of,
        MessageKind.CALL_OVER: surveys.announcement_of,
    },
    group_jobs=(lambda db, clock, sig: surveys.plan_all(db, clock, [sig]),),
)

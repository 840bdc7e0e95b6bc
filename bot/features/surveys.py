"""Surveys of all clusters."""

from functools import partial

from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Permission
from bot.features.base import Feature, renderer
from bot.services import surveys
from handlers import surveys as surveys_handlers
from templates.common.help import HelpLine
from templates.surveys import messages as survey_messages

_survey = partial(renderer, surveys.load_message)

FEATURE = Feature(
    listeners=(surveys_handlers.register,),
    renderers={
        MessageKind.CALL_OPENED: _survey(survey_messages.announcement),
        MessageKind.CALL_REFRESH: _survey(survey_messages.announcement),
        MessageKind.CALL_ASKED: _survey(survey_messages.question),
        MessageKind.CALL_REMINDER: _survey(survey_messages.reminder),
        MessageKind.CALL_OVER: _survey(survey_messages.announcement),
        MessageKind.CALL_RESULT: _survey(survey_messages.result),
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

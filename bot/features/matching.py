"""Offers, requests and introductions between clusters."""

from bot.domain.common.outbox import MessageKind
from bot.features.base import Feature, renderer
from bot.services import matching
from handlers import matching as matching_handlers
from templates.matching import messages as asking

FEATURE = Feature(
    listeners=(matching_handlers.register,),
    renderers={
        MessageKind.INTRODUCTION_ASKED: renderer(
            matching.request_of, asking.introduction_request
        ),
        MessageKind.INTRODUCTION_ANSWERED: renderer(
            matching.request_of, asking.introduction_request
        ),
        MessageKind.INTRODUCTION: renderer(matching.together, asking.introduction),
        MessageKind.INTRODUCTION_DIRECT: renderer(
            matching.direct, asking.direct_introduction
        ),
    },
    updates={
        MessageKind.INTRODUCTION_ANSWERED: matching.question_of,
    },
    fallbacks={
        MessageKind.INTRODUCTION: matching.introduce_directly,
    },
)

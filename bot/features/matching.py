"""Offers, requests and introductions between clusters."""

from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Permission
from bot.features.base import Feature, renderer
from bot.services import matching
from handlers import matching as matching_handlers
from templates.common.help import HelpLine
from templates.matching import messages as matching_messages

FEATURE = Feature(
    listeners=(matching_handlers.register,),
    renderers={
        MessageKind.INTRODUCTION_ASKED: renderer(
            matching.load_request, matching_messages.introduction_request
        ),
        MessageKind.INTRODUCTION_ANSWERED: renderer(
            matching.load_request, matching_messages.introduction_request
        ),
        MessageKind.INTRODUCTION: renderer(
            matching.load_agreed, matching_messages.introduction
        ),
        MessageKind.INTRODUCTION_DIRECT: renderer(
            matching.load_direct, matching_messages.direct_introduction
        ),
    },
    updates={MessageKind.INTRODUCTION_ANSWERED: matching.load_original_request},
    fallbacks={MessageKind.INTRODUCTION: matching.introduce_directly},
    help=(
        HelpLine(
            "/sig offer",
            "post an offer or a request for your cluster",
            Permission.STATE_OFFER,
        ),
        HelpLine(
            "/sig offer list",
            "list all offers and requests; edit or close yours",
            Permission.READ_GROUP,
        ),
        HelpLine(
            "/sig match",
            "find offers and requests that match across clusters",
            Permission.MATCH_OFFERS,
        ),
    ),
)

"""Polls for the date of a meeting."""

from bot.domain.common.outbox import MessageKind
from bot.features.base import Feature, renderer
from bot.services import polls
from handlers import polls as polls_handlers
from templates import polls as poll_cards

FEATURE = Feature(
    listeners=(polls_handlers.register,),
    renderers={
        MessageKind.POLL_OPENED: renderer(polls.load_poll, poll_cards.question),
        MessageKind.POLL_REFRESH: renderer(polls.load_poll, poll_cards.question),
        MessageKind.POLL_OVER: renderer(polls.load_poll, poll_cards.question),
        MessageKind.POLL_REMINDER: renderer(polls.load_poll, poll_cards.reminder),
        MessageKind.POLL_RESULT: renderer(polls.load_poll, poll_cards.result),
        MessageKind.POLL_RESULT_REFRESH: renderer(polls.load_poll, poll_cards.result),
        MessageKind.POLL_ZONE: renderer(polls.load_poll, poll_cards.zone_corrected),
    },
    updates={
        MessageKind.POLL_REFRESH: polls.load_announcement,
        MessageKind.POLL_OVER: polls.load_announcement,
        MessageKind.POLL_RESULT_REFRESH: polls.load_result,
    },
)

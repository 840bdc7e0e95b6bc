"""Renderers of the outbox messages about the white paper and recommendations."""

from collections.abc import Mapping

from bot.domain.outbox import MessageKind
from bot.rendering.common import Render, renderer
from bot.services.recommendations import rounds
from bot.services.whitepaper import publishing, windows
from templates import recommendations as advice
from templates.whitepaper import commenting as comments
from templates.whitepaper import editions

RENDER: Mapping[MessageKind, Render] = {
    MessageKind.COMMENTS_OPENED: renderer(windows.opened_for_message, comments.opened),
    MessageKind.COMMENTS_REMINDER: renderer(
        windows.opened_for_message, comments.reminder
    ),
    MessageKind.COMMENT_ANSWERED: renderer(
        windows.answer_for_message, comments.answered
    ),
    MessageKind.ROUND_OPENED: renderer(rounds.for_message, advice.question),
    MessageKind.ROUND_REMINDER: renderer(rounds.for_message, advice.reminder),
    MessageKind.ROUND_ENDED: renderer(rounds.for_message, advice.ended),
    MessageKind.ROUND_DISPUTED: renderer(rounds.for_message, advice.disputed),
    MessageKind.RECOMMENDATION_PROPOSED: renderer(rounds.for_message, advice.news),
    MessageKind.RECOMMENDATION_RULED: renderer(rounds.for_message, advice.ruled),
    MessageKind.EDITION_WITHDRAWN: renderer(publishing.for_message, editions.withdrawn),
}

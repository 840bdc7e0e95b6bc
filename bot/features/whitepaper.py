"""The white paper: drafts, comments, editions and exports."""

from bot.domain.common.outbox import MessageKind
from bot.features.base import Feature, renderer
from bot.services.whitepaper import comments as comment_periods
from bot.services.whitepaper import imports, publishing
from handlers import whitepaper as whitepaper_handlers
from templates.whitepaper import comments, editions

FEATURE = Feature(
    listeners=(whitepaper_handlers.register,),
    renderers={
        MessageKind.PRACTICE_PROPOSAL: renderer(
            comment_periods.load_proposal, comments.proposal
        ),
        MessageKind.COMMENTS_OPENED: renderer(
            comment_periods.load_period_notice, comments.period_announcement
        ),
        MessageKind.COMMENTS_REMINDER: renderer(
            comment_periods.load_period_notice, comments.reminder
        ),
        MessageKind.COMMENT_ANSWERED: renderer(
            comment_periods.load_reply_notice, comments.reply_notification
        ),
        MessageKind.EDITION_WITHDRAWN: renderer(
            publishing.load_message, editions.withdrawal_announcement
        ),
    },
    jobs=(imports.purge_expired_imports,),
)

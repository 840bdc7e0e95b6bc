"""What spans all features: Home, search, digest, status, privacy, conversation."""

from functools import partial

from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Permission
from bot.features.base import Feature, renderer
from bot.services.actions import notifications as action_notifications
from bot.services.group import setup
from bot.services.overview import backups, delivery, digests, heartbeat, privacy_reviews
from bot.slack import shortcuts
from handlers.overview import briefings as briefings_handlers
from handlers.overview import conversation as conversation_handlers
from handlers.overview import digests as digests_handlers
from handlers.overview import help as help_handlers
from handlers.overview import home as home_handlers
from handlers.overview import practice_cards as practice_cards_handlers
from handlers.overview import privacy as privacy_handlers
from handlers.overview import search as search_handlers
from handlers.overview import status as status_handlers
from templates.common import notices
from templates.common.help import HelpLine
from templates.common.messages import sentence
from templates.overview import conversation
from templates.overview import digests as digest_views
from templates.overview import privacy as privacy_views
from templates.overview import privacy_reviews as privacy_review_views

_group = partial(renderer, setup.load_message)


FEATURE = Feature(
    listeners=(
        privacy_handlers.register,
        status_handlers.register,
        practice_cards_handlers.register,
        digests_handlers.register,
        home_handlers.register,
        search_handlers.register,
        shortcuts.register,
        help_handlers.register,
        briefings_handlers.register,
        conversation_handlers.register,
    ),
    renderers={
        MessageKind.MEMBER_GREETING: _group(conversation.welcome),
        MessageKind.ACTION_DIGEST: renderer(digests.load_digest, digest_views.digest),
        MessageKind.ACTION_DIGEST_REFRESH: renderer(
            digests.load_digest, digest_views.digest
        ),
        # Only earlier releases wrote this one; a row may still be waiting.
        MessageKind.DRAFT_INTERRUPTED: lambda *_: sentence(notices.INTERRUPTED),
        MessageKind.ABSENCE: renderer(heartbeat.load_downtime, notices.outage),
        MessageKind.BACKUP_FAILED: renderer(
            backups.load_failure, lambda status: notices.backup_failed(status.last_good)
        ),
        MessageKind.ERASURE_REVIEW: renderer(
            privacy_reviews.load_review, privacy_review_views.review
        ),
        MessageKind.RETENTION: lambda _, message: privacy_views.retention_report(
            message.object_id
        ),
        MessageKind.DELIVERY_FAILED: renderer(
            delivery.failures, lambda e: notices.delivery_failed(*e[0], reason=e[1])
        ),
    },
    updates={
        MessageKind.ACTION_DIGEST_REFRESH: action_notifications.load_original,
    },
    jobs=(lambda db, clock: delivery.expire_held_messages(db, clock()),),
    help=(
        HelpLine(
            "/practice search prescription Estonia",
            "search practices; you can add the filters of `list` at the end",
            rank=3,
        ),
        HelpLine("/practice show P-7", "read a practice", rank=4),
        HelpLine(
            "/sig status",
            "see the group's status at a glance",
            Permission.READ_STATUS,
            rank=2,
        ),
        HelpLine(
            "/sig search vouchers",
            "search practices, minutes, decisions, actions, surveys and the white "
            "paper",
            rank=3,
        ),
        HelpLine(
            "/sig report 2026",
            "get the annual report, with a table and a chart",
            Permission.READ_STATUS,
        ),
        HelpLine(
            "/sig page",
            "add a group page to the channel, which I'll keep up to date",
            Permission.CHANGE_GROUP,
        ),
        HelpLine(
            "/sig recap", "catch up on what you missed; add a day to start from", rank=7
        ),
        HelpLine("/sig deadlines", "see what's due, and when", rank=8),
        HelpLine(
            "/sig pending",
            "see who hasn't replied yet; with practices, who hasn't contributed",
            Permission.READ_STATUS,
        ),
        HelpLine("/sig pause until 15 April", "pause your reminders; off resumes them"),
        HelpLine("/sig privacy", "view, correct or delete your data"),
        HelpLine("/meeting join", "get the join link", Permission.READ_MEETINGS),
        HelpLine(
            "/action reminders",
            "pause your reminders, or turn your weekly digest off or on",
            Permission.READ_ACTIONS,
        ),
    ),
)

"""Polls for the date of a meeting."""

from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Permission
from bot.features.base import Feature, renderer
from bot.services.polls import notifications as poll_notifications
from handlers import polls as polls_handlers
from templates.common.help import HelpLine
from templates.polls import messages as poll_messages

FEATURE = Feature(
    listeners=(polls_handlers.register,),
    renderers={
        MessageKind.POLL_OPENED: renderer(
            poll_notifications.load_poll, poll_messages.question
        ),
        MessageKind.POLL_REFRESH: renderer(
            poll_notifications.load_poll, poll_messages.question
        ),
        MessageKind.POLL_OVER: renderer(
            poll_notifications.load_poll, poll_messages.question
        ),
        MessageKind.POLL_REMINDER: renderer(
            poll_notifications.load_poll, poll_messages.reminder
        ),
        MessageKind.POLL_RESULT: renderer(
            poll_notifications.load_poll, poll_messages.result
        ),
        MessageKind.POLL_RESULT_REFRESH: renderer(
            poll_notifications.load_poll, poll_messages.result
        ),
        MessageKind.POLL_ZONE: renderer(
            poll_notifications.load_poll, poll_messages.zone_corrected
        ),
    },
    updates={
        MessageKind.POLL_REFRESH: poll_notifications.load_announcement,
        MessageKind.POLL_OVER: poll_notifications.load_announcement,
        MessageKind.POLL_RESULT_REFRESH: poll_notifications.load_result,
    },
    help=(
        HelpLine(
            "/meeting poll",
            "start a poll to find a date (chair, secretariat)",
            Permission.POLL_DATES,
        ),
        HelpLine(
            "/meeting poll M-4",
            "start a poll to find a new date for that meeting",
            Permission.POLL_DATES,
        ),
        HelpLine(
            "/meeting poll list",
            "list polls, vote and see who's available",
            Permission.READ_RSVP,
        ),
        HelpLine("/meeting poll 3", "show its details", Permission.READ_RSVP),
    ),
)

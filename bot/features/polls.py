"""Polls for the date of a meeting."""

from functools import partial

from bot.domain.common import command_words as say
from bot.domain.common.command_words import Wording
from bot.domain.common.outbox import MessageKind
from bot.features.base import Feature, renderer
from bot.features.command import Command
from bot.intents.catalogue import Effect, IntentSpec
from bot.services.group.unit_of_work import load_refreshed
from bot.services.polls import commands as poll_commands
from bot.services.polls import notifications as poll_notifications
from handlers import polls as polls_handlers
from templates.polls import messages as poll_messages

_poll = partial(renderer, poll_notifications.load_poll)

_COMMANDS = (
    Command(
        "/meeting poll",
        handler=polls_handlers.poll_command,
        wordings=[Wording("poll, doodle", after=f"{say.CREATE}, start")],
        use_case=poll_commands.open_poll,
        help="start a poll to find a date",
        button="Start a poll",
        intents=(
            IntentSpec(
                Effect.CHANGES,
                "Start a poll to find a date[ from {since}]",
                arguments="[new {options}]",
            ),
        ),
    ),
    Command(
        "/meeting poll",
        "M-4",
        use_case=poll_commands.open_poll,
        help="start a poll to find a new date for that meeting",
    ),
    Command(
        "/meeting poll list",
        use_case=poll_commands.list_polls,
        help="list polls, vote and see who's available",
        button="List polls",
    ),
    Command(
        "/meeting poll",
        "3",
        use_case=poll_commands.get_by_number,
        help="show its details",
        button="View poll",
        intents=(
            IntentSpec(
                Effect.READS,
                "Show the polls",
                arguments="{poll}",
                name="/meeting poll list",
            ),
        ),
    ),
)

FEATURE = Feature(
    commands=_COMMANDS,
    listeners=(polls_handlers.bind,),
    renderers={
        MessageKind.POLL_OPENED: _poll(poll_messages.question),
        MessageKind.POLL_OVER: _poll(poll_messages.question),
        MessageKind.POLL_REMINDER: _poll(poll_messages.reminder),
        MessageKind.POLL_RESULT: _poll(poll_messages.result),
        MessageKind.POLL_ZONE: _poll(poll_messages.zone_corrected),
    },
    updates={
        MessageKind.POLL_REFRESH: poll_notifications.load_announcement,
        MessageKind.POLL_OVER: poll_notifications.load_announcement,
        MessageKind.POLL_RESULT_REFRESH: load_refreshed,
    },
)

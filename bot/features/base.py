"""What a feature can add to the bot."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Protocol

from bot.domain.common.clock import Clock
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.group.models import Sig
from bot.features.command import Command
from bot.slack.router import Router
from storage.common.database import Database
from templates.common.help import HelpLine
from templates.common.messages import Post

# None: the message is no longer relevant.
MessageRenderer = Callable[[Database, OutboxMessage], Post | None]
# Finds the message that a later one updates; None if there is none.
EarlierMessageFinder = Callable[[Database, OutboxMessage], OutboxMessage | None]


def renderer[T](
    find: Callable[[Database, OutboxMessage], T | None], view: Callable[[T], Post]
) -> MessageRenderer:
    """Return a renderer that loads the data of a message and passes it to a view."""

    def render(db: Database, message: OutboxMessage) -> Post | None:
        data = find(db, message)
        return view(data) if data else None

    return render


class DeliveryFallback(Protocol):
    """Abandons a message and runs a fallback, in one transaction."""

    def __call__(
        self,
        db: Database,
        message: OutboxMessage,
        *,
        worker: str,
        reason: str,
        now: datetime,
    ) -> None:
        """Run the fallback; ``reason`` is Slack's error code."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Feature:
    """Everything that one feature adds to the running bot.

    Attributes:
        commands: Its slash commands.
        listeners: Functions that bind its buttons, modals and events.
        renderers: Each kind of outbox message, rendered at send time from current data.
        updates: The kinds that only have an earlier message redrawn. Most are enqueued
            only by earlier releases.
        fallbacks: What to do when delivery fails, instead of notifying the chair.
        group_jobs: Periodic jobs that run for one group at a time.
        jobs: Periodic jobs that cover all groups.
    """

    commands: Sequence[Command] = ()
    listeners: Sequence[Callable[[Router], None]] = ()
    renderers: Mapping[MessageKind, MessageRenderer] = field(default_factory=dict)
    updates: Mapping[MessageKind, EarlierMessageFinder] = field(default_factory=dict)
    fallbacks: Mapping[MessageKind, DeliveryFallback] = field(default_factory=dict)
    group_jobs: Sequence[Callable[[Database, Clock, Sig], object]] = ()
    jobs: Sequence[Callable[[Database, Clock], object]] = ()

    @property
    def help(self) -> list[HelpLine]:
        """Its lines in the help of the slash commands and in docs/commands.md."""
        return [command.help_line for command in self.commands if command.help]

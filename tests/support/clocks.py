"""Adjustable clocks, and helpers that let a running bot catch up with them."""

from dataclasses import dataclass
from datetime import datetime, timedelta

import sqlalchemy as sa
from sqlmodel import select

from bot.domain.common.clock import system_clock
from bot.domain.common.outbox import MessageState
from storage.tables import OutboxRow

from support.factories import NOW
from support.processes import wait_for


@dataclass
class Clock:
    """A frozen clock that moves only when a test advances it."""

    moment: datetime = NOW

    def __call__(self):
        return self.moment

    def advance(self, **time):
        """Advance the clock by ``days``, ``minutes`` and so on."""
        self.moment += timedelta(**time)


@dataclass
class RunningClock:
    """A clock that runs normally and that a test can also advance."""

    ahead: timedelta = timedelta()

    def __call__(self):
        return system_clock() + self.ahead

    def advance(self, **time):
        """Advance the clock."""
        self.ahead += timedelta(**time)


def tick(convenor):
    """Run the bot's due jobs and wait for any that it started itself."""
    convenor.tick()
    wait_for(lambda: not has_due_messages(convenor.deps, MessageState.CLAIMED))


def finish_starting(slack, convenor):
    """Wait for the first comparison with Slack, so that its calls are not counted."""
    tick(convenor)
    slack.calls.clear()


def has_due_messages(deps, *states):
    """Return whether any message in these states is due."""
    with deps.db.read() as session:
        query = select(OutboxRow.id).where(
            OutboxRow.state.in_(states),
            # Skip postponed updates to messages that were never posted.
            sa.func.coalesce(OutboxRow.retry_at, OutboxRow.due_at) <= deps.clock(),
        )
        return session.exec(query).first() is not None

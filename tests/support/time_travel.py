"""Helpers for advancing time in a running bot."""

import sqlalchemy as sa
from sqlmodel import select

from bot.domain.common.outbox import MessageState
from storage.tables import OutboxRow

from support.processes import wait_for


def tick(convenor):
    """Run the bot's due jobs and wait for any that it started itself."""
    convenor.tick()
    wait_for(lambda: not has_due_messages(convenor.deps, MessageState.CLAIMED))


def has_due_messages(deps, *states):
    """Return whether any message in these states is due."""
    with deps.db.read() as session:
        query = select(OutboxRow.id).where(
            OutboxRow.state.in_(states),
            # Skip postponed updates to messages that were never posted.
            sa.func.coalesce(OutboxRow.retry_at, OutboxRow.due_at) <= deps.clock(),
        )
        return session.exec(query).first() is not None

"""Time that passes for a running bot."""

import sqlalchemy as sa
from sqlmodel import select

from bot.domain.common.outbox import MessageState
from storage.tables import OutboxRow

from support.processes import wait_for


def tick(convenor):
    """Let the bot do what is due, and finish what it began by itself meanwhile."""
    convenor.tick()
    wait_for(lambda: not is_telling(convenor.deps, MessageState.CLAIMED))


def is_telling(deps, *states):
    """Whether there is something in these states that is to be told by now."""
    with deps.db.read() as session:
        query = select(OutboxRow.id).where(
            OutboxRow.state.in_(states),
            # Not what comes back later, because it changes what never stands.
            sa.func.coalesce(OutboxRow.retry_at, OutboxRow.due_at) <= deps.clock(),
        )
        return session.exec(query).first() is not None

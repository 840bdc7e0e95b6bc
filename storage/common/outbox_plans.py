"""Reconciles the pending outbox messages with those that should be scheduled."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col

from bot.domain.common.outbox import MessageKind, MessageState, OutboxMessage
from storage.common import outbox
from storage.common.statements import update_rows
from storage.tables import OutboxRow

_RESCHEDULED = "it was planned anew"
_UNSENT = (MessageState.PENDING, MessageState.CANCELLED, MessageState.MISSED)


@dataclass(frozen=True, slots=True, kw_only=True)
class OutboxPlan:
    """The changes that make the pending messages match the wanted ones.

    ``new`` are to be inserted, ``obsolete`` are the ids to cancel, and ``changes`` the
    updates by id.
    """

    new: tuple[OutboxMessage, ...] = ()
    obsolete: tuple[int, ...] = ()
    changes: Mapping[int, Mapping[str, Any]] = field(default_factory=dict)

    @property
    def is_empty(self) -> bool:
        return not (self.new or self.obsolete or self.changes)


def pending_rows(
    session: Session,
    sig_id: int,
    kinds: Collection[MessageKind],
    object_ids: Collection[int] | None = None,
) -> Sequence[OutboxRow]:
    """Return the pending rows of these kinds, optionally for certain objects only."""
    where = {"sig_id": sig_id, "state": MessageState.PENDING, "kind": kinds}
    if object_ids is not None:
        where["object_id"] = object_ids
    return outbox.MESSAGES.rows(session, **where)


def diff(
    session: Session,
    wanted: Iterable[OutboxMessage],
    planned: Iterable[OutboxRow],
    *,
    change: Callable[[OutboxRow, OutboxMessage, datetime], Mapping[str, Any]],
    now: datetime,
) -> OutboxPlan:
    """Compare the wanted messages with the ``planned`` rows.

    ``change`` returns the update for an existing row that is wanted. A new message that
    was due before ``now`` is skipped: its time has passed.
    """
    missing = {message.key: message for message in wanted}
    obsolete = tuple(row.id for row in planned if row.key not in missing)
    existing = outbox.MESSAGES.rows(session, key=[*missing])
    changes = {row.id: change(row, missing.pop(row.key), now) for row in existing}
    new = tuple(message for message in missing.values() if message.due_at >= now)
    changed = {row_id: values for row_id, values in changes.items() if values}
    return OutboxPlan(new=new, obsolete=obsolete, changes=changed)


def changes(row: OutboxRow, wanted: OutboxMessage, now: datetime) -> Mapping[str, Any]:
    """Return the update for a wanted row; empty if it is already correct.

    A cancelled row is revived if its time is still ahead. A row that is already due
    keeps its due time, so that it still counts as late.
    """
    values = {
        "recipient": wanted.recipient,
        "due_at": wanted.due_at,
        "not_after": wanted.not_after,
    }
    if row.state is MessageState.CANCELLED and wanted.due_at > now:
        return values | {"state": MessageState.PENDING, "reason": None}
    if row.state is not MessageState.PENDING:
        return {}
    if row.due_at <= now and wanted.due_at <= now:
        del values["due_at"]
    return {name: new for name, new in values.items() if getattr(row, name) != new}


def apply_plan(session: Session, plan: OutboxPlan) -> None:
    """Apply a plan, skipping rows that a worker has claimed in the meantime."""
    if plan.obsolete:
        ended = {"state": MessageState.CANCELLED, "reason": _RESCHEDULED}
        update_rows(
            session, OutboxRow, ended, id=plan.obsolete, state=MessageState.PENDING
        )
    for row_id, values in sorted(plan.changes.items()):
        update_rows(session, OutboxRow, values, id=row_id, state=_UNSENT)
    outbox.enqueue(session, *plan.new)


def reconcile(
    session: Session,
    wanted: Sequence[OutboxMessage],
    planned: Iterable[OutboxRow],
    *,
    now: datetime,
) -> None:
    """Make exactly the wanted messages pending, even overdue or cancelled ones."""
    plan = diff(session, wanted, planned, change=_revive, now=now)
    overdue = (message for message in wanted if message.due_at < now)
    apply_plan(session, replace(plan, new=(*overdue, *plan.new)))


def _revive(row: OutboxRow, wanted: OutboxMessage, now: datetime) -> Mapping[str, Any]:
    times = {"due_at": max(wanted.due_at, now), "not_after": wanted.not_after}
    if row.state is MessageState.CANCELLED:
        return times | {"state": MessageState.PENDING, "reason": None}
    return changes(row, wanted, now)


def mark_due_as_uncertain(
    session: Session, *, since: datetime | None, now: datetime
) -> None:
    """Mark all due messages as uncertain, so that they are looked up before posting."""
    is_due = col(OutboxRow.due_at) <= now
    waiting = sa.update(OutboxRow).filter_by(state=MessageState.PENDING).where(is_due)
    expired = now - timedelta(seconds=1)
    values = {"lease_until": expired, "first_tried_at": since or OutboxRow.due_at}
    session.connection().execute(waiting.values(state=MessageState.CLAIMED, **values))

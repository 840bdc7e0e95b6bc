"""The queue of sent messages that may be out of date, kept in their outbox rows."""

from collections.abc import Collection, Sequence
from datetime import datetime
from functools import cache
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col

from bot.domain.common.outbox import (
    MessageKind,
    MessageState,
    OutboxMessage,
    record_tag,
)
from storage.common.conditions import After, Not
from storage.common.outbox import MESSAGES, enqueue
from storage.common.queries import ONE, column, columns
from storage.common.statements import delete_rows, update_rows
from storage.tables import AuditEventRow, OutboxRow, PersonRow

# These log no single record, and nothing can be updated in an archived channel.
_AFFECT_ALL = {
    ("sig", "imported"),
    ("sig", "regained_channel"),
    ("sig", "redacted a name"),
    ("person", "erased"),
}
# What someone is asked to do depends on their role, cluster and consent.
_AFFECT_READER = {
    "added",
    "changed_role",
    "declined",
    "gave_consent_print",
    "joined",
    "put_back",
    "returned",
    "withdrew_consent_print",
}


def has_new_events(session: Session) -> bool:
    """Whether anything has been logged since ``mark_changed`` last ran."""
    return bool(column(session, AuditEventRow.id, is_new=True))


def mark_changed(session: Session, now: datetime) -> None:
    """Queue the messages about the records that are new in the audit log."""
    event = AuditEventRow
    wanted = (event.id, event.sig_id, event.object_kind, event.object_id, event.verb)
    events = columns(session, *wanted, is_new=True)
    update_rows(session, event, {"is_new": None}, id=[row.id for row in events])
    changed: dict[int, set[str]] = {}
    for _, sig_id, kind, record_id, verb in events:
        changed.setdefault(sig_id, set()).update((kind, record_tag(kind, record_id)))
        if (kind, verb) in _AFFECT_ALL:
            mark(session, now, sig_id=sig_id, shown=Not(None))
        elif kind == "person" and verb in _AFFECT_READER:
            user_ids = column(session, PersonRow.user_id, id=record_id)
            mark(session, now, sig_id=sig_id, recipient=user_ids, shown=Not(None))
    for sig_id, tags in changed.items():
        mark_about(session, sig_id, tags, now)
        mark_about(session, None, tags, now)  # a greeting precedes its group


def mark_about(
    session: Session, sig_id: int | None, tags: set[str], now: datetime
) -> None:
    """Queue a group's messages that are about any of these records."""
    rows = columns(
        session, OutboxRow.id, OutboxRow.about, sig_id=sig_id, about=Not(None)
    )
    if ids := [row.id for row in rows if tags.intersection(row.about.split())]:
        mark(session, now, id=ids)


def mark(session: Session, due_at: datetime, /, **where: Any) -> None:
    """Queue the messages that match the filters."""
    update_rows(session, OutboxRow, {"redraw_at": due_at}, **where)


def mark_unknown(
    session: Session, sig_id: int, *, since: datetime, now: datetime
) -> None:
    """Forget what a group's lasting messages show, and queue those sent since then."""
    lasting = {"sig_id": sig_id, "about": Not(None)}
    update_rows(session, OutboxRow, {"shown": None}, **lasting)
    mark(session, now, due_at=After(since), **lasting)


def next_due(session: Session, now: datetime) -> OutboxMessage | None:
    """Return a message to redraw: one that is due, or whose worker has stopped."""
    row = session.connection().execute(_next_due(), {"now": now}).first()
    return MESSAGES.of(row) if row else None


@cache
def _next_due() -> sa.Executable:
    table = sa.inspect(OutboxRow).local_table
    now: Any = sa.bindparam("now", type_=table.c.redraw_at.type)
    is_due = (table.c.redraw_at <= now) | (table.c.redraw_lease < now)
    is_free = sa.func.coalesce(table.c.redraw_lease < now, True)
    is_sent = table.c.state == MessageState.SENT
    return sa.select(table).where(is_due, is_free, is_sent).limit(ONE)


def claim(
    session: Session, ids: Collection[int], *, now: datetime, until: datetime
) -> Sequence[OutboxMessage]:
    """Lease the rows of one Slack message; empty if another worker has them."""
    lease = col(OutboxRow.redraw_lease)
    statement = (
        sa.update(OutboxRow)
        .where(col(OutboxRow.id).in_(ids), lease.is_(None) | (lease < now))
        .values(redraw_at=None, redraw_lease=until)
    )
    is_claimed = session.connection().execute(statement).rowcount
    return MESSAGES.all(session, id=list(ids)) if is_claimed else ()


def save(
    session: Session, message_id: int, *, due_at: datetime | None, **values: str | None
) -> None:
    """End a lease and set the next redraw, unless a change has asked for one since."""
    update_rows(session, OutboxRow, {"redraw_lease": None, **values}, id=message_id)
    if due_at:
        mark(session, due_at, id=message_id, redraw_at=None)


def postpone(session: Session, ids: Sequence[int], until: datetime) -> None:
    """Put messages back in the queue for later."""
    update_rows(session, OutboxRow, {"redraw_at": until, "redraw_lease": None}, id=ids)


def add_sent(session: Session, message: OutboxMessage, **values: object) -> None:
    """Record a message that was sent without the outbox."""
    enqueue(session, message)
    place = {"channel_id": message.channel_id, "ts": message.ts}
    sent = {"state": MessageState.SENT, "about": message.about}
    update_rows(session, OutboxRow, {**place, **sent, **values}, key=message.key)


def forget(session: Session, channel_id: str, ts: str) -> None:
    """Delete the rows of a direct reply, if there are any."""
    delete_rows(
        session, OutboxRow, kind=MessageKind.REPLY, channel_id=channel_id, ts=ts
    )

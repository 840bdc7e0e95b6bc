"""The outbox: messages that must reach Slack exactly once, and their state.

A message is claimed with a lease, posted and confirmed. If the lease expires, it may or
may not have been posted: it is claimed again with ``is_uncertain`` set, and looked up
in Slack before it is reposted.
"""

from collections.abc import Collection, Iterable
from datetime import datetime, timedelta
from functools import cache
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.common.outbox import (
    FILE,
    MAIL,
    MessageKind,
    MessageState,
    OutboxMessage,
    SkipReason,
)
from storage.common.conditions import After, Not
from storage.common.mapping import record_of
from storage.common.queries import ONE, TableQuery, column
from storage.common.statements import insert_all_new, update_rows
from storage.tables import OutboxRow, SigRow, SigState

_IS_MAIL = col(OutboxRow.recipient).startswith(f"{MAIL}:")
_UNSENT = (MessageState.PENDING, MessageState.CLAIMED)
_COPIED_FIELDS = (
    "key",
    "object_id",
    "recipient",
    "due_at",
    "not_after",
    "thread_ts",
    "thread_key",
)


def enqueue(session: Session, *messages: OutboxMessage) -> bool:
    """Insert messages in the caller's transaction, in one statement.

    Returns:
        False if all their keys already exist, in any state.
    """
    return bool(enqueue_new(session, messages))


def enqueue_new(session: Session, messages: Iterable[OutboxMessage]) -> int:
    """Insert the messages whose keys do not exist yet; return how many there were."""
    return len(insert_all_new(session, OutboxRow, [*map(_values, messages)]))


def _values(message: OutboxMessage) -> dict[str, Any]:
    copied = {name: getattr(message, name) for name in _COPIED_FIELDS}
    new = {"state": MessageState.PENDING, "attempts": 0, "uncertain": False}
    return copied | new | {"kind": message.kind.value, "sig_id": message.sig_id or None}


def claim(
    session: Session,
    now: datetime,
    lease: timedelta,
    worker: str,
    *,
    without: Collection[str] = (),
    by_mail: bool | None = None,
) -> OutboxMessage | None:
    """Lease the message that has been due longest.

    ``without`` lists rate-limited recipients to skip. ``by_mail`` selects only emails,
    which can be slow, or only other messages. It is one statement, so two workers never
    claim the same row; on PostgreSQL they do not block each other either.
    """
    values = {"now": now, "until": now + lease, "worker": worker, "without": [*without]}
    row = (
        session.connection().execute(_claim_statement(by_mail=by_mail), values).first()
    )
    return MESSAGES.of(row) if row else None


@cache
def _claim_statement(*, by_mail: bool | None) -> Any:
    now: Any = sa.bindparam("now", type_=sa.inspect(OutboxRow).c.due_at.type)
    without: Any = sa.bindparam("without", expanding=True)
    free = sa.or_(
        col(OutboxRow.state) == MessageState.PENDING,
        col(OutboxRow.lease_until) < now,
    )
    may_retry = sa.func.coalesce(col(OutboxRow.retry_at), now) <= now
    waits = sa.or_(_waits_for_channel(), _waits_for_thread())
    matches_transport: sa.ColumnElement[bool] = sa.true()
    if by_mail is not None:
        matches_transport = _IS_MAIL if by_mail else ~_IS_MAIL
    chosen = (
        select(OutboxRow.id)
        .where(_is_unsent(), col(OutboxRow.due_at) <= now, free, may_retry, ~waits)
        .where(col(OutboxRow.recipient).not_in(without), matches_transport)
        .order_by(col(OutboxRow.due_at), col(OutboxRow.id))
        .limit(ONE)
        .with_for_update(skip_locked=True)
        .scalar_subquery()
    )
    return (
        sa.update(OutboxRow)
        .where(col(OutboxRow.id) == chosen)
        .values(
            uncertain=col(OutboxRow.state) == MessageState.CLAIMED,
            state=MessageState.CLAIMED,
            claimed_by=sa.bindparam("worker"),
            lease_until=sa.bindparam("until"),
            attempts=col(OutboxRow.attempts) + 1,
            first_tried_at=sa.func.coalesce(col(OutboxRow.first_tried_at), now),
        )
        .returning(*sa.inspect(OutboxRow).local_table.c)
    )


def confirm(
    session: Session,
    message: OutboxMessage,
    *,
    worker: str,
    ts: str,
    channel_id: str,
    now: datetime,
) -> bool:
    """Mark a message as sent; False if another worker has taken it over."""
    return _update_claimed(
        session,
        message,
        worker=worker,
        state=MessageState.SENT,
        uncertain=False,
        ts=ts,
        channel_id=channel_id,
        sent_at=now,
    )


def release(
    session: Session,
    message: OutboxMessage,
    *,
    worker: str,
    retry_at: datetime | None,
    is_attempt: bool = True,
) -> bool:
    """Requeue a message that was definitely not posted, for example after a 429.

    Its due time is unchanged, so it can still count as late. ``is_attempt`` is False if
    the failure was not specific to this message, and should not be counted.

    Returns:
        False if another worker has taken it over.
    """
    return _update_claimed(
        session,
        message,
        worker=worker,
        state=MessageState.PENDING,
        uncertain=False,
        claimed_by=None,
        lease_until=None,
        retry_at=retry_at,
        attempts=_attempts(message, is_attempt=is_attempt),
    )


def defer(
    session: Session, message: OutboxMessage, *, worker: str, until: datetime
) -> bool:
    """Put a message back with a later due time, so that it does not count as late."""
    return _update_claimed(
        session,
        message,
        worker=worker,
        state=MessageState.PENDING,
        claimed_by=None,
        lease_until=None,
        first_tried_at=None,
        due_at=until,
        not_after=message.not_after,
        attempts=message.attempts - 1,
    )


def has_sent(
    session: Session,
    message: OutboxMessage,
    *,
    kinds: Collection[MessageKind],
    since: datetime,
) -> bool:
    """Whether the group has sent this recipient one of these kinds since then."""
    where = {
        "sig_id": message.sig_id,
        "recipient": message.recipient,
        "kind": sorted(kinds),
    }
    sent = {"state": MessageState.SENT, "sent_at": After(since)}
    return bool(column(session, OutboxRow.id, **where, **sent))


def hold(
    session: Session,
    message: OutboxMessage,
    *,
    worker: str,
    until: datetime,
    is_attempt: bool,
) -> bool:
    """Extend the lease of an uncertain message; the next claim looks it up.

    Returns:
        False if another worker has taken it over.
    """
    return _update_claimed(
        session,
        message,
        worker=worker,
        lease_until=until,
        attempts=_attempts(message, is_attempt=is_attempt),
    )


def _attempts(message: OutboxMessage, *, is_attempt: bool) -> int:
    """Return the number of attempts; claiming the message has already counted one."""
    return message.attempts if is_attempt else message.attempts - 1


def finish(
    session: Session,
    message: OutboxMessage,
    *,
    state: MessageState,
    worker: str,
    reason: str,
    now: datetime | None = None,
) -> bool:
    """Mark an unsent message as missed, cancelled or failed.

    With ``now``, ``lease_until`` records when that happened.

    Returns:
        False if another worker has taken it over.
    """
    ends: dict[str, Any] = {} if now is None else {"lease_until": now}
    return _update_claimed(
        session, message, worker=worker, state=state, reason=reason, **ends
    )


def cancel(session: Session, *keys: str, reason: str) -> bool:
    """Cancel pending messages; return whether there were any."""
    ended = {"state": MessageState.CANCELLED, "reason": reason}
    return update_rows(session, OutboxRow, ended, key=keys, state=MessageState.PENDING)


def set_thread_key(session: Session, message: OutboxMessage, key: str | None) -> bool:
    """Change what a pending message waits for; False if another worker came first."""
    return update_rows(
        session,
        OutboxRow,
        {"thread_key": key},
        id=message.id,
        state=MessageState.PENDING,
        thread_key=message.thread_key,
    )


def lock_pending(
    session: Session, sig_id: int, kind: MessageKind, *, recipient: str
) -> bool:
    """Stop a pending message being sent before the commit; False if there is none.

    One that another message has taken in is already on its way, and does not count.
    """
    pending = {"state": MessageState.PENDING}
    where = {"sig_id": sig_id, "kind": kind, "recipient": recipient}
    return update_rows(session, OutboxRow, pending, thread_key=None, **where, **pending)


def expire_held_messages(session: Session, now: datetime) -> int:
    """Mark as missed, and count, what expired while its group had no channel."""
    ended = {"state": MessageState.MISSED, "reason": SkipReason.NO_CHANNEL}
    statement = sa.update(OutboxRow).where(_is_missed(now)).values(ended)
    return int(session.connection().execute(statement).rowcount)


def has_expired_held_messages(session: Session, now: datetime) -> bool:
    """Whether any message expired while its group had no channel."""
    query = select(OutboxRow.id).where(_is_missed(now))
    return session.exec(query.limit(1)).first() is not None


def _is_missed(now: datetime) -> sa.ColumnElement[bool]:
    is_waiting = col(OutboxRow.state) == MessageState.PENDING
    return is_waiting & (col(OutboxRow.not_after) < now) & _waits_for_channel()


def readdress(session: Session, team_id: str, *, old: str, new: str) -> None:
    """Update pending and sent messages after a channel's id has changed.

    Only this workspace's groups are affected: another workspace that shares the channel
    may use the same id.
    """
    group_ids = column(session, SigRow.id, team_id=team_id)
    for name in ("recipient", "channel_id"):
        update_rows(session, OutboxRow, {name: new}, sig_id=group_ids, **{name: old})


def redirect(session: Session, sig_id: int, *, old: str, new: str) -> None:
    """Redirect a group's pending messages to its new channel.

    Claimed messages may already be in the old channel, so they are looked up there.
    """
    waiting = {"sig_id": sig_id, "recipient": old, "state": MessageState.PENDING}
    update_rows(session, OutboxRow, {"recipient": new}, **waiting)


def failure_notices(
    session: Session, sig_id: int, *, reason: str, reader: str
) -> list[OutboxMessage]:
    """Return a person's failure notices for one reason, newest first.

    A notice's object is the first failed message that it covers.
    """
    failed_ids = column(session, OutboxRow.id, sig_id=sig_id, reason=reason)
    notice = {"kind": MessageKind.DELIVERY_FAILED, "recipient": reader}
    return [
        *reversed(MESSAGES.all(session, sig_id=sig_id, object_id=failed_ids, **notice))
    ]


def failed_since(
    session: Session, sig_id: int, *, reason: str, since: datetime | None
) -> list[OutboxMessage]:
    """Return the messages that failed for a reason, ordered by due time."""
    where = {"state": MessageState.FAILED, "kind": Not(MessageKind.DELIVERY_FAILED)}
    if since is not None:
        where["lease_until"] = After(since)
    failed = MESSAGES.all(session, sig_id=sig_id, reason=reason, **where)
    return sorted(failed, key=lambda message: message.due_at)


def by_key(session: Session, key: str) -> OutboxMessage | None:
    return MESSAGES.first(session, key=key)


def with_reason(session: Session, message_id: int) -> tuple[OutboxMessage, str] | None:
    """Return a message and why it was not sent."""
    row = session.get(OutboxRow, message_id, populate_existing=True)
    return (_message(row), row.reason or "") if row else None


def overdue_since(session: Session, *, untried: bool = False) -> datetime | None:
    """Return the due time of the oldest unsent message; None if there is none.

    Messages held for a missing channel are ignored, and so are emails, which other mail
    servers may defer for days. ``untried`` also ignores messages that Slack has
    rejected.
    """
    waits = sa.or_(_waits_for_channel(), _waits_for_thread(), _IS_MAIL)
    query = select(col(OutboxRow.due_at)).where(_is_unsent(), ~waits)
    if untried:
        query = query.where(col(OutboxRow.first_tried_at).is_(None))
    return session.exec(query.order_by(col(OutboxRow.due_at)).limit(1)).first()


def next_due(session: Session, after: datetime) -> datetime | None:
    """Return when the next unsent message is due; None if there is none."""
    due_at = col(OutboxRow.due_at)
    query = select(due_at).where(_is_unsent(), due_at > after)
    return session.exec(query.order_by(due_at).limit(1)).first()


def _is_unsent() -> sa.TextClause:
    # Literal values, or the databases would not use the partial index.
    states = ", ".join(f"'{state.value}'" for state in _UNSENT)
    return sa.text(f"outbox.state IN ({states})")


@cache
def _waits_for_channel() -> sa.ColumnElement[bool]:
    """Whether it is addressed to a group channel that is currently unusable."""
    file_recipient = sa.literal(f"{FILE}:") + col(SigRow.channel_id)
    archived_group = select(SigRow.id).where(
        SigRow.id == OutboxRow.sig_id,
        col(OutboxRow.recipient).in_([col(SigRow.channel_id), file_recipient]),
        SigRow.state == SigState.ARCHIVED,
    )
    return archived_group.correlate(OutboxRow).exists()


@cache
def _waits_for_thread() -> sa.ColumnElement[bool]:
    """Whether it is a reply to a message that has not been posted yet."""
    parent = sa.inspect(OutboxRow).local_table.alias().c
    is_parent = parent.key == col(OutboxRow.thread_key), parent.state.in_(_UNSENT)
    # Not EXISTS, which makes PostgreSQL scan all unsent rows on each claim.
    unsent = sa.select(parent.id).where(*is_parent).correlate(OutboxRow)
    return unsent.scalar_subquery().is_not(None)


def _update_claimed(
    session: Session, message: OutboxMessage, *, worker: str, **values: Any
) -> bool:
    claimed = {"id": message.id, "claimed_by": worker, "state": MessageState.CLAIMED}
    return update_rows(session, OutboxRow, values, **claimed)


def _message(row: OutboxRow) -> OutboxMessage:
    kind = MessageKind(row.kind)
    sig_id = row.sig_id or 0
    return record_of(OutboxMessage, row, kind=kind, sig_id=sig_id)


MESSAGES = TableQuery(_message, OutboxRow)

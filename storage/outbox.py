"""The outbox: what must reach Slack exactly once, and how far each message is.

A message is claimed with a lease, posted, and confirmed. A claim whose lease ran out
may or may not have been posted: it comes back with ``is_uncertain`` set, and is looked
up in Slack before it is posted again.
"""

from collections.abc import Collection
from datetime import datetime, timedelta
from functools import cache
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.outbox import FILE, Message, MessageKind, MessageState
from bot.domain.sigs import SigState
from storage.conditions import After, Not
from storage.mapping import record_of
from storage.queries import ONE, Query, column
from storage.statements import insert_all_new, update_rows
from storage.tables import OutboxRow, SigRow

_IS_MAIL = col(OutboxRow.kind).in_(
    [MessageKind.MEETING_MAIL.value, MessageKind.LETTER.value]
)
_UNSENT = (MessageState.PENDING, MessageState.CLAIMED)
_SAID = (
    "key",
    "object_id",
    "recipient",
    "due_at",
    "not_after",
    "thread_ts",
    "thread_key",
)


def enqueue(session: Session, *messages: Message) -> bool:
    """Store messages with the change they tell about, in one statement.

    Returns:
        False when there is one with each of these keys, whatever became of it.
    """
    return bool(insert_all_new(session, OutboxRow, [*map(_values, messages)]))


def _values(message: Message) -> dict[str, Any]:
    said = {name: getattr(message, name) for name in _SAID}
    new = {"state": MessageState.PENDING, "attempts": 0, "uncertain": False}
    return said | new | {"kind": message.kind.value, "sig_id": message.sig_id or None}


def claim(
    session: Session,
    now: datetime,
    lease: timedelta,
    worker: str,
    *,
    without: Collection[str] = (),
    by_mail: bool | None = None,
) -> Message | None:
    """Take the message that has been due longest, for as long as the lease.

    Recipients ``without`` get nothing now, because Slack asks to wait with them.
    ``by_mail``: only e-mails, which may take long, or only what is none. One
    statement, so that two workers never take the same one; on PostgreSQL they do not
    wait for each other either.
    """
    values = {"now": now, "until": now + lease, "worker": worker, "without": [*without]}
    row = session.connection().execute(_claiming(by_mail=by_mail), values).first()
    return MESSAGES.of(row) if row else None


@cache
def _claiming(*, by_mail: bool | None) -> Any:
    now: Any = sa.bindparam("now", type_=sa.inspect(OutboxRow).c.due_at.type)
    without: Any = sa.bindparam("without", expanding=True)
    free = sa.or_(
        col(OutboxRow.state) == MessageState.PENDING,
        col(OutboxRow.lease_until) < now,
    )
    wanted = sa.func.coalesce(col(OutboxRow.retry_at), now) <= now
    waits = sa.or_(_waits_for_channel(), _waits_for_thread())
    goes_so = sa.true() if by_mail is None else _IS_MAIL if by_mail else ~_IS_MAIL
    chosen = (
        select(OutboxRow.id)
        .where(_is_unsent(), col(OutboxRow.due_at) <= now, free, wanted, ~waits)
        .where(col(OutboxRow.recipient).not_in(without), goes_so)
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
    message: Message,
    *,
    worker: str,
    ts: str,
    channel_id: str,
    now: datetime,
) -> bool:
    """Note that Slack has the message; False when another worker took it over."""
    return _settle(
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
    message: Message,
    *,
    worker: str,
    retry_at: datetime | None,
    is_try: bool = True,
) -> bool:
    """Put a message back that was surely not posted, for example after a 429.

    When it was due stays known: by that it is late or not. What was not refused for
    its own sake is no try.

    Returns:
        False when another worker took it over.
    """
    return _settle(
        session,
        message,
        worker=worker,
        state=MessageState.PENDING,
        uncertain=False,
        claimed_by=None,
        lease_until=None,
        retry_at=retry_at,
        attempts=message.attempts - (not is_try),
    )


def defer(session: Session, message: Message, *, worker: str, until: datetime) -> bool:
    """Put a message back with a later due time, so that it does not count as late."""
    return _settle(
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
    message: Message,
    *,
    kinds: Collection[MessageKind],
    since: datetime,
) -> bool:
    """Whether its recipient got one of these kinds from its group since a moment."""
    where = {
        "sig_id": message.sig_id,
        "recipient": message.recipient,
        "kind": sorted(kinds),
    }
    sent = {"state": MessageState.SENT, "sent_at": After(since)}
    return bool(column(session, OutboxRow.id, **where, **sent))


def hold(
    session: Session, message: Message, *, worker: str, until: datetime, is_try: bool
) -> bool:
    """Keep a message that may have been posted; then whoever is first looks it up.

    Returns:
        False when another worker took it over.
    """
    return _settle(
        session,
        message,
        worker=worker,
        lease_until=until,
        attempts=message.attempts - (not is_try),
    )


def finish(
    session: Session,
    message: Message,
    *,
    state: MessageState,
    worker: str,
    reason: str,
    now: datetime | None = None,
) -> bool:
    """End a message that is not sent: missed, cancelled or failed.

    With ``now`` its lease ends too, and says from then on when that was.

    Returns:
        False when another worker took it over.
    """
    ends: dict[str, Any] = {} if now is None else {"lease_until": now}
    return _settle(session, message, worker=worker, state=state, reason=reason, **ends)


def cancel(session: Session, *keys: str, reason: str) -> bool:
    """Cancel messages that nobody has begun to send; say whether there was one."""
    ended = {"state": MessageState.CANCELLED, "reason": reason}
    return update_rows(session, OutboxRow, ended, key=keys, state=MessageState.PENDING)


def lock_pending(
    session: Session, sig_id: int, kind: MessageKind, *, recipient: str
) -> bool:
    """Keep a waiting message from being sent before the commit; False: none waits."""
    pending = {"state": MessageState.PENDING}
    where = {"sig_id": sig_id, "kind": kind, "recipient": recipient}
    return update_rows(session, OutboxRow, pending, **where, **pending)


def miss_what_waits_too_long(session: Session, now: datetime) -> int:
    """End what became useless while its group had no channel; return how many."""
    ended = {"state": MessageState.MISSED, "reason": "the group had no channel"}
    statement = sa.update(OutboxRow).where(_is_missed(now)).values(ended)
    return int(session.connection().execute(statement).rowcount)


def is_anything_missed(session: Session, now: datetime) -> bool:
    """Whether something became useless while its group had no channel."""
    query = select(OutboxRow.id).where(_is_missed(now))
    return session.exec(query.limit(1)).first() is not None


def _is_missed(now: datetime) -> sa.ColumnElement[bool]:
    is_waiting = col(OutboxRow.state) == MessageState.PENDING
    return is_waiting & (col(OutboxRow.not_after) < now) & _waits_for_channel()


def readdress(session: Session, team_id: str, *, old: str, new: str) -> None:
    """Let what is to be sent to a channel, and what stands in it, follow its new id.

    Only what groups of this workspace say: one that shares the channel may know it by
    the same id.
    """
    ours = column(session, SigRow.id, team_id=team_id)
    for place in ("recipient", "channel_id"):
        update_rows(session, OutboxRow, {place: new}, sig_id=ours, **{place: old})


def redirect(session: Session, sig_id: int, *, old: str, new: str) -> None:
    """Send to another channel what nobody has begun to send to a group's old one.

    What was begun may stand there already, and is looked up there.
    """
    waiting = {"sig_id": sig_id, "recipient": old, "state": MessageState.PENDING}
    update_rows(session, OutboxRow, {"recipient": new}, **waiting)


def notices_of(
    session: Session, sig_id: int, *, reason: str, reader: str
) -> list[Message]:
    """Return what somebody is told of messages that failed for a reason, latest first.

    A notice names the first message that it is about as its object.
    """
    about = column(session, OutboxRow.id, sig_id=sig_id, reason=reason)
    told = {"kind": MessageKind.DELIVERY_FAILED, "recipient": reader}
    return [*reversed(MESSAGES.all(session, sig_id=sig_id, object_id=about, **told))]


def failed_since(
    session: Session, sig_id: int, *, reason: str, since: datetime | None
) -> list[Message]:
    """Return what failed for a reason, in the order of when it was due."""
    where = {"state": MessageState.FAILED, "kind": Not(MessageKind.DELIVERY_FAILED)}
    if since is not None:
        where["lease_until"] = After(since)
    found = MESSAGES.all(session, sig_id=sig_id, reason=reason, **where)
    return sorted(found, key=lambda each: each.due_at)


def by_key(session: Session, key: str) -> Message | None:
    """Return the message with this key."""
    return MESSAGES.first(session, key=key)


def with_reason(session: Session, message_id: int) -> tuple[Message, str] | None:
    """Return a message and why it was not sent."""
    row = session.get(OutboxRow, message_id, populate_existing=True)
    return (_message(row), row.reason or "") if row else None


def overdue_since(session: Session, *, untried: bool = False) -> datetime | None:
    """Return when the oldest unsent message was or is due; None when all are sent.

    What waits until its group has a channel again is not counted, nor are e-mails:
    other people's mail servers may want to see them again for days. ``untried`` leaves
    out what Slack has refused as well.
    """
    waits = sa.or_(_waits_for_channel(), _waits_for_thread(), _IS_MAIL)
    query = select(col(OutboxRow.due_at)).where(_is_unsent(), ~waits)
    if untried:
        query = query.where(col(OutboxRow.first_tried_at).is_(None))
    return session.exec(query.order_by(col(OutboxRow.due_at)).limit(1)).first()


def _is_unsent() -> sa.TextClause:
    # Written with literal values: only then do both databases see that the partial
    # index answers the question.
    states = ", ".join(f"'{state.value}'" for state in _UNSENT)
    return sa.text(f"outbox.state IN ({states})")


@cache
def _waits_for_channel() -> sa.ColumnElement[bool]:
    """Whether it goes to the channel of a group that has none it can use now."""
    shelf = sa.literal(f"{FILE}:") + col(SigRow.channel_id)
    homeless = select(SigRow.id).where(
        SigRow.id == OutboxRow.sig_id,
        col(OutboxRow.recipient).in_([col(SigRow.channel_id), shelf]),
        SigRow.state == SigState.ARCHIVED,
    )
    return homeless.correlate(OutboxRow).exists()


@cache
def _waits_for_thread() -> sa.ColumnElement[bool]:
    """Whether it answers a message that is not posted yet."""
    parent = sa.inspect(OutboxRow).local_table.alias().c
    is_it = parent.key == col(OutboxRow.thread_key), parent.state.in_(_UNSENT)
    # Not EXISTS, for which PostgreSQL reads all that is unsent at each claim.
    unsent = sa.select(parent.id).where(*is_it).correlate(OutboxRow)
    return unsent.scalar_subquery().is_not(None)


def _settle(session: Session, message: Message, *, worker: str, **values: Any) -> bool:
    mine = {"id": message.id, "claimed_by": worker, "state": MessageState.CLAIMED}
    return update_rows(session, OutboxRow, values, **mine)


def _message(row: OutboxRow) -> Message:
    kind, sig_id = MessageKind(row.kind), row.sig_id or 0
    return record_of(Message, row, kind=kind, sig_id=sig_id)


MESSAGES = Query(_message, OutboxRow)

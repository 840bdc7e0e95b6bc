"""Outbox use cases: failed deliveries, threads, lost channels and backlog."""

from dataclasses import replace
from datetime import datetime, timedelta
from itertools import takewhile

from sqlmodel import Session

from bot.domain.common.clock import Clock
from bot.domain.common.outbox import FILE, MessageKind, MessageState, OutboxMessage
from bot.domain.common.permissions import Role
from bot.domain.group.keys import NotReachedKey
from bot.domain.group.models import ChannelState, ChannelStatus, PersonState
from bot.domain.whitepaper import colours
from bot.services.group import setup
from bot.services.group.unit_of_work import UnitOfWork, message_loader
from storage.common import outbox
from storage.common.database import Database
from storage.group import members as member_rows
from storage.group import sigs as sig_rows
from storage.whitepaper import papers as paper_rows

_LEADERS = (Role.CHAIR, Role.SECRETARIAT)
# A persistent failure is reported at most this often.
_REPORT_INTERVAL = timedelta(days=7)


def fail(
    db: Database, message: OutboxMessage, *, worker: str, reason: str, now: datetime
) -> None:
    """Mark a message as failed; notify the chair and secretariat once per cause.

    Further failures with the same cause within a week are reported together later. A
    notice that itself fails is retried daily for a week.
    """
    with db.begin() as session:
        is_claimed = outbox.finish(
            session,
            message,
            state=MessageState.FAILED,
            worker=worker,
            reason=reason,
            now=now,
        )
        if not is_claimed:
            return
        if message.kind is MessageKind.DELIVERY_FAILED:
            _retry_notice(session, message, now=now)
            return
        for leader in member_rows.members_with(session, message.sig_id, _LEADERS):
            if leader.user_id is not None:
                _report_failure(
                    session, message, leader.user_id, reason=reason, now=now
                )


def _report_failure(
    session: Session,
    message: OutboxMessage,
    recipient: str,
    *,
    reason: str,
    now: datetime,
) -> None:
    """Notify someone of a failure, unless a pending notice already covers it."""
    notices = outbox.failure_notices(
        session, message.sig_id, reason=reason, reader=recipient
    )
    if notices and notices[0].state is MessageState.PENDING:
        return
    not_failed = [n for n in notices if n.state is not MessageState.FAILED]
    due_at = max(now, not_failed[0].due_at + _REPORT_INTERVAL) if not_failed else now
    _enqueue_notice(
        session, message, recipient, reason=reason, number=len(notices), due_at=due_at
    )


def _retry_notice(session: Session, notice: OutboxMessage, *, now: datetime) -> None:
    """Retry a failed notice tomorrow, unless it has been failing for a week."""
    failure = outbox.with_reason(session, notice.object_id)
    if failure is None:
        return
    first, reason = failure
    notices = outbox.failure_notices(
        session, notice.sig_id, reason=reason, reader=notice.recipient
    )
    failed = list(takewhile(lambda n: n.state is MessageState.FAILED, notices))
    if len(failed) < _REPORT_INTERVAL.days:
        _enqueue_notice(
            session,
            first,
            notice.recipient,
            reason=reason,
            number=len(notices),
            due_at=now + timedelta(days=1),
        )


def _enqueue_notice(
    session: Session,
    message: OutboxMessage,
    recipient: str,
    *,
    reason: str,
    number: int,
    due_at: datetime,
) -> None:
    """Enqueue a notice; concurrent workers compute the same key, so one is sent."""
    outbox.enqueue(
        session,
        OutboxMessage(
            key=f"failed:{message.sig_id}:{reason}:{recipient}:{number + 1}",
            kind=MessageKind.DELIVERY_FAILED,
            sig_id=message.sig_id,
            object_id=message.id,
            recipient=recipient,
            due_at=due_at,
            not_after=due_at + timedelta(days=7),
        ),
    )


def failures(
    db: Database, notice: OutboxMessage
) -> tuple[list[OutboxMessage], str] | None:
    """Return the failed messages that a notice covers, and the reason."""
    with db.read() as session:
        failure = outbox.with_reason(session, notice.object_id)
        if failure is None:
            return None
        first, reason = failure
        notices = outbox.failure_notices(
            session, notice.sig_id, reason=reason, reader=notice.recipient
        )
        sent = [n for n in notices if n.id < notice.id and n.ts is not None]
        since = sent[0].first_tried_at if sent else None
        similar = outbox.failed_since(
            session, notice.sig_id, reason=reason, since=since
        )
    return [first, *(m for m in similar if m.id != first.id)], reason


@message_loader
def load_not_reached(
    work: UnitOfWork, notice: OutboxMessage
) -> tuple[MessageKind, list[str]] | None:
    """Return the kind of a message, and the names of those who did not get it."""
    key = NotReachedKey.parse(notice.key)
    directory = work.directory()
    names = []
    for person_id in sorted(key.people):
        person = member_rows.person(work.session, person_id)
        title = directory.names.get(directory.people.get(person_id, ""))
        if person.state is not PersonState.ERASED:
            names.append(person.display_name or f"the {title or 'former member'}")
    return (key.kind, names) if names else None


@message_loader
def load_accent(work: UnitOfWork, _message: OutboxMessage) -> str:
    """Return the group's colour, for a chart that follows a message."""
    paper = paper_rows.paper(work.session, work.sig.id)
    return colours.accent(paper.accent if paper else None)


def thread_of(db: Database, message: OutboxMessage) -> tuple[str, str] | None:
    """Return the channel and thread for a reply; None if its parent was never posted.

    A reply to a reply goes into the same thread: Slack has no nested threads.
    """
    with db.read() as session:
        parent = outbox.by_key(session, message.thread_key or "")
        if parent is None or parent.ts is None or parent.channel_id is None:
            return None
        while parent.thread_key is not None and parent.thread_ts is None:
            above = outbox.by_key(session, parent.thread_key)
            if above is None or above.ts is None:
                break
            parent = replace(above, channel_id=parent.channel_id)
    return str(parent.channel_id), parent.thread_ts or str(parent.ts)


def channel_lost(
    db: Database, clock: Clock, message: OutboxMessage, status: ChannelStatus
) -> bool:
    """Record that a message's channel was archived or lost.

    Returns True for a group's own channel. Its messages are then held, as they are
    after the corresponding Slack event, and the chair and secretariat are notified
    once.
    """
    # A reply goes to its thread, which a move leaves in the old channel.
    thread = thread_of(db, message)
    channel_id = (thread[0] if thread else message.recipient).removeprefix(f"{FILE}:")
    with db.read() as session:
        sig = sig_rows.get(session, message.sig_id) if message.sig_id else None
    if sig is None or sig.team_id is None or sig.channel_id != channel_id:
        return False
    setup.record_state(
        db,
        clock,
        team_id=sig.team_id,
        channel_id=channel_id,
        state=ChannelState(status=status),
    )
    return True


def expire_held_messages(db: Database, now: datetime) -> None:
    """Mark as missed the messages that expired while their group had no channel."""
    with db.read() as session:
        has_expired = outbox.has_expired_held_messages(session, now)
    if has_expired:
        with db.begin() as session:
            outbox.expire_held_messages(session, now)


def overdue_since(db: Database, *, untried: bool = False) -> datetime | None:
    """Return when the oldest unsent message was due."""
    with db.read() as session:
        return outbox.overdue_since(session, untried=untried)

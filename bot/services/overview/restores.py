"""What follows a restore: the channel's notice, and which old posts still apply."""

from datetime import timedelta

from bot.domain.common.clock import Clock
from bot.domain.common.lineage import Epoch
from bot.domain.common.outbox import MessageKind, MessageState, OutboxMessage
from bot.services.group.unit_of_work import UnitOfWork, message_loader
from bot.services.meetings import rsvps
from storage.common import epochs, outbox
from storage.common.conditions import Before
from storage.common.database import Database
from storage.group import sigs as sig_rows
from storage.meetings import records as meeting_rows

# These posts may show votes, answers or an outcome that have been lost.
_REFRESHES = {
    MessageKind.DECISION_RECORDED: MessageKind.DECISION_REFRESH,
    MessageKind.POLL_OPENED: MessageKind.POLL_REFRESH,
    MessageKind.CALL_OPENED: MessageKind.CALL_REFRESH,
    MessageKind.ACTION_RECORDED: MessageKind.ACTION_REFRESH,
}
_REFRESHED_FOR = timedelta(days=60)
# However often these are updated, their buttons stay with the same record.
_ABOUT_ONE_RECORD = {
    *_REFRESHES,
    *rsvps.SHOWN_IN,
    MessageKind.MEETING_NUDGE,
    MessageKind.POLL_REMINDER,
    MessageKind.CALL_ASKED,
    MessageKind.CALL_REMINDER,
    MessageKind.ROUND_OPENED,
    MessageKind.ROUND_REMINDER,
    MessageKind.PRACTICE_SUBMITTED,
}


def announce(db: Database, clock: Clock) -> None:
    """Tell each channel which period is missing, and update its recent posts."""
    with db.begin() as session:
        lineage = epochs.lineage(session)
        for sig in sig_rows.all_sigs(session):
            work = UnitOfWork(session=session, sig=sig, now=clock())
            key = f"restored:{sig.id}:{lineage.stamp}"
            work.notify_channel(MessageKind.RESTORED, len(lineage.restores), key=key)
            _refresh_posts(work, lineage.restores[-1])


def _refresh_posts(work: UnitOfWork, restore: Epoch) -> None:
    where = {"sig_id": work.sig.id, "kind": set(_REFRESHES), "state": MessageState.SENT}
    for post in outbox.MESSAGES.all(work.session, **where):
        if post.due_at > restore.data_from - _REFRESHED_FOR:
            key = f"{post.key}:restored:{restore.token}"
            work.notify_channel(_REFRESHES[post.kind], post.object_id, key=key)
    for meeting in meeting_rows.all_meetings(work.session, work.sig.id):
        if meeting.is_upcoming:
            rsvps.refresh_counts(work, meeting)


@message_loader
def load_restore(work: UnitOfWork, message: OutboxMessage) -> Epoch:
    """Return the restore that a notice is about."""
    return epochs.lineage(work.session).epochs[message.object_id]


def has_survived(db: Database, restore: Epoch, *, channel: str, ts: str) -> bool:
    """Whether a post is about one record, which came from the backup."""
    with db.read() as session:
        posts = outbox.MESSAGES.all(
            session,
            kind=_ABOUT_ONE_RECORD,
            channel_id=channel,
            ts=ts,
            created_at=Before(restore.started_at),
        )
    return bool(posts)


def has_other_post(db: Database, *, key: str, ts: str) -> bool:
    """Whether this database has used a post's key for a post of its own."""
    with db.read() as session:
        own = outbox.by_key(session, key)
    return own is not None and own.ts not in {None, ts}

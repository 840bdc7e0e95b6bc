"""The heartbeat: detects downtime and notifies each chair of it once."""

from datetime import UTC, datetime, timedelta

from bot.domain.common.outbox import LATE, Downtime, MessageKind, OutboxMessage
from bot.domain.common.permissions import LEADERS, Role
from bot.domain.overview.keys import DowntimeKey
from bot.services.group.unit_of_work import UnitOfWork, message_loader
from storage.common import heartbeat
from storage.common.database import Database
from storage.group import members as member_rows
from storage.group import sigs as sig_rows


def beat(db: Database, now: datetime, *, is_ready: bool) -> None:
    """Record this process's heartbeat; there is no downtime while any one is ready.

    It always writes, so that a full disk is noticed before a user's form fails.
    """
    with db.begin() as session:
        since = heartbeat.beat(session, now, is_ready=is_ready)
        if is_ready and now - since > LATE:
            for sig in sig_rows.all_sigs(session):
                _notify_chair(UnitOfWork(session=session, sig=sig, now=now), since)


def _notify_chair(work: UnitOfWork, since: datetime) -> None:
    if chair := member_rows.first_with(
        work.session, work.sig.id, [Role.CHAIR], LEADERS
    ):
        seconds_down = int((work.now - since).total_seconds())
        key = str(DowntimeKey(sig_id=work.sig.id, since=int(since.timestamp())))
        # By then the delayed messages have been sent or marked as missed.
        due = work.now + timedelta(minutes=2)
        work.notify_user(chair, MessageKind.ABSENCE, seconds_down, key=key, due=due)


@message_loader
def load_downtime(work: UnitOfWork, message: OutboxMessage) -> Downtime:
    """Return the downtime period and how many messages were late or missed."""
    since = datetime.fromtimestamp(DowntimeKey.parse(message.key).since, UTC)
    until = since + timedelta(seconds=message.object_id)
    late, missed = heartbeat.late_and_missed(
        work.session, work.sig.id, since - LATE, until
    )
    return Downtime(work.sig.name, since, until, late, missed)

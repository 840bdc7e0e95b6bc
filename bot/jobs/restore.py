"""Restores a backup and plans the work that has become due since."""

from collections.abc import Callable
from contextlib import closing
from datetime import datetime, timedelta
from pathlib import Path
from time import monotonic, sleep

import sqlalchemy as sa
from sqlmodel import Session

from bot.domain.common.clock import Clock
from bot.domain.common.errors import ConvenorError
from bot.jobs.periodic import PeriodicJobs
from bot.sandbox import limited
from bot.services.overview import restores
from storage import migrate
from storage.common import archives, epochs, heartbeat, integrity, outbox_plans
from storage.common.database import Database, open_database
from storage.group import restored_links

# Three of the bot's heartbeats.
SILENCE = timedelta(seconds=15)
_POLL_SECONDS = 0.1
_STILL_RUNNING = (
    "Convenor is still running on this database, so nothing was changed. Stop it "
    "first, for example with: sudo systemctl stop convenor"
)


def require_stopped(url: str, clock: Clock, *, on_wait: Callable[[], None]) -> None:
    """Check that no bot uses the database, by watching a recent heartbeat.

    Unlike a lock, this also finds an earlier version, and one behind PgBouncer.

    Raises:
        ConvenorError: a bot is running.
    """
    if migrate.present(url) is None:
        return
    with closing(open_database(url)) as db:
        first = _last_beat(db)
        if first is None or clock() - first >= SILENCE:
            return
        on_wait()
        remaining = min(SILENCE, first + SILENCE - clock())
        deadline = monotonic() + remaining.total_seconds()
        while monotonic() < deadline:
            sleep(_POLL_SECONDS)
            if _last_beat(db) != first:
                raise ConvenorError(_STILL_RUNNING)


def _last_beat(db: Database) -> datetime | None:
    with db.read() as session:
        return heartbeat.last_beat(session)


def restore(url: str, clock: Clock, file: Path, *, is_salvaged: bool = False) -> None:
    """Replace the database with a backup.

    Messages that have become due since may already be in Slack, so they are looked up
    there before being posted.
    """
    made_at = archives.read_manifest(file).moment

    def start_epoch(connection: sa.Connection) -> None:
        with Session(connection) as session:
            epoch = epochs.add_restore(
                session, made_at=made_at, now=clock(), is_incomplete=is_salvaged
            )
            restored_links.extend_secrets(session, epoch)
            if any(each.is_incomplete for each in epochs.lineage(session).restores):
                integrity.skip_ids(connection)

    with limited(file.stat().st_size):
        archives.load(url, file, finish=start_epoch)
    with closing(open_database(url, clock=clock)) as db:
        PeriodicJobs(db, clock).run()
        with db.begin() as session:
            outbox_plans.mark_due_as_uncertain(session, since=made_at, now=clock())
        restores.announce(db, clock)

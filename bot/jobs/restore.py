"""Restores a backup and plans the work that has become due since."""

from contextlib import closing
from datetime import datetime
from pathlib import Path

from bot.domain.common.clock import Clock
from bot.jobs.periodic import PeriodicJobs
from bot.sandbox import limited
from storage.common import archives, outbox_plans
from storage.common.database import open_database


def restore(url: str, clock: Clock, file: Path) -> None:
    """Replace the database with a backup.

    Messages that have become due since may already be in Slack, so they are looked up
    there before being posted.
    """
    made_at = archives.read_manifest(file).made_at
    with limited(file.stat().st_size):
        archives.load(url, file)
    with closing(open_database(url, clock=clock)) as db:
        PeriodicJobs(db, clock).run()
        with db.begin() as session:
            since = datetime.fromisoformat(made_at) if made_at else None
            outbox_plans.mark_due_as_uncertain(session, since=since, now=clock())

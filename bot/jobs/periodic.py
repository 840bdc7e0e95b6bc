"""Runs the periodic jobs of all features."""

import random
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import partial

from bot.domain.common.clock import Clock
from bot.domain.group.models import Sig
from bot.features.registry import FEATURES
from storage.common.database import Database
from storage.group import sigs as sig_rows

PeriodicTask = Callable[[], object]
# Keeps a round short however many groups there are: with 100, each gets its turn once
# in five rounds.
GROUPS_PER_ROUND = 20


@dataclass(slots=True)
class PeriodicJobs:
    """Yields the periodic jobs at most once per ``interval``, however often polled.

    Groups are processed in batches, so that a round never delays messages for long.
    The features' jobs change records as time passes, so they need a trusted clock.
    """

    db: Database
    clock: Clock
    interval: timedelta = timedelta(seconds=30)
    last_run_at: datetime | None = None
    pending_ids: list[int] = field(default_factory=list)
    is_clock_trusted: Callable[[], bool] = lambda: True

    def due_tasks(self) -> Iterator[PeriodicTask]:
        """Yield the jobs if the interval has passed or the clock was set back."""
        now = self.clock()
        if (
            self.last_run_at
            and self.last_run_at <= now < self.last_run_at + self.interval
        ):
            return
        self.last_run_at = now
        with self.db.read() as session:
            if not self.pending_ids:
                self.pending_ids = [*sig_rows.ids(session)]
                # So that several processes, or a restarted one, begin with different
                # groups.
                random.shuffle(self.pending_ids)
            groups = sig_rows.all_sigs(session, self.pending_ids[:GROUPS_PER_ROUND])
        del self.pending_ids[:GROUPS_PER_ROUND]
        yield from self.tasks(groups)

    def tasks(self, groups: Sequence[Sig]) -> Iterator[PeriodicTask]:
        """Yield each job separately, so that one failure does not block the others."""
        if not self.is_clock_trusted():
            return
        for sig in groups:
            for feature in FEATURES:
                for group_job in feature.group_jobs:
                    yield partial(group_job, self.db, self.clock, sig)
        for feature in FEATURES:
            for job in feature.jobs:
                yield partial(job, self.db, self.clock)

    def run(self) -> None:
        """Run all jobs now, for all groups."""
        with self.db.read() as session:
            groups = sig_rows.all_sigs(session)
        for task in self.tasks(groups):
            task()

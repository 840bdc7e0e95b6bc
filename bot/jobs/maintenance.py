"""Slow periodic jobs, which must not delay messages."""

import threading
from collections.abc import Callable, Iterator, Sequence
from datetime import date, datetime, timedelta
from functools import partial
from pathlib import Path

from bot.domain.group.models import Sig
from bot.jobs import erasures
from bot.jobs.periodic import PeriodicJobs, PeriodicTask
from bot.services.overview import backups, privacy
from bot.services.overview.search import refresh_index, refresh_vectors
from bot.slack import group_pages, member_sync, name_refresh
from bot.slack.deps import Deps

_BACKUP_OVERDUE = timedelta(hours=26)


class MaintenanceJobs(PeriodicJobs):
    """Runs in its own thread; ``folder`` is for the nightly backups, if enabled."""

    def __init__(
        self,
        deps: Deps,
        folder: Path | None,
        *,
        is_clock_trusted: Callable[[], bool] = lambda: True,
        recheck_mail: PeriodicTask = lambda: None,
    ) -> None:
        super().__init__(*deps.db_and_clock, is_clock_trusted=is_clock_trusted)
        self._deps = deps
        self._folder = folder
        self._recheck_mail = recheck_mail
        self._backed_up_at: datetime | None = None
        self._started_on: dict[str, date] = {}
        self._retry_backup_at: datetime | None = None
        self._compared_at: datetime | None = None
        self._compare_after = timedelta()
        self._compared_channels = set[str | None]()
        self._lock = threading.Lock()

    def tasks(self, groups: Sequence[Sig]) -> Iterator[PeriodicTask]:
        context = self._deps.db_and_clock
        retention = self._deps.retention
        tasks: list[PeriodicTask] = [
            # First, so that no alarm goes to a dead account.
            partial(self._compare_members, {sig.channel_id for sig in groups}),
            partial(name_refresh.refresh, self._deps),
            partial(refresh_index, self._deps.db),
            *(partial(group_pages.refresh, self._deps, sig) for sig in groups),
            partial(erasures.finish, self._deps),
            self._back_up,
            partial(self._run_daily, "mail", self._recheck_mail),
        ]
        if self.is_clock_trusted():
            sweep = partial(privacy.delete_expired, *context, retention)
            tasks.append(partial(self._run_daily, "sweep", sweep))
        tasks.append(partial(refresh_vectors, self._deps.db))
        for task in tasks:
            yield partial(self._run_locked, task)

    def _run_locked(self, task: PeriodicTask) -> None:
        """Serialise ``run`` with the background thread."""
        with self._lock:
            task()

    def _compare_members(self, channels: set[str | None]) -> None:
        """Compare at start, daily and in a new channel; hourly after a failure."""
        now = self.clock()
        last = self._compared_at if channels <= self._compared_channels else None
        if last and abs(now - last) < self._compare_after:
            return
        self._compared_channels = channels
        self._compared_at = now
        self._compare_after = timedelta(hours=1)
        if member_sync.compare_all(self._deps):
            self._compare_after = timedelta(days=1)

    def _back_up(self) -> None:
        """Back up once a day; after a failure, try again every hour."""
        now = self.clock()
        days = self._deps.retention.backups if self.is_clock_trusted() else None
        is_retry = self._retry_backup_at is not None and self._retry_backup_at <= now
        if is_retry or self._started_on.get("backup") != now.date():
            self._started_on["backup"] = now.date()
            self._retry_backup_at = now + timedelta(hours=1)
            is_good = False
            try:
                is_good = backups.nightly(
                    *self._deps.db_and_clock, self._folder, days=days
                )
            finally:
                self._backed_up_at = now if is_good else None
            if is_good:
                self._retry_backup_at = None

    def is_backed_up(self) -> bool:
        """Whether the latest nightly run succeeded, and the next is not overdue."""
        last = self._backed_up_at
        return last is not None and self.clock() - last < _BACKUP_OVERDUE

    def _run_daily(self, name: str, task: PeriodicTask) -> None:
        today = self.clock().date()
        if self._started_on.get(name) != today:
            self._started_on[name] = today
            task()

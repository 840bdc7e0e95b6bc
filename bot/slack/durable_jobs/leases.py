"""The jobs that this process holds: recorded, renewed, finished or handed back."""

import logging
import uuid
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import timedelta
from typing import Any

from bot.domain.common.clock import Clock
from bot.domain.common.errors import NotSavedError
from bot.domain.common.jobs import JobRecord
from storage.common import jobs
from storage.common.database import Database

logger = logging.getLogger(__name__)


@dataclass(slots=True)
class JobLeases:
    """Shared by all threads. A job goes on when the database cannot be written."""

    db: Database
    clock: Clock
    lease: timedelta
    worker: str = field(default_factory=lambda: uuid.uuid4().hex)
    held: set[str] = field(default_factory=set)
    unrecorded: set[str] = field(default_factory=set)

    def add(
        self,
        team_id: str | None,
        request: Mapping[str, Any],
        *,
        must_survive: bool = False,
    ) -> JobRecord:
        """Record a job that this process is about to run.

        Raises:
            NotSavedError: it ``must_survive`` a restart, and cannot be recorded.
        """
        now = self.clock()
        key = uuid.uuid4().hex
        job = JobRecord(key=key, team_id=team_id, request=request, created_at=now)
        self.held.add(key)
        try:
            with self.db.begin() as session:
                jobs.add(session, job, self.worker, now + self.lease)
        except NotSavedError:
            if must_survive:
                self.held.discard(key)
                raise
            logger.warning("A job could not be recorded; it won't survive a restart.")
            self.unrecorded.add(key)
        return job

    def claim(self) -> JobRecord | None:
        """Take over the oldest job whose lease has run out."""
        now = self.clock()
        held = set(self.held)
        with self.db.read() as session:
            expired = [row.key for row in jobs.expired(session, now)]
        for key in (key for key in expired if key not in held):
            with self.db.begin() as session:
                until = now + self.lease
                job = jobs.claim(session, key, self.worker, now=now, until=until)
            if job is not None:
                self.held.add(key)
                return job
        return None

    def save_progress(self, key: str, **progress: Any) -> bool:
        """Save a job's progress; False if it has passed to another process."""
        if key in self.unrecorded:
            return True
        until = self.clock() + self.lease
        with suppress(NotSavedError), self.db.begin() as session:
            return jobs.update(session, key, self.worker, lease_until=until, **progress)
        return True

    def renew(self) -> None:
        """Extend the leases of all jobs that are running or queued here."""
        self._update_all(lease_until=self.clock() + self.lease)

    def release(self) -> None:
        """Hand unfinished jobs back, so that the next process need not wait."""
        self._update_all(claimed_by=None, lease_until=self.clock() - self.lease)

    def finish(self, key: str, *, retry: bool = False) -> None:
        """End a job; with ``retry`` it runs again once its lease has expired."""
        try:
            if not retry:
                with self.db.begin() as session:
                    jobs.remove(session, key, self.worker)
        except NotSavedError:
            logger.warning("A finished job could not be removed; it will be repeated.")
        finally:
            self.held.discard(key)
            self.unrecorded.discard(key)

    def _update_all(self, **values: Any) -> None:
        if keys := set(self.held):
            with suppress(NotSavedError), self.db.begin() as session:
                jobs.update(session, keys, self.worker, **values)

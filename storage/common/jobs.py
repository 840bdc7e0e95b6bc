"""Rows of long-running jobs. Only the worker that holds the lease changes one."""

from collections.abc import Collection
from datetime import datetime
from typing import Any

from sqlmodel import Session

from bot.domain.common.jobs import JobRecord
from storage.common.conditions import Before
from storage.common.mapping import values_of
from storage.common.queries import TableQuery
from storage.common.statements import delete_rows, insert_new, update_rows
from storage.tables import JobRow

_JOBS = TableQuery(JobRecord, JobRow, "created_at")


def add(session: Session, job: JobRecord, worker: str, until: datetime) -> None:
    """Store a new job, leased to the worker that is about to run it."""
    values = values_of(job, JobRow)
    insert_new(session, JobRow, claimed_by=worker, lease_until=until, **values)


def any_unfinished(session: Session) -> bool:
    """Return whether a job is running, queued or waiting to be resumed."""
    return _JOBS.first(session) is not None


def expired(session: Session, now: datetime) -> Collection[JobRecord]:
    """Return the jobs whose lease has run out, oldest first."""
    return _JOBS.all(session, lease_until=Before(now))


def claim(
    session: Session, key: str, worker: str, *, now: datetime, until: datetime
) -> JobRecord | None:
    """Take over an expired job; None if another worker was faster."""
    lease = {"claimed_by": worker, "lease_until": until}
    if not update_rows(session, JobRow, lease, key=key, lease_until=Before(now)):
        return None
    (job,) = _JOBS.all(session, key=key)
    update(session, key, worker, attempts=job.attempts + 1)
    return _JOBS.all(session, key=key)[0]


def update(
    session: Session, keys: str | Collection[str], worker: str, **values: Any
) -> bool:
    """Change jobs that this worker holds; False if it holds none of them."""
    return update_rows(session, JobRow, values, key=keys, claimed_by=worker)


def remove(session: Session, key: str, worker: str) -> None:
    """Delete a finished job."""
    delete_rows(session, JobRow, key=key, claimed_by=worker)

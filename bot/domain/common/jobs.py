"""Long-running jobs, persisted so that they survive a restart."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any

# The job itself may be what crashes the process, so retries are limited.
MAX_ATTEMPTS = 4
# After this long, no one is still waiting for the draft or publication.
MAX_AGE = timedelta(days=1)


@dataclass(frozen=True, slots=True, kw_only=True)
class JobRecord:
    """A job and the Slack request that restarts it.

    ``channel_id`` and ``ts`` locate its progress message. ``is_uploading`` is set
    before files are sent, so Slack may already have them.
    """

    key: str
    team_id: str | None
    request: Mapping[str, Any] = field(repr=False)
    created_at: datetime
    attempts: int = 1
    channel_id: str | None = None
    ts: str | None = None
    is_uploading: bool = False

    def is_abandoned(self, now: datetime) -> bool:
        """Return whether to report the interruption instead of retrying."""
        return self.attempts > MAX_ATTEMPTS or now - self.created_at > MAX_AGE

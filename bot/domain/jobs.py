"""Long-running work that is recorded so that it survives a restart."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any

# A job may be what kills the process, so it is not started again for ever.
MAX_ATTEMPTS = 4
# After that, nobody expects a draft or a publication any more.
MAX_AGE = timedelta(days=1)


@dataclass(frozen=True, slots=True, kw_only=True)
class JobRecord:
    """A job, with the Slack request that starts it again.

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
        """Whether to report the interruption instead of trying again."""
        return self.attempts > MAX_ATTEMPTS or now - self.created_at > MAX_AGE

"""Holds what newcomers type into the practice form.

Nothing is written to the database before someone joins, so it is kept in memory only.
`form_drafts` cannot hold it, as its rows belong to a stored person.
"""

import threading
from datetime import datetime, timedelta
from typing import NamedTuple

from bot.domain.practices import ShortFormAnswers

# Someone who never joins must not have their text kept until the next restart.
_MAX_AGE = timedelta(days=1)
# A group's id and a Slack user id.
_Key = tuple[int, str]


class _Entry(NamedTuple):
    """``answers`` is None once shared, so that input which arrives late is ignored."""

    answers: ShortFormAnswers | None
    saved_at: datetime
    ts: float = 0


class NewcomerDrafts:
    """Unsubmitted answers by group and user; thread-safe."""

    def __init__(self) -> None:
        self._entries: dict[_Key, _Entry] = {}
        self._lock = threading.Lock()

    def get(self, key: _Key, now: datetime) -> ShortFormAnswers | None:
        """Return a user's answers, and forget everyone's expired ones."""
        with self._lock:
            for other, stored in list(self._entries.items()):
                if now - stored.saved_at > _MAX_AGE:
                    del self._entries[other]
            entry = self._entries.get(key)
        return entry.answers if entry else None

    def save(
        self,
        key: _Key,
        answers: ShortFormAnswers,
        now: datetime,
        ts: float | None = None,
    ) -> None:
        """Replace a user's answers, unless discarded or newer than Slack's ``ts``."""
        with self._lock:
            entry = self._entries.get(key, _Entry(answers, now))
            ts = ts or entry.ts
            if entry.answers is not None and ts >= entry.ts:
                self._entries[key] = _Entry(answers, now, ts)

    def discard(self, key: _Key, now: datetime) -> None:
        """Forget answers that have been stored as a practice."""
        with self._lock:
            self._entries[key] = _Entry(None, now)

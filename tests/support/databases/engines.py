"""Database engines reused across tests."""

import sqlalchemy as sa

from bot.domain.common.clock import Clock, system_clock
from storage.common.database import Database, open_database


class Engines:
    """Opens databases, reusing engines for their compiled statement cache.

    Each test gets its own ``Database``, because the application's per-database caches
    (such as texts for similarity checks) would be stale.
    """

    def __init__(self) -> None:
        self._cache: dict[tuple[str, Clock], sa.Engine] = {}

    def open(self, url: str, *, clock: Clock = system_clock) -> Database:
        """Return the database at a URL with its current contents."""
        if (url, clock) not in self._cache:
            self._cache[url, clock] = open_database(url, clock=clock)._engine
        return Database(self._cache[url, clock])

    def disconnect(self, url: str) -> None:
        """Close any connection that a job opened after its test had ended."""
        for (own_url, _), engine in self._cache.items():
            if own_url == url:
                Database(engine).close()

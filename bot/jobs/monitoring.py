"""Calls the operator's monitoring service for as long as the bot is healthy."""

import logging
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from http.client import HTTPException
from urllib.error import HTTPError
from urllib.request import Request, urlopen

from bot.domain.common.clock import Clock

logger = logging.getLogger(__name__)

# Uptime Kuma expects a call every minute by default.
_INTERVAL = timedelta(seconds=45)
_TIMEOUT_SECONDS = 5


@dataclass(slots=True)
class Monitor:
    """Requests ``url``, which is a secret, and sends nothing else."""

    url: str = field(repr=False)
    clock: Clock
    is_healthy: Callable[[], bool]
    _called_at: datetime | None = None
    _failure: str = ""

    def call_if_due(self) -> None:
        """Call the service, unless that has just been done or something is wrong."""
        now = self.clock()
        is_recent = self._called_at and abs(now - self._called_at) < _INTERVAL
        if not self.url or is_recent or not self.is_healthy():
            return
        self._called_at = now
        failure = self._call()
        if failure and failure != self._failure:
            logger.warning("CONVENOR_HEARTBEAT_URL can't be reached: %s", failure)
        self._failure = failure

    def _call(self) -> str:
        """Return what went wrong, if anything."""
        try:
            request = Request(self.url, headers={"User-Agent": "Convenor"})  # noqa: S310 - the setting is checked
            urlopen(request, timeout=_TIMEOUT_SECONDS).close()  # noqa: S310
        except HTTPError as error:
            with error:
                return f"status {error.code}"
        except (OSError, HTTPException, ValueError) as error:
            return type(error).__name__
        return ""

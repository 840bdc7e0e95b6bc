"""Compares this machine's clock with Slack's, so that a wrong one does no damage."""

import logging
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from email.utils import parsedate_to_datetime
from http import HTTPStatus
from time import monotonic

from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError

from bot.domain.common.clock import Clock
from bot.slack import errors

logger = logging.getLogger(__name__)

# A smaller error only makes a reminder a little early or late; pausing would be worse.
TOLERANCE = timedelta(minutes=10)
PAUSED = "Scheduled work, retention and the deletion of old backups are paused"
_USUAL_INTERVAL_SECONDS = 600
# Scheduled work is paused while the clocks disagree, so notice a correction soon.
_RECHECK_SECONDS = 30
_UNITS = (("days", 86_400), ("hours", 3600), ("minutes", 60))


def slack_time(headers: Mapping[str, str]) -> datetime | None:
    """Return the time in a response's Date header; None if it has no valid one."""
    value = {name.lower(): value for name, value in headers.items()}.get("date")
    try:
        moment = parsedate_to_datetime(value or "")
    except ValueError:
        return None
    return moment if moment.tzinfo else moment.replace(tzinfo=UTC)


def describe(offset: timedelta) -> str:
    """Describe how far our clock is ahead: "400 days ahead of Slack's"."""
    direction = "ahead of" if offset > timedelta() else "behind"
    seconds = abs(offset.total_seconds())
    for unit, length in _UNITS:
        if seconds >= 2 * length:
            return f"{seconds / length:.0f} {unit} {direction} Slack's"
    return f"{seconds:.0f} seconds {direction} Slack's"


@dataclass(frozen=True, slots=True)
class _Reading:
    """Slack's time, and when we read it by the monotonic clock, which nobody sets."""

    moment: datetime | None
    read_at: float

    @property
    def age_seconds(self) -> float:
        return monotonic() - self.read_at


class ClockGuard:
    """Says whether ``clock`` agrees with Slack's; without a client it is trusted.

    The monotonic clock carries Slack's time forward between comparisons, so a jump in
    ours is noticed at once, before anything acts on it.
    """

    def __init__(self, clock: Clock, client: WebClient | None = None) -> None:
        self._clock = clock
        self._client = client
        self._reading: _Reading | None = None
        self._reported: str | None = None

    def is_checked(self) -> bool:
        """Whether Slack has responded since start-up, so that ``now`` is safe."""
        return self._client is None or self._reading is not None

    def is_trusted(self) -> bool:
        """Whether the clock has been checked and agrees with Slack's."""
        return self.problem() is None

    def now(self) -> datetime:
        """Return our time or, while the clocks disagree, the earlier of the two.

        Whichever is wrong, nothing then falls due or expires too soon.
        """
        ours = self._clock()
        offset = self._offset(ours)
        return ours - offset if offset > TOLERANCE else ours

    def problem(self) -> str | None:
        """Return why the clock can't be trusted, if there is a reason."""
        if not self.is_checked():
            return "the clock hasn't been compared with Slack's yet"
        offset = self._offset(self._clock())
        return f"the clock is {describe(offset)}" if abs(offset) > TOLERANCE else None

    def compare_if_due(self) -> None:
        """Compare the clocks every ten minutes, or sooner while they disagree."""
        reading = self._reading
        interval = _USUAL_INTERVAL_SECONDS if self.is_trusted() else _RECHECK_SECONDS
        if reading is None or reading.age_seconds >= interval:
            self.compare()
        else:
            self._log_change()

    def compare(self) -> None:
        """Read Slack's clock now; if Slack can't be reached, keep the last reading."""
        if self._client is None:
            return
        if (headers := fetch_headers(self._client)) is not None:
            self._reading = _Reading(slack_time(headers), monotonic())
        self._log_change()

    def _offset(self, ours: datetime) -> timedelta:
        """Return how far our clock is ahead; zero if Slack's time is unknown."""
        reading = self._reading
        if reading is None or reading.moment is None:
            return timedelta()
        return ours - reading.moment - timedelta(seconds=reading.age_seconds)

    def _log_change(self) -> None:
        problem = self.problem()
        if problem == self._reported:
            return
        self._reported = problem
        if problem is None:
            logger.info("The clock agrees with Slack's. Scheduled work has resumed.")
        else:
            logger.warning("%s, because %s. Run: convenor doctor", PAUSED, problem)


def fetch_headers(client: WebClient) -> Mapping[str, str] | None:
    """Return the headers of a call that needs no token; None if Slack is down."""
    try:
        response = client.api_test()
    except SlackApiError as error:
        response = error.response
        # A proxy's error page tells us nothing about Slack's clock.
        if response.status_code >= HTTPStatus.INTERNAL_SERVER_ERROR:
            return None
    except errors.CALL_ERRORS:
        return None
    headers: Mapping[str, str] = response.headers
    return headers

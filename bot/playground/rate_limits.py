"""Slack's rate tiers (https://docs.slack.dev/apis/web-api/rate-limits).

Each limit is a token bucket that holds a minute's calls. Tests and the demo squeeze
months into seconds, so time is simulated: besides the clock's own progress, every user
action counts as a few seconds, and every Socket Mode connection, which stands for a
restart, as a minute. The limits can also follow the bot's clock.
"""

import math
import threading
from collections.abc import Mapping
from dataclasses import dataclass
from typing import NamedTuple

from bot.playground.workspace import Clock


class Limit(NamedTuple):
    """A sustained rate, and the number of calls allowed at once."""

    per_minute: int
    burst: int


# Slack does not say how large a burst may be.
TIER_1 = Limit(per_minute=1, burst=20)
TIER_2 = Limit(per_minute=20, burst=20)
TIER_3 = Limit(per_minute=50, burst=50)
TIER_4 = Limit(per_minute=100, burst=100)
SPECIAL = Limit(per_minute=300, burst=300)  # "several hundred a minute"
PER_CHANNEL = Limit(per_minute=60, burst=60)  # for `chat.postMessage`
LIMITS: Mapping[str, Limit] = {
    "api.test": TIER_4,
    "apps.connections.open": TIER_1,
    "auth.test": SPECIAL,
    "blocks.validate": SPECIAL,
    "canvases.access.set": TIER_3,
    "canvases.create": TIER_2,
    "canvases.edit": TIER_3,
    "chat.delete": TIER_3,
    "chat.getPermalink": SPECIAL,
    "chat.postEphemeral": TIER_4,
    "chat.postMessage": SPECIAL,
    "chat.update": TIER_3,
    "conversations.canvases.create": TIER_2,
    "conversations.history": TIER_3,
    "conversations.info": TIER_3,
    "conversations.members": TIER_4,
    "conversations.open": TIER_3,
    "conversations.replies": TIER_3,
    "files.completeUploadExternal": TIER_4,
    "files.delete": TIER_3,
    "files.getUploadURLExternal": TIER_4,
    "files.info": TIER_4,
    "files.list": TIER_3,
    "oauth.v2.access": TIER_4,
    "users.info": TIER_4,
    "users.list": TIER_2,
    "views.open": TIER_4,
    "views.publish": TIER_4,
    "views.push": TIER_4,
    "views.update": TIER_4,
}
_MINUTE = 60


@dataclass(slots=True)
class _Bucket:
    limit: Limit
    tokens: float

    def refill(self, seconds: float) -> None:
        earned = seconds * self.limit.per_minute / _MINUTE
        self.tokens = min(self.tokens + earned, self.limit.burst)

    def seconds_until_free(self) -> int:
        return max(0, math.ceil((1 - self.tokens) * _MINUTE / self.limit.per_minute))


class RateLimits:
    """One workspace's rate limits; thread-safe.

    Remove a method from `limits` to lift its limit.
    """

    def __init__(self, clock: Clock) -> None:
        self.limits = dict(LIMITS)
        self.seconds_per_action = 3.0
        self._lock = threading.Lock()
        self._buckets: dict[tuple[str, str], _Bucket] = {}
        self._clock = clock
        self._read_at = clock()

    def follow(self, clock: Clock) -> None:
        """Take the time from another clock, such as the bot's in a test."""
        with self._lock:
            self._clock = clock
            self._read_at = clock()

    def reset(self) -> None:
        """Forget all calls so far."""
        with self._lock:
            self._buckets.clear()

    def record_action(self) -> None:
        """Let the time pass that a user needs for one action."""
        self.advance(self.seconds_per_action)

    def advance(self, seconds: float = _MINUTE) -> None:
        """Let time pass."""
        with self._lock:
            self._refill(seconds)

    def admit(self, method: str, channel: str = "") -> int:
        """Count a call and return 0, or refuse it and return its Retry-After."""
        with self._lock:
            if method not in self.limits:
                return 0
            now = self._clock()
            self._refill(max((now - self._read_at).total_seconds(), 0))
            self._read_at = now
            buckets = [self._bucket((method, ""), self.limits[method])]
            if method == "chat.postMessage" and channel:
                buckets.append(self._bucket((method, channel), PER_CHANNEL))
            wait = max(bucket.seconds_until_free() for bucket in buckets)
            if not wait:
                for bucket in buckets:
                    bucket.tokens -= 1
            return wait

    def _bucket(self, key: tuple[str, str], limit: Limit) -> _Bucket:
        bucket = self._buckets.setdefault(key, _Bucket(limit, limit.burst))
        bucket.limit = limit
        return bucket

    def _refill(self, seconds: float) -> None:
        for key, bucket in list(self._buckets.items()):
            bucket.refill(seconds)
            if bucket.tokens >= bucket.limit.burst:
                del self._buckets[key]

"""Misbehaviour on request: slowness, refusals, lost answers; sockets have their own."""

import random
import threading
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from bot.playground.methods import METHODS

# The errors that a method may answer.
Errors = Callable[[str], Sequence[str]]


@dataclass(slots=True)
class _Fault:
    times: int
    value: Any
    method: str | None = None
    channel: str | None = None
    after: int = 0  # calls that it lets pass before


def errors_of(method: str) -> Sequence[str]:
    """Return what Slack documents for a method."""
    return METHODS[method].errors if method in METHODS else ()


_HALF_DONE = {"internal_error", "fatal_error"}
_HALF = 0.5
_NONE: tuple[float, random.Random, Errors] = (0.0, random.Random(0), errors_of)  # noqa: S311


class Faults:
    """What the next calls and connections suffer.

    Without `method` and `channel` any call suffers. Every method may be called from any
    thread, also while calls are under way.
    """

    def __init__(self) -> None:
        self.mend: Callable[[], None] = lambda: None  # lets sockets hear again
        self._lock = threading.Lock()
        self._waiting: dict[str, list[_Fault]] = {}  # by kind
        self._latency: dict[str | None, float] = {}
        self._losses: dict[str | None, tuple[float, random.Random]] = {}
        self._refusals = _NONE

    def latency(self, seconds: float, *, method: str | None = None) -> None:
        """Let each call take that long before it is looked at."""
        with self._lock:
            self._latency[method] = seconds

    def rate_limit(
        self,
        times: int = 1,
        *,
        retry_after: int = 1,
        method: str | None = None,
        channel: str | None = None,
    ) -> None:
        """Answer the next calls with 429 and Retry-After, doing nothing."""
        self._add("rate_limit", _Fault(times, retry_after, method, channel))

    def server_error(
        self,
        times: int = 1,
        *,
        status: int = 503,
        method: str | None = None,
        channel: str | None = None,
    ) -> None:
        """Answer the next calls with an HTTP error, doing nothing."""
        self._add("server_error", _Fault(times, status, method, channel))

    def refuse(
        self,
        error: str,
        times: int = 1,
        *,
        method: str | None = None,
        channel: str | None = None,
        after: int = 0,
    ) -> None:
        """Answer the next calls with one of Slack's errors, doing nothing.

        The first ones `after` it was said are answered as always.
        """
        self._add("refuse", _Fault(times, error, method, channel, after))

    def refuse_some(
        self, share: float, *, seed: int = 0, errors: Errors = errors_of
    ) -> None:
        """Refuse calls at random, with errors that their methods document.

        Where Slack says that a part may have been done, it was done half of the times.
        """
        with self._lock:
            # Reproducible chance, nothing to do with secrets.
            self._refusals = share, random.Random(seed), errors  # noqa: S311

    def has_done_it(self, error: str) -> bool:
        """Whether a call that was refused at random was carried out all the same."""
        with self._lock:
            share, chance, _ = self._refusals
            return bool(share) and error in _HALF_DONE and chance.random() < _HALF

    def refusal_of(self, method: str, *, channel: str | None = None) -> str | None:
        """Return the error with which this call is refused."""
        if error := self.take("refuse", method, channel=channel):
            return str(error)
        with self._lock:
            share, chance, errors = self._refusals
            if not share or chance.random() >= share:
                return None
            return chance.choice(errors(method) or [None])

    def lose_answer(
        self, times: int = 1, *, method: str | None = None, channel: str | None = None
    ) -> None:
        """Do what the next calls ask and cut the connection without an answer."""
        self._add("lose_answer", _Fault(times, "lost", method, channel))

    def lose_answers(
        self, probability: float, *, seed: int = 0, method: str | None = None
    ) -> None:
        """Lose answers at random, the same way for the same seed."""
        with self._lock:
            # Reproducible chance, nothing to do with secrets.
            self._losses[method] = (probability, random.Random(seed))  # noqa: S311

    def refuse_tickets(self, times: int = 1) -> None:
        """Refuse the next WebSocket connections, whatever their ticket."""
        self._add("refuse_ticket", _Fault(times, "refused"))

    def duplicate_next(self, times: int = 1) -> None:
        """Deliver the next interactions and events twice at once."""
        self._add("duplicate", _Fault(times, "twice"))

    def clear(self) -> None:
        """Behave well again."""
        with self._lock:
            self._waiting.clear()
            self._latency.clear()
            self._losses.clear()
            self._refusals = _NONE
        self.mend()

    def latency_of(self, method: str) -> float:
        """Return how long a call of `method` has to wait."""
        with self._lock:
            return self._latency.get(method, self._latency.get(None, 0.0))

    def take(
        self, kind: str, method: str | None = None, *, channel: str | None = None
    ) -> Any:
        """Use up one fault that fits; return its value, or None."""
        with self._lock:
            for fault in self._waiting.get(kind, ()):
                if fault.method in (None, method) and fault.channel in (None, channel):
                    if fault.after > 0:
                        fault.after -= 1
                        continue
                    fault.times -= 1
                    if fault.times <= 0:
                        self._waiting[kind].remove(fault)
                    return fault.value
        return None

    def loses_answer(self, method: str, *, channel: str | None = None) -> bool:
        """Say whether the answer to this call gets lost."""
        if self.take("lose_answer", method, channel=channel):
            return True
        with self._lock:
            share, chance = self._losses.get(method, self._losses.get(None, _NONE[:2]))
            return chance.random() < share

    def _add(self, kind: str, fault: _Fault) -> None:
        with self._lock:
            self._waiting.setdefault(kind, []).append(fault)

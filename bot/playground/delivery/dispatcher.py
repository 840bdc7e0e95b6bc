"""Dispatch payloads to the bot, retry events, and record each outcome."""

import asyncio
import threading
import time
import uuid
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Protocol

from bot.playground.faults import Faults
from bot.playground.models import Json
from bot.playground.transport import LoopbackServer

COMMAND = "slash_commands"
INTERACTIVE = "interactive"
EVENT = "events_api"
# Slack's retry reasons.
TIMEOUT = "http_timeout"
CONNECTION = "connection_failed"
HTTP_ERROR = "http_error"


@dataclass(slots=True, kw_only=True, eq=False)
class DeliveryAttempt:
    """One attempt to deliver a payload; `state` holds the outcome.

    `acked`: acknowledged in time. `timed_out`: not acknowledged in time; `late` is set
    if the acknowledgement came afterwards. `failed`: the bot was unreachable or
    returned an error; `failure` is Slack's reason code.
    """

    kind: str
    payload: Json
    attempt: int = 0
    reason: str = ""
    id: str = field(default_factory=lambda: str(uuid.uuid4()))
    state: str = "pending"
    failure: str = ""
    answer: Json | None = None
    late: bool = False
    no_retry: bool = False
    seconds: float = 0.0
    _finished: threading.Event = field(default_factory=threading.Event)

    @property
    def acked(self) -> bool:
        """Whether the bot acknowledged in time."""
        return self.state == "acked"

    def acknowledge(self, answer: Json) -> None:
        """Record a timely acknowledgement."""
        self.state = "acked"
        self.answer = answer
        self._finished.set()

    def fail(self, failure: str) -> None:
        """Record a failure and its reason."""
        self.failure = failure
        self.state = "timed_out" if failure == TIMEOUT else "failed"
        self._finished.set()

    async def expect(self, future: asyncio.Future[Json | str], seconds: float) -> None:
        """Wait up to `seconds` for the bot's response or a failure reason."""
        start = time.monotonic()
        await asyncio.wait({future}, timeout=seconds)
        if not future.done():
            self.fail(TIMEOUT)
            future.add_done_callback(self._record_late)
        elif isinstance(result := future.result(), str):
            self.fail(result)
        else:
            self.seconds = time.monotonic() - start
            self.acknowledge(result)

    def _record_late(self, future: asyncio.Future[Json | str]) -> None:
        if not future.cancelled() and isinstance(result := future.result(), dict):
            self.answer = result
            self.late = True

    def wait(self, timeout: float | None = None) -> bool:
        """Wait for the attempt to end, and return whether it was acknowledged."""
        self._finished.wait(timeout)
        return self.acked

    def next_attempt(self) -> DeliveryAttempt:
        """Return the next attempt to deliver the same payload."""
        return DeliveryAttempt(
            kind=self.kind,
            payload=self.payload,
            attempt=self.attempt + 1,
            reason=self.failure or TIMEOUT,
        )


class PayloadTransport(Protocol):
    """A transport to the bot: Socket Mode or signed HTTP."""

    async def send(self, delivery: DeliveryAttempt, timeout: float) -> None:  # noqa: ASYNC109 - Slack's limit, part of the contract
        """Send a payload and record the outcome on the delivery."""


class PayloadDispatcher:
    """Sends payloads over a transport and records every attempt."""

    # Slack's acknowledgement timeout, in seconds.
    timeout = 3.0
    # https://docs.slack.dev/apis/events-api#retries
    retry_delays: tuple[float, ...] = (0.0, 60.0, 300.0)

    def __init__(
        self,
        transport: PayloadTransport,
        server: LoopbackServer,
        faults: Faults,
        on_change: Callable[[], None],
    ) -> None:
        self.deliveries: list[DeliveryAttempt] = []
        self.on_user_action: Callable[[], None] = lambda: None
        self._transport = transport
        self._server = server
        self._faults = faults
        self._on_change = on_change

    def interact(self, kind: str, payload: Json) -> DeliveryAttempt:
        """Deliver a command or interaction and block until it is acknowledged."""
        delivery = DeliveryAttempt(kind=kind, payload=payload)
        self._server.run(self._attempt(delivery))
        return delivery

    def notify(self, payload: Json) -> DeliveryAttempt:
        """Deliver an event in the background, retrying until it is acknowledged.

        Returns the first attempt immediately.
        """
        delivery = DeliveryAttempt(kind=EVENT, payload=payload)
        self._server.spawn(self._deliver_with_retries(delivery))
        return delivery

    def redeliver(self, delivery: DeliveryAttempt) -> DeliveryAttempt:
        """Deliver the same payload once more and wait for the ack."""
        retry = delivery.next_attempt()
        self._server.run(self._attempt(retry))
        return retry

    async def _deliver_with_retries(self, delivery: DeliveryAttempt) -> None:
        await self._attempt(delivery)
        for delay in self.retry_delays:
            if delivery.acked or delivery.no_retry:
                return
            await self._server.pause(delay)
            delivery = delivery.next_attempt()
            await self._attempt(delivery)

    async def _attempt(self, delivery: DeliveryAttempt) -> None:
        self.deliveries.append(delivery)
        if not delivery.attempt:
            self.on_user_action()
        sends = [self._transport.send(delivery, self.timeout)]
        if self._faults.take("duplicate"):
            duplicate = DeliveryAttempt(kind=delivery.kind, payload=delivery.payload)
            self.deliveries.append(duplicate)
            sends.append(self._transport.send(duplicate, self.timeout))
        await asyncio.gather(*sends)
        self._on_change()

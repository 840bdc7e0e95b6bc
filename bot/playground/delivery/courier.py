"""Getting payloads to the bot, events again and again, and what became of each."""

import asyncio
import threading
import time
import uuid
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Protocol

from bot.playground.faults import Faults
from bot.playground.records import Json
from bot.playground.wire import Wire

COMMAND, INTERACTIVE, EVENT = "slash_commands", "interactive", "events_api"
# Slack's reasons for delivering an event again.
TIMEOUT, CONNECTION, HTTP_ERROR = "http_timeout", "connection_failed", "http_error"


@dataclass(slots=True, kw_only=True, eq=False)
class Delivery:
    """A payload under way; `state` tells how it ended.

    `acked`: in time. `timed_out`: not acknowledged in time; `late` then says
    whether it still was afterwards. `failed`: it could not be handed over, or the
    bot answered with an error; `failure` is Slack's word for why.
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
    retry_unwanted: bool = False
    seconds: float = 0.0
    _settled: threading.Event = field(default_factory=threading.Event)

    @property
    def acked(self) -> bool:
        """Whether the bot acknowledged in time."""
        return self.state == "acked"

    def settle(self, answer: Json) -> None:
        """Note that the bot acknowledged in time."""
        self.state, self.answer = "acked", answer
        self._settled.set()

    def fail(self, failure: str) -> None:
        """Note that it did not, and why."""
        self.failure = failure
        self.state = "timed_out" if failure == TIMEOUT else "failed"
        self._settled.set()

    async def expect(self, coming: asyncio.Future[Json | str], seconds: float) -> None:
        """Wait so long for the bot's answer, or the word for why there is none."""
        start = time.monotonic()
        await asyncio.wait({coming}, timeout=seconds)
        if not coming.done():
            self.fail(TIMEOUT)
            coming.add_done_callback(self._note_late)
        elif isinstance(answer := coming.result(), str):
            self.fail(answer)
        else:
            self.seconds = time.monotonic() - start
            self.settle(answer)

    def _note_late(self, came: asyncio.Future[Json | str]) -> None:
        if not came.cancelled() and isinstance(answer := came.result(), dict):
            self.answer, self.late = answer, True

    def wait(self, timeout: float | None = None) -> bool:
        """Wait until this attempt has ended; say whether it was acknowledged."""
        self._settled.wait(timeout)
        return self.acked

    def again(self) -> "Delivery":
        """Return the next attempt to deliver the same payload."""
        return Delivery(
            kind=self.kind,
            payload=self.payload,
            attempt=self.attempt + 1,
            reason=self.failure or TIMEOUT,
        )


class Carrier(Protocol):
    """A way to the bot: sockets or signed HTTP."""

    async def carry(self, delivery: Delivery, timeout: float) -> None:  # noqa: ASYNC109 - Slack's limit, part of the contract
        """Hand a payload over and settle the delivery."""


class Courier:
    """Hands payloads to a carrier and keeps a record of each attempt."""

    # How many seconds Slack waits for an acknowledgement.
    timeout = 3.0
    # https://docs.slack.dev/apis/events-api#retries
    retry_delays: tuple[float, ...] = (0.0, 60.0, 300.0)

    def __init__(
        self, carrier: Carrier, wire: Wire, faults: Faults, changed: Callable[[], None]
    ) -> None:
        self.deliveries: list[Delivery] = []
        self._carrier = carrier
        self._wire = wire
        self._faults = faults
        self._changed = changed

    def interact(self, kind: str, payload: Json) -> Delivery:
        """Deliver a command or interaction from a person's thread; wait for the ack."""
        delivery = Delivery(kind=kind, payload=payload)
        self._wire.run(self._attempt(delivery))
        return delivery

    def notify(self, payload: Json) -> Delivery:
        """Deliver an event, again and again until it is acknowledged.

        Returns at once with the first attempt.
        """
        delivery = Delivery(kind=EVENT, payload=payload)
        self._wire.spawn(self._insist(delivery))
        return delivery

    def redeliver(self, delivery: Delivery) -> Delivery:
        """Deliver the same payload once more and wait for the ack."""
        second = delivery.again()
        self._wire.run(self._attempt(second))
        return second

    async def _insist(self, delivery: Delivery) -> None:
        await self._attempt(delivery)
        for delay in self.retry_delays:
            if delivery.acked or delivery.retry_unwanted:
                return
            await self._wire.pause(delay)
            delivery = delivery.again()
            await self._attempt(delivery)

    async def _attempt(self, delivery: Delivery) -> None:
        self.deliveries.append(delivery)
        work = [self._carrier.carry(delivery, self.timeout)]
        if self._faults.take("duplicate"):
            twin = Delivery(kind=delivery.kind, payload=delivery.payload)
            self.deliveries.append(twin)
            work.append(self._carrier.carry(twin, self.timeout))
        await asyncio.gather(*work)
        self._changed()

"""Socket Mode: one-use tickets, envelopes and acknowledgements.

https://docs.slack.dev/apis/events-api/using-socket-mode
"""

import asyncio
import itertools
import json
import secrets

from starlette.websockets import WebSocket, WebSocketDisconnect

from bot.playground.delivery.dispatcher import CONNECTION, EVENT, DeliveryAttempt
from bot.playground.faults import Faults
from bot.playground.models import Json
from bot.playground.transport import LoopbackServer
from bot.playground.workspace import SimulatedWorkspace

MAX_CONNECTIONS = 10  # the maximum across all of an app's processes
CONNECTION_SECONDS = 18_060
NORMAL, GOING_AWAY = 1000, 1001


class SocketModeTransport:
    """The bot's Socket Mode connections; each payload goes to one of them."""

    def __init__(
        self, server: LoopbackServer, workspace: SimulatedWorkspace, faults: Faults
    ) -> None:
        self.lines: list[WebSocket] = []
        self._faults = faults
        self._wire = server
        self._space = workspace
        self._tickets: set[str] = set()
        self._waiting: dict[str, asyncio.Future[Json | str]] = {}
        self._turn = itertools.count()
        self._deaf: list[WebSocket] = []
        self._retiring: list[WebSocket] = []

    # Connecting

    def open_ticket(self) -> str:
        """Return a single-use WebSocket URL."""
        ticket = secrets.token_hex(16)
        self._tickets.add(ticket)
        host = self._wire.url.replace("http", "ws", 1)
        return f"{host}/link/?ticket={ticket}&app_id={self._space.app_id}"

    async def endpoint(self, websocket: WebSocket) -> None:
        """Serve one connection until either side ends it."""
        ticket = websocket.query_params.get("ticket", "")
        is_valid = ticket in self._tickets
        self._tickets.discard(ticket)
        if not is_valid or self._faults.take("refuse_ticket"):
            await websocket.close()  # before accepting: HTTP 403
            return
        await websocket.accept()
        if len(self.lines) >= MAX_CONNECTIONS:
            await self._say_disconnect(websocket, "too_many_websockets")
            await websocket.close(NORMAL)
            return
        await websocket.send_text(json.dumps(self._hello()))
        self.lines.append(websocket)
        self._space.touch()
        while self._retiring:
            await self._retiring.pop().close(GOING_AWAY)
        try:
            async for ack in websocket.iter_json():
                # An ack is accepted on any connection.
                if future := self._waiting.pop(ack.get("envelope_id", ""), None):
                    future.set_result(ack.get("payload") or {})
        finally:
            self._forget(websocket)

    def _hello(self) -> Json:
        return {
            "type": "hello",
            "num_connections": len(self.lines) + 1,
            "connection_info": {"app_id": self._space.app_id},
            "debug_info": {
                "host": "playground",
                "build_number": 1,
                "approximate_connection_time": CONNECTION_SECONDS,
            },
        }

    def _forget(self, connection: WebSocket) -> None:
        if connection in self.lines:
            self.lines.remove(connection)
            self._space.touch()

    # Delivering

    async def carry(self, delivery: DeliveryAttempt, timeout: float) -> None:  # noqa: ASYNC109 - Slack's limit for every acknowledgement
        """Send an envelope over one connection and wait for its ack."""
        if not self.lines:
            delivery.fail(CONNECTION)
            return
        connection = self.lines[next(self._turn) % len(self.lines)]
        response = self._waiting[delivery.id] = asyncio.Future()
        try:
            if connection not in self._deaf:
                await connection.send_text(json.dumps(self._envelope(delivery)))
        except (WebSocketDisconnect, RuntimeError):  # disconnected during the send
            self._forget(connection)
            self._waiting.pop(delivery.id).set_result(CONNECTION)
        await delivery.expect(response, timeout)

    def _envelope(self, delivery: DeliveryAttempt) -> Json:
        envelope: Json = {
            "envelope_id": delivery.id,
            "type": delivery.kind,
            "payload": delivery.payload,
            "accepts_response_payload": delivery.kind != EVENT,
        }
        if delivery.kind == EVENT:
            envelope["retry_attempt"] = delivery.attempt
            envelope["retry_reason"] = delivery.reason
        return envelope

    # Fault injection

    def drop(self, *, reset: bool = False) -> None:
        """Close every connection, either cleanly or with a TCP reset."""
        self._wire.run(self._drop(reset=reset))

    def refresh(self) -> None:
        """Ask the bot to open new connections, then close the old ones."""
        self._wire.run(self._refresh())

    def deafen(self) -> None:
        """Drop all traffic in both directions while TCP stays connected."""
        for connection in self.lines:
            self._deaf.append(connection)
            self._wire.call(self._wire.deafen, connection.client)

    def mend(self) -> None:
        """Undo `deafen`; traffic sent in the meantime is lost."""
        while self._deaf:
            if (connection := self._deaf.pop()) in self.lines:
                self._wire.call(self._wire.mend, connection.client)

    async def _drop(self, *, reset: bool) -> None:
        for connection in list(self.lines):
            self._forget(connection)
            if reset:
                self._wire.cut(connection.client, reset=True)
            else:
                await connection.close(GOING_AWAY)

    async def _refresh(self) -> None:
        # A retiring connection gets no more payloads, and is closed once its
        # replacement connects.
        self._retiring += self.lines
        for connection in self._retiring:
            await self._say_disconnect(connection, "refresh_requested")
            self._forget(connection)

    async def _say_disconnect(self, connection: WebSocket, reason: str) -> None:
        message = {"type": "disconnect", "reason": reason}
        await connection.send_text(
            json.dumps(message | {"debug_info": {"host": "playground"}})
        )

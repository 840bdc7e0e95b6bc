"""Socket Mode: one-use tickets, envelopes and acknowledgements.

https://docs.slack.dev/apis/events-api/using-socket-mode
"""

import asyncio
import itertools
import json
import secrets
from collections.abc import Callable

from starlette.websockets import WebSocket, WebSocketDisconnect

from bot.playground.delivery.dispatcher import CONNECTION, EVENT, DeliveryAttempt
from bot.playground.faults import Faults
from bot.playground.models import Json
from bot.playground.transport import LoopbackServer
from bot.playground.workspace import SimulatedWorkspace

MAX_CONNECTIONS = 10  # the maximum across all of an app's processes
CONNECTION_SECONDS = 18_060
NORMAL = 1000
GOING_AWAY = 1001
TOO_BIG = 1009
FRAME_LIMIT = 20_480  # bytes; undocumented, see docs/slack.md


class SocketModeTransport:
    """The bot's Socket Mode connections; each payload goes to one of them."""

    def __init__(
        self, server: LoopbackServer, workspace: SimulatedWorkspace, faults: Faults
    ) -> None:
        self.connections: list[WebSocket] = []
        self.largest_frame = 0  # in bytes, of those received from the bot
        # Errors in the bot's responses that Slack would not show to anyone.
        self.complaints: list[str] = []
        self.on_connect: Callable[[], None] = lambda: None
        self._faults = faults
        self._server = server
        self._workspace = workspace
        self._tickets: set[str] = set()
        self._pending_acks: dict[str, asyncio.Future[Json | str]] = {}
        self._round_robin = itertools.count()
        self._deaf: list[WebSocket] = []
        self._retiring: list[WebSocket] = []

    # Connecting

    def open_ticket(self) -> str:
        """Return a single-use WebSocket URL."""
        ticket = secrets.token_hex(16)
        self._tickets.add(ticket)
        host = self._server.url.replace("http", "ws", 1)
        return f"{host}/link/?ticket={ticket}&app_id={self._workspace.app_id}"

    async def endpoint(self, websocket: WebSocket) -> None:
        """Serve one connection until either side ends it."""
        ticket = websocket.query_params.get("ticket", "")
        is_valid = ticket in self._tickets
        self._tickets.discard(ticket)
        if not is_valid or self._faults.take("refuse_ticket"):
            await websocket.close()  # before accepting: HTTP 403
            return
        await websocket.accept()
        if len(self.connections) >= MAX_CONNECTIONS:
            await self._send_disconnect(websocket, "too_many_websockets")
            await websocket.close(NORMAL)
            return
        await websocket.send_text(json.dumps(self._hello()))
        self.on_connect()
        self.connections.append(websocket)
        self._workspace.touch()
        while self._retiring:
            await self._retiring.pop().close(GOING_AWAY)
        try:
            async for frame in websocket.iter_text():
                size = len(frame.encode())
                self.largest_frame = max(self.largest_frame, size)
                ack = json.loads(frame)
                if size >= FRAME_LIMIT:
                    await self._close_for_size(websocket, ack, size)
                    return
                # An ack is accepted on any connection.
                if future := self._pending_acks.pop(ack.get("envelope_id", ""), None):
                    future.set_result(ack.get("payload") or {})
        finally:
            self._unregister(websocket)

    async def _close_for_size(self, websocket: WebSocket, ack: Json, size: int) -> None:
        """Close the connection; the request fails now instead of timing out."""
        self.complaints.append(f"socket: a frame of {size} bytes closed the connection")
        self._unregister(websocket)
        reason = f"Max frame length of {FRAME_LIMIT} has been exceeded."
        await websocket.close(TOO_BIG, reason)
        if future := self._pending_acks.pop(ack.get("envelope_id", ""), None):
            future.set_result(CONNECTION)

    def _hello(self) -> Json:
        return {
            "type": "hello",
            "num_connections": len(self.connections) + 1,
            "connection_info": {"app_id": self._workspace.app_id},
            "debug_info": {
                "host": "playground",
                "build_number": 1,
                "approximate_connection_time": CONNECTION_SECONDS,
            },
        }

    def _unregister(self, connection: WebSocket) -> None:
        if connection in self.connections:
            self.connections.remove(connection)
            self._workspace.touch()

    # Delivering

    async def send(self, delivery: DeliveryAttempt, timeout: float) -> None:  # noqa: ASYNC109 - Slack's limit for every acknowledgement
        """Send an envelope over one connection and wait for its ack."""
        if not self.connections:
            delivery.fail(CONNECTION)
            return
        connection = self.connections[next(self._round_robin) % len(self.connections)]
        response = self._pending_acks[delivery.id] = asyncio.Future()
        try:
            if connection not in self._deaf:
                await connection.send_text(json.dumps(self._envelope(delivery)))
        except WebSocketDisconnect, RuntimeError:  # disconnected during the send
            self._unregister(connection)
            self._pending_acks.pop(delivery.id).set_result(CONNECTION)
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
        self._server.run(self._drop(reset=reset))

    def refresh(self) -> None:
        """Ask the bot to open new connections, then close the old ones."""
        self._server.run(self._refresh())

    def deafen(self) -> None:
        """Drop all traffic in both directions while TCP stays connected."""
        for connection in self.connections:
            self._deaf.append(connection)
            self._server.call(self._server.deafen, connection.client)

    def mend(self) -> None:
        """Undo `deafen`; traffic sent in the meantime is lost."""
        while self._deaf:
            if (connection := self._deaf.pop()) in self.connections:
                self._server.call(self._server.mend, connection.client)

    async def _drop(self, *, reset: bool) -> None:
        for connection in list(self.connections):
            self._unregister(connection)
            if reset:
                self._server.abort(connection.client, reset=True)
            else:
                await connection.close(GOING_AWAY)

    async def _refresh(self) -> None:
        # A retiring connection gets no more payloads, and is closed once its
        # replacement connects.
        self._retiring += self.connections
        for connection in self._retiring:
            await self._send_disconnect(connection, "refresh_requested")
            self._unregister(connection)

    async def _send_disconnect(self, connection: WebSocket, reason: str) -> None:
        message = {"type": "disconnect", "reason": reason}
        await connection.send_text(
            json.dumps(message | {"debug_info": {"host": "playground"}})
        )

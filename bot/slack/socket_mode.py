"""Socket Mode with a watchdog that replaces dead connections and drains on close."""

import json
import logging
import re
import socket
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from http import HTTPStatus
from typing import Any
from urllib.parse import urlsplit

from slack_bolt import App, BoltRequest, BoltResponse
from slack_bolt.adapter.socket_mode import SocketModeHandler
from slack_sdk import WebClient
from slack_sdk.errors import SlackClientNotConnectedError
from slack_sdk.socket_mode.builtin import SocketModeClient
from slack_sdk.socket_mode.request import SocketModeRequest

from bot.domain.common.clock import system_clock
from bot.domain.common.errors import ConvenorError
from bot.metrics import InFlight
from bot.slack import acknowledgements, errors

logger = logging.getLogger(__name__)
_sdk_logger = logging.getLogger("slack_sdk.socket_mode")
_closed_socket_logger = logger.getChild("closed")
_closed_socket_logger.setLevel(logging.CRITICAL)

NOT_CONNECTED = "Slack is not connected"
FIREWALL_ADVICE = (
    "Check that your firewall or proxy allows WebSockets to this host; see "
    "docs/install.md."
)
# Only missing pongs reveal a dead connection, and commands fail until it is replaced.
PING_SECONDS = 3.0
# The SDK treats a connection as stale after four pings; the watchdog acts just after.
_SILENT_AFTER_PINGS = 4.5
_CHECK_SECONDS = 1.0
_POLL_SECONDS = 0.02
_FIRST_RETRY_SECONDS = 1.0
# However long an outage has lasted, the bot tries again within half a minute.
_LAST_RETRY_SECONDS = 30.0
_CLOSING_SECONDS = 10.0
# As many as there are listener threads: each waits for its listener to acknowledge.
_CONCURRENCY = 32
# The SDK recurses on each read until one ends with a frame. At its default of 1 kB, a
# megabyte of waiting requests exceeds the recursion limit, and they are lost.
_READ_BYTES = 65_536
_UNREADABLE_FRAME = "Received an unsupported data frame"
# When a proxy refuses, the SDK quotes its URL: "proxy: http://me:password@host, ...".
_PROXY_LOGIN = re.compile(r"(?<=proxy: ).*@")


def _redact(record: logging.LogRecord) -> bool:
    """Cut people's text and the proxy's password from the SDK's log."""
    if record.getMessage().startswith(_UNREADABLE_FRAME):
        record.msg = _UNREADABLE_FRAME
    record.msg = _PROXY_LOGIN.sub("", str(record.msg))
    return True


_sdk_logger.addFilter(_redact)


class SocketBlockedError(ConvenorError):
    """Slack issued a WebSocket URL, but connecting to it failed."""


class _Handler(SocketModeHandler):
    """Dispatches a request and acknowledges it; until then it counts as in flight."""

    in_flight: InFlight
    is_accepting = True

    def handle(self, client: SocketModeClient, req: SocketModeRequest) -> None:  # type: ignore[override]
        with self.in_flight.track():
            if not self.is_accepting:
                # Slack retries an event, and tells a user that their action failed.
                return
            request = BoltRequest(mode="socket_mode", body=req.payload)
            response = self.app.dispatch(request)
            if response.status != HTTPStatus.OK:
                logger.info("A request was not handled: status %s.", response.status)
                return
            ack = acknowledgements.fit(
                req.envelope_id, _payload_of(response), request.body
            )
            try:
                client.send_message(ack.frame)
            except SlackClientNotConnectedError:
                logger.warning(
                    "The connection closed before a request was acknowledged."
                )
                return
            if ack.deferred is not None:
                pool = self.app.listener_runner.listener_executor
                pool.submit(ack.deferred.show, request.context.client)


def _payload_of(response: BoltResponse) -> dict[str, Any]:
    if not response.body:
        return {}
    if response.first_headers()["content-type"].startswith("application/json"):
        return dict(json.loads(response.body))
    return {"text": response.body}


class SocketConnection:
    """Keeps one healthy connection to Slack from ``start`` to ``stop``.

    The SDK replaces a connection that ends, but never backs off or reports failure. If
    Slack stays silent, the watchdog discards the SDK's client and retries at growing
    intervals. ``before_connecting`` runs before each attempt and may raise to postpone
    it.
    """

    def __init__(
        self,
        app: App,
        *,
        app_token: str,
        web_client: WebClient,
        before_connecting: Callable[[], None],
        in_flight: InFlight,
        after_connecting: Callable[[], None] = lambda: None,
    ) -> None:
        self._app = app
        self._app_token = app_token
        self._web_client = web_client
        self._before_connecting = before_connecting
        self._after_connecting = after_connecting
        self._ping_seconds = PING_SECONDS
        self._silence_seconds = _SILENT_AFTER_PINGS * PING_SECONDS
        self._in_flight = in_flight
        self._handler: _Handler | None = None
        self._healthy_at = time.monotonic()
        self._answered_at = system_clock().timestamp()
        self._stopping = threading.Event()
        self._thread = threading.Thread(
            target=self._supervise, name="socket-watchdog", daemon=True
        )

    def start(self) -> None:
        """Start connecting, without blocking."""
        self._thread.start()

    def is_healthy(self) -> bool:
        """Whether the socket is open and Slack answered a ping lately."""
        handler = self._handler
        return handler is not None and self._is_responsive(handler.client)

    def stop(self, *, drain_seconds: float) -> None:
        """Let running requests finish and acknowledge, then close."""
        self._stopping.set()
        if self._thread.is_alive():
            self._thread.join(timeout=_CHECK_SECONDS * 2)
        handler = self._handler
        self._handler = None
        if handler is None:
            return
        # The SDK would close the socket first and lose the acknowledgements. Slack
        # keeps sending until then, so wait for a gap, then for what has started.
        self._in_flight.wait_until_idle(drain_seconds / 2)
        handler.is_accepting = False
        if not self._in_flight.wait_until_idle(drain_seconds / 2):
            logger.warning("Some requests were still running when the socket closed.")
        _close(handler.client)

    def _supervise(self) -> None:
        pause = _FIRST_RETRY_SECONDS
        while not self._stopping.is_set():
            if self._handler is not None and self._is_alive_or_recovering():
                pause = _FIRST_RETRY_SECONDS
                self._stopping.wait(_CHECK_SECONDS)
            elif not self._rebuild(retry_seconds=pause):
                self._stopping.wait(pause)
                pause = min(pause * 2, _LAST_RETRY_SECONDS)

    def _is_alive_or_recovering(self) -> bool:
        if self.is_healthy():
            self._healthy_at = time.monotonic()
            return True
        return time.monotonic() - self._healthy_at < self._silence_seconds

    def _is_responsive(self, client: SocketModeClient) -> bool:
        # Silence is counted across connections: the SDK replaces a silent one, and the
        # next may be just as silent.
        self._answered_at = _last_pong(client) or self._answered_at
        silence = system_clock().timestamp() - self._answered_at
        return client.is_connected() and silence < self._silence_seconds

    def _rebuild(self, *, retry_seconds: float) -> bool:
        if self._handler is not None:
            logger.warning("The connection to Slack has gone silent; reconnecting.")
            self._discard()
        try:
            self._before_connecting()
            self._connect()
        except (*errors.CALL_ERRORS, ConvenorError) as error:
            if self._stopping.is_set():
                return False  # `stop` drains and closes the connection
            is_ours = isinstance(error, ConvenorError)
            reason = str(error) if is_ours else errors.error_code(error)
            if errors.is_app_disabled(reason):
                logger.error(  # noqa: TRY400 - no trace for a setting
                    "Slack rejected the token (%s). Run: convenor doctor", reason
                )
            else:
                logger.warning(
                    "Not connected to Slack (next attempt in %g s): %s",
                    retry_seconds,
                    reason,
                )
            self._discard()
            return False
        self._healthy_at = time.monotonic()
        logger.info("Connected to Slack over Socket Mode.")
        self._after_connecting()
        return True

    def _connect(self) -> None:
        handler = _Handler(
            self._app,
            self._app_token,
            logger=_sdk_logger,
            web_client=self._web_client,
            auto_reconnect_enabled=False,  # it would repeat a refused handshake at once
            ping_interval=self._ping_seconds,
            concurrency=_CONCURRENCY,
        )
        handler.in_flight = self._in_flight
        client = handler.client
        client.receive_buffer_size = _READ_BYTES
        self._handler = handler
        _open(client)
        client.default_auto_reconnect_enabled = True
        client.auto_reconnect_enabled = True
        _wait_for_pong(client, self._stopping)

    def _discard(self) -> None:
        handler = self._handler
        self._handler = None
        if handler is not None:
            # Closing waits for the old connection's workers, so do it in the
            # background.
            threading.Thread(target=_close, args=(handler.client,), daemon=True).start()


def probe(web_client: WebClient, *, app_token: str, url: str) -> None:
    """Connect to a WebSocket URL as the bot would, wait for a pong, and close.

    Any request that Slack sends to this connection meanwhile goes unanswered.

    Raises:
        SocketBlockedError: the handshake failed, or no pong arrived.
    """
    client = SocketModeClient(
        app_token,
        logger=_sdk_logger,
        web_client=web_client,
        auto_reconnect_enabled=False,
        ping_interval=PING_SECONDS,
    )
    client.wss_uri = url
    try:
        _open(client)
        _wait_for_pong(client, threading.Event())
    finally:
        _close(client)


def _open(client: SocketModeClient) -> None:
    """Complete the handshake or raise; the SDK's ``connect`` only logs a failure."""
    failures: list[str] = []  # keeping an exception would keep its socket open
    client.on_error_listeners = [lambda error: failures.append(str(error))]
    client.connect()
    client.on_error_listeners = []
    if not client.is_connected():
        reason = failures[0] if failures else "the handshake was refused"
        raise _blocked(client, _PROXY_LOGIN.sub("", reason))


def _wait_for_pong(client: SocketModeClient, stopping: threading.Event) -> None:
    deadline = time.monotonic() + _SILENT_AFTER_PINGS * client.ping_interval
    while _last_pong(client) is None:
        if time.monotonic() > deadline or stopping.wait(_POLL_SECONDS):
            raise _blocked(client, "no answer to a ping")


def _last_pong(client: SocketModeClient) -> float | None:
    session = client.current_session
    return session.last_ping_pong_time if session else None


def _blocked(client: SocketModeClient, reason: str) -> SocketBlockedError:
    host = urlsplit(client.wss_uri or "").hostname  # the rest holds a secret ticket
    return SocketBlockedError(
        f"The WebSocket to {host} failed: {reason}. {FIREWALL_ADVICE}"
    )


def _close(client: SocketModeClient) -> None:
    """Close without the SDK's waits of 3 s for its reader and 1 s for its queue."""
    client.auto_reconnect_enabled = False
    session = client.current_session
    if session is not None and (sock := session.sock) is not None:
        # Whatever Slack still sends resets the socket, which is no error by now.
        session.logger = _closed_socket_logger
        session.on_error_listener = None
        with suppress(OSError):
            sock.shutdown(socket.SHUT_RDWR)
    closing = threading.Thread(target=client.close, daemon=True)
    closing.start()
    # Do not let a hung SDK thread block shutdown.
    deadline = time.monotonic() + _CLOSING_SECONDS
    while closing.is_alive() and time.monotonic() < deadline:
        client.message_queue.put(None)  # wakes the SDK's consumer, which ignores it
        closing.join(_POLL_SECONDS)

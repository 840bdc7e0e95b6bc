"""The Playground: a strict local Slack simulator for tests, the demo and benchmarks."""

import time
from collections.abc import Callable, Iterable
from datetime import UTC, datetime
from typing import Any, Self

from starlette.applications import Starlette
from starlette.requests import ClientDisconnect
from starlette.responses import Response
from starlette.routing import BaseRoute

from bot.playground import schema
from bot.playground.admin import WorkspaceAdmin
from bot.playground.context import AppInstallation, SimulatorContext
from bot.playground.delivery.dispatcher import (
    DeliveryAttempt,
    PayloadDispatcher,
    PayloadTransport,
)
from bot.playground.delivery.sockets import SocketModeTransport
from bot.playground.delivery.webhooks import HttpTransport
from bot.playground.faults import Faults
from bot.playground.models import Json, User
from bot.playground.people import SimulatedUser
from bot.playground.rate_limits import RateLimits
from bot.playground.routes import ApiCall, Endpoints
from bot.playground.schema import texts
from bot.playground.transport import LoopbackServer
from bot.playground.workspace import Clock, SimulatedWorkspace


def _now() -> datetime:
    return datetime.now(UTC)  # noqa: TID251 - unless another clock is given


def _installation(
    scopes: Iterable[str] | None,
    commands: Iterable[str] | None,
    events: Iterable[str] | None,
    shortcuts: Iterable[str] | None,
) -> AppInstallation:
    app = AppInstallation()
    if scopes is not None:
        app.scopes = set(scopes)
    app.commands = None if commands is None else set(commands)
    app.events = None if events is None else set(events)
    app.shortcuts = None if shortcuts is None else set(shortcuts)
    return app


class Playground:
    """One workspace with one installed app, served on loopback.

    Without `events_url` the bot connects by Socket Mode; with it, payloads are signed
    and posted there. `commands`, `events` and `shortcuts` (callback ids) are what the
    manifest registers, and None means all. Use it as a context manager, or call `start`
    and `close`.
    """

    # Advances the clock by a day; if set, the page shows a button for it.
    next_day: Callable[[], object] | None = None
    # The default timeout for waits, in seconds.
    patience = 60.0
    # If set, an action on the page waits this long for the bot to connect or reconnect.
    connect_seconds: float | None = None
    # If set, a wait gives up once nothing has happened for this many seconds.
    idle_limit: float | None = None

    def __init__(
        self,
        *,
        team_id: str = "T0PLAYGROUND",
        bot_user_id: str = "U0CONVENOR",
        port: int = 0,
        host: str = "127.0.0.1",
        scopes: Iterable[str] | None = None,
        commands: Iterable[str] | None = None,
        events: Iterable[str] | None = None,
        shortcuts: Iterable[str] | None = None,
        events_url: str | None = None,
        deliver_timeout: float | None = None,
        clock: Clock = _now,
        extra_routes: Iterable[BaseRoute] = (),
    ) -> None:
        app = _installation(scopes, commands, events, shortcuts)
        self.team_id = team_id
        self.bot_user_id = bot_user_id
        self.installation = app
        self.bot_token = app.bot_token
        self.app_token = app.app_token
        self.signing_secret = app.signing_secret
        self.calls: list[ApiCall] = []
        self.extra_routes = list(extra_routes)
        self._server = LoopbackServer(host=host, port=port)
        bot = User(id=bot_user_id, name="convenor", team_id=team_id, is_bot=True)
        bot.real_name = "Convenor"
        self.workspace = workspace = SimulatedWorkspace(
            clock=clock, team_id=team_id, bot=bot, app_id=app.app_id
        )
        self.faults = Faults()
        self.sockets = SocketModeTransport(self._server, workspace, self.faults)
        self.faults.mend = self.sockets.mend
        self._webhooks = events_url and HttpTransport(
            events_url, self._server, app, workspace.now
        )
        transport: PayloadTransport = self._webhooks or self.sockets
        self.courier = PayloadDispatcher(
            transport, self._server, self.faults, workspace.touch
        )
        self.rate_limits = RateLimits(clock)
        self.courier.on_user_action = self.rate_limits.record_action
        self.sockets.on_connect = self.rate_limits.advance
        if deliver_timeout is not None:
            self.courier.timeout = deliver_timeout
        self.site = SimulatorContext(
            workspace=workspace,
            installation=app,
            dispatcher=self.courier,
            sockets=self.sockets,
            rate_limits=self.rate_limits,
            complaints=self.sockets.complaints,
        )
        self.admin = WorkspaceAdmin(self.site)
        # Every delivery attempt, in order.
        self.deliveries = self.courier.deliveries
        # Errors in the bot's responses that Slack would ignore silently.
        self.complaints = self.site.complaints
        self._people: dict[str, SimulatedUser] = {}

    # Lifecycle

    def start(self) -> Self:
        """Start the server; its URLs are available afterwards."""
        # Compile now rather than on the first call: trigger ids expire in three
        # seconds.
        schema.validator()
        endpoints = Endpoints(self.site, self.faults, self._server, self.calls)
        routes = [*endpoints.routes(), *self.extra_routes]
        handlers: Any = {ClientDisconnect: lambda *_: Response(status_code=400)}
        self._server.start(Starlette(routes=routes, exception_handlers=handlers))
        self.workspace.base_url = self.url
        return self

    def close(self) -> None:
        """Close all connections and stop the server."""
        self._server.close()

    def __enter__(self) -> Self:
        return self.start()

    def __exit__(self, *_exc_info: object) -> None:
        self.close()

    @property
    def url(self) -> str:
        """The server's URL, without a trailing slash."""
        return self._server.url

    @property
    def api_url(self) -> str:
        """The SDK's `base_url`."""
        return f"{self.url}/api/"

    def wait_for_bot(self, timeout: float | None = None) -> None:
        """Wait until a socket connects or the request URL responds.

        Raises:
            TimeoutError: With a dump of recent activity.
        """
        webhooks = self._webhooks
        if not webhooks:
            self.wait_until(lambda: self.sockets.connections, timeout=timeout)
            return
        deadline = time.monotonic() + (timeout or self.patience)
        while not webhooks.is_reachable():
            if time.monotonic() > deadline:
                raise TimeoutError(f"{webhooks.url} is not responding\n{self.dump()}")
            time.sleep(0.02)

    # Users and events

    def person(self, user_id: str) -> SimulatedUser:
        """Return the simulated user for an id; always the same object."""
        with self.workspace.look():
            if user_id not in self.workspace.users:
                raise LookupError(f"no user has the id {user_id}")
            if user_id not in self._people:
                self._people[user_id] = SimulatedUser(user_id, self.site)
            return self._people[user_id]

    def event(self, type: str, **fields: Any) -> DeliveryAttempt:  # noqa: A002 - Slack's field name
        """Deliver an event in the background, whether or not it is subscribed to."""
        return self.site.notify({"type": type, **fields})

    def redeliver_last(self) -> DeliveryAttempt:
        """Redeliver the last payload with the same ids."""
        return self.courier.redeliver(self.courier.deliveries[-1])

    # Inspection

    @property
    def late_acks(self) -> list[DeliveryAttempt]:
        """The deliveries that were acknowledged after the timeout."""
        return [delivery for delivery in self.deliveries if delivery.late]

    @property
    def rate_limited(self) -> list[ApiCall]:
        """The calls that were refused with status 429."""
        return [call for call in self.calls if call.error == "ratelimited"]

    def said(self, text: str) -> list[Json]:
        """Return everything that the bot has displayed that contains `text`."""
        published = self.workspace.published
        matches = [
            p for p in published if any(text in piece for piece in texts(p.body))
        ]
        return [{"kind": p.kind, "to": p.to, "body": p.body} for p in matches]

    def wait_until(
        self, predicate: Callable[[], object], timeout: float | None = None
    ) -> Any:
        """Wait until a predicate is true, and return its value.

        Raises:
            TimeoutError: With a dump of recent activity.
        """
        seconds = timeout or self.patience
        deadline = time.monotonic() + seconds
        idle_limit = self.idle_limit or seconds
        while True:
            before = self.workspace.version
            remaining = deadline - time.monotonic()
            step = min(remaining, idle_limit)
            if value := self.workspace.wait_until(predicate, step):
                return value
            if step == remaining:
                raise TimeoutError(f"timed out after {seconds} s\n{self.dump()}")
            if self.workspace.version == before:
                reason = f"gave up, because nothing has happened for {idle_limit} s"
                raise TimeoutError(f"{reason}\n{self.dump()}")

    def dump(self) -> str:
        """Describe the most recent calls, deliveries and messages."""
        lines = [f"call {c.method}: {c.error or 'ok'}" for c in self.calls[-20:]]
        lines += [
            f"delivery {d.kind} {d.payload.get('type', d.payload.get('command'))}: "
            f"{d.state}"
            for d in self.deliveries[-20:]
        ]
        for item in self.workspace.published[-10:]:
            text = " / ".join(list(texts(item.body))[:12])
            lines.append(f"{item.kind} to {item.to}: {text[:300]}")
        lines += [f"complaint {text}" for text in self.complaints[-10:]]
        return "\n".join(lines) or "nothing happened"

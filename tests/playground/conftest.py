"""Fixtures: a running Playground with a few users, and bots connected to it."""

import http.server
import logging
import threading
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from functools import partial

import pytest
from slack_bolt import App, BoltRequest
from slack_bolt.adapter.socket_mode import SocketModeHandler

from bot.playground.page import endpoints as page
from bot.playground.server import Playground

from playground.helpers import (
    EXTRA_SCOPES,
    bolt_app,
    client_of,
    close_handler,
    connected,
    open_modal,
    seed_workspace,
)
from playground.page_client import MANIFEST


@pytest.fixture
def slack() -> Iterator[Playground]:
    with Playground() as playground:
        playground.installation.scopes |= EXTRA_SCOPES
        yield seed_workspace(playground)


@pytest.fixture
def client(slack):
    return client_of(slack)


@pytest.fixture
def app(client):
    return bolt_app(client)


@pytest.fixture
def connect(slack, app) -> Iterator[Callable[..., SocketModeHandler]]:
    """Connect the app over Socket Mode; can be called repeatedly."""
    handlers = []

    def connect_app(*, ping_interval: float = 0.1) -> SocketModeHandler:
        before = len(slack.sockets.connections)
        handler = SocketModeHandler(app, slack.app_token, ping_interval=ping_interval)
        handler.connect()
        handlers.append(handler)
        slack.wait_until(lambda: len(slack.sockets.connections) > before)
        return handler

    yield connect_app
    for handler in handlers:
        handler.client.auto_reconnect_enabled = False
    slack.sockets.drop()
    slack.wait_until(lambda: not any(h.client.is_connected() for h in handlers))
    for handler in handlers:
        close_handler(handler)


@pytest.fixture
def web_slack() -> Iterator[Playground]:
    """A local Slack that serves its web UI."""
    playground = Playground()
    playground.extra_routes += page.routes(playground, manifest=MANIFEST)
    with playground:
        yield seed_workspace(playground)


@pytest.fixture
def connect_web_bot(web_slack) -> Iterator[Callable]:
    """Connect a bot whose listeners are set up by `register`."""
    with ExitStack() as stack:

        def connect_app(register: Callable) -> None:
            app = bolt_app(client_of(web_slack))
            register(app)
            stack.enter_context(connected(web_slack, app))

        yield connect_app


@pytest.fixture
def serve() -> Iterator[Callable[[App, int], None]]:
    """Serve an app over HTTP on a port, the way any web framework would."""
    servers = []

    def start_server(app: App, port: int) -> None:
        server = http.server.ThreadingHTTPServer(("127.0.0.1", port), _handler(app))
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        servers.append(server)

    yield start_server
    for server in servers:
        server.shutdown()
        server.server_close()


def _handler(app: App) -> type[http.server.BaseHTTPRequestHandler]:
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers["Content-Length"])).decode()
            headers = {name: [value] for name, value in self.headers.items()}
            response = app.dispatch(BoltRequest(body=body, headers=headers))
            self.send_response(response.status)
            for name, value in response.first_headers().items():
                self.send_header(name, value)
            self.end_headers()
            self.wfile.write(response.body.encode())

        def log_message(self, *_args: object) -> None:
            pass

    return Handler


@pytest.fixture
def chair(slack):
    return slack.person("UCHAIR")


@pytest.fixture
def payloads(app):
    """The body of every request that the app has received."""
    bodies = []

    @app.use
    def record(body, next):  # noqa: A002 - Bolt's name
        bodies.append(body)
        next()

    return bodies


@pytest.fixture
def show_modal(slack):
    """Open a modal with the given blocks for the chair."""
    return partial(open_modal, slack)


@pytest.fixture
def quiet_bolt(caplog):
    """Silence the errors that the SDK logs for deliberately broken connections."""
    caplog.set_level(logging.CRITICAL, logger="slack_bolt")

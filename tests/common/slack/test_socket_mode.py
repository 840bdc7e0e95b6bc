"""Socket Mode: requests at the end of a connection, and frames that strain the SDK."""

import logging
import threading
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field

import pytest
from slack_bolt import App

from bot.metrics import InFlight
from bot.playground.server import Playground
from bot.slack import socket_mode
from bot.slack.socket_mode import SocketConnection

from playground.helpers import client_of

pytestmark = pytest.mark.slow

CHANNEL = "CSIG"
NOT_ACKNOWLEDGED = "The connection closed before a request was acknowledged."


@dataclass
class Mentions:
    """A listener that records each mention, and holds `wait` until it is released."""

    received: list[str] = field(default_factory=list)
    is_waiting: threading.Event = field(default_factory=threading.Event)
    release: threading.Event = field(default_factory=threading.Event)

    def handle(self, event):
        self.received.append(event["text"])
        if event["text"] == "wait":
            self.is_waiting.set()
            self.release.wait(Playground.patience)


@pytest.fixture
def slack():
    with Playground() as playground:
        playground.workspace.add_user(id="U1")
        playground.workspace.add_channel(id=CHANNEL, members=["U1"])
        yield playground


@pytest.fixture
def mentions():
    return Mentions()


@pytest.fixture
def connect(slack, mentions):
    """A function that connects an app with only that listener."""
    client = client_of(slack)
    app = App(client=client, process_before_response=True)
    app.event("app_mention")(mentions.handle)

    def start():
        connection = SocketConnection(
            app,
            app_token=slack.app_token,
            web_client=client,
            before_connecting=lambda: None,
            in_flight=InFlight(),
        )
        connection.start()
        slack.wait_for_bot()
        return connection

    return start


@pytest.fixture
def pool(mentions):
    with ThreadPoolExecutor(1) as executor:
        yield executor
        mentions.release.set()


@pytest.fixture
def one_worker(monkeypatch):
    """Make a second request wait, after it has arrived, for the first to end."""
    monkeypatch.setattr(socket_mode, "_CONCURRENCY", 1)


def send(slack, text):
    return slack.event("app_mention", user="U1", channel=CHANNEL, text=text)


def tracebacks(caplog):
    return [record.getMessage() for record in caplog.records if record.exc_info]


def test_request_that_outlasts_the_connection_logs_no_traceback(
    slack, mentions, connect, pool, caplog
):
    connection = connect()
    send(slack, "wait")
    assert mentions.is_waiting.wait(Playground.patience)
    stopped = pool.submit(connection.stop, drain_seconds=0)
    slack.wait_until(lambda: not slack.sockets.connections)

    mentions.release.set()
    stopped.result()

    assert tracebacks(caplog) == []
    assert (socket_mode.__name__, logging.WARNING, NOT_ACKNOWLEDGED) in (
        caplog.record_tuples
    )


@pytest.mark.usefixtures("one_worker")
def test_request_is_not_started_after_the_connection_has_closed(
    slack, mentions, connect, pool, caplog
):
    caplog.set_level(logging.DEBUG, "slack_sdk.socket_mode")
    connection = connect()
    send(slack, "wait")
    assert mentions.is_waiting.wait(Playground.patience)
    send(slack, "late")
    slack.wait_until(lambda: caplog.text.count("A message dequeued") == 3)
    stopped = pool.submit(connection.stop, drain_seconds=0)
    slack.wait_until(lambda: not slack.sockets.connections)

    mentions.release.set()
    stopped.result()

    assert mentions.received == ["wait"]


def test_requests_are_answered_while_draining(slack, mentions, connect, pool):
    connection = connect()
    first = send(slack, "wait")
    assert mentions.is_waiting.wait(Playground.patience)
    stopped = pool.submit(connection.stop, drain_seconds=Playground.patience)
    slack.wait_until(lambda: not connection.is_healthy())

    assert send(slack, "meanwhile").wait()
    mentions.release.set()
    stopped.result()

    assert first.wait()


def test_unreadable_frame_is_logged_without_its_content(slack, connect, caplog):
    caplog.set_level(logging.WARNING, "slack_sdk.socket_mode")
    connection = connect()
    (websocket,) = slack.sockets.connections

    slack._server.run(websocket.send_bytes(b"What a member wrote"))
    assert send(slack, "next").wait()
    connection.stop(drain_seconds=Playground.patience)

    assert "Received an unsupported data frame" in caplog.text
    assert "What a member wrote" not in caplog.text


def test_two_megabytes_without_a_gap_are_read(slack, mentions, connect):
    connection = connect()
    text = "x" * 2_000_000

    is_acknowledged = send(slack, text).wait()
    connection.stop(drain_seconds=Playground.patience)

    assert is_acknowledged
    assert mentions.received == [text]


def test_stopping_during_a_reconnection_leaves_no_connection(slack, connect, caplog):
    caplog.set_level(logging.INFO, "slack_sdk.socket_mode")
    connection = connect()
    slack.faults.latency(0.5, method="apps.connections.open")
    slack.sockets.drop()
    slack.wait_until(lambda: "Connecting to a new endpoint" in caplog.text)

    connection.stop(drain_seconds=0)

    slack.wait_until(lambda: "Connected to a new endpoint" in caplog.text)
    slack.wait_until(lambda: not slack.sockets.connections)
    assert tracebacks(caplog) == []

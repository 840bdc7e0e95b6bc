"""A network that allows the Web API and blocks the WebSocket."""

import base64
import hashlib
import logging
import os
import re
import threading
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from typer.testing import CliRunner

from bot import app as composition
from bot.cli.application import app
from bot.cli.environment import export_library_settings, ignore_proxy
from bot.slack import socket_mode

from support.processes import environment_of, free_port, http_get, run_process, wait_for

# slack_sdk leaves the socket of a refused handshake to the garbage collector.
pytestmark = [
    pytest.mark.extended,
    pytest.mark.filterwarnings("ignore:unclosed <socket:ResourceWarning"),
]

CONNECTED = "Connected to Slack over Socket Mode."
RFC_6455_GUID = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"


class Firewall(BaseHTTPRequestHandler):
    """Completes a handshake and then says nothing; as a proxy, it refuses."""

    def do_GET(self):
        key = self.headers["Sec-WebSocket-Key"] + RFC_6455_GUID
        digest = hashlib.sha1(key.encode(), usedforsecurity=False).digest()
        self.send_response_only(101)
        self.send_header("Sec-WebSocket-Accept", base64.b64encode(digest).decode())
        self.end_headers()
        with suppress(OSError):
            self.rfile.read()

    def do_CONNECT(self):
        self.send_response_only(407)
        self.end_headers()


@pytest.fixture
def firewall():
    with ThreadingHTTPServer(("127.0.0.1", 0), Firewall) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        yield f"127.0.0.1:{server.server_port}"
        server.shutdown()


@pytest.fixture(params=["handshake was refused", "no answer to a ping", "code: 407"])
def reason(request, slack, firewall, monkeypatch):
    """Block the WebSocket in each way, and return the reason to expect."""
    if "handshake" in request.param:
        slack.faults.refuse_tickets(1000)
    elif "ping" in request.param:
        monkeypatch.setattr(socket_mode, "PING_SECONDS", 0.01)
        monkeypatch.setattr(slack.sockets, "open_ticket", lambda: f"ws://{firewall}/")
    else:
        monkeypatch.setenv("HTTPS_PROXY", f"http://me:hunter2@{firewall}")
        monkeypatch.setenv("no_proxy", "127.0.0.1")  # only the Web API obeys it
    return request.param


@pytest.fixture
def environment(slack, sqlite_url, monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)
    return environment_of(slack, sqlite_url) | {"PORT": str(free_port())}


def doctor(environment):
    return CliRunner().invoke(app, ["doctor"], env=environment).output


def test_doctor_names_the_blocked_host(environment, reason):
    output = doctor(environment)

    assert "✗ WebSocket to 127.0.0.1\n" in output
    assert reason in output
    assert "hunter2" not in output


def test_doctor_closes_its_connection(environment, slack):
    assert "✓ WebSocket to 127.0.0.1\n" in doctor(environment)
    slack.wait_until(lambda: not slack.sockets.connections)


def test_proxy_is_read_from_env_file_and_can_be_ignored(monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(os, "environ", {})
    (tmp_path / ".env").write_text("HTTPS_PROXY=proxy\nSSL_CERT_FILE=ca.pem\n")

    export_library_settings()
    assert os.environ == {"HTTPS_PROXY": "proxy", "SSL_CERT_FILE": "ca.pem"}
    ignore_proxy()
    assert os.environ == {"SSL_CERT_FILE": "ca.pem"}


def test_doctor_does_not_connect_if_it_cannot_look_for_a_bot(environment):
    output = doctor(environment | {"DATABASE_URL": "sqlite:///missing/convenor.db"})

    assert "? WebSocket to 127.0.0.1 (not tested" in output


def test_blocked_bot_says_so_and_backs_off(
    *, slack, settings, reason, monkeypatch, caplog, request
):
    monkeypatch.setattr(socket_mode, "_FIRST_RETRY_SECONDS", 0.01)
    caplog.set_level(logging.WARNING, "slack_sdk")
    caplog.set_level(logging.INFO, socket_mode.__name__)
    convenor = composition.build(settings)
    request.addfinalizer(convenor.close)

    convenor.start()
    slack.wait_until(lambda: CONNECTED in caplog.text or "in 0.04 s" in caplog.text)

    assert CONNECTED not in caplog.text
    assert re.search(f"WebSocket to 127.0.0.1 failed.*{reason}", caplog.text)
    assert "hunter2" not in caplog.text
    assert "Slack is not connected" in convenor.problems()


@pytest.mark.slow
def test_reconnecting_to_silent_sockets_is_not_healthy(
    slack, firewall, start, monkeypatch, caplog
):
    monkeypatch.setattr(socket_mode, "PING_SECONDS", 0.3)
    caplog.set_level(logging.INFO, socket_mode.__name__)
    convenor = start()
    slack.wait_until(lambda: CONNECTED in caplog.text)

    monkeypatch.setattr(slack.sockets, "open_ticket", lambda: f"ws://{firewall}/")
    slack.sockets.drop()

    slack.wait_until(lambda: "no answer to a ping" in caplog.text)
    assert convenor.problems() == ["Slack is not connected"]


@pytest.mark.slow
def test_doctor_opens_no_connection_beside_a_running_bot(environment, slack, tmp_path):
    ready = f"http://127.0.0.1:{environment['PORT']}/readyz"
    handshakes = []
    slack.sockets.on_connect = lambda: handshakes.append(True)
    slack.faults.refuse_tickets(1000)
    with run_process(["-m", "bot", "run"], environment, tmp_path):
        wait_for(lambda: http_get(ready)[0] == 503)
        assert "The running bot isn't connected" in doctor(environment)

        slack.faults.clear()
        wait_for(lambda: http_get(ready)[0] == 200)
        beside = doctor(environment)
        assert "(the running bot is connected)" in beside
        assert beside.endswith("All checks passed.\n")
        elsewhere = doctor(environment | {"PORT": str(free_port())})
        assert "(not tested" in elsewhere
        assert "All checks passed" not in elsewhere

    assert len(handshakes) == 1

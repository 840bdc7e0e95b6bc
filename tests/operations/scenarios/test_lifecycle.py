"""Startup, shutdown, crashes and restarts; crash tests use real processes."""

import contextlib
import json
import signal
import socket
import sqlite3
import time
import urllib.error
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import quote

import pytest
from pydantic import SecretStr
from slack_sdk.signature import SignatureVerifier

from bot import app as composition
from bot.cli.run import serve
from bot.delivery.worker import LEASE
from bot.domain.common.clock import system_clock
from bot.playground.faults import errors_of
from bot.playground.server import Playground
from bot.settings import SettingsError
from bot.slack import socket_mode

from support.bot_process import REQUEST_MARKER
from support.clocks import RunningClock
from support.paths import ROOT
from support.processes import (
    environment_of,
    free_port,
    http_get,
    run_process,
    wait_for,
)
from support.slack.forms import STEP_1, STEP_2, messages_with, open_form, share_practice

pytestmark = pytest.mark.slow

CHANNEL = "CSIG"
NO_RESPONSE = (0, "")
ANOTHER = STEP_1 | {"title": "Shorter waits", "summary": "Two desks, not one."}


@pytest.fixture
def environment(slack, sqlite_url):
    values = environment_of(slack, sqlite_url, channel=CHANNEL)
    return values | {"PORT": str(free_port())}


@pytest.fixture
def closing():
    """A function that registers a bot to be closed at teardown."""
    with contextlib.ExitStack() as stack:
        yield lambda convenor: stack.callback(convenor.close) and convenor


def url_for(environment, path):
    return f"http://127.0.0.1:{environment['PORT']}{path}"


def test_waits_for_slack_and_exits_on_sigterm(environment, tmp_path):
    port = free_port()
    late = Playground(port=port)
    environment["SLACK_API_URL"] = f"http://127.0.0.1:{port}/api/"
    started = time.monotonic()
    with run_process(["-m", "bot", "run"], environment, tmp_path) as bot:
        wait_for(lambda: http_get(url_for(environment, "/healthz")) == (200, "ok"))
        started_in = time.monotonic() - started
        status, body = http_get(url_for(environment, "/readyz"))
        assert (status, json.loads(body)["ready"]) == (503, False)

        with late:
            late.workspace.add_channel(id=CHANNEL, name="sig", members=[])
            late.wait_for_bot()
            wait_for(lambda: http_get(url_for(environment, "/readyz"))[0] == 200)
            assert http_get(url_for(environment, "/healthz")) == (200, "ok")
            started = time.monotonic()

            bot.send_signal(signal.SIGTERM)

            assert bot.wait() == 0
            # Supervisors allow ten seconds; a slow machine gets its start-up time.
            assert time.monotonic() - started < max(10, started_in)


def test_metrics_count_requests_without_personal_data(slack, environment, tmp_path):
    metric = 'convenor_request_seconds_count{feature="/practice",outcome="%s"} 1.0'
    member = slack.person("UCHAIR")
    url = url_for(environment, "/metrics")
    with run_process(["-m", "bot", "run"], environment, tmp_path):
        slack.wait_for_bot()
        member.command("/practice", "help", channel=CHANNEL)
        member.command("/practice", "show P-404", channel=CHANNEL)

        for line in (metric % "done", metric % "refused", "convenor_ready 1.0"):
            wait_for(lambda line=line: line in http_get(url)[1])
        assert not [text for text in ("UCHAIR", "P-404") if text in http_get(url)[1]]


def test_sigterm_drains_requests_and_debug_log_has_no_user_text(
    slack, environment, tmp_path
):
    environment["LOG_LEVEL"] = "DEBUG"
    member = slack.person("UMEMBER")
    script = str(ROOT / "tests/support/bot_process.py")
    with run_process([script, "run"], environment, tmp_path) as bot:
        slack.wait_for_bot()
        share_practice(slack, member, channel=CHANNEL)
        slack.wait_until(lambda: messages_with(member, CHANNEL, "has been submitted"))
        open_form(slack, member, channel=CHANNEL)
        member.fill(ANOTHER)
        assert member.submit().errors == {}
        member.fill(STEP_2)
        path = environment["DATABASE_URL"].removeprefix("sqlite:///")
        blocker = sqlite3.connect(path, isolation_level=None, check_same_thread=False)
        blocker.execute("BEGIN IMMEDIATE")
        lines = []

        with ThreadPoolExecutor(1) as pool:
            delivered = len(slack.deliveries)
            submission = pool.submit(member.submit)
            slack.wait_until(lambda: len(slack.deliveries) > delivered)
            while lines.count(REQUEST_MARKER) < len(slack.deliveries):
                lines.append(bot.stdout.readline().strip())
            bot.send_signal(signal.SIGTERM)
            wait_for(lambda: http_get(url_for(environment, "/healthz")) == NO_RESPONSE)
            blocker.execute("ROLLBACK")
            outcome = submission.result()
        blocker.close()
        output, _ = bot.communicate()

    assert bot.returncode == 0
    assert (outcome.ok, outcome.errors) == (True, {})
    user_texts = (STEP_1["title"], ANOTHER["title"], STEP_2["evidence"])
    for private in (*user_texts, slack.bot_token, "UMEMBER"):
        assert private not in "\n".join([*lines, output])


def test_kill_after_commit_still_announces_once(
    slack, environment, settings, tmp_path, closing
):
    member = slack.person("UMEMBER")
    with run_process(["-m", "bot", "run"], environment, tmp_path) as bot:
        slack.wait_for_bot()
        open_form(slack, member, channel=CHANNEL)
        member.fill(STEP_1)
        member.submit()
        member.fill(STEP_2)
        slack.faults.latency(3600, method="chat.postMessage")
        assert member.submit().ok
        bot.send_signal(signal.SIGKILL)
        bot.wait()
    assert messages_with(member, CHANNEL, "has been submitted") == []

    slack.faults.clear()
    later = RunningClock(ahead=2 * LEASE)
    convenor = closing(composition.build(settings, clock=later))
    convenor.start()
    slack.wait_until(lambda: messages_with(member, CHANNEL, "has been submitted"))

    posted = [m for m in messages_with(member, CHANNEL, "P-1") if not m.ephemeral]
    assert len(posted) == 1


def test_port_in_use_gives_one_line_error(settings):
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        busy = settings.model_copy(update={"host": "127.0.0.1", "port": port})

        with pytest.raises(SettingsError, match=r"\AHOST .* PORT \d+: .* in use.*\Z"):
            serve(busy)


def test_rejected_token_is_logged(slack, settings, caplog, closing):
    wrong = settings.model_copy(update={"slack_bot_token": SecretStr("xoxb-wrong")})
    convenor = closing(composition.build(wrong))

    convenor.start()

    message = "Slack rejected the token (invalid_auth). Run: convenor doctor"
    slack.wait_until(lambda: message in caplog.messages)
    assert convenor.problems() == ["Slack is not connected"]


def test_connection_is_retried_after_any_error(slack, start, monkeypatch):
    for name in ("_FIRST_RETRY_SECONDS", "_LAST_RETRY_SECONDS"):
        monkeypatch.setattr(socket_mode, name, 0.001)
    for method in ("auth.test", "apps.connections.open"):
        for error in (*errors_of(method), "an_error_that_nobody_has_heard_of"):
            if error != "ratelimited":  # the SDK waits by itself for this one
                slack.faults.refuse(error, method=method)

    convenor = start()

    slack.wait_until(lambda: not convenor.problems())


def test_unknown_channel_setting_does_not_move_group(slack, settings, start, caplog):
    member = slack.person("UMEMBER")
    convenor = start()
    share_practice(slack, member, channel=CHANNEL)
    convenor.close()

    start(settings.model_copy(update={"convenor_channel": "CNOWHERE"}))

    member.command("/practice", "list", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(member, CHANNEL, "*1 practice*"))
    assert "Channel CNOWHERE: Slack returned channel_not_found" in caplog.text


def test_startup_waits_for_busy_database(slack, settings, sqlite_url, closing, caplog):
    path = sqlite_url.removeprefix("sqlite:///")
    with contextlib.closing(sqlite3.connect(path, isolation_level=None)) as holding:
        convenor = closing(composition.build(settings))
        holding.execute("BEGIN IMMEDIATE")
        convenor.start()
        slack.wait_until(lambda: [c for c in slack.calls if c.method == "auth.test"])
        slack.wait_until(lambda: "the database is busy" in caplog.text)
        assert convenor.problems() != []
    slack.wait_for_bot()


# slack_sdk leaves the socket of a refused handshake to the garbage collector.
@pytest.mark.filterwarnings("ignore:unclosed <socket:ResourceWarning")
def test_silent_socket_is_replaced(slack, start, monkeypatch):
    monkeypatch.setattr(socket_mode, "PING_SECONDS", 0.3)
    convenor = start()
    slack.wait_until(lambda: not convenor.problems())

    slack.sockets.deafen()
    slack.faults.refuse_tickets(2)
    slack.wait_until(convenor.problems)
    slack.wait_until(lambda: not convenor.problems())

    member = slack.person("UMEMBER")
    open_form(slack, member, channel=CHANNEL)


def test_http_mode_works_and_checks_signatures(environment, tmp_path):
    url = url_for(environment, "/slack/events")
    with Playground(events_url=url) as slack:
        slack.workspace.add_user(id="UMEMBER", name="member")
        slack.workspace.add_channel(id=CHANNEL, name="sig", members=["UMEMBER"])
        del environment["SLACK_APP_TOKEN"]
        environment["SLACK_SIGNING_SECRET"] = slack.signing_secret
        environment["SLACK_API_URL"] = slack.api_url
        with run_process(["-m", "bot", "run"], environment, tmp_path) as bot:
            slack.wait_for_bot()
            assert verify_url(url, "abc", secret=slack.signing_secret) == "abc"
            assert verify_url(url, "abc", secret="another") is None
            member = slack.person("UMEMBER")
            share_practice(slack, member, channel=CHANNEL)
            slack.wait_until(
                lambda: messages_with(member, CHANNEL, "has been submitted")
            )
            now = str(int(system_clock().timestamp()))
            assert post(url, "secret-body", timestamp=now) == 401
            for body in ("{", "payload=[]", "payload={", '{"team": 1, "user": 1}'):
                assert post(url, body, timestamp=now) == 401
            for timestamp in ("soon", "", "1" * 5000, "\u0661"):
                assert post(url, "secret-body", timestamp=timestamp) == 401
            assert post(url, "secret-body" * 100_000, timestamp=now) == 413
            bot.send_signal(signal.SIGTERM)
            output, _ = bot.communicate()

    assert bot.returncode == 0
    assert "secret-body" not in output
    assert STEP_1["title"] not in output


def verify_url(url, challenge, *, secret):
    """Send Slack's URL verification request; return the echoed challenge."""
    body = json.dumps({"type": "url_verification", "challenge": challenge})
    signed = SignatureVerifier(secret).generate_signature(
        timestamp=(now := str(int(system_clock().timestamp()))), body=body
    )
    headers = {
        "Content-Type": "application/json",
        "X-Slack-Request-Timestamp": now,
        "X-Slack-Signature": signed,
    }
    request = urllib.request.Request(url, body.encode(), headers)  # noqa: S310
    try:
        with urllib.request.urlopen(request, timeout=Playground.patience) as response:  # noqa: S310
            return json.loads(response.read())["challenge"]
    except urllib.error.HTTPError:
        return None


def post(url, body, *, timestamp):
    stamp = quote(timestamp)
    headers = {"X-Slack-Request-Timestamp": stamp, "X-Slack-Signature": "v0=00"}
    request = urllib.request.Request(url, body.encode(), headers)  # noqa: S310
    try:
        with urllib.request.urlopen(request, timeout=Playground.patience) as response:  # noqa: S310
            return response.status
    except urllib.error.HTTPError as error:
        return error.code

"""Bolt over signed HTTP: the same deliveries without sockets."""

import socket
import threading

import pytest
from slack_bolt import BoltResponse

from bot.playground.server import Playground

from playground.helpers import (
    bolt_app,
    client_of,
    fetch,
    field,
    modal,
    seed_workspace,
    text_input,
)

pytestmark = pytest.mark.extended


@pytest.fixture
def port():
    """A free port, reserved until the app listens on it."""
    with socket.socket() as reservation:
        reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reservation.bind(("127.0.0.1", 0))
        yield reservation.getsockname()[1]


@pytest.fixture
def slack(port):
    url = f"http://127.0.0.1:{port}/slack/events"
    with Playground(events_url=url) as playground:
        yield seed_workspace(playground)


@pytest.fixture
def app(slack):
    return bolt_app(client_of(slack), slack.signing_secret)


def test_command_opens_modal_and_submission_is_validated(
    slack, app, serve, port, chair
):
    titles = []

    @app.command("/practice")
    def command(ack, body, client):
        ack()
        client.views_open(
            trigger_id=body["trigger_id"],
            view=modal(field("Title", text_input("t"), block_id="b")),
        )

    @app.view("form")
    def submit(ack, view):
        value = view["state"]["values"]["b"]["t"]["value"]
        if value == "bad":
            return ack(response_action="errors", errors={"b": "No."})
        titles.append(value)
        return ack()

    serve(app, port)
    slack.wait_for_bot()
    assert chair.command("/practice", "new", channel="CSIG").ok
    chair.fill({"Title": "bad"})
    assert chair.submit().errors == {"b": "No."}
    chair.fill({"Title": "good & <b>"})
    assert chair.submit().ok
    assert titles == ["good & <b>"]
    assert chair.view is None


def test_ack_text_is_displayed(slack, app, serve, port, chair):
    app.command("/help")(lambda ack: ack("Ask away"))
    serve(app, port)

    assert chair.command("/help", channel="CSIG").text == "Ask away"


def test_unhandled_command_fails_immediately(slack, app, serve, port, chair):
    serve(app, port)

    assert chair.command("/unknown").error == "dispatch_failed"


def test_command_fails_without_server(chair):
    assert chair.command("/practice").error == "dispatch_failed"


def test_late_ack_times_out_and_is_recorded(slack, app, serve, port, chair):
    slack.courier.timeout = 0.05
    release = threading.Event()

    @app.command("/slow")
    def slow(ack):
        release.wait()
        ack("Too late")

    serve(app, port)
    outcome = chair.command("/slow")
    release.set()

    assert outcome.error == "operation_timeout"
    slack.wait_until(lambda: slack.late_acks)
    assert slack.late_acks[0].answer == {"text": "Too late"}
    assert chair.direct_messages() == []


def test_events_are_retried_with_retry_headers(slack, app, serve, port):
    slack.courier.retry_delays = (0.0, 0.01, 0.01)
    headers = []
    app.use(lambda req, next_: headers.append(req.headers) or next_())
    serve(app, port)
    slack.event("nobody_listens")

    slack.wait_until(lambda: len(slack.deliveries) == 4 and len(headers) == 4)
    numbers = [header.get("x-slack-retry-num", [None])[0] for header in headers]
    assert numbers == [None, "1", "2", "3"]
    assert headers[1]["x-slack-retry-reason"] == ["http_error"]


def test_acked_event_is_not_retried(slack, app, serve, port, chair):
    slack.courier.retry_delays = (0.0,)
    app.event("app_home_opened")(lambda: None)
    serve(app, port)

    assert chair.open_home().ok
    assert [delivery.state for delivery in slack.deliveries] == ["acked"]


def test_no_retry_header_stops_retries(slack, app, serve, port):
    slack.courier.retry_delays = (0.0, 0.0, 0.0)

    @app.middleware
    def refuse():
        return BoltResponse(status=500, headers={"x-slack-no-retry": ["1"]})

    serve(app, port)
    first = slack.event("anything")

    assert not first.wait()
    assert len(slack.deliveries) == 1


@pytest.mark.essential
def test_wrong_signing_secret_fails_delivery(slack, serve, port, chair):
    app = bolt_app(client_of(slack), "another secret")
    app.command("/practice")(lambda ack: ack())
    serve(app, port)

    assert chair.command("/practice").error == "dispatch_failed"
    with pytest.raises(TimeoutError):
        slack.wait_for_bot(0.1)


def test_bot_rejects_unsigned_request(slack, app, serve, port):
    serve(app, port)
    url = f"http://127.0.0.1:{port}/slack/events"

    assert fetch(url, b"command=%2Fpractice")[0] == 401

"""WebSocket connections: tickets, refreshes, drops and unresponsive peers."""

import pytest

pytestmark = [pytest.mark.extended, pytest.mark.usefixtures("quiet_bolt")]

# slack_sdk leaves the socket of a refused handshake to the garbage collector.
LEAK = "ignore:unclosed <socket:ResourceWarning"


@pytest.mark.slow
@pytest.mark.filterwarnings(LEAK)
def test_ticket_is_single_use(slack, connect):
    handler = connect()
    used_url = handler.client.wss_uri
    handler.client.auto_reconnect_enabled = False
    handler.client.default_auto_reconnect_enabled = False  # restored by connect()
    slack.sockets.drop()
    slack.wait_until(lambda: not slack.sockets.connections)
    slack.wait_until(lambda: not handler.client.is_connected())
    handler.client.wss_uri = used_url
    handler.client.connect()

    assert not handler.client.is_connected()


@pytest.mark.slow
@pytest.mark.filterwarnings(LEAK)
def test_bot_requests_new_ticket_after_rejection(slack, app, connect, chair):
    app.command("/practice")(lambda ack: ack())
    connect(ping_interval=0.05)
    slack.faults.refuse_tickets(2)
    slack.sockets.drop()

    slack.wait_until(lambda: len(open_calls(slack)) >= 4)
    slack.wait_until(lambda: slack.sockets.connections)
    assert chair.command("/practice").ok


@pytest.mark.parametrize("reset", [False, True])
def test_bot_reconnects_after_dropped_connection(slack, app, connect, chair, reset):
    app.command("/practice")(lambda ack: ack())
    connect(ping_interval=0.05)
    slack.sockets.drop(reset=reset)

    slack.wait_until(lambda: len(open_calls(slack)) == 2 and slack.sockets.connections)
    assert chair.command("/practice").ok


def test_bot_reconnects_after_refresh_request(slack, app, connect, chair):
    app.command("/practice")(lambda ack: ack())
    connect()
    slack.sockets.refresh()

    slack.wait_until(lambda: slack.sockets.connections)
    assert chair.command("/practice").ok


@pytest.mark.extended
def test_unresponsive_connection_stays_open_but_times_out(slack, app, connect, chair):
    slack.courier.timeout = 0.05
    app.command("/practice")(lambda ack: ack())
    handler = connect(ping_interval=0.05)
    session = handler.client.current_session
    slack.wait_until(lambda: session.last_ping_pong_time)
    session.ping_interval = 3600  # otherwise the SDK drops the silent connection
    slack.sockets.deafen()
    now = slack.workspace.now
    slack.wait_until(lambda: now() - session.last_ping_pong_time > 0.5)
    last = session.last_ping_pong_time

    assert chair.command("/practice").error == "operation_timeout"
    assert handler.client.is_connected()
    assert session.last_ping_pong_time == last
    slack.courier.timeout = slack.patience
    slack.sockets.mend()
    assert chair.command("/practice").ok


def test_commands_work_with_several_connections(slack, app, connect, chair):
    app.command("/practice")(lambda ack: ack())
    connect()
    connect()
    for _ in range(4):
        assert chair.command("/practice").ok

    assert len(slack.sockets.connections) == 2


def open_calls(slack) -> list:
    return [call for call in slack.calls if call.method == "apps.connections.open"]

"""Connects a Bolt app to the local Slack for the duration of a test."""

from collections.abc import Iterator
from contextlib import contextmanager

from slack_bolt import App
from slack_bolt.adapter.socket_mode import SocketModeHandler

from bot.playground.server import Playground

from playground.kit import client_of


@contextmanager
def connected(slack: Playground, app: App) -> Iterator[None]:
    handler = SocketModeHandler(
        app, slack.app_token, web_client=client_of(slack), ping_interval=0.1
    )
    handler.connect()
    slack.wait_for_bot()
    yield
    # The SDK's threads notice a shutdown only on input: the reader needs a message or a
    # closed socket, which is provided here.
    handler.client.auto_reconnect_enabled = False
    slack.sockets.drop()
    slack.wait_until(lambda: not handler.client.is_connected())
    handler.client.closed = True
    handler.client.message_queue.put("{}")
    handler.close()

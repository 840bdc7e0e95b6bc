"""Sample users, and helpers for clients, Bolt apps and Block Kit."""

import http.client
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any
from urllib.parse import urlsplit

import pytest
from slack_bolt import App
from slack_bolt.adapter.socket_mode import SocketModeHandler
from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError

from bot.playground.server import Playground

OTHER_TEAM = "T0ELSEWHERE"
# Scopes that the local Slack supports but the bot does not request.
EXTRA_SCOPES = {
    *("chat:write.public", "im:read", "mpim:read", "canvases:read"),
    *("reactions:read", "reactions:write", "team:read"),
}


def seed_workspace(slack: Playground) -> Playground:
    """Add a chair, a member, two guests, an outside user and channels."""
    workspace = slack.workspace
    workspace.add_user(id="UCHAIR", name="chair", real_name="Chair", is_admin=True)
    workspace.add_user(id="UMEMBER", name="member", tz="Europe/Lisbon")
    workspace.add_user(id="UGUEST", name="guest", is_restricted=True)
    workspace.add_user(id="UONE", name="one", is_ultra_restricted=True)
    workspace.add_user(id="UVISITOR", name="visitor", team_id=OTHER_TEAM)
    workspace.add_user(id="UGONE", name="gone", deleted=True)
    members = ["UCHAIR", "UMEMBER", "UGUEST", "UONE", "UVISITOR"]
    workspace.add_channel(id="CSIG", name="sig", members=members, is_ext_shared=True)
    workspace.add_channel(
        id="COPEN", name="open", members=["UCHAIR"], bot_is_member=False
    )
    workspace.add_channel(id="CBOARD", name="board", members=["UCHAIR"], private=True)
    workspace.add_channel(
        id="CSECRET",
        name="secret",
        members=["UCHAIR"],
        private=True,
        bot_is_member=False,
    )
    workspace.add_channel(id="COLD", name="old", members=["UCHAIR"], archived=True)
    return slack


def client_of(slack: Playground, token: str | None = None) -> WebClient:
    return WebClient(
        token=slack.bot_token if token is None else token,
        base_url=slack.api_url,
        retry_handlers=[],
        timeout=Playground.patience,
    )


def bolt_app(client: WebClient, secret: str | None = None) -> App:
    return App(
        client=client,
        signing_secret=secret,
        process_before_response=True,
        token_verification_enabled=False,
    )


def error_code(call: Callable[..., object], **kwargs: Any) -> str:
    """Return the error code of a rejected call."""
    with pytest.raises(SlackApiError) as caught:
        call(**kwargs)
    return caught.value.response["error"]


def fetch(
    url: str, body: bytes | None = None, headers: dict[str, str] | None = None
) -> tuple[int, str, bytes]:
    """Return status, content type and body of a plain HTTP request."""
    parts = urlsplit(url)
    connection = http.client.HTTPConnection(parts.netloc, timeout=Playground.patience)
    method = "GET" if body is None else "POST"
    connection.request(method, parts.path, body, headers or {})
    with connection.getresponse() as response:
        kind = response.headers.get("content-type", "")
        result = response.status, kind, response.read()
    connection.close()
    return result


def plain(text: str) -> dict:
    return {"type": "plain_text", "text": text}


def section(text: str, **extra) -> dict:
    return {"type": "section", "text": {"type": "mrkdwn", "text": text}, **extra}


def button(text: str, action_id: str, **extra) -> dict:
    return {"type": "button", "text": plain(text), "action_id": action_id, **extra}


def actions(*elements: dict, **extra) -> dict:
    return {"type": "actions", "elements": list(elements), **extra}


def option(text: str, value: str | None = None) -> dict:
    return {"text": plain(text), "value": value or text.lower()}


def text_input(action_id: str = "text", **extra) -> dict:
    return {"type": "plain_text_input", "action_id": action_id, **extra}


def field(label: str, element: dict, **extra) -> dict:
    return {"type": "input", "label": plain(label), "element": element, **extra}


def modal(*blocks: dict, **extra) -> dict:
    default = [section("Nothing to fill in.")]
    view = {"type": "modal", "title": plain("Form"), "submit": plain("Send")}
    return view | {"callback_id": "form", "blocks": list(blocks) or default} | extra


def home(*blocks: dict, **extra) -> dict:
    return {"type": "home", "blocks": list(blocks) or [section("Home")]} | extra


def element(kind: str, **extra) -> dict:
    return {"type": kind, "action_id": "e", **extra}


TOOLS = {"options": [option("Tool"), option("Training", "t-2")]}


def open_modal(slack, *blocks, **extra) -> None:
    """Open a modal with these blocks for the chair."""
    trigger_id = slack.site.triggers.issue("UCHAIR")
    client_of(slack).views_open(trigger_id=trigger_id, view=modal(*blocks, **extra))


@contextmanager
def connected(slack: Playground, app: App) -> Iterator[None]:
    handler = SocketModeHandler(
        app, slack.app_token, web_client=client_of(slack), ping_interval=0.1
    )
    handler.connect()
    slack.wait_for_bot()
    yield
    handler.client.auto_reconnect_enabled = False
    slack.sockets.drop()
    slack.wait_until(lambda: not handler.client.is_connected())
    close_handler(handler)


def close_handler(handler: SocketModeHandler) -> None:
    # The SDK's threads notice a shutdown only on input: the reader needs a message or a
    # closed socket, which the caller provides.
    handler.client.closed = True
    handler.client.message_queue.put("{}")
    handler.close()
    # A reconnection that was under way has opened another socket by now.
    handler.client.disconnect()

"""Web API calls as slack_sdk makes them: tokens, scopes, methods, bodies."""

import json

import pytest
from slack_sdk.errors import SlackApiError

from bot.playground.server import Playground

from playground.helpers import client_of, error_code, fetch, seed_workspace


@pytest.mark.parametrize(
    ("token", "error"),
    [
        pytest.param("", "not_authed", id="none"),
        pytest.param("xoxb-wrong", "invalid_auth", id="wrong"),
        pytest.param("xapp-playground-app", "not_allowed_token_type", id="app-level"),
    ],
)
def test_invalid_token_is_rejected(slack, token, error):
    assert error_code(client_of(slack, token).auth_test) == error


def test_connections_open_requires_app_token(slack, client):
    response = client.apps_connections_open(app_token=slack.app_token)

    assert response["url"].startswith("ws://127.0.0.1:")
    assert error_code(client.api_call, api_method="apps.connections.open") == (
        "not_allowed_token_type"
    )


def test_token_is_accepted_in_form_body(slack):
    form = f"token={slack.bot_token}".encode()
    response = json.loads(fetch(f"{slack.api_url}auth.test", form)[2])

    assert response["ok"]
    assert response["user_id"] == slack.bot_user_id


def test_uninstall_revokes_token(slack, client):
    slack.admin.uninstall()

    assert error_code(client.auth_test) == "account_inactive"


def test_missing_scope_error_names_scopes():
    with Playground(scopes=["commands", "chat:write"]) as slack:
        client = client_of(seed_workspace(slack))
        with pytest.raises(SlackApiError) as caught:
            client.users_info(user="UCHAIR")

    response = caught.value.response
    assert response["error"] == "missing_scope"
    assert response["needed"] == "users:read"
    assert response["provided"] == "chat:write,commands"


def test_response_header_lists_granted_scopes(client):
    scopes = client.auth_test().headers["x-oauth-scopes"].split(",")

    assert "chat:write" in scopes
    assert "channels:join" not in scopes


@pytest.mark.parametrize(
    ("method", "args", "needed"),
    [
        ("chat.postMessage", {"channel": "CSIG", "text": "x"}, "chat:write"),
        ("chat.update", {"channel": "CSIG", "ts": "1", "text": "x"}, "chat:write"),
        ("conversations.info", {"channel": "CSIG"}, "channels:read"),
        ("conversations.info", {"channel": "CBOARD"}, "groups:read"),
        ("conversations.history", {"channel": "CSIG"}, "channels:history"),
        ("conversations.history", {"channel": "CBOARD"}, "groups:history"),
        ("conversations.replies", {"channel": "CSIG"}, "channels:history"),
        ("conversations.open", {"users": "UCHAIR"}, "im:write"),
        ("files.getUploadURLExternal", {}, "files:write"),
        ("files.completeUploadExternal", {}, "files:write"),
        ("files.info", {"file": "F1"}, "files:read"),
        ("users.info", {}, "users:read"),
        ("canvases.create", {}, "canvases:write"),
        ("canvases.edit", {}, "canvases:write"),
        ("canvases.access.set", {}, "canvases:write"),
        ("conversations.canvases.create", {}, "canvases:write"),
    ],
)
def test_each_method_requires_its_scope(method, args, needed):
    with Playground(scopes=["commands"]) as slack:
        client = client_of(seed_workspace(slack))
        with pytest.raises(SlackApiError) as caught:
            client.api_call(method, params=args)

    assert caught.value.response["error"] == "missing_scope"
    assert caught.value.response["needed"] == needed


@pytest.mark.parametrize("method", ["chat.scheduleMessage", "no.such", "pins.add"])
def test_unsupported_method_is_unknown(client, method):
    assert error_code(client.api_call, api_method=method) == "unknown_method"


def test_missing_argument_is_named(client):
    with pytest.raises(SlackApiError) as caught:
        client.api_call("chat.getPermalink", params={"channel": "CSIG"})

    assert caught.value.response["error"] == "invalid_arguments"
    assert caught.value.response["errors"] == ["missing required field: message_ts"]


def test_method_can_be_disabled(slack, client):
    slack.installation.methods_off.add("conversations.history")

    assert error_code(client.conversations_history, channel="CSIG") == "unknown_method"


@pytest.mark.parametrize(
    ("body", "error"),
    [(b"{", "invalid_json"), (b"[]", "json_not_object")],
)
def test_non_object_json_body_is_rejected(slack, body, error):
    headers = {"Content-Type": "application/json; charset=utf-8"}
    response = json.loads(fetch(f"{slack.api_url}auth.test", body, headers)[2])

    assert response == {"ok": False, "error": error}

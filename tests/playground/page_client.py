"""Sends the page's HTTP requests without a browser."""

import http.client
import json
from typing import Any
from urllib.parse import urlencode, urlsplit

from bot.playground.server import Playground

MANIFEST = {
    "features": {
        "app_home": {"home_tab_enabled": True},
        "slash_commands": [
            {"command": "/sig", "description": "The group", "usage_hint": "[help]"}
        ],
        "shortcuts": [
            {"type": "global", "name": "Ask", "callback_id": "ask"},
            {"type": "message", "name": "Keep", "callback_id": "keep"},
        ],
    }
}


class PageResponse:
    """The status, headers and body of a response."""

    def __init__(self, response: http.client.HTTPResponse) -> None:
        self.status = response.status
        self.headers = response.headers
        self.body = response.read()

    @property
    def json(self) -> Any:
        return json.loads(self.body)


def request_page(
    slack: Playground,
    path: str,
    body: object = None,
    *,
    headers: dict[str, str | None] | None = None,
    **query: str | int,
) -> PageResponse:
    """Send a request as the page would, omitting headers that are None."""
    parts = urlsplit(slack.url)
    all_headers = {"Sec-Fetch-Site": "same-origin"} | (headers or {})
    data = None
    if body is not None:
        data = body if isinstance(body, bytes) else json.dumps(body).encode()
        all_headers = {
            "Origin": slack.url,
            "Content-Type": "application/json",
        } | all_headers
    connection = http.client.HTTPConnection(parts.netloc, timeout=Playground.patience)
    target = f"{path}?{urlencode(query)}" if query else path
    present = {name: value for name, value in all_headers.items() if value is not None}
    connection.request("GET" if data is None else "POST", target, data, present)
    with connection.getresponse() as raw:
        response = PageResponse(raw)
    connection.close()
    return response


def state(slack: Playground, me: str = "", place: str = "", **query: str | int) -> Any:
    response = request_page(slack, "/play/state", me=me, place=place, **query)
    assert response.status == 200, response.body
    return response.json


def act(slack: Playground, me: str, place: str, verb: str, **body: Any) -> Any:
    response = request_page(slack, f"/play/act/{verb}", body, me=me, place=place)
    assert response.status == 200, response.body
    return response.json["outcome"]


def tree_text(trees: list) -> str:
    """Return the text of JSON-decoded render trees."""
    return "".join(t if isinstance(t, str) else tree_text(t[2]) for t in trees)


def messages(slack: Playground, me: str, place: str) -> list[str]:
    items = state(slack, me, place)["items"]
    return [tree_text([item["tree"]]) for item in items if item["tree"][0] == "article"]

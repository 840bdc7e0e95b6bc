"""HTTP mode: signed requests to the bot's request URL.

https://docs.slack.dev/authentication/verifying-requests-from-slack
"""

import asyncio
import hmac
import json
from collections.abc import Callable
from contextlib import closing, suppress
from dataclasses import dataclass
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException
from urllib.parse import urlencode, urlsplit

from bot.playground.context import AppInstallation
from bot.playground.delivery.dispatcher import (
    COMMAND,
    CONNECTION,
    EVENT,
    HTTP_ERROR,
    DeliveryAttempt,
)
from bot.playground.models import Json
from bot.playground.transport import LoopbackServer

# How long to keep waiting, to distinguish a late response from none.
_RESPONSE_TIMEOUT = 30.0


@dataclass(frozen=True, slots=True)
class HttpTransport:
    """Posts every payload to the bot's request URL."""

    url: str
    server: LoopbackServer
    app: AppInstallation
    now: Callable[[], float]

    async def send(self, delivery: DeliveryAttempt, timeout: float) -> None:  # noqa: ASYNC109 - Slack's limit for every acknowledgement
        """Post a payload and wait for the response."""
        loop = asyncio.get_running_loop()
        future = loop.run_in_executor(self.server.pool, self._post, delivery)
        await delivery.expect(future, timeout)

    def is_reachable(self) -> bool:
        """Send a `url_verification` challenge and check that the bot echoes it."""
        payload = {"type": "url_verification", "challenge": "playground-challenge"}
        response = self._post(DeliveryAttempt(kind=EVENT, payload=payload))
        return payload["challenge"] in str(response)

    def _post(self, delivery: DeliveryAttempt) -> Json | str:
        """Return the bot's response, or Slack's failure reason."""
        text, headers = _encode(delivery)
        body = text.encode()
        target = urlsplit(self.url)
        headers |= self._signature_headers(body)
        try:
            with closing(
                HTTPConnection(target.netloc, timeout=_RESPONSE_TIMEOUT)
            ) as bot:
                bot.request("POST", target.path or "/", body, headers)
                reply = bot.getresponse()
                response_body = reply.read().decode(errors="replace")
        except OSError, HTTPException:
            return CONNECTION
        if delivery.state == "pending":
            delivery.no_retry = reply.getheader("x-slack-no-retry") == "1"
        return (
            _parse_response(response_body)
            if reply.status == HTTPStatus.OK
            else HTTP_ERROR
        )

    def _signature_headers(self, body: bytes) -> dict[str, str]:
        timestamp = str(int(self.now()))
        base = b"v0:" + timestamp.encode() + b":" + body
        digest = hmac.digest(self.app.signing_secret.encode(), base, "sha256").hex()
        return {
            "X-Slack-Request-Timestamp": timestamp,
            "X-Slack-Signature": f"v0={digest}",
        }


def _parse_response(body: str) -> Json:
    """Parse a response body; plain text becomes a message's text."""
    with suppress(ValueError):
        if isinstance(parsed := json.loads(body), dict):
            return parsed
    return {"text": body} if body.strip() else {}


def _encode(delivery: DeliveryAttempt) -> tuple[str, dict[str, str]]:
    headers = {"User-Agent": "Slackbot 1.0 (+https://api.slack.com/robots)"}
    if delivery.kind == EVENT:
        headers["Content-Type"] = "application/json"
        if delivery.attempt:
            headers["X-Slack-Retry-Num"] = str(delivery.attempt)
            headers["X-Slack-Retry-Reason"] = delivery.reason
        return json.dumps(delivery.payload), headers
    headers["Content-Type"] = "application/x-www-form-urlencoded"
    if delivery.kind == COMMAND:
        return urlencode(delivery.payload), headers
    return urlencode({"payload": json.dumps(delivery.payload)}), headers

"""What the checks of `convenor doctor` share."""

import json
from contextlib import closing
from dataclasses import dataclass
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException
from urllib.parse import urlsplit

from bot.settings import Settings

_TIMEOUT_SECONDS = 3
# Another program may be on this port, and send far more than our short list.
_MAX_RESPONSE_BYTES = 10_000


@dataclass(frozen=True, slots=True)
class CheckResult:
    """The result of one check; ``advice`` is set if it failed."""

    name: str
    advice: str | None = None
    is_untested: bool = False


def error_page_advice(url: str, status: int) -> str:
    """Say what to do when a request gets a web page instead of Slack's answer."""
    if status == HTTPStatus.PROXY_AUTHENTICATION_REQUIRED:
        return (
            "The proxy refused the request (HTTP 407). Check the login in HTTPS_PROXY."
        )
    return (
        f"A request to {urlsplit(url).hostname} got an error page (HTTP {status}). Try "
        "again in a few minutes. If it persists, check Slack's status page and that "
        "your firewall or proxy allows this host; see docs/install.md."
    )


def running_bot_problems(settings: Settings) -> list[str] | None:
    """Return why the bot on HOST and PORT isn't ready; None if there is no bot."""
    try:
        with closing(
            HTTPConnection(settings.host, settings.port, timeout=_TIMEOUT_SECONDS)
        ) as connection:
            connection.request("GET", "/readyz")
            body = json.loads(connection.getresponse().read(_MAX_RESPONSE_BYTES))
    except OSError, HTTPException, ValueError:
        return None
    if isinstance(body, dict) and body.keys() == {"ready", "problems"}:
        return list(body["problems"])
    return None

"""Classifies Slack API errors, for all methods.

A response with ``ok: false`` means that nothing was done. A short list of errors is
temporary, another concerns the app as a whole, and all others, known or not, are
permanent (https://docs.slack.dev/reference/methods/chat.postMessage#errors).
"""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from enum import StrEnum
from http import HTTPStatus
from http.client import HTTPException

from slack_sdk.errors import SlackApiError, SlackClientError

from bot.domain.common.outbox import ErrorCode
from bot.domain.group.models import ChannelStatus

# Everything that a call to Slack can raise.
CALL_ERRORS = (SlackClientError, OSError, HTTPException)
_RATE_LIMITED = {"ratelimited", "rate_limited"}
# Slack says that the call may have partly succeeded despite these.
_UNCERTAIN = {"internal_error", "fatal_error"}
_TEMPORARY = _RATE_LIMITED | _UNCERTAIN | {"service_unavailable", "request_timeout"}
UNINSTALLED = frozenset({"account_inactive", "token_revoked", "token_expired"})
WRONG_TOKEN = frozenset({"invalid_auth", "not_authed", "not_allowed_token_type"})
# The workspace is migrating to another organisation, or blocks this network.
_CLOSED = {
    "team_added_to_org",
    "org_login_required",
    "team_access_not_granted",
    "accesslimited",
    "two_factor_setup_required",
}
_MISSING_SCOPE = "missing_scope"
_APP_DISABLED = UNINSTALLED | WRONG_TOKEN | _CLOSED | {_MISSING_SCOPE}
# Without this scope the bot cannot even report that a scope is missing.
_POSTING_SCOPE = "chat:write"
# These reveal channel events that the bot missed while it was down.
_CHANNEL_STATUS = {
    "is_archived": ChannelStatus.ARCHIVED,
    "is_inactive": ChannelStatus.ARCHIVED,
    "not_in_channel": ChannelStatus.LEFT,
}
_UNAVAILABLE = {_MISSING_SCOPE, "unknown_method"}
_WAIT_SECONDS = 30.0


class RetryPolicy(StrEnum):
    """How to handle a Slack error."""

    LATER = "later"  # temporary: retry a limited number of times
    OFF = "off"  # the app is disabled: hold everything until it is back
    NEVER = "never"


@dataclass(frozen=True, slots=True, kw_only=True)
class SlackFailure:
    """A classified Slack error; ``code`` is Slack's error string.

    ``wait`` is Retry-After in seconds, and ``channel_status`` the channel's new status.
    If ``is_uncertain``, the call may have succeeded. ``is_unavailable`` means that the
    method or its scope is missing.
    """

    code: str
    policy: RetryPolicy
    wait: float | None = None
    is_uncertain: bool = False
    is_unavailable: bool = False
    channel_status: ChannelStatus | None = None

    @property
    def is_temporary(self) -> bool:
        """Whether the error is temporary."""
        return self.policy is RetryPolicy.LATER


def classify(error: SlackApiError) -> SlackFailure:
    """Classify an error.

    Slack signals a rate limit with one of two codes, or with status 429 alone
    (https://docs.slack.dev/apis/web-api/rate-limits). Anything that does not look like
    an error code is a proxy's error page.
    """
    code = str(error.response.get("error"))
    status = error.response.status_code
    if status == HTTPStatus.TOO_MANY_REQUESTS or code in _RATE_LIMITED:
        # A proxy's page can name the user, so it must not become the code.
        code = "ratelimited" if is_error_page(error) else code
        return SlackFailure(
            code=code, policy=RetryPolicy.LATER, wait=_retry_after(error)
        )
    if is_error_page(error):
        return SlackFailure(
            code="service_unavailable", policy=RetryPolicy.LATER, is_uncertain=True
        )
    return SlackFailure(
        code=code,
        policy=_retry_policy(code, needed=error.response.get("needed")),
        is_uncertain=code in _UNCERTAIN,
        is_unavailable=code in _UNAVAILABLE,
        channel_status=_CHANNEL_STATUS.get(code),
    )


def is_error_page(error: SlackApiError) -> bool:
    """Whether the response is a web page, such as a proxy's, instead of the API's."""
    return not ErrorCode.match(str(error.response.get("error")))


def error_code(error: Exception) -> str:
    """Name an error without its text, which may contain a URL or payload."""
    return (
        classify(error).code
        if isinstance(error, SlackApiError)
        else type(error).__name__
    )


@contextmanager
def ignoring(*codes: str) -> Iterator[None]:
    """Suppress the Slack errors with these codes."""
    try:
        yield
    except SlackApiError as error:
        if error_code(error) not in codes:
            raise


def is_temporary(error: Exception) -> bool:
    """Whether a failed call to Slack may succeed later."""
    return not isinstance(error, SlackApiError) or classify(error).is_temporary


def wait_after(error: Exception) -> float:
    """Return the seconds that Slack asks us to wait; 0 unless it is a rate limit."""
    if not isinstance(error, SlackApiError):
        return 0.0
    return classify(error).wait or 0.0


def missing_scope(error: Exception) -> str | None:
    """Return the scope that Slack says the app lacks, if that is the error."""
    if isinstance(error, SlackApiError) and error_code(error) == _MISSING_SCOPE:
        return str(error.response.get("needed") or "required")
    return None


def is_app_disabled(code: str) -> bool:
    """Whether the code means that the app is disabled, whatever was requested."""
    return code in _APP_DISABLED


def _retry_policy(code: str, *, needed: str | None) -> RetryPolicy:
    if code in _TEMPORARY:
        return RetryPolicy.LATER
    if code == _MISSING_SCOPE and needed and _POSTING_SCOPE not in needed:
        return RetryPolicy.NEVER
    return RetryPolicy.OFF if is_app_disabled(code) else RetryPolicy.NEVER


def _retry_after(error: SlackApiError) -> float:
    header = str(error.response.headers.get("Retry-After", ""))
    return float(header) if header.isdecimal() else _WAIT_SECONDS

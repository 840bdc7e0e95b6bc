"""What to do when a live check fails."""

from urllib.error import HTTPError

from slack_sdk.errors import SlackApiError

from bot.cli.checks import error_page_advice
from bot.slack import errors

REPORT = "Please send this report to Convenor's maintainers."
_ASK_ADMIN = (
    "Ask a workspace admin whether a policy forbids this. If not, send this report to "
    "Convenor's maintainers."
)
_ALLOW_UPLOADS = "Ask a workspace admin to allow file uploads of all types."
MEMBER_ID = (
    "In Slack, open your profile, click the three dots and select Copy member ID."
)
NETWORK = (
    "If this happens again, check that your firewall or proxy allows slack.com, "
    "files.slack.com and the other hosts in docs/install.md."
)
_HINTS = {
    "file_not_found": NETWORK,  # a block page can swallow the upload
    "user_not_found": MEMBER_ID,
    "messages_tab_disabled": "In the app's settings, turn on App Home, Messages Tab.",
    "not_enabled": "In the app's settings, turn on App Home, Home Tab.",
    "file_uploads_disabled": _ALLOW_UPLOADS,
    "file_uploads_except_images_disabled": _ALLOW_UPLOADS,
    "file_type_not_allowed": _ALLOW_UPLOADS,
    "storage_limit_reached": "Ask a workspace admin to free up file storage.",
    "unknown_method": REPORT,
}


def for_error(error: Exception) -> str:
    """Explain a failed call without the error's text, which may hold a signed URL."""
    code = errors.error_code(error)
    if isinstance(error, HTTPError):
        return error_page_advice(error.url, error.code)
    if not isinstance(error, SlackApiError):
        return f"The connection failed ({code}). {NETWORK}"
    if errors.is_error_page(error):
        return error_page_advice(error.response.api_url, error.response.status_code)
    if scope := errors.missing_scope(error):
        hint = (
            f"Add the {scope} permission under OAuth & Permissions and reinstall the "
            "app."
        )
    elif errors.is_temporary(error):
        hint = "Try again in a few minutes."
    else:
        hint = _HINTS.get(code, _ASK_ADMIN)
    return f"Slack returned {code}. {hint}"

"""The check for buttons that fetch a file or message from Slack again."""

from datetime import UTC, datetime

from bot.services.group import erasures as erasure_service
from bot.slack.router import Request


def require_no_erasure_since(request: Request) -> None:
    """Refuse a button that was posted before the group's latest erasure."""
    container = request.args.body.get("container") or {}
    if ts := container.get("message_ts"):
        sent_at = datetime.fromtimestamp(float(ts), UTC)
        sig_id = request.caller.sig.id
        erasure_service.require_none_since(request.deps.db, sig_id, sent_at)

"""Operational notices: delivery failures, outages, backups and interrupted jobs."""

from collections import Counter

from bot.domain.common.message_routes import SLACK_ONLY, SUBSCRIBED
from bot.domain.common.outbox import (
    UNCONFIRMED,
    Downtime,
    ErrorCode,
    MessageKind,
    OutboxMessage,
)
from templates.common.messages import Post, blocks_of, paragraph, sentence
from templates.common.text import mrkdwn
from templates.common.words import count, reader_time, series

_INVITE = "Type /invite @Convenor in that channel."
_OPERATOR = "Please ask your Convenor administrator to run: convenor doctor."
_ADMIN = "A workspace admin can allow Convenor to post there."
_SEE_LOG = (
    "Please tell your Convenor administrator, who can find the message in the log."
)
_TAKE_OVER = "Check /sig members to see who it was; someone else may need to take over."
_BY_HAND = "If it's important, please pass it on yourself."
_GUESTS = (
    "Check the address with /sig mail or /meeting guests, or contact them yourself."
)
_BY_MAIL = "someone by email"
_NO_FILES = (
    "the workspace doesn't allow this type of file",
    "A workspace admin can allow it. You can also find the dates with /meeting.",
)
_ARCHIVED = (
    "the channel is archived",
    "Unarchive it, or choose another channel with /sig setup.",
)
_UNCHANGEABLE = (
    "Slack won't let me update the original message",
    "It may be out of date, so use the commands to see the latest information.",
)
_TROUBLE = ("Slack had problems for almost a day", _BY_HAND)
# Error code -> (explanation, remedy). For Slack's codes, see
# https://docs.slack.dev/reference/methods/chat.postMessage#errors
_REASONS = {
    "channel_not_found": ("I can no longer see the channel", _INVITE),
    "not_in_channel": ("I'm not in the channel", _INVITE),
    "is_archived": _ARCHIVED,
    "is_inactive": _ARCHIVED,
    "restricted_action": ("posting in the channel is restricted", _ADMIN),
    "restricted_action_read_only_channel": ("the channel is read-only", _ADMIN),
    "restricted_action_thread_only_channel": (
        "the channel only allows replies in threads",
        _ADMIN,
    ),
    "restricted_action_non_threadable_channel": (
        "the channel doesn't allow threads",
        _ADMIN,
    ),
    "restricted_action_thread_locked": ("an admin has locked the thread", _BY_HAND),
    "posting_to_channel_denied": ("I'm not allowed to post in the channel", _ADMIN),
    "ekm_access_denied": (
        "the workspace admins have suspended messages there",
        "They can tell you when messages will resume.",
    ),
    "message_limit_exceeded": (
        "this workspace has reached its plan's message limit",
        "A workspace admin can check the limit.",
    ),
    "thread_not_found": ("the message it replies to has been deleted", _BY_HAND),
    "cannot_reply_to_message": (
        "Slack doesn't allow replies to that message",
        _BY_HAND,
    ),
    "user_disabled": ("the account has been deactivated", _TAKE_OVER),
    "user_not_found": ("Slack can't find the account or conversation", _TAKE_OVER),
    "user_not_visible": ("I can't see the account", _TAKE_OVER),
    "messages_tab_disabled": (
        "direct messages with me are turned off",
        "A workspace admin can turn on Convenor's Messages tab.",
    ),
    "cannot_dm_bot": ("the recipient is a bot", "You don't need to do anything."),
    "mail_sender_rejected": (
        "the mail server won't let me send it, although the address may be correct",
        _OPERATOR,
    ),
    "mail_not_configured": ("email hasn't been set up", _OPERATOR),
    "missing_scope": ("a permission is missing", _OPERATOR),
    "msg_too_long": ("it's too long for Slack", _SEE_LOG),
    "msg_blocks_too_long": ("it's too long for Slack", _SEE_LOG),
    "invalid_blocks": ("Slack rejected its format", _SEE_LOG),
    "invalid_blocks_format": ("Slack rejected its format", _SEE_LOG),
    "block_mismatch": _UNCHANGEABLE,
    "cant_update_message": _UNCHANGEABLE,
    "edit_window_closed": _UNCHANGEABLE,
    "file_type_not_allowed": _NO_FILES,
    "file_uploads_disabled": _NO_FILES,
    "file_uploads_except_images_disabled": _NO_FILES,
    "storage_limit_reached": (
        "the workspace has run out of file storage",
        "Delete some old files, or ask a workspace admin.",
    ),
    "internal_error": _TROUBLE,
    "fatal_error": _TROUBLE,
    "service_unavailable": _TROUBLE,
    "request_timeout": _TROUBLE,
    "ratelimited": _TROUBLE,
    "rate_limited": _TROUBLE,
}
_TOPICS = {
    "practice": "about a practice",
    "review": "about a review",
    "cluster": "about a cluster",
    "clusters": "about clusters",
    "external": "about a guest",
    "introduction": "introducing two people",
    "meeting": "about a meeting",
    "series": "about a meeting series",
    "agenda": "about an agenda",
    "minutes": "about minutes",
    "decision": "about a decision",
    "action": "about an action item",
    "actions": "about an action item",
    "correction": "about a practice",
    "edition": "about the white paper",
    "paper": "about the white paper",
    "role": "about their membership",
    "round": "about a consultation",
    "poll": "about a date poll",
}
_MAX_LINES = 5

INTERRUPTED = (
    "Sorry, I was interrupted and couldn't finish what you asked for. Please try again."
)


def delivery_failed(message: OutboxMessage, *more: OutboxMessage, reason: str) -> Post:
    """Notify the chair of undelivered messages, with the reason and a remedy."""
    cause, remedy = _explain(reason, to=_describe_recipient(message.recipient))
    outcome = "couldn't be delivered"
    if reason == UNCONFIRMED:
        outcome = "may not have arrived"
        remedy = f"To avoid a duplicate, I won't try again. {_SEE_LOG}"
    if not more:
        return sentence(f"A {_describe_message(message)} {outcome}: {cause}. {remedy}")
    counts = Counter(_describe_message(failed) for failed in (message, *more))
    lines = [
        f"{count} {description.removeprefix('message ')}"
        for description, count in counts.most_common(_MAX_LINES)
    ]
    if len(counts) > _MAX_LINES:
        lines.append("and others; /sig status lists the most recent")
    summary = f"{len(more) + 1} messages {outcome}: {cause}. {remedy}"
    return sentence("\n• ".join([summary, *lines]))


def not_reached(kind: MessageKind, names: list[str]) -> Post:
    """Tell a sender who did not get the message about their change."""
    reason = "I can't reach them in Slack, and they don't get the group's emails"
    if kind in SLACK_ONLY | SUBSCRIBED:
        reason = "they aren't in Slack, and this can't be sent by email"
    return sentence(
        f"I couldn't send the {_describe_kind(kind)} to {series(names)}: {reason}. "
        f"{_BY_HAND}"
    )


def outage(downtime: Downtime) -> Post:
    """Notify a chair of an outage and its effect on messages."""
    since = reader_time(downtime.since)
    until = reader_time(downtime.until)
    lines = [
        f"Sorry, I was unavailable to {mrkdwn(downtime.group)}",
        (
            f"from {since} until {until}. Anyone who got an error during that time "
            "can try again now."
        ),
    ]
    if downtime.late:
        lines.append(f"I sent {count(downtime.late, 'message')} late.")
    if downtime.missed:
        lines.append(f"I skipped {count(downtime.missed, 'out-of-date message')}.")
    lines.append("If this happens often, please tell your Convenor administrator.")
    return paragraph(" ".join(lines))


def paper_upload_failed(reason: str) -> str:
    """Explain why the paper could not be uploaded, and how to fix it."""
    cause, remedy = _explain(reason)
    return f"I can't post the white paper in the group's channel: {cause}. {remedy}"


def _describe_message(message: OutboxMessage) -> str:
    return f"{_describe_kind(message.kind)} to {_describe_recipient(message.recipient)}"


def _describe_kind(kind: MessageKind) -> str:
    topic = _TOPICS.get(kind.partition("_")[0])
    return f"message {topic}" if topic else "message"


def _explain(reason: str, *, to: str = "") -> tuple[str, str]:
    """Return (explanation, remedy) for an error code or our own description."""
    code = ErrorCode.match(reason)
    if code is None:
        return reason, _GUESTS if to == _BY_MAIL else _SEE_LOG
    if code in _REASONS:
        return _REASONS[code]
    error = code.replace("_", " ")
    return f"Slack rejected it with the error “{error}”", _SEE_LOG


def _describe_recipient(recipient: str) -> str:
    """Describe a recipient; file and email recipients have a scheme prefix."""
    scheme, _, address = recipient.rpartition(":")
    if scheme == "mail":
        return _BY_MAIL
    return "the channel" if address[0] in "CG" else "a member"


def mark_late(post: Post, *, late: bool) -> Post:
    """Append a "posted late" note if ``late`` is set."""
    if not late:
        return post
    blocks = blocks_of(post.blocks, "_(posted late)_")
    return Post(text=f"{post.text} (posted late)", blocks=blocks)

"""Notices about the bot's own work."""

from collections import Counter
from datetime import datetime

from bot.domain.outbox import Absence, Message
from templates.documents.words import count
from templates.messages import Post, blocks_of, paragraph, sentence
from templates.text import mrkdwn
from templates.times import reader_time

_INVITE = "Type /invite @Convenor there."
_OPERATOR = "Please ask whoever runs Convenor to type: convenor doctor."
_ADMIN = "An admin of this workspace can let Convenor write there too."
_SHORTER = "Please tell whoever runs Convenor: the log says which message it is."
_TAKE_OVER = "Type /sig members to see who that was; somebody else may take over."
_BY_HAND = "Please tell them yourself where it matters."
_GUESTS = (
    "Type /meeting guests to see whether the address is right, or write to them "
    "yourself."
)
_BY_MAIL = "a guest by e-mail"
_NO_FILES = (
    "the workspace takes no such files",
    "An admin of this workspace can allow them. The dates are in /meeting, too.",
)
_ARCHIVED = (
    "the channel is archived",
    "Unarchive it, or choose another one: /sig setup.",
)
_UNCHANGEABLE = (
    "Slack does not let me change the old message",
    "What it says may be out of date; the commands show what is true now.",
)
_TROUBLE = ("Slack had trouble for almost a day", _BY_HAND)
# What Slack answers, what that means, and what helps
# (https://docs.slack.dev/reference/methods/chat.postMessage#errors).
_REASONS = {
    "channel_not_found": ("I do not see the channel any more", _INVITE),
    "not_in_channel": ("I am not in the channel", _INVITE),
    "is_archived": _ARCHIVED,
    "is_inactive": _ARCHIVED,
    "restricted_action": ("only some people may write in the channel", _ADMIN),
    "restricted_action_read_only_channel": ("nobody may write in the channel", _ADMIN),
    "restricted_action_thread_only_channel": (
        "the channel takes nothing but answers in threads",
        _ADMIN,
    ),
    "restricted_action_non_threadable_channel": ("the channel has no threads", _ADMIN),
    "restricted_action_thread_locked": ("an admin has locked the thread", _BY_HAND),
    "posting_to_channel_denied": ("I may not write in the channel", _ADMIN),
    "ekm_access_denied": (
        "the admins of this workspace have stopped all messages there",
        "They can say when it goes on.",
    ),
    "message_limit_exceeded": (
        "this workspace has sent more messages than its plan allows",
        "An admin of this workspace can see the limit.",
    ),
    "thread_not_found": ("the message that it answers is gone", _BY_HAND),
    "cannot_reply_to_message": ("Slack takes no answers to that message", _BY_HAND),
    "user_disabled": ("the account is deactivated", _TAKE_OVER),
    "user_not_found": ("Slack does not know the account any more", _TAKE_OVER),
    "user_not_visible": ("I may not see the account", _TAKE_OVER),
    "messages_tab_disabled": (
        "direct messages with me are switched off",
        "An admin of this workspace can switch on the Messages tab of Convenor.",
    ),
    "cannot_dm_bot": ("it is a bot, which reads no messages", "Nothing is to be done."),
    "missing_scope": ("a permission is missing", _OPERATOR),
    "msg_too_long": ("it is too long for Slack", _SHORTER),
    "msg_blocks_too_long": ("it is too long for Slack", _SHORTER),
    "invalid_blocks": ("Slack does not take it as it is", _SHORTER),
    "invalid_blocks_format": ("Slack does not take it as it is", _SHORTER),
    "block_mismatch": _UNCHANGEABLE,
    "cant_update_message": _UNCHANGEABLE,
    "edit_window_closed": _UNCHANGEABLE,
    "file_type_not_allowed": _NO_FILES,
    "file_uploads_disabled": _NO_FILES,
    "file_uploads_except_images_disabled": _NO_FILES,
    "storage_limit_reached": (
        "the workspace has no room for more files",
        "Delete some that nobody needs, or ask an admin of this workspace.",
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
    "external": "about a guest of the group",
    "introduction": "that introduces two people",
    "meeting": "about a meeting",
    "series": "about the meetings of the group",
    "agenda": "about an agenda",
    "minutes": "about minutes",
    "decision": "about a decision",
    "action": "about an action",
    "poll": "about a poll for a date",
}
_MOST_LINES = 5


def delivery_failed(message: Message, *more: Message, reason: str) -> Post:
    """Tell who leads that messages never arrived, why, and what to do."""
    why, helps = _why(reason, to=_to(message.recipient))
    if not more:
        return sentence(f"A {_one(message)} could not be delivered: {why}. {helps}")
    counted = Counter(_one(each) for each in (message, *more))
    lines = [
        f"{count} {what.removeprefix('message ')}"
        for what, count in counted.most_common(_MOST_LINES)
    ]
    if len(counted) > _MOST_LINES:
        lines.append("and others; /sig status has a list of the last ones")
    said = f"{len(more) + 1} messages could not be delivered: {why}. {helps}"
    return sentence("\n• ".join([said, *lines]))


def absence(away: Absence) -> Post:
    """Tell a chair that the bot was deaf or late, and what that did."""
    since, until = reader_time(away.since), reader_time(away.until)
    lines = [
        f"Sorry, I was out of order for {mrkdwn(away.group)}",
        f"from {since} until {until}. Whoever got an error then can try again now.",
    ]
    if away.late:
        lines.append(f"{count(away.late, 'message')} came late.")
    if away.missed:
        lines.append(f"I left out {count(away.missed, 'message')}: it was too late.")
    lines.append("If this happens often, please tell whoever runs Convenor.")
    return paragraph(" ".join(lines))


def backup_failed(last_good: datetime | None) -> Post:
    """Tell a chair that backups have stopped, and who can fix it."""
    last = f"The last good one is from {reader_time(last_good)}. " if last_good else ""
    return paragraph(
        f"Convenor's nightly backup has failed. {last}Nothing is lost and you can keep "
        "working. Please ask your Convenor administrator to run `convenor doctor`."
    )


def no_paper(reason: str) -> str:
    """Say why the paper cannot be put into the group's channel, and what helps."""
    why, helps = _why(reason)
    return f"I cannot put the paper into the group's channel: {why}. {helps}"


def _one(message: Message) -> str:
    topic = _TOPICS.get(message.kind.partition("_")[0])
    about = f"message {topic}" if topic else "message"
    return f"{about} to {_to(message.recipient)}"


def _why(reason: str, *, to: str = "") -> tuple[str, str]:
    """Say what a reason means; what is no word of Slack's is a sentence of ours."""
    if reason in _REASONS:
        return _REASONS[reason]
    if " " in reason:
        return reason, _GUESTS if to == _BY_MAIL else _SHORTER
    said = reason.replace("_", " ")
    return f"Slack did not take it and only says “{said}”", _SHORTER


def _to(recipient: str) -> str:
    """Say to whom it was; a file and an e-mail name that after a scheme."""
    scheme, _, place = recipient.rpartition(":")
    if scheme == "mail":
        return _BY_MAIL
    return "the channel" if place[0] in "CG" else "a member"


def marked_late(post: Post, *, late: bool) -> Post:
    """Say that a message comes late, where it does."""
    if not late:
        return post
    blocks = blocks_of(post.blocks, "_(posted late)_")
    return Post(text=f"{post.text} (posted late)", blocks=blocks)

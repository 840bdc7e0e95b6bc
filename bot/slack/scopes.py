"""The scopes, events and shortcuts that the app needs, and why; as in the manifests."""

from collections.abc import Mapping
from typing import NamedTuple

REQUIRED: Mapping[str, str] = {
    "commands": "slash commands",
    "chat:write": "announcements and replies",
    "channels:read": "finding the group's channel and checking that the bot is in it",
    "groups:read": "the same for a private channel",
    "users:read": "telling members, guests and other workspaces apart",
    "files:write": "uploading the white paper and calendar files to the channel",
    "channels:history": "checking after a crash whether a message was posted",
    "groups:history": "the same in a private channel",
    "files:read": "file fields in forms, and reading files sent to the bot",
    "app_mentions:read": "replying when the bot is mentioned in a channel",
    "im:history": "replying to direct messages, and checking after a crash whether "
    "one was sent",
}
OPTIONAL: Mapping[str, str] = {
    "im:write": "checking after a crash whether a direct message was sent",
    "mpim:write": "introducing two people in a group direct message",
    "mpim:history": "checking after a crash whether that message was posted",
    "canvases:write": "minutes as a canvas, on request",
}
_ARCHIVED = "notifying the chair when the group's channel is archived or unarchived"
_LOST = "notifying the chair when the bot can no longer post in the channel"
_SHARED = "notifying the chair when the channel is shared with another organisation"
# https://docs.slack.dev/reference/events
EVENTS: Mapping[str, str] = {
    "member_joined_channel": "greeting a new channel, and welcoming new members",
    "member_left_channel": "ending access when someone leaves a private channel",
    "channel_archive": _ARCHIVED,
    "channel_unarchive": _ARCHIVED,
    "channel_deleted": _LOST,
    "channel_left": _LOST,
    "group_archive": _ARCHIVED,
    "group_unarchive": _ARCHIVED,
    "group_deleted": _LOST,
    "group_left": _LOST,
    "channel_id_changed": "following a channel whose ID changes",
    "channel_shared": _SHARED,
    "channel_unshared": _SHARED,
    "user_change": "noticing deactivated accounts and time zone changes",
    "file_shared": "reading files that members send to the bot",
    "app_home_opened": "showing each person their Home tab",
    "app_mention": "replying when the bot is mentioned in a channel",
    "message.im": "replying to direct messages",
}
# Only needed when one installation serves several workspaces.
UNINSTALL_EVENTS = ("app_uninstalled", "tokens_revoked")
SAVE_SHORTCUT = "save_as_practice"
PROPOSE_SHORTCUT = "propose_practice"
SAVE_ACTION_SHORTCUT = "save_as_action"
ACTION_SHORTCUT = "new_action"
MEETING_SHORTCUT = "next_meeting"


class Shortcut(NamedTuple):
    """A Slack shortcut; ``kind`` is "message" or "global"."""

    name: str
    kind: str
    callback_id: str
    description: str


# https://docs.slack.dev/interactivity/implementing-shortcuts
SHORTCUTS = (
    Shortcut(
        "Save as practice",
        "message",
        SAVE_SHORTCUT,
        "Start a practice from this message",
    ),
    Shortcut(
        "Save as action item",
        "message",
        SAVE_ACTION_SHORTCUT,
        "Create an action item linked to this message",
    ),
    Shortcut(
        "Propose a practice",
        "global",
        PROPOSE_SHORTCUT,
        "Share what works with your group",
    ),
    Shortcut(
        "New action item",
        "global",
        ACTION_SHORTCUT,
        "Create an action item with an owner and due date",
    ),
    Shortcut(
        "Next meeting",
        "global",
        MEETING_SHORTCUT,
        "See your group's next meeting and reply",
    ),
)

"""Which events an app gets: what it subscribes to and has the scopes for.

https://docs.slack.dev/reference/events

https://docs.slack.dev/interactivity/handling-user-interaction#message_responses
"""

from bot.playground import checks
from bot.playground.errors import SlackError
from bot.playground.records import Json, Message
from bot.playground.site import Site

_CHANNEL = ("channels:read", "groups:read")
_SCOPES: dict[str, tuple[str, ...]] = {
    "app_mention": ("app_mentions:read",),
    "message.im": ("im:history",),
    "message.mpim": ("mpim:history",),
    "message.channels": ("channels:history",),
    "message.groups": ("groups:history",),
    "member_joined_channel": _CHANNEL,
    "member_left_channel": _CHANNEL,
    "channel_left": ("channels:read",),
    "group_left": ("groups:read",),
    "channel_rename": ("channels:read",),
    "group_rename": ("groups:read",),
    "channel_archive": ("channels:read",),
    "channel_unarchive": ("channels:read",),
    "channel_deleted": ("channels:read",),
    "group_archive": ("groups:read",),
    "group_unarchive": ("groups:read",),
    "group_deleted": ("groups:read",),
    "channel_id_changed": _CHANNEL,
    "channel_shared": _CHANNEL,
    "channel_unshared": _CHANNEL,
    "user_change": ("users:read",),
    "team_join": ("users:read",),
    "file_shared": ("files:read",),
    "app_home_opened": (),
    "tokens_revoked": (),
    "app_uninstalled": (),
}
# What is delivered when nothing is said about subscriptions. What people say to
# each other is left out: an app has to ask for it.
_DEFAULT = _SCOPES.keys() - {"message.channels", "message.groups", "message.mpim"}
_MESSAGES = {
    "im": "message.im",
    "mpim": "message.mpim",
    "channel": "message.channels",
    "group": "message.groups",
}


def wants(site: Site, body: Json) -> bool:
    """Whether the app subscribes to an event and may see it."""
    name = body["type"]
    if name == "message":
        name = _MESSAGES[body["channel_type"]]
    subscribed = site.installation.events
    if name not in (_DEFAULT if subscribed is None else subscribed):
        return False
    needed = _SCOPES.get(name, ())
    return not needed or bool(site.installation.scopes.intersection(needed))


_CONTENT = ("text", "blocks", "attachments", "markdown_text")


def use_response_url(site: Site, key: str, body: Json) -> None:
    """Show what was posted to a response URL.

    Raises:
        SlackError: `used_url`, `expired_url`, or what is wrong with the message.
    """
    url = site.response_urls.get(key)
    if url is None:
        raise SlackError("invalid_url")
    if url.uses_left <= 0:
        raise SlackError("used_url")
    if site.workspace.now() > url.expires:
        raise SlackError("expired_url")
    url.uses_left -= 1
    show_answer(site, body, channel=url.channel, user=url.user, original=url.original)


def show_answer(
    site: Site, body: Json, *, channel: str, user: str, original: str | None = None
) -> Message | None:
    """Post, replace or delete as an answer says; only the person sees it by default.

    Raises:
        SlackError: what is wrong with the message.
    """
    space = site.workspace
    before = space.find_message(channel, original, reader=user) if original else None
    if body.get("delete_original"):
        if before is not None:
            space.remove(before)
        return None
    content = {name: body[name] for name in _CONTENT if body.get(name) is not None}
    checks.check_message(content)
    content.setdefault("text", content.pop("markdown_text", ""))
    if body.get("replace_original") and before is not None:
        space.edit(before, **{"blocks": [], "attachments": []} | content)
        return before
    public = body.get("response_type") == "in_channel"
    return space.post(
        space.channels[channel],
        user=space.bot.id,
        bot_id=space.bot_id,
        ephemeral_to=None if public else user,
        # Only what everybody reads can go into a thread this way.
        thread_ts=body.get("thread_ts") if public else None,
        **content,
    )

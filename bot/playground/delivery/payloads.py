"""Build the payloads that Slack sends for commands and interactions.

https://docs.slack.dev/reference/interaction-payloads
"""

from collections.abc import Iterator

from bot.playground.records import Channel, Json, Message, User, View
from bot.playground.schema import SLOTS
from bot.playground.site import Site


def command(site: Site, user: User, channel: Channel, *, name: str, text: str) -> Json:
    """Return a slash command's form data."""
    grid = site.workspace.enterprise_id
    return ({"enterprise_id": grid} if grid else {}) | {
        "token": site.installation.verification_token,
        "team_id": site.workspace.team_id,
        "team_domain": site.workspace.domain,
        "channel_id": channel.id,
        "channel_name": _channel_name(channel, in_command=True),
        "user_id": user.id,
        "user_name": user.name,
        "command": name,
        "text": text,
        "api_app_id": site.installation.app_id,
        "is_enterprise_install": "false",
        "response_url": site.new_response_url(channel.id, user.id),
        "trigger_id": site.triggers.issue(user.id),
    }


def message_action(site: Site, user: User, message: Message, action: Json) -> Json:
    """Return `block_actions` for an element in a message."""
    container = _container(message)
    if message.thread_ts:
        container["thread_ts"] = message.thread_ts
    payload = _interaction(site, user, "block_actions")
    payload |= _at_message(site, user, message, original=message.ts)
    payload |= {"container": container, "actions": [action]}
    if not message.ephemeral:  # Slack does not store ephemeral messages
        payload["message"] = message.to_json(full_metadata=True)
    return payload


def view_action(site: Site, user: User, view: View, action: Json) -> Json:
    """Return `block_actions` for an element in a modal or Home tab."""
    modal = view.body["type"] == "modal"
    root = view.root_view_id if modal else None
    return _interaction(site, user, "block_actions") | {
        "container": {"type": "view", "view_id": view.id},
        "trigger_id": site.triggers.issue(user.id, root),
        "view": _view(site, user, view),
        "actions": [action],
    }


def view_submission(site: Site, user: User, view: View) -> Json:
    """Return `view_submission`."""
    return _interaction(site, user, "view_submission") | {
        "trigger_id": site.triggers.issue(user.id, view.root_view_id, submitted=True),
        "view": _view(site, user, view),
        "response_urls": list(_response_urls(site, user, view)),
    }


def view_closed(site: Site, user: User, view: View, *, is_cleared: bool) -> Json:
    """Return `view_closed`."""
    return _interaction(site, user, "view_closed") | {
        "view": _view(site, user, view),
        "is_cleared": is_cleared,
    }


def suggestion(
    site: Site, user: User, where: View | Message, *, ids: tuple[str, str], value: str
) -> Json:
    """Return `block_suggestion`, the request for a menu's options."""
    payload = _interaction(site, user, "block_suggestion")
    payload |= {"block_id": ids[0], "action_id": ids[1], "value": value}
    if isinstance(where, View):
        container = {"type": "view", "view_id": where.id}
        return payload | {"container": container, "view": _view(site, user, where)}
    return payload | {"container": _container(where), "message": where.to_json()}


def shortcut(site: Site, user: User, callback_id: str) -> Json:
    """Return a global shortcut."""
    return _interaction(site, user, "shortcut") | {
        "action_ts": site.workspace.new_ts(),
        "callback_id": callback_id,
        "trigger_id": site.triggers.issue(user.id),
    }


def message_shortcut(
    site: Site, user: User, message: Message, callback_id: str
) -> Json:
    """Return a message shortcut."""
    team = {"team": site.workspace.users[message.user].team_id}
    return _interaction(site, user, "message_action") | {
        **_at_message(site, user, message),
        "action_ts": site.workspace.new_ts(),
        "callback_id": callback_id,
        "message_ts": message.ts,
        "message": message.to_json(full_metadata=True) | team,
    }


def _at_message(
    site: Site, user: User, message: Message, *, original: str | None = None
) -> Json:
    channel = site.workspace.channels[message.channel]
    return {
        "trigger_id": site.triggers.issue(user.id),
        "channel": {"id": channel.id, "name": _channel_name(channel)},
        "response_url": site.new_response_url(channel.id, user.id, original=original),
    }


def _container(message: Message) -> Json:
    return {
        "type": "message",
        "message_ts": message.ts,
        "channel_id": message.channel,
        "is_ephemeral": message.ephemeral,
    }


def _interaction(site: Site, user: User, kind: str) -> Json:
    grid = site.workspace.enterprise_id
    return {
        "type": kind,
        "user": {
            "id": user.id,
            "username": user.name,
            "name": user.name,
            "team_id": user.team_id,
        },
        "api_app_id": site.installation.app_id,
        "token": site.installation.verification_token,
        "team": {"id": site.workspace.team_id, "domain": site.workspace.domain},
        "enterprise": {"id": grid, "name": "Playground"} if grid else None,
        "is_enterprise_install": False,
    }


def _view(site: Site, user: User, view: View) -> Json:
    body = site.workspace.view_json(view)
    # A modal shown to a user of another workspace belongs to that workspace;
    # `app_installed_team_id` remains the app's.
    body["team_id"] = user.team_id
    return body


def _response_urls(site: Site, user: User, view: View) -> Iterator[Json]:
    for block in view.body["blocks"]:
        element = block.get("element") or {}
        if not element.get("response_url_enabled"):
            continue
        value = view.values[block["block_id"]][element["action_id"]]
        if channel := value[SLOTS[element["type"]].key]:
            yield {
                "block_id": block["block_id"],
                "action_id": element["action_id"],
                "channel_id": channel,
                "response_url": site.new_response_url(channel, user.id),
            }


def _channel_name(channel: Channel, *, in_command: bool = False) -> str:
    if channel.is_im:
        return "directmessage"
    if channel.private and in_command and not channel.is_mpim:
        return "privategroup"
    return channel.name

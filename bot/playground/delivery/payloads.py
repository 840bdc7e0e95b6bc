"""Build the payloads that Slack sends for commands and interactions.

https://docs.slack.dev/reference/interaction-payloads
"""

from collections.abc import Iterator

from bot.playground.context import SimulatorContext
from bot.playground.models import Channel, Json, SlackMessage, SlackView, User
from bot.playground.schema import SLOTS


def command(
    sim: SimulatorContext, user: User, channel: Channel, *, name: str, text: str
) -> Json:
    """Return a slash command's form data."""
    grid = sim.workspace.enterprise_id
    return ({"enterprise_id": grid} if grid else {}) | {
        "token": sim.installation.verification_token,
        "team_id": sim.workspace.team_id,
        "team_domain": sim.workspace.domain,
        "channel_id": channel.id,
        "channel_name": _channel_name(channel, in_command=True),
        "user_id": user.id,
        "user_name": user.name,
        "command": name,
        "text": text,
        "api_app_id": sim.installation.app_id,
        "is_enterprise_install": "false",
        "response_url": sim.new_response_url(channel.id, user.id),
        "trigger_id": sim.triggers.issue(user.id),
    }


def message_action(
    sim: SimulatorContext, user: User, message: SlackMessage, action: Json
) -> Json:
    """Return `block_actions` for an element in a message."""
    container = _container(message)
    if message.thread_ts:
        container["thread_ts"] = message.thread_ts
    payload = _interaction(sim, user, "block_actions")
    payload |= _message_context(sim, user, message, original=message.ts)
    payload |= {"container": container, "actions": [action]}
    if not message.ephemeral:  # Slack does not store ephemeral messages
        payload["message"] = message.to_json(full_metadata=True)
    return payload


def view_action(
    sim: SimulatorContext, user: User, view: SlackView, action: Json
) -> Json:
    """Return `block_actions` for an element in a modal or Home tab."""
    modal = view.body["type"] == "modal"
    root = view.root_view_id if modal else None
    return _interaction(sim, user, "block_actions") | {
        "container": {"type": "view", "view_id": view.id},
        "trigger_id": sim.triggers.issue(user.id, root),
        "view": _view(sim, user, view),
        "actions": [action],
    }


def view_submission(sim: SimulatorContext, user: User, view: SlackView) -> Json:
    """Return `view_submission`."""
    return _interaction(sim, user, "view_submission") | {
        "trigger_id": sim.triggers.issue(user.id, view.root_view_id, submitted=True),
        "view": _view(sim, user, view),
        "response_urls": list(_response_urls(sim, user, view)),
    }


def view_closed(
    sim: SimulatorContext, user: User, view: SlackView, *, is_cleared: bool
) -> Json:
    """Return `view_closed`."""
    return _interaction(sim, user, "view_closed") | {
        "view": _view(sim, user, view),
        "is_cleared": is_cleared,
    }


def suggestion(
    sim: SimulatorContext,
    user: User,
    target: SlackView | SlackMessage,
    *,
    ids: tuple[str, str],
    value: str,
) -> Json:
    """Return `block_suggestion`, the request for a menu's options."""
    payload = _interaction(sim, user, "block_suggestion")
    payload |= {"block_id": ids[0], "action_id": ids[1], "value": value}
    if isinstance(target, SlackView):
        container = {"type": "view", "view_id": target.id}
        return payload | {"container": container, "view": _view(sim, user, target)}
    return payload | {"container": _container(target), "message": target.to_json()}


def shortcut(sim: SimulatorContext, user: User, callback_id: str) -> Json:
    """Return a global shortcut."""
    return _interaction(sim, user, "shortcut") | {
        "action_ts": sim.workspace.new_ts(),
        "callback_id": callback_id,
        "trigger_id": sim.triggers.issue(user.id),
    }


def message_shortcut(
    sim: SimulatorContext, user: User, message: SlackMessage, callback_id: str
) -> Json:
    """Return a message shortcut."""
    team = {"team": sim.workspace.users[message.user].team_id}
    return _interaction(sim, user, "message_action") | {
        **_message_context(sim, user, message),
        "action_ts": sim.workspace.new_ts(),
        "callback_id": callback_id,
        "message_ts": message.ts,
        "message": message.to_json(full_metadata=True) | team,
    }


def _message_context(
    sim: SimulatorContext,
    user: User,
    message: SlackMessage,
    *,
    original: str | None = None,
) -> Json:
    channel = sim.workspace.channels[message.channel]
    return {
        "trigger_id": sim.triggers.issue(user.id),
        "channel": {"id": channel.id, "name": _channel_name(channel)},
        "response_url": sim.new_response_url(channel.id, user.id, original=original),
    }


def _container(message: SlackMessage) -> Json:
    return {
        "type": "message",
        "message_ts": message.ts,
        "channel_id": message.channel,
        "is_ephemeral": message.ephemeral,
    }


def _interaction(sim: SimulatorContext, user: User, kind: str) -> Json:
    grid = sim.workspace.enterprise_id
    return {
        "type": kind,
        "user": {
            "id": user.id,
            "username": user.name,
            "name": user.name,
            "team_id": user.team_id,
        },
        "api_app_id": sim.installation.app_id,
        "token": sim.installation.verification_token,
        "team": {"id": sim.workspace.team_id, "domain": sim.workspace.domain},
        "enterprise": {"id": grid, "name": "Playground"} if grid else None,
        "is_enterprise_install": False,
    }


def _view(sim: SimulatorContext, user: User, view: SlackView) -> Json:
    body = sim.workspace.view_json(view)
    # A modal shown to a user of another workspace belongs to that workspace;
    # `app_installed_team_id` remains the app's.
    body["team_id"] = user.team_id
    return body


def _response_urls(
    sim: SimulatorContext, user: User, view: SlackView
) -> Iterator[Json]:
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
                "response_url": sim.new_response_url(channel, user.id),
            }


def _channel_name(channel: Channel, *, in_command: bool = False) -> str:
    if channel.is_im:
        return "directmessage"
    if channel.private and in_command and not channel.is_mpim:
        return "privategroup"
    return channel.name

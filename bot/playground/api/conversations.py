"""Web API: the conversations.* and users.* methods.

Pagination follows https://docs.slack.dev/apis/web-api/pagination.
"""

import base64
from collections import Counter
from collections.abc import Sequence

from bot.playground.api.chat import find_channel, require_membership
from bot.playground.context import SimulatorContext
from bot.playground.methods import Args, SlackError
from bot.playground.models import Channel, Json, SlackMessage

_MAX_GROUP_SIZE = 8  # per group message, excluding the app


def page[Item](items: Sequence[Item], args: Args) -> tuple[list[Item], str]:
    """Return one page of items and the next cursor, if any.

    Raises:
        SlackError: `invalid_cursor` or `invalid_limit`.
    """
    limit = args.number("limit", 100, maximum=1000)
    try:
        decoded = base64.b64decode(args.text("cursor"), validate=True).decode()
        start = int(decoded.split(":")[1]) if decoded else 0
    except ValueError, IndexError:
        raise SlackError("invalid_cursor") from None
    end = start + limit
    cursor = base64.b64encode(f"next:{end}".encode()).decode()
    return list(items[start:end]), cursor if end < len(items) else ""


def info(sim: SimulatorContext, args: Args) -> Json:
    """Return one channel."""
    channel = find_channel(sim, args.text("channel"))
    return {"channel": _channel_json(sim, channel)}


def members(sim: SimulatorContext, args: Args) -> Json:
    """Return the ids of a channel's members."""
    member_ids, cursor = page(find_channel(sim, args.text("channel")).members, args)
    return {"members": member_ids, "response_metadata": {"next_cursor": cursor}}


def history(sim: SimulatorContext, args: Args) -> Json:
    """Return a channel's messages, newest first, without thread replies."""
    channel = find_channel(sim, args.text("channel"))
    require_membership(sim, channel)
    top_level = [m for m in channel.messages.values() if m.thread_ts in (None, m.ts)]
    return _messages_response(channel, _filter_by_ts(top_level[::-1], args), args)


def replies(sim: SimulatorContext, args: Args) -> Json:
    """Return a thread, starting with its parent."""
    channel = find_channel(sim, args.text("channel"))
    require_membership(sim, channel)
    parent = channel.messages.get(args.text("ts"))
    if parent is None:
        raise SlackError("thread_not_found")
    thread = [m for m in channel.messages.values() if m.thread_ts == parent.ts]
    return _messages_response(channel, [parent, *_filter_by_ts(thread, args)], args)


def open_direct(sim: SimulatorContext, args: Args) -> Json:
    """Open a direct or group message, or return the existing one.

    https://docs.slack.dev/reference/methods/conversations.open
    """
    if "channel" in args:
        channel = _reopen(sim, args.text("channel"))
    else:
        channel = _open_for_users(sim, args)
    body = _channel_json(sim, channel) if args.flag("return_im") else {"id": channel.id}
    return {"channel": body}


def _reopen(sim: SimulatorContext, channel_id: str) -> Channel:
    channel = sim.workspace.channels.get(channel_id)
    if channel is not None and channel.kind not in {"im", "mpim"}:
        raise SlackError("method_not_supported_for_channel_type")
    sim.require(f"{channel.kind if channel else 'im'}:write")
    return find_channel(sim, channel_id)


def _open_for_users(sim: SimulatorContext, args: Args) -> Channel:
    users = list(dict.fromkeys(filter(None, args.text("users").split(","))))
    sim.require("mpim:write" if len(users) > 1 else "im:write")
    if not users:
        raise SlackError("users_list_not_supplied")
    if len(users) > _MAX_GROUP_SIZE:
        raise SlackError("too_many_users")
    for user_id in users:
        _require_reachable(sim, user_id)
    if len(users) == 1:
        return sim.workspace.direct_channel(users[0])
    return sim.workspace.group_channel(users)


def _require_reachable(sim: SimulatorContext, user_id: str) -> None:
    user = sim.workspace.users.get(user_id)
    if user is None or user.is_stranger:
        raise SlackError("user_not_found")
    if user.is_bot:
        raise SlackError("cannot_dm_bot")
    if user.deleted:
        raise SlackError("user_disabled")


def _filter_by_ts(messages: list[SlackMessage], args: Args) -> list[SlackMessage]:
    oldest = _parse_ts(args, "oldest", "0")
    latest = _parse_ts(args, "latest", "99999999999")
    if args.flag("inclusive"):
        return [m for m in messages if oldest <= float(m.ts) <= latest]
    return [m for m in messages if oldest < float(m.ts) < latest]


def _parse_ts(args: Args, name: str, default: str) -> float:
    try:
        return float(args.text(name) or default)
    except ValueError:
        raise SlackError(f"invalid_ts_{name}") from None


def _messages_response(
    channel: Channel, messages: list[SlackMessage], args: Args
) -> Json:
    selected, cursor = page(messages, args)
    full_metadata = args.flag("include_all_metadata")
    counts = Counter(m.thread_ts for m in channel.messages.values())
    bodies = [
        _with_replies(m, counts[m.ts], full_metadata=full_metadata) for m in selected
    ]
    paging = {"response_metadata": {"next_cursor": cursor}} if cursor else {}
    return {"messages": bodies, "has_more": bool(cursor), **paging}


def _with_replies(message: SlackMessage, count: int, *, full_metadata: bool) -> Json:
    body = message.to_json(full_metadata=full_metadata)
    if count and message.thread_ts in (None, message.ts):
        body |= {"thread_ts": message.ts, "reply_count": count}
    return body


def _channel_json(sim: SimulatorContext, channel: Channel) -> Json:
    workspace = sim.workspace
    return channel.to_json(member=workspace.bot.id, team=workspace.team_id)


def user_info(sim: SimulatorContext, args: Args) -> Json:
    """Return one user."""
    user = sim.workspace.users.get(args["user"])
    if user is None:
        raise SlackError("user_not_found")
    email = "users:read.email" in sim.installation.scopes
    return {"user": user.to_json(home_team=sim.workspace.team_id, with_email=email)}


def list_users(sim: SimulatorContext, args: Args) -> Json:
    """Return the workspace's own users, including bots and deactivated accounts."""
    team = sim.workspace.team_id
    own = [user for user in sim.workspace.users.values() if user.belongs_to(team)]
    users, cursor = page(own, args)
    return {
        "members": [user.to_json(home_team=team) for user in users],
        "response_metadata": {"next_cursor": cursor},
    }

"""Reads a request's origin and carries it between modals in ``private_metadata``."""

import json
from collections.abc import Mapping
from typing import Any

from slack_sdk.models.views import View

from templates.common.forms import METADATA_LIMIT, pack_metadata
from templates.common.text import utf16_length

# The key in a request's context of the stamp for its views; see ``lost_requests``.
STAMP = "stamp"
_STAMP_KEY = "#"


def parse_metadata(meta: str | None) -> dict[str, Any]:
    """Parse ``private_metadata``; empty if it is not a JSON object."""
    try:
        parsed = json.loads(meta or "{}")
    except ValueError:
        return {}
    return parsed if isinstance(parsed, dict) else {}


def merge_metadata(meta: str | None, entries: dict[str, Any]) -> str:
    """Add entries to ``private_metadata``; leave it unchanged if they do not fit."""
    existing = parse_metadata(meta)
    if meta and not existing:
        return meta
    merged = pack_metadata(existing | entries)
    return merged if utf16_length(merged) <= METADATA_LIMIT else str(meta)


def add_origin(
    meta: str | None, body: Mapping[str, Any], channel: str | None
) -> str | None:
    """Add the channel, thread and Home flag to ``private_metadata``, if any."""
    existing = parse_metadata(meta)
    if not meta or existing.get("c") not in {None, channel}:
        return meta
    before = view_metadata(body)
    origin = {"c": channel, "thread": thread_of(body), "h": before.get("h")}
    new = {
        name: value
        for name, value in origin.items()
        if value and not existing.get(name)
    }
    return merge_metadata(meta, new) if new else meta


def thread_of(body: Mapping[str, Any]) -> str | None:
    """Return the thread the user is in, or the one a modal was opened from.

    A click on a thread's parent message does not count: the user may be in the channel.
    """
    message = body.get("message") or {}
    container = body.get("container") or {}
    thread = container.get("thread_ts") or message.get("thread_ts")
    if thread is None:
        thread = view_metadata(body).get("thread")
    is_parent = thread in {container.get("message_ts"), message.get("ts")}
    return str(thread) if thread and not is_parent else None


def user_of(body: Mapping[str, Any]) -> str | None:
    """Return the Slack id of the request's user."""
    user: str | None = body.get("user_id") or (body.get("user") or {}).get("id")
    return user


def is_on_home(body: Mapping[str, Any]) -> bool:
    """Whether the request is a click on the Home tab."""
    return (body.get("view") or {}).get("type") == "home"


def is_from_home(body: Mapping[str, Any]) -> bool:
    """Whether the request comes from the Home tab or a modal opened from it."""
    return is_on_home(body) or bool(view_metadata(body).get("h"))


def group_of(body: Mapping[str, Any]) -> int | None:
    """Return the group id that our views and messages store under "g"."""
    message = (body.get("message") or {}).get("metadata") or {}
    from_message = (message.get("event_payload") or {}).get("g")
    group = (
        view_metadata(body).get("g")
        or (body.get("answer_in") or {}).get("g")
        or from_message
    )
    return group if isinstance(group, int) else None


def channel_of(body: Mapping[str, Any]) -> str | None:
    """Return the request's channel, or the one a modal was opened from."""
    if body.get("channel_id"):
        return str(body["channel_id"])
    if (body.get("channel") or {}).get("id"):
        return str(body["channel"]["id"])
    channel = view_metadata(body).get("c")
    return str(channel) if channel else None


def view_metadata(body: Mapping[str, Any]) -> dict[str, Any]:
    """Return the parsed ``private_metadata`` of the request's view."""
    return parse_metadata((body.get("view") or {}).get("private_metadata"))


def outbox_key(body: Mapping[str, Any]) -> str:
    """Return the outbox key of the clicked message, if it has one."""
    metadata = (body.get("message") or {}).get("metadata") or {}
    return str((metadata.get("event_payload") or {}).get("key") or "")


def mark_from_home(body: Mapping[str, Any], meta: str | None) -> str:
    """Add the group and the Home flag to ``private_metadata``."""
    origin = {"g": group_of(body), "c": channel_of(body)}
    return merge_metadata(meta, origin | parse_metadata(meta) | {"h": 1})


def is_ephemeral(body: Mapping[str, Any]) -> bool:
    """Whether the clicked button is in an ephemeral message."""
    return bool((body.get("container") or {}).get("is_ephemeral"))


def with_stamp(view: View | dict[str, Any], stamp: str | None) -> View | dict[str, Any]:
    """Add a stamp, if there is one, to a view's ``private_metadata``."""
    if not stamp:
        return view
    payload = view.to_dict() if isinstance(view, View) else view
    metadata = parse_metadata(payload.get("private_metadata")) | {_STAMP_KEY: stamp}
    return payload | {"private_metadata": pack_metadata(metadata)}


def pop_stamp(view: dict[str, Any]) -> str:
    """Remove a view's stamp and return it; it is empty if there is none."""
    metadata = parse_metadata(view.get("private_metadata"))
    if stamp := metadata.pop(_STAMP_KEY, ""):
        view["private_metadata"] = pack_metadata(metadata) if metadata else ""
    return str(stamp)

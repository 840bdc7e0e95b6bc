"""Where a request comes from, and what a form remembers of that from step to step."""

import json
from collections.abc import Mapping
from typing import Any

from templates.text import size

_LIMIT = 3000  # https://docs.slack.dev/reference/views/modal-views


def read(meta: str | None) -> dict[str, Any]:
    """Return what a form remembers; empty where it is no object of ours."""
    try:
        said = json.loads(meta or "{}")
    except ValueError:
        return {}
    return said if isinstance(said, dict) else {}


def keep(meta: str | None, kept: dict[str, Any]) -> str:
    """Return it with more in it, or as it was where there is no room for that."""
    known = read(meta)
    if meta and not known:
        return meta
    said = json.dumps(known | kept, separators=(",", ":"), ensure_ascii=False)
    return said if size(said) <= _LIMIT else str(meta)


def placed(
    meta: str | None, body: Mapping[str, Any], channel: str | None
) -> str | None:
    """Return what a form remembers, and where it was opened; None for none."""
    known = read(meta)
    if not meta or known.get("c") not in {None, channel}:
        return meta
    before = meta_of(body)
    place = {"c": channel, "thread": thread_of(body), "h": before.get("h")}
    new = {name: said for name, said in place.items() if said and not known.get(name)}
    return keep(meta, new) if new else meta


def thread_of(body: Mapping[str, Any]) -> str | None:
    """Return the thread that somebody is in; a modal remembers where it began.

    Whoever presses what a thread begins with may be in the channel: it is none.
    """
    message, container = body.get("message") or {}, body.get("container") or {}
    thread = container.get("thread_ts") or message.get("thread_ts")
    if thread is None:
        thread = meta_of(body).get("thread")
    is_head = thread in {container.get("message_ts"), message.get("ts")}
    return str(thread) if thread and not is_head else None


def user_of(body: Mapping[str, Any]) -> str | None:
    """Return the Slack id of who typed or pressed."""
    user: str | None = body.get("user_id") or (body.get("user") or {}).get("id")
    return user


def is_on_home(body: Mapping[str, Any]) -> bool:
    """Whether something on App Home was pressed."""
    return (body.get("view") or {}).get("type") == "home"


def is_from_home(body: Mapping[str, Any]) -> bool:
    """Whether it was pressed on App Home, or in a modal that was opened from there."""
    return is_on_home(body) or bool(meta_of(body).get("h"))


def group_of(body: Mapping[str, Any]) -> int | None:
    """Return the group that a view or message of ours names under "g"."""
    message = (body.get("message") or {}).get("metadata") or {}
    said = (message.get("event_payload") or {}).get("g")
    group = meta_of(body).get("g") or (body.get("answer_in") or {}).get("g") or said
    return group if isinstance(group, int) else None


def channel_of(body: Mapping[str, Any]) -> str | None:
    """Return the channel a payload comes from; a modal remembers where it began."""
    if body.get("channel_id"):
        return str(body["channel_id"])
    if (body.get("channel") or {}).get("id"):
        return str(body["channel"]["id"])
    channel = meta_of(body).get("c")
    return str(channel) if channel else None


def meta_of(body: Mapping[str, Any]) -> dict[str, Any]:
    """Return what a view of ours remembers."""
    return read((body.get("view") or {}).get("private_metadata"))


def outbox_key(body: Mapping[str, Any]) -> str:
    """Return the outbox key of the message that was pressed, if it has one."""
    metadata = (body.get("message") or {}).get("metadata") or {}
    return str((metadata.get("event_payload") or {}).get("key") or "")


def from_home(body: Mapping[str, Any], meta: str | None) -> str:
    """Return a modal's memory with the group, and that it was opened from Home."""
    kept = {"g": group_of(body), "c": channel_of(body)}
    return keep(meta, kept | read(meta) | {"h": 1})

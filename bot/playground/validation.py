"""Slack's validation of messages and views, beyond the schema of each block.

The limits come from https://docs.slack.dev/reference/block-kit and the reference pages
of the methods.
"""

import json
from collections.abc import Iterator
from typing import Any

from bot.playground import schema
from bot.playground.methods import SlackError
from bot.playground.models import Json
from bot.playground.schema import SLOTS, choices, elements, with_pointer

TEXT_LIMIT = 40_000
UPDATE_TEXT_LIMIT = 4_000  # bytes, although the docs say characters
MARKDOWN_LIMIT = 12_000  # total for a message's markdown blocks
TABLE_LIMIT = 10_000  # total for a message's tables
# Undocumented; reported as 13,172 to 13,297 characters
# (https://github.com/slackapi/bolt-js/issues/2509).
MESSAGE_BLOCKS_LIMIT = 13_200
VIEW_SIZE_LIMIT = 250_000  # bytes
METADATA_LIMIT = 8_000  # undocumented; far above what an id needs
ATTACHMENTS_LIMIT = 100

_MESSAGES_ONLY = {
    "markdown",
    "table",
    "data_table",
    "context_actions",
    "task_card",
    "plan",
}
_UNSUPPORTED_BLOCKS = {
    "message": {"alert"},
    "modal": _MESSAGES_ONLY,
    "home": {"alert", *_MESSAGES_ONLY},
}
_READ_ONLY_STYLES = {"highlight", "client_highlight", "unlink"}
_OPTION_KEYS = {"options", "option_groups"}
_URLS = ("url", "image_url", "thumb_url", "video_url", "thumbnail_url", "title_url")


def check_message(content: Json, *, is_change: bool = False) -> None:
    """Validate a message as `chat.postMessage` or `chat.update` does.

    Raises:
        SlackError: `no_text`, `msg_too_long`, `invalid_blocks`, ...
    """
    if content.get("markdown_text") and (content.get("text") or content.get("blocks")):
        raise SlackError("markdown_text_conflict")
    texts = [content.get(name) or "" for name in ("text", "markdown_text")]
    blank = not "".join(texts).strip()
    if blank and not content.get("blocks") and not content.get("attachments"):
        raise SlackError("no_text")
    text = content.get("text") or ""
    if len(text) > TEXT_LIMIT or (is_change and len(text.encode()) > UPDATE_TEXT_LIMIT):
        raise SlackError("msg_too_long")
    if len(content.get("markdown_text") or "") > MARKDOWN_LIMIT:
        raise SlackError("msg_too_long")
    _check_attachments(content.get("attachments") or [])
    if "blocks" in content:
        check_blocks(content["blocks"])
    if content.get("metadata") is not None:
        _check_metadata(content["metadata"])


def _check_attachments(attachments: Any) -> None:
    if problem := schema.find_error("attachments", attachments):
        raise SlackError("invalid_attachments", problem)
    if len(attachments) > ATTACHMENTS_LIMIT:
        raise SlackError("too_many_attachments")


def check_blocks(blocks: Any) -> None:
    """Validate a message's blocks."""
    schema_error = schema.find_error("blocks", blocks)
    problems = (
        [schema_error] if schema_error else list(_problems(blocks, "blocks", "message"))
    )
    if problems:
        raise SlackError("invalid_blocks", *problems)
    if sum(map(len, _visible_text(blocks))) > MESSAGE_BLOCKS_LIMIT:
        raise SlackError("msg_blocks_too_long")


def check_view(view: Any, *, kind: str) -> None:
    """Validate a modal or Home tab.

    Raises:
        SlackError: `view_too_large` or `invalid_arguments`.
    """
    if len(json.dumps(view).encode()) > VIEW_SIZE_LIMIT:
        raise SlackError("view_too_large")
    problem = schema.find_error("view", view)
    if problem is None and view["type"] != kind:
        problem = with_pointer("view/type", f"must be {kind}")
    if problem:
        raise SlackError("invalid_arguments", problem)
    problems = list(_problems(view["blocks"], "view/blocks", kind))
    if kind == "modal" and not view.get("submit"):
        problems += _inputs_without_submit(view["blocks"])
    if problems:
        raise SlackError("invalid_arguments", *problems)


def _check_metadata(metadata: Any) -> None:
    """Validate message metadata, which needs an event type and flat values.

    https://docs.slack.dev/messaging/message-metadata
    """
    has_payload = isinstance(metadata, dict) and "event_payload" in metadata
    kind = metadata.get("event_type") if has_payload else None
    if not isinstance(kind, str) or not kind:
        raise SlackError("invalid_metadata_format")
    payload = metadata["event_payload"]
    if not isinstance(payload, dict) or not all(map(_is_flat, payload.values())):
        raise SlackError("invalid_metadata_schema")
    if len(json.dumps(metadata)) > METADATA_LIMIT:
        raise SlackError("metadata_too_large")


def check_options(response: Any) -> list[Json]:
    """Validate a response to `block_suggestion` and return its options.

    Raises:
        SlackError: `invalid_arguments`, where Slack would show no results.
    """
    if not isinstance(response, dict) or len(response.keys() & _OPTION_KEYS) != 1:
        raise SlackError("invalid_arguments", "either `options` or `option_groups`")
    (key,) = response.keys() & _OPTION_KEYS
    # An empty result is valid here, although a static menu needs an option.
    if response[key] and (problem := schema.find_error(key, response[key])):
        raise SlackError("invalid_arguments", problem)
    return choices(response)


def _problems(blocks: list[Json], pointer: str, surface: str) -> Iterator[str]:
    yield from _duplicate_ids("block_id", blocks, pointer)
    for index, block in enumerate(blocks):
        path = f"{pointer}/{index}"
        if block["type"] in _UNSUPPORTED_BLOCKS[surface]:
            yield with_pointer(f"{path}/type", f"unsupported type: {block['type']}")
        if block["type"] == "table" and "" in _visible_text(block):
            # Undocumented (https://github.com/vercel/chat/pull/373).
            yield with_pointer(f"{path}/rows", "must be more than 0 characters")
        block_elements = [element for _block, element in elements([block])]
        yield from _duplicate_ids("action_id", block_elements, path)
        yield from _bad_urls(block, path)
        for element in block_elements:
            yield from _element_problems(element, path, surface)
    yield from _total_length_problems(blocks, pointer)
    if sum(bool(e.get("focus_on_load")) for _b, e in elements(blocks)) > 1:
        yield with_pointer(pointer, "only one element can have `focus_on_load`")


def _duplicate_ids(key: str, items: list[Json], pointer: str) -> Iterator[str]:
    ids = [item[key] for item in items if key in item]
    for id_ in dict.fromkeys(ids):
        if ids.count(id_) > 1:
            yield with_pointer(pointer, f"`{key}` {id_!r} already exists")


def _element_problems(element: Json, pointer: str, surface: str) -> Iterator[str]:
    if element["type"] == "file_input" and surface != "modal":
        yield with_pointer(pointer, "unsupported type: file_input")
    slot = SLOTS.get(element["type"])
    options = choices(element)
    if slot and options and slot.initial in element:
        initial = element[slot.initial]
        selection = initial if isinstance(initial, list) else [initial]
        if any(option not in options for option in selection):
            yield with_pointer(
                pointer, f"`{slot.initial}` must match a provided option"
            )
    if element["type"] == "plain_text_input":
        yield from _text_input_problems(element, pointer)
    if element["type"] == "rich_text_input":
        for node in schema.nodes(element.get("initial_value")):
            for style in sorted(_READ_ONLY_STYLES & node.keys()):
                yield with_pointer(pointer, f"invalid additional property: {style}")


def _text_input_problems(element: Json, pointer: str) -> Iterator[str]:
    max_length = element.get("max_length", 3000)
    if element.get("min_length", 0) > max_length:
        yield with_pointer(pointer, "`min_length` must not be above `max_length`")
    if len(element.get("initial_value") or "") > max_length:
        path = f"{pointer}/element/initial_value"
        yield with_pointer(path, f"must be less than {max_length + 1} characters")


def _inputs_without_submit(blocks: list[Json]) -> Iterator[str]:
    for index, block in enumerate(blocks):
        if block["type"] == "input":
            path = f"view/blocks/{index}/input"
            yield with_pointer(
                path, "must define `submit` to use an `input` block in modals"
            )


def _bad_urls(value: Any, pointer: str) -> Iterator[str]:
    if isinstance(value, list):
        for index, item in enumerate(value):
            yield from _bad_urls(item, f"{pointer}/{index}")
    elif isinstance(value, dict):
        for key, item in value.items():
            if key in _URLS and not _is_url(item):
                yield with_pointer(f"{pointer}/{key}", "invalid url")
            if not isinstance(item, str):
                yield from _bad_urls(item, f"{pointer}/{key}")


def _is_url(value: Any) -> bool:
    schemes = ("https://", "http://", "mailto:", "slack://", "tel:")
    return isinstance(value, str) and value.lower().startswith(schemes)


def _total_length_problems(blocks: list[Json], pointer: str) -> Iterator[str]:
    for kind, limit in (("markdown", MARKDOWN_LIMIT), ("table", TABLE_LIMIT)):
        matching = [block for block in blocks if block["type"] == kind]
        if sum(map(len, _visible_text(matching))) > limit:
            message = f"must be less than {limit + 1} characters"
            yield with_pointer(pointer, f"all {kind} blocks together {message}")


def _visible_text(value: Any) -> Iterator[str]:
    """Yield the visible text, excluding ids, values, types and links."""
    for node in schema.nodes(value):
        if isinstance(node.get("text"), str):
            yield node["text"]


def _is_flat(value: Any) -> bool:
    scalar = (str, int, float, bool)
    if isinstance(value, dict):
        return all(isinstance(item, scalar) for item in value.values())
    if isinstance(value, list):
        return all(isinstance(item, dict) and _is_flat(item) for item in value)
    return isinstance(value, scalar)

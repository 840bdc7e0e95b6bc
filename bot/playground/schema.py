"""Validate Block Kit against a JSON schema, with Slack's error messages."""

import copy
import json
from collections.abc import Callable, Iterator
from functools import cache
from importlib import resources
from typing import Any, NamedTuple

import fastjsonschema

from bot.playground.models import Json


class ValueSlot(NamedTuple):
    """An element type's state key, initial-value key and empty value."""

    key: str
    initial: str
    empty: Any


_TEXT = ValueSlot("value", "initial_value", None)
_ONE = ValueSlot("selected_option", "initial_option", None)
_MANY = ValueSlot("selected_options", "initial_options", [])
_ENTITIES = ("user", "channel", "conversation")
TEXT_INPUTS = ("plain_text_input", "email_text_input", "url_text_input", "number_input")
# The elements that hold a value; buttons and overflow menus do not.
SLOTS = {
    **dict.fromkeys(TEXT_INPUTS, _TEXT),
    **dict.fromkeys(("static_select", "external_select", "radio_buttons"), _ONE),
    **dict.fromkeys(("multi_static_select", "multi_external_select"), _MANY),
    **{
        f"{t}s_select": ValueSlot(f"selected_{t}", f"initial_{t}", None)
        for t in _ENTITIES
    },
    **{
        f"multi_{t}s_select": ValueSlot(f"selected_{t}s", f"initial_{t}s", [])
        for t in _ENTITIES
    },
    "checkboxes": _MANY,
    "rich_text_input": ValueSlot("rich_text_value", "initial_value", None),
    "datepicker": ValueSlot("selected_date", "initial_date", None),
    "timepicker": ValueSlot("selected_time", "initial_time", None),
    "datetimepicker": ValueSlot("selected_date_time", "initial_date_time", None),
    "file_input": ValueSlot("files", "initial_files", []),
}
_WITHOUT_VALUE = {
    "button",
    "overflow",
    "workflow_button",
    "icon_button",
    "feedback_buttons",
}
INTERACTIVE = SLOTS.keys() | _WITHOUT_VALUE


def elements(blocks: list[Json]) -> Iterator[tuple[Json, Json]]:
    """Yield every interactive element with its block, in reading order."""
    for block in blocks:
        candidates = [block.get("element"), block.get("accessory")]
        candidates += block.get("elements") or []
        for element in candidates:
            if isinstance(element, dict) and element.get("type") in INTERACTIVE:
                yield block, element
        for name in ("child_blocks", "actions"):
            yield from elements([b for b in block.get(name) or [] if "type" in b])


def choices(element: Json) -> list[Json]:
    """Return an element's options, including those in groups."""
    grouped = [o for g in element.get("option_groups") or [] for o in g["options"]]
    return list(element.get("options") or []) + grouped


def with_ids_and_defaults(blocks: list[Json], new_id: Callable[[], str]) -> list[Json]:
    """Return blocks as Slack stores them, with ids and default flags.

    Slack gives every block and interactive element an id, and adds `emoji` to plain
    text and `verbatim` to mrkdwn, so blocks do not come back as they were sent.
    """
    stored: list[Json] = _with_defaults(blocks)
    for block in stored:
        block.setdefault("block_id", new_id())
    for _block, element in elements(stored):
        element.setdefault("action_id", new_id())
    return stored


def _with_defaults(value: Any) -> Any:
    """Return a copy with the default flag set on every text object."""
    if isinstance(value, list):
        return [_with_defaults(item) for item in value]
    if not isinstance(value, dict):
        return value
    result = {key: _with_defaults(item) for key, item in value.items()}
    if result.get("type") == "plain_text" and "text" in result:
        result.setdefault("emoji", True)
    elif result.get("type") == "mrkdwn" and "text" in result:
        result.setdefault("verbatim", False)
    return result


def state_of(
    blocks: list[Json], before: dict[str, dict[str, Json]] | None = None
) -> dict[str, dict[str, Json]]:
    """Return `state.values`, from previous values or else initial ones.

    A value survives a view update if its block id and action id are unchanged
    (https://docs.slack.dev/surfaces/modals, "Updating a view").
    """
    values: dict[str, dict[str, Json]] = {}
    for block, element in elements(blocks):
        if element["type"] not in SLOTS:
            continue
        block_id = block["block_id"]
        action_id = element["action_id"]
        state = (before or {}).get(block_id, {}).get(action_id)
        if state is None or state["type"] != element["type"]:
            slot = SLOTS[element["type"]]
            initial = copy.deepcopy(element.get(slot.initial, slot.empty))
            state = {"type": element["type"], slot.key: initial}
        values.setdefault(block_id, {})[action_id] = state
    return values


def nodes(value: Any) -> Iterator[Json]:
    """Yield every object in a payload, outermost first."""
    if isinstance(value, dict):
        yield value
        yield from nodes(list(value.values()))
    elif isinstance(value, list):
        for item in value:
            yield from nodes(item)


def texts(value: Any) -> Iterator[str]:
    """Yield every string in a message, view or other payload."""
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict):
        for item in value.values():
            yield from texts(item)
    elif isinstance(value, list):
        for item in value:
            yield from texts(item)


# One schema with a property for each validated argument, so that it is compiled once
# and error paths match Slack's JSON pointers.
_DOCUMENT = {
    "blocks": "Blocks",
    "view": "View",
    "document_content": "DocumentContent",
}
# Slack's message for each kind of violation, and the offset that it adds to the limit.
_MESSAGES = {
    "maxLength": ("must be less than {} characters", 1),
    "minLength": ("must be more than {} characters", -1),
    "maxItems": ("no more than {} items allowed", 0),
    "minItems": ("no less than {} items allowed", 0),
    "maximum": ("must be less than {}", 1),
    "minimum": ("must be more than {}", -1),
    "type": ("must provide a value of type {}", 0),
    "const": ("must be {}", 0),
    "enum": ("must be one of {}", 0),
}
_FALLBACK_PHRASE = "failed to match all allowed schemas"


def _bisect(rule: Json) -> Json:
    """Rewrite a rule with one case per `type` as a binary search.

    Otherwise the validator raises and catches an exception for every case that does not
    apply.
    """
    cases = rule.get("allOf", [])
    half = len(cases) // 2
    if not half or "if" not in cases[0]:
        return rule
    types = [case["if"]["properties"]["type"]["const"] for case in cases[:half]]
    choice = {
        "if": {"properties": {"type": {"enum": types}}, "required": ["type"]},
        "then": _bisect({"allOf": cases[:half]}),
        "else": _bisect({"allOf": cases[half:]}),
    }
    return rule | {"allOf": [choice]}


@cache
def validator() -> Callable[[Any], Any]:
    """Compile the schema lazily and once per process, as it takes 0.3 s."""
    text = resources.files(__package__).joinpath("slack.schema.json").read_text("utf-8")
    schema = json.loads(text, object_hook=_bisect)
    properties: dict[str, Any] = {
        key: {"$ref": f"#/definitions/{name}"} for key, name in _DOCUMENT.items()
    }
    attachment = {"$ref": "#/definitions/MessageAttachment"}
    properties["attachments"] = {"type": "array", "items": attachment}
    select = schema["definitions"]["StaticSelect"]["properties"]
    properties["options"] = select["options"]
    properties["option_groups"] = select["option_groups"]
    # Documented, but missing from the types that the schema is generated from:
    # https://docs.slack.dev/reference/block-kit/block-elements/rich-text-list-element
    rich_list = schema["definitions"]["RichTextList"]["properties"]
    rich_list["offset"] = {"type": "number"}
    combined = schema | {"type": "object", "properties": properties}
    check: Callable[[Any], Any] = fastjsonschema.compile(combined, use_default=False)
    return check


def find_error(name: str, value: Any) -> str | None:
    """Return Slack's validation error for a value, or None.

    `name` is the argument that it was passed as: blocks, view, attachments ...
    """
    try:
        validator()({name: value})
    except fastjsonschema.JsonSchemaValueException as error:
        return _slack_error_message(error)
    return None


def with_pointer(pointer: str, message: str) -> str:
    """Append a JSON pointer to a message, as Slack does."""
    return f"{message} [json-pointer:/{pointer}]"


def _slack_error_message(error: fastjsonschema.JsonSchemaValueException) -> str:
    pointer = "/".join(str(step) for step in error.path[1:])
    limit = error.rule_definition
    if error.rule == "enum" and pointer.endswith("/type"):
        return with_pointer(pointer, f"unsupported type: {error.value}")
    if error.rule == "required" and isinstance(error.value, dict):
        missing = [name for name in limit if name not in error.value]
        return with_pointer(pointer, f"missing required field: {', '.join(missing)}")
    if error.rule == "additionalProperties":
        unknown = set(error.value) - set(error.definition["properties"])
        return with_pointer(
            pointer, f"invalid additional property: {', '.join(sorted(unknown))}"
        )
    if error.rule == "anyOf" and {"required": ["fields"]} in limit:
        return with_pointer(pointer, "must define either `text` or `fields`")
    phrase, shift = _MESSAGES.get(str(error.rule), (_FALLBACK_PHRASE, 0))
    return with_pointer(pointer, phrase.format(limit + shift if shift else limit))

"""Slack's Block Kit types as a JSON schema, and its refusals in Slack's words."""

import copy
import json
from collections.abc import Callable, Iterator
from functools import cache
from importlib import resources
from typing import Any, NamedTuple

import fastjsonschema

Json = dict[str, Any]


class Slot(NamedTuple):
    """Where an element keeps its value, where it starts from, and what empty is."""

    key: str
    initial: str
    empty: Any


def _slots() -> dict[str, Slot]:
    text = Slot("value", "initial_value", None)
    one = Slot("selected_option", "initial_option", None)
    many = Slot("selected_options", "initial_options", [])
    slots = {
        "plain_text_input": text,
        "email_text_input": text,
        "url_text_input": text,
        "number_input": text,
        "rich_text_input": Slot("rich_text_value", "initial_value", None),
        "static_select": one,
        "external_select": one,
        "radio_buttons": one,
        "multi_static_select": many,
        "multi_external_select": many,
        "checkboxes": many,
        "datepicker": Slot("selected_date", "initial_date", None),
        "timepicker": Slot("selected_time", "initial_time", None),
        "datetimepicker": Slot("selected_date_time", "initial_date_time", None),
        "file_input": Slot("files", "initial_files", []),
    }
    for thing in ("user", "channel", "conversation"):
        slots[f"{thing}s_select"] = Slot(f"selected_{thing}", f"initial_{thing}", None)
        slots[f"multi_{thing}s_select"] = Slot(
            f"selected_{thing}s", f"initial_{thing}s", []
        )
    return slots


# The elements that hold a value; buttons and overflow menus hold none.
SLOTS = _slots()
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
        found = [block.get("element"), block.get("accessory")]
        found += block.get("elements") or []
        for element in found:
            if isinstance(element, dict) and element.get("type") in INTERACTIVE:
                yield block, element
        for name in ("child_blocks", "actions"):
            yield from elements([b for b in block.get(name) or [] if "type" in b])


def choices(element: Json) -> list[Json]:
    """Return an element's options, those of its groups included."""
    grouped = [o for g in element.get("option_groups") or [] for o in g["options"]]
    return list(element.get("options") or []) + grouped


def completed(blocks: list[Json], new_id: Callable[[], str]) -> list[Json]:
    """Return the blocks as Slack keeps them: with ids and default flags.

    Slack gives every block and interactive element an id, adds `emoji` to plain
    text and `verbatim` to mrkdwn, so what comes back is not what was sent.
    """
    kept: list[Json] = _with_defaults(blocks)
    for block in kept:
        block.setdefault("block_id", new_id())
    for _block, element in elements(kept):
        element.setdefault("action_id", new_id())
    return kept


def _with_defaults(value: Any) -> Any:
    """Return a copy in which every text has its flag."""
    if isinstance(value, list):
        return [_with_defaults(item) for item in value]
    if not isinstance(value, dict):
        return value
    kept = {key: _with_defaults(item) for key, item in value.items()}
    if kept.get("type") == "plain_text" and "text" in kept:
        kept.setdefault("emoji", True)
    elif kept.get("type") == "mrkdwn" and "text" in kept:
        kept.setdefault("verbatim", False)
    return kept


def initial_value(element: Json) -> Json:
    """Return what `state.values` holds for an element nobody has touched."""
    slot = SLOTS[element["type"]]
    start = element.get(slot.initial, slot.empty)
    return {"type": element["type"], slot.key: copy.deepcopy(start)}


def state_of(
    blocks: list[Json], before: dict[str, dict[str, Json]] | None = None
) -> dict[str, dict[str, Json]]:
    """Return `state.values`: what was there before, else what elements start with.

    A value survives an update of its view when block id and action id stay the
    same (https://docs.slack.dev/surfaces/modals, "Updating a view").
    """
    values: dict[str, dict[str, Json]] = {}
    for block, element in elements(blocks):
        if element["type"] not in SLOTS:
            continue
        block_id, action_id = block["block_id"], element["action_id"]
        kept = (before or {}).get(block_id, {}).get(action_id)
        if kept is None or kept["type"] != element["type"]:
            kept = initial_value(element)
        values.setdefault(block_id, {})[action_id] = kept
    return values


def texts(value: Any) -> Iterator[str]:
    """Yield every piece of text in a message, view or any other payload."""
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict):
        for item in value.values():
            yield from texts(item)
    elif isinstance(value, list):
        for item in value:
            yield from texts(item)


# One document with one property for each thing that is ever checked, so that all
# share one compilation and every error path is already Slack's JSON pointer.
_DOCUMENT = {
    "blocks": "Blocks",
    "view": "View",
    "document_content": "DocumentContent",
}
# What Slack writes for each kind of violation, and what it adds to the limit.
_PHRASES = {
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
_OTHERWISE = "failed to match all allowed schemas"
_LISTS = {"attachments": "MessageAttachment"}


def _halved(rule: Json) -> Json:
    """Let a rule with a case for each `type` find its case by halving.

    The validator raises and catches an exception for every case that does not apply.
    """
    cases = rule.get("allOf", [])
    half = len(cases) // 2
    if not half or "if" not in cases[0]:
        return rule
    types = [case["if"]["properties"]["type"]["const"] for case in cases[:half]]
    choice = {
        "if": {"properties": {"type": {"enum": types}}, "required": ["type"]},
        "then": _halved({"allOf": cases[:half]}),
        "else": _halved({"allOf": cases[half:]}),
    }
    return rule | {"allOf": [choice]}


@cache
def _validator() -> Callable[[Any], Any]:
    # Compiling takes about 0.3 s, so it happens once a process and not at import.
    text = resources.files(__package__).joinpath("slack.schema.json").read_text("utf-8")
    schema = json.loads(text, object_hook=_halved)
    named: dict[str, Any] = {
        key: {"$ref": f"#/definitions/{name}"} for key, name in _DOCUMENT.items()
    }
    for key, name in _LISTS.items():
        named[key] = {"type": "array", "items": {"$ref": f"#/definitions/{name}"}}
    select = schema["definitions"]["StaticSelect"]["properties"]
    named["options"] = select["options"]
    named["option_groups"] = select["option_groups"]
    # The page on rich text lists has it, the types that the schema comes from do not:
    # https://docs.slack.dev/reference/block-kit/block-elements/rich-text-list-element
    rich_list = schema["definitions"]["RichTextList"]["properties"]
    rich_list["offset"] = {"type": "number"}
    check: Callable[[Any], Any] = fastjsonschema.compile(
        {
            "$schema": schema["$schema"],
            "type": "object",
            "properties": named,
            "definitions": schema["definitions"],
        },
        use_default=False,
    )
    return check


def prepare() -> None:
    """Compile the schema if that has not happened yet."""
    _validator()


def problem(name: str, value: Any) -> str | None:
    """Say what is wrong with a value, in Slack's words, or None.

    `name` is the argument it came in: blocks, view, attachments ...
    """
    try:
        _validator()({name: value})
    except fastjsonschema.JsonSchemaValueException as error:
        return _in_slacks_words(error)
    return None


def at(pointer: str, message: str) -> str:
    """Return a message the way Slack points at what it is about."""
    return f"{message} [json-pointer:/{pointer}]"


def _in_slacks_words(error: fastjsonschema.JsonSchemaValueException) -> str:
    pointer = "/".join(str(step) for step in error.path[1:])
    limit = error.rule_definition
    if error.rule == "enum" and pointer.endswith("/type"):
        return at(pointer, f"unsupported type: {error.value}")
    if error.rule == "required" and isinstance(error.value, dict):
        missing = [name for name in limit if name not in error.value]
        return at(pointer, f"missing required field: {', '.join(missing)}")
    if error.rule == "additionalProperties":
        unknown = set(error.value) - set(error.definition["properties"])
        return at(pointer, f"invalid additional property: {', '.join(sorted(unknown))}")
    if error.rule == "anyOf" and {"required": ["fields"]} in limit:
        return at(pointer, "must define either `text` or `fields`")
    phrase, shift = _PHRASES.get(str(error.rule), (_OTHERWISE, 0))
    return at(pointer, phrase.format(limit + shift if shift else limit))

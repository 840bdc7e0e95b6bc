"""Enter values into form elements, with the Slack client's validation."""

import re
from collections.abc import Callable, Iterable
from datetime import date, datetime, time
from typing import Any

from bot.playground.models import Json, SlackFile, SlackView
from bot.playground.people.markup import rich_text
from bot.playground.people.outcome import ClientRefusalError
from bot.playground.schema import SLOTS, TEXT_INPUTS, choices, elements, nodes
from bot.playground.workspace import SimulatedWorkspace

# A label or id, or an exact (block id, action id).
FieldSelector = str | tuple[str, str]
Suggest = Callable[[Any], list[Json]]  # fetches the bot's options for a query

_EMAIL = re.compile(r"[^@\s]+@[^@\s]+\.[^@\s]+")
_FILE_INPUT_BYTES = 10 * 1024 * 1024
_REQUIRED = "Please complete this required field."


def find_field(blocks: list[Json], name: FieldSelector) -> tuple[Json, Json]:
    """Find a block and element by label, block id or action id.

    Action ids repeat across blocks, so only the pair of ids is always unique.

    Raises:
        ClientRefusalError: There is no match, or more than one.
    """
    fields = [(b, e) for b, e in elements(blocks) if e["type"] in SLOTS]
    matches = [(b, e) for b, e in fields if name in (b["block_id"], _label(b))]
    matches = matches or [
        (b, e)
        for b, e in fields
        if name in (e["action_id"], (b["block_id"], e["action_id"]))
    ]
    if len(matches) != 1:
        labels = [_label(b) or b["block_id"] for b, _element in fields]
        problem = "no field" if not matches else "more than one field"
        raise ClientRefusalError(f"{problem} is called {name!r}; there are {labels}")
    return matches[0]


def _label(block: Json) -> str:
    """Return a block's label, or a section's text."""
    text = block.get("label") or block.get("text") or {}
    return str(text.get("text", ""))


def state_after_input(
    workspace: SimulatedWorkspace, element: Json, raw: Any, *, suggest: Suggest
) -> Json:
    """Return an element's state after the user enters a value.

    Raises:
        ClientRefusalError: The element does not accept the value.
    """
    kind = element["type"]
    slot = SLOTS[element["type"]]
    if raw is None:
        value = slot.empty
    elif kind in TEXT_INPUTS:
        value = _check_text(element, str(raw))
    elif kind == "rich_text_input":
        value = raw if isinstance(raw, dict) else rich_text(workspace, str(raw))
    elif kind == "file_input":
        value = _check_files(element, raw)
    elif kind.endswith("picker"):
        value = _parse_picker(kind, raw)
    elif slot.empty == []:
        items = _check_selection(element, raw)
        value = [
            _resolve_selection(workspace, element, item, suggest=suggest)
            for item in items
        ]
    elif isinstance(raw, list) and len(raw) == 1:
        value = _resolve_selection(workspace, element, raw[0], suggest=suggest)
    else:
        value = _resolve_selection(workspace, element, raw, suggest=suggest)
    return {"type": kind, slot.key: value}


def validation_errors(view: SlackView) -> dict[str, str]:
    """Return the errors that Slack's client shows before submitting a modal."""
    errors = {}
    for block in view.body["blocks"]:
        if block["type"] != "input":
            continue
        element = block["element"]
        state = view.values[block["block_id"]][element["action_id"]]
        value = state[SLOTS[element["type"]].key]
        if problem := _validation_error(block, element, value):
            errors[block["block_id"]] = problem
    return errors


def has_prefilled_mention(view: SlackView) -> bool:
    """Whether an unedited rich text input holds a mention, which blocks submission."""
    for block, element in elements(view.body["blocks"]):
        initial = element.get("initial_value")
        if element["type"] != "rich_text_input" or not initial:
            continue
        state = view.values[block["block_id"]][element["action_id"]]
        kinds = {node.get("type") for node in nodes(initial)}
        if state["rich_text_value"] == initial and kinds & {"user", "channel"}:
            return True
    return False


def _validation_error(block: Json, element: Json, value: Any) -> str | None:
    if value in (None, "", []):
        return None if block.get("optional") else _REQUIRED
    kind = element["type"]
    if kind == "plain_text_input" and len(value) < element.get("min_length", 0):
        return f"Please enter at least {element['min_length']} characters."
    if kind == "email_text_input" and not _EMAIL.fullmatch(value):
        return "Please enter a valid email address."
    if kind == "url_text_input" and not re.match(r"https?://\S+$", value):
        return "Please enter a valid URL."
    if kind == "number_input" and not _is_number(element, value):
        return "Please enter a valid number."
    return None


def _check_text(element: Json, text: str) -> str | None:
    max_length = element.get("max_length", 3000)
    if len(text) > max_length:
        raise ClientRefusalError(
            f"the limit is {max_length} characters, not {len(text)}"
        )
    if "\n" in text and not element.get("multiline"):
        raise ClientRefusalError("this field only takes one line")
    return text or None


def _is_number(element: Json, text: str) -> bool:
    try:
        number = float(text)
    except ValueError:
        return False
    if not element["is_decimal_allowed"] and not number.is_integer():
        return False
    minimum = element.get("min_value", number)
    maximum = element.get("max_value", number)
    return float(minimum) <= number <= float(maximum)


def _resolve_selection(
    workspace: SimulatedWorkspace, element: Json, raw: Any, *, suggest: Suggest
) -> Any:
    """Resolve a menu selection to a user id, a channel id or an option."""
    kind = element["type"]
    if kind.endswith("users_select"):
        return _user_id(workspace, raw)
    if kind.endswith(("channels_select", "conversations_select")):
        return _channel_id(workspace, raw)
    options = suggest(raw) if "external" in kind else choices(element)
    for option in options:
        if raw in (option.get("value"), option["text"]["text"], option):
            return option
    labels = [option["text"]["text"] for option in options]
    raise ClientRefusalError(f"there is no option {raw!r}, only {labels}")


def _check_selection(element: Json, raw: Any) -> list[Any]:
    items = [raw] if isinstance(raw, str | dict) else list(raw)
    limit = element.get("max_selected_items") or len(items)
    if len(items) > limit:
        raise ClientRefusalError(f"only {limit} can be selected, not {len(items)}")
    return items


def _user_id(workspace: SimulatedWorkspace, raw: str) -> str:
    user = workspace.users.get(raw) or workspace.user_named(raw.removeprefix("@"))
    if user is None or user.deleted:
        raise ClientRefusalError(f"there is no user called {raw}")
    return user.id


def _channel_id(workspace: SimulatedWorkspace, raw: str) -> str:
    channel = workspace.channels.get(raw) or workspace.channel_named(
        raw.removeprefix("#")
    )
    if channel is None:
        raise ClientRefusalError(f"there is no channel called {raw}")
    return channel.id


def _check_files(element: Json, raw: Iterable[SlackFile]) -> list[Json]:
    files = list(raw)
    limit = element.get("max_files", 10)
    kinds = element.get("filetypes")
    if len(files) > limit:
        raise ClientRefusalError(f"only {limit} files can be added, not {len(files)}")
    for file in files:
        if len(file.data) > _FILE_INPUT_BYTES:
            raise ClientRefusalError(f"{file.name} is larger than 10 MB")
        if kinds and file.name.rpartition(".")[2].lower() not in kinds:
            raise ClientRefusalError(f"{file.name} is not one of these types: {kinds}")
    return [file.to_json() for file in files]


def _parse_picker(kind: str, raw: Any) -> Any:
    try:
        if kind == "datepicker":
            day = raw if isinstance(raw, date) else date.fromisoformat(raw)
            return day.strftime("%Y-%m-%d")
        if kind == "timepicker":
            hour = raw if isinstance(raw, time) else time.fromisoformat(raw)
            return hour.strftime("%H:%M")
        return int(raw.timestamp() if isinstance(raw, datetime) else raw)
    except TypeError, ValueError, AttributeError:
        raise ClientRefusalError(f"{raw!r} is not valid for a {kind}") from None

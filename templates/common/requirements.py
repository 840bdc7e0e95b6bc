"""Inputs that are required only after certain answers.

Slack prints "(optional)" beside any other input, so the modal is updated when those
answers change. Its metadata holds the conditions. Use cases still validate everything.
"""

from collections.abc import Mapping
from typing import Any

from slack_sdk.models.blocks import InputBlock, PlainTextObject
from slack_sdk.models.views import View

from templates.common import forms, prefill

# The action id of an input that others depend on, unless it is autosaved.
CHOICE = "form_choice"
# Conditions other than one particular value.
ANY_VALUE = "*"
NOT_SHOWN = "*absent"
NO_VALUE = "*empty"  # also met if the input is not shown
SEVERAL_OPTION_GROUPS = "*groups"
# Metadata keys: the conditions by input, and such inputs under *More options*.
_CONDITIONS = "required_if"
_HIDDEN = "hidden"
# Metadata key: a condition, and the submit labels for when it is met and when not.
_SUBMIT = "submit_if"

_Json = Mapping[str, Any]


def require_if(view: View, **conditions: Mapping[str, str]) -> View:
    """Make each named input required while other inputs have the given values."""
    data = view.to_dict()
    meta = forms.unpack_metadata(data) | {_CONDITIONS: conditions}
    view.private_metadata = forms.pack_metadata(meta)
    for block in view.blocks or ():
        if not isinstance(block, InputBlock):
            continue
        if block.block_id in conditions:
            block.optional = not _is_met(conditions[block.block_id], data)
        is_watched = any(block.block_id in each for each in conditions.values())
        if is_watched and not block.dispatch_action:
            element: Any = block.element
            element.action_id = CHOICE
            block.dispatch_action = True
    return view


def submit_if(view: View, label: str, **condition: str) -> View:
    """Relabel the submit button while a condition of ``require_if`` is met."""
    data = view.to_dict()
    rule = condition, label, data["submit"]["text"]
    meta = forms.unpack_metadata(data) | {_SUBMIT: rule}
    view.private_metadata = forms.pack_metadata(meta)
    if _is_met(condition, data):
        view.submit = PlainTextObject(text=label)
    return view


def updated(view: _Json) -> dict[str, Any]:
    """Return a modal with the inputs and the submit label that its answers call for."""
    result = {**view, "blocks": current_blocks(view)}
    if rule := forms.unpack_metadata(view).get(_SUBMIT):
        condition, label, usual = rule
        text = label if _is_met(condition, view) else usual
        result["submit"] = {**view["submit"], "text": text}
    return result


def with_hidden(meta: _Json, hidden: list[dict[str, Any]]) -> dict[str, Any]:
    """Add the hidden inputs that may become required to a modal's metadata."""
    conditions = meta.get(_CONDITIONS, {})
    blocks = [block for block in hidden if block["block_id"] in conditions]
    return {**meta, _HIDDEN: blocks} if blocks else dict(meta)


def current_blocks(view: _Json) -> list[dict[str, Any]]:
    """Return a modal's blocks with the inputs that its answers require."""
    meta = forms.unpack_metadata(view)
    conditions = meta.get(_CONDITIONS, {})
    blocks = [dict(block) for block in view["blocks"]]
    for hidden in meta.get(_HIDDEN, ()):
        names = [block.get("block_id") for block in blocks]
        condition = conditions[hidden["block_id"]]
        if hidden["block_id"] not in names and _is_met(condition, view):
            blocks.insert(max(map(names.index, condition)) + 1, hidden)
    for block in blocks:
        if condition := conditions.get(block.get("block_id")):
            block["optional"] = not _is_met(condition, view)
    return blocks


def empty_optional_inputs(view: _Json) -> set[str]:
    """Return the names of the optional inputs that have been left empty."""
    values = forms.read_values(view)
    optional = (block["block_id"] for block in view["blocks"] if block.get("optional"))
    return {name for name in optional if not values.get(name)}


def _is_met(condition: Mapping[str, str], view: _Json) -> bool:
    return all(_has_value(view, name, value) for name, value in condition.items())


def _has_value(view: _Json, name: str, expected: str) -> bool:
    blocks = {block.get("block_id"): block for block in view["blocks"]}
    if name not in blocks:
        return expected in {NOT_SHOWN, NO_VALUE}
    value = forms.read_values(view).get(name, prefill.initial_value(blocks[name]))
    if expected == ANY_VALUE:
        return bool(value)
    if expected == NO_VALUE:
        return not value
    if expected == SEVERAL_OPTION_GROUPS:
        return _count_groups(blocks[name]["element"], value or []) > 1
    return bool(value == expected)


def _count_groups(menu: _Json, selected: list[str]) -> int:
    count = 0
    for group in menu.get("option_groups", ()):
        if any(option["value"] in selected for option in group["options"]):
            count += 1
    return count

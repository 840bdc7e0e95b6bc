"""Forms that start small: a few inputs, and all others below *More options*.

Which come first is said where a record is declared (``Asks``). The others are filled
and remembered, so whoever reads the form reads them too, and nothing is lost when the
form is shown whole.
"""

import copy
from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from itertools import dropwhile, starmap, takewhile
from typing import Any

from slack_sdk.models.blocks import InputBlock, PlainTextInputElement
from slack_sdk.models.blocks.basic_components import DispatchActionConfig
from slack_sdk.models.views import View

from bot.domain.records import Asks, inputs
from templates import forms
from templates.documents.words import long_date
from templates.messages import button, row, section
from templates.text import cut, mrkdwn, size

MORE = "form_more"
AGAIN = "form_again"
TAKEN_BACK = f"{forms.VALUE}_again"
# What is shown until the form is drawn again.
_ONCE = "once_"
_OFFER = f"{_ONCE}unsent"
# Of the 3,000 characters that a form may remember; where it began needs some, too.
_ROOM = 2700
_SAID = 80
_ALL_SAID = 400
_ADDRESS = "email"
_EACH_LETTER = DispatchActionConfig(trigger_actions_on=["on_character_entered"])
_MANY = {"multi_static_select", "checkboxes"}
_INITIAL = {
    "datepicker": "initial_date",
    "timepicker": "initial_time",
    "users_select": "initial_user",
    "multi_users_select": "initial_users",
}


class Growing(View):
    """A whole form about some records, which say what is asked first."""

    def __init__(self, view: View, *records: type[Any]) -> None:
        """Let a form start small, and tell us what is typed while it is typed.

        Slack says nothing of it when a form is closed.
        """
        vars(self).update(vars(view))
        for block in self.blocks or ():
            if isinstance(block, InputBlock) and _is_told(block.to_dict()["element"]):
                block.dispatch_action = True
                if isinstance(block.element, PlainTextInputElement):
                    block.element.dispatch_action_config = _EACH_LETTER
        self.asks = {
            name: each for record in records for name, each in inputs(record).items()
        }


def key_of(view: Mapping[str, Any]) -> str:
    """Return which form it is: of a record that is changed, its own."""
    known = forms.unpacked(view)
    return f"{view['callback_id']}:{known.get('i') or known.get('o') or ''}"


def typed_in(view: Mapping[str, Any]) -> dict[str, Any]:
    """Return the inputs that somebody changed, with what stands in them.

    Addresses of people are kept only once a form is sent.
    """
    values, changed = view["state"]["values"], {}
    for block in view["blocks"]:
        state = values.get(block.get("block_id"))
        if state and not _is_no_input(block) and block["block_id"] != _ADDRESS:
            said = forms.read_state(next(iter(state.values())))
            if (said or None) != (_filled(block) or None):
                changed[block["block_id"]] = state
    return changed


def offering(view: View, typed: Mapping[str, Any]) -> View:
    """Offer on top of a form what somebody typed into it and did not send."""
    states = [next(iter(state.values())) for state in typed.values()]
    words = [
        (state.get("selected_option") or {}).get("text", {}).get("text")
        or forms.read_state(state)
        for state in states
    ]
    said = ", ".join(
        mrkdwn(cut(each, _SAID)) for each in words if isinstance(each, str)
    )
    text = f"You closed this form before you sent it: {cut(said, _ALL_SAID)}"
    again = button("Take it back", f"{AGAIN}:{view.callback_id}")
    shown = copy.copy(view)
    shown.blocks = [section(text, again, block_id=_OFFER), *(view.blocks or ())]
    return shown


def small(view: View) -> View:
    """Return a form as it starts; one that has no more than that stays as it is."""
    if not isinstance(view, Growing):
        return view
    blocks: list[dict[str, Any]] = view.to_dict()["blocks"]
    later = [each for each in blocks if _is_later(each, view.asks)]
    filled = {each["block_id"]: _filled(each) for each in later}
    known = forms.unpacked({"private_metadata": view.private_metadata})
    known[forms.FILLED] = filled
    meta = forms.packed(known)
    if not later or size(meta) > _ROOM:
        return view
    said = [
        f"{head}: {', '.join(found)}."
        for head, again in (("As usual", True), ("Also", False))
        if (found := [*_said(later, view.asks, again=again)])
    ]
    shown = copy.copy(view)
    shown.private_metadata = meta
    both = zip(view.blocks or (), blocks, strict=True)
    shown.blocks = [block for block, each in both if each not in later]
    shown.blocks += [forms.note(" ".join(said))] if said else []
    shown.blocks += row(button("More options", f"{MORE}:{view.callback_id}"))
    return shown


def whole(
    view: View, before: Mapping[str, Any], problems: Mapping[str, str] | None = None
) -> dict[str, Any]:
    """Return the whole form with what stood in the small one, and what is wrong.

    Slack shows errors only beside inputs that are there already: these stand above
    theirs. What stood above the first input, such as a text too long for it, stays.
    """
    typed = forms.unpacked(before).get(forms.FILLED, {}) | before["state"]["values"]
    wrong, shown = dict(problems or {}), view.to_dict()
    blocks: list[dict[str, Any]] = []
    for block in dropwhile(_is_no_input, shown["blocks"]):
        name = str(block.get("block_id"))
        if name in typed and not _is_no_input(block):
            _begin(block["element"], typed[name])
        if name in wrong:
            blocks.append(_problem(name, wrong.pop(name)))
        blocks.append(block)
    head = [
        each
        for each in takewhile(_is_no_input, before["blocks"])
        if not str(each.get("block_id")).startswith(_ONCE)
    ]
    return shown | {"blocks": [*head, *starmap(_problem, wrong.items()), *blocks]}


def taken_back(
    view: View, before: Mapping[str, Any], typed: Mapping[str, Any]
) -> dict[str, Any]:
    """Return the whole form with what was typed before it was closed."""
    values = {**before["state"]["values"], **typed}
    shown = whole(view, {**before, "state": {"values": values}})
    for block in shown["blocks"]:
        # Slack keeps what an input holds as long as its ids stay the same.
        if block.get("block_id") in typed and _is_told(block["element"]):
            block["element"]["action_id"] = TAKEN_BACK
    return shown


def remembering(view: View, before: Mapping[str, Any]) -> View:
    """Return a form that was read anew, with what the one before remembered.

    So it knows still which version was opened, though somebody changed it since.
    """
    known = forms.unpacked(before)
    known.pop(forms.FILLED, None)
    view.private_metadata = forms.packed(known)
    return view


def hides(view: Mapping[str, Any], problems: Mapping[str, str]) -> bool:
    """Whether Slack cannot show these problems beside what the form shows now."""
    names = {str(each.get("block_id")) for each in view["blocks"]}
    is_small = forms.FILLED in forms.unpacked(view)
    has_older = any(name.startswith(_ONCE) for name in names - {_OFFER})
    return has_older or (is_small and not problems.keys() <= names)


def _problem(name: str, said: str) -> dict[str, Any]:
    note = forms.note(f":warning: *{mrkdwn(said)}*")
    return note.to_dict() | {"block_id": f"{_ONCE}{name}"}


def _is_later(block: Mapping[str, Any], asks: Mapping[str, Asks]) -> bool:
    """Whether an input can wait: not if it must be filled, nor if somebody wrote in it.

    What is filled without being asked is a short value, never a text.
    """
    name = str(block.get("block_id"))
    if _is_no_input(block) or name not in asks or asks[name].first:
        return False
    if _filled(block):
        return not block["element"].get("multiline")
    return bool(block.get("optional"))


def _filled(block: Mapping[str, Any]) -> Any:
    """Return what an input is filled with, as ``forms.read_typed`` reads it."""
    element = block["element"]
    if element["type"] in _MANY:
        return [each["value"] for each in element.get("initial_options", ())]
    if option := element.get("initial_option"):
        return option["value"]
    return element.get(_INITIAL.get(element["type"], "initial_value"))


def _said(
    later: Iterable[Mapping[str, Any]], asks: Mapping[str, Asks], *, again: bool
) -> Iterator[str]:
    """Yield in a few words what is filled without asking, as last time or anew."""
    for block in later:
        ask, element, value = asks[block["block_id"]], block["element"], _filled(block)
        if not (ask.says and value and ask.again is again):
            continue
        chosen = element.get("initial_options") or [element.get("initial_option")]
        words = ", ".join(each["text"]["text"] for each in chosen if each)
        if element["type"] == "datepicker":
            words = long_date(date.fromisoformat(value))
        yield ask.says.format(mrkdwn(cut(words or str(value), _SAID)))


def _is_told(element: Mapping[str, Any]) -> bool:
    """Whether Slack tells us of each change; a menu that asks us has its own name."""
    return element.get("action_id") == forms.VALUE


def _is_no_input(block: Mapping[str, Any]) -> bool:
    return str(block["type"]) != "input"


def _begin(element: dict[str, Any], said: Any) -> None:
    """Let an input begin with what was typed or filled in, as far as it is offered."""
    state = next(iter(said.values())) if isinstance(said, dict) else {}
    if element["type"] == "external_select":
        if chosen := state.get("selected_option"):
            element["initial_option"] = chosen
        return
    said = forms.read_state(state) if state else said
    for name in [each for each in element if each.startswith("initial_")]:
        del element[name]
    groups = element.get("option_groups") or [element]
    offered = [each for group in groups for each in group.get("options") or ()]
    if not offered:
        if said:
            element[_INITIAL.get(element["type"], "initial_value")] = said
    elif isinstance(said, list):
        if chosen := [each for each in offered if each["value"] in said]:
            element["initial_options"] = chosen
    elif chosen := [each for each in offered if each["value"] == said]:
        element["initial_option"] = chosen[0]

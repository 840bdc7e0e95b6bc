"""Expandable modals: a few inputs first, the rest under *More options*.

The record's declaration (``FormOptions``) says which inputs come first. The values of
hidden inputs are stored in the modal's metadata, so they are read on submission and
survive when the modal is expanded.
"""

import copy
from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from itertools import dropwhile, starmap, takewhile
from typing import Any

from slack_sdk.models.blocks import (
    ActionsBlock,
    ButtonElement,
    InputBlock,
    PlainTextInputElement,
    RichTextInputElement,
    StaticSelectElement,
)
from slack_sdk.models.blocks.basic_components import DispatchActionConfig
from slack_sdk.models.views import View

from bot.domain.common.records import FormOptions, form_options
from bot.domain.common.rich_text import from_slack, to_plain_text
from templates.common import forms, prefill, requirements
from templates.common.messages import Confirm, button, row, with_blocks
from templates.common.options import option as menu_option
from templates.common.text import mrkdwn, truncate, utf16_length
from templates.common.words import long_date

MORE = "form_more"
RESTORE = "form_again"
DISCARD = "form_discard"
RESTORED_VALUE = f"{forms.VALUE}_again"
# For an input whose contents Slack must not carry into the next view.
SEPARATE_VALUE = f"{forms.VALUE}_separate"
# For the inputs of a stored draft that is loaded into an open modal.
RESUMED_VALUE = f"{forms.VALUE}1"
# Metadata key: how often a modal has stored its input and stayed open.
SAVES = "saves"
# Block id prefix for notices that disappear when the modal is next rendered.
_TRANSIENT_PREFIX = "once_"
_DRAFT_BANNER = f"{_TRANSIENT_PREFIX}unsent"
# Of the 3,000 characters of metadata; the rest is reserved for the modal's origin.
_METADATA_LIMIT = 2700
_VALUE_LIMIT = 80
_DRAFT_NAME_LIMIT = 30
_NEVER_SAVED = {"email", "consent", "publish", "visibility", "printed_name"}
_CONSENTS = {"consent", "publish"}
_ON_KEYSTROKE = DispatchActionConfig(trigger_actions_on=["on_character_entered"])


class ExpandableModal(View):
    """A full modal whose record declarations say which inputs are shown first."""

    def __init__(self, view: View, *records: type[Any]) -> None:
        """Wrap a view and make its inputs report each change.

        Slack does not send input values when a modal is closed, so drafts must be
        captured during typing.
        """
        vars(self).update(vars(view))
        for block in self.blocks or ():
            if isinstance(block, InputBlock) and _reports_changes(
                block.to_dict()["element"]
            ):
                report_changes(block)
        self.asks = {
            name: options
            for record in records
            for name, options in form_options(record).items()
        }


def report_changes(block: InputBlock) -> None:
    """Make an input send an action whenever its value changes."""
    block.dispatch_action = True
    if isinstance(block.element, PlainTextInputElement | RichTextInputElement):
        block.element.dispatch_action_config = _ON_KEYSTROKE


def draft_key(view: Mapping[str, Any]) -> str:
    """Return the draft key of a modal, which includes the record being edited."""
    meta = forms.unpack_metadata(view)
    return f"{view['callback_id']}:{meta.get('i') or meta.get('o') or ''}"


def autosave_key(view: Mapping[str, Any]) -> str:
    """Return the key for an open modal's input, which replaces no earlier draft."""
    saves = forms.unpack_metadata(view).get(SAVES, 0)
    return f"{draft_key(view)}@{view['root_view_id']}:{saves}"


def is_autosaved(view: Mapping[str, Any]) -> bool:
    """Return whether a modal has inputs whose changes are saved as a draft."""
    return any(
        block["element"]["action_id"].startswith(forms.VALUE)
        for block in view["blocks"]
        if block.get("dispatch_action")
    )


def changed_inputs(view: Mapping[str, Any]) -> dict[str, Any]:
    """Return the state of the inputs that the user has changed.

    Email addresses and consent are left out: they are stored only on submission.
    """
    values = view["state"]["values"]
    changed = {}
    for block in view["blocks"]:
        state = values.get(block.get("block_id"))
        if requirements.CHOICE in (state or ()):
            continue
        if (
            state
            and not _is_display_block(block)
            and block["block_id"] not in _NEVER_SAVED
        ):
            value = forms.read_state(next(iter(state.values())))
            if (value or None) != (prefill.initial_value(block) or None):
                changed[block["block_id"]] = state
    return changed


def with_drafts(view: View, drafts: Mapping[str, Mapping[str, Any]]) -> View:
    """Offer to restore or discard these drafts, given by key."""
    if not drafts:
        return view
    label = "Discard draft" if len(drafts) == 1 else "Discard drafts"
    warning = "This can't be undone. What is in the form now will stay."
    confirm = Confirm(f"{label}?", warning, "Discard", "Cancel", is_danger=True)
    elements = [_restore_control(view, drafts), button(label, DISCARD, confirm=confirm)]
    result = copy.copy(view)
    result.blocks = [
        ActionsBlock(block_id=_DRAFT_BANNER, elements=elements),
        *(view.blocks or ()),
    ]
    return result


def _restore_control(
    view: View, drafts: Mapping[str, Mapping[str, Any]]
) -> ButtonElement | StaticSelectElement:
    """Return a button for one draft, or a menu for several."""
    action_id = f"{RESTORE}:{view.callback_id}"
    names = [(key, _draft_name(view, draft)) for key, draft in drafts.items()]
    if len(names) > 1:
        return StaticSelectElement(
            action_id=action_id,
            placeholder=f"Restore draft ({len(names)})",
            options=list(starmap(menu_option, names)),
        )
    key, name = names[0]
    return button(f"Restore draft: {truncate(name, _DRAFT_NAME_LIMIT)}", action_id, key)


def offered_keys(view: Mapping[str, Any]) -> list[str]:
    """Return the keys of the drafts that a modal offers."""
    for block in view["blocks"]:
        if block.get("block_id") == _DRAFT_BANNER:
            control = block["elements"][0]
            return [choice["value"] for choice in control.get("options", [control])]
    return []


def without_drafts(view: Mapping[str, Any]) -> dict[str, Any]:
    """Return a copy of a modal that offers no drafts."""
    blocks = [block for block in view["blocks"] if not _is_draft_banner(block)]
    return with_blocks(view, copy.deepcopy(blocks))


def _is_draft_banner(block: Mapping[str, Any]) -> bool:
    return str(block.get("block_id")).startswith(_DRAFT_BANNER)


def _draft_name(view: View, draft: Mapping[str, Any]) -> str:
    """Return a draft's title or first text, on one line."""
    inputs = [str(block.block_id) for block in view.blocks or ()]
    names = [name for name in ("title", *inputs, *draft) if name in draft]
    values = (_readable(next(iter(draft[name].values()))) for name in names)
    first = next((value for value in values if value and isinstance(value, str)), "")
    return " ".join(first.split()) or "Untitled"


def _readable(state: Mapping[str, Any]) -> Any:
    if option := state.get("selected_option"):
        return option["text"]["text"]
    if rich_text := state.get("rich_text_value"):
        return " ".join(to_plain_text(from_slack(rich_text)).split())
    is_id = state.get("selected_user") or state.get("selected_conversation")
    return None if is_id else forms.read_state(state)


def collapse(view: View) -> View:
    """Return the collapsed modal, or the view itself if nothing can be hidden."""
    if not isinstance(view, ExpandableModal):
        return view
    blocks: list[dict[str, Any]] = view.to_dict()["blocks"]
    hidden = [block for block in blocks if _can_hide(block, view.asks)]
    filled = {block["block_id"]: prefill.initial_value(block) for block in hidden}
    meta_values = forms.unpack_metadata({"private_metadata": view.private_metadata})
    meta_values[forms.FILLED] = filled
    meta = forms.pack_metadata(requirements.with_hidden(meta_values, hidden))
    if not hidden or utf16_length(meta) > _METADATA_LIMIT:
        return view
    summaries = [
        f"{prefix}: {', '.join(values)}."
        for prefix, reused in (("Details", True), ("Other settings", False))
        if (values := [*_summaries(hidden, view.asks, reused=reused)])
    ]
    collapsed = copy.copy(view)
    collapsed.private_metadata = meta
    pairs = zip(view.blocks or (), blocks, strict=True)
    collapsed.blocks = [block for block, data in pairs if data not in hidden]
    collapsed.blocks += [forms.note(" ".join(summaries))] if summaries else []
    collapsed.blocks += row(button("More options", f"{MORE}:{view.callback_id}"))
    return collapsed


def expand(
    view: View | dict[str, Any],
    before: Mapping[str, Any],
    problems: Mapping[str, str] | None = None,
) -> dict[str, Any]:
    """Return the expanded modal with the entered values and any errors.

    Slack only attaches errors to inputs that are already visible, so errors are
    rendered as notes above their inputs. Blocks above the first input, such as text too
    long to prefill, are preserved.
    """
    values = (
        forms.unpack_metadata(before).get(forms.FILLED, {}) | before["state"]["values"]
    )
    errors = dict(problems or {})
    expanded = view.to_dict() if isinstance(view, View) else view
    blocks: list[dict[str, Any]] = []
    for block in dropwhile(_is_display_block, expanded["blocks"]):
        name = str(block.get("block_id"))
        if name in values and not _is_display_block(block):
            prefill.set_initial(block, values[name])
        if name in errors:
            blocks.append(_error_block(name, errors.pop(name)))
        blocks.append(block)
    head = [
        block
        for block in takewhile(_is_display_block, before["blocks"])
        if not str(block.get("block_id")).startswith(_TRANSIENT_PREFIX)
    ]
    expanded["blocks"] = [*head, *starmap(_error_block, errors.items()), *blocks]
    return requirements.updated(expanded)


def with_notes(view: Mapping[str, Any], problems: Mapping[str, str]) -> dict[str, Any]:
    """Return a submitted modal with each problem as a note above its input."""
    errors = dict(problems)
    blocks = []
    view = requirements.updated(view)
    for block in view["blocks"]:
        name = block["block_id"]
        if name in errors:
            blocks.append(_error_block(name, errors.pop(name)))
        if not name.startswith(_TRANSIENT_PREFIX):
            blocks.append(block)
    return with_blocks(view, [*starmap(_error_block, errors.items()), *blocks])


def restore_draft(
    view: View | dict[str, Any], before: Mapping[str, Any], draft: Mapping[str, Any]
) -> dict[str, Any]:
    """Return the expanded modal with a saved draft restored."""
    values = {**before["state"]["values"], **draft}
    expanded = expand(view, {**before, "state": {"values": values}})
    for block in expanded["blocks"]:
        # Slack preserves an input's contents unless its ids change.
        if block.get("block_id") in draft and _reports_changes(block["element"]):
            block["element"]["action_id"] = RESTORED_VALUE
    if any(block.get("block_id") in _CONSENTS for block in expanded["blocks"]):
        note = forms.note("Draft restored. To publish it, give your consent below.")
        note.block_id = f"{_DRAFT_BANNER}_consent"
        expanded["blocks"].insert(0, note.to_dict())
    return expanded


def carry_over_state(view: View, before: Mapping[str, Any]) -> View:
    """Copy the previous view's metadata to a rebuilt modal.

    This preserves the version that was opened, even if the record has changed since.
    """
    meta = forms.unpack_metadata(before)
    meta.pop(forms.FILLED, None)
    view.private_metadata = forms.pack_metadata(meta)
    return view


def needs_rerender(view: Mapping[str, Any], problems: Mapping[str, str]) -> bool:
    """Return whether showing these errors requires re-rendering the modal."""
    names = {
        str(block.get("block_id"))
        for block in view["blocks"]
        if not _is_draft_banner(block)
    }
    has_older = any(name.startswith(_TRANSIENT_PREFIX) for name in names)
    is_optional = bool(problems.keys() & requirements.empty_optional_inputs(view))
    return has_older or is_optional or hides_any(view, problems)


def hides_any(view: Mapping[str, Any], problems: Mapping[str, str]) -> bool:
    """Return whether an error concerns an input under *More options*."""
    names = {str(block.get("block_id")) for block in view["blocks"]}
    is_collapsed = forms.FILLED in forms.unpack_metadata(view)
    return is_collapsed and not problems.keys() <= names


def _error_block(name: str, message: str) -> dict[str, Any]:
    note = forms.note(f":warning: *{mrkdwn(message)}*")
    return note.to_dict() | {"block_id": f"{_TRANSIENT_PREFIX}{name}"}


def _can_hide(block: Mapping[str, Any], form_opts: Mapping[str, FormOptions]) -> bool:
    """Return whether an input can be hidden under *More options*.

    Empty required inputs and filled multi-line inputs always stay visible.
    """
    name = str(block.get("block_id"))
    if _is_display_block(block) or name not in form_opts or form_opts[name].first:
        return False
    if prefill.initial_value(block):
        return not block["element"].get("multiline")
    return bool(block.get("optional"))


def _summaries(
    hidden: Iterable[Mapping[str, Any]],
    form_opts: Mapping[str, FormOptions],
    *,
    reused: bool,
) -> Iterator[str]:
    """Yield summaries of hidden values; ``reused`` selects the prefilled ones."""
    for block in hidden:
        options = form_opts[block["block_id"]]
        element = block["element"]
        value = prefill.initial_value(block)
        if not (options.says and value and options.again is reused):
            continue
        selected = element.get("initial_options") or [element.get("initial_option")]
        labels = ", ".join(option["text"]["text"] for option in selected if option)
        if element["type"] == "datepicker":
            labels = long_date(date.fromisoformat(value))
        yield options.says.format(mrkdwn(truncate(labels or str(value), _VALUE_LIMIT)))


def _reports_changes(element: Mapping[str, Any]) -> bool:
    """Return whether the input reports changes; a search of our data has its own id."""
    return element.get("action_id") in {forms.VALUE, SEPARATE_VALUE, RESUMED_VALUE}


def _is_display_block(block: Mapping[str, Any]) -> bool:
    return str(block["type"]) != "input"

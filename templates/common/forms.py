"""Build modals and prefilled inputs, and read submitted values.

An input's block id is its field name, so validation errors appear beside the right
input.
"""

import json
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, fields, replace
from datetime import date
from typing import Annotated, Any, NamedTuple, Self, TypedDict, Unpack, get_args

from slack_sdk.models.blocks import (
    CheckboxesElement,
    ContextBlock,
    DatePickerElement,
    ExternalDataMultiSelectElement,
    ExternalDataSelectElement,
    InputBlock,
    InputInteractiveElement,
    MarkdownTextObject,
    NumberInputElement,
    Option,
    PlainTextInputElement,
    RadioButtonsElement,
    StaticMultiSelectElement,
    StaticSelectElement,
    TimePickerElement,
    UserSelectElement,
)
from slack_sdk.models.blocks.block_elements import FileInputElement
from slack_sdk.models.views import View

from bot.domain.common.places.countries import COUNTRIES
from templates.common.long_menus import LONG_MENUS
from templates.common.messages import Content, blocks_of
from templates.common.options import (
    LANGUAGES_BY_REGION,
    NO_LABELS,
    OptionGroups,
    OptionLabels,
    group_options,
    option,
    option_arguments,
    selected_option,
)
from templates.common.text import plain, prefilled

# Slack's 3,000 characters, less the stamp that every view gets.
METADATA_LIMIT = 2985
VALUE = "value"
SEARCH_PLACEHOLDER = "Select or type to search"
_FILE_LIMIT_HINT = "Maximum size: 10 MB."
_VALUE_KEYS = (
    *("selected_date", "selected_time", "selected_user", "selected_users"),
    *("selected_conversation", "rich_text_value", "files", "value"),
)
# Metadata key for the values of inputs hidden under *More options*.
FILLED = "filled"


class InputOptions(TypedDict, total=False):
    """Optional settings shared by all inputs."""

    hint: str | None
    required: bool


class StateKey(NamedTuple):
    """A field's short key in ``private_metadata``, which holds 3,000 characters."""

    letter: str


@dataclass(frozen=True, kw_only=True)
class ModalState:
    """Base class for state carried in a modal's ``private_metadata``."""

    @classmethod
    def read(cls, view: Mapping[str, Any]) -> Self:
        """Read the state from a view, using defaults for missing fields."""
        meta = unpack_metadata(view)
        values = {name: meta.get(letter) for name, letter in cls._letters().items()}
        return cls(
            **{name: value for name, value in values.items() if value is not None}
        )

    def meta(self) -> dict[str, Any]:
        """Return the state as a dictionary with short keys."""
        return to_short_keys(self, self._letters())

    @classmethod
    def _letters(cls) -> dict[str, str]:
        return {
            state_field.name: annotation.letter
            for state_field in fields(cls)
            for annotation in get_args(state_field.type)
            if isinstance(annotation, StateKey)
        }


@dataclass(frozen=True, kw_only=True)
class RecordModalState(ModalState):
    """The state of a modal that edits one record.

    ``nonce`` makes repeated submissions idempotent. ``version`` is the version that was
    opened, and ``record_id`` is 0 for a new record.
    """

    nonce: Annotated[str, StateKey("n")] = ""
    channel: Annotated[str | None, StateKey("c")] = None
    record_id: Annotated[int, StateKey("i")] = 0
    version: Annotated[int, StateKey("v")] = 1

    def of(self, record: Any) -> RecordModalState:
        """Return a copy that refers to the record's current version."""
        return replace(self, record_id=record.id, version=record.version)


def modal(
    callback_id: str,
    state: ModalState | Mapping[str, Any],
    *content: Content,
    title: str,
    submit: str = "Save",
    close: str = "Cancel",
) -> View:
    """Return a modal form that carries ``state`` in its metadata."""
    meta = state.meta() if isinstance(state, ModalState) else state
    return View(
        type="modal",
        callback_id=callback_id,
        title=plain(title, 24),
        submit=submit,
        close=close,
        private_metadata=pack_metadata(meta),
        blocks=blocks_of(content),
    )


def pack_metadata(meta: Mapping[str, Any]) -> str:
    """Serialise modal metadata compactly; Slack allows 3,000 characters."""
    return json.dumps(meta, separators=(",", ":"), ensure_ascii=False)


def unpack_metadata(view: Mapping[str, Any]) -> dict[str, Any]:
    """Parse a view's ``private_metadata``."""
    meta: dict[str, Any] = json.loads(view.get("private_metadata") or "{}")
    return meta


def to_short_keys(state: Any, letters: Mapping[str, str]) -> dict[str, Any]:
    """Return an object's attributes under their short metadata keys."""
    return {letter: getattr(state, name) for name, letter in letters.items()}


def read_values(view: Mapping[str, Any]) -> dict[str, Any]:
    """Return the form's values by field name, including hidden prefilled ones."""
    values: Mapping[str, Any] = view.get("state", {}).get("values", {})
    states: dict[str, Any] = {
        name: next(iter(state.values()), {}) for name, state in values.items()
    }
    filled: dict[str, Any] = unpack_metadata(view).get(FILLED) or {}
    return filled | {name: read_state(state) for name, state in states.items()}


def read_selected_label(view: Mapping[str, Any], name: str) -> str:
    """Return the label of the option selected in a menu."""
    values: Mapping[str, Any] = view.get("state", {}).get("values", {})
    state: Mapping[str, Any] = next(iter(values.get(name, {}).values()), {})
    selected = state.get("selected_option")
    return str(selected["text"]["text"]) if selected else ""


def field(
    name: str,
    label: str,
    element: InputInteractiveElement,
    *,
    hint: str | None = None,
    required: bool = False,
) -> InputBlock:
    """Wrap an element in an input block whose id is the field name."""
    return InputBlock(
        block_id=name, label=label, element=element, hint=hint, optional=not required
    )


def text(
    name: str,
    label: str,
    value: str | None,
    *,
    limit: int,
    lines: bool = False,
    placeholder: str | None = None,
    **more: Unpack[InputOptions],
) -> InputBlock:
    """Return a single-line or multi-line text input."""
    element = PlainTextInputElement(
        action_id=VALUE,
        multiline=lines,
        placeholder=placeholder,
        **prefilled(value or "", limit),
    )
    return field(name, label, element, **more)


def menu(
    name: str,
    label: str,
    labels: OptionLabels | OptionGroups,
    selected: str | None,
    *,
    placeholder: str | None = SEARCH_PLACEHOLDER,
    **more: Unpack[InputOptions],
) -> InputBlock:
    """Return a select menu; the current value is offered even if it is unlisted."""
    groups = group_options(labels, [selected] if selected else [])
    element = StaticSelectElement(
        action_id=VALUE,
        placeholder=placeholder,
        **option_arguments(groups),
        initial_option=selected_option(groups, selected),
    )
    return field(name, label, element, **more)


def multi_select(
    name: str,
    label: str,
    labels: OptionLabels | OptionGroups,
    selected: Iterable[str],
    *,
    placeholder: str | None = SEARCH_PLACEHOLDER,
    max_selected: int | None = None,
    **more: Unpack[InputOptions],
) -> list[InputBlock]:
    """Return a multi-select menu, or no blocks if there are no options."""
    selected = tuple(selected)
    if not labels and not selected:
        return []  # Slack rejects a menu without options
    groups = group_options(labels, selected)
    options = [selected_option(groups, value) for value in selected]
    element = StaticMultiSelectElement(
        action_id=VALUE,
        placeholder=placeholder,
        **option_arguments(groups),
        initial_options=[option for option in options if option] or None,
        max_selected_items=max_selected,
    )
    return [field(name, label, element, **more)]


def radios(
    name: str,
    label: str,
    labels: OptionLabels,
    selected: str | None,
    *,
    descriptions: OptionLabels = NO_LABELS,
    **more: Unpack[InputOptions],
) -> InputBlock:
    """Return radio buttons, optionally with a description for each."""
    options = {slug: option(slug, text, descriptions) for slug, text in labels.items()}
    element = RadioButtonsElement(
        action_id=VALUE,
        options=list(options.values()),
        initial_option=options.get(selected or ""),
    )
    return field(name, label, element, **more)


def checkboxes(
    name: str,
    label: str,
    labels: OptionLabels,
    ticked: Collection[str],
    *,
    descriptions: OptionLabels = NO_LABELS,
    **more: Unpack[InputOptions],
) -> InputBlock:
    """Return a group of checkboxes."""
    options = {slug: option(slug, text, descriptions) for slug, text in labels.items()}
    element = CheckboxesElement(
        action_id=VALUE,
        options=list(options.values()),
        initial_options=[options[slug] for slug in labels if slug in ticked] or None,
    )
    return field(name, label, element, **more)


def external_select(
    name: str,
    label: str,
    action_id: str,
    chosen: Option | None,
    *,
    placeholder: str,
    least: int = 0,
    **more: Unpack[InputOptions],
) -> InputBlock:
    """Return an external select that loads options after ``least`` characters."""
    element = ExternalDataSelectElement(
        action_id=action_id,
        placeholder=placeholder,
        min_query_length=least,
        initial_option=chosen,
    )
    return field(name, label, element, **more)


def long_menu(
    name: str,
    label: str,
    chosen: str | None,
    *,
    placeholder: str | None = SEARCH_PLACEHOLDER,
    **more: Unpack[InputOptions],
) -> InputBlock:
    """Return the searchable menu that ``LONG_MENUS`` has for this field."""
    initial = LONG_MENUS[name].option(chosen) if chosen else None
    placeholder = placeholder or SEARCH_PLACEHOLDER
    return external_select(name, label, VALUE, initial, placeholder=placeholder, **more)


def long_multi_select(
    name: str,
    label: str,
    chosen: Iterable[str],
    *,
    max_selected: int | None = None,
    **more: Unpack[InputOptions],
) -> InputBlock:
    """Like ``long_menu``, for several values."""
    element = ExternalDataMultiSelectElement(
        action_id=VALUE,
        placeholder=SEARCH_PLACEHOLDER,
        min_query_length=0,
        initial_options=[LONG_MENUS[name].option(code) for code in chosen] or None,
        max_selected_items=max_selected,
    )
    return field(name, label, element, **more)


def country(
    chosen: str | None,
    *,
    placeholder: str | None = SEARCH_PLACEHOLDER,
    **more: Unpack[InputOptions],
) -> InputBlock:
    """Return a menu of all countries, European ones first."""
    code = chosen if chosen in COUNTRIES else None
    return long_menu("country", "Country", code, placeholder=placeholder, **more)


def language(name: str, label: str, chosen: str | None) -> InputBlock:
    """Return a menu of all languages, European ones first."""
    if name in LONG_MENUS:
        return long_menu(name, label, chosen)
    return menu(name, label, LANGUAGES_BY_REGION, chosen)


def user_select(
    name: str,
    label: str,
    chosen: str | None,
    *,
    placeholder: str | None = None,
    **more: Unpack[InputOptions],
) -> InputBlock:
    """Return a user picker."""
    element = UserSelectElement(
        action_id=VALUE, initial_user=chosen, placeholder=placeholder
    )
    return field(name, label, element, **more)


def date_picker(
    name: str,
    label: str,
    value: date | str | None,
    *,
    action_id: str = VALUE,
    **more: Unpack[InputOptions],
) -> InputBlock:
    """Return a date picker."""
    initial = str(value) if value else None
    element = DatePickerElement(action_id=action_id, initial_date=initial)
    return field(name, label, element, **more)


def time_picker(
    name: str,
    label: str,
    value: str | None,
    *,
    action_id: str = VALUE,
    **more: Unpack[InputOptions],
) -> InputBlock:
    """Return a time picker."""
    element = TimePickerElement(action_id=action_id, initial_time=value or None)
    return field(name, label, element, **more)


def number(
    name: str,
    label: str,
    chosen: str,
    *,
    low: int,
    high: int,
    **more: Unpack[InputOptions],
) -> InputBlock:
    """Return an integer input."""
    element = NumberInputElement(
        action_id=VALUE,
        is_decimal_allowed=False,
        min_value=str(low),
        max_value=str(high),
        initial_value=chosen if chosen.isdecimal() else None,
    )
    return field(name, label, element, **more)


def note(said: str) -> ContextBlock:
    """Return a context block for escaped mrkdwn."""
    return ContextBlock(elements=[MarkdownTextObject(text=said, verbatim=True)])


def read_state(state: Mapping[str, Any]) -> Any:
    """Extract the value from an element's state, whatever the element type."""
    if options := state.get("selected_options"):
        return [str(option["value"]) for option in options]
    if option := state.get("selected_option"):
        return str(option["value"])
    for key in _VALUE_KEYS:
        if state.get(key):
            return state[key]
    return [] if "selected_options" in state else state.get("value")


class AttachedFile(NamedTuple):
    """A file attached to a form; ``size`` is in bytes, or 0 if Slack omits it."""

    id: str
    name: str
    size: int


def file_input(
    name: str, label: str, extensions: Sequence[str], **more: Unpack[InputOptions]
) -> InputBlock:
    """Return an input for a single file; its hint gives Slack's size limit."""
    hint = more.get("hint") or ""
    if " MB" not in hint:  # some forms have a lower limit of their own
        more["hint"] = f"{hint} {_FILE_LIMIT_HINT}".strip()
    element = FileInputElement(action_id=VALUE, filetypes=list(extensions), max_files=1)
    return field(name, label, element, **more)


def read_file(view: Mapping[str, Any], name: str) -> AttachedFile | None:
    """Return the file attached to an input, if any."""
    for file in read_values(view).get(name) or ():
        size = file.get("size")
        return AttachedFile(
            id=str(file["id"]),
            name=str(file.get("name") or "file"),
            size=size if isinstance(size, int) else 0,
        )
    return None

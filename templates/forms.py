"""Inputs of forms, each with what is known so far, and what was typed into them.

An input's block id is the name of its field, so that an error finds its place.
"""

import json
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, fields, replace
from datetime import date
from typing import Annotated, Any, NamedTuple, Self, TypedDict, Unpack, get_args

from slack_sdk.models.blocks import (
    CheckboxesElement,
    ContextBlock,
    DatePickerElement,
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
from slack_sdk.models.views import View

from bot.domain.countries import COUNTRIES
from templates.messages import Content, blocks_of
from templates.options import (
    COUNTRIES_BY_CONTINENT,
    LANGUAGES_BY_PLACE,
    NOTHING,
    Groups,
    Words,
    grouped,
    offered,
    option,
    option_of,
)
from templates.text import plain, prefilled

VALUE = "value"
SEARCH = "Choose, or type to search"
_CHOSEN = (
    *("selected_date", "selected_time", "selected_user", "selected_users"),
    *("selected_conversation", "rich_text_value", "files", "value"),
)
# Where a form remembers what it has filled without asking (``templates.growing``).
FILLED = "filled"


class More(TypedDict, total=False):
    """What an input may say beside its label."""

    hint: str | None
    required: bool


class Under(NamedTuple):
    """The letter under which a form remembers a field: 3,000 characters fit."""

    letter: str


@dataclass(frozen=True, kw_only=True)
class Remembered:
    """What a form is about; travels in the view's ``private_metadata``."""

    @classmethod
    def read(cls, view: Mapping[str, Any]) -> Self:
        """Read it from a form; what that does not know has its default."""
        meta = unpacked(view)
        known = {name: meta.get(letter) for name, letter in cls._letters().items()}
        return cls(**{name: said for name, said in known.items() if said is not None})

    def meta(self) -> dict[str, Any]:
        """Return it as a form remembers it."""
        return written(self, self._letters())

    @classmethod
    def _letters(cls) -> dict[str, str]:
        return {
            each.name: said.letter
            for each in fields(cls)
            for said in get_args(each.type)
            if isinstance(said, Under)
        }


@dataclass(frozen=True, kw_only=True)
class About(Remembered):
    """What most forms are about: one record.

    ``nonce`` makes a repeated submission the same record; ``version`` is the one that
    was opened, ``record_id`` is 0 while there is none.
    """

    nonce: Annotated[str, Under("n")] = ""
    channel: Annotated[str | None, Under("c")] = None
    record_id: Annotated[int, Under("i")] = 0
    version: Annotated[int, Under("v")] = 1

    def of(self, record: Any) -> "About":
        """Return the same about a record, in the version that is shown."""
        return replace(self, record_id=record.id, version=record.version)


def modal(
    callback_id: str,
    about: Remembered | Mapping[str, Any],
    *content: Content,
    title: str,
    submit: str = "Save",
    close: str = "Cancel",
) -> View:
    """Return a form that remembers what it is about."""
    meta = about.meta() if isinstance(about, Remembered) else about
    return View(
        type="modal",
        callback_id=callback_id,
        title=plain(title, 24),
        submit=submit,
        close=close,
        private_metadata=packed(meta),
        blocks=blocks_of(content),
    )


def packed(meta: Mapping[str, Any]) -> str:
    """Return what a form remembers in few characters: 3,000 fit."""
    return json.dumps(meta, separators=(",", ":"), ensure_ascii=False)


def unpacked(view: Mapping[str, Any]) -> dict[str, Any]:
    """Read what a form remembers."""
    meta: dict[str, Any] = json.loads(view.get("private_metadata") or "{}")
    return meta


def written(about: Any, letters: Mapping[str, str]) -> dict[str, Any]:
    """Return fields of a record by the letters under which a form remembers them."""
    return {letter: getattr(about, name) for name, letter in letters.items()}


def read_typed(view: Mapping[str, Any]) -> dict[str, Any]:
    """Read what was typed and chosen, or filled without asking, by name of field."""
    values: Mapping[str, Any] = view.get("state", {}).get("values", {})
    typed: dict[str, Any] = {
        name: next(iter(state.values()), {}) for name, state in values.items()
    }
    filled: dict[str, Any] = unpacked(view).get(FILLED) or {}
    return filled | {name: read_state(state) for name, state in typed.items()}


def read_word(view: Mapping[str, Any], name: str) -> str:
    """Read how the option reads that is chosen in a menu."""
    values: Mapping[str, Any] = view.get("state", {}).get("values", {})
    state: Mapping[str, Any] = next(iter(values.get(name, {}).values()), {})
    chosen = state.get("selected_option")
    return str(chosen["text"]["text"]) if chosen else ""


def field(
    name: str,
    label: str,
    element: InputInteractiveElement,
    *,
    hint: str | None = None,
    required: bool = False,
) -> InputBlock:
    """Return an input under the name by which its answer is read."""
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
    **more: Unpack[More],
) -> InputBlock:
    """Return an input for text, of one line or several."""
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
    words: Words | Groups,
    chosen: str | None,
    *,
    placeholder: str | None = SEARCH,
    **more: Unpack[More],
) -> InputBlock:
    """Return a menu; what is chosen already is offered also where no list has it."""
    groups = grouped(words, [chosen] if chosen else [])
    element = StaticSelectElement(
        action_id=VALUE,
        placeholder=placeholder,
        **offered(groups),
        initial_option=option_of(groups, chosen),
    )
    return field(name, label, element, **more)


def many(
    name: str,
    label: str,
    words: Words | Groups,
    chosen: Iterable[str],
    *,
    placeholder: str | None = SEARCH,
    most: int | None = None,
    **more: Unpack[More],
) -> list[InputBlock]:
    """Return a menu for several; none where there is nothing to choose from."""
    chosen = tuple(chosen)
    if not words and not chosen:
        return []  # Slack refuses a menu without options
    groups = grouped(words, chosen)
    options = [option_of(groups, each) for each in chosen]
    element = StaticMultiSelectElement(
        action_id=VALUE,
        placeholder=placeholder,
        **offered(groups),
        initial_options=[option for option in options if option] or None,
        max_selected_items=most,
    )
    return [field(name, label, element, **more)]


def radios(
    name: str,
    label: str,
    words: Words,
    chosen: str | None,
    *,
    meaning: Words = NOTHING,
    **more: Unpack[More],
) -> InputBlock:
    """Return a choice of which everything is seen at once, each with its meaning."""
    options = {slug: option(slug, said, meaning) for slug, said in words.items()}
    element = RadioButtonsElement(
        action_id=VALUE,
        options=list(options.values()),
        initial_option=options.get(chosen or ""),
    )
    return field(name, label, element, **more)


def ticks(
    name: str,
    label: str,
    words: Words,
    ticked: Collection[str],
    *,
    meaning: Words = NOTHING,
    **more: Unpack[More],
) -> InputBlock:
    """Return boxes to tick."""
    options = {slug: option(slug, said, meaning) for slug, said in words.items()}
    element = CheckboxesElement(
        action_id=VALUE,
        options=list(options.values()),
        initial_options=[options[slug] for slug in words if slug in ticked] or None,
    )
    return field(name, label, element, **more)


def search(
    name: str,
    label: str,
    action_id: str,
    chosen: Option | None,
    *,
    placeholder: str,
    least: int = 0,
    **more: Unpack[More],
) -> InputBlock:
    """Return a menu that asks us for its options once ``least`` letters are typed."""
    element = ExternalDataSelectElement(
        action_id=action_id,
        placeholder=placeholder,
        min_query_length=least,
        initial_option=chosen,
    )
    return field(name, label, element, **more)


def country(
    chosen: str | None,
    *,
    placeholder: str | None = SEARCH,
    **more: Unpack[More],
) -> InputBlock:
    """Return the menu of all countries, Europe first."""
    known = chosen if chosen in COUNTRIES else None
    groups = COUNTRIES_BY_CONTINENT
    return menu("country", "Country", groups, known, placeholder=placeholder, **more)


def language(name: str, label: str, chosen: str | None) -> InputBlock:
    """Return the menu of all languages, those of Europe first."""
    return menu(name, label, LANGUAGES_BY_PLACE, chosen)


def person(
    name: str,
    label: str,
    chosen: str | None,
    *,
    placeholder: str | None = None,
    **more: Unpack[More],
) -> InputBlock:
    """Return a menu of the people of the workspace."""
    element = UserSelectElement(
        action_id=VALUE, initial_user=chosen, placeholder=placeholder
    )
    return field(name, label, element, **more)


def day(
    name: str,
    label: str,
    chosen: date | str | None,
    *,
    action_id: str = VALUE,
    **more: Unpack[More],
) -> InputBlock:
    """Return a calendar."""
    given = str(chosen) if chosen else None
    element = DatePickerElement(action_id=action_id, initial_date=given)
    return field(name, label, element, **more)


def time(
    name: str,
    label: str,
    chosen: str | None,
    *,
    action_id: str = VALUE,
    **more: Unpack[More],
) -> InputBlock:
    """Return a clock."""
    element = TimePickerElement(action_id=action_id, initial_time=chosen or None)
    return field(name, label, element, **more)


def number(
    name: str,
    label: str,
    chosen: str,
    *,
    low: int,
    high: int,
    **more: Unpack[More],
) -> InputBlock:
    """Return an input for a whole number."""
    element = NumberInputElement(
        action_id=VALUE,
        is_decimal_allowed=False,
        min_value=str(low),
        max_value=str(high),
        initial_value=chosen if chosen.isdecimal() else None,
    )
    return field(name, label, element, **more)


def note(said: str) -> ContextBlock:
    """Return a small line of mrkdwn, already escaped."""
    return ContextBlock(elements=[MarkdownTextObject(text=said, verbatim=True)])


def read_state(state: Mapping[str, Any]) -> Any:
    """Return the plain value of one element's state, whatever its type."""
    if options := state.get("selected_options"):
        return [str(option["value"]) for option in options]
    if option := state.get("selected_option"):
        return str(option["value"])
    for key in _CHOSEN:
        if state.get(key):
            return state[key]
    return [] if "selected_options" in state else state.get("value")

"""Render a declared record field as a form input or as display text."""

from typing import Any, Unpack

from slack_sdk.models.blocks import InputBlock

from bot.domain.common.form_input import URL_LIMIT
from bot.domain.common.places.countries import COUNTRIES
from bot.domain.common.places.languages import LANGUAGES
from bot.domain.common.records import (
    LANGUAGE,
    Amount,
    Country,
    Day,
    FieldSpec,
    IntegerField,
    LongText,
    NestedRecords,
    ShortText,
    TextList,
)
from templates.common import forms, options
from templates.common.forms import InputOptions

_NUMBER_LENGTH = 7
_AMOUNT_LENGTH = 10
_DATE_LENGTH = 10
_MAX_INPUT_LENGTH = 3000  # Slack's limit for a text input


def input_for(
    field: FieldSpec,
    value: Any,
    *,
    words: options.OptionLabels = options.NO_LABELS,
    limit: int = 0,
    placeholder: str | None = forms.SEARCH_PLACEHOLDER,
    **more: Unpack[InputOptions],
) -> InputBlock:
    """Return a prefilled input for a field; arguments override its declaration."""
    name = field.attribute
    kind = field.kind
    label = field.label
    prompt = label.asks or label.text
    settings: InputOptions = {"hint": label.hint, "required": field.is_required}
    settings |= more
    if choices := words or field.option_labels:
        selected = None if value is None else str(value)
        return forms.menu(
            name, prompt, choices, selected, placeholder=placeholder, **settings
        )
    if isinstance(kind, Country):
        return forms.country(value, placeholder=placeholder, **settings)
    if kind == LANGUAGE:
        return forms.language(name, prompt, value)
    if isinstance(kind, Day):
        return forms.date_picker(name, prompt, value, **settings)
    is_multiline = isinstance(kind, LongText | TextList | NestedRecords)
    max_length = limit or _max_length(kind)
    return forms.text(
        name,
        prompt,
        input_text(value),
        limit=max_length,
        lines=is_multiline,
        **settings,
    )


def _max_length(kind: Any) -> int:
    match kind:
        case IntegerField():
            return _NUMBER_LENGTH
        case Amount():
            return _AMOUNT_LENGTH
        case ShortText(when=True):
            return _DATE_LENGTH
        case ShortText(link=False) | LongText():
            return kind.limit
        case TextList() | NestedRecords():
            return _MAX_INPUT_LENGTH
    return URL_LIMIT


def input_text(value: Any) -> str:
    """Format a value as it would be typed into an input."""
    if isinstance(value, tuple):
        return "\n".join(map(str, value))
    if isinstance(value, float):
        return f"{value:g}"
    return "" if value is None else str(value)


def display_text(field: FieldSpec, value: Any) -> str:
    """Format a value for display on one line."""
    labels = COUNTRIES if isinstance(field.kind, Country) else field.option_labels
    labels = LANGUAGES if field.kind == LANGUAGE else labels
    text = input_text(value).replace("\n", "; ")
    return labels.get(text, text)

"""Render a declared record field as a form input or as display text."""

from typing import Any, Unpack

from slack_sdk.models.blocks import InputBlock

from bot.domain.countries import COUNTRIES
from bot.domain.languages import LANGUAGES
from bot.domain.records import (
    LANGUAGE,
    Amount,
    Count,
    Country,
    Day,
    Declared,
    Line,
    Lines,
    Records,
    Words,
)
from bot.domain.registers.typed import ADDRESS_LIMIT
from templates import forms, options
from templates.forms import More

_NUMBER, _AMOUNT, _DATE = 7, 10, 10
_LONGEST = 3000  # Slack's limit for a text input


def ask(
    field: Declared,
    value: Any,
    *,
    words: options.Words = options.NOTHING,
    limit: int = 0,
    placeholder: str | None = forms.SEARCH,
    **more: Unpack[More],
) -> InputBlock:
    """Return a prefilled input for a field; arguments override its declaration."""
    name, kind, label = field.attribute, field.kind, field.label
    prompt = label.asks or label.text
    settings: More = {"hint": label.hint, "required": field.is_needed}
    settings |= more
    if choices := words or field.words:
        chosen = None if value is None else str(value)
        return forms.menu(
            name, prompt, choices, chosen, placeholder=placeholder, **settings
        )
    if isinstance(kind, Country):
        return forms.country(value, placeholder=placeholder, **settings)
    if kind == LANGUAGE:
        return forms.language(name, prompt, value)
    if isinstance(kind, Day):
        return forms.day(name, prompt, value, **settings)
    is_multiline = isinstance(kind, Words | Lines | Records)
    max_length = limit or _room(kind)
    return forms.text(
        name, prompt, typed(value), limit=max_length, lines=is_multiline, **settings
    )


def _room(kind: Any) -> int:
    match kind:
        case Count():
            return _NUMBER
        case Amount():
            return _AMOUNT
        case Line(when=True):
            return _DATE
        case Line(link=False) | Words():
            return kind.limit
        case Lines() | Records():
            return _LONGEST
    return ADDRESS_LIMIT


def typed(value: Any) -> str:
    """Format a value as it would be typed into an input."""
    if isinstance(value, tuple):
        return "\n".join(map(str, value))
    if isinstance(value, float):
        return f"{value:g}"
    return "" if value is None else str(value)


def said(field: Declared, value: Any) -> str:
    """Format a value for display on one line."""
    labels = COUNTRIES if isinstance(field.kind, Country) else field.words
    labels = LANGUAGES if field.kind == LANGUAGE else labels
    text = typed(value).replace("\n", "; ")
    return labels.get(text, text)

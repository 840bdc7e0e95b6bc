"""A field of a record as people meet it: its input, and what it says."""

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
_LONGEST = 3000  # the most that Slack lets through


def ask(
    field: Declared,
    value: Any,
    *,
    words: options.Words = options.NOTHING,
    limit: int = 0,
    placeholder: str | None = forms.SEARCH,
    **more: Unpack[More],
) -> InputBlock:
    """Return an input with what is known so far; what is given here goes first."""
    name, kind, label = field.attribute, field.kind, field.label
    asks = label.asks or label.text
    said: More = {"hint": label.hint, "required": field.is_needed}
    said |= more
    if offered := words or field.words:
        chosen = None if value is None else str(value)
        return forms.menu(name, asks, offered, chosen, placeholder=placeholder, **said)
    if isinstance(kind, Country):
        return forms.country(value, placeholder=placeholder, **said)
    if kind == LANGUAGE:
        return forms.language(name, asks, value)
    if isinstance(kind, Day):
        return forms.day(name, asks, value, **said)
    lines = isinstance(kind, Words | Lines | Records)
    room = limit or _room(kind)
    return forms.text(name, asks, typed(value), limit=room, lines=lines, **said)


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
    """Return a value as somebody would type it."""
    if isinstance(value, tuple):
        return "\n".join(map(str, value))
    if isinstance(value, float):
        return f"{value:g}"
    return "" if value is None else str(value)


def said(field: Declared, value: Any) -> str:
    """Return a value as people read it, in one line."""
    words = COUNTRIES if isinstance(field.kind, Country) else field.words
    words = LANGUAGES if field.kind == LANGUAGE else words
    text = typed(value).replace("\n", "; ")
    return words.get(text, text)

"""The values of buttons and menu options, and checked ways to read them.

Messages stay in Slack for years, so a value's format must never change. Anything that
is read here may come from an earlier release or be forged.
"""

import re
from datetime import date
from enum import StrEnum
from typing import Protocol, Self

from bot.domain.common.records import MAX_INTEGER
from bot.domain.common.typed_keys import TypedKey

_DIGITS = re.compile(r"\d{1,10}")
# PostgreSQL stores no NUL, and half a surrogate pair cannot be encoded.
_UNSTORABLE = re.compile("[\x00\ud800-\udfff]")


class MalformedValueError(ValueError):
    """A button's value cannot be read; the user is told that the message is old.

    The error is logged, so its text never quotes the value.
    """


class Parsable(Protocol):
    """A kind of value: a ``ButtonValue``, or a class that reads and writes JSON."""

    @classmethod
    def parse(cls, text: str) -> Self:
        """Read a value, or raise ``MalformedValueError``."""


class ButtonValue(TypedKey, template=""):
    """A colon-separated value: pass it to ``button``, read it with ``value_as``.

    Declare it like any ``TypedKey``, next to the view that makes the button.
    """

    @classmethod
    def parse(cls, text: str) -> Self:
        """Read a value, or raise ``MalformedValueError``."""
        value = cls.match(read_text(text))
        if value is None or not value.is_valid():
            raise MalformedValueError(f"not the format of {cls.__name__}")
        for field in vars(value).values():
            _check_numbers(field)
        return value

    def is_valid(self) -> bool:
        """Whether the fields make sense; override it if their types do not say so."""
        return True


def read_number(part: object) -> int:
    """Read an id, a version or an offset from text or from a JSON field."""
    digits = str(part)
    if not _DIGITS.fullmatch(digits) or int(digits) > MAX_INTEGER:
        raise MalformedValueError("not a number that the database can store")
    return int(digits)


def read_text(part: object) -> str:
    """Read text that the database can store."""
    if not isinstance(part, str) or _UNSTORABLE.search(part):
        raise MalformedValueError("not text")
    return part


def read_texts(part: object) -> list[str]:
    """Read a JSON field that holds a list of texts."""
    if not isinstance(part, list):
        raise MalformedValueError("not a list")
    return [read_text(item) for item in part]


def read_date(part: object) -> date:
    """Read a date in ISO format."""
    text = read_text(part)
    try:
        return date.fromisoformat(text)
    except ValueError:
        raise MalformedValueError("not a date") from None


def read_choice[E: StrEnum](choices: type[E], part: object) -> E:
    """Read a member of an enumeration."""
    text = read_text(part)
    try:
        return choices(text)
    except ValueError:
        raise MalformedValueError(f"not a {choices.__name__}") from None


def split(value: str, count: int, *, ignore_rest: bool = False) -> list[str]:
    """Return the ``count`` colon-separated parts of a value."""
    parts = read_text(value).split(":")
    if ignore_rest:
        parts = parts[:count]
    if len(parts) != count:
        raise MalformedValueError(f"not {count} parts")
    return parts


def _check_numbers(field: object) -> None:
    parts = field if isinstance(field, tuple) else [field]
    for part in parts:
        if isinstance(part, int):
            read_number(part)

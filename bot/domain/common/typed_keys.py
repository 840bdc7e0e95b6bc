"""Typed outbox keys and button values, formatted and parsed from one template.

A key that is only ever written can be a plain string. Keys are stored, and rows written
by earlier releases may still be pending, so a template must never change.
"""

import inspect
import re
from collections.abc import Mapping, Sequence
from datetime import UTC, date, datetime
from functools import cache
from types import UnionType
from typing import Any, ClassVar, Self, dataclass_transform, get_args

# Splitting a template with this gives literal text and field names in turn.
_FIELD = re.compile(r"\{(\w+)\}")
_ANY_NUMBERS = ":..."


@dataclass_transform(kw_only_default=True, frozen_default=True)
class TypedKey:
    """An immutable key: ``str(key)`` formats it, and ``parse`` reads it back.

    A subclass annotates its fields, like a dataclass, and gives a template such as
    ``"poll:{poll_id}:closed[:{person_id}]"``. An ending in brackets is left out if its
    field is None or (), and a key without it is read with the field's default. The
    ending ``[:...]`` accepts further numbers and ignores them.

    A field is an ``int``, ``str``, ``StrEnum``, ``date``, ``datetime`` (stored in UTC,
    to the minute), ``frozenset[int]`` (joined with commas) or ``tuple[int, ...]`` (with
    colons). Text may contain separators, and ends as soon as the rest of the template
    fits.

    These are not real dataclasses, because creating those slows down start-up.
    """

    _template: ClassVar[str]
    _endings: ClassVar[list[str]]
    _types: ClassVar[dict[str, Any]]

    def __init_subclass__(cls, *, template: str) -> None:
        """Check that the template and the annotations name the same fields."""
        cls._template, *cls._endings = template.replace("]", "").split("[")
        cls._types = inspect.get_annotations(cls)
        if sorted(_FIELD.findall(template)) != sorted(cls._types):
            raise TypeError(f"The template of {cls.__name__} must name each field once")

    def __init__(self, **values: object) -> None:
        # A field with a default is an attribute of the class.
        defaults = vars(type(self)).keys() & self._types.keys()
        if defaults | values.keys() != self._types.keys():
            raise TypeError(f"{type(self).__name__} takes {', '.join(self._types)}")
        vars(self).update(values)

    @classmethod
    def parse(cls, text: str) -> Self:
        """Read a key, or raise ``ValueError`` if it is of another kind."""
        key = cls.match(text)
        if key is None:
            # The text may contain a user id, which does not belong in a log.
            raise ValueError(f"The key does not have the format of {cls.__name__}")
        return key

    @classmethod
    def match(cls, text: str) -> Self | None:
        """Read a key, or return None if it is of another kind."""
        found = cls._pattern().fullmatch(text)
        if found is None:
            return None
        values = {}
        for name, annotation in cls._types.items():
            if not found[name] and name in vars(cls):
                values[name] = vars(cls)[name]
                continue
            try:
                values[name] = _read(found[name], annotation)
            except ValueError:
                return None
        return cls(**values)

    @classmethod
    def prefix(cls, **first: object) -> str:
        """Return how all keys with these values in their first fields start."""
        pieces = _FIELD.split(cls._template)
        return _fill_exactly(pieces[: 2 * len(first) + 1], first)

    @classmethod
    def suffix(cls, **last: object) -> str:
        """Return how all keys with these values in their last fields end."""
        pieces = _FIELD.split(cls._template + "".join(cls._endings))
        return _fill_exactly(pieces[-2 * len(last) - 1 :], last)

    @classmethod
    @cache
    def _pattern(cls) -> re.Pattern[str]:
        regex = _regex_of(cls._template, cls._types, number=r"\d+")
        for ending in cls._endings:
            if ending == _ANY_NUMBERS:
                regex += r"(?::\d+)*"
            else:
                optional = _regex_of(ending, cls._types, number=r"\d*")
                regex += f"(?:{optional})?"
        return re.compile(regex, re.DOTALL)

    def __str__(self) -> str:
        texts = {name: _write(getattr(self, name)) for name in self._types}
        template = self._template
        for ending in self._endings:
            field = _FIELD.search(ending)
            if field is None or getattr(self, field[1]) in {None, ()}:
                break
            template += ending
        return template.format_map(texts)

    def __repr__(self) -> str:
        return f"{type(self).__name__}.parse({str(self)!r})"

    def __eq__(self, other: object) -> bool:
        return type(other) is type(self) and str(other) == str(self)

    def __hash__(self) -> int:
        return hash(str(self))

    def __setattr__(self, name: str, value: object) -> None:
        raise AttributeError(f"{type(self).__name__} is immutable")


def _regex_of(template: str, types: Mapping[str, Any], *, number: str) -> str:
    regex, *pieces = map(re.escape, _FIELD.split(template))
    for name, literal in zip(pieces[::2], pieces[1::2], strict=True):
        value = number if types[name] is int else ".*?"
        regex += f"(?P<{name}>{value}){literal}"
    return regex


def _fill_exactly(pieces: Sequence[str], values: Mapping[str, object]) -> str:
    """Fill in part of a split template, which must have exactly these fields."""
    text, *rest = pieces
    names = rest[::2]
    if set(names) != set(values):
        raise TypeError(f"Expected values for {', '.join(names)}")
    for name, literal in zip(names, rest[1::2], strict=True):
        text += _write(values[name]) + literal
    return text


def _write(value: object) -> str:
    if value is None:
        return ""
    if isinstance(value, datetime):
        return f"{value.astimezone(UTC):%FT%RZ}"
    if isinstance(value, frozenset):
        return ",".join(map(str, sorted(value)))
    if isinstance(value, tuple):
        return ":".join(map(str, value))
    return str(value)


def _read(text: str, annotation: Any) -> object:
    if isinstance(annotation, UnionType):
        present, _none = get_args(annotation)
        return _read(text, present) if text else None
    if annotation in {date, datetime}:
        return annotation.fromisoformat(text)
    if annotation == frozenset[int]:
        return frozenset(int(number) for number in text.split(",") if number)
    if annotation == tuple[int, ...]:
        return tuple(int(number) for number in text.split(":"))
    return annotation(text)

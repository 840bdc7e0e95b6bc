"""Read the fields of a JSON object according to their declared kinds.

Errors are collected with their paths instead of being raised.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Hashable, Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import date, datetime, time
from typing import Any
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from bot.domain.common.form_input import ENDS_BEFORE_START, FormReader
from bot.domain.common.places.countries import COUNTRIES
from bot.domain.common.records import (
    Amount,
    Country,
    Day,
    EnumField,
    Flag,
    IntegerField,
    IntegerList,
    LongText,
    MultiChoiceField,
    PatternText,
    ReferenceField,
    ReferenceList,
    ShortText,
    TextList,
    TimeOfDay,
    Timestamp,
    UrlField,
    Verbatim,
    WallTime,
    Zone,
)
from bot.domain.common.references import RecordKind
from bot.domain.common.text import length_error, normalise, normalise_line

_NUMBER = re.compile(r"(?:.*[^0-9])?0*([1-9][0-9]{0,8})", re.ASCII | re.DOTALL)
_FULL_DATE = re.compile(r"\d{4}-\d{2}-\d{2}", re.ASCII)
_FIRST_YEAR = 1900
_LAST_YEAR = 2200
_MAX_ID_LENGTH = 40
_TYPE_ERRORS = {
    str: "This must be text in quotes.",
    int: "This must be a whole number.",
    bool: "This must be true or false.",
    list: "This must be a list [ ... ].",
    dict: "This must be an object { ... }.",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class ParseContext:
    """State shared while parsing one file.

    ``known`` maps each record kind and file identifier to the record's key or number.
    ``agenda_sizes`` counts each meeting's agenda items, and ``seen`` detects
    duplicates.
    """

    today: date
    problems: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    known: defaultdict[str, dict[str, Any]] = field(
        default_factory=lambda: defaultdict(dict)
    )
    agenda_sizes: dict[int, int] = field(default_factory=dict)
    seen: set[Hashable] = field(default_factory=set)


class ObjectReader:
    """A reader for one JSON object; ``invalid`` holds the fields that have errors."""

    def __init__(
        self, raw: Any, context: ParseContext, *, record: str = "", path: str = ""
    ) -> None:
        self.context = context
        self.record = record
        self.path = path
        self.invalid: set[str] = set()
        self.raw: dict[str, Any] = raw if isinstance(raw, dict) else {}
        if not isinstance(raw, dict):
            self.add_error("", _TYPE_ERRORS[dict])

    @property
    def identifier(self) -> str:
        """The record's id, or "" if it has none."""
        value = self.raw.get("id")
        return value if isinstance(value, str) else ""

    def add_error(self, name: str, reason: str) -> None:
        """Record an error for a field."""
        self.invalid.add(name)
        path = f"{self.path}{name}".rstrip(".")
        message = ": ".join(filter(None, (self.record, path, reason)))
        self.context.problems.append(message)

    def add_errors(self, problems: Mapping[str, str]) -> None:
        """Record errors, skipping fields that already have one."""
        for name, reason in problems.items():
            if not self.invalid & {name, ""}:
                self.add_error(name, reason)

    def check_unique(
        self, name: str, keys: Iterable[Any], message: str = "{} appears twice."
    ) -> None:
        """Record an error for each duplicate key."""
        for key in duplicates(keys):
            self.add_error(name, message.format(short_id(str(key))))

    def check_order(self, record: Any, first: str, *later: str) -> None:
        """Record an error for each ``later`` field that precedes ``first``.

        The attributes must have the same names in the file.
        """
        for name in later:
            begins = getattr(record, first)
            ends = getattr(record, name)
            if begins and ends and ends < begins and not self.invalid & {first, name}:
                self.add_error(name, ENDS_BEFORE_START)

    def has(self, name: str) -> bool:
        """Return whether the field is present and not null."""
        return self.raw.get(name) is not None

    def get(self, name: str, kind: type) -> Any:
        """Return a field's value if it has the given JSON type, otherwise None."""
        value = self.raw.get(name)
        # Compare exact types: in Python, unlike JSON, a bool is also an int.
        if value is None or type(value) is kind:
            return value
        self.add_error(name, _TYPE_ERRORS[kind])
        return None

    def child(self, name: str) -> ObjectReader | None:
        """Return a reader for a nested object, or None."""
        value = self.get(name, dict)
        return None if value is None else self._inner(value, name)

    def children(self, name: str) -> list[ObjectReader]:
        """Return readers for the objects in a nested list."""
        items = enumerate(self.get(name, list) or ())
        return [self._inner(value, f"{name}[{index}]") for index, value in items]

    def objects(self, name: str) -> list[ObjectReader]:
        """Like ``children``, but skip invalid items; they are reported when parsed."""
        items = self.raw.get(name)
        return [
            self._inner(value, f"{name}[{index}]")
            for index, value in enumerate(items if isinstance(items, list) else ())
            if isinstance(value, dict)
        ]

    def _inner(self, raw: Any, name: str) -> ObjectReader:
        path = f"{self.path}{name}."
        return ObjectReader(raw, self.context, record=self.record, path=path)


def short_id(key: str) -> str:
    """Shorten an identifier to one brief line for a report."""
    key = normalise_line(key)
    return key if len(key) <= _MAX_ID_LENGTH else f"{key[: _MAX_ID_LENGTH - 1]}…"


def number_in(key: str) -> int | None:
    """Return the number at the end of an identifier."""
    match = _NUMBER.fullmatch(key)
    return int(match[1]) if match else None


def duplicates[K: (str, int)](keys: Iterable[K]) -> list[K]:
    """Return the duplicate keys, sorted."""
    return sorted(key for key, count in Counter(keys).items() if key and count > 1)


def _text(reader: ObjectReader, name: str, kind: ShortText | LongText) -> str | None:
    raw = reader.get(name, str)
    if raw is None:
        return None
    clean = normalise(raw) if isinstance(kind, LongText) else normalise_line(raw)
    return _check_length(reader, name, clean, kind.limit)


def _check_length(reader: ObjectReader, name: str, text: str, limit: int | None) -> str:
    if limit is not None and (error := length_error(text, limit)):
        reader.add_error(name, error)
    return text


def _verbatim(reader: ObjectReader, name: str, kind: Verbatim) -> str | None:
    raw: str = reader.get(name, str)
    if raw is None:
        return None
    if "\x00" in raw or any("\ud800" <= char <= "\udfff" for char in raw):
        reader.add_error(name, "This contains a character that can't be stored.")
        return ""
    return _check_length(reader, name, raw, kind.limit)


def _lines(reader: ObjectReader, name: str, kind: TextList) -> tuple[str, ...]:
    lines = []
    for index, raw in enumerate(reader.get(name, list) or ()):
        path = f"{name}[{index}]"
        if isinstance(raw, str):
            lines.append(_check_length(reader, path, normalise_line(raw), kind.limit))
        else:
            reader.add_error(path, _TYPE_ERRORS[str])
    return tuple(lines)


def _url(reader: ObjectReader, name: str, _kind: UrlField) -> str:
    form = FormReader({name: _text(reader, name, ShortText())})
    address = form.url(name, None) or ""
    reader.add_errors(form.problems)
    return address


def _country(reader: ObjectReader, name: str, _kind: Country) -> str | None:
    code = _text(reader, name, ShortText())
    if code is not None and code not in COUNTRIES:
        reader.add_error(name, "Unknown country code. Use ISO 3166, e.g. GR.")
    return code


def _choices(
    reader: ObjectReader, name: str, kind: MultiChoiceField
) -> tuple[str, ...]:
    values = tuple(dict.fromkeys(_lines(reader, name, TextList())))
    for value in values:
        if value not in list(kind.of):
            allowed = ", ".join(kind.of)
            reader.add_error(
                name, f"Unknown value: {short_id(value)}. Choose from: {allowed}."
            )
    return values


def _counts(reader: ObjectReader, name: str, kind: IntegerList) -> tuple[int, ...]:
    items = enumerate(reader.get(name, list) or ())
    numbers = (
        _parse_scalar(
            reader, f"{name}[{index}]", IntegerField(kind.low, kind.high), raw
        )
        for index, raw in items
    )
    return tuple(sorted({number for number in numbers if number is not None}))


def _reference(reader: ObjectReader, name: str, kind: ReferenceField) -> Any:
    key = _text(reader, name, ShortText())
    return None if key is None else _resolve(reader, name, kind.to, key)


def _references(
    reader: ObjectReader, name: str, kind: ReferenceList
) -> tuple[Any, ...]:
    keys = _lines(reader, name, TextList())
    targets = [_resolve(reader, name, kind.to, key) for key in keys]
    if not isinstance(kind.to, RecordKind):
        reader.check_unique(name, keys)
    return tuple(dict.fromkeys(target for target in targets if target))


def _resolve(reader: ObjectReader, name: str, to: str, key: str) -> Any:
    target = reader.context.known[to].get(key)
    if target is None:
        reader.add_error(name, f"Unknown reference: {short_id(key)}.")
    return target


def _code(raw: str, kind: PatternText) -> str:
    code = raw if kind.exact else normalise_line(raw)
    if not re.fullmatch(kind.pattern, code, re.ASCII):
        raise ValueError(kind.error)
    return code


def _zone(raw: str, _kind: Zone) -> str:
    with suppress(ZoneInfoNotFoundError, ValueError, OSError):
        return ZoneInfo(raw).key
    raise ValueError("Enter a time zone such as Europe/Brussels.")


def _choice(raw: str, kind: EnumField) -> Any:
    with suppress(ValueError):
        return None if raw == kind.nothing != "" else kind.of(raw)
    raise ValueError(f"Choose one of: {', '.join(kind.of)}.")


def _number(raw: float, kind: IntegerField | Amount) -> float:
    low, also = (kind.low, kind.also) if isinstance(kind, IntegerField) else (0, None)
    if raw != also and not low <= raw <= kind.high:
        raise ValueError(f"Enter a number from {low} to {kind.high}.")
    return raw


def _day(raw: str, _kind: Day) -> date:
    with suppress(ValueError):
        if _FULL_DATE.fullmatch(raw):
            return date.fromisoformat(raw)
    raise ValueError("Enter a date such as 2021-03-15.")


def _timestamp(raw: str, kind: Timestamp | WallTime) -> datetime:
    is_wall = isinstance(kind, WallTime)
    moment = None
    with suppress(ValueError):
        moment = datetime.fromisoformat(raw)
    if moment is None or (moment.tzinfo is None) != is_wall:
        example = "a local time such as 2021-03-15T14:00" if is_wall else None
        raise ValueError(f"Enter {example or 'a time such as 2021-03-15T13:00Z'}.")
    # Within these years it converts to any time zone.
    if not _FIRST_YEAR <= moment.year <= _LAST_YEAR:
        raise ValueError(f"Enter a year from {_FIRST_YEAR} to {_LAST_YEAR}.")
    return moment


def _time_of_day(raw: str, kind: TimeOfDay) -> time | None:
    with suppress(ValueError):
        return time.fromisoformat(raw) if raw else None
    raise ValueError(kind.error)


# Scalar kinds: the parser, which raises ValueError with a user-facing message, and the
# accepted JSON types.
_PARSERS: Mapping[type, tuple[Callable[[Any, Any], Any], tuple[type, ...]]] = {
    PatternText: (_code, (str,)),
    Zone: (_zone, (str,)),
    EnumField: (_choice, (str,)),
    Flag: (lambda value, _: value, (bool,)),
    IntegerField: (_number, (int,)),
    Amount: (_number, (int, float)),
    Day: (_day, (str,)),
    Timestamp: (_timestamp, (str,)),
    WallTime: (_timestamp, (str,)),
    TimeOfDay: (_time_of_day, (str,)),
}


def _parse_scalar(reader: ObjectReader, path: str, kind: Any, raw: Any) -> Any:
    parse, types = _PARSERS[type(kind)]
    try:
        if type(raw) in types:
            return parse(raw, kind)
        reader.add_error(path, _TYPE_ERRORS[types[0]])
    except ValueError as error:
        reader.add_error(path, str(error))
    return None


def _scalar(reader: ObjectReader, name: str, kind: Any) -> Any:
    return _parse_scalar(reader, name, kind, reader.raw[name])


# The reader for each kind of non-null field; it returns None for an unusable value.
READERS: Mapping[type, Callable[[ObjectReader, str, Any], Any]] = {
    ShortText: _text,
    LongText: _text,
    Verbatim: _verbatim,
    TextList: _lines,
    UrlField: _url,
    Country: _country,
    MultiChoiceField: _choices,
    IntegerList: _counts,
    ReferenceField: _reference,
    ReferenceList: _references,
    **dict.fromkeys(_PARSERS, _scalar),
}

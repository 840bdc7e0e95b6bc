"""One object of a file, and how each kind of field stands in it.

What is wrong is noted by its place, and nothing is raised.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Hashable, Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import date, datetime, time
from typing import Any, TypeVar
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from bot.domain.countries import COUNTRIES
from bot.domain.records import (
    Address,
    Amount,
    Choice,
    Choices,
    Clock,
    Code,
    Count,
    Country,
    Counts,
    Day,
    Flag,
    Line,
    Lines,
    Moment,
    Refers,
    RefersAll,
    Verbatim,
    WallTime,
    Words,
    Zone,
)
from bot.domain.references import Kind
from bot.domain.registers.typed import ENDS_FIRST, Typed
from bot.domain.text import normalise, normalise_line, too_long

K = TypeVar("K", str, int)
_NUMBER = re.compile(r"(?:.*[^0-9])?0*([1-9][0-9]{0,8})", re.ASCII | re.DOTALL)
_FULL_DATE = re.compile(r"\d{4}-\d{2}-\d{2}", re.ASCII)
_FIRST_YEAR, _LAST_YEAR = 1900, 2200
_SHOWN = 40
_NOT_A = {
    str: "This must be text in quotes.",
    int: "This must be a whole number.",
    bool: "This must be true or false.",
    list: "This must be a list [ ... ].",
    dict: "This must be an object { ... }.",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Scene:
    """What the objects of a file share while it is read.

    ``known`` tells for each kind of record what one with this identifier is known by:
    the identifier, or a number. ``points`` counts those on the agendas of meetings;
    ``seen`` is for what must not be there twice.
    """

    today: date
    problems: list[str] = field(default_factory=list)
    doubts: list[str] = field(default_factory=list)
    known: defaultdict[str, dict[str, Any]] = field(
        default_factory=lambda: defaultdict(dict)
    )
    points: dict[int, int] = field(default_factory=dict)
    seen: set[Hashable] = field(default_factory=set)


class Fields:
    """One object; ``wrong`` are its fields that something was said about."""

    def __init__(
        self, raw: Any, scene: Scene, *, record: str = "", path: str = ""
    ) -> None:
        self.scene, self.record, self.path = scene, record, path
        self.wrong: set[str] = set()
        self.raw: dict[str, Any] = raw if isinstance(raw, dict) else {}
        if not isinstance(raw, dict):
            self.complain("", _NOT_A[dict])

    @property
    def identifier(self) -> str:
        """What the record is called, or nothing."""
        found = self.raw.get("id")
        return found if isinstance(found, str) else ""

    def complain(self, name: str, reason: str) -> None:
        """Note a problem of a field."""
        self.wrong.add(name)
        place = f"{self.path}{name}".rstrip(".")
        said = ": ".join(filter(None, (self.record, place, reason)))
        self.scene.problems.append(said)

    def complain_of(self, problems: Mapping[str, str]) -> None:
        """Note problems of fields, but of those of which one is known."""
        for name, reason in problems.items():
            if not self.wrong & {name, ""}:
                self.complain(name, reason)

    def note_repeated(
        self, name: str, keys: Iterable[Any], says: str = "{} is there twice."
    ) -> None:
        """Note what is there more than once."""
        for key in repeated(keys):
            self.complain(name, says.format(short(str(key))))

    def note_order(self, record: Any, first: str, *later: str) -> None:
        """Note what ends before it begins; fields have the same names in the file."""
        for name in later:
            begins, ends = getattr(record, first), getattr(record, name)
            if begins and ends and ends < begins and not self.wrong & {first, name}:
                self.complain(name, ENDS_FIRST)

    def says(self, name: str) -> bool:
        """Whether the field is there and not null."""
        return self.raw.get(name) is not None

    def get(self, name: str, kind: type) -> Any:
        """Return a value of a type of JSON, or None."""
        value = self.raw.get(name)
        # For Python true is a number as well, for the file it is not.
        if value is None or type(value) is kind:
            return value
        self.complain(name, _NOT_A[kind])
        return None

    def inner(self, name: str) -> "Fields | None":
        """Return an object within this one, or None."""
        value = self.get(name, dict)
        return None if value is None else self._inner(value, name)

    def inners(self, name: str) -> list["Fields"]:
        """Return the objects of a list within this one."""
        listed = enumerate(self.get(name, list) or ())
        return [self._inner(value, f"{name}[{place}]") for place, value in listed]

    def objects(self, name: str) -> list["Fields"]:
        """Return the same quietly: what is wrong is said when they are read."""
        listed = self.raw.get(name)
        return [
            self._inner(value, f"{name}[{place}]")
            for place, value in enumerate(listed if isinstance(listed, list) else ())
            if isinstance(value, dict)
        ]

    def _inner(self, raw: Any, name: str) -> "Fields":
        path = f"{self.path}{name}."
        return Fields(raw, self.scene, record=self.record, path=path)


def short(key: str) -> str:
    """Return an identifier as it is shown in a report: short, on one line."""
    key = normalise_line(key)
    return key if len(key) <= _SHOWN else f"{key[: _SHOWN - 1]}…"


def number_in(key: str) -> int | None:
    """Return the number at the end of an identifier."""
    found = _NUMBER.fullmatch(key)
    return int(found[1]) if found else None


def repeated(keys: Iterable[K]) -> list[K]:
    """Return what is there more than once, in order."""
    return sorted(key for key, count in Counter(keys).items() if key and count > 1)


def _text(given: Fields, name: str, kind: Line | Words) -> str | None:
    said = given.get(name, str)
    if said is None:
        return None
    clean = normalise(said) if isinstance(kind, Words) else normalise_line(said)
    return _fitting(given, name, clean, kind.limit)


def _fitting(given: Fields, name: str, text: str, limit: int | None) -> str:
    if limit is not None and (said := too_long(text, limit)):
        given.complain(name, said)
    return text


def _verbatim(given: Fields, name: str, kind: Verbatim) -> str | None:
    said: str = given.get(name, str)
    if said is None:
        return None
    if "\x00" in said or any("\ud800" <= sign <= "\udfff" for sign in said):
        given.complain(name, "This holds a character that cannot be stored.")
        return ""
    return _fitting(given, name, said, kind.limit)


def _lines(given: Fields, name: str, kind: Lines) -> tuple[str, ...]:
    found = []
    for place, said in enumerate(given.get(name, list) or ()):
        where = f"{name}[{place}]"
        if isinstance(said, str):
            found.append(_fitting(given, where, normalise_line(said), kind.limit))
        else:
            given.complain(where, _NOT_A[str])
    return tuple(found)


def _address(given: Fields, name: str, _kind: Address) -> str:
    form = Typed({name: _text(given, name, Line())})
    address = form.address(name, None) or ""
    given.complain_of(form.problems)
    return address


def _country(given: Fields, name: str, _kind: Country) -> str | None:
    code = _text(given, name, Line())
    if code is not None and code not in COUNTRIES:
        given.complain(name, "I do not know this code (ISO 3166, e.g. GR).")
    return code


def _choices(given: Fields, name: str, kind: Choices) -> tuple[str, ...]:
    said = tuple(dict.fromkeys(_lines(given, name, Lines())))
    for each in said:
        if each not in list(kind.of):
            known = ", ".join(kind.of)
            given.complain(name, f"I do not know {short(each)}. Choose from: {known}.")
    return said


def _counts(given: Fields, name: str, kind: Counts) -> tuple[int, ...]:
    listed = enumerate(given.get(name, list) or ())
    found = (
        _parsed(given, f"{name}[{place}]", Count(kind.low, kind.high), said)
        for place, said in listed
    )
    return tuple(sorted({each for each in found if each is not None}))


def _refers(given: Fields, name: str, kind: Refers) -> Any:
    key = _text(given, name, Line())
    return None if key is None else _known(given, name, kind.to, key)


def _refers_all(given: Fields, name: str, kind: RefersAll) -> tuple[Any, ...]:
    keys = _lines(given, name, Lines())
    found = [_known(given, name, kind.to, key) for key in keys]
    if not isinstance(kind.to, Kind):
        given.note_repeated(name, keys)
    return tuple(dict.fromkeys(each for each in found if each))


def _known(given: Fields, name: str, to: str, key: str) -> Any:
    found = given.scene.known[to].get(key)
    if found is None:
        given.complain(name, f"I do not know {short(key)}.")
    return found


def _code(said: str, kind: Code) -> str:
    code = said if kind.exact else normalise_line(said)
    if not re.fullmatch(kind.form, code, re.ASCII):
        raise ValueError(kind.says)
    return code


def _zone(said: str, _kind: Zone) -> str:
    with suppress(ZoneInfoNotFoundError, ValueError, OSError):
        return ZoneInfo(said).key
    raise ValueError("Write a time zone like Europe/Brussels.")


def _choice(said: str, kind: Choice) -> Any:
    with suppress(ValueError):
        return None if said == kind.nothing != "" else kind.of(said)
    raise ValueError(f"Choose one of: {', '.join(kind.of)}.")


def _number(said: float, kind: Count | Amount) -> float:
    low, also = (kind.low, kind.also) if isinstance(kind, Count) else (0, None)
    if said != also and not low <= said <= kind.high:
        raise ValueError(f"Write a number from {low} to {kind.high}.")
    return said


def _day(said: str, _kind: Day) -> date:
    with suppress(ValueError):
        if _FULL_DATE.fullmatch(said):
            return date.fromisoformat(said)
    raise ValueError("Write a date like 2021-03-15.")


def _moment(said: str, kind: Moment | WallTime) -> datetime:
    is_wall, found = isinstance(kind, WallTime), None
    with suppress(ValueError):
        found = datetime.fromisoformat(said)
    if found is None or (found.tzinfo is None) != is_wall:
        example = "a wall time like 2021-03-15T14:00" if is_wall else None
        raise ValueError(f"Write {example or 'a time like 2021-03-15T13:00Z'}.")
    if not _FIRST_YEAR <= found.year <= _LAST_YEAR:  # so that every zone can count it
        raise ValueError(f"Write a year from {_FIRST_YEAR} to {_LAST_YEAR}.")
    return found


def _clock(said: str, kind: Clock) -> time | None:
    with suppress(ValueError):
        return time.fromisoformat(said) if said else None
    raise ValueError(kind.says)


# Values that are right or wrong as a whole: what reads them, or raises a sentence, and
# their types in JSON.
_PARSE: Mapping[type, tuple[Callable[[Any, Any], Any], tuple[type, ...]]] = {
    Code: (_code, (str,)),
    Zone: (_zone, (str,)),
    Choice: (_choice, (str,)),
    Flag: (lambda said, _: said, (bool,)),
    Count: (_number, (int,)),
    Amount: (_number, (int, float)),
    Day: (_day, (str,)),
    Moment: (_moment, (str,)),
    WallTime: (_moment, (str,)),
    Clock: (_clock, (str,)),
}


def _parsed(given: Fields, place: str, kind: Any, said: Any) -> Any:
    parse, types = _PARSE[type(kind)]
    try:
        if type(said) in types:
            return parse(said, kind)
        given.complain(place, _NOT_A[types[0]])
    except ValueError as error:
        given.complain(place, str(error))
    return None


def _whole(given: Fields, name: str, kind: Any) -> Any:
    return _parsed(given, name, kind, given.raw[name])


# What reads a field that says something; None is nothing that can be used.
READ: Mapping[type, Callable[[Fields, str, Any], Any]] = {
    Line: _text,
    Words: _text,
    Verbatim: _verbatim,
    Lines: _lines,
    Address: _address,
    Country: _country,
    Choices: _choices,
    Counts: _counts,
    Refers: _refers,
    RefersAll: _refers_all,
    **dict.fromkeys(_PARSE, _whole),
}

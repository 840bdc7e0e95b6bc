"""How each kind of field stands in a file: read, or noted as wrong."""

import re
from collections.abc import Callable, Mapping
from datetime import UTC, date, datetime, time
from typing import Any
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from bot.domain.countries import COUNTRIES
from bot.domain.exchange.fields import Fields, not_a, short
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
    Records,
    Refers,
    RefersAll,
    Verbatim,
    WallTime,
    Words,
    Zone,
)
from bot.domain.references import Kind
from bot.domain.registers.typed import Typed
from bot.domain.text import normalise, normalise_line

_FULL_DATE = re.compile(r"\d{4}-\d{2}-\d{2}", re.ASCII)
_FIRST_YEAR, _LAST_YEAR = 1900, 2200
# Stand in for what a file does not say and must: that was noted.
_BLANKS: Mapping[type, Any] = {
    Count: 0,
    Day: date.min,
    Flag: False,
    Moment: datetime(2000, 1, 1, tzinfo=UTC),
    Records: (),
    WallTime: datetime(2000, 1, 1),  # noqa: DTZ001 -- a wall time
    Clock: time(),
}


def blank(kind: Any) -> Any:
    """Return what stands in for a value that is missing."""
    return (
        next(iter(kind.of)) if isinstance(kind, Choice) else _BLANKS.get(type(kind), "")
    )


def missing(kind: Any) -> str:
    """Return what to say where a value is missing."""
    choose = (
        f" Choose one of: {', '.join(kind.of)}." if isinstance(kind, Choice) else ""
    )
    return f"This is missing.{choose}"


def _text(given: Fields, name: str, kind: Line | Words) -> str | None:
    said = given.get(name, str)
    if said is None:
        return None
    clean = normalise(said) if isinstance(kind, Words) else normalise_line(said)
    return _fitting(given, name, clean, kind.limit)


def _fitting(given: Fields, name: str, text: str, limit: int | None) -> str:
    if limit is not None and len(text) > limit:
        given.complain(name, f"That is {len(text)} characters; {limit} fit here.")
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
            given.complain(where, not_a(str))
    return tuple(found)


def _code(given: Fields, name: str, kind: Code) -> str | None:
    said: str | None = given.get(name, str)
    if said is None:
        return None
    code = said if kind.exact else normalise_line(said)
    if not re.fullmatch(kind.form, code, re.ASCII):
        given.complain(name, kind.says)
        return None
    return code


def _address(given: Fields, name: str, _kind: Address) -> str:
    form = Typed({name: _text(given, name, Line())})
    address = form.address(name, None) or ""
    given.complain_of(form.problems.items())
    return address


def _country(given: Fields, name: str, _kind: Country) -> str | None:
    code = _text(given, name, Line())
    if code is not None and code not in COUNTRIES:
        given.complain(name, "I do not know this code (ISO 3166, e.g. GR).")
    return code


def _zone(given: Fields, name: str, _kind: Zone) -> str | None:
    said: str | None = given.get(name, str)
    if said is None:
        return None
    try:
        ZoneInfo(said)
    except (ZoneInfoNotFoundError, ValueError, OSError):
        given.complain(name, "Write a time zone like Europe/Brussels.")
        return None
    return said


def _choice(given: Fields, name: str, kind: Choice) -> Any:
    said = given.get(name, str)
    if said is None or said == kind.nothing != "":
        return None
    try:
        return kind.of(said)
    except ValueError:
        given.complain(name, f"Choose one of: {', '.join(kind.of)}.")
        return None


def _choices(given: Fields, name: str, kind: Choices) -> tuple[str, ...]:
    said = tuple(dict.fromkeys(_lines(given, name, Lines())))
    for each in said:
        if each not in list(kind.of):
            known = ", ".join(kind.of)
            given.complain(name, f"I do not know {short(each)}. Choose from: {known}.")
    return said


def _in_range(given: Fields, name: str, said: int, low: int, high: int) -> bool:
    is_fine = low <= said <= high
    if not is_fine:
        given.complain(name, f"Write a number from {low} to {high}.")
    return is_fine


def _count(given: Fields, name: str, kind: Count) -> int | None:
    said: int | None = given.get(name, int)
    if said is None or said == kind.also:
        return said
    return said if _in_range(given, name, said, kind.low, kind.high) else None


def _counts(given: Fields, name: str, kind: Counts) -> tuple[int, ...] | None:
    listed = given.get(name, list)
    if listed is None:
        return None
    found = set()
    for place, said in enumerate(listed):
        where = f"{name}[{place}]"
        if not isinstance(said, int) or isinstance(said, bool):
            given.complain(where, not_a(int))
        elif _in_range(given, where, said, kind.low, kind.high):
            found.add(said)
    return tuple(sorted(found))


def _amount(given: Fields, name: str, kind: Amount) -> float | None:
    said = given.raw.get(name)
    if not isinstance(said, float):
        return _count(given, name, Count(0, kind.high))
    return said if _in_range(given, name, said, 0, kind.high) else None  # type: ignore[arg-type]


def _day(given: Fields, name: str, _kind: Day) -> date | None:
    said = given.get(name, str)
    if said is None:
        return None
    try:
        if _FULL_DATE.fullmatch(said):
            return date.fromisoformat(said)
    except ValueError:
        pass
    given.complain(name, "Write a date like 2021-03-15.")
    return None


def _moment(given: Fields, name: str, kind: Moment | WallTime) -> datetime | None:
    said = given.get(name, str)
    if said is None:
        return None
    is_wall = isinstance(kind, WallTime)
    try:
        found = datetime.fromisoformat(said)
    except ValueError:
        found = None
    if found is None or (found.tzinfo is None) != is_wall:
        example = "a wall time like 2021-03-15T14:00" if is_wall else None
        given.complain(name, f"Write {example or 'a time like 2021-03-15T13:00Z'}.")
        return None
    if not _FIRST_YEAR <= found.year <= _LAST_YEAR:  # so that every zone can count it
        given.complain(name, f"Write a year from {_FIRST_YEAR} to {_LAST_YEAR}.")
        return None
    return found


def _clock(given: Fields, name: str, kind: Clock) -> time | None:
    said = given.get(name, str)
    try:
        return time.fromisoformat(said) if said else None
    except ValueError:
        given.complain(name, kind.says)
        return None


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


READ: Mapping[type, Callable[[Fields, str, Any], Any]] = {
    Line: _text,
    Words: _text,
    Verbatim: _verbatim,
    Lines: _lines,
    Code: _code,
    Address: _address,
    Country: _country,
    Zone: _zone,
    Choice: _choice,
    Choices: _choices,
    Flag: lambda given, name, _: given.get(name, bool),
    Count: _count,
    Counts: _counts,
    Amount: _amount,
    Day: _day,
    Moment: _moment,
    WallTime: _moment,
    Clock: _clock,
    Refers: _refers,
    RefersAll: _refers_all,
}

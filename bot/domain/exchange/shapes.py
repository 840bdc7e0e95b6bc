"""From an object of a file to a record and back, as the record is declared.

What a record's fields alone cannot say is ordinary code beside the record:
``@checked.register`` for what is particular when it is read, ``@shown.register`` when
it is written.
"""

from collections.abc import Callable, Mapping
from dataclasses import MISSING
from datetime import UTC, datetime
from functools import partial, singledispatch
from typing import Any, NamedTuple, TypeVar

from bot.domain.exchange.fields import Fields, number_in
from bot.domain.exchange.kinds import READ, blank, missing
from bot.domain.exchange.layouts import LAYOUTS, Layout, needed, ordered
from bot.domain.records import (
    Choice,
    Choices,
    Clock,
    Counts,
    Day,
    Declared,
    Inline,
    Lines,
    Moment,
    Numbered,
    Record,
    Records,
    Refers,
    RefersAll,
    WallTime,
    declared,
    once,
)
from bot.domain.references import Kind
from bot.domain.registers.typed import ENDS_FIRST
from bot.domain.text import normalise_line

R = TypeVar("R")
Json = dict[str, Any]
# What numbered records are called, by their numbers.
Keys = Mapping[Kind, Mapping[int, str]]
_SHOWN = 40
_PLAIN = Layout()
# Writes a value as JSON.
Writer = Callable[[Any, Keys], Any]


class Shape(NamedTuple):
    """How files hold the records of a type, worked out once for all of them.

    ``usual`` is what they are where a file is silent, by attribute. For each attribute
    ``written`` has its name, the value that goes without saying, and what makes JSON of
    others: texts are written as they are. ``order`` is that of the names.
    """

    usual: Mapping[str, Any]
    written: tuple[tuple[str, str, Any, Writer | None], ...]
    order: tuple[str, ...]


@once
def shape_of(record: type[Any]) -> Shape:
    """Return how files hold the records of a type."""
    layout, fields = layout_of(record), declared(record)
    order, must = ordered(layout.first, names_in(record)), needed(layout.first)
    always = {name for name, is_always in order if is_always}
    is_numbered = any(isinstance(each.kind, Numbered) for each in fields)
    usual, written = {}, []
    for each in fields:
        is_named = type(each.kind) not in _UNNAMED
        may_miss = is_named and each.name not in must
        usual[each.attribute] = each.default if may_miss else MISSING
        silent = each.default if is_named and each.name not in always else MISSING
        write = _writer(each, is_always=each.name in always)
        if each.name != "id" or not is_numbered:  # the number tells it
            name = each.name if is_named else ""
            written.append((each.attribute, name, silent, write))
    names = tuple(name for name, _ in order)
    return Shape({**usual, **layout.usual}, tuple(written), names)


@singledispatch
def checked(record: Any, _given: Fields) -> Any:
    """Return a record that was read; what is wrong with it as a whole is noted."""
    return record


@singledispatch
def shown(_record: Any, said: Json) -> Json:
    """Return what a file says of a record, by the names of the fields."""
    return said


def read(record: type[R], given: Fields) -> R:
    """Return the record that an object says; what is wrong with it is noted."""
    values, said = dict(shape_of(record).usual), given.raw
    for each in declared(record):
        default = values[each.attribute]
        if default is MISSING or said.get(each.name) is not None:
            values[each.attribute] = value(given, each.name, each.kind, default)
    found: R = checked(record(**values), given)
    return found


def value(given: Fields, name: str, kind: Any, default: Any = MISSING) -> Any:
    """Return what a field says; without a default it must say something."""
    found = None
    if given.raw.get(name) is not None or type(kind) in _UNNAMED:
        found = _READ[type(kind)](given, name, kind)
    if default is not MISSING:
        return default if found is None or (found == "" and default) else found
    if found is None or found == "":
        is_blank = found == "" and getattr(kind, "blank", True)
        reason = "This is empty." if found == "" else missing(kind)
        given.complain_of(() if is_blank else [(name, reason)])
    return blank(kind) if found is None else found


def _inline(given: Fields, _name: str, kind: Inline) -> Any:
    return read(kind.of, given)


def _numbered(given: Fields, _name: str, kind: Numbered) -> int:
    found: int = given.scene.known[kind.kind].get(given.identifier, 0)
    return found


def _record(given: Fields, name: str, kind: Record) -> Any:
    inner = given.inner(name)
    return read(kind.of, inner) if inner else None


def _records(given: Fields, name: str, kind: Records) -> tuple[Any, ...]:
    found = tuple(read(kind.of, each) for each in given.inners(name))
    if kind.by:
        given.note_repeated(name, (getattr(each, kind.by) for each in found), kind.says)
    return found


_READ: Mapping[type, Callable[[Fields, str, Any], Any]] = {
    **READ,
    Inline: _inline,
    Numbered: _numbered,
    Record: _record,
    Records: _records,
}
# They have no name of their own in a file.
_UNNAMED = {Inline, Numbered}


def written(record: Any, keys: Keys) -> Json:
    """Return what a file says of a record; what goes without saying is left out."""
    shape = shape_of(type(record))
    said: Json = {}
    for attribute, name, silent, write in shape.written:
        found = getattr(record, attribute)
        if silent is MISSING or found != silent:
            value = write(found, keys) if write and found is not None else found
            if name:
                said[name] = value
            else:
                said |= value
    said = shown(record, said)
    return {name: said[name] for name in shape.order if name in said}


def _writer(each: Declared, *, is_always: bool) -> Writer | None:
    kind = each.kind
    if isinstance(kind, Numbered):
        return partial(_numbers, kind=kind.kind, is_always=is_always)
    if isinstance(kind, Refers | RefersAll) and isinstance(kind.to, Kind):
        return partial(_names, kind=kind.to)
    return _TIMES.get(each.name) or _WRITE.get(type(kind))


def _numbers(found: int, keys: Keys, *, kind: Kind, is_always: bool) -> Json:
    """Return identifier and number; most identifiers say the number already."""
    key = keys[kind][found]
    is_said = number_in(key) == found and not is_always
    return {"id": key} if is_said else {"id": key, "number": found}


def _names(found: Any, keys: Keys, *, kind: Kind) -> Any:
    names = keys[kind]
    return [names[each] for each in found] if isinstance(found, tuple) else names[found]


def _moment(found: datetime, _keys: Keys) -> str:
    return f"{_wall(found.astimezone(UTC))}Z" if found.tzinfo else _wall(found)


def _wall(moment: datetime) -> str:
    """Return a time, with seconds only where it has some."""
    exact = "minutes" if not (moment.second or moment.microsecond) else "auto"
    return moment.replace(tzinfo=None).isoformat(timespec=exact)


def _exact(moment: datetime, _keys: Keys) -> str:
    return moment.astimezone(UTC).isoformat().replace("+00:00", "Z")


# What makes JSON of each kind, where its value is none. A choice is no member of an
# enumeration any more.
_WRITE: Mapping[type, Writer] = {
    Choice: lambda found, _: str(found),
    Choices: lambda found, _: [str(each) for each in found],
    Lines: lambda found, _: list(found),
    Counts: lambda found, _: list(found),
    RefersAll: lambda found, _: list(found),
    Day: lambda found, _: found.isoformat(),
    Moment: _moment,
    WallTime: _moment,
    Clock: lambda found, _: found.isoformat("minutes"),
    Record: written,
    Records: lambda found, keys: [written(each, keys) for each in found],
    Inline: written,
}
# Times that files have always shown in a way of their own.
_TIMES: Mapping[str, Writer] = {
    "submitted_at": _exact,
    "accepted_at": _exact,
    "settled_at": lambda found, _: found.isoformat(),
    "local_time": lambda found, _: found.isoformat(),
}


def layout_of(record: type[Any]) -> Layout:
    """Return how files show a record: it says so itself, or ``LAYOUTS`` does."""
    known = (LAYOUTS[each] for each in record.__mro__ if each in LAYOUTS)
    found: Layout = getattr(record, "LAYOUT", None) or next(known, _PLAIN)
    return found


@once
def names_in(record: type[Any]) -> tuple[str, ...]:
    """Return what files call the fields of a record."""
    found: dict[str, None] = {}
    for each in declared(record):
        if isinstance(each.kind, Inline):
            found |= dict.fromkeys(shape_of(each.kind.of).order)
        else:
            names = (
                ("id", "number") if isinstance(each.kind, Numbered) else (each.name,)
            )
            found |= dict.fromkeys(names)
    return tuple(found)


def unknown(given: Fields, record: type[Any], *others: str) -> list[str]:
    """Return the fields of an object that its record does not have."""
    known = {*names_in(record), "number", *others}
    return [normalise_line(name)[:_SHOWN] for name in given.raw if name not in known]


def refuse_unknown(given: Fields, record: type[Any]) -> None:
    """Note a problem of each field that the record does not have."""
    for name in unknown(given, record):
        given.complain(name, "I do not know this field.")


def doubt_unknown(given: Fields, record: type[Any], who: str, *others: str) -> None:
    """Note as a doubt each field that the record does not have: misspelt, perhaps."""
    given.scene.doubts.extend(
        f"{who}: I do not know the field {name}."
        for name in unknown(given, record, *others)
    )


def note_order(given: Fields, record: Any, first: str, *later: str) -> None:
    """Note what ends before it begins; the fields have the same names in the file."""
    for name in later:
        begins, ends = getattr(record, first), getattr(record, name)
        if begins and ends and ends < begins and not given.wrong & {first, name}:
            given.complain(name, ENDS_FIRST)

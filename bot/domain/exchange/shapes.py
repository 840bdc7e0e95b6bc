"""From an object of a file to a record and back, as the record is declared.

What a record's fields alone cannot say is ordinary code beside the record:
``@checked.register`` for what is particular when it is read, ``@shown.register`` when
it is written, ``lay_out`` for how files have always shown it.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import MISSING
from datetime import UTC, date, datetime, time
from functools import partial, singledispatch
from typing import Any, NamedTuple, TypeVar

from bot.domain.exchange.fields import READ, Fields, number_in
from bot.domain.records import (
    Choice,
    Choices,
    Clock,
    Count,
    Counts,
    Day,
    Declared,
    Flag,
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
from bot.domain.text import normalise_line

R = TypeVar("R")
Json = dict[str, Any]
# What numbered records are called, by their numbers.
Keys = Mapping[Kind, Mapping[int, str]]
# Writes a value as JSON.
Writer = Callable[[Any, Keys], Any]
# Stands in where a file does not say when; it is derived from something else then.
UNSAID = datetime(2000, 1, 1, tzinfo=UTC)
# Stand in for what a file does not say and must: that was noted.
_BLANKS: Mapping[type, Any] = {
    Count: 0,
    Day: date.min,
    Flag: False,
    Moment: UNSAID,
    Records: (),
    WallTime: UNSAID.replace(tzinfo=None),
    Clock: time(),
}
# They have no name of their own in a file.
_UNNAMED = {Inline, Numbered}
_SHOWN = 40
_LAYOUTS: dict[type[Any], tuple[str, Json]] = {object: ("", {})}


def lay_out(record: type[Any], first: str = "", /, **usual: Any) -> None:
    """Say how files have shown a record since the first of them, byte for byte.

    A field in ``first`` is always there, one with a "?" only when it says something;
    one with a "!" must say something. All others follow as they are declared, at the
    "*" or last, where they say something: a new field needs no word here. ``usual`` is
    what fields are where a file is silent.
    """
    _LAYOUTS[record] = first, usual


class Shape(NamedTuple):
    """How files hold the records of a type, worked out once for all of them.

    ``usual`` is what they are where a file is silent, by attribute. For each attribute
    ``written`` has its name, the value that goes without saying, and what makes JSON of
    others: texts are written as they are. ``order`` is that of the names.
    """

    usual: Mapping[str, Any]
    written: Sequence[tuple[str, str, Any, Writer | None]]
    order: Sequence[str]


@once
def shape_of(record: type[Any]) -> Shape:
    """Return how files hold the records of a type."""
    first, given = next(_LAYOUTS[each] for each in record.__mro__ if each in _LAYOUTS)
    marks = {each.rstrip("?!"): each[-1] for each in first.split()}
    is_numbered = any(isinstance(each.kind, Numbered) for each in declared(record))
    usual, written = {}, []
    for each in declared(record):
        name = "" if type(each.kind) in _UNNAMED else each.name
        mark = marks.get(each.name, "?")
        usual[each.attribute] = each.default if name and mark != "!" else MISSING
        silent = each.default if name and mark == "?" else MISSING
        if each.name != "id" or not is_numbered:  # the number tells it
            write = _writer(each, is_always=mark != "?")
            written.append((each.attribute, name, silent, write))
    order = [*(marks | {"*": ""})]
    at = order.index("*")
    order[at : at + 1] = [name for name in names_in(record) if name not in marks]
    return Shape(usual | given, written, order)


@once
def names_in(record: type[Any]) -> tuple[str, ...]:
    """Return what files call the fields of a record."""
    found: list[str] = []
    for each in declared(record):
        if isinstance(each.kind, Inline):
            found += shape_of(each.kind.of).order
        elif isinstance(each.kind, Numbered):
            found += "id", "number"
        else:
            found.append(each.name)
    return tuple(dict.fromkeys(found))


@singledispatch
def checked(record: Any, _given: Fields) -> Any:
    """Return a record that was read; what is wrong with it as a whole is noted."""
    return record


def runs(record: type[Any], begin: str, *ends: str) -> None:
    """Say that a record is in order where it does not end before it begins."""

    @checked.register(record)
    def _in_order(found: Any, given: Fields) -> Any:
        given.note_order(found, begin, *ends)
        return found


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
    if found == "" and not getattr(kind, "blank", True):
        given.complain_of({name: "This is empty."})
    if found is not None:
        return found
    if isinstance(kind, Choice):
        choose = f"Choose one of: {', '.join(kind.of)}."
        given.complain_of({name: f"This is missing. {choose}"})
        return next(iter(kind.of))
    given.complain_of({name: "This is missing."})
    return _BLANKS.get(type(kind), "")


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
    Inline: lambda given, _, kind: read(kind.of, given),
    Numbered: lambda given, _, of: given.scene.known[of.kind].get(given.identifier, 0),
    Record: _record,
    Records: _records,
}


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
    """Return a time, with seconds only where it has some."""
    exact = "auto" if found.second or found.microsecond else "minutes"
    moment = found.astimezone(UTC) if found.tzinfo else found
    return moment.isoformat(timespec=exact).replace("+00:00", "Z")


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


def _unknown(given: Fields, record: type[Any], *others: str) -> list[str]:
    """Return the fields of an object that its record does not have."""
    known = {*names_in(record), "number", *others}
    return [normalise_line(name)[:_SHOWN] for name in given.raw if name not in known]


def refuse_unknown(given: Fields, record: type[Any]) -> None:
    """Note a problem of each field that the record does not have."""
    for name in _unknown(given, record):
        given.complain(name, "I do not know this field.")


def doubt_unknown(given: Fields, record: type[Any], who: str, *others: str) -> None:
    """Note as a doubt each field that the record does not have: misspelt, perhaps."""
    given.scene.doubts.extend(
        f"{who}: I do not know the field {name}."
        for name in _unknown(given, record, *others)
    )

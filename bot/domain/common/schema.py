"""Convert between JSON objects and records, driven by the records' declarations.

Anything that declarations cannot express is registered beside the record:
``@checked.register`` for validation, ``@shown.register`` for serialisation, and
``field_order`` for the established field order.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import MISSING
from datetime import UTC, date, datetime, time
from functools import partial, singledispatch
from typing import Any, NamedTuple, TypeVar

from bot.domain.common.json_fields import READERS, ObjectReader, number_in
from bot.domain.common.records import (
    Day,
    EnumField,
    FieldSpec,
    Flag,
    Inline,
    IntegerField,
    IntegerList,
    MultiChoiceField,
    NestedRecord,
    NestedRecords,
    Numbered,
    ReferenceField,
    ReferenceList,
    TextList,
    TimeOfDay,
    Timestamp,
    WallTime,
    cache_by_type,
    declared_fields,
)
from bot.domain.common.references import RecordKind
from bot.domain.common.text import normalise_line

R = TypeVar("R")
Json = dict[str, Any]
# The identifiers of numbered records, by kind and number.
RecordIds = Mapping[RecordKind, Mapping[int, str]]
# Converts a value to JSON.
Writer = Callable[[Any, RecordIds], Any]
# Placeholder for a missing timestamp, which is then derived from other fields.
MISSING_TIME = datetime(2000, 1, 1, tzinfo=UTC)
# Placeholders for missing required fields, used after the error has been recorded.
_PLACEHOLDERS: Mapping[type, Any] = {
    IntegerField: 0,
    Day: date.min,
    Flag: False,
    Timestamp: MISSING_TIME,
    NestedRecords: (),
    WallTime: MISSING_TIME.replace(tzinfo=None),
    TimeOfDay: time(),
}
# Kinds that have no key of their own in a file.
_UNNAMED = {Inline, Numbered}
_MAX_KEY_LENGTH = 40
_LAYOUTS: dict[type[Any], tuple[str, Json]] = {object: ("", {})}


def field_order(record: type[Any], first: str = "", /, **usual: Any) -> None:
    """Declare a record's field order, so that exports stay identical byte for byte.

    Fields listed in ``first`` are always written. A "?" suffix omits the field when it
    has its default, and "!" makes it required on import. Unlisted fields follow in
    declaration order, at the "*" or at the end, and are omitted when they have their
    default, so new fields need not be listed. ``usual`` supplies defaults for fields
    missing from a file.
    """
    _LAYOUTS[record] = first, usual


class Schema(NamedTuple):
    """The precomputed JSON layout of a record type.

    ``usual`` holds the import default of each attribute. ``serialise`` lists each
    attribute with its key, the value that is omitted on export, and its converter (None
    for text). ``order`` is the order of the keys.
    """

    usual: Mapping[str, Any]
    written: Sequence[tuple[str, str, Any, Writer | None]]
    order: Sequence[str]


@cache_by_type
def schema_of(record: type[Any]) -> Schema:
    """Return the JSON layout of a record type."""
    first, overrides = next(
        _LAYOUTS[each] for each in record.__mro__ if each in _LAYOUTS
    )
    marks = {each.rstrip("?!"): each[-1] for each in first.split()}
    is_numbered = any(
        isinstance(each.kind, Numbered) for each in declared_fields(record)
    )
    usual, written = {}, []
    for each in declared_fields(record):
        name = "" if type(each.kind) in _UNNAMED else each.name
        mark = marks.get(each.name, "?")
        usual[each.attribute] = each.default if name and mark != "!" else MISSING
        omitted = each.default if name and mark == "?" else MISSING
        if each.name != "id" or not is_numbered:  # the id is written with the number
            write = _writer(each, is_always=mark != "?")
            written.append((each.attribute, name, omitted, write))
    order = [*(marks | {"*": ""})]
    at = order.index("*")
    order[at : at + 1] = [name for name in json_keys(record) if name not in marks]
    return Schema(usual | overrides, written, order)


@cache_by_type
def json_keys(record: type[Any]) -> tuple[str, ...]:
    """Return the JSON keys of a record type."""
    names: list[str] = []
    for each in declared_fields(record):
        if isinstance(each.kind, Inline):
            names += schema_of(each.kind.of).order
        elif isinstance(each.kind, Numbered):
            names += "id", "number"
        else:
            names.append(each.name)
    return tuple(dict.fromkeys(names))


@singledispatch
def validate_record(record: Any, _given: ObjectReader) -> Any:
    """Validate a parsed record as a whole, recording any errors, and return it."""
    return record


def require_date_order(record: type[Any], begin: str, *ends: str) -> None:
    """Register a check that a record does not end before it begins."""

    @validate_record.register(record)
    def _in_order(parsed: Any, reader: ObjectReader) -> Any:
        reader.check_order(parsed, begin, *ends)
        return parsed


@singledispatch
def customise_export(_record: Any, json: Json) -> Json:
    """Adjust a record's serialised fields before export."""
    return json


def read(record: type[R], given: ObjectReader) -> R:
    """Parse an object into a record, recording any errors."""
    values, raw = dict(schema_of(record).usual), given.raw
    for each in declared_fields(record):
        default = values[each.attribute]
        if default is MISSING or raw.get(each.name) is not None:
            values[each.attribute] = read_field(given, each.name, each.kind, default)
    parsed: R = validate_record(record(**values), given)
    return parsed


def read_field(
    reader: ObjectReader, name: str, kind: Any, default: Any = MISSING
) -> Any:
    """Parse one field, which is required unless it has a default."""
    parsed = None
    if reader.raw.get(name) is not None or type(kind) in _UNNAMED:
        parsed = _READ[type(kind)](reader, name, kind)
    if default is not MISSING:
        return default if parsed is None or (parsed == "" and default) else parsed
    if parsed == "" and not getattr(kind, "blank", True):
        reader.add_errors({name: "This is empty."})
    if parsed is not None:
        return parsed
    if isinstance(kind, EnumField):
        choose = f"Choose one of: {', '.join(kind.of)}."
        reader.add_errors({name: f"This is missing. {choose}"})
        return next(iter(kind.of))
    reader.add_errors({name: "This is missing."})
    return _PLACEHOLDERS.get(type(kind), "")


def _record(reader: ObjectReader, name: str, kind: NestedRecord) -> Any:
    inner = reader.child(name)
    return read(kind.of, inner) if inner else None


def _records(reader: ObjectReader, name: str, kind: NestedRecords) -> tuple[Any, ...]:
    records = tuple(read(kind.of, each) for each in reader.children(name))
    if kind.by:
        reader.check_unique(
            name, (getattr(each, kind.by) for each in records), kind.says
        )
    return records


_READ: Mapping[type, Callable[[ObjectReader, str, Any], Any]] = {
    **READERS,
    Inline: lambda given, _, kind: read(kind.of, given),
    Numbered: lambda given, _, of: given.scene.known[of.kind].get(given.identifier, 0),
    NestedRecord: _record,
    NestedRecords: _records,
}


def serialise(record: Any, keys: RecordIds) -> Json:
    """Serialise a record, omitting default values."""
    shape = schema_of(type(record))
    data: Json = {}
    for attribute, name, omitted, write in shape.written:
        current = getattr(record, attribute)
        if omitted is MISSING or current != omitted:
            value = write(current, keys) if write and current is not None else current
            if name:
                data[name] = value
            else:
                data |= value
    data = customise_export(record, data)
    return {name: data[name] for name in shape.order if name in data}


def _writer(each: FieldSpec, *, is_always: bool) -> Writer | None:
    kind = each.kind
    if isinstance(kind, Numbered):
        return partial(_numbers, kind=kind.kind, is_always=is_always)
    if isinstance(kind, ReferenceField | ReferenceList) and isinstance(
        kind.to, RecordKind
    ):
        return partial(_names, kind=kind.to)
    return _TIMES.get(each.name) or _WRITE.get(type(kind))


def _numbers(
    number: int, keys: RecordIds, *, kind: RecordKind, is_always: bool
) -> Json:
    """Return the id, plus the number if it is required or the id does not end in it."""
    key = keys[kind][number]
    is_implied = number_in(key) == number and not is_always
    return {"id": key} if is_implied else {"id": key, "number": number}


def _names(numbers: Any, keys: RecordIds, *, kind: RecordKind) -> Any:
    names = keys[kind]
    return (
        [names[each] for each in numbers]
        if isinstance(numbers, tuple)
        else names[numbers]
    )


def _moment(timestamp: datetime, _keys: RecordIds) -> str:
    """Format a timestamp, with seconds only if they are not zero."""
    exact = "auto" if timestamp.second or timestamp.microsecond else "minutes"
    moment = timestamp.astimezone(UTC) if timestamp.tzinfo else timestamp
    return moment.isoformat(timespec=exact).replace("+00:00", "Z")


def _exact(moment: datetime, _keys: RecordIds) -> str:
    return moment.astimezone(UTC).isoformat().replace("+00:00", "Z")


# Converters for kinds whose values are not already JSON. Enum members become plain
# strings.
_WRITE: Mapping[type, Writer] = {
    EnumField: lambda found, _: str(found),
    MultiChoiceField: lambda found, _: [str(each) for each in found],
    TextList: lambda found, _: list(found),
    IntegerList: lambda found, _: list(found),
    ReferenceList: lambda found, _: list(found),
    Day: lambda found, _: found.isoformat(),
    Timestamp: _moment,
    WallTime: _moment,
    TimeOfDay: lambda found, _: found.isoformat("minutes"),
    NestedRecord: serialise,
    NestedRecords: lambda found, keys: [serialise(each, keys) for each in found],
    Inline: serialise,
}
# Timestamps with an established format of their own.
_TIMES: Mapping[str, Writer] = {
    "submitted_at": _exact,
    "accepted_at": _exact,
    "settled_at": lambda found, _: found.isoformat(),
    "local_time": lambda found, _: found.isoformat(),
}


def _unknown(reader: ObjectReader, record: type[Any], *others: str) -> list[str]:
    """Return the keys of an object that its record type does not declare."""
    declared_names = {*json_keys(record), "number", *others}
    return [
        normalise_line(name)[:_MAX_KEY_LENGTH]
        for name in reader.raw
        if name not in declared_names
    ]


def reject_unknown(reader: ObjectReader, record: type[Any]) -> None:
    """Record an error for each undeclared key."""
    for name in _unknown(reader, record):
        reader.add_error(name, "Unknown field.")


def warn_unknown(
    reader: ObjectReader, record: type[Any], who: str, *others: str
) -> None:
    """Record a warning for each undeclared key, which may be a typo."""
    reader.scene.doubts.extend(
        f"{who}: unknown field {name}." for name in _unknown(reader, record, *others)
    )


SCHEMA_VERSION = "1.0"


# Register entries that a partial export refers to; imported only if the group lacks
# them.
REFERS_TO = "refers_to"

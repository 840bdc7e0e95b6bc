"""Convert between JSON objects and records, driven by the records' declarations.

Anything that declarations cannot express is registered beside the record:
``@validate_record.register`` for validation, ``@customise_export.register`` for
serialisation, and ``field_order`` for the established field order.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import MISSING
from datetime import UTC, date, datetime, time
from functools import partial, singledispatch
from typing import Any, NamedTuple

from bot.domain.common.files.json_fields import READERS, ObjectReader, number_in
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

    ``defaults`` holds the import default of each attribute. ``writers`` lists each
    attribute with its key, the value that is omitted on export, and its converter (None
    for text). ``order`` is the order of the keys.
    """

    defaults: Mapping[str, Any]
    writers: Sequence[tuple[str, str, Any, Writer | None]]
    order: Sequence[str]


@cache_by_type
def schema_of(record: type[Any]) -> Schema:
    """Return the JSON layout of a record type."""
    first, overrides = next(
        _LAYOUTS[base] for base in record.__mro__ if base in _LAYOUTS
    )
    marks = {key.rstrip("?!"): key[-1] for key in first.split()}
    is_numbered = any(
        isinstance(spec.kind, Numbered) for spec in declared_fields(record)
    )
    defaults = {}
    writers = []
    for spec in declared_fields(record):
        name = "" if type(spec.kind) in _UNNAMED else spec.name
        mark = marks.get(spec.name, "?")
        defaults[spec.attribute] = spec.default if name and mark != "!" else MISSING
        omitted = spec.default if name and mark == "?" else MISSING
        if spec.name != "id" or not is_numbered:  # the id is written with the number
            write = _writer(spec, is_always=mark != "?")
            writers.append((spec.attribute, name, omitted, write))
    order = [*(marks | {"*": ""})]
    at = order.index("*")
    order[at : at + 1] = [name for name in json_keys(record) if name not in marks]
    return Schema(defaults | overrides, writers, order)


@cache_by_type
def json_keys(record: type[Any]) -> tuple[str, ...]:
    """Return the JSON keys of a record type."""
    names: list[str] = []
    for spec in declared_fields(record):
        if isinstance(spec.kind, Inline):
            names += schema_of(spec.kind.of).order
        elif isinstance(spec.kind, Numbered):
            names += "id", "number"
        else:
            names.append(spec.name)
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


def read[R](record: type[R], given: ObjectReader) -> R:
    """Parse an object into a record, recording any errors."""
    values = dict(schema_of(record).defaults)
    raw = given.raw
    for spec in declared_fields(record):
        default = values[spec.attribute]
        if default is MISSING or raw.get(spec.name) is not None:
            values[spec.attribute] = read_field(given, spec.name, spec.kind, default)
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
    records = tuple(read(kind.of, child) for child in reader.children(name))
    if kind.by:
        reader.check_unique(
            name, (getattr(record, kind.by) for record in records), kind.says
        )
    return records


_READ: Mapping[type, Callable[[ObjectReader, str, Any], Any]] = {
    **READERS,
    Inline: lambda given, _, kind: read(kind.of, given),
    Numbered: lambda given, _, of: given.context.known[of.kind].get(
        given.identifier, 0
    ),
    NestedRecord: _record,
    NestedRecords: _records,
}


def serialise(record: Any, keys: RecordIds) -> Json:
    """Serialise a record, omitting default values."""
    schema = schema_of(type(record))
    data: Json = {}
    for attribute, name, omitted, write in schema.writers:
        current = getattr(record, attribute)
        if omitted is MISSING or current != omitted:
            value = write(current, keys) if write and current is not None else current
            if name:
                data[name] = value
            else:
                data |= value
    data = customise_export(record, data)
    return {name: data[name] for name in schema.order if name in data}


def _writer(spec: FieldSpec, *, is_always: bool) -> Writer | None:
    kind = spec.kind
    if isinstance(kind, Numbered):
        return partial(_write_number, kind=kind.kind, is_always=is_always)
    if isinstance(kind, ReferenceField | ReferenceList) and isinstance(
        kind.to, RecordKind
    ):
        return partial(_write_ids, kind=kind.to)
    return _TIMES.get(spec.name) or _WRITE.get(type(kind))


def _write_number(
    number: int, keys: RecordIds, *, kind: RecordKind, is_always: bool
) -> Json:
    """Return the id, plus the number if it is required or the id does not end in it."""
    key = keys[kind][number]
    is_implied = number_in(key) == number and not is_always
    return {"id": key} if is_implied else {"id": key, "number": number}


def _write_ids(numbers: Any, keys: RecordIds, *, kind: RecordKind) -> Any:
    names = keys[kind]
    return (
        [names[number] for number in numbers]
        if isinstance(numbers, tuple)
        else names[numbers]
    )


def _format_time(timestamp: datetime, _keys: RecordIds) -> str:
    """Format a timestamp, with seconds only if they are not zero."""
    timespec = "auto" if timestamp.second or timestamp.microsecond else "minutes"
    moment = timestamp.astimezone(UTC) if timestamp.tzinfo else timestamp
    return moment.isoformat(timespec=timespec).replace("+00:00", "Z")


def _format_exact_time(moment: datetime, _keys: RecordIds) -> str:
    return moment.astimezone(UTC).isoformat().replace("+00:00", "Z")


# Converters for kinds whose values are not already JSON. Enum members become plain
# strings.
_WRITE: Mapping[type, Writer] = {
    EnumField: lambda value, _: str(value),
    MultiChoiceField: lambda value, _: [str(item) for item in value],
    TextList: lambda value, _: list(value),
    IntegerList: lambda value, _: list(value),
    ReferenceList: lambda value, _: list(value),
    Day: lambda value, _: value.isoformat(),
    Timestamp: _format_time,
    WallTime: _format_time,
    TimeOfDay: lambda value, _: value.isoformat("minutes"),
    NestedRecord: serialise,
    NestedRecords: lambda value, keys: [serialise(item, keys) for item in value],
    Inline: serialise,
}
# Timestamps with an established format of their own.
_TIMES: Mapping[str, Writer] = {
    "submitted_at": _format_exact_time,
    "accepted_at": _format_exact_time,
    "settled_at": lambda value, _: value.isoformat(),
    "local_time": lambda value, _: value.isoformat(),
}


def _unknown_keys(reader: ObjectReader, record: type[Any], *others: str) -> list[str]:
    """Return the keys of an object that its record type does not declare."""
    declared_names = {*json_keys(record), "number", *others}
    return [
        normalise_line(name)[:_MAX_KEY_LENGTH]
        for name in reader.raw
        if name not in declared_names
    ]


def reject_unknown(reader: ObjectReader, record: type[Any]) -> None:
    """Record an error for each undeclared key."""
    for name in _unknown_keys(reader, record):
        reader.add_error(name, "Unknown field.")


def warn_unknown(
    reader: ObjectReader, record: type[Any], subject: str, *others: str
) -> None:
    """Record a warning for each undeclared key, which may be a typo."""
    reader.context.warnings.extend(
        f"{subject}: unknown field {name}."
        for name in _unknown_keys(reader, record, *others)
    )


SCHEMA_VERSION = "1.0"


# Register entries that a partial export refers to; imported only if the group lacks
# them.
REFERS_TO = "refers_to"

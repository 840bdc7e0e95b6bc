"""Map record fields to table columns, by name or by declared column.

A reference field may map to a foreign key column. Resolving it needs the group's
identifiers, so that is left to the caller or to ``exchange/rows.py``.
"""

from collections.abc import Collection
from dataclasses import Field, asdict, fields
from typing import Any, NamedTuple

from sqlalchemy import JSON

from bot.domain.common.records import (
    DbColumn,
    NestedRecord,
    NestedRecords,
    ReferenceField,
    annotations_of,
    cache_by_type,
)

# Columns that the row manages itself.
_MANAGED_COLUMNS = {"id", "version"}


class ColumnBinding(NamedTuple):
    """A field with its column and, if declared, its kind.

    ``is_link`` marks a foreign key. In JSON columns, tuples are stored as lists and
    records as objects.
    """

    field: str
    column: str
    kind: Any
    is_link: bool
    is_json: bool


@cache_by_type
def column_bindings(record: type[Any], table: type[Any]) -> tuple[ColumnBinding, ...]:
    """Return how a record's fields map to a table or another record type."""
    return tuple(filter(None, (_binding(field, table) for field in fields(record))))


def _binding(field: Field[Any], table: Any) -> ColumnBinding | None:
    names = []
    kind = None
    for annotation in annotations_of(field):
        if isinstance(annotation, DbColumn):
            names.append(annotation.name)
        elif kind is None:
            kind = annotation
    names += [f"{field.name}_id"] if isinstance(kind, ReferenceField) else []
    columns = table.__table__.c if hasattr(table, "__table__") else None
    if columns is not None and field.name not in columns and hasattr(table, "_fields"):
        names.insert(0, field.name)  # the query may already have resolved the reference
    column = next((n for n in (*names, field.name) if hasattr(table, n)), None)
    if column is None:
        return None
    stored = None if columns is None else columns.get(column)
    is_id = column != field.name or (stored is not None and bool(stored.foreign_keys))
    is_json = stored is not None and isinstance(stored.type, JSON)
    return ColumnBinding(
        field.name, column, kind, isinstance(kind, ReferenceField) and is_id, is_json
    )


def record_of[T](kind: type[T], /, *rows: Any, **others: Any) -> T:
    """Build a record from one or more rows; earlier rows take precedence.

    ``others`` supplies or overrides fields.
    """
    values: dict[str, Any] = {}
    for row in reversed(rows):
        for field, column, field_kind, is_link, is_json in column_bindings(
            kind, type(row)
        ):
            if not is_link:
                value = getattr(row, column)
                values[field] = read(value, field_kind) if is_json else value
    return kind(**values | others)


def values_of(
    record: Any, table: type[Any], *, leave: Collection[str] = ()
) -> dict[str, Any]:
    """Convert a record to column values, except for the fields in ``leave``."""
    return {
        binding.column: _to_column_value(getattr(record, binding.field))
        for binding in column_bindings(type(record), table)
        if not (
            binding.is_link
            or binding.column in _MANAGED_COLUMNS
            or binding.field in leave
        )
    }


def read(value: Any, kind: Any) -> Any:
    """Convert a JSON column's value to the record's field type."""
    if isinstance(value, list):
        is_plain = not isinstance(kind, NestedRecords)
        return tuple(value if is_plain else (kind.of(**item) for item in value))
    is_json = isinstance(kind, NestedRecord) and isinstance(value, dict)
    return kind.of(**value) if is_json else value


def _to_column_value(value: Any) -> Any:
    if isinstance(value, tuple):
        return [_to_column_value(item) for item in value]
    return asdict(value) if hasattr(value, "__dataclass_fields__") else value

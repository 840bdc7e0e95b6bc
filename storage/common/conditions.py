"""Query filters given as keyword arguments named after columns.

A value means equality, None means IS NULL, and a collection means IN. ``Not``,
``After`` and ``Before`` express the other comparisons.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

import sqlalchemy as sa

# Filters without their values, used as a statement cache key: column, comparison and
# arity.
FilterShape = tuple[tuple[str, type | None, int], ...]
_NONE, _ONE, _MANY = range(3)


@dataclass(frozen=True, slots=True)
class _Comparison:
    value: Any


class Not(_Comparison):
    """Not equal to a value, or not in a collection."""


class After(_Comparison):
    """Greater than."""


class Before(_Comparison):
    """Less than."""


def split_filters(where: Mapping[str, Any]) -> tuple[FilterShape, dict[str, Any]]:
    """Split filters into the statement's shape and its bound parameters."""
    shape = []
    values = {}
    for name, condition in where.items():
        comparison = None
        value = condition
        if isinstance(condition, _Comparison):
            comparison = type(condition)
            value = condition.value
        if value is None:
            arity = _NONE
        elif isinstance(value, Collection) and not isinstance(value, str):
            arity = _MANY
            values[f"where_{name}"] = [*value]
        else:
            arity = _ONE
            values[f"where_{name}"] = value
        shape.append((name, comparison, arity))
    return tuple(shape), values


def conditions(columns: Any, shape: FilterShape) -> Iterator[sa.ColumnElement[bool]]:
    """Yield the SQL expressions for a filter shape."""
    for name, comparison, count in shape:
        column = columns[name]
        value: Any = (
            sa.bindparam(f"where_{name}", expanding=count == _MANY) if count else None
        )
        if comparison in {After, Before}:
            yield column > value if comparison is After else column < value
        else:
            matches = column.in_(value) if count == _MANY else column == value
            yield ~matches if comparison is Not else matches


def one_of(column: Any, values: Iterable[Any]) -> sa.ColumnElement[bool]:
    """Return the equivalent of IN, which would be re-rendered on every execution."""
    return sa.or_(sa.false(), *(column == value for value in values))

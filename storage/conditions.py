"""Which rows are meant, said with the names of columns.

A value is what the column has to be, None that it is empty, several values that it is
one of them. ``Not``, ``After`` and ``Before`` say the rest.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

import sqlalchemy as sa

# Conditions without their values: the column, how it is compared, and with how many.
Shape = tuple[tuple[str, type | None, int], ...]
_NONE, _ONE, _MANY = range(3)


@dataclass(frozen=True, slots=True)
class _Compared:
    value: Any


class Not(_Compared):
    """Anything but this, or these."""


class After(_Compared):
    """Later, or more."""


class Before(_Compared):
    """Earlier, or less."""


def bound(where: Mapping[str, Any]) -> tuple[Shape, dict[str, Any]]:
    """Part conditions into what makes the statement, and what it is run with."""
    shape, values = [], {}
    for name, said in where.items():
        how, value = (
            (type(said), said.value) if isinstance(said, _Compared) else (None, said)
        )
        is_many = isinstance(value, Collection) and not isinstance(value, str)
        shape.append(
            (name, how, _NONE if value is None else _MANY if is_many else _ONE)
        )
        if value is not None:
            values[f"where_{name}"] = [*value] if is_many else value
    return tuple(shape), values


def conditions(columns: Any, shape: Shape) -> Iterator[sa.ColumnElement[bool]]:
    """Yield them in SQL."""
    for name, how, count in shape:
        column = columns[name]
        value: Any = (
            sa.bindparam(f"where_{name}", expanding=count == _MANY) if count else None
        )
        if how in {After, Before}:
            yield column > value if how is After else column < value
        else:
            is_it = column.in_(value) if count == _MANY else column == value
            yield ~is_it if how is Not else is_it


def one_of(column: Any, values: Iterable[Any]) -> sa.ColumnElement[bool]:
    """Return the same as IN, which is written anew each time its statement runs."""
    return sa.or_(sa.false(), *(column == value for value in values))

"""Reusable queries with cached statements.

Building a statement and ORM objects takes several times as long as the database needs
to run it, so each statement is built once per combination of filters:

    _POLLS = TableQuery(Poll, PollRow, meeting=(PollRow.meeting_id, MeetingRow.number))
    _POLLS.all(session, sig_id=1, state=[OPEN, CLOSED], meeting=Not(None))
"""

from collections import defaultdict, namedtuple
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import is_dataclass
from functools import cache, cached_property, partial, wraps
from typing import Any, cast

import sqlalchemy as sa
from sqlmodel import Session

from bot.domain.common.errors import NotFoundError
from storage.common.conditions import FilterShape, conditions, split_filters
from storage.common.mapping import record_of
from storage.common.statements import lock_rows

# A named tuple of a table's columns and any that its query adds.
Row = Any
# The session.info key of the result cache, set for transactions that read a single
# snapshot.
RESULT_CACHE = "answers"
# A literal, because PostgreSQL re-plans a statement with a parameterised limit every
# time.
ONE = sa.literal_column("1", sa.Integer)


class TableQuery[R]:
    """A query on one table; ``make`` is a record type or a row converter.

    ``order`` lists columns, with a minus for descending; ties are broken by primary
    key. Each ``also`` entry follows foreign keys to a column or to a whole row.
    """

    def __init__(
        self,
        make: Callable[..., R],
        table: Any,
        /,
        order: str = "",
        **also: Sequence[Any],
    ) -> None:
        kind: Any = make
        self._make: Callable[..., R] = (
            partial(record_of, kind) if is_dataclass(make) else make
        )
        self._table: sa.Table = table.__table__
        self._order = order
        self._also = also
        self._statement = cache(self._make_statement)

    def all(self, session: Session, **where: Any) -> tuple[R, ...]:
        """Return the records that match the filters."""
        return tuple(map(self._make, self.rows(session, **where)))

    def first(self, session: Session, **where: Any) -> R | None:
        """Return the first matching record, or None."""
        return next(map(self._make, self._run(session, where, is_first=True)), None)

    def one(self, session: Session, missing: str, **where: Any) -> R:
        """Return the first match, or raise ``NotFoundError(missing)``."""
        return self._make(
            first_or_raise([*self._run(session, where, is_first=True)], missing)
        )

    def by(
        self, session: Session, name: str, /, **where: Any
    ) -> Mapping[Any, tuple[R, ...]]:
        """Group the matching records by a column; missing keys give an empty tuple."""
        grouped: defaultdict[Any, tuple[R, ...]] = defaultdict(tuple)
        for row in self.rows(session, **where):
            grouped[getattr(row, name)] += (self._make(row),)
        return grouped

    def rows(self, session: Session, **where: Any) -> list[Row]:
        """Return raw rows, for records that need more than their own row."""
        return [*self._run(session, where, is_first=False)]

    def of(self, values: Sequence[Any]) -> R:
        """Build a record from a full row returned by another statement."""
        return self._make(self._row_types[0]._make(values))

    def _run(
        self, session: Session, where: Mapping[str, Any], *, is_first: bool
    ) -> Iterator[Row]:
        row_type, *others = self._row_types
        for values in _execute(
            session, partial(self._statement, is_first=is_first), where
        ):
            end = len(row_type._fields) - len(others)
            parts = [*values[:end]]
            for other in others:
                start = end
                end = end + len(other._fields)
                parts.append(other._make(values[start:end]))
            yield row_type._make(parts)

    @cached_property
    def _row_types(self) -> Sequence[Any]:
        ends = {name: path[-1] for name, path in self._also.items()}
        tables = {name: end for name, end in ends.items() if hasattr(end, "__table__")}
        names = [*(name for name in ends if name not in tables), *tables]
        return [
            _row_type(self._table, names),
            *(_row_type(table.__table__) for table in tables.values()),
        ]

    def _make_statement(self, shape: FilterShape, *, is_first: bool) -> sa.Executable:
        columns = dict(self._table.c.items())
        row_columns = list[Any]()
        joined: sa.FromClause = self._table
        reached: dict[tuple[str, ...], sa.FromClause] = {(): self._table}
        for name, (*links, end) in self._also.items():
            path: tuple[str, ...] = ()
            for link in links:
                start = reached[path]
                path = (*path, link.key)
                if path not in reached:
                    (key,) = link.foreign_keys
                    other = reached[path] = key.column.table.alias()
                    joined = joined.outerjoin(other, other.c.id == start.c[link.key])
            if hasattr(end, "__table__"):
                row_columns += reached[path].c
            else:
                columns[name] = reached[path].c[end.key]
        query = sa.select(*columns.values(), *row_columns).select_from(joined)
        order = [
            columns[term[1:]].desc() if term[0] == "-" else columns[term]
            for term in self._order.split()
        ]
        query = query.where(*conditions(columns, shape))
        return query.order_by(*order, *self._table.primary_key).limit(
            ONE if is_first else None
        )


class Repository[R]:
    """Access to a table's records within a group, identified by the column ``key``.

    ``load`` returns the records that match filters. ``missing`` is the not-found
    message, with braces for the key.
    """

    def __init__(
        self,
        table: Any,
        load: Callable[..., Sequence[R]],
        missing: str,
        key: str = "id",
    ) -> None:
        self.table = table
        self.missing = missing
        self._load = load
        self._key = key

    def all(self, session: Session, sig_id: int, **where: Any) -> tuple[R, ...]:
        """Return the group's records that match the filters."""
        return tuple(self._load(session, sig_id=sig_id, **where))

    def first(self, session: Session, sig_id: int, **where: Any) -> R | None:
        """Return the first match, such as the record from an earlier submission."""
        return next(iter(self.all(session, sig_id, **where)), None)

    def get(self, session: Session, sig_id: int, key: int) -> R:
        """Return a record by key, or raise ``NotFoundError``."""
        matches = self.all(session, sig_id, **{self._key: key})
        return first_or_raise(matches, self.missing.format(key))

    def lock(self, session: Session, sig_id: int, key: int) -> R:
        """Like ``get``, but lock the row until the transaction ends.

        Concurrent callers are serialised, so the second sees the first one's changes.
        """
        lock_rows(session, self.table, shared=False, sig_id=sig_id, **{self._key: key})
        return self.get(session, sig_id, key)


def cached_in_reads[Loader: Callable[..., object]](load: Loader) -> Loader:
    """Cache a loader's result, which must be immutable, for a read transaction."""

    @wraps(load)
    def cached(session: Session, *args: object, **kwargs: object) -> object:
        results = session.info.get(RESULT_CACHE, {})
        key = (load, repr(args), repr(kwargs))
        if key not in results:
            results[key] = load(session, *args, **kwargs)
        return results[key]

    return cast("Loader", cached)


def linked[R](link: Any, name: R) -> TableQuery[R]:
    """Return a query for the names linked by ``add_links``, filterable by group."""
    to: Any = name
    ends = {"to": (link, to), "sig_id": (link, to.class_.sig_id)}
    return TableQuery(lambda row: row.to, link.class_, "position", **ends)


def through(link: Any, *targets: Any) -> dict[str, Any]:
    """Return ``also`` paths to columns of the row that a foreign key refers to."""
    return {target.key: (link, target) for target in targets}


def first_or_raise[R](found: Sequence[R], missing: str) -> R:
    """Return the first result, or raise ``NotFoundError(missing)``."""
    if not found:
        raise NotFoundError(missing)
    return found[0]


def column[R](session: Session, of: R, /, **where: Any) -> list[R]:
    """Return one column of the matching rows, in primary key order."""
    return [value for (value,) in columns(session, of, **where)]


def pairs[K, R](
    session: Session, key: K | None, value: R, /, **where: Any
) -> dict[K, R]:
    """Return one column keyed by another, skipping null keys."""
    rows = columns(session, key, value, **where)
    return {k: v for k, v in rows if k is not None}


def columns(session: Session, *wanted: Any, **where: Any) -> Sequence[Row]:
    """Return some columns of the matching rows, in primary key order."""
    names = tuple(target.key for target in wanted)
    return _execute(
        session, partial(_columns, wanted[0].class_.__table__, names), where
    )


@cache
def _columns(
    table: sa.Table, names: tuple[str, ...], shape: FilterShape
) -> sa.Executable:
    query = sa.select(*(table.c[name] for name in names))
    return query.where(*conditions(table.c, shape)).order_by(*table.primary_key)


def _execute(
    session: Session,
    statement: Callable[[FilterShape], sa.Executable],
    where: Mapping[str, Any],
) -> Sequence[Row]:
    if any(value in ([], ()) for value in where.values()):
        return ()  # IN with an empty list matches nothing
    shape, values = split_filters(where)
    compiled = statement(shape)
    results = session.info.get(RESULT_CACHE, {})
    key = (compiled, repr(values))
    if key not in results:
        session.flush()
        results[key] = tuple(session.connection().execute(compiled, values).all())
    result: Sequence[Row] = results[key]
    return result


def _row_type(table: sa.Table, more: Sequence[str] = ()) -> Any:
    """Create a row type that ``record_of`` reads like the table's ORM rows."""
    fields = namedtuple("fields", [*table.c.keys(), *more])  # type: ignore[misc]  # noqa: PYI024 - dynamic field names
    return type(table.name, (fields,), {"__table__": table, "__slots__": ()})

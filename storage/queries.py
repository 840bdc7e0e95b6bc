"""Queries that are declared once and asked with values.

Putting a statement together, and making rows of the ORM, takes several times as long as
the database needs. So each is made once, for the names that it is asked with:

    _POLLS = Query(Poll, PollRow, meeting=(PollRow.meeting_id, MeetingRow.number))
    _POLLS.all(session, sig_id=1, state=[OPEN, CLOSED], meeting=Not(None))
"""

from collections import defaultdict, namedtuple
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import is_dataclass
from functools import cache, cached_property, partial
from typing import Any, Generic, TypeVar

import sqlalchemy as sa
from sqlmodel import Session

from bot.domain.errors import NotFoundError
from storage.conditions import Shape, bound, conditions
from storage.mapping import record_of
from storage.statements import lock_rows

R = TypeVar("R")
K = TypeVar("K")
# The columns of a table by their names, and what its query adds.
Row = Any
# Kept by a transaction that sees one state: it asks nothing twice.
ANSWERS = "answers"
# With a limit that is a parameter PostgreSQL plans a statement anew each time.
ONE = sa.literal_column("1", sa.Integer)


class Query(Generic[R]):
    """Reads a table; ``make`` is the record of its rows, or what makes one of a row.

    ``order`` names columns, with a minus for the last first; the key decides the rest.
    Each of ``also`` follows foreign keys to a column, or to the whole row of a table.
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
        self._order, self._also = order, also
        self._statement = cache(self._make_statement)

    def all(self, session: Session, **where: Any) -> tuple[R, ...]:
        """Return the records that meet the conditions."""
        return tuple(map(self._make, self.rows(session, **where)))

    def first(self, session: Session, **where: Any) -> R | None:
        """Return the first of them."""
        return next(map(self._make, self._run(session, where, is_first=True)), None)

    def one(self, session: Session, missing: str, **where: Any) -> R:
        """Return the first of them, or raise ``NotFoundError`` with that sentence."""
        return self._make(only([*self._run(session, where, is_first=True)], missing))

    def by(
        self, session: Session, name: str, /, **where: Any
    ) -> Mapping[Any, tuple[R, ...]]:
        """Return them by a column; there are none for any other value."""
        grouped: defaultdict[Any, tuple[R, ...]] = defaultdict(tuple)
        for row in self.rows(session, **where):
            grouped[getattr(row, name)] += (self._make(row),)
        return grouped

    def rows(self, session: Session, **where: Any) -> list[Row]:
        """Return the rows themselves, for records that need more than their row."""
        return [*self._run(session, where, is_first=False)]

    def of(self, values: Sequence[Any]) -> R:
        """Return the record of a row that another statement has returned whole."""
        return self._make(self._kinds[0]._make(values))

    def _run(
        self, session: Session, where: Mapping[str, Any], *, is_first: bool
    ) -> Iterator[Row]:
        own, *others = self._kinds
        for values in _ask(session, partial(self._statement, is_first=is_first), where):
            end = len(own._fields) - len(others)
            parts = [*values[:end]]
            for other in others:
                start, end = end, end + len(other._fields)
                parts.append(other._make(values[start:end]))
            yield own._make(parts)

    @cached_property
    def _kinds(self) -> Sequence[Any]:
        ends = {name: path[-1] for name, path in self._also.items()}
        whole = {name: end for name, end in ends.items() if hasattr(end, "__table__")}
        names = [*(name for name in ends if name not in whole), *whole]
        return [
            _kind(self._table, names),
            *(_kind(e.__table__) for e in whole.values()),
        ]

    def _make_statement(self, shape: Shape, *, is_first: bool) -> sa.Executable:
        columns, whole = dict(self._table.c.items()), list[Any]()
        joined: sa.FromClause = self._table
        reached: dict[tuple[str, ...], sa.FromClause] = {(): self._table}
        for name, (*links, end) in self._also.items():
            way: tuple[str, ...] = ()
            for link in links:
                start, way = reached[way], (*way, link.key)
                if way not in reached:
                    (key,) = link.foreign_keys
                    other = reached[way] = key.column.table.alias()
                    joined = joined.outerjoin(other, other.c.id == start.c[link.key])
            if hasattr(end, "__table__"):
                whole += reached[way].c
            else:
                columns[name] = reached[way].c[end.key]
        query = sa.select(*columns.values(), *whole).select_from(joined)
        order = [
            columns[e[1:]].desc() if e[0] == "-" else columns[e]
            for e in self._order.split()
        ]
        query = query.where(*conditions(columns, shape))
        return query.order_by(*order, *self._table.primary_key).limit(
            ONE if is_first else None
        )


class Records(Generic[R]):
    """What groups keep in a table, each record known there by the column ``key``.

    ``load`` returns the records that meet conditions. ``missing`` is said where there
    is none; the key takes the place of its braces.
    """

    def __init__(
        self,
        table: Any,
        load: Callable[..., Sequence[R]],
        missing: str,
        key: str = "id",
    ) -> None:
        self.table, self.missing = table, missing
        self._load, self._key = load, key

    def all(self, session: Session, sig_id: int, **where: Any) -> tuple[R, ...]:
        """Return those of a group, or those of them that meet the conditions."""
        return tuple(self._load(session, sig_id=sig_id, **where))

    def first(self, session: Session, sig_id: int, **where: Any) -> R | None:
        """Return the first of them, such as the one that a form has made before."""
        return next(iter(self.all(session, sig_id, **where)), None)

    def get(self, session: Session, sig_id: int, key: int) -> R:
        """Return a record of the group, or raise ``NotFoundError``."""
        found = self.all(session, sig_id, **{self._key: key})
        return only(found, self.missing.format(key))

    def lock(self, session: Session, sig_id: int, key: int) -> R:
        """Return the same, and let nobody else change it until the commit.

        Two who act at the same moment then come one after the other, and the second
        sees what the first has done.
        """
        lock_rows(session, self.table, shared=False, sig_id=sig_id, **{self._key: key})
        return self.get(session, sig_id, key)


def linked(link: Any, name: R) -> Query[R]:
    """Return what reads the links of ``add_links`` as names, also by ``sig_id``."""
    to: Any = name
    ends = {"to": (link, to), "sig_id": (link, to.class_.sig_id)}
    return Query(lambda row: row.to, link.class_, "position", **ends)


def through(link: Any, *wanted: Any) -> dict[str, Any]:
    """Return the ways to columns of the row that a link names, by their own names."""
    return {each.key: (link, each) for each in wanted}


def only(found: Sequence[R], missing: str) -> R:
    """Return what was looked for, or raise ``NotFoundError`` with that sentence."""
    if not found:
        raise NotFoundError(missing)
    return found[0]


def column(session: Session, of: R, /, **where: Any) -> list[R]:
    """Return one column of the rows that meet the conditions, by their keys."""
    return [value for (value,) in columns(session, of, **where)]


def pairs(session: Session, key: K | None, value: R, /, **where: Any) -> dict[K, R]:
    """Return one column by another, where that is not empty."""
    rows = columns(session, key, value, **where)
    return {one: other for one, other in rows if one is not None}


def columns(session: Session, *wanted: Any, **where: Any) -> Sequence[Row]:
    """Return some columns of a table, in the order of its key."""
    names = tuple(each.key for each in wanted)
    return _ask(session, partial(_columns, wanted[0].class_.__table__, names), where)


@cache
def _columns(table: sa.Table, names: tuple[str, ...], shape: Shape) -> sa.Executable:
    query = sa.select(*(table.c[name] for name in names))
    return query.where(*conditions(table.c, shape)).order_by(*table.primary_key)


def _ask(
    session: Session,
    statement: Callable[[Shape], sa.Executable],
    where: Mapping[str, Any],
) -> Sequence[Row]:
    if any(each in ([], ()) for each in where.values()):
        return ()  # nothing is one of none
    shape, values = bound(where)
    made = statement(shape)
    answers, key = session.info.get(ANSWERS, {}), (made, repr(values))
    if key not in answers:
        session.flush()
        answers[key] = tuple(session.connection().execute(made, values).all())
    found: Sequence[Row] = answers[key]
    return found


def _kind(table: sa.Table, more: Sequence[str] = ()) -> Any:
    """Return a type of rows that ``record_of`` reads like those of the table."""
    fields = namedtuple("fields", [*table.c.keys(), *more])  # type: ignore[misc]  # noqa: PYI024 - the table has the names
    return type(table.name, (fields,), {"__table__": table, "__slots__": ()})

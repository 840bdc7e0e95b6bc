"""Convert between a group's rows and exchange records, mapping ids to keys."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from dataclasses import fields
from functools import cache
from operator import attrgetter, itemgetter
from typing import Any

from sqlalchemy import bindparam
from sqlmodel import Session, select

from bot.domain.common.records import PERSON, ReferenceField
from bot.domain.common.references import RecordKind
from bot.domain.exchange.documents import NUMBERED, PAPER, ExchangeDocument, identity
from storage.common.mapping import column_bindings, record_of, values_of
from storage.group.directory import directory
from storage.tables import (
    ActionItemRow,
    AgendaItemRow,
    CallRow,
    ClusterRow,
    CommentWindowRow,
    DecisionRow,
    MeetingRow,
    MeetingSeriesRow,
    NetworkRow,
    OfferRow,
    PracticeRow,
    RecommendationRow,
    SchemeRow,
    SectionRow,
    SourceRow,
    SuccessionRow,
    ThemeRow,
    WhitePaperRow,
)

# The table and identifying column of each list.
TABLES: Mapping[str, tuple[Any, str]] = {
    "sources": (SourceRow, "key"),
    "themes": (ThemeRow, "slug"),
    "networks": (NetworkRow, "slug"),
    "clusters": (ClusterRow, "id"),
    "successions": (SuccessionRow, "nonce"),
    "practices": (PracticeRow, "number"),
    "meetings": (MeetingRow, "number"),
    "decisions": (DecisionRow, "number"),
    "action_items": (ActionItemRow, "number"),
    "recommendations": (RecommendationRow, "number"),
    "offers": (OfferRow, "nonce"),
    "funding_schemes": (SchemeRow, "slug"),
    "calls": (CallRow, "nonce"),
    PAPER: (WhitePaperRow, "sig_id"),
}
# The table and identifying column of each reference type.
_REFERENCE_TABLES: Mapping[str, tuple[Any, str]] = {
    "theme": TABLES["themes"],
    "network": TABLES["networks"],
    "section": (SectionRow, "key"),
    "window": (CommentWindowRow, "nonce"),
    RecordKind.DECISION: TABLES["decisions"],
    **{kind: TABLES[name] for kind, name in NUMBERED.items()},
}


class GroupRows:
    """Access to a group's rows and their identifiers in exchange files."""

    def __init__(self, session: Session, sig_id: int) -> None:
        self.session = session
        self.sig_id = sig_id
        self.directory = directory(session, sig_id)
        self._names: dict[str, Mapping[int, Any]] = {
            "person": self.directory.people,
            "cluster": self.directory.clusters,
        }
        self._ids: dict[str, Mapping[Any, int]] = {}
        self._unmatched: dict[Any, defaultdict[Any, list[Any]]] = {}

    def names(self, to: str) -> Mapping[int, Any]:
        """Return the file identifiers of a kind of record, by database id."""
        if to not in self._names:
            self._names[to] = self._read_names(to)
        return self._names[to]

    def ids(self, to: str) -> Mapping[Any, int]:
        """Return the database ids of a kind of record, by file identifier."""
        if to not in self._ids:
            self._ids[to] = {name: row_id for row_id, name in self.names(to).items()}
        return self._ids[to]

    def _read_names(self, to: str) -> dict[int, Any]:
        if to == "series":  # numbered in order
            rows = enumerate(self.all(MeetingSeriesRow), start=1)
            return {row.id: f"S-{position}" for position, row in rows}
        if to == "point":  # identified by meeting number and position
            agendas = self.by_parent(AgendaItemRow.meeting_id, "position")
            return {
                row.id: (self.names(RecordKind.MEETING)[owner], position)
                for owner, rows in agendas.items()
                for position, row in enumerate(rows, start=1)
            }
        return self.column(*_REFERENCE_TABLES[to])

    def item_position(self, item_id: int | None, meeting: int | None) -> int | None:
        """Return an agenda item's position if it belongs to this meeting."""
        number, position = self.names("point").get(item_id or 0, (0, None))
        return position if number == meeting else None

    def column(self, table: Any, name: str, *, by: str = "id") -> dict[Any, Any]:
        """Return one column of the group's rows, keyed by another."""
        return dict(self._read(_select_pairs(table, by, name)))

    def all(self, table: Any, *order: str) -> list[Any]:
        """Return the group's rows, sorted by ``order`` and then by primary key."""
        return self._read(_select_rows(table, order))

    def _read(self, query: Any) -> list[Any]:
        return list(self.session.exec(query, params={"sig_id": self.sig_id}))

    def by(self, table: Any, name: str) -> dict[Any, Any]:
        """Return the group's rows, keyed by a unique column."""
        return {getattr(row, name): row for row in self.all(table)}

    def by_parent(self, link: Any, *order: str) -> defaultdict[int, list[Any]]:
        """Return a table's rows, grouped by a foreign key column."""
        return _grouped(self.all(link.class_, *order), link.key)

    def record[R](self, kind: type[R], /, *rows: Any, **others: Any) -> R:
        """Build a record from rows or domain values, converting ids to keys.

        ``others`` supplies or overrides fields.
        """
        for row in rows:
            for binding in column_bindings(kind, type(row)):
                if binding.is_link and binding.field not in others:
                    names = self.names(binding.kind.to)
                    others[binding.field] = names.get(getattr(row, binding.column))
        return record_of(kind, *rows, **others)

    def parts[R](
        self, kind: type[R], link: Any, *order: str
    ) -> defaultdict[int, tuple[R, ...]]:
        """Return a table's rows as records, grouped by parent id."""
        by_parent: defaultdict[int, tuple[R, ...]] = defaultdict(tuple)
        for owner, rows in self.by_parent(link, *order).items():
            by_parent[owner] = tuple(self.record(kind, row) for row in rows)
        return by_parent

    def values(
        self, record: Any, table: Any, *, leave: Collection[str] = (), row: Any = None
    ) -> dict[str, Any]:
        """Convert a record to column values, except for the fields in ``leave``.

        ``row`` is the existing row, if any.
        """
        mappings = column_bindings(type(record), table)
        unmapped = {binding.field for binding in mappings if binding.kind is None}
        return values_of(record, table, leave={*leave, *unmapped}) | {
            binding.column: self.id_of(
                binding.kind,
                getattr(record, binding.field),
                getattr(row, binding.column, None),
            )
            for binding in mappings
            if binding.is_link and binding.field not in leave
        }

    def id_of(
        self, kind: ReferenceField, name: Any, before: int | None = None
    ) -> int | None:
        """Resolve a reference to a database id; an empty name means None.

        Exports omit people who have left, so an empty name keeps the current id,
        ``before``, if it refers to such a person.
        """
        if name and kind == PERSON:
            return self.directory.find(name)[0]  # also resolves role names
        if name:
            return self.ids(kind.to).get(name)
        return None if before in self.names(kind.to) else before

    def get_or_add(self, table: Any, record: Any, *by: str, **extra: Any) -> Any:
        """Return a record's existing row unchanged, or add a new one.

        Rows are matched on the ``by`` columns, or else the primary key, and duplicates
        are matched in order. ``extra`` supplies additional column values.
        """
        by = by or (*table.__table__.primary_key.columns.keys(),)
        values = self.values(record, table) | extra
        if (table, by) not in self._unmatched:
            self._unmatched[table, by] = _grouped(self.all(table), *by)
        if matches := self._unmatched[table, by][itemgetter(*by)(values)]:
            return matches.pop(0)
        scope = {"sig_id": self.sig_id} if hasattr(table, "sig_id") else {}
        self.session.add(row := table(**scope, **values))
        return row

    def update(self, row: Any, record: Any, *, leave: Collection[str] = ()) -> None:
        """Update a row from a record, keeping references to people who have left."""
        row.sqlmodel_update(self.values(record, type(row), leave=leave, row=row))

    def fill_missing(self, row: Any, record: Any, **extra: Any) -> None:
        """Fill a row's empty columns from a record's exchange-only fields."""
        leave = [field.name for field in fields(type(record).__mro__[1])]
        for name, value in (
            self.values(record, type(row), leave=leave) | extra
        ).items():
            if value is not None and getattr(row, name) is None:
                setattr(row, name, value)

    def save(self, name: str, document: ExchangeDocument, *leave: str) -> list[Any]:
        """Insert or update the records of a list, and return their rows."""
        table, by = TABLES[name]
        records = [entry.value for entry in document.lists.get(name, ())]
        stored = self.by(table, by) if records else {}
        last = max((getattr(row, "position", 0) for row in stored.values()), default=0)
        for record in records:
            if row := stored.get(identity(record)):
                self.update(row, record, leave=leave)
                continue
            values = self.values(record, table, leave=leave)
            if hasattr(table, "position"):
                values["position"] = last = last + 1
            stored[values[by]] = row = table(sig_id=self.sig_id, **values)
            self.session.add(row)
        self.session.flush()
        return [stored[identity(record)] for record in records]


# An import or export runs dozens of these, and building one costs more than running it.
@cache
def _select_pairs(table: Any, key: str, value: str) -> Any:
    return _for_group(select(getattr(table, key), getattr(table, value)), table)


@cache
def _select_rows(table: Any, order: tuple[str, ...]) -> Any:
    columns = (*(getattr(table, name) for name in order), *table.__table__.primary_key)
    return _for_group(select(table).order_by(*columns), table)


def _for_group(query: Any, model: Any) -> Any:
    """Filter a query by ``:sig_id``, joining parents by the first foreign key."""
    table = model.__table__
    while "sig_id" not in table.c:
        (key,) = next(c.foreign_keys for c in table.c if c.foreign_keys)
        table = key.column.table
        query = query.join(table, key.column == key.parent)
    query = query.where(table.c.sig_id == bindparam("sig_id"))
    return query.execution_options(populate_existing=True)


def _grouped(rows: Iterable[Any], *by: str) -> defaultdict[Any, list[Any]]:
    groups = defaultdict(list)
    key_of = attrgetter(*by)
    for row in rows:
        groups[key_of(row)].append(row)
    return groups

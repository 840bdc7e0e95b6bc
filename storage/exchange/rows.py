"""Rows of a group as records of a file and back: others are named, not known by id."""

from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Hashable, Iterable, Mapping
from typing import Any, TypeVar

from sqlmodel import Session, col, select

from bot.domain.exchange.documents import NUMBERED
from bot.domain.records import PERSON, Refers
from bot.domain.references import Kind
from storage.directory import directory
from storage.mapping import places, record_of, values_of
from storage.tables import (
    ActionItemRow,
    AgendaItemRow,
    CallRow,
    ClusterRow,
    DecisionRow,
    MeetingRow,
    MeetingSeriesRow,
    NetworkRow,
    OfferRow,
    PracticeRow,
    RecommendationRow,
    SchemeRow,
    SourceRow,
    SuccessionRow,
    Table,
    ThemeRow,
)

R = TypeVar("R")
# Where the records of a list are kept, and in which column what they are known by.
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
}
_LISTS: Mapping[Any, str] = {
    "theme": "themes",
    "network": "networks",
    Kind.DECISION: "decisions",
    **NUMBERED,
}


class Rows:
    """The rows of a group, and what they are called in its files."""

    def __init__(self, session: Session, sig_id: int) -> None:
        self.session, self.sig_id = session, sig_id
        self.who = directory(session, sig_id)
        self._names: dict[str, Mapping[int, Any]] = {
            "person": self.who.people,
            "cluster": self.who.clusters,
        }
        self._ids: dict[str, Mapping[Any, int]] = {}

    def names(self, to: str) -> Mapping[int, Any]:
        """Return what records of a kind are known by, by id."""
        if to not in self._names:
            self._names[to] = self._read_names(to)
        return self._names[to]

    def ids(self, to: str) -> Mapping[Any, int]:
        """Return the ids of records of a kind by what they are known by."""
        if to not in self._ids:
            self._ids[to] = {name: found for found, name in self.names(to).items()}
        return self._ids[to]

    def _read_names(self, to: str) -> dict[int, Any]:
        if to == "series":  # they are counted
            rows = enumerate(self.all(MeetingSeriesRow, "id"), start=1)
            return {row.id: f"S-{place}" for place, row in rows}
        if to == "point":  # the number of its meeting, and its place there
            return {
                row.id: (self.names(Kind.MEETING)[owner], place)
                for owner, rows in self.owned(
                    AgendaItemRow.meeting_id, "position", "id"
                ).items()
                for place, row in enumerate(rows, start=1)
            }
        return self.column(*TABLES[_LISTS[to]])

    def place(self, point_id: int | None, meeting: int | None) -> int | None:
        """Return the place of a point if it is on the agenda of this meeting."""
        number, place = self.names("point").get(point_id or 0, (0, None))
        return place if number == meeting else None

    def column(self, table: Any, name: str, *, by: str = "id") -> dict[Any, Any]:
        """Return what the rows of the group itself have in a column."""
        query = select(getattr(table, by), getattr(table, name))
        return dict(self.session.exec(query.where(table.sig_id == self.sig_id)).all())

    def all(self, table: Any, *order: str) -> list[Any]:
        """Return the rows of the group itself."""
        query = select(table).where(table.sig_id == self.sig_id)
        return self._read(query, table, order)

    def owned(self, link: Any, *order: str) -> defaultdict[int, list[Any]]:
        """Return the rows of a table by the row of the group that a column names."""
        (column,) = link.property.columns
        (key,) = column.foreign_keys
        owner, table = key.column.table, link.class_
        query = select(table).join(owner, key.column == link)
        query = query.where(owner.c.sig_id == self.sig_id)
        found: defaultdict[int, list[Any]] = defaultdict(list)
        for row in self._read(query, table, order):
            found[getattr(row, link.key)].append(row)
        return found

    def _read(self, query: Any, table: Any, order: Iterable[str]) -> list[Any]:
        query = query.order_by(*(col(getattr(table, name)) for name in order))
        return list(self.session.exec(query.execution_options(populate_existing=True)))

    def record(self, kind: type[R], /, *rows: Any, **others: Any) -> R:
        """Return rows, or domain values, as a record that names others as files do.

        ``others`` are the fields that do not stand there.
        """
        for row in rows:
            for each in places(kind, type(row)):
                if each.is_link and each.field not in others:
                    names = self.names(each.kind.to)
                    others[each.field] = names.get(getattr(row, each.column))
        return record_of(kind, *rows, **others)

    def parts(
        self, kind: type[R], link: Any, *order: str
    ) -> defaultdict[int, tuple[R, ...]]:
        """Return the rows of a table as records, by the row that they belong to."""
        found: defaultdict[int, tuple[R, ...]] = defaultdict(tuple)
        for owner, rows in self.owned(link, *order).items():
            found[owner] = tuple(self.record(kind, row) for row in rows)
        return found

    def values(
        self, record: Any, table: Any, *, leave: Collection[str] = (), row: Any = None
    ) -> dict[str, Any]:
        """Return what a file says of a record as values of columns.

        But for the fields to ``leave``; ``row`` is what there is of it already.
        """
        known = places(type(record), table)
        own = {each.field for each in known if each.kind is None}
        return values_of(record, table, leave={*leave, *own}) | {
            each.column: self.id_of(
                each.kind, getattr(record, each.field), getattr(row, each.column, None)
            )
            for each in known
            if each.is_link and each.field not in leave
        }

    def id_of(self, kind: Refers, name: Any, before: int | None = None) -> int | None:
        """Return the id of another record; without a name nobody is meant.

        But whoever left the group is in no file: when ``before``, who is named now, is
        such a person, they stay.
        """
        if name and kind == PERSON:
            return self.who.find(name)[0]  # also by role
        if name:
            return self.ids(kind.to).get(name)
        return None if before in self.names(kind.to) else before

    def save(
        self,
        table: Any,
        records: Iterable[Any],
        by: str,
        *,
        leave: Collection[str] = (),
    ) -> None:
        """Store records, new or in place of those with the same ``by``."""
        records = list(records)
        known = {getattr(row, by): row for row in self.all(table)} if records else {}
        last = max((getattr(row, "position", 0) for row in known.values()), default=0)
        for record in records:
            values = self.values(record, table, leave=leave)
            row = known.get(values[by])
            if row is not None:
                self.update(row, record, leave=leave)
                continue
            if hasattr(table, "position"):
                values["position"] = last = last + 1
            self.session.add(table(sig_id=self.sig_id, **values))
        self.session.flush()

    def update(self, row: Any, record: Any, *, leave: Collection[str] = ()) -> None:
        """Store a record in place of what a row says; whoever left the group stays."""
        row.sqlmodel_update(self.values(record, type(row), leave=leave, row=row))

    def add_new(
        self,
        link: Any,
        parts: Mapping[int, Iterable[Any]],
        by: Collection[str],
        *,
        leave: Collection[str] = (),
        more: Callable[[int, Any], Mapping[str, Any]] = lambda _owner, _part: {},
    ) -> None:
        """Store parts of records, by the ids of these, that are not there yet.

        Those with the same ``by`` are one, and stay as they are here. ``more`` are
        values of columns that are not in a part.
        """
        held, table = self.owned(link) if any(parts.values()) else {}, link.class_
        for owner, listed in parts.items():
            there: Counter[Hashable] = Counter(
                tuple(getattr(row, name) for name in by) for row in held.get(owner, ())
            )
            for part in listed:
                values = self.values(part, table, leave=leave) | {link.key: owner}
                name = tuple(values[each] for each in by)
                there[name] -= 1
                if there[name] < 0:
                    self.session.add(table(**values, **more(owner, part)))
        self.session.flush()


def add_to(row: Table, values: Mapping[str, Any]) -> None:
    """Write what a row does not say yet."""
    for name, value in values.items():
        if value is not None and getattr(row, name) is None:
            setattr(row, name, value)

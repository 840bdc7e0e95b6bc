"""Rows of a group as records of a file and back: others are named, not known by id."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from dataclasses import fields
from operator import attrgetter, itemgetter
from typing import Any, TypeVar

from sqlmodel import Session, select

from bot.domain.exchange.documents import NUMBERED, PAPER, Document, identity
from bot.domain.records import PERSON, Refers
from bot.domain.references import Kind
from storage.directory import directory
from storage.mapping import places, record_of, values_of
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
    PAPER: (WhitePaperRow, "sig_id"),
}
# The same for what fields refer to.
_NAMED: Mapping[str, tuple[Any, str]] = {
    "theme": TABLES["themes"],
    "network": TABLES["networks"],
    "section": (SectionRow, "key"),
    "window": (CommentWindowRow, "nonce"),
    Kind.DECISION: TABLES["decisions"],
    **{kind: TABLES[name] for kind, name in NUMBERED.items()},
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
        self._unmet: dict[Any, defaultdict[Any, list[Any]]] = {}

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
            rows = enumerate(self.all(MeetingSeriesRow), start=1)
            return {row.id: f"S-{place}" for place, row in rows}
        if to == "point":  # the number of its meeting, and its place there
            agendas = self.owned(AgendaItemRow.meeting_id, "position")
            return {
                row.id: (self.names(Kind.MEETING)[owner], place)
                for owner, rows in agendas.items()
                for place, row in enumerate(rows, start=1)
            }
        return self.column(*_NAMED[to])

    def place(self, point_id: int | None, meeting: int | None) -> int | None:
        """Return the place of a point if it is on the agenda of this meeting."""
        number, place = self.names("point").get(point_id or 0, (0, None))
        return place if number == meeting else None

    def column(self, table: Any, name: str, *, by: str = "id") -> dict[Any, Any]:
        """Return what the rows of the group have in a column."""
        query = select(getattr(table, by), getattr(table, name))
        return dict(self._read(query, table.__table__))

    def all(self, table: Any, *order: str) -> list[Any]:
        """Return the rows of the group; their keys decide what ``order`` does not."""
        query = select(table).order_by(*(getattr(table, name) for name in order))
        return self._read(query.order_by(*table.__table__.primary_key), table.__table__)

    def _read(self, query: Any, table: Any) -> list[Any]:
        """Ask for the group's own; a part belongs to what its first link names."""
        while "sig_id" not in table.c:
            (key,) = next(each.foreign_keys for each in table.c if each.foreign_keys)
            table = key.column.table
            query = query.join(table, key.column == key.parent)
        query = query.where(table.c.sig_id == self.sig_id)
        return list(self.session.exec(query.execution_options(populate_existing=True)))

    def by(self, table: Any, name: str) -> dict[Any, Any]:
        """Return the rows of the group by a column that tells them apart."""
        return {getattr(row, name): row for row in self.all(table)}

    def owned(self, link: Any, *order: str) -> defaultdict[int, list[Any]]:
        """Return the rows of a table by the row of the group that a column names."""
        return _grouped(self.all(link.class_, *order), link.key)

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

    def row(self, table: Any, record: Any, *by: str, **more: Any) -> Any:
        """Return the row of a record: one that is there as it is, else a new one.

        It is known ``by`` these columns, else by its key; of two that are alike the
        second is the second. ``more`` are values of columns beyond the record's.
        """
        by = by or (*table.__table__.primary_key.columns.keys(),)
        values = self.values(record, table) | more
        if (table, by) not in self._unmet:
            self._unmet[table, by] = _grouped(self.all(table), *by)
        if there := self._unmet[table, by][itemgetter(*by)(values)]:
            return there.pop(0)
        own = {"sig_id": self.sig_id} if hasattr(table, "sig_id") else {}
        self.session.add(row := table(**own, **values))
        return row

    def update(self, row: Any, record: Any, *, leave: Collection[str] = ()) -> None:
        """Store a record in place of what a row says; whoever left the group stays."""
        row.sqlmodel_update(self.values(record, type(row), leave=leave, row=row))

    def add_to(self, row: Any, record: Any, **more: Any) -> None:
        """Store what only files know of a record, where its row does not say it yet."""
        leave = [each.name for each in fields(type(record).__mro__[1])]
        for name, value in (self.values(record, type(row), leave=leave) | more).items():
            if value is not None and getattr(row, name) is None:
                setattr(row, name, value)

    def save(self, name: str, document: Document, *leave: str) -> list[Any]:
        """Store the records of a list, new or in place of older ones; return rows."""
        table, by = TABLES[name]
        records = [each.value for each in document.lists.get(name, ())]
        known = self.by(table, by) if records else {}
        last = max((getattr(row, "position", 0) for row in known.values()), default=0)
        for record in records:
            if row := known.get(identity(record)):
                self.update(row, record, leave=leave)
                continue
            values = self.values(record, table, leave=leave)
            if hasattr(table, "position"):
                values["position"] = last = last + 1
            known[values[by]] = row = table(sig_id=self.sig_id, **values)
            self.session.add(row)
        self.session.flush()
        return [known[identity(record)] for record in records]


def _grouped(rows: Iterable[Any], *by: str) -> defaultdict[Any, list[Any]]:
    found, name = defaultdict(list), attrgetter(*by)
    for row in rows:
        found[name(row)].append(row)
    return found

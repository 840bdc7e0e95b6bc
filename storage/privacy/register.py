"""The register of personal data, read from what the tables say of themselves."""

from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from typing import Any, NamedTuple

import sqlalchemy as sa

from bot.domain.privacy import Use
from storage.tables import Table, metadata
from storage.tables.personal import Holds, Kept, Theirs

Column = sa.Column[Any]
Condition = sa.ColumnElement[bool]
PERSON = metadata.tables["person"]
_CLASSES = {str(each.__tablename__): each for each in Table.__subclasses__()}
# These belong to the server, or are made of other rows.
_NO_GROUPS = {
    "person",
    "inbound",
    "erasure",
    "installation",
    "job",
    "pulse",
    "practice_search",
}


class Link(NamedTuple):
    """A column that names a person; ``goes`` says which of its rows go with them."""

    column: Column
    is_theirs: bool
    goes: Condition

    def of(self, sig_id: int, person_id: int) -> Condition:
        """Return which rows of a group name this person."""
        return (self.column == person_id) & of_group(self.column.table, sig_id)


def kept(table: sa.Table) -> Kept:
    """Return what a table is for."""
    return _CLASSES[table.name].__kept__


def notes(column: Column) -> Sequence[Any]:
    """Return what is said of a column."""
    return _CLASSES[column.table.name].model_fields[column.name].metadata


def holding(table: sa.Table, what: Holds) -> Sequence[Column]:
    """Return the columns of one kind."""
    return [each for each in table.columns if what in notes(each)]


@cache
def tables() -> Sequence[sa.Table]:
    """Return the tables whose rows belong to a group, each after its owner."""
    return [each for each in metadata.sorted_tables if each.name not in _NO_GROUPS]


@cache
def links() -> Sequence[Link]:
    """Return every column that names a person."""
    return [link for table in tables() for link in _links(table)]


def _links(table: sa.Table) -> Iterator[Link]:
    for column in table.columns:
        said = next((each for each in notes(column) if isinstance(each, Theirs)), None)
        if Holds.PROOF in notes(column):
            said = Theirs()
        elif not column.references(PERSON.c.id):
            continue
        elif _owner(column) is not None:
            said = Theirs("true")
        goes = sa.literal_column(f"({(said or Theirs()).goes})", sa.Boolean)
        yield Link(column, said is not None, goes)


def uses() -> Mapping[Use, Sequence[str]]:
    """Return what may be stored about a person, by what it is for."""
    found = [kept(each) for each in (PERSON, *tables()) if kept(each).what]
    return {use: [*dict.fromkeys(e.what for e in found if e.use is use)] for use in Use}


def of_group(table: sa.Table, sig_id: int) -> Condition:
    """Return which rows of a table belong to a group, or to a row that does."""
    if table.name == "sig":
        return table.c.id == sig_id
    if table.name == PERSON.name:
        columns = (each.column for each in links())
        named = (sa.select(e).where(of_group(e.table, sig_id)) for e in columns)
        return table.c.id.in_(sa.union(*named))
    if "sig_id" in table.c:
        return table.c.sig_id == sig_id
    for column in metadata.tables[table.name].columns:
        if (owner := _owner(column)) is not None and owner is not PERSON:
            owned = sa.select(owner.c.id).where(of_group(owner, sig_id))
            return table.c[column.name].in_(owned)
    raise LookupError(table.name)


def _owner(column: Column) -> sa.Table | None:
    keys = (each for each in column.foreign_keys if each.ondelete == "CASCADE")
    return next((each.column.table for each in keys), None)

"""The register of personal data, derived from the tables' annotations."""

from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from typing import Any, NamedTuple

import sqlalchemy as sa

from bot.domain.common.privacy import DataPurpose
from storage.tables import Table, metadata
from storage.tables.personal import AuthoredBy, DataClass, RetentionPolicy

Column = sa.Column[Any]
Condition = sa.ColumnElement[bool]
PERSON = metadata.tables["person"]
_CLASSES = {str(each.__tablename__): each for each in Table.__subclasses__()}
# These tables belong to the server as a whole, or hold derived data.
_NO_GROUPS = {
    "person",
    "inbound",
    "erasure",
    "installation",
    "job",
    "pulse",
    "practice_search",
}


class PersonReference(NamedTuple):
    """A column that refers to a person; ``goes`` selects the rows erased with them."""

    column: Column
    is_theirs: bool
    goes: Condition

    def of(self, sig_id: int, person_id: int) -> Condition:
        """Return the condition that a row of the group refers to this person."""
        return (self.column == person_id) & of_group(self.column.table, sig_id)


def retention_policy(table: sa.Table) -> RetentionPolicy:
    """Return a table's purpose and retention policy."""
    return _CLASSES[table.name].__kept__


def annotations_of(column: Column) -> Sequence[Any]:
    """Return a column's annotations."""
    return _CLASSES[column.table.name].model_fields[column.name].metadata


def columns_holding(table: sa.Table, what: DataClass) -> Sequence[Column]:
    """Return the table's columns of one data class."""
    return [each for each in table.columns if what in annotations_of(each)]


@cache
def tables() -> Sequence[sa.Table]:
    """Return the tables whose rows belong to a group, parents first."""
    return [each for each in metadata.sorted_tables if each.name not in _NO_GROUPS]


@cache
def person_references() -> Sequence[PersonReference]:
    """Return every column that refers to a person."""
    return [link for table in tables() for link in _links(table)]


def _links(table: sa.Table) -> Iterator[PersonReference]:
    for column in table.columns:
        ownership = next(
            (each for each in annotations_of(column) if isinstance(each, AuthoredBy)),
            None,
        )
        if DataClass.PROOF in annotations_of(column):
            ownership = AuthoredBy()
        elif not column.references(PERSON.c.id):
            continue
        elif _owner(column) is not None:
            ownership = AuthoredBy("true")
        goes = sa.literal_column(f"({(ownership or AuthoredBy()).goes})", sa.Boolean)
        yield PersonReference(column, ownership is not None, goes)


def uses() -> Mapping[DataPurpose, Sequence[str]]:
    """Return the categories of personal data, by purpose."""
    policies = [
        retention_policy(each)
        for each in (PERSON, *tables())
        if retention_policy(each).what
    ]
    return {
        use: [*dict.fromkeys(e.what for e in policies if e.use is use)]
        for use in DataPurpose
    }


def of_group(table: sa.Table, sig_id: int) -> Condition:
    """Return the condition that a row belongs to a group, directly or by its parent."""
    if table.name == "sig":
        return table.c.id == sig_id
    if table.name == PERSON.name:
        columns = (each.column for each in person_references())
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

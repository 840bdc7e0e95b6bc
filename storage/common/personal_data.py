"""The register of personal data, derived from the tables' annotations."""

from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from typing import Any, NamedTuple

import sqlalchemy as sa

from bot.domain.common.personal_data.privacy import DataPurpose
from storage.tables import Table, metadata
from storage.tables.declarations import require_declared
from storage.tables.personal import AuthoredBy, DataClass, RetentionPolicy

Column = sa.Column[Any]
Condition = sa.ColumnElement[bool]
PERSON = metadata.tables["person"]
_CLASSES = {str(cls.__tablename__): cls for cls in Table.__subclasses__()}


class PersonReference(NamedTuple):
    """A column that refers to a person; ``erased`` selects the rows to delete."""

    column: Column
    is_owner: bool
    erased: Condition
    authorship: AuthoredBy = AuthoredBy()

    def of(self, sig_id: int, person_id: int) -> Condition:
        """Return the condition that a row of the group refers to this person."""
        return (self.column == person_id) & of_group(self.column.table, sig_id)


def retention_policy(table: sa.Table) -> RetentionPolicy:
    """Return a table's purpose and retention policy."""
    return _CLASSES[table.name].__kept__


def annotations_of(column: Column) -> Sequence[Any]:
    """Return a column's annotations."""
    return _CLASSES[column.table.name].model_fields[column.name].metadata


def columns_holding(table: sa.Table, data_class: DataClass) -> Sequence[Column]:
    """Return the table's columns of one data class."""
    return [column for column in table.columns if data_class in annotations_of(column)]


@cache
def tables() -> Sequence[sa.Table]:
    """Return the tables whose rows belong to a group, parents first."""
    return [
        table
        for table in metadata.sorted_tables
        if not retention_policy(table).outside_groups
    ]


@cache
def person_references() -> Sequence[PersonReference]:
    """Return every column that refers to a person."""
    return [link for table in tables() for link in _links(table)]


def _links(table: sa.Table) -> Iterator[PersonReference]:
    for column in table.columns:
        ownership = next(
            (
                annotation
                for annotation in annotations_of(column)
                if isinstance(annotation, AuthoredBy)
            ),
            None,
        )
        if DataClass.PSEUDONYMISED in annotations_of(column):
            ownership = AuthoredBy()
        elif not column.references(PERSON.c.id):
            continue
        elif _owner(column) is not None:
            ownership = AuthoredBy("true")
        authorship = ownership or AuthoredBy()
        erased = sa.literal_column(f"({authorship.erase_if})", sa.Boolean)
        yield PersonReference(column, ownership is not None, erased, authorship)


def categories_by_purpose() -> Mapping[DataPurpose, Sequence[str]]:
    """Return the categories of personal data, by purpose."""
    policies = [
        retention_policy(table)
        for table in (PERSON, *tables())
        if retention_policy(table).what
    ]
    return {
        purpose: [
            *dict.fromkeys(policy.what for policy in policies if policy.use is purpose)
        ]
        for purpose in DataPurpose
    }


def of_group(table: sa.Table, sig_id: int) -> Condition:
    """Return the condition that a row belongs to a group, directly or by its parent."""
    if table.name == "sig":
        return table.c.id == sig_id
    if table.name == PERSON.name:
        columns = (reference.column for reference in person_references())
        selects = (
            sa.select(column).where(of_group(column.table, sig_id))
            for column in columns
        )
        return table.c.id.in_(sa.union(*selects))
    if "sig_id" in table.c:
        return table.c.sig_id == sig_id
    for column in metadata.tables[table.name].columns:
        if (owner := _owner(column)) is not None and owner is not PERSON:
            owned = sa.select(owner.c.id).where(of_group(owner, sig_id))
            return table.c[column.name].in_(owned)
    raise LookupError(table.name)


def _owner(column: Column) -> sa.Table | None:
    keys = (key for key in column.foreign_keys if key.ondelete == "CASCADE")
    return next((key.column.table for key in keys), None)


for _table in metadata.sorted_tables:
    require_declared(_table, _CLASSES.get(_table.name))

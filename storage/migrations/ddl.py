"""DDL helpers for migrations, on SQLite and PostgreSQL.

Every released migration uses these, so they may be extended but their behaviour must
not change. They never import the current table definitions.
"""

from collections.abc import Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager
from typing import Any

import sqlalchemy as sa
from alembic import op
from alembic.operations import BatchOperations

ColumnType = sa.types.TypeEngine[Any]
Column = sa.Column[Any]
TableElement = Column | sa.CheckConstraint

TIMESTAMP = sa.DateTime(timezone=True)


class TableBuilder:
    """Collects a table's columns, constraints and indexes, in order."""

    def __init__(self, name: str) -> None:
        self.name = name
        self.parts: list[TableElement] = []
        self.uniques: list[tuple[str, ...]] = []
        self.indexes: list[tuple[str, ...]] = []
        self.has_timestamps = False

    def required(self, kind: ColumnType, *names: str) -> None:
        """Add NOT NULL columns."""
        self.parts += [sa.Column(name, kind, nullable=False) for name in names]

    def nullable(self, kind: ColumnType, *names: str) -> None:
        """Add nullable columns."""
        self.parts += nullable_columns(kind, *names)

    def with_default(self, kind: ColumnType, *names: str, default: str) -> None:
        """Add NOT NULL columns; existing rows get ``default``."""
        self.parts += [
            sa.Column(name, kind, nullable=False, server_default=sa.text(default))
            for name in names
        ]

    def choice(
        self, name: str, values: str, *, nullable: bool = False, default: str = ""
    ) -> None:
        """Add a string column with a CHECK constraint for its allowed values."""
        kind = sa.String(length=30)
        if default:
            self.with_default(kind, name, default=f"'{default}'")
        else:
            self.parts.append(sa.Column(name, kind, nullable=nullable))
        self.check(name, one_of(name, values))

    def fk_cascade(self, target: str, *names: str, nullable: bool = False) -> None:
        """Add foreign keys (by default ``<target>_id``) with ON DELETE CASCADE."""
        self.foreign_key(target, *names, ondelete="CASCADE", nullable=nullable)

    def fk_set_null(self, target: str, *names: str) -> None:
        """Add nullable foreign keys with ON DELETE SET NULL."""
        self.foreign_key(target, *names, ondelete="SET NULL", nullable=True)

    def foreign_key(
        self,
        target: str,
        *names: str,
        ondelete: str | None = None,
        nullable: bool = False,
    ) -> None:
        """Add foreign keys; without ``ondelete``, the target cannot be deleted."""
        for name in names or [f"{target}_id"]:
            constraint = self.constraint_name("fk", name)
            key = sa.ForeignKey(f"{target}.id", name=constraint, ondelete=ondelete)
            self.parts.append(sa.Column(name, sa.Integer(), key, nullable=nullable))

    def timestamps(self) -> None:
        """Add ``created_at`` and ``updated_at`` here; by default they come last."""
        self.required(TIMESTAMP, "created_at", "updated_at")
        self.has_timestamps = True

    def check(self, name: str, condition: str) -> None:
        self.parts.append(
            sa.CheckConstraint(condition, name=self.constraint_name("ck", name))
        )

    def unique(self, *names: str) -> None:
        self.uniques.append(names)

    def index(self, *names: str) -> None:
        self.indexes.append(names)

    def constraint_name(self, kind: str, *names: str) -> str:
        """Return the name of a constraint or an index."""
        return op.f("_".join((kind, self.name, *names)))

    def create_indexes(self) -> None:
        """Create the indexes; the columns must exist."""
        for names in self.indexes:
            op.create_index(self.constraint_name("ix", *names), self.name, names)


def batch_alter(table: str) -> AbstractContextManager[BatchOperations]:
    """Alter a table in Alembic's batch mode, which copies the table on SQLite.

    The copy needs only the names of the tables it refers to. Reflecting those as well
    would take most of a migration's time.
    """
    return op.batch_alter_table(table, reflect_kwargs={"resolve_fks": False})


@contextmanager
def create_table(name: str, *key: str) -> Iterator[TableBuilder]:
    """Create a table; without ``key``, its primary key is a leading ``id`` column."""
    table = TableBuilder(name)
    if not key:
        table.required(sa.Integer(), "id")
    yield table
    if not table.has_timestamps:
        table.timestamps()
    primary = sa.PrimaryKeyConstraint(*key or ["id"], name=table.constraint_name("pk"))
    uniques = [
        sa.UniqueConstraint(*names, name=table.constraint_name("uq", *names))
        for names in table.uniques
    ]
    op.create_table(name, *table.parts, primary, *uniques)
    table.create_indexes()


@contextmanager
def alter_table(name: str, *, once: bool = False) -> Iterator[TableBuilder]:
    """Add columns to an existing table.

    Defaults are kept, because the previous release still inserts rows. With ``once``, a
    default only fills the existing rows, as in schemas up to 0016.
    """
    table = TableBuilder(name)
    yield table
    columns = [part for part in table.parts if isinstance(part, sa.Column)]
    temporary = [c for c in columns if once and c.server_default is not None]
    if temporary and _is_empty_on_sqlite(name):
        # There are no rows to fill, and dropping a default copies the table again.
        for column in temporary:
            column.server_default = None
        temporary = []
    with batch_alter(name) as batch:
        _add(batch, table.parts)
        for names in table.uniques:
            constraint = table.constraint_name("uq", *names)
            batch.create_unique_constraint(constraint, list(names))
    with batch_alter(name) as batch:
        for column in temporary:
            batch.alter_column(column.name, server_default=None)
    table.create_indexes()


def _is_empty_on_sqlite(table: str) -> bool:
    connection = op.get_bind()
    has_rows = sa.exists().select_from(sa.table(table)).select()
    return connection.dialect.name == "sqlite" and not connection.scalar(has_rows)


def add(table: str, parts: Sequence[TableElement]) -> None:
    """Add columns and CHECK constraints."""
    with batch_alter(table) as batch:
        _add(batch, parts)


def _add(batch: BatchOperations, parts: Sequence[TableElement]) -> None:
    for part in parts:
        if isinstance(part, sa.Column):
            batch.add_column(part)
        else:
            batch.create_check_constraint(part.name, part.sqltext)  # type: ignore[arg-type]


def nullable_columns(kind: ColumnType, *names: str) -> list[Column]:
    """Return nullable columns."""
    return [sa.Column(name, kind, nullable=True) for name in names]


def one_of(name: str, values: str) -> str:
    """Return the condition that a column has one of these values."""
    allowed = ", ".join(f"'{value}'" for value in values.split())
    return f"{name} IN ({allowed})"


def drop(table: str, *names: str) -> None:
    """Drop columns and their constraints."""
    inspector = sa.inspect(op.get_bind())
    with batch_alter(table) as batch:
        for check in inspector.get_check_constraints(table):
            if (constraint := str(check["name"])).removeprefix(f"ck_{table}_") in names:
                batch.drop_constraint(op.f(constraint), type_="check")
        for unique in inspector.get_unique_constraints(table):
            if set(unique["column_names"]) & set(names):
                batch.drop_constraint(op.f(str(unique["name"])), type_="unique")
        for name in names:
            batch.drop_column(name)


def drop_tables(*names: str) -> None:
    """Drop tables; list each before the tables that it refers to."""
    for name in names:
        op.drop_table(name)

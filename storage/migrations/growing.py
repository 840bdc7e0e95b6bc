"""How migrations make and change tables, on SQLite and PostgreSQL.

Frozen: every migration that was ever released runs through this, so it may learn
more, but what it does must stay. It knows nothing of today's tables.
"""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Any

import sqlalchemy as sa
from alembic import op

Kind = sa.types.TypeEngine[Any]
Column = sa.Column[Any]
Part = Column | sa.CheckConstraint

MOMENT = sa.DateTime(timezone=True)


class Table:
    """The columns of a table in their order, and what is named after it."""

    def __init__(self, name: str) -> None:
        self.name = name
        self.parts: list[Part] = []
        self.uniques: list[tuple[str, ...]] = []
        self.indexes: list[tuple[str, ...]] = []
        self.is_stamped = False

    def needed(self, kind: Kind, *names: str) -> None:
        """Add columns that must have a value."""
        self.parts += [sa.Column(name, kind, nullable=False) for name in names]

    def empty(self, kind: Kind, *names: str) -> None:
        """Add columns that may say nothing."""
        self.parts += empty(kind, *names)

    def filled(self, kind: Kind, *names: str, default: str) -> None:
        """Add columns that must have a value; rows that are there get ``default``."""
        self.parts += [
            sa.Column(name, kind, nullable=False, server_default=sa.text(default))
            for name in names
        ]

    def choice(
        self, name: str, values: str, *, nullable: bool = False, default: str = ""
    ) -> None:
        """Add a column of a few values, and the constraint that allows only those."""
        kind = sa.String(length=30)
        if default:
            self.filled(kind, name, default=f"'{default}'")
        else:
            self.parts.append(sa.Column(name, kind, nullable=nullable))
        self.check(name, one_of(name, values))

    def part_of(self, target: str, *names: str, nullable: bool = False) -> None:
        """Add references, or ``<target>_id``, to a row with which this one goes."""
        self.refers(target, *names, ondelete="CASCADE", nullable=nullable)

    def mentions(self, target: str, *names: str) -> None:
        """Add references to a row spoken of, that is forgotten when it goes."""
        self.refers(target, *names, ondelete="SET NULL", nullable=True)

    def refers(
        self,
        target: str,
        *names: str,
        ondelete: str | None = None,
        nullable: bool = False,
    ) -> None:
        """Add references to a row that cannot go, unless ``ondelete`` says how."""
        for name in names or [f"{target}_id"]:
            called = self.called("fk", name)
            key = sa.ForeignKey(f"{target}.id", name=called, ondelete=ondelete)
            self.parts.append(sa.Column(name, sa.Integer(), key, nullable=nullable))

    def stamps(self) -> None:
        """Add when a row was made and changed; without this they come last."""
        self.needed(MOMENT, "created_at", "updated_at")
        self.is_stamped = True

    def check(self, name: str, condition: str) -> None:
        """Add a condition that every row must meet."""
        self.parts.append(sa.CheckConstraint(condition, name=self.called("ck", name)))

    def unique(self, *names: str) -> None:
        """Let these columns together be unique."""
        self.uniques.append(names)

    def index(self, *names: str) -> None:
        """Let rows be found by these columns together."""
        self.indexes.append(names)

    def called(self, kind: str, *names: str) -> str:
        """Return the name of a constraint or an index."""
        return op.f("_".join((kind, self.name, *names)))

    def create_indexes(self) -> None:
        """Make the indexes, once the columns are there."""
        for names in self.indexes:
            op.create_index(self.called("ix", *names), self.name, names)


@contextmanager
def new(name: str, *key: str) -> Iterator[Table]:
    """Make a table; without a ``key`` it begins with an ``id``."""
    table = Table(name)
    if not key:
        table.needed(sa.Integer(), "id")
    yield table
    if not table.is_stamped:
        table.stamps()
    primary = sa.PrimaryKeyConstraint(*key or ["id"], name=table.called("pk"))
    uniques = [
        sa.UniqueConstraint(*names, name=table.called("uq", *names))
        for names in table.uniques
    ]
    op.create_table(name, *table.parts, primary, *uniques)
    table.create_indexes()


@contextmanager
def more(name: str, *, once: bool = False) -> Iterator[Table]:
    """Add to a table that holds rows.

    A default stays, for the release that is replaced. With ``once`` it fills only the
    rows that are there, as in the schemas up to 0016.
    """
    table = Table(name)
    yield table
    add(name, table.parts)
    with op.batch_alter_table(name) as batch:
        for names in table.uniques:
            batch.create_unique_constraint(table.called("uq", *names), list(names))
        for part in table.parts:
            if once and isinstance(part, sa.Column) and part.server_default is not None:
                batch.alter_column(part.name, server_default=None)
    table.create_indexes()


def add(table: str, parts: Sequence[Part]) -> None:
    """Add columns and checks."""
    with op.batch_alter_table(table) as batch:
        for part in parts:
            if isinstance(part, sa.Column):
                batch.add_column(part)
            elif isinstance(part, sa.CheckConstraint):
                batch.create_check_constraint(part.name, part.sqltext)  # type: ignore[arg-type]


def empty(kind: Kind, *names: str) -> list[Column]:
    """Return columns that may say nothing."""
    return [sa.Column(name, kind, nullable=True) for name in names]


def one_of(name: str, values: str) -> str:
    """Return the condition that a column has one of these values."""
    allowed = ", ".join(f"'{value}'" for value in values.split())
    return f"{name} IN ({allowed})"


def drop(table: str, *names: str) -> None:
    """Take columns, and first the constraints on them, away again."""
    there = sa.inspect(op.get_bind())
    with op.batch_alter_table(table) as batch:
        for check in there.get_check_constraints(table):
            if (called := str(check["name"])).removeprefix(f"ck_{table}_") in names:
                batch.drop_constraint(op.f(called), type_="check")
        for unique in there.get_unique_constraints(table):
            if set(unique["column_names"]) & set(names):
                batch.drop_constraint(op.f(str(unique["name"])), type_="unique")
        for name in names:
            batch.drop_column(name)


def drop_tables(*names: str) -> None:
    """Take tables away again; name each before those that it refers to."""
    for name in names:
        op.drop_table(name)

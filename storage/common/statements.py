"""SQL statement helpers that work on both databases."""

from collections.abc import Iterable, Mapping, Sequence
from functools import cache, partial
from typing import Any

import sqlalchemy as sa
from sqlalchemy.dialects import postgresql, sqlite
from sqlmodel import Session

from bot.domain.common.errors import StaleVersionError
from storage.common.conditions import FilterShape, conditions, split_filters
from storage.common.mapping import values_of
from storage.tables import Table


def insert(session: Session, table: type[Table]) -> postgresql.Insert:
    """Return an INSERT that supports ON CONFLICT.

    SQLAlchemy has one class per dialect, with the same methods. It bypasses the ORM,
    which takes eight times as long per row.
    """
    return _insert(table, session.get_bind().dialect.name)


@cache
def _insert(table: type[Table], dialect: str) -> postgresql.Insert:
    columns = sa.inspect(table).local_table
    if dialect == "sqlite":
        return sqlite.insert(columns)  # type: ignore[return-value]  # same methods
    return postgresql.insert(columns)


def insert_new(session: Session, table: type[Table], **values: Any) -> bool:
    """Insert a row; False if one with the same unique key exists."""
    return bool(insert_all_new(session, table, [values]))


def insert_once(session: Session, table: type[Table], **values: Any) -> int | None:
    """Insert a row and return its id; None if one with the same unique key exists."""
    return next(iter(insert_all_new(session, table, [values])), None)


def insert_all_new(
    session: Session, table: type[Table], rows: Sequence[Mapping[str, Any]]
) -> list[Any]:
    """Insert rows, skipping conflicts; return the primary keys of the new ones."""
    statement = _insert_new(table, session.get_bind().dialect.name)
    return [*session.connection().scalars(statement, rows)] if rows else []


@cache
def _insert_new(table: type[Table], dialect: str) -> sa.Executable:
    new = _insert(table, dialect).on_conflict_do_nothing()
    # Not every driver counts the rows of an INSERT; each returns them.
    return new.returning(*new.table.primary_key)


def insert_row(session: Session, table: type[Table], /, **values: Any) -> int:
    """Insert a row and return its id; None values get the column's default."""
    session.flush()
    present = {name: value for name, value in values.items() if value is not None}
    result: Any = session.connection().execute(insert(session, table), present)
    return int(result.inserted_primary_key[0])


def insert_record(
    session: Session, table: type[Table], record: Any, /, **more: Any
) -> int:
    """Insert the row of a record and return its id."""
    return insert_row(session, table, **values_of(record, table) | more)


def update_rows(
    session: Session, table: Any, values: Mapping[str, Any], /, **where: Any
) -> bool:
    """Update the matching rows; return whether there were any."""
    return _run(session, sa.update, table, values, where).rowcount > 0


def revise_rows(
    session: Session, table: Any, values: Mapping[str, Any], /, **where: Any
) -> bool:
    """Update the matching rows and increment their version."""
    return _run(session, _versioned_update, table, values, where).rowcount > 0


def delete_rows(session: Session, table: Any, /, **where: Any) -> int:
    """Delete the matching rows; return how many."""
    return _run(session, sa.delete, table, {}, where).rowcount


def lock_rows(
    session: Session, table: Any, /, *, shared: bool = False, **where: Any
) -> None:
    """Lock the matching rows until the commit; a no-op on SQLite's single writer."""
    if session.get_bind().dialect.name != "sqlite":
        _run(
            session,
            _select_for_share if shared else _select_for_update,
            table,
            {},
            where,
        ).all()


def _versioned_update(table: sa.Table) -> sa.Update:
    return sa.update(table).values(version=table.c.version + 1)


def _select_for_update(table: sa.Table, *, read: bool = False) -> sa.Executable:
    return sa.select(*table.primary_key).with_for_update(read=read)


_select_for_share = partial(_select_for_update, read=True)


def _run(
    session: Session,
    verb: Any,
    table: Any,
    values: Mapping[str, Any],
    where: Mapping[str, Any],
) -> sa.CursorResult[Any]:
    shape, parameters = split_filters(where)
    session.flush()
    return session.connection().execute(
        _statement(verb, table, shape), {**values, **parameters}
    )


@cache
def _statement(verb: Any, table: Any, shape: FilterShape) -> Any:
    return verb(table.__table__).where(*conditions(table.__table__.c, shape))


def update_versioned(
    session: Session, table: Any, before: Any, *, stale: str, **values: Any
) -> None:
    """Update a row with optimistic locking on the version of ``before``.

    Raises:
        StaleVersionError: the row has changed since; ``stale`` is the message.
    """
    if not revise_rows(session, table, values, id=before.id, version=before.version):
        raise StaleVersionError(stale)


def upsert(
    session: Session,
    table: type[Table],
    key: Mapping[str, Any],
    values: Mapping[str, Any],
    *,
    first: Mapping[str, Any] | None = None,
    is_revised: bool = False,
) -> None:
    """Upsert a row by its key; ``first`` holds values for inserts only.

    With ``is_revised``, an update increments the version.
    """
    names = *values, "updated_at"
    statement = _upsert_statement(
        insert(session, table), (*key,), names, is_revised=is_revised
    )
    session.connection().execute(statement, {**(first or {}), **values, **key})


@cache
def _upsert_statement(
    new: postgresql.Insert,
    key: tuple[str, ...],
    names: tuple[str, ...],
    *,
    is_revised: bool,
) -> sa.Executable:
    changes: dict[str, Any] = {name: new.excluded[name] for name in names}
    if is_revised:
        changes["version"] = new.table.c.version + 1
    return new.on_conflict_do_update(index_elements=key, set_=changes)


def add_links(
    session: Session,
    table: type[Table],
    owner: Mapping[str, int],
    name: str,
    ids: Iterable[int],
) -> None:
    """Insert ordered link rows; ``name`` is the column for ``ids``."""
    links = [
        {**owner, name: target_id, "position": position}
        for position, target_id in enumerate(ids)
    ]
    if links:
        session.connection().execute(insert(session, table), links)

"""Bring a database to the present schema, on SQLite and PostgreSQL."""

import os
import sqlite3
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import cache
from pathlib import Path

import sqlalchemy as sa
from sqlmodel import Session

from bot.domain.clock import system_clock
from bot.domain.errors import NotSavedError, UnavailableError
from storage.engines import WRITING, make_engine, printable, read_url
from storage.search import indexing
from storage.tables import metadata, search
from storage.tables.practices import WORDS

_FOLDER = Path(__file__).parent / "migrations"
_VERSION = sa.table("alembic_version", sa.column("version_num", sa.String))
# Any fixed number: two processes that start at once take turns.
_LOCK = 7_270_831
# Another process may be migrating, which takes longer than any other change.
_PATIENCE_MILLISECONDS = 120_000
_NEWER = (
    "This database was made by a newer version of Convenor. Please install that "
    "version."
)
_NO_ACCESS = ("unable to open", "attempt to write a readonly")
_FAILED = "The database {name} could not be prepared: {reason}"


@cache
def head() -> str:
    """Return the newest revision this program knows."""
    return max(each.name[1:5] for each in (_FOLDER / "versions").glob("v*.py"))


def is_current(database_url: str) -> bool:
    """Say whether the database has the present schema.

    Raises:
        UnavailableError: the address is not understood.
        NotSavedError: the database does not answer.
    """
    if _is_yet_to_be_made(database_url):
        return False
    with _connection(database_url) as connection:
        return revision_of(connection) == head()


def revision_of(connection: sa.Connection) -> str | None:
    """Return the schema that a database has; None while it is empty."""
    if not sa.inspect(connection).has_table(_VERSION.name):
        return None
    return connection.scalar(sa.select(_VERSION.c.version_num))


def present(database_url: str) -> str | None:
    """Return the same by its address, or raise ``UnavailableError`` for a newer one."""
    if _is_yet_to_be_made(database_url):
        return None
    with _connection(database_url) as connection:
        found = revision_of(connection)
    if found is not None and found > head():
        raise UnavailableError(_NEWER)
    return found


def replace(
    database_url: str, revision: str, fill: Callable[[sa.Connection], None]
) -> None:
    """Begin anew with a schema, ``fill`` it, bring it up to date; all or nothing."""
    with _changing(database_url) as connection:
        rest = " CASCADE" if connection.dialect.name == "postgresql" else ""
        search.drop(connection)
        for name in (*metadata.tables, WORDS, _VERSION.name):
            connection.exec_driver_sql(f'DROP TABLE IF EXISTS "{name}"{rest}')
        _migrate(connection, revision)
        fill(connection)
        _migrate(connection, "head")


def upgrade(database_url: str, revision: str = "head") -> None:
    """Bring a database, new or old, to the present schema; all or nothing.

    Raises:
        UnavailableError: the address is not understood, or the database was made by
            a newer version.
        NotSavedError: the database does not answer, or its data do not fit.
    """
    with _changing(database_url) as connection:
        _migrate(connection, revision)


def downgrade(database_url: str, revision: str) -> None:
    """Take a database back to an earlier schema; all or nothing.

    Raises:
        UnavailableError: the address or the revision is not understood.
        NotSavedError: the database does not answer, or its data do not fit.
    """
    with _changing(database_url) as connection:
        _migrate(connection, revision, is_back=True)


@contextmanager
def _changing(database_url: str) -> Iterator[sa.Connection]:
    """Open the one transaction of a change, once it is this process's turn."""
    with _connection(database_url) as connection:
        # SQLite's BEGIN IMMEDIATE has locked the file already.
        if connection.dialect.name == "postgresql":
            connection.exec_driver_sql(f"SELECT pg_advisory_xact_lock({_LOCK})")
        yield connection


def _migrate(connection: sa.Connection, to: str, *, is_back: bool = False) -> None:
    from alembic import command, config, util  # noqa: PLC0415 - most starts need none

    settings = config.Config(attributes={"connection": connection})
    settings.set_main_option("script_location", str(_FOLDER).replace("%", "%%"))
    settings.set_main_option("path_separator", "os")
    # SQLite alters a table by copying it, which would lose the index's triggers.
    if is_back or revision_of(connection) != head():
        search.drop(connection)
    try:
        (command.downgrade if is_back else command.upgrade)(settings, to)
    except util.CommandError as error:
        raise UnavailableError(_NEWER) from error
    _check_references(connection)
    if revision_of(connection) == head() and not search.exists(connection):
        search.create(connection)
    if to == "head":
        with Session(connection) as session:
            indexing.refresh(session)


@contextmanager
def _connection(database_url: str) -> Iterator[sa.Connection]:
    engine = make_engine(
        read_url(database_url),
        clock=system_clock,
        patience=_PATIENCE_MILLISECONDS,
        poolclass=sa.NullPool,
    )
    if engine.dialect.name == "sqlite":
        _make_private(Path(str(engine.url.database)))
        # A table is changed by copying it. With foreign keys on, dropping the old one
        # would silently delete the rows that refer to it. The pragma does nothing
        # inside a transaction, so it comes first.
        sa.event.listen(engine, "connect", _without_foreign_keys)
    try:
        writing = engine.execution_options(**{WRITING: True})
        with writing.begin() as connection:
            yield connection
    except (sa.exc.DatabaseError, sa.exc.InterfaceError) as error:
        reason = str(error.orig).strip().splitlines()[0]
        if engine.dialect.name == "sqlite" and reason.startswith(_NO_ACCESS):
            folder = Path(str(engine.url.database)).absolute().parent
            reason += f". Check that this user can write to {folder} and its files."
        name = printable(engine.url)
        raise NotSavedError(_FAILED.format(name=name, reason=reason)) from error
    finally:
        engine.dispose()


def _is_yet_to_be_made(database_url: str) -> bool:
    """Whether it is a file that can be made: asking must not leave an empty one."""
    url = read_url(database_url)
    file = Path(str(url.database))
    is_file = url.get_backend_name() == "sqlite"
    return is_file and not file.exists() and os.access(file.parent, os.W_OK)


def _make_private(file: Path) -> None:
    """Make a new file that only this user can read: it will hold people's ids."""
    with suppress(OSError):  # the connection says better what is wrong
        file.touch(mode=0o600, exist_ok=True)


def _without_foreign_keys(connection: sqlite3.Connection, _: object) -> None:
    connection.execute("PRAGMA foreign_keys = OFF")


def _check_references(connection: sa.Connection) -> None:
    if connection.dialect.name != "sqlite":
        return
    broken = connection.exec_driver_sql("PRAGMA foreign_key_check").fetchall()
    if broken:
        tables = ", ".join(sorted({str(row[0]) for row in broken}))
        reason = f"rows without the row they belong to, in {tables}"
        raise NotSavedError(_FAILED.format(name="", reason=reason))

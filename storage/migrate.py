"""Migrates a SQLite or PostgreSQL database to the current schema.

Alembic and the tables are imported late: checking the revision needs neither.
"""

import os
import sqlite3
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import cache
from pathlib import Path

import sqlalchemy as sa
lazy from alembic import command, config, util
lazy from sqlmodel import Session

from bot.domain.common.clock import system_clock
from bot.domain.common.errors import NotSavedError, UnavailableError
from storage.common.engines import WRITING, make_engine, printable, read_url
lazy from storage.overview.search import indexing
lazy from storage.tables import metadata, search
lazy from storage.tables.practices import WORDS

_FOLDER = Path(__file__).parent / "migrations"
_VERSION = sa.table("alembic_version", sa.column("version_num", sa.String))
# An arbitrary advisory lock id; it serialises processes that start together.
_LOCK_ID = 7_270_831
# Another process may be migrating, which takes longer than any other change.
_LOCK_TIMEOUT_MS = 120_000
_NEWER_SCHEMA = (
    "This database was created by a newer version of Convenor. Install that version "
    "to use it."
)
_NO_ACCESS = ("unable to open", "attempt to write a readonly")
_DAMAGED = ("file is not a database", "database disk image is malformed")
_RESTORE_ADVICE = (
    "If this is the right file, it's damaged. Stop the bot, move the file aside with "
    "any -wal and -shm files, then run: convenor restore BACKUP.zip"
)
_FAILED = "Couldn't prepare the database {name}: {reason}"


@cache
def head() -> str:
    """Return the latest schema revision of this release."""
    return max(path.name[1:5] for path in (_FOLDER / "versions").glob("v*.py"))


def is_current(database_url: str) -> bool:
    """Whether the database has the current schema.

    Raises:
        UnavailableError: The URL is invalid.
        NotSavedError: The database cannot be reached.
    """
    if _is_missing_file(database_url):
        return False
    with _connection(database_url) as connection:
        return revision_of(connection) == head()


def revision_of(connection: sa.Connection) -> str | None:
    """Return the database's schema revision, or None if it is empty."""
    if not sa.inspect(connection).has_table(_VERSION.name):
        return None
    revision: str | None = connection.scalar(sa.select(_VERSION.c.version_num))
    return revision


def present(database_url: str) -> str | None:
    """Return the revision at a URL; raise ``UnavailableError`` if it is too new."""
    if _is_missing_file(database_url):
        return None
    with _connection(database_url) as connection:
        revision = revision_of(connection)
    if revision is not None and revision > head():
        raise UnavailableError(_NEWER_SCHEMA)
    return revision


def replace(
    database_url: str,
    revision: str,
    fill: Callable[[sa.Connection], None],
    *,
    finish: Callable[[sa.Connection], None] | None = None,
) -> None:
    """Atomically recreate the schema at ``revision``, ``fill`` it and upgrade it."""
    with _locked_connection(database_url) as connection:
        cascade = " CASCADE" if connection.dialect.name == "postgresql" else ""
        search.drop(connection)
        for name in (*metadata.tables, WORDS, _VERSION.name):
            connection.exec_driver_sql(f'DROP TABLE IF EXISTS "{name}"{cascade}')
        _migrate(connection, revision)
        fill(connection)
        _migrate(connection, "head")
        if finish:
            finish(connection)


@contextmanager
def scratch(revision: str) -> Iterator[sa.Connection]:
    """Open a temporary SQLite database with this schema, to try a backup in."""
    engine = sa.create_engine(
        "sqlite://",
        # Without a name, SQLite uses a private file that no crash leaves behind.
        creator=lambda: sqlite3.connect("", isolation_level=None),
        execution_options={"clock": system_clock},
        hide_parameters=True,
        poolclass=sa.NullPool,
    )
    with engine.begin() as connection:
        connection.exec_driver_sql("BEGIN")
        if revision == head():  # much faster than the migrations
            metadata.create_all(connection, checkfirst=False)
            connection.exec_driver_sql(f"CREATE TABLE {_VERSION.name} (version_num)")
            connection.execute(_VERSION.insert().values(version_num=revision))
        else:
            _migrate(connection, revision)
        yield connection


def upgrade(database_url: str, revision: str = "head") -> None:
    """Upgrade a new or existing database in one transaction.

    Raises:
        UnavailableError: The URL is invalid, or a newer version created the database.
        NotSavedError: The database cannot be reached, or its data breaks a constraint.
    """
    with _locked_connection(database_url) as connection:
        _migrate(connection, revision)


def downgrade(database_url: str, revision: str) -> None:
    """Downgrade a database to an earlier schema in one transaction.

    Raises:
        UnavailableError: The URL or the revision is invalid.
        NotSavedError: The database cannot be reached, or its data breaks a constraint.
    """
    with _locked_connection(database_url) as connection:
        _migrate(connection, revision, is_downgrade=True)


@contextmanager
def _locked_connection(database_url: str) -> Iterator[sa.Connection]:
    """Open the migration's transaction, waiting for any other migration to finish."""
    with _connection(database_url) as connection:
        # SQLite's BEGIN IMMEDIATE has locked the file already.
        if connection.dialect.name == "postgresql":
            connection.exec_driver_sql(f"SELECT pg_advisory_xact_lock({_LOCK_ID})")
        yield connection


def _migrate(connection: sa.Connection, to: str, *, is_downgrade: bool = False) -> None:
    settings = config.Config(attributes={"connection": connection})
    settings.set_main_option("script_location", str(_FOLDER).replace("%", "%%"))
    settings.set_main_option("path_separator", "os")
    # SQLite alters a table by copying it, which would lose the index's triggers.
    if is_downgrade or revision_of(connection) != head():
        search.drop(connection)
    try:
        (command.downgrade if is_downgrade else command.upgrade)(settings, to)
    except util.CommandError as error:
        raise UnavailableError(_NEWER_SCHEMA) from error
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
        lock_timeout_ms=_LOCK_TIMEOUT_MS,
        poolclass=sa.NullPool,
    )
    if engine.dialect.name == "sqlite":
        _make_private(Path(str(engine.url.database)))
        # SQLite alters a table by copying it. With foreign keys on, dropping the old
        # table would silently delete the rows that refer to it. The pragma has no
        # effect inside a transaction, so it is set on connect.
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
        elif reason.startswith(_DAMAGED):
            reason += f". {_RESTORE_ADVICE}"
        name = printable(engine.url)
        raise NotSavedError(_FAILED.format(name=name, reason=reason)) from error
    finally:
        engine.dispose()


def _is_missing_file(database_url: str) -> bool:
    """Whether it is a SQLite file yet to be created; connecting would create it."""
    url = read_url(database_url)
    file = Path(str(url.database))
    is_file = url.get_backend_name() == "sqlite"
    return is_file and not file.exists() and os.access(file.parent, os.W_OK)


def _make_private(file: Path) -> None:
    """Create the file with access for this user only: it will hold personal data."""
    with suppress(OSError):  # connecting will give a clearer error
        file.touch(mode=0o600, exist_ok=True)


def _without_foreign_keys(connection: sqlite3.Connection, _: object) -> None:
    connection.execute("PRAGMA foreign_keys = OFF")


def broken_references(connection: sa.Connection) -> str:
    """Say which tables of a SQLite database refer to missing rows, if any."""
    broken = connection.exec_driver_sql("PRAGMA foreign_key_check").fetchall()
    tables = ", ".join(sorted({str(row[0]) for row in broken}))
    return tables and f"some rows in {tables} refer to rows that don't exist"


def _check_references(connection: sa.Connection) -> None:
    is_sqlite = connection.dialect.name == "sqlite"
    if is_sqlite and (reason := broken_references(connection)):
        raise NotSavedError(_FAILED.format(name="", reason=reason))

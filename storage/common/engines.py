"""Engines for SQLite and PostgreSQL, set up so that nothing acknowledged is lost."""

import sqlite3
from functools import partial
from importlib.util import find_spec
from time import monotonic, sleep
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import URL, make_url
from sqlalchemy.pool import ConnectionPoolEntry

from bot.domain.common.clock import Clock
from bot.domain.common.errors import NotInstalledError, UnavailableError

WRITING = "writing"
_IS_POOLED = "is_pooled"
# Slack waits three seconds for an acknowledgement. Waiting for this process's write
# lock and then for another process must both fit, so that the form shows our error
# instead of Slack's timeout.
BUSY_MILLISECONDS = 700
_MIN_SQLITE = (3, 35)  # the first version with RETURNING
_OLD_SQLITE = (
    "This Python uses SQLite {found}, but Convenor needs {needed} or newer. Use a "
    "Python that includes its own SQLite, set DATABASE_URL to PostgreSQL, or use the "
    "container. See “Older systems” in docs/install.md."
)
_WRONG_URL = (
    "DATABASE_URL isn't valid. Use sqlite:///convenor.db or "
    "postgresql://user:password@host/name."
)
_WRONG_PORT = "The port in DATABASE_URL must be a number, such as 5432."
_STRAY_AT = "DATABASE_URL has more than one @. In the password, write %40 for @."
_IN_MEMORY = (
    "An in-memory database would lose all data on exit. Set DATABASE_URL to a file, "
    "for example sqlite:///convenor.db."
)


def read_url(text: str) -> URL:
    """Parse a database URL and set its driver.

    ``postgres://`` is accepted because several hosting services use it.

    Raises:
        UnavailableError: it is not a SQLite or PostgreSQL URL, or the driver is
            missing or too old.
    """
    try:
        url = make_url(text)
    except (sa.exc.ArgumentError, ValueError) as error:
        # The URL may contain a password: never show it, not even as a cause.
        is_port = isinstance(error.__cause__, ValueError)
        hint = _STRAY_AT if text.count("@") > 1 else _WRONG_PORT
        raise UnavailableError(hint if is_port else _WRONG_URL) from None
    kind = url.drivername.partition("+")[0]
    if kind == "sqlite":
        if url.database in {None, "", ":memory:"}:
            raise UnavailableError(_IN_MEMORY)
        if url.host or url.username or url.port:
            raise UnavailableError(_WRONG_URL)
        _require_recent_sqlite()
        return url.set(drivername="sqlite+pysqlite")
    if kind not in {"postgres", "postgresql"}:
        raise UnavailableError(_WRONG_URL)
    if _has_stray_at(url, text):
        raise UnavailableError(_STRAY_AT)
    if find_spec("psycopg") is None:
        raise NotInstalledError("PostgreSQL databases are", extra="postgres")
    return url.set(drivername="postgresql+psycopg")


def _require_recent_sqlite() -> None:
    if sqlite3.sqlite_version_info < _MIN_SQLITE:
        needed = ".".join(map(str, _MIN_SQLITE))
        message = _OLD_SQLITE.format(found=sqlite3.sqlite_version, needed=needed)
        raise UnavailableError(message)


def _has_stray_at(url: URL, text: str) -> bool:
    """Whether an @ ended the password early, so that its tail passes for the host."""
    if url.password is None:
        return False
    after_password = text.split(":", 2)[2].partition("@")[2]
    before_options = after_password.partition("=")[0] if url.query else after_password
    return "@" in before_options or "@" in (url.host or "")


def printable(url: URL) -> str:
    """Return the URL without its password, which may also be among the options."""
    return url.set(query={}).render_as_string(hide_password=True)


def make_engine(
    url: URL, *, clock: Clock, lock_timeout_ms: int | None = None, **options: Any
) -> sa.Engine:
    """Return an engine, which connects on first use."""
    engine = sa.create_engine(
        url,
        execution_options={"clock": clock},
        # The program has more than the usual 500 different statements.
        query_cache_size=3000,
        hide_parameters=True,  # a log must not show what members wrote
        **options,
    )
    if engine.dialect.name == "sqlite":
        sa.event.listen(engine, "connect", partial(_prepare_sqlite, lock_timeout_ms))
        sa.event.listen(engine, "begin", partial(_begin_sqlite, lock_timeout_ms))
    else:
        milliseconds = lock_timeout_ms or 3 * BUSY_MILLISECONDS
        sa.event.listen(engine, "connect", partial(_prepare_postgresql, milliseconds))
        sa.event.listen(engine, "begin", partial(_begin_postgresql, milliseconds))
    return engine


def _prepare_sqlite(
    lock_timeout_ms: int | None, connection: sqlite3.Connection, _record: object
) -> None:
    # The driver's implicit transactions start too late and lost 231 of 600 updates
    # in a test; None turns them off.
    connection.isolation_level = None
    run = connection.execute
    milliseconds = lock_timeout_ms or BUSY_MILLISECONDS
    run(f"PRAGMA busy_timeout = {milliseconds}")
    _switch_to_wal(connection, milliseconds)
    # FULL and not NORMAL: in WAL mode NORMAL may lose the last commits in a power
    # cut (https://www.sqlite.org/pragma.html#pragma_synchronous), and a
    # submission is acknowledged to its author as soon as it is committed.
    run("PRAGMA synchronous = FULL")
    run("PRAGMA foreign_keys = ON")
    # Not every build overwrites deleted data, such as a removed picture.
    run("PRAGMA secure_delete = ON")


def _switch_to_wal(connection: sqlite3.Connection, milliseconds: int) -> None:
    """Switch the file to WAL mode, so that readers do not block the writer.

    While another process is switching a new file too, SQLite reports "busy" at once,
    whatever its busy_timeout (https://www.sqlite.org/wal.html).
    """
    deadline = monotonic() + milliseconds / 1000
    while True:
        try:
            connection.execute("PRAGMA journal_mode = WAL")
        except sqlite3.OperationalError as error:
            if not _is_busy(error) or monotonic() > deadline:
                raise
            sleep(0.02)
        else:
            return


def _is_busy(error: sqlite3.OperationalError) -> bool:
    return error.sqlite_errorcode & 0xFF == sqlite3.SQLITE_BUSY


def _prepare_postgresql(
    lock_timeout_ms: int, connection: Any, record: ConnectionPoolEntry
) -> None:
    record.info[_IS_POOLED] = _is_pooled(connection)
    if record.info[_IS_POOLED]:
        # Each transaction may run in another server session, shared with other
        # clients, so nothing can be kept there.
        connection.prepare_threshold = None
    else:
        connection.prepared_max = 500  # with 100, statements push each other out
        connection.execute(f"SET lock_timeout = {lock_timeout_ms}")
    connection.commit()


def _is_pooled(connection: Any) -> bool:
    """Whether a pooler such as PgBouncer is in between: it makes up a process id."""
    (server_pid,) = connection.execute("SELECT pg_backend_pid()").fetchone()
    return bool(server_pid != connection.info.backend_pid)


def _begin_postgresql(lock_timeout_ms: int, connection: sa.Connection) -> None:
    if connection.info[_IS_POOLED]:
        connection.exec_driver_sql(f"SET LOCAL lock_timeout = {lock_timeout_ms}")


def _begin_sqlite(lock_timeout_ms: int | None, connection: sa.Connection) -> None:
    if not connection.get_execution_options().get(WRITING, False):
        _raw(connection).execute("BEGIN")
        return
    _wait_for_lock(connection, milliseconds=lock_timeout_ms or BUSY_MILLISECONDS)
    if not _raw(connection).in_transaction:
        connection.exec_driver_sql("BEGIN IMMEDIATE")


def _wait_for_lock(connection: sa.Connection, *, milliseconds: int) -> None:
    """Begin a write transaction, or give up after the timeout.

    A transaction that reads first and takes the write lock later fails at once if
    another one wrote in between; IMMEDIATE waits instead. SQLite's own backoff grows to
    100 ms, so a busy writer could starve another process for seconds; polling every 20
    ms avoids that.
    """
    raw = _raw(connection)
    deadline = monotonic() + milliseconds / 1000
    raw.execute("PRAGMA busy_timeout = 20")
    while not raw.in_transaction and monotonic() < deadline:
        try:
            raw.execute("BEGIN IMMEDIATE")
        except sqlite3.OperationalError as error:
            if not _is_busy(error):
                break  # the caller repeats the statement and reports the error
    raw.execute(f"PRAGMA busy_timeout = {milliseconds}")


def _raw(connection: sa.Connection) -> sqlite3.Connection:
    raw = connection.connection.dbapi_connection
    if not isinstance(raw, sqlite3.Connection):
        raise TypeError(type(raw))
    return raw

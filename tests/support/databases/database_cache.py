"""Caches populated databases, so that later tests get a copy.

Importing the sample group takes a third of a second, and many tests start with it.
"""

import sqlite3
from collections.abc import Callable
from contextlib import closing
from datetime import timedelta
from typing import Any

import sqlalchemy as sa
import time_machine

from bot.domain.common.clock import system_clock
from storage.common.database import Database
from storage.tables import metadata, search

_BEFORE = timedelta(minutes=10)
_SNAPSHOTS: dict[tuple[bool, object], tuple[Any, Any]] = {}
_ANY_ROWS = "SELECT id FROM sig UNION SELECT id FROM person"
_SKIP_REFERENCES = "SET LOCAL session_replication_role = replica"
_SEQUENCES = "SELECT sequencename, last_value FROM pg_sequences"
_SET_SEQUENCE = "SELECT setval(%s::regclass, coalesce(%s, 1), %s)"


def populate_cached(database: Database, key: object, fill: Callable[[], Any]) -> Any:
    """Populate a database, from the cache if it is empty, and return the result.

    Args:
        database: The database to populate.
        key: The cache key; equal keys must produce the same rows.
        fill: Populates the database, on a cache miss or if it is not empty.
    """
    if not _is_empty(database):
        return fill()
    name = (database.is_sqlite, key)
    if name in _SNAPSHOTS:
        result, snapshot = _SNAPSHOTS[name]
        (_restore_sqlite if database.is_sqlite else _restore_postgresql)(
            database, snapshot
        )
    else:
        # Every test starts at the same time, so its fixture data must be older.
        with time_machine.travel(system_clock() - _BEFORE):
            result = fill()
        snapshot = (_save_sqlite if database.is_sqlite else _save_postgresql)(database)
        _SNAPSHOTS[name] = result, snapshot
    return result


def _is_empty(database: Database) -> bool:
    with database.read() as session:
        result = session.connection().exec_driver_sql(_ANY_ROWS)
        return result.first() is None


def _connect(database: Database) -> closing[sqlite3.Connection]:
    return closing(sqlite3.connect(str(sa.make_url(database.url).database)))


def _save_sqlite(database: Database) -> sqlite3.Connection:
    snapshot = sqlite3.connect(":memory:", check_same_thread=False)
    with _connect(database) as file:
        file.backup(snapshot)
    return snapshot


def _restore_sqlite(database: Database, snapshot: sqlite3.Connection) -> None:
    with _connect(database) as file:
        snapshot.backup(file)


def _save_postgresql(database: Database) -> tuple[dict[str, bytes], list[Any]]:
    rows = {}
    with database.read() as session:
        cursor = session.connection().connection.cursor()
        for name in (*metadata.tables, *search.TABLES):
            with cursor.copy(f"COPY {name} TO STDOUT (FORMAT binary)") as copying:
                rows[name] = b"".join(copying)
        return rows, cursor.execute(_SEQUENCES).fetchall()


def _restore_postgresql(
    database: Database, snapshot: tuple[dict[str, bytes], list[Any]]
) -> None:
    rows, counters = snapshot
    empty = min(map(len, rows.values()))
    with database.begin() as session:
        cursor = session.connection().connection.cursor()
        cursor.execute(_SKIP_REFERENCES)
        for name, data in rows.items():
            if len(data) > empty:
                with cursor.copy(f"COPY {name} FROM STDIN (FORMAT binary)") as copying:
                    copying.write(data)
        cursor.executemany(_SET_SEQUENCE, [(n, v, v is not None) for n, v in counters])

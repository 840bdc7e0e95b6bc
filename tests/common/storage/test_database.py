"""Transactions commit atomically or fail with a user-facing message."""

import logging
import sqlite3
import threading
import time
from contextlib import closing
from datetime import UTC, datetime

import pytest
import sqlalchemy as sa

from bot.domain.common.clock import system_clock
from bot.domain.common.errors import NotFoundError, NotSavedError, UnavailableError
from bot.domain.common.references import RecordKind
from bot.domain.group.models import Sig
from bot.playground.server import Playground
from bot.services.overview import backups
from storage import migrate
from storage.common import engines
from storage.common.database import FairLock, open_database
from storage.group import sigs
from storage.tables import SigRow

pytestmark = pytest.mark.extended

PASSWORD = "not-for-logs"  # noqa: S105 - must not be shown


def names(database):
    with database.read() as session:
        return [sig.name for sig in sigs.all_sigs(session)]


def test_transaction_commits(database):
    with database.begin() as session:
        sigs.add(session, Sig(name="One"))

    assert names(database) == ["One"]


def test_exception_rolls_back_and_propagates(database):
    def change_then_fail():
        with database.begin() as session:
            sigs.add(session, Sig(name="One"))
            sigs.get(session, 77)

    with pytest.raises(NotFoundError, match="I can't find that group"):
        change_then_fail()

    assert names(database) == []


def test_sqlite_read_transaction_discards_writes(sqlite_database):
    with sqlite_database.read() as session:
        sigs.add(session, Sig(name="One"))

    assert names(sqlite_database) == []


def test_postgresql_read_transaction_rejects_writes(postgresql_url):
    database = open_database(postgresql_url)

    with pytest.raises(NotSavedError, match="read-only"), database.read() as session:
        sigs.add(session, Sig(name="One"))
    database.close()


def test_postgresql_prepares_repeated_reads(postgresql_url):
    database = open_database(postgresql_url)
    for _ in range(7):
        names(database)

    with database.read() as session:
        prepared = "SELECT statement FROM pg_prepared_statements"
        statements = session.connection().exec_driver_sql(prepared).scalars().all()
    database.close()
    assert [statement for statement in statements if "FROM sig" in statement]


def test_read_transaction_sees_one_snapshot(database):
    with database.read() as session:
        before = sigs.all_sigs(session)
        with database.begin() as other:
            sigs.add(other, Sig(name="Meanwhile"))
        session.expire_all()
        after = sigs.all_sigs(session)

    assert before == after == ()
    assert names(database) == ["Meanwhile"]


def test_row_timestamps_use_injected_clock(sqlite_url):
    moments = iter([datetime(2026, 1, day, tzinfo=UTC) for day in range(1, 9)])
    database = open_database(sqlite_url, clock=lambda: next(moments))
    with database.begin() as session:
        sig = sigs.add(session, Sig())
    with database.begin() as session:
        sigs.bind(session, sig.id, team_id="T1", channel_id="C1")

    with database.read() as session:
        row = session.get(SigRow, sig.id)
        assert row.created_at == datetime(2026, 1, 1, tzinfo=UTC)
        assert row.updated_at == datetime(2026, 1, 3, tzinfo=UTC)
    database.close()


def test_missing_database_file_is_explained(tmp_path):
    database = open_database(f"sqlite:///{tmp_path / 'missing' / 'x.db'}")

    with (
        pytest.raises(NotSavedError, match="Nothing was saved: the database file can"),
        database.begin() as session,
    ):
        sigs.add(session, Sig())


def test_locked_file_reports_busy(sqlite_url, monkeypatch):
    monkeypatch.setattr(engines, "BUSY_MILLISECONDS", 50)
    database = open_database(sqlite_url)
    other = sqlite3.connect(sqlite_url.removeprefix("sqlite:///"))
    other.execute("BEGIN IMMEDIATE")

    with (
        pytest.raises(NotSavedError, match="Nothing was saved: the database is busy"),
        database.begin() as session,
    ):
        sigs.add(session, Sig())
    other.rollback()
    other.close()
    assert names(database) == []
    database.close()


@pytest.mark.slow
def test_concurrent_opens_of_new_file_succeed(tmp_path):
    """SQLite does not wait while another connection switches the file to WAL."""
    barrier = threading.Barrier(4)
    errors = []

    def enter(database):
        barrier.wait()
        try:
            with database.begin() as session:
                session.connection().exec_driver_sql("SELECT 1")
        except NotSavedError as error:
            errors.append(error)

    for number in range(50):
        databases = [
            open_database(f"sqlite:///{tmp_path}/{number}.db") for _ in range(4)
        ]
        threads = [threading.Thread(target=enter, args=(db,)) for db in databases]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        for db in databases:
            db.close()

    assert errors == []


def test_full_disk_is_explained(sqlite_database):
    def write_much():
        with sqlite_database.begin() as session:
            pages = session.connection().exec_driver_sql("PRAGMA page_count").scalar()
            session.connection().exec_driver_sql(f"PRAGMA max_page_count = {pages}")
            sigs.add(session, Sig(objectives="x" * 100_000))

    with pytest.raises(NotSavedError, match="the disk is full"):
        write_much()

    assert names(sqlite_database) == []


def test_missing_sqlite_tables_suggest_migrate(tmp_path):
    database = open_database(f"sqlite:///{tmp_path / 'empty.db'}")

    with (
        pytest.raises(NotSavedError, match="Run: convenor migrate"),
        database.begin() as session,
    ):
        sigs.all_sigs(session)
    database.close()


def test_missing_postgresql_tables_suggest_migrate(postgresql_server):
    database = open_database(postgresql_server)

    with (
        pytest.raises(NotSavedError, match="Run: convenor migrate"),
        database.begin() as session,
    ):
        sigs.all_sigs(session)
    database.close()


def test_corrupt_file_is_explained(tmp_path):
    (tmp_path / "x.db").write_bytes(b"some other file, not a database at all" * 100)
    database = open_database(f"sqlite:///{tmp_path / 'x.db'}")

    with pytest.raises(NotSavedError, match="damaged"), database.begin() as session:
        sigs.add(session, Sig())
    database.close()


def test_commands_say_how_to_replace_a_corrupt_file(tmp_path):
    (tmp_path / "x.db").write_bytes(b"some other file, not a database at all" * 100)

    with pytest.raises(NotSavedError, match=r"move .* aside.*convenor restore"):
        migrate.present(f"sqlite:///{tmp_path / 'x.db'}")


def test_damaged_table_is_not_blamed_on_the_backup_folder(migrated_sqlite, tmp_path):
    file = tmp_path / "x.db"
    file.write_bytes(migrated_sqlite.read_bytes())
    with closing(sqlite3.connect(file)) as connection:
        (offset,) = connection.execute(
            "SELECT (rootpage - 1) * page_size FROM sqlite_master, pragma_page_size "
            "WHERE name = 'action_item'"
        ).fetchone()
    with file.open("r+b") as stream:
        stream.seek(offset)
        stream.write(b"garbage")

    with pytest.raises(NotSavedError, match=r"move it aside and restore a backup\.$"):
        backups.back_up_before("restore", f"sqlite:///{file}", system_clock, None)


@pytest.mark.parametrize(
    "damage", ["name = CAST(x'ff' AS TEXT)", "created_at = 'q1'", "created_at = 1"]
)
def test_backup_explains_a_damaged_value(migrated_sqlite, tmp_path, damage):
    file = tmp_path / "x.db"
    file.write_bytes(migrated_sqlite.read_bytes())
    with closing(open_database(f"sqlite:///{file}")) as database:
        with database.begin() as session:
            sigs.add(session, Sig())
            session.connection().exec_driver_sql(f"UPDATE sig SET {damage}")  # noqa: S608 - our own text

        with pytest.raises(NotSavedError, match="move it aside"):
            backups.write(database, system_clock, tmp_path / "backup.zip")


def test_lost_connection_is_explained_and_recovers(postgresql_url):
    database = open_database(postgresql_url)

    def lose_the_connection():
        with database.begin() as session:
            connection = session.connection()
            pid = connection.exec_driver_sql("SELECT pg_backend_pid()").scalar()
            with database.begin() as other:
                end = f"SELECT pg_terminate_backend({pid})"
                other.connection().exec_driver_sql(end)
            sigs.add(session, Sig())

    with pytest.raises(NotSavedError, match="Nothing was saved"):
        lose_the_connection()

    with database.begin() as session:
        sigs.add(session, Sig(name="Again"))
    assert names(database) == ["Again"]
    database.close()


def test_programming_errors_are_not_translated(database):
    with pytest.raises(sa.exc.IntegrityError), database.begin() as session:
        session.connection().exec_driver_sql(
            "INSERT INTO sig_counter (sig_id, kind, last, created_at, updated_at)"
            " VALUES (99, 'P', 1, '2026-01-01', '2026-01-01')"
        )
    with (
        pytest.raises((sa.exc.ProgrammingError, NotSavedError)),
        database.begin() as session,
    ):
        session.connection().exec_driver_sql("SELEC nothing")


def test_query_parameters_are_not_logged(sqlite_database, caplog):
    with (
        caplog.at_level(logging.DEBUG),
        pytest.raises(NotSavedError),
        sqlite_database.begin() as session,
    ):
        session.execute(sa.text("INSERT INTO nowhere VALUES (:x)"), {"x": PASSWORD})

    assert PASSWORD not in caplog.text


def test_nested_begin_is_rejected(sqlite_database):
    with (
        pytest.raises(RuntimeError, match="inside"),
        sqlite_database.begin(),
        sqlite_database.begin(),
    ):
        pass
    with sqlite_database.begin() as session:
        sigs.add(session, Sig(name="Afterwards"))

    assert names(sqlite_database) == ["Afterwards"]


def test_readers_do_not_wait_for_writer(sqlite_database):
    with sqlite_database.begin() as session:
        sigs.add(session, Sig(name="Slow"))
        results = []
        reader = threading.Thread(target=lambda: results.append(names(sqlite_database)))
        reader.start()
        reader.join()  # or the test times out

    assert results == [[]]


def test_sqlite_pragmas_are_durable(sqlite_database):
    with sqlite_database.begin() as session:
        pragma = session.connection().exec_driver_sql
        settings = {
            name: pragma(f"PRAGMA {name}").scalar()
            for name in ("journal_mode", "synchronous", "foreign_keys")
        }

    full = 2
    assert settings == {"journal_mode": "wal", "synchronous": full, "foreign_keys": 1}


def test_password_is_masked():
    database = open_database(f"postgres://me:{PASSWORD}@db.example/convenor")

    assert PASSWORD not in repr(database)
    assert PASSWORD not in database.url
    assert "me:***@db.example/convenor" in database.url
    database.close()


@pytest.mark.parametrize(
    ("url", "message"),
    [
        pytest.param(f"mysql://me:{PASSWORD}@h/x", "DATABASE_URL", id="mysql"),
        pytest.param(f"{PASSWORD} is no address", "DATABASE_URL", id="nonsense"),
        pytest.param("sqlite://", "memory", id="in memory"),
        pytest.param("sqlite:///:memory:", "memory", id="in memory, named"),
    ],
)
def test_invalid_url_is_explained(url, message):
    with pytest.raises(UnavailableError, match=message) as caught:
        open_database(url)

    assert PASSWORD not in str(caught.value)


def test_missing_driver_points_to_doctor(monkeypatch):
    real = engines.find_spec
    monkeypatch.setattr(
        engines, "find_spec", lambda name: None if name == "psycopg" else real(name)
    )

    with pytest.raises(UnavailableError, match="convenor doctor shows how"):
        open_database("postgresql://localhost/x")


def test_fair_lock_is_first_in_first_out():
    lock = FairLock()
    served = []
    assert lock.acquire(1)

    def work(index):
        assert lock.acquire(Playground.patience)
        served.append(index)
        lock.release()

    threads = []
    for index in range(20):
        thread = threading.Thread(target=work, args=(index,))
        thread.start()
        threads.append(thread)
        while len(lock._waiting) <= index:
            time.sleep(0.001)
    lock.release()
    for thread in threads:
        thread.join()

    assert served == list(range(20))


def test_fair_lock_is_usable_after_timeout():
    lock = FairLock()
    assert lock.acquire(1)

    assert not lock.acquire(0.01)
    lock.release()
    assert lock.acquire(0.01)


def test_row_lock_timeout_reports_busy(postgresql_url, monkeypatch):
    monkeypatch.setattr(engines, "BUSY_MILLISECONDS", 50)
    database = open_database(postgresql_url)
    with database.begin() as session:
        sig = sigs.add(session, Sig())

    def wait_for_another():
        with database.begin() as one:
            sigs.next_number(one, sig.id, RecordKind.PRACTICE)
            with database.begin() as other:
                sigs.next_number(other, sig.id, RecordKind.PRACTICE)

    with pytest.raises(NotSavedError, match="Nothing was saved: the database is busy"):
        wait_for_another()
    database.close()


def test_write_lock_timeout_reports_busy(sqlite_database, monkeypatch):
    monkeypatch.setattr("storage.common.database._LOCK_SECONDS", 0.05)
    entered = threading.Event()
    leave = threading.Event()

    def slow():
        with sqlite_database.begin():
            entered.set()
            leave.wait()

    thread = threading.Thread(target=slow)
    thread.start()
    entered.wait()
    with (
        pytest.raises(NotSavedError, match="Nothing was saved: the database is busy"),
        sqlite_database.begin(),
    ):
        pass
    leave.set()
    thread.join()


def test_connection_in_use_at_one_close_is_closed_by_the_next(sqlite_database):
    with sqlite_database.read() as session:
        connection = session.connection().connection.driver_connection
        sqlite_database.close()

    sqlite_database.close()

    with pytest.raises(sqlite3.ProgrammingError, match="closed database"):
        connection.execute("SELECT 1")

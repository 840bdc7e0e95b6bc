"""Migrations produce the declared schema on both databases."""

import re
import threading

import pytest
import sqlalchemy as sa
from alembic.autogenerate import compare_metadata
from alembic.runtime.migration import MigrationContext

from bot.domain.common.errors import NotSavedError, UnavailableError
from storage import migrate
from storage.tables import metadata
from storage.tables.practices import WORDS, is_declared

from support.databases import postgres

pytestmark = pytest.mark.extended


@pytest.fixture(params=["sqlite", "postgresql"])
def kind(request):
    return request.param


@pytest.fixture
def empty(request, kind, tmp_path):
    """A database without any table."""
    if kind == "sqlite":
        yield f"sqlite:///{tmp_path / 'one.db'}"
        return
    server = request.getfixturevalue("postgresql_server")
    with postgres.new_database(server) as url:
        yield url


@pytest.fixture
def migrated(request, kind):
    """A migrated database, which tests only read."""
    if kind == "sqlite":
        return f"sqlite:///{request.getfixturevalue('migrated_sqlite')}"
    return request.getfixturevalue("migrated_postgresql")


def _engine(url):
    if url.startswith("postgresql"):
        url = sa.make_url(url).set(drivername="postgresql+psycopg")
    return sa.create_engine(url, poolclass=sa.NullPool)


def _schema(url):
    """Everything the database knows about its tables, in comparable form."""
    engine = _engine(url)
    with engine.connect() as connection:
        inspector = sa.inspect(connection)
        names = set(inspector.get_table_names()) - {"alembic_version"}
        schema = {name: _table(inspector, name) for name in names}
        for name, text in _definitions(connection):
            schema[f"definition of {name}"] = text
    engine.dispose()
    return schema


def _table(inspector, name):
    columns = {
        column["name"]: (
            str(column["type"]),
            column["nullable"],
            column["default"],
        )
        for column in inspector.get_columns(name)
    }
    keys = sorted(
        (
            key["name"],
            tuple(key["constrained_columns"]),
            key["referred_table"],
            str(key["options"]),
        )
        for key in inspector.get_foreign_keys(name)
    )
    uniques = sorted(
        (constraint["name"], tuple(constraint["column_names"]))
        for constraint in inspector.get_unique_constraints(name)
    )
    checks = sorted(
        (constraint["name"], constraint["sqltext"])
        for constraint in inspector.get_check_constraints(name)
    )
    primary = inspector.get_pk_constraint(name)
    return (
        columns,
        keys,
        uniques,
        checks,
        primary["name"],
        set(primary["constrained_columns"]),
    )


def _definitions(connection):
    """Yield the database's own SQL for its indexes and constraints."""
    if connection.dialect.name == "sqlite":
        query = (
            "SELECT name, sql FROM sqlite_master"
            " WHERE (type IN ('index', 'trigger') OR sql LIKE 'CREATE VIRTUAL%')"
            " AND tbl_name <> 'alembic_version'"
        )
        for name, text in connection.exec_driver_sql(query):
            yield name, re.sub(r"\s+", " ", text or "automatic")
        return
    queries = (
        (
            "SELECT indexname, indexdef FROM pg_indexes WHERE schemaname = 'public'"
            " AND tablename <> 'alembic_version'"
        ),
        (
            "SELECT conname, pg_get_constraintdef(oid) FROM pg_constraint"
            " WHERE contype IN ('c', 'f', 'u')"
            " AND connamespace = 'public'::regnamespace"
        ),
    )
    for query in queries:
        yield from connection.exec_driver_sql(query)


@pytest.mark.slow
def test_migrated_schema_matches_models(migrated, empty):
    engine = _engine(empty)
    metadata.create_all(engine)
    engine.dispose()

    assert _schema(empty) == _schema(migrated)


def test_comparison_covers_checks_and_partial_indexes(migrated):
    schema = _schema(migrated)

    _, _, _, checks, _, _ = schema["outbox"]
    assert "missed" in str(checks)
    assert "claimed" in schema["definition of ix_outbox_due"]
    assert "WHERE" in schema["definition of ix_outbox_due"]


@pytest.mark.slow
def test_autogenerate_finds_no_differences(migrated):
    engine = _engine(migrated)
    with engine.connect() as connection:
        options = {"compare_type": True, "include_name": is_declared}
        context = MigrationContext.configure(connection, opts=options)
        differences = compare_metadata(context, metadata)
    engine.dispose()

    assert not differences


@pytest.mark.slow
def test_downgrade_and_upgrade_restore_schema(empty):
    migrate.upgrade(empty)
    before = _schema(empty)
    migrate.downgrade(empty, "base")
    emptied = _schema(empty)
    migrate.upgrade(empty)

    assert not emptied
    assert _schema(empty) == before


@pytest.mark.slow
def test_concurrent_upgrades_succeed(empty):
    errors = []

    def start():
        try:
            migrate.upgrade(empty)
        except Exception as error:  # noqa: BLE001 - reported by the assertion
            errors.append(error)

    assert not migrate.is_current(empty)
    threads = [threading.Thread(target=start) for _ in range(4)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()

    assert not errors
    assert migrate.is_current(empty)


def test_newer_database_is_rejected(sqlite_url):
    engine = _engine(sqlite_url)
    with engine.begin() as connection:
        connection.exec_driver_sql("UPDATE alembic_version SET version_num = '9999'")
    engine.dispose()

    with pytest.raises(UnavailableError, match="newer version"):
        migrate.upgrade(sqlite_url)


@pytest.mark.slow
def test_orphan_rows_abort_migration(sqlite_url):
    engine = _engine(sqlite_url)
    with engine.begin() as connection:
        connection.exec_driver_sql(
            "INSERT INTO sig_counter (sig_id, kind, last, created_at, updated_at)"
            " VALUES (7, 'P', 1, '2026-01-01', '2026-01-01')"
        )
        connection.exec_driver_sql("DELETE FROM alembic_version")
        tables = [name for name in metadata.tables if name != "sig_counter"]
        for name in (*tables, WORDS):
            connection.exec_driver_sql(f"DROP TABLE {name}")
        connection.exec_driver_sql("ALTER TABLE sig_counter RENAME TO leftover")
    engine.dispose()

    with pytest.raises(NotSavedError, match="leftover"):
        migrate.upgrade(sqlite_url)


def test_failed_migration_rolls_back(tmp_path):
    url = f"sqlite:///{tmp_path / 'convenor.db'}"
    engine = _engine(url)
    with engine.begin() as connection:
        connection.exec_driver_sql("CREATE TABLE inbound (key TEXT)")
    before = _schema(url)

    with pytest.raises(NotSavedError, match="inbound"):
        migrate.upgrade(url)
    assert _schema(url) == before


def test_unopenable_file_is_explained(tmp_path):
    with pytest.raises(NotSavedError, match="unable to open"):
        migrate.upgrade(f"sqlite:///{tmp_path / 'missing' / 'convenor.db'}")

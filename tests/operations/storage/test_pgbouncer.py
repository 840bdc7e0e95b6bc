"""Convenor works through the real PgBouncer in transaction mode, with no setting."""

import os
from contextlib import closing

import pytest
import sqlalchemy as sa

from bot.services.overview import backups
from storage import migrate
from storage.common import archives
from storage.common.database import open_database
from storage.group import sigs

from support.clocks import Clock
from support.databases import postgres
from support.groups import add_submitted_practice

pytestmark = pytest.mark.slow
_NO_PGBOUNCER = "no PgBouncer (Debian, Ubuntu: sudo apt install pgbouncer)"


@pytest.fixture(scope="module")
def pooled_url(postgresql_server):
    if postgres.find_pgbouncer() is None:
        if os.environ.get("CI"):
            pytest.fail(_NO_PGBOUNCER)
        pytest.skip(_NO_PGBOUNCER)
    with (
        postgres.new_database(postgresql_server) as direct_url,
        postgres.pgbouncer(direct_url) as url,
    ):
        migrate.upgrade(url)
        yield url


@pytest.fixture
def pooled(pooled_url):
    with closing(open_database(pooled_url)) as database:
        yield database


def test_two_processes_can_repeat_a_statement(pooled, pooled_url):
    """The driver would prepare it the sixth time, under the same name in both."""
    counts = set()
    with closing(open_database(pooled_url)) as other:
        for database in [pooled, other] * 10:
            with database.read() as session:
                counts.add(len(sigs.all_sigs(session)))

    assert len(counts) == 1


def test_lock_timeout_applies_to_our_transactions_only(pooled, pooled_url):
    show = sa.text("SHOW lock_timeout")
    for transaction in (pooled.begin, pooled.read):
        with transaction() as session:
            assert session.scalar(show) == "2100ms"

    with sa.create_engine(pooled_url, poolclass=sa.NullPool).connect() as other_client:
        assert other_client.scalar(show) == "0"


def test_backup_restore_and_compaction(pooled, pooled_url, tmp_path):
    add_submitted_practice(pooled, channel="CSIG", chair="UCHAIR")

    backups.write(pooled, Clock(), tmp_path / "backup.zip")
    archives.load(pooled_url, tmp_path / "backup.zip")

    with pooled.read() as session:
        assert [sig.name for sig in sigs.all_sigs(session)] == ["Group"]
    assert pooled.compact()


def test_direct_connection_still_prepares_statements(postgresql_url):
    with closing(open_database(postgresql_url)) as database, database.read() as session:
        for _ in range(10):
            session.scalar(sa.text("SELECT 1"))

        assert session.scalar(sa.text("SELECT count(*) FROM pg_prepared_statements"))

"""Only checked backups count, and a database deletes none but its own."""

import shutil
import sqlite3
from contextlib import closing
from pathlib import Path
from zipfile import ZipFile

import pytest
import sqlalchemy as sa
from typer.testing import CliRunner

from bot.cli import data_checks
from bot.cli.application import app
from bot.cli.demo_group import SAMPLE
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.group.models import Sig
from bot.jobs.restore import restore
from bot.services import exchange
from bot.services.overview import backups
from bot.settings import DatabaseSettings, load
from storage import migrate
from storage.common import integrity, outbox
from storage.common.database import open_database
from storage.group import sigs
from storage.tables import MeetingRow

from support.clocks import Clock
from support.databases import postgres
from support.factories import NOW
from support.meetings.scenarios_meetings import add_meeting_now

pytestmark = pytest.mark.extended

URL = "sqlite:///convenor.db"
FOLDER = Path("backups")


@pytest.fixture(autouse=True)
def folder(sample_sqlite, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv("DATABASE_URL", raising=False)
    shutil.copy(sample_sqlite, "convenor.db")


@pytest.fixture
def clock():
    return Clock()


def night(clock, *, after):
    clock.advance(days=after)
    with closing(open_database(URL, clock=clock)) as database:
        return backups.nightly(database, clock, FOLDER, days=1)


def files():
    return {path: path.read_bytes() for path in FOLDER.iterdir()}


def sql(statement):
    with closing(sqlite3.connect("convenor.db")) as connection, connection:
        return connection.execute(statement).fetchall()


def run(line, exit_code=0):
    result = CliRunner().invoke(app, line, catch_exceptions=False)
    assert result.exit_code == exit_code, result.output
    return result.output


def diagnosis():
    return data_checks.check_database(DatabaseSettings(database_url=URL)).advice


@pytest.mark.parametrize("is_used", [False, True])
def test_new_database_keeps_the_backups(
    clock, migrated_sqlite, sample_sqlite, caplog, is_used
):
    night(clock, after=0)
    (file,) = before = files()
    shutil.copy(sample_sqlite if is_used else migrated_sqlite, "convenor.db")

    assert not any(night(clock, after=days) for days in (0, 20))

    assert before.items() <= files().items()
    assert len(files()) == 1 + is_used
    (result,) = data_checks.check_other_backups(URL, FOLDER)
    assert f"convenor restore {file.absolute()}" in result.advice
    assert result.advice in caplog.text
    assert sql("SELECT backup_at FROM pulse") == [(None,)]


def test_backups_of_an_erased_group_expire(clock):
    night(clock, after=0)
    (file,) = files()
    run("erase 1 --yes")

    assert night(clock, after=1)
    assert not file.exists()


def test_backups_of_an_earlier_release_expire_only_in_their_own_database(
    clock, migrated_sqlite
):
    sql(f"UPDATE sig SET created_at = '{NOW:%F %T}'")  # noqa: S608 - a constant
    migrate.downgrade(URL, "0035")
    backups.upgrade(URL, clock, FOLDER)
    (file,) = files()
    Path("convenor.db").rename("own.db")
    shutil.copy(migrated_sqlite, "convenor.db")

    night(clock, after=2)
    assert file.exists()

    Path("own.db").replace("convenor.db")
    night(clock, after=0)
    assert not file.exists()


def test_restore_keeps_the_later_backups(clock):
    night(clock, after=0)
    (older,) = before = files()
    night(clock, after=1)
    (later,) = files()
    older.write_bytes(before[older])
    restore(URL, clock, older)

    assert night(clock, after=5)

    assert (older.exists(), later.exists()) == (False, True)
    assert later.name in run("erase 1 --yes")


@pytest.mark.parametrize(
    ("damage", "named"),
    [
        ("DELETE FROM meeting WHERE number = 1", "agenda_item"),
        ("DROP TABLE sig_counter", "sig_counter"),
        pytest.param("DROP TABLE meeting", "meeting", marks=pytest.mark.slow),
        pytest.param(
            "ALTER TABLE meeting DROP join_url", "meeting", marks=pytest.mark.slow
        ),
    ],
)
def test_damage_is_found_and_the_rest_is_salvaged(clock, damage, named):
    night(clock, after=0)
    (good,) = files()
    intact = "SELECT title FROM action_item UNION SELECT kind || last FROM sig_counter"
    before = sql(intact)
    sql(damage)

    assert named in diagnosis()
    assert not night(clock, after=5)
    assert good.exists()
    assert named in run("backup now.zip", exit_code=1)
    assert not Path("now.zip").exists()
    sql("DELETE FROM pulse")  # or each restore waits for another heartbeat
    assert "--salvage" in run("restore now-damaged.zip --yes", exit_code=1)
    assert f"  {named}: " in run("restore now-damaged.zip --yes --salvage")

    assert diagnosis() is None
    assert sql(intact) == before


def test_imported_backup_counts_as_a_restore():
    run("backup backup.zip")
    Path("convenor.db").unlink()

    run("import backup.zip")

    assert sql("SELECT count(*) FROM epoch") == [(2,)]


def test_salvage_skips_only_the_unreadable_row():
    run("backup good.zip")
    with ZipFile("good.zip") as good, ZipFile("bad.zip", "w") as bad:
        for name in good.namelist():
            bad.writestr(name, good.read(name)[name == "action_item.jsonl" :])
    before = sql("SELECT title FROM action_item ORDER BY id")

    assert "action_item: 1 row can't" in run("restore bad.zip --yes --salvage")

    assert sql("SELECT title FROM action_item ORDER BY id") == before[1:]


@pytest.mark.parametrize("name", ["meeting", "ix_outbox_due"])
def test_zeroed_page_is_found(clock, name):
    page = dict(sql("SELECT name, rootpage FROM sqlite_master"))[name]
    with Path("convenor.db").open("r+b") as file:
        file.seek((page - 1) * 4096)
        file.write(bytes(4096))

    assert "damaged" in diagnosis()
    assert not night(clock, after=0)
    (backup,) = files()
    Path("convenor.db").unlink()
    run(f"restore {backup} --yes --salvage")
    assert sql("SELECT id FROM action_item")


def test_dropped_table_is_found_in_either_database(database):
    with database.begin() as session:
        connection = session.connection()
        assert not [*integrity.problems(connection)]
        connection.exec_driver_sql("DROP TABLE rsvp")
        assert [*integrity.problems(connection)] == ["the table rsvp is missing"]
        session.rollback()


def test_meeting_imported_after_a_restore_has_a_uid_of_its_own(clock, migrated_sqlite):
    shutil.copy(migrated_sqlite, "convenor.db")
    run("backup empty.zip")
    restore(URL, clock, Path("empty.zip"))

    with closing(open_database(URL, clock=clock)) as database:
        exchange.import_file(database, clock, SAMPLE)

    assert sql("SELECT DISTINCT uid IS NULL FROM meeting") == [(0,)]


def test_missing_record_is_found_although_only_a_post_refers_to_it(clock):
    ((last, number),) = sql("SELECT max(id), number FROM meeting")
    with closing(open_database(URL)) as database, database.begin() as session:
        announcement = OutboxMessage(
            key=f"meeting:{last}:started",
            kind=MessageKind.MEETING_CLOSED,
            sig_id=1,
            object_id=last,
            recipient="CSIG",
            due_at=NOW,
        )
        outbox.enqueue(session, announcement)
        session.execute(sa.delete(MeetingRow).filter_by(id=last))  # this cascades

    assert "missing meeting" in diagnosis()
    run("backup now.zip", exit_code=1)
    assert f"M-{number} not found" in run("restore now-damaged.zip --yes --salvage")
    assert diagnosis() is None


@pytest.mark.parametrize("table", integrity.ANNOUNCED)
def test_sqlite_never_reuses_the_id_of_a_lost_record(table):
    assert "AUTOINCREMENT" in dict(sql("SELECT name, sql FROM sqlite_master"))[table]


def test_ids_are_skipped_in_either_database(database):
    with database.begin() as session:
        integrity.skip_ids(session.connection())
        sig = sigs.add(session, Sig())

    assert add_meeting_now(database, sig.id, NOW).id > 1000


def test_doctor_names_the_last_backup_in_the_folder(clock):
    night(clock, after=0)
    tokens = {"slack_bot_token": "xoxb-1", "slack_app_token": "xapp-1"}
    settings = load(None, convenor_backups=str(FOLDER), **tokens)

    result = data_checks.check_backups(settings, has_database=False)

    assert f"last: {clock().date()}" in result.name
    shutil.rmtree(FOLDER)
    assert "none yet" in data_checks.check_backups(settings, has_database=True).name


def test_doctor_offers_the_backups_of_each_database(clock, sample_sqlite):
    for _ in range(2):
        shutil.copy(sample_sqlite, "convenor.db")
        night(clock, after=1)
    Path("convenor.db").unlink()

    (result,) = data_checks.check_other_backups(URL, FOLDER)

    assert [path.name in result.advice for path in files()] == [True, True]


@pytest.mark.slow
def test_damaged_page_in_postgresql_is_found_and_salvaged(postgresql_server):
    run("backup good.zip")
    with postgres.new_database(postgresql_server) as url:
        run(["restore", "good.zip", "--yes", "--database-url", url])
        with closing(open_database(url)) as database, database.begin() as session:
            query = session.connection().exec_driver_sql
            data = query("SHOW data_directory").scalar()
            file = query("SELECT pg_relation_filepath('action_item')").scalar()
            name = sa.make_url(url).database
            query(f"ALTER DATABASE {name} SET enable_indexscan = off")
        # The existing pages are cached, and only a full scan reads a new one.
        with Path(data, file).open("ab") as stream:
            stream.write(b"garbage!" * 1024)

        result = data_checks.check_database(DatabaseSettings(database_url=url))
        assert "damaged" in result.advice
        run(["backup", "now.zip", "--database-url", url], exit_code=1)

    assert "action_item: " in run("restore now-damaged.zip --yes --salvage")
    assert sql("SELECT id FROM meeting")


def test_restore_warns_of_an_empty_backup(migrated_sqlite):
    shutil.copy(migrated_sqlite, "convenor.db")
    run("backup empty.zip")

    result = CliRunner().invoke(app, "restore empty.zip", input="n\n")

    assert "this backup is empty" in result.output

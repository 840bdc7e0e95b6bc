"""Operator commands: backups, and a group's full export, deletion and site."""

import gc
import shutil
from contextlib import closing
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile

import pytest
from typer.testing import CliRunner

from bot.cli.application import app
from bot.services.overview import backups
from storage import migrate
from storage.common import archives
from storage.common.database import open_database

from support.clocks import Clock
from support.exchange.sample_tables import to_file
from support.paper.printed_paper import photo
from who_may.checker import dump

pytestmark = pytest.mark.slow

URL = "sqlite:///convenor.db"


@pytest.fixture(autouse=True)
def folder(sample_sqlite, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv("DATABASE_URL", raising=False)
    shutil.copy(sample_sqlite, "convenor.db")


def run(line, *, answer=None, exit_code=0):
    result = CliRunner().invoke(app, line, input=answer, catch_exceptions=False)
    assert result.exit_code == exit_code, result.output
    return result.output


def rows(table):
    with closing(open_database(URL)) as database:
        return dump(database)[table]


def sql(statement):
    with closing(open_database(URL)) as database, database.begin() as session:
        session.connection().exec_driver_sql(statement)


def test_erase_needs_confirmation_and_restore_undoes_it():
    before = rows("practice_revision")
    run("backup backup.zip")
    assert Path("backup.zip").stat().st_mode & 0o077 == 0
    assert "Available groups: 1" in run("erase 7", exit_code=1)
    assert f"practices {len(rows('practice'))}" in run("erase 1", answer="n\n")
    assert rows("sig")

    run("erase 1 --yes")
    run("restore backup.zip", answer="n\n")
    assert not rows("sig")
    assert "The previous data has been saved in" in run("restore backup.zip --yes")

    assert rows("practice_revision") == before
    with closing(open_database(URL)) as database, database.read() as session:
        count = "SELECT count(*) FROM search_document"
        assert session.connection().exec_driver_sql(count).scalar()


def tampered_backup(changes):
    """Return a copy of a fresh backup with these ZIP members changed."""
    run("backup good.zip")
    with ZipFile("good.zip") as good, ZipFile("bad.zip", "w") as bad:
        for name in good.namelist():
            bad.writestr(name, changes.get(name, bytes)(good.read(name)))
    return "bad.zip"


@pytest.mark.parametrize(
    ("member", "change", "message"),
    [
        ("audit_event.jsonl", lambda rows: rows.partition(b"\n")[2], "should have"),
        ("consent.jsonl", lambda _: b"", "but has 0"),
        ("sig.jsonl", lambda _: b"[]\n", "damaged"),
        (
            "about.json",
            lambda _: b'{"schema": "0017", "rows": []}',
            "isn't a Convenor archive",
        ),
        (
            "about.json",
            lambda _: b'{"schema": "0017", "rows": {}}',
            "isn't a Convenor archive",
        ),
        (
            "about.json",
            lambda _: b'{"schema": 1, "rows": {"sig": 1}}',
            "isn't a Convenor archive",
        ),
        (
            "about.json",
            lambda _: b'{"name": "another program"}',
            "isn't a Convenor archive",
        ),
        ("about.json", lambda _: b"[" * 50_000, "isn't a Convenor archive"),
    ],
)
def test_damaged_or_foreign_backup_is_rejected(member, change, message):
    before = rows("consent")

    assert message in run(
        f"restore {tampered_backup({member: change})} --yes", exit_code=1
    )

    assert rows("consent") == before


def test_backup_does_not_overwrite_other_files():
    assert "isn't a Convenor archive" in run("backup convenor.db", exit_code=1)
    assert rows("sig")


def test_full_import_needs_empty_database_and_round_trips():
    run("export first --everything")
    assert "needs an empty" in run("import first/everything.zip", exit_code=1)
    run("import first/everything.zip --database-url sqlite:///new.db")
    run("export second --everything --database-url sqlite:///new.db")

    first, second = (
        {path.name: path.read_bytes() for path in Path(n).iterdir()}
        for n in ("first", "second")
    )
    assert first == second


def test_migrate_makes_restorable_backup():
    before = rows("practice_revision")
    migrate.downgrade(URL, "0008")
    run("migrate")
    (file,) = Path().glob("convenor-*-before-update-of-0008.zip")
    assert archives.read_manifest(file).schema == "0008"

    run(f"restore {file} --yes")

    assert rows("practice_revision") == before


def test_old_nightly_backups_are_deleted():
    clock = Clock()
    folder = Path("backups")
    run("backup backups/convenor-mine.zip")
    with closing(open_database(URL)) as database:
        for _ in range(3):
            backups.nightly(database, clock, folder, days=2)
            clock.advance(days=1)

    assert sorted(path.stem[9:] for path in folder.iterdir()) == [
        "2026-11-22",
        "2026-11-23",
        "mine",
    ]


@pytest.mark.parametrize(
    ("is_nightly", "days_left"), [(True, ["03", "04"]), (False, [])]
)
def test_newest_backups_outlast_a_long_outage(is_nightly, days_left):
    folder = Path("backups").absolute()
    folder.mkdir()
    for day in ("2020-01-01", "2020-01-02", "2020-01-03", "2020-01-04", "2099-01-01"):
        (folder / f"convenor-{day}.zip").touch()

    with closing(open_database(URL)) as database:
        backups.nightly(database, Clock(), folder if is_nightly else None, days=14)

    old = sorted(path.stem[-2:] for path in folder.glob("convenor-2020-*"))
    assert old == days_left
    assert (folder / "convenor-2099-01-01.zip").exists()


def test_imported_drafts_expire():
    Path("list.xlsx").write_bytes(
        to_file([["Projet", "Pays"], ["Bus", "France"]], "xlsx")
    )
    before = len(rows("practice"))
    assert "Saved: 1 row" in run("import list.xlsx --yes")
    sql("UPDATE practice SET updated_at = '2020-01-01 00:00:00'")

    assert "unfinished drafts, after 365 days: 1" in run("retention --dry-run")
    assert len(rows("practice")) == before + 1
    run("retention")
    assert len(rows("practice")) == before


def test_site_drops_withdrawn_practices_and_keeps_other_files():
    Path("ward.jpg").write_bytes(photo())
    run("whitepaper picture P-1 ward.jpg --alt Ward")
    sql("UPDATE practice SET status = 'withdrawn' WHERE number > 1")
    run("site public")
    assert Path("public/p-1.jpg").exists()
    Path("public/CNAME").touch()

    sql("UPDATE practice SET status = 'withdrawn'")
    run("site public")

    assert not [*Path("public").glob("[pb]*")]
    assert Path("public/CNAME").exists()
    Path("index.html").touch()
    assert "Convenor didn't create" in run("site .", exit_code=1)


@pytest.fixture
def without_gc():
    """Scanning millions of live lists again and again would take most of the time."""
    gc.disable()
    yield
    gc.enable()


@pytest.mark.usefixtures("without_gc")
@pytest.mark.parametrize("command", ["restore", "import"])
def test_zip_bomb_is_rejected(command):
    run("backup backup.zip")
    with ZipFile("backup.zip") as good, ZipFile("bomb.zip", "w", ZIP_DEFLATED) as bomb:
        for name in good.namelist():
            is_bomb = name == "practice.jsonl"
            row = b"[" + b"[]," * 30_000_000 + b"0]" if is_bomb else good.read(name)
            bomb.writestr(name, row)
    if command == "import":
        run("erase 1 --yes")
    before = rows("practice")

    assert "too large or too complex" in run(f"{command} bomb.zip --yes", exit_code=1)
    assert rows("practice") == before


def test_small_export_imports_within_limits():
    run("export out")

    assert "Nothing to change" in run("import out/convenor.json")
    assert "Nothing to change" in run("import out/clusters.csv")

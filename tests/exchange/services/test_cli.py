"""The `convenor import`, `export` and `migrate` commands."""

import json
import shutil

import pytest
from typer.testing import CliRunner

from bot.cli.application import app
from storage import migrate

from support.exchange.exchange_files import CORPUS


@pytest.fixture
def run(tmp_path):
    url = f"sqlite:///{tmp_path / 'convenor.db'}"

    def call(*arguments):
        args = [str(argument) for argument in arguments]
        return CliRunner().invoke(app, [*args, "--database-url", url])

    call.url = url
    return call


@pytest.mark.slow
def test_import_migrates_database_and_prints_report(run):
    result = run("import", CORPUS)

    assert result.exit_code == 0
    assert result.stdout.startswith("Imported into a new group: Special interest group")
    assert "  new: 24 practices\n" in result.stdout


@pytest.fixture
def sample(sample_sqlite, tmp_path):
    shutil.copy(sample_sqlite, tmp_path / "convenor.db")


@pytest.fixture
def migrated(migrated_sqlite, tmp_path):
    shutil.copy(migrated_sqlite, tmp_path / "convenor.db")


@pytest.mark.slow
def test_repeated_import_prints_nothing_to_change(run, sample):
    result = run("import", CORPUS)

    assert result.exit_code == 0
    assert result.stdout.startswith("Nothing to change")


@pytest.mark.slow
def test_export_prints_written_paths(run, sample, tmp_path):
    result = run("export", tmp_path / "out")

    assert result.exit_code == 0
    assert str(tmp_path / "out" / "convenor.json") in result.stdout.splitlines()
    exported = json.loads((tmp_path / "out" / "convenor.json").read_text("utf-8"))
    assert len(exported["practices"]) == 24


def test_rejected_import_prints_all_errors(run, migrated, tmp_path):
    corpus = json.loads(CORPUS.read_text("utf-8"))
    corpus["practices"][3]["title"] = "x" * 120
    corpus["themes"][0]["label"] = None
    (tmp_path / "broken.json").write_text(json.dumps(corpus))

    result = run("import", tmp_path / "broken.json")

    assert result.exit_code == 1
    assert result.stdout == ""
    assert result.stderr.splitlines() == [
        "convenor: Nothing was imported: there are 2 problems in this file.",
        "  themes[0] eprescription: label: This is missing.",
        "  practices[3] P-04: title: That's 120 characters; the limit is 100.",
    ]


@pytest.mark.parametrize(
    ("content", "expected"),
    [
        pytest.param(b"nope", "convenor: The file isn't valid JSON", id="no json"),
        pytest.param(
            b"%PDF-1.7",
            "convenor: This is a PDF",
            id="pdf",
        ),
    ],
)
def test_non_json_file_prints_one_line_error(
    run, migrated, tmp_path, content, expected
):
    (tmp_path / "x.json").write_bytes(content)

    result = run("import", tmp_path / "x.json")

    assert result.exit_code == 1
    assert result.stderr.startswith(expected)
    assert len(result.stderr.splitlines()) == 1


def test_missing_file_prints_one_line_error(run, migrated, tmp_path):
    result = run("import", tmp_path / "none.json")

    assert result.exit_code == 1
    assert result.stderr == f"convenor: There is no file {tmp_path / 'none.json'}.\n"


@pytest.mark.slow
def test_export_of_empty_database_explains_next_step(run, tmp_path):
    before = run("export", tmp_path / "out")
    run("migrate")
    after = run("export", tmp_path / "out")

    assert (before.exit_code, after.exit_code) == (1, 1)
    assert "Run: convenor migrate" in before.stderr
    assert (
        "There's nothing to export, because no group has been set up yet."
        in after.stderr
    )
    assert not (tmp_path / "out").exists()


@pytest.mark.slow
def test_migrate_names_its_backup(run, tmp_path):
    migrate.upgrade(run.url, "0028")

    result = run("migrate")

    (backup,) = tmp_path.rglob("*.zip")
    assert f"The previous data has been saved in {backup}.\n" in result.stdout


@pytest.mark.slow
def test_migrate_prints_schema_status(run):
    first = run("migrate")
    second = run("migrate")

    assert (
        first.stdout == f"The database is now up to date (schema {migrate.head()}).\n"
    )
    assert "already up to date" in second.stdout
    assert migrate.is_current(run.url)


def test_unreachable_database_prints_one_line_error(tmp_path):
    url = f"sqlite:///{tmp_path / 'missing' / 'x.db'}"

    result = CliRunner().invoke(app, ["migrate", "--database-url", url])

    assert result.exit_code == 1
    assert "unable to open database file" in result.stderr
    assert len(result.stderr.splitlines()) == 1

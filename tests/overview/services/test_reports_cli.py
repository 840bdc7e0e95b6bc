"""The `convenor report` command."""

import shutil
from zoneinfo import ZoneInfo

import pytest
from typer.testing import CliRunner

from bot.cli.application import app
from bot.domain.common.clock import system_clock

pytestmark = pytest.mark.extended


@pytest.fixture
def run(tmp_path):
    url = f"sqlite:///{tmp_path / 'convenor.db'}"

    def call(*arguments):
        words = [str(argument) for argument in arguments]
        return CliRunner().invoke(app, [*words, "--database-url", url])

    return call


@pytest.fixture
def sample(sample_sqlite, tmp_path):
    shutil.copy(sample_sqlite, tmp_path / "convenor.db")


def test_report_is_printed_and_saved(run, sample, tmp_path):
    folder = tmp_path / "new" / "folder"

    result = run("report", "--year", "2021", "--output", folder)

    assert result.exit_code == 0
    assert "Special interest group in 2021\n11 meetings" in result.stdout
    assert "check it for names" in result.stdout
    names = sorted(path.name for path in folder.iterdir())
    assert names == [f"report-2021.{end}" for end in ("csv", "docx", "pdf", "png")]
    assert all(str(folder / name) in result.stdout for name in names)


def test_empty_year_writes_no_files(run, sample, tmp_path):
    result = run("report", "--year", "2019", "--output", tmp_path / "out")

    assert (
        "No meetings, practices or action items were recorded in 2019." in result.stdout
    )
    assert not (tmp_path / "out").exists()


def test_errors_are_printed_as_sentences(run, sample_sqlite, tmp_path):
    assert "There is no group yet." in run("report").output
    shutil.copy(sample_sqlite, tmp_path / "convenor.db")
    year = system_clock().astimezone(ZoneInfo("Europe/Brussels")).year
    assert (
        f"Please enter a four-digit year, for example /sig report {year}."
        in run("report", "--year", "21").output
    )
    (tmp_path / "file").write_text("")

    blocked = run("report", "--year", "2021", "--output", tmp_path / "file")

    assert blocked.exit_code == 1
    assert "Can't write to" in blocked.output

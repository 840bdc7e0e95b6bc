"""`convenor whitepaper import`, as an operator runs it."""

import pytest
from typer.testing import CliRunner

from bot.cli.application import app

from support.paper.paper_group import INTRODUCTION, seed_paper

pytestmark = pytest.mark.extended


@pytest.fixture
def paper(sqlite_database):
    return seed_paper(sqlite_database)


@pytest.fixture
def run(sqlite_url, tmp_path):
    """Return a function that imports a text with the given options and input."""

    def run_import(markdown, *options, stdin=""):
        file = tmp_path / "draft.md"
        file.write_text(markdown, encoding="utf-8")
        args = ["whitepaper", "import", str(file), "--database-url", sqlite_url]
        return CliRunner().invoke(app, [*args, *options], input=stdin)

    return run_import


def test_import_previews_and_confirms(paper, run):
    result = run(paper.draft().replace("Our method.", "Our way."), stdin="y\n")

    assert "1 changed section" in result.output
    assert result.output.endswith("Imported.\n")
    assert "Our way." in paper.body("introduction")


def test_declining_changes_nothing(paper, run):
    result = run(paper.draft().replace("Our method.", "Our way."), stdin="n\n")

    assert result.output.endswith("Nothing was imported.\n")
    assert paper.body("introduction") == INTRODUCTION


def test_yes_flag_skips_prompt(paper, run):
    result = run(paper.draft().replace("Our method.", "Our way."), "--yes")

    assert result.output.endswith("Imported.\n")


def test_unchanged_draft_is_reported(paper, run):
    assert run(paper.draft()).output.endswith("There is nothing to import.\n")


def test_conflict_is_kept_for_resolution(paper, run):
    edited = paper.draft().replace("Our method.", "As the file has it.")
    paper.write("introduction", INTRODUCTION.replace("Our method.", "As Slack has it."))

    assert "/whitepaper conflicts" in run(edited, "--yes").output
    assert "As Slack has it." in paper.body("introduction")


def test_invalid_file_is_rejected(paper, run):
    assert "convenor: " in run("# A letter\n").output
    assert paper.body("introduction") == INTRODUCTION


def test_missing_file_exits_with_error(paper, sqlite_url, tmp_path):
    args = ["whitepaper", "import", str(tmp_path / "no.md")]
    result = CliRunner().invoke(app, [*args, "--database-url", sqlite_url])

    assert result.exit_code == 1

"""The command line says what is wrong, and what to do next."""

import os
import sqlite3
from contextlib import closing, redirect_stdout

import docx
import pytest
from typer.testing import CliRunner

from bot.cli import whitepaper
from bot.cli.application import app

from support.paper.paper_group import seed_paper


@pytest.fixture
def run(sqlite_database, sqlite_url, tmp_path, monkeypatch):
    seed_paper(sqlite_database)
    monkeypatch.chdir(tmp_path)

    def call(command, url=sqlite_url):
        return CliRunner().invoke(app, [*command.split(), "--database-url", url])

    return call


@pytest.mark.parametrize(
    "command", ["whitepaper check", "practice form --sig 1", "export out"]
)
@pytest.mark.parametrize(
    ("revision", "advice"), [("0001", "Run: convenor migrate"), ("9999", "newer")]
)
def test_other_schema_is_not_taken_for_no_group(
    run, sqlite_url, command, revision, advice
):
    with closing(sqlite3.connect(sqlite_url.removeprefix("sqlite:///"))) as database:
        database.execute("UPDATE alembic_version SET version_num = ?", [revision])
        database.commit()

    result = run(command)

    assert result.exit_code == 1
    assert advice in result.stderr
    assert "no group" not in result.stderr


def test_no_group_suggests_the_demo(run):
    result = run("whitepaper check", "sqlite:///missing.db")

    assert "convenor demo" in result.stderr
    assert "migrate" not in result.stderr


@pytest.mark.parametrize(
    "command", ["import", "practice import --sponsor Any", "whitepaper import"]
)
def test_text_named_docx_is_not_imported(run, tmp_path, command):
    (tmp_path / "bad.docx").write_text("junk")

    result = run(f"{command} bad.docx --yes")

    assert result.exit_code == 1
    assert "This isn't a Word (.docx) file" in result.stderr


def test_document_of_one_word_is_no_practice(run):
    document = docx.Document()
    document.add_paragraph("junk")
    document.save("bad.docx")

    assert "too little text" in run("import bad.docx --sponsor Any --yes").stderr


def test_draft_prints_only_paths_for_scripts(run):
    lines = run("whitepaper draft").output.splitlines()

    assert lines == ["white-paper-0.1.md", "white-paper-0.1.html"]


@pytest.mark.usefixtures("run")
@pytest.mark.parametrize(("formats", "has_hint"), [(None, True), (["gfm"], False)])
def test_draft_names_other_formats_on_a_terminal(sqlite_url, capsys, formats, has_hint):
    reader, writer = os.openpty()
    with (
        os.fdopen(reader),
        os.fdopen(writer, "w") as terminal,
        redirect_stdout(terminal),
    ):
        whitepaper.draft(database_url=sqlite_url, formats=formats)

    hint = "--format gfm --format pdf --format docx"
    assert (hint in capsys.readouterr().err) is has_hint

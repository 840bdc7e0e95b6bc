"""Importing draft files that are not a stored edition of the group."""

import re

import pytest
from typer.testing import CliRunner

from bot.cli import whitepaper
from bot.cli.application import app
from bot.domain.whitepaper.editions import ExportFormat
from bot.domain.whitepaper.paper_import.reimport import UNPLACED
from storage.common.statements import update_rows
from storage.tables import SigRow
from storage.whitepaper import editions

from support.paper.paper_group import INTRODUCTION, seed_paper

pytestmark = pytest.mark.extended


@pytest.fixture
def paper(sqlite_database):
    return seed_paper(sqlite_database)


@pytest.fixture(params=[ExportFormat.MARKDOWN, ExportFormat.GFM])
def draft(request, paper, sqlite_url, tmp_path):
    """Return a function that writes a draft with the CLI and returns its path."""

    def write_draft():
        day = paper.group.clock().date()
        files = whitepaper.write(
            sqlite_url, tmp_path / "out", as_of=day, formats=[request.param]
        )
        return files[0]

    return write_draft


@pytest.fixture
def reimport(sqlite_url):
    """Return a function that edits a file, imports it and returns the CLI output."""

    def run_import(file, *changes):
        text = file.read_text(encoding="utf-8")
        for old, new in changes:
            assert old in text
            text = text.replace(old, new)
        file.write_text(text, encoding="utf-8")
        args = ["whitepaper", "import", str(file), "--yes"]
        result = CliRunner().invoke(app, [*args, "--database-url", sqlite_url])
        return result.output + str(result.exception or "")

    return run_import


def delete_base(paper):
    """Delete the stored base, as if the draft came from a copy of the database."""
    with paper.group.database.begin() as session:
        session.connection().exec_driver_sql("DELETE FROM paper_import")


def test_unedited_cli_draft_has_nothing_to_import(draft, reimport):
    assert reimport(draft()).endswith("There is nothing to import.\n")


def test_own_markup_is_imported_as_typed(paper, draft, reimport):
    text = 'Use {#x} or <a id="p-1"></a>.\n\n```\n## Code {#y}\n```'

    reimport(draft(), ("Our method.", text))

    assert text in paper.body("introduction")
    assert reimport(draft()).endswith("There is nothing to import.\n")


def test_one_dialect_does_not_overwrite_the_other(sqlite_url, tmp_path):
    args = ["whitepaper", "draft", "--format", "md", "--format", "gfm"]
    args += ["--database-url", sqlite_url, "--output", str(tmp_path)]

    assert "choose md or gfm" in CliRunner().invoke(app, args).output


def test_cli_draft_creates_no_edition(paper, draft):
    first = draft().read_bytes()
    second = draft().read_bytes()

    assert first == second
    with paper.group.database.read() as session:
        assert editions.all_editions(session, paper.group.sig.id) == ()


def set_purpose(paper, text):
    """Change the group's objectives, and so the generated text."""
    with paper.group.database.begin() as session:
        update_rows(session, SigRow, {"objectives": text}, id=paper.group.sig.id)


@pytest.fixture(params=["kept", "forgotten"])
def old_draft(request, paper, draft):
    """Return a draft, with and without its stored base."""
    file = draft()
    if request.param == "forgotten":
        delete_base(paper)
    return file


def test_file_and_slack_edits_are_merged(paper, old_draft, reimport):
    paper.write("introduction", INTRODUCTION.replace("thanks", "cordial thanks"))
    set_purpose(paper, "To learn from each other.")

    output = reimport(old_draft, ("Our method.", "Our way."))

    assert output.splitlines()[-1].startswith("Imported.")
    assert paper.body("introduction") == (
        "Our mandate.\n\nOur way.\n\nOur cordial thanks.\n"
    )


def test_paragraph_outside_markers_is_kept(paper, old_draft, reimport):
    paper.write("introduction", INTRODUCTION.replace("thanks", "cordial thanks"))

    reimport(old_draft, ("## Outlook", "A thought.\n\n## Outlook"))

    assert "A thought.\n\n## Outlook" in re.sub("<!--.*-->\n", "", paper.draft())
    assert UNPLACED not in paper.bodies()


def test_removed_records_are_not_imported_as_text(paper, draft, reimport):
    """A record removed since the export must not return as unplaced text."""
    set_purpose(paper, "To learn from each other.")
    file = draft()
    delete_base(paper)
    set_purpose(paper, "")

    output = reimport(file, ("Our method.", "Our way."))

    assert "Our way." in paper.body("introduction")
    assert "+ Purpose. To learn" in output
    assert UNPLACED not in paper.bodies()


def test_draft_of_other_group_is_rejected(paper, draft, reimport):
    file = draft()
    delete_base(paper)

    output = reimport(file, ("introduction rev=2", "introduction rev=9"))

    assert "import this file into the paper" in output
    assert paper.body("introduction") == INTRODUCTION


def test_check_prints_each_finding_with_its_fix(paper, sqlite_url):
    paper.write("outlook", "Write to ann@example.org about <R&D>.")

    args = ["whitepaper", "check", "--database-url", sqlite_url]
    output = CliRunner().invoke(app, args).output

    assert "- Warning: The paper has no accepted practices yet.\n" in output
    assert "published: ann@example.org\n  Edit: /whitepaper edit outlook\n" in output


@pytest.mark.parametrize("draft", [ExportFormat.GFM], indirect=True)
def test_draft_without_its_comment_is_recognised(paper, draft, reimport):
    file = draft()
    file.write_text(file.read_text("utf-8").partition("<!--")[0], "utf-8")

    output = reimport(file, ("Our method.", "Our way."))

    assert paper.body("introduction") == INTRODUCTION.replace("method", "way")
    assert "Contents" not in output


@pytest.mark.parametrize("draft", [ExportFormat.GFM], indirect=True)
def test_text_that_cannot_be_told_from_a_lost_draft_is_refused(paper, draft, reimport):
    file = draft()
    delete_base(paper)
    paper.write("foreword", "Welcome.")

    output = reimport(file, ("## Introduction", "## Start"), ("method.", "way."))

    assert "copy your changes into it" in output
    assert paper.body("introduction") == INTRODUCTION

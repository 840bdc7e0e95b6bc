"""Importing draft files that are not a stored edition of the group."""

import pytest
from typer.testing import CliRunner

from bot.cli import app, whitepaper
from bot.domain.whitepaper.editions import ExportFormat
from bot.domain.whitepaper.reimport import UNPLACED
from storage.common.statements import update_rows
from storage.tables import SigRow
from storage.whitepaper import editions

from support.paper_group import INTRODUCTION, a_desk


@pytest.fixture
def desk(sqlite_database):
    return a_desk(sqlite_database)


@pytest.fixture
def draft(desk, sqlite_url, tmp_path):
    """Return what writes a draft on the command line and returns its file."""

    def drafting():
        day = desk.group.clock().date()
        files = whitepaper.write(
            sqlite_url, tmp_path / "out", as_of=day, formats=[ExportFormat.MARKDOWN]
        )
        return files[0]

    return drafting


@pytest.fixture
def bring(sqlite_url):
    """Return what brings a file back on the command line and returns what was said."""

    def bringing(file, *changes):
        text = file.read_text(encoding="utf-8")
        for old, new in changes:
            assert old in text
            text = text.replace(old, new)
        file.write_text(text, encoding="utf-8")
        words = ["whitepaper", "import", str(file), "--yes"]
        result = CliRunner().invoke(app, [*words, "--database-url", sqlite_url])
        return result.output + str(result.exception or "")

    return bringing


def forget(desk):
    """Make the database one that never heard of the draft, as a copy of it is."""
    with desk.group.database.begin() as session:
        session.connection().exec_driver_sql("DELETE FROM paper_import")


def test_the_draft_of_the_command_line_comes_back(draft, bring):
    assert bring(draft()).endswith("There is nothing to import.\n")


def test_drafting_on_the_command_line_makes_no_edition(desk, draft):
    first, second = draft().read_bytes(), draft().read_bytes()

    assert first == second
    with desk.group.database.read() as session:
        assert editions.all_editions(session, desk.group.sig.id) == ()


def set_purpose(desk, text):
    """Let the group's records change, so that other words are assembled."""
    with desk.group.database.begin() as session:
        update_rows(session, SigRow, {"objectives": text}, id=desk.group.sig.id)


@pytest.fixture(params=["kept", "forgotten"])
def old_draft(request, desk, draft):
    """Return a draft that is kept, and one that a copy of the database wrote."""
    file = draft()
    if request.param == "forgotten":
        forget(desk)
    return file


def test_what_was_written_in_the_file_and_in_slack_is_brought_together(
    desk, old_draft, bring
):
    desk.write("introduction", INTRODUCTION.replace("thanks", "cordial thanks"))
    set_purpose(desk, "To learn from each other.")

    said = bring(old_draft, ("Our method.", "Our way."))

    assert said.endswith("Imported.\n")
    assert desk.body("introduction") == (
        "Our mandate.\n\nOur way.\n\nOur cordial thanks.\n"
    )


def test_a_paragraph_outside_of_the_marks_is_kept(desk, old_draft, bring):
    desk.write("introduction", INTRODUCTION.replace("thanks", "cordial thanks"))

    bring(old_draft, ("## Outlook", "A thought.\n\n## Outlook"))

    assert desk.body(UNPLACED) == "A thought."


def test_old_records_are_no_new_text(desk, draft, bring):
    """A record that was removed since must not come back as text of the paper."""
    set_purpose(desk, "To learn from each other.")
    file = draft()
    forget(desk)
    set_purpose(desk, "")

    said = bring(file, ("Our method.", "Our way."))

    assert "Our way." in desk.body("introduction")
    assert "is filled in automatically: “**Purpose.** To learn" in said
    assert UNPLACED not in desk.bodies()


def test_a_draft_of_another_group_is_refused(desk, draft, bring):
    file = draft()
    forget(desk)

    said = bring(file, ("introduction rev=2", "introduction rev=9"))

    assert "import this file into the paper" in said
    assert desk.body("introduction") == INTRODUCTION

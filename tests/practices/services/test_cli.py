"""The `convenor practice` command."""

import os
import shutil
import subprocess
import sys

import pytest
from sqlmodel import select
from typer.testing import CliRunner

from bot.cli.application import app
from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Role
from storage.common.database import open_database
from storage.group import sigs
from storage.tables import OutboxRow, PracticeRow

from support import simulated_time
from support.groups import TEAM, assign_role
from support.practices.filled_forms import ANSWERS, as_markdown, as_table

pytestmark = pytest.mark.extended

# The sample group's themes have other labels but the same slugs.
FILLED = ANSWERS | {"themes": "telehealth"}


@pytest.fixture
def run(tmp_path):
    url = f"sqlite:///{tmp_path / 'convenor.db'}"

    def call(*arguments, stdin=None):
        argv = [str(argument) for argument in arguments]
        runner = CliRunner()
        return runner.invoke(app, [*argv, "--database-url", url], input=stdin)

    call.url = url
    return call


@pytest.fixture
def database(run, sample_sqlite, tmp_path):
    """The sample group, with a representative for its Estonian cluster."""
    shutil.copy(sample_sqlite, tmp_path / "convenor.db")
    db = open_database(run.url)
    with db.begin() as session:
        (sig,) = sigs.all_sigs(session)
        sigs.bind(session, sig.id, team_id=TEAM, channel_id="CSIG")
    assign_role(db, "CSIG", "UESTONIA", Role.MEMBER, "EE")
    yield db
    db.close()


@pytest.fixture
def form(tmp_path):
    path = tmp_path / "form.md"
    path.write_text(as_markdown(FILLED), "utf-8")
    return path


def imported(database):
    with database.read() as session:
        drafts = session.exec(select(PracticeRow).where(PracticeRow.status == "draft"))
        kind = OutboxRow.kind == MessageKind.PRACTICE_IMPORTED
        messages = session.exec(select(OutboxRow).where(kind))
        return len(drafts.all()), [row.recipient for row in messages]


def test_form_is_printed_without_group(run):
    text = run("practice", "form")
    table = run("practice", "form", "--csv")

    assert text.stdout.startswith("# Practice\n\n> Help: Thank you for sharing")
    assert "ePrescription and medication" in text.stdout
    assert table.stdout_bytes.startswith(b"\xef\xbb\xbfQuestion;Help;Answer\r\n")


def test_form_uses_group_themes(run, database):
    with database.begin() as session:
        session.connection().exec_driver_sql(
            "UPDATE theme SET label = 'Our own theme' WHERE slug = 'ai'"
        )

    assert "Our own theme" in run("practice", "form").stdout
    assert run("practice", "form", "--sig", "99").exit_code == 1


@pytest.mark.slow
def test_csv_form_is_written_to_stdout_as_bytes(tmp_path):
    path = tmp_path / "form.csv"
    url = f"sqlite:///{tmp_path / 'none.db'}"
    argv = ["-m", "bot", "practice", "form", "--csv", "--database-url", url]
    with path.open("wb") as out:
        subprocess.run(  # noqa: S603 - our own command line
            [sys.executable, *argv],
            env=os.environ | simulated_time.subprocess_environment(),
            stdout=out,
            check=True,
        )

    assert path.read_bytes().startswith(b"\xef\xbb\xbfQuestion;Help;Answer\r\nTitle;")
    assert not (tmp_path / "none.db").exists()


def test_import_asks_for_confirmation(run, database, form):
    no = run("practice", "import", form, "--sponsor", "cl-ee", stdin="n\n")
    assert imported(database) == (0, [])
    yes = run("practice", "import", form, "--sponsor", "cl-ee", stdin="y\n")

    assert "form.md: 1 practice, no problems" in no.stdout
    assert "Nothing was imported." in no.stdout
    assert f"Draft saved: {ANSWERS['title']}" in yes.stdout
    assert imported(database) == (1, ["UESTONIA"])


def test_errors_are_listed_and_nothing_is_imported(run, database, tmp_path):
    path = tmp_path / "form.csv"
    text = as_table(FILLED, FILLED | {"country": "Narnia", "start": "soon"})
    path.write_bytes(text.encode("utf-16"))

    result = run("practice", "import", path, "--sponsor", "cl-ee", "--yes")

    assert result.exit_code == 1
    assert "form.csv: 2 practices, 2 problems" in result.output
    assert "Country: I don't recognise “Narnia”." in result.output
    assert "Nothing was imported." in result.output
    assert imported(database) == (0, [])


def test_missing_answers_and_encoding_note_are_listed(run, database, tmp_path):
    path = tmp_path / "half.txt"
    path.write_bytes("## Title\nAtención en A Coruña".encode("cp1252"))

    result = run("practice", "import", path, "--sponsor", "cl-ee", "--yes")

    assert "  Atención en A Coruña (still needed: The approach, " in result.stdout
    assert (
        "please check: This file isn't UTF-8, so I read it as Windows-1252 "
        "(Western Europe)."
    ) in result.stdout
    assert imported(database) == (1, ["UESTONIA"])


def test_ambiguous_encoding_needs_option(run, database, tmp_path):
    path = tmp_path / "form.md"
    path.write_bytes("## Title\nHélène".encode("cp1252"))
    argv = ("practice", "import", path, "--sponsor", "cl-ee", "--yes")

    ambiguous = run(*argv)
    explicit = run(*argv, "--encoding", "cp1252")

    assert ambiguous.exit_code == 1
    assert "“Hélène”: --encoding cp1252" in ambiguous.output
    assert "Draft saved: Hélène" in explicit.stdout


def test_failures_are_explained(run, form, sample_sqlite, tmp_path):
    argv = ("practice", "import", form, "--sponsor", "cl-ee", "--yes")
    assert "There is no group yet." in run(*argv).output
    shutil.copy(sample_sqlite, tmp_path / "convenor.db")

    assert (
        "Connected-health cluster, Estonia has no representative in Slack yet."
        in run(*argv).output
    )
    unknown = run("practice", "import", form, "--sponsor", "Atlantis", "--yes")
    assert "“Atlantis” is not a cluster in this group." in unknown.output
    missing = run("practice", "import", tmp_path / "no.md", "--sponsor", "cl-ee")
    assert missing.exit_code == 1
    assert "There is no file" in missing.output
    (tmp_path / "form.docx").write_bytes(b"PK")
    word = run("practice", "import", tmp_path / "form.docx", "--sponsor", "cl-ee")
    assert word.exit_code == 1


@pytest.mark.parametrize("kind", ["md", "csv"])
def test_top_level_import_accepts_form(run, database, tmp_path, kind):
    path = tmp_path / f"form.{kind}"
    text = as_markdown(FILLED) if kind == "md" else as_table(FILLED)
    path.write_text(text, "utf-8")

    no = run("import", path, "--sponsor", "cl-ee", stdin="n\n")
    assert imported(database) == (0, [])
    first = run("import", path, "--sponsor", "cl-ee", "--yes")
    repeated = run("practice", "import", path, "--sponsor", "cl-ee", "--yes")

    assert "Nothing was imported." in no.stdout
    assert f"Draft saved: {ANSWERS['title']}" in first.stdout
    assert "Already imported from this file" in repeated.stdout
    assert imported(database) == (1, ["UESTONIA"])


def test_missing_sponsor_lists_clusters(run, database, form):
    result = run("import", form)

    assert result.exit_code == 1
    assert "Which cluster is responsible for this form? Use --sponsor" in result.output
    assert "with one of: " in result.output
    assert imported(database) == (0, [])


def test_non_form_file_points_to_right_command(run, database, tmp_path):
    paper = tmp_path / "paper.md"
    paper.write_text("<!-- sig:begin foreword rev=1 sha=ab12cd34 -->", "utf-8")
    group = tmp_path / "group.json"
    group.write_text("{}", "utf-8")

    assert "convenor whitepaper import" in run("import", paper).output
    assert (
        "Run the command without --sponsor"
        in run("import", group, "--sponsor", "x").output
    )
    assert "There is no file" in run("import", tmp_path / "none.csv").output


def test_top_level_import_rejects_form_with_errors(run, database, form):
    form.write_text(as_markdown(FILLED | {"country": "Narnia"}), "utf-8")

    result = run("import", form, "--sponsor", "cl-ee", "--yes")

    assert result.exit_code == 1
    assert "Country: I don't recognise “Narnia”." in result.output
    assert imported(database) == (0, [])

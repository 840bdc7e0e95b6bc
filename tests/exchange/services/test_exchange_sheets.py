"""Exported tables can be imported again, as is or saved by a spreadsheet program."""

import csv
import io

import pytest
from typer.testing import CliRunner

from bot.cli import app
from bot.domain.exchange import tables as exchange_tables
from bot.services import exchange, practices
from bot.services.actions import common
from storage import actions
from storage import practices as practice_rows
from storage.group import sigs
from storage.group import themes as theme_rows
from storage.group.directory import directory
from templates.actions import files as action_files
from templates.imports import reimport
from templates.practices import exports

from support.exchange_files import clock, give, prepare, record, take
from support.exchange_full import the_full_group


@pytest.fixture
def folder(sqlite_database, tmp_path):
    """Return the export of a group that says everything that can be said."""
    prepare(sqlite_database, the_full_group())
    exchange.export(sqlite_database, None, tmp_path / "out")
    return tmp_path / "out"


def bring(database, file, *changes, separator=",", end="\n", name=None):
    """Bring a table back as a spreadsheet saves it after a cell was changed."""
    text = file.read_text(encoding="utf-8")
    for old, new in changes:
        assert old in text
        text = text.replace(old, new)
    saved = io.StringIO()
    rows = csv.reader(io.StringIO(text))
    csv.writer(saved, delimiter=separator, lineterminator=end).writerows(rows)
    return exchange.import_table(
        database, clock, name or file.name, saved.getvalue(), sig_id=None
    )


@pytest.mark.parametrize(
    ("separator", "end"), [(",", "\n"), (";", "\r\n"), ("\t", "\r\n")]
)
def test_every_table_that_was_written_says_nothing_new(
    sqlite_database, folder, separator, end
):
    for file in sorted(folder.glob("*.csv")):
        if file.read_text(encoding="utf-8").strip():
            report = bring(sqlite_database, file, separator=separator, end=end)
            assert report.is_empty, file.name


def test_a_changed_cell_changes_its_record_alone(sqlite_database, folder, tmp_path):
    before = give(sqlite_database, tmp_path / "before")
    name = before["clusters"][0]["name"]

    report = bring(
        sqlite_database,
        folder / "clusters.csv",
        (name, "The new name"),
        name="clusters (1).csv",
    )

    key = before["clusters"][0]["id"]
    after = give(sqlite_database, tmp_path / "after")
    assert report.changed == {"clusters": (key,)}
    assert after["clusters"][0] == before["clusters"][0] | {"name": "The new name"}
    assert after["practices"] == before["practices"]


def test_a_changed_point_stays_in_its_meeting(sqlite_database, folder, tmp_path):
    before = give(sqlite_database, tmp_path / "before")
    meeting = next(each for each in before["meetings"] if each["agenda"])
    title = meeting["agenda"][0]["title"]

    bring(sqlite_database, folder / "agenda_items.csv", (title, "Another point"))

    after = record(give(sqlite_database, tmp_path / "after"), "meetings", meeting["id"])
    assert after["agenda"][0]["title"] == "Another point"
    assert after["agenda"][1:] == meeting["agenda"][1:]


def test_a_form_is_no_table_of_an_export():
    assert not exchange_tables.table_name(
        "practices.csv", "Question,Help,Answer\nTitle,,x\n"
    )


def test_the_command_line_takes_a_table_as_excel_saves_it(
    sqlite_database, sqlite_url, folder, tmp_path
):
    saved = tmp_path / "Clusters.csv"
    text = (folder / "clusters.csv").read_text(encoding="utf-8")
    saved.write_text(text, encoding="utf-8-sig", newline="\r\n")

    words = ["import", str(saved), "--database-url", sqlite_url]
    result = CliRunner().invoke(app, words)

    assert "Nothing to change" in result.output


@pytest.fixture
def from_slack(sqlite_database, folder, tmp_path):
    """Return the tables that people take out of Slack, of that group."""
    with sqlite_database.read() as session:
        (sig,) = sigs.all_sigs(session)
        who = directory(session, sig.id)
        items = actions.all_actions(session, sig.id, who=who)
        found = common.views_of(session, sig.id, items, who=who)
        listed = practice_rows.numbered(session, sig.id)
        themes = {each.slug: each.label for each in theme_rows.themes(session, sig.id)}
    (tmp_path / "practices.csv").write_bytes(exports.to_csv(listed, themes))
    (tmp_path / "actions.csv").write_bytes(action_files.table(found, clock().date()))
    (tmp_path / "actions.json").write_bytes(action_files.exchange(found))
    return tmp_path


@pytest.mark.parametrize("name", ["practices.csv", "actions.csv", "actions.json"])
def test_a_table_from_slack_says_nothing_new(sqlite_url, from_slack, name):
    words = ["import", str(from_slack / name), "--database-url", sqlite_url]

    result = CliRunner().invoke(app, words)

    assert result.output == f"{name}\n  {reimport.NO_CHANGES}\n"


@pytest.mark.parametrize(
    ("name", "cell", "said"),
    [
        ("practices.csv", ("Title", "At sea"), ("practices", "title", "At sea")),
        ("actions.csv", ("State", "done"), ("action_items", "status", "done")),
    ],
)
def test_the_command_line_takes_what_was_changed_in_a_table_from_slack(  # noqa: PLR0917
    sqlite_database, sqlite_url, from_slack, name, cell, said
):
    file, (listed, field, value) = from_slack / name, said
    head, *rows = csv.reader(io.StringIO(file.read_text(encoding="utf-8-sig")))
    row = next(row for row in rows if {"open", "accepted"} & {*row})
    row[head.index(cell[0])] = cell[1]
    with file.open("w", encoding="cp1252", errors="replace", newline="") as saved:
        csv.writer(saved, delimiter=";").writerows([head, row])
    before = give(sqlite_database, from_slack / "before")[listed]
    words = ["import", str(file), "--yes", "--database-url", sqlite_url]

    assert "changed: 1 " in CliRunner().invoke(app, words).output

    after = give(sqlite_database, from_slack / "after")[listed]
    (now,) = [each for each in after if each not in before]
    assert now[field] == value
    assert reimport.NO_CHANGES in CliRunner().invoke(app, words).output


def test_practices_from_slack_come_into_a_group_that_lacks_their_themes(
    sqlite_database, second_database, folder, tmp_path
):
    with sqlite_database.read() as session:
        (sig,) = sigs.all_sigs(session)
        listed = practice_rows.numbered(session, sig.id)
    referred = practices.referred(sqlite_database, sig.id, listed)

    take(second_database, exports.to_json(listed, referred))
    again = take(sqlite_database, exports.to_json(listed, referred))

    given = give(second_database, tmp_path / "second")
    assert len(given["practices"]) == len(listed)
    assert {each["id"] for each in given["themes"]} >= set(listed[0].content.themes)
    assert again.is_empty

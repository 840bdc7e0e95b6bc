"""Exported tables can be imported again, as is or saved by a spreadsheet program."""

import csv
import io
import re

import pytest
from typer.testing import CliRunner

from bot.cli.application import app
from bot.domain.common.errors import ImportRejectedError
from bot.domain.exchange import tables as exchange_tables
from bot.services import exchange, practices
from bot.services.actions import common
from storage.actions import records as actions
from storage.group import sigs
from storage.group import themes as theme_rows
from storage.group.directory import directory
from storage.practices import records as practice_rows
from templates.actions import files as action_files
from templates.imports import reimport
from templates.practices import exports

from support.exchange.exchange_files import (
    clock,
    export_json,
    find_record,
    import_json,
    seed_database,
)
from support.exchange.exchange_full import full_group


@pytest.fixture
def folder(sqlite_database, tmp_path):
    """Return the folder with the full group's export."""
    seed_database(sqlite_database, full_group())
    exchange.export(sqlite_database, None, tmp_path / "out")
    return tmp_path / "out"


def reimport_table(database, file, *changes, separator=",", end="\n", name=None):
    """Edit a table, save it as a spreadsheet program would, and import it."""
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


@pytest.mark.slow
@pytest.mark.parametrize(
    ("separator", "end"), [(",", "\n"), (";", "\r\n"), ("\t", "\r\n")]
)
def test_unedited_tables_change_nothing(sqlite_database, folder, separator, end):
    for file in sorted(folder.glob("*.csv")):
        if file.read_text(encoding="utf-8").strip():
            report = reimport_table(sqlite_database, file, separator=separator, end=end)
            assert report.is_empty, file.name


@pytest.mark.slow
def test_edited_cell_changes_only_its_record(sqlite_database, folder, tmp_path):
    before = export_json(sqlite_database, tmp_path / "before")
    name = before["clusters"][0]["name"]

    report = reimport_table(
        sqlite_database,
        folder / "clusters.csv",
        (name, "The new name"),
        name="clusters (1).csv",
    )

    key = before["clusters"][0]["id"]
    after = export_json(sqlite_database, tmp_path / "after")
    assert report.changed == {"clusters": (key,)}
    assert after["clusters"][0] == before["clusters"][0] | {"name": "The new name"}
    assert after["practices"] == before["practices"]


@pytest.mark.slow
def test_edited_agenda_item_stays_in_its_meeting(sqlite_database, folder, tmp_path):
    before = export_json(sqlite_database, tmp_path / "before")
    meeting = next(item for item in before["meetings"] if item["agenda"])
    title = meeting["agenda"][0]["title"]

    reimport_table(
        sqlite_database, folder / "agenda_items.csv", (title, "Another point")
    )

    after = find_record(
        export_json(sqlite_database, tmp_path / "after"), "meetings", meeting["id"]
    )
    assert after["agenda"][0]["title"] == "Another point"
    assert after["agenda"][1:] == meeting["agenda"][1:]


def test_form_csv_is_not_an_export_table():
    assert not exchange_tables.table_name(
        "practices.csv", "Question,Help,Answer\nTitle,,x\n"
    )


@pytest.mark.extended
def test_cli_imports_csv_saved_by_excel(sqlite_database, sqlite_url, folder, tmp_path):
    saved = tmp_path / "Clusters.csv"
    text = (folder / "clusters.csv").read_text(encoding="utf-8")
    saved.write_text(text, encoding="utf-8-sig", newline="\r\n")

    args = ["import", str(saved), "--database-url", sqlite_url]
    result = CliRunner().invoke(app, args)

    assert "Nothing to change" in result.output


@pytest.fixture
def slack_exports(sqlite_database, folder, tmp_path):
    """Return a folder with the full group's tables as exported from Slack."""
    with sqlite_database.read() as session:
        (sig,) = sigs.all_sigs(session)
        keys = directory(session, sig.id)
        items = actions.all_actions(session, sig.id, parties=keys)
        views = common.views_of(session, sig.id, items, parties=keys)
        stored = practice_rows.list_numbered(session, sig.id)
        themes = {item.slug: item.label for item in theme_rows.themes(session, sig.id)}
    (tmp_path / "practices.csv").write_bytes(exports.to_csv(stored, themes))
    (tmp_path / "actions.csv").write_bytes(action_files.table(views, clock().date()))
    (tmp_path / "actions.json").write_bytes(action_files.exchange(views))
    return tmp_path


@pytest.mark.slow
@pytest.mark.parametrize("name", ["practices.csv", "actions.csv", "actions.json"])
def test_unedited_slack_export_changes_nothing(sqlite_url, slack_exports, name):
    args = ["import", str(slack_exports / name), "--database-url", sqlite_url]

    result = CliRunner().invoke(app, args)

    assert result.output == f"{name}\n  {reimport.NO_CHANGES}\n"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "cell", "expected"),
    [
        ("practices.csv", ("Title", "At sea"), ("practices", "title", "At sea")),
        ("actions.csv", ("State", "done"), ("action_items", "status", "done")),
    ],
)
def test_cli_imports_edits_to_slack_export(  # noqa: PLR0917
    sqlite_database, sqlite_url, slack_exports, name, cell, expected
):
    file = slack_exports / name
    (list_name, field, value) = expected
    header, *rows = csv.reader(io.StringIO(file.read_text(encoding="utf-8-sig")))
    row = next(row for row in rows if {"open", "accepted"} & {*row})
    row[header.index(cell[0])] = cell[1]
    with file.open("w", encoding="cp1252", errors="replace", newline="") as saved:
        csv.writer(saved, delimiter=";").writerows([header, row])
    before = export_json(sqlite_database, slack_exports / "before")[list_name]
    args = ["import", str(file), "--yes", "--database-url", sqlite_url]

    assert "changed: 1 " in CliRunner().invoke(app, args).output

    after = export_json(sqlite_database, slack_exports / "after")[list_name]
    (changed,) = [item for item in after if item not in before]
    assert changed[field] == value
    assert reimport.NO_CHANGES in CliRunner().invoke(app, args).output


@pytest.mark.extended
def test_practice_export_brings_referenced_themes(
    sqlite_database, second_database, folder, tmp_path
):
    with sqlite_database.read() as session:
        (sig,) = sigs.all_sigs(session)
        stored = practice_rows.list_numbered(session, sig.id)
    referred = practices.referenced_entries(sqlite_database, sig.id, stored)

    import_json(second_database, exports.to_json(stored, referred))
    report = import_json(sqlite_database, exports.to_json(stored, referred))

    exported = export_json(second_database, tmp_path / "second")
    assert len(exported["practices"]) == len(stored)
    assert {item["id"] for item in exported["themes"]} >= set(stored[0].content.themes)
    assert report.is_empty


def import_with_row(database, file, row):
    text = f"{file.read_text(encoding='utf-8')}{row}\n"
    return exchange.import_table(database, clock, file.name, text)


@pytest.mark.slow
def test_long_edition_can_be_reimported(sqlite_database, tmp_path):
    group = full_group()
    group["white_paper"]["editions"][0]["markdown"] = "word " * 30_000
    import_json(sqlite_database, group)
    exchange.export(sqlite_database, None, tmp_path / "out")

    assert import_with_row(sqlite_database, tmp_path / "out/editions.csv", "").is_empty


def test_edited_written_procedure_is_imported(sqlite_database, folder):
    change = ("Decided by written procedure.", "Decided by email.")

    report = reimport_table(sqlite_database, folder / "decisions.csv", change)

    assert report.changed == {"decisions": ("D-21",)}


@pytest.mark.parametrize(
    ("name", "row", "expected"),
    [
        ("decisions.csv", "M-2021-01,D-2021-01", "D-2021-01 appears twice"),
        ("decisions.csv", "M-99,D-99", "I can't find the meeting “M-99”"),
        ("attendance.csv", "M-99,cl-ee,present", "I can't find the meeting “M-99”"),
        ("attendance.csv", "M-2021-01,cl-ee", "The state of cl-ee is missing"),
    ],
)
def test_invalid_row_is_reported(sqlite_database, folder, name, row, expected):
    with pytest.raises(ImportRejectedError) as caught:
        import_with_row(sqlite_database, folder / name, row)

    assert expected in " ".join(caught.value.problems)


@pytest.mark.slow
def test_action_in_progress_can_be_set_back_to_open(sqlite_url, slack_exports):
    file = slack_exports / "actions.csv"
    text = file.read_text(encoding="utf-8")
    file.write_text(re.sub(",in.progress,", ",open,", text), encoding="utf-8")
    args = ["import", str(file), "--yes", "--database-url", sqlite_url]

    assert "in progress → open" in CliRunner().invoke(app, args).output
    assert reimport.NO_CHANGES in CliRunner().invoke(app, args).output

"""Reimported practice and action tables: only edited cells count as changes."""

import csv
import io
from dataclasses import replace
from datetime import date

import pytest

from bot.domain.actions import ActionItem, ActionStatus, ActionView
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.files.reimport import is_table
from bot.domain.group.themes import DEFAULT_THEMES
from bot.domain.practices import Funding
from templates.actions import files as action_files
from templates.imports import reimport
from templates.practices import exports as practice_files
from templates.practices import offline_form

from support.factories import make_content, make_practice

TODAY = date(2026, 12, 18)
PARTIES = {"cl-pl": "Klaster Łódź", "cl-ee": "Connected Health Cluster"}
THEMES = {theme.slug: theme.label for theme in DEFAULT_THEMES}
ACTIONS = [
    ActionView(
        action=ActionItem(
            number=3,
            title="=1+1 for Łódź",
            owner="cl-pl",
            due_on=date(2027, 2, 1),
            detail="Two\nlines",
            version=4,
        ),
        action_id=3,
        owner="Klaster Łódź",
    ),
    ActionView(action=ActionItem(number=5, title="Ask Évora", version=2), action_id=5),
]
PRACTICES = [
    make_practice(
        number=7,
        key="P-7",
        revision=2,
        content=make_content(
            title="Zdalne badania w Łodzi",
            start="2024-03",
            themes=("telehealth", "skills"),
            funding=Funding(total=1_200_000, currency="EUR", eu=500_000, grant="101"),
            problem="**Far**\n\n- from a clinic",
            formatted=("problem",),
        ),
    ),
    make_practice(
        number=9, key="P-9", content=make_content(title="Élan", country="FR")
    ),
]


def read_actions(data):
    return action_files.read(data, ACTIONS, PARTIES, today=TODAY)


def read_practices(data):
    return practice_files.read(data, PRACTICES, DEFAULT_THEMES)


TABLES = {
    "actions": (read_actions, action_files.table(ACTIONS, TODAY)),
    "practices": (read_practices, practice_files.to_csv(PRACTICES, THEMES)),
}


COLUMNS = {"actions": action_files.COLUMNS, "practices": practice_files.COLUMNS}


def rows(data):
    return list(csv.reader(io.StringIO(data.decode("utf-8-sig"), newline="")))


def to_csv(table, encoding="utf-8-sig", **dialect):
    text = io.StringIO()
    csv.writer(text, **dialect).writerows(table)
    return text.getvalue().encode(encoding)


def with_cell(data, row, column, text):
    """Return the table's rows with one cell edited."""
    table = rows(data)
    table[row][table[0].index(column)] = text
    return table


def with_excel_dates(table):
    def format_cell(cell):
        try:
            return f"{date.fromisoformat(cell):%d/%m/%Y}"
        except ValueError:
            return cell

    return [list(map(format_cell, row)) for row in table]


VARIANTS = {
    "as it is": lambda data: data,
    "semicolons": lambda data: to_csv(rows(data), delimiter=";"),
    "unicode text": lambda data: to_csv(rows(data), "utf-16", delimiter="\t"),
    "windows in warsaw": lambda data: to_csv(rows(data), "cp1250", delimiter=";"),
    "columns the other way round": lambda data: to_csv([r[::-1] for r in rows(data)]),
    "a title above": lambda data: to_csv([["Our list"], [], *rows(data)]),
    "another order": lambda data: to_csv([rows(data)[0], *rows(data)[:0:-1]]),
    "dates of a spreadsheet": lambda data: to_csv(with_excel_dates(rows(data))),
    "on its side": lambda data: to_csv(zip(*rows(data), strict=True)),
    "fewer rows and columns": lambda data: to_csv([r[:4] for r in rows(data)[:2]]),
}


@pytest.mark.parametrize("variant", VARIANTS)
@pytest.mark.parametrize("kind", TABLES)
def test_unedited_export_has_no_changes(kind, variant):
    read, data = TABLES[kind]

    assert variant == "on its side" or is_table(VARIANTS[variant](data), COLUMNS[kind])
    result = read(VARIANTS[variant](data))

    assert (result.changes, result.problems, result.notes) == ([], [], [])
    assert "has no changes to import" in reimport.plain_text("a.csv", result)


@pytest.mark.parametrize(
    ("column", "text", "values"),
    [
        ("What", "Another title", {"title": "Another title"}),
        ("Details", "", {"detail": ""}),
        ("Due", "15 January 2027", {"due_on": date(2027, 1, 15)}),
        ("Due", "", {"due_on": None}),
        ("Due", "next Friday", {"due_on": date(2026, 12, 25)}),
        ("State", "Done", {"status": ActionStatus.DONE}),
        ("Owner", "connected health cluster", {"owner": "cl-ee"}),
        ("With", "Connected Health Cluster", {"co_owners": ("cl-ee",)}),
        ("Evidence", "=1+1", {"evidence": "=1+1"}),
    ],
)
def test_edited_cell_changes_action(column, text, values):
    result = read_actions(to_csv(with_cell(TABLES["actions"][1], 1, column, text)))

    assert result.problems == []
    (change,) = result.changes
    assert (change.record.number, change.values) == (3, values)
    assert f"{column}: " in reimport.plain_text("a.csv", result)


@pytest.mark.parametrize(
    ("column", "text", "values"),
    [
        ("Title", "Další", {"title": "Další"}),
        ("Country", "Czech Republic", {"country": "CZ"}),
        ("Start", "March 2023", {"start": "2023-03"}),
        ("Themes", "Skills and workforce", {"themes": ("skills",)}),
        ("What problem does it solve?", "*", {"problem": "*", "formatted": ()}),
        (
            "Funding",
            "2.000.000 €, of which EUR 500,000 from the EU, Horizon, grant 101",
            {
                "funding": Funding(
                    total=2_000_000,
                    currency="EUR",
                    eu=500_000,
                    programme="Horizon",
                    grant="101",
                )
            },
        ),
    ],
)
def test_edited_cell_changes_practice(column, text, values):
    table = with_cell(TABLES["practices"][1], 1, column, text)

    result = read_practices(to_csv(table, "cp1250", delimiter=";"))

    assert result.problems == []
    (change,) = result.changes
    assert change.record.number == 7
    assert change.values == {"content": replace(PRACTICES[0].content, **values)}


def test_offline_form_is_not_an_export():
    group = "State, Practice and Title"
    files = offline_form.files(offline_form.questions(DEFAULT_THEMES), group=group)

    for file in files:
        assert not is_table(file.content, practice_files.COLUMNS)


def test_row_without_reference_is_new_record():
    new = {"What": "Call Riga", "Due": "15.01.2027", "Title": "Ring", "Country": "LV"}
    for read, data in TABLES.values():
        table = rows(data)
        result = read(to_csv([*table, [new.get(name, "") for name in table[0]]]))

        assert result.problems == []
        (change,) = result.changes
        assert change.record is None
        assert "New: " in reimport.plain_text("a.csv", result)


@pytest.mark.parametrize(
    ("kind", "column", "text", "message"),
    [
        ("actions", "Due", "31 April", "Cell F2, Due: “31 April” isn't a valid date"),
        ("actions", "State", "perhaps", "Cell G2, State: Enter one of: open,"),
        ("actions", "Owner", "Narnia", "Cell D2, Owner: I can't find a cluster"),
        ("actions", "What", "x" * 201, "Cell B2, What: That's 201 characters"),
        ("practices", "Country", "Narnia", "Country: I don't recognise “Narnia”."),
        ("practices", "Start", "2021-02-30", "Start: “2021-02-30” isn't a valid date"),
    ],
)
def test_invalid_cell_is_reported_with_position(kind, column, text, message):
    read, data = TABLES[kind]

    (problem,) = read(to_csv(with_cell(data, 1, column, text))).problems

    assert message in str(problem)


@pytest.mark.parametrize(
    ("kind", "name", "change"),
    [("actions", "A-3", ("What", "Mine")), ("practices", "P-7", ("Title", "Mine"))],
)
def test_concurrent_edit_is_not_overwritten(kind, name, change):
    read, data = TABLES[kind]
    table = with_cell(data, 1, *change)
    table[1][-1] = "1"

    result = read(to_csv(table))

    assert (result.changes, result.problems) == ([], [])
    assert result.notes[0].startswith(f"{name} has changed since this spreadsheet was")


def test_read_only_column_edit_is_reported():
    result = read_practices(
        to_csv(with_cell(TABLES["practices"][1], 1, "State", "accepted!"))
    )

    assert result.changes == []
    assert result.notes == [
        (
            "P-7: changes to State weren't imported; change that on the practice's "
            "card (/practice show)."
        )
    ]


@pytest.mark.parametrize(
    ("change", "message"),
    [
        (lambda table: [row[1:] for row in table], "The “Action” column is missing"),
        (lambda table: [*table, ["A-99", "x"]], "“A-99”, or you don't have access"),
        (lambda table: [*table, ["A-5", "x"]], "A-5 appears twice"),
    ],
)
def test_malformed_table_is_rejected(change, message):
    with pytest.raises(InvalidInputError, match=message):
        read_actions(to_csv(change(rows(TABLES["actions"][1]))))


def test_edit_is_detected_in_reformatted_table():
    table = with_cell(TABLES["actions"][1], 1, "Due", "15 January 2027")
    data = to_csv([row[::-1] for row in table], "utf-16", delimiter="\t")
    (change,) = read_actions(data).changes
    assert change.values == {"due_on": date(2027, 1, 15)}

    table = with_cell(TABLES["practices"][1], 1, "Country", "Czech Republic")
    indexes = [table[0].index(name) for name in ("Practice", "Title", "Country")]
    fewer = [[row[i] for i in indexes] for row in table]
    (change,) = read_practices(to_csv(fewer, "cp1250", delimiter=";")).changes
    assert change.values["content"] == replace(PRACTICES[0].content, country="CZ")

    table = with_cell(TABLES["actions"][1], 2, "State", "in progress")
    (change,) = read_actions(to_csv(with_excel_dates(table), delimiter=";")).changes
    assert change.values == {"status": ActionStatus.IN_PROGRESS}

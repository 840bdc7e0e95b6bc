"""Detecting tables in spreadsheets and identifying their columns."""

import io
import zipfile
from datetime import date, time

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.common.dates import cells, times
from bot.domain.common.errors import InvalidInputError
from bot.domain.imports.spreadsheets.rows import RowReader
from bot.uploads import table_reader, workbooks
from templates.practices import offline_form

from support.exchange.sample_tables import (
    bytes_of,
    detect,
    examples,
    tables_of,
    to_file,
    workbook,
)

PRACTICES = [["Title", "Country", "Results"], ["Ward", "Malta", "Fewer visits"]]
ACTIONS = [["Action", "Owner", "Due"], ["Write to Bern", "chair", "15.3.2027"]]
QUESTIONS = offline_form.questions(())


def practices_in(data):
    (table,) = tables_of(data)
    return [
        RowReader(table, row, date(2026, 11, 24)).practice(QUESTIONS)
        for row in table.rows
    ]


@pytest.mark.extended
@pytest.mark.parametrize(
    "name", ["tables.json", "tables_more.json", "tables_third.json"]
)
def test_95_percent_of_columns_and_rows_are_matched(name):
    columns = []
    rows = []
    for example in examples(name):
        kind, fields, titles = detect(example)
        assert kind == example["kind"], example["name"]
        columns += [a == b for a, b in zip(fields, example["columns"], strict=False)]
        rows += [title.strip() in titles for title in example["titles"]]

    assert sum(columns) >= 0.95 * len(columns)
    assert sum(rows) >= 0.95 * len(rows)


@pytest.mark.parametrize(
    "fmt", ["xlsx", "docx", "csv;cp1250", "tsv utf-16", "markdown"]
)
def test_values_are_parsed_and_unparsed_text_is_kept(fmt):
    rows = [
        ["Projekt", "Land", "Beginn", "Ende", "Budget", "Merkwürdiges"],
        ["A", "Czech Republic", "Mar-21", "15/03/2022", "1.200.000,00 €", ""],
        ["B", "The Netherlands", "soon", "01/02/2023", "", "It rained all year"],
    ]
    first, second = practices_in(to_file(rows, fmt))

    assert (first.country, first.start, first.end) == ("CZ", "2021-03", "2022-03-15")
    assert (first.funding.total, first.funding.currency) == (1_200_000, "EUR")
    assert (second.country, second.end) == ("NL", "2023-02-01")
    assert second.description == "Beginn: soon\n\nMerkwürdiges: It rained all year"


def test_excel_formulas_merged_cells_hidden_rows_and_dates():
    rows = [
        ["Title", "Country", "Start", "Budget"],
        ["A", "Malta", date(2021, 3, 1), 9000],
    ]
    book = workbook([*rows, ["B", "", "", "=D2*2"], ["Hidden", "Malta"]])
    sheet = book.active
    sheet["C2"].number_format = "mmm-yy"
    sheet["D2"].number_format = '#,##0 "€"'
    sheet.merge_cells("B2:B3")
    sheet.row_dimensions[4].hidden = True
    sheet["A900000"].number_format = "0"
    data = bytes_of(book)

    first, second = practices_in(data)
    assert (first.start, first.funding.total) == ("2021-03", 9000)
    assert (second.country, second.funding) == ("MT", None)
    assert tables_of(data)[0].skipped == ["row 4 is hidden"]
    assert workbooks.sheets(data)[0].notes == [
        "Formulas without a result were skipped: D3."
    ]


@pytest.mark.parametrize(
    "rows",
    [
        pytest.param([*PRACTICES, [], ["To do"], *ACTIONS], id="below"),
        pytest.param(
            [[*a, "", *b] for a, b in zip(PRACTICES, ACTIONS, strict=True)], id="beside"
        ),
    ],
)
def test_two_tables_on_one_sheet_are_detected(rows):
    tables = [(t.kind, t.column("title")) for t in tables_of(to_file(rows, "xlsx"))]

    assert tables == [("practices", ["Ward"]), ("actions", ["Write to Bern"])]


def zip_with_sheet(content):
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as file:
        file.writestr("xl/worksheets/sheet1.xml", content)
    return buffer.getvalue()


@pytest.mark.parametrize(
    ("make", "message"),
    [
        (lambda: b"\xd0\xcf\x11\xe0" + bytes(99), "without a password"),
        (lambda: to_file(PRACTICES, "xlsx")[:900], "can't open"),
        (lambda: zip_with_sheet("nothing"), "can't open"),
        (lambda: zip_with_sheet(bytes(11_000_000)), "too large"),
        (lambda: zip_with_sheet('<mergeCell ref="A1:XFD999999"/>'), "in parts"),
        (
            lambda: to_file(PRACTICES + PRACTICES[1:] * 600, "pasted"),
            "This table has 601 rows, but I can only read 500 at a time",
        ),
    ],
)
def test_unreadable_file_raises_with_reason(make, message):
    assert workbooks.is_table(make())
    with pytest.raises(InvalidInputError, match=message):
        table_reader.read(make())


@given(
    st.lists(
        st.text(st.characters(categories=["L", "N", "P", "Zs"])), min_size=6, max_size=6
    )
)
def test_any_row_is_parsed_or_reported_as_skipped(row):
    head = ["Title", "Country", "Start", "Budget", "Stage", "Links"]
    usual = [["Ward", "Malta", "2021", "9000 €", "Pilot", "example.org"]] * 3
    data = to_file([head, *usual, [f"a {row[0]}", *row[1:]]], "pasted")

    assert len(practices_in(data)) + len(tables_of(data)[0].skipped) == 4


@pytest.mark.parametrize(
    ("cell", "others", "expected"),
    [
        ("03/04/2027", [], ("2027-04-03", True)),
        ("03/04/2027", ["15/04/2027"], ("2027-04-03", False)),
        ("03/04/27", ["04/15/27"], ("2027-03-04", False)),
        ("3. 4. 2027 r.", [], ("2027-04-03", False)),
        ("8. dubna 2027", [], ("8. April 2027", False)),
    ],
)
def test_date_order_is_inferred_from_column(cell, others, expected):
    assert cells.normalise_cell(cell, others) == expected


@pytest.mark.parametrize(
    "cell", ["14:00", "14h", "2 pm", "14.00 uur", "14-16", "15.03.2027 14:00"]
)
def test_time_formats(cell):
    assert times.read_times(cell).hours[0] == time(14)


@pytest.mark.parametrize("cell", ["90", "90 min", "1,5 uur", "1h30", "01:30"])
def test_duration_formats(cell):
    assert times.parse_minutes(cell) == 90


@pytest.mark.parametrize(
    ("cell", "hours"),
    [
        ("2:00-4:00 pm", [14, 16]),
        ("2-4pm", [14, 16]),
        ("11 to 1 pm", [11, 13]),
        ("14-16h", [14, 16]),
        ("15.3.2027, 14 bis 16 Uhr", [14, 16]),
        ("9-11:00", [9, 11]),
        ("2027-03-15 - 16:00", [16]),
        ("March 15 - 16:00", [16]),
    ],
)
def test_time_range_suffix_applies_to_start(cell, hours):
    assert times.read_times(cell).hours == tuple(map(time, hours))


@pytest.mark.parametrize(
    ("start", "budget"),
    [
        ("2021/03/15", "45\N{NO-BREAK SPACE}000"),
        ("2021. 3. 15.", "45000.20"),
        ("44270", "44.999,90 €"),
        ("20210315", "45 000,00"),
        ("2021-03-15", "4.5E+04"),
    ],
)
def test_machine_formatted_dates_and_amounts(start, budget):
    rows = [["Title", "Start", "Budget (EUR)"], ["Ward", start, budget]]
    (practice,) = practices_in(to_file(rows, "pasted"))

    assert (practice.start, practice.funding.total) == ("2021-03-15", 45_000)

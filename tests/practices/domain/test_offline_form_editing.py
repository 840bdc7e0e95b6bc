"""Offline forms yield the same answers after programs or people alter the file."""

import csv
import io
import re
import textwrap

import pytest

from bot.domain.common.files.tables import DelimitedTable
from bot.domain.practices.offline_form import read

from support.practices.filled_forms import (
    ANSWERS,
    LABELS,
    QUESTIONS,
    as_markdown,
    as_table,
)

FILLED = ANSWERS | {
    "description": "A nurse records an ECG.\n\nThe doctor joins by video.",
    "themes": "Telehealth and remote care\nSkills and workforce",
    "links": "https://a.example/x_y\nhttps://b.example",
    "start": "2021",
}


def parse_form(text, name):
    return read(name, text.encode(), QUESTIONS)


def rows():
    return list(csv.reader(io.StringIO(as_table(FILLED), newline=""), delimiter=";"))


def to_csv(table, separator=";", **options):
    text = io.StringIO()
    csv.writer(text, delimiter=separator, **options).writerows(table)
    return text.getvalue()


def with_column(column, heading, cell=""):
    table = [[*row[:column], cell, *row[column:]] for row in rows()]
    table[0][column] = heading
    return to_csv(table)


TABLES = {
    "a title and an empty row": lambda: "Practices 2026;;\r\n;;\r\n" + as_table(FILLED),
    "details of an export": lambda: (
        "# Exported: 2026-03-01\n# By: me\n" + as_table(FILLED)
    ),
    "two rows of headers": lambda: "Form;;Your part\n" + as_table(FILLED),
    "the header again": lambda: to_csv([*rows()[:9], rows()[0], *rows()[9:]]),
    "columns the other way round": lambda: to_csv([row[::-1] for row in rows()]),
    "no help": lambda: to_csv([[row[0], row[2]] for row in rows()]),
    "no header": lambda: to_csv(rows()[1:]),
    "no header and no help": lambda: to_csv([[row[0], row[2]] for row in rows()[1:]]),
    "what Excel is told": lambda: "sep=,\r\n" + as_table(FILLED, separator=","),
    "a separator of its own": lambda: as_table(FILLED, separator="|"),
    "tabs": lambda: as_table(FILLED, separator="\t"),
    "all in quotation marks": lambda: to_csv(rows(), quoting=csv.QUOTE_ALL),
    "the fence of a chat": lambda: f"```csv\n{as_table(FILLED)}\n```\n",
    "numbers in front": lambda: with_column(0, "No.", "1"),
    "remarks behind": lambda: with_column(3, "Remarks", "checked"),
    "an empty column": lambda: with_column(2, ""),
    "questions in capitals": lambda: to_csv(
        [[row[0].upper(), *row[1:]] for row in rows()]
    ),
    "questions across": lambda: to_csv(zip(*rows(), strict=True)),
    "a cell in two rows": lambda: to_csv(
        [
            part
            for row in rows()
            for part in (
                [
                    [*row[:2], FILLED["themes"].split("\n")[0]],
                    ["", "", "Skills and workforce"],
                ]
                if row[0] == LABELS["themes"]
                else [row]
            )
        ]
    ),
}


@pytest.mark.parametrize("change", TABLES)
def test_rearranged_table_yields_same_answers(change):
    form = parse_form(TABLES[change](), "form.csv")

    assert [str(problem) for problem in form.problems] == []
    expected = parse_form(as_table(FILLED), "form.csv")
    assert [practice.content for practice in form.practices] == [
        practice.content for practice in expected.practices
    ]


def test_excel_unicode_text_is_read_as_table():
    data = as_table(FILLED, separator="\t").encode("utf-16")

    form = read("form.txt", data, QUESTIONS)

    assert form.is_valid
    assert form.practices == parse_form(as_table(FILLED), "form.csv").practices


def test_skipped_column_is_reported():
    (note,) = parse_form(with_column(3, "Remarks", "checked"), "form.csv").notes

    assert note.startswith("I skipped the column “Remarks”.")


def wrap_lines(text, prefix=""):
    """Wrap long lines as editors do."""
    return "\n".join(
        "\n".join(
            textwrap.wrap(
                line,
                72,
                subsequent_indent=prefix if line.startswith(">") else "",
                break_long_words=False,
                break_on_hyphens=False,
            )
            or [""]
        )
        for line in text.split("\n")
    )


def add_heading_ids(text):
    """Add identifiers to the headings as Pandoc does."""
    lines = text.split("\n")
    return "\n".join(
        f"{line} {{#{line.strip('# ?').lower().replace(' ', '-')}}}"
        if line.startswith("#")
        else line
        for line in lines
    )


TEXTS = {
    "lines broken": wrap_lines,
    "lines broken as quotations": lambda text: wrap_lines(text, "> "),
    "headings with names": add_heading_ids,
    "bent quotation marks": lambda text: text.replace("'", "\u2019"),
    "numbered headings": lambda text: text.replace("\n## ", "\n## 1. "),
    "bold headings": lambda text: text.replace("## Title\n", "## **Title**\n"),
    "no spaces in headings": lambda text: text.replace("\n## ", "\n##"),
    "headings of another level": lambda text: text.replace("\n## ", "\n### "),
    "headings as plain lines": lambda text: text.replace("\n## ", "\n"),
    "headings underlined": lambda text: re.sub(
        r"^## (.*)", r"\1\n-----", text, flags=re.MULTILINE
    ),
    "no help": lambda text: "\n".join(
        line for line in text.split("\n") if not line.startswith("> Help:")
    ),
}


@pytest.mark.parametrize("change", TEXTS)
def test_reformatted_markdown_yields_same_answers(change):
    form = parse_form(TEXTS[change](as_markdown(FILLED)), "form.md")

    assert [str(problem) for problem in form.problems] == []
    expected = parse_form(as_markdown(FILLED), "form.md")
    assert form.practices == expected.practices


# A form after Pandoc: quotes joined, punctuation escaped, lines wrapped at 72.
PANDOC = r"""# Practice {#practice}

> Help: Thank you for sharing a practice with the group. Help: Write
> your answers below the questions and leave the headings (##) as they
> are. Help: What you do not know may stay empty.

## Title {#title}

> Help: One line that a stranger understands, for example: Digital
> prescriptions in all pharmacies. Up to 100 characters. Help: Needed
> before it can be submitted. Remote heart check in \"villages\" of the
> county

## What is done? {#what-is-done}

> Help: How it works, who takes part, what is new. No information about
> patients who could be recognised. Best within 1,500 characters; up to
> 12,000 fit. Help: Needed before it can be submitted.

1\. A nurse records an ECG in 2021--2023; see <https://a.example/x_y>
for what it is that she does.

-   It is \#1 of the county.
-   It goes on.

## Themes {#themes}

Telehealth and remote care Skills and workforce
"""


def test_pandoc_changes_are_undone():
    form = parse_form(PANDOC, "form.md")

    assert [str(problem) for problem in form.problems] == []
    (practice,) = form.practices
    assert practice.content.title == 'Remote heart check in "villages" of the county'
    assert practice.content.description == (
        "1. A nurse records an ECG in 2021–2023; see https://a.example/x_y for what it "
        "is that she does.\n\n- It is #1 of the county.\n- It goes on."
    )
    assert practice.content.themes == ("telehealth", "skills")


@pytest.mark.parametrize(
    ("text", "title"),
    [
        ("## Title: Remote checks\n", "Remote checks"),
        ("## Title\n> Help: Needed before it can be submitted. Checks\n", "Checks"),
        ("## Title\n> Help: Needed before it can be submitted.\n> Checks\n", "Checks"),
        ("## Title\n> Help: Of an older form.\nChecks\n", "Checks"),
    ],
)
def test_text_next_to_heading_or_help_is_answer(text, title):
    form = parse_form(text, "form.md")

    assert form.practices[0].content.title == title


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (
            "Question;Help;Answer\nTitle;My own;\n",
            "Cell B2, Title: This is in the “Help” column",
        ),
        ("Name;City\nA;B\n", "I can't find any of the form's questions in this table."),
        (
            "Question;Answer\nTitle;A\nSumary;B\n",
            "Cell A3: I don't recognise the question",
        ),
        ("", "The file is empty"),
        (
            "Question,Answer\nTitle,A, B\n",
            "Cell C2, Title: This is beyond the last column",
        ),
    ],
)
def test_table_errors_name_their_cell(text, message):
    assert message in str(parse_form(text, "form.csv").problems[0])


def test_cell_names_follow_spreadsheet_convention():
    table = DelimitedTable(rows=())

    assert [table.cell(0, column) for column in (0, 25, 26, 702)] == [
        "A1",
        "Z1",
        "AA1",
        "AAA1",
    ]
    assert DelimitedTable(rows=(), is_transposed=True).cell(2, 0) == "C1"

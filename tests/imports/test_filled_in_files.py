"""Merged cells, date pickers, wrapped cells and the margins of Convenor's minutes."""

import pytest

from bot.documents import read_document
from bot.paper_import.word.reader import read_word

from support.paper.word_builder import (
    WordBuilder,
    cell,
    control,
    heading,
    para,
    row,
    table,
)
from tools.fuzz_targets import pdf_with

TITLE = "Minutes of M-2: Monthly meeting"
PICKER = '<w:date w:fullDate="2027-02-05T00:00:00Z"/>'
MERGED = cell(merge="continue")


def word(*blocks):
    return read_document("a.docx", WordBuilder().save(*blocks))


def pdf(*pages):
    return read_document("a.pdf", pdf_with(*(page.encode() for page in pages)))


def text(words, x, y, size=9):
    return f"BT /F {size} Tf {x} {y} Td ({words}) Tj ET "


def line(y, *cells):
    return "".join(text(words, 55 + 170 * at, y) for at, words in enumerate(cells))


def rows_of(document):
    return [block.cells for block in document.blocks if block.cells]


def test_merged_cell_counts_for_each_of_its_rows():
    first = row(cell("Print", span=2), cell("Harz", merge="restart"), "May")
    rows = (first, row("A-2", "Order", MERGED, "June"), row("", "", MERGED, ""))

    assert rows_of(word(table(*rows, row("A-3", "Pay", "", "")))) == [
        ("Print", "", "Harz", "May"),
        ("A-2", "Order", "Harz", "June"),
        ("A-3", "Pay", "", ""),
    ]


def test_merged_answer_counts_beside_a_single_cell():
    rows = (row("M-1", cell("Yes", merge="restart")), row("R-1", MERGED))

    assert rows_of(word(table(*rows))) == [("M-1", "Yes"), ("R-1", "Yes")]


@pytest.mark.parametrize(
    "content", [heading("Contact") + para("Anna"), "Anna" + " and so on" * 50]
)
def test_merged_sidebar_is_read_once(content):
    rows = (row(cell(content, merge="restart"), "One"), row(MERGED, "Two"))

    document = word(table(*rows))

    assert document.text.count("Anna") == 1
    assert document.text.endswith("\nTwo")


@pytest.mark.parametrize("shown", ["2/5/2027", "05.02.27", "2027-02-05", "2/5"])
def test_date_picker_gives_its_stored_date(shown):
    picker = control(shown[:2], shown[2:], properties=PICKER)

    assert word(para("By ", picker)).text == "By 5 February 2027"


@pytest.mark.parametrize("shown", ["3/6/2027", "soon", "2027", "2/5/2027 or later"])
def test_text_typed_over_a_date_picker_stays(shown):
    assert word(para(control(shown, properties=PICKER))).text == shown


def test_date_picker_around_a_cell_gives_its_stored_date():
    picker = control(cell("2/5/2027"), properties=PICKER)

    document = word(table(f"<w:tr>{cell('Due')}{picker}</w:tr>"))

    assert rows_of(document) == [("Due", "5 February 2027")]
    assert document.tables()[0].rows[0][1] == "5 February 2027"


def test_white_paper_keeps_a_date_as_it_is_shown():
    data = WordBuilder().save(para(control("2/5/2027", properties=PICKER)))

    assert read_word(data).accepted.blocks[0].text == "2/5/2027"


def test_unruled_row_with_an_empty_first_cell_may_have_a_long_text():
    page = line(700, "No.", "Action", "Who") + line(682, "A-1", "Book a room", "Jo")
    page += line(664, "", "Ask the hospital whether it can")
    page += line(653, "", "host the visit") + line(664, "", "", "Harz")

    assert rows_of(pdf(page))[1:] == [
        ("A-1", "Book a room", "Jo"),
        ("", "Ask the hospital whether it can host the visit", "Harz"),
    ]


def test_ruled_row_of_a_template_may_have_one_filled_cell():
    page = text(TITLE, 50, 760, 20)
    page += line(700, "No.", "Action", "Who") + line(680, "", "Order the badges")
    for y in (695, 675):
        page += "".join(f"{x} {y} 170 20 re S " for x in (50, 220, 390))

    assert rows_of(pdf(page))[1:] == [("", "Order the badges", "")]


def test_name_that_wraps_in_a_template_is_no_list():
    page = text(TITLE, 50, 760, 20) + "50 670 170 45 re S 220 670 170 45 re S "
    page += line(700, "A-1", "Northern Atlantic") + line(689, "", "Health Innovation")
    page += line(678, "", "Hub Galway")

    assert rows_of(pdf(page))[0][1] == "Northern Atlantic Health Innovation Hub Galway"


@pytest.mark.parametrize("bodies", [["Two."], ["Two.", "Three."]])
def test_own_header_and_footer_are_ignored(bodies):
    pages = [text(TITLE, 50, 760, 20) + text("The first page of all.", 50, 600)]
    for number, body in enumerate(bodies, start=2):
        footer = rf"{number} \264 Rural Care \264 15 December 2026"
        pages.append(text(TITLE, 50, 780) + text(body, 50, 600) + text(footer, 50, 38))

    document = pdf(*pages)

    assert document.text.split("\n\n")[2:] == bodies
    assert not document.omissions

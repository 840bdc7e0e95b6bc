"""Files arrive in reading order and whole, or with a notice of what is missing."""

from contextlib import closing

import docx
import pptx
import pytest
from pptx.chart.data import CategoryChartData
from pptx.enum.chart import XL_CHART_TYPE
from pptx.util import Cm

from bot import sandbox
from bot.documents import open_file, read_document, read_text
from bot.documents.pdf.hyphens import LineJoiner
from bot.domain.common.content import ContentKind
from bot.domain.common.errors import InvalidInputError
from bot.paper_import.word.reader import read_word
from bot.uploads import workbooks
from bot.uploads.classification import classify

from support import word_builder
from support.costly_files import word_with
from support.word_builder import WordBuilder, para
from tools.fuzz_targets import pdf_with, to_bytes

TITLE = "Night nurses"
BODY = "A nurse is on call by video for the care homes of the county."


def text(words, x, y, size=11):
    return f"BT /F {size} Tf {x} {y} Td ({words}) Tj ET "


def paragraphs(*pages):
    data = pdf_with(*(page.encode() for page in pages))
    return read_text("a.pdf", data).split("\n\n")


def test_columns_drawn_row_by_row_are_read_one_after_the_other():
    left = [
        "People in the villages waited four months",
        "for a test at the only clinic.",
    ]
    right = ["Pharmacists now record the rhythm on a", "small device on the same day."]
    page = "".join(
        text(first, 50, 700 - 14 * at) + text(second, 320, 700 - 14 * at)
        for at, (first, second) in enumerate(zip(left, right, strict=True))
    )

    assert paragraphs(page) == [" ".join(left), " ".join(right)]


def test_headings_drawn_last_stay_above_their_own_columns():
    page = text("It tests the reaction time.", 50, 650)
    page += text("It watches the driver all night.", 400, 650)
    page += text("App", 50, 690, 16) + text("Camera", 400, 690, 16)
    page += text(TITLE, 50, 780, 24)

    assert paragraphs(page) == [
        f"# {TITLE}",
        "## App",
        "It tests the reaction time.",
        "## Camera",
        "It watches the driver all night.",
    ]


def test_headline_with_a_shadow_is_read_once():
    page = text(TITLE, 52, 778, 24) + text(TITLE, 50, 780, 24) + text(BODY, 50, 700)

    assert paragraphs(page) == [f"# {TITLE}", BODY]


def test_lines_that_differ_in_their_figures_are_not_running_headers():
    pages = [
        text(f"Pilot {at}", 50, 780)
        + text(body, 50, 600)
        + text(f"Tested: {n}", 50, 50)
        for at, body, n in [(1, "It ran in the north.", 640), (2, BODY, 215)]
    ]

    assert paragraphs(*pages) == [
        *("Pilot 1", "It ran in the north.", "Tested: 640"),
        *("Pilot 2", BODY, "Tested: 215"),
    ]


def test_repeated_headline_and_footer_are_kept_once():
    pages = [
        text(TITLE, 50, 780, 24) + text(body, 50, 600) + text(f"Report | {at}", 50, 30)
        for at, body in enumerate([BODY, "Calls fell."], start=1)
    ]

    assert paragraphs(*pages) == [f"# {TITLE}", BODY, "Calls fell.", "Report | 1"]


def test_table_without_rules_keeps_its_rows():
    rows = [("Budget", "EUR 5,000"), ("Homes", "14"), ("Nurses", "2")]
    page = "".join(
        text(label, 50, 700 - 14 * at) + text(value, 250, 700 - 14 * at)
        for at, (label, value) in enumerate(rows)
    )

    assert paragraphs(page) == [
        "| Budget | EUR 5,000 |\n| Homes | 14 |\n| Nurses | 2 |"
    ]


def test_drawn_bullets_and_turned_text_are_read():
    page = "40 702 4 4 re f 40 688 4 4 re f "
    page += text("Fewer calls", 50, 700) + text("Calm nights", 50, 686)
    page += "BT /F 11 Tf 0 1 -1 0 20 300 Tm (Photo by the county) Tj ET"

    assert paragraphs(page) == ["- Fewer calls\n- Calm nights", "Photo by the county"]


@pytest.mark.parametrize(
    ("lines", "joined"),
    [
        (["See https://example.org/a-", "b now"], "See https://example.org/a-b now"),
        (["A follow-up, then a follow-", "up"], "A follow-up, then a follow-up"),
        (["Pflege-", "und Sozialdienste"], "Pflege- und Sozialdienste"),
        (["a nurse-", "led clinic"], "a nurse-led clinic"),
        (["in 2020-", "2023"], "in 2020-2023"),
        (["The hospital is a hospi-", "tal"], "The hospital is a hospital"),
        (["communica-", "tion by vi-", "deo"], "communication by video"),
    ],
)
def test_hyphen_is_dropped_only_if_the_typesetter_added_it(lines, joined):
    assert LineJoiner(lines).join(lines) == joined


def slide_deck():
    deck = pptx.Presentation()
    slide = deck.slides.add_slide(deck.slide_layouts[5])
    slide.shapes.title.text = TITLE
    return deck, slide


def test_slide_boxes_are_read_by_position():
    deck, slide = slide_deck()
    boxes = [
        ("Results", 14, 5),
        ("Problem", 1, 5),
        ("Fewer calls.", 14, 7),
        (BODY, 1, 7),
    ]
    for words, left, top in boxes:
        slide.shapes.add_textbox(Cm(left), Cm(top), Cm(10), Cm(1)).text = words

    read = read_text("a.pptx", to_bytes(deck))

    assert read.split("\n\n")[1:] == ["Problem", BODY, "Results", "Fewer calls."]


def test_chart_becomes_a_table_and_speaker_notes_are_reported():
    deck, slide = slide_deck()
    chart = CategoryChartData(number_format="0%")
    chart.categories = ["Before", "After"]
    chart.add_series("Admitted", [0.29, 0.07])
    slide.shapes.add_chart(XL_CHART_TYPE.PIE, 0, Cm(5), Cm(9), Cm(9), chart)
    slide.notes_slide.notes_text_frame.text = "Private"

    document = read_document("a.pptx", to_bytes(deck))

    rows = [block.cells for block in document.blocks if block.is_row]
    assert rows == [("", "Admitted"), ("Before", "29%"), ("After", "7%")]
    assert document.omissions == ("I left out the speaker notes.",)


def test_word_footnote_follows_its_paragraph():
    word = WordBuilder()
    note = word.note(word_builder.run("Never audited."))

    read = read_text("a.docx", word.save(para("It fell by 90%.", note), para(BODY)))

    assert read == f"It fell by 90%.[1]\n\n[1] Never audited.\n\n{BODY}"


def test_word_header_is_reported_and_raised_digits_stay_raised():
    document = docx.Document()
    document.sections[0].header.paragraphs[0].text = "Letterhead"
    document.add_paragraph("10").add_run("3").font.superscript = True

    read = read_document("a.docx", to_bytes(document))

    assert read.text == "10³"
    assert read.omissions == ("I left out the page headers and footers: “Letterhead”",)


@pytest.mark.slow
def test_millions_of_paragraphs_are_refused_without_building_them():
    data = word_with("<w:p/>" * 4_000_000)

    with (
        closing(sandbox.Sandbox(megabytes=100)) as small,
        pytest.raises(InvalidInputError, match="too long"),
    ):
        small.run(read_text, "a.docx", data)


def test_no_step_parses_an_opened_file_again():
    opened = open_file("a.docx", word_with(f"<w:p><w:r><w:t>{BODY}</w:t></w:r></w:p>"))
    unparsable = type(opened)(b"PK\x03\x04 nothing that can be read")
    unparsable.document = opened.document

    name, data = workbooks.to_original_format("a.docx", unparsable)

    assert classify(name, data).kind is ContentKind.TABLE
    assert workbooks.sheets(data)[0].rows[0][:2] == ["Task", "Owner"]
    assert read_word(data).accepted.blocks[0].text == BODY

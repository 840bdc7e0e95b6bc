"""Files arrive in reading order and whole, or with a notice of what is missing."""

import re
from contextlib import closing

import docx
import pptx
import pytest
from pptx.chart.data import CategoryChartData
from pptx.enum.chart import XL_CHART_TYPE
from pptx.util import Cm, Pt

from bot import sandbox
from bot.documents import open_file, read_document, read_text
from bot.documents.pdf.hyphens import LineJoiner
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.files.content import ContentKind
from bot.domain.practices.extraction import extract_practice
from bot.domain.practices.extraction.practice import omitted_credits
from bot.paper_import.word.reader import read_word
from bot.uploads import workbooks
from bot.uploads.classification import classify

from support.costly_files import word_with
from support.paper import word_builder
from support.paper.word_builder import WordBuilder, para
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


def stretched(words, gaps):
    """Draw a paragraph in which every character is 6 points wide."""
    page = text("The new clinic for the region", 50, 700, 10)
    left = 50
    for word, gap in zip(words.split(), (*gaps, 0), strict=True):
        page += text(word, left, 688, 10)
        left += 6 * len(word) + gap
    page += text("care for all of its villages.", 50, 676, 10)
    data = pdf_with(page.encode()).replace(b"/Helvetica", b"/Courier  ")
    return read_document("a.pdf", data).text


def test_justified_line_with_wide_spaces_keeps_its_words():
    assert "region now gives heart care" in stretched("now gives heart", (48, 48))


@pytest.mark.parametrize(
    ("words", "gaps"),
    [
        ("now gives heart", (30, 66)),
        ("now gives heart", (90, 90)),
        ("Age Place Total", (48, 48)),
    ],
)
def test_labels_side_by_side_are_not_a_justified_line(words, gaps):
    assert words not in stretched(words, gaps)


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


def test_repeated_headline_is_kept_once():
    pages = [
        text(TITLE, 50, 780, 24) + text(body, 50, 600) + text(f"Report | {at}", 50, 30)
        for at, body in enumerate([BODY, "Calls fell."], start=1)
    ]

    assert paragraphs(*pages) == [f"# {TITLE}", BODY, "Calls fell."]


FOOTER = "Coastal Care Network, report of 2 March"


@pytest.mark.parametrize("first", [1, 17])
@pytest.mark.parametrize(
    ("odd", "even"),
    [
        ("{footer} {page}", ""),
        ("{footer} {page}", "{page} {footer}"),
        ("{footer} - {page} - example.org", ""),
        ("{footer}, Seite {page} von 3", ""),
        ("{footer} [{page} of 30] Public", ""),
        ("{footer}, blz. {page}. Openbaar", ""),
        ("{footer}, p.{page}", ""),
        ("{footer} / {page}", ""),
    ],
)
def test_long_footer_with_a_page_number_is_left_out(odd, even, first):
    bodies = [BODY, "Calls fell.", "Homes kept it."]
    footers = [
        pattern.format(footer=FOOTER, page=page)
        for page, pattern in enumerate([odd, even or odd, odd], start=first)
    ]
    pages = [
        text(body, 50, 600) + text(footer, 50, 30)
        for body, footer in zip(bodies, footers, strict=True)
    ]

    assert paragraphs(*pages) == bodies


@pytest.mark.parametrize(
    "foot",
    [
        text(FOOTER, 50, 60) + text("{}", 300, 25),
        text(FOOTER + " | {}", 50, 100),
        text(FOOTER + " | {}", 50, 30, 12),
        text(FOOTER + " no. {} public", 50, 30, 8),
        text(FOOTER, 50, 30, 12) + text("{}", 500, 30),
    ],
    ids=["above the number", "close to the text", "large", "small print", "beside"],
)
def test_footer_is_found_in_any_position(foot):
    bodies = [BODY, BODY.upper()]
    pages = [
        text(f"Pilot {at} of 2", 50, 780) + text(body, 50, 118) + foot.format(at)
        for at, body in enumerate(bodies, start=1)
    ]

    read = paragraphs(*pages)

    assert read == ["Pilot 1 of 2", bodies[0], "Pilot 2 of 2", bodies[1]]


@pytest.mark.parametrize(
    "line",
    [
        "Patients who were tested in 202{}",
        "Homes that have taken part: 1{}",
        "Table {} shows the calls at night",
        "The share of calls was 0.{}",
        "The committee met again on 1{}/03/2026",
    ],
)
def test_figure_that_rises_with_the_pages_is_kept(line):
    pages = [text(BODY, 50, 600) + text(line.format(at), 50, 50) for at in (1, 2)]

    assert {line.format(1), line.format(2)} <= {*paragraphs(*pages)}


def word_cover(lines):
    document = docx.Document()
    for line in lines:
        document.add_paragraph().add_run(line).font.size = Pt(18)
    document.add_paragraph(BODY * 3)
    return to_bytes(document)


def word_cover_with_line_breaks(lines):
    return word_cover(["\n".join(lines)])


def slide_cover(lines):
    deck, slide = slide_deck()
    slide.shapes.title.text = "\n".join(lines)
    return to_bytes(deck)


def pdf_cover(lines):
    page = "".join(text(line, 50, 780 - 22 * at, 18) for at, line in enumerate(lines))
    return pdf_with((page + text(BODY * 3, 50, 600)).encode())


def check_cover(build, title, rest):
    cover = read_text("a", build([*title, *rest]))

    content = extract_practice(cover)

    assert content.title == " ".join(title)
    reported = " ".join(omitted_credits(cover))
    assert all(line in content.description or line in reported for line in rest)


@pytest.mark.parametrize(
    "build", [word_cover, word_cover_with_line_breaks, slide_cover, pdf_cover]
)
def test_author_and_first_heading_are_not_part_of_the_title(build):
    check_cover(build, ["NIGHT NURSES", "(A pilot)"], ["By Ada Example", "BACKGROUND"])


def test_paragraph_below_a_complete_title_does_not_continue_it():
    check_cover(word_cover, ["NIGHT NURSES ON VIDEO"], ["ADA EXAMPLE", "OUR HOMES"])


@pytest.mark.parametrize(
    ("title", "rest"),
    [
        (["Night nurses"], ["Ada Example", "Life on the coast"]),
        (["Night Nurses"], ["Dr Ada Example"]),
        (["Night Nurses"], ["Prepared by the county"]),
        (["Night Nurses"], ["By", "Ada Example"]),
        (["NIGHT NURSES"], ["BACKGROUND"]),
        (["Nachtzorg op afstand"], ["door Ada van Voorbeeld", "Achtergrond"]),
        (["Pflege per Video"], ["von A. Beispiel und Bo Muster"]),
        (["Night nurses", "by video"], []),
        (["Night nurses for", "North Example"], []),
        (["Night Nurses Guided", "by Artificial Intelligence"], []),
        (["Night Nursing", "Service"], []),
        (["Safer Care Home", "Medication Reviews"], []),
        (["Visiten in kleinen", "Pflegeheimen"], []),
    ],
)
def test_title_ends_where_its_wording_does(title, rest):
    check_cover(pdf_cover, title, rest)


def test_table_without_rules_keeps_its_rows():
    rows = [("Budget", "EUR 5,000"), ("Homes", "14"), ("Nurses", "2")]
    page = "".join(
        text(label, 50, 700 - 14 * at) + text(value, 250, 700 - 14 * at)
        for at, (label, value) in enumerate(rows)
    )

    assert paragraphs(page) == [
        "| Budget | EUR 5,000 |\n| Homes | 14 |\n| Nurses | 2 |"
    ]


NAMES = ["Ada Example (acting chair)", "Bo van Voorbeeld, treasurer", "Cy Sample"]


def column(lines, x, y):
    return "".join(text(line, x, y - 14 * at) for at, line in enumerate(lines))


def test_names_on_lines_of_their_own_stay_apart():
    assert paragraphs(column(NAMES, 50, 700)) == NAMES


def test_names_in_a_cell_stay_apart():
    page = text("Present", 50, 700) + column(NAMES, 200, 700)
    page += text("Place", 50, 650) + column(["North Example", "Town Hall"], 200, 650)

    assert paragraphs(page) == [
        f"| Present | {'; '.join(NAMES)} |\n| Place | North Example Town Hall |"
    ]


def test_wrapped_names_are_joined():
    lines = ["Ada Example, Bo", "Van Voorbeeld, Cy Sample, Di", "Muster"]

    assert paragraphs(column(lines, 50, 700)) == [" ".join(lines)]


NOTES = [
    "The survey of the members went out last week",
    "Ada will book the room for the spring workshop",
    "Agreed to charge no fee for the spring workshop",
    "The next call is on 9 March at the usual time",
]
TERSE = [
    "survey of the members - went out last week",
    "ada will book the room for the workshop",
    "no fee for the workshop, all of us agreed",
    "bo still looking for a second speaker",
    "logo - scrapped, we use that of the network",
    "next call on 9 march, at the usual time",
]
RAGGED = ["survey: done", "ada will book the room for the workshop.", "no fee", "aob"]


@pytest.mark.parametrize("lines", [NOTES, TERSE, RAGGED])
def test_lines_that_end_before_the_margin_stay_apart(lines):
    assert paragraphs(column(lines, 70, 700)) == lines


AT_THE_MARGIN = [
    "People in the villages waited four months for a test at the only clinic in",
    "North Example, until pharmacists began to record the rhythm and send it to",
    "South Sample, where a cardiologist reads it on the same day and replies to",
    "North Example.",
]
NARROW = [
    "People in the villages waited four months",
    "for a test at the only clinic in the county of",
    "North Example, until the pharmacists of",
    "South Sample began to record the rhythm.",
]


@pytest.mark.parametrize("lines", [AT_THE_MARGIN, NARROW])
def test_line_that_wraps_before_a_name_is_joined(lines):
    assert paragraphs(column(lines, 110, 700)) == [" ".join(lines)]


def test_indented_lines_are_not_measured_against_the_margin():
    quote = ["People waited four months for a test in", "North Example."]
    page = column(NOTES, 70, 700) + column(quote, 200, 600)

    assert paragraphs(page) == [*NOTES, " ".join(quote)]


def test_lines_of_a_slide_are_not_measured_against_the_margin():
    data = pdf_with(column(AT_THE_MARGIN, 110, 400).encode())
    slide = data.replace(b"595 842", b"842 595")

    assert slide != data
    assert read_text("a.pdf", slide) == " ".join(AT_THE_MARGIN)


def test_lines_beside_another_column_are_not_measured_against_the_margin():
    left = ["People waited four months for a test in", "North Example."]
    right = ["Pharmacists now record the rhythm in", "South Sample."]

    assert paragraphs(column(left, 50, 700) + column(right, 320, 700)) == [
        " ".join(left),
        " ".join(right),
    ]


def test_numbered_items_keep_their_lists_and_owners():
    items = [("1", "Budget", "- Send it", "AE"), ("2", "Events", "- Book it", "BV")]
    page = "".join(
        text(number, 50, y)
        + text(heading, 96, y)
        + text(point, 113, y - 14)
        + text(owner, 512, y)
        for y, (number, heading, point, owner) in zip((700, 664), items, strict=True)
    )

    assert paragraphs(page) == [*items[0], *items[1]]


def test_deep_list_keeps_its_levels():
    page = "".join(text("- Item", 50 + 36 * at, 700 - 14 * at) for at in range(5))

    assert paragraphs(page) == ["\n".join("  " * at + "- Item" for at in range(5))]


def test_pdf_with_a_wrong_index_is_read():
    data = pdf_with(text(BODY, 50, 700).encode())
    number = re.search(rb"/Contents (\d+)", data)[1]
    offset = data.index(b"\n%s 0 obj" % number) + 1
    wrong = data.replace(b"%010d" % offset, b"%010d" % 0)

    assert read_text("a.pdf", wrong) == BODY


def test_pdf_whose_streams_lack_endobj_is_read():
    data = pdf_with(text(BODY, 50, 700).encode())
    broken = data.replace(b"endstream\nendobj", b"endstream\n      ")

    assert broken != data
    assert read_text("a.pdf", broken) == BODY


def test_pdf_without_its_content_is_damaged_and_no_scan():
    data = pdf_with(text(BODY, 50, 700).encode())

    with pytest.raises(InvalidInputError, match="damaged"):
        read_text("a.pdf", re.sub(rb"/Contents \d", b"/Contents 9", data))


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
        (["face-", "to-face"], "face-to-face"),
        (["hit-", "and-run"], "hit-and-run"),
        (["drop-", "in clinic"], "drop-in clinic"),
        (["je za mikro-", "in makro"], "je za mikro- in makro"),
        (["type-", "A flu"], "type-A flu"),
        (["Bera-", "tung in Famili-", "en hilft"], "Beratung in Familien hilft"),
        (["often, so oft-", "en now"], "often, so often now"),
        (["a nurse-", "led clinic"], "a nurse-led clinic"),
        (["in 2020-", "2023"], "in 2020-2023"),
        (["The hospital is a hospi-", "tal"], "The hospital is a hospital"),
        (["communica-", "tion by vi-", "deo"], "communication by video"),
    ],
)
def test_hyphen_is_dropped_only_if_the_typesetter_added_it(lines, joined):
    assert LineJoiner(lines).join(lines) == joined


@pytest.mark.parametrize(
    "phrase",
    [
        *("zorg- en welzijn", "ZORG- EN WELZIJN", "thuis- of dagzorg", "in- en/of uit"),
        *("2- tot 4-jarigen", "pré- et postnatal", "pre- y posparto", "pré- e pós"),
        *("mikro- i makro", "sote- tai", "egészség- és", "Kranken- u. Altenpflege"),
        *("short- to long-term", "zorg- & welzijn", "микро- и макро", "προ- και μετα"),
    ],
)
def test_suspended_hyphen_keeps_its_space(phrase):
    lines = phrase.split(" ", 1)

    assert LineJoiner(lines).join(lines) == phrase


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


@pytest.mark.extended
def test_no_step_parses_an_opened_file_again():
    opened = open_file("a.docx", word_with(f"<w:p><w:r><w:t>{BODY}</w:t></w:r></w:p>"))
    unparsable = type(opened)(b"PK\x03\x04 nothing that can be read")
    unparsable.document = opened.document

    name, data = workbooks.to_original_format("a.docx", unparsable)

    assert classify(name, data).kind is ContentKind.TABLE
    assert workbooks.sheets(data)[0].rows[0][:2] == ["Task", "Owner"]
    assert read_word(data).accepted.blocks[0].text == BODY


def test_footer_of_two_lines_is_reported_in_order():
    foot = text(FOOTER, 50, 42) + text("Subject to approval", 50, 30)
    pages = [text(body, 50, 600) + foot for body in (BODY, "Calls fell.")]

    read = read_document("a.pdf", pdf_with(*(page.encode() for page in pages)))

    assert read.text == f"{BODY}\n\nCalls fell."
    assert read.omissions == (
        f"I left out the page headers and footers: “{FOOTER} / Subject to approval”",
    )


@pytest.mark.parametrize(("end", "is_kept"), [("| Page 1", False), ("on page 1", True)])
def test_footer_of_a_single_page_is_known_by_its_page_number(end, is_kept):
    page = text(BODY, 50, 700) + text(f"{FOOTER} {end}", 50, 30, 8)

    assert (paragraphs(page) != [BODY]) == is_kept

"""Our parsers, each with a valid sample for the fuzzer to corrupt and enlarge.

Samples are text. For a zipped format the sample is one inner part, because a corrupt
zip file never reaches our own code.
"""

import json
from collections.abc import Callable
from contextlib import suppress
from datetime import date
from functools import cache, partial
from io import BytesIO
from typing import NamedTuple
from zipfile import ZIP_DEFLATED, ZipFile

import docx
import openpyxl
import pptx
import pypdf
from pptx.chart.data import CategoryChartData
from pptx.enum.chart import XL_CHART_TYPE
from pypdf.generic import ContentStream, DictionaryObject, NameObject

from bot.documents import read_text
from bot.documents.word.package import MAIN
from bot.domain.common import dates, money, rich_text
from bot.domain.common.files import json_files
from bot.domain.exchange import parsing as exchange_parsing
from bot.domain.exchange.documents import ExchangeDocument
from bot.domain.imports.spreadsheets import detection
from bot.domain.minutes.notes import parse_notes
from bot.domain.minutes.notes.parts import split_meetings
from bot.domain.practices import offline_form
from bot.domain.practices.extraction import extract_practice
from bot.domain.whitepaper.markup import markers
from bot.domain.whitepaper.paper_import.tracking import KnownNames
from bot.paper_import import manuscript
from bot.paper_import.word.drafts import (
    parse_original,
)
from bot.paper_import.word.tracking import read_versions
from bot.uploads import workbooks
from bot.uploads.classification import classify
from templates.actions import files as action_files
from templates.whitepaper.documents.word_export.word import render_docx

from support.paper import word_builder as w
from support.paper.printed_paper import paper
from support.practices import filled_forms

TODAY = date(2027, 3, 10)
PRACTICE = """\
# Night nurses on video

| Location | Tartu, Estonia |
Duration: March 2020 - 30.06.2023
Budget: €1,200,000.50 (EUR 1 million from the EU)

## The challenge
Homes called an **ambulance** for every doubt. See [this](https://example.org/a).

Results
- Calls fell by 28% since 2021. It is run by the University of Example.
"""
NOTES = """\
Minutes, 3 March 2027
Present: Ada Example (North Cluster), Ben Sample; Apologies: Cy

## Decisions
1. We agreed to publish in May.

Actions:
- [ ] Ada to send the draft by next Friday (done)
| Who | What | Due |
| Ben | Book a room | 15.4.2027 |
"""
TRANSCRIPT = "WEBVTT\n\n" + "00:01.000 --> 00:02.000\n<v Ada Example>Hello</v>\n\n" * 3
ATTENDANCE = (
    "Name\tFirst Join\tLast Leave\tEmail\nAda\t3/3/27, 2:00 PM\t3:00 PM\ta@b.c\n"
)
TABLE = 'Task;Owner;Due date\r\nSend the draft;Ada;15.4.2027\r\n"Book; pay";Ben;May\r\n'
MAIL = """\
From: Ada <ada@example.org>
Subject: =?utf-8?q?Night_nurses?=
MIME-Version: 1.0
Content-Type: multipart/alternative; boundary="b"

--b
Content-Type: text/html; charset=utf-8

<h1>Hi</h1><table><tr><td>a</td><td><a href="https://example.org">b</a></td></tr>
</table><ul><li>One<br>two</li></ul><div style="display:none">No</div>
--b--
"""
PAGE = """\
BT /F 20 Tf 50 700 Td (Night nurses) Tj ET
BT /F 10 Tf 12 TL 1 0 0 1 50 650 Tm (A nurse is on call by vi-) Tj T* (deo.) Tj ET
BT /F 10 Tf 50 600 Td (Country) Tj ET BT /F 10 Tf 250 600 Td (Estonia) Tj ET
BT /F 10 Tf 50 580 Td (- Fewer calls) Tj ET BT /F 10 Tf 300 20 Td (1) Tj ET
40 595 200 20 re 240 595 200 20 re S 42 652 3 3 re f
BT /F 10 Tf 0 1 -1 0 20 300 Tm (Turned text) Tj ET
"""


class Target(NamedTuple):
    sample: str
    parse: Callable[[bytes], object]
    typical_size: int = 15_000  # characters


def as_text(parse):
    return lambda data: parse(data.decode(errors="replace"))


def zipped_target(original, part, parse):
    """Return a target that puts the corrupted part back into its zip file."""
    with ZipFile(BytesIO(original)) as file:
        parts = {name: file.read(name) for name in file.namelist()}

    def repack(data):
        buffer = BytesIO()
        with ZipFile(buffer, "w", ZIP_DEFLATED, compresslevel=1) as file:
            for name, content in (parts | {part: data}).items():
                file.writestr(name, content)
        return parse(buffer.getvalue())

    return Target(parts[part].decode(), repack)


def to_bytes(document):
    file = BytesIO()
    document.save(file)
    return file.getvalue()


def word_file():
    document = docx.Document()
    document.add_heading("Night nurses")
    document.add_paragraph("Fewer calls", "List Bullet").add_run(" now").bold = True
    table = document.add_table(3, 2)
    texts = ("Task", "Owner", "a", "Ada", "b", "Ben")
    for cell, text in zip(table._cells, texts, strict=True):
        cell.text = text
    table.cell(1, 1).merge(table.cell(2, 1))
    for style in [*document.styles]:  # parsing all of them would take most of the time
        if style.name not in {"Normal", "Heading 1", "List Bullet"}:
            style.delete()
    document.styles.element.remove(document.styles.latent_styles.element)
    return to_bytes(document)


def workbook():
    book = openpyxl.Workbook()
    for row in (("Task", "Owner", "Due"), ("Send", "Ada", TODAY), ("Pay", "=B2", 5)):
        book.active.append(row)
    book.active.merge_cells("B2:B3")
    return to_bytes(book)


def slides():
    deck = pptx.Presentation()
    slide = deck.slides.add_slide(deck.slide_layouts[1])
    slide.shapes.title.text = "Results"
    slide.placeholders[1].text = "One\nTwo"
    slide.placeholders[1].text_frame.paragraphs[1].level = 1
    chart = CategoryChartData()
    chart.categories = ["Before", "After"]
    chart.add_series("Days", [127, 2.5])
    slide.shapes.add_chart(XL_CHART_TYPE.PIE, 0, 0, 9000, 9000, chart)
    slide.shapes.add_table(1, 2, 0, 9000, 9000, 9000).table.cell(0, 0).text = "Homes"
    slide.shapes.add_group_shape().shapes.add_textbox(9, 9, 900, 90).text = "A box"
    return to_bytes(deck)


def pdf_with(*contents):
    """Return a PDF with a page for each content stream; ``/F`` is its font."""

    def entries(**values):
        return DictionaryObject({NameObject(f"/{k}"): v for k, v in values.items()})

    writer = pypdf.PdfWriter()
    font = entries(Subtype=NameObject("/Type1"), BaseFont=NameObject("/Helvetica"))
    for content in contents:
        page = writer.add_blank_page(595, 842)
        page.update(entries(Resources=entries(Font=entries(F=font))))
        stream = ContentStream(None, None)
        stream.set_data(content)
        page.replace_contents(stream)
    file = BytesIO()
    writer.write(file)
    return file.getvalue()


def read_pdf(content):
    return read_text("a.pdf", pdf_with(content, content + b" BT /F 9 Tf (End) Tj ET"))


def read_file(data):
    return read_text("a", data)


def rich_word_file():
    """Return a Word file with a footnote, a field, a text box and a tracked change."""
    word = w.WordBuilder(word_file())
    return word.save(
        w.para("Calls fell.", word.note(w.run("Never audited."))),
        w.para(w.field('HYPERLINK "https://example.org"', "a link")),
        w.para(w.text_box(w.para("In a box.")), w.tracked("ins", "New.")),
        w.para('<w:r><w:sym w:font="Symbol" w:char="F06D"/></w:r>'),
    )


def read_tables(data):
    return [detection.detect_tables(sheet, {}) for sheet in workbooks.sheets(data)]


def read_values(text):
    dates.find(text, dates.DateContext(day=TODAY))
    dates.read(text, dates.DateContext(day=TODAY))
    for read in (dates.parse_partial, money.read):
        with suppress(ValueError):  # their documented response to unreadable input
            read(text)


def read_exchange(data):
    return exchange_parsing.read(
        json_files.decode(data), ExchangeDocument(), today=TODAY
    )


def exchange_target():
    # Imported late because it loads the storage layer. The sandbox replaces a child
    # whose job took seconds, so with slow imports every case would need a new one.
    from support.exchange.exchange_small import small_group  # noqa: PLC0415

    return Target(json.dumps(small_group(), indent=1), read_exchange)


def read_form(name):
    return lambda data: offline_form.read(name, data, filled_forms.QUESTIONS)


def read_notes(data):
    split_meetings(data.decode(errors="replace"), TODAY)
    return parse_notes(data.decode(errors="replace"), held_on=TODAY)


def word_import_target():
    markdown = paper("One *paragraph*.\n\n- An item\n\n| a | b |\n|---|---|\n| 1 | 2 |")
    read = partial(
        read_versions,
        markdown=markdown,
        original=parse_original(markdown),
        purposes=(),
        names=KnownNames(),
    )
    return zipped_target(render_docx(markdown).content, MAIN, read)


def read_manuscript(data):
    return manuscript.split_chapters(manuscript.from_word(data), "Paper")


TARGETS = {
    "practice": lambda: Target(PRACTICE, as_text(extract_practice)),
    "markdown": lambda: Target(PRACTICE, as_text(rich_text.from_markdown)),
    "classify": lambda: Target(PRACTICE + NOTES, lambda data: classify("a.txt", data)),
    "notes": lambda: Target(NOTES, read_notes),
    "transcript": lambda: Target(TRANSCRIPT, read_notes),
    "attendance": lambda: Target(ATTENDANCE, read_notes),
    "dates": lambda: Target(
        "the Friday before 3 March 2027", as_text(read_values), 300
    ),
    "csv": lambda: Target(TABLE, read_tables),
    "xlsx": lambda: zipped_target(workbook(), "xl/worksheets/sheet1.xml", read_tables),
    "word-table": lambda: zipped_target(word_file(), MAIN, read_tables),
    "form-md": lambda: Target(
        filled_forms.as_markdown(filled_forms.ANSWERS), read_form("a.md")
    ),
    "form-csv": lambda: Target(
        filled_forms.as_table(filled_forms.ANSWERS), read_form("a.csv")
    ),
    "returned-csv": lambda: Target(
        ",".join(action_files.COLUMNS) + "\n,Send the draft,,Ada,,2027-04-15,open\n",
        lambda data: action_files.read(data, [], {"ada": "Ada"}, today=TODAY),
    ),
    "exchange": exchange_target,
    "draft": lambda: Target(paper("One paragraph."), markers.parse_draft),
    "word-return": word_import_target,
    "manuscript": lambda: zipped_target(word_file(), MAIN, read_manuscript),
    "docx": lambda: zipped_target(rich_word_file(), MAIN, read_file),
    "word-styles": lambda: zipped_target(word_file(), "word/styles.xml", read_file),
    "pptx": lambda: zipped_target(slides(), "ppt/slides/slide1.xml", read_file),
    "chart": lambda: zipped_target(slides(), "ppt/charts/chart1.xml", read_file),
    "pdf": lambda: Target(PAGE, read_pdf),
    "eml": lambda: Target(MAIL, read_file),
}


@cache
def target(name):
    return TARGETS[name]()

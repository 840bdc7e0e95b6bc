"""Digits and signs within words survive every reader: "3*500" is never "3500"."""

import html
import json
from datetime import date
from email.message import EmailMessage

import docx
import pptx
import pytest
import typst
from hypothesis import example, given, settings
from hypothesis import strategies as st

from bot.documents import read_document
from bot.domain.common.rich_text.blocks import from_slack, to_plain_text
from bot.domain.common.rich_text.markdown import from_markdown
from bot.domain.minutes.notes import parse_notes
from bot.domain.practices.extraction import extract_practice
from bot.paper_import.word.reader import read_word
from bot.uploads import workbooks
from templates.minutes.document import to_mrkdwn
from templates.minutes.markdown import notes_to_markdown
from templates.whitepaper.documents.handwritten import markdown_parser

from support.exchange.sample_tables import bytes_of, to_file

pytestmark = pytest.mark.extended

PART = st.text("0123456789xyzäß", min_size=1, max_size=3)
SIGN = st.sampled_from([*"*_~`+-/\\:.,;%&#@<>=^'$€×", "**", "__"])
WORD = st.tuples(PART, SIGN, PART).map("".join)
WORDS = st.lists(WORD, min_size=1, max_size=6)
EXAMPLE = ["3*500", "2*40", "Mitarbeiter*innen", "5~10", "7~9", "1`000", "2`000"]


def decision(layout):
    def read(text):
        notes = parse_notes(layout.format(text), held_on=date(2027, 1, 12))
        return " ".join(item.text for item in notes.decisions + notes.actions)

    return read


def minutes(layout):
    def read(text):
        shown = to_mrkdwn(notes_to_markdown(layout.format(text)))
        return html.unescape(shown).replace("\u200b", "")

    return read


def slack_editor(text):
    section = {
        "type": "rich_text_section",
        "elements": [{"type": "text", "text": text}],
    }
    return to_plain_text(from_slack({"type": "rich_text", "elements": [section]}))


def word_file(text):
    document = docx.Document()
    document.add_paragraph(text)
    return bytes_of(document)


def slides(text):
    deck = pptx.Presentation()
    deck.slides.add_slide(deck.slide_layouts[1]).placeholders[1].text = text
    return bytes_of(deck)


def pdf(text):
    source = f"#set page(width: auto)\n#text({json.dumps(text, ensure_ascii=False)})"
    return typst.compile(source.encode(), ignore_system_fonts=True)


def email(text):
    message = EmailMessage()
    message["From"] = "anna@example.org"
    message.set_content(text)
    return message.as_bytes()


def web_page(text):
    return f"<html><p>{html.escape(text)}</p></html>".encode()


def file(name, write):
    return lambda text: read_document(name, write(text)).text


def table(kind):
    def read(text):
        rows = [["Action", "Owner"], [text, "Anna"], ["Pay", "Piet"]]
        sheet = workbooks.sheets(to_file(rows, kind))[0]
        return " ".join(cell for row in sheet.rows for cell in row)

    return read


def paper_section(text):
    return html.unescape(markdown_parser().render(text))


def returned_draft(text):
    (block,) = read_word(word_file(text)).accepted.blocks
    return paper_section(block.text)


TEXT_READERS = {
    "decision": decision("Decision: {}"),
    "bold decision": decision("**Decision: {}**"),
    "italic list": decision("# Decisions\n- _{}_"),
    "action": decision("ACTION: Anna to {}"),
    "action table": decision("| Action | Who |\n| {} | Anna |"),
    "minutes": minutes("{}"),
    "heading in minutes": minutes("# {}"),
    "Slack's editor": slack_editor,
    "Markdown": lambda text: to_plain_text(from_markdown(text)),
    "section of the paper": paper_section,
    "practice": lambda text: extract_practice(f"Title\n\n{text}.").description,
}
FILE_READERS = {
    "text": file("a.txt", str.encode),
    "Word": file("a.docx", word_file),
    "PowerPoint": file("a.pptx", slides),
    "PDF": file("a.pdf", pdf),
    "email": file("a.eml", email),
    "HTML": file("a.html", web_page),
    "CSV": table("csv,"),
    "Excel": table("xlsx"),
    "Word table": table("docx"),
    "Markdown table": table("markdown"),
    "returned draft": returned_draft,
}


def assert_survive(read, words):
    text = " and ".join(words)
    assert text in read(f"order {text} for the fair")


@pytest.mark.parametrize("reader", TEXT_READERS)
@settings(max_examples=25)
@given(words=WORDS)
@example(words=EXAMPLE)
def test_signs_survive_in_text(reader, words):
    assert_survive(TEXT_READERS[reader], words)


@pytest.mark.slow
@pytest.mark.parametrize("reader", FILE_READERS)
@settings(max_examples=5)
@given(words=st.lists(WORD, min_size=25, max_size=25))
@example(words=EXAMPLE)
def test_signs_survive_in_files(reader, words):
    assert_survive(FILE_READERS[reader], words)

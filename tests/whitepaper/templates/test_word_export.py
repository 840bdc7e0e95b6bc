"""The generated Word document, read back."""

import re
import zipfile
from datetime import datetime
from io import BytesIO
from itertools import pairwise

import docx
import pytest
from docx.oxml.ns import qn
from lxml import etree

from bot.domain.common.errors import UnavailableError
from templates.whitepaper.documents.word_export import word
from templates.whitepaper.documents.word_export.word import render_docx
from templates.whitepaper.documents.word_export.word_markup import WordWriter

from support.hostile_texts import MORE_TEXTS, TEXTS
from support.paper.factories_paper import make_practice
from support.paper.printed_paper import CYRILLIC, GREEK, LATIN, SQUARE, paper

pytestmark = pytest.mark.extended


@pytest.fixture(scope="module")
def exported():
    return render_docx(paper(), pictures=[SQUARE])


@pytest.fixture(scope="module")
def document(exported):
    return docx.Document(BytesIO(exported.content))


@pytest.fixture(scope="module")
def parts(exported):
    with zipfile.ZipFile(BytesIO(exported.content)) as file:
        return {
            name: file.read(name).decode("utf-8", "replace") for name in file.namelist()
        }


def styled(document, prefix):
    return [
        (paragraph.style.name, paragraph.text)
        for paragraph in document.paragraphs
        if paragraph.style.name.startswith(prefix)
    ]


def test_headings_use_word_styles(document):
    headings = styled(document, "Heading")

    assert headings[:3] == [
        ("Heading 1", "Colophon"),
        ("Heading 1", "Analysis"),
        ("Heading 2", "What helps"),
    ]
    assert ("Heading 3", f"{GREEK} (P-1)") in headings
    levels = [int(name[-1]) for name, _ in headings]
    assert all(after <= before + 1 for before, after in pairwise(levels))


def test_cover_has_title_and_lines(document):
    assert styled(document, "Title") == [("Title", "The printed paper")]
    assert styled(document, "Subtitle") == [("Subtitle", "With a subtitle")]
    assert styled(document, "Cover Line")[0] == ("Cover Line", "A group")


def test_all_text_is_present(document):
    text = "\n".join(paragraph.text for paragraph in document.paragraphs)

    for words in (GREEK, CYRILLIC, LATIN, "The end.", "A note that nobody cites."):
        assert words in text


def test_short_paper_has_no_contents(document):
    assert styled(document, "toc") == []


def test_contents_field_is_prefilled():
    document = docx.Document(
        BytesIO(render_docx(paper("A long text. " * 2000)).content)
    )
    entries = [text for _, text in styled(document, "toc")]

    assert ' TOC \\o "1-3" \\h \\z \\u ' in document.element.xml
    assert entries == [
        text for name, text in styled(document, "Heading") if name[-1] in "123"
    ]


def test_table_headers_repeat_on_each_page(document):
    assert len(document.tables) == 2
    for table in document.tables:
        first, *rest = table.rows
        assert first._tr.trPr.find(qn("w:tblHeader")) is not None
        assert all(row._tr.trPr.find(qn("w:tblHeader")) is None for row in rest)
    cells = [[cell.text for cell in row.cells] for row in document.tables[0].rows]
    assert cells[2] == ["Money ends at the border", "region", "12"]


def test_external_and_internal_links_exist(document, parts):
    body = document.element.body
    names = {node.get(qn("w:name")) for node in body.iter(qn("w:bookmarkStart"))}
    inside = [node.get(qn("w:anchor")) for node in body.iter(qn("w:hyperlink"))]
    addresses = {
        rel.target_ref for rel in document.part.rels.values() if rel.is_external
    }

    assert set(filter(None, inside)) <= names
    assert "https://example.org/a?b=1&c=2" in addresses
    assert "https://example.org/note" in parts["word/_rels/footnotes.xml.rels"]


def test_footnotes_are_native(parts):
    root = etree.fromstring(parts["word/footnotes.xml"].encode())
    notes = ["".join(note.itertext()).strip() for note in root][2:]

    assert notes == ["The first note, with a link.", "The second note."]
    assert parts["word/document.xml"].count("<w:footnoteReference") == 2


def test_nested_lists_have_own_numbering(document):
    first = next(
        paragraph for paragraph in document.paragraphs if paragraph.text == "First"
    )
    inside = next(
        paragraph for paragraph in document.paragraphs if paragraph.text == "inside"
    )

    assert first._p.pPr.numPr.ilvl.val == 0
    assert inside._p.pPr.numPr.ilvl.val == 1
    assert first._p.pPr.numPr.numId.val != inside._p.pPr.numPr.numId.val


def test_picture_has_alt_text(document):
    (picture,) = document.inline_shapes

    assert picture._inline.docPr.get("descr") == "A red square"


def test_properties_and_language_are_set(document, parts):
    properties = document.core_properties

    assert (properties.title, properties.author) == ("The printed paper", "A group")
    assert properties.language == "en-GB"
    assert properties.created.replace(tzinfo=None) == datetime(2021, 11, 15)  # noqa: DTZ001
    assert '<w:lang w:val="en-GB"/>' in re.sub(
        r' xmlns:\w+="[^"]+"', "", parts["word/styles.xml"]
    )


def test_header_and_footer_skip_cover(document):
    section = document.sections[0]

    assert section.different_first_page_header_footer
    assert section.header.paragraphs[0].text == "The printed paper"
    assert (
        "A group · Version 0.1 · 15 November 2021" in section.footer.paragraphs[0].text
    )
    assert " PAGE " in section.footer.paragraphs[0]._p.xml


def test_output_is_reproducible(exported):
    assert render_docx(paper(), pictures=[SQUARE]) == exported


@pytest.mark.slow
def test_hostile_texts_give_valid_document():
    hostile = [*TEXTS, *MORE_TEXTS]
    practices = tuple(
        make_practice(number, title=text[:120], summary=text[:300], description=text)
        for number, text in enumerate(hostile, 1)
    )
    body = "\n\n".join(f"{text}\n\nAn ordinary sentence." for text in MORE_TEXTS)

    result = render_docx(paper(analysis=body, practices=practices))

    document = docx.Document(BytesIO(result.content))
    boxes = [
        title
        for _, title in styled(document, "Heading")
        if re.search(r"\(P-\d+\)$", title)
    ]
    assert len(boxes) == len(hostile)
    assert not [
        rel for rel in document.part.rels.values() if "javascript" in rel.target_ref
    ]


@pytest.mark.parametrize(
    "body",
    [
        "[^a]\n\n[^a]: Round[^b]\n[^b]: and round[^a].",
        "".join(f"{'    ' * depth}- level {depth}\n" for depth in range(40)),
        "> " * 40 + "deep",
        "| a |\n|---|\n| b |\n\n| c |\n|---|\n| d |",
        "- \n- | a |",
        "[x](http://[) [y](https://a.example/ü?x=\"<>\" 'z')",
        "",
    ],
    ids=["circle", "lists", "quotes", "tables", "empty item", "addresses", "none"],
)
def test_awkward_sections_give_valid_document(body):
    assert docx.Document(BytesIO(render_docx(paper(analysis=body)).content)).paragraphs


def test_invalid_url_becomes_plain_text():
    writer = WordWriter(lambda _, __: "")

    assert "hyperlink" not in writer.line([["link", "http://[", ["x"]]])
    assert writer.links == {}
    assert "hyperlink" in writer.line([["link", "https://a.example/ü b", ["x"]]])
    assert list(writer.links) == ["https://a.example/%C3%BC%20b"]


def test_missing_extra_is_reported_with_hint(monkeypatch):
    monkeypatch.setattr(word, "find_spec", lambda _: None)

    with pytest.raises(UnavailableError, match="convenor doctor shows how"):
        render_docx(paper())


def test_file_has_no_second_set_of_styles(document):
    names = [part.partname for part in document.part.package.iter_parts()]

    assert [name for name in names if "styles" in name] == ["/word/styles.xml"]

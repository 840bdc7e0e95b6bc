"""The generated PDF, read back by other programs."""

import json
import re
import unicodedata
from datetime import UTC, datetime
from io import BytesIO

import pypdfium2
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from pypdf import PdfReader

from bot.domain.common.errors import UnavailableError
from templates.common import typesetter
from templates.common.typesetter import GlyphReplacer, is_printable, transliterate
from templates.whitepaper.documents import pdf
from templates.whitepaper.documents.pages import parse_html, render_content
from templates.whitepaper.documents.pdf import render_pdf
from templates.whitepaper.documents.typesetting.nodes import NodeBuilder

from support.hostile_texts import MORE_TEXTS, TEXTS
from support.paper.factories_paper import make_practice
from support.paper.printed_paper import ANALYSIS, CYRILLIC, GREEK, LATIN, SQUARE, paper

pytestmark = pytest.mark.extended

# Strings that would execute if they were interpreted as Typst.
CODE = [
    '#panic("a")',
    '"); #panic("b") //',
    '\\"#panic(1)',
    '#read("/etc/passwd")',
    '#eval("1") ]}) $ sum_(i=1)^n $ @p-1 <label> = Heading',
    "/* comment */ // comment",
    "#show: it => none",
    "\\u{23}panic()",
]
# Long enough for a table of contents.
LONG = ANALYSIS + ("\n" + "One more sentence. " * 50 + "\n") * 21


@pytest.fixture(scope="module")
def exported():
    return render_pdf(paper(LONG), pictures=[SQUARE])


@pytest.fixture(scope="module")
def reader(exported):
    return PdfReader(BytesIO(exported.content))


@pytest.fixture(scope="module")
def text(reader):
    return collapse_spaces(" ".join(page.extract_text() for page in reader.pages))


def collapse_spaces(text):
    """Collapse white space and remove zero-width break points."""
    return " ".join(text.replace("\u200b", "").split())


def objects(reader):
    """Yield every dictionary of the file's structure."""
    pending = [reader.root_object["/StructTreeRoot"]]
    while pending:
        item = pending.pop().get_object()
        if isinstance(item, list):
            pending += item
        elif hasattr(item, "get"):
            yield item
            if "/K" in item:
                pending.append(item.raw_get("/K"))


def tags(reader):
    return [
        str(item["/S"]).removeprefix("/") for item in objects(reader) if "/S" in item
    ]


def outline_titles(outline):
    for item in outline:
        if isinstance(item, list):
            yield from outline_titles(item)
        else:
            yield item.title


def printed_text(nodes):
    """Return all texts in nodes, in order."""
    if isinstance(nodes, str):
        return nodes
    return "".join(printed_text(node) for node in nodes if isinstance(node, list | str))


# --- Content and accessibility ---


@pytest.mark.slow
def test_text_is_extractable_in_all_alphabets(text):
    for words in (GREEK, CYRILLIC, LATIN, "Doctors on screens", "The end."):
        assert words in text


def test_bookmarks_match_headings(reader):
    titles = list(outline_titles(reader.outline))

    assert titles[:3] == ["Colophon", "Analysis", "What helps"]
    assert f"{GREEK} (P-1)" in titles
    assert "Recommendation 1 (R-1)" in titles


def test_metadata_is_set(reader):
    metadata = reader.metadata

    assert metadata.title == "The printed paper"
    assert metadata.author == "A group"
    assert metadata.subject == "With a subtitle"
    assert metadata.creation_date == datetime(2021, 11, 15, tzinfo=UTC)
    assert reader.root_object["/Lang"] == "en-GB"
    assert reader.root_object["/ViewerPreferences"]["/DisplayDocTitle"]


def test_pdf_declares_ua_and_archive_conformance(reader):
    xmp = reader.root_object["/Metadata"].get_data().decode()

    assert "<pdfuaid:part>1</pdfuaid:part>" in xmp
    assert "<pdfaid:part>2</pdfaid:part>" in xmp
    assert "<pdfaid:conformance>A</pdfaid:conformance>" in xmp
    assert reader.root_object["/MarkInfo"]["/Marked"]


def test_structure_is_tagged(reader):
    names = tags(reader)

    # The hand-written table has three columns and the register five.
    assert (names.count("Table"), names.count("TH")) == (2, 3 + 5)
    assert {"L", "LI", "Figure", "Note", "Link", "BlockQuote", "TOC"} <= set(names)
    levels = [int(tag[1]) for tag in names if re.fullmatch(r"H\d", tag)]
    # The list of contents has a heading too.
    assert len(levels) == len(list(outline_titles(reader.outline))) + 1
    assert min(levels) == 1


@pytest.mark.slow
def test_formatting_may_follow_line_break():
    parsed = PdfReader(BytesIO(render_pdf(paper("First\\\n**second**")).content))

    assert "First second" in collapse_spaces(
        " ".join(page.extract_text() for page in parsed.pages)
    )


def test_picture_has_alt_text(reader):
    alts = [
        str(item["/Alt"]) for item in objects(reader) if item.get("/S") == "/Figure"
    ]

    assert alts == ["A red square"]


def test_external_and_internal_links_exist(reader):
    links = [
        annotation.get_object()
        for page in reader.pages
        for annotation in page.get("/Annots", ())
    ]
    addresses = {
        str(link["/A"]["/URI"]) for link in links if "/URI" in link.get("/A", ())
    }

    assert {"https://example.org/note", "https://example.org/a?b=1&c=2"} <= addresses
    inside = [link for link in links if "/URI" not in link.get("/A", {})]
    # The contents, the notes, the register and the references.
    assert len(inside) > 15


@pytest.mark.slow
def test_footnotes_appear_once_on_their_page(reader, text):
    (page,) = (
        page_text
        for page in reader.pages
        if "The first note" in (page_text := page.extract_text())
    )

    assert "Two editors met." in page
    assert text.count("The first note, with a link.") == 1
    assert text.count("A note that nobody cites.") == 1
    assert "↩" not in text


@pytest.mark.slow
def test_pages_after_cover_have_header_and_number(reader):
    first, contents, *rest = [
        collapse_spaces(page.extract_text()) for page in reader.pages
    ]

    assert first.startswith("The printed paper With a subtitle A group 15 November")
    assert "Contents" in contents
    for number, page in enumerate(rest, 3):
        assert f"{number} / {len(reader.pages)}" in page
        assert page.startswith("The printed paper ")


def test_no_page_renders_blank(exported):
    document = pypdfium2.PdfDocument(exported.content)

    for page in document:
        pixels = bytes(page.render(scale=0.3).buffer)
        assert min(pixels) < max(pixels)
    document.close()


@pytest.mark.slow
def test_output_is_reproducible(exported):
    assert render_pdf(paper(LONG), pictures=[SQUARE]) == exported


# --- Missing glyphs ---


@pytest.mark.slow
def test_missing_glyphs_are_transliterated_and_reported():
    exported = render_pdf(
        paper(analysis="A 🚀 rocket, 🚀🚀 and 北京, 👩\u200d⚕️, 🇪🇪, ✓.")
    )
    parsed = PdfReader(BytesIO(exported.content))
    text = collapse_spaces(" ".join(page.extract_text() for page in parsed.pages))

    assert "A [rocket] rocket, [rocket][rocket] and BeiJing, [woman]" in text
    assert "EE, ✓." in text
    replaced = {item.character: (item.words, item.count) for item in exported.replaced}
    assert replaced["🚀"] == ("[rocket]", 3)
    assert replaced["北"] == ("Bei", 1)
    assert "✓" not in replaced


def test_european_alphabets_are_printable():
    ranges = [
        (0x20, 0x7F),
        (0xA1, 0x180),
        (0x386, 0x3CF),
        (0x400, 0x45F),
        (0x1E00, 0x1F00),
    ]
    missing = [
        chr(code)
        for start, end in ranges
        for code in range(start, end)
        if not is_printable(chr(code)) and unicodedata.category(chr(code)) != "Cn"
    ]

    assert missing == []


@pytest.mark.slow
def test_typst_has_every_glyph_declared_printable():
    chars = [chr(code) for code in range(0x20, 0x30000) if is_printable(chr(code))]
    program = (
        '#set document(title: "T")\n#set text(font: ("Libertinus Serif", '
        '"DejaVu Sans Mono", "New Computer Modern"))\n#let signs = json("signs.json")\n'
        "#let all = for sign in signs [#sign ]\n#all #strong(all) #emph(all)\n"
        "#strong(emph(all)) #text(weight: 600, all)\n"
    )

    result = typesetter.typeset(
        {"main.typ": program, "signs.json": json.dumps(chars)},
        timestamp=0,
    )

    assert isinstance(result, bytes), result


def test_glyph_rejected_by_typst_is_replaced():
    message = 'PDF/UA-1 error: the text `"x\\u{301}\\"☇"` could not be displayed'

    assert pdf._unprintable_characters(message) == {"\u0301"}
    assert pdf._unprintable_characters(
        'the text `"a☇"` could not be displayed with'
    ) == {"☇"}
    assert pdf._unprintable_characters("something else") == set()
    replacer = GlyphReplacer(without={"é"})
    assert replacer("café") == "cafe"
    assert [item.words for item in replacer.replaced()] == ["e"]


@given(st.characters())
def test_every_character_has_printable_transliteration(sign):
    assert all(map(is_printable, transliterate(sign)))


# --- Hostile input ---


@pytest.mark.slow
def test_text_is_never_executed_as_typst():
    practices = tuple(
        make_practice(number, title=code, summary=code, description=code)
        for number, code in enumerate(CODE, 1)
    )
    body = "\n\n".join(CODE)

    exported = render_pdf(paper(analysis=body, practices=practices))

    parsed = PdfReader(BytesIO(exported.content))
    text = collapse_spaces(" ".join(page.extract_text() for page in parsed.pages))
    for code in CODE:
        assert collapse_spaces(code).replace("\\", "") in text.replace("\\", "")


@pytest.mark.slow
def test_hostile_texts_give_readable_pdf():
    hostile = [*TEXTS, *MORE_TEXTS]
    practices = tuple(
        make_practice(number, title=text[:120], summary=text[:300], description=text)
        for number, text in enumerate(hostile, 1)
    )
    body = "\n\n".join(f"{text}\n\nAn ordinary sentence {at}." for at, text in
                       enumerate(MORE_TEXTS))  # fmt: skip

    exported = render_pdf(paper(analysis=body, practices=practices))

    parsed = PdfReader(BytesIO(exported.content))
    text = collapse_spaces(" ".join(page.extract_text() for page in parsed.pages))
    assert "An ordinary sentence 0." in text
    assert f"(P-{len(hostile)})" in text


@pytest.mark.slow
@pytest.mark.parametrize(
    "body",
    [
        "[^a]\n\n[^a]: Round[^b]\n[^b]: and round[^a].",
        "".join(f"{'    ' * depth}- level {depth}\n" for depth in range(40)),
        "> " * 40 + "deep",
        "|" + " h |" * 40 + "\n|" + " --- |" * 40 + "\n|" + " cell |" * 40,
        "x" * 5000,
        "# One\n\n###### Six",
        "### Note in a heading[^a]\n\n[^a]: Said.",
        "| Note in a head[^a] |\n|---|\n| and a cell[^a] |\n\n[^a]: Said.",
        "",
    ],
    ids=["circle", "lists", "quotes", "wide", "long", "gap", "heading", "head", "none"],
)
def test_awkward_sections_render(body):
    assert render_pdf(paper(analysis=body)).content.startswith(b"%PDF-1.7")


@pytest.mark.slow
@settings(max_examples=40)
@given(st.lists(st.sampled_from([*TEXTS, *MORE_TEXTS, *CODE]) | st.text(max_size=30)))
def test_any_input_yields_only_known_node_types(texts):
    content = render_content(paper(analysis="\n\n".join(texts)))
    builder = NodeBuilder(parse_html(content.main), breaks=True)

    nodes = builder.body()

    names = {
        *("par", "strong", "em", "sup", "code", "break", "link", "ref", "anchor"),
        *("note", "again", "heading", "list", "enum", "quote", "listing", "rule"),
        *("box", "table", "plain"),
    }
    assert {node[0] for node in nodes} <= names
    assert json.loads(json.dumps(nodes)) == nodes


# --- Failures ---


def test_missing_extra_is_reported_with_hint(monkeypatch):
    monkeypatch.setattr(pdf, "find_spec", lambda _: None)

    with pytest.raises(UnavailableError, match="convenor doctor shows how"):
        render_pdf(paper())


def test_hanging_typst_times_out():
    result = typesetter.typeset(
        {"main.typ": "#let n = 0\n#while true { n = n + 1; if n < 0 { break } }"},
        timestamp=0,
        seconds=0,
    )

    assert result == typesetter.TypstFailure("Timed out after 0 seconds.")


@pytest.mark.slow
def test_compile_error_is_reported_and_logged(caplog):
    broken = SQUARE.__class__(name="square.png", alt="x", content=b"no picture")

    with pytest.raises(UnavailableError, match="the paper itself is safe"):
        render_pdf(paper(), pictures=[broken])

    assert "Typst could not compile the paper" in caplog.text

"""Text pasted into a section renders the same in every format."""

import re
from io import BytesIO

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from pypdf import PdfReader

from templates.whitepaper.documents.pdf import render_pdf
from templates.whitepaper.documents.sanitised_html import render_handwritten
from templates.whitepaper.documents.word_export.word import render_docx

from support.paper.factories_paper import load
from support.paper.pasted_readers import html_sections, paper_of, word_sections

TEXTS = {
    case["name"]: (case["pasted"], "\n".join(case["shown"]))
    for case in load("pasted.json")
}
NAMES = list(TEXTS)
# Japanese is transliterated for lack of a font, and Arabic letters are extracted in
# their joined forms.
READABLE = [name for name in NAMES if name.split(":")[0] not in {"japanese", "arabic"}]
_ADDRESS = re.compile(r" → \S+")


@pytest.fixture(scope="module")
def paper():
    return paper_of([pasted for pasted, _ in TEXTS.values()])


@pytest.fixture(scope="module")
def page(paper):
    return dict(zip(TEXTS, html_sections(paper), strict=True))


@pytest.fixture(scope="module")
def document(paper):
    return dict(zip(TEXTS, word_sections(render_docx(paper).content), strict=True))


@pytest.fixture(scope="module")
def pdf_words(paper):
    reader = PdfReader(BytesIO(render_pdf(paper).content))
    return {word for page in reader.pages for word in words(page.extract_text())}


def words(text):
    return re.findall(r"[^\W_]+", text)


@pytest.mark.parametrize("name", NAMES)
def test_html_shows_intended_structure(name, page):
    assert page[name] == TEXTS[name][1]


@pytest.mark.parametrize("name", NAMES)
def test_word_shows_intended_structure(name, document):
    expected = _ADDRESS.sub("", TEXTS[name][1])

    # Word styles a list inside a quotation as a plain list.
    assert document[name].replace("> ", "") == expected.replace("> ", "")


@pytest.mark.slow
@pytest.mark.parametrize("name", READABLE)
def test_pdf_has_every_word(name, pdf_words):
    expected = re.sub(r"[_^]\{(.*?)\}", r"\1", _ADDRESS.sub("", TEXTS[name][1]))

    assert set(words(expected)) <= pdf_words


@pytest.mark.parametrize("name", NAMES)
def test_markdown_keeps_pasted_text(name, paper):
    assert TEXTS[name][0] in paper


PREFIXES = (
    *("•\t", "o\t", "- ", "* ", "1. ", "2) ", "7. ", "a) ", "1.1 ", "– ", "-", "✅ "),
    *("  ", "    ", "\t", "> ", "| ", "|---|", "```", "~~~", "---", "===", "# "),
    *(
        "<br>",
        "<sub>",
        "</sub>",
        "<b>",
        "\\",
        "**",
        "_",
        "`",
        "![",
        "](",
        ")",
        "{",
        "}",
    ),
)


@pytest.mark.slow
@settings(max_examples=300, deadline=None)
@given(st.lists(st.sampled_from(PREFIXES), max_size=40))
def test_no_word_is_lost_or_joined_by_surrounding_markup(signs):
    tokens = [f"word{index}" for index in range(len(signs))]
    text = "".join(
        f"{prefix}{word} " for prefix, word in zip(signs, tokens, strict=True)
    )

    html = render_handwritten(text, "x").html

    assert set(tokens) <= set(re.findall(r"(?<![a-z])word\d+(?!\d)", html))

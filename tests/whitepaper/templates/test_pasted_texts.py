"""Text pasted into a section renders the same in every format."""

import re
from io import BytesIO

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from pypdf import PdfReader

from templates.whitepaper.documents.pdf import render_pdf
from templates.whitepaper.documents.sanitised_html import render_handwritten
from templates.whitepaper.documents.word import render_docx

from support.factories_paper import load
from support.pasted_readers import html_sections, paper_of, word_sections

TEXTS = {
    each["name"]: (each["pasted"], "\n".join(each["shown"]))
    for each in load("pasted.json")
}
NAMES = list(TEXTS)
# The PDF's fonts have no Japanese, which is printed in Latin letters and told; letters
# of Arabic are joined, so that other ones come out again.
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
def printed(paper):
    reader = PdfReader(BytesIO(render_pdf(paper).content))
    return {word for each in reader.pages for word in words(each.extract_text())}


def words(text):
    return re.findall(r"[^\W_]+", text)


@pytest.mark.parametrize("name", NAMES)
def test_the_page_shows_what_was_meant(name, page):
    assert page[name] == TEXTS[name][1]


@pytest.mark.parametrize("name", NAMES)
def test_word_shows_what_was_meant(name, document):
    shown = _ADDRESS.sub("", TEXTS[name][1])

    # A list in a quotation has the look of a list.
    assert document[name].replace("> ", "") == shown.replace("> ", "")


@pytest.mark.parametrize("name", READABLE)
def test_the_pdf_has_every_word(name, printed):
    shown = re.sub(r"[_^]\{(.*?)\}", r"\1", _ADDRESS.sub("", TEXTS[name][1]))

    assert set(words(shown)) <= printed


@pytest.mark.parametrize("name", NAMES)
def test_the_markdown_keeps_what_was_written(name, paper):
    assert TEXTS[name][0] in paper


SIGNS = (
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


@settings(max_examples=300, deadline=None)
@given(st.lists(st.sampled_from(SIGNS), max_size=40))
def test_no_word_is_lost_or_glued_whatever_stands_around_it(signs):
    said = [f"word{place}" for place in range(len(signs))]
    text = "".join(f"{sign}{word} " for sign, word in zip(signs, said, strict=True))

    shown = render_handwritten(text, "x").html

    assert set(said) <= set(re.findall(r"(?<![a-z])word\d+(?!\d)", shown))

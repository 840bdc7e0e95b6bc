"""The position paper, booklet, slides and site, built from the same records."""

import re
from dataclasses import replace
from io import BytesIO

import pptx
import pytest
from defusedxml import ElementTree
from PIL import Image
from pypdf import PdfReader

from bot.domain.common.errors import InvalidInputError, NotFoundError
from bot.domain.practices.images import Picture
from bot.domain.whitepaper.editions import ExportFormat, PublicationKind
from templates.practices.image_files import shrink_image
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents import publications
from templates.whitepaper.site import builder as site

from support.paper.factories_paper import (
    AS_OF,
    corpus_snapshot,
    make_practice,
    make_snapshot,
)
from support.paper.printed_paper import photo

WARD = Picture(name="p-1.jpg", alt="A <ward>", content=shrink_image(photo()))


@pytest.fixture(scope="module")
def sample():
    return documents.build_draft(corpus_snapshot(), as_of=AS_OF)


def draft_with(*practices):
    return documents.build_draft(make_snapshot(practices=practices), as_of=AS_OF)


def render(draft, kind, **options):
    (data,) = publications.files(
        draft, kind, [WARD], forms=[ExportFormat.PDF], **options
    ).values()
    return BytesIO(data)


@pytest.mark.slow
def test_position_paper_is_short_without_empty_headings(sample):
    text = publications.markdown(sample, PublicationKind.POSITION, [])

    assert 4 <= len(PdfReader(render(sample, PublicationKind.POSITION)).pages) <= 8
    assert text.count("**Addressed to:**") == sample.counts.recommendations
    assert text.count("**Rationale.**") == sample.counts.recommendations
    assert text.count("**{#p-") == sample.counts.practices
    assert not re.search(r"(?m)^(###.*\n+#|## .*\n+## )", text)


def test_position_paper_states_how_many_practices_it_lists():
    draft = draft_with(*map(make_practice, range(1, 61)))

    assert "36 of the 60" in publications.markdown(draft, PublicationKind.POSITION, [])


@pytest.mark.slow
def test_longest_practice_fits_one_booklet_page():
    sizes = {"title": 100, "summary": 160, "organisation": 150, "description": 12_000}
    sizes |= {"problem": 500, "evidence": 500, "transfer": 1000}
    long = {
        name: (f"{name} " + "Home monitoring " * 800)[:size]
        for name, size in sizes.items()
    }
    draft = draft_with(make_practice(1, **long), make_practice(2, **long))

    pages = PdfReader(render(draft, PublicationKind.BOOKLET)).pages

    sheets = [page for page in pages if "The challenge." in page.extract_text()]
    assert [len(page.images) for page in sheets] == [2, 1]  # each has a map
    assert all("Lessons for others." in page.extract_text() for page in sheets)


@pytest.mark.extended
def test_slides_show_key_messages_or_selected_practice(sample):
    deck = pptx.Presentation(render(sample, PublicationKind.SLIDES))
    _, slide = pptx.Presentation(
        render(sample, PublicationKind.SLIDES, numbers=[1])
    ).slides

    titles = [slide.shapes.title.text for slide in deck.slides]
    assert titles[1:5] == [
        "Who we are",
        "In brief",
        "Key messages",
        "What we recommend",
    ]
    assert slide.element.xpath(".//p:pic//@descr") == [WARD.alt]
    with pytest.raises(NotFoundError, match="P-22 isn't in the paper"):
        render(sample, PublicationKind.SLIDES, numbers=[22])


@pytest.mark.slow
def test_site_has_only_escaped_public_content():
    hostile = '"><script>alert(1)</script> & ]]>'
    private = replace(make_practice(2, title="Unagreed"), consent=None)
    draft = draft_with(make_practice(1, title=hostile, description=hostile), private)

    files = site.files(draft, [WARD], None)

    texts = b"".join(files[name] for name in files if name.endswith(("html", "xml")))
    assert not re.search(b"<script>|<ward>|Unagreed", texts)
    assert (
        ElementTree.fromstring(files["feed.xml"]).findtext("{*}entry/{*}title")
        == hostile
    )
    assert not [name for name in files if "paper" in name]
    published = site.files(draft, [], (draft.edition, ()))
    assert {"white-paper-0.1.pdf", "position-paper-0.1.pdf"} < published.keys()


def test_picture_is_shrunk_rotated_and_stripped_of_exif():
    exif = Image.Exif()
    exif.update({274: 6, 315: "The photographer"})

    small = shrink_image(photo((3000, 1500), exif=exif))

    assert Image.open(BytesIO(small)).size == (600, 1200)
    assert b"photographer" not in small


@pytest.mark.parametrize(
    "data", [b"", b"<svg/>", photo()[:700]], ids=["empty", "svg", "cut"]
)
def test_invalid_picture_is_rejected(data):
    with pytest.raises(InvalidInputError, match="JPEG or PNG"):
        shrink_image(data)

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
from templates.practices.photos import shrink_image
from templates.whitepaper import documents, site
from templates.whitepaper.documents import publications

from support.factories_paper import AS_OF, a_practice, a_snapshot, corpus_snapshot
from support.printed_paper import photo

WARD = Picture(name="p-1.jpg", alt="A <ward>", content=shrink_image(photo()))


@pytest.fixture(scope="module")
def sample():
    return documents.build_draft(corpus_snapshot(), as_of=AS_OF)


def of(*practices):
    return documents.build_draft(a_snapshot(practices=practices), as_of=AS_OF)


def made(draft, kind, **more):
    (data,) = publications.files(
        draft, kind, [WARD], forms=[ExportFormat.PDF], **more
    ).values()
    return BytesIO(data)


def test_the_position_paper_is_short_and_has_no_empty_heading(sample):
    text = publications.markdown(sample, PublicationKind.POSITION, [])

    assert 4 <= len(PdfReader(made(sample, PublicationKind.POSITION)).pages) <= 8
    assert text.count("**Addressed to:**") == sample.counts.recommendations
    assert text.count("**Rationale.**") == sample.counts.recommendations
    assert text.count("**{#p-") == sample.counts.practices
    assert not re.search(r"(?m)^(###.*\n+#|## .*\n+## )", text)


def test_of_many_practices_it_says_how_many_it_lists():
    draft = of(*map(a_practice, range(1, 61)))

    assert "36 of the 60" in publications.markdown(draft, PublicationKind.POSITION, [])


def test_the_longest_practice_has_one_page_of_the_booklet():
    sizes = {"title": 100, "summary": 160, "organisation": 150, "description": 12_000}
    sizes |= {"problem": 500, "evidence": 500, "transfer": 1000}
    long = {name: ("Home monitoring " * 800)[:size] for name, size in sizes.items()}
    draft = of(a_practice(1, **long), a_practice(2, **long))

    _, _, first, second, index = PdfReader(made(draft, PublicationKind.BOOKLET)).pages

    assert (len(first.images), len(second.images)) == (1, 0)
    assert "Index by country" in index.extract_text()


def test_slides_of_the_messages_and_of_a_practice(sample):
    deck = pptx.Presentation(made(sample, PublicationKind.SLIDES))
    _, one = pptx.Presentation(made(sample, PublicationKind.SLIDES, numbers=[1])).slides

    titles = [each.shapes.title.text for each in deck.slides]
    assert (titles[1], titles[-1][:5]) == ("Key messages", "R-10:")
    assert one.shapes[2].element.nvPicPr.cNvPr.get("descr") == WARD.alt
    with pytest.raises(NotFoundError, match="P-22 isn't in the paper"):
        made(sample, PublicationKind.SLIDES, numbers=[22])


def test_the_site_has_what_is_public_as_text_and_no_draft():
    hostile = '"><script>alert(1)</script> & ]]>'
    private = replace(a_practice(2, title="Unagreed"), consent=None)
    draft = of(a_practice(1, title=hostile, description=hostile), private)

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


def test_a_picture_is_made_small_and_upright_and_tells_nothing():
    facts = Image.Exif()
    facts.update({274: 6, 315: "The photographer"})

    small = shrink_image(photo((3000, 1500), exif=facts))

    assert Image.open(BytesIO(small)).size == (600, 1200)
    assert b"photographer" not in small


@pytest.mark.parametrize(
    "data", [b"", b"<svg/>", photo()[:700]], ids=["empty", "svg", "cut"]
)
def test_what_is_no_picture_is_refused(data):
    with pytest.raises(InvalidInputError, match="JPEG or PNG"):
        shrink_image(data)

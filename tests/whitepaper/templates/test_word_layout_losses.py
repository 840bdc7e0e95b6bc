"""The preview lists pictures and page references that won't print as in Word."""

from io import BytesIO

import docx
import pytest
from docx.shared import Mm

from bot.domain.practices.images import Picture, pasted_name
from bot.domain.whitepaper.paper_import.reimport import LossKind
from bot.paper_import.manuscript import from_word
from templates.practices.image_files import shrink_image
from templates.whitepaper.documents.word_export.word import render_docx

from support.paper import word_builder as w
from support.paper.printed_paper import SQUARE, paper, photo
from support.paper.word_editor import reimport_word

pytestmark = pytest.mark.extended

PHOTO = photo((400, 400))  # printed 100 mm wide


def saved(document):
    document.save(file := BytesIO())
    return file.getvalue()


def kinds(result):
    return [loss.kind.name for loss in result.losses]


@pytest.mark.parametrize(
    ("size", "transform", "expected"),
    [
        ((100, 100), {"rot": "5400000"}, ["TURNED"]),
        ((100, 100), {"rot": "-600000"}, ["TURNED"]),
        ((100, 100), {"flipH": "1"}, ["TURNED"]),
        ((100, 100), {"flipV": "true"}, ["TURNED"]),
        ((105, 105), {"rot": "21600000", "flipH": "0", "flipV": "false"}, []),
        ((40, 40), {"rot": "0"}, ["RESIZED"]),
        ((100, 60), {}, ["RESIZED"]),
    ],
)
def test_new_picture(size, transform, expected):
    document = docx.Document()
    document.add_picture(BytesIO(PHOTO), *map(Mm, size))
    document.element.xpath("//a:xfrm")[0].attrib.update(transform)

    assert kinds(from_word(saved(document))) == expected


@pytest.mark.parametrize(
    ("style", "expected"),
    [
        ("width:283.5pt;height:4in;rotation:0", []),
        ("width:auto;rotation:90", ["TURNED"]),
        ("flip:x", ["TURNED"]),
        ("width:1in;height:72pt", ["RESIZED"]),
    ],
)
def test_picture_in_compatibility_mode(style, expected):
    document = docx.Document()
    key, _ = document.part.get_or_add_image(BytesIO(PHOTO))
    shape = f'<v:shape style="{style}"><v:imagedata r:id="{key}"/></v:shape>'
    paragraph = w.para(f"<w:r><w:pict>{shape}</w:pict></w:r>")

    assert kinds(from_word(w.WordBuilder(saved(document)).save(paragraph))) == expected


def test_picture_of_the_draft_is_listed_only_once_resized():
    content = shrink_image(PHOTO)
    picture = Picture(name=pasted_name(content), alt="Ward", content=content)
    markdown = paper(f"![Ward]({picture.name})")
    document = docx.Document(BytesIO(render_docx(markdown, pictures=[picture]).content))
    assert not reimport_word(saved(document), markdown).losses
    document.inline_shapes[0].width //= 2

    result = reimport_word(saved(document), markdown)

    assert result.losses == ((LossKind.RESIZED, "Ward"),)
    assert result.markdown == markdown


@pytest.mark.parametrize("field", [w.field, w.simple_field])
@pytest.mark.parametrize("is_in_note", [False, True])
def test_page_reference(field, is_in_note):
    word = w.WordBuilder()
    parts = ["See page ", field(r" pageref _Ref1 \h", "7"), " for more."]
    if is_in_note:
        parts = ["Pilots", word.note(*parts)]

    result = from_word(word.save(w.para(*parts)))

    assert result.losses == [(LossKind.PAGE_REFERENCE, "See page 7")]


def test_chart_saved_in_another_format_is_not_measured():
    chart = Picture(name="map.png", alt="Map", content=SQUARE.content)
    markdown = paper("![Map](map.png)")
    word = w.WordBuilder(render_docx(markdown, pictures=[chart]).content)
    (name,) = [name for name in word.files if "media" in name]
    word.files[name] = b"a metafile"

    assert not reimport_word(word.save(), markdown).losses

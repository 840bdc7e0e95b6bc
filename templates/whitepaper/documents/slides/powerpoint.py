"""Fills the layouts' placeholders, and saves the PowerPoint file."""

from collections.abc import Iterable, Mapping, Sequence
from copy import deepcopy
from datetime import UTC, datetime, time
from io import BytesIO
from typing import Any

from pptx.util import Pt

from bot.domain.common.text import normalise, normalise_line, shorten
from bot.domain.practices.images import Picture
from bot.domain.whitepaper import colours
from bot.domain.whitepaper.document import Document
from templates.common import words as wording
from templates.practices.image_files import size_of
from templates.whitepaper.documents.pages import language_tag
from templates.whitepaper.documents.slides import fitting, layouts, master
from templates.whitepaper.documents.slides.layouts import Frame, Paragraph, Slide

_PROPERTY_LIMIT = 255


def write(paper: Document, slides: Iterable[Slide]) -> bytes:
    """Return the slides as a PPTX file in the paper's colour."""
    group = normalise_line(paper.group_name)
    footer = Paragraph(f"{group} · {wording.long_date(paper.as_of)}")
    (footer,) = _cut_to_fit(layouts.MASTER.frames["Footer"], [footer])
    deck = master.empty_deck(colours.accent(paper.accent), footer.text)
    properties = deck.core_properties
    properties.title = normalise_line(paper.title)[:_PROPERTY_LIMIT]
    properties.author = group[:_PROPERTY_LIMIT]
    properties.last_modified_by = properties.author
    properties.modified = datetime.combine(paper.as_of, time(), UTC)
    for slide in slides:
        _add_slide(deck, slide, language_tag(paper.language))
    output = BytesIO()
    deck.save(output)
    return output.getvalue()


def _add_slide(deck: Any, content: Slide, language: str) -> None:
    layout = deck.slide_layouts.get_by_name(content.layout.name)
    slide = deck.slides.add_slide(layout)
    texts = {
        frame: _cut_to_fit(frame, content.texts[name])
        for name, frame in content.layout.frames.items()
        if content.texts.get(name)
    }
    for index, (name, frame) in enumerate(content.layout.frames.items()):
        if frame.kind in {"ftr", "sldNum"}:
            _copy_footer(slide, layout.placeholders[index], len(deck.slides))
            continue
        shape = slide.placeholders[index]
        shape.name = name
        if frame.kind == "pic" and content.picture:
            _set_picture(shape, frame, content.picture)
        elif frame in texts:
            _set_text(shape, frame, texts, language)
        else:
            shape.element.getparent().remove(shape.element)
    if notes := "\n\n".join(filter(None, content.notes)):
        slide.notes_slide.notes_text_frame.text = normalise(notes)


def _copy_footer(slide: Any, source: Any, number: int) -> None:
    """Add the footer or slide number, which python-pptx leaves out."""
    element = deepcopy(source.element)
    for inherited in element.xpath("p:spPr | .//a:bodyPr | .//a:lstStyle"):
        inherited.clear()
    for field in element.xpath(".//a:fld/a:t"):
        field.text = str(number)
    slide.shapes.element.append(element)


def _set_text(
    shape: Any, frame: Frame, texts: Mapping[Frame, Sequence[Paragraph]], language: str
) -> None:
    paragraphs = texts[frame]
    # Boxes that look alike get the same size of type.
    alike = [
        other
        for other in texts
        if other._replace(left=frame.left, top=frame.top) == frame
    ]
    scale = min(fitting.best_scale(other, texts[other]) or 1 for other in alike)
    shape.text = "\n".join(item.text for item in paragraphs)
    for written, item in zip(shape.text_frame.paragraphs, paragraphs, strict=True):
        written.level = item.style.level
        if scale != 1:
            written.runs[0].font.size = Pt(fitting.font_size(frame, item.style, scale))
    for run in shape.element.xpath(".//a:r"):
        run.get_or_add_rPr().set("lang", language)


def _cut_to_fit(frame: Frame, paragraphs: Sequence[Paragraph]) -> list[Paragraph]:
    """Shorten overlong names and titles. Statements only get here if they fit."""
    limit = max(len(item.text) for item in paragraphs)
    while limit > 1 and not fitting.fits(frame, paragraphs):
        limit = limit * 9 // 10
        paragraphs = [
            item._replace(text=shorten(item.text, limit)) for item in paragraphs
        ]
    return [*paragraphs]


def _set_picture(shape: Any, frame: Frame, picture: Picture) -> None:
    """Show the whole picture: cropping could cut off a chart's labels or a logo."""
    width, height = size_of(picture)
    scale = min(frame.width / width, frame.height / height)
    added = shape.insert_picture(BytesIO(picture.content))
    for crop in added.element.xpath(".//a:srcRect"):
        crop.clear()
    added.width = Pt(width * scale)
    added.height = Pt(height * scale)
    added.left = Pt(frame.left + frame.width) - added.width
    added.top = Pt(frame.top + (frame.height - height * scale) / 2)
    added.element.nvPicPr.cNvPr.set("descr", normalise_line(picture.alt))

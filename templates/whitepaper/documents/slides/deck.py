"""Writes the slides as a PowerPoint file."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from importlib import import_module
from importlib.util import find_spec
from io import BytesIO
from textwrap import wrap
from typing import Any, NamedTuple

from bot.domain.common.errors import NotFoundError, NotInstalledError
from bot.domain.common.text import normalise_line, shorten
from bot.domain.practices.content import FIELDS, FORMATTABLE
from bot.domain.practices.images import LOGO, Picture, image_name
from bot.domain.practices.texts import readable_text
from bot.domain.whitepaper import Document, colours
from bot.domain.whitepaper.editions import (
    key_message_sections,
    sorted_recommendations,
)
from templates.common import words as wording
from templates.practices.image_files import size_of
from templates.recommendations import labels as recommendation_labels
from templates.whitepaper.documents import summaries, words
from templates.whitepaper.documents.pages import parse_html
from templates.whitepaper.documents.sanitised_html import (
    render_handwritten,
)

_CM = 360_000  # in EMU, the unit of Office files
_POINT = 12_700
_WIDTH = 32
_HEIGHT = 18
_MARGIN = 1.5
_TOP = 4.2
_PICTURE = 9
_LOGO = 3.5
_INK = "1A1A1A"
_WHITE = "FFFFFF"
_SLIDE_CHARS = 750
_SLIDE_CHARS_WITH_PICTURE = 520
_LINE_CHARS = 100


class _Slide(NamedTuple):
    title: str
    lines: Sequence[str]
    picture: str = ""


def render(
    paper: Document, pictures: Sequence[Picture], numbers: Collection[int]
) -> bytes:
    """Return slides for the given practices, or else messages and recommendations.

    Raises:
        NotFoundError: One of the practices is not in the paper.
        NotInstalledError: python-pptx is not installed.
    """
    if find_spec("pptx") is None:
        raise NotInstalledError("Slides are", extra="pptx")
    by_name = {picture.name: picture for picture in pictures}
    body = [] if numbers else [*_message_slides(paper)]
    all_numbers = [box.number for box in paper.register]
    body = body or [
        _practice_slide(paper, number, by_name) for number in numbers or all_numbers
    ]
    deck: Any = import_module("pptx").Presentation()
    deck.slide_width = _WIDTH * _CM
    deck.slide_height = _HEIGHT * _CM
    properties = deck.core_properties
    properties.title = paper.title[:255]
    properties.comments = ""
    properties.author = properties.last_modified_by = paper.group_name
    first, other, *_ = deck.slide_layouts
    _fill_title_slide(deck.slides.add_slide(first), paper, by_name.get(LOGO))
    accent = colours.accent(paper.accent)
    for slide in body:
        picture = by_name.get(slide.picture)
        _fill_slide(deck.slides.add_slide(other), slide, picture, accent)
    output = BytesIO()
    deck.save(output)
    return output.getvalue()


def _message_slides(paper: Document) -> Iterator[_Slide]:
    for section in key_message_sections(paper):
        text = paper.numbering.apply(summaries.printed_text(paper, section))
        tree = parse_html(render_handwritten(text, section.key).html)
        texts = []
        for block in tree.elements():
            if block.tag in {"ul", "ol"}:
                texts += [entry.text() for entry in block.elements()]
            else:
                texts.append(block.text())
        yield from _paginate("Key messages", texts)
    for item in sorted_recommendations(paper):
        recommendation = item.recommendation
        addressees = recommendation_labels.addressees(recommendation.addressees)
        lines = [
            recommendation.statement,
            f"Addressed to: {addressees}." if addressees else "",
        ]
        if recommendation.dissent:
            lines.append(f"Dissenting opinion: {recommendation.dissent}")
        title = paper.numbering.apply(f"{recommendation.ref}: {recommendation.title}")
        yield from _paginate(title, map(paper.numbering.apply, lines))


def _paginate(title: str, texts: Iterable[str]) -> Iterator[_Slide]:
    """Yield as many slides as the texts need."""
    lines: list[str] = []
    for piece in (piece for text in texts for piece in wrap(text, _SLIDE_CHARS)):
        if (
            lines
            and sum(max(len(line), _LINE_CHARS) for line in (*lines, piece))
            > _SLIDE_CHARS
        ):
            yield _Slide(title, lines)
            lines = []
        lines.append(piece)
    if lines:
        yield _Slide(title, lines)


def _practice_slide(paper: Document, number: int, pictures: Collection[str]) -> _Slide:
    box = next((box for box in paper.register if box.number == number), None)
    if box is None:
        reason = (
            "Slides can only show practices that have been accepted and whose authors "
            "have agreed to publication, unless an editor has left them out."
        )
        raise NotFoundError(f"P-{number} isn't in the paper. {reason}")
    content = box.content
    picture = image_name(number)
    limit = _SLIDE_CHARS_WITH_PICTURE if picture in pictures else _SLIDE_CHARS
    texts = {
        FIELDS[name].label.text: shorten(text, limit // len(FORMATTABLE))
        for name in FORMATTABLE
        if (text := readable_text(content, name))
    }
    byline = words.byline(content, has_lead=box.has_lead)
    where = " · ".join(filter(None, (words.place(content), byline)))
    lines = [where, *(f"{heading}: {text}" for heading, text in texts.items())]
    return _Slide(content.title, lines, picture)


def _fill_title_slide(slide: Any, paper: Document, logo: Picture | None) -> None:
    slide.background.fill.solid()
    slide.background.fill.fore_color.rgb = _colour(colours.accent(paper.accent))
    title, below = slide.placeholders
    width = _WIDTH - 2 * _MARGIN
    day = wording.long_date(paper.as_of)
    _set_text(title, [paper.title], _WHITE, size=40, bounds=(_MARGIN, 5.5, width, 5))
    _set_text(
        below, [paper.group_name, day], _WHITE, size=20, bounds=(_MARGIN, 11, width, 4)
    )
    if logo:
        _add_image(slide, logo, top=_MARGIN, size=_LOGO)


def _fill_slide(
    slide: Any, content: _Slide, picture: Picture | None, accent: str
) -> None:
    title, body = slide.placeholders
    width = _WIDTH - 2 * _MARGIN
    height = _HEIGHT - _TOP - 1
    _set_text(
        title, [content.title], accent, size=28, bounds=(_MARGIN, 0.8, width, _TOP - 1)
    )
    width -= _PICTURE + 1 if picture else 0
    size = 24 if sum(map(len, content.lines)) < _SLIDE_CHARS / 2 and not picture else 18
    _set_text(
        body, content.lines, _INK, size=size, bounds=(_MARGIN, _TOP, width, height)
    )
    if picture:
        _add_image(slide, picture, top=_TOP, size=_PICTURE)


def _add_image(slide: Any, picture: Picture, *, top: float, size: float) -> None:
    width, height = size_of(picture)
    bounds = (_WIDTH - _MARGIN - size, top, size * width / max(width, height))
    added = slide.shapes.add_picture(BytesIO(picture.content), *_to_emu(bounds))
    added.element.nvPicPr.cNvPr.set("descr", picture.alt)


def _set_text(
    shape: Any, lines: Sequence[str], colour: str, *, size: int, bounds: Sequence[float]
) -> None:
    shape.left, shape.top, shape.width, shape.height = _to_emu(bounds)
    shape.text = "\n".join(map(normalise_line, filter(None, lines)))
    for paragraph in shape.text_frame.paragraphs:
        paragraph.alignment = import_module("pptx.enum.text").PP_ALIGN.LEFT
        paragraph.space_after = size * _POINT // 3
        for run in paragraph.runs:
            run.font.size = size * _POINT
            run.font.color.rgb = _colour(colour)


def _to_emu(centimetres: Iterable[float]) -> list[int]:
    return [round(length * _CM) for length in centimetres]


def _colour(code: str) -> object:
    return import_module("pptx.dml.color").RGBColor.from_string(code)

"""Slides (PPTX) of the group's messages, or of some of its practices."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from importlib import import_module
from importlib.util import find_spec
from io import BytesIO
from textwrap import wrap
from typing import Any, NamedTuple

from bot.domain.errors import NotFoundError, NotInstalledError
from bot.domain.pictures import LOGO, Picture, name_of
from bot.domain.text import normalise_line
from bot.domain.whitepaper import Document, publications
from templates.documents import excerpts, words
from templates.documents.extensions import render_by_hand
from templates.documents.pages import read_tree
from templates.documents.photos import size_of

_CM, _POINT = 360_000, 12_700  # in EMU, the measure of these files
_WIDTH, _HEIGHT, _EDGE, _TOP = 32, 18, 1.5, 4.2
_PICTURE, _LOGO = 9, 3.5
_ACCENT, _INK, _WHITE = "0B3D75", "1A1A1A", "FFFFFF"
_ROOM, _BESIDE_PICTURE, _LINE = 750, 520, 100  # characters


class _Slide(NamedTuple):
    title: str
    lines: Sequence[str]
    picture: str = ""


def render(
    paper: Document, pictures: Sequence[Picture], numbers: Collection[int]
) -> bytes:
    """Return slides of these practices; without any, of messages and recommendations.

    Raises:
        NotFoundError: the paper does not print one of them.
        NotInstalledError: the library is not installed.
    """
    if find_spec("pptx") is None:
        raise NotInstalledError("Slides are", extra="pptx")
    known = {each.name: each for each in pictures}
    body = [] if numbers else [*_messages(paper)]
    every = [box.number for box in paper.register]
    body = body or [_practice(paper, each, known) for each in numbers or every]
    deck: Any = import_module("pptx").Presentation()
    deck.slide_width, deck.slide_height = _WIDTH * _CM, _HEIGHT * _CM
    about = deck.core_properties
    about.title, about.comments = paper.title[:255], ""
    about.author = about.last_modified_by = paper.group_name
    first, other, *_ = deck.slide_layouts
    _open(deck.slides.add_slide(first), paper, known.get(LOGO))
    for each in body:
        _fill(deck.slides.add_slide(other), each, known.get(each.picture))
    made = BytesIO()
    deck.save(made)
    return made.getvalue()


def _messages(paper: Document) -> Iterator[_Slide]:
    for section in publications.messages(paper):
        tree = read_tree(render_by_hand(section.body or "", section.key).html)
        texts = (
            each.text()
            for block in tree.elements()
            for each in (block.elements() if block.tag in {"ul", "ol"} else [block])
        )
        yield from _spread("Our messages", texts)
    for item in publications.advice(paper):
        said = item.recommendation
        who = words.addressees(said.addressees)
        lines = [said.statement, f"Who should act: {who}." if who else ""]
        lines += [f"Dissenting opinion: {said.dissent}"] if said.dissent else []
        yield from _spread(f"{said.ref}: {said.title}", lines)


def _spread(title: str, texts: Iterable[str]) -> Iterator[_Slide]:
    """Yield as many slides as the texts need."""
    lines: list[str] = []
    for piece in (each for text in texts for each in wrap(text, _ROOM)):
        if lines and sum(max(len(each), _LINE) for each in (*lines, piece)) > _ROOM:
            yield _Slide(title, lines)
            lines = []
        lines.append(piece)
    if lines:
        yield _Slide(title, lines)


def _practice(paper: Document, number: int, pictures: Collection[str]) -> _Slide:
    box = next((each for each in paper.register if each.number == number), None)
    if box is None:
        said = "Slides show what is accepted, and what its author lets be printed."
        raise NotFoundError(f"P-{number} is not in the paper. {said}")
    content, picture = box.content, name_of(number)
    texts = excerpts.told(box, _BESIDE_PICTURE if picture in pictures else _ROOM)
    where = " · ".join(filter(None, (words.place(content), content.organisation)))
    lines = [where, *(f"{heading}: {text}" for heading, text in texts.items())]
    return _Slide(content.title, lines, picture)


def _open(slide: Any, paper: Document, logo: Picture | None) -> None:
    slide.background.fill.solid()
    slide.background.fill.fore_color.rgb = _colour(_ACCENT)
    title, below = slide.placeholders
    width, day = _WIDTH - 2 * _EDGE, words.long_date(paper.as_of)
    _write(title, [paper.title], _WHITE, size=40, place=(_EDGE, 5.5, width, 5))
    _write(below, [paper.group_name, day], _WHITE, size=20, place=(_EDGE, 11, width, 4))
    if logo:
        _show(slide, logo, top=_EDGE, room=_LOGO)


def _fill(slide: Any, said: _Slide, picture: Picture | None) -> None:
    title, body = slide.placeholders
    width, height = _WIDTH - 2 * _EDGE, _HEIGHT - _TOP - 1
    _write(title, [said.title], _ACCENT, size=28, place=(_EDGE, 0.8, width, _TOP - 1))
    width -= _PICTURE + 1 if picture else 0
    size = 24 if sum(map(len, said.lines)) < _ROOM / 2 and not picture else 18
    _write(body, said.lines, _INK, size=size, place=(_EDGE, _TOP, width, height))
    if picture:
        _show(slide, picture, top=_TOP, room=_PICTURE)


def _show(slide: Any, picture: Picture, *, top: float, room: float) -> None:
    wide, high = size_of(picture)
    place = (_WIDTH - _EDGE - room, top, room * wide / max(wide, high))
    added = slide.shapes.add_picture(BytesIO(picture.content), *_measures(place))
    added.element.nvPicPr.cNvPr.set("descr", picture.alt)


def _write(
    shape: Any, lines: Sequence[str], colour: str, *, size: int, place: Sequence[float]
) -> None:
    shape.left, shape.top, shape.width, shape.height = _measures(place)
    shape.text = "\n".join(map(normalise_line, filter(None, lines)))
    for paragraph in shape.text_frame.paragraphs:
        paragraph.alignment = import_module("pptx.enum.text").PP_ALIGN.LEFT
        paragraph.space_after = size * _POINT // 3
        for run in paragraph.runs:
            run.font.size, run.font.color.rgb = size * _POINT, _colour(colour)


def _measures(centimetres: Iterable[float]) -> list[int]:
    return [round(each * _CM) for each in centimetres]


def _colour(code: str) -> object:
    return import_module("pptx.dml.color").RGBColor.from_string(code)

"""Reads a PDF in the order in which a person would."""

import re
from bisect import bisect
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise

from bot.documents.blocks import (
    IMAGES_LEFT_OUT,
    MINUTES_TITLE,
    left_out,
    with_visual_headings,
)
from bot.documents.layout import Box, reading_order, text_blocks
from bot.documents.pdf.grids import Grid
from bot.documents.pdf.hyphens import LineJoiner
from bot.documents.pdf.line_ends import with_hard_breaks
from bot.documents.pdf.lines import Line, lines_of, with_drawn_bullet
from bot.documents.pdf.margins import (
    split_margins,
    with_repeats_aside,
    without_own_margins,
)
from bot.documents.pdf.pages import PASTE_HINT, UNREADABLE, Page, read_pages
from bot.documents.pdf.paragraphs import paragraphs
from bot.documents.pdf.tables import split_tables
from bot.domain.common.errors import file_error
from bot.domain.common.files.documents import Document, TextBlock

# A scan may carry a little real text, such as a stamp or a page number.
_LETTERS_PER_PAGE = 10
_LETTERS_PER_UNREADABLE = 4
_MAX_HEADING_LINES = 2
_PANELS = 3
_ITEM_NUMBER = re.compile(r"\d{1,3}(?:[./]\d{1,3})*\.?")
_STATUS_FIELDS = (
    "I can't read the Status column in this PDF, because it was exported as form "
    "fields. Please send the Word file instead."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class _TextPage:
    """A page's lines; ``turned`` holds those that run in other directions."""

    box: Box
    lines: list[Line]
    turned: list[list[Line]]
    grid: Grid
    has_images: bool
    annotations: list[str]
    has_drop_down: bool


def read_pdf(data: bytes) -> Document:
    """Return the text of a PDF, without its running headers and footers.

    Raises:
        InvalidInputError: It is protected, scanned, damaged or too long, or it is a
            minutes template with form fields.
    """
    pages = [_text_page(page) for page in read_pages(data)]
    lines = [
        line for page in pages for part in (page.lines, *page.turned) for line in part
    ]
    _require_text(lines, pages=sum(bool(page.lines) for page in pages))
    joiner = LineJoiner([line.text for line in lines])
    body_size = _usual_size(lines)
    texts = [*_distinct_lines(pages)]
    is_own = any(MINUTES_TITLE.match(line.text) for line in texts[0])
    if is_own and any(page.has_drop_down for page in pages):
        raise file_error(_STATUS_FIELDS)
    if is_own:
        texts = [without_own_margins(page, is_first=page is texts[0]) for page in texts]
    split = split_margins(texts, body_size)
    ordered: list[list[Line]] = []
    for page, body in zip(pages, with_repeats_aside(split.bodies), strict=True):
        ordered.append([])
        for panel in _panels(body, page.box):
            tables, rest = split_tables(panel, page.grid, joiner, is_form=is_own)
            ordered[-1] += _in_reading_order(rest, tables, body_size)
        ordered[-1] = with_hard_breaks(ordered[-1], page.box)
        for turned in page.turned:
            labels = [replace(line, is_aside=True) for line in turned]
            ordered[-1] += _in_reading_order(labels, [], body_size)
    cover = next((page_lines for page_lines in ordered if page_lines), [])
    cover_blocks = sum(1 for _ in paragraphs(cover, joiner, body_size))
    body_lines = [line for page_lines in ordered for line in page_lines]
    blocks = [*paragraphs(body_lines, joiner, body_size)]
    return Document(
        blocks=tuple(with_visual_headings(blocks, opening=cover_blocks)),
        omissions=tuple(_omissions(pages, blocks, split.running)),
    )


def _text_page(page: Page) -> _TextPage:
    directions = sorted(page.characters, key=lambda at: -len(page.characters[at]))
    grid = page.grid if directions[:1] == [0] else Grid()
    lines = [
        lines_of(page.characters[angle], Grid() if angle else grid)
        for angle in directions
    ]
    return _TextPage(
        box=page.box,
        lines=[with_drawn_bullet(line, page.dots) for line in lines[0]]
        if lines
        else [],
        turned=lines[1:],
        grid=grid,
        has_images=page.has_images,
        annotations=page.annotations,
        has_drop_down=page.has_drop_down,
    )


def _distinct_lines(pages: Sequence[_TextPage]) -> Iterator[list[Line]]:
    """Yield each page's lines, but none for a copy of the page before it."""
    for before, lines in pairwise([[], *(page.lines for page in pages)]):
        yield [] if lines == before else lines


def _require_text(lines: Sequence[Line], *, pages: int) -> None:
    text = "".join(line.text for line in lines)
    letters = sum(map(str.isalpha, text))
    unreadable = sum(not char.isprintable() or char == UNREADABLE for char in text)
    if letters < unreadable * _LETTERS_PER_UNREADABLE:
        raise file_error(f"I can't extract the text from this PDF. {PASTE_HINT}")
    if letters < _LETTERS_PER_PAGE * max(1, pages):
        raise file_error(
            f"This PDF is a scan or image with no text in it. {PASTE_HINT}"
        )


def _usual_size(lines: Sequence[Line]) -> float:
    sizes = Counter[float]()
    for line in lines:
        sizes[line.size] += len(line.text)
    return sizes.most_common(1)[0][0]


def _panels(lines: list[Line], page: Box) -> list[list[Line]]:
    """Split a leaflet that is folded in three. Any other page is a single panel."""
    if page.width <= page.top - page.bottom:
        return [lines]
    panels: list[list[Line]] = [[] for _ in range(_PANELS)]
    folds = [page.width * at / _PANELS for at in range(1, _PANELS)]
    for line in lines:
        panel = bisect(folds, line.box.left + line.size)
        if panel != bisect(folds, line.box.right - line.size):
            return [lines]
        panels[panel].append(line)
    # A wide table may also leave the folds free, but it is drawn row by row.
    jumps = sum(
        abs(first.box.centre - second.box.centre) > folds[0] / 2
        and first.is_level_with(second)
        for first, second in pairwise(lines)
    )
    return panels if all(panels) and jumps < _PANELS else [lines]


def _in_reading_order(
    lines: Sequence[Line], tables: list[list[Line]], body_size: float
) -> list[Line]:
    rows = (row for table in tables for row in table)
    drawn = sorted([*lines, *rows], key=lambda line: line.order)
    if _has_numbered_rows(drawn):
        return drawn
    groups = [*_text_boxes(lines), *tables]
    boxes = [Box.around([line.box for line in group]) for group in groups]
    headings = [at for at, group in enumerate(groups) if _is_heading(group, body_size)]
    return [line for at in reading_order(boxes, headings) for line in groups[at]]


def _has_numbered_rows(drawn: Sequence[Line]) -> bool:
    """Whether a page is drawn item by item, with the items' numbers in its margin.

    Layout analysis would read the numbers, the texts and the owners as three columns.
    """
    margin = min((line.box.left for line in drawn), default=0)
    is_numbered = any(
        _ITEM_NUMBER.fullmatch(line.text)
        and line.box.left - margin < line.size
        and line.is_level_with(following)
        for line, following in pairwise(drawn)
    )
    return is_numbered and all(
        following.baseline < line.baseline or following.box.left >= line.box.right
        for line, following in pairwise(drawn)
    )


def _is_heading(lines: Sequence[Line], body_size: float) -> bool:
    stands_out = all(line.is_bold or line.size > body_size for line in lines)
    return stands_out and len(lines) <= _MAX_HEADING_LINES


def _text_boxes(lines: Sequence[Line]) -> Iterator[list[Line]]:
    """Yield the lines that pdfminer finds to form one block of text."""
    for indexes in text_blocks([line.box for line in lines]):
        members = (lines[at] for at in indexes)
        yield sorted(members, key=lambda line: (-round(line.baseline), line.box.left))


def _omissions(
    pages: Sequence[_TextPage], blocks: Sequence[TextBlock], running: Sequence[Line]
) -> Iterator[str]:
    scans = [
        str(number)
        for number, page in enumerate(pages, start=1)
        if page.has_images and not page.lines
    ]
    if scans:
        noun = "page" if len(scans) == 1 else "pages"
        yield f"I found no text on {noun} {', '.join(scans)}."
    if annotations := [text for page in pages for text in page.annotations]:
        yield left_out("the form fields and comments", annotations)
    if any(UNREADABLE in block.text for block in blocks):
        yield f"I couldn't read some characters. They are shown as {UNREADABLE}."
    if running:
        yield left_out("the page headers and footers", (line.text for line in running))
    if any(page.has_images for page in pages):
        yield IMAGES_LEFT_OUT

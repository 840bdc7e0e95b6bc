"""Reads the text of a PDF, and rebuilds paragraphs and headings from its lines."""

import logging
import math
import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from io import BytesIO
from itertools import groupby, pairwise
from statistics import median
from typing import Any

from bot.documents.blocks import (
    TextBlock,
    as_text,
    row,
    unreadable_file,
    with_visual_headings,
)
from bot.documents.grids import Grid, to_page_coords

_PASTE_HINT = "Please send the original document or paste the text."
_BULLET = re.compile(r"[•▪●■◦‣➢➤►✓❖\ue000-\uf8ff]\s*|[-\u2013*o·]\s+")
_NUMBERED = re.compile(r"\d{1,2}[.)][\d.]*+\s")
_LABEL = re.compile(r"[^\W\d][^:.,]{1,30}:\s")
_PAGE_NUMBER = re.compile(r"\W*+(?:[^\W\d]{1,8}\W*+)?0(?:\W*+[^\W\d]{0,3}\W*+0)?\W*+")
_DIGITS = re.compile(r"\d+")
_BOLD = re.compile(r"bold|black|heavy|demi|cmbx", re.IGNORECASE)
_LIGATURES = str.maketrans({"ﬀ": "ff", "ﬁ": "fi", "ﬂ": "fl", "ﬃ": "ffi", "ﬄ": "ffl"})
# A scan may carry a little real text, such as a stamp or a page number.
_LETTERS_PER_PAGE = 10
_MAX_HEADER_LENGTH = 150
_MAX_TABLE_FONT_SIZE = 14  # points
_DEFAULT_LEADING = 1.2
_PARAGRAPH_GAP = 1.25
_SHORT_LINE = 0.75


@dataclass(frozen=True, slots=True)
class _Line:
    text: str
    x: float
    y: float
    size: float
    is_bold: bool
    is_row: bool = False


def read(data: bytes) -> str:
    """Return the text of a PDF without running headers and page numbers.

    Raises:
        InvalidInputError: it is protected, scanned or damaged.
    """
    pages = _pages(data)
    text = "".join(line.text for page in pages for line in page)
    text = text.replace("\t", " ")
    letters = sum(map(str.isalpha, text))
    if letters < _LETTERS_PER_PAGE * max(1, sum(map(bool, pages))):
        raise unreadable_file(
            f"This PDF is a scan or image with no text in it. {_PASTE_HINT}"
        )
    if letters < sum(not char.isprintable() or char == "\ufffd" for char in text) * 4:
        raise unreadable_file(f"I can't extract the text from this PDF. {_PASTE_HINT}")
    lines = [line for page in _without_headers_and_footers(pages) for line in page]
    return as_text(with_visual_headings([*_blocks(lines)]))


def _pages(data: bytes) -> list[list[_Line]]:
    import pypdf  # noqa: PLC0415 - too large to load at start-up

    logging.getLogger("pypdf").setLevel(logging.CRITICAL)  # its warnings quote the file
    try:
        reader = pypdf.PdfReader(BytesIO(data))
        if not reader.is_encrypted or reader.decrypt(""):
            return [[*_lines(page)] for page in reader.pages]
    except MemoryError:
        raise
    except Exception:  # noqa: BLE001 - pypdf documents that broken files raise anything
        raise unreadable_file(
            f"This PDF is damaged, so I can't open it. {_PASTE_HINT}"
        ) from None
    raise unreadable_file(
        "This PDF is password-protected. Please send a copy without a password."
    )


def _lines(page: Any) -> Iterator[_Line]:
    """Yield the lines of a page; a row of a ruled table is one, however it wraps."""
    lines: list[list[_Line]] = [[]]
    grid = Grid()

    def visit(text: str, cm: Any, tm: Any, font: Any, size: float) -> None:
        x, y = to_page_coords(tm[4], tm[5], cm)
        size = round(abs(size) * math.hypot(*tm[2:4]) * math.hypot(*cm[2:4]) * 2) / 2
        is_bold = bool(font and _BOLD.search(str(font.get("/BaseFont", ""))))
        for index, part in enumerate(text.translate(_LIGATURES).split("\n")):
            if index:
                lines.append([])
            lines[-1].append(
                _Line(part, x, y - index * size * _DEFAULT_LEADING, size, is_bold)
            )

    def top_of(pieces: Sequence[_Line]) -> int | None:
        cell = grid.cell(_visible(pieces)[0].x, _visible(pieces)[0].y)
        return cell.top if cell else None

    page.extract_text(visitor_text=visit, visitor_operand_before=grid.visit)
    for top, group in groupby(filter(_visible, lines), top_of):
        run = [*group]
        if top is not None and (table_row := _table_row(run, grid)):
            yield table_row
            continue
        for pieces in run:
            visible = _visible(pieces)
            yield replace(
                visible[0],
                text=_with_tabs(pieces),
                size=max(visible, key=lambda piece: len(piece.text)).size,
                is_bold=all(piece.is_bold for piece in visible),
            )


def _visible(pieces: Sequence[_Line]) -> list[_Line]:
    return [piece for piece in pieces if piece.text.strip()]


def _table_row(lines: Sequence[Sequence[_Line]], grid: Grid) -> _Line | None:
    """Return lines as a row, unless the rules are only part of the page's design."""
    if (
        max(piece.size for line in lines for piece in _visible(line))
        > _MAX_TABLE_FONT_SIZE
    ):
        return None
    texts, column, columns = defaultdict[int, str](str), 0, 0
    for line in lines:
        for piece in line:
            if piece.text.strip() and (cell := grid.cell(piece.x, piece.y)):
                column, columns = cell.column, max(columns, cell.columns)
            texts[column] += piece.text
        for index in texts:
            texts[index] += " "
    cells = [" ".join(texts[index].split()) for index in range(columns)]
    if sum(map(bool, cells)) == 1:
        return None
    return replace(_visible(lines[0])[0], text="\t".join(cells), is_row=True)


def _with_tabs(pieces: Sequence[_Line]) -> str:
    """Return a line's text, with a tab where a gap separates table cells."""
    cells, end = [""], math.inf
    for piece in pieces:
        if piece.text.strip():
            if piece.x > end and not _BULLET.fullmatch(cells[-1].strip() + " "):
                cells.append("")
            # Widths are not known here, so this is a generous estimate.
            width = len(piece.text) * (0.8 if piece.text.isupper() else 0.6)
            end = piece.x + piece.size * (width + 1)
        cells[-1] += piece.text
    return "\t".join(" ".join(cell.split()) for cell in cells)


def _without_headers_and_footers(
    pages: Sequence[Sequence[_Line]],
) -> Iterator[list[_Line]]:
    """Drop page numbers, and lines that recur at the top or bottom of most pages."""

    def key(line: _Line) -> tuple[str, float]:
        return _DIGITS.sub("0", line.text), line.size

    ordered = [sorted(page, key=lambda line: line.y) for page in pages]
    edges = [{*page[:3], *page[-3:]} for page in ordered]
    counts = Counter(line_key for edge in edges for line_key in {*map(key, edge)})
    min_repeats = max(2, len(pages) * 0.4)
    for number, (page, edge) in enumerate(zip(pages, edges, strict=True), start=1):
        dropped = {
            line
            for line in edge
            if len(line.text) <= _MAX_HEADER_LENGTH
            and counts[key(line)] >= min_repeats
            and _is_in_margin(line, ordered[number - 1])
        } | {
            line
            for line in ordered[number - 1][:1] + ordered[number - 1][-1:]
            if str(number) in _DIGITS.findall(line.text)
            and _PAGE_NUMBER.fullmatch(key(line)[0])
        }
        yield [line for line in page if line not in dropped]


def _is_in_margin(line: _Line, ordered: Sequence[_Line]) -> bool:
    """Return whether a line is in a margin, separated from the body by a gap."""
    for edge in (ordered[:4], ordered[:-5:-1]):
        if line in edge:
            inward = edge[edge.index(line) :]
            if any(abs(a.y - b.y) > 2 * line.size for a, b in pairwise(inward)):
                return True
    return False


def _blocks(lines: Sequence[_Line]) -> Iterator[TextBlock]:
    # Measure the normal line spacing from lines that wrap mid-sentence.
    wrapped = [(a, b) for a, b in pairwise(lines) if a.size and b.text[0].islower()]
    steps = [(a.y - b.y) / a.size for a, b in wrapped if a.y > b.y]
    leading = max(median(steps), 1) if steps else _DEFAULT_LEADING
    groups = [[line] for line in lines[:1]]
    for index, line in enumerate(lines[1:], start=1):
        nearby = sorted(
            len(other.text) for other in lines[max(0, index - 4) : index + 3]
        )
        if _continues(groups[-1], line, leading, width=max(45, median(nearby[-3:]))):
            groups[-1].append(line)
        else:
            groups.append([line])
    indents: list[float] = []
    for group in groups:
        first, text = group[0], _join_lines(group)
        if not first.is_row and (bullet := _BULLET.match(text)):
            indents = [*(x for x in indents if x < first.x - first.size / 2), first.x]
            yield TextBlock(text[bullet.end() :], depth=len(indents), size=first.size)
        elif first.is_row or ("\t" in text and not _NUMBERED.match(text)):
            yield row(text.split("\t"))
        else:
            indents = []
            text = text.replace("\t", " ")
            yield TextBlock(
                text, size=first.size, is_bold=all(part.is_bold for part in group)
            )


def _continues(
    group: Sequence[_Line], line: _Line, leading: float, *, width: float
) -> bool:
    """Return whether a line belongs to the paragraph; ``width`` is a full line's."""
    last = group[-1]
    if _BULLET.fullmatch(last.text):
        return True
    is_row = last.is_row or "\t" in line.text
    if is_row or _BULLET.match(line.text) or abs(last.size - line.size) > 1:
        return False
    step = last.y - line.y
    is_near = 0 <= step <= last.size * leading * _PARAGRAPH_GAP
    is_open = not last.text.endswith((".", "!", "?", ":"))
    if is_open and line.text[0].islower() and (is_near or step < 0):
        return True
    if not is_near or _NUMBERED.match(line.text) or _LABEL.match(line.text):
        return False
    if len(group) == 1 and last.is_bold != line.is_bold:
        return False
    # A line break is deliberate if the next word would still have fitted.
    next_word = line.text.partition(" ")[0]
    is_full = len(last.text) + len(next_word) >= width * _SHORT_LINE
    return is_full or (is_open and last.is_bold and line.is_bold)


def _join_lines(lines: Sequence[_Line]) -> str:
    """Join lines, rejoining words that were hyphenated at a line break."""
    parts = []
    for line, following in pairwise(lines):
        text = line.text
        if text[-1] in "-\u00ad" and text[-2:-1].isalpha():
            parts.append(text[:-1] if following.text[0].islower() else text)
        else:
            parts.append(f"{text} ")
    return "".join([*parts, lines[-1].text])

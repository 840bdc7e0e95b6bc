"""Joins the characters of a PDF page into lines."""

import re
from bisect import bisect
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import reduce
from itertools import accumulate, groupby, pairwise, starmap, takewhile
from statistics import median_high

from pdfminer.layout import LAParams, LTChar, LTLayoutContainer, LTTextLine

from bot.documents.layout import Box
from bot.documents.pdf.grids import Grid
from bot.domain.practices.extraction.covers import is_name, runs_on

BULLET = re.compile(
    r"[•▪●■◦○□☐❑❏◆◇‣▸▶➢➣➤►✓✔❖⇒⇨→\ue000-\uf8ff]\s*|[-\u2013*o·§\ufffd](?:\s+|$)"
)
_MARKER = re.compile(rf"{BULLET.pattern}|\(?(?:\d{{1,2}}|[a-z])[.)][\d.]*")
_OFFICE = re.compile(r"[,(\[]| [-\u2013] ")
_GOES_ON = re.compile(r"\)(?: [a-z]+){3}")  # "(NHS) opened a ward"
_MAX_NAME_LINE = 60  # characters; a longer line may have wrapped
_BOLD = re.compile(r"bold|black|heavy|demi|cmbx", re.IGNORECASE)
_LIGATURES = str.maketrans({"ﬀ": "ff", "ﬁ": "fi", "ﬂ": "fl", "ﬃ": "ffi", "ﬄ": "ffl"})
_SUPERSCRIPTS = str.maketrans("0123456789", "⁰¹²³⁴⁵⁶⁷⁸⁹")
# The following distances are multiples of the font size.
_WORD_GAP = 0.13
_SAME_LINE = 0.4
_RAISED = 0.25
_SHADOW_OFFSET = 0.3
_RUN_IN_GAP = 0.3
# Pieces of one line are this close: in any order, if drawn one after the other, if
# they also continue a sentence, and after a bullet.
_ADJACENT_GAP = 0.6
_JUSTIFIED_GAP = 1.0
_MID_SENTENCE_GAP = 1.5
_MARKER_GAP = 3.5
_BULLET_GAP = 2
_SMALLER = 0.85


@dataclass(frozen=True, slots=True, kw_only=True)
class Line:
    """A line of text, or a table row if it has ``cells``.

    ``order`` is its position in the drawing order. Its first ``bold_length`` visible
    characters are bold. It ``has_hard_break`` if its author is known to have ended it.
    """

    text: str
    box: Box
    baseline: float
    size: float
    is_bold: bool
    order: int
    cells: tuple[str, ...] = ()
    is_aside: bool = False
    bold_length: int = 0
    has_hard_break: bool = False

    @property
    def bold_prefix(self) -> str:
        """The whole words in bold that it starts with."""
        words = self.text.split()
        ends = [*accumulate(map(len, words))]
        return " ".join(words[: bisect(ends, self.bold_length)])

    def is_level_with(self, other: Line) -> bool:
        """Whether both are on the same line of the page."""
        tolerance = _SAME_LINE * max(self.size, other.size)
        return abs(self.baseline - other.baseline) <= tolerance


def lines_of(characters: Sequence[LTChar], grid: Grid) -> list[Line]:
    """Return the lines in drawing order. A line ends at the border of a cell."""
    container = LTLayoutContainer((0, 0, 0, 0))
    pieces = [
        piece
        for line in container.group_objects(LAParams(), characters)
        for piece in _split_at_borders(line, grid)
    ]
    lines = [_line(piece, order) for order, piece in enumerate(pieces)]
    joined = _join_pieces(_join_stretched(_without_shadows(lines), grid), grid)
    return sorted(joined, key=lambda line: line.order)


def with_drawn_bullet(line: Line, dots: Sequence[Box]) -> Line:
    """Return the line as a list item if a dot is drawn in front of it."""
    for dot in dots:
        is_level = line.box.bottom < dot.bottom and dot.top < line.box.top
        is_before = 0 < line.box.left - dot.right < _BULLET_GAP * line.size
        if is_level and is_before and not BULLET.match(line.text):
            return replace(line, text=f"• {line.text}")
    return line


def are_names(lines: Sequence[Line]) -> bool:
    """Return whether each line is one name, perhaps with an office after it."""
    texts = [line.text for line in lines]
    return all(map(_is_one_name, texts)) and not any(starmap(runs_on, pairwise(texts)))


def _is_one_name(text: str) -> bool:
    is_single = len(text) <= _MAX_NAME_LINE and text.count(",") <= 1 and ";" not in text
    is_closed = text.count("(") == text.count(")") and not _GOES_ON.search(text)
    return is_single and is_closed and is_name(_OFFICE.split(text)[0])


def _split_at_borders(line: LTTextLine, grid: Grid) -> Iterator[list[LTChar]]:
    borders = grid.borders((line.y0 + line.y1) / 2)
    characters = [item for item in line if isinstance(item, LTChar)]
    for _, group in groupby(characters, lambda c: bisect(borders, (c.x0 + c.x1) / 2)):
        piece = [*group]
        if any(character.get_text().strip() for character in piece):
            yield piece


def _line(characters: Sequence[LTChar], order: int) -> Line:
    visible = [character for character in characters if character.get_text().strip()]
    size = median_high(character.size for character in visible)
    baseline = median_high(c.matrix[5] for c in visible if c.size >= size)
    parts = []
    end = characters[0].x0
    for character in characters:
        if character.x0 - end > _WORD_GAP * size:
            parts.append(" ")
        end = character.x1
        text = character.get_text()
        # Raised digits stay raised: a footnote mark must not change a figure.
        is_raised = character.y0 - baseline > _RAISED * size - _RAISED * character.size
        if is_raised and character.size < _SMALLER * size:
            text = text.translate(_SUPERSCRIPTS)
        parts.append(text)
    bold = [*takewhile(lambda c: _BOLD.search(str(c.fontname)), visible)]
    return Line(
        text=" ".join("".join(parts).translate(_LIGATURES).split()),
        box=_with_area(Box.around([Box(*character.bbox) for character in visible])),
        baseline=baseline,
        size=max(round(size * 2) / 2, 0.5),
        is_bold=len(bold) == len(visible),
        bold_length=sum(len(c.get_text().translate(_LIGATURES)) for c in bold),
        order=order,
        is_aside=all(getattr(character, "is_aside", False) for character in visible),
    )


def _with_area(box: Box) -> Box:
    """Widen a box if its font gives no sizes, or pdfminer would drop the line."""
    return box._replace(
        right=max(box.right, box.left + 1), top=max(box.top, box.bottom + 1)
    )


def _without_shadows(lines: Sequence[Line]) -> Iterator[Line]:
    """Yield only the first of equal lines that are drawn on top of each other."""
    drawn: dict[str, list[Line]] = {}
    for line in lines:
        equal = drawn.setdefault(line.text, [])
        if not any(_is_shadow(line, other) for other in equal[-50:]):
            equal.append(line)
            yield line


def _is_shadow(line: Line, other: Line) -> bool:
    offset = max(
        abs(line.box.left - other.box.left), abs(line.baseline - other.baseline)
    )
    return offset <= _SHADOW_OFFSET * line.size


def _join_stretched(lines: Iterator[Line], grid: Grid) -> Iterator[Line]:
    """Join the words of a justified line, however wide its spaces are."""
    rows = [[*row] for _, row in groupby(lines, lambda line: round(line.baseline))]
    for index, row in enumerate(rows):
        nearby = rows[max(index - 1, 0) : index + 2]
        if _is_evenly_spaced(row, grid) and any(
            _is_flush(row, other[0]) for other in nearby
        ):
            yield reduce(_joined, row)
        else:
            yield from row


def _is_evenly_spaced(row: Sequence[Line], grid: Grid) -> bool:
    """Whether these are the single words of a sentence, with equal gaps."""
    gaps = [right.box.left - left.box.right for left, right in pairwise(row)]
    if not gaps or any(" " in word.text for word in row):
        return False
    borders = grid.borders(row[0].baseline)
    cells = {bisect(borders, word.box.centre) for word in row}
    is_even = max(gaps) - min(gaps) < _WORD_GAP * row[0].size
    return is_even and len(cells) == 1 and any(word.text.islower() for word in row)


def _is_flush(row: Sequence[Line], line: Line) -> bool:
    """Whether a row of words begins and ends where a line does."""
    left = abs(row[0].box.left - line.box.left)
    right = abs(row[-1].box.right - line.box.right)
    return max(left, right) < _ADJACENT_GAP * line.size


def _join_pieces(lines: Iterator[Line], grid: Grid) -> Iterator[Line]:
    """Join what pdfminer leaves apart: bullets, wide spaces, and words drawn later."""
    for level in _levels(lines):
        borders = grid.borders((level[0].box.bottom + level[0].box.top) / 2)
        left, *others = sorted(level, key=lambda line: line.box.left)
        for right in others:
            is_same_cell = bisect(borders, left.box.centre) == bisect(
                borders, right.box.centre
            )
            if (is_same_cell and _belong_together(left, right)) or _is_run_in(
                left, right
            ):
                left = _joined(left, right)
            else:
                yield left
                left = right
        yield left


def _levels(lines: Iterator[Line]) -> list[list[Line]]:
    levels: list[list[Line]] = []
    for line in sorted(lines, key=lambda line: -line.baseline):
        if levels and _is_on_level(line, levels[-1][0]):
            levels[-1].append(line)
        else:
            levels.append([line])
    return levels


def _is_on_level(line: Line, first: Line) -> bool:
    return first.baseline - line.baseline <= _SAME_LINE * min(line.size, first.size)


def _belong_together(left: Line, right: Line) -> bool:
    gap = (right.box.left - left.box.right) / min(left.size, right.size)
    if gap < -_ADJACENT_GAP:
        return False
    if BULLET.fullmatch(left.text):
        return gap < _MARKER_GAP
    is_next = right.order == left.order + 1
    if is_next and _MARKER.fullmatch(left.text):
        return gap < _MARKER_GAP
    if is_next and right.text[0].islower():
        return gap < _MID_SENTENCE_GAP
    return gap < (_JUSTIFIED_GAP if is_next else _ADJACENT_GAP)


def _is_run_in(left: Line, right: Line) -> bool:
    """Whether text follows a bold heading too closely to be in another cell."""
    # The shading behind a single space is as thin as a cell's border.
    gap = (right.box.left - left.box.right) / right.size
    return left.is_bold and not right.is_bold and 0 <= gap < _RUN_IN_GAP


def _joined(left: Line, right: Line) -> Line:
    main = max(left, right, key=lambda line: len(line.text))
    space = " " if right.box.left - left.box.right > _WORD_GAP * main.size else ""
    return replace(
        main,
        text=left.text + space + right.text,
        box=Box.around([left.box, right.box]),
        is_bold=left.is_bold and right.is_bold,
        bold_length=left.bold_length + (right.bold_length if left.is_bold else 0),
        order=right.order,
    )

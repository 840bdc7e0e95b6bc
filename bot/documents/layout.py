"""Puts the boxes of a page or slide in reading order, with pdfminer's analysis."""

from collections.abc import Collection, Sequence
from itertools import combinations, pairwise
from statistics import median
from typing import NamedTuple

from pdfminer.layout import (
    IndexAssigner,
    LAParams,
    LTLayoutContainer,
    LTTextBoxHorizontal,
    LTTextLine,
    LTTextLineHorizontal,
)

# The analysis compares every pair of boxes. A page with more is a map or a long table.
_MAX_BOXES = 250
# pdfminer indexes a page in cells of 50 units, so the page is scaled to this size.
_SCALE = 800
_PAGE = (0, 0, _SCALE + 1, _SCALE + 1)
# pdfminer decides ties by memory address; this makes the order reproducible.
_TIE_BREAK = 1e-6
_GAP_TOLERANCE = 1.2
_MAX_LINE_GAP = 1.3  # lines that are further apart are separate paragraphs
_MAX_HEADING_GAP = 3.5  # times the heading's height


class Box(NamedTuple):
    """A rectangle on a page; as in PDF, ``top`` is greater than ``bottom``."""

    left: float
    bottom: float
    right: float
    top: float

    @classmethod
    def around(cls, boxes: Sequence[Box]) -> Box:
        """Return the smallest box that contains all the others."""
        return cls(
            min(box.left for box in boxes),
            min(box.bottom for box in boxes),
            max(box.right for box in boxes),
            max(box.top for box in boxes),
        )

    @property
    def width(self) -> float:
        """The distance from left to right."""
        return self.right - self.left

    @property
    def centre(self) -> float:
        """The horizontal centre."""
        return (self.left + self.right) / 2

    def shares_column(self, other: Box) -> bool:
        """Whether the boxes overlap horizontally."""
        return self.left < other.right and other.left < self.right


def reading_order(boxes: Sequence[Box], headings: Collection[int] = ()) -> list[int]:
    """Return the boxes' indexes, in the order in which a person reads them.

    Each of the ``headings`` stays with the box below it. By itself, pdfminer reads the
    headings of neighbouring columns first and their texts afterwards.
    """
    groups = {at: [at] for at in range(len(boxes))}
    if len(boxes) <= _MAX_BOXES:
        for at in sorted(headings, key=lambda at: boxes[at].top):
            below = _text_below(boxes[at], boxes)
            if below in groups:
                groups[at] += groups.pop(below)
    members = [*groups.values()]
    outlines = [Box.around([boxes[at] for at in group]) for group in members]
    order = _analyse(outlines)
    if len(order) <= _MAX_BOXES:
        order = _left_column_first(order, outlines)
        starts = {at for at in headings if _starts_band(boxes[at], boxes)}
        bands = [outlines[at].top for at in order if starts.intersection(members[at])]
        order.sort(key=lambda at: sum(top >= outlines[at].top for top in bands))
    return [at for index in order for at in members[index]]


def _starts_band(heading: Box, boxes: Sequence[Box]) -> bool:
    """Whether a heading has the page's width to itself, above boxes side by side."""
    height = heading.top - heading.bottom
    others = [
        box for box in boxes if box != heading and box.bottom < heading.top + height
    ]
    if any(box.top > heading.bottom for box in others):
        return False
    row = sorted(others, key=lambda box: -box.top)[:2]
    return any(
        first.top - second.top < height / 2 and not first.shares_column(second)
        for first, second in pairwise(row)
    )


def _left_column_first(order: list[int], boxes: Sequence[Box]) -> list[int]:
    """Swap two columns if pdfminer has attached the right one to the title."""
    for start, middle in combinations(range(len(order)), 2):
        right = boxes[order[start]]
        left = boxes[order[middle]]
        if abs(left.top - right.top) > 1:
            continue
        if all(boxes[at].left >= left.right for at in order[start:middle]):
            end = middle
            while end < len(order) and boxes[order[end]].right <= right.left:
                end += 1
            return order[:start] + order[middle:end] + order[start:middle] + order[end:]
    return order


def text_blocks(lines: Sequence[Box]) -> list[list[int]]:
    """Return the lines' indexes, grouped into the blocks of text that they form."""
    parameters = LAParams(line_margin=_line_margin(lines))
    indexes: dict[LTTextLine, int] = {}
    for at, box in enumerate(_scaled(lines) if lines else ()):
        item = LTTextLineHorizontal(parameters.word_margin)
        item.set_bbox(box)
        indexes[item] = at
    blocks = LTLayoutContainer(_PAGE).group_textlines(parameters, [*indexes])
    return [[indexes[item] for item in block] for block in blocks]


def _line_margin(lines: Sequence[Box]) -> float:
    """Return the largest gap within a block, relative to the height of a line."""
    gaps = [
        (above.bottom - below.top) / max(above.top - above.bottom, 1)
        for above, below in pairwise(lines)
        if above.shares_column(below)
    ]
    usual = median(gaps or [0]) * _GAP_TOLERANCE
    default = LAParams().line_margin
    return usual if default < usual < _MAX_LINE_GAP else default


def _scaled(boxes: Sequence[Box]) -> list[Box]:
    page = Box.around(boxes)
    factor = _SCALE / max(page.width, page.top - page.bottom, 1)
    return [
        Box(
            (box.left - page.left) * factor,
            (box.bottom - page.bottom) * factor,
            (box.right - page.left) * factor,
            (box.top - page.bottom) * factor,
        )
        for box in boxes
    ]


def _text_below(heading: Box, boxes: Sequence[Box]) -> int | None:
    """Return the box directly below a heading, unless it spans several columns."""
    height = heading.top - heading.bottom
    below = [
        at
        for at, box in enumerate(boxes)
        if box.shares_column(heading)
        and -height / 2 < heading.bottom - box.top < _MAX_HEADING_GAP * height
    ]
    if not below:
        return None
    nearest = max(below, key=lambda at: boxes[at].top)
    is_one_column = all(boxes[at].shares_column(boxes[nearest]) for at in below)
    return nearest if is_one_column else None


def _analyse(boxes: Sequence[Box]) -> list[int]:
    indexes = range(len(boxes))
    if not 1 < len(boxes) <= _MAX_BOXES:
        return sorted(indexes, key=lambda at: (-round(boxes[at].top), boxes[at].left))
    items = []
    for at, box in enumerate(_scaled(boxes)):
        item = LTTextBoxHorizontal()
        right = box.right + _TIE_BREAK * at**1.5
        top = box.top + _TIE_BREAK * at**0.5
        item.set_bbox((box.left, box.bottom, right, top))
        items.append(item)
    parameters = LAParams()
    container = LTLayoutContainer(_PAGE)
    assigner = IndexAssigner()
    for group in container.group_textboxes(parameters, items):
        group.analyze(parameters)
        assigner.run(group)
    return sorted(indexes, key=lambda at: items[at].index)

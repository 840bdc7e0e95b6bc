"""Finds the cell of a ruled table that a point on a PDF page lies in."""

from collections.abc import Sequence
from typing import Any, NamedTuple

_MAX_THICKNESS = 2.5  # points; a border is a line, or a rectangle no thicker than this
_MAX_RULES = 3000  # a page with more is a drawing
_MIN_BORDERS = 3  # two are only a frame


class Cell(NamedTuple):
    """A cell, identified by the y of its row's top border and its column from 0."""

    top: int
    column: int
    columns: int


class _Rule(NamedTuple):
    at: float
    start: float
    end: float


class Grid:
    """The horizontal and vertical lines drawn on a page."""

    def __init__(self) -> None:
        self._horizontal: list[_Rule] = []
        self._vertical: list[_Rule] = []
        self._pen = (0.0, 0.0)

    def visit(self, operator: bytes, operands: Sequence[Any], cm: Any, _: Any) -> None:
        """Record the lines drawn by one operator of the page's content stream."""
        numbers = [arg for arg in operands if isinstance(arg, int | float)]
        match operator, numbers:
            case b"m", [x, y]:
                self._pen = to_page_coords(x, y, cm)
            case b"l", [x, y]:
                start, self._pen = self._pen, to_page_coords(x, y, cm)
                self._add(start, self._pen)
            case b"re", [x, y, width, height]:
                self._add(
                    to_page_coords(x, y, cm), to_page_coords(x + width, y + height, cm)
                )

    def _add(self, start: tuple[float, float], end: tuple[float, float]) -> None:
        (left, right), (low, high) = map(sorted, zip(start, end, strict=True))
        if high - low <= _MAX_THICKNESS < right - left:
            self._horizontal.append(_Rule(low, left, right))
        elif right - left <= _MAX_THICKNESS < high - low:
            self._vertical.append(_Rule(left, low, high))

    def cell(self, x: float, y: float) -> Cell | None:
        """Return the cell that contains text starting at this point, if any."""
        if len(self._horizontal) + len(self._vertical) > _MAX_RULES:
            return None
        borders: list[float] = []
        for at in sorted(r.at for r in self._vertical if r.start <= y + 1 <= r.end):
            # A double line is one border.
            if not borders or at - borders[-1] > 2 * _MAX_THICKNESS:
                borders.append(at)
        column = sum(at <= x + 1 for at in borders)
        if len(borders) < _MIN_BORDERS or not 0 < column < len(borders):
            return None
        middle = (borders[column - 1] + borders[column]) / 2
        above = (
            rule.at
            for rule in self._horizontal
            if rule.at > y and rule.start < middle < rule.end
        )
        top = min(above, default=None)
        return None if top is None else Cell(round(top), column - 1, len(borders) - 1)


def to_page_coords(x: float, y: float, cm: Sequence[float]) -> tuple[float, float]:
    """Return a point after the page's current transformation."""
    return x * cm[0] + y * cm[2] + cm[4], x * cm[1] + y * cm[3] + cm[5]

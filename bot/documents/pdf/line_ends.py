"""Tells the lines that wrapped from those that their author ended."""

import re
from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise
from statistics import median

from bot.documents.layout import Box
from bot.documents.pdf.lines import Line

LETTERED = re.compile(r"[a-h][.)] [A-Z]|[a-h]\) ")
_SHORT_LINE = 0.85
_NEARBY = 4  # lines
_MIN_LINES = 4
_MIN_TERSE_LINES = 5
# These are multiples of the font size.
_MIN_COLUMN_WIDTH = 10
_MAX_INDENT = 4
_TOLERANCE = 2


def with_hard_breaks(lines: Sequence[Line], page: Box) -> list[Line]:
    """Mark the lines that end well before the margin, on a page with one column.

    Among short lines, such as notes, the longest would otherwise seem to have wrapped.
    """
    breaks = _hard_breaks(lines, page) if _is_one_column(lines, page) else set()
    return [replace(line, has_hard_break=at in breaks) for at, line in enumerate(lines)]


def _is_one_column(lines: Sequence[Line], page: Box) -> bool:
    """Whether each line is below the one before it, on a page that is no slide."""
    if len(lines) < _MIN_LINES:
        return False  # too few to show whether the column is narrower than the page
    steps = [above.baseline - below.baseline for above, below in pairwise(lines)]
    is_portrait = page.width < page.top - page.bottom
    return is_portrait and min(steps) > 0


def _hard_breaks(lines: Sequence[Line], page: Box) -> set[int]:
    early = _early_ends(lines, page)
    continued = {at for at, below in enumerate(lines[1:]) if is_mid_sentence(below)}
    full = {
        at
        for at in continued
        if fills_column(lines[at], lines[at + 1], lines_near(lines, at + 1))
    }
    has_full_stops = any(line.text.endswith(".") for line in lines)
    is_terse = len(continued) >= _MIN_TERSE_LINES and not has_full_stops
    is_lower_case_by_choice = len(continued - full) > max(len(full), 1)
    if is_terse or is_lower_case_by_choice:
        return early
    wraps_before_margin = early & full
    return set() if wraps_before_margin else early - continued


def _early_ends(lines: Sequence[Line], page: Box) -> set[int]:
    """Return the lines that leave room for the next word, if the margins are equal."""
    text = Box.around([line.box for line in lines])
    margin = max(text.right, page.right - (text.left - page.left))
    return {
        at
        for at, (line, below) in enumerate(pairwise(lines))
        if line.box.left - text.left < _MAX_INDENT * line.size
        and margin - line.box.right > _first_word_width(below) + _TOLERANCE * line.size
    }


def lines_near(lines: Sequence[Line], at: int) -> Sequence[Line]:
    """Return the lines around the start of one."""
    return lines[max(at - _NEARBY, 0) : at + _NEARBY]


def is_mid_sentence(line: Line) -> bool:
    """Whether a line begins in lower case, and not with an item's letter."""
    return line.text[0].islower() and not LETTERED.match(line.text)


def fills_column(line: Line, following: Line, nearby: Sequence[Line]) -> bool:
    """Whether the next word would not have fitted, judging by the lines around it."""
    column = (other for other in nearby if other.box.shares_column(line.box))
    widths = sorted(other.box.width for other in column if not other.cells)
    width = max(median(widths[-3:] or [0]), _MIN_COLUMN_WIDTH * line.size)
    return line.box.width + _first_word_width(following) >= width * _SHORT_LINE


def _first_word_width(line: Line) -> float:
    word = line.text.partition(" ")[0]
    return line.box.width * (len(word) + 1) / len(line.text)

"""Rebuilds paragraphs and list items from the lines of a PDF."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise
from statistics import median

from bot.documents.pdf.hyphens import LineJoiner
from bot.documents.pdf.line_ends import (
    LETTERED,
    fills_column,
    is_mid_sentence,
    lines_near,
)
from bot.documents.pdf.lines import BULLET, Line, are_names
from bot.domain.common.files.documents import TextBlock, row
from bot.domain.practices.extraction.covers import ends_title

_NUMBERED = re.compile(r"\d{1,2}[.)][\d.]*+\s")
_LABEL = re.compile(r"[^\W\d][^:.,]{1,30}:\s")
_DEFAULT_LEADING = 1.2
_MAX_LEADING = 2.4
_PARAGRAPH_GAP = 1.25
_HEADLINE_LEADING = 1.6
_HEADLINE_RATIO = 1.15
# These two are multiples of the font size.
_MIN_INDENT = 0.5
_MAX_INDENT = 8


def paragraphs(
    lines: Sequence[Line], joiner: LineJoiner, body_size: float
) -> Iterator[TextBlock]:
    """Yield the blocks of lines that are in reading order."""
    indents: list[float] = []
    previous = None
    for group in _groups(lines, body_size):
        first = group[0]
        if first.cells:
            if previous and len(previous.cells) != len(first.cells):
                yield TextBlock("")
            previous = first
            yield row(first.cells)
            continue
        previous = None
        text = joiner.join([line.text for line in group])
        block = TextBlock(
            text,
            size=first.size,
            is_aside=first.is_aside,
            bold_prefix=first.bold_prefix,
        )
        if bullet := BULLET.match(text):
            indents = [*_outer_indents(indents, first), first.box.left]
            yield replace(block, text=text[bullet.end() :], depth=len(indents))
        else:
            indents = []
            yield replace(block, is_bold=all(line.is_bold for line in group))


def _outer_indents(indents: Sequence[float], item: Line) -> list[float]:
    """Return where the items above an item's level start; none in a new column."""
    outer = [x for x in indents if item.box.left - x > _MIN_INDENT * item.size]
    is_nested = outer and item.box.left - outer[-1] < _MAX_INDENT * item.size
    return outer if is_nested else []


def _groups(lines: Sequence[Line], body_size: float) -> list[list[Line]]:
    leading = _leading(lines)
    groups = [[line] for line in lines[:1]]
    for at, line in enumerate(lines[1:], start=1):
        group = groups[-1]
        if _is_new_block(group[-1], line):
            continues = False
        elif line.size > body_size * _HEADLINE_RATIO:
            continues = _continues_headline(group[-1], line)
        else:
            continues = _continues(group, line, leading, lines_near(lines, at))
        if continues:
            group.append(line)
        else:
            groups.append([line])
    return groups


def _leading(lines: Sequence[Line]) -> float:
    """Measure the normal line spacing from lines that wrap mid-sentence."""
    steps = [_step(a, b) for a, b in pairwise(lines) if is_mid_sentence(b)]
    usual = [step for step in steps if 1 <= step <= _MAX_LEADING]
    return median(usual) if usual else _DEFAULT_LEADING


def _step(above: Line, line: Line) -> float:
    return (above.baseline - line.baseline) / above.size


def _is_new_block(last: Line, line: Line) -> bool:
    if last.is_aside != line.is_aside:
        return True
    is_row = bool(last.cells or line.cells)
    return is_row or bool(BULLET.match(line.text)) or abs(last.size - line.size) > 1


def _continues_headline(last: Line, line: Line) -> bool:
    is_below = 0 < _step(last, line) <= _HEADLINE_LEADING
    is_labelled = _NUMBERED.match(line.text) or _LABEL.match(line.text)
    is_new = is_labelled or ends_title(last.text, line.text)
    return is_below and last.box.shares_column(line.box) and not is_new


def _continues(
    group: Sequence[Line], line: Line, leading: float, nearby: Sequence[Line]
) -> bool:
    """Return whether a line belongs to the paragraph before it."""
    last = group[-1]
    step = _step(last, line)
    is_near = 0 < step <= leading * _PARAGRAPH_GAP and last.box.shares_column(line.box)
    is_open = not last.text.endswith((".", "!", "?", ":"))
    is_full = fills_column(last, line, nearby) and not last.has_hard_break
    if is_open and is_mid_sentence(line) and not last.has_hard_break:
        is_next_column = step <= 0 and is_full and last.is_bold == line.is_bold
        if is_near or is_next_column:
            return True
    is_item = _NUMBERED.match(line.text) or LETTERED.match(line.text)
    if not is_near or is_item or _LABEL.match(line.text):
        return False
    if len(group) == 1 and last.is_bold != line.is_bold:
        return False
    if len(group) == 1 and _is_name_list(last, line, nearby):
        return False
    is_heading = is_open and last.is_bold and line.is_bold
    return is_full or (is_heading and not ends_title(last.text, line.text))


def _is_name_list(last: Line, line: Line, nearby: Sequence[Line]) -> bool:
    """Whether the lines list people. Two bold ones alone are more often a heading."""
    has_third = any(are_names([other]) for other in nearby if other not in {last, line})
    return are_names([last, line]) and (has_third or not line.is_bold)

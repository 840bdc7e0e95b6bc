"""Fits tables to the page: a column is as wide as whatever cannot break in it.

A table that is then too wide gets smaller type, or else a landscape page.
"""

import math
import re
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from templates.whitepaper.documents.typesetting.nodes import Node, breakable
from templates.whitepaper.documents.typesetting.text_widths import (
    count_lines,
    text_width,
)

# In points: the width of the text, and the most that each container takes from it.
_PORTRAIT = 459
_LANDSCAPE = 705
_INDENTS = {"box": 24, "quote": 12, "list": 14, "enum": 26, "note": 14}
_KEY_FACTS = 139
# The height that is safe to keep on one page.
_PORTRAIT_HEIGHT = 600
_LANDSCAPE_HEIGHT = 360
_LARGEST_SIZE = 8.5
_SMALLEST_PORTRAIT_SIZE = 6.5
# In ems. The padding is that of both sides together.
_PADDING = 0.9
_LINE_HEIGHT = 1.25
_LONG_LINE = 40
_BOLD = 1.08
_PICTURE = f"{'0' * 18} " * 8  # it shrinks to its column, but would fill a line
# Text that takes the room of nodes that have none.
_STAND_INS = {"break": "\n", "note": "00", "again": "00", "picture": _PICTURE}
# The places where a line is sure to break. Hyphenation depends on the language.
_BREAK = re.compile(
    r"[\n\u200b]| (?![!?:;,.)\]/])|(?<=\w[-/])(?=[^\W\d])|(?<=\u2013)\b"
)


class _Column(NamedTuple):
    """The widths in ems of a column's longest word and longest line, with padding."""

    word: float
    line: float


def fit_tables(nodes: Sequence[Node], *, is_booklet: bool = False) -> list[Node]:
    """Return the nodes with each table fitted, if need be wrapped in ``landscape``."""
    fitted: list[Node] = []
    for node in nodes:
        if isinstance(node, list) and node[0] == "table" and _needs_landscape(node):
            headings = _pop_headings(fitted)
            fitted.append(["landscape", [*headings, _fit(node, _LANDSCAPE)]])
        elif is_booklet and node[0] == "box":
            fitted.append(_fit_within(node, _PORTRAIT - _KEY_FACTS))
        else:
            fitted.append(_fit_within(node, _PORTRAIT))
    return fitted


def sized_by_longest_cells(node: Node) -> Node:
    """Size a table's columns so that one with few but long entries has room."""
    if not (isinstance(node, list) and node[0] == "table"):
        return node
    shares = _share_out(_columns(node), _PORTRAIT / min(node[3], _LARGEST_SIZE))
    kept = (old if old <= 0 else new for old, new in zip(node[1], shares, strict=True))
    return ["table", [*kept], *node[2:]]


def _needs_landscape(table: list[Any]) -> bool:
    needed = sum(column.word for column in _columns(table))
    return needed * _SMALLEST_PORTRAIT_SIZE > _PORTRAIT


def _fit_within(node: Any, room: float) -> Any:
    """Fit the tables at any depth of a node into ``room`` points."""
    match node:
        case ["table", [float(), *_], *_]:
            return _fit(node, room)
        case [str(kind), *_]:
            return [_fit_within(part, room - _INDENTS.get(kind, 0)) for part in node]
        case list():
            return [_fit_within(part, room) for part in node]
    return node


def _fit(table: list[Any], room: float) -> list[Any]:
    """Fit a table, and append the share of a page that each row is likely to fill.

    A table whose columns are wide enough keeps them.
    """
    _, shares, alignments, size, head, cells = table
    columns = _columns(table)
    largest = math.floor(10 * room / sum(column.word for column in columns)) / 10
    if largest < min(size, _LARGEST_SIZE):
        size = max(largest, 1)
    em = min(size, _LARGEST_SIZE)
    widths = _as_requested(shares, columns, room / em)
    if widths is None:
        widths = _share_out(columns, room / em)
        shares = widths
    page = _LANDSCAPE_HEIGHT if room == _LANDSCAPE else _PORTRAIT_HEIGHT
    heights = []
    for start in range(0, len(cells), len(head)):
        row = cells[start : start + len(head)]
        lines = max(map(_line_count, row, widths, strict=False))
        heights.append(round((lines + 1) * _LINE_HEIGHT * em / page, 3))
    return ["table", shares, alignments, size, head, cells, heights]


def _as_requested(
    shares: Sequence[float], columns: Sequence[_Column], room: float
) -> list[float] | None:
    """Return the widths that a table's shares give, unless something would not fit."""
    pairs = [*zip(shares, columns, strict=True)]
    rest = room - sum(column.line for share, column in pairs if share <= 0)
    total = sum(share for share in shares if share > 0)
    widths = []
    for share, column in pairs:
        width = rest * share / total if share > 0 else column.line
        if rest < 0 or width < column.word:
            return None
        widths.append(width)
    return widths


def _share_out(columns: Sequence[_Column], room: float) -> list[float]:
    """Give each column its longest word, and the rest mostly to those that wrap."""
    spare = max(room - sum(column.word for column in columns), 0)
    wanted = [min(column.line - column.word + 1, _LONG_LINE) for column in columns]
    return [
        round(column.word + spare * extra / sum(wanted), 2)
        for column, extra in zip(columns, wanted, strict=True)
    ]


def _pop_headings(nodes: list[Node]) -> list[Node]:
    """Remove and return the closing headings, which must stay with their table."""
    headings: list[Node] = []
    while nodes and (nodes[-1][0] == "heading" or _is_bookmark(nodes[-1])):
        headings.insert(0, nodes.pop())
    return headings


def _is_bookmark(node: Node) -> bool:
    """Whether a node is a paragraph with nothing but link targets."""
    return node[0] == "par" and all(part[0] == "anchor" for part in node[1])


def _columns(table: list[Any]) -> list[_Column]:
    *_, head, cells = table
    columns = []
    for index, title in enumerate(head):
        column = [[["strong", title]], *cells[index :: len(head)]]
        words, lines = zip(*map(_measure, column), strict=True)
        columns.append(_Column(max(words), max(lines)))
    return columns


def _measure(cell: Sequence[Node]) -> _Column:
    text = "".join(_texts(cell))
    weight = _BOLD if _has_bold(cell) else 1
    word = max(map(text_width, _BREAK.split(text)))
    line = max(map(text_width, text.split("\n")))
    return _Column(word * weight + _PADDING, line * weight + _PADDING)


def _has_bold(nodes: Sequence[Node]) -> bool:
    elements = (n for n in nodes if isinstance(n, list) and n[0] not in _STAND_INS)
    return any(node[0] == "strong" or _has_bold(node[-1]) for node in elements)


def _line_count(cell: Sequence[Node], width: float) -> int:
    lines = "".join(_texts(cell)).replace("\u200b", " ").split("\n")
    return sum(count_lines(line, width - _PADDING) for line in lines)


def _texts(nodes: Sequence[Node]) -> Iterator[str]:
    for node in nodes:
        if isinstance(node, str):
            # Word's text has no break points: Word breaks a long word by itself.
            yield node if "\u200b" in node else breakable(node)
        elif node[0] == "code":  # no character of it is wider than an "o"
            yield re.sub(r"[^ /-]", "o", node[1])
        elif node[0] in _STAND_INS:
            yield _STAND_INS[node[0]]
        elif isinstance(node[-1], list):
            yield from _texts(node[-1])

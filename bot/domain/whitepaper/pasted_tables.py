"""Tables that other programs write into plain text, found and taken apart."""

import itertools
import re
from collections.abc import Callable, Sequence

Rows = list[list[str]]
_GRID = re.compile(r"\+(?:[-=:]+\+)+")
# Pandoc's simple tables: the dashes say how wide each column is.
_COLUMNS = re.compile(r" {0,3}-{2,}(?: +-{2,})+ *")
_PIPES = re.compile(r"\|.*\|")
_DELIMITER = re.compile(r"\|[\s:|-]+\|")


def table_at(
    lines: Sequence[str], at: int, is_text: Callable[[str], bool]
) -> tuple[Rows, int]:
    """Return the rows of the table that begins in a line, and the line after it.

    There are none where no table begins. ``is_text`` tells a line with tabs that is an
    item of a list, or the like.
    """
    for read in (_grid, _simple, _piped):
        rows, end = read(lines, at)
        if rows:
            return rows, end
    return _tabbed(lines, at, is_text)


def markdown(rows: Rows) -> list[str]:
    """Return a table in the way that every reader of Markdown knows."""
    head, *body = rows
    return [_row(head), "|" + " --- |" * len(head), *map(_row, body)]


def _row(cells: Sequence[str]) -> str:
    shown = (cell.strip().replace("|", "\\|") for cell in cells)
    return "|" + "".join(f" {cell} |" for cell in shown)


def _while(lines: Sequence[str], at: int, holds: Callable[[str], object]) -> int:
    while at < len(lines) and holds(lines[at]):
        at += 1
    return at


def _tabbed(
    lines: Sequence[str], at: int, is_text: Callable[[str], bool]
) -> tuple[Rows, int]:
    def is_row(line: str) -> bool:
        return "\t" in line.strip(" ").lstrip("\t") and not is_text(line.strip())

    if at and is_row(lines[at - 1]):
        return [], at  # what it is was found out at its first line
    end = _while(lines, at, is_row)
    rows = [line.split("\t") for line in lines[at:end]]
    widest = max(map(len, rows), default=0)
    is_table = len(rows) > 1 and len(rows[0]) == widest and any(row[0] for row in rows)
    return (rows, end) if is_table else ([], at)


def _piped(lines: Sequence[str], at: int) -> tuple[Rows, int]:
    """Read rows between pipes that lack the line of dashes below their head."""

    def is_row(line: str) -> bool:
        return _PIPES.fullmatch(line.strip()) is not None

    if at and is_row(lines[at - 1]):
        return [], at
    end = _while(lines, at, is_row)
    rows = [line.strip()[1:-1].split("|") for line in lines[at:end]]
    is_whole = len(rows) > 1 and len({len(row) for row in rows}) == 1
    has_dashes = any(_DELIMITER.fullmatch(line.strip()) for line in lines[at:end])
    is_table = is_whole and not has_dashes and "\\|" not in "".join(lines[at:end])
    return (rows, end) if is_table else ([], at)


def _grid(lines: Sequence[str], at: int) -> tuple[Rows, int]:
    """Read a table drawn with + and -; a cell may go over several lines."""
    if not _GRID.fullmatch(lines[at].strip()):
        return [], at
    end = _while(lines, at, lambda line: line.strip()[:1] in {"+", "|"})
    rows: Rows = []
    is_new = True
    for line in lines[at:end]:
        if line.strip()[0] == "+":
            is_new = True
            continue
        cells = [cell.strip() for cell in line.strip().strip("|").split("|")]
        if is_new or len(cells) != len(rows[-1]):
            rows.append(cells)
        else:
            pairs = zip(rows[-1], cells, strict=True)
            rows[-1] = [" ".join(filter(None, pair)) for pair in pairs]
        is_new = False
    return (rows, end) if rows else ([], at)


def _simple(lines: Sequence[str], at: int) -> tuple[Rows, int]:
    """Read a table whose columns stand below each other."""
    ruled = lines[at + 1] if at + 1 < len(lines) else ""
    if not _COLUMNS.fullmatch(ruled) or not lines[at].strip():
        return [], at
    starts = [match.start() for match in re.finditer("-+", ruled)]
    end = _while(lines, at + 2, str.strip)
    rows = [lines[at], *lines[at + 2 : end]]
    if len(rows) > 1 and _COLUMNS.fullmatch(rows[-1]):
        rows.pop()
    edges = [0, *starts[1:], None]
    cells = [
        [row[begin:stop].strip() for begin, stop in itertools.pairwise(edges)]
        for row in rows
    ]
    return cells, end

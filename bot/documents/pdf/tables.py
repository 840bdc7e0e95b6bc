"""Finds the tables on a PDF page, which layout analysis would read column by column."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import pairwise
from statistics import median

from bot.documents.layout import Box
from bot.documents.pdf.grids import Grid
from bot.documents.pdf.hyphens import LineJoiner
from bot.documents.pdf.lines import BULLET, Line, are_names

# Larger type or more text in a cell means that the rules are the page's design.
_MAX_FONT_SIZE = 20  # points
_MAX_CELL_LENGTH = 1500
_HEADING_RATIO = 1.25
_MAX_LABEL_LENGTH = 60
_MAX_LABEL_WORDS = 7
_MIN_NAMES = 3  # two lines are as often one name: "North Example / Town Hall"
# Multiples of the font size.
_MAX_LINE_STEP = 1.7
_MAX_ROW_GAP = 3
_Cell = list[Line]
_Row = list[_Cell]


def split_tables(
    lines: Sequence[Line], grid: Grid, joiner: LineJoiner, *, is_form: bool = False
) -> tuple[list[list[Line]], list[Line]]:
    """Return the tables, each with one line for a row, and the remaining lines.

    In a form, a row may have only one cell filled in, and a header may have no rows.
    """
    usual_size = median([line.size for line in lines] or [0])
    ruled = [
        rows
        for rows in _group_rows([*_ruled_rows(lines, grid, is_form=is_form)])
        if is_form or not _are_box_headings(rows, usual_size)
    ]
    rest = _without(lines, [row for rows in ruled for row in rows])
    unruled = [_align(rows) for rows in _unruled_tables(rest, is_form=is_form)]
    rest = _without(rest, [row for rows in unruled for row in rows])
    tables = [*ruled, *unruled]
    # A form's narrow columns wrap one long name more often than they list several.
    as_line = partial(_as_line, joiner=joiner, has_lists=not is_form)
    return [[*map(as_line, rows)] for rows in tables], rest


def _are_box_headings(rows: Sequence[_Row], usual_size: float) -> bool:
    """Whether the only row is the headings of boxes that stand side by side."""
    return len(rows) == 1 and all(line.size > usual_size for line in _lines(rows[0]))


def _without(lines: Sequence[Line], rows: Sequence[_Row]) -> list[Line]:
    taken = {line for row in rows for line in _lines(row)}
    return [line for line in lines if line not in taken]


def _lines(row: _Row) -> list[Line]:
    return [line for cell in row for line in cell]


def _box(lines: Sequence[Line]) -> Box:
    return Box.around([line.box for line in lines])


def _as_line(row: _Row, joiner: LineJoiner, *, has_lists: bool) -> Line:
    cells = tuple(_cell_text(cell, joiner, has_lists=has_lists) for cell in row)
    lines = _lines(row)
    return replace(lines[0], text=" ".join(cells), cells=cells, box=_box(lines))


def _cell_text(cell: _Cell, joiner: LineJoiner, *, has_lists: bool) -> str:
    texts = [line.text for line in cell]
    is_list = has_lists and len(cell) >= _MIN_NAMES and are_names(cell)
    return "; ".join(texts) if is_list else joiner.join(texts)


def _ruled_rows(lines: Sequence[Line], grid: Grid, *, is_form: bool) -> Iterator[_Row]:
    rows: dict[tuple[int, int, int], dict[int, _Cell]] = defaultdict(dict)
    for line in sorted(lines, key=lambda line: (-line.baseline, line.box.left)):
        middle = (line.box.bottom + line.box.top) / 2
        if cell := grid.cell(line.box.centre, middle):
            key = (-cell.top, cell.left, cell.columns)
            rows[key].setdefault(cell.column, []).append(line)
    started = set()
    for (_, left, columns), cells in sorted(rows.items()):
        # Under "Present" and "Apologies", a lone name means nothing without its column.
        is_name = (left, columns) in started and all(map(are_names, cells.values()))
        is_row = len(cells) > 1 or is_name or is_form
        if is_row and all(map(_is_table_text, cells.values())):
            started.add((left, columns))
            yield [cells.get(column, []) for column in range(columns)]


def _is_table_text(cell: _Cell) -> bool:
    has_heading = cell[0].size > cell[-1].size * _HEADING_RATIO
    is_long = sum(len(line.text) for line in cell) > _MAX_CELL_LENGTH
    return cell[0].size <= _MAX_FONT_SIZE and not has_heading and not is_long


def _group_rows(rows: Sequence[_Row]) -> list[list[_Row]]:
    tables: list[list[_Row]] = []
    for row in rows:
        above = (table for table in tables if _is_next_row(table[-1], row))
        if table := next(above, None):
            table.append(row)
        else:
            tables.append([row])
    return tables


def _is_next_row(above: _Row, row: _Row) -> bool:
    upper = _box(_lines(above))
    lower = _box(_lines(row))
    size = _lines(row)[0].size
    gap = (upper.bottom - lower.top) / size
    return upper.shares_column(lower) and -1 < gap <= _MAX_ROW_GAP


def _unruled_tables(lines: Sequence[Line], *, is_form: bool) -> Iterator[list[_Row]]:
    """Yield rows of cells that are drawn from left to right and start with a label."""
    # A row with an indented list below it heads that list, and must stay above it.
    rows = [
        row
        for row, below in pairwise([*_drawn_rows(lines), []])
        if len(row) > 1 and not (below and _is_indented_item(row[-1][0], below[0][0]))
    ]
    for table in _group_rows(rows):
        is_header = is_form and all(line.is_bold for line in _lines(table[0]))
        labelled = (row for row in table if not _skips_first_column(row, table[0]))
        if (len(table) > 1 or is_header) and all(map(_starts_with_label, labelled)):
            yield table


def _skips_first_column(row: _Row, header: _Row) -> bool:
    return abs(_box(row[0]).left - _box(header[1]).left) < 1


def _drawn_rows(lines: Sequence[Line]) -> list[_Row]:
    rows: list[_Row] = []
    for line in lines:
        cell = rows[-1][-1] if rows else []
        start = _level_line(cell, line)
        if start == 0:
            rows[-1].append([line])
        elif start is not None and len(rows[-1]) == 1:
            rows.append([cell[start:], [line]])  # the lines before it precede the table
            del cell[start:]
        elif cell and _wraps(cell[-1], line):
            cell.append(line)
        else:
            rows.append([[line]])
    return rows


def _level_line(cell: _Cell, line: Line) -> int | None:
    """Return the index of the cell's line that a line stands to the right of."""
    for at, other in enumerate(cell):
        if other.is_level_with(line):
            return at if _box(cell[at:]).right <= line.box.left else None
    return None


def _wraps(above: Line, line: Line) -> bool:
    is_below = 0 < above.baseline - line.baseline <= _MAX_LINE_STEP * line.size
    offset = min(
        abs(above.box.left - line.box.left), abs(above.box.centre - line.box.centre)
    )
    return is_below and offset <= line.size and not _is_indented_item(above, line)


def _is_indented_item(above: Line, line: Line) -> bool:
    is_indented = line.box.left - above.box.left > line.size
    return (
        is_indented and line.baseline < above.baseline and bool(BULLET.match(line.text))
    )


def _starts_with_label(row: _Row) -> bool:
    """Whether the first cell is a label or number, and not a line of running text."""
    label = " ".join(line.text for line in row[0])
    is_short = (
        len(label) <= _MAX_LABEL_LENGTH and len(label.split()) <= _MAX_LABEL_WORDS
    )
    is_running = label[0].islower() and row[1][0].text[0].islower()
    is_text = all(map(_is_table_text, row))
    return is_short and is_text and not is_running and not BULLET.match(label)


def _align(rows: Sequence[_Row]) -> list[_Row]:
    """Add the empty cells to rows that have fewer than the fullest one."""
    columns = [_box(cell) for cell in max(rows, key=len)]
    aligned = []
    for row in rows:
        cells: _Row = [[] for _ in columns]
        for at, cell in enumerate(row):
            is_full = len(row) == len(columns)
            cells[at if is_full else _nearest(columns, _box(cell))] += cell
        aligned.append(cells)
    return aligned


def _nearest(columns: Sequence[Box], box: Box) -> int:
    distances = [
        min(abs(column.left - box.left), abs(column.right - box.right))
        for column in columns
    ]
    return distances.index(min(distances))

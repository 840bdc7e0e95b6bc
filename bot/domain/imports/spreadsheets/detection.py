"""Detect the tables on a sheet, their header rows and their records."""

import csv
import io
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import pairwise
from typing import NamedTuple

from bot.domain.common.dates import cells
from bot.domain.common.errors import InvalidInputError, file_error
from bot.domain.common.files import tables
from bot.domain.common.files.tables import remove_formula_guard
from bot.domain.common.pasting.wrapped_links import unwrap_links
from bot.domain.common.text import normalise, shorten
from bot.domain.imports.spreadsheets.columns import (
    FIELDS,
    ColumnMapping,
    MatchedColumn,
    TableKind,
    cell_type,
    is_guess,
    match_columns,
)
from bot.domain.imports.spreadsheets.headings import meanings, normalise_heading
from bot.domain.imports.spreadsheets.markup import label_and_link, split_struck

MAX_ROWS = 500
MAX_COLUMNS = 60
# Including titles, notes and blank lines.
MAX_LINES = 4 * MAX_ROWS
_TOTAL = re.compile(
    r"((grand|sub|eind) ?)?(totale?s?|totaal|totalt|sum|summe|summa|suma|gesamt\w*"
    r"|insgesamt|razem|celkem|i alt|yhteensa)"
    r"( complessivo| general\w*| \d.*)?|\d+ .*in total"
)
# Excel saves a number that is too wide for its column as 1.2E+06.
_EXPONENT = re.compile(r"\d[.,]\d+E\+0\d")
_COMPACT = re.compile(r"^(20\d\d)(\d\d)(\d\d)T(\d\d)(\d\d)(?=\d\dZ?$)")
# A row with one filled cell is a title, such as "Actions 2027", not the header.
_MIN_HEADINGS = 2
_MAX_CONTEXT_ROWS = 20
_EXCERPT_LENGTH = 60
Cells = Sequence[str]


@dataclass(frozen=True, slots=True, kw_only=True)
class SheetGrid:
    """A grid of cells, with the numbers of hidden rows and notes for the user."""

    rows: Sequence[Cells]
    name: str = ""
    hidden: Collection[int] = ()
    notes: Sequence[str] = ()

    @property
    def as_csv(self) -> bytes:
        """The sheet as CSV, for the parsers of Convenor's own exports."""
        text = io.StringIO()
        csv.writer(text).writerows(self.rows)
        return text.getvalue().encode()


class SheetRow(NamedTuple):
    """A row's non-empty cells by field, and unmatched cells with their headings.

    ``struck`` lists struck-through text with its field.
    """

    number: int
    cells: Mapping[str, str]
    others: Sequence[tuple[str, str]] = ()
    struck: Sequence[tuple[str, str]] = ()


@dataclass(frozen=True, kw_only=True)
class DetectedTable:
    """A detected table; ``skipped`` describes the rows that are not records.

    ``context`` is the text of those rows. ``is_guess`` means that no heading confirms
    the kind.
    """

    kind: TableKind
    sheet: str
    columns: Sequence[MatchedColumn]
    rows: Sequence[SheetRow]
    skipped: Sequence[str]
    context: Sequence[str] = ()
    is_guess: bool = False

    def column(self, field: str) -> Sequence[str]:
        """Return the cells of a field."""
        return [row.cells[field] for row in self.rows if field in row.cells]

    @cached_property
    def date_order(self) -> Sequence[str]:
        """The cells that reveal whether dates are day-first or month-first."""
        fields = ("day", "end_day", "due", "start", "end")
        return cells.order_evidence(
            cell for name in fields for cell in self.column(name)
        )

    def heading(self, field: str) -> str:
        """Return the heading of a field's column."""
        return next((col.heading for col in self.columns if col.field == field), field)


def too_large_error(*, rows: int = 0, columns: int = 0) -> InvalidInputError:
    """Return the error for a table with too many rows or columns."""
    actual, limit = (
        (f"{columns:,} columns", MAX_COLUMNS)
        if columns > MAX_COLUMNS
        else (f"{rows:,} rows", MAX_ROWS)
    )
    return file_error(
        f"This table has {actual}, but I can only read {limit} at a time. Please send "
        "it in parts."
    )


def parse_sheet(text: str) -> SheetGrid:
    """Parse CSV, pasted cells or a Markdown table into a sheet."""
    return SheetGrid(rows=max(tables.candidate_parses(text), key=_parse_score))


def _parse_score(rows: Sequence[Cells]) -> tuple[int, int]:
    first = [row for row in rows[:30] if len(row) > 1]
    widths = [*map(len, first)]
    areas = (width * widths.count(width) for width in widths if widths.count(width) > 1)
    return max(areas, default=0), max(map(_count_headings, first), default=0)


def detect_tables(
    sheet: SheetGrid, labels: Mapping[str, str], mapping: ColumnMapping | None = None
) -> Sequence[DetectedTable]:
    """Return all tables on a sheet, whether stacked or side by side.

    Raises:
        InvalidInputError: The sheet is too large.
    """
    ends = (at + 1 for row in sheet.rows for at, cell in enumerate(row) if cell)
    width = max(ends, default=0)
    height = max((at + 1 for at, row in enumerate(sheet.rows) if any(row)), default=0)
    if width > MAX_COLUMNS or height > MAX_LINES:
        raise too_large_error(rows=height, columns=width)
    rows = []
    for row in sheet.rows[:height]:
        cells = [_normalise_cell(cell) for cell in row[:width]]
        cells += [""] * (width - len(cells))
        rows.append(cells)
    gaps = [at for at in range(width) if not any(row[at] for row in rows)]
    parts = []
    for left, right in pairwise([-1, *gaps, width]):
        start = left + 1
        if start < right:
            between = replace(sheet, rows=[row[start:right] for row in rows])
            parts.append(_stacked_tables(between, labels, mapping))
    if len(parts) == 1 or all(any(map(_stands_alone, part)) for part in parts):
        return [table for part in parts for table in part]
    return [*_stacked_tables(replace(sheet, rows=rows), labels, mapping)]


def _normalise_cell(cell: str) -> str:
    """Normalise a cell, expanding exponents and compact timestamps."""
    text = unwrap_links(normalise(remove_formula_guard(cell)))
    if _EXPONENT.fullmatch(text):
        return f"{float(text.replace(',', '.')):.15g}"
    return _COMPACT.sub(r"\1-\2-\3T\4:\5:", text)


def _stands_alone(table: DetectedTable) -> bool:
    first = next(iter(FIELDS[table.kind]))
    return any(col.field == first and not col.is_guess for col in table.columns)


def _stacked_tables(
    sheet: SheetGrid, labels: Mapping[str, str], mapping: ColumnMapping | None
) -> Sequence[DetectedTable]:
    """Return vertically stacked tables; the first one lists all unused rows."""
    heads = [*_header_rows(sheet.rows)]
    spans = pairwise([*heads, len(sheet.rows)])
    detected = [_table(sheet, head, end, labels, mapping) for head, end in spans]
    used = set()
    for head, table in zip(heads, detected, strict=True):
        if table.rows:
            used.add(head + 1)
            used.update(row.number for row in table.rows)
    repeated = [sheet.rows[head] for head in heads if head + 1 in used]
    rest = [
        (number, row)
        for number, row in enumerate(sheet.rows, start=1)
        if number not in used and _has_words(row) and row not in repeated
    ]
    skipped = [_skip_reason(sheet, number, row) for number, row in rest]
    context = [" ".join(filter(None, row)) for _, row in rest[:_MAX_CONTEXT_ROWS]]
    tables = [replace(table, context=context) for table in detected if table.rows]
    if tables:
        tables[0] = replace(tables[0], skipped=skipped)
    return tables


def _skip_reason(sheet: SheetGrid, number: int, row: Cells) -> str:
    if number in sheet.hidden:
        return f"row {number} is hidden"
    text = shorten(" ".join(" ".join(row).split()), _EXCERPT_LENGTH)
    return f"row {number} (“{text}”)"


def _table(
    sheet: SheetGrid,
    head: int,
    end: int,
    labels: Mapping[str, str],
    mapping: ColumnMapping | None,
) -> DetectedTable:
    rows = sheet.rows
    records = []
    body = rows[head + 1 : end]
    full = [row for row in body if _count_filled(row) > 1]
    headings = [label_and_link(cell)[0] for cell in rows[head]]
    kind, matched_columns = match_columns(
        headings, full, labels=labels, mapping=mapping
    )
    columns = list(matched_columns)
    for at, column in enumerate(matched_columns):
        if not column.heading and any(row[at] for row in body):
            columns[at] = column._replace(heading=f"Column {at + 1}")
    first = next(iter(FIELDS[kind]))
    for number, row in enumerate(body, start=head + 2):
        if not _has_words(row) or row == rows[head] or number in sheet.hidden:
            continue
        record = _record(number, row, columns)
        # A title-only row between records is itself a record.
        is_between = full and any(
            _count_filled(below) > 1 for below in rows[number : number + 1]
        )
        is_bare = first in record.cells and (not full or (is_between and number < end))
        is_record = (record.cells or record.struck) and (
            _count_filled(row) > 1 or is_bare
        )
        if is_record and not _is_total_or_numbering(row):
            records.append(record)
    return DetectedTable(
        kind=kind,
        is_guess=not mapping and is_guess(kind, columns),
        sheet=sheet.name,
        columns=columns,
        rows=records,
        skipped=(),
    )


def _record(number: int, row: Cells, columns: Sequence[MatchedColumn]) -> SheetRow:
    cells = dict[str, str]()
    others = []
    struck = []
    for column, cell in zip(columns, row, strict=True):
        text, struck_parts = split_struck(cell)
        struck += [(column.key, part) for part in struck_parts if column.key]
        if text and column.key:  # two columns may share a heading
            cells[column.key] = f"{cells.get(column.key, '')}\n{text}".lstrip()
        elif text:
            others.append((column.heading, text))
    return SheetRow(number, cells, others, struck)


def _has_words(row: Cells) -> bool:
    return bool(re.search(r"\w", "".join(row)))


def _header_rows(rows: Sequence[Cells]) -> Iterator[int]:
    """Yield header rows: the first one, and unmistakable ones after a gap."""
    is_first = True
    for at, row in enumerate(rows):
        if _count_filled(row) < _MIN_HEADINGS or not (
            is_first or _count_filled(rows[at - 1]) < _MIN_HEADINGS
        ):
            continue
        later = filter(_has_words, rows[at + 1 : at + 4])
        heading_count = _count_headings(row)
        below = next(later, ())
        if not is_first:
            is_short = len(" ".join(row).split()) <= 2 * _count_filled(row)
            if is_short and heading_count >= max(
                _MIN_HEADINGS, 0.75 * _count_filled(row)
            ):
                yield at
        # Skip a row that only groups the headings below it, or facts above the table.
        elif (
            (
                heading_count >= _MIN_HEADINGS
                or (heading_count and any(map(cell_type, below)))
            )
            and not (
                _count_headings(below) > heading_count
                and _count_filled(below) > _count_filled(row)
            )
            and 2 * _count_filled(row) > max(map(_count_filled, rows[at : at + 5]))
        ):
            is_first = False
            yield at


def _count_headings(row: Cells) -> int:
    """Count the cells that look like headings; 0 if the row has a date or amount."""
    cells = [cell.strip() for cell in row[:MAX_COLUMNS] if cell]
    if any(map(_is_value, cells)):
        return 0
    return sum(bool(meanings(cell)) for cell in cells)


def _is_value(cell: str) -> bool:
    """Return whether a cell cannot be a heading; a year or a quarter can be."""
    is_one_word = len(cell.split()) == 1 and not re.fullmatch(r"20\d\d|[A-Z]+\d", cell)
    return is_one_word and cell_type(cell) in {
        "date",
        "serial",
        "money",
        "link",
        "email",
        "count",
    }


def _count_filled(row: Cells) -> int:
    return sum(bool(cell.strip("-:")) for cell in row)


def _is_total_or_numbering(row: Cells) -> bool:
    """Return whether a row is a total or only numbers the columns."""
    cells = [cell for cell in row if cell]
    return bool(_TOTAL.fullmatch(normalise_heading(cells[0]))) or all(
        map(str.isdecimal, cells)
    )

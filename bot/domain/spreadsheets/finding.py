"""Tables on a sheet: where each begins, which rows are records and which are not."""

import csv
import io
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise
from typing import NamedTuple

from bot.domain import tables
from bot.domain.errors import InvalidInputError
from bot.domain.spreadsheets.columns import FIELDS, Column, Kind, Told, look, matched
from bot.domain.spreadsheets.headings import folded, meanings
from bot.domain.tables import unguarded
from bot.domain.text import normalise

MOST_ROWS, MOST_COLUMNS = 500, 60
TOO_LARGE = (
    f"I read up to {MOST_ROWS} rows and {MOST_COLUMNS} columns at once. Please share "
    "it in parts."
)
_SUM = re.compile(
    r"((grand|sub|eind) ?)?(totale?s?|totaal|totalt|sum|summe|summa|suma|gesamt\w*"
    r"|insgesamt|razem|celkem|i alt|yhteensa)"
    r"( complessivo| general\w*| \d.*)?|\d+ .*in total"
)
_FEWEST = 2
Cells = Sequence[str]


@dataclass(frozen=True, slots=True, kw_only=True)
class Sheet:
    """Rows of cells; ``hidden`` are numbers of rows, ``notes`` worth a look."""

    rows: Sequence[Cells]
    name: str = ""
    hidden: Collection[int] = ()
    notes: Sequence[str] = ()

    @property
    def as_csv(self) -> bytes:
        """The same as a file, for the readers of the bot's own tables."""
        text = io.StringIO()
        csv.writer(text).writerows(self.rows)
        return text.getvalue().encode()


class Row(NamedTuple):
    """The cells that say something, by field."""

    number: int
    cells: Mapping[str, str]


@dataclass(frozen=True, slots=True, kw_only=True)
class Table:
    """One table; ``left`` says which rows are no records, and why."""

    kind: Kind
    sheet: str
    columns: Sequence[Column]
    rows: Sequence[Row]
    left: Sequence[str]

    def column(self, field: str) -> Sequence[str]:
        """Return the cells of a field."""
        return [row.cells[field] for row in self.rows if field in row.cells]

    def heading(self, field: str) -> str:
        """Return what the table calls a field."""
        return next((e.heading for e in self.columns if e.field == field), field)


class Outcome(NamedTuple):
    """What becomes of a row; it stays out where there is a ``refusal``."""

    number: int
    said: str
    doubts: Sequence[str] = ()
    refusal: str = ""


def sheet_of(text: str) -> Sheet:
    """Return CSV, cells that were pasted, or a table in Markdown as a sheet."""
    return Sheet(rows=max(tables.ways(text), key=_headings_in))


def _headings_in(rows: Sequence[Cells]) -> tuple[int, int]:
    first = [row for row in rows[:30] if len(row) > 1]
    widths = [*map(len, first)]
    alike = (width * widths.count(width) for width in widths if widths.count(width) > 1)
    return max(alike, default=0), max(map(_known, first), default=0)


def tables_in(
    sheet: Sheet, labels: Mapping[str, str], told: Told | None = None
) -> Sequence[Table]:
    """Return the tables below and beside each other.

    Raises:
        InvalidInputError: the sheet is too large.
    """
    ends = (at + 1 for row in sheet.rows for at, each in enumerate(row) if each)
    width = max(ends, default=0)
    if width > MOST_COLUMNS or sum(map(any, sheet.rows)) > MOST_ROWS + 1:
        raise InvalidInputError({"file": TOO_LARGE})
    height = max((at + 1 for at, row in enumerate(sheet.rows) if any(row)), default=0)
    rows = [
        [normalise(unguarded(each)) for each in (*row, *[""] * width)[:width]]
        for row in sheet.rows[:height]
    ]
    gaps = [at for at in range(width) if not any(row[at] for row in rows)]
    beside = [
        [*_below(replace(sheet, rows=[row[a + 1 : b] for row in rows]), labels, told)]
        for a, b in pairwise([-1, *gaps, width])
        if b > a + 1
    ]
    if len(beside) == 1 or all(any(map(_stands_alone, each)) for each in beside):
        return [table for each in beside for table in each]
    return [*_below(replace(sheet, rows=rows), labels, told)]


def _stands_alone(table: Table) -> bool:
    first = next(iter(FIELDS[table.kind]))
    return any(each.field == first and not each.is_guess for each in table.columns)


def _below(
    sheet: Sheet, labels: Mapping[str, str], told: Told | None
) -> Iterator[Table]:
    rows = sheet.rows
    for head, end in pairwise([*_heads(rows), len(rows)]):
        full = [row for row in rows[head + 1 : end] if _filled(row) > 1]
        meant, columns = matched(rows[head], full, labels=labels, told=told)
        first, records, left = next(iter(FIELDS[meant])), [], []
        for number, row in enumerate(rows[head + 1 : end], start=head + 2):
            if not re.search(r"\w", "".join(row)) or row == rows[head]:
                continue
            cells = {c.key: e for c, e in zip(columns, row, strict=True) if c.key and e}
            # A title alone, between records, is a record that says little.
            is_amid = full and any(_filled(e) > 1 for e in rows[number : number + 1])
            is_bare = first in cells and (not full or (is_amid and number < end))
            if number in sheet.hidden:
                left.append(f"row {number} is hidden")
            elif _is_no_record(row) or (_filled(row) == 1 and not is_bare) or not cells:
                left.append(f"row {number} (“{next(filter(None, row))[:40]}”)")
            else:
                records.append(Row(number, cells))
        if records:
            yield Table(
                kind=meant, sheet=sheet.name, columns=columns, rows=records, left=left
            )


def _heads(rows: Sequence[Cells]) -> Iterator[int]:
    """Yield the rows of headings: the first one, and plain ones after a gap."""
    is_first = True
    for at, row in enumerate(rows):
        if _filled(row) < _FEWEST or not (is_first or _filled(rows[at - 1]) < _FEWEST):
            continue
        later = (
            each for each in rows[at + 1 : at + 4] if re.search(r"\w", "".join(each))
        )
        known, below = _known(row), next(later, ())
        if not is_first:
            is_short = len(" ".join(row).split()) <= 2 * _filled(row)
            if is_short and known >= max(_FEWEST, 0.75 * _filled(row)):
                yield at
        # Not one that gathers the headings below it, nor a few facts above the table.
        elif (
            (known >= _FEWEST or (known and any(map(look, below))))
            and not (_known(below) > known and _filled(below) > _filled(row))
            and 2 * _filled(row) > max(map(_filled, rows[at : at + 5]))
        ):
            is_first = False
            yield at


def _known(row: Cells) -> int:
    """Return how many cells read as headings; none beside a date or an amount."""
    cells = [each.strip() for each in row[:MOST_COLUMNS] if each]
    if any(map(_is_value, cells)):
        return 0
    return sum(bool(meanings(each)) for each in cells)


def _is_value(cell: str) -> bool:
    """Whether it can be no heading, which a year or a quarter can."""
    is_one = len(cell.split()) == 1 and not re.fullmatch(r"20\d\d|[A-Z]+\d", cell)
    return is_one and look(cell) in {"date", "money", "link", "email", "count"}


def _filled(row: Cells) -> int:
    return sum(bool(each.strip("-:")) for each in row)


def _is_no_record(row: Cells) -> bool:
    """Whether it is a sum, or only numbers the columns."""
    cells = [each for each in row if each]
    return bool(_SUM.fullmatch(folded(cells[0]))) or all(map(str.isdecimal, cells))

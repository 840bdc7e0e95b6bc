"""Tables as spreadsheets, programs and people save them (RFC 4180 and its relatives).

Which sign stands between the cells, and in which column a table says what its rows are,
is told by the words that must be in it. So a title above it and columns in another
order do no harm.
"""

import csv
import io
import re
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from itertools import zip_longest

_SEPARATORS = ";,\t|"
# The names stand among the first rows and columns.
_LOOKED_AT = 200
# What Excel takes for the separator, and the fence of a table copied from a chat.
_SAID = re.compile(r"\A\s*sep=(.)[^\n]*\n", re.IGNORECASE)
_FENCE = re.compile(r"\A\s*```.*\n|\n```\s*\Z")


@dataclass(frozen=True, slots=True, kw_only=True)
class Table:
    """Rows of cells; ``names`` is the column that says what each row is about.

    ``met`` counts the rows whose name is known. ``broken`` is the first row that cannot
    be read. ``is_turned`` says that the file has the rows as columns.
    """

    rows: Sequence[Sequence[str]]
    names: int = 0
    met: int = 0
    broken: int | None = None
    is_turned: bool = False

    def cell(self, row: int, column: int) -> str:
        """Return what a spreadsheet calls a cell of the file, for example C5."""
        if self.is_turned:
            row, column = column, row
        letters = ""
        column += 1
        while column:
            column, letter = divmod(column - 1, 26)
            letters = chr(ord("A") + letter) + letters
        return f"{letters}{row + 1}"


def read(text: str, is_name: Callable[[str], bool]) -> Table:
    """Return the table in a file, read so that the most of its names are known."""
    text = _FENCE.sub("", text)
    said = _SAID.match(text)
    separators = said[1] if said else _SEPARATORS
    text = text[said.end() :] if said else text
    found = (_table(text, separator, is_name) for separator in separators)
    return max(found, key=lambda table: table.met)


def _table(text: str, separator: str, is_name: Callable[[str], bool]) -> Table:
    rows: list[list[str]] = []
    broken = None
    reader = csv.reader(io.StringIO(text, newline=""), delimiter=separator, strict=True)
    try:
        rows += reader
    except csv.Error:
        broken = len(rows)
    looked_at = [cells[:_LOOKED_AT] for cells in rows[:_LOOKED_AT]]
    # The column with the most names, or the row where the table lies on its side.
    names, met = _most(zip_longest(*looked_at, fillvalue=""), is_name)
    across, met_across = _most(looked_at, is_name)
    if met_across > max(met, 1):
        turned = list(zip_longest(*rows, fillvalue=""))
        return Table(rows=turned, names=across, met=met_across, is_turned=True)
    return Table(rows=rows, names=names, met=met, broken=broken)


def _most(
    lines: Iterable[Sequence[str]], is_name: Callable[[str], bool]
) -> tuple[int, int]:
    """Return which line has the most names, and how many."""
    met = [sum(map(is_name, cells)) for cells in lines]
    return (met.index(max(met)), max(met)) if met else (0, 0)

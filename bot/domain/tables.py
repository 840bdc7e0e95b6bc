"""Tables as spreadsheets, programs and people save them (RFC 4180 and its relatives).

Which sign stands between the cells, and in which column a table says what its rows are,
is told by the words that must be in it. So a title above it and columns in another
order do no harm.
"""

import csv
import io
import json
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import zip_longest
from typing import Any

from bot.domain.errors import InvalidInputError

_SEPARATORS = ";,\t|"
# The names stand among the first rows and columns.
_LOOKED_AT = 200
_MOST_CELLS = 500_000
# One object for all empty lines, of which a small file can have millions.
_EMPTY: Sequence[str] = ()
# What Excel takes for the separator, and the fence of a table copied from a chat.
_SAID = re.compile(r"\A\s*sep=(.)[^\r\n]*(\r\n?|\n)", re.IGNORECASE)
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
    text, separators = _bare(text)
    found = (_table(text, separator, is_name) for separator in separators)
    return max(found, key=lambda table: table.met)


def ways(text: str) -> Iterator[Sequence[Sequence[str]]]:
    """Yield the rows as they are with each separator.

    Where quotation marks do not pair they are text, as in cells pasted from Word.
    """
    text, separators = _bare(text)
    for separator in separators:
        rows, broken = _split(text, separator)
        if broken is not None:
            lines = re.split(r"\r\n?|\n", text)
            rows = [each.split(separator) if each else _EMPTY for each in lines]
        yield rows


def _bare(text: str) -> tuple[str, str]:
    text = _FENCE.sub("", text).rstrip("\r\n")
    said = _SAID.match(text)
    return (text[said.end() :], said[1]) if said else (text, _SEPARATORS)


def _split(text: str, separator: str) -> tuple[list[Sequence[str]], int | None]:
    rows: list[Sequence[str]] = []
    reader = csv.reader(io.StringIO(text, newline=""), delimiter=separator, strict=True)
    try:
        rows += (row or _EMPTY for row in reader)
    except csv.Error:
        return rows, len(rows)
    return rows, None


def _table(text: str, separator: str, is_name: Callable[[str], bool]) -> Table:
    rows, broken = _split(text, separator)
    looked_at = [cells[:_LOOKED_AT] for cells in rows[:_LOOKED_AT]]
    # The column with the most names, or the row where the table lies on its side.
    names, met = _most(zip_longest(*looked_at, fillvalue=""), is_name)
    across, met_across = _most(looked_at, is_name)
    if met_across > max(met, 1):
        return Table(rows=_turned(rows), names=across, met=met_across, is_turned=True)
    return Table(rows=rows, names=names, met=met, broken=broken)


def _turned(rows: Sequence[Sequence[str]]) -> Sequence[Sequence[str]]:
    """Return the columns as rows, without the empty ones at the end of either.

    Raises:
        InvalidInputError: there are far more cells than any form has.
    """
    height = max((at + 1 for at, row in enumerate(rows) if any(row)), default=0)
    width = max((at + 1 for e in rows for at, text in enumerate(e) if text), default=0)
    if height * width > _MOST_CELLS:
        said = f"A form can't have {height:,} rows and {width:,} columns."
        raise InvalidInputError({"file": said})
    return list(zip_longest(*(row[:width] for row in rows[:height]), fillvalue=""))


def _most(
    lines: Iterable[Sequence[str]], is_name: Callable[[str], bool]
) -> tuple[int, int]:
    """Return which line has the most names, and how many."""
    met = [sum(map(is_name, cells)) for cells in lines]
    return (met.index(max(met)), max(met)) if met else (0, 0)


# A spreadsheet takes a cell that begins with one of these for a formula
# (https://owasp.org/www-community/attacks/CSV_Injection). Where the list separator is
# a semicolon or a tab the spreadsheet may cut our cells there, so what follows a
# separator or a line break within a cell is guarded too.
# White space and full-width signs are folded by some spreadsheets.
_SPACE = r"[^\S\t\r\n]*"
_FORMULA = re.compile(
    rf"(^|[,;\t\r\n])({_SPACE}(?:\"{_SPACE})?)(?=[=+\-@\t\r\uff1d\uff0b\uff0d\uff20])"
)
_GUARDED = re.compile(_FORMULA.pattern.replace("(?=", "'(?="))


def cell(value: Any) -> str:
    """Return a value as the text of a cell that no spreadsheet takes for a formula."""
    if value is None:
        return ""
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, list) and all(isinstance(item, str) for item in value):
        value = "; ".join(value)
    if isinstance(value, list | Mapping):
        value = json.dumps(value, ensure_ascii=False)
    return _FORMULA.sub(r"\1\2'", str(value))


def unguarded(text: str) -> str:
    """Return what a cell said before it was kept from being a formula."""
    return _GUARDED.sub(r"\1\2", text)

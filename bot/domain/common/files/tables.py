"""Read and write delimited text (RFC 4180 and its variants).

The separator and the label column are detected from the labels that the table must
contain, so a title row or reordered columns do no harm.
"""

import csv
import io
import json
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import zip_longest
from typing import Any

from bot.domain.common.errors import file_error
from bot.domain.common.pasting.wrapped_links import unwrap_links

_SEPARATORS = ";,\t|"
# Labels are searched for only in the first rows and columns.
_SAMPLE_SIZE = 200
# Empty cells count: one stray value in row 1,000 and column 1,000 makes a million.
_MAX_CELLS = 500_000
# Shared by all blank lines; even a small file can have millions.
_EMPTY: Sequence[str] = ()
# Excel's "sep=" line, and the code fence around a table copied from a chat.
_SEP_LINE = re.compile(r"\A\s*sep=(.)[^\r\n]*(\r\n?|\n)", re.IGNORECASE)
_FENCE = re.compile(r"\A\s*```.*\n|\n```\s*\Z")


@dataclass(frozen=True, slots=True, kw_only=True)
class DelimitedTable:
    """Parsed rows; ``label_column`` is the index of the column that holds the labels.

    ``label_count`` counts the recognised labels, and ``broken_row`` is the first
    unparsable row.
    """

    rows: Sequence[Sequence[str]]
    label_column: int = 0
    label_count: int = 0
    broken_row: int | None = None
    is_transposed: bool = False

    def cell(self, row: int, column: int) -> str:
        """Return a cell's spreadsheet coordinate in the file, such as C5."""
        if self.is_transposed:
            row, column = column, row
        letters = ""
        column += 1
        while column:
            column, letter = divmod(column - 1, 26)
            letters = chr(ord("A") + letter) + letters
        return f"{letters}{row + 1}"


def read(text: str, is_name: Callable[[str], bool]) -> DelimitedTable:
    """Parse a table with the separator that yields the most recognised labels."""
    text, separators = _unwrap(text)
    candidates = (_table(text, separator, is_name) for separator in separators)
    return max(candidates, key=lambda table: table.label_count)


def candidate_parses(text: str) -> Iterator[Sequence[Sequence[str]]]:
    """Yield the rows as parsed with each candidate separator.

    Unbalanced quotation marks are treated as text, as in cells pasted from Word.
    """
    text, separators = _unwrap(text)
    for separator in separators:
        rows, broken = _split(text, separator)
        if broken is not None:
            lines = re.split(r"\r\n?|\n", text)
            rows = [line.split(separator) if line else _EMPTY for line in lines]
        yield rows


def _unwrap(text: str) -> tuple[str, str]:
    text = _FENCE.sub("", text).rstrip("\r\n")
    declared = _SEP_LINE.match(text)
    return (text[declared.end() :], declared[1]) if declared else (text, _SEPARATORS)


def _split(text: str, separator: str) -> tuple[list[Sequence[str]], int | None]:
    rows: list[Sequence[str]] = []
    reader = csv.reader(io.StringIO(text, newline=""), delimiter=separator, strict=True)
    try:
        rows += ([*map(unwrap_links, row)] or _EMPTY for row in reader)
    except csv.Error:
        return rows, len(rows)
    return rows, None


def _table(text: str, separator: str, is_name: Callable[[str], bool]) -> DelimitedTable:
    rows, broken = _split(text, separator)
    sample = [cells[:_SAMPLE_SIZE] for cells in rows[:_SAMPLE_SIZE]]
    # Find the column with the most labels, or the row if the table is transposed.
    column, count = _most_labels(zip_longest(*sample, fillvalue=""), is_name)
    row, row_count = _most_labels(sample, is_name)
    if row_count > max(count, 1):
        return DelimitedTable(
            rows=_transpose(rows),
            label_column=row,
            label_count=row_count,
            is_transposed=True,
        )
    return DelimitedTable(
        rows=rows, label_column=column, label_count=count, broken_row=broken
    )


def _transpose(rows: Sequence[Sequence[str]]) -> Sequence[Sequence[str]]:
    """Transpose a table, dropping trailing empty rows and columns.

    Raises:
        InvalidInputError: The table has far more cells than any form.
    """
    height = max((at + 1 for at, row in enumerate(rows) if any(row)), default=0)
    width = max(
        (at + 1 for row in rows for at, text in enumerate(row) if text), default=0
    )
    if height * width > _MAX_CELLS:
        raise file_error(f"A form can't have {height:,} rows and {width:,} columns.")
    return list(zip_longest(*(row[:width] for row in rows[:height]), fillvalue=""))


def _most_labels(
    lines: Iterable[Sequence[str]], is_name: Callable[[str], bool]
) -> tuple[int, int]:
    """Return the index of the line with the most labels, and their count."""
    counts = [sum(map(is_name, cells)) for cells in lines]
    return (counts.index(max(counts)), max(counts)) if counts else (0, 0)


# Spreadsheets treat a cell that starts with one of these as a formula
# (https://owasp.org/www-community/attacks/CSV_Injection). In locales with a semicolon
# or tab separator they may split our cells there, so text after a separator or line
# break is guarded too. Some spreadsheets also fold whitespace and full-width
# characters.
_SPACE = r"[^\S\t\r\n]*"
_FORMULA = re.compile(
    rf"(^|[,;\t\r\n])({_SPACE}(?:\"{_SPACE})?)(?=[=+\-@\t\r\uff1d\uff0b\uff0d\uff20])"
)
_GUARDED = re.compile(_FORMULA.pattern.replace("(?=", "'(?="))


def cell(value: Any) -> str:
    """Format a value as cell text, guarded against formula injection."""
    if value is None:
        return ""
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, list) and all(isinstance(item, str) for item in value):
        value = "; ".join(value)
    if isinstance(value, list | Mapping):
        value = json.dumps(value, ensure_ascii=False)
    return _FORMULA.sub(r"\1\2'", str(value))


def remove_formula_guard(text: str) -> str:
    """Remove the formula guard that ``cell`` adds."""
    return _GUARDED.sub(r"\1\2", text)

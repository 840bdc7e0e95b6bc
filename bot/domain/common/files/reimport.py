"""Detects the edits in an exported table that has been through a spreadsheet.

Only real edits count: a cell whose date format or encoding was changed by the
spreadsheet is treated as unchanged, so a round trip loses nothing.
"""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from bot.domain.common import dates
from bot.domain.common.dates.cells import AmbiguousDateError
from bot.domain.common.errors import InvalidInputError, file_error
from bot.domain.common.files import tables
from bot.domain.common.files.encodings import CODE_PAGES, decode
from bot.domain.common.files.file_positions import FilePosition, FileProblem, RawAnswer
from bot.domain.common.files.tables import cell, remove_formula_guard
from bot.domain.common.text import digest, normalise

# The column that identifies which version of a record a row was exported from.
VERSION = "Version"
# A record's cells as they would be exported now, by column name.
Cells = Mapping[str, str]
_SAVE_AS = "Please save the spreadsheet as CSV UTF-8 (.csv)."
_SAMPLE_SIZE = 4000
_CELLS = re.compile(r"[\",;\t|]+")


@dataclass(frozen=True, slots=True, kw_only=True)
class EditedRow:
    """A row's edited cells by column; a new record has no ``name`` yet."""

    name: str
    position: FilePosition
    edits: Mapping[str, RawAnswer]
    original: Cells
    is_stale: bool = False

    def cells(self, columns: Collection[str]) -> Mapping[str, tuple[str, str]]:
        """Return the old and new values of the edited cells in these columns."""
        return {
            header: (self.original.get(header, ""), answer.text)
            for header, answer in self.edits.items()
            if header in columns
        }


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordChange:
    """A change to one record: its new ``values`` by attribute.

    ``record`` is the existing record, or None for a new one. ``cells`` holds the old
    and new value of each edited column.
    """

    title: str
    values: Mapping[str, Any]
    cells: Mapping[str, tuple[str, str]]
    record: Any = None

    @property
    def digest(self) -> str:
        """The idempotency key of a new record, so that the same row is added once."""
        return digest(repr(self.values))


@dataclass(frozen=True, slots=True, kw_only=True)
class TableReimport:
    """A parsed table; nothing may be saved if it has any problem."""

    changes: Sequence[RecordChange] = ()
    problems: Sequence[FileProblem] = ()
    notes: Sequence[str] = ()


def is_table(data: bytes, columns: Sequence[str]) -> bool:
    """Whether a file starts with a header row of these columns, in any encoding."""
    start = data[:_SAMPLE_SIZE].replace(b"\0", b"").decode("ascii", "ignore")
    lines = ({*_CELLS.split(line)} for line in start.splitlines())
    return any(columns[0] in cells and cells & {*columns[1:]} for cells in lines)


def read(
    data: bytes, columns: Sequence[str], exported: Mapping[str, Cells]
) -> Sequence[EditedRow]:
    """Return the rows with their edits; ``exported`` holds the records by reference.

    The first column identifies the record. If the encoding is unclear, the code page
    that yields the fewest edits is used.

    Raises:
        InvalidInputError: The file is not such a table.
    """
    decoded = decode(data, _SAVE_AS)
    candidates = [_rows(decoded.text, columns, exported)]
    for page in CODE_PAGES if decoded.code_page else ():
        with suppress(InvalidInputError):
            text = decode(data, _SAVE_AS, page=page).text
            candidates.append(_rows(text, columns, exported))
    return min(candidates, key=lambda rows: sum(len(row.edits) for row in rows))


def _rows(
    text: str, columns: Sequence[str], exported: Mapping[str, Cells]
) -> Sequence[EditedRow]:
    table = tables.read(text, lambda name: name.strip() in columns)
    if table.broken_row is not None:
        raise file_error(
            f"A quotation mark is missing in or after row {table.broken_row + 1}. "
            f"{_SAVE_AS}"
        )
    headers = [line[table.label_column].strip() if line else "" for line in table.rows]
    if columns[0] not in headers:
        raise file_error(
            f"The “{columns[0]}” column is missing. I need it to identify each row."
        )
    rows: dict[str, EditedRow] = {}
    for at in range(table.label_column + 1, max(map(len, table.rows))):
        cells = {
            header: RawAnswer(
                FilePosition(at + 1, table.cell(index, at)),
                remove_formula_guard(line[at]),
            )
            for index, (header, line) in enumerate(
                zip(headers, table.rows, strict=True)
            )
            if header in columns and at < len(line)
        }
        if any(answer.text.strip() for answer in cells.values()):
            row = _row(cells, columns[0], exported)
            if row.name in rows:
                raise file_error(f"{row.name} appears twice.")
            rows[row.name or str(row.position)] = row
    return [*rows.values()]


def _row(
    cells: Mapping[str, RawAnswer], first: str, exported: Mapping[str, Cells]
) -> EditedRow:
    position, name = cells[first]
    name = name.strip().upper()
    if name and name not in exported:
        message = f"{position}: I can't find “{name}”, or you don't have access to it. "
        raise file_error(f"{message}To add a new entry, leave this cell empty.")
    before = exported.get(name, {})
    version = cells.get(VERSION, RawAnswer(position, "")).text.strip()
    return EditedRow(
        name=name,
        position=position,
        edits={
            header: answer
            for header, answer in cells.items()
            if header not in {first, VERSION}
            and not _is_same(
                answer.text, remove_formula_guard(cell(before.get(header, "")))
            )
        },
        original=before,
        is_stale=bool(name and version) and version != before[VERSION],
    )


def _is_same(text: str, exported: str) -> bool:
    """Whether a cell is unchanged, allowing for spreadsheets reformatting dates."""
    if normalise(text) == normalise(exported):
        return True
    if not text.strip() or dates.first_day(exported) is None:
        return False
    try:
        return dates.parse_partial(text) == exported
    except AmbiguousDateError as error:  # accept either reading of 03/04/2021
        return exported in error.readings
    except ValueError:
        return False


def ignored_edit_notes(
    rows: Iterable[EditedRow], importable: Collection[str], elsewhere: str
) -> Sequence[str]:
    """Explain which edits are ignored; ``elsewhere`` says where to make them."""
    notes = []
    for row in rows:
        others = [header for header in row.edits if header not in importable]
        if row.is_stale and len(others) < len(row.edits):
            notes.append(
                f"{row.name} has changed since this spreadsheet was exported, so I've "
                "skipped it. Export a new spreadsheet to edit it."
            )
        elif row.name and others and not row.is_stale:
            notes.append(
                f"{row.name}: changes to {', '.join(others)} weren't imported; "
                f"{elsewhere}"
            )
    return notes

"""Read an Excel workbook's sheets as the text that Excel displays."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from importlib import import_module
from io import BytesIO
from typing import Any

from bot.documents.archive import OfficeArchive
from bot.documents.blocks import require_size
from bot.domain.common.errors import file_error
from bot.domain.common.files.documents import Document
from bot.domain.imports.spreadsheets import markup
from bot.domain.imports.spreadsheets.detection import (
    MAX_COLUMNS,
    MAX_LINES,
    SheetGrid,
    too_large_error,
)

# Excel escapes characters that XML cannot contain, e.g. _x000D_.
_ESCAPED = re.compile(r"_x([0-9A-Fa-f]{4})_")
_HYPERLINK = re.compile(
    r'=HYPERLINK\(\s*"([^"]+)"(?:\s*[,;]\s*"([^"]*)")?', re.IGNORECASE
)
_UNIT = re.compile(r"[€£%]|zł|Kč|\b[A-Z]{3}\b|(?<!\[)\$")
_MAX_LISTED = 10
_MAX_UNZIPPED_BYTES = 10_000_000
# openpyxl creates every cell of a range: A1:Z100000 is ten bytes but 2.6 million cells.
_MAX_MERGED_CELLS = 200_000
# openpyxl needs about 1 kB for each of these elements.
_OBJECT = re.compile(rb"<(?:\w+:)?(?:c|row|r|xf|font)[\s/>]")
_MAX_OBJECTS = 250_000
_RANGE = re.compile(
    rb"<(?:\w+:)?(?:mergeCell|hyperlink)\s[^<]*?ref\s*=\s*[\"']([^\"']+)"
)


@dataclass(frozen=True, kw_only=True)
class Workbook(Document):
    """An Excel workbook, which has sheets instead of text."""

    sheets: tuple[SheetGrid, ...]


def read_workbook(archive: OfficeArchive) -> Workbook:
    """Return a workbook's sheets.

    Raises:
        InvalidInputError: It has too many cells.
    """
    _require_small(archive)
    return Workbook(sheets=tuple(sheets(archive.data)))


def _require_small(archive: OfficeArchive) -> None:
    """Reject files that expand when read: zip bombs and huge cell ranges."""
    require_size(archive.unzipped_size, _MAX_UNZIPPED_BYTES, "When unzipped, this file")
    cell_range = import_module("openpyxl.worksheet.cell_range").CellRange
    objects = 0
    merged = 0
    for content in map(archive.read, archive.names):
        objects += sum(1 for _ in _OBJECT.finditer(content))
        for reference in _RANGE.findall(content):
            size = cell_range(reference.decode()).size
            merged += size["rows"] * size["columns"]
    if merged > _MAX_MERGED_CELLS:
        raise file_error(
            "This file has too many merged or linked cells. Please send it in parts."
        )
    if objects > _MAX_OBJECTS:
        raise file_error("This file has too many cells. Please send it in parts.")


def sheets(data: bytes) -> Iterator[SheetGrid]:
    """Yield the sheets; hidden content is skipped and mentioned in the notes."""
    load = import_module("openpyxl").load_workbook
    values = load(BytesIO(data), data_only=True, rich_text=True)
    formulas = load(BytesIO(data))
    for sheet in values.worksheets:
        if sheet.sheet_state == "visible":
            yield _sheet(sheet, formulas[sheet.title])
        else:
            yield SheetGrid(
                rows=[], notes=[f"The hidden sheet “{sheet.title}” was skipped."]
            )


def _sheet(sheet: Any, formulas: Any) -> SheetGrid:
    # Visit only existing cells: a sheet may be formatted down to its millionth row.
    cells = formulas._cells  # noqa: SLF001
    used = [at for at, cell in cells.items() if cell.value is not None]
    height = max((row for row, _ in used), default=0)
    width = max((column for _, column in used), default=0)
    if height > MAX_LINES or width > MAX_COLUMNS:
        raise too_large_error(rows=height, columns=width)
    rows = [[""] * width for _ in range(height)]
    unknown = []
    for row, column in used:
        cell = sheet.cell(row, column)
        formula = cells[row, column].value
        link = _HYPERLINK.match(formula) if isinstance(formula, str) else None
        if link:
            text = _text(cell) or link[2] or link[1]
            rows[row - 1][column - 1] = markup.with_link(text, link[1])
        elif cell.data_type == "e" or (cell.value is None and cell.data_type == "n"):
            unknown.append(cell.coordinate)
        else:
            url = cell.hyperlink.target if cell.hyperlink else ""
            rows[row - 1][column - 1] = markup.with_link(_text(cell), url or "")
    _fill_merged_rows(sheet, rows, width)
    hidden = _hidden_columns(sheet, width)
    has_drawings = sheet._images or sheet._charts  # noqa: SLF001
    skipped = {
        "Formulas without a result": unknown,
        "Hidden columns": _column_names(rows, hidden),
        "Cell comments": [cell.coordinate for cell in cells.values() if cell.comment],
        "Images and charts": [sheet.title] if has_drawings else [],
    }
    visible = [at for at in range(width) if at not in hidden]
    return SheetGrid(
        rows=[[row[at] for at in visible] for row in rows],
        name=sheet.title,
        hidden={at for at, dim in sheet.row_dimensions.items() if dim.hidden},
        notes=[_skipped_note(label, refs) for label, refs in skipped.items() if refs],
    )


def _fill_merged_rows(sheet: Any, rows: list[list[str]], width: int) -> None:
    """Copy the text of each merged cell to all the rows that it spans."""
    for area in sheet.merged_cells.ranges:
        if area.min_col > width:
            continue
        column = area.min_col - 1
        for row in rows[area.min_row : area.max_row]:
            row[column] = rows[area.min_row - 1][column]


def _column_names(rows: list[list[str]], columns: set[int]) -> list[str]:
    """Return the first text of each column that has one, in quotation marks."""
    names = []
    for at in sorted(columns):
        first = next((row[at] for row in rows if row[at]), "")
        if first:
            names.append(f"“{first[:40]}”")
    return names


def _skipped_note(label: str, refs: list[str]) -> str:
    listed = ", ".join(refs[:_MAX_LISTED])
    if len(refs) > _MAX_LISTED:
        listed += f" and {len(refs) - _MAX_LISTED} more"
    return f"{label} were skipped: {listed}."


def _hidden_columns(sheet: Any, width: int) -> set[int]:
    hidden: set[int] = set()
    for group in sheet.column_dimensions.values():
        if group.hidden and group.min:
            hidden.update(range(group.min - 1, min(group.max, width)))
    return hidden


def _text(cell: Any) -> str:
    if cell.value is None:
        return ""
    if isinstance(cell.value, list):  # rich text: each run has its own font
        parts = [
            (str(run), run.font.strike if hasattr(run, "font") else cell.font.strike)
            for run in cell.value
        ]
    else:
        parts = [(_display_value(cell.value, cell.number_format), cell.font.strike)]
    texts = (
        (_ESCAPED.sub(lambda code: chr(int(code[1], 16)), text), is_struck)
        for text, is_struck in parts
    )
    return "".join(
        markup.strike_through(text) if is_struck else text for text, is_struck in texts
    )


def _display_value(value: Any, number_format: str) -> str:
    """Format a value as Excel displays it: Mar-21 is a month, and 5 may be 5 €."""
    if isinstance(value, datetime | time):
        return _format_datetime(
            value, re.sub(r'"[^"]*"|\[[^\]]*\]', "", number_format[:100]).lower()
        )
    if isinstance(value, timedelta):
        hours, minutes = divmod(round(value.total_seconds() / 60), 60)
        return f"{hours}:{minutes:02}"
    if isinstance(value, int | float) and not isinstance(value, bool):
        unit = _UNIT.search(number_format)
        number = value * (100 if "%" in number_format else 1)
        # Only an unformatted date or time needs more than two decimals.
        is_exact = unit or round(number, 2) == number or number_format != "General"
        text = f"{number:.2f}".removesuffix(".00") if is_exact else f"{number:.6f}"
        return f"{text} {unit[0]}" if unit else text
    return str(value)


def _format_datetime(value: datetime | time, number_format: str) -> str:
    if isinstance(value, time):
        value = datetime.combine(date.min, value)
        number_format = "h"
    value += timedelta(seconds=1)  # time arithmetic can yield 13:59:59.999
    if "d" in number_format:
        return f"{value:%Y-%m-%d %H:%M}".removesuffix(" 00:00")
    return f"{value:%H:%M}" if "h" in number_format else f"{value:%B %Y}"

"""Opens what people bring tables and forms in: Excel, Word, CSV in any encoding."""

import re
import zlib
from collections.abc import Iterator, Sequence
from datetime import datetime, time
from functools import lru_cache
from importlib import import_module
from io import BytesIO
from typing import Any
from zipfile import BadZipFile, ZipFile

from bot.domain import returned
from bot.domain.encodings import PAGES, decode
from bot.domain.errors import ConvenorError, InvalidInputError
from bot.domain.practices.outside import markdown
from bot.domain.practices.outside.answers import find, known_by
from bot.domain.spreadsheets import finding
from bot.domain.spreadsheets.finding import MOST_COLUMNS, MOST_ROWS, TOO_LARGE, Sheet
from templates.actions import files as action_tables
from templates.documents.pages import Element, read_tree
from templates.documents.word import MAIN, is_packed, require_available, snapshot_of
from templates.practices import files as practice_tables
from templates.practices import forms_outside

ENDINGS = ("xlsx", "docx")
_UNPACKED, _TEXT, _MERGED = 10_000_000, 2_000_000, 200_000
_SAVE_AS = "Please save it as .xlsx, .docx or .csv, without a password."
_DAMAGED = (
    BadZipFile,
    zlib.error,
    LookupError,
    ValueError,
    TypeError,
    OSError,
    SyntaxError,
    RuntimeError,
)
_RANGE = re.compile(
    rb"<(?:\w+:)?(?:mergeCell|hyperlink)\s[^>]*?ref\s*=\s*[\"']([^\"']+)"
)
_NUMBERED = re.compile(r"[AP]-\d+", re.IGNORECASE)
# So many of its questions make a table the group's own form: downwards, and across.
_DOWN, _ACROSS = 3, 15
_FORM_LINES, _FORM_QUESTIONS = 300, 5
_INTRODUCTION, _FEW = 250, 3


def is_table(data: bytes) -> bool:
    """Whether a file is a table of people's own, or has to be told why it is none."""
    if is_packed(data):
        return not snapshot_of(data) and _is_mostly_tables(data)
    try:
        (sheet,) = sheets(data)
    except ConvenorError:
        return False
    first = sheet.rows[:50]
    begins = "".join(cell for row in first for cell in row).lstrip()
    lines = [" ".join(each) for each in sheet.rows[:_FORM_LINES]]
    if begins.startswith(("{", "---")) or _questions_in(lines) > 1:
        return False
    looked_at = Sheet(rows=[row[:MOST_COLUMNS] for row in first])
    return not _is_ours(sheet) and bool(finding.tables_in(looked_at, {}))


def _is_mostly_tables(data: bytes) -> bool:
    """Whether it is a workbook, or a Word file with little text around its tables."""
    try:
        with ZipFile(BytesIO(data)) as file:
            parts = file.namelist()
        if MAIN not in parts:
            return not any(name.startswith("ppt/") for name in parts)
        found = sheets(data)
        inside = sum(len(cell) for each in found for row in each.rows for cell in row)
        around = [e.text() for e in _document(data).elements() if e.tag != "table"]
        has_records = any(finding.tables_in(each, {}) for each in found)
    except ConvenorError:
        return False
    except _DAMAGED:
        return True  # an old or protected workbook: its reader says what to do
    # A title, a sentence or two of introduction and a footnote are no prose.
    is_short = sum(map(len, around)) <= _INTRODUCTION and sum(map(bool, around)) <= _FEW
    return has_records and (is_short or sum(map(len, around)) <= inside / 5)


def is_form(data: bytes) -> bool:
    """Whether a text or CSV file is our own practice form for people without Slack."""
    if is_packed(data):
        return False
    try:
        (sheet,) = sheets(data)
    except ConvenorError:
        return False
    lines = decode(data, _SAVE_AS).text.split("\n", _FORM_LINES)
    return _is_form(lines) or _has_form_layout(sheet)


def as_written(name: str, data: bytes) -> tuple[str, bytes]:
    """Return a form or table of the bot's own as text, where Word or Excel saved it."""
    if not data.startswith(b"PK") or snapshot_of(data):
        return name, data
    try:
        if own := next(filter(_is_ours, sheets(data)), None):
            return f"{name}.csv", own.as_csv
        lines = [*_paragraphs(_document(data))] if MAIN.encode() in data else []
    except (ConvenorError, *_DAMAGED):
        return name, data  # whoever reads it says why
    return (
        (f"{name}.md", "\n\n".join(lines).encode()) if _is_form(lines) else (name, data)
    )


@lru_cache(maxsize=1)
def sheets(data: bytes, page: str | None = None) -> Sequence[Sheet]:
    """Return the sheets of a workbook, the tables of a document, or a text as one.

    Raises:
        InvalidInputError: it cannot be opened, or is too large.
    """
    if not is_packed(data):
        if len(data) > _TEXT:
            raise InvalidInputError({"file": TOO_LARGE})
        found = decode(data, _SAVE_AS, page=page)
        said = "I took the letters for {}. If “{}” is wrong, please save it as .xlsx."
        notes = [said.format(PAGES[e.page], e.word) for e in [found.way] if e]
        return [Sheet(rows=finding.sheet_of(found.text).rows, notes=notes)]
    try:
        with ZipFile(BytesIO(data)) as file:
            _require_small(file)
            is_word = MAIN in file.namelist()
        return [
            *(map(_table, _document(data).find("table")) if is_word else _book(data))
        ]
    except _DAMAGED:
        raise InvalidInputError({"file": f"I cannot open this. {_SAVE_AS}"}) from None


def _require_small(file: ZipFile) -> None:
    """Refuse what grows while it is read: packed text, ranges of countless cells."""
    if sum(each.file_size for each in file.infolist()) > _UNPACKED:
        raise InvalidInputError({"file": f"Unpacked it is too large. {TOO_LARGE}"})
    area = import_module("openpyxl.worksheet.cell_range").CellRange
    ranges = (
        each for name in file.namelist() for each in _RANGE.findall(file.read(name))
    )
    sizes = (area(each.decode()).size for each in ranges)
    if sum(each["rows"] * each["columns"] for each in sizes) > _MERGED:
        raise InvalidInputError({"file": TOO_LARGE})


def _has_form_layout(sheet: Sheet) -> bool:
    """Whether the form's questions run down one of the first columns, or across."""
    known = known_by(forms_outside.questions(()))
    asks = [
        {at for at, e in enumerate(row[:MOST_COLUMNS]) if find(e[:100], known)}
        for row in sheet.rows[:100]
    ]
    down = (sum(at in row for row in asks) for at in range(_DOWN + 1))
    return max(down) >= _DOWN or max(map(len, asks), default=0) >= _ACROSS


def _is_ours(sheet: Sheet) -> bool:
    rows = sheet.rows[:100]
    cells = {each.strip() for row in rows for each in row}
    is_numbered = returned.VERSION in cells or any(map(_NUMBERED.fullmatch, cells))
    own = (practice_tables.COLUMNS, action_tables.COLUMNS)
    return _has_form_layout(sheet) or any(
        e[0] in cells and (is_numbered or e[1] in cells) and not _has_words(rows, e[0])
        for e in own
    )


def _has_words(rows: Sequence[Sequence[str]], heading: str) -> bool:
    """Whether a column has titles, where the bot's table of that name has numbers."""
    at = next((row.index(heading) for row in rows if heading in row), 0)
    return not any(
        _NUMBERED.fullmatch(e) for row in rows for e in row[at : at + 1]
    ) and any(e not in {"", heading} for row in rows for e in row[at : at + 1])


def _questions_in(lines: Sequence[str]) -> int:
    known = known_by(forms_outside.questions(()))
    asked = (find(each[:100], known) for each in lines[:_FORM_LINES])
    return len({each.name for each in asked if each})


def _is_form(lines: Sequence[str]) -> bool:
    """Whether the lines have many of the form's questions, or its title or hints."""
    is_marked = any(
        line.strip().lower() == f"# {markdown.BEGIN}".lower()
        or line.lstrip().startswith(markdown.HELP)
        for line in lines[:_FORM_LINES]
    )
    return _questions_in(lines) >= (1 if is_marked else _FORM_QUESTIONS)


def _document(data: bytes) -> Element:
    require_available()
    read = import_module("mammoth").convert_to_html(
        BytesIO(data), convert_image=lambda _: [], include_embedded_style_map=False
    )
    return read_tree(read.value.replace("<br />", "\n"))


def _paragraphs(root: Element) -> Iterator[str]:
    """Yield a form as Markdown; a question is one whatever style it was given."""
    known = known_by(forms_outside.questions(()))
    for each in root.find("p", "li", "h1", "h2", "h3", "h4"):
        text, sign = each.text(), {"li": "- ", "h1": "# "}.get(each.tag, "")
        yield f"## {text.lstrip('# ')}" if find(text[:100], known) else sign + text


def _table(table: Element) -> Sheet:
    rows, below = list[list[str]](), dict[tuple[int, int], str]()
    for at, line in enumerate(table.find("tr")):
        row: list[str] = []
        for cell in (*line.elements(), Element("td")):
            while (at, len(row)) in below:
                row.append(below[at, len(row)])
            text = (
                "\n".join(each.text() for each in cell.find("p", "li")) or cell.text()
            )
            high, wide = (
                int(cell.attributes.get(e, 1)) for e in ("rowspan", "colspan")
            )
            below |= {(at + more, len(row)): text for more in range(1, high)}
            row += [text, *[""] * (min(wide, MOST_COLUMNS) - 1)]
        rows.append(row)
    return Sheet(rows=rows)


def _book(data: bytes) -> Iterator[Sheet]:
    load = import_module("openpyxl").load_workbook
    values, formulas = (load(BytesIO(data), data_only=each) for each in (True, False))
    for sheet in values.worksheets:
        if sheet.sheet_state != "visible":
            yield Sheet(rows=[], notes=[f"The hidden sheet “{sheet.title}” stays out."])
        else:
            yield _sheet(sheet, formulas[sheet.title])


def _sheet(sheet: Any, formulas: Any) -> Sheet:
    # Only the cells that there are: a sheet may be formatted down to its millionth row.
    used = [at for at, e in formulas._cells.items() if e.value is not None]  # noqa: SLF001
    height, width = (max((at[way] for at in used), default=0) for way in (0, 1))
    if height > 2 * MOST_ROWS or width > MOST_COLUMNS:
        raise InvalidInputError({"file": TOO_LARGE})
    rows, unknown = [[""] * width for _ in range(height)], []
    for row, column in used:
        cell = sheet.cell(row, column)
        if cell.data_type == "e" or (cell.value is None and cell.data_type == "n"):
            unknown.append(cell.coordinate)
        elif cell.value is not None:
            rows[row - 1][column - 1] = _shown(cell)
    for area in sheet.merged_cells.ranges:  # it speaks for each of its rows
        for line in rows[area.min_row : area.max_row] if area.min_col <= width else ():
            line[area.min_col - 1] = rows[area.min_row - 1][area.min_col - 1]
    said = f"Formulas without a result stay out: {', '.join(unknown[:10])}."
    hidden = {at for at, each in sheet.row_dimensions.items() if each.hidden}
    return Sheet(
        rows=rows, name=sheet.title, hidden=hidden, notes=[said] * bool(unknown)
    )


def _shown(cell: Any) -> str:
    """Return a cell as exact as it is shown: Mar-21 is a month, and 5 may be 5 €."""
    value, form = cell.value, cell.number_format
    if isinstance(value, datetime):
        return (
            f"{value:%Y-%m-%d %H:%M}".removesuffix(" 00:00")
            if "d" in form.lower()
            else f"{value:%B %Y}"
        )
    if isinstance(value, time):
        return f"{value:%H:%M}"
    if isinstance(value, int | float) and not isinstance(value, bool):
        unit = re.search(r"[€£%]|zł|Kč|\b[A-Z]{3}\b", form)
        number = f"{value * (100 if '%' in form else 1):.2f}".removesuffix(".00")
        return f"{number} {unit[0]}" if unit else number
    return str(value)

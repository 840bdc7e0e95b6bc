"""Run the table detection on each sheet of an uploaded file.

This runs in a child process, so it imports neither the services nor the database.
"""

from collections.abc import Sequence
from itertools import chain

from bot.domain.common.errors import InvalidInputError
from bot.domain.imports.spreadsheets.columns import ColumnMapping
from bot.domain.imports.spreadsheets.detection import (
    MAX_ROWS,
    DetectedTable,
    detect_tables,
    too_large_error,
)
from bot.sandbox import isolated
from bot.uploads import workbooks
from templates.practices import offline_form as offline_form_views

_NO_TABLE = (
    "I can't find a table here. It needs headings such as Title, Country or Date, and "
    "at least one row below them."
)


@isolated
def read(
    data: bytes, mapping: ColumnMapping | None = None, page: str | None = None
) -> tuple[Sequence[DetectedTable], Sequence[str]]:
    """Return a file's tables, and notes about its other content.

    Raises:
        InvalidInputError: The file has no table, or too many rows.
    """
    questions = offline_form_views.questions(())
    labels = {label: q.name for q in questions for label in q.all_labels}
    tables = list[DetectedTable]()
    notes = list[str]()
    for sheet in workbooks.sheets(data, page):
        detected = detect_tables(sheet, labels, mapping)
        tables += detected
        notes += sheet.notes
        cells = chain.from_iterable(sheet.rows)
        first = next(filter(None, cells), "")
        if first and not detected:
            name = sheet.name or first[:40]
            notes.append(f"I skipped “{name}” because I can't find any headings in it.")
    if not tables:
        raise InvalidInputError({"file": _NO_TABLE})
    if (rows := sum(len(table.rows) for table in tables)) > MAX_ROWS:
        raise too_large_error(rows=rows)
    return tables, notes

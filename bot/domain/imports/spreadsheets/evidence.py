"""Decides whether a text is clearly a table, and not prose with a few commas."""

from collections import Counter

from bot.domain.imports.spreadsheets.detection import (
    DetectedTable,
    SheetGrid,
    detect_tables,
    parse_sheet,
)

_SAMPLE_LENGTH = 50_000
_SAMPLE_ROWS = 50
# One word such as "date" can stand between two commas of any sentence.
_MIN_KNOWN_HEADINGS = 2
# A longer cell is a clause that happens to contain such a word.
_MAX_HEADING_WORDS = 6
# Notes that contain a small table are still notes, but a table may have a title.
_MIN_SHARE_OF_TEXT = 0.6
# Prose has commas too, but not the same number on most lines.
_MIN_SHARE_OF_EVEN_ROWS = 0.75
# In prose, many lines have no comma at all.
_MAX_TITLE_LINES = 3
_MAX_SHARE_OF_SUBHEADINGS = 0.3
_SENTENCE_ENDS = (".", "!", ",", ";")


def is_clearly_a_table(text: str) -> bool:
    """Whether most of a text is in cells.

    Tabs and bars are only used for cells. With commas or semicolons, the rows must
    also have the same number of cells, under headings that are recognised.
    """
    sample = text[:_SAMPLE_LENGTH]
    rows = parse_sheet(sample).rows[:_SAMPLE_ROWS]
    wide = [row for row in rows if len(row) > 1]
    total = sum(len(cell) for row in rows for cell in row)
    in_cells = sum(len(cell) for row in wide for cell in row)
    if not wide or in_cells < total * _MIN_SHARE_OF_TEXT:
        return False
    if max(sample.count("\t"), sample.count("|")) >= len(wide):
        return True
    without_cells = sum(len(row) == 1 for row in rows)
    if without_cells > max(_MAX_TITLE_LINES, len(wide) * _MAX_SHARE_OF_SUBHEADINGS):
        return False
    _, even_rows = Counter(map(len, wide)).most_common(1)[0]
    if even_rows < len(wide) * _MIN_SHARE_OF_EVEN_ROWS:
        return False
    return any(map(_has_clear_headings, detect_tables(SheetGrid(rows=rows), {})))


def _has_clear_headings(table: DetectedTable) -> bool:
    headings = [column.heading for column in table.columns if column.heading]
    known = sum(
        len(column.heading.split()) <= _MAX_HEADING_WORDS
        for column in table.columns
        if column.key and not column.is_guess
    )
    return known >= _MIN_KNOWN_HEADINGS and not headings[-1].endswith(_SENTENCE_ENDS)

"""Open and classify uploaded tables and forms: Excel, Word, or CSV in any encoding."""

import re
from collections.abc import Iterator, Sequence

from bot.documents import open_file, read_document
from bot.documents.archive import is_office_file
from bot.documents.blocks import require_size
from bot.documents.excel import Workbook
from bot.documents.word.document import WordDocument
from bot.domain.common.errors import ConvenorError, InvalidInputError
from bot.domain.common.files import reimport
from bot.domain.common.files.encodings import CODE_PAGES, decode
from bot.domain.group.themes import DEFAULT_THEMES
from bot.domain.imports.spreadsheets import detection
from bot.domain.imports.spreadsheets.detection import MAX_COLUMNS, SheetGrid
from bot.domain.practices import offline_form
from bot.domain.practices.extraction.tables import is_fact_sheet
from bot.domain.practices.extraction.vocabulary import topic_of
from bot.domain.practices.offline_form import markdown
from bot.domain.practices.offline_form.answers import find_question, index_questions
from bot.domain.whitepaper.markup.markers import MAX_BYTES
from bot.paper_import.word.bookmarks import snapshot_of
from bot.sandbox import isolated
from templates.actions import files as action_files
from templates.practices import exports as practice_exports
from templates.practices import offline_form as offline_form_views

_MAX_TEXT_BYTES = 2_000_000
_HEAD = 200_000
_SAVE_AS = "Please save it as .xlsx, .docx or .csv, without a password."
_REFERENCE = re.compile(r"[AP]-\d+", re.IGNORECASE)
# How many form questions identify a table as the practice form: in a column, and in a
# row.
_MIN_COLUMN_QUESTIONS = 3
_MIN_ROW_QUESTIONS = 15
_FORM_LINES = 300
# Any text about a project may have a few of the form's labels, such as "Title".
_FORM_QUESTIONS = 5
_MAX_INTRO_LENGTH = 250
_MAX_INTRO_PARAGRAPHS = 3


@isolated
def is_table(data: bytes) -> bool:
    """Return whether a file should go to the table importer, if only to be rejected."""
    if is_office_file(data):
        file = open_file("", data)
        return not snapshot_of(file) and _is_mostly_tables(file)
    try:
        # The start is enough to classify it; the importer then rejects an oversized
        # file.
        end = data.rfind(b"\n", 0, _HEAD) if len(data) > _MAX_TEXT_BYTES else len(data)
        (sheet,) = sheets(data[: max(end, 0)])
    except ConvenorError:
        return False
    first = sheet.rows[:50]
    start = "".join(cell for row in first for cell in row).lstrip()
    lines = [" ".join(row) for row in sheet.rows[:_FORM_LINES]]
    if start.startswith(("{", "---")) or _count_questions(lines) > 1:
        return False
    sample = SheetGrid(rows=[row[:MAX_COLUMNS] for row in first])
    return not _is_own_export(sheet) and bool(detection.detect_tables(sample, {}))


def _is_mostly_tables(data: bytes) -> bool:
    """Return whether a file is a workbook, or a Word file that is mostly tables."""
    file = open_file("", data)
    if file.problem:
        return True  # perhaps an old or protected workbook: the importer explains it
    document = file.document
    if not isinstance(document, WordDocument):
        return isinstance(document, Workbook)
    try:
        tables = sheets(file)
        lists = (table for table in tables if not is_fact_sheet(table.rows))
        has_records = any(detection.detect_tables(table, {}) for table in lists)
    except ConvenorError:
        return False
    table_size = sum(len(cell) for s in tables for row in s.rows for cell in row)
    prose = document.prose()
    # A title, a short introduction and a footnote do not count as prose.
    is_short = (
        sum(map(len, prose)) <= _MAX_INTRO_LENGTH
        and sum(map(bool, prose)) <= _MAX_INTRO_PARAGRAPHS
    )
    return has_records and (is_short or sum(map(len, prose)) <= table_size / 5)


@isolated
def is_form(data: bytes) -> bool:
    """Return whether a text or CSV file is Convenor's offline practice form."""
    if is_office_file(data):
        return False
    try:
        (sheet,) = sheets(data)
    except ConvenorError:
        return False
    lines = decode(data, _SAVE_AS).text[:_HEAD].splitlines()
    return _is_form(lines) or _has_form_layout(sheet)


def is_case_study(name: str, data: bytes) -> bool:
    """Whether a text file that resembles the offline form is someone's own text."""
    lines = decode(data, _SAVE_AS).text[:_HEAD].splitlines()
    has_columns = any("\t" in line for line in lines)
    has_headings = not has_columns and _count_questions(lines) > 1
    return has_headings and _is_case_study(name, data, lines)


def to_original_format(name: str, data: bytes) -> tuple[str, bytes]:
    """Convert a Convenor form or table saved by Word or Excel back to text.

    Any other Office file is returned opened, so that it is not parsed again.
    """
    if not data.startswith(b"PK"):
        return name, data
    file = open_file(name, data)
    if file.problem or snapshot_of(file):
        return name, file
    return _as_own_text(name, file) or (name, file)


@isolated
def _as_own_text(name: str, data: bytes) -> tuple[str, bytes] | None:
    try:
        export = next(filter(_is_own_export, sheets(data)), None)
    except ConvenorError:
        return None  # the next reader will report the error
    document = read_document(name, data)
    if export and isinstance(document, WordDocument) and _has_form_layout(export):
        cells = [cell for row in export.rows for cell in row]
        return _unless_case_study(f"{name}.csv", export.as_csv, cells)
    if export:
        return f"{name}.csv", export.as_csv
    if not isinstance(document, WordDocument) or _is_mostly_tables(data):
        return None
    lines = [*_form_lines(document)]
    if not _is_form(lines):
        return None
    return _unless_case_study(f"{name}.md", "\n\n".join(lines).encode(), lines)


def _unless_case_study(
    name: str, data: bytes, lines: Sequence[str]
) -> tuple[str, bytes] | None:
    return None if _is_case_study(name, data, lines) else (name, data)


def _is_case_study(name: str, data: bytes, lines: Sequence[str]) -> bool:
    """Whether a document only shares some headings with the offline form.

    It is read as the form only where that works, and gets more out of it.
    """
    if _has_form_marks(lines) or _count_questions(lines) >= _MIN_ROW_QUESTIONS:
        return False
    try:
        questions = offline_form_views.questions(DEFAULT_THEMES)
        form = offline_form.read(name, data, questions)
    except InvalidInputError:
        return True
    if form.problems or not all(each.content.title for each in form.practices):
        return True
    other_labels = [line for line in lines if not topic_of(line)]
    return len(form.practices) == 1 and not _count_questions(other_labels)


@isolated
def sheets(data: bytes, page: str | None = None) -> Sequence[SheetGrid]:
    """Return a workbook's sheets, a document's tables, or text as one sheet.

    Raises:
        InvalidInputError: The file cannot be opened or is too large.
    """
    require_size(len(data), MAX_BYTES if is_office_file(data) else _MAX_TEXT_BYTES)
    if not is_office_file(data):
        decoded = decode(data, _SAVE_AS, page=page)
        template = (
            "I read this file as {}. If “{}” looks wrong, please save it as .xlsx."
        )
        notes = []
        if guess := decoded.code_page:
            notes.append(template.format(CODE_PAGES[guess.page], guess.word))
        return [SheetGrid(rows=detection.parse_sheet(decoded.text).rows, notes=notes)]
    document = read_document("", data)
    if isinstance(document, Workbook):
        return document.sheets
    if isinstance(document, WordDocument):
        return document.tables()
    raise InvalidInputError({"file": f"I can't find a table in this file. {_SAVE_AS}"})


def _has_form_layout(sheet: SheetGrid) -> bool:
    """Return whether the form's questions run down an early column or along a row."""
    questions = index_questions(offline_form_views.questions(()))
    question_columns = []
    for row in sheet.rows[:100]:
        cells = enumerate(row[:MAX_COLUMNS])
        columns = {at for at, text in cells if find_question(text[:100], questions)}
        question_columns.append(columns)
    counts = (
        sum(at in row for row in question_columns)
        for at in range(_MIN_COLUMN_QUESTIONS + 1)
    )
    return (
        max(counts) >= _MIN_COLUMN_QUESTIONS
        or max(map(len, question_columns), default=0) >= _MIN_ROW_QUESTIONS
    )


def _is_own_export(sheet: SheetGrid) -> bool:
    rows = sheet.rows[:100]
    cells = {cell.strip() for row in rows for cell in row}
    is_numbered = reimport.VERSION in cells or any(map(_REFERENCE.fullmatch, cells))
    if _has_form_layout(sheet):
        return True
    for first, second, *_ in (practice_exports.COLUMNS, action_files.COLUMNS):
        has_layout = first in cells and (is_numbered or second in cells)
        if has_layout and not _has_titles(rows, first):
            return True
    return False


def _has_titles(rows: Sequence[Sequence[str]], heading: str) -> bool:
    """Return whether a column holds titles where Convenor's export has references."""
    at = next((row.index(heading) for row in rows if heading in row), 0)
    column = [row[at] for row in rows if at < len(row)]
    if any(map(_REFERENCE.fullmatch, column)):
        return False
    return any(cell not in {"", heading} for cell in column)


def _count_questions(lines: Sequence[str]) -> int:
    questions = index_questions(offline_form_views.questions(()))
    matches = (find_question(line[:100], questions) for line in lines[:_FORM_LINES])
    return len({q.name for q in matches if q})


def _is_form(lines: Sequence[str]) -> bool:
    """Return whether the lines have the form's title or hints, or many questions."""
    return _count_questions(lines) >= (1 if _has_form_marks(lines) else _FORM_QUESTIONS)


def _has_form_marks(lines: Sequence[str]) -> bool:
    return any(
        line.strip().lower() == f"# {markdown.PRACTICE_HEADING}".lower()
        or line.lstrip().startswith(markdown.HELP)
        for line in lines[:_FORM_LINES]
    )


def _form_lines(document: WordDocument) -> Iterator[str]:
    """Yield a form as Markdown, making questions headings whatever their style."""
    questions = index_questions(offline_form_views.questions(()))
    for paragraph in document.paragraphs():
        if find_question(paragraph.text[:100], questions):
            yield f"## {paragraph.text.lstrip('# ')}"
        elif paragraph.depth:
            yield f"- {paragraph.text}"
        elif paragraph.level == 1:
            yield f"# {paragraph.text}"
        else:
            yield paragraph.text

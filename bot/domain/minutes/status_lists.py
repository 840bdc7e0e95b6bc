"""Rewrite tables and lists of how actions stand as one report per line."""

import re
from collections.abc import Iterator

from bot.domain.minutes.completion import is_unfinished, states_progress
from bot.domain.minutes.notes import tables, vocabulary
from bot.domain.minutes.notes.lines import NotesLine, read_row
from bot.domain.minutes.notes.prose import plain_lines, split_statements
from bot.domain.minutes.notes.sections import section_of
from bot.domain.minutes.notes.statuses import STATE
from bot.domain.minutes.notes.vocabulary import mentions

_STATUS = (
    rf"(?!new)(?:still |already )?(?:{STATE})"
    r"(?: actions| tasks)?(?: since(?: \w+){1,4}| so far| this month)?"
)
_CLOSED = f"{vocabulary.DONE}|{vocabulary.CANCELLED}"
_NEXT_ENTRY = re.compile(r"[,;] (?![^()]*\))")
_MAX_LINE = 500


def report_lines(text: str) -> Iterator[str]:
    """Yield the lines of notes, each with any status that its layout gives it."""
    status = ""
    is_bulleted = False
    for raw in text.split("\n"):
        line = read_row(raw[:_MAX_LINE])
        if _is_status(line.text.removesuffix(":")):
            status = line.text.removesuffix(":")
            is_bulleted = False
            continue
        if line.cells:
            yield from _row_report(line)
        if _ends_list(line, is_bulleted=is_bulleted):
            status = ""
        is_bulleted = line.is_bullet
        for plain in () if line.cells else plain_lines(raw):
            yield from [_with_status(plain, status)] if status else _entries(plain)


def _is_status(text: str) -> bool:
    return mentions(f"^{_STATUS}$", text)


def _ends_list(line: NotesLine, *, is_bulleted: bool) -> bool:
    if not line.text or line.cells or line.is_title:
        return True
    return not line.is_bullet and (is_bulleted or section_of(line.text) is not None)


def _with_status(entry: str, status: str) -> str:
    """Add its list's status to an entry, unless the entry states its own."""
    return entry if states_progress(entry) else f"{entry.rstrip('.')}: {status}"


def _entries(line: str) -> list[str]:
    """Split "Done: survey, flyer" into its entries; return any other line as it is."""
    label, _, entries = line.partition(": ")
    is_list = _is_status(label) and mentions(_CLOSED, label)
    if not is_list or is_unfinished(entries) or split_statements(entries)[1:]:
        return [line]
    return [_with_status(entry, label) for entry in _NEXT_ENTRY.split(entries)]


def _row_report(row: NotesLine) -> Iterator[str]:
    """Yield a row whose last cell says in the writer's own words how a task stands."""
    *others, last = row.cells
    is_header = len(tables.read_header(row.cells)) > 1
    is_numbered = any(cell[:1].isdigit() for cell in others[:1])
    if others and states_progress(last) and not (is_header or is_numbered):
        yield " - ".join(filter(None, row.cells))

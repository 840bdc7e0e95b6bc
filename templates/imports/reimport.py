"""Preview and result messages for a re-imported spreadsheet."""

import json
from collections.abc import Iterator, Sequence
from typing import NamedTuple, Self

from bot.domain.common.files.reimport import RecordChange, TableReimport
from templates.common.button_values import read_number, read_text
from templates.common.messages import Post, button, paragraph, read_value, truncate_list
from templates.common.text import mrkdwn, truncate

SAVE = "table_take"
_MAX_LINES = 15
_MAX_CELL = 80
_MAX_TEXT = 2900
NO_CHANGES = "This spreadsheet has no changes to import."


class ReimportButton(NamedTuple):
    """The spreadsheet that a Save button refers to, and its group."""

    file_id: str
    sig_id: int

    @classmethod
    def parse(cls, text: str) -> Self:
        """Read a value, or raise ``MalformedValueError``."""
        payload = read_value(text)
        return cls(read_text(payload.get("f")), read_number(payload.get("g")))

    def __str__(self) -> str:
        return json.dumps({"f": self.file_id, "g": self.sig_id}, separators=(",", ":"))


def preview(name: str, reimport: TableReimport, *, file_id: str, sig_id: int) -> Post:
    """Show a spreadsheet's changes, with a Save button if there are no errors."""
    lines = [mrkdwn(line) for line in _lines(reimport)]
    text = truncate("\n".join([f"*{mrkdwn(name)}*", *lines]), _MAX_TEXT)
    if reimport.problems or not reimport.changes:
        return paragraph(text)
    save = button("Save", SAVE, ReimportButton(file_id, sig_id), style="primary")
    return paragraph(text, save)


def plain_text(name: str, reimport: TableReimport) -> str:
    """Return the preview for a terminal."""
    return "\n".join([name, *(f"  {line}" for line in _lines(reimport))])


def saved(results: Sequence[str]) -> Post:
    """Report the result of each change."""
    return paragraph(truncate("\n".join(map(mrkdwn, results)), _MAX_TEXT))


def _lines(reimport: TableReimport) -> Iterator[str]:
    if reimport.problems:
        yield (
            "Nothing has been saved. Please fix the following and upload the "
            "spreadsheet again:"
        )
        yield from (f"• {problem}" for problem in reimport.problems[:_MAX_LINES])
    elif not reimport.changes:
        yield NO_CHANGES
    else:
        lines = [f"• {_describe_change(change)}" for change in reimport.changes]
        yield from truncate_list(lines, _MAX_LINES, "… and {} more.")
    yield from reimport.notes[:_MAX_LINES]


def _describe_change(change: RecordChange) -> str:
    if change.record is None:
        return f"New: {change.title}"
    changes = (
        f"{column}: {' → '.join(_short(cell) for cell in cells)}"
        for column, cells in change.cells.items()
    )
    return f"{change.title} ({'; '.join(changes)})"


def _short(text: str) -> str:
    return truncate(" ".join(text.split()), _MAX_CELL) or "(empty)"

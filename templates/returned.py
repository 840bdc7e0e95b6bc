"""Preview and result messages for a re-imported spreadsheet."""

import json
from collections.abc import Iterator, Sequence

from bot.domain.returned import Change, Returned
from templates.messages import Post, button, paragraph, some
from templates.text import cut, mrkdwn

TAKE = "table_take"
_MOST, _CELL, _SHOWN = 15, 80, 2900
NOTHING = "This spreadsheet has no changes to import."


def preview(name: str, found: Returned, *, file_id: str, sig_id: int) -> Post:
    """Show a spreadsheet's changes, with a Save button if there are no errors."""
    lines = [mrkdwn(line) for line in _lines(found)]
    text = cut("\n".join([f"*{mrkdwn(name)}*", *lines]), _SHOWN)
    if found.problems or not found.changes:
        return paragraph(text)
    value = json.dumps({"f": file_id, "g": sig_id}, separators=(",", ":"))
    save = button("Save", TAKE, value, style="primary")
    return paragraph(text, save)


def plain_text(name: str, found: Returned) -> str:
    """Return the preview for a terminal."""
    return "\n".join([name, *(f"  {line}" for line in _lines(found))])


def saved(results: Sequence[str]) -> Post:
    """Report the result of each change."""
    return paragraph(cut("\n".join(map(mrkdwn, results)), _SHOWN))


def _lines(reimport: Returned) -> Iterator[str]:
    if reimport.problems:
        yield (
            "Nothing has been saved. Please fix the following and upload the "
            "spreadsheet again:"
        )
        yield from (f"• {each}" for each in reimport.problems[:_MOST])
    elif not reimport.changes:
        yield NOTHING
    else:
        lines = [f"• {_said(each)}" for each in reimport.changes]
        yield from some(lines, _MOST, "… and {} more.")
    yield from reimport.notes[:_MOST]


def _said(change: Change) -> str:
    if change.record is None:
        return f"New: {change.title}"
    changes = (
        f"{column}: {' → '.join(_short(each) for each in cells)}"
        for column, cells in change.cells.items()
    )
    return f"{change.title} ({'; '.join(changes)})"


def _short(text: str) -> str:
    return cut(" ".join(text.split()), _CELL) or "(empty)"

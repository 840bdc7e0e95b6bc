"""Slack's table block, for the ``preferred`` form of a ``Post``.

https://docs.slack.dev/reference/block-kit/blocks/table-block
"""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Any

from slack_sdk.models.blocks import TableBlock

Element = dict[str, Any]
Cell = Sequence[Element]


def text(words: str, *, is_bold: bool = False) -> Element:
    """Return unescaped text for a cell. Slack rejects an empty one."""
    return {"type": "text", "text": words, "style": {"bold": is_bold}}


def reader_time(moment: datetime, *, is_bold: bool = False) -> Element:
    """Return a time for a cell, which Slack shows in the reader's time zone."""
    return {
        "type": "date",
        "timestamp": int(moment.timestamp()),
        "format": "{date_short}, {time}",
        "fallback": f"{moment:%-d %B %Y, %H:%M} UTC",
        "style": {"bold": is_bold},
    }


def table(headings: Sequence[str], rows: Iterable[Sequence[Cell]]) -> TableBlock:
    """Return a table with labels in its first column and figures in the others."""
    head = [[text(heading, is_bold=True)] for heading in headings]
    figures = [{"align": "center", "is_wrapped": True} for _ in headings[1:]]
    return TableBlock(
        rows=[list(map(_rich_text, row)) for row in (head, *rows)],
        column_settings=[{"is_wrapped": True}, *figures],
    )


def _rich_text(cell: Cell) -> Element:
    section = {"type": "rich_text_section", "elements": list(cell)}
    return {"type": "rich_text", "elements": [section]}

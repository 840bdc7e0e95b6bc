"""Keeps the headings, lists and tables of a text when it becomes a field."""

import math
import re
from collections.abc import Iterator, Sequence
from itertools import groupby

from bot.domain.common.files.documents import cells_of
from bot.domain.common.rich_text import (
    BlockKind,
    RichBlock,
    RichDocument,
    TextSpan,
    tidy,
)
from bot.domain.practices.extraction.outline import TextSection

_ITEM = re.compile(r"(?P<indent> *)- (?P<text>.+)")


def has_structure(sections: Sequence[TextSection]) -> bool:
    """Whether plain text would lose a heading, a table or a nested list."""
    return any(
        section.has_heading
        or section.subheadings
        or any(map(_is_laid_out, section.lines))
        for section in sections
    )


def _is_laid_out(line: str) -> bool:
    item = _ITEM.fullmatch(line)
    return bool(cells_of(line) or (item and item["indent"]))


def as_document(sections: Sequence[TextSection]) -> RichDocument:
    """Return sections as rich text, in the forms that Slack's editor can hold.

    A heading is a bold paragraph, and a table is a paragraph of ``| a | b |`` lines.
    """
    # Among marked headings, a short line is a caption or the like.
    guesses = not any(section.is_marked for section in sections)
    return tidy(
        block for section in sections for block in _blocks(section, guesses=guesses)
    )


def _blocks(section: TextSection, *, guesses: bool) -> Iterator[RichBlock]:
    lines = section.lines
    is_heading = section.has_heading if guesses else section.is_marked
    if is_heading or (section.level and section.topic):
        yield _heading(section.heading)
    elif section.heading:
        lines = section.text.split("\n")

    def kind(line: str) -> str:
        if line in section.subheadings:
            return "heading"
        if cells_of(line):
            return "table"
        return "item" if _ITEM.fullmatch(line) else "text"

    for name, group in groupby(lines, kind):
        if name == "heading":
            yield from map(_heading, group)
        elif name == "item":
            yield from (_item(match) for match in map(_ITEM.fullmatch, group) if match)
        else:
            yield RichBlock(spans=(TextSpan("\n".join(group)),))


def _heading(text: str) -> RichBlock:
    return RichBlock(spans=(TextSpan(text, bold=True),))


def _item(match: re.Match[str]) -> RichBlock:
    level = math.ceil(len(match["indent"]) / 2)
    return RichBlock(kind=BlockKind.ITEM, spans=(TextSpan(match["text"]),), level=level)

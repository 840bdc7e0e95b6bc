"""Formatted text as a list of lines, which is the unit of comparing and merging."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cache
from typing import Self

from bot.domain.common.rich_text import (
    BlockKind,
    RichBlock,
    RichDocument,
    TextSpan,
    from_markdown,
    tidy,
)
from bot.domain.whitepaper.markup import syntax

_HEADING_ID = re.compile(rf" *{syntax.ID}$", re.MULTILINE)
_INTERNAL_LINK = re.compile(r"\[([^\[\]\n]*)\]\(#[\w-]*\)")
# The line under a table's header, or an empty header.
_TABLE_RULE = re.compile(r"^\|[ :|-]+\|\n", re.MULTILINE)
_BETWEEN_ROWS = re.compile(r"(?<=\|)\n(?=\|)")
_FIELD_START = re.compile(r"\n(?<=\n\n)(?=\*\*\w)")
# Fenced code and a link's definition can reach from one field into another.
_ACROSS_FIELDS = re.compile(r"```|~~~|\]:")


@dataclass(frozen=True, slots=True)
class Line:
    """One line of a block; ``starts_block`` is false after a manual line break."""

    block: RichBlock
    starts_block: bool = True

    @property
    def text(self) -> str:
        """The text without formatting."""
        return self.block.text

    @property
    def key(self) -> str:
        """The text without spaces, which printing may change."""
        return "".join(self.text.split())

    @property
    def label(self) -> str:
        """The bold words that the line starts with, unless that is all of it."""
        first, *rest = self.block.spans or (TextSpan(""),)
        return first.text if first.bold and rest else ""

    @property
    def is_bold(self) -> bool:
        """Whether all of the text is bold."""
        return all(span.bold or span.text.isspace() for span in self.block.spans)

    def part(self, start: int, end: int) -> Self:
        """Return the characters in a range, without surrounding spaces."""
        text = self.text[start:end]
        start += len(text) - len(text.lstrip())
        end = start + len(text.strip())
        spans = self.block.spans_between(start, end)
        return self if spans == self.block.spans else self._with_spans(spans)

    def without_bold(self) -> Self:
        """Return the line with nothing in bold."""
        return self._with_spans([replace(s, bold=False) for s in self.block.spans])

    def _with_spans(self, spans: Sequence[TextSpan]) -> Self:
        return replace(self, block=replace(self.block, spans=tuple(spans)))


def printed_lines(markdown: str) -> list[Line]:
    """Parse a passage of the paper. Each row of a table becomes a line."""
    text = _INTERNAL_LINK.sub(r"\1", _HEADING_ID.sub("", markdown))
    text = _BETWEEN_ROWS.sub("  \n", _TABLE_RULE.sub("", text))
    return lines_of(from_markdown(text))


def printed_versions(*versions: str) -> list[list[Line]]:
    """Parse versions of a passage, and the fields that they share only once."""
    parse = cache(printed_lines)
    return [[line for part in _fields(v) for line in parse(part)] for v in versions]


def _fields(passage: str) -> list[str]:
    return [passage] if _ACROSS_FIELDS.search(passage) else _FIELD_START.split(passage)


def lines_of(document: RichDocument) -> list[Line]:
    """Split a document into lines."""
    lines = []
    for block in document:
        start = 0
        for text in block.text.split("\n"):
            line = Line(block, starts_block=start == 0)
            lines.append(line.part(start, start + len(text)))
            start += len(text) + 1
    return lines


def document_from(lines: Sequence[Line]) -> RichDocument:
    """Join lines into a document."""
    blocks = list[RichBlock]()
    for line in lines:
        if line.starts_block or not blocks:
            blocks.append(line.block)
        else:
            spans = (*blocks[-1].spans, TextSpan("\n"), *line.block.spans)
            blocks[-1] = replace(blocks[-1], spans=spans)
    return tidy(blocks)


def as_first(line: Line) -> Line:
    """Return a line as the start of a field, whatever preceded it in print."""
    if line.starts_block:
        return line
    return Line(replace(line.block, kind=BlockKind.PARAGRAPH))

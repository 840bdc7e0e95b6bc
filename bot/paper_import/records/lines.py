"""Formatted text as a list of lines, which is the unit of comparing and merging."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple, Self

from bot.domain.common.diff import Items, changed_ranges
from bot.domain.common.rich_text import (
    BlockKind,
    RichBlock,
    RichDocument,
    TextSpan,
    from_markdown,
    tidy,
)

_HEADING_ID = re.compile(r" *\{#[\w-]+\}$", re.MULTILINE)
_INTERNAL_LINK = re.compile(r"\[([^\[\]\n]*)\]\(#[\w-]*\)")
# The line under a table's header, or an empty header.
_TABLE_RULE = re.compile(r"^\|[ :|-]+\|\n", re.MULTILINE)
_BETWEEN_ROWS = re.compile(r"(?<=\|)\n(?=\|)")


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
        spans = []
        at = 0
        for span in self.block.spans:
            if piece := span.text[max(start - at, 0) : max(end - at, 0)]:
                spans.append(replace(span, text=piece))
            at += len(span.text)
        return self._with_spans(spans)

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


class _Change(NamedTuple):
    start: int
    end: int
    lines: Sequence[Line]

    def overlaps(self, other: "_Change") -> bool:
        is_same_place = (self.start, self.end) == (other.start, other.end)
        return is_same_place or (self.start < other.end and other.start < self.end)

    def includes(self, other: "_Change", base: Sequence[Line]) -> bool:
        """Whether it changes the same lines, and makes each of the other's changes."""
        if (self.start, self.end) != (other.start, other.end):
            return False
        old = base[self.start : self.end]
        return _word_changes(old, other.lines) <= _word_changes(old, self.lines)


def _word_changes(
    old: Sequence[Line], new: Sequence[Line]
) -> set[tuple[int, int, tuple[str, ...]]]:
    words = [word for line in old for word in line.text.split()]
    new_words = [word for line in new for word in line.text.split()]
    return {
        (span.start, span.end, tuple(new_words[span.new_start : span.new_end]))
        for span in changed_ranges(words, new_words)
    }


def merge_lines(
    printed: Sequence[Line], stored: Sequence[Line], edited: Sequence[Line]
) -> list[Line] | None:
    """Apply the edits of a printed text to the stored one; None if they conflict.

    Unedited lines are taken from the stored text, so nothing that printing drops is
    lost. Two edits of one line do not conflict if one includes the other, as when an
    editor goes on working in a file and sends it again.
    """
    if _keys(stored) == _keys(edited) != _keys(printed):
        return [*stored]
    ours = [*_changes(_keys(printed), _keys(stored), stored)]
    theirs = [*_changes(_looks(printed), _looks(edited), edited)]
    merged = [*stored]
    for change in reversed(theirs):
        start = change.start
        end = change.end
        overlapping = [other for other in ours if change.overlaps(other)]
        if any(other.includes(change, printed) for other in overlapping):
            continue
        if overlapping and not change.includes(overlapping[0], printed):
            return None
        if overlapping:
            end = start + len(overlapping[0].lines)
        shift = sum(
            len(other.lines) - (other.end - other.start)
            for other in ours
            if other.end <= start and other not in overlapping
        )
        merged[start + shift : end + shift] = change.lines
    return merged


def _keys(lines: Sequence[Line]) -> list[str]:
    return [line.key for line in lines]


def _looks(lines: Sequence[Line]) -> list[Line]:
    """Return lines to compare; an item's number changes with the items before it."""
    return [
        replace(line, block=replace(line.block, number=1))
        if line.block.number
        else line
        for line in lines
    ]


def _changes(old: Items, new: Items, lines: Sequence[Line]) -> Iterator[_Change]:
    """Yield the differences, line by line where the number of lines is the same."""
    for start, end, new_start, new_end in changed_ranges(old, new):
        changed = lines[new_start:new_end]
        if end - start == len(changed):
            for at, line in enumerate(changed, start):
                yield _Change(at, at + 1, [line])
        else:
            yield _Change(start, end, changed)

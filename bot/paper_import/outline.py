"""Splits a draft into its parts: cover, chapters, themes and records."""

import html
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from enum import Enum, auto
from functools import cached_property
from itertools import pairwise

from bot.domain.common.folding import letters_only
from bot.domain.whitepaper.markup import syntax
from bot.domain.whitepaper.markup.markers import (
    EditedDraft,
    Region,
    split_regions,
)
from bot.domain.whitepaper.models import TITLE_PAGE
from bot.domain.whitepaper.paper_import.record_fields import RECORD_ANCHOR
from templates.whitepaper.documents.plain_text import plain_line

COVER = "title-page"
CHAPTER_PREFIX = "sec-"
# The heading of the practices that have no theme.
NO_THEME = "other-none"
CHAPTER_LEVEL = 2
_HEADING = re.compile(r"(?P<marks>#{1,6}) +(?P<words>\S.*)")
_ANCHOR = re.compile(rf" *{syntax.ID} *")
_FENCE = re.compile(r" {0,3}(?P<marks>`{3,}(?!.*`)|~{3,})")
# Markup that differs between programs for the same text.
_MARKUP = re.compile(rf"\]\([^()\n]*\)|{syntax.ANY_ID}|{syntax.NOTE}")


class PartKind(Enum):
    """What a part prints. ``STRAY`` is a new heading that nothing can hold."""

    COVER = auto()
    CHAPTER = auto()
    THEME = auto()
    ADDRESSEE = auto()
    PRACTICE = auto()
    RECOMMENDATION = auto()
    OTHER = auto()
    STRAY = auto()


_KINDS = {
    "title": PartKind.COVER,
    "sec": PartKind.CHAPTER,
    "theme": PartKind.THEME,
    "other": PartKind.THEME,
    "for": PartKind.ADDRESSEE,
}
_RECORD_KINDS = {"p": PartKind.PRACTICE, "r": PartKind.RECOMMENDATION}


@dataclass(frozen=True, slots=True, kw_only=True)
class Block:
    """A heading, paragraph, list or table as Markdown.

    ``letters`` is its text without markup, spaces and punctuation. ``region`` is the
    key of the markers around it. ``position`` is its line in Markdown, or its index in
    a Word file. ``gap`` is what separates it from the block before it.
    """

    text: str
    letters: str
    level: int = 0
    anchor: str = ""
    region: str = ""
    position: int = 0
    gap: str = "\n\n"

    @property
    def is_prompt(self) -> bool:
        """Whether this is the prompt that a draft shows in an unwritten section."""
        return is_prompt(self.text) and not self.region


@dataclass(frozen=True, slots=True, kw_only=True)
class Part:
    """A heading and the blocks up to the next part; a new part has no ``anchor`` yet.

    ``region`` holds its hand-written text in the draft. ``chapter`` is the anchor of
    the chapter that it is in, and ``group`` that of the theme or addressee above it.
    """

    kind: PartKind
    anchor: str = ""
    heading: Block | None = None
    blocks: tuple[Block, ...] = ()
    region: Region | None = None
    chapter: str = ""
    group: str = ""

    @property
    def is_record(self) -> bool:
        """Whether it prints a practice or a recommendation."""
        return self.kind in _RECORD_KINDS.values()

    @property
    def all_blocks(self) -> tuple[Block, ...]:
        """The heading, if there is one, and the blocks."""
        return (self.heading, *self.blocks) if self.heading else self.blocks

    @property
    def markdown(self) -> str:
        """The heading and the blocks, without markers."""
        return "\n\n".join(block.text for block in self.all_blocks)

    @property
    def title(self) -> str:
        """The heading as plain text."""
        return plain_line(_ANCHOR.sub(" ", self.heading.text)) if self.heading else ""

    @property
    def section_key(self) -> str:
        """The key of the section that it is printed in."""
        return self.chapter.removeprefix(CHAPTER_PREFIX) or TITLE_PAGE


@dataclass(frozen=True)
class Outline:
    """The parts of a draft or a file, in reading order."""

    parts: tuple[Part, ...]

    @classmethod
    def of(cls, parts: Iterable[Part]) -> Outline:
        """Return the outline, noting which chapter and group each part is in."""
        nested = []
        chapter = ""
        group = ""
        for part in parts:
            if part.kind is PartKind.CHAPTER:
                chapter = part.anchor
                group = ""
            elif part.kind in {PartKind.THEME, PartKind.ADDRESSEE}:
                group = part.anchor
            nested.append(replace(part, chapter=chapter, group=group))
        return cls(tuple(nested))

    @cached_property
    def by_anchor(self) -> dict[str, Part]:
        """The first part with each anchor."""
        return {part.anchor: part for part in reversed(self.parts) if part.anchor}

    def of_kind(self, kind: PartKind) -> list[Part]:
        """Return the parts of one kind."""
        return [part for part in self.parts if part.kind is kind]

    def anchors(self, kind: PartKind) -> list[str]:
        """Return the anchors of the parts of one kind, once each."""
        anchors = (part.anchor for part in self.of_kind(kind) if part.anchor)
        return [*dict.fromkeys(anchors)]


def letters_of(markdown: str) -> str:
    """Return a text without markup, spaces and punctuation, in lower case."""
    text = _MARKUP.sub("", html.unescape(markdown))
    return letters_only(text).casefold()


def is_prompt(block: str) -> bool:
    """Whether a paragraph is the prompt that precedes an empty region."""
    return block.startswith("*To be written") and block.endswith("*")


def kind_of(anchor: str) -> PartKind:
    """Return the kind of the part with this anchor."""
    if record := RECORD_ANCHOR.fullmatch(anchor):
        return _RECORD_KINDS[record["kind"]]
    return _KINDS.get(anchor.partition("-")[0], PartKind.OTHER)


def outline_of(markdown: str) -> Outline:
    """Split a draft as Convenor wrote it, at the headings that have an id."""
    items = list[Block | Region]()
    line = 1
    for piece in split_regions(markdown):
        if isinstance(piece, Region):
            items += [piece, *_blocks(piece.body, line + 1, region=piece.key)]
            line += piece.body.count("\n") + 2
        else:
            items += _blocks(_without_front_matter(piece), line)
            line += piece.count("\n")
    return split_at_anchors(items)


def split_at_anchors(items: Iterable[Block | Region]) -> Outline:
    """Split an unedited draft, in which a region stands before its blocks."""
    parts = [Part(kind=PartKind.COVER, anchor=COVER)]
    blocks: list[list[Block]] = [[]]
    for item in items:
        part = parts[-1]
        if isinstance(item, Region):
            if part.region or not part.heading:  # a file with sections only
                parts.append(Part(kind=PartKind.OTHER, anchor=f"region-{item.key}"))
                blocks.append([])
            parts[-1] = replace(parts[-1], region=item)
        elif anchor := _anchor_of(item, part):
            parts.append(Part(kind=kind_of(anchor), anchor=anchor, heading=item))
            blocks.append([])
        else:
            blocks[-1].append(item)
    filled = (
        replace(part, blocks=tuple(own))
        for part, own in zip(parts, blocks, strict=True)
    )
    return Outline.of(part for part in filled if part.all_blocks or part.region)


def _anchor_of(block: Block, current: Part) -> str:
    """Return the anchor of the part that a block starts, if it starts one."""
    if block.region or not block.level:
        return ""
    # A custom template may go on after a record, under a heading without an id.
    if not block.anchor and current.is_record and current.heading:
        is_outside = block.level <= current.heading.level
        return f"heading-{block.letters}" if is_outside else ""
    return block.anchor


def edited_blocks(draft: EditedDraft) -> list[Block]:
    """Return the blocks of an edited Markdown file."""
    first, *others = draft.texts
    blocks = [*_blocks(_without_front_matter(first.text), first.line)]
    for region, after in zip(draft.bodies, others, strict=True):
        blocks += _blocks(region.body, region.line + 1, region=region.key)
        blocks += _blocks(after.text, after.line)
    return blocks


def markdown_blocks(text: str) -> list[Block]:
    """Return the blocks of a text that has no markers."""
    return [*_blocks(_without_front_matter(text), 1)]


def joined(blocks: Sequence[Block]) -> str:
    """Return blocks as one text, spaced as they were in their file."""
    if not blocks:
        return ""
    pieces = [blocks[0].text]
    for previous, block in pairwise(blocks):
        lines = previous.text.count("\n") + block.gap.count("\n")
        is_next = previous.position + lines == block.position
        pieces += [block.gap if is_next else "\n\n", block.text]
    return "".join(pieces)


def _without_front_matter(text: str) -> str:
    """Blank the front matter, keeping the numbers of the lines."""
    start = len(text) - len(text.lstrip("\n"))
    front = syntax.FRONT_MATTER.match(text[start:])
    if front is None:
        return text
    return "\n" * (start + front[0].count("\n")) + text[start + front.end() :]


def _blocks(text: str, first_line: int, *, region: str = "") -> Iterator[Block]:
    lines = text.split("\n")
    previous_end = None
    for start, end in _line_ranges(lines):
        gap = "\n\n"
        if previous_end is not None:
            gap = "\n".join(["", *lines[previous_end:start], ""])
        previous_end = end
        markdown = "\n".join(lines[start:end])
        heading = _HEADING.match(markdown)
        anchor = _ANCHOR.search(markdown) if heading else None
        yield Block(
            text=markdown,
            letters=letters_of(markdown),
            level=len(heading["marks"]) if heading else 0,
            anchor=anchor["id"] if anchor else "",
            region=region,
            position=first_line + start,
            gap=gap,
        )


def _line_ranges(lines: Sequence[str]) -> Iterator[tuple[int, int]]:
    """Yield the lines of each block; blank lines and headings end one, but not code."""
    start = None
    fence = ""
    for at, line in enumerate(lines):
        if fence:
            fence = "" if line.strip().startswith(fence) else fence
            continue
        is_heading = _HEADING.match(line) is not None
        if start is not None and (not line.strip() or _ends_before(lines, start, at)):
            yield start, at
            start = None
        if start is None and line.strip():
            start = at
        if not is_heading and (opening := _FENCE.match(line)):
            fence = opening["marks"]
    if start is not None:
        yield start, len(lines)


def _ends_before(lines: Sequence[str], start: int, at: int) -> bool:
    """Whether a heading ends a block. One that was wrapped goes on up to its id."""
    if _HEADING.match(lines[at]):
        return True
    if not _HEADING.match(lines[start]):
        return False
    return not (_ANCHOR.search(lines[at]) and not _ANCHOR.search(lines[start]))

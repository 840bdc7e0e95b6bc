"""Finds the parts of a draft in its Word file, and rewrites their Markdown."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from bot.domain.common.comparing.diff import DiffRange, pair_paragraphs
from bot.domain.whitepaper.markup.markers import Region, split_regions
from bot.paper_import.matching import match_parts
from bot.paper_import.outline import (
    COVER,
    Block,
    Outline,
    Part,
    is_prompt,
    outline_of,
    split_at_anchors,
)
from bot.paper_import.sections import without_prompt
from bot.paper_import.word.blocks import INLINE_FOOTNOTE, WordBlock, WordText, letters
from bot.paper_import.word.rewriting import BlockEdits, apply_edits, label_footnotes

_MARKS = re.compile(r"#+ ")
# A raised number is taken for a footnote mark, so it is not among the letters.
_RAISED_NUMBER = re.compile(r"<sup>\d+</sup>")
_WHOLE_EMPHASIS = re.compile(r"(\*{1,3}|`)[^*`]+\1")


@dataclass(frozen=True, slots=True)
class WordPart:
    """A part with the blocks that it has in Word; ``anchor`` is empty for a new one."""

    anchor: str
    heading: WordBlock | None
    blocks: Sequence[WordBlock]


class WordDraft:
    """An edition as Markdown and as it reads back from Word."""

    def __init__(self, markdown: str, text: WordText) -> None:
        self._text = text
        regions = [part for part in split_regions(markdown) if isinstance(part, Region)]
        self._regions = dict(zip(regions, text.regions, strict=True))
        headings = self._headings(outline_of(markdown))
        self.outline = split_at_anchors(self._items(headings))
        # The Markdown and the range of blocks of each part, by anchor.
        self._sources = dict[str, tuple[str, int, int]]()
        lines = markdown.split("\n")
        starts = [(at, heading.position - 1) for at, heading in headings.items()]
        ends = [*starts[1:], (len(text.blocks), len(lines))]
        for (at, line), (end, last) in zip(starts, ends, strict=False):
            source = "\n".join(lines[line:last])
            self._sources.setdefault(headings[at].anchor, (source, at, end))
        self._front = "\n".join(lines[: starts[0][1]]) if starts else markdown

    def _headings(self, outline: Outline) -> dict[int, Block]:
        """Return the parts' headings in Markdown, by their index in Word."""
        written = {at for span in self._text.regions for at in range(*span)}
        blocks = self._text.blocks
        headings = {}
        start = 0
        for part in outline.parts:
            if part.heading is None:
                continue
            heading = replace(part.heading, anchor=part.anchor)
            bare = replace(heading, text=_RAISED_NUMBER.sub("", heading.text))
            title = letters(replace(part, heading=bare).title)
            for at in range(start, len(blocks)):
                is_heading = blocks[at].level or part.anchor == COVER
                if is_heading and at not in written and blocks[at].letters == title:
                    headings[at] = heading
                    start = at + 1
                    break
        return headings

    def _items(self, headings: Mapping[int, Block]) -> Iterator[Block | Region]:
        keys = {
            at: region.key
            for region, span in self._regions.items()
            for at in range(*span)
        }
        for at, block in enumerate(_as_blocks(self._text.blocks)):
            if at in headings:
                yield replace(block, anchor=headings[at].anchor, level=block.level or 1)
            else:
                yield replace(block, region=keys.get(at, ""))

    def match(self, blocks: Sequence[WordBlock]) -> Outline:
        """Split a file into parts; a block's ``position`` is its index."""
        return match_parts(self.outline, _as_blocks(blocks))

    def parts_of(self, blocks: Sequence[WordBlock]) -> list[WordPart]:
        """Split a file into parts."""
        return [_word_part(part, blocks) for part in self.match(blocks).parts]

    def original_parts(self) -> list[WordPart]:
        """Return the parts of the unedited draft."""
        return [_word_part(part, self._text.blocks) for part in self.outline.parts]

    def as_exported(self, blocks: Sequence[WordBlock]) -> list[WordBlock]:
        """Undo the loss of our styles, as in Google Docs, where no word has changed."""
        keys = {block.key for block in self._text.blocks}
        by_words = {block.plain: block for block in self._text.blocks}
        result = []
        for block in blocks:
            original = by_words.get(block.plain)
            if block.key in keys or not (original and _is_restyled(original, block)):
                result.append(block)
            else:
                result.append(replace(original, comments=block.comments))
        return result

    def markdown_of(self, parts: Sequence[WordPart]) -> str:
        """Return the draft with these parts; unedited blocks keep their Markdown."""
        texts = [self._front]
        seen = set[str]()
        for part in parts:
            is_known = part.anchor in self._sources and part.anchor not in seen
            seen.add(part.anchor)
            texts.append(self._edited(part) if is_known else _new_part(part))
        return "\n\n".join(filter(None, (text.strip("\n") for text in texts))) + "\n"

    def _edited(self, part: WordPart) -> str:
        source, start, end = self._sources[part.anchor]
        heading, _, body = source.partition("\n")
        old = self._text.blocks[start + 1 : end]
        new = [*part.blocks]
        if part.heading is None:
            heading = ""
        elif part.heading.key != self._text.blocks[start].key:
            title, _, extras = part.heading.text.partition("\n\n")
            marks = heading.partition(" ")[0]
            words = _MARKS.sub("", title, 1) if part.heading.level else title
            heading = f"{marks} {_one_line(words)} {{#{part.anchor}}}"
            new[:0] = [WordBlock(text=extras, letters="")] if extras else []
        if self.outline.by_anchor[part.anchor].is_record:
            new = [replace(block, text=with_bracketed_notes([block])) for block in new]
        edits = block_edits(old, new)
        return f"{heading}\n{self._rewritten(body, old, edits, start + 1, part.anchor)}"

    def _rewritten(
        self,
        source: str,
        old: Sequence[WordBlock],
        edits: BlockEdits,
        offset: int,
        anchor: str,
    ) -> str:
        """Apply edits to a part's text, first inside its markers and then around."""
        pieces = split_regions(source)
        texts = [""] * len(pieces)
        bounds = [0]
        for at, piece in enumerate(pieces):
            if isinstance(piece, Region):
                start, end = (index - offset for index in self._regions[piece])
                own = edits.pop_range(start, end)
                body = apply_edits(piece.body, old[start:end], own, scope=anchor)
                if not piece.body:
                    body = _upright(body.strip("\n"), old[:start][-1:])
                texts[at] = replace(piece, body=body).with_markers
                bounds += [start, end]
        bounds.append(len(old))
        for at, piece in enumerate(pieces):
            if isinstance(piece, str):
                start, end = bounds[at : at + 2]
                own = edits.pop_range(start, end)
                text = apply_edits(piece, old[start:end], own, scope=anchor)
                texts[at] = text if text == piece else f"\n\n{text.strip()}\n\n"
        return "".join(texts)


def _upright(body: str, above: Sequence[WordBlock]) -> str:
    """Remove the italics that a text has inherited from the prompt ``above`` it."""
    prompts = [block.text for block in above if is_prompt(block.text)]
    return without_prompt(body, prompts[0]) if prompts else body


def _as_blocks(blocks: Sequence[WordBlock]) -> list[Block]:
    # A chapter's heading is level one in Word, and level two in Markdown.
    return [
        Block(
            text=block.text,
            letters=block.letters,
            level=block.level + 1 if block.level else int(block.role == "title"),
            position=at,
        )
        for at, block in enumerate(blocks)
    ]


def _word_part(part: Part, blocks: Sequence[WordBlock]) -> WordPart:
    heading = blocks[part.heading.position] if part.heading else None
    return WordPart(part.anchor, heading, [blocks[b.position] for b in part.blocks])


def _is_restyled(original: WordBlock, block: WordBlock) -> bool:
    """Whether a block with the same words differs only in what a style had given it."""
    if original.level != block.level or not block.plain or "![" in block.text:
        return False
    had_style = original.role or original.text.startswith((">", "```", "|"))
    return bool(had_style or block.level or _WHOLE_EMPHASIS.fullmatch(block.text))


def _new_part(part: WordPart) -> str:
    blocks = [part.heading, *part.blocks] if part.heading else part.blocks
    text = "\n\n".join(block.text for block in blocks)
    return label_footnotes(text, scope=blocks[0].letters)


def _one_line(text: str) -> str:
    return with_bracketed_notes([WordBlock(text=text, letters="")]).replace("\\\n", " ")


def with_bracketed_notes(blocks: Sequence[WordBlock]) -> str:
    """Return blocks as Markdown, with footnotes in brackets."""
    return "\n\n".join(INLINE_FOOTNOTE.sub(" (\\1)", block.text) for block in blocks)


def block_edits(old: Sequence[WordBlock], new: Sequence[WordBlock]) -> BlockEdits:
    """Return the edits that turn the old blocks into the new ones."""
    edits = BlockEdits()
    for span in block_spans(old, new):
        blocks = new[span.new_start : span.new_end]
        if span.start == span.end:
            edits.added.setdefault(span.start, []).extend(blocks)
        else:
            edits.changed.update(dict.fromkeys(range(span.start, span.end), ()))
            edits.changed[span.start] = blocks
    return edits


def block_spans(
    old: Sequence[WordBlock], new: Sequence[WordBlock]
) -> Iterator[DiffRange]:
    """Yield the smallest ranges of old blocks and the new ones that replace them."""
    words = [block.letters for block in old], [block.letters for block in new]
    return pair_paragraphs(
        [block.key for block in old], [block.key for block in new], words
    )

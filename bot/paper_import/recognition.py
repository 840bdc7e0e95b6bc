"""Recognises a file's draft if its bookmarks are lost, or are those of several."""

import html
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import pairwise

from bot.domain.common.comparing.diff import pair_paragraphs
from bot.domain.common.text import digest
from bot.domain.whitepaper.editions import SNAPSHOT_DIGITS
from bot.domain.whitepaper.markup import bookkeeping, syntax
from bot.domain.whitepaper.markup.gfm import to_gfm, without_contents
from bot.domain.whitepaper.markup.markers import (
    Region,
    decode_draft,
    decode_text,
    short_sha,
    split_regions,
)
from bot.paper_import.formatting import without_reformatting
from bot.paper_import.matching import match_parts
from bot.paper_import.outline import (
    Block,
    Part,
    letters_of,
    markdown_blocks,
    outline_of,
)

_BLANK = re.compile(r"\n(?:[ \t]*\n)+|\n(?=#{1,6} )")
_WORD = re.compile(r"[^\W_]+")
_SNAPSHOT_LINE = re.compile(r'^snapshot: "\w*"$', re.MULTILINE)
_RECORD_HEADING = re.compile(rf"#+ .*{syntax.RECORD_ID}")
# One chapter cut from a draft counts, but not a report that quotes a single practice.
_MIN_PIECE_SHARE = 0.25
_MIN_SENTENCE_LENGTH = 20  # letters
# Editors rename and delete chapters, so not all headings need to be left.
_MIN_HEADING_SHARE = 0.5
# Headings are not enough: another paper may have "Introduction" and "Recommendations".
_MIN_GENERATED_SHARE = 0.25


def find_source_draft(text: str, drafts: Iterable[str]) -> str | None:
    """Return the draft that a text derives from, if any; ``drafts`` are oldest first.

    The text must have most of the draft's headings, and enough of its generated text to
    rule out a different paper with the same chapters. A single practice or
    recommendation is recognised by its heading, which has its number.
    """
    text_keys = {*map(letters_of, _blocks(text))}
    best = None
    highest = 0.0
    for draft in drafts:
        generated = [
            block
            for part in split_regions(draft)
            if isinstance(part, str)
            for block in _blocks(part)
        ]
        headings = {letters_of(block) for block in generated if block.startswith("## ")}
        assembled = {
            key
            for key in map(letters_of, generated)
            if len(key) >= _MIN_SENTENCE_LENGTH
        } - headings
        draft_keys = {letters_of(block) for block in _all_blocks(draft)}
        similarity = len(draft_keys & text_keys) / max(len(draft_keys | text_keys), 1)
        has_chapters = len(headings & text_keys) >= _MIN_HEADING_SHARE * len(headings)
        has_text = len(assembled & text_keys) > _MIN_GENERATED_SHARE * len(assembled)
        records = {letters_of(b) for b in generated if _RECORD_HEADING.fullmatch(b)}
        is_piece = not records.isdisjoint(text_keys) and (
            len(draft_keys & text_keys) >= _MIN_PIECE_SHARE * len(text_keys)
        )
        if similarity > highest and (is_piece or (has_chapters and has_text)):
            best = draft
            highest = similarity
    return best


def as_exported(data: bytes, draft: str) -> str:
    """Decode a Markdown file of ``draft`` as if no formatter had touched it."""
    text = decode_text(data)
    _, comment = bookkeeping.split_comment(text)
    if comment:  # it finds blocks by their checksums, so they are restored first
        return decode_draft(without_reformatting(text, to_gfm(draft)).encode())
    text = decode_draft(data)
    front = syntax.FRONT_MATTER.match(draft)
    if front and not syntax.FRONT_MATTER.match(text.lstrip("\n")):
        text = f"{front[0]}\n{text}"
    return without_reformatting(text, draft)


def with_front_matter(text: str, draft: str) -> str:
    """Return a text that has lost its markers as an edited copy of ``draft``.

    Another program has written it, so automatic text counts as unchanged if its letters
    are, and people's text if it renders the same.
    """
    old = [block for part in outline_of(draft).parts for block in part.all_blocks]
    fixed = {_key(b): b.text for b in old if b.letters and not b.region}
    written = {block.text for block in old if block.region}
    text = without_reformatting(text, to_gfm(draft))
    text = without_reformatting(without_contents(text), draft)
    texts = [
        block.text if block.text in written else fixed.get(_key(block), block.text)
        for block in markdown_blocks(text)
    ]
    front = syntax.FRONT_MATTER.match(draft)
    return "\n\n".join([front[0].rstrip() if front else "", *texts]) + "\n"


def common_ancestor(text: str, drafts: Sequence[str]) -> str:
    """Return the draft that a text was edited from, if it has pieces of several.

    It is the closest one, with each paragraph as in the draft that it came from. So
    pasted text neither counts as an edit nor takes back a colleague's.
    """
    pairs = _word_pairs(text)
    closest = max(drafts, key=lambda draft: _closeness(_word_pairs(draft), pairs))
    ancestor = closest
    # A chapter's heading is level one in Word, and level two in Markdown.
    blocks = markdown_blocks(re.sub(r"^#", "##", text, flags=re.MULTILINE))
    found = match_parts(outline_of(closest), blocks).by_anchor
    pairs_by_part = {
        anchor: _word_pairs(part.markdown) for anchor, part in found.items()
    }
    for other in (outline_of(draft) for draft in drafts if draft is not closest):
        for part in outline_of(ancestor).parts:
            if counterpart := other.by_anchor.get(part.anchor):
                own = pairs_by_part.get(part.anchor, pairs)
                ancestor = _with_closer_blocks(ancestor, part, counterpart, own)
    if ancestor == closest:
        return closest
    snapshot = f'snapshot: "{digest(ancestor)[:SNAPSHOT_DIGITS]}"'
    return _SNAPSHOT_LINE.sub(snapshot, ancestor, 1)


def _with_closer_blocks(
    draft: str, part: Part, other: Part, pairs: set[tuple[str, str]]
) -> str:
    old, new = (
        [block.text for block in each.all_blocks if block.region or each.is_record]
        for each in (part, other)
    )
    chosen = [*old]
    for span in reversed([*pair_paragraphs(old, new)]):
        ours = _word_pairs(" ".join(old[span.start : span.end]))
        theirs = _word_pairs(" ".join(new[span.new_start : span.new_end]))
        if _agreement(theirs - ours, pairs) > _agreement(ours - theirs, pairs):
            chosen[span.start : span.end] = new[span.new_start : span.new_end]
    if chosen == old:
        return draft
    body = "\n\n".join(chosen)
    if part.region is None:
        return draft.replace(part.markdown, body)
    region = replace(part.region, body=body, sha=short_sha(body))
    return draft.replace(part.region.with_markers, region.with_markers)


def _word_pairs(text: str) -> set[tuple[str, str]]:
    return set(pairwise(_WORD.findall(html.unescape(text))))


def _agreement(own: set[tuple[str, str]], pairs: set[tuple[str, str]]) -> int:
    """Count the word pairs that the file has, less those that it lacks."""
    return len(own & pairs) - len(own - pairs)


def _closeness(own: set[tuple[str, str]], pairs: set[tuple[str, str]]) -> float:
    return len(own & pairs) / max(len(own | pairs), 1)


def _all_blocks(draft: str) -> Iterator[str]:
    """Yield each block of a draft, whether generated or written."""
    for part in split_regions(draft):
        text = part.body if isinstance(part, Region) else part
        yield from _blocks(text)


def _blocks(text: str) -> list[str]:
    blocks = _BLANK.split(syntax.FRONT_MATTER.sub("", text, count=1))
    return [block.strip("\n") for block in blocks if block.strip()]


def _key(block: Block) -> tuple[int, bool, str]:
    # The members on the cover may have the same letters as their list further down.
    is_list = block.text.lstrip().startswith(("- ", "* ", "+ "))
    return block.level, is_list, block.letters

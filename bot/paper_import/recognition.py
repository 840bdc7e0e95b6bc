"""Recognises a draft by its headings after its bookmarks or markers were removed."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from bot.domain.common.diff import pair_paragraphs
from bot.domain.whitepaper.markers import FRONT_MATTER, Region, split_regions

_BLANK = re.compile(r"\n(?:[ \t]*\n)+|\n(?=#{1,6} )")
# Markup that differs between programs for the same text.
_MARKUP = re.compile(r"\]\([^()\n]*\)|\{#[^{}\n]*\}|\[\^[^\[\]\s]*\]|[\W_]")
_MIN_SENTENCE_LENGTH = 20  # letters
_MIN_HEADING_SHARE = 0.5
_MIN_GENERATED_SHARE = 0.25


def find_source_draft(text: str, drafts: Iterable[str]) -> str | None:
    """Return the draft that a text derives from, if any; ``drafts`` are oldest first.

    The text must have most of the draft's headings, and enough of its generated text to
    rule out a different paper with the same chapters.
    """
    text_keys = {*map(_key, _blocks(text))}
    best = None
    highest = 0.0
    for draft in drafts:
        generated = [
            block
            for part in split_regions(draft)
            if isinstance(part, str)
            for block in _blocks(part)
        ]
        headings = {_key(block) for block in generated if block.startswith("## ")}
        assembled = {
            key for key in map(_key, generated) if len(key) >= _MIN_SENTENCE_LENGTH
        } - headings
        draft_keys = {_key(block) for _, block in _blocks_by_part(split_regions(draft))}
        similarity = len(draft_keys & text_keys) / max(len(draft_keys | text_keys), 1)
        if (
            similarity > highest
            and len(headings & text_keys) >= _MIN_HEADING_SHARE * len(headings)
            and len(assembled & text_keys) > _MIN_GENERATED_SHARE * len(assembled)
        ):
            best = draft
            highest = similarity
    return best


def restore_markers(text: str, draft: str) -> str:
    """Restore the markers of ``draft`` in an edited copy that has lost them."""
    parts = split_regions(draft)
    new = _blocks(text)
    old = [*_blocks_by_part(parts)]
    keys = [_key(block) for _, block in old], [*map(_key, new)]
    blocks_by_part = [list[str]() for _ in parts]
    at = 0
    new_at = 0
    for span in (*pair_paragraphs(*keys), None):
        same = range(at, span.start if span else len(old))
        for (part, original), edited in zip(
            old[same.start : same.stop], new[new_at:], strict=False
        ):
            blocks_by_part[part].append(
                edited if isinstance(parts[part], Region) else original
            )
        if span:
            part = old[span.start][0] if span.start < len(old) else len(parts) - 1
            if span.start == span.end and span.start:
                # An addition belongs to the adjacent hand-written region.
                touched = range(old[span.start - 1][0], part + 1)
                regions = (
                    index for index in touched if isinstance(parts[index], Region)
                )
                part = next(regions, part)
            blocks_by_part[part] += new[span.new_start : span.new_end]
            at = span.end
            new_at = span.new_end
    front = FRONT_MATTER.match(draft)
    texts = map(_render_part, parts, blocks_by_part)
    return "\n\n".join([front[0].rstrip() if front else "", *texts]) + "\n"


def _render_part(part: str | Region, blocks: Sequence[str]) -> str:
    text = "\n\n".join(blocks)
    if isinstance(part, str):
        return text
    is_same = text.split() == part.body.split()
    return (part if is_same else replace(part, body=text)).with_markers


def _blocks_by_part(parts: Sequence[str | Region]) -> Iterator[tuple[int, str]]:
    """Yield each block of a draft with the index of its part."""
    for at, part in enumerate(parts):
        text = part.body if isinstance(part, Region) else part
        yield from ((at, block) for block in _blocks(text))


def _blocks(text: str) -> list[str]:
    blocks = _BLANK.split(FRONT_MATTER.sub("", text, count=1))
    return [block.strip("\n") for block in blocks if block.strip()]


def _key(block: str) -> str:
    return _MARKUP.sub("", block).casefold()

"""Finds the passages that print records, in a draft and in an edited copy of it."""

import html
import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise

from bot.domain.common.diff import DiffRange, pair_paragraphs
from bot.domain.whitepaper.record_fields import PURPOSE, RECORD_ANCHOR

_REFERENCE = re.compile(r"\b(?:[PR]-|Practice |Recommendation )[0-9]+\b")
_NOT_A_LETTER = re.compile(r"\{#[\w-]+\}|[\W_]+")
_MAX_LABEL_LETTERS = 60


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftBlock:
    """A paragraph, list or table as Markdown; only a heading has a ``level``.

    ``anchor`` is a heading's id and ``is_written`` marks the text of a hand-written
    section. Both are known only in the original draft.
    """

    text: str
    level: int = 0
    anchor: str = ""
    is_written: bool = False

    @property
    def letters(self) -> str:
        """The text without markup, spaces and punctuation."""
        return _letters(self.text)


def edited_passages(
    old: Sequence[DraftBlock],
    new: Sequence[DraftBlock],
    purposes: Collection[str] = (),
) -> list[tuple[str, DiffRange]]:
    """Return the anchor and the blocks of each passage that differs, in order.

    ``purposes`` are the texts that the group's purpose has had. A record whose heading
    was deleted or moved is left out.
    """
    headings = _paired_headings(old, new)
    passages = [
        (old[start].anchor, start, end)
        for start, end in _record_ranges(old)
        if start in headings
    ]
    if purpose := _purpose_range(old, purposes):
        passages.append((PURPOSE, *purpose))
    alignment = _Alignment(old, new, headings)
    found = []
    for anchor, start, end in sorted(passages, key=lambda passage: passage[1]):
        span = alignment.counterpart(start, end)
        before = [block.text for block in old[start:end]]
        after = [block.text for block in new[span.new_start : span.new_end]]
        if before != after:
            found.append((anchor, span))
    return found


def _letters(text: str) -> str:
    return _NOT_A_LETTER.sub("", html.unescape(text)).casefold()


def _record_ranges(blocks: Sequence[DraftBlock]) -> Iterator[tuple[int, int]]:
    for start, heading in enumerate(blocks):
        if RECORD_ANCHOR.fullmatch(heading.anchor):
            end = start + 1
            while end < len(blocks) and _is_inside(blocks[end], heading):
                end += 1
            yield start, end


def _is_inside(block: DraftBlock, heading: DraftBlock) -> bool:
    return not (block.is_written or block.anchor or 0 < block.level <= heading.level)


def _purpose_range(
    blocks: Sequence[DraftBlock], purposes: Collection[str]
) -> tuple[int, int] | None:
    """Return the blocks that print the longest of the purposes."""
    in_records = {at for span in _record_ranges(blocks) for at in range(*span)}
    letters = []
    for at, block in enumerate(blocks):
        is_excluded = block.is_written or block.level or at in in_records
        letters.append("" if is_excluded else block.letters)
    for purpose in sorted(purposes, key=len, reverse=True):
        paragraphs = [*filter(None, map(_letters, re.split(r"\n\s*\n", purpose)))]
        if not paragraphs:
            continue
        for start, first in enumerate(letters):
            end = start + len(paragraphs)
            is_short_label = len(first) <= len(paragraphs[0]) + _MAX_LABEL_LETTERS
            if not (is_short_label and paragraphs[0] in first):
                continue
            if "".join(paragraphs) in "".join(letters[start:end]):
                return start, end
    return None


def _reference(heading: DraftBlock) -> str:
    references: list[str] = _REFERENCE.findall(heading.text)
    return references[-1] if references else ""


def _paired_headings(
    old: Sequence[DraftBlock], new: Sequence[DraftBlock]
) -> dict[int, int]:
    """Return the new index of each old heading that is still there, edited or not."""
    old_at = [at for at, block in enumerate(old) if block.level]
    new_at = [at for at, block in enumerate(new) if block.level]
    # A record's number identifies its heading even if the title was translated.
    keys = [_reference(old[at]) or old[at].letters for at in old_at]
    new_keys = [_reference(new[at]) or new[at].letters for at in new_at]
    words = [old[at].letters for at in old_at], [new[at].letters for at in new_at]
    end = DiffRange(len(keys), len(keys), len(new_keys), len(new_keys))
    known = {_reference(old[at]) for at in old_at} - {""}
    pairs = dict[int, int]()
    done = DiffRange(0, 0, 0, 0)
    for span in (*pair_paragraphs(keys, new_keys, words), end):
        same = old_at[done.end : span.start], new_at[done.new_end : span.new_start]
        pairs.update(zip(*same, strict=True))
        if not span.is_empty and new_keys[span.new_start] not in known:
            pairs[old_at[span.start]] = new_at[span.new_start]
        done = span
    return pairs


class _Alignment:
    """Pairs the blocks of two versions, never across a heading that both have."""

    def __init__(
        self,
        old: Sequence[DraftBlock],
        new: Sequence[DraftBlock],
        headings: dict[int, int],
    ) -> None:
        self._old = old
        self._new = new
        # For each old block, the range of new ones; empty if it was deleted.
        self._ranges = [(0, 0)] * len(old)
        fixed = [(-1, -1), *sorted(headings.items()), (len(old), len(new))]
        for (at, new_at), (end, new_end) in pairwise(fixed):
            if at >= 0:
                self._ranges[at] = (new_at, new_at + 1)
            self._pair(DiffRange(at + 1, end, new_at + 1, new_end))
        self._ranges.append((len(new), len(new)))

    def _pair(self, part: DiffRange) -> None:
        old = [block.text for block in self._old[part.start : part.end]]
        new = [block.text for block in self._new[part.new_start : part.new_end]]
        end = DiffRange(len(old), len(old), len(new), len(new))
        done = DiffRange(0, 0, 0, 0)
        for span in (*pair_paragraphs(old, new), end):
            for at in range(done.end, span.start):
                new_at = part.new_start + done.new_end + at - done.end
                self._ranges[part.start + at] = (new_at, new_at + 1)
            for at in range(span.start, span.end):
                self._ranges[part.start + at] = (
                    part.new_start + span.new_start,
                    part.new_start + span.new_end,
                )
            done = span

    def counterpart(self, start: int, end: int) -> DiffRange:
        """Return a passage's new blocks, with any that were added at its end.

        An added heading at the end starts something else, unless it is a subheading.
        """
        level = self._old[start].level
        new_end = self._ranges[end - 1][1]
        while new_end < self._ranges[end][0]:
            added = self._new[new_end].level
            if added and (added <= level or not level):
                break
            new_end += 1
        return DiffRange(start, end, self._ranges[start][0], new_end)

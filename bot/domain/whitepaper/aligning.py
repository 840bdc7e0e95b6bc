"""Long texts compared, in time: what is the same, and both merged.

`difflib` compares everything with everything: a draft with thousands of practices of
which each was edited took minutes. So long lists are first parted at what stands in
both just once (patience diff), and only the short pieces between are left to it.
"""

import re
from bisect import bisect_left
from collections import Counter
from collections.abc import Hashable, Iterator, Sequence
from difflib import SequenceMatcher
from enum import StrEnum
from typing import NamedTuple

Items = Sequence[Hashable]
# As many pairs are compared in well under a second; longer pieces without anything
# that stands there once are told apart as a whole.
_PAIRS = 100_000
_ALIKE = 50  # of 100: less is another paragraph, not an edited one
_MOST_COMPARED = 10_000


class Span(NamedTuple):
    """From ``start`` to ``end`` of the old list, ``new_start`` to ``new_end`` of it."""

    start: int
    end: int
    new_start: int
    new_end: int

    @property
    def is_empty(self) -> bool:
        """Whether one of both lists has nothing here."""
        return self.start == self.end or self.new_start == self.new_end


def changed(old: Items, new: Items) -> Iterator[Span]:
    """Yield where the lists differ, in their order; between is the same."""
    at, new_at = 0, 0
    end = Span(len(old), len(old), len(new), len(new))
    for same in (*unchanged(old, new), end):
        if (at, new_at) != (same.start, same.new_start):
            yield Span(at, same.start, new_at, same.new_start)
        at, new_at = same.end, same.new_end


def paired(
    old: Sequence[str],
    new: Sequence[str],
    words: tuple[Sequence[str], Sequence[str]] | None = None,
) -> Iterator[Span]:
    """Yield which paragraphs became which, as small as they can be told apart.

    An edited paragraph is found by its likeness, or by that of its ``words``.
    """
    for span in changed(old, new):
        if span.is_empty:
            yield span
        elif span.end - span.start == span.new_end - span.new_start:
            for at in range(span.end - span.start):
                here, there = span.start + at, span.new_start + at
                yield Span(here, here + 1, there, there + 1)
        else:
            yield from _alike(*(words or (old, new)), span)


def _alike(old: Sequence[str], new: Sequence[str], span: Span) -> Iterator[Span]:
    from rapidfuzz.fuzz import ratio  # noqa: PLC0415 - not at the start

    at = span.new_start
    for here in range(span.start, span.end):
        last = min(span.new_end, at + _MOST_COMPARED // (span.end - span.start) + 1)
        found = {there: ratio(old[here], new[there]) for there in range(at, last)}
        best = max(found, key=found.__getitem__, default=at)
        if found.get(best, 0) < _ALIKE:
            yield Span(here, here + 1, at, at)
            continue
        if best > at:
            yield Span(here, here, at, best)
        yield Span(here, here + 1, best, best + 1)
        at = best + 1
    if at < span.new_end:
        yield Span(span.end, span.end, at, span.new_end)


def unchanged(old: Items, new: Items) -> list[Span]:
    """Return where the lists are the same, in their order."""
    found, left = list[Span](), [Span(0, len(old), 0, len(new))]
    while left:
        first, last, new_first, new_last = start, end, new_start, new_end = left.pop()
        while start < end and new_start < new_end and old[start] == new[new_start]:
            start, new_start = start + 1, new_start + 1
        while start < end and new_start < new_end and old[end - 1] == new[new_end - 1]:
            end, new_end = end - 1, new_end - 1
        found += [
            Span(first, start, new_first, new_start),
            Span(end, last, new_end, new_last),
        ]
        span = Span(start, end, new_start, new_end)
        if (end - start) * (new_end - new_start) > _PAIRS:
            left += _parted(old, new, span)
        elif not span.is_empty:
            found += _compared(old, new, span)
    return sorted(each for each in found if not each.is_empty)


def _compared(old: Items, new: Items, span: Span) -> Iterator[Span]:
    parts = old[span.start : span.end], new[span.new_start : span.new_end]
    for same in SequenceMatcher(None, *parts, autojunk=False).get_matching_blocks():
        at, new_at = span.start + same.a, span.new_start + same.b
        yield Span(at, at + same.size, new_at, new_at + same.size)


def _parted(old: Items, new: Items, span: Span) -> Iterator[Span]:
    """Yield the pieces that begin with something that stands in both just once."""
    anchors = _rising(_pairs(old, new, span))
    ends = [*anchors[1:], (span.end, span.new_end)]
    if anchors:
        yield Span(span.start, anchors[0][0], span.new_start, anchors[0][1])
    for (at, new_at), (end, new_end) in zip(anchors, ends, strict=False):
        yield Span(at, end, new_at, new_end)


def _pairs(old: Items, new: Items, span: Span) -> list[tuple[int, int]]:
    """Return the places of what both have once, in the order of the old list."""
    once = Counter(old[span.start : span.end])
    new_once = Counter(new[span.new_start : span.new_end])
    places = {new[at]: at for at in range(span.new_start, span.new_end)}
    return [
        (at, places[old[at]])
        for at in range(span.start, span.end)
        if once[old[at]] == 1 and new_once[old[at]] == 1
    ]


def _rising(pairs: Sequence[tuple[int, int]]) -> list[tuple[int, int]]:
    """Return the longest run of pairs that are in one order in both lists.

    Patience sorting: M. L. Fredman, "On computing the length of longest increasing
    subsequences", Discrete Mathematics 11 (1975).
    """
    tops, piles = list[int](), list[int]()
    before = list[int | None]()
    for index, (_, new_at) in enumerate(pairs):
        pile = bisect_left(tops, new_at)
        before.append(piles[pile - 1] if pile else None)
        tops[pile : pile + 1] = [new_at]
        piles[pile : pile + 1] = [index]
    found, index_now = list[tuple[int, int]](), piles[-1] if piles else None
    while index_now is not None:
        found.append(pairs[index_now])
        index_now = before[index_now]
    return found[::-1]


def merge(base: str, ours: str, theirs: str) -> str | None:
    """Return the base with the changes of both, or None where they collide.

    Compared line by line, as editors and version control do. Changes of lines next to
    each other collide too: whether they still fit together only a person can tell.
    The same change on both sides is made once.
    """
    if theirs in {ours, base}:
        return ours
    if ours == base:
        return theirs
    lines = _lines(base)
    changes = {
        (start, end, tuple(text[new_start:new_end]))
        for text in (_lines(ours), _lines(theirs))
        for start, end, new_start, new_end in changed(lines, text)
    }
    merged, done = list[str](), -1
    for start, end, new in sorted(changes):
        if start <= done:
            return None
        merged += [*lines[max(done, 0) : start], *new]
        done = end
    return "".join(merged + lines[done:])


def _lines(text: str) -> list[str]:
    # Not splitlines(): that would also part a line at U+2028 and a form feed.
    return text.replace("\n", "\n\0").split("\0")


WORD = re.compile(r"\s+|\w+|[^\w\s]")
# Longer texts are compared line by line: word by word would take minutes.
_MOST_WORDS = 6000


class Change(StrEnum):
    """What became of a piece of text."""

    SAME = "same"
    ADDED = "added"
    REMOVED = "removed"


class Piece(NamedTuple):
    """A piece of one of the two texts, and whether the other has it too."""

    change: Change
    text: str


def compared(before: str, after: str) -> tuple[Piece, ...]:
    """Return both texts as one row of pieces.

    Those that are not added are ``before``, those not removed ``after``, byte for
    byte.
    """
    old, new = WORD.findall(before), WORD.findall(after)
    if len(old) + len(new) > _MOST_WORDS:
        old, new = before.splitlines(keepends=True), after.splitlines(keepends=True)
    return pieces(old, new)


def pieces(old: Sequence[str], new: Sequence[str]) -> tuple[Piece, ...]:
    """Return the same for texts that are taken apart already."""
    found, at = [], 0
    for start, end, new_start, new_end in changed(old, new):
        found += [(Change.SAME, old[at:start]), (Change.REMOVED, old[start:end])]
        found.append((Change.ADDED, new[new_start:new_end]))
        at = end
    found.append((Change.SAME, old[at:]))
    return tuple(Piece(change, "".join(words)) for change, words in found if words)

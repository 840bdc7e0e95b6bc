"""Diffs of texts, and measures of similarity. Each feature has its own thresholds.

`difflib` is quadratic: a draft with thousands of edited practices took minutes. Long
lists are therefore first split at items that occur exactly once in both (patience
diff), and only the short runs in between go to `difflib`.
"""

import re
from bisect import bisect_left
from collections import Counter
from collections.abc import Hashable, Iterable, Iterator, Sequence
from difflib import SequenceMatcher, get_close_matches
from enum import StrEnum
from typing import NamedTuple

lazy from rapidfuzz import fuzz, process
lazy from rapidfuzz.distance import OSA, Levenshtein

Items = Sequence[Hashable]
# This many pairs are compared in well under a second. Longer runs with no unique item
# are reported as one change.
_MAX_PAIRS = 100_000
_MIN_SIMILARITY = 50  # per cent; less means a different paragraph
# Comparing all pairs of 1,000 rewritten paragraphs would take a million comparisons.
_MAX_COMPARISONS = 10_000


class DiffRange(NamedTuple):
    """A range in the old list and the corresponding range in the new one."""

    start: int
    end: int
    new_start: int
    new_end: int

    @property
    def is_empty(self) -> bool:
        """Whether either range is empty."""
        return self.start == self.end or self.new_start == self.new_end


def changed_ranges(old: Items, new: Items) -> Iterator[DiffRange]:
    """Yield the ranges in which the lists differ, in order."""
    at = 0
    new_at = 0
    end = DiffRange(len(old), len(old), len(new), len(new))
    for same in (*equal_ranges(old, new), end):
        if (at, new_at) != (same.start, same.new_start):
            yield DiffRange(at, same.start, new_at, same.new_start)
        at = same.end
        new_at = same.new_end


def pair_paragraphs(
    old: Sequence[str],
    new: Sequence[str],
    words: tuple[Sequence[str], Sequence[str]] | None = None,
) -> Iterator[DiffRange]:
    """Yield the smallest ranges of old paragraphs and the new ones replacing them.

    An edited paragraph is matched by similarity, using its ``words`` if given.
    """
    for span in changed_ranges(old, new):
        if span.is_empty:
            yield span
        elif span.end - span.start == span.new_end - span.new_start:
            for at in range(span.end - span.start):
                index = span.start + at
                new_index = span.new_start + at
                yield DiffRange(index, index + 1, new_index, new_index + 1)
        else:
            yield from _match_by_similarity(*(words or (old, new)), span)


def _match_by_similarity(
    old: Sequence[str], new: Sequence[str], span: DiffRange
) -> Iterator[DiffRange]:
    at = span.new_start
    for index in range(span.start, span.end):
        last = min(span.new_end, at + _MAX_COMPARISONS // (span.end - span.start) + 1)
        scores = {
            new_index: similarity(old[index], new[new_index])
            for new_index in range(at, last)
        }
        best = max(scores, key=scores.__getitem__, default=at)
        if scores.get(best, 0) < _MIN_SIMILARITY:
            yield DiffRange(index, index + 1, at, at)
            continue
        if best > at:
            yield DiffRange(index, index, at, best)
        yield DiffRange(index, index + 1, best, best + 1)
        at = best + 1
    if at < span.new_end:
        yield DiffRange(span.end, span.end, at, span.new_end)


def equal_ranges(old: Items, new: Items) -> list[DiffRange]:
    """Return the ranges in which the lists are equal, in order."""
    matches = list[DiffRange]()
    pending = [DiffRange(0, len(old), 0, len(new))]
    while pending:
        whole = pending.pop()
        span = _without_equal_ends(old, new, whole)
        matches += [
            DiffRange(whole.start, span.start, whole.new_start, span.new_start),
            DiffRange(span.end, whole.end, span.new_end, whole.new_end),
        ]
        if (span.end - span.start) * (span.new_end - span.new_start) > _MAX_PAIRS:
            pending += _split_at_anchors(old, new, span)
        elif not span.is_empty:
            matches += _difflib_matches(old, new, span)
    return sorted(match for match in matches if not match.is_empty)


def _without_equal_ends(old: Items, new: Items, span: DiffRange) -> DiffRange:
    start, end, new_start, new_end = span
    while start < end and new_start < new_end and old[start] == new[new_start]:
        start += 1
        new_start += 1
    while start < end and new_start < new_end and old[end - 1] == new[new_end - 1]:
        end -= 1
        new_end -= 1
    return DiffRange(start, end, new_start, new_end)


def _difflib_matches(old: Items, new: Items, span: DiffRange) -> Iterator[DiffRange]:
    parts = old[span.start : span.end], new[span.new_start : span.new_end]
    for same in SequenceMatcher(None, *parts, autojunk=False).get_matching_blocks():
        at = span.start + same.a
        new_at = span.new_start + same.b
        yield DiffRange(at, at + same.size, new_at, new_at + same.size)


def _split_at_anchors(old: Items, new: Items, span: DiffRange) -> Iterator[DiffRange]:
    """Split a range at the items that occur exactly once in both lists."""
    anchors = _longest_increasing(_unique_pairs(old, new, span))
    ends = [*anchors[1:], (span.end, span.new_end)]
    if anchors:
        yield DiffRange(span.start, anchors[0][0], span.new_start, anchors[0][1])
    for (at, new_at), (end, new_end) in zip(anchors, ends, strict=False):
        yield DiffRange(at, end, new_at, new_end)


def _unique_pairs(old: Items, new: Items, span: DiffRange) -> list[tuple[int, int]]:
    """Return the index pairs of items unique to both ranges, in old-list order."""
    counts = Counter(old[span.start : span.end])
    new_counts = Counter(new[span.new_start : span.new_end])
    new_indexes = {new[at]: at for at in range(span.new_start, span.new_end)}
    return [
        (at, new_indexes[old[at]])
        for at in range(span.start, span.end)
        if counts[old[at]] == 1 and new_counts[old[at]] == 1
    ]


def _longest_increasing(pairs: Sequence[tuple[int, int]]) -> list[tuple[int, int]]:
    """Return the longest subsequence of pairs that is increasing in both lists.

    Patience sorting: M. L. Fredman, "On computing the length of longest increasing
    subsequences", Discrete Mathematics 11 (1975).
    """
    tops = list[int]()
    piles = list[int]()
    previous = list[int | None]()
    for index, (_, new_at) in enumerate(pairs):
        pile = bisect_left(tops, new_at)
        previous.append(piles[pile - 1] if pile else None)
        tops[pile : pile + 1] = [new_at]
        piles[pile : pile + 1] = [index]
    result = list[tuple[int, int]]()
    current = piles[-1] if piles else None
    while current is not None:
        result.append(pairs[current])
        current = previous[current]
    return result[::-1]


# A word with its trailing whitespace, so that spaces alone never count as a match.
_WORD = re.compile(r"\S+\s*|\s+")
_SENTENCE = re.compile(r"[^\n.!?]*[\n.!?]+\s*|[^\n.!?]+")
# For both texts together. Longer ones are compared by sentence, or else as a whole.
_MAX_TOKENS = 10_000


class DiffKind(StrEnum):
    """The kind of a diff segment."""

    SAME = "same"
    ADDED = "added"
    REMOVED = "removed"


class DiffSegment(NamedTuple):
    """A diff segment."""

    change: DiffKind
    text: str


def diff_texts(before: str, after: str) -> tuple[DiffSegment, ...]:
    """Return the diff of two texts by whole words, with removals before additions.

    The segments that are not added reproduce ``before``, and those not removed
    reproduce ``after``, byte for byte.
    """
    for pattern in (_WORD, _SENTENCE):
        old = pattern.findall(before)
        new = pattern.findall(after)
        if _is_quick_to_compare(old, new):
            return diff_tokens(old, new)
    return diff_tokens([before], [after])


def _is_quick_to_compare(old: Sequence[str], new: Sequence[str]) -> bool:
    """Limit the pairs of equal tokens too: a word repeated often takes seconds."""
    if len(old) + len(new) > _MAX_TOKENS:
        return False
    counts = Counter(new)
    return sum(counts[token] for token in old) <= _MAX_PAIRS


def diff_tokens(old: Sequence[str], new: Sequence[str]) -> tuple[DiffSegment, ...]:
    """Return the diff of two tokenised texts."""
    segments = []
    at = 0
    for start, end, new_start, new_end in changed_ranges(old, new):
        segments += [(DiffKind.SAME, old[at:start]), (DiffKind.REMOVED, old[start:end])]
        segments.append((DiffKind.ADDED, new[new_start:new_end]))
        at = end
    segments.append((DiffKind.SAME, old[at:]))
    return tuple(
        DiffSegment(change, "".join(words)) for change, words in segments if any(words)
    )


def similarity(one: Sequence[str], other: Sequence[str], cutoff: float = 0) -> float:
    """Rate two texts or word lists in per cent; below ``cutoff``, stop early with 0."""
    return fuzz.ratio(one, other, score_cutoff=cutoff)


def similarities(
    text: str, others: Sequence[str], cutoff: float, *, is_partial: bool = False
) -> dict[int, float]:
    """Return the similarities of at least ``cutoff`` by index, faster than a loop.

    With ``is_partial``, only the closest part of the longer text counts.
    """
    scorer = fuzz.partial_ratio if is_partial else fuzz.ratio
    matches = process.extract_iter(text, others, scorer=scorer, score_cutoff=cutoff)
    return {index: score for _, score, index in matches}


def word_set_similarity(one: str, other: str) -> float:
    """Like ``similarity``, but ignore the order and repetition of words."""
    return fuzz.token_set_ratio(one, other)


def edit_distance(one: Sequence[str], other: Sequence[str]) -> int:
    """Count the items to insert, delete or replace to get from one to the other."""
    return Levenshtein.distance(one, other)


def count_typos(one: str, other: str) -> int:
    """Like ``edit_distance``, but swapping two adjacent letters counts once."""
    return OSA.distance(one, other)


def suggestions(text: str, names: Iterable[str], min_share: float) -> list[str]:
    """Return up to three names for "Did you mean", best first."""
    return get_close_matches(text, names, n=3, cutoff=min_share)


def changed_lines(before: str, after: str) -> dict[str, str]:
    """Return the new wording of each line that was changed."""
    old = [*filter(None, before.split("\n"))]
    new = [*filter(None, after.split("\n"))]
    spans = (span for span in pair_paragraphs(old, new) if not span.is_empty)
    return {old[span.start]: new[span.new_start] for span in spans}

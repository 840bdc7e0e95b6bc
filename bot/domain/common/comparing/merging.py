"""Three-way merges: of texts by their words, and of the order of a list."""

import re
from collections import Counter
from collections.abc import Callable, Hashable, Iterator, Sequence
from itertools import product
from typing import NamedTuple

from bot.domain.common.comparing.diff import (
    changed_ranges,
    edit_distance,
    equal_ranges,
    similarity,
)
from bot.domain.common.comparing.sentence_moves import (
    reworded,
    trace_sentences,
    unique_sentences,
)

# A word with the spaces before it, so that appending one leaves the last unchanged.
_WORD = re.compile(r"[^\S\n]*\S+|[^\S\n]+|\n")
# Likewise a line. If line breaks matched on their own, they would pair the wrong lines.
_LINE = re.compile(r"\n*[^\n]+")
# Cuts at every stop, unlike `sentences.py`, so a piece is the same wherever it moves.
_SENTENCE = re.compile(r"[^\n.!?]+")
# A word that ends a sentence, a line break or a whole line.
_SENTENCE_END = re.compile(r"[.!?][\"'”\u2019)*_]*\Z|\A\n")
# A shorter text, such as a heading, "e.g" or a table's rule, may occur twice by chance.
MIN_UNIQUE_LENGTH = 20
# Lines this alike may be two wordings of one; unrelated ones score about 40 per cent.
_MIN_REWORDING = 50
# Rows labelled "Staffing" and "Training" differ, but "Tender" and "Tenders" do not.
_MIN_SAME_LABEL = 80
_FIRST_CELL = re.compile(r"\s*\|([^|]*)\|")


class Merged(NamedTuple):
    """A text with both sides' changes. Where they conflict, each has its own."""

    ours: str
    theirs: str

    @property
    def is_clean(self) -> bool:
        """Whether no changes conflict."""
        return self.ours == self.theirs


class _Change(NamedTuple):
    start: int
    end: int
    text: str
    is_ours: bool


def merge_texts(base: str, ours: str, theirs: str) -> Merged:
    """Merge two sets of changes to a text.

    Changes conflict if they affect the same words, or neighbouring words of one
    sentence, since only a person can tell whether those fit together. If one change
    includes the other, it is applied once. A change follows a sentence that has moved.
    """
    if ours == base or theirs in {ours, base}:
        return _merge_in_place(base, ours, theirs)
    in_ours = trace_sentences(base, ours)
    in_theirs = trace_sentences(base, theirs)
    order = unique_sentences(base)
    if not (moved_items(order, [*in_ours]) or moved_items(order, [*in_theirs])):
        return _merge_in_place(base, ours, theirs)
    # A wording that both sides have needs no carrying over, and would be doubled.
    shared = set(unique_sentences(ours)) & set(unique_sentences(theirs))
    sentences = {
        old: _merge_in_place(old, in_ours[old], in_theirs[old])
        for old in in_ours.keys() & in_theirs.keys()
        if shared.isdisjoint((in_ours[old], in_theirs[old]))
    }

    def with_wording(wording: dict[str, str]) -> Merged:
        return _merge_in_place(
            reworded(base, wording),
            reworded(ours, {in_ours[old]: new for old, new in wording.items()}),
            reworded(theirs, {in_theirs[old]: new for old, new in wording.items()}),
        )

    return Merged(
        with_wording({old: new.ours for old, new in sentences.items()}).ours,
        with_wording({old: new.theirs for old, new in sentences.items()}).theirs,
    )


def _merge_in_place(base: str, ours: str, theirs: str) -> Merged:
    if theirs in {ours, base}:
        return Merged(ours, ours)
    if ours == base:
        return Merged(theirs, theirs)
    texts = (_as_lines(base), _as_lines(ours), _as_lines(theirs))
    ending = min(text[len(text.rstrip("\n")) :] for text in (ours, theirs))
    # Two texts for an empty section are alternatives, not additions.
    merged = _merge(_LINE, texts, _merge_lines if base.strip() else _merge_words)
    our_sentences = _sentences(ours)
    their_sentences = _sentences(theirs)
    kept = our_sentences & their_sentences
    most = our_sentences | their_sentences

    def whole(result: str, own: str) -> str:
        # Half of a move would delete a sentence, and two moves would repeat it.
        is_lost = any(sentence not in result for sentence in kept)
        repeated = kept & (_sentences(result) - most)
        is_doubled = any(len(sentence) >= MIN_UNIQUE_LENGTH for sentence in repeated)
        return own if is_lost or is_doubled else result.lstrip("\n") + ending

    return Merged(whole(merged.ours, ours), whole(merged.theirs, theirs))


def _as_lines(text: str) -> str:
    """Return a text whose first line follows a break, as the others do.

    A form strips the last line break, which must not count as joining two lines.
    """
    return f"\n\n{text}".rstrip("\n")


def _sentences(text: str) -> Counter[str]:
    return Counter(sentence.strip() for sentence in _SENTENCE.findall(text))


def merge(base: str, ours: str, theirs: str) -> str | None:
    """Like ``merge_texts``, but return None on a conflict."""
    merged = merge_texts(base, ours, theirs)
    return merged.ours if merged.is_clean else None


def _merge_lines(base: str, ours: str, theirs: str) -> Merged:
    """Merge by words, but keep different lines that were added in the same place."""
    if base:
        return _merge_words(base, ours, theirs)
    # Sorted, so that the result does not depend on which file came first.
    first, second = map(_LINE.findall, sorted((ours, theirs)))
    lines = [*second]
    for span in reversed([*changed_ranges(first, second)]):
        own = first[span.start : span.end]
        pairs = product(own, second[span.new_start : span.new_end])
        if any(_are_alike(*pair) for pair in pairs):
            return _choose(base, ours, theirs)
        lines[span.new_start : span.new_start] = own
    return Merged("".join(lines), "".join(lines))


def _are_alike(one: str, other: str) -> bool:
    """Whether two lines may be wordings of one; a row goes by its first cell."""
    first, second = (_FIRST_CELL.match(line) for line in (one, other))
    if first and second:
        return similarity(first[1].strip(), second[1].strip()) >= _MIN_SAME_LABEL
    return similarity(one, other) >= _MIN_REWORDING


def _merge_words(base: str, ours: str, theirs: str) -> Merged:
    return _merge(_WORD, (base, ours, theirs), _choose)


def _choose(base: str, ours: str, theirs: str) -> Merged:
    if _includes(base, theirs, ours):
        return Merged(theirs, theirs)
    if _includes(base, ours, theirs):
        return Merged(ours, ours)
    return Merged(ours, theirs)


def _includes(base: str, larger: str, smaller: str) -> bool:
    """Whether a shortest way from the base to ``larger`` leads through ``smaller``."""
    start = base.split()
    middle = smaller.split()
    end = larger.split()
    detour = edit_distance(start, middle) + edit_distance(middle, end)
    return detour == edit_distance(start, end)


def _merge(
    token: re.Pattern[str],
    texts: tuple[str, str, str],
    resolve: Callable[[str, str, str], Merged],
) -> Merged:
    """Merge token by token, and call ``resolve`` where both sides made changes."""
    base, ours, theirs = map(token.findall, texts)
    changes = sorted(
        [*_changes(base, ours, is_ours=True), *_changes(base, theirs, is_ours=False)]
    )
    pieces = list[Merged]()
    done = 0
    for cluster in _clusters(base, changes):
        start = cluster[0].start
        end = max(change.end for change in cluster)
        same = "".join(base[done:start])
        before = "".join(base[start:end])
        our_text = _applied(base, [c for c in cluster if c.is_ours], start, end)
        their_text = _applied(base, [c for c in cluster if not c.is_ours], start, end)
        pieces.append(Merged(same, same))
        if our_text == before:
            pieces.append(Merged(their_text, their_text))
        elif their_text == before:
            pieces.append(Merged(our_text, our_text))
        else:
            pieces.append(resolve(before, our_text, their_text))
        done = end
    rest = "".join(base[done:])
    return Merged(
        "".join(piece.ours for piece in pieces) + rest,
        "".join(piece.theirs for piece in pieces) + rest,
    )


def _changes(
    base: Sequence[str], text: Sequence[str], *, is_ours: bool
) -> Iterator[_Change]:
    for start, end, new_start, new_end in changed_ranges(base, text):
        yield _Change(start, end, "".join(text[new_start:new_end]), is_ours)


def _clusters(base: Sequence[str], changes: Sequence[_Change]) -> list[list[_Change]]:
    """Group the changes that overlap, or that touch within a sentence."""
    clusters = list[list[_Change]]()
    end = -1
    for change in changes:
        is_joined = change.start < end
        if change.start == end:
            is_same_gap = clusters[-1][-1].start == change.end
            is_between_sentences = not end or _SENTENCE_END.search(base[end - 1])
            is_joined = (
                is_same_gap
                or not is_between_sentences
                or _joins_lines(base, clusters[-1][-1])
                or _share_a_sentence(clusters[-1][-1], change)
            )
        if is_joined:
            clusters[-1].append(change)
        else:
            clusters.append([change])
        end = max(end, change.end)
    return clusters


def _share_a_sentence(one: _Change, other: _Change) -> bool:
    return any(_sentences(one.text) & _sentences(other.text))


def _joins_lines(base: Sequence[str], change: _Change) -> bool:
    """Whether a change ends by deleting a line break, so that words would run on."""
    before = "".join(base[: change.start][-1:]) + change.text
    return base[: change.end][-1:] == ["\n"] and before[-1:] not in {"", "\n"}


def _applied(
    base: Sequence[str], changes: Sequence[_Change], start: int, end: int
) -> str:
    pieces = list[str]()
    for change in changes:
        pieces += [*base[start : change.start], change.text]
        start = change.end
    return "".join([*pieces, *base[start:end]])


def moved_items[T: Hashable](before: Sequence[T], after: Sequence[T]) -> list[T]:
    """Return the items of both lists that have changed places with the others."""
    common = set(before) & set(after)
    old = [item for item in before if item in common]
    new = [item for item in after if item in common]
    staying = {
        item for same in equal_ranges(old, new) for item in old[same.start : same.end]
    }
    return [item for item in new if item not in staying]


def merge_order[T: Hashable](
    base: Sequence[T], ours: Sequence[T], theirs: Sequence[T]
) -> list[T]:
    """Return our list with the items that they moved or added placed as in theirs."""
    moved = set(moved_items(base, theirs)) | (set(theirs) - set(base))
    order = [item for item in ours if item not in moved]
    places = {item: (at, 0) for at, item in enumerate(order)}
    # Items at their top go just above the first one that stays.
    first = next((places[item][0] for item in theirs if item in places), len(order))
    at = first - 1
    offset = len(theirs)
    for item in theirs:
        if item in moved:
            places[item] = at, offset + 1
        at, offset = places.get(item, (at, offset))
    return sorted(places, key=places.__getitem__)

"""Find which line of one version of minutes has become which line of another."""

import html
import re
from collections.abc import Mapping, Sequence
from itertools import product
from typing import NamedTuple

from bot.domain.common.comparing.diff import equal_ranges, similarity
from bot.domain.common.folding import letters_only

_NUMBERED_ROW = re.compile(r"[-*| ]+([AD]-\d+)")
# "Anna Tamm said goodbye at noon" and "Anna Tamm said that the fee is fair" score 43.
_MIN_SIMILARITY = 60
# This many take under a second. With more, only unchanged lines have a counterpart.
_MAX_PAIRS = 100_000


class Line(NamedTuple):
    """A line, the break before it, and the decisions and actions that it states."""

    text: str
    gap: str
    words: list[str]
    items: frozenset[str]


def spelling(text: str) -> str:
    """Return a text without its spaces, punctuation and capitals."""
    return letters_only(html.unescape(text)).casefold()


def read_line(text: str, gap: str, items: Mapping[str, str]) -> Line:
    """Return a line; ``items`` identifies decisions and actions by their spelling."""
    words = [*filter(None, map(spelling, text.split()))]
    letters = "".join(words)
    stated = {item for wording, item in items.items() if wording in letters}
    if row := _NUMBERED_ROW.match(text):
        stated = {row[1]}
    return Line(text, gap, words, frozenset(stated))


def counterparts(old: Sequence[Line], new: Sequence[Line]) -> dict[int, int]:
    """Map the index of each new line to the old one that it repeats or rewords."""
    found: dict[int, int] = {}
    for same in equal_ranges([e.text for e in old], [e.text for e in new]):
        found.update(enumerate(range(same.start, same.end), same.new_start))
    taken = set(found.values())
    olds = {at: line for at, line in enumerate(old) if at not in taken}
    news = {at: line for at, line in enumerate(new) if at not in found}
    if len(olds) * len(news) > _MAX_PAIRS:
        return found
    pairs = [(o, n) for o, n in product(olds, news) if _may_match(old[o], new[n])]
    pairs.sort(key=lambda pair: _rank(old[pair[0]], new[pair[1]]), reverse=True)
    reworded = {}
    for at, new_at in pairs:
        if at in olds and new_at in news:
            reworded[new_at] = at
            del olds[at], news[new_at]
    for new_at, at in reworded.items():
        is_split = _runs_on(old[at], new[new_at], news, new_at)
        is_joined = _runs_on(new[new_at], old[at], olds, at)
        if not (is_split or is_joined):
            found[new_at] = at
    return found


def _may_match(one: Line, other: Line) -> bool:
    if one.items and other.items:
        return bool(one.items & other.items)
    is_extended = one.text.startswith(other.text) or other.text.startswith(one.text)
    return is_extended or similarity(one.words, other.words) >= _MIN_SIMILARITY


def _rank(one: Line, other: Line) -> tuple[int, float]:
    return len(one.items & other.items), similarity(one.words, other.words)


def _runs_on(whole: Line, part: Line, unpaired: Mapping[int, Line], at: int) -> bool:
    """Whether more of a line is found just above or below its counterpart."""
    longer = []
    if above := unpaired.get(at - 1):
        longer.append(above.words + part.words)
    if below := unpaired.get(at + 1):
        longer.append(part.words + below.words)
    score = similarity(whole.words, part.words)
    return any(similarity(whole.words, words) > score for words in longer)

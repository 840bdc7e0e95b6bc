"""Find which line of one version of minutes has become which line of another."""

import html
import re
from collections.abc import Mapping, Sequence
from itertools import product
from typing import NamedTuple

from bot.domain.common.comparing.diff import equal_ranges, similarity
from bot.domain.common.folding import letters_only

_LINE = re.compile(r"(\s*\n|\A)(.*\S)")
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
    item_words: list[str]


def read_lines(text: str, items: Mapping[str, str]) -> list[Line]:
    """Return a text's lines; ``items`` identifies decisions and actions by wording."""
    spellings = {
        _spelling(each): each for each in reversed([*items]) if _spelling(each)
    }
    lines = []
    for gap, line in _LINE.findall(text.rstrip()):
        letters = _spelling(line)
        found = [wording for each, wording in spellings.items() if each in letters]
        stated = frozenset(items[wording] for wording in found)
        if row := _NUMBERED_ROW.match(line):
            stated = frozenset([row[1]])
        lines.append(Line(line, gap, _words(line), stated, _words(" ".join(found))))
    return lines


def _spelling(text: str) -> str:
    return letters_only(html.unescape(text)).casefold()


def _words(text: str) -> list[str]:
    return [*filter(None, map(_spelling, text.split()))]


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
    if one.items & other.items:
        return True
    # The same owner and date don't make two actions alike.
    is_rewording = one.item_words and _are_similar(one.item_words, other.item_words)
    if one.items and other.items and not is_rewording:
        return False
    is_extended = one.text.startswith(other.text) or other.text.startswith(one.text)
    return is_extended or _are_similar(one.words, other.words)


def _are_similar(one: Sequence[str], other: Sequence[str]) -> bool:
    return similarity(one, other) >= _MIN_SIMILARITY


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

"""Finds the action item that a request names by words of its title."""

import re
from collections.abc import Mapping
from typing import NamedTuple

from bot.domain.common.folding import fold
from bot.domain.common.words import STOP_WORDS

_WORD = re.compile(r"\w+")
# Enough to tell words apart, and short enough to ignore most endings.
_STEM = 5
_MIN_WORD = 3
# A single word in common is enough only if it is this share of the title.
_MIN_SHARE = 1 / 3


class NamedAction(NamedTuple):
    """An action item, and the request with its reference in place of its title.

    ``is_vague`` says that they have only one word in common.
    """

    ref: str
    title: str
    line: str
    is_vague: bool = False


def find_named(line: str, titles: Mapping[str, str]) -> NamedAction | None:
    """Return the one action whose title fits best; ``titles`` are by reference."""
    asked = _stems(line)
    scores = {}
    for ref, title in titles.items():
        stems = _stems(title)
        shared = len(stems & asked)
        if shared > 1 or (shared and shared / len(stems) >= _MIN_SHARE):
            scores[ref] = shared
    best = [ref for ref, score in scores.items() if score == max(scores.values())]
    if len(best) != 1:
        return None
    (ref,) = best
    reworded = _with_reference(line, titles[ref], ref)
    return NamedAction(ref, titles[ref], reworded, is_vague=scores[ref] == 1)


def _with_reference(line: str, title: str, ref: str) -> str:
    stems = _stems(title)
    words = [word for word in _WORD.finditer(line) if _stems(word[0]) & stems]
    return f"{line[: words[0].start()]}{ref}{line[words[-1].end() :]}"


def _stems(text: str) -> set[str]:
    words = (fold(word) for word in _WORD.findall(text))
    return {
        word.removesuffix("s")[:_STEM]
        for word in words
        if len(word) >= _MIN_WORD and word not in STOP_WORDS
    }

"""Finds the record that a request names by words of its title."""

import re
from collections.abc import Mapping
from itertools import pairwise
from typing import NamedTuple

from bot.domain.common.folding import fold
from bot.domain.common.words import STOP_WORDS

_WORD = re.compile(r"\w+")
_NOUN_OF_VERB = re.compile(r"\w+(?:tion|ison|ysis)s?\b")
# Enough to tell words apart, and short enough to ignore most endings.
_STEM = 5
_MIN_WORD = 3
# A single word in common is enough only if it is this share of the title.
_MIN_SHARE = 1 / 3
# Requests use these whichever record they are about.
_COMMON = """white paper next last meeting group cluster member practice recommendation
    one two three week month"""


class NamedAction(NamedTuple):
    """A record, and the request with its reference in place of its title.

    ``is_vague`` says that they have only one word in common.
    """

    ref: str
    title: str
    line: str
    is_vague: bool = False


def find_named(line: str, titles: Mapping[str, str]) -> NamedAction | None:
    """Return the one record whose title fits best; ``titles`` are by reference."""
    asked = _stems(line)
    scores = {}
    for ref, title in titles.items():
        stems = _stems(title)
        shared = len(stems & asked)
        is_enough = shared > 1 or (shared and shared / len(stems) >= _MIN_SHARE)
        is_other_task = ref.startswith("A") and not _has_object(asked, title)
        if (is_enough and not is_other_task) or _quotes(line, title):
            scores[ref] = shared
    best = [ref for ref, score in scores.items() if score == max(scores.values())]
    if len(best) != 1:
        return None
    (ref,) = best
    reworded = _with_reference(line, titles[ref], ref)
    return NamedAction(ref, titles[ref], reworded, is_vague=scores[ref] == 1)


def sharing_most_words(line: str, titles: Mapping[str, str]) -> list[str]:
    """Return the references of the titles that fit best, even if only by one word."""
    asked = _stems(line) - _stems(_COMMON)
    nouns = _stems(" ".join(_NOUN_OF_VERB.findall(line))) & asked
    scores = {}
    for ref, title in titles.items():
        if _has_object(asked, title) or _stems(title) & nouns:
            scores[ref] = len(_stems(title) & asked)
    return [ref for ref, score in scores.items() if score == max(scores.values())]


def find_mentioned(line: str, titles: Mapping[str, str]) -> NamedAction | None:
    """Like ``find_named``, for a line that is known to be about such records."""
    refs = sharing_most_words(line, titles)
    if len(refs) != 1:
        return None if refs else find_named(line, titles)
    (ref,) = refs
    reworded = _with_reference(line, titles[ref], ref)
    phrase = rf"(?:\b(?:the|my|our) )?{ref}(?: (?:one|practice|action|task)\b)?"
    return NamedAction(ref, titles[ref], re.sub(phrase, ref, reworded))


def find_quoted(line: str, titles: Mapping[str, str]) -> NamedAction | None:
    """Return the record that fits best, if the request quotes part of its title."""
    named = find_named(line, titles)
    return named if named and _quotes(line, named.title) else None


def find_answer(line: str, texts: Mapping[str, str]) -> NamedAction | None:
    """Return the record that fits best, if it has at least half of the words."""
    named = find_named(line, texts)
    if named is None or named.is_vague:
        return None
    asked = _stems(line)
    shared = asked & _stems(named.title)
    return named if 2 * len(shared) >= len(asked) and _is_specific(shared) else None


def _has_object(asked: set[str], title: str) -> bool:
    """Whether more than a task's verb is named: "find a room" isn't "find a bus"."""
    return bool(_stems(title.partition(" ")[2] or title) & asked)


def _quotes(line: str, title: str) -> bool:
    """Whether it has two consecutive words of a title, or the name before a colon."""
    name, colon, _ = title.partition(": ")
    is_named = colon and fold(name) in _WORD.findall(fold(line))
    if is_named and _is_specific(_stems(name)):
        return True
    pairs = set(pairwise(_stem_list(line))) & set(pairwise(_stem_list(title)))
    return any(_is_specific(set(pair)) for pair in pairs)


def _is_specific(stems: set[str]) -> bool:
    return bool(stems - _stems(_COMMON))


def _with_reference(line: str, title: str, ref: str) -> str:
    stems = _stems(title)
    words = [word for word in _WORD.finditer(line) if _stems(word[0]) & stems]
    return f"{line[: words[0].start()]}{ref}{line[words[-1].end() :]}"


def _stems(text: str) -> set[str]:
    return set(_stem_list(text))


def _stem_list(text: str) -> list[str]:
    words = (fold(word) for word in _WORD.findall(text))
    return [
        word.removesuffix("s")[:_STEM]
        for word in words
        if len(word) >= _MIN_WORD and word not in STOP_WORDS
    ]

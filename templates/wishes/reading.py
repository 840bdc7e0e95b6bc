"""Recognises what a sentence asks for, from thousands of sentences that ask for it.

``english.txt`` and the files beside it have them, each below the command that it stands
for; what the command is given stands in brackets. ``make wishes`` weighs which words
speak for which command and keeps that in ``learned.gz``.
"""

import gzip
import hashlib
import json
import math
import re
from collections.abc import Callable, Mapping, Sequence
from functools import cache
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

from anyascii import anyascii

HERE = Path(__file__).parent
LEARNED = HERE / "learned.gz"
# What follows a command's name where it is given words of the sentence.
GIVEN = " …"
TOKEN = re.compile(r"@|[✅✔:?]|[^\W_]+")
# Letters and numbers alone say nothing.
_SPOKEN = re.compile(r"[^\W\d_]{2}")
# I can't, I'm, who's: one word. L'ordre, d'accord: two.
_SHORTENED = re.compile(r"['\u2019](?=(?:t|s|re|ll|ve|m|d)\b)", re.IGNORECASE)
# One says it in three ways.
_CANNOT = re.compile(r"\bcan ?not\b", re.IGNORECASE)
_NUMBER = "#"
# So that nine of ten guesses are right that are called 90 % sure.
_SCALE = 6.0
# Longer words count with their beginning too: to share, shared, sharing.
_STEM = 4


class Guess(NamedTuple):
    """A command that a sentence may stand for, and how sure that is, from 0 to 1."""

    command: str
    sure: float


class Place(NamedTuple):
    """How much speaks for a word's being given to a command, or beside what is."""

    inside: int
    before: int
    after: int


# A word that no sentence has is what somebody is looking for.
_UNHEARD = Place(inside=7, before=-23, after=-23)


class Learned(NamedTuple):
    """The commands, how much each word speaks for which, and where words stand.

    ``source`` tells the sentences from which it was learned.
    """

    source: str
    commands: Sequence[str]
    weights: Mapping[str, Sequence[tuple[int, int]]]
    places: Mapping[str, Place]


def guesses(sentence: str, is_known: Callable[[str], bool]) -> list[Guess]:
    """Return the commands that a sentence may stand for, the likeliest first.

    ``is_known`` says which of them there are.
    """
    _, commands, weighed, _ = learned()
    found = [weighed[each] for each in marks(sentence) if each in weighed]
    if not found or not _SPOKEN.search(sentence):
        return []
    sums = dict.fromkeys(range(len(commands)), 0)
    for weights in found:
        for number, weight in weights:
            sums[number] += weight
    scale = math.sqrt(len(found)) * _SCALE
    powers = {
        commands[number]: math.exp(total / scale)
        for number, total in sums.items()
        if is_known(commands[number])
    }
    whole = sum(powers.values())
    likely = sorted(powers, key=powers.__getitem__, reverse=True)
    return [Guess(command, powers[command] / whole) for command in likely]


def given(sentence: str) -> str:
    """Return the words that a command is given, without those that lead to them."""
    words = list(TOKEN.finditer(sentence))
    known = learned().places
    places = [known.get(plain(word[0]), _UNHEARD) for word in words]
    best, found = -math.inf, ""
    for begin in range(len(words)):
        score = places[begin - 1].before if begin else 0
        for end in range(begin, len(words)):
            score += places[end].inside
            closes = places[end + 1].after if end + 1 < len(words) else 0
            if score + closes > best:
                best = score + closes
                found = sentence[words[begin].start() : words[end].end()]
    return found


def marks(sentence: str) -> set[str]:
    """Return what tells sentences apart: words, their beginnings, and neighbours."""
    shortened = _SHORTENED.sub("", _CANNOT.sub("can't", sentence))
    words = [plain(each) for each in TOKEN.findall(shortened)]
    stems = ["^", *(word[:_STEM] for word in words), "$"]
    pairs = {f"{one} {following}" for one, following in pairwise(stems)}
    return {
        *words,
        *(f"{word[:_STEM]}*" for word in words if len(word) > _STEM),
    } | pairs


def plain(word: str) -> str:
    """Return a word without accents and capitals; all numbers are alike."""
    if word.isdecimal():
        return _NUMBER
    return anyascii(word).lower() if word[0].isalnum() else word


def source() -> str:
    """Return what changes with any of the sentences."""
    texts = (path.read_bytes() for path in sorted(HERE.glob("*.txt")))
    return hashlib.sha256(b"".join(texts)).hexdigest()


def written(known: Learned) -> bytes:
    """Return what ``make wishes`` keeps."""
    return gzip.compress(json.dumps(known, ensure_ascii=False).encode(), mtime=0)


@cache
def learned() -> Learned:
    """Return what was learned; it is read once."""
    source, commands, weights, places = json.loads(
        gzip.decompress(LEARNED.read_bytes())
    )
    return Learned(
        source=source,
        commands=commands,
        weights=weights,
        places={word: Place(*place) for word, place in places.items()},
    )

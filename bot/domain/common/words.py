"""Folds text into comparable words, parses search queries and cuts excerpts.

Texts and queries are folded here and not in the database, so that SQLite and PostgreSQL
agree: case, accents, script and punctuation are ignored. What a user types is only ever
treated as words, never as query syntax.
"""

import re
from collections.abc import Set as AbstractSet
from dataclasses import dataclass
from functools import lru_cache
from typing import NamedTuple

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.folding import fold_for_search
from bot.domain.common.text import normalise_line

MAX_QUERY = 200
MAX_WORDS = 12
# "tel" finds "telemedicine", but "AI" must not find "aim".
_MIN_PREFIX = 3
_EXCERPT_LENGTH = 160
_LEAD_IN = 50
# Longer words are cut, because databases limit the length of a token.
_WORD = re.compile(r"([a-z0-9]{1,60})[a-z0-9]*")
# E-prescription, m-health, X-ray, P-7: people write these with or without the hyphen.
_COMPOUND = re.compile(r"(?<![a-z0-9])([a-z])-([a-z0-9]{1,59})")
# Function words and the verbs of questions, folded. Words that mean something in
# English, such as "it", "ai" and "care", are left out.
_STOP_WORDS = """
    a about after again all an and any anything are as at be been by can could did do
    does for from had has have how i if in into is me my of on or our please s should
    so something than that the their them there these they this to was we were what
    when where which why will with would you your
    decide decided discuss discussed mention mentioned said say talk talked
    auf aus bei das dem den der des die ein eine einen einer fur haben im ist mit und
    uber von vom wann wie wir zu zum zur gesprochen besprochen beschlossen entschieden
    au aux avec avons dans de du en et la le les nous par pour qu quand que sur un
    une parle
    al con cuando del el las los para por sobre una y hablamos decidimos
    abbiamo che da dei degli della delle di e gli il nel nella per quando su sul sulla
    parlato deciso
    aan een hebben het met naar op over te van voor wanneer wat besproken besloten
    co dla kiedy na o od oraz po przez w wsrod z za ze
    af att av com dos em fra ja och og om pa til till
"""
STOP_WORDS = frozenset(_STOP_WORDS.split())


class Span(NamedTuple):
    """A piece of an excerpt."""

    text: str
    is_match: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class SearchQuery:
    """A search: ``text`` as typed, and its folded ``words`` without stop words."""

    text: str
    words: tuple[str, ...]

    @property
    def prefix(self) -> str:
        """The last word, if it is long enough to match the start of longer words."""
        last = self.words[-1]
        return last if len(last) >= _MIN_PREFIX and last.isalpha() else ""


def parse_query(raw: str) -> SearchQuery:
    """Parse a search; stop words count only if there are no others.

    Raises:
        InvalidInputError: The text has no words, or is too long.
    """
    text = normalise_line(raw)
    if len(text) > MAX_QUERY:
        raise _invalid(f"That's too long. Search with up to {MAX_QUERY} characters.")
    all_words = tuple(dict.fromkeys(joined_words_of(text)))
    words = tuple(word for word in all_words if word not in STOP_WORDS) or all_words
    if len(words) > MAX_WORDS:
        raise _invalid(f"That's too many words. Search with up to {MAX_WORDS}.")
    if not words:
        raise _invalid("Enter a few words to search for, such as “voucher scheme”.")
    return SearchQuery(text=text, words=words)


def is_query(raw: str) -> bool:
    """Whether ``parse_query`` accepts the text."""
    try:
        parse_query(raw)
    except InvalidInputError:
        return False
    return True


def _invalid(message: str) -> InvalidInputError:
    return InvalidInputError({"search": message})


def words_of(text: str) -> list[str]:
    """Return the folded words of a text, with compounds both split and joined."""
    folded = fold_for_search(text)
    compounds = _COMPOUND.findall(folded) if "-" in folded else ()
    return _WORD.findall(folded) + [first + rest for first, rest in compounds]


def joined_words_of(text: str) -> list[str]:
    """Return the folded words of a text, with compounds joined."""
    folded = fold_for_search(text)
    if "-" in folded:
        folded = _COMPOUND.sub(r"\1\2", folded)
    return _WORD.findall(folded)


def excerpt(text: str, terms: AbstractSet[str]) -> tuple[Span, ...]:
    """Return the text around the first search term, or else its beginning."""
    words = text.split()
    matches = (at for at, word in enumerate(words) if _is_match(word, terms))
    first = next(matches, 0)
    is_short = len(text) <= _EXCERPT_LENGTH
    start = first
    room = len(text) if is_short else _LEAD_IN
    while start and len(words[start - 1]) < room:
        start -= 1
        room -= len(words[start]) + 1
    end = start
    room = _EXCERPT_LENGTH
    while end < len(words) and (room > 0 or end <= first):
        room -= len(words[end]) + 1
        end += 1
    shown = words[start:end]
    if start > 0:
        shown.insert(0, "…")
    if end < len(words):
        shown.append("…")
    spans: list[Span] = []
    for word in shown:
        is_match = _is_match(word, terms)
        if spans and not is_match and not spans[-1].is_match:
            spans[-1] = Span(f"{spans[-1].text} {word}", is_match=False)
        else:
            spans.append(Span(word, is_match))
    return tuple(spans)


def _is_match(word: str, terms: AbstractSet[str]) -> bool:
    return not terms.isdisjoint(_parts_of(word))


@lru_cache(maxsize=8192)
def _parts_of(word: str) -> tuple[str, ...]:
    return tuple(words_of(word))

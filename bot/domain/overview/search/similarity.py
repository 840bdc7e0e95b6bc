"""Finds the words of a group's vocabulary that a search word may stand for.

The vocabulary is indexed by fragments of three and four letters. Words that share a
fragment with the search word are then rated: inflections and cognates by a common stem
with known endings, typing mistakes by edit distance, compounds by their parts.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import cache, lru_cache
from math import log
from typing import NamedTuple

from bot.domain.common.comparing.diff import count_typos, similarities
from bot.domain.common.words import SearchQuery
from bot.domain.overview.search.glossary import related_words

# Evens out how European languages spell the same Latin and Greek roots.
_SPELLINGS = (
    (re.compile(r"ph"), "f"),
    (re.compile(r"(?<=[trd])h|(?<=o)h(?=n)"), ""),
    (re.compile(r"x"), "cs"),
    (re.compile(r"[tcsz]{1,2}[ij](?=on|a)"), "ci"),
    (re.compile(r"qu|[kz]"), "c"),
    (re.compile(r"[yj]"), "i"),
    (re.compile(r"w"), "v"),
    (re.compile(r"(.)\1+"), r"\1"),
)
_ENDING = re.compile(r"(?<=...)(?:ies|ing|ers?|ed|es|(?<!s)s|e|y)$")
# Endings of inflections and derivations in European languages, before ``_SPELLINGS``.
_SUFFIXES = """
    a e i o u y s n t r as es is os us en er em an ar or om ie ia io ii ej ow ach ami
    na ne ny nej ern ed ing ung ungen al ale el elle ell ic ica ico ique isch ische
    yka yczn isk ist iste ista ism ity ite itat idad ita iteit ion ione ation azione
    acion acja cja atie ate ated ator ment ement ent ant ance ence enza encia ive iv if
    ivo ous ly lich able ise ize isation isierung ised ary aire ario ery eur
"""
_SHORT_WORD = 6
# Shorter words resemble each other by chance, like "aim" and "air".
_MIN_STEM = 4
# Shorter words occur inside others by chance, like "port" in "important".
_MIN_PART = 5
_MIN_SIMILARITY = 0.5
# A quick, loose filter (per cent), so that few words need the slower ``similarity``.
_MIN_OVERLAP = 66
# One mistake in four letters, such as "crae" for "care".
_MIN_TYPO_SIMILARITY = 0.75
# Below 1, so that the word as it was typed ranks above its other forms.
_STEM_SIMILARITY = 0.8
# A text on "telemedicine" answers a search for "medicine" better than the reverse.
_COMPOUND_SIMILARITY = 0.95
_PART_SIMILARITY = 0.62
_RELATED_SIMILARITY = 0.88
_MAX_VARIANTS = 12


class Variant(NamedTuple):
    """A vocabulary word that counts as a match for search term number ``term``."""

    term: int
    word: str
    weight: float
    documents: int
    rating: float = 1


@lru_cache(maxsize=50_000)
def _skeleton(word: str) -> str:
    for pattern, replacement in _SPELLINGS:
        word = pattern.sub(replacement, word)
    return word


@cache
def _suffix_pattern() -> re.Pattern[str]:
    suffixes = "|".join(sorted({_skeleton(suffix) for suffix in _SUFFIXES.split()}))
    return re.compile(f"(?:{suffixes})?(?:[aeiosn]|e[nrs]|[ao]s)?")


def _has_same_stem(first: str, second: str) -> bool:
    """Whether two skeletons differ only in their endings."""
    is_ending = _suffix_pattern().fullmatch
    shortest = max(_MIN_STEM, min(_MIN_PART, len(first) - 1, len(second) - 1))
    return any(
        is_ending(first[stem:]) and is_ending(second[stem:])
        for stem in range(shortest, len(first) + 1)
        if second.startswith(first[:stem])
    )


def _is_part(part: str, compound: str) -> bool:
    """Whether a word is in a compound, with room for a whole word beside it."""
    before, found, after = compound.partition(part)
    rest = max(len(before), len(after))
    return bool(found) and len(part) >= _MIN_PART and rest >= _MIN_STEM - 1


def fragments(word: str) -> set[str]:
    """Return the tokens by which a word is indexed; numbers only match themselves."""
    if not word.isalpha() or len(word) < _MIN_STEM - 1:
        return {f"1{word}"}
    # A single mistake can spoil every four-letter fragment of a short word.
    sizes = (3, 4) if len(word) <= _SHORT_WORD else (4,)
    padded = f"0{_skeleton(word)}0"
    return {padded[at : at + n] for n in sizes for at in range(len(padded) - n + 1)}


def lookups(query: SearchQuery) -> tuple[set[str], set[str]]:
    """Return the fragments and the whole words to look up in the vocabulary."""
    tokens = {token for word in query.words for token in fragments(word)}
    groups = (group for word in query.words for group in related_words(word))
    related = {form for group in groups for word in group for form in _forms(word)}
    return tokens, related | set(query.words)


def _forms(word: str) -> Iterator[str]:
    """Yield the regular English inflections of a word, and some that do not exist."""
    stem = word.removesuffix("e")
    yield from (word, f"{word}s", f"{stem}es", f"{stem}ed", f"{stem}ing")
    if word.endswith("y"):
        yield f"{word[:-1]}ies"


def similarity(needle: str, word: str) -> float:
    """Rate from 0 to 1 how likely it is that the two words mean the same."""
    if needle == word:
        return 1
    if not (needle.isalpha() and word.isalpha()):
        return 0
    if _ENDING.sub("", needle) == _ENDING.sub("", word):
        return 0.95
    first = _skeleton(needle)
    second = _skeleton(word)
    if min(len(first), len(second)) < _MIN_STEM:
        return 0
    ratings = [0.0]
    if _has_same_stem(first, second):
        ratings.append(_STEM_SIMILARITY)
    close = max(_correct_share(needle, word), _correct_share(first, second))
    if close >= _MIN_TYPO_SIMILARITY:
        # People rarely mistype the first letter.
        ratings.append(close * (0.95 if first[0] == second[0] else 0.7))
    if _is_part(first, second):
        ratings.append(_COMPOUND_SIMILARITY)
    if _is_part(second, first):
        ratings.append(_PART_SIMILARITY)
    return max(ratings)


def _correct_share(one: str, other: str) -> float:
    return 1 - count_typos(one, other) / max(len(one), len(other))


def variants(
    query: SearchQuery, vocabulary: Mapping[str, int], documents: int
) -> list[Variant]:
    """Return the weighted matches for each search term, heaviest first.

    ``vocabulary`` says how many of the group's ``documents`` use each candidate word.
    A compound with several known parts gives one term per part.
    """
    words = sorted(vocabulary)
    skeletons = list(map(_skeleton, words))
    terms: list[dict[str, float]] = []
    for needle in query.words:
        close = similarities(
            _skeleton(needle), skeletons, _MIN_OVERLAP, is_partial=True
        )
        ratings = {words[at]: similarity(needle, words[at]) for at in close}
        for group in related_words(needle) or [()]:
            for form in (form for word in group for form in _forms(word)):
                if form in vocabulary:
                    ratings[form] = max(ratings.get(form, 0), _RELATED_SIMILARITY)
            terms.append(ratings)
            ratings = {}
    weighted = (
        variant
        for term, ratings in enumerate(terms)
        for variant in _weighted(term, ratings, vocabulary, documents)
    )
    return sorted(weighted, key=lambda variant: (-variant.weight, variant.word))


def _weighted(
    term: int, ratings: Mapping[str, float], vocabulary: Mapping[str, int], total: int
) -> Iterator[Variant]:
    """Weigh each word by its similarity and its inverse document frequency (BM25's).

    The frequency includes that of the better matches, so that a rare misspelling never
    outweighs the word itself.
    """
    best = sorted(ratings, key=lambda word: (-ratings[word], -vocabulary[word], word))
    frequency = 0
    for word in best[:_MAX_VARIANTS]:
        if ratings[word] < max(_MIN_SIMILARITY, ratings[best[0]] - 0.3):
            return
        frequency = max(frequency, vocabulary[word])
        rarity = log(1 + (max(total - frequency, 0) + 0.5) / (frequency + 0.5))
        weight = rarity * ratings[word] ** 2
        yield Variant(term, word, weight, vocabulary[word], ratings[word])


def by_term(matches: Sequence[Variant]) -> list[dict[str, float]]:
    """Return the words of each search term, with their similarity to it."""
    terms = dict.fromkeys(v.term for v in matches)
    return [{v.word: v.rating for v in matches if v.term == term} for term in terms]

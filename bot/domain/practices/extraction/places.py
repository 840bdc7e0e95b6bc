"""Finds the country and the place of a practice."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from functools import cache
from typing import NamedTuple

from bot.domain.common import names
from bot.domain.common.folding import fold
from bot.domain.common.places import country_names
from bot.domain.common.sentences import split
from bot.domain.practices.content import FIELDS
from bot.domain.practices.extraction import sentences
from bot.domain.practices.extraction.facts import labelled_values
from bot.domain.practices.extraction.gazetteer import ADJECTIVES, PLACES
from bot.domain.practices.extraction.outline import TextSection, as_text

_WORD = re.compile(r"[^\W\d_]+")
_ADDRESS = re.compile(r"(?<!\S)\S*?(?:://|www\.|@)\S*")
# Countries in one language, and everyday words or first names in another.
_AMBIGUOUS = {
    *("island", "america", "georgia", "jersey", "jordan", "chad", "franca", "viro"),
    *("reunion", "dominica", "india", "mali", "cuba", "togo", "serbi", "rusi", "dania"),
}
# Context in which "German" is a language: "available in German and French".
_BEFORE_LANGUAGE = {"in", "into", "and", "or", "the", "en", "et", "auf", "und"}
_AFTER_LANGUAGE = re.compile(r"[,.)\n-]| (?:and|or|language|version|Sprache|text)|$")
_MAX_NAME_WORDS = 4
# A text tends to name its own place first, and others, such as partners', later.
_OPENING = 300
# A passing mention weighs 1: "based on a model from Denmark" is not a location.
_MIN_WEIGHT = 1.5
_PREPOSITIONS = {
    "in",
    "across",
    "throughout",
    "en",
    "au",
    "a",
    "em",
    "na",
    "i",
    "w",
    "v",
    "u",
}
_AREA = re.compile(
    r"(?:region|city|town|county|district|province|ville|ciudad) (?:of|de)"
    r"|in (?:the|der|rural|central|(?:north|south|east|west)\w*)"
)
_LONG_TEXT = 3000
_SEARCH_LIMIT = 20_000


class _Mention(NamedTuple):
    country: str
    weight: float
    place: str = ""


def find(title: str, sections: Sequence[TextSection]) -> tuple[str | None, str | None]:
    """Return the country's code and the place's name.

    A label decides. Without one, a country must be named more than twice as often as
    all others together, so a project of several countries has none.
    """
    labelled = [
        *labelled_values(sections, "region"),
        *labelled_values(sections, "place"),
    ][:_MAX_NAME_WORDS]
    stated = {code for line in labelled for code in countries_in(line)}
    if len(stated) > 1:
        return None, None
    parts = split(as_text(sections)[:_SEARCH_LIMIT])
    own_text = "\n".join(part for part in parts if not sentences.cites(part))
    mentions = [*_mentions(title, 2), *_mentions(own_text, 1, is_prose=True)]
    if len(own_text) > _LONG_TEXT and sum(m.weight for m in mentions) <= _MIN_WEIGHT:
        mentions = []  # such as one "Italian astronaut" in several pages
    country = min(
        stated,
        default=_winner((mention.country, mention.weight) for mention in mentions),
    )
    for line in labelled:
        is_name = not line.endswith(".") or len(line.split()) <= _MAX_NAME_WORDS
        fits = len(line) <= FIELDS["nuts_name"].kind.limit and not _ADDRESS.search(line)
        if is_name and fits and not country_names.is_country(line):
            return country, line.removesuffix(".")
    in_country = (
        mention for mention in mentions if mention.place and mention.country == country
    )
    return country, _winner(
        ((mention.place, mention.weight) for mention in in_country), lead=1
    )


def _winner(votes: Iterable[tuple[str, float]], lead: int = 2) -> str | None:
    """Return the name that weighs more than ``lead`` times all the others."""
    scores = defaultdict[str, float](float)
    for name, weight in votes:
        scores[name] += weight
    best = max(scores, key=scores.__getitem__, default="")
    others = sum(scores.values()) - scores[best]
    return (
        best if scores[best] >= _MIN_WEIGHT and scores[best] > lead * others else None
    )


def is_country_word(word: str) -> bool:
    """Whether a word is a country's name or adjective."""
    return country_names.is_country(word) or bool(_adjectives().fullmatch(fold(word)))


def countries_in(line: str) -> set[str]:
    """Return the codes of the countries mentioned by name, adjective or place."""
    if country_names.is_country(line):
        return {*country_names.find_codes(line)}
    return {mention.country for mention in _mentions(line, 1)}


def _mentions(
    text: str, weight: float, *, is_prose: bool = False
) -> Iterator[_Mention]:
    """Yield the countries and places in a text; those at its start count double.

    In prose, a place counts only as a location: "in Graz", not "University of Graz".
    """
    text = _ADDRESS.sub("", text)
    words = [*_WORD.finditer(text)]
    index = 0
    while index < len(words):
        word = words[index]
        before = fold(words[index - 1][0]) if index else ""
        factor = weight * (2 if word.start() < _OPENING else 1)
        # The longest name counts: Northern Ireland is not Ireland.
        ends = words[index : index + _MAX_NAME_WORDS] if word[0][0].isupper() else []
        spans = (text[word.start() : end.end()] for end in reversed(ends))
        if entry := next(filter(None, map(_look_up, spans)), None):
            name, country, is_place = entry
            is_location = _follows_preposition(words, index)
            # "Our nurses move to Germany" is not about a German practice.
            is_elsewhere = is_place or before == "to"
            if is_location or not (is_prose and is_elsewhere):
                place = name if is_place else ""
                yield _Mention(country, factor + 1 if is_location else factor, place)
            index += len(_WORD.findall(name))
            continue
        adjective = _adjectives().fullmatch(fold(word[0]))
        if adjective and not (
            before in _BEFORE_LANGUAGE and _AFTER_LANGUAGE.match(text, word.end())
        ):
            yield _Mention(str(adjective.lastgroup), factor * _MIN_WEIGHT / 2)
        index += 1


def _follows_preposition(words: Sequence[re.Match[str]], index: int) -> bool:
    before = [fold(word[0]) for word in words[max(index - 2, 0) : index]]
    return bool(before) and (
        before[-1] in _PREPOSITIONS or bool(_AREA.fullmatch(" ".join(before)))
    )


def _look_up(name: str) -> tuple[str, str, bool] | None:
    """Return a known name with its country, and whether it is a place within it."""
    key = _key(name)
    if key in _places():
        return name, _places()[key], True
    is_clear = name == "UK" or (len(key) > len("USA") and key not in _AMBIGUOUS)
    if is_clear and country_names.is_country(name):
        return name, country_names.find_codes(name)[0], False
    return None


def _key(name: str) -> str:
    return " ".join(map(fold, _WORD.findall(name)))


@cache
def _places() -> dict[str, str]:
    return {
        _key(name): country
        for country, place_names in names.table(PLACES).items()
        for name in place_names.split(", ")
    }


@cache
def _adjectives() -> re.Pattern[str]:
    groups = (
        f"(?P<{country}>{fold(words).replace(' ', '|').replace('*', '[a-z]{0,4}')})"
        for country, words in names.table(ADJECTIVES).items()
    )
    return re.compile("|".join(groups))

"""Finds the country and the place of a practice."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from functools import cache
from typing import NamedTuple

from bot.domain import country_names, names
from bot.domain.practices.extraction.facts import values
from bot.domain.practices.extraction.gazetteer import ADJECTIVES, PLACES
from bot.domain.practices.extraction.outline import Section, as_text
from bot.domain.practices.extraction.vocabulary import fold
from bot.domain.practices.values import FIELDS

_WORD = re.compile(r"[^\W\d_]+")
_ADDRESS = re.compile(r"(?<!\S)\S*?(?:://|www\.|@)\S*")
# Countries in one language, and everyday words or first names in another.
_AMBIGUOUS = {
    *("island", "america", "georgia", "jersey", "jordan", "chad", "franca", "viro"),
    *("reunion", "dominica", "india", "mali", "cuba", "togo", "serbi", "rusi", "dania"),
}
# What surrounds "German" where it is the language: "available in German and French".
_AS = {"in", "into", "and", "or", "the", "en", "et", "auf", "und"}
_LANGUAGE = re.compile(r"[,.)\n-]| (?:and|or|language|version|Sprache|text)|$")
_LONGEST_NAME = 4
_OPENING = 300
# A name in passing weighs 1: "based on a model from Denmark" does not say where it is.
_ENOUGH = 1.5
_IN = {"in", "across", "throughout", "en", "au", "a", "em", "na", "i", "w", "v", "u"}
_SEARCHED = 20_000


class _Mention(NamedTuple):
    country: str
    weight: float
    place: str = ""


def find(title: str, sections: Sequence[Section]) -> tuple[str | None, str | None]:
    """Return the country's code and the place's name.

    A label decides. Without one, a country must be named more than twice as often as
    all others together, so a project of several countries has none.
    """
    labelled = [*values(sections, "region"), *values(sections, "place")][:_LONGEST_NAME]
    stated = {code for line in labelled for code in _countries(line)}
    if len(stated) > 1:
        return None, None
    mentions = [*_mentions(title, 2), *_mentions(as_text(sections)[:_SEARCHED], 1)]
    country = min(stated, default=_leader((e.country, e.weight) for e in mentions))
    for line in labelled:
        is_name = not line.endswith(".") or len(line.split()) <= _LONGEST_NAME
        fits = len(line) <= FIELDS["nuts_name"].kind.limit and not _ADDRESS.search(line)
        if is_name and fits and not country_names.is_one(line):
            return country, line.removesuffix(".")
    inside = (each for each in mentions if each.place and each.country == country)
    return country, _leader(((each.place, each.weight) for each in inside), lead=1)


def _leader(votes: Iterable[tuple[str, float]], lead: int = 2) -> str | None:
    """Return the name that weighs more than ``lead`` times all the others."""
    scores = defaultdict[str, float](float)
    for name, weight in votes:
        scores[name] += weight
    best = max(scores, key=scores.__getitem__, default="")
    others = sum(scores.values()) - scores[best]
    return best if scores[best] >= _ENOUGH and scores[best] > lead * others else None


def _countries(line: str) -> set[str]:
    if country_names.is_one(line):
        return {*country_names.meant(line)}
    return {each.country for each in _mentions(line, 1)}


def _mentions(text: str, weight: float) -> Iterator[_Mention]:
    """Yield the countries and places in a text; those at its start count double."""
    text = _ADDRESS.sub("", text)
    words = [*_WORD.finditer(text)]
    keys = [fold(word[0]) for word in words]
    position = 0
    for index, word in enumerate(words):
        if index < position:
            continue
        factor = weight * (2 if word.start() < _OPENING else 1)
        longest = min(len(words), index + _LONGEST_NAME) if word[0][0].isupper() else 0
        for position in range(longest, index, -1):
            name = text[word.start() : words[position - 1].end()]
            if found := _named(name, " ".join(keys[index:position])):
                yield found._replace(weight=factor + (keys[index - 1] in _IN))
                break
        else:
            position = index + 1
            is_language = keys[index - 1] in _AS and _LANGUAGE.match(text, word.end())
            if (found_ := _adjectives().fullmatch(keys[index])) and not is_language:
                yield _Mention(str(found_.lastgroup), factor * _ENOUGH / 2)


def _named(name: str, key: str) -> _Mention | None:
    if key in _places():
        return _Mention(_places()[key], 1, name)
    if name == "UK":
        return _Mention("GB", 1)
    if len(key) <= len("USA") or key in _AMBIGUOUS or not country_names.is_one(name):
        return None
    return _Mention(country_names.meant(name)[0], 1)


@cache
def _places() -> dict[str, str]:
    return {
        " ".join(map(fold, _WORD.findall(name))): country
        for country, listed in names.table(PLACES).items()
        for name in listed.split(", ")
    }


@cache
def _adjectives() -> re.Pattern[str]:
    groups = (
        f"(?P<{country}>{fold(words).replace(' ', '|').replace('*', '[a-z]{0,4}')})"
        for country, words in names.table(ADJECTIVES).items()
    )
    return re.compile("|".join(groups))

"""Finds the country and the place of a practice."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from functools import cache
from typing import NamedTuple

from bot.domain import country_names, names
from bot.domain.practices.extraction.facts import values
from bot.domain.practices.extraction.gazetteer import ADJECTIVES, PLACES
from bot.domain.practices.extraction.outline import Section
from bot.domain.practices.extraction.vocabulary import fold
from bot.domain.practices.values import FIELDS

_WORD = re.compile(r"[^\W\d_]+")
_ADDRESS = re.compile(r"(?<!\S)\S*?(?:://|www\.|@)\S*")
# Countries in one language, and everyday words or first names in another.
_AMBIGUOUS = {
    *("island", "america", "georgia", "jersey", "jordan", "chad", "franca", "viro"),
    *("reunion", "dominica", "india", "mali", "cuba", "togo", "serbi", "rusi", "dania"),
}
# What follows "German" where it is the language: "available in German and French".
_LANGUAGE = re.compile(r"[,.)\n-]| (?:and|or|language|version|Sprache|text)|$")
_LONGEST_NAME = 4
_OPENING = 300
_SEARCHED = 20_000


class _Mention(NamedTuple):
    country: str
    weight: float
    place: str = ""


def find(
    title: str, sections: Sequence[Section], text: str
) -> tuple[str | None, str | None]:
    """Return the country's code and the place's name.

    A label decides. Without one, a country must be named more than twice as often as
    all others together, so a project of several countries has none.
    """
    labelled = [*values(sections, "region"), *values(sections, "place")][:_LONGEST_NAME]
    stated = {code for line in labelled for code in _countries(line)}
    mentions = [*_mentions(title, 2), *_mentions(text[:_SEARCHED], 1)]
    scores = Counter[str]()
    for each in mentions:
        scores[each.country] += each.weight  # type: ignore[assignment]
    country = None
    if len(stated) == 1:
        (country,) = stated
    elif scores and not stated:
        ((best, score),) = scores.most_common(1)
        country = best if score >= 1 and score > 2 * (scores.total() - score) else None
    for line in labelled:
        is_name = not line.endswith(".") or len(line.split()) <= _LONGEST_NAME
        fits = len(line) <= FIELDS["nuts_name"].kind.limit and not _ADDRESS.search(line)
        if is_name and fits and len(stated) <= 1 and not country_names.is_one(line):
            return country, line
    places = Counter(e.place for e in mentions if e.place and e.country == country)
    ((place, count),) = places.most_common(1) or [("", 0)]
    return country, place if 2 * count > places.total() else None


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
                yield found._replace(weight=factor)
                break
        else:
            position = index + 1
            is_language = _LANGUAGE.match(text, word.end())
            if (found_ := _adjectives().fullmatch(keys[index])) and not is_language:
                yield _Mention(str(found_.lastgroup), factor / 2)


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

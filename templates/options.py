"""What menus offer: words for values, in groups as Slack wants them."""

from collections.abc import Collection, Mapping
from types import MappingProxyType
from typing import Any

from slack_sdk.models.blocks import Option, OptionGroup

from bot.domain.countries import CONTINENTS, COUNTRIES
from bot.domain.languages import EUROPEAN, LANGUAGES
from templates.text import plain

Words = Mapping[str, str]
Groups = Mapping[str, Words]
NOTHING: Words = MappingProxyType({})
MOST = 100
_TEXT = 75


def in_europe_first(
    words: Words, europe: Collection[str], what: str, *, is_coded: bool = False
) -> Groups:
    """Return codes in three groups: those of Europe, and two halves of the others."""
    shown = {
        code: f"{code} {said}" if is_coded else said for code, said in words.items()
    }
    others = sorted(shown.keys() - set(europe), key=shown.__getitem__)
    middle = len(others) // 2
    parts = {
        f"{what} of Europe": europe,
        f"Other {what.lower()}": others[:middle],
        f"More {what.lower()}": others[middle:],
    }
    return {name: {code: shown[code] for code in part} for name, part in parts.items()}


COUNTRIES_BY_CONTINENT: Groups = {
    continent: {code: COUNTRIES[code] for code in codes}
    for continent, codes in CONTINENTS.items()
}
LANGUAGES_BY_PLACE = in_europe_first(LANGUAGES, EUROPEAN, "Languages")


def grouped(words: Words | Groups, chosen: Collection[str] = ()) -> dict[str, Words]:
    """Return options in groups of at most a hundred, as Slack wants them.

    What is chosen is among them also where no list has it. A group without a name is
    the only one.
    """
    named = {key: part for key, part in words.items() if not isinstance(part, str)}
    flat = {key: said for key, said in words.items() if isinstance(said, str)}
    known = {slug for part in named.values() for slug in part} | flat.keys()
    flat |= {each: each for each in chosen if each not in known}
    groups: dict[str, Words] = {}
    for name, part in (*named.items(), ("", flat)):
        entries = list(part.items())
        for start in range(0, len(entries), MOST):
            some = entries[start : start + MOST]
            is_whole = len(some) == len(entries) and (name or not named)
            span = f"{name} {start + 1} to {start + len(some)}".strip()
            groups[name if is_whole else span] = dict(some)
    return groups


def offered(groups: Groups) -> dict[str, Any]:
    """Return the options of a menu, in groups where these have names."""
    parts = {
        name: [option(*entry) for entry in words.items()]
        for name, words in groups.items()
    }
    if "" in parts:
        return {"options": parts[""]}
    found = [OptionGroup(label=name, options=part) for name, part in parts.items()]
    return {"option_groups": found}


def option_of(groups: Groups, chosen: str | None) -> Option | None:
    """Return the option that is chosen, where there is one."""
    for words in groups.values():
        if chosen is not None and chosen in words:
            return option(chosen, words[chosen])
    return None


def option(slug: str, word: str, meaning: Words = NOTHING) -> Option:
    """Return an option; ``meaning`` explains some of them."""
    said = meaning.get(slug)
    return Option(
        value=str(slug),
        label=plain(word, _TEXT),
        description=plain(said, _TEXT) if said else None,
    )

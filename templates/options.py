"""Options and option groups for Slack menus."""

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
    """Group codes into European ones and two halves of the rest."""
    labels = {
        code: f"{code} {label}" if is_coded else label for code, label in words.items()
    }
    others = sorted(labels.keys() - set(europe), key=labels.__getitem__)
    middle = len(others) // 2
    parts = {
        f"European {what.lower()}": europe,
        f"Other {what.lower()}": others[:middle],
        f"More {what.lower()}": others[middle:],
    }
    return {name: {code: labels[code] for code in part} for name, part in parts.items()}


COUNTRIES_BY_CONTINENT: Groups = {
    continent: {code: COUNTRIES[code] for code in codes}
    for continent, codes in CONTINENTS.items()
}
LANGUAGES_BY_PLACE = in_europe_first(LANGUAGES, EUROPEAN, "Languages")


def grouped(words: Words | Groups, chosen: Collection[str] = ()) -> dict[str, Words]:
    """Split options into groups of at most 100, which is Slack's limit.

    Selected values are included even if unlisted. A group is unnamed only when it is
    the only group.
    """
    named = {key: part for key, part in words.items() if not isinstance(part, str)}
    flat = {key: label for key, label in words.items() if isinstance(label, str)}
    listed = {slug for part in named.values() for slug in part} | flat.keys()
    flat |= {each: each for each in chosen if each not in listed}
    groups: dict[str, Words] = {}
    for name, part in (*named.items(), ("", flat)):
        entries = list(part.items())
        for start in range(0, len(entries), MOST):
            batch = entries[start : start + MOST]
            is_whole = len(batch) == len(entries) and (name or not named)
            span = f"{name} {start + 1} to {start + len(batch)}".strip()
            groups[name if is_whole else span] = dict(batch)
    return groups


def offered(groups: Groups) -> dict[str, Any]:
    """Return a menu's ``options``, or ``option_groups`` if the groups are named."""
    parts = {
        name: [option(*entry) for entry in words.items()]
        for name, words in groups.items()
    }
    if "" in parts:
        return {"options": parts[""]}
    option_groups = [
        OptionGroup(label=name, options=part) for name, part in parts.items()
    ]
    return {"option_groups": option_groups}


def option_of(groups: Groups, chosen: str | None) -> Option | None:
    """Return the selected option, if any."""
    for words in groups.values():
        if chosen is not None and chosen in words:
            return option(chosen, words[chosen])
    return None


def option(slug: str, word: str, meaning: Words = NOTHING) -> Option:
    """Return an option, with its description from ``meaning`` if there is one."""
    description = meaning.get(slug)
    return Option(
        value=str(slug),
        label=plain(word, _TEXT),
        description=plain(description, _TEXT) if description else None,
    )

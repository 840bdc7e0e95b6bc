"""Options and option groups for Slack menus."""

from collections.abc import Collection, Mapping
from types import MappingProxyType
from typing import Any

from slack_sdk.models.blocks import Option, OptionGroup

from bot.domain.common.places.countries import CONTINENTS, COUNTRIES
from bot.domain.common.places.languages import EUROPEAN, LANGUAGES
from templates.common.text import plain

OptionLabels = Mapping[str, str]
OptionGroups = Mapping[str, OptionLabels]
NO_LABELS: OptionLabels = MappingProxyType({})
MAX_OPTIONS = 100
_LABEL_LIMIT = 75


def europe_first(
    names: OptionLabels, europe: Collection[str], noun: str, *, is_coded: bool = False
) -> OptionGroups:
    """Group codes into European ones and two halves of the rest."""
    labels = {
        code: f"{code} {label}" if is_coded else label for code, label in names.items()
    }
    others = sorted(labels.keys() - set(europe), key=labels.__getitem__)
    middle = len(others) // 2
    parts = {
        f"European {noun.lower()}": europe,
        f"Other {noun.lower()}": others[:middle],
        f"More {noun.lower()}": others[middle:],
    }
    return {name: {code: labels[code] for code in part} for name, part in parts.items()}


COUNTRIES_BY_CONTINENT: OptionGroups = {
    continent: {code: COUNTRIES[code] for code in codes}
    for continent, codes in CONTINENTS.items()
}
LANGUAGES_BY_REGION = europe_first(LANGUAGES, EUROPEAN, "Languages")


def group_options(
    labels: OptionLabels | OptionGroups, selected: Collection[str] = ()
) -> dict[str, OptionLabels]:
    """Split options into groups of at most 100, which is Slack's limit.

    Selected values are included even if unlisted. A group is unnamed only when it is
    the only group.
    """
    named = {key: part for key, part in labels.items() if not isinstance(part, str)}
    flat = {key: label for key, label in labels.items() if isinstance(label, str)}
    values = {slug for part in named.values() for slug in part} | flat.keys()
    flat |= {value: value for value in selected if value not in values}
    groups: dict[str, OptionLabels] = {}
    for name, part in (*named.items(), ("", flat)):
        entries = list(part.items())
        for start in range(0, len(entries), MAX_OPTIONS):
            batch = entries[start : start + MAX_OPTIONS]
            is_whole = len(batch) == len(entries) and (name or not named)
            span = f"{name} {start + 1} to {start + len(batch)}".strip()
            groups[name if is_whole else span] = dict(batch)
    return groups


def option_arguments(groups: OptionGroups) -> dict[str, Any]:
    """Return a menu's ``options``, or ``option_groups`` if the groups are named."""
    parts = {
        name: [option(*entry) for entry in labels.items()]
        for name, labels in groups.items()
    }
    if "" in parts:
        return {"options": parts[""]}
    option_groups = [
        OptionGroup(label=name, options=part) for name, part in parts.items()
    ]
    return {"option_groups": option_groups}


def selected_option(groups: OptionGroups, selected: str | None) -> Option | None:
    """Return the selected option, if any."""
    for labels in groups.values():
        if selected is not None and selected in labels:
            return option(selected, labels[selected])
    return None


def option(slug: str, label: str, descriptions: OptionLabels = NO_LABELS) -> Option:
    """Return an option, with its description if there is one."""
    description = descriptions.get(slug)
    return Option(
        value=str(slug),
        label=plain(label, _LABEL_LIMIT),
        description=plain(description, _LABEL_LIMIT) if description else None,
    )

"""The menus that are too long to send with a form, and are searched instead."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import cached_property

from slack_sdk.models.blocks import Option

from bot.domain.common import money
from bot.domain.common.folding import fold_for_search
from bot.domain.common.places import country_names, languages
from templates.common.options import (
    COUNTRIES_BY_CONTINENT,
    LANGUAGES_BY_REGION,
    MAX_OPTIONS,
    OptionGroups,
    europe_first,
    option,
)


@dataclass(frozen=True)
class LongMenu:
    """The options of an external select; the first group is shown before any typing.

    ``find_codes`` recognises names in other languages.
    """

    groups: OptionGroups
    find_codes: Callable[[str], Sequence[str]] = lambda _: ()

    @cached_property
    def labels(self) -> dict[str, str]:
        """All labels, by code."""
        return {
            code: label
            for group in self.groups.values()
            for code, label in group.items()
        }

    def option(self, code: str) -> Option:
        """Return a code's option; an unlisted code is its own label."""
        return option(code, self.labels.get(code, code))

    def search(self, text: str) -> list[Option]:
        """Return the options for what has been typed, best match first."""
        query = fold_for_search(text).strip()
        codes = (
            self._matches(query) if query else list(next(iter(self.groups.values())))
        )
        codes += self.find_codes(text)
        return [self.option(code) for code in dict.fromkeys(codes)][:MAX_OPTIONS]

    def _matches(self, query: str) -> list[str]:
        labels = {code: fold_for_search(label) for code, label in self.labels.items()}
        return [
            *(code for code in labels if code.lower() == query),
            *(code for code, label in labels.items() if label.startswith(query)),
            *(code for code, label in labels.items() if query in label),
        ]


_COUNTRIES = LongMenu(COUNTRIES_BY_CONTINENT, country_names.find_codes)
_CURRENCIES = europe_first(
    money.CURRENCIES, money.EUROPEAN, "Currencies", is_coded=True
)
# By field name, which is the block id that Slack sends with each search.
LONG_MENUS = {
    "country": _COUNTRIES,
    "holiday_countries": _COUNTRIES,
    "language": LongMenu(LANGUAGES_BY_REGION, languages.find_codes),
    "funding_currency": LongMenu(_CURRENCIES),
}

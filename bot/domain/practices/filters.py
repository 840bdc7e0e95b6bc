"""Parses and applies the filters of the practice list.

``theme:ai country:EE status:accepted mine``, in any order. A value may have several
words and runs up to the next filter; case and accents are ignored. Repeating a filter
means "or"; different filters mean "and".
"""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime

from bot.domain.common import names
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.places.countries import COUNTRIES, from_nuts_prefix
from bot.domain.common.text import normalise_line
from bot.domain.group.clusters import Cluster, Theme
from bot.domain.group.registers import ask_for_full_name
from bot.domain.group.themes import successors
from bot.domain.practices import former_wording
from bot.domain.practices.models import DECIDED, Practice, PracticeStatus

MINE = "mine"
_EXAMPLE = "/practice list theme:ai country:EE status:accepted"
_MAX_FILTERS = 20
_MAX_LENGTH = 2000
_QUOTE_LIMIT = 60
_MAX_OPTIONS = 15
_PLURALS = {"themes": "theme", "clusters": "cluster", "countries": "country"}
# The filter names; each is followed by a colon.
_NAMES = ("theme", "country", "cluster", "status")
_AVAILABLE = f"You can filter by: {MINE}, {', '.join(f'{name}:…' for name in _NAMES)}."
_FILTER = re.compile(r"(?:^|(?<=\s))([^\W\d_]+)\s*:\s*")
_QUOTES = "\"'“”„‘’«»"  # noqa: RUF001 - people paste them


@dataclass(frozen=True, slots=True, kw_only=True)
class FilterOptions:
    """The themes and clusters that filters can refer to, including merged ones.

    Errors name them only if the caller may see that list.
    """

    themes: Sequence[Theme] = ()
    clusters: Sequence[Cluster] = ()
    may_list_themes: bool = True
    may_list_clusters: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class PracticeFilters:
    """Parsed filters; an empty one matches everything.

    ``themes`` and ``countries`` map slugs and codes to labels; ``clusters`` maps ids to
    key and name.
    """

    mine: bool = False
    themes: Mapping[str, str] = field(default_factory=dict)
    countries: Mapping[str, str] = field(default_factory=dict)
    clusters: Mapping[int, tuple[str, str]] = field(default_factory=dict)
    statuses: tuple[PracticeStatus, ...] = ()

    @property
    def text(self) -> str:
        """The filters in command syntax, in a canonical order."""
        parts = [MINE] if self.mine else []
        parts += [f"theme:{slug}" for slug in self.themes]
        parts += [f"country:{code}" for code in self.countries]
        parts += [f"cluster:{key}" for key, _ in self.clusters.values()]
        parts += [f"status:{status}" for status in self.statuses]
        return " ".join(parts)

    @property
    def phrases(self) -> tuple[str, ...]:
        """The filters as readable phrases."""
        parts = (
            ("theme", list(self.themes.values())),
            ("country", list(self.countries.values())),
            ("cluster", [name for _, name in self.clusters.values()]),
            ("status", [status.word for status in self.statuses]),
        )
        phrases = [f"{name}: {' or '.join(values)}" for name, values in parts if values]
        return ("yours", *phrases) if self.mine else tuple(phrases)

    def matches(self, practice: Practice, *, person_id: int) -> bool:
        """Return whether a practice matches, for the person who is asking."""
        content = practice.content
        if self.mine and practice.author_id != person_id:
            return False
        if self.themes and self.themes.keys().isdisjoint(content.themes):
            return False
        if self.countries and content.country not in self.countries:
            return False
        if self.clusters and practice.cluster_id not in self.clusters:
            return False
        return not self.statuses or practice.status in self.statuses


def parse(text: str, options: FilterOptions) -> PracticeFilters:
    """Parse filters from command text.

    Raises:
        InvalidInputError: A filter or value is unknown; the message lists valid ones.
    """
    line = normalise_line(text)
    if len(line) > _MAX_LENGTH:
        raise _filter_error(f"That filter is too long. Try, for example, {_EXAMPLE}.")
    matches = list(_FILTER.finditer(line))
    if len(matches) > _MAX_FILTERS:
        raise _filter_error(f"You can use up to {_MAX_FILTERS} filters at once.")
    starts = [match.start() for match in matches] + [len(line)]
    values: dict[str, list[str]] = {name: [] for name in _NAMES}
    head = line[: starts[0]].split()
    if other := next((word for word in head if word.casefold() != MINE), None):
        message = f"I don't recognise the filter “{other[:_QUOTE_LIMIT]}”. {_AVAILABLE}"
        raise _filter_error(f"{message} For example: {_EXAMPLE}.")
    is_mine = bool(head)
    for match, end in zip(matches, starts[1:], strict=True):
        value = line[match.end() : end].strip()
        # `country:EE mine`: the word may appear anywhere between filters.
        if value.casefold().endswith(f" {MINE}"):
            is_mine = True
            value = value[: -len(MINE)].strip()
        name = _PLURALS.get(match[1].casefold(), match[1].casefold())
        if name not in values:
            message = f"I don't recognise the filter “{match[1][:_QUOTE_LIMIT]}:”."
            raise _filter_error(f"{message} {_AVAILABLE}")
        values[name].append(value.strip(_QUOTES).strip())
    themes = [_theme(value, options) for value in values["theme"]]
    clusters = [_cluster(value, options) for value in values["cluster"]]
    return PracticeFilters(
        mine=is_mine,
        themes={theme.slug: theme.label for theme in themes},
        countries={code: COUNTRIES[code] for code in map(_country, values["country"])},
        clusters={cluster.id: (cluster.key, cluster.name) for cluster in clusters},
        statuses=tuple(dict.fromkeys(map(_status, values["status"]))),
    )


def _theme(value: str, available: FilterOptions) -> Theme:
    themes = available.themes
    by_slug = {theme.slug: theme for theme in themes}
    aliases = {theme.slug: (theme.slug, theme.label) for theme in themes}
    options = [theme.slug for theme in themes if theme.merged_into is None]
    listed = options if available.may_list_themes else None
    match = by_slug[_find("theme", value, aliases=aliases, options=listed)]
    return by_slug.get(successors(themes)[match.slug], match)


def _cluster(value: str, available: FilterOptions) -> Cluster:
    clusters = available.clusters
    aliases = {
        cluster.key: (cluster.name, cluster.acronym, cluster.name_original)
        for cluster in clusters
    }
    options = [cluster.name for cluster in clusters]
    listed = options if available.may_list_clusters else None
    key = _find("cluster", value, aliases=aliases, options=listed)
    return next(cluster for cluster in clusters if cluster.key == key)


def _country(value: str) -> str:
    code = from_nuts_prefix(value) if len(value) == len("EE") else ""
    if code in COUNTRIES:
        return code
    aliases = {code: (name,) for code, name in COUNTRIES.items()}
    examples = [*names.similar(value, COUNTRIES.values()), "EE", "Estonia"]
    return _find("country", value, aliases=aliases, options=examples)


def _status(value: str) -> PracticeStatus:
    former = former_wording.OPTIONS["status"]
    aliases = {
        str(status): (status.word, former.get(status)) for status in PracticeStatus
    }
    return PracticeStatus(_find("status", value, aliases=aliases, options=[*aliases]))


def _find(
    name: str,
    value: str,
    *,
    aliases: Mapping[str, Sequence[str | None]],
    options: Sequence[str] | None,
) -> str:
    """Resolve a value to a key; ``aliases`` has each key's names, the usual one first.

    The error lists ``options``, which for countries are only examples. If they are
    None, it names nothing.
    """
    if value in aliases:
        return value
    is_country = name == "country"
    spellings = [(key, key) for key in aliases if not is_country]
    spellings += [
        (alias, key)
        for key, key_aliases in aliases.items()
        for alias in key_aliases
        if alias
    ]
    matches = names.matches(value, spellings) if names.keys(value) else ()
    if len(matches) == 1:
        return matches[0]
    if options is None:
        raise _filter_error(ask_for_full_name(name))
    if matches:
        candidates = [str(aliases[key][0]) for key in matches]
        raise _filter_error(
            f"“{value[:_QUOTE_LIMIT]}” matches more than one {name}: "
            f"{_join_options(candidates)}."
        )
    problem = (
        f"recognise the {name} “{value[:_QUOTE_LIMIT]}”"
        if value
        else f"know which {name} you mean"
    )
    prefix = "Try, for example," if is_country else "Choose from:"
    hint = (
        f"{prefix} {_join_options(options)}." if options else "This group has none yet."
    )
    raise _filter_error(f"I don't {problem}. {hint}")


def _join_options(values: Sequence[str]) -> str:
    unique = list(dict.fromkeys(values))
    more = len(unique) - _MAX_OPTIONS
    return ", ".join(unique[:_MAX_OPTIONS]) + (f" and {more} more" if more > 0 else "")


def _filter_error(message: str) -> InvalidInputError:
    return InvalidInputError({"filters": message})


_EARLIEST = datetime.min.replace(tzinfo=UTC)


def not_yet_presented(
    practices: Iterable[Practice], presented: Collection[int]
) -> tuple[Practice, ...]:
    """Return the accepted practices not yet presented, oldest first.

    ``presented`` are the ids of practices that were on a meeting's agenda. Those
    without an acceptance date predate that field and come first.
    """
    candidates = [
        practice
        for practice in practices
        if practice.status in DECIDED and practice.id not in presented
    ]
    candidates.sort(
        key=lambda practice: (practice.accepted_at or _EARLIEST, practice.number or 0)
    )
    return tuple(candidates)

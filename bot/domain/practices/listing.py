"""Which practices somebody wants to see: filters as typed, and what they let pass.

``theme:ai country:EE status:accepted mine`` in any order. A value may have several
words and goes on to the next filter; capitals and accents do not matter. The same
filter twice means either, different filters mean all.
"""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime

from bot.domain import names
from bot.domain.clusters import Cluster, Theme
from bot.domain.countries import COUNTRIES, from_nuts_prefix
from bot.domain.errors import InvalidInputError
from bot.domain.practices.practice import DECIDED, Practice, PracticeStatus
from bot.domain.registers.themes import successors
from bot.domain.text import normalise_line

MINE = "mine"
_EXAMPLE = "/practice list theme:ai country:EE status:accepted"
_MOST = 20
_LONGEST = 2000
_SHOWN = 60
_LISTED = 15
_PLURALS = {"themes": "theme", "clusters": "cluster", "countries": "country"}
# The names of filters, and what they are of; the sign after the name ends it.
_NAMES = ("theme", "country", "cluster", "status")
_THERE_ARE = f"There are: {MINE}, {', '.join(f'{name}:…' for name in _NAMES)}."
_FILTER = re.compile(r"(?:^|(?<=\s))([^\W\d_]+)\s*:\s*")
_QUOTES = "\"'“”„‘’«»"  # noqa: RUF001 - people paste them


@dataclass(frozen=True, slots=True, kw_only=True)
class Known:
    """What a group's practices can be asked for by.

    ``themes`` are all, also those that went up in another; so are ``clusters``.
    """

    themes: Sequence[Theme] = ()
    clusters: Sequence[Cluster] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Filters:
    """What is asked for; an empty part lets everything pass.

    ``themes`` and ``countries`` are slugs and codes with their words, ``clusters``
    ids with names.
    """

    mine: bool = False
    themes: Mapping[str, str] = field(default_factory=dict)
    countries: Mapping[str, str] = field(default_factory=dict)
    clusters: Mapping[int, tuple[str, str]] = field(default_factory=dict)
    statuses: tuple[PracticeStatus, ...] = ()

    @property
    def text(self) -> str:
        """The filters as one may type them, always in the same order."""
        parts = [MINE] if self.mine else []
        parts += [f"theme:{slug}" for slug in self.themes]
        parts += [f"country:{code}" for code in self.countries]
        parts += [f"cluster:{key}" for key, _ in self.clusters.values()]
        parts += [f"status:{status}" for status in self.statuses]
        return " ".join(parts)

    @property
    def words(self) -> tuple[str, ...]:
        """What is asked for, each part in words."""
        parts = (
            ("theme", list(self.themes.values())),
            ("country", list(self.countries.values())),
            ("cluster", [name for _, name in self.clusters.values()]),
            ("status", [status.word for status in self.statuses]),
        )
        said = [f"{name}: {' or '.join(found)}" for name, found in parts if found]
        return ("yours", *said) if self.mine else tuple(said)

    def lets_pass(self, practice: Practice, *, person_id: int) -> bool:
        """Whether a practice is asked for by this person."""
        content = practice.content
        return (
            (not self.mine or practice.author_id == person_id)
            and (not self.themes or not self.themes.keys().isdisjoint(content.themes))
            and (not self.countries or content.country in self.countries)
            and (not self.clusters or practice.cluster_id in self.clusters)
            and (not self.statuses or practice.status in self.statuses)
        )


def parse(text: str, known: Known) -> Filters:
    """Read filters as somebody typed them.

    Raises:
        InvalidInputError: a filter or its value is not known; the sentence names
            those that are.
    """
    line = normalise_line(text)
    if len(line) > _LONGEST:
        raise _refused(f"That is too long for a filter. Write for example {_EXAMPLE}.")
    found = list(_FILTER.finditer(line))
    if len(found) > _MOST:
        raise _refused(f"Up to {_MOST} filters fit into one list.")
    starts = [match.start() for match in found] + [len(line)]
    asked: dict[str, list[str]] = {name: [] for name in _NAMES}
    head = line[: starts[0]].split()
    if other := next((word for word in head if word.casefold() != MINE), None):
        said = f"I do not know the filter “{other[:_SHOWN]}”. {_THERE_ARE}"
        raise _refused(f"{said} Write for example {_EXAMPLE}.")
    is_mine = bool(head)
    for match, end in zip(found, starts[1:], strict=True):
        value = line[match.end() : end].strip()
        # `country:EE mine`: the word may stand anywhere between filters.
        if value.casefold().endswith(f" {MINE}"):
            is_mine, value = True, value[: -len(MINE)].strip()
        name = _PLURALS.get(match[1].casefold(), match[1].casefold())
        if name not in asked:
            said = f"I do not know the filter “{match[1][:_SHOWN]}:”."
            raise _refused(f"{said} {_THERE_ARE}")
        asked[name].append(value.strip(_QUOTES).strip())
    themes = [_theme(value, known.themes) for value in asked["theme"]]
    clusters = [_cluster(value, known.clusters) for value in asked["cluster"]]
    return Filters(
        mine=is_mine,
        themes={theme.slug: theme.label for theme in themes},
        countries={code: COUNTRIES[code] for code in map(_country, asked["country"])},
        clusters={each.id: (each.key, each.name) for each in clusters},
        statuses=tuple(dict.fromkeys(map(_status, asked["status"]))),
    )


def _theme(value: str, themes: Sequence[Theme]) -> Theme:
    by_slug = {theme.slug: theme for theme in themes}
    called = {theme.slug: (theme.slug, theme.label) for theme in themes}
    there = [each.slug for each in themes if each.merged_into is None]
    found = by_slug[_find("theme", value, called=called, there=there)]
    return by_slug.get(successors(themes)[found.slug], found)


def _cluster(value: str, clusters: Sequence[Cluster]) -> Cluster:
    called = {e.key: (e.name, e.acronym, e.name_original) for e in clusters}
    key = _find("cluster", value, called=called, there=[e.name for e in clusters])
    return next(each for each in clusters if each.key == key)


def _country(value: str) -> str:
    code = from_nuts_prefix(value) if len(value) == len("EE") else ""
    if code in COUNTRIES:
        return code
    called = {code: (name,) for code, name in COUNTRIES.items()}
    near = [*names.close(value, COUNTRIES.values()), "EE", "Estonia"]
    return _find("country", value, called=called, there=near)


def _status(value: str) -> PracticeStatus:
    called = {str(each): (each.word,) for each in PracticeStatus}
    return PracticeStatus(_find("status", value, called=called, there=[*called]))


def _find(
    name: str,
    value: str,
    *,
    called: Mapping[str, Sequence[str | None]],
    there: Sequence[str],
) -> str:
    """Return what a value stands for, by all that each is ``called``, the usual first.

    Else say what is ``there``; countries are too many, so these are examples.
    """
    if value in called:
        return value
    is_country = name == "country"
    ways = [(key, key) for key in called if not is_country]
    ways += [(way, key) for key, known in called.items() for way in known if way]
    found = names.matches(value, ways) if names.keys(value) else ()
    if len(found) == 1:
        return found[0]
    if found:
        fit = [str(called[key][0]) for key in found]
        raise _refused(f"“{value[:_SHOWN]}” fits more than one {name}: {_listed(fit)}.")
    what = f"the {name} “{value[:_SHOWN]}”" if value else f"which {name} you mean"
    begins = "Write for example" if is_country else "There are:"
    said = f"{begins} {_listed(there)}." if there else "This group has none yet."
    raise _refused(f"I do not know {what}. {said}")


def _listed(found: Sequence[str]) -> str:
    known = list(dict.fromkeys(found))
    more = len(known) - _LISTED
    return ", ".join(known[:_LISTED]) + (f" and {more} more" if more > 0 else "")


def _refused(sentence: str) -> InvalidInputError:
    return InvalidInputError({"filters": sentence})


_ALWAYS = datetime.min.replace(tzinfo=UTC)


def waiting(
    practices: Iterable[Practice], presented: Collection[int]
) -> tuple[Practice, ...]:
    """Return what could be presented, whoever waits longest first.

    ``presented`` are the ids of practices that a meeting had on its agenda. One whose
    day of acceptance is not known was accepted before the program kept it.
    """
    found = [
        practice
        for practice in practices
        if practice.status in DECIDED and practice.id not in presented
    ]
    found.sort(key=lambda each: (each.accepted_at or _ALWAYS, each.number or 0))
    return tuple(found)

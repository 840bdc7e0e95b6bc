"""Clusters: what a profile may say, the places that exist, and friendly advice."""

import re
from collections.abc import Collection
from dataclasses import dataclass, replace
from datetime import date
from difflib import get_close_matches
from functools import cache
from typing import Any

from bot.domain import nuts
from bot.domain.clusters import (
    MAX_HUBS,
    MAX_PRIORITIES,
    Cluster,
    Hub,
    Network,
    OrganisationStatus,
)
from bot.domain.countries import COUNTRIES, to_nuts_prefix
from bot.domain.dates import first_day
from bot.domain.registers import Card
from bot.domain.registers.typed import Typed, read_form
from bot.domain.setup import zones

_CODE = "I do not know this country code. Use the two letters of ISO 3166, such as {}."
_EXAMPLES = {"EL": "GR for Greece", "UK": "GB for the United Kingdom"}
_NO_NUTS = "There are no NUTS codes for {}. Please leave this empty."
_FORM = "A NUTS code has two letters and up to three signs, for example DK03."
_UNKNOWN = "There is no NUTS code {} in the edition of {}."
_CLOSE = 0.8


def check_country(code: str | None) -> str | None:
    """Return what is wrong with an ISO 3166-1 code, or None."""
    if code in COUNTRIES:
        return None
    return _CODE.format(_EXAMPLES.get(code or "", "GR or GB"))


def check_nuts(code: str, country: str | None, edition: str | None) -> str | None:
    """Return what is wrong with a NUTS code for a place in that country, or None.

    Without an edition the code may be of any.
    """
    if problem := _check_form(code, country):
        return problem
    if edition is not None and edition not in nuts.EDITIONS:
        return f"I know the NUTS editions {' and '.join(nuts.EDITIONS)}."
    found = nuts.edition_of(code)
    if found is None:
        return _UNKNOWN.format(code, " or ".join(nuts.EDITIONS))
    if edition is None or nuts.exists(code, edition):
        return None
    where = [each for each in nuts.EDITIONS if nuts.exists(code, each)]
    return f"{_UNKNOWN.format(code, edition)} It is one of {where[0]}."


def _check_form(code: str, country: str | None) -> str | None:
    if not nuts.FORM.fullmatch(code):
        return _FORM
    if country not in COUNTRIES:
        return None  # said beside the country
    prefix, name = to_nuts_prefix(country), COUNTRIES[country]
    if not nuts.has_codes(prefix):
        return _NO_NUTS.format(name)
    if code[:2] == country != prefix:
        return f"NUTS writes {prefix} for {name}: {prefix}{code[2:]}."
    if code[:2] != prefix:
        return f"This code is not in {name}; there they begin with {prefix}."
    return None


def check_zone(name: str) -> str | None:
    """Return what is wrong with the name of a time zone (IANA), or None."""
    if name in _zones():
        return None
    near = get_close_matches(_folded(name), _names(), n=1, cutoff=_CLOSE)
    usual = "Write one like Europe/Brussels."
    hint = f"Did you mean {_names()[near[0]]}?" if near else usual
    return f"I do not know this time zone. {hint}"


def find_zone(typed: str) -> str | None:
    """Return the time zone that was typed, also as a town and in any case."""
    return _names().get(_folded(typed))


def _folded(typed: str) -> str:
    return "_".join(typed.split()).casefold()


@cache
def _names() -> dict[str, str]:
    towns = {zone.rpartition("/")[2].casefold(): zone for zone in sorted(_zones())}
    return towns | {zone.casefold(): zone for zone in _zones()}


@cache
def _zones() -> frozenset[str]:
    """Return what people call time zones: places, and UTC."""
    skipped = ("posix/", "right/", "Etc/", "SystemV/")
    places = {name for name in zones() if "/" in name and not name.startswith(skipped)}
    return frozenset(places | {"UTC"})


COUNTS = ("members_companies", "members_research", "members_care", "members_public")
# What each step of the form asks.
BASICS = (
    *("name", "name_original", "language", "acronym", "kind", "country", "nuts"),
    *("nuts_version", "city", "zone", "website", "scope"),
)
PROFILE = (
    *("members_total", *COUNTS, "members_as_of", "staff_fte", "established"),
    *("networks", "s3_priorities", "membership_criteria", "strategy_period"),
    *("strategy_url", "excellence_label", "hubs"),
)
BLANK = Cluster(key="", name="", country="")
_REGION_NAME = 100
_PRIORITY = 150
_PERIOD_LIMIT = 30
_HUB = 100
_PERIOD = re.compile(r"(\d{4})(?: ?[-–—] ?(\d{4}))?")  # noqa: RUF001 - dashes are typed
_HUB_CODE = re.compile(r"(.*\S)\s*,\s*([A-Za-z]{2}[0-9A-Za-z]{0,3})")
_HUB_SAYS = "Line {}: {} Write a line as: City, NUTS code."
# The European Cluster Collaboration Platform asks these of the profiles it registers.
_LEAST_STAFF = 0.5
_LEAST_MEMBERS = 15
_LEAST_KINDS = 2
_STALE_YEARS = 2


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterList:
    """The clusters of a group, those of the past last; ``note`` is on their number."""

    clusters: tuple[Cluster, ...]
    note: str | None
    may_add: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterCard(Card[Cluster]):
    """A cluster with what the group knows around it, in numbers only."""

    networks: tuple[Network, ...]
    people: int
    practices: int
    advice: tuple[str, ...]


def read_basics(typed: Typed, cluster: Cluster) -> Cluster:
    """Return the cluster with what the first step of the form says."""
    plain = {*BASICS} - {"nuts", "nuts_version", "zone"}
    changed = read_form(typed, cluster, *plain)
    if problem := check_country(typed.raw("country")):
        typed.complain("country", problem)
    changed = replace(changed, zone=_zone(typed, cluster.zone))
    return _with_region(typed, changed, cluster)


def read_profile(
    typed: Typed, cluster: Cluster, *, networks: Collection[str], today: date
) -> Cluster:
    """Return the cluster with what the second step of the form says."""
    own: dict[str, Any] = {
        "established": typed.year("established", today=today),
        "members_as_of": typed.partial_date("members_as_of", today=today),
        "s3_priorities": typed.lines(
            "s3_priorities", most=MAX_PRIORITIES, limit=_PRIORITY
        ),
        "strategy_period": _period(typed),
        "hubs": _hubs(typed),
        "networks": typed.choices("networks", {*networks, *cluster.networks}),
    }
    changed = read_form(typed, cluster, *({*PROFILE} - own.keys()))
    return replace(changed, **own)


def advice(cluster: Cluster, today: date) -> tuple[str, ...]:
    """Return what the cluster platform would remark; only about what is filled in."""
    counts = [count for name in COUNTS if (count := getattr(cluster, name)) is not None]
    total, staff = cluster.members_total, cluster.staff_fte
    found = (
        (
            staff is not None and staff < _LEAST_STAFF,
            "The cluster platform expects a team of at least half a post (0.5).",
        ),
        (
            total is not None and total < _LEAST_MEMBERS,
            f"It expects at least {_LEAST_MEMBERS} committed members.",
        ),
        (
            len(counts) >= _LEAST_KINDS
            and sum(count > 0 for count in counts) < _LEAST_KINDS,
            "It expects members of at least two kinds, such as companies and research.",
        ),
        (
            cluster.members_public == 0,
            "It expects a relation with a public body, such as a region or a ministry.",
        ),
        (not cluster.website, "It expects a web page in English; none is given yet."),
        (
            total is not None and sum(counts) > total,
            "The members by kind add up to more than all members. Is that right?",
        ),
        (
            _is_stale(cluster.members_as_of, today),
            f"The member counts are of {cluster.members_as_of}. Are they still true?",
        ),
    )
    return tuple(sentence for applies, sentence in found if applies)


def size_note(count: int, least: int, most: int) -> str | None:
    """Return a remark on the number of clusters; nobody is refused for it."""
    if least <= count <= most:
        return None
    there = "there is 1" if count == 1 else f"there are {count}"
    return f"This group expects {least} to {most} clusters; {there}."


def ordered(clusters: Collection[Cluster]) -> tuple[Cluster, ...]:
    """Return clusters by name, those of the past last."""
    return tuple(
        sorted(clusters, key=lambda each: (is_former(each), each.name.casefold()))
    )


def is_former(cluster: Cluster) -> bool:
    """Whether it exists no more under its name."""
    return cluster.status is not OrganisationStatus.ACTIVE


def _zone(typed: Typed, known: str | None) -> str | None:
    given = typed.line("zone", _HUB)
    if not given or given == known:
        return given
    zone = find_zone(given)
    if zone is None:
        typed.complain("zone", check_zone(given) or "")
    return zone


def _with_region(typed: Typed, cluster: Cluster, known: Cluster) -> Cluster:
    """Read a region: its name, its NUTS code, or both ("DK03 Syddanmark")."""
    given = typed.line("nuts", _REGION_NAME + 10) or ""
    code, _, name = given.partition(" ")
    edition = typed.choice("nuts_version", nuts.EDITIONS)
    code, name = (code.upper(), name) if _starts_with_code(given) else ("", given)
    if len(name) > _REGION_NAME:
        said = f"The region's name fits in {_REGION_NAME} characters."
        typed.complain("nuts", said)
    if not code:
        return replace(cluster, nuts=None, nuts_name=name or None, nuts_version=None)
    is_known = (code, cluster.country) == (known.nuts, known.country)
    is_known = is_known and edition in {None, known.nuts_version}
    problem = check_nuts(code, cluster.country, edition)
    if problem and not is_known:
        typed.complain("nuts", problem)
    edition = edition or nuts.edition_of(code)
    named = name.strip() or None
    return replace(cluster, nuts=code, nuts_name=named, nuts_version=edition)


def _starts_with_code(region: str) -> bool:
    """Whether the first word is a NUTS code; the "El" of "El Hierro" is not."""
    first, _, rest = region.partition(" ")
    return nuts.is_code(first) and not (rest and first.isalpha() and first.istitle())


def _period(typed: Typed) -> str | None:
    given = typed.line("strategy_period", _PERIOD_LIMIT)
    if not given:
        return None
    match = _PERIOD.fullmatch(given)
    if not match or (match[2] and match[2] < match[1]):
        typed.complain("strategy_period", "Write years like 2019-2023.")
        return given
    return f"{match[1]}-{match[2]}" if match[2] else match[1]


def _hubs(typed: Typed) -> tuple[Hub, ...]:
    found = []
    for place, line in enumerate(typed.lines("hubs", most=MAX_HUBS, limit=_HUB), 1):
        match = _HUB_CODE.fullmatch(line)
        hub = Hub(city=match[1], nuts=match[2].upper()) if match else Hub(city=line)
        if hub.nuts and nuts.edition_of(hub.nuts) is None:
            unknown = f"there is no NUTS code {hub.nuts}."
            typed.complain("hubs", _HUB_SAYS.format(place, unknown))
        if not hub.nuts and "," in line:
            typed.complain("hubs", _HUB_SAYS.format(place, "I do not see a NUTS code."))
        found.append(hub)
    return tuple(found)


def _is_stale(as_of: str | None, today: date) -> bool:
    day = first_day(as_of) if as_of else None
    return day is not None and day.year < today.year - _STALE_YEARS

"""Cluster profiles: form parsing, location checks and tips."""

import re
from collections.abc import Collection
from dataclasses import dataclass, replace
from datetime import date
from functools import cache
from typing import Any

from bot.domain.common.comparing import diff
from bot.domain.common.dates import first_day
from bot.domain.common.form_input import FormReader, read_form
from bot.domain.common.places import nuts
from bot.domain.common.places.countries import COUNTRIES, to_nuts_prefix
from bot.domain.group.clusters import (
    MAX_HUBS,
    MAX_PRIORITIES,
    Cluster,
    Hub,
    Network,
    OrganisationStatus,
)
from bot.domain.group.registers import RecordCard
from bot.domain.group.settings import zones

_INVALID_COUNTRY = (
    "I don't recognise this country code. Please use a two-letter ISO 3166 code, such "
    "as {}."
)
_EXAMPLES = {"EL": "GR for Greece", "UK": "GB for the United Kingdom"}
_NO_NUTS = "There are no NUTS codes for {}. Please enter the region's name instead."
_INVALID_NUTS = (
    "This isn't a valid NUTS code. Please enter one such as DK03, or the region's name."
)
_UNKNOWN_NUTS = "NUTS code {} isn't in the {} edition."
# Strict, to correct a typo such as "Europe/Talinn" without suggesting just any city.
_SIMILARITY_CUTOFF = 0.8


def check_country(code: str | None) -> str | None:
    """Return the error message for an invalid ISO 3166-1 code, or None."""
    if code in COUNTRIES:
        return None
    return _INVALID_COUNTRY.format(_EXAMPLES.get(code or "", "GR or GB"))


def check_nuts(code: str, country: str | None, edition: str | None) -> str | None:
    """Return the error message for a NUTS code in that country, or None if valid.

    If ``edition`` is None, any edition is accepted.
    """
    if problem := _check_nuts_format(code, country):
        return problem
    if edition is not None and edition not in nuts.EDITIONS:
        return f"The supported NUTS editions are {' and '.join(nuts.EDITIONS)}."
    if nuts.edition_of(code) is None:
        return _UNKNOWN_NUTS.format(code, " or ".join(nuts.EDITIONS))
    if edition is None or nuts.exists(code, edition):
        return None
    editions = [name for name in nuts.EDITIONS if nuts.exists(code, name)]
    return f"{_UNKNOWN_NUTS.format(code, edition)} It's in the {editions[0]} edition."


def _check_nuts_format(code: str, country: str | None) -> str | None:
    if not nuts.FORM.fullmatch(code):
        return _INVALID_NUTS
    if country not in COUNTRIES:
        return None  # reported on the country field
    prefix = to_nuts_prefix(country)
    name = COUNTRIES[country]
    if not nuts.has_codes(prefix):
        return _NO_NUTS.format(name)
    if code[:2] == country != prefix:
        return f"NUTS codes use {prefix} for {name}: {prefix}{code[2:]}."
    if code[:2] != prefix:
        return f"This code isn't in {name}, where codes start with {prefix}."
    return None


def check_zone(name: str) -> str | None:
    """Return the error message for an invalid IANA time zone, or None."""
    if name in _zones():
        return None
    similar = diff.suggestions(_zone_key(name), _zones_by_key(), _SIMILARITY_CUTOFF)
    example = "Please enter one such as Europe/Brussels."
    hint = f"Did you mean {_zones_by_key()[similar[0]]}?" if similar else example
    return f"I don't recognise this time zone. {hint}"


def find_zone(text: str) -> str | None:
    """Return the time zone for a zone or city name, ignoring case."""
    return _zones_by_key().get(_zone_key(text))


def _zone_key(text: str) -> str:
    return "_".join(text.split()).casefold()


@cache
def _zones_by_key() -> dict[str, str]:
    cities = {zone.rpartition("/")[2].casefold(): zone for zone in sorted(_zones())}
    return cities | {zone.casefold(): zone for zone in _zones()}


@cache
def _zones() -> frozenset[str]:
    """Return the place-based time zones, plus UTC."""
    skipped = ("posix/", "right/", "Etc/", "SystemV/")
    places = {name for name in zones() if "/" in name and not name.startswith(skipped)}
    return frozenset(places | {"UTC"})


COUNT_FIELDS = (
    "members_companies",
    "members_research",
    "members_care",
    "members_public",
)
# The fields in each step of the form.
BASIC_FIELDS = (
    *("name", "name_original", "language", "acronym", "kind", "country", "nuts"),
    *("nuts_version", "city", "zone", "website", "scope"),
)
PROFILE_FIELDS = (
    *("members_total", *COUNT_FIELDS, "members_as_of", "staff_fte", "established"),
    *("networks", "s3_priorities", "membership_criteria", "strategy_period"),
    *("strategy_url", "excellence_label", "hubs"),
)
BLANK = Cluster(key="", name="", country="")
_REGION_LIMIT = 100
_PRIORITY_LIMIT = 150
_PERIOD_LIMIT = 30
_HUB_LIMIT = 100
_PERIOD = re.compile(r"(\d{4})(?: ?[-–—] ?(\d{4}))?")  # noqa: RUF001 - dashes are typed
_UNKNOWN_HUB_CODE = (
    "Line {}: there is no NUTS code {}. Please correct it, or enter the region's name."
)
# The European Cluster Collaboration Platform's criteria for registering a profile.
_MIN_STAFF = 0.5
_MIN_MEMBERS = 15
_MIN_MEMBER_TYPES = 2
_STALE_YEARS = 2
_PLATFORM = "The European Cluster Collaboration Platform"


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterList:
    """A group's clusters, former ones last; ``note`` comments on their number."""

    clusters: tuple[Cluster, ...]
    note: str | None
    may_add: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterCard(RecordCard[Cluster]):
    """A cluster with its networks, activity counts and profile advice."""

    networks: tuple[Network, ...]
    people: int
    practices: int
    tips: tuple[str, ...]


def read_basics(form: FormReader, cluster: Cluster) -> Cluster:
    """Return the cluster updated from step 1 of the form."""
    plain = {*BASIC_FIELDS} - {"nuts", "nuts_version", "zone"}
    updated = read_form(form, cluster, *plain)
    if problem := check_country(form.raw("country")):
        form.add_error("country", problem)
    updated = replace(updated, zone=_read_zone(form, cluster.zone))
    return _read_region(form, updated, cluster)


def read_profile(
    form: FormReader, cluster: Cluster, *, networks: Collection[str], today: date
) -> Cluster:
    """Return the cluster updated from step 2 of the form."""
    custom: dict[str, Any] = {
        "established": form.year("established", today=today),
        "members_as_of": form.partial_date("members_as_of", today=today),
        "s3_priorities": form.lines(
            "s3_priorities", max_lines=MAX_PRIORITIES, limit=_PRIORITY_LIMIT
        ),
        "strategy_period": _read_period(form),
        "hubs": _read_hubs(form),
        "networks": form.choices("networks", {*networks, *cluster.networks}),
    }
    updated = read_form(form, cluster, *({*PROFILE_FIELDS} - custom.keys()))
    return replace(updated, **custom)


def profile_tips(cluster: Cluster, today: date) -> tuple[str, ...]:
    """Return tips based on the cluster platform's criteria and the data entered."""
    counts = [
        count for name in COUNT_FIELDS if (count := getattr(cluster, name)) is not None
    ]
    total = cluster.members_total
    staff = cluster.staff_fte
    tips = []
    if staff is not None and staff < _MIN_STAFF:
        tips.append(f"{_PLATFORM} expects at least 0.5 full-time staff.")
    if total is not None and total < _MIN_MEMBERS:
        tips.append(f"{_PLATFORM} expects at least {_MIN_MEMBERS} committed members.")
    types = sum(count > 0 for count in counts)
    if len(counts) >= _MIN_MEMBER_TYPES and types < _MIN_MEMBER_TYPES:
        tips.append(
            f"{_PLATFORM} expects at least two types of member, such as companies and "
            "research organisations."
        )
    if cluster.members_public == 0:
        tips.append(
            f"{_PLATFORM} expects a link to a public body, such as a region or a "
            "ministry."
        )
    if not cluster.website:
        tips.append(
            f"{_PLATFORM} expects a website in English. None has been entered yet."
        )
    if total is not None and sum(counts) > total:
        tips.append(
            "The member counts by type add up to more than the total. Is that right?"
        )
    if _is_stale(cluster.members_as_of, today):
        tips.append(
            f"The member counts date from {cluster.members_as_of}. Are they still "
            "correct?"
        )
    return tuple(tips)


def size_note(count: int, minimum: int, maximum: int) -> str | None:
    """Return an advisory note if the number of clusters is outside the range."""
    if minimum <= count <= maximum:
        return None
    there = "there is 1" if count == 1 else f"there are {count}"
    return f"This group expects {minimum} to {maximum} clusters; {there}."


def sort_clusters(clusters: Collection[Cluster]) -> tuple[Cluster, ...]:
    """Sort clusters by name, former ones last."""
    return tuple(sorted(clusters, key=lambda c: (is_former(c), c.name.casefold())))


def is_former(cluster: Cluster) -> bool:
    """Return whether the cluster no longer exists under this name."""
    return cluster.status is not OrganisationStatus.ACTIVE


def _read_zone(form: FormReader, current: str | None) -> str | None:
    text = form.line("zone", _HUB_LIMIT)
    if not text or text == current:
        return text
    zone = find_zone(text)
    if zone is None:
        form.add_error("zone", check_zone(text) or "")
    return zone


def _read_region(form: FormReader, cluster: Cluster, stored: Cluster) -> Cluster:
    """Read a region: its name, its NUTS code, or both ("DK03 Syddanmark")."""
    text = form.line("nuts", _REGION_LIMIT + 10) or ""
    code, _, name = text.partition(" ")
    edition = form.choice("nuts_version", nuts.EDITIONS)
    code, name = (code.upper(), name) if _starts_with_code(text) else ("", text)
    if len(name) > _REGION_LIMIT:
        message = f"The region's name can have up to {_REGION_LIMIT} characters."
        form.add_error("nuts", message)
    if not code:
        return replace(cluster, nuts=None, nuts_name=name or None, nuts_version=None)
    is_unchanged = (code, cluster.country) == (stored.nuts, stored.country)
    is_unchanged = is_unchanged and edition in {None, stored.nuts_version}
    problem = check_nuts(code, cluster.country, edition)
    if problem and not is_unchanged:
        form.add_error("nuts", problem)
    edition = edition or nuts.edition_of(code)
    region_name = name.strip() or None
    return replace(cluster, nuts=code, nuts_name=region_name, nuts_version=edition)


def _starts_with_code(region: str) -> bool:
    """Whether the first word is a NUTS code; the "El" of "El Hierro" is not."""
    first, _, rest = region.partition(" ")
    return nuts.is_code(first) and not (rest and first.isalpha() and first.istitle())


def _read_period(form: FormReader) -> str | None:
    text = form.line("strategy_period", _PERIOD_LIMIT)
    if not text:
        return None
    match = _PERIOD.fullmatch(text)
    if not match or (match[2] and match[2] < match[1]):
        form.add_error("strategy_period", "Please enter years, for example 2019-2023.")
        return text
    return f"{match[1]}-{match[2]}" if match[2] else match[1]


def _read_hubs(form: FormReader) -> tuple[Hub, ...]:
    hubs = []
    for number, line in enumerate(
        form.lines("hubs", max_lines=MAX_HUBS, limit=_HUB_LIMIT), 1
    ):
        city, _, region = (part.strip() for part in line.rpartition(","))
        if not (city and nuts.is_code(region)):
            # There is no table of region names, so a name stays part of the place.
            hubs.append(Hub(city=line))
            continue
        code = region.upper()
        if nuts.edition_of(code) is None:
            form.add_error("hubs", _UNKNOWN_HUB_CODE.format(number, code))
        hubs.append(Hub(city=city, nuts=code))
    return tuple(hubs)


def _is_stale(as_of: str | None, today: date) -> bool:
    day = first_day(as_of) if as_of else None
    return day is not None and day.year < today.year - _STALE_YEARS

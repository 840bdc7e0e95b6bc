"""A group's settings form: its sections and validation."""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import time
from functools import cache
from typing import Any
from zoneinfo import available_timezones

from anyascii import anyascii

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.form_input import FormReader
from bot.domain.common.places.countries import COUNTRIES, from_nuts_prefix
from bot.domain.common.places.languages import LANGUAGES
from bot.domain.common.records import (
    IntegerField,
    LongText,
    ShortText,
    TextList,
    TimeOfDay,
    declared_fields,
)
from bot.domain.common.text import normalise_line
from bot.domain.group.models import USUAL_CLUSTERS, Sig

# Form input by Sig field name; the countries are a tuple.
SettingsValues = Mapping[str, str | tuple[str, ...]]

STEPS: Sequence[tuple[str, ...]] = (
    ("name", "objectives"),
    ("licence", "language", "min_clusters", "max_clusters", "quorum_percent"),
    ("zone", "holiday_countries", "quiet_from", "quiet_until"),
    ("chairs_channel_id",),
)
FIELDS = tuple(name for step in STEPS for name in step)
DECLARED = {field.attribute: field for field in declared_fields(Sig)}
OBJECTIVES_LIMIT: int = DECLARED["objectives"].kind.limit
LICENCES = ("CC-BY-4.0", "CC-BY-SA-4.0", "CC0-1.0")  # SPDX ids the paper has text for
MAX_HOLIDAY_COUNTRIES = 30
_MAX_QUOTED = 40
_NUMBER = re.compile(r"\d{1,6}", re.ASCII)
_PRIVATE_CHANNEL = re.compile(r"[CG][A-Z0-9]{1,30}", re.ASCII)
# Placeholder zones used by computers that have no location configured.
_PLACEHOLDER_ZONES = {"Factory", "localtime"}
_REGIONS = ("Europe", "Atlantic", "Africa", "Asia", "America", "Australia", "Pacific")


def form_values(sig: Sig) -> dict[str, str | tuple[str, ...]]:
    """Return a group's settings as form values."""
    return {name: _form_value(getattr(sig, name)) for name in FIELDS}


def _form_value(value: Any) -> str | tuple[str, ...]:
    if isinstance(value, time):
        return f"{value:%H:%M}"
    if value is None:
        return ""
    return value if isinstance(value, tuple) else str(value)


def apply_settings(
    submitted: SettingsValues, names: Collection[str], *, to: Sig
) -> Sig:
    """Return the group with the named fields updated from the form.

    A field's current value is always accepted, even if no menu offers it.

    Raises:
        InvalidInputError: With a message per invalid field.
    """
    form = FormReader(submitted)
    current = form_values(to)
    edited = [name for name in names if submitted.get(name, "") != current[name]]
    values = {name: _read_field(form, name) for name in edited}
    form.raise_errors()
    updated = replace(to, **values)
    if updated.min_clusters > updated.max_clusters and "max_clusters" in names:
        message = "The maximum can't be lower than the minimum."
        raise InvalidInputError({"max_clusters": message})
    return updated


def is_usual_size(minimum: int, maximum: int) -> bool:
    """Return whether the range is within the recommended number of clusters."""
    low, high = USUAL_CLUSTERS
    return low <= minimum <= maximum <= high


@cache
def zones() -> frozenset[str]:
    """Return all IANA time zone names available on this system."""
    return frozenset(available_timezones() - _PLACEHOLDER_ZONES)


def find_zones(text: str, *, limit: int = 100) -> tuple[str, ...]:
    """Return the zones that match every word entered, European ones first."""
    words = _searchable(anyascii(normalise_line(text))).split()
    matches = [
        zone for zone in zones() if all(word in _searchable(zone) for word in words)
    ]
    return tuple(sorted(matches, key=_precedence)[:limit])


@cache
def _searchable(zone: str) -> str:
    return zone.casefold().replace("_", " ").replace("/", " ")


def _precedence(zone: str) -> tuple[int, str]:
    region = zone.partition("/")[0]
    is_listed = region in _REGIONS and "/" in zone
    return (_REGIONS.index(region) if is_listed else len(_REGIONS)), zone


def _read_field(form: FormReader, name: str) -> Any:
    """Read one field, recording any validation error in the form."""
    match DECLARED[name].kind if name in DECLARED else None:
        case ShortText(limit=limit) if name == "name":
            return form.line(name, limit, missing="Please enter a name for the group.")
        case LongText(limit=limit):
            return form.text(name, limit) or ""
        case IntegerField(high=high):
            return _read_number(form, name, high)
        case TimeOfDay(error=message):
            return form.time_of_day(name, message)
        case TextList():
            return _read_countries(form, name)
    if problem := _menu_error(name, form.raw(name)):
        form.add_error(name, problem)
    return form.raw(name) or None


def _menu_error(name: str, value: str) -> str:
    """Return the error message for an invalid menu value, or an empty string."""
    if name == "licence" and value not in LICENCES:
        return f"Please select one of {', '.join(LICENCES)}."
    if name == "language" and value not in LANGUAGES:
        return "I don't recognise this language. Please choose one from the list."
    if name == "zone" and value not in zones():
        return (
            f"I don't recognise the time zone {_truncate(value)}. Type the name of a "
            "major city in your country and choose it from the list, for example "
            "Europe/Brussels."
        )
    if name == "chairs_channel_id" and value and not _PRIVATE_CHANNEL.fullmatch(value):
        return "Please select a private channel from the list."
    return ""


def _read_number(form: FormReader, name: str, high: int) -> int:
    unit = "%" if name == "quorum_percent" else ""
    text = form.raw(name).strip().removesuffix(unit).strip()
    number = int(text) if _NUMBER.fullmatch(text) else 0
    if not 1 <= number <= high:
        form.add_error(name, f"Please enter a whole number from 1 to {high}.")
    return number


def _read_countries(form: FormReader, name: str) -> tuple[str, ...]:
    codes = tuple(dict.fromkeys(form.values.get(name) or ()))
    for code in codes:
        if code not in COUNTRIES:
            form.add_error(name, _unknown_country(code))
    if len(codes) > MAX_HOLIDAY_COUNTRIES:
        form.add_error(name, f"Please select up to {MAX_HOLIDAY_COUNTRIES} countries.")
    return codes


def _unknown_country(code: str) -> str:
    iso_code = from_nuts_prefix(code)
    if len(code) == len(iso_code) and iso_code in COUNTRIES:
        # The European Union and NUTS use EL and UK instead of the ISO codes.
        return (
            f"Please use the ISO 3166 code {iso_code} for {COUNTRIES[iso_code]}, not "
            f"{code}."
        )
    name = _truncate(code)
    return f"I don't recognise the country {name}. Please choose one from the list."


def _truncate(value: str) -> str:
    text = normalise_line(value)
    return text if len(text) <= _MAX_QUOTED else f"{text[:_MAX_QUOTED]}…"


@dataclass(frozen=True, slots=True, kw_only=True)
class FirstSteps:
    """A new group's progress through the checklist; ``has_cluster`` is per user."""

    has_meeting: bool = True
    has_invited: bool = True
    has_survey: bool = True
    has_cluster: bool = True

    @property
    def is_done(self) -> bool:
        """Whether to hide the checklist; a chair need not represent a cluster."""
        return self.has_meeting and self.has_invited and self.has_survey

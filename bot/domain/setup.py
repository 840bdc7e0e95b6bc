"""A group's settings: the parts of their form, and what each answer must be like."""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import time
from functools import cache
from typing import Any
from zoneinfo import available_timezones

from anyascii import anyascii

from bot.domain.countries import COUNTRIES, from_nuts_prefix
from bot.domain.errors import InvalidInputError
from bot.domain.languages import LANGUAGES
from bot.domain.records import Clock, Count, Line, Lines, Words, declared
from bot.domain.registers.typed import Typed as Form
from bot.domain.sigs import USUAL_CLUSTERS, Sig
from bot.domain.text import normalise_line

# What was typed, by the name of the field of Sig; countries are several.
Typed = Mapping[str, str | tuple[str, ...]]

STEPS: Sequence[tuple[str, ...]] = (
    ("name", "objectives"),
    ("licence", "language", "min_clusters", "max_clusters", "quorum_percent"),
    ("zone", "holiday_countries", "quiet_from", "quiet_until"),
    ("chairs_channel_id",),
)
FIELDS = tuple(name for step in STEPS for name in step)
DECLARED = {each.attribute: each for each in declared(Sig)}
OBJECTIVES_LIMIT: int = DECLARED["objectives"].kind.limit
LICENCES = ("CC-BY-4.0", "CC-BY-SA-4.0", "CC0-1.0")  # SPDX ids the paper has words for
MAX_HOLIDAY_COUNTRIES = 30
_SHOWN = 40
_NUMBER = re.compile(r"\d{1,6}", re.ASCII)
_PRIVATE_CHANNEL = re.compile(r"[CG][A-Z0-9]{1,30}", re.ASCII)
# Names of no place: what a computer uses that was not told where it is.
_NO_PLACES = {"Factory", "localtime"}
_REGIONS = ("Europe", "Atlantic", "Africa", "Asia", "America", "Australia", "Pacific")


def typed_of(sig: Sig) -> dict[str, str | tuple[str, ...]]:
    """Return a group's settings as the form shows them."""
    return {name: _typed(getattr(sig, name)) for name in FIELDS}


def _typed(value: Any) -> str | tuple[str, ...]:
    if isinstance(value, time):
        return f"{value:%H:%M}"
    return value if isinstance(value, tuple) else "" if value is None else str(value)


def applied(typed: Typed, names: Collection[str], *, to: Sig) -> Sig:
    """Return the group with the answers to these fields.

    What the group has already is always fine, also where a list does not offer it.

    Raises:
        InvalidInputError: a sentence for each field that does not fit.
    """
    form, known = Form(typed), typed_of(to)
    new = [name for name in names if typed.get(name, "") != known[name]]
    values = {name: _read(form, name) for name in new}
    form.require()
    changed = replace(to, **values)
    if changed.min_clusters > changed.max_clusters and "max_clusters" in names:
        message = "This is below the smallest number you expect."
        raise InvalidInputError({"max_clusters": message})
    return changed


def is_usual_size(at_least: int, at_most: int) -> bool:
    """Say whether these are as many clusters as groups are advised to have."""
    low, high = USUAL_CLUSTERS
    return low <= at_least <= at_most <= high


@cache
def zones() -> frozenset[str]:
    """Return the names of all time zones (IANA) that this computer knows."""
    return frozenset(available_timezones() - _NO_PLACES)


def find_zones(typed: str, *, limit: int = 100) -> tuple[str, ...]:
    """Return the zones whose name has all the words typed, those of Europe first."""
    words = _spoken(anyascii(normalise_line(typed))).split()
    found = [zone for zone in zones() if all(word in _spoken(zone) for word in words)]
    return tuple(sorted(found, key=_precedence)[:limit])


@cache
def _spoken(zone: str) -> str:
    return zone.casefold().replace("_", " ").replace("/", " ")


def _precedence(zone: str) -> tuple[int, str]:
    region = zone.partition("/")[0]
    known = region in _REGIONS and "/" in zone
    return (_REGIONS.index(region) if known else len(_REGIONS)), zone


def _read(form: Form, name: str) -> Any:
    """Return the answer to one field; what is wrong with it is noted in the form."""
    match DECLARED[name].kind if name in DECLARED else None:
        case Line(limit=limit) if name == "name":
            return form.line(name, limit, missing="Please give the group a name.")
        case Words(limit=limit):
            return form.text(name, limit) or ""
        case Count(high=high):
            return _number(form, name, high)
        case Clock(says=says):
            return form.clock(name, says)
        case Lines():
            return _countries(form, name)
    if problem := _not_offered(name, form.raw(name)):
        form.complain(name, problem)
    return form.raw(name) or None


def _not_offered(name: str, given: str) -> str:
    """Say what is wrong with something that is chosen in a menu, or nothing."""
    if name == "licence" and given not in LICENCES:
        return f"Please choose one of {', '.join(LICENCES)}."
    if name == "language" and given not in LANGUAGES:
        return "I do not know this language. Please choose it in the list."
    if name == "zone" and given not in zones():
        return (
            f"I do not know the time zone {_cut(given)}. Type the name of a large city "
            "in your country and choose it in the list, for example Europe/Brussels."
        )
    if name == "chairs_channel_id" and given and not _PRIVATE_CHANNEL.fullmatch(given):
        return "Please choose a private channel in the list."
    return ""


def _number(form: Form, name: str, high: int) -> int:
    unit = "%" if name == "quorum_percent" else ""
    text = form.raw(name).strip().removesuffix(unit).strip()
    number = int(text) if _NUMBER.fullmatch(text) else 0
    if not 1 <= number <= high:
        form.complain(name, f"Please write a whole number from 1 to {high}.")
    return number


def _countries(form: Form, name: str) -> tuple[str, ...]:
    codes = tuple(dict.fromkeys(form.values.get(name) or ()))
    for code in codes:
        if code not in COUNTRIES:
            form.complain(name, _unknown_country(code))
    if len(codes) > MAX_HOLIDAY_COUNTRIES:
        form.complain(name, f"Please choose up to {MAX_HOLIDAY_COUNTRIES} countries.")
    return codes


def _unknown_country(code: str) -> str:
    meant = from_nuts_prefix(code)
    if len(code) == len(meant) and meant in COUNTRIES:
        # EL and UK are how the European Union and its NUTS codes write two of them.
        return f"{COUNTRIES[meant]} has the code {meant} here (ISO 3166), not {code}."
    return f"I do not know the country {_cut(code)}. Please choose it in the list."


def _cut(given: str) -> str:
    text = normalise_line(given)
    return text if len(text) <= _SHOWN else f"{text[:_SHOWN]}…"

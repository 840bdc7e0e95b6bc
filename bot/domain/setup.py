"""Setting a group up: the steps of the form, and what each answer must be like."""

import re
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import time
from functools import cache, partial
from typing import Any
from zoneinfo import available_timezones

from anyascii import anyascii

from bot.domain.countries import COUNTRIES, from_nuts_prefix
from bot.domain.errors import InvalidInputError
from bot.domain.languages import LANGUAGES
from bot.domain.records import Declared, Line, declared
from bot.domain.sigs import USUAL_CLUSTERS, Sig
from bot.domain.text import normalise, normalise_line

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
_CLOCK = re.compile(r"\d\d:\d\d", re.ASCII)
_PRIVATE_CHANNEL = re.compile(r"[CG][A-Z0-9]{1,30}", re.ASCII)
# Names of no place: what a computer uses that was not told where it is.
_NO_PLACES = {"Factory", "localtime"}
_REGIONS = ("Europe", "Atlantic", "Africa", "Asia", "America", "Australia", "Pacific")


class _WrongError(Exception):
    """An answer that does not fit; the message stands beside its field."""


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
    known, values, problems = typed_of(to), {}, {}
    for name in names:
        given = typed.get(name, "")
        if given == known[name]:
            values[name] = getattr(to, name)
            continue
        try:
            values[name] = _READ[name](given)
        except _WrongError as error:
            problems[name] = str(error)
    if problems:
        raise InvalidInputError(problems)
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


def _text(field: Declared, given: Any) -> str:
    is_line, limit = isinstance(field.kind, Line), field.kind.limit
    text = normalise_line(str(given)) if is_line else normalise(str(given))
    if is_line and not text:
        raise _WrongError("Please give the group a name.")
    if len(text) > limit:
        raise _WrongError(f"That is {len(text)} characters; {limit} fit here.")
    return text


def _one_of(offered: Collection[str], says: str, given: Any) -> str:
    if given not in offered:
        raise _WrongError(says)
    return str(given)


def _number(field: Declared, given: Any, *, unit: str = "") -> int:
    text, high = str(given).strip().removesuffix(unit).strip(), field.kind.high
    if not _NUMBER.fullmatch(text) or not 1 <= int(text) <= high:
        raise _WrongError(f"Please write a whole number from 1 to {high}.")
    return int(text)


def _zone(given: Any) -> str:
    says = (
        f"I do not know the time zone {_cut(given)}. Type the name of a large city "
        "in your country and choose it in the list, for example Europe/Brussels."
    )
    return _one_of(zones(), says, given)


def _countries(given: Any) -> tuple[str, ...]:
    codes = tuple(dict.fromkeys(given or ()))
    for code in codes:
        if code not in COUNTRIES:
            raise _WrongError(_unknown_country(str(code)))
    if len(codes) > MAX_HOLIDAY_COUNTRIES:
        message = f"Please choose up to {MAX_HOLIDAY_COUNTRIES} countries."
        raise _WrongError(message)
    return codes


def _unknown_country(code: str) -> str:
    meant = from_nuts_prefix(code)
    if len(code) == len(meant) and meant in COUNTRIES:
        # EL and UK are how the European Union and its NUTS codes write two of them.
        return f"{COUNTRIES[meant]} has the code {meant} here (ISO 3166), not {code}."
    return f"I do not know the country {_cut(code)}. Please choose it in the list."


def _clock(given: Any) -> time:
    if match := _CLOCK.fullmatch(str(given).strip()):
        with suppress(ValueError):
            return time.fromisoformat(match[0])
    raise _WrongError("Please choose a time such as 20:00.")


def _private_channel(given: Any) -> str | None:
    if given and not _PRIVATE_CHANNEL.fullmatch(str(given)):
        raise _WrongError("Please choose a private channel in the list.")
    return str(given) if given else None


def _cut(given: Any) -> str:
    text = normalise_line(str(given))
    return text if len(text) <= _SHOWN else f"{text[:_SHOWN]}…"


_NO_LANGUAGE = "I do not know this language. Please choose it in the list."
_READ: Mapping[str, Callable[[Any], Any]] = {
    "name": partial(_text, DECLARED["name"]),
    "objectives": partial(_text, DECLARED["objectives"]),
    "licence": partial(
        _one_of, LICENCES, f"Please choose one of {', '.join(LICENCES)}."
    ),
    "language": partial(_one_of, LANGUAGES, _NO_LANGUAGE),
    "min_clusters": partial(_number, DECLARED["min_clusters"]),
    "max_clusters": partial(_number, DECLARED["max_clusters"]),
    "quorum_percent": partial(_number, DECLARED["quorum_percent"], unit="%"),
    "zone": _zone,
    "holiday_countries": _countries,
    "quiet_from": _clock,
    "quiet_until": _clock,
    "chairs_channel_id": _private_channel,
}

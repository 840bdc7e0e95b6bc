"""Time zones as people write them beside a time: CET, UTC+2, UK time, Europe/Riga."""

import re
from collections.abc import Iterator, Mapping
from datetime import timedelta, timezone, tzinfo
from functools import cache
from typing import NamedTuple
from zoneinfo import ZoneInfo, available_timezones

# People write CET all year round, so abbreviations stand for a region's local time.
_NAMES = {
    "Europe/Brussels": "cet cest mez mesz hec central_european",
    "Europe/Helsinki": "eet eest oez oesz eastern_european finnish finland estonian "
    "latvian lithuanian greek romanian bulgarian fle gtb estonia latvia "
    "lithuania greece romania bulgaria",
    "Europe/Lisbon": "wet west wez western_european portuguese portugal",
    "Europe/London": "bst uk british irish ireland",
    "Europe/Berlin": "german french belgian dutch spanish italian austrian swiss "
    "danish swedish norwegian polish czech romance w._europe",
    "America/New_York": "est edt et eastern",
    "America/Los_Angeles": "pst pdt pacific",
    "UTC": "utc gmt",
}
# These are ordinary words too, and count only in capitals.
_CAPITALS = frozenset({"et", "est", "wet", "west", "uk"})
_OFFSET = re.compile(
    r"(?:\b(?:UTC|GMT) ?|(?<=\d:\d\d)(?= ?\+)|(?<=T\d\d:\d\d:\d\d)) ?"
    r"(?P<sign>[+\u2212-]) ?(?P<hours>0?\d|1[0-4])(?::?(?P<minutes>[0-5]\d))?(?![\d:])"
    r"|(?<=\d:\d\d)Z\b",
    re.IGNORECASE,
)
_WORD = re.compile(r"[^\W\d_]+(?:[/_][^\W\d_]+)?")
_TIME = re.compile(
    r"[ -]?(?:(?:standard|summer|local) )?(?:time|zeit)\b", re.IGNORECASE
)


class ZoneMention(NamedTuple):
    """A time zone and its position in a text."""

    zone: tzinfo
    start: int
    end: int


def mentions(text: str) -> list[ZoneMention]:
    """Return the time zones that a text names, in order."""
    result: list[ZoneMention] = []
    candidates = (*_offsets(text), *_named_zones(text))
    for mention in sorted(
        candidates, key=lambda mention: (mention.start, -mention.end)
    ):
        if not result or mention.start >= result[-1].end:
            result.append(mention)
    return result


def zone_in(text: str) -> tzinfo | None:
    """Return the zone of a heading, or of a cell that holds nothing but a zone."""
    zones = mentions(text)
    # Windows writes "(UTC+01:00) Brussels": the city knows about summer time.
    named = (mention.zone for mention in zones if isinstance(mention.zone, ZoneInfo))
    first = zones[0].zone if zones else None
    key = _zones().get(text.strip().lower())
    return ZoneInfo(key) if key else next(named, first)


def _offsets(text: str) -> Iterator[ZoneMention]:
    for match in _OFFSET.finditer(text):
        offset = timedelta(
            hours=int(match["hours"] or 0), minutes=int(match["minutes"] or 0)
        )
        if match["sign"] != "+":
            offset = -offset
        yield ZoneMention(timezone(offset), *match.span())


def _named_zones(text: str) -> Iterator[ZoneMention]:
    words = [*_WORD.finditer(text)]
    for at, first in enumerate(words):
        for last in words[at : at + 2]:
            text_part = text[first.start() : last.end()]
            name = text_part.lower()
            for part, start in _alternatives(name, first.start()):
                end = start + len(part)
                suffix = _TIME.match(text, end)
                is_word = part in _CAPITALS and not text_part.isupper()
                if suffix or not is_word:
                    zone = ZoneInfo(_zones()[part])
                    yield ZoneMention(zone, start, suffix.end() if suffix else end)


def _alternatives(name: str, start: int) -> Iterator[tuple[str, int]]:
    """Yield the known names in a word: Europe/Riga is one, CET/CEST are two."""
    for part in [name] if name in _zones() else name.split("/"):
        if part in _zones():
            yield part, start
        start += len(part) + 1


@cache
def _zones() -> Mapping[str, str]:
    keys = sorted(key for key in available_timezones() if "/" in key)
    zones = {key.lower(): key for key in keys}
    for key in keys:
        continent, _, city = key.partition("/")
        if continent == "Europe":
            zones[city.lower()] = key
    zones["new york"] = "America/New_York"
    for key, names in _NAMES.items():
        for name in names.split():
            zones[name.replace("_", " ")] = key
    return zones

"""What somebody typed into a form, read field by field; nothing is raised."""

import re
from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date, time
from typing import Any, TypeVar
from urllib.parse import urlsplit

from bot.domain import names
from bot.domain.countries import COUNTRIES
from bot.domain.dates import first_day, partial
from bot.domain.errors import InvalidInputError
from bot.domain.languages import LANGUAGES
from bot.domain.records import (
    LANGUAGE,
    Address,
    Amount,
    Count,
    Country,
    Day,
    Declared,
    Line,
    Words,
    asked,
)
from bot.domain.text import normalise, normalise_line, too_long

R = TypeVar("R")
Values = Mapping[str, str | Sequence[str] | None]
ADDRESS_LIMIT = 300
ENDS_FIRST = "It cannot end before it begins."
_HIGHEST = 1_000_000
_SCHEME = re.compile(r"[a-z][a-z0-9+.-]*:", re.IGNORECASE)
_HTTPS = "Write an address that starts with https://, for example https://example.org."


class Typed:
    """Reads the fields of one form; ``problems`` maps a field to its sentence."""

    def __init__(self, values: Values) -> None:
        self.values = values
        self.problems: dict[str, str] = {}

    def line(self, name: str, limit: int, *, missing: str = "") -> str | None:
        """Read a text of one line; ``missing`` is said where it must not be empty."""
        return self._text(name, normalise_line(self.raw(name)), limit, missing)

    def title(self, name: str, limit: int) -> str:
        """Read what a new thing is called; it must not be empty."""
        found = self.line(name, limit, missing="Please give a name.") or ""
        if found and not names.keys(found):
            self.complain(name, "A name needs letters or digits.")
        return found

    def text(self, name: str, limit: int, *, missing: str = "") -> str | None:
        """Read a text of several lines."""
        return self._text(name, normalise(self.raw(name)), limit, missing)

    def lines(self, name: str, *, most: int, limit: int) -> tuple[str, ...]:
        """Read a list with one entry per line, each once."""
        found = (normalise_line(line) for line in self.raw(name).splitlines())
        entries = tuple(dict.fromkeys(filter(None, found)))
        if len(entries) > most:
            self.complain(name, f"That is {len(entries)} lines; {most} fit here.")
        for place, entry in enumerate(entries, start=1):
            if len(entry) > limit:
                said = f"Line {place} has {len(entry)} characters; {limit} fit there."
                self.complain(name, said)
        return entries

    def choice(
        self, name: str, allowed: Collection[str], *, missing: str = ""
    ) -> str | None:
        """Read what was chosen in a menu."""
        value = self._given(name, self.raw(name), missing)
        if value is not None and value not in allowed:
            self.complain(name, "Choose one of the list.")
        return value

    def choices(self, name: str, allowed: Collection[str]) -> tuple[str, ...]:
        """Read everything that was chosen in a menu."""
        given = self.values.get(name) or ()
        values = tuple(dict.fromkeys([given] if isinstance(given, str) else given))
        if any(value not in allowed for value in values):
            self.complain(name, "Choose from the list.")
        return values

    def count(self, name: str) -> int | None:
        """Read a whole number from zero up."""
        typed = normalise_line(self.raw(name))
        if not typed:
            return None
        if not (typed.isascii() and typed.isdecimal()) or int(typed[:9]) > _HIGHEST:
            self.complain(name, "Write a whole number, for example 82.")
            return None
        return int(typed)

    def number(self, name: str, highest: float) -> float | None:
        """Read a number that may have decimals, with a point or a comma."""
        typed = normalise_line(self.raw(name)).replace(",", ".")
        if not typed:
            return None
        fits = re.fullmatch(r"\d{1,6}(\.\d{1,3})?", typed, re.ASCII)
        if not fits or float(typed) > highest:
            said = f"Write a number up to {highest:g}, for example 2.5."
            self.complain(name, said)
            return None
        return float(typed)

    def year(self, name: str, *, today: date) -> int | None:
        """Read a year that is not in the future."""
        typed = normalise_line(self.raw(name))
        if not typed:
            return None
        if not re.fullmatch(r"(18|19|20)\d\d", typed, re.ASCII):
            self.complain(name, "Write a year, for example 2012.")
            return None
        if int(typed) > today.year:
            self.complain(name, "That year is still to come.")
        return int(typed)

    def partial_date(self, name: str, *, today: date) -> str | None:
        """Read a date as exact as it is known: 2021, 2021-03 or 2021-03-15."""
        typed = normalise_line(self.raw(name))
        if not typed:
            return None
        try:
            typed = partial(typed)
        except ValueError as error:
            self.complain(name, str(error))
        if (first := first_day(typed)) and first > today:
            self.complain(name, "That day is still to come.")
        return typed

    def day(self, name: str, *, missing: str = "") -> date | None:
        """Read a calendar day."""
        typed = self._given(name, self.raw(name), missing)
        if not typed:
            return None
        found = first_day(typed)
        if found is None or found.isoformat() != typed:
            self.complain(name, "Write a day like 2021-03-15.")
            return None
        return found

    def clock(self, name: str, says: str) -> time | None:
        """Read a time of the day; ``says`` what is wrong with anything else."""
        if found := re.fullmatch(r"\d\d:\d\d", self.raw(name).strip(), re.ASCII):
            with suppress(ValueError):
                return time.fromisoformat(found[0])
        self.complain(name, says)
        return None

    def address(self, name: str, known: str | None) -> str | None:
        """Read a web address; https:// may be left out. What is known already stays."""
        typed = normalise_line(self.raw(name))
        if not typed or typed == known:
            return typed or None
        if not _SCHEME.match(typed):
            typed = f"https://{typed}"
        if not is_address(typed):
            self.complain(name, _HTTPS)
        return typed

    def complain(self, name: str, sentence: str) -> None:
        """Note what is wrong with a field; the first sentence stays."""
        self.problems.setdefault(name, sentence)

    def require(self) -> None:
        """Let the form pass.

        Raises:
            InvalidInputError: with a sentence per field that is not acceptable.
        """
        if self.problems:
            raise InvalidInputError(self.problems)

    def raw(self, name: str) -> str:
        """Return what was typed, as it is."""
        value = self.values.get(name)
        return value if isinstance(value, str) else ""

    def _text(self, name: str, value: str, limit: int, missing: str) -> str | None:
        if said := too_long(value, limit):
            self.complain(name, said)
        return self._given(name, value, missing)

    def _given(self, name: str, value: str, missing: str) -> str | None:
        if not value and missing:
            self.complain(name, missing)
        return value or None


def read_form(typed: Typed, record: R, *names: str) -> R:
    """Return a record with what its form says, or only with the fields of these names.

    What is known already stays acceptable, though no menu offers it.
    """
    said: Any = {}
    for each in asked(type(record), names):
        known = getattr(record, each.attribute)
        found = _read(typed, each, known)
        empty = known if each.is_needed else each.default
        said[each.attribute] = empty if found is None else found
    return replace(record, **said)  # type: ignore[type-var]


def _read(typed: Typed, field: Declared, known: Any) -> Any:
    name, kind = field.attribute, field.kind
    offered = COUNTRIES if isinstance(kind, Country) else field.words
    offered = LANGUAGES if kind == LANGUAGE else offered
    if offered:
        return typed.choice(name, {*offered, known or ""})
    match kind:
        case Day():
            return typed.day(name)
        case Address() | Line(link=True):
            return typed.address(name, known)
        case Count():
            return typed.count(name)
        case Amount():
            return typed.number(name, kind.high)
    read = typed.text if isinstance(kind, Words) else typed.line
    return (typed.title if field.is_needed else read)(name, kind.limit)


def is_address(url: str) -> bool:
    """Whether it is a web address with https and a host name, and no trick in it."""
    try:
        parts = urlsplit(url)
        host = parts.hostname or ""
    except ValueError:
        return False
    plain = "@" not in parts.netloc and not re.search(r"[\s<>|\"]", url)
    fits = len(url) <= ADDRESS_LIMIT and "." in host.strip(".")
    return parts.scheme == "https" and plain and fits

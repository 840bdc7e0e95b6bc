"""Reads form input field by field, collecting validation errors instead of raising."""

import re
from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date, time
from typing import Any, TypeVar
from urllib.parse import urlsplit

from bot.domain.common import names
from bot.domain.common.countries import COUNTRIES
from bot.domain.common.dates import first_day, parse_partial
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.languages import LANGUAGES
from bot.domain.common.records import (
    LANGUAGE,
    Amount,
    Country,
    Day,
    FieldSpec,
    IntegerField,
    LongText,
    ShortText,
    UrlField,
    form_fields,
)
from bot.domain.common.text import length_error, normalise, normalise_line

R = TypeVar("R")
FormValues = Mapping[str, str | Sequence[str] | None]
ADDRESS_LIMIT = 300
ENDS_BEFORE_START = "The end date can't be before the start date."
_HIGHEST = 1_000_000
_SCHEME = re.compile(r"[a-z][a-z0-9+.-]*:", re.IGNORECASE)
_HTTPS = (
    "Please enter an address that starts with https://, for example "
    "https://example.org."
)


class FormReader:
    """Reads a form's fields; ``problems`` maps field names to error messages."""

    def __init__(self, values: FormValues) -> None:
        self.values = values
        self.problems: dict[str, str] = {}

    def line(self, name: str, limit: int, *, missing: str = "") -> str | None:
        """Read one line of text; passing a ``missing`` message makes it required."""
        return self._text(name, normalise_line(self.raw(name)), limit, missing)

    def title(self, name: str, limit: int) -> str:
        """Read a required name."""
        title = self.line(name, limit, missing="Please enter a name.") or ""
        if title and not names.keys(title):
            self.add_error(name, "The name must contain letters or numbers.")
        return title

    def text(self, name: str, limit: int, *, missing: str = "") -> str | None:
        """Read multi-line text."""
        return self._text(name, normalise(self.raw(name)), limit, missing)

    def lines(self, name: str, *, most: int, limit: int) -> tuple[str, ...]:
        """Read a list with one entry per line, dropping duplicates."""
        lines = (normalise_line(line) for line in self.raw(name).splitlines())
        entries = tuple(dict.fromkeys(filter(None, lines)))
        if len(entries) > most:
            self.add_error(
                name, f"You've entered {len(entries)} lines; the limit is {most}."
            )
        for number, entry in enumerate(entries, start=1):
            if len(entry) > limit:
                message = (
                    f"Line {number} has {len(entry)} characters; the limit is {limit}."
                )
                self.add_error(name, message)
        return entries

    def choice(
        self, name: str, allowed: Collection[str], *, missing: str = ""
    ) -> str | None:
        """Read a single-select value."""
        value = self._given(name, self.raw(name), missing)
        if value is not None and value not in allowed:
            self.add_error(name, "Please select an option from the list.")
        return value

    def choices(self, name: str, allowed: Collection[str]) -> tuple[str, ...]:
        """Read the values of a multi-select."""
        given = self.values.get(name) or ()
        values = tuple(dict.fromkeys([given] if isinstance(given, str) else given))
        if any(value not in allowed for value in values):
            self.add_error(name, "Please select from the list.")
        return values

    def count(self, name: str) -> int | None:
        """Read a non-negative integer."""
        typed = normalise_line(self.raw(name))
        if not typed:
            return None
        if not (typed.isascii() and typed.isdecimal()) or int(typed[:9]) > _HIGHEST:
            self.add_error(name, "Please enter a whole number, for example 82.")
            return None
        return int(typed)

    def number(self, name: str, highest: float) -> float | None:
        """Read a decimal number written with a point or a comma."""
        typed = normalise_line(self.raw(name)).replace(",", ".")
        if not typed:
            return None
        fits = re.fullmatch(r"\d{1,6}(\.\d{1,3})?", typed, re.ASCII)
        if not fits or float(typed) > highest:
            message = f"Please enter a number up to {highest:g}, for example 2.5."
            self.add_error(name, message)
            return None
        return float(typed)

    def year(self, name: str, *, today: date) -> int | None:
        """Read a year that is not in the future."""
        typed = normalise_line(self.raw(name))
        if not typed:
            return None
        if not re.fullmatch(r"(18|19|20)\d\d", typed, re.ASCII):
            self.add_error(name, "Please enter a year, for example 2012.")
            return None
        if int(typed) > today.year:
            self.add_error(name, "That year is in the future.")
        return int(typed)

    def partial_date(self, name: str, *, today: date) -> str | None:
        """Read a date of any precision: 2021, 2021-03 or 2021-03-15."""
        typed = normalise_line(self.raw(name))
        if not typed:
            return None
        try:
            typed = parse_partial(typed)
        except ValueError as error:
            self.add_error(name, str(error))
        if (first := first_day(typed)) and first > today:
            self.add_error(name, "That date is in the future.")
        return typed

    def day(self, name: str, *, missing: str = "") -> date | None:
        """Read an ISO date."""
        typed = self._given(name, self.raw(name), missing)
        if not typed:
            return None
        day = first_day(typed)
        if day is None or day.isoformat() != typed:
            self.add_error(name, "Please enter a date, for example 2021-03-15.")
            return None
        return day

    def clock(self, name: str, says: str) -> time | None:
        """Read a time of day; ``says`` is the error message for invalid input."""
        if match := re.fullmatch(r"\d\d:\d\d", self.raw(name).strip(), re.ASCII):
            with suppress(ValueError):
                return time.fromisoformat(match[0])
        self.add_error(name, says)
        return None

    def address(self, name: str, known: str | None) -> str | None:
        """Read a URL, adding https:// if omitted; ``known`` is always accepted."""
        typed = normalise_line(self.raw(name))
        if not typed or typed == known:
            return typed or None
        if not _SCHEME.match(typed):
            typed = f"https://{typed}"
        if not is_address(typed):
            self.add_error(name, _HTTPS)
        return typed

    def add_error(self, name: str, sentence: str) -> None:
        """Record an error for a field, keeping only the first."""
        self.problems.setdefault(name, sentence)

    def raise_errors(self) -> None:
        """Raise the errors collected, if any.

        Raises:
            InvalidInputError: With a message per invalid field.
        """
        if self.problems:
            raise InvalidInputError(self.problems)

    def raw(self, name: str) -> str:
        """Return a field's input unchanged."""
        value = self.values.get(name)
        return value if isinstance(value, str) else ""

    def _text(self, name: str, value: str, limit: int, missing: str) -> str | None:
        if message := length_error(value, limit):
            self.add_error(name, message)
        return self._given(name, value, missing)

    def _given(self, name: str, value: str, missing: str) -> str | None:
        if not value and missing:
            self.add_error(name, missing)
        return value or None


def read_form(typed: FormReader, record: R, *names: str) -> R:
    """Return the record updated from the form, limited to ``names`` if given.

    A field's current value is always accepted, even if no menu offers it.
    """
    changes: Any = {}
    for each in form_fields(type(record), names):
        current = getattr(record, each.attribute)
        value = _read(typed, each, current)
        empty = current if each.is_needed else each.default
        changes[each.attribute] = empty if value is None else value
    return replace(record, **changes)  # type: ignore[type-var]


def _read(typed: FormReader, field: FieldSpec, known: Any) -> Any:
    name, kind = field.attribute, field.kind
    offered = COUNTRIES if isinstance(kind, Country) else field.words
    offered = LANGUAGES if kind == LANGUAGE else offered
    if offered:
        return typed.choice(name, {*offered, known or ""})
    match kind:
        case Day():
            return typed.day(name)
        case UrlField() | ShortText(link=True):
            return typed.address(name, known)
        case IntegerField():
            return typed.count(name)
        case Amount():
            return typed.number(name, kind.high)
    read = typed.text if isinstance(kind, LongText) else typed.line
    return (typed.title if field.is_needed else read)(name, kind.limit)


def is_address(url: str) -> bool:
    """Return whether this is a plain https URL with a host and no credentials."""
    try:
        parts = urlsplit(url)
        host = parts.hostname or ""
    except ValueError:
        return False
    plain = "@" not in parts.netloc and not re.search(r"[\s<>|\"]", url)
    fits = len(url) <= ADDRESS_LIMIT and "." in host.strip(".")
    return parts.scheme == "https" and plain and fits


def tidy(name: str, text: str, limit: int, *, empty: str = "") -> str:
    """Validate and normalise a text field. ``empty`` is the error for no text.

    Raises:
        InvalidInputError: It is too long, or missing.
    """
    form = FormReader({name: text})
    tidied = form.text(name, limit, missing=empty)
    form.raise_errors()
    return tidied or ""

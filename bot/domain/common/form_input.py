"""Reads form input field by field, collecting validation errors instead of raising."""

import re
from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date, time
from typing import Any
from urllib.parse import urlsplit

from bot.domain.common import names
from bot.domain.common.dates import first_day, parse_partial
from bot.domain.common.errors import InvalidInputError
from bot.domain.common.places.countries import COUNTRIES
from bot.domain.common.places.languages import LANGUAGES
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

FormValues = Mapping[str, str | Sequence[str] | None]
# Enough for a wrapped Teams link; with a meeting's other fields, it must fit in the
# 3,000 characters of a modal's metadata.
URL_LIMIT = 1800
ENDS_BEFORE_START = "The end date can't be before the start date."
_MAX_COUNT = 1_000_000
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

    def lines(self, name: str, *, max_lines: int, limit: int) -> tuple[str, ...]:
        """Read a list with one entry per line, dropping duplicates."""
        lines = (normalise_line(line) for line in self.raw(name).splitlines())
        entries = tuple(dict.fromkeys(filter(None, lines)))
        if len(entries) > max_lines:
            self.add_error(
                name, f"You've entered {len(entries)} lines; the limit is {max_lines}."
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
        value = self._check_required(name, self.raw(name), missing)
        if value is not None and value not in allowed:
            self.add_error(name, "Please select an option from the list.")
        return value

    def choices(self, name: str, allowed: Collection[str]) -> tuple[str, ...]:
        """Read the values of a multi-select."""
        raw = self.values.get(name) or ()
        values = tuple(dict.fromkeys([raw] if isinstance(raw, str) else raw))
        if any(value not in allowed for value in values):
            self.add_error(name, "Please select from the list.")
        return values

    def count(self, name: str) -> int | None:
        """Read a non-negative integer."""
        text = normalise_line(self.raw(name))
        if not text:
            return None
        match = re.fullmatch(r"0*(\d{1,7})", text, re.ASCII)
        if not match or int(match[1]) > _MAX_COUNT:
            self.add_error(name, "Please enter a whole number, for example 82.")
            return None
        return int(match[1])

    def number(self, name: str, highest: float) -> float | None:
        """Read a decimal number written with a point or a comma."""
        text = normalise_line(self.raw(name)).replace(",", ".")
        if not text:
            return None
        match = re.fullmatch(r"\d{1,6}(\.\d{1,3})?", text, re.ASCII)
        if not match or float(text) > highest:
            message = f"Please enter a number up to {highest:g}, for example 2.5."
            self.add_error(name, message)
            return None
        return float(text)

    def year(self, name: str, *, today: date) -> int | None:
        """Read a year that is not in the future."""
        text = normalise_line(self.raw(name))
        if not text:
            return None
        if not re.fullmatch(r"(18|19|20)\d\d", text, re.ASCII):
            self.add_error(name, "Please enter a year, for example 2012.")
            return None
        if int(text) > today.year:
            self.add_error(name, "That year is in the future.")
        return int(text)

    def partial_date(self, name: str, *, today: date) -> str | None:
        """Read a date of any precision: 2021, 2021-03 or 2021-03-15."""
        text = normalise_line(self.raw(name))
        if not text:
            return None
        try:
            text = parse_partial(text)
        except ValueError as error:
            self.add_error(name, str(error))
        if (first := first_day(text)) and first > today:
            self.add_error(name, "That date is in the future.")
        return text

    def day(self, name: str, *, missing: str = "") -> date | None:
        """Read an ISO date."""
        text = self._check_required(name, self.raw(name), missing)
        if not text:
            return None
        day = first_day(text)
        if day is None or day.isoformat() != text:
            self.add_error(name, "Please enter a date, for example 2021-03-15.")
            return None
        return day

    def time_of_day(self, name: str, error: str) -> time | None:
        """Read a time of day; ``error`` is the message for invalid input."""
        if match := re.fullmatch(r"\d\d:\d\d", self.raw(name).strip(), re.ASCII):
            with suppress(ValueError):
                return time.fromisoformat(match[0])
        self.add_error(name, error)
        return None

    def url(self, name: str, current: str | None) -> str | None:
        """Read a URL, adding https:// if omitted; ``current`` is always accepted."""
        text = normalise_line(self.raw(name))
        if not text or text == current:
            return text or None
        if text.startswith("<http"):  # as in a plain-text email
            text = text[1:].removesuffix(">")
        if not _SCHEME.match(text):
            text = f"https://{text}"
        if not is_https_url(text):
            self.add_error(name, _HTTPS)
        return text

    def add_error(self, name: str, message: str) -> None:
        """Record an error for a field, keeping only the first."""
        self.problems.setdefault(name, message)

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
        return self._check_required(name, value, missing)

    def _check_required(self, name: str, value: str, missing: str) -> str | None:
        if not value and missing:
            self.add_error(name, missing)
        return value or None


def read_form[R](form: FormReader, record: R, *names: str) -> R:
    """Return the record updated from the form, limited to ``names`` if given.

    A field's current value is always accepted, even if no menu offers it.
    """
    changes: Any = {}
    for field in form_fields(type(record), names):
        current = getattr(record, field.attribute)
        value = _read(form, field, current)
        empty = current if field.is_required else field.default
        changes[field.attribute] = empty if value is None else value
    return replace(record, **changes)  # type: ignore[type-var]


def _read(form: FormReader, field: FieldSpec, current: Any) -> Any:
    name = field.attribute
    kind = field.kind
    offered = COUNTRIES if isinstance(kind, Country) else field.option_labels
    offered = LANGUAGES if kind == LANGUAGE else offered
    if offered:
        return form.choice(name, {*offered, current or ""})
    match kind:
        case Day():
            return form.day(name)
        case UrlField() | ShortText(link=True):
            return form.url(name, current)
        case IntegerField():
            return form.count(name)
        case Amount():
            return form.number(name, kind.high)
    read = form.text if isinstance(kind, LongText) else form.line
    return (form.title if field.is_required else read)(name, kind.limit)


def is_https_url(url: str) -> bool:
    """Return whether this is a plain https URL with a host and no credentials."""
    try:
        parts = urlsplit(url)
        host = parts.hostname or ""
    except ValueError:
        return False
    is_plain = "@" not in parts.netloc and not re.search(r"[\s<>|\"]", url)
    is_valid = len(url) <= URL_LIMIT and "." in host.strip(".")
    return parts.scheme == "https" and is_plain and is_valid


def clean_field(name: str, text: str, limit: int, *, empty: str = "") -> str:
    """Validate and normalise a text field. ``empty`` is the error for no text.

    Raises:
        InvalidInputError: It is too long, or missing.
    """
    form = FormReader({name: text})
    tidied = form.text(name, limit, missing=empty)
    form.raise_errors()
    return tidied or ""

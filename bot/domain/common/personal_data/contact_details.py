"""Detects contact details in text that will be widely read."""

import re
from collections.abc import Mapping

from bot.domain.common.text import digest, normalise

# Every repetition is bounded to prevent slow matches. The lengths of the address parts
# are from RFC 5321, section 4.5.3.1.
_EMAIL = re.compile(r"[^\s@<>()]{1,64}@[^\s@<>()]{1,255}\.\w{2,63}")
_NUMBER = re.compile(
    r"(?<![\w.,])(?:(?:\+|\(\+?)?\d[\d\s()./\u2011-]{5,40}\d|\d{8,})(?!\w)"
)
# Long numbers that are not phone numbers: dates, year ranges, amounts next to a
# currency, and parts of URLs.
_DATES = re.compile(
    r"\d{4}-\d{1,2}-\d{1,2}|\d{1,2}[./]\d{1,2}[./]\d{4}"
    r"|(?:19|20)\d\d\s*[-/\u2011]\s*(?:19|20)\d\d"
)
_MONEY_BEFORE = re.compile(r"(?:[A-Z]{3}|[$\u20ac\u00a3])\s*$")
_MONEY_AFTER = re.compile(r"\s*(?:[A-Z]{3}\b|[$\u20ac\u00a3])")
_WEB_ADDRESS = re.compile(r"https?://\S+", re.IGNORECASE)
# Seven digits may be a count, such as "1 200 000", unless "+" or "00" precedes them.
_MIN_DIGITS = 8
_MIN_DIGITS_ABROAD = 7
# Only an adjacent currency makes a number an amount, as in "EUR 12 000 000". One
# elsewhere in the sentence must not hide a phone number.
_CURRENCY_DISTANCE = 8
# Fingerprint length: enough to distinguish the matches within one form.
_FINGERPRINT_LENGTH = 8


def contact_details(text: str) -> tuple[str, ...]:
    """Return anything that looks like an email address or a phone number.

    A long run of digits may also be a personal or patient ID. A match is only a reason
    to ask for confirmation, since the author may intend to include it.
    """
    text = _WEB_ADDRESS.sub(" ", text)
    matches = [match[0] for match in _EMAIL.finditer(text)]
    for match in _NUMBER.finditer(text):
        number = match[0].strip()
        digits = sum(character.isdigit() for character in number)
        is_abroad = number.lstrip("(").startswith(("+", "00"))
        needed = _MIN_DIGITS_ABROAD if is_abroad else _MIN_DIGITS
        is_other = (
            _DATES.fullmatch(number)
            or _MONEY_BEFORE.search(
                text[max(match.start() - _CURRENCY_DISTANCE, 0) : match.start()]
            )
            or _MONEY_AFTER.match(text[match.end() :][:_CURRENCY_DISTANCE])
        )
        if digits >= needed and not is_other:
            matches.append(number)
    return tuple(dict.fromkeys(matches))


def fingerprint(text: str) -> str:
    """Return a short hash, used to remember which text was confirmed."""
    return digest(normalise(text))[:16]


def fingerprints(matches: Mapping[str, tuple[str, ...]]) -> frozenset[str]:
    """Return a short fingerprint for each match and its field."""
    return frozenset(
        _field_fingerprint(name, detail)
        for name, details in matches.items()
        for detail in details
    )


def unconfirmed(
    matches: Mapping[str, tuple[str, ...]], confirmed: frozenset[str]
) -> dict[str, tuple[str, ...]]:
    """Return the matches that have not been confirmed yet, by field."""
    remaining = {
        name: tuple(
            detail
            for detail in details
            if _field_fingerprint(name, detail) not in confirmed
        )
        for name, details in matches.items()
    }
    return {name: details for name, details in remaining.items() if details}


def _field_fingerprint(name: str, detail: str) -> str:
    return fingerprint(f"{name}: {detail}")[:_FINGERPRINT_LENGTH]

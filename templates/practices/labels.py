"""Display labels for domain values. Countries are never shown by flag alone."""

from collections.abc import Mapping

from bot.domain.common.places.countries import COUNTRIES
from bot.domain.practices.content import (
    EvidenceLevel,
    GeographicScope,
    PracticeStage,
    PracticeType,
    TransferReadiness,
)
from bot.domain.practices.models import STATUS_WORDS, PracticeLabel

STAGES = {option: option.word for option in PracticeStage}
# Built-in and custom document templates refer to these two by name.
EVIDENCE_LEVELS = {option: option.word for option in EvidenceLevel}
TRANSFER_READINESS = {option: option.word for option in TransferReadiness}
STATUSES = STATUS_WORDS
SCOPES = {option: option.word for option in GeographicScope}
TYPES = {option: option.word for option in PracticeType}
# The nine technology readiness levels of the European Commission's General Annexes,
# abridged.
TRL: Mapping[int, str] = {
    1: "1: basic principles observed",
    2: "2: concept formulated",
    3: "3: proof of concept",
    4: "4: validated in the laboratory",
    5: "5: validated in a relevant environment",
    6: "6: demonstrated in a relevant environment",
    7: "7: prototype in an operational environment",
    8: "8: complete and qualified",
    9: "9: proven in operation",
}

ACCEPTED_AS = {option: option.word for option in PracticeLabel}

# A flag emoji is the pair of regional indicators for the country code
# (https://www.unicode.org/reports/tr51/#Flags).
_REGIONAL_A = 0x1F1E6


def flag(code: str) -> str:
    """Return the flag for an ISO 3166-1 alpha-2 code, or "" if it is unknown."""
    if code not in COUNTRIES:
        return ""
    return "".join(chr(_REGIONAL_A + ord(letter) - ord("A")) for letter in code)


def country(code: str | None) -> str:
    """Return a country's flag and name, unescaped; unknown codes are shown as is."""
    if not code:
        return "no country"
    return f"{flag(code)} {COUNTRIES.get(code, code)}".strip()


TARGET_GROUPS: Mapping[str, str] = {
    "citizens_patients": "citizens and patients",
    "smes": "small and medium-sized enterprises",
}

"""Record references as users write them: P-7, M-4, A-13, D-5, R-3."""

import re
from enum import StrEnum

from bot.domain.common.errors import InvalidInputError


class RecordKind(StrEnum):
    """The kinds of record that are numbered per group; numbers are never reused."""

    PRACTICE = "P"
    MEETING = "M"
    ACTION = "A"
    DECISION = "D"
    RECOMMENDATION = "R"


_PATTERN = re.compile(
    r"(?:(?P<kind>[A-Za-z])\s*-?\s*)?0*(?P<number>[1-9]\d{0,8})", re.ASCII
)


def label(kind: RecordKind, number: int) -> str:
    """Format a reference such as ``P-7``."""
    return f"{kind}-{number}"


def parse(text: str, kind: RecordKind) -> int:
    """Parse ``P-7``, ``p7``, ``P-007`` or ``7`` as the number 7.

    Raises:
        InvalidInputError: The text is not a reference of this kind.
    """
    match = _PATTERN.fullmatch(text.strip())
    if match and (match["kind"] or kind).upper() == kind:
        return int(match["number"])
    message = (
        f"I don't recognise that {kind.name.lower()}. Use its number, such as {kind}-7."
    )
    raise InvalidInputError({"reference": message})


def is_reference(text: str, kind: RecordKind) -> bool:
    """Return whether the text is a prefixed reference of this kind, like ``P-7``."""
    match = _PATTERN.fullmatch(text.strip())
    return match is not None and (match["kind"] or "").upper() == kind

"""Find the times and the duration in a line of an agenda."""

import re
from datetime import time

from bot.domain.common.dates.times import parse_minutes, read_times

_TO = r" ?(?:[-\u2013\u2014]|to|until|bis) ?"
_SUFFIX = r" ?(?:[ap]\.?m\b\.?|h\b|hrs\b|uhr\b)"
# "2h" is a duration, but "14h" is a time.
_CLOCK = rf"(?![1-6] ?h)\d\d?(?:[:.hu]\d\d(?![./]?\d)(?:{_SUFFIX})?|{_SUFFIX})"
SLOT = rf"(?i:(?:\d\d?{_TO})?{_CLOCK}(?:{_TO}{_CLOCK})?)(?: (?:[CEW]ES?T|GMT|BST|UTC))?"
_LEADING = re.compile(rf"[(\[]?(?P<slot>{SLOT})[-\u2013\u2014:,)\] ]*(?P<rest>.*)")
_TRAILING = re.compile(rf"(?P<rest>\D+) \((?=\d+:)(?P<slot>{SLOT})\)")
_MINUTES = r"\d{1,3} ?(?:min(?:ute[ns]?|s)?\.?|(?-i:m)|['\u2019\u2032])"
_LENGTH = rf"\d(?:[.,]\d\d?)? ?h(?:ours?|rs?)?(?: ?{_MINUTES}|\d\d)?|{_MINUTES}"
# Of a range, the upper end counts. "Phase 2 - 15 min" has no range.
_FROM = rf"(?:{_LENGTH}|(?<!\w )\d+){_TO}|\d+[-\u2013]"
_DURATION = re.compile(
    rf"(?<![^ (\[])(?:~|(?:about|approx|ca|max)\.? )?(?:{_FROM})?({_LENGTH})"
    r"(?:[,;] |(?=[)\]]|$| \(| [-\u2013] ))",
    re.IGNORECASE,
)
_SEPARATORS = " ,;:-\u2013\u2014"


def split_times(text: str) -> tuple[tuple[time, ...], str]:
    """Return a line's start and end, as far as it has them, and its other text."""
    match = _LEADING.match(text) or _TRAILING.fullmatch(text)
    if match and (hours := read_times(match["slot"].replace("\u2014", "-")).hours):
        return hours, match["rest"]
    return (), text


def split_duration(text: str) -> tuple[int, str]:
    """Return the last duration that a line states, or 0, and its other text."""
    for match in reversed([*_DURATION.finditer(text)]):
        before = text[: match.start()]
        length = re.sub(r"[\u2019\u2032]", "'", match[1].lower())
        is_mark = "'" in length and not re.search(r"\B['\u2018]", before)
        if before.rstrip()[-1:].isalnum() and not ("min" in length or is_mark):
            continue  # "A grant of EUR 5m", "Care within 4 hours"
        if not match[0].endswith(" "):
            before = before.rstrip(_SEPARATORS)
        rest = re.sub(r" ?(?:\(\)|\[\])", "", before + text[match.end() :])
        return parse_minutes(length) or 0, rest.strip(_SEPARATORS)
    return 0, text

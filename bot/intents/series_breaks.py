"""Recognises a request for a break in the meeting series."""

import re
from collections.abc import Sequence

from bot.domain.meetings import Meeting
from bot.intents.slots import MONTHS

_MONTH = rf"(?:{'|'.join(MONTHS)})"
_UP_TO = r"(?: (?:to|until|through) | ?[-\u2013] ?)"
_ASKING = r"(?:please |let['\u2019]?s |(?:can|could) (?:we|you) (?:please )?)?"
_MEETINGS = (
    r"(?:all )?(?:the |our )?(?:(?:monthly|weekly|regular|group|meeting) )?"
    r"(?:meetings|calls|series)"
)
_PAUSE = re.compile(
    rf"(?i){_ASKING}(?:pause|suspend) {_MEETINGS}"
    r"(?: (?:from|between|until|in|for|during|over) .*|\W*)"
)
_BREAK = re.compile(
    rf"(?i){_ASKING}(?:(?:pause|suspend|skip|cancel|stop) {_MEETINGS}|skip"
    r"|(?:there (?:are|will be) |we have )?no (?:meetings?|calls?)"
    r"|we (?:don['\u2019]?t|won['\u2019]?t|do not|will not) meet"
    r"|(?:summer|winter) break):? (?:(?:in|for|during|over) )?"
    rf"(?:(?P<range>(?:from )?{_MONTH}{_UP_TO}{_MONTH}|between {_MONTH} and {_MONTH})"
    rf"|{_MONTH}(?:(?:,|,? (?:and|or|&)) (?:in )?{_MONTH})*)"
    r"(?: 20\d\d)?(?:,? please)?[ .!?]*"
)


def months_of_break(line: str, upcoming: Sequence[Meeting]) -> list[str] | None:
    """Return the months of a break, or None if a line doesn't ask for one.

    The list is empty for a pause that isn't given in whole months.
    """
    is_question = line.endswith("?") and not line.lower().startswith(("can", "could"))
    if is_question:
        return None
    request = _BREAK.fullmatch(line)
    if request is None:
        return [] if _PAUSE.fullmatch(line) else None
    months = [name.title() for name in re.findall(rf"(?i){_MONTH}", line)]
    if request["range"]:
        return months_between(*months)
    scheduled = [MONTHS[meeting.starts_local.month - 1] for meeting in upcoming]
    is_one_meeting = len(months) == 1 and scheduled.count(months[0]) == 1
    return None if is_one_meeting else months


def months_between(first: str, last: str) -> list[str]:
    """Return the names of these months and of those between them."""
    start = MONTHS.index(first)
    year = [*MONTHS[start:], *MONTHS[:start]]
    return year[: year.index(last) + 1]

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
    rf"(?:(?:(?:from )?{_MONTH}{_UP_TO}{_MONTH}|between {_MONTH} and {_MONTH})"
    rf"|{_MONTH}(?:(?:,|,? (?:and|or|&)) (?:in )?{_MONTH})*)"
    r"(?: 20\d\d)?(?:,? please)?[ .!?]*"
)


def asks_for_break(line: str, upcoming: Sequence[Meeting]) -> bool:
    """Whether a line asks to interrupt a series, rather than to cancel one meeting."""
    is_question = line.endswith("?") and not line.lower().startswith(("can", "could"))
    if is_question or not (upcoming and upcoming[0].series_id):
        return False
    months = [name.title() for name in re.findall(rf"(?i){_MONTH}", line)]
    scheduled = [MONTHS[meeting.starts_local.month - 1] for meeting in upcoming]
    is_one_meeting = len(months) == 1 and scheduled.count(months[0]) == 1
    is_break = _BREAK.fullmatch(line) and not is_one_meeting
    return bool(is_break or _PAUSE.fullmatch(line))

"""Recognises a request for a break in the meeting series, or for a new schedule."""

import re
from collections.abc import Sequence

from bot.domain.meetings import Meeting
from bot.intents.slots import MONTHS, WEEKDAYS

_MONTH = re.compile(rf"(?i)\b(?<!we )(?:{'|'.join(MONTHS)})\b")
_SEASON = r"(?:summer|winter|christmas|easter|holidays?)"
_PAUSE = re.compile(
    r"(?i)(?=.*\b(?:meetings|calls|series)\b).*\b(?:pause|suspend|on hold)\b"
)
_BREAK = re.compile(rf"(?i)\b(?:{_SEASON}|a) (?:break|recess)\b")
_OUR_BREAK = re.compile(rf"(?i)\b(?:we|let.?s)\b.* {_SEASON} break\b")
_NO_MEETINGS = re.compile(
    r"(?i)(?:\b(?:no|not|cancel|stop|skip)|n.t) (?:\w+ ){,4}(?:meetings|calls|series)\b"
    rf"|(?:\bnot?|n.t) (?:meet|meeting|call)\b|\bskip (?:{'|'.join(MONTHS)})\b"
)
_NAME = f"(?:{'|'.join(MONTHS)})"
_LISTED_MONTHS = re.compile(
    rf"(?i)\b(?:in|skip) ({_NAME}(?:(?:,? (?:and|n?or|&) |, |/)(?:in )?{_NAME})*)\b"
)
_RETURN = re.compile(rf"(?i)\b(?:back|resume|again|see you) in {_NAME}")
_DAY_OF_MONTH = re.compile(r"\b\d\d?(?:st|nd|rd|th)?\b")
_OWN_ABSENCE = re.compile(
    r"(?i)\b(?:I(?!\S* (?:would )?(?:like|want|need|suggest|propose)\b)|me|my|s?he"
    r"|attend|come|join|our cluster|(?<!we )will skip)\b"
)
_OTHER_SUBJECT = re.compile(
    r"(?i)^(?:wh\w+|is|are|do|did)\b"
    r"|\b(?:remind|notif|agenda|minutes|deci[sd]|action|task|move|vote|poll|wish|[AM]-\d)"
    r"|\b(?:on|no|before|after) (?:the |a |our )?(?:\w+ )?break\b"
    r"|(?:not|n.t) (?:cancel|skip|stop|pause|suspend)"
)
_WEEKDAY = f"(?:{'|'.join(WEEKDAYS)})"
_RHYTHM = rf"\b(?:{_WEEKDAY}s|(?:every|first|second|third|fourth|last) {_WEEKDAY})\b"
_NEW_SCHEDULE = re.compile(
    r"(?i)(?:(?:can|could) (?:you|we) |let.s |I (?:want|need) to )?(?:please )?"
    r"(?:change|edit|move|shift) (?:"
    r"(?:the|our) (?:meeting )?schedule\W*$"
    r"|(?:all(?: the| our)?|the|our) (?:monthly |future )?meetings to "
    rf"|(?:the|our) monthly (?:meeting|call) to .*{_RHYTHM})"
    r"|(?=.*\b(?:from now on|in future)\b)(?:[^:?]+[,.] )?"
    r"(?:so )?(?:from now on,? |in future,? )?"
    rf"we(?: will|.ll)? meet .*(?:{_WEEKDAY}|\d)"
)
_FROM_NOW_ON = re.compile(r"(?i)\b(?:from now on|in future)\b")
_WHEN = re.compile(r"(?i)\b(?:meet|(?:meetings?|call) to) (.+)")


def changes_schedule(line: str, upcoming: Sequence[Meeting]) -> bool:
    """Whether a line asks to move a whole series, rather than one meeting."""
    return bool(upcoming and upcoming[0].series_id and _NEW_SCHEDULE.match(line))


def new_schedule_in(line: str) -> str:
    """Return the words that say when the meetings are to be, if there are any."""
    match = _WHEN.search(_FROM_NOW_ON.sub("", line))
    return match[1].strip(" .,!?") if match else ""


def asks_for_break(line: str, upcoming: Sequence[Meeting]) -> bool:
    """Whether a line asks to interrupt a series, rather than to cancel one meeting."""
    is_question = line.endswith("?") and not line.lower().startswith(("can", "could"))
    if is_question or not (upcoming and upcoming[0].series_id):
        return False
    if _OWN_ABSENCE.search(line) or _OTHER_SUBJECT.search(line):
        return False
    months = [name.title() for name in _MONTH.findall(line)]
    if (
        _PAUSE.match(line)
        or _OUR_BREAK.search(line)
        or (months and _BREAK.search(line))
    ):
        return True
    scheduled = [MONTHS[meeting.starts_local.month - 1] for meeting in upcoming]
    is_one_meeting = len(months) == 1 and scheduled.count(months[0]) == 1
    if is_one_meeting or _DAY_OF_MONTH.search(line):
        return False
    has_period = months or re.search(rf"(?i)\b{_SEASON}\b", line)
    return bool(has_period and _NO_MEETINGS.search(line))


def months_of_break(line: str) -> list[str]:
    """Return the months in "no meetings in July and August", unless others follow."""
    line = _RETURN.sub("", line)
    listed = _LISTED_MONTHS.search(line)
    months = _MONTH.findall(listed[1]) if listed else []
    return [name.title() for name in months] if months == _MONTH.findall(line) else []

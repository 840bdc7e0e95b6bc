"""Reads a request that changes how long a meeting lasts, or when it ends."""

import re

from bot.domain.meetings import Meeting
from bot.intents import slots

_NEW_MEETING = r"[\w ]{,25}\b(?:an?|another) (?:\w+ )?meeting"
MEETING = (
    rf"(?:(?!{_NEW_MEETING})[\w '\u2019]{{,25}}\bmeeting"
    r"(?: (?:on|of|in) [\w .]{,20}?)?|M-\d+)"
)
_ENDS_AT = r"(?:will |should |must )?(?:ends?|finish(?:es)?) at "
_CLOCK = r"\d[\d:.h]*(?: ?[ap]m)?"
_START_AND_END = re.compile(
    rf"(?:starts at|(?:is|will be|runs|lasts)(?: now)? from) (?P<start>{_CLOCK}) "
    rf"(?:and {_ENDS_AT}|to |until )(?P<end>{_CLOCK})"
    r"(?=[.!]?$|,| instead| on | not )"
)
_TIME_SPAN = r"(?:[\d.,]+|an?|half an|one|two|three) ?(?:min(?:ute)?s?|hours?)"
_REQUEST = re.compile(
    rf"(?:{MEETING} (?:{_START_AND_END.pattern}|{_ENDS_AT}{_CLOCK}|needs {_TIME_SPAN})"
    rf"|[Ww]e need {_TIME_SPAN} (?:in (?:{'|'.join(slots.MONTHS)})|for {MEETING})"
    rf"|(?i:(?:please )?add) {_TIME_SPAN} to {MEETING})[.!]?"
)
_LONGER = re.compile(r"\b(?:longer|more|extra|add|(?:extend|prolong)\w* .*by)\b")
_SHORTER = re.compile(r"\b(?:shorter|less|(?:shorten|cut)\w* .*by)\b")
_NEW_LENGTH = re.compile(
    r"^(?!.*\bby\b).*\b(?:make|only|lasts?|long|length|duration|shorten|extend|needs?)\b"
)
_SHIFT = re.compile(r"\b(?:later|earlier|move|postpone|push|delay)\b")


def changes_length(line: str) -> bool:
    """Whether a sentence is like "M-3 ends at 11:00" or "add an hour to M-3"."""
    return bool(_REQUEST.fullmatch(line))


def with_time_range(english: str) -> str:
    """Rewrite "starts at 9 and ends at 11" as "at 9:00-11:00"."""

    def as_range(match: re.Match[str]) -> str:
        start = slots.find_time(f"at {match['start']}")
        end = slots.find_time(f"at {match['end']}")
        return f"at {start}-{end}"

    return _START_AND_END.sub(as_range, english)


def read_times(english: str, meeting: Meeting | None) -> str:
    """Return the new start, and the end if the request gives one."""
    time = slots.find_time(english)
    if meeting and time and re.search(_ENDS_AT, english):
        return f"{meeting.starts_local:%H:%M}-{time}"
    return time


def read_length(english: str, meeting: Meeting | None) -> int | None:
    """Return the new length in minutes, or None if the request doesn't change it."""
    duration = slots.find_duration(english)
    if not duration or duration.days:
        return None
    minutes = duration.hours * 60 + duration.minutes
    sign = bool(_LONGER.search(english)) - bool(_SHORTER.search(english))
    if sign and meeting and not _SHIFT.search(english):
        return meeting.duration_minutes + sign * minutes
    is_relative = sign or re.search(r"\b(?:later|earlier)\b", english)
    return minutes if _NEW_LENGTH.search(english) and not is_relative else None

"""Split a running document, which holds several meetings, into their parts."""

import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from itertools import pairwise
from typing import NamedTuple

from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.dateline import DATE, meeting_date
from bot.domain.minutes.notes.lines import read_lines
from bot.domain.minutes.notes.mail import split_thread
from bot.domain.minutes.notes.template.places import is_template
from bot.domain.minutes.notes.vocabulary import mentions

_MAX_HEADING = 120
_OPENING_LINES = 6
_VARIABLE = re.compile(r"(?i)\d+(?:st|nd|rd|th)?|\w+day\b|[^\w#]")
_LABEL = f"{vocabulary.TITLE}|{vocabulary.MEETING}|^{vocabulary.DATE}"
_ATTENDANCE = rf"^\W*(?:\w+ )?{vocabulary.PRESENT}(?=[*_ ]*(?:[:|(]|$))"


class MeetingPart(NamedTuple):
    """One meeting's text; ``is_certain`` unless its heading could be something else."""

    day: date
    text: str
    is_certain: bool


class _Heading(NamedTuple):
    line: int
    day: date
    has_attendance: bool


def split_meetings(text: str, today: date) -> list[MeetingPart]:
    """Return the past meetings of a running document, latest first; otherwise none.

    A meeting starts at a line with its date that is followed by its attendance, or is
    worded like the first such line.
    """
    if len(split_thread(text)) > 1 or is_template(text):
        return []
    lines = text.split("\n")
    found = list(_headings(lines, today))
    if not found:
        return []
    first = next((each for each in found if each.has_attendance), found[0])
    headings: list[_Heading] = []
    by_day: dict[date, _Heading] = {}
    for heading in found:
        is_alike = _shape(lines[heading.line]) == _shape(lines[first.line])
        if is_alike or heading.has_attendance:
            earlier = by_day.setdefault(heading.day, heading)
            # A copied part may have kept its date.
            is_copy = is_alike and earlier.has_attendance and heading.has_attendance
            if earlier is heading or is_copy:
                headings.append(heading)
    days = sorted(each.day for each in headings if each.day <= today)
    if len(headings) == 1 or not days:
        return []
    starts = _starts(lines, headings)
    parts = []
    for heading, (start, end) in zip(headings, pairwise([*starts, None]), strict=True):
        own = lines[start:end]
        if heading.day == days[-1]:  # a table above all meetings is kept up to date
            own = lines[: starts[0]] + own
        line = lines[heading.line]
        is_title = line.startswith("#") and mentions(_LABEL, line)
        is_certain = heading.has_attendance or is_title
        is_certain = is_certain and days.count(heading.day) == 1
        if heading.day <= today:
            parts.append(MeetingPart(heading.day, "\n".join(own).strip(), is_certain))
    return sorted(parts, key=lambda part: part.day, reverse=True)


def _headings(lines: Sequence[str], today: date) -> Iterator[_Heading]:
    """Yield the lines that give the date of a meeting."""
    filled = [number for number, line in enumerate(lines) if line.strip()]
    days = {}
    for index, number in enumerate(filled):
        above = lines[filled[index - 1]] if index else ""
        # "Next meeting", and beneath it "Date: 3 May".
        is_announced = mentions(rf"{vocabulary.NEXT_MEETING}(?=\W*$)", above)
        below = (lines[each] for each in filled[index + 1 : index + 3])
        if not is_announced and (day := _date_of(lines[number], below, today)):
            days[index] = day
    for index, following in pairwise([*days, len(filled)]):
        opening = filled[index + 1 : following][:_OPENING_LINES]
        has_attendance = any(mentions(_ATTENDANCE, lines[n]) for n in opening)
        line = lines[filled[index]]
        # A date on its own is more often one of a list of planned meetings.
        if has_attendance or _shape(line) or line.startswith("**"):
            yield _Heading(filled[index], days[index], has_attendance)


def _date_of(raw: str, below: Iterable[str], today: date) -> date | None:
    if len(raw) > _MAX_HEADING or not DATE.search(raw):
        return None
    for line in read_lines(raw):
        is_named = line.is_title or mentions(_LABEL, line.text) or not _shape(raw)
        is_named = is_named or any(mentions(_ATTENDANCE, each) for each in below)
        if is_named and not (line.is_bullet or line.cells[2:]):
            return meeting_date([line], today)
    return None


def _shape(line: str) -> str:
    """Return what is the same in each meeting's heading."""
    return _VARIABLE.sub("", DATE.sub("", line)).lower()


def _starts(lines: Sequence[str], headings: Sequence[_Heading]) -> list[int]:
    """Return each part's first line, including a title that is above every date."""
    starts = [heading.line for heading in headings]
    while starts[0] and len({_shape(lines[start - 1]) for start in starts}) == 1:
        if starts[1] - 1 == headings[0].line:
            break
        starts = [start - 1 for start in starts]
    return starts

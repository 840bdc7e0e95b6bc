"""Find the date of the meeting at the top of its notes."""

import re
from calendar import month_name
from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from functools import partial
from itertools import takewhile

from bot.domain.common import dates
from bot.domain.common.folding import fold_aligned
from bot.domain.minutes.notes import signals, vocabulary
from bot.domain.minutes.notes.lines import NotesLine
from bot.domain.minutes.notes.prose import find_speakers, split_statements
from bot.domain.minutes.notes.vocabulary import pattern

ANY_DAY = date(2000, 1, 1)
HEAD_WIDTH = 200
_HEAD_LINES = 15
_TITLE_LINES = 3
_DATE_LINE = 45
DATE = re.compile(
    r"\b(?:\d{4}[-/.]\d\d?[-/.]\d\d?|\d\d?[-/.]\d\d?[-/.](?:\d{4}|\d\d)"
    r"|\d\d?(?:st|nd|rd|th|er|\.)? (?:of |de )?[^\W\d]{3,10}\b\.?(?:,? (?:de )?\d{4})?"
    r"|[^\W\d]{3,9}\.? \d\d?(?:st|nd|rd|th)?,? \d{4})(?![\d:])"
)
# Zoom puts the month first.
_ZOOM_TITLE = re.compile(r"(?i)^(meeting summary for .+\()(\d\d)/(\d\d)/")
MARKED_LINE = (
    rf"(?m)^[^\w\n]{{0,9}}(?:{vocabulary.ACTIONS}|{vocabulary.DECISION})[ "
    rf"*_]{{0,3}}(?::|$)"
)
_DEADLINE = r"(?:by|until|due|deadline)\b.{0,20}\d+"
_PLANNED = "(?:agreed|decided|proposed|suggested) (?:to|that|on)"
# Unless it ends the first line, "3.1." is more often the number of a section.
_DAY_AND_MONTH = re.compile(r"(?<!\S)(\d\d?)\.(0?[1-9]|1[0-2])\.(?=,? \d\d?:\d\d|$)")
_YEAR = re.compile(r"\d{4}|\d[-/.]\d\d?[-/.]\d")
_LABEL = f"{vocabulary.TITLE}|{vocabulary.MEETING}|{vocabulary.DATE}|when"
_BEFORE_OWN_DATE = (
    rf"^(?:(?:the|this|our) )?(?:{_LABEL}|held|we met)\b|^(?:\w+(?:day|tag),? )?$"
)
_OTHER_EVENT = f"{signals.CHANGE}|will|for(?= $)|(?<!^)(?!met|held|dated){signals.PAST}"


def head_of(lines: Sequence[NotesLine]) -> list[str]:
    """Return the first lines, without those about other meetings or actions."""
    texts = (line.text[:HEAD_WIDTH] for line in lines[:_HEAD_LINES])
    head = list(
        takewhile(lambda t: not pattern(MARKED_LINE).match(fold_aligned(t)), texts)
    )
    skipped = f"{vocabulary.OTHER_MEETING}|{vocabulary.ACTION}|{_DEADLINE}"
    is_skipped = partial(vocabulary.mentions, skipped)
    # A paragraph may begin with the date, and go on to the last minutes.
    openings = (split_statements(t)[0] if is_skipped(t) else t for t in head)
    return [text for text in openings if text and not is_skipped(text)]


def meeting_date(lines: Sequence[NotesLine], around: date) -> date | None:
    """Return the date at the top of the notes; without a year, the nearest one."""
    now = dates.DateContext(day=max(around, ANY_DAY) - timedelta(days=300))
    for text in _possible_dates(lines):
        day_first = re.sub(r"^(\d\d?)[-/](\d\d?)[-/]", r"\1.\2.", text)
        for reading in (dates.read(day_first, now), dates.read(text, now)):
            if isinstance(reading, dates.PastDate):
                return reading.instead or reading.day
            if isinstance(reading, dates.ExactDate):
                return reading.day
    return None


def _possible_dates(lines: Sequence[NotesLine]) -> Iterator[str]:
    """Yield the words that may be the meeting's date, the likeliest first."""
    head = [_ZOOM_TITLE.sub(r"\1\3/\2/", line) for line in head_of(lines)]
    head[:1] = map(_with_month_name, head[:1])
    bullets = [line.text for line in lines[:_HEAD_LINES] if line.is_bullet]
    listed = {line for line in head if any(each.startswith(line) for each in bullets)}
    titles = [line for line in head[:_TITLE_LINES] if line not in listed]
    labelled = [line for line in head if vocabulary.mentions(_LABEL, line)]
    short = [line for line in head if len(line) <= _DATE_LINE]
    for line in [*head[:1], *labelled, *short]:
        for match in DATE.finditer(line):
            before = line[: match.start()]
            if _is_discussion(before):
                break
            is_full_date = line not in listed and _YEAR.search(match[0])
            is_introduced = pattern(_BEFORE_OWN_DATE).search(fold_aligned(before))
            if line in titles or is_full_date or is_introduced:
                yield match[0]
    # Beneath the title: "North Sea Cluster Association, 8 December 2026".
    endings = (re.split(r", | [-\u2013|] ", line)[-1] for line in titles)
    yield from filter(DATE.fullmatch, endings)


def _with_month_name(title: str) -> str:
    """Rewrite "notes 13.7." as "notes 13 July"."""
    is_title = vocabulary.mentions(f"{_LABEL}|notes", title) or title[0].isdigit()
    match = _DAY_AND_MONTH.search(title) if is_title else None
    if match is None:
        return title
    return f"{title[: match.start()]}{match[1]} {month_name[int(match[2])]}"


def _is_discussion(text: str) -> bool:
    """Whether a text reports what was said, decided, done or planned."""
    is_title = vocabulary.mentions(f"{vocabulary.TITLE}|{vocabulary.MEETING}", text)
    if not is_title and vocabulary.mentions(_OTHER_EVENT, text):
        return True
    return bool(find_speakers(text)) or vocabulary.mentions(_PLANNED, text)

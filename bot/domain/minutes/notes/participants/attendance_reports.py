"""Extract names from Teams and Zoom attendance reports and transcripts."""

import csv
import html
import re
from collections.abc import Iterable, Iterator

from bot.domain.common.folding import fold_aligned
from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.lines import normalise_spaces
from bot.domain.minutes.notes.participants.attendance import (
    Attendees,
    unique,
)
from bot.domain.minutes.notes.participants.attendees import (
    MAX_ENTRY_LENGTH,
    parse_attendee,
)
from bot.domain.minutes.notes.vocabulary import pattern

# Angle brackets stay escaped, because they would end a speaker's tag.
_REFERENCE = re.compile(r"&(?![lg]t;)#?\w{1,32};")
_TIME = r"\d\d?:\d\d(?::\d\d)?"
_SPEAKER = r"[^\W\d][^:<>\[\]\n]{1,60}?"
_TURNS = (
    rf"<v ({_SPEAKER})>",  # Teams .vtt
    rf"--> [\d:.,]{{5,12}}\n({_SPEAKER}): ",  # Zoom .vtt
    rf"(?m)^\[({_SPEAKER})\] {_TIME} ?$",  # Zoom captions
    rf"(?m)^\[?{_TIME}\]?[ \t]{{1,4}}({_SPEAKER}): ",  # Zoom .txt
    rf"(?m)^(?:#+ |\*\*)?({_SPEAKER})\**[ \t]{{1,9}}{_TIME}(?: |$)",  # Teams .docx
)
# Zoom's summary table has a "Participants" column that holds a count, not names.
_NAME = rf"(?!participants){vocabulary.NAME}\b"
_MIN_TURNS = 3
_LINES_PER_TURN = 8
_HEADER_LINES = 30
_MAX_ROW_LENGTH = 2000
_INVERTED = re.compile(r"((?:[a-z]+ )*[^\s,(|]+), ([^\s,(|]+(?: [^\s,(|]+)?)( \(.*)?")


def speakers(text: str, *, has_items: bool) -> Attendees | None:
    """Return a transcript's speakers, or None if the text is not a transcript.

    ``has_items`` means that the text marks actions or decisions, which transcripts do
    not.
    """
    text = _REFERENCE.sub(lambda match: html.unescape(match[0]), text)
    text = normalise_spaces(text)
    turns = max((pattern(form).findall(text) for form in _TURNS), key=len)
    lines = sum(1 for line in text.split("\n") if line.strip())
    is_dense = len(turns) >= max(_MIN_TURNS, lines / _LINES_PER_TURN)
    # People speak more than once; in an agenda with times every "speaker" is new.
    is_talk = is_dense and not has_items and len(set(turns)) <= len(turns) * 0.7
    return (
        _parse_display_names(t.replace("&lt;", "<").replace("&gt;", ">") for t in turns)
        if is_talk or text.lstrip().startswith("WEBVTT")
        else None
    )


def participants(text: str) -> Attendees | None:
    """Return the names in an attendance report, or None if the text is not one."""
    lines = text.split("\n")
    for index, line in enumerate(lines[:_HEADER_LINES]):
        delimiter = max("\t,;|", key=line.count)
        header = [fold_aligned(cell) for cell in _cells(line, delimiter)]
        names = [i for i, cell in enumerate(header) if pattern(_NAME).match(cell)]
        # An agenda may also have names and durations, but not two report columns.
        if (
            names
            and sum(bool(pattern(vocabulary.REPORTED).match(c)) for c in header) > 1
        ):
            return _parse_display_names(
                _column(lines[index + 1 :], delimiter, names[0])
            )
    return None


def _cells(line: str, delimiter: str) -> list[str]:
    row = next(csv.reader([line[:_MAX_ROW_LENGTH]], delimiter=delimiter), [])
    return [cell.strip() for cell in row]


def _column(lines: list[str], delimiter: str, column: int) -> Iterator[str]:
    """Yield one column down to the end of its table."""
    for line in filter(str.strip, lines):
        cells = _cells(line, delimiter)
        if cells and re.match(r"\d\. ", cells[0]):  # Teams' next section
            return
        yield from cells[column : column + 1]


def _parse_display_names(names: Iterable[str]) -> Attendees:
    """Parse display names from a meeting app: "Berg, Anna (THC)" is Anna Berg."""
    entries = []
    for name in dict.fromkeys(names):
        match = _INVERTED.fullmatch(name[:MAX_ENTRY_LENGTH])
        is_inverted = match and not match[2].isupper()
        entries.append(match.expand(r"\2 \1\3") if match and is_inverted else name)
    return unique(filter(None, map(parse_attendee, entries)))

"""Reads who attended: from a list in the notes, an attendance report or a transcript."""

import csv
import re
from collections.abc import Iterable, Iterator

from bot.domain.notes import vocabulary as words
from bot.domain.notes.models import Attendee
from bot.domain.notes.vocabulary import fold, pattern

MAX_ATTENDEES = 500
_LONGEST_ENTRY = 150
_MOST_WORDS = 6
_ENTRY = re.compile(r"(?:\([^()]{0,150}\)|[^,;])+")
_AND = re.compile(r" (?:and|und|et|en|y|&) (?![^()]{0,150}\))")
_ORGANISATION = re.compile(r" ?[(\[]| [-\u2013\u2014|/] |, |: ")
_ADDRESS = re.compile(r"<?(?<![\w.+-])[\w.+-]+@[\w.-]+>?|https?://\S+")
_TAG = re.compile(
    r" ?\((?:guest|external|unverified|host|organi[sz]er|gast|extern|externe|invit\w+"
    r"|s?he/\w+|they/\w+)\)",
    re.IGNORECASE,
)
_TIME = r"\d{1,2}:\d\d(?::\d\d)?"
_SPEAKER = r"[^\W\d][^:<>\[\]\n]{1,60}?"
_TURNS = (
    rf"(?m)<v ({_SPEAKER})>",  # Teams .vtt
    rf"(?m)--> [\d:.,]+\n({_SPEAKER}): ",  # Zoom .vtt
    rf"(?m)^\[({_SPEAKER})\] {_TIME}$",  # Zoom captions
    rf"(?m)^\[?{_TIME}\]?[ \t]+({_SPEAKER}): ",  # Zoom .txt
    rf"(?m)^({_SPEAKER})(?: {{2,9}}|\t| (?=\d:|\d\d:\d\d:)){_TIME}$",  # Teams .docx
)
_FEWEST_TURNS = 3
_LINES_PER_TURN = 8
_HEADER_LINES = 30


def unique(attendees: Iterable[Attendee]) -> tuple[Attendee, ...]:
    """Return each name once."""
    by_name: dict[str, Attendee] = {}
    for attendee in attendees:
        by_name.setdefault(fold(attendee.name), attendee)
    return tuple(by_name.values())[:MAX_ATTENDEES]


def listed(text: str, *, is_one_entry: bool = False) -> list[Attendee]:
    """Read "Anna Berg (THC), Piet and Marie".

    In a list with one entry per line, "Anna Berg, THC" is one person.
    """
    text = _ADDRESS.sub("", text)
    entries = text.split(";") if ";" in text else _ENTRY.findall(text)
    is_pair = len(entries) == len(("name", "organisation")) and "(" not in entries[0]
    if is_one_entry and is_pair and ";" not in text and " " in entries[0].strip():
        entries = [text]
    elif entries and not is_one_entry:
        entries[-1:] = _AND.split(entries[-1])
    return [each for entry in entries if (each := attendee(entry))]


def attendee(entry: str) -> Attendee | None:
    """Read one name with its organisation; None if it is no name."""
    entry = _TAG.sub("", _ADDRESS.sub("", entry[:_LONGEST_ENTRY])).strip(" .")
    name, *rest = _ORGANISATION.split(entry, maxsplit=1)
    parts = name.split()
    lower = [part for part in parts if part.islower()]
    lower = [part for part in lower if part not in words.NAME_PARTICLES]
    is_name = (
        0 < len(parts) <= _MOST_WORDS
        and name.lstrip("@")[:1].isalpha()
        and (len(lower) <= 1 or len(parts) == len(lower) == len(("first", "last")))
        and not pattern(words.NOTHING).fullmatch(fold(name))
    )
    organisation = re.split(r"[)\]]", rest[0])[0].strip() if rest else ""
    return Attendee(name.strip(), organisation) if is_name else None


def speakers(text: str) -> tuple[Attendee, ...] | None:
    """Return who speaks in a transcript; None if the text is no transcript."""
    turns = max((pattern(form).findall(text) for form in _TURNS), key=len)
    lines = sum(1 for line in text.split("\n") if line.strip())
    is_dense = len(turns) >= max(_FEWEST_TURNS, lines / _LINES_PER_TURN)
    # In an agenda with times every "speaker" is another one.
    if text.lstrip().startswith("WEBVTT") or (is_dense and len({*turns}) < len(turns)):
        return unique(filter(None, map(_account, dict.fromkeys(turns))))
    return None


def reported(text: str) -> tuple[Attendee, ...] | None:
    """Return the names in a Teams or Zoom attendance report; None for any other text."""
    lines = text.split("\n")
    for place, line in enumerate(lines[:_HEADER_LINES]):
        delimiter = max("\t,;|", key=line.count)
        header = [fold(cell) for cell in _cells(line, delimiter)]
        column = next((i for i, c in enumerate(header) if _starts(words.NAME, c)), None)
        if column is not None and any(_starts(words.JOINED, cell) for cell in header):
            names = _column(lines[place + 1 :], delimiter, column)
            return unique(filter(None, map(_account, names)))
    return None


def _starts(vocabulary: str, cell: str) -> bool:
    return bool(pattern(rf"{vocabulary}\b").match(cell))


def _cells(line: str, delimiter: str) -> list[str]:
    row = next(csv.reader([line[:2000]], delimiter=delimiter), [])
    return [cell.strip() for cell in row]


def _column(lines: list[str], delimiter: str, column: int) -> Iterator[str]:
    """Yield one column down to the end of its table."""
    for line in lines:
        cells = _cells(line, delimiter)
        if sum(map(bool, cells)) <= 1:
            return
        yield from cells[column : column + 1]


def _account(name: str) -> Attendee | None:
    """Read a name as a call tool shows it: "Berg, Anna (THC)" is Anna Berg."""
    if match := re.fullmatch(r"([^,(|]+), ([^\s,(|]+)( \(.*)?", name[:_LONGEST_ENTRY]):
        is_inverted = not match[2].isupper() and (
            " " not in match[1] or match[1].split()[0].lower() in words.NAME_PARTICLES
        )
        name = f"{match[2]} {match[1]}{match[3] or ''}" if is_inverted else name
    return attendee(name)

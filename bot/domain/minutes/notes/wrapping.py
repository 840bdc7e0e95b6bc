"""Undo the line wrapping of a plain-text email."""

import re
from collections.abc import Sequence
from itertools import groupby, pairwise

from bot.domain.common.pasting.emails import QUOTE
from bot.domain.minutes.notes.lines import read_row
from bot.domain.minutes.notes.motions import is_formality
from bot.domain.minutes.notes.statuses import status_of

# Mail programs wrap at a column in this range.
_MIN_COLUMN = 68
_MAX_COLUMN = 80
_MAX_HEADING = 55
_LABEL = re.compile(
    r"(?:[A-Z][^:.]{,30}|\w+):(?: |$)|[\[@]|[A-Z]\w* [-\u2013\u2014] |A-\d"
)
_NEW_SENTENCE = re.compile(r"\w+(?: [A-Z]\w+)? (?:will|to|is|has|was|agreed) ")
_FULL_STOPS = (".", "!", "?")


def unwrap_lines(text: str) -> str:
    """Join the lines that were broken only because the next word didn't fit."""
    lines = text.split("\n")
    if not any(_begins_in_lower_case(b) and _is_full(a, b) for a, b in pairwise(lines)):
        return text
    runs = groupby(lines, key=_paragraph_key)
    return "\n".join(line for _, run in runs for line in _unwrap_paragraph([*run]))


def _paragraph_key(line: str) -> tuple[int, bool]:
    """Return a line's depth of quotation, and whether it has any text."""
    quote = QUOTE.match(line)
    return quote[0].count(">") if quote else 0, bool(_content(line).strip())


def _content(line: str) -> str:
    quote = QUOTE.match(line)
    return line[quote.end() :] if quote else line


def _unwrap_paragraph(lines: Sequence[str]) -> Sequence[str]:
    has_full_stops = lines[-1].rstrip().endswith(_FULL_STOPS)
    # Terse notes have a line for each thought, with no full stop and no bullet.
    is_terse = not (has_full_stops or any(map(_is_structured, lines)))
    if is_terse or not _is_wrapped(lines):
        return lines
    joined = [lines[0]]
    for above, line in pairwise(lines):
        is_item = read_row(_content(joined[-1])).is_bullet
        if _continues(above, line, has_full_stops=has_full_stops, is_item=is_item):
            joined[-1] = f"{joined[-1].rstrip()} {_content(line).strip()}"
        else:
            joined.append(line)
    return joined


def _is_wrapped(lines: Sequence[str]) -> bool:
    """Whether no line is too long, and none begins in lower case by choice."""
    if any(len(line) > _MAX_COLUMN and " " in line.strip() for line in lines):
        return False
    return all(
        _is_full(above, line) or above.rstrip().endswith(",")
        for above, line in pairwise(lines)
        if _begins_in_lower_case(line)
    )


def _begins_in_lower_case(line: str) -> bool:
    return _content(line).lstrip()[:1].islower() and not _is_structured(line)


def _is_full(line: str, below: str) -> bool:
    """Whether the first word below a line would not have fitted on it."""
    word = _content(below).strip().partition(" ")[0]
    return len(f"{line.rstrip()} {word}") > _MIN_COLUMN


def _is_structured(line: str) -> bool:
    """Whether a line is a list item, a heading or a table row."""
    parsed = read_row(_content(line))
    return bool(parsed.is_bullet or parsed.level or parsed.cells or not parsed.text)


def _continues(above: str, line: str, *, has_full_stops: bool, is_item: bool) -> bool:
    before = read_row(_content(above))
    text = _content(line).strip()
    is_closed = before.level or before.cells or before.text.endswith(":")
    is_new = _is_structured(line) or _LABEL.match(text)
    if is_closed or is_new or not _is_full(above, line):
        return False
    if text[0].islower():
        return True
    if status_of(text) or is_formality(text):
        return False
    if _content(line).startswith(" "):
        return True
    is_unfinished = has_full_stops and not before.text.endswith((*_FULL_STOPS, ")"))
    is_heading = len(text) < _MAX_HEADING and not text.endswith(_FULL_STOPS)
    # The next item of a list would have its own bullet.
    is_same = is_item or (is_unfinished and not _NEW_SENTENCE.match(text))
    return is_same and not is_heading

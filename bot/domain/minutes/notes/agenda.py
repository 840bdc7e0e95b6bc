"""Work out which agenda item each line of the notes comes under."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace

from bot.domain.common.text import shorten
from bot.domain.minutes.notes import vocabulary, vote_words
from bot.domain.minutes.notes.lines import NotesLine
from bot.domain.minutes.notes.motions import (
    introduces_resolutions,
    is_formality,
    is_resolution,
)
from bot.domain.minutes.notes.people import starts_with_verb
from bot.domain.minutes.notes.sections import NotesSection, section_of, with_sections
from bot.domain.minutes.notes.tables import read_header
from bot.domain.minutes.notes.vocabulary import mentions

_MAX_TITLE = 50
_MAX_LEAD_IN = 200
_MAX_WORDS = 10
_TITLE_END = re.compile(r"[.:;] | [-\u2013\u2014] | \(")
_MEETING_TITLE = r"(?<!next )(?:notes|sig|meeting|call(?! for)|working group)"
_LISTS = {NotesSection.ACTIONS, NotesSection.DECISIONS, NotesSection.MIXED}
# Markdown's six levels rank first.
_NUMBERED = 7
_EMPHASISED = 8
_PLAIN = 9


def with_agenda_items(lines: Sequence[NotesLine]) -> Iterator[NotesLine]:
    """Yield the lines with their ``agenda_item``. A summary or review has none."""
    sections = [section_of(line.text) for line in lines]
    counts = Counter(sections)
    not_topics = {line for section, line in with_sections(lines) if section in _LISTS}
    not_topics.update(_clauses(lines))
    not_topics.update(first for first in lines[:1] if _names_meeting(first))
    item = ""
    item_rank = _PLAIN
    summary_rank = None
    header: tuple[str, ...] = ()
    for section, line in zip(sections, lines, strict=True):
        if not line.cells or "owner" in read_header(line.cells):
            header = line.cells
        if header:  # a table of actions, whose rows may name their item
            cells = zip(header, line.cells, strict=False)
            topics = (cell for name, cell in cells if mentions(vocabulary.TOPIC, name))
            yield replace(line, agenda_item=shorten(next(topics, item), _MAX_TITLE))
            continue
        title = _title(line)
        rank = None if line in not_topics else _rank(line, title)
        is_local = section in _LISTS and (
            counts[section] > 1 or introduces_resolutions(line.text)
        )
        if is_local and not _is_summary(line):
            # Each item has its own "Actions:", unless this one ranks with the items.
            if rank and rank <= min(item_rank, _NUMBERED):
                item = ""
                summary_rank = rank
        elif section in _LISTS or (rank and _is_summary(line)):
            item = ""
            summary_rank = min(rank or _NUMBERED, _NUMBERED)
        elif rank and rank <= (summary_rank or _PLAIN) and _is_topic(line, title):
            is_minor = section is not None or rank >= _EMPHASISED
            if rank <= item_rank or not is_minor or item_rank == 1:
                item = shorten(title, _MAX_TITLE)
                item_rank = rank
                summary_rank = None
        yield replace(line, agenda_item=item)


def _names_meeting(line: NotesLine) -> bool:
    """Whether a first line is like "Notes, 12 January", rather than the first item."""
    return not line.is_numbered and mentions(_MEETING_TITLE, line.text)


def _clauses(lines: Sequence[NotesLine]) -> Iterator[NotesLine]:
    """Yield the lines such as "(a) to pay" beneath "The board resolved:"."""
    is_open = False
    for line in lines:
        if is_open and not line.level and line.is_lettered:
            yield line
        elif is_open and not line.level and mentions(vote_words.CLAUSE, line.text):
            yield line
            is_open = not line.text.endswith(".")  # "6. To receive ..." may follow
        else:
            lead = line.text[-_MAX_LEAD_IN:]
            has_list = is_resolution(lead) and mentions(vote_words.ANNOUNCES_LIST, lead)
            is_open = has_list or introduces_resolutions(lead)


def _title(line: NotesLine) -> str:
    text = line.cells[1] if line.cells[1:] else line.text
    return _TITLE_END.split(text, maxsplit=1)[0].rstrip(" .:")


def _rank(line: NotesLine, title: str) -> int | None:
    """Return a heading's rank, the lowest for the most prominent; None for text."""
    if line.level:
        return line.level
    if line.indent or title.count(" ") >= _MAX_WORDS:
        return None
    if line.is_numbered or (line.cells and line.cells[0][:1].isdigit()):
        return _NUMBERED
    if line.is_title:
        return _EMPHASISED
    is_set_apart = line.has_children if line.is_bullet else line.follows_blank
    return _PLAIN if is_set_apart and line.is_short and not line.cells else None


def _is_summary(line: NotesLine) -> bool:
    """Whether a heading announces items that the notes may also have elsewhere."""
    section = section_of(line.text)
    if section is NotesSection.REVIEW or mentions(vocabulary.SUMMARY, line.text):
        return True
    is_heading = section is None and ": " not in line.text
    return is_heading and mentions(vocabulary.ACTION_LIST, line.text)


def _is_topic(line: NotesLine, title: str) -> bool:
    """Whether a heading names a subject, unlike "CARRIED" or "1. Anna to pay"."""
    is_task = starts_with_verb(title.partition(" to ")[2])
    is_sentence = (
        line.text == f"{title}." and title.count(" ") > 1 and title[1:].islower()
    )
    if mentions(f"^{vocabulary.ACTION}(?= ?:)", line.text):  # bold, so like a heading
        return False
    is_item = is_task or is_sentence or mentions(f"^{vocabulary.ACTION}|will", title)
    has_subject = any(map(str.isalpha, title)) and not is_formality(title[:_MAX_TITLE])
    return has_subject and bool(line.level or not is_item)

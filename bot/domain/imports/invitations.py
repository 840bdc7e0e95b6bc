"""Recognise an invitation: a list of topics in a message about a coming meeting."""

import re
from collections.abc import Sequence
from itertools import pairwise

from bot.domain.common.sentences import split
from bot.domain.imports.agenda_layout import (
    AGENDA,
    agenda_lines,
    is_listed,
    item_starts,
)
from bot.domain.minutes.notes import parse_notes, vocabulary
from bot.domain.minutes.notes.dateline import ANY_DAY
from bot.domain.minutes.notes.lines import NotesLine, normalise_spaces
from bot.domain.minutes.notes.models import ParsedNotes
from bot.domain.minutes.notes.vocabulary import mentions

_MIN_TOPICS = 3
_MAX_TOPIC_WORDS = 16
_MAX_CLOSING_LINES = 2
_MEETING = f"{vocabulary.MEETING}|{AGENDA}|meet|teams|zoom"
_COMING = (
    rf"{AGENDA}|order of the day|program(?:me)?$|topics|next|invit\w+|remind\w*"
    r"|tomorrow|\d\d?[:.h][0-5][05](?!\.\d)|\d\dh|\d ?[ap]m"
)
_PAST = (
    r"we (?:have |also )?(?:agreed|covered|decided|discussed|met|talked)"
    r"|today.s (?:call|meeting)|for (?:attending|coming|joining|today)"
)
_RECORD = rf"{vocabulary.TITLE}|notes|summary|{vocabulary.ACTION}|{vocabulary.DECISION}"
PAST_TENSE = "was|were|agreed|approved|discussed|decided|noted|said"
# As in "AOB - none".
VERDICT = r"(?<=[:\u2013-] )(?:ok|done|none|nothing)(?=\W*$)"
_REPORT = f"{PAST_TENSE}|{VERDICT}|will|has|have|done|sent"
_ANNOUNCES = (
    rf"{AGENDA}|invit\w+|remind\w*|we meet|(?:our next|for our) (?:call|meeting)"
)
_IN_MEETING = (
    r"present|presents|show|explains?|(?:will|to) (?:report|give)|introduc\w+|tells"
    r"|(?:^|(?:to|will|must|should) )(?:agree|approve|choose|decide|pick|vote)"
    r"|discuss|look at|go through|overview"
    r"|please (?:bring|come|fill|prepare|read|think)|(?:decision|input) needed"
)
_LOOKS_AHEAD = rf"{_IN_MEETING}|update|welcome|let.s|we (?:need|must|should)|\w+(?=\?)"
_LOOKS_BACK = (
    r"(?<!be )(?:agreed|approved|decided|discussed|noted|postponed|presented|reported)"
    r"|explained|showed|said|next (?:time|meeting|call)|yesterday|missed"
)
_AS_AGREED = re.compile(r"(?i)\bas (?:we )?(?:agreed|decided|discussed)\b")


def is_invitation(text: str) -> bool:
    """Whether a text lists only topics, for a meeting that has yet to take place.

    The sentences above the list may well be in the past tense.
    """
    lines = agenda_lines(_AS_AGREED.sub("", normalise_spaces(text)))
    lines = _without_explanations(lines)
    starts = item_starts(lines)
    if len(starts) < _MIN_TOPICS or not starts[0]:
        return False
    above = lines[: starts[0]]
    topics = lines[starts[0] : starts[-1] + 1]
    below = _text_of(lines[starts[-1] + 1 :])
    message = f"{_text_of(_without_invitees(above, below))}\n{below}"
    return (
        all(map(_is_topic, topics))
        and not _lists_tasks(topics)
        and mentions(_MEETING, message)
        and any(mentions(_COMING, line.text) for line in (*above, topics[0]))
        and not mentions(_PAST, message)
        and not mentions(PAST_TENSE, below)
        and not _is_headed_as_record(above)
        and not _has_outcomes(_read(message))
    )


def _without_explanations(lines: list[NotesLine]) -> list[NotesLine]:
    """Remove the text under the items if it prepares them, and records nothing."""
    starts = item_starts(lines)
    if not starts or not mentions(_ANNOUNCES, _text_of(lines[: starts[0]])):
        return lines
    below = range(starts[-1] + 1, len(lines))
    ends = (at for at in below if lines[at].follows_blank and not lines[at].indent)
    end = next(ends, len(lines))
    texts = [_text_of(lines[at + 1 : stop]) for at, stop in pairwise([*starts, end])]
    is_ahead = [mentions(_LOOKS_AHEAD, text) for text in texts if text]
    if sum(is_ahead) <= len(is_ahead) / 2 or _records("\n".join(texts)):
        return lines
    return [*lines[: starts[0]], *(lines[at] for at in starts), *lines[end:]]


def _records(text: str) -> bool:
    """Whether a text has an outcome, other than that of an earlier meeting."""
    news = [each for each in split(text) if not mentions("^last (?:time|month)", each)]
    notes = _read("\n".join(each for each in news if not mentions(_IN_MEETING, each)))
    has_task = any(action.selected or action.owners for action in notes.actions)
    return has_task or _has_outcomes(notes) or mentions(_LOOKS_BACK, "\n".join(news))


def _without_invitees(above: Sequence[NotesLine], below: str) -> Sequence[NotesLine]:
    """Remove a bare agenda's "Participants:". Only in notes are they the attendance."""
    is_titled = any(mentions(AGENDA, line.text) for line in above)
    if not is_titled or len(below.splitlines()) > _MAX_CLOSING_LINES:
        return above
    return [line for line in above if not mentions("^participants(?= ?:)", line.text)]


def _is_topic(line: NotesLine) -> bool:
    is_short = len(line.text.split()) <= _MAX_TOPIC_WORDS
    return is_listed(line) and is_short and not mentions(_REPORT, line.text)


def _lists_tasks(topics: Sequence[NotesLine]) -> bool:
    # The item "Action points" would make tasks of those below it.
    others = [line for line in topics if not mentions(vocabulary.ACTION, line.text)]
    return bool(_read(_text_of(others)).actions)


def _is_headed_as_record(above: Sequence[NotesLine]) -> bool:
    """Whether the title, the subject or the list's own heading is that of notes."""
    subjects = (line for line in above if mentions("^subject", line.text))
    titles = (line.text for line in (above[0], above[-1], *subjects))
    short = (title for title in titles if len(title.split()) <= _MAX_TOPIC_WORDS)
    return any(mentions(_RECORD, title) for title in short)


def _has_outcomes(notes: ParsedNotes) -> bool:
    """Whether notes follow the list. One task alone may be part of an invitation."""
    tasks = sum(bool(action.selected or action.owners) for action in notes.actions)
    has_decision = any(decision.selected for decision in notes.decisions)
    return tasks > 1 or has_decision or bool(notes.present)


def _text_of(lines: Sequence[NotesLine]) -> str:
    return "\n".join(line.text for line in lines)


def _read(text: str) -> ParsedNotes:
    return parse_notes(text, held_on=ANY_DAY)

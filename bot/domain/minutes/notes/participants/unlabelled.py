"""Recognise a list of attendees that has no label, by its place under the title."""

from collections.abc import Sequence

from bot.domain.group.owners import OwnerIndex
from bot.domain.minutes.notes import signals, vocabulary
from bot.domain.minutes.notes.lines import NotesLine
from bot.domain.minutes.notes.models import Attendee
from bot.domain.minutes.notes.participants.attendees import (
    is_written_as_name,
    parse_list,
)
from bot.domain.minutes.notes.vocabulary import mentions

_HEAD = f"{vocabulary.TITLE}|{vocabulary.MEETING}|{signals.DAY}"
_ABOUT_ABSENCE = rf"{vocabulary.ABSENT}|not|no|miss\w*"
_HEAD_LINES = 4
# Two names at the top may well be a salutation.
_MIN_MEMBERS = 3


def with_attendance_label(
    lines: Sequence[NotesLine], group: OwnerIndex
) -> list[NotesLine]:
    """Put "Present:" before "Anna, Piet, Jo", if only a title or date is above it."""
    labelled = [*lines]
    for at, line in enumerate(lines[:_HEAD_LINES]):
        if _lists_members(line, group):
            labelled[at] = NotesLine(text=f"Present: {line.text}")
            break
        if not _is_title(line.text):
            break
    return labelled


def _is_title(text: str) -> bool:
    is_other = text.endswith((":", ".")) or mentions(_ABOUT_ABSENCE, text)
    return mentions(_HEAD, text) and not is_other


def _lists_members(line: NotesLine, group: OwnerIndex) -> bool:
    people = parse_list(line.text)
    is_list = all(map(is_written_as_name, people)) and not line.text.endswith(",")
    has_only_names = _words(line.text) == [w for p in people for w in _words(p.name)]
    members = [each for each in people if _is_member(each, group)]
    return is_list and has_only_names and len(members) >= _MIN_MEMBERS


def _words(text: str) -> list[str]:
    words = (word.strip(",;.") for word in text.split())
    return [word for word in words if word not in {"and", "&"}]


def _is_member(person: Attendee, group: OwnerIndex) -> bool:
    is_writer = mentions(f"^{vocabulary.MYSELF}$", person.name)
    return is_writer or group.resolve(person.name).owner is not None

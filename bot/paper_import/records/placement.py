"""Finds where a passage prints each text of its record, by the texts themselves."""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import groupby
from typing import NamedTuple

from bot.domain.common.comparing.diff import similarity
from bot.domain.whitepaper.paper_import.record_fields import TITLE
from bot.paper_import.records.lines import Line

# A shorter text may be part of a name, so it must stand between punctuation marks.
_UNMISTAKABLE_LENGTH = 30
_MIN_SIMILARITY = 60  # per cent
_MAX_LABEL_WORDS = 5
_CONTINUATION = re.compile(r"[.,;:]? *\w")
_HEADING = re.compile(
    r"(?:(?:[PR]-|Practice |Recommendation )[0-9]+\W+)?"
    r"(?P<title>.*?)(?: \([^()]*[0-9]\))?"
)
# The lines of a record's texts, by field.
FieldLines = Mapping[str, Sequence[Line]]


class Slot(NamedTuple):
    """The characters of one printed line that belong to a field."""

    field: str
    line: int
    start: int
    end: int


def exact_slots(
    lines: Sequence[Line], texts: FieldLines, whole: Collection[str] = ()
) -> list[Slot]:
    """Return the slots of the texts that are printed word for word.

    Longer texts are placed first, because a short one may be a quotation from them.
    The fields in ``whole`` must not be just part of a sentence or paragraph.
    """
    places = [
        (at, offset)
        for at, line in enumerate(lines)
        for offset, character in enumerate(line.text)
        if not character.isspace()
    ]
    free = "".join(line.key for line in lines)
    keys = {name: "".join(line.key for line in texts[name]) for name in texts}
    if keys.get("summary") == keys.get("description"):
        keys.pop("summary", None)  # only the description is printed
    slots = list[Slot]()
    for name in sorted(keys, key=lambda name: (name != TITLE, -len(keys[name]))):
        key = keys[name]
        for start in _occurrences(key, free):
            found = _slots(name, places[start : start + len(key)])
            is_part = name in whole and _is_part(found, lines)
            if _is_plausible(found, lines, len(key)) and not is_part:
                slots += found
                free = free[:start] + " " * len(key) + free[start + len(key) :]
                break
    return slots


def _occurrences(key: str, text: str) -> Iterator[int]:
    start = text.find(key) if key else -1
    while start >= 0:
        yield start
        start = text.find(key, start + 1)


def _slots(name: str, places: Sequence[tuple[int, int]]) -> list[Slot]:
    slots = []
    for at, group in groupby(places, lambda place: place[0]):
        offsets = [offset for _, offset in group]
        slots.append(Slot(name, at, offsets[0], offsets[-1] + 1))
    return slots


def _is_plausible(slots: Sequence[Slot], lines: Sequence[Line], length: int) -> bool:
    first = slots[0]
    last = slots[-1]
    if first.field == TITLE:
        return last.line == 0
    before = lines[first.line].text[: first.start].rstrip()[-1:]
    after = lines[last.line].text[last.end :].lstrip()[:1]
    stands_alone = not before.isalnum() and not after.isalnum()
    return stands_alone or length >= _UNMISTAKABLE_LENGTH


def _is_part(slots: Sequence[Slot], lines: Sequence[Line]) -> bool:
    """Whether the printed text goes on before or after the slots."""
    first = slots[0]
    last = slots[-1]
    if first.field == TITLE:
        start, end = _title_range(lines[0])
        return first.start > start or last.end < end
    line = lines[first.line]
    before = line.text[len(line.label) : first.start].split()
    after = lines[last.line].text[last.end :]
    return len(before) > _MAX_LABEL_WORDS or _CONTINUATION.match(after) is not None


def _title_range(heading: Line) -> tuple[int, int]:
    match = _HEADING.fullmatch(heading.text)
    return match.span("title") if match else (0, len(heading.text))


def with_changed_texts(
    slots: Sequence[Slot],
    lines: Sequence[Line],
    texts: FieldLines,
    paragraphs: Collection[str],
    labels: Mapping[str, str],
) -> list[Slot]:
    """Add slots for texts that have changed since printing, by label or similarity.

    ``paragraphs`` names the fields that are printed as paragraphs of their own.
    """
    slots = [*slots]
    if TITLE in texts and not _has(slots, TITLE):
        slots = [slot for slot in slots if slot.line]
        slots.append(Slot(TITLE, 0, *_title_range(lines[0])))
    for at, line in enumerate(lines):
        if (name := labels.get(line.label, "")) in paragraphs:
            slots += _paragraph_slots(name, lines, slots, start=at)
    for at, line in enumerate(lines):
        for name in paragraphs:
            if not _has(slots, name) and _resembles(line, texts[name]):
                slots += _paragraph_slots(name, lines, slots, start=at)
    return slots


def with_opening_text(
    slots: Sequence[Slot], lines: Sequence[Line], name: str
) -> list[Slot]:
    """Give a field that has no slot yet the unlabelled text below the heading."""
    if len(lines) <= 1 or lines[1].label:
        return [*slots]
    return [*slots, *_paragraph_slots(name, lines, slots, start=1)]


def _has(slots: Sequence[Slot], name: str) -> bool:
    return any(slot.field == name for slot in slots)


def _resembles(line: Line, stored: Sequence[Line]) -> bool:
    text = line.text.removeprefix(line.label)
    return any(similarity(text, other.text) >= _MIN_SIMILARITY for other in stored)


def _paragraph_slots(
    name: str, lines: Sequence[Line], others: Sequence[Slot], *, start: int
) -> list[Slot]:
    """Give a field without slots the free lines from ``start`` up to the next label."""
    taken = {slot.line for slot in others}
    if start in taken or _has(others, name):
        return []
    slots = [Slot(name, start, len(lines[start].label), len(lines[start].text))]
    for at in range(start + 1, len(lines)):
        if at in taken or lines[at].label:
            break
        slots.append(Slot(name, at, 0, len(lines[at].text)))
    return slots


def labels_of(slots: Sequence[Slot], lines: Sequence[Line]) -> dict[str, str]:
    """Return the fields by the label that is printed before them."""
    fields = {}
    for slot in slots:
        line = lines[slot.line]
        text_before = line.text[: slot.start].strip()
        if line.label and text_before == line.label:
            fields[line.label] = slot.field
    return fields

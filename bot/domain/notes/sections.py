"""Finds the section that each line of the notes belongs to."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from enum import Enum, auto

from bot.domain.notes import vocabulary as words
from bot.domain.notes.lines import Line
from bot.domain.notes.vocabulary import fold, pattern

_LONGEST_HEADING = 90
_MOST_HEADING_WORDS = 10
_ASIDE = re.compile(r"\([^()]*\)|\[[^\[\]]*\]|:\w+:")
_NUMBERING = re.compile(
    r"^(?:topic|top|item|punt|punto|point|[ivx]+|[a-z])\b(?!')(?! faire)"
)
_NOT_WORDS = re.compile(r"[^a-zß'*_-]+|(?<![a-z])['*_-]+")


class Section(Enum):
    """What the lines under a heading are."""

    OTHER = auto()
    PRESENT = auto()
    ABSENT = auto()
    ACTIONS = auto()
    REVIEW = auto()
    DECISIONS = auto()


def _heading(core: str, fillers: str) -> str:
    return rf"(?:{fillers} )*{core}(?: (?:{fillers}|{core}))*"


_HEADINGS = (
    (Section.ABSENT, _heading(words.ABSENT, words.ATTENDANCE_FILLERS)),
    (Section.PRESENT, _heading(words.PRESENT, words.ATTENDANCE_FILLERS)),
    (Section.DECISIONS, _heading(words.DECISIONS, words.HEADING_FILLERS)),
    (
        Section.ACTIONS,
        _heading(words.ACTIONS, f"(?:{words.HEADING_FILLERS}|{words.DECISIONS})"),
    ),
    (Section.OTHER, words.OTHER_HEADING),
)


def section_of(heading: str) -> Section | None:
    """Return the section that these words announce; None if they are not known."""
    if len(heading) > _LONGEST_HEADING:
        return None
    bare = _NOT_WORDS.sub(" ", _ASIDE.sub("", fold(heading))).strip()
    bare = " ".join(_NUMBERING.sub("", bare).split())
    if bare.count(" ") >= _MOST_HEADING_WORDS:
        return None
    for section, source in _HEADINGS:
        if pattern(source).fullmatch(bare):
            return section
    filler = f"(?:{words.HEADING_FILLERS}|{words.EARLIER}|on|la|der|aus|van|sitzung|reunion|vergadering|meetings|minutes|s)"
    is_review = pattern(rf"{_heading(words.ACTIONS, filler)}|{words.REVIEW}.*")
    return Section.REVIEW if is_review.fullmatch(bare) else None


@dataclass(slots=True)
class _Open:
    """A section that has begun, with its heading and its first line."""

    section: Section
    heading: Line
    first: Line | None = None

    def ends_at(self, line: Line) -> bool:
        heading, first = self.heading, self.first
        if heading.level:
            return 0 < line.level <= heading.level
        if line.level:
            return True
        if heading.is_bullet and line.is_bullet and line.indent <= heading.indent:
            is_own_list = heading.is_numbered and not line.is_numbered
            return not is_own_list
        if first is None:
            return False
        if first.is_bullet and line.is_bullet:
            is_next_topic = line.is_numbered and not first.is_numbered
            return line.indent < first.indent + is_next_topic
        if first.is_bullet or first.cells:
            return not line.cells and line.indent <= first.indent
        if first.is_title:  # a list under each owner's name
            return not (line.is_bullet or line.text.endswith(":"))
        is_spaced = first.is_apart and self.section not in {
            Section.PRESENT,
            Section.ABSENT,
        }
        return line.is_title or line.is_numbered or (line.is_apart and not is_spaced)


def with_sections(lines: Sequence[Line]) -> Iterator[tuple[Section, Line | None]]:
    """Yield each line with its section; a known heading is yielded as None."""
    stack: list[_Open] = []
    for line in lines:
        while stack and stack[-1].ends_at(line):
            stack.pop()
        cells = [cell for cell in line.cells if cell]
        section = (
            None if cells[1:] or line.checked is not None else section_of(line.text)
        )
        if section is Section.OTHER and line.is_bullet and not line.is_numbered:
            section = None
        if section is not None:
            if not line.level:
                stack = [each for each in stack if each.heading.level]
            stack.append(_Open(section, line))
            yield section, None
            continue
        if stack and stack[-1].first is None:
            stack[-1].first = line
        label, colon, rest = line.text.partition(":")
        if line.cells:
            label, colon, rest = line.cells[0], ":", ", ".join(cells[1:])
        inline = section_of(label) if colon else None
        if inline in {Section.PRESENT, Section.ABSENT} and not cells[2:]:
            stack = [each for each in stack if each.heading.level]
            yield inline, Line(text=rest.strip(), label=label)
        else:
            yield (stack[-1].section if stack else Section.OTHER), line

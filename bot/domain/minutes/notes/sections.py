"""Assign each line of the notes to a section."""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from enum import Enum, auto
from functools import lru_cache

from bot.domain.common.folding import fold_aligned
from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.lines import NotesLine
from bot.domain.minutes.notes.vocabulary import pattern

_MAX_HEADING_LENGTH = 90
_MAX_HEADING_WORDS = 10
_MAX_TOPIC_WORDS = 6
_BRACKETED = re.compile(r"\([^()]*\)|\[[^\[\]]*\]")
_NUMBERING = re.compile(r"(?:topic|top|item|punt|punto|[ivx]+|[b-z]) ")
_NO_HEADING = re.compile(r"(?:[.?]|: ?[-/0\u2013\u2014])$")
_WORD = re.compile(r"[a-zß]+(?:['-][a-z]+)*")
_FULL_NAME = re.compile(
    r"(?:[A-ZÀ-Ž][\w.'-]* (?:[a-z]{2,3} ){0,2}){1,3}"
    r"[A-ZÀ-Ž][\w'-]+ *(?:$|[(<,:\u2013-])"
)


class NotesSection(Enum):
    """The type of the lines under a heading.

    MIXED is "Decisions and actions". LIKELY_ACTIONS has other words in its heading, as
    in "Next steps for the survey", so it could also be a topic. UNDECIDED lists open
    questions.
    """

    OTHER = auto()
    PRESENT = auto()
    ABSENT = auto()
    ACTIONS = auto()
    REVIEW = auto()
    DECISIONS = auto()
    MIXED = auto()
    LIKELY_ACTIONS = auto()
    UNDECIDED = auto()


ATTENDANCE = frozenset({NotesSection.PRESENT, NotesSection.ABSENT})
_AMBIGUOUS_HEADINGS = frozenset(
    {NotesSection.OTHER, NotesSection.REVIEW, NotesSection.UNDECIDED}
)
SectionLine = tuple[NotesSection, NotesLine | None]


def _heading(core: str, *fillers: str) -> str:
    filler = "|".join(fillers)
    return rf"(?:(?:{filler}) )*{core}(?: (?:{filler}|{core}))*"


_HEADINGS = (
    (NotesSection.OTHER, vocabulary.OTHER_HEADING),
    (NotesSection.UNDECIDED, vocabulary.UNDECIDED),
    (NotesSection.DECISIONS, vocabulary.ALIGNED),
    (NotesSection.ABSENT, _heading(vocabulary.ABSENT, vocabulary.ATTENDANCE_FILLERS)),
    (NotesSection.PRESENT, _heading(vocabulary.PRESENT, vocabulary.ATTENDANCE_FILLERS)),
    (
        NotesSection.DECISIONS,
        _heading(vocabulary.DECISIONS, vocabulary.HEADING_FILLERS),
    ),
    (
        NotesSection.REVIEW,
        rf"{vocabulary.REVIEW}|(?=.*\b{vocabulary.EARLIER}\b).*\b{vocabulary.ACTIONS}\b.*",
    ),
    (NotesSection.ACTIONS, _heading(vocabulary.ACTIONS, vocabulary.HEADING_FILLERS)),
    (
        NotesSection.MIXED,
        _heading(vocabulary.ACTIONS, vocabulary.HEADING_FILLERS, vocabulary.DECISIONS),
    ),
)
# "Review the action plan with Anna" is a task, so all other words must be ordinary.
_REVIEW_WORDS = (
    rf"{vocabulary.REVIEW}|(?:(?:{vocabulary.ACTIONS}|{vocabulary.EARLIER}|{vocabulary.HEADING_FILLERS}"
    rf"|{vocabulary.MEETING}|{vocabulary.TITLE}|[a-z]{{1,3}})(?:'?s)?(?: |$))+"
)


@lru_cache(maxsize=1024)
def _section_of(heading: str) -> NotesSection | None:
    bare = " ".join(_WORD.findall(_BRACKETED.sub("", fold_aligned(heading))))
    bare = bare[number.end() :] if (number := _NUMBERING.match(bare)) else bare
    if bare.count(" ") >= _MAX_HEADING_WORDS:
        return None
    for section, source in _HEADINGS:
        if pattern(source).fullmatch(bare) and (
            section is not NotesSection.REVIEW or pattern(_REVIEW_WORDS).fullmatch(bare)
        ):
            return section
    return None


def section_of(heading: str) -> NotesSection | None:
    """Return the section that a heading introduces, or None if it is not recognised."""
    is_heading = len(heading) <= _MAX_HEADING_LENGTH and not _NO_HEADING.search(heading)
    return _section_of(heading) if is_heading else None


@dataclass(slots=True)
class _OpenSection:
    """An open section. ``in_list`` means that its heading is an entry of an agenda."""

    section: NotesSection
    heading: NotesLine
    in_list: bool
    first: NotesLine | None = None
    has_subheadings: bool = False

    def add_line(self, line: NotesLine) -> None:
        """Infer the list's layout from its first lines."""
        first = self.first
        is_heading = (
            first and not first.is_bullet and (first.is_title or first.is_short)
        )
        if is_heading and line.is_bullet and self.section not in ATTENDANCE:
            self.has_subheadings = True
        if first is None or first.is_title:
            self.first = line

    def ends_at(self, line: NotesLine) -> bool:
        heading = self.heading
        if line.level:
            return line.level <= heading.level or not heading.level
        is_closing = pattern(rf"{vocabulary.NEXT_MEETING} ?:").match(
            fold_aligned(line.text)
        )
        # A rule straight under the heading may only be decoration.
        is_ruled_off = line.follows_rule and (
            self.first or not (line.is_bullet or line.cells or line.is_short)
        )
        if is_ruled_off or (is_closing and not line.is_bullet):
            return True
        if heading.level and self.section not in ATTENDANCE:
            return False
        if line.is_bullet:
            is_outside = line.is_numbered or not heading.is_numbered
        else:
            is_outside = self.in_list and not line.cells
        if heading.is_bullet and line.indent <= heading.indent and is_outside:
            return True
        return self._ends_list(line)

    def _ends_list(self, line: NotesLine) -> bool:
        first = self.first
        if first is None or first.level:
            return False
        is_next_topic = line.is_numbered and not first.is_numbered
        if self.has_subheadings:
            return is_next_topic or not (line.is_bullet or line.is_short)
        if first.is_bullet and line.is_bullet:
            is_sibling = line.indent == first.indent
            return line.indent < first.indent or (is_sibling and is_next_topic)
        if first.is_bullet or first.cells:
            return not line.cells and line.indent <= first.indent
        if line.is_bullet and (first.is_title or not line.is_numbered):
            return False
        # Every Word paragraph is set apart, so rely on the wording instead.
        if self.section in ATTENDANCE:
            is_entry = first.text.count(",") <= 1 and bool(_FULL_NAME.match(line.text))
        else:
            is_entry = first.follows_blank and not line.is_short
        return (
            line.is_title or line.is_numbered or (line.follows_blank and not is_entry)
        )


def with_sections(
    lines: Sequence[NotesLine], is_person: Callable[[str], bool] = lambda _: False
) -> Iterator[SectionLine]:
    """Yield each line with its section; a known heading is yielded as None.

    In a list of actions, a person's name is a subheading however it is formatted.
    """
    stack: list[_OpenSection] = []
    for previous, line in zip([NotesLine(text=""), *lines], lines, strict=False):
        section = _section_started_by(line)
        in_actions = stack and stack[-1].section is NotesSection.ACTIONS
        if in_actions and line.is_short and not line.is_bullet and is_person(line.text):
            stack[-1].first = None
            yield NotesSection.ACTIONS, line
            continue
        while stack and stack[-1].ends_at(line):
            stack.pop()
        if section is not None:
            stack = [outer for outer in stack if line.level or outer.heading.level]
            in_list = previous.is_bullet and previous.is_numbered == line.is_numbered
            stack.append(
                _OpenSection(section, line, in_list and not line.text.endswith(":"))
            )
            yield section, None
        elif labelled := list(_inline_attendance(line)):
            yield from labelled
        else:
            if stack:
                stack[-1].add_line(line)
            yield (stack[-1].section if stack else NotesSection.OTHER), line


def _section_started_by(line: NotesLine) -> NotesSection | None:
    """Return the section that a line is the heading of."""
    if sum(map(bool, line.cells)) > 1 or line.checked is False:
        return None
    section = section_of(line.text)
    if section is None and line.is_title and line.text.count(" ") < _MAX_TOPIC_WORDS:
        title = fold_aligned(line.text)
        is_likely = pattern(rf"\b{vocabulary.ACTION_LIST}\b(?!.*: .)").search(title)
        is_earlier = pattern(rf"\b{vocabulary.EARLIER}\b").search(title)
        return NotesSection.LIKELY_ACTIONS if is_likely and not is_earlier else None
    if line.is_bullet and not (line.is_numbered or line.is_title):
        # Among list items these words are more often an item than a heading.
        is_item = section in _AMBIGUOUS_HEADINGS and line.indent
        return None if is_item else section
    return section


def _inline_attendance(line: NotesLine) -> Iterator[SectionLine]:
    """Yield the names after "Present:" and the like, also from the cells of a row."""
    cells = [cell for cell in line.cells if cell]
    if len(cells) == len(("label", "names")) and section_of(cells[0]):
        is_header = pattern(f"{vocabulary.NAME}|{vocabulary.ORGANISATION}").match(
            fold_aligned(cells[1])
        )
        cells = [] if is_header else [f"{cells[0].rstrip(':')}: {cells[1]}"]
    # "Present: Anna, Piet. Excused: Jon" has two lists.
    cut = pattern(rf"[,.;] (?={vocabulary.ABSENT} ?:)").search(fold_aligned(line.text))
    parts = [line.text[: cut.start()], line.text[cut.end() :]] if cut else [line.text]
    for text in cells or parts:
        label, *rest = re.split(r" ?[:;] ?| [-\u2013] ", text, maxsplit=1)
        section = section_of(label) if rest else None
        if section and section in ATTENDANCE:
            yield section, NotesLine(text=rest[0], label=label)

"""Assign each line of the notes to a section."""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from enum import Enum, auto
from functools import lru_cache
from itertools import pairwise

from bot.domain.common.folding import fold_aligned
from bot.domain.minutes.notes import vocabulary, vote_words
from bot.domain.minutes.notes.lines import NotesLine
from bot.domain.minutes.notes.participants import attendees, rolls
from bot.domain.minutes.notes.statuses import status_of
from bot.domain.minutes.notes.vocabulary import mentions, pattern

_MAX_HEADING_LENGTH = 90
_MAX_HEADING_WORDS = 10
_OPENING_LINES = 25
_MAX_TOPIC_WORDS = 6
_NO_LINE = NotesLine(text="")
_BRACKETED = re.compile(r"\([^()]*\)|\[[^\[\]]*\]")
_NUMBERING = re.compile(r"(?:topic|top|item|punt|punto|[ivx]+|[b-z]) ")
_NO_HEADING = re.compile(
    r"(?:(?<!\.k)\.|\?|: ?[-/0\u2013\u2014])$|(?i:^action ?[:\u2013-] ?\w{1,3}$)"
)
_WORD = re.compile(r"[a-zß]+(?:['-][a-z]+)*")
# "Task 2.1" is part of a work plan, unlike "Tasks 12.01.2027".
_NUMBERED_TASK = (
    r"(?!^a\w+ #?\d+:?$)"  # "Action 1" heads a single action
    r"\b(?:tasks?|taches?|aufgaben?|taak|taken|tareas?|action|actie|accion|aktion)"
    r" ?#?\d\d?(?:\.[1-9]\d?){0,2}(?![./-]?\d)"
)
_OPENING = (
    f"{vocabulary.TITLE}|(?!call){vocabulary.MEETING}|{vocabulary.DATE}|held"
    "|^place|^venue"
)
_BUSINESS = f"{vocabulary.ACTION}|{vocabulary.DECISION}|{vote_words.VOTE}|motion"
_RECAP_TASKS = r"^follow.up tasks(?=:?$)"
_LIST_LABEL = (
    rf"\b(?:{vocabulary.ATTENDANCE_FILLERS} ){{0,2}}"
    rf"(?:{vocabulary.ABSENT}|{vocabulary.PRESENT})"
    rf"(?: (?:{vocabulary.ATTENDANCE_FILLERS}|{vocabulary.ABSENT})){{0,3}} ?:"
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
        NotesSection.PRESENT,
        (
            rf"{vocabulary.PRESENT_WERE}"
            r"|the following .* (?:present|attendance|attended)"
            rf"|(?:\w+ )?{vocabulary.PRESENT} (?:and |et |ou )"
            rf"(?:{vocabulary.ABSENT}|quorum)"
        ),
    ),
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


def _without_numbered_tasks(heading: str) -> str:
    return pattern(_NUMBERED_TASK).sub("", fold_aligned(heading))


@lru_cache(maxsize=1024)
def _section_of(heading: str) -> NotesSection | None:
    bare = " ".join(_WORD.findall(_BRACKETED.sub("", _without_numbered_tasks(heading))))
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
    entries: list[NotesLine] = field(default_factory=list)
    has_subheadings: bool = False

    def add_line(self, line: NotesLine) -> None:
        """Infer the list's layout from its first lines."""
        self.entries.append(line)
        first = self.first
        is_heading = (
            first and not first.is_bullet and (first.is_title or first.is_short)
        )
        if is_heading and line.is_bullet:
            self.has_subheadings = True
        if first is None or first.is_title:
            self.first = line

    def has_task(self, line: NotesLine) -> bool:
        """Whether a line is a task of a Teams recap, whatever topic it starts with."""
        is_entry = line.is_bullet or line.text.endswith(".") or ". (" in line.text
        return is_entry and mentions(_RECAP_TASKS, self.heading.text)

    def ends_at(self, line: NotesLine, below: NotesLine) -> bool:
        if self.section in ATTENDANCE:
            return not rolls.continues(self.heading, self.entries, line, below)
        return self._ends_resolution(line) or self._ends_layout(line)

    def _ends_layout(self, line: NotesLine) -> bool:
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
        if heading.level:
            return False
        if line.is_bullet:
            is_outside = line.is_numbered or not heading.is_numbered
        else:
            is_outside = self.in_list and not line.cells
        if heading.is_bullet and line.indent <= heading.indent and is_outside:
            return True
        return self._ends_list(line)

    def _ends_resolution(self, line: NotesLine) -> bool:
        """Whether a paragraph follows the one that "Resolved:" introduces."""
        if self.section is not NotesSection.DECISIONS or not self.entries:
            return False
        is_entry = line.is_bullet or line.cells or not line.follows_blank
        if is_entry or mentions(vote_words.CLAUSE, line.text):
            return False
        return mentions(r"resol\w+|beschluss|besluit|acuerdo", self.heading.text)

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
    padded = [_NO_LINE, *_with_roll_headings([*_with_plain_labels(lines)]), _NO_LINE]
    # A heading has at least one line beneath it.
    first_third = lines[: len(lines) // 3]
    opening = [*filter(_is_follow_up, first_third[:-1])]
    for previous, line, below in zip(padded, padded[1:], padded[2:], strict=False):
        section = NotesSection.REVIEW if line in opening else _section_started_by(line)
        in_actions = stack and stack[-1].section is NotesSection.ACTIONS
        if in_actions and line.is_short and not line.is_bullet and is_person(line.text):
            stack[-1].first = None
            yield NotesSection.ACTIONS, line
            continue
        while stack and stack[-1].ends_at(line, below):
            stack.pop()
        if section is not None:
            stack = [outer for outer in stack if line.level or outer.heading.level]
            in_list = previous.is_bullet and previous.is_numbered == line.is_numbered
            stack.append(
                _OpenSection(section, line, in_list and not line.text.endswith(":"))
            )
            yield section, None
        elif stack and stack[-1].has_task(line):
            stack[-1].add_line(line)
            yield stack[-1].section, line
        elif labelled := list(_inline_attendance(line)):
            yield from labelled
            kind, names = labelled[-1]
            heading = replace(line, text=names.text, label=names.label)
            stack = [outer for outer in stack if not outer.heading.label]
            if not names.text:  # the list starts on the next line
                heading = line
            stack.append(_OpenSection(kind, heading, in_list=False))
        elif stack and stack[-1].section is NotesSection.ABSENT:
            stack[-1].add_line(line)
            heading = stack[-1].heading
            yield (
                NotesSection.ABSENT,
                replace(line, heading=heading.label or heading.text),
            )
        else:
            if stack:
                stack[-1].add_line(line)
            yield (stack[-1].section if stack else NotesSection.OTHER), line


def _is_follow_up(line: NotesLine) -> bool:
    """Whether a line is "Follow up", which is a review if it precedes the topics."""
    return mentions(r"^(?:\d\W+)?follow.up(?=:?$)", line.text)


def _with_plain_labels(lines: Sequence[NotesLine]) -> Iterator[NotesLine]:
    """Reduce any label about presence to "Present:" or "Absent:", until business."""
    has_list = False
    remaining = _OPENING_LINES
    for at, (line, below) in enumerate(pairwise([*lines, _NO_LINE])):
        if mentions(_RECAP_TASKS, line.text):
            yield from lines[at:]
            return
        first, *others = line.cells or [line.text]
        following = NotesLine(text=others[0]) if others else below
        # Within a list, "Anna Berg absent" is an entry.
        is_label = not has_list or ":" in first or line.is_title
        if section_of(first) in ATTENDANCE or any(_inline_attendance(line)):
            has_list = True
        elif is_label and (text := rolls.with_plain_label(first, following)):
            has_list = True
            cells = (*text.split(": ", 1), *others) if others else ()
            yield replace(line, text=" | ".join(cells) or text, cells=cells)
            continue
        elif not rolls.has_names(line):
            remaining -= 1
            is_topic = has_list and (line.is_title or line.is_numbered)
            if is_topic or not remaining or mentions(_BUSINESS, line.text):
                yield from lines[at:]
                return
        yield line


def _with_roll_headings(lines: Sequence[NotesLine]) -> Iterator[NotesLine]:
    """Read "Members:" or "Staff" above the opening names as "Members present"."""
    opening = lines[:_OPENING_LINES]
    kinds = [section_of(line.text.partition(":")[0]) for line in opening]
    seen = set()
    for at, line in enumerate(opening):
        label, colon, names = line.text.partition(":")
        if mentions(f"^{vocabulary.ROLL}$", label.strip()):
            below = "".join(other.text for other in lines[at + 1 : at + 2])
            # It is a subheading straight under "Absent", or when it comes again. Before
            # a list of those present, it names everyone who belongs to the body.
            is_first = not ATTENDANCE.intersection(kinds[:at]) and not any(
                mentions("present|attendees", other.text[:20]) for other in opening[at:]
            )
            is_resumed = NotesSection.ABSENT in kinds[max(0, at - 3) : max(0, at - 1)]
            is_new = label not in seen and (is_first or is_resumed)
            seen.add(label)
            if is_new and attendees.lists_people(names or below):
                yield replace(line, text=f"{label} present{colon}{names}")
                continue
        yield line
    yield from lines[_OPENING_LINES:]


def _section_started_by(line: NotesLine) -> NotesSection | None:
    """Return the section that a line is the heading of."""
    if sum(map(bool, line.cells)) > 1 or line.checked is False:
        return None
    if status_of(line.text) and not line.level:  # "Action completed"
        is_heading = line.follows_blank and mentions("^new(?=:?$)", line.text)
        return NotesSection.LIKELY_ACTIONS if is_heading else None
    section = section_of(line.text)
    if section is None and line.is_title and mentions(r"^task \d+\.\d+", line.text):
        return NotesSection.OTHER  # "Task 2.1: Develop the survey"
    if section is None and line.is_title and line.text.count(" ") < _MAX_TOPIC_WORDS:
        title = _without_numbered_tasks(line.text)
        is_likely = pattern(rf"\b{vocabulary.ACTION_LIST}\b(?!.*: .)").search(title)
        is_earlier = pattern(rf"\b{vocabulary.EARLIER}\b").search(title)
        return NotesSection.LIKELY_ACTIONS if is_likely and not is_earlier else None
    if line.is_bullet and not (line.is_numbered or line.is_title):
        # Among list items these words are more often an item than a heading.
        is_item = section in _AMBIGUOUS_HEADINGS and line.indent
        return None if is_item else section
    return section


def _inline_attendance(line: NotesLine) -> Iterator[tuple[NotesSection, NotesLine]]:
    """Yield the names after "Present:" and the like, also from the cells of a row."""
    cells = [cell for cell in line.cells if cell]
    if cells[1:] and (section := section_of(cells[0])) and section in ATTENDANCE:
        is_header = mentions(
            f"^(?:{vocabulary.NAME}|{vocabulary.ORGANISATION})", cells[1]
        )
        if not (is_header or section_of(cells[1])):
            others = (*cells[1:],) if cells[2:] else ()
            yield section, NotesLine(text=cells[1], label=cells[0], cells=others)
        return
    for cell in cells or [line.text]:
        for text in _split_lists(cell):
            label, *rest = re.split(r" ?[:;]-? ?| [-\u2013\u2014] ", text, maxsplit=1)
            section = section_of(label) if rest else None
            if section and section in ATTENDANCE:
                yield section, NotesLine(text=rest[0].strip(), label=label)


def _split_lists(text: str) -> list[str]:
    """Split "Held in Porto. Present: Anna, Piet. Excused: Jon" before each label."""
    if ":" not in text:  # "Present Anna Berg, Piet Smit"
        label, _, names = text.removeprefix("Those ").partition(" ")
        is_label = section_of(label) in ATTENDANCE and "," in names
        is_list = is_label and names[0].isupper() and attendees.lists_people(names)
        return [f"{label}: {names}" if is_list else text]
    is_list = section_of(text.partition(":")[0]) in ATTENDANCE
    # Only the opening sentence runs on into a list. "Roll call:" also records votes.
    is_opening = mentions(_OPENING, text) and not mentions(_BUSINESS, text)
    if not (is_list or is_opening):
        return [text]
    starts = [0]
    for match in pattern(_LIST_LABEL).finditer(fold_aligned(text)):
        is_own = is_list and match.start() < text.index(":")
        if not is_own and (is_list or text[match.start()].isupper()):
            starts.append(match.start())
    return [text[start:end] for start, end in pairwise([*starts, len(text)])]

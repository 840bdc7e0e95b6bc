"""The places in a minutes template, or in a copy of Convenor's own minutes.

They are recognised by their words alone, since word processors change the styles.
"""

import html
import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from enum import Enum, auto

from bot.domain.minutes.notes.lines import DELETED, NotesLine, read_row, split_lines
from bot.domain.minutes.notes.models import MAX_ITEM_LENGTH
from bot.domain.minutes.notes.tables import read_header

# Templates that have been handed out contain these words, so they never change.
ATTENDANCE_COLUMNS = ("Cluster", "Replied", "Present", "Apologies")
APPROVAL_COLUMNS = ("For approval", "Approved?")
ACTION_COLUMNS = ("No.", "Action", "Who", "Due", "Status")
COMMENT = "Comment"
FINISHED_COLUMNS = ("Finished", "By", "On")
REPLIES = ("Will attend", "Maybe", "Can't attend", "No reply")
ATTENDANCE = "Attendance"
APPROVALS = "Approvals"
ACTIONS = "Action list"
FINISHED = "Finished since the last meeting"
OTHER_BUSINESS = "Any other business"
DISCUSSION = "Discussion"
UNAPPROVED = "Draft, not yet approved"
PROPOSED = " (proposed)"
NO_CLUSTER = " (no cluster)"
FURTHER_ACTIONS = "Further actions appear under their agenda items."
NOTHING_RECORDED = "Nothing was recorded under this item."
SEE_ACTIONS = "See the action list below."
APPROVED_MINUTES = "This meeting approved the minutes of {}."
NEXT_MEETING = "The next meeting is on {}."
HINTS = {
    "": "[Fill in what applies, then send this file to Convenor in Slack.]",
    ATTENDANCE: "[Put an X under Present or Apologies. Add a row for anyone else.]",
    FINISHED: "[These have been finished, so there is nothing to fill in.]",
    APPROVALS: "[Write Yes or No.]",
    ACTIONS: (
        "[Under Status, write Done or Dropped, or Done and the names of the clusters "
        "that have finished. Overwrite Who or Due to change them.]"
    ),
}
OUTCOME_HINT = (
    "[Whatever follows Decision or Action is recorded as one. If there is none, leave "
    "the line empty. For an action, write who will do what by when.]"
)
_STAMP_FORMAT = "[Prepared %Y-%m-%d %H:%M:%S UTC]"

_STAMP = re.compile(r"\[Prepared [\d: -]{19} UTC\]")
_OWN_WORDS = "|".join(
    map(re.escape, (*HINTS.values(), OUTCOME_HINT, FURTHER_ACTIONS, NOTHING_RECORDED))
)
_HINT = re.compile(rf"[*_]?(?:{_OWN_WORDS}|{_STAMP.pattern})[*_]?")
_BRACKET = re.compile(r"\\(?=[\[\]])")
_COLUMNS = re.compile(r"\bReplied[\s|*]{1,20}Present[\s|*]{1,20}Apologies\b")
_OWN_MINUTES = re.compile(
    r"\W{0,9}Minutes of M-\d+: .+\n+.+, \d\d? \w+ \d{4}\b.*\n+(?:.+\n+){0,2}"
    rf"\W{{0,9}}(?:Present|## .+|{UNAPPROVED}|Approved on .{{1,20}})\W{{0,9}}\n"
)
_TITLE = re.compile(
    r"Minutes of M-\d+: |Date: \d\d? \w+ \d{4}$|.+, \d\d? \w+ \d{4}(?:\.$|, \d)"
    f"|{UNAPPROVED}$|Approved on .{{1,20}}$"
)
# What printing adds: "(A-7)" after an entry, a remark on an owner, and some sentences.
_PRINTED = re.compile(
    r" \(\**[DA]-\d+(?:\**(?:,| to)(?:[^()]|\([^()]*\)){0,300})?\**\)|"
    rf"{re.escape(NO_CLUSTER)}(?= ?[|\t]|, | and )|"
    rf"{APPROVED_MINUTES.format('M-[0-9]+')}|"
    rf"\*?{SEE_ACTIONS}\*?|" + NEXT_MEETING.format(r"\d\d? \w+ \d{4}")
)
_NUMBERED = re.compile(r"(?m)^\W{0,9}Decision:.* \(D-\d+\)$")
_FINAL_TABLE = re.compile(r"\W{1,9}".join((ACTIONS, *ACTION_COLUMNS)))
# As earlier releases printed that number: "(recorded as A-7, due 3 May)".
_NUMBER_TAG = re.compile(r" \(recorded as \**[DA]-\d(?:[^()]|\([^()]*\)){0,300}\)")
# And the date that a new row was given: "| soon (recorded as 3 May 2027) |".
_DATE_TAG = re.compile(r"(?<=[|\t])[^|\t]{1,200} \(recorded as (\d\d? \w+ \d{4})\)")
APOLOGIES = re.compile(r"Apologies: (.+)\.")
_TITLE_LINES = 3
# In words. After "We agreed to:", each list item is a decision of its own.
_MIN_INTRODUCTION = 4
_ITEM = re.compile(r"(?i)[\s#*]*item \d{1,3}[a-z]?\b")
_NOTES_LABEL = re.compile(r"^[\s*#]*Notes\**:\**")
_MARKER = re.compile(r"(?i)(?:(decision)|action(?: point| item)?)s?(?: \d\d?)? ?:")
_SECOND_MARKER = re.compile(r"(?<=\S) +(?=\**(?:Decision|Action|DECISION|ACTION)\**:)")
# These end the entries under a label, since people add them below the last item.
_OTHER_LABEL = re.compile(
    r"(?i)(?:notes?|comments?|discussion|aob|present|apologies|guests?) ?:"
    r"|(?:date of )?next (?:sig )?meeting ?:"
    r"|(?:the )?(?:meeting|call) (?:was )?(?:closed|ended)"
    r"|(?:minutes|notes)(?: \w+)? by"
)
# A line break between these words is inside a sentence.
_BROKEN_SENTENCE = re.compile(
    r"(?:,| (?:an?|the|to|of|for|at|by|with|and|or|be|will|that|from))\n"
    r"|[^.]\n(?:and|but|only|if|unless|provided|by|until|with|which|because) "
)
_PREFIX = re.compile(r"[\W\d]*")


class Place(Enum):
    """What a line is. A ``LABEL`` is a heading that says nothing by itself."""

    TITLE = auto()
    LABEL = auto()
    HEADING = auto()
    HEADER = auto()
    ATTENDANCE = auto()
    APPROVAL = auto()
    ROW = auto()
    FINISHED = auto()
    DECISION = auto()
    ACTION = auto()
    PROSE = auto()


ENTRIES = {Place.DECISION, Place.ACTION}
_TABLES = {
    ATTENDANCE_COLUMNS[2:]: Place.ATTENDANCE,
    APPROVAL_COLUMNS[:1]: Place.APPROVAL,
    FINISHED_COLUMNS[:2]: Place.FINISHED,
}
# The headings of the template and of Convenor's minutes, and the lists beneath them.
_LABELS = dict.fromkeys(
    (ATTENDANCE, APPROVALS, ACTIONS, FINISHED, OTHER_BUSINESS, DISCUSSION, "Notes"),
    Place.PROSE,
) | {
    "Present": Place.ATTENDANCE,
    "Agenda": Place.PROSE,
    "Decisions": Place.DECISION,
    "Actions": Place.ACTION,
    "Completed since the last meeting": Place.FINISHED,
}


@dataclass(frozen=True, slots=True)
class PlacedLine:
    """A line as written, its text without a marker, and its cells by column."""

    place: Place
    raw: str
    text: str
    cells: Mapping[str, str] = field(default_factory=dict)
    is_struck: bool = False


def is_template(text: str) -> bool:
    """Whether a text was written in a template, or over Convenor's own minutes."""
    text = _BRACKET.sub("", text)
    has_own_words = any(each.search(text) for each in (_HINT, _COLUMNS, _NUMBER_TAG))
    return has_own_words or _is_copy(text)


def _is_copy(text: str) -> bool:
    """Whether a text has the start or the end of Convenor's own minutes."""
    return is_printed(text) or bool(
        _FINAL_TABLE.search(text) and _NUMBERED.search(text)
    )


def is_printed(text: str) -> bool:
    """Whether a text starts like Convenor's own minutes, rather than its template."""
    return bool(_OWN_MINUTES.match(_BRACKET.sub("", text)))


def introduction(moment: datetime | None) -> str:
    """Return the line that marks a text as a template that was made at this moment."""
    stamp = moment.astimezone(UTC).strftime(_STAMP_FORMAT) if moment else ""
    return f"{HINTS['']} {stamp}"


def prepared_at(text: str) -> datetime | None:
    """Return when a template was made, unless that line has been deleted."""
    with suppress(ValueError):
        if stamp := _STAMP.search(_BRACKET.sub("", text)):
            return datetime.strptime(stamp[0], _STAMP_FORMAT).replace(tzinfo=UTC)
    return None


def placed_lines(text: str) -> Iterator[PlacedLine]:
    """Yield each line with its place, without the hints and the empty rows."""
    lines: list[PlacedLine] = []
    for line in _placed_lines(_PRINTED.sub("", text) if _is_copy(text) else text):
        if lines and _continues(lines[-1], line):
            start = lines.pop()
            whole = f"{start.text} {line.text}"
            lines.append(replace(start, raw=f"{start.raw} {line.text}", text=whole))
        elif lines and _is_point_of(lines[-1], line):
            start = lines.pop()
            whole = f"{start.text}{'' if start.text.endswith(':') else ';'} {line.text}"
            lines.append(replace(start, raw=f"{start.raw}\n{line.raw}", text=whole))
        elif line.text or line.place is not Place.PROSE:
            lines.append(line)
    return iter(lines)


def _is_point_of(entry: PlacedLine, line: PlacedLine) -> bool:
    """Whether a list item completes a decision such as "It has three parts:"."""
    is_pair = entry.place is line.place is Place.DECISION and not line.is_struck
    is_point = is_pair and read_row(line.raw).is_bullet
    is_introduction = entry.raw.partition("\n")[0].rstrip().endswith(":")
    is_introduction &= len(entry.text.split()) >= _MIN_INTRODUCTION
    return is_point and is_introduction and len(entry.text) < MAX_ITEM_LENGTH


def _continues(entry: PlacedLine, line: PlacedLine) -> bool:
    is_plain = line.raw.strip() == line.text and not entry.text[MAX_ITEM_LENGTH:]
    if not (entry.place in ENTRIES and line.place is entry.place and is_plain):
        return False
    return bool(_BROKEN_SENTENCE.search(f"{entry.text}\n{line.text}"))


def _placed_lines(text: str) -> Iterator[PlacedLine]:
    text = _BRACKET.sub("", text)
    # In saved minutes each entry has its own label, and the notes have none.
    has_labels = OUTCOME_HINT in text or bool(_COLUMNS.search(text))
    table = Place.PROSE
    columns: Sequence[str] = ()
    listed = Place.PROSE
    for index, (raw, line) in enumerate(_lines(text)):
        if line.cells and (header := _header(line.cells)):
            table, columns = header
            listed = Place.PROSE
            yield PlacedLine(Place.HEADER, raw, line.text)
        elif line.cells and columns:
            cells = _by_column(columns, line.cells)
            yield PlacedLine(table, raw, line.text, cells, line.is_struck)
        elif index < _TITLE_LINES and _TITLE.match(line.text):
            yield PlacedLine(Place.TITLE, raw, line.text)
        elif not line.text or (
            listed in ENTRIES and _OTHER_LABEL.match(line.text) and not line.level
        ):
            listed = Place.PROSE
            yield PlacedLine(Place.PROSE, raw, line.text)
        else:
            placed = _paragraph(raw, line, listed)
            if has_labels and listed in ENTRIES and placed.place is Place.PROSE:
                placed = replace(placed, place=listed)
            placed = _without_struck_words(placed)
            listed = _place_below(placed, line, listed, has_labels=has_labels)
            if placed.place is not Place.PROSE:
                columns = ()
            yield placed


def _without_struck_words(line: PlacedLine) -> PlacedLine:
    """Return the rest of an entry in which only some words are struck through."""
    if not (line.is_struck and line.place in ENTRIES):
        return line
    kept = read_row(DELETED.sub("", line.raw)).text
    if marker := _MARKER.match(kept):
        kept = kept[marker.end() :].strip()
    return PlacedLine(line.place, line.raw, kept) if kept.strip(".") else line


def _place_below(
    placed: PlacedLine, line: NotesLine, listed: Place, *, has_labels: bool
) -> Place:
    """Return the place of the unlabelled entries that follow a paragraph."""
    if placed.place is Place.LABEL:
        return _LABELS.get(line.text, Place.PROSE)
    if not placed.text or (has_labels and placed.place in ENTRIES):
        return placed.place
    return (
        listed if line.is_bullet and placed.place is not Place.HEADING else Place.PROSE
    )


def _lines(text: str) -> Iterator[tuple[str, NotesLine]]:
    """Yield each line as written and as read; the label "Notes:" is an empty one."""
    for whole in split_lines(_HINT.sub("", text)):
        if _NOTES_LABEL.match(whole):
            yield "", NotesLine(text="")
        raw = _NOTES_LABEL.sub("", _NUMBER_TAG.sub("", whole))
        raw = _DATE_TAG.sub(r" \1", raw)
        parts = [raw]
        if _MARKER.search(raw) and not read_row(raw).cells[2:]:
            first, *rest = _SECOND_MARKER.split(raw.replace("\t", " ").lstrip("#"))
            if rest and _PREFIX.fullmatch(first):  # only a bullet or a number
                first = f"{first} {rest.pop(0)}"
            parts = [first, *rest]
        for part in parts:
            line = read_row(part)
            cells = tuple(map(_decoded, line.cells))
            line = replace(line, text=_decoded(line.text), cells=cells)
            if line.text.strip("|-: "):
                yield _decoded(part.replace("&#124;", "/")), line


def _decoded(text: str) -> str:
    """Decode the character references in Convenor's Markdown."""
    return re.sub(r"&#?\w{2,6};", lambda match: html.unescape(match[0]), text)


def _header(cells: Sequence[str]) -> tuple[Place, Sequence[str]] | None:
    """Return the kind of table that a row heads, and the names of its columns."""
    for names, place in _TABLES.items():
        if set(names) <= set(cells):
            return place, cells
    known = read_header(cells)
    if "action" in known and "owner" in known:
        by_index = {index: name for name, index in known.items()}
        return Place.ROW, [by_index.get(at, cell) for at, cell in enumerate(cells)]
    return None


def _by_column(columns: Sequence[str], cells: Sequence[str]) -> dict[str, str]:
    named = dict.fromkeys(columns, "") | dict(zip(columns, cells, strict=False))
    if extra := " ".join(cells[len(columns) :]).strip():
        named["extra"] = extra
    return named


def _paragraph(raw: str, line: NotesLine, listed: Place) -> PlacedLine:
    text = line.text
    place = Place.PROSE
    if marker := _MARKER.match(text):
        place = Place.DECISION if marker[1] else Place.ACTION
        text = text[marker.end() :].strip()
    elif _ITEM.match(raw) and not text.endswith("."):
        place = Place.LABEL if text.endswith(PROPOSED) else Place.HEADING
    elif text in _LABELS and not line.is_bullet:
        place = Place.LABEL
    elif line.level:
        place = Place.HEADING
    elif line.is_bullet and not line.is_numbered:  # a numbered line may be a heading
        place = listed
    elif listed is Place.ATTENDANCE and APOLOGIES.fullmatch(text):
        place = Place.ATTENDANCE
    return PlacedLine(place, raw, text, is_struck="~~" in raw)

"""Parse the lists of attendees and absentees in meeting notes."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import chain, islice, pairwise, repeat

from bot.domain.common.capitals import NAME_OR_INITIAL
from bot.domain.common.folding import fold_aligned
from bot.domain.common.personal_data.person_names import initials
from bot.domain.minutes.notes import signals, vocabulary
from bot.domain.minutes.notes.lines import NotesLine
from bot.domain.minutes.notes.models import MAX_ITEM_LENGTH, Attendee
from bot.domain.minutes.notes.participants import attendees, rolls
from bot.domain.minutes.notes.participants.absences import split_absences
from bot.domain.minutes.notes.participants.attendees import (
    ADDRESS,
    ENTRY,
    MAX_LIST_LENGTH,
    parse_attendee,
    parse_list,
)
from bot.domain.minutes.notes.prose import split_statements
from bot.domain.minutes.notes.sections import (
    ATTENDANCE,
    NotesSection,
    SectionLine,
    section_of,
)
from bot.domain.minutes.notes.vocabulary import mentions, pattern

MAX_ATTENDEES = 500
_MAX_MENTIONS = 4 * MAX_ATTENDEES
_HEAD_LINES = 30
_PERSON_AND_ORGANISATION = 2
_INITIALS = re.compile(r"\(?([A-Z]{2,3})[):] (?=[A-Z])")
# The two lines of a cell, run together.
_TWO_NAMES = re.compile(r"^(?!Mrs|Cllr)([A-Z]\w{2,} [A-Z]\w+) ([A-Z]\w+ [A-Z]\w+)$")
_GROUP = re.compile(r"([^:,()]{2,50}): ([^(].*)")
# Five words in lower case, outside brackets.
_CLAUSE = re.compile(r"(?: [a-z]+){5}(?![^()]{0,150}\))")
_UNMARKED = frozenset({"", "-", "N", "A", "No"})
_WITH_ADDRESS = re.compile(r"^([A-ZÀ-Þ-]{2,}), ([\w-]+), \d.*")
_SEVERAL = "(?=.* (?:and|und|et|en|y) |[^,]*,[^,]*,)"
_NEXT_CLAUSE = "(?:,? (?:and|but|while)|,) "
_REASON = (
    r"(?: (?:because|due to|owing to|(?:as |since )?(?:s?he|they))\b.*| \(.*|, .*)?"
)
_WERE_ABSENT = vocabulary.WERE_ABSENT + _REASON
_HOW_OR_WHEN = (
    r"(?: (?:today|this (?:morning|afternoon|time)|online|remotely|in person|too"
    r"|(?:\w+ minutes |a bit )?late"
    r"|as well|with (?:me|us)|(?:via|by|on) (?:phone|teams|zoom|video)"
    r"|(?<=ed in )from \w+)){,2}"
)
_WERE_PRESENT = f"(?:also )?{vocabulary.WERE_PRESENT}{_HOW_OR_WHEN}"
_THEN_PRESENT = f"{_NEXT_CLAUSE}[^;]+? {_WERE_PRESENT}"
_THEN_ABSENT = f"{_NEXT_CLAUSE}.+ {_WERE_ABSENT}"
_AND_ME = ",? (?:plus|and|as well as) (?:me|myself)"
_JOINS_NAMES = "|".join(("and|und|et|en|y|of|from", *sorted(vocabulary.NAME_PARTICLES)))
# Any other word in lower case directly after a name is taken for a verb, too.
_VERB = (
    rf" (?=[a-z])(?:were|was|are|is|had|{signals.PAST})\b"
    rf"|\b{NAME_OR_INITIAL} (?!(?:{_JOINS_NAMES})\b)[a-z]"
)
_EARLIER_CLAUSE = re.compile(rf"^.*(?:{_VERB})(?![^()]*\)).*?{_NEXT_CLAUSE}")
_NAMES_THEN_ABSENT = rf"(?:.+; |.+ (?:noted|said) that )?(.+?) {_WERE_ABSENT}\.?"
_WHEN = r"(?: today| yesterday| on [\w ]{3,20})?"
_AFTER_MEETING = rf".{{0,80}} (?:meeting|call){_WHEN} \("
_AFTER_TITLE = (
    rf"(?:sig )?(?:meeting|call|notes)(?: of| on)? (?:{signals.DAY})(?: \d{{4}})?"
    r"(?: [-\u2013\u2014]|,? with) "
)
_AFTER_THANKS = rf".{{0,20}}thank.{{0,20}} for (?:joining|coming|attending){_WHEN} \("
_SMALL_GROUP = r".{0,120}(?:(?:,|was|were) (?:only|just) |(?:group|round) today \()"
_SENTENCES = (
    (NotesSection.PRESENT, rf"(?:.{{0,80}}[,;] )?{vocabulary.PRESENT_WERE}:? (.+)"),
    (
        NotesSection.PRESENT,
        (
            rf"{_SEVERAL}(.+?) {_WERE_PRESENT}(?:{_THEN_PRESENT})?"
            rf"(?:(?:{_AND_ME}|{_THEN_ABSENT})?\.?|; .+)"
        ),
    ),
    (
        NotesSection.PRESENT,
        (
            rf".+? {_WERE_PRESENT}{_NEXT_CLAUSE}(.+?) {_WERE_PRESENT}"
            rf"(?:{_THEN_ABSENT})?\.?"
        ),
    ),
    (NotesSection.PRESENT, rf"{_SMALL_GROUP}(.+,.+ and me|me, .+)\)?\.?"),
    (NotesSection.PRESENT, r".{0,120}? with (.+) (?:present|in attendance)\.?"),
    (NotesSection.PRESENT, rf"{_AFTER_MEETING}((?:[^,;()]+, ){{2,}}[^;()]+).*"),
    (NotesSection.PRESENT, rf"{_AFTER_TITLE}((?:[^,;()]+, ){{2,}}[^;()]+)"),
    (NotesSection.PRESENT, rf"{_AFTER_THANKS}([^,;()]+, [^;()]+)\).*"),
    (NotesSection.ABSENT, rf"{_AFTER_MEETING}[^;()]+; ([^;()]+?) {_WERE_ABSENT}\).*"),
    (NotesSection.PRESENT, r"(.+?),? (?:(?:was )?in|took) the chair\.?"),
    (NotesSection.PRESENT, r"(.+?) joined (?:the meeting )?(?:at|for) item \d+\.?"),
    (NotesSection.ABSENT, rf"{vocabulary.ABSENT_WERE}:? (.+)"),
    (NotesSection.ABSENT, rf".+ except (?:for )?(.+), who {_WERE_ABSENT}\.?"),
    (NotesSection.ABSENT, _NAMES_THEN_ABSENT),
)
Attendees = tuple[Attendee, ...]


def read_attendance(
    lines: Sequence[SectionLine], author: str = ""
) -> tuple[Attendees, Attendees]:
    """Return who was present, and who was absent. ``author`` is who "me" stands for."""
    lists: dict[NotesSection, list[Attendee]] = {section: [] for section in ATTENDANCE}
    for section, person in islice(_listed(_unwrapped(lines)), _MAX_MENTIONS):
        is_absent = mentions(rf"^{vocabulary.ABSENT}", person.organisation)
        lists[NotesSection.ABSENT if is_absent else section].append(person)
    named = list(_with_author(lists[NotesSection.PRESENT], author))
    # "Chair: AB" is the Anna Berg who is listed too.
    short = {letters.upper() for person in named for letters in initials(person.name)}
    # A letterhead names the chair even if she sent her apologies.
    excused = {p.name for p in lists[NotesSection.ABSENT] if " " in p.name}
    skipped = short | excused
    present = (person for person in named if person.name not in skipped)
    return unique(present), unique(lists[NotesSection.ABSENT])


def _unwrapped(lines: Iterable[SectionLine]) -> list[SectionLine]:
    """Join the lines of a list that is wrapped in the middle of a name."""
    joined: list[SectionLine] = []
    for section, line in lines:
        before, last = joined[-1] if joined else (None, None)
        if section in ATTENDANCE and section is before and line and last:
            is_plain = not (line.label or line.is_bullet or line.cells)
            if is_plain and attendees.ends_inside_name(last.text):
                joined[-1] = section, replace(last, text=f"{last.text} {line.text}")
                continue
        joined.append((section, line))
    return joined


def _listed(lines: Sequence[SectionLine]) -> Iterator[tuple[NotesSection, Attendee]]:
    """Yield everyone who is named, with the list that they are in."""
    header: list[str] = []
    # After a line of several people, "Anna Berg, Piet Smit" is two more.
    is_running = False
    is_grid = _is_grid(
        [n for s, n in lines if n and n.cells and s is NotesSection.PRESENT]
    )
    # Beside "North Bay: Anna, Piet", the person in "South Bay: Jo" is Jo.
    groups = (_GROUP.fullmatch(n.text) for s, n in lines if n and s in ATTENDANCE)
    is_grouped = any(parse_list(group[2])[1:] for group in groups if group)
    for index, (section, line) in enumerate(lines):
        if line is None or line.label or not line.cells:
            header = []
        if line is None:
            continue
        label, _, names = (" ".join(line.cells) or line.text).partition(":")
        is_chair = pattern(vocabulary.CHAIR).fullmatch(fold_aligned(label).strip())
        if index < _HEAD_LINES and is_chair:
            yield from ((NotesSection.PRESENT, person) for person in parse_list(names))
        elif _is_header(line.cells):
            header = [fold_aligned(cell) for cell in line.cells]
        elif line.cells and is_grid and section in ATTENDANCE and not header:
            cells = (_TWO_NAMES.sub(r"\1, \2", cell) for cell in _name_cells(line))
            for cell in cells:
                yield from _entries(section, parse_list(cell), _wording(line))
        elif line.cells:
            yield from _parse_table_row(section, line, header)
        else:
            is_whole = _is_whole_list(lines[max(0, index - 1) : index + 2])
            yield from _parse_text(
                section, line, is_running=is_running or is_whole, is_grouped=is_grouped
            )
            if section in ATTENDANCE:
                is_running = len(parse_list(line.text)) > _PERSON_AND_ORGANISATION


def _wording(line: NotesLine) -> str:
    return f"{line.heading} {line.label} {line.text}"


def _entries(
    section: NotesSection, people: Iterable[Attendee], wording: str
) -> Iterator[tuple[NotesSection, Attendee]]:
    """Yield people with their list, as excused only if the wording says so."""
    is_excused = mentions(vocabulary.EXCUSED, wording)
    return ((section, replace(person, is_excused=is_excused)) for person in people)


def _is_grid(rows: Sequence[NotesLine]) -> bool:
    """Whether every column has people, rather than people and their organisations.

    "Blue Valley" looks like a name too, so two columns need another sign: "Present:"
    beside them, "(Chair)" or an initial in the second, or a last row that is not full.
    """
    filled = [_name_cells(row) for row in rows[:MAX_ATTENDEES]]
    others = [cell for row in filled for cell in row[1:]]
    if not others or len(set(others)) < len(others):
        return False
    for cell in (cell for row in filled for cell in row):
        name = cell.partition("(")[0]
        if not attendees.lists_people(name) or mentions(vocabulary.INSTITUTION, name):
            return False
    has_sign = bool(rows[0].label) or any(
        re.search(r"\(|^[A-Z]\b", cell) for cell in others
    )
    return (
        has_sign or len(filled[-1]) != _PERSON_AND_ORGANISATION or bool(filled[0][2:])
    )


def _name_cells(row: NotesLine) -> list[str]:
    """Return the filled cells, without the initials in "| Anna Berg | AB |"."""
    return [
        cell
        for before, cell in pairwise(("", *row.cells))
        if cell and not (re.fullmatch("[A-Z]{2,3}", cell) and cell[0] == before[:1])
    ]


def _is_whole_list(around: Sequence[SectionLine]) -> bool:
    """Whether the middle line is the only one under its heading, with full names."""
    entries = [
        n for section, n in around if section in ATTENDANCE and n and not n.label
    ]
    return len(entries) == 1 and all(" " in p.name for p in parse_list(entries[0].text))


def _parse_text(
    section: NotesSection, line: NotesLine, *, is_running: bool, is_grouped: bool
) -> Iterator[tuple[NotesSection, Attendee]]:
    stated = list(_parse_sentences(line.text[:MAX_LIST_LENGTH]))
    if stated and line.label:  # "Present: Anna, Piet. Jo sent apologies."
        line = replace(line, text=split_statements(line.text)[0])
    is_list = section in ATTENDANCE and not line.text.endswith(":")
    is_group = " " not in line.text or mentions(f"{vocabulary.ROLL}$", line.text)
    is_word = line.is_title and not line.is_bullet and is_group
    is_subheading = (line.level or is_word) and not rolls.is_emphasised_name(line)
    if is_list and (line.label or not (stated or is_subheading)):
        kind = NotesSection.ABSENT if line.checked is False else section
        is_excused = mentions(vocabulary.EXCUSED, _wording(line))
        if kind is NotesSection.PRESENT:
            text, absent = split_absences(line.text)
            line = replace(line, text=text)
            yield from ((NotesSection.ABSENT, person) for person in absent)
        has_clause = _CLAUSE.search(line.text[:MAX_LIST_LENGTH])
        for person in _parse_line(line, is_running=is_running, is_grouped=is_grouped):
            # "anna" may be a nickname, unlike "thanked them" or a word in a sentence.
            is_phrase = has_clause or (" " in person.name and not line.text.islower())
            if not (person.name.islower() and is_phrase and person.name[0] != "@"):
                yield kind, replace(person, is_excused=is_excused)
    yield from stated


def _is_header(cells: Sequence[str]) -> bool:
    has_names = any(pattern(vocabulary.NAME).fullmatch(fold_aligned(c)) for c in cells)
    has_lists = sum(section_of(cell) in ATTENDANCE for cell in cells) > 1
    # "| Jo Doe | Excused | Excused |" is one person at two roll calls.
    return has_names or (has_lists and not attendees.lists_people(cells[0]))


def _parse_table_row(
    section: NotesSection, row: NotesLine, header: Sequence[str]
) -> Iterator[tuple[NotesSection, Attendee]]:
    """Read a row. Columns "Present" and "Apologies" hold either names or marks."""
    cells = row.cells
    wording = _wording(row)
    columns = [
        (kind, title, cell)
        for title, cell in zip(header, cells, strict=False)
        if (kind := section_of(title))
        and kind in ATTENDANCE
        and not pattern(vocabulary.NAME).fullmatch(title)
    ]
    if any(attendees.lists_people(cell) for _, _, cell in columns):
        for kind, title, cell in columns:
            yield from _entries(kind, parse_list(cell), title)
        return
    if columns:
        marked = (column for column in columns if column[2] not in _UNMARKED)
        section, title, _ = next(marked, (NotesSection.ABSENT, "", ""))
        wording = f"{title} {row.text}"
    if section in ATTENDANCE:
        if any(map(_says_absent, chain(header, repeat("")), cells, strict=False)):
            section = NotesSection.ABSENT
        yield from _entries(section, _parse_row(cells, header), wording)


def _says_absent(title: str, cell: str) -> bool:
    """Whether a cell marks an absence. "No" under "Paid" does not."""
    topics = rf"{vocabulary.PRESENT}|{vocabulary.STATUS}|here|\d+"
    is_roll = not title or mentions(topics, title)
    source = vocabulary.NOT_THERE if is_roll else vocabulary.ABSENT
    return bool(pattern(source).fullmatch(fold_aligned(cell)))


def unique(attendees: Iterable[Attendee]) -> Attendees:
    """Remove duplicates, but keep namesakes from different organisations."""
    by_name: dict[str, list[Attendee]] = {}
    for person in attendees:
        same = by_name.setdefault(fold_aligned(person.name), [])
        is_namesake = (
            " " not in person.name and person.organisation and person not in same
        )
        if not same or (is_namesake and same[0].organisation):
            same.append(person)
        elif not same[0].organisation:
            same[0] = person
        if len(by_name) == MAX_ATTENDEES or len(same) == MAX_ATTENDEES:
            break
    return tuple(person for same in by_name.values() for person in same)


def _with_author(people: Iterable[Attendee], author: str) -> Iterator[Attendee]:
    """Replace "me" by the author, or leave it out if the author is unknown."""
    for person in people:
        if not pattern(vocabulary.MYSELF).fullmatch(fold_aligned(person.name)):
            yield person
        elif author:
            yield Attendee(author)


def _parse_sentences(text: str) -> Iterator[tuple[NotesSection, Attendee]]:
    """Read "Present were Anna and Piet." and "Jo sent apologies."."""
    for sentence in split_statements(text):
        rest, absent = split_absences(sentence)
        # Elsewhere, "Jo was ill" may only explain why something is late.
        stated = list(_parse_sentence(rest)) if absent else []
        if any(section is NotesSection.PRESENT for section, _ in stated):
            yield from stated
            yield from ((NotesSection.ABSENT, person) for person in absent)
        else:
            yield from _parse_sentence(sentence)


def _parse_sentence(sentence: str) -> Iterator[tuple[NotesSection, Attendee]]:
    folded = fold_aligned(sentence[:MAX_ITEM_LENGTH])
    for section, source in _SENTENCES:
        if match := pattern(source).fullmatch(folded):
            names = sentence[slice(*match.span(1))]
            if source == _NAMES_THEN_ABSENT:
                names = _EARLIER_CLAUSE.sub("", names)
            people = parse_list(names)
            with_me = pattern(rf" joined me|.* with me\b|.*{_AND_ME}\.?$")
            is_present = section is NotesSection.PRESENT
            if people and is_present and with_me.match(folded, match.end(1)):
                people.append(Attendee("me"))
            if people and all(map(attendees.is_written_as_name, people)):
                yield from _entries(section, people, sentence)


def _parse_line(
    line: NotesLine, *, is_running: bool, is_grouped: bool
) -> Iterator[Attendee]:
    """Read a line of a list: "Anna Berg, THC", "THC: Anna, Piet" or just names."""
    text = ADDRESS.sub("", line.text[:MAX_LIST_LENGTH]).strip(" :,")
    text = _WITH_ADDRESS.sub(r"\2 \1", text)  # "BERG, Anna, 3 rue Haute"
    if (short := _INITIALS.match(text)) and text[short.end()] == short[1][0]:
        yield from filter(None, [parse_attendee(text[short.end() :])])
        return
    if not line.label and (group := _GROUP.fullmatch(text)):
        names = parse_list(group[2])
        if mentions(vocabulary.NOT_A_PERSON, group[1]) and not attendees.has_title(
            text
        ):
            return  # "Venue: Town Hall"
        if not names and " " in group[1]:  # "Anna Berg: Treasurer"
            names = parse_list(group[1])
        if names[1:] or " " not in group[1] or group[2].count(" ") == 1 or is_grouped:
            yield from (Attendee(n.name, n.organisation or group[1]) for n in names)
            return
    first, *others = ENTRY.findall(text) or [""]
    is_single = not line.label and " " in first and ";" not in text
    if line.is_bullet:
        is_single &= not others[2:] and not _are_people(others)
    else:
        is_single &= attendees.is_one_person(text) and not is_running
    if is_single and not ("(" in first and attendees.lists_people("".join(others))):
        yield from attendees.parse_entry(text)
    else:
        yield from parse_list(text)


def _are_people(entries: Sequence[str]) -> bool:
    """Whether several entries after a name are people, not a job and an employer."""
    other = f"{vocabulary.INSTITUTION}|{vocabulary.OFFICE}"
    return len(entries) > 1 and all(
        attendees.lists_people(entry) and not mentions(other, entry)
        for entry in entries
    )


def _parse_row(cells: Sequence[str], header: Sequence[str]) -> Iterator[Attendee]:
    """Read a row by its table's header, or else as a name and an organisation."""
    filled = [cell for cell in cells if cell[1:] and not cell.isdigit()]
    filled = [cell for cell in filled if not attendees.is_office(cell)]
    if filled[1:] and re.fullmatch("[A-Z]{2,3}", filled[0]) and not header:
        filled = [filled[1], filled[0]] if " " in filled[1] else filled
    if filled[1:] and all(mentions(f"^{vocabulary.HONORIFIC}", c) for c in filled):
        yield from parse_list("; ".join(filled))  # a list in columns
        return
    texts = iter(filled)
    names = next(texts, "")
    organisation = next(texts, "")
    for title, cell in zip(header, cells, strict=False):
        if pattern(vocabulary.NAME).fullmatch(title) and cell != names:
            organisation = names
            names = cell
    for title, cell in zip(header, cells, strict=False):
        if pattern(vocabulary.ORGANISATION).match(title):
            organisation = cell
    for person in parse_list(names):
        yield Attendee(person.name, person.organisation or organisation)

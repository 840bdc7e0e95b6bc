"""Parse the lists of attendees and absentees in meeting notes."""

import re
from collections.abc import Iterable, Iterator, Sequence

from bot.domain.common.folding import fold_aligned
from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.lines import NotesLine
from bot.domain.minutes.notes.models import MAX_ITEM_LENGTH, Attendee
from bot.domain.minutes.notes.prose import SENTENCE_END
from bot.domain.minutes.notes.sections import ATTENDANCE, NotesSection, SectionLine
from bot.domain.minutes.notes.vocabulary import pattern

MAX_ATTENDEES = 500
MAX_ENTRY_LENGTH = 150
_MAX_LIST_LENGTH = 5000
_MAX_WORDS = 6
_HEAD_LINES = 30
_ENTRY = re.compile(r"(?:\([^()]{0,150}\)|[^,])+")
_SEMICOLON = re.compile(r";(?![^()]{0,150}\))")
_AND = re.compile(r" (?:and|und|et|en|y|&) (?![^()]{0,150}\))")
_ORGANISATION = re.compile(r" ?[(\[]| [-\u2013\u2014|/] |, | ?: \(?| (?=@\S+$)")
_ADDRESS = re.compile(r"<?(?<![\w.+-])[\w.+-]++@[\w.-]+>?|https?://\S+")
_TAG = re.compile(
    r" ?\((?:guest|external|unverified|host|organi[sz]er|gast|externe?|invit\w+|chair"
    r"|minutes|notes|s?he/\w+|they/\w+|\d+ \w+)\)",
    re.IGNORECASE,
)
_INITIALS = re.compile(r"\(?([A-Z]{2,3})[):] (?=[A-Z])")
_GROUP = re.compile(r"([^:,()]{2,50}): ([^(].*)")
_SENTENCES = (
    (NotesSection.PRESENT, rf"(?:.{{0,80}}[,;] )?{vocabulary.PRESENT_WERE}:? (.+)"),
    (
        NotesSection.PRESENT,
        rf"(?=.* (?:and|und|et|en|y) )(.+?) {vocabulary.WERE_PRESENT}\.?",
    ),
    (NotesSection.ABSENT, rf"{vocabulary.ABSENT_WERE}:? (.+)"),
    (NotesSection.ABSENT, rf"(.+?) {vocabulary.WERE_ABSENT}\.?"),
)
Attendees = tuple[Attendee, ...]


def read_attendance(
    lines: Sequence[SectionLine], author: str = ""
) -> tuple[Attendees, Attendees]:
    """Return who was present, and who was absent. ``author`` is who "me" stands for."""
    lists: dict[NotesSection, list[Attendee]] = {section: [] for section in ATTENDANCE}
    header: list[str] = []
    for index, (section, line) in enumerate(lines):
        if line is None or len(lists.get(section, ())) > MAX_ATTENDEES:
            continue
        label, _, names = line.text.partition(":")
        folded = [fold_aligned(cell) for cell in line.cells]
        if index < _HEAD_LINES and pattern(vocabulary.CHAIR).fullmatch(
            fold_aligned(label).strip()
        ):
            lists[NotesSection.PRESENT] += _parse_list(names)
        elif stated := list(_parse_sentences(line.text[:_MAX_LIST_LENGTH])):
            for kind, people in stated:
                lists[kind] += people
        elif section not in ATTENDANCE or line.level or line.text.endswith(":"):
            continue
        elif any(pattern(vocabulary.NAME).fullmatch(cell) for cell in folded):
            header = folded
        else:
            is_absent = line.checked is False or any(
                pattern(vocabulary.NOT_THERE).fullmatch(cell) for cell in folded
            )
            entries = (
                _parse_row(line.cells, header) if line.cells else _parse_line(line)
            )
            lists[NotesSection.ABSENT if is_absent else section] += entries
    present: list[Attendee] = []
    for person in _with_author(lists[NotesSection.PRESENT], author):
        is_excused = pattern(vocabulary.ABSENT).fullmatch(
            fold_aligned(person.organisation)
        )
        (lists[NotesSection.ABSENT] if is_excused else present).append(person)
    return unique(present), unique(lists[NotesSection.ABSENT])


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


def parse_attendee(entry: str) -> Attendee | None:
    """Parse one name and its organisation, or return None if it is not a name."""
    entry = _TAG.sub("", _ADDRESS.sub("", entry[:MAX_ENTRY_LENGTH])).strip(" .✓")
    name, *rest = _ORGANISATION.split(entry, maxsplit=1)
    parts = name.split()
    lower = [p for p in parts if p.islower() and p not in vocabulary.NAME_PARTICLES]
    is_name = (
        0 < len(parts) <= _MAX_WORDS
        and name.lstrip("@")[:1].isalpha()
        and (len(lower) <= 1 or len(parts) == len(("first", "last")))
        and not pattern(
            rf"{vocabulary.NOTHING}|{vocabulary.NAME}|{vocabulary.ABSENT}|.*[:=_].*"
        ).fullmatch(fold_aligned(name))
    )
    organisation = re.split(r"[)\]]| / ", rest[0])[0].strip() if rest else ""
    return Attendee(name.strip(), organisation) if is_name else None


def _with_author(people: Iterable[Attendee], author: str) -> Iterator[Attendee]:
    """Replace "me" by the author, or leave it out if the author is unknown."""
    for person in people:
        if not pattern(vocabulary.MYSELF).fullmatch(fold_aligned(person.name)):
            yield person
        elif author:
            yield Attendee(author)


def _parse_sentences(text: str) -> Iterator[tuple[NotesSection, list[Attendee]]]:
    """Read "Present were Anna and Piet." and "Jo sent apologies."."""
    for sentence in SENTENCE_END.split(text):
        folded = fold_aligned(sentence[:MAX_ITEM_LENGTH])
        for section, source in _SENTENCES:
            if match := pattern(source).fullmatch(folded):
                people = _parse_list(sentence[slice(*match.span(1))])
                if people and all(map(_is_written_as_name, people)):
                    yield section, people


def _is_written_as_name(person: Attendee) -> bool:
    if pattern(vocabulary.MYSELF).fullmatch(fold_aligned(person.name)):
        return True
    first, *others = person.name.split()
    is_capitalised = all(
        word[0].isupper() or word[0] == "@" or word in vocabulary.NAME_PARTICLES
        for word in (first, *others)
    )
    return is_capitalised and fold_aligned(first) not in vocabulary.NOT_NAMES


def _parse_line(line: NotesLine) -> Iterator[Attendee]:
    """Read a line of a list: "Anna Berg, THC", "THC: Anna, Piet" or just names."""
    text = _ADDRESS.sub("", line.text[:_MAX_LIST_LENGTH]).strip(" :,")
    if (short := _INITIALS.match(text)) and text[short.end()] == short[1][0]:
        yield from filter(None, [parse_attendee(text[short.end() :])])
        return
    if not line.label and (group := _GROUP.fullmatch(text)):
        names = _parse_list(group[2])
        if names[1:] or " " not in group[1] or group[2].count(" ") == 1:
            yield from (Attendee(n.name, n.organisation or group[1]) for n in names)
            return
    first, *others = _ENTRY.findall(text) or [""]
    is_single = not line.label and " " in first and "(" not in first and ";" not in text
    if is_single and (len(others) == 1 or (line.is_bullet and others[2:] == [])):
        yield from filter(None, [parse_attendee(text)])
    else:
        yield from _parse_list(text)


def _parse_list(text: str) -> list[Attendee]:
    """Read "Anna Berg (THC), Piet and Marie"."""
    text = _ADDRESS.sub("", text[:_MAX_LIST_LENGTH])
    entries = _SEMICOLON.split(text)
    if len(entries) == 1:
        entries = _ENTRY.findall(text)
    entries[-1:] = _AND.split(entries[-1]) if entries else []
    return [person for entry in entries if (person := parse_attendee(entry))]


def _parse_row(cells: Sequence[str], header: Sequence[str]) -> Iterator[Attendee]:
    """Read a row by its table's header, or else as a name and an organisation."""
    filled = [cell for cell in cells if cell[1:] and not cell.isdigit()]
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
    for person in _parse_list(names):
        yield Attendee(person.name, person.organisation or organisation)

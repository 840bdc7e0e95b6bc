"""Find where a list of attendees starts and ends, by its names more than its layout."""

import re
from collections.abc import Sequence

from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.lines import NotesLine
from bot.domain.minutes.notes.participants import attendees
from bot.domain.minutes.notes.prose import split_statements
from bot.domain.minutes.notes.vocabulary import mentions

_MAX_LABEL_WORDS = 7
_PRESENCE = f"{vocabulary.PRESENT}|{vocabulary.TOOK_PART}"
# "Directors not in attendance", "Nicht teilgenommen"
_ABSENCE = (
    rf"{vocabulary.ABSENT}|^missing$|(?:not?|non|nicht|niet)(?: \w+)? (?:{_PRESENCE})"
)
_BRACKETED = re.compile(r"\([^()]*\)")
_WITH_INITIALS = re.compile(r"([A-Z])\w+ ([A-Z])\S+ \(\1\2\)")
_NEAR_END = (
    rf"(?=\S*(?: {vocabulary.ATTENDANCE_FILLERS})*$"
    r"| (?:at|in|for|from|with|de|du|au?|pour|vo[mn]|van|namens|por|en) "
    r"| (?:by|via|per|par) )"
)
_ANSWERS_ROLL = r"^\w+ - (?:here|present|absent)$"
# The colon in "19:30" ends no label.
_LABEL_END = re.compile(r":(?!\d)|(?i:(?<=^present)\.)")


def with_plain_label(text: str, below: NotesLine) -> str:
    """Rewrite "Cluster leads present: Anna Berg" as "Present: Anna Berg".

    Return nothing unless names follow, in the text or ``below`` it.
    """
    label, *rest = _LABEL_END.split(text[: attendees.MAX_LIST_LENGTH], maxsplit=1)
    label = _BRACKETED.sub("", split_statements(label)[-1])
    names = "".join(rest).strip()
    # Without a colon, "Anna Berg - absent" is an entry and "Jo was present." is news.
    is_heading = label.count(" ") < _MAX_LABEL_WORDS and not re.search(
        r"[,.\d]| [-\u2013\u2014] ", label
    )
    if not (rest or is_heading) or mentions(vocabulary.NOT_A_ROLL, label):
        return ""
    # Before names on the same line, "The participants chose two tools:" is no label.
    position = _NEAR_END if names else ""
    if not mentions(f"(?:{_PRESENCE}|{_ABSENCE}){position}", label.strip()):
        return ""
    if not has_names(NotesLine(text=names) if names else below):
        return ""
    if not mentions(_ABSENCE, label):
        return f"Present: {names}".strip()
    state = "Apologies" if mentions(vocabulary.EXCUSED, label) else "Absent"
    return f"{state}: {names}".strip()


def has_names(line: NotesLine) -> bool:
    """Whether a line lists people. In a bullet, a first name will do: "North: Jo"."""
    if line.level:
        return False
    if line.is_bullet and not line.is_numbered:
        person = attendees.parse_attendee(line.text.rpartition(": ")[2])
        if person and attendees.is_written_as_name(person):
            return True
    return any(map(attendees.lists_people, line.cells[:2] or [line.text]))


def is_emphasised_name(line: NotesLine) -> bool:
    """Whether a heading is only a name in bold: "Anna Berg (AB)", "Mrs Anna Berg"."""
    has_sign = _WITH_INITIALS.match(line.text) or mentions(
        f"^{vocabulary.HONORIFIC}", line.text
    )
    is_name = has_sign and attendees.lists_people(line.text)
    return bool(is_name) and line.is_title and not line.is_numbered


def continues(
    heading: NotesLine, entries: Sequence[NotesLine], line: NotesLine, below: NotesLine
) -> bool:
    """Whether a line belongs to the list under a heading, after its entries so far."""
    # "CC" in capitals may be someone's initials.
    is_copy = re.match(r"[Cc]c\b", line.text) or mentions(vocabulary.COPIES, line.text)
    if is_copy or _ranks_with(heading, line):
        return False
    if is_emphasised_name(line) or mentions(_ANSWERS_ROLL, line.text):
        return True
    if line.is_numbered and (line.is_title or not (line.is_short or has_names(line))):
        return False
    if not (entries or heading.label):
        return not line.level or has_names(below) or attendees.is_office(line.text)
    last = entries[-1] if entries else heading
    is_alike = bool(entries) and _is_like(entries[0], line, below)
    if _is_subheading(line):
        return is_alike or _heads_group(heading, line, below)
    return is_alike or _is_same_block(heading, last, line) or _adds_names(last, line)


def _is_subheading(line: NotesLine) -> bool:
    is_title = line.is_title and not line.is_bullet
    return not line.label and (is_title or attendees.is_office(line.text))


def _is_like(first: NotesLine, line: NotesLine, below: NotesLine) -> bool:
    """Whether a line is set like the first: a first name, one in bold, or a group."""
    if any(n.is_bullet or n.level or n.cells or not n.is_short for n in (first, line)):
        return False
    is_alike = first.is_bold == line.is_bold and (" " in first.text) == (
        " " in line.text
    )
    # A topic has sentences under it.
    is_listed = below.is_short and (has_names(below) or not below.is_bullet)
    is_spaced = first.follows_blank and line.follows_blank
    return (
        is_alike
        and is_listed
        and is_spaced
        and bool(attendees.parse_attendee(line.text))
    )


def _is_prose(text: str) -> bool:
    """Whether it is a sentence, mostly in lower case: "Anna, our chair, left."."""
    words = _BRACKETED.sub("", text).split()
    return text.endswith(".") and sum(map(str.islower, words)) * 3 > len(words) * 2


def _ranks_with(heading: NotesLine, line: NotesLine) -> bool:
    """Whether a line is the next heading or agenda item at the list's own level."""
    if line.level:
        return line.level <= heading.level
    is_sibling = heading.is_bullet and line.is_bullet and line.indent <= heading.indent
    return is_sibling and (line.is_numbered or not heading.is_numbered)


def _heads_group(heading: NotesLine, line: NotesLine, below: NotesLine) -> bool:
    """Whether a title such as "Landlord" has attendees under it, and is no topic."""
    if line.is_numbered:
        return False
    if attendees.is_office(line.text):
        return True
    if mentions(f"{vocabulary.NOT_A_PERSON}|{vocabulary.NOT_A_ROLL}", line.text):
        return False
    # "Spring Fair" under "Events" looks like a name, so it needs another sign.
    is_nested = 0 < heading.level < line.level
    is_entry = has_names(below) and not re.search(r"\.$| [a-z]+ [a-z]+$", below.text)
    return is_entry and (is_nested or attendees.has_title(below.text))


def _is_same_block(heading: NotesLine, last: NotesLine, line: NotesLine) -> bool:
    """Whether the layout alone makes a line the next entry, as for a nickname."""
    is_group = mentions(f"{vocabulary.ROLL}$", last.text)  # "Office staff"
    if _is_subheading(last) and (is_group or not line.is_numbered):
        return has_names(line) or line.text.isalpha()
    if line.is_bullet and last.is_bullet:
        is_new = line.follows_blank and not last.follows_blank
        is_other = is_new and (line.is_numbered or line.indent < last.indent)
        return last.is_numbered >= line.is_numbered and not is_other
    if line.is_bullet:  # under the name of a group
        return last.is_short and not (last.label or line.is_numbered)
    if line.follows_blank or (last.is_bullet and line.indent <= last.indent):
        return False
    if not heading.label:
        return True
    return not line.cells[0] if line.cells else attendees.ends_inside_name(last.text)


def _adds_names(last: NotesLine, line: NotesLine) -> bool:
    """Whether a line has more names, although it is set apart from the last one."""
    label, colon, names = line.text.partition(":")
    if line.is_numbered or line.follows_rule:
        return False
    if line.cells:  # not "| Venue | Town Hall |" or "| 1 | Spring Fair |"
        first = next(filter(None, line.cells), "")
        is_entry = attendees.is_office(first) or attendees.lists_people(first)
        has_figure = any(map(str.isdigit, line.cells))
        return is_entry and not (
            has_figure or mentions(f"item|{vocabulary.ACTION}", line.text)
        )
    if colon and mentions(f"^{vocabulary.ATTENDEE_GROUP}$", label.strip()):
        return attendees.lists_people(names) and not _is_prose(names)
    is_other_label = colon and not attendees.is_office(label)
    if is_other_label or _is_prose(line.text) or not attendees.lists_people(line.text):
        return False
    is_list = attendees.has_title(line.text) or attendees.parse_list(line.text)[1:]
    if is_list or last.cells:  # a PDF drops a last row with one name out of its table
        return True
    # After a complete list, or a gap that is new, "Spring Fair" is a heading.
    is_open = last.text.endswith((",", ";", " and", "&"))
    is_alike = last.follows_blank >= line.follows_blank and not last.is_bullet
    is_single = not attendees.parse_list(last.text)[1:] or (
        attendees.is_one_person(last.text) and not last.label
    )
    return is_open or (is_alike and is_single)

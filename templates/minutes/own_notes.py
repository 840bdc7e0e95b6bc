"""Lay out notes that were typed without the template like the rest of the minutes."""

import html
import re
from collections.abc import Collection, Iterator
from datetime import date

from bot.domain.common.folding import fold_aligned
from bot.domain.meetings import Meeting
from bot.domain.minutes.edits import attendance_of
from bot.domain.minutes.notes import vocabulary
from bot.domain.scheduling.agendas import OTHER_BUSINESS
from templates.common.text import HARD_BREAK
from templates.minutes import email_parts
from templates.minutes.markdown import editable

_NOTES = "\n## Notes\n\n"
_TITLE_WORDS = """notes minutes meeting call recap summary agenda monthly
    of for the our from on"""
_RECAP_HEADINGS = ("summary", "quick recap")
_LIST_HEADINGS = ("actions", "action items", "next steps", "decisions")
_ROLL = rf"\W*(?:{vocabulary.PRESENT}|{vocabulary.ABSENT})\W*:\W*\w.*"
# What only made sense in the agenda from which the notes were copied.
_FROM_AGENDA = re.compile(
    r"(?m)^(?:.{,40}\d:\d\d.{,40}\n)?\d+ of \d+ minutes allocated\..*\n"
    r"|^[-•] and \d+ more *\n?"
    r"|(?<=Review of actions) — .* open(?: \(\d+ overdue\))?, \d+ min"
    r"|(?<= — as circulated), \d+ min"
    r"| — [A-Z][a-z ]+, (?:[^,\n]+, )?\d+ min(?= *$)"
    r"|(?::arrows(?:_|&#95;)counterclockwise:|\U0001f504) (?=\W*carried over)"
)
_HEADING_AND_LINE = re.compile(r"\n## (.+)\n\n(.+)")
_NUMBERED = re.compile(r"\d{1,2}[.)] ")
# A recap that has lost its bullets: "Grid Fees: They rose."
_LABELLED = re.compile(r"[A-Z][\w -]{2,50}: [A-Z].*\.")
# A few words, without the punctuation of a sentence or the number of a record.
_TOPIC = re.compile(r"[^\W\d][\w'&/-]*(?: [\w'&/-]+){0,5}:?")
_SENTENCE_END = re.compile(r"\.(?: \([AD]-\d[^()]*\))?$")
_BRIEF_TOPIC = re.compile(r"[A-Z]\w+(?: \w+)?(?<!ed)(?<!done)(?<! ok)")


def with_layout(text: str, meeting: Meeting, next_day: date | None = None) -> str:
    """Drop a title, greeting and signature, move attendance up, and mark headings."""
    if _NOTES not in text:
        return _without_own_title(text, meeting, next_day)
    head, separator, notes = text.partition(_NOTES)
    attendance = attendance_of(head + separator)
    known = _title_words(head, meeting)
    notes = email_parts.without_frame(_FROM_AGENDA.sub("", notes), next_day)
    lines = notes.split("\n")
    roll = []
    while lines:
        line = fold_aligned(html.unescape(lines[0]))
        if attendance and vocabulary.pattern(_ROLL).fullmatch(line):
            roll.append(lines[0].strip())
        elif lines[0] and not (
            _is_title(line, known) or email_parts.is_courtesy(lines[0], known)
        ):
            break
        del lines[0]
    if roll:
        listed = attendance.rstrip()
        names = f"### By name\n\n{HARD_BREAK.join(roll)}"
        head = head.replace(listed, f"{listed}\n\n{names}", 1)
    if "\n##" not in notes:
        agenda = {item.title.casefold() for item in meeting.agenda}
        titles = {*agenda, *OTHER_BUSINESS, *_RECAP_HEADINGS, *_LIST_HEADINGS}
        # The very first line may be a title, but one below the attendance is not.
        lines = [*_with_headings(["", *lines] if roll else lines, titles)]
    notes = re.sub(r" *\n{2,}", "\n\n", "\n".join(lines)).strip()
    notes = email_parts.capitalised(notes)
    return head + separator + notes if notes else head


def _without_own_title(text: str, meeting: Meeting, next_day: date | None) -> str:
    """Lay out notes that have headings, if the first only names the meeting."""
    for title in _HEADING_AND_LINE.finditer(text):
        head = text[: title.start()]
        known = _title_words(head, meeting)
        name, below = (fold_aligned(html.unescape(each)) for each in title.groups())
        is_roll = vocabulary.pattern(_ROLL).fullmatch(below)
        is_repeated = _is_title(name, known) and (is_roll or _is_title(below, known))
        # A saved email has its subject as a heading.
        if is_repeated or email_parts.is_greeting(below):
            notes = text[title.start(2) :]
            if "\n## " not in notes:
                notes = re.sub(r"(?m)^#(?=##)", "", notes)
            laid_out = with_layout(head + _NOTES + notes, meeting, next_day)
            return laid_out.replace(f"{_NOTES}## ", "\n## ")
    return email_parts.without_signature(text)


def _is_title(line: str, known: set[str]) -> bool:
    """Whether a line only names or dates the meeting."""
    is_named = vocabulary.mentions(r"notes|minutes|meeting|call|recap|\d+", line)
    return is_named and _words(line) <= known and not line.startswith(("|", "#", "-"))


def _title_words(head: str, meeting: Meeting) -> set[str]:
    """Return the words that a title can have without adding a fact."""
    day = f"{meeting.starts_local:%A %a %b %d %m %-m %y}"
    title = html.unescape(head.partition("\n## ")[0])
    return _words(f"{title} {day} {_TITLE_WORDS}")


def _words(text: str) -> set[str]:
    return set(re.findall(r"\w+", fold_aligned(text)))


def _with_headings(lines: list[str], agenda: Collection[str]) -> Iterator[str]:
    plain = [_NOTES, *(editable(line).strip() for line in lines), "", ""]
    for at, line in enumerate(lines, start=1):
        below = plain[at + 1] or plain[at + 2]
        if _is_heading(plain[at], plain[at - 1], below, agenda):
            yield f"\n### {line.strip().removesuffix(':')}\n"
        elif _LABELLED.match(line):
            yield f"\n{line}"
        else:
            yield line


def _is_heading(line: str, above: str, below: str, agenda: Collection[str]) -> bool:
    """Whether a few words introduce what is below them."""
    title = _NUMBERED.sub("", line, count=1)
    is_in_list = _NUMBERED.match(above) or _NUMBERED.match(below)
    if is_in_list or not (below and _TOPIC.fullmatch(title)):
        return False
    if title != line or title.endswith(":") or title.casefold() in agenda:
        return True
    if _SENTENCE_END.search(above) and _BRIEF_TOPIC.fullmatch(title):
        return True
    is_first = above.casefold() in {"", *_RECAP_HEADINGS}
    return below.startswith("- ") or bool(is_first and _SENTENCE_END.search(below))

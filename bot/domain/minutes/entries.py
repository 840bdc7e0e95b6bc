"""The lines of the minutes that list a decision or an action under its number."""

import html
import re
from collections.abc import Collection
from typing import NamedTuple

from bot.domain.minutes.edits import notes_section, without_notes
from bot.domain.minutes.passages import Words
from bot.domain.minutes.text import normalise_spacing

_ENTRY = re.compile(r"(?m)^- \*\*([DA]-\d{1,9})(?:(?: to|,) A-\d+)*\*\* (.+)\n?")
_DETAILS = re.compile(
    r" \(((?:[^()]|\([^()]*\))*)\)(?: (?:Supersede[sd]|Dissent:) .*)?$"
)
_HEADING = re.compile(r"(?m)^## .+")
_NUMBER = re.compile(r"\d+")
_DISSENT = " Dissent: "


class Entry(NamedTuple):
    """A line, its wording as Markdown, and what follows that in brackets."""

    line: str
    markdown: str
    details: str

    @property
    def text(self) -> str:
        """The wording as plain text."""
        return html.unescape(self.markdown)

    def is_same_apart_from_remark(self, other: "Entry") -> bool:
        """Whether two lines are equal, or one only continues after the brackets."""
        shorter, longer = sorted((self.line, other.line), key=len)
        has_remark = shorter.endswith(")") and longer.startswith(shorter)
        return has_remark or shorter == longer


def read_entries(body: str) -> dict[str, Entry]:
    """Return the entries outside the notes, by reference."""
    entries = {}
    for match in _ENTRY.finditer(without_notes(body)):
        wording = match[2].strip()
        details = ""
        if found := _DETAILS.search(wording):
            wording = wording[: found.start()]
            details = html.unescape(found[1])
        entries[match[1]] = Entry(match[0].strip(), wording, details)
    return entries


def is_rewritten(body: str) -> bool:
    """Whether minutes have neither Convenor's title nor any entry."""
    return not (body.startswith("# Minutes of M-") or read_entries(body))


def with_current_entries(
    body: str, *, earlier: str, current: str, refs: Collection[str]
) -> str:
    """Add and remove these records' entries, and bring actions up to date.

    ``earlier`` is the text before it was edited, and ``current`` is newly generated.
    """
    old = read_entries(earlier)
    new = read_entries(current)
    edited = read_entries(body)
    for ref in sorted({*refs} & {*old, *new, *edited}):
        if ref in new and ref not in edited:
            above = current.partition(new[ref].line)[0]
            body = with_entry(body, _HEADING.findall(above)[-1], new[ref].line)
        elif ref in edited and ref not in new:
            body = body.replace(f"\n{edited[ref].line}", "")
        elif ref not in edited and ref.startswith("D"):
            body = _with_withdrawal(body, ref, old[ref])
        elif ref in edited and ref.startswith("A"):
            body = _with_current_action(body, ref, new[ref], earlier)
    return body


def with_entry(body: str, heading: str, line: str) -> str:
    """Add an entry in order under a heading, which is added too if it is missing."""
    text = f"{body}\n"
    heading = f"\n{heading}\n"
    if heading not in without_notes(text):
        head, notes_heading, notes = text.partition("\n## Notes\n")
        text = head + heading + notes_heading + notes
    start = without_notes(text).index(heading) + len(heading)
    section, next_heading, tail = f"\n{text[start:]}".partition("\n## ")
    section = f"{section.strip()}\n"
    earlier = (e for e in _ENTRY.finditer(section) if _number(e[0]) < _number(line))
    offset = max((entry.end() for entry in earlier), default=0)
    section = f"{section[:offset]}{line}\n{section[offset:]}"
    return normalise_spacing(f"{text[:start]}\n{section}{next_heading}{tail}")


def _number(line: str) -> int:
    return int(_NUMBER.findall(line)[0])


def _with_withdrawal(body: str, ref: str, entry: Entry) -> str:
    """Mark the sentences in the notes that state a decision whose entry was deleted."""
    notes = Words(notes_section(body))
    marked = notes.markdown
    for passage in reversed([*notes.find(Words(entry.markdown))]):
        if notes.is_boundary(passage.start):
            _, end = notes.offsets(passage)
            marked = f"{marked[:end]} ({ref} withdrawn){marked[end:]}"
    return _with_notes(body, marked)


def _with_current_action(body: str, ref: str, new: Entry, earlier: str) -> str:
    """Replace an action's entry, and its wording in the notes if that is unedited."""
    entry = read_entries(body)[ref]
    body = body.replace(entry.line, new.line)
    notes = notes_section(body)
    wording = read_entries(earlier).get(ref, entry).markdown
    mentions = notes_section(earlier).count(entry.markdown)
    is_edited_there = notes.count(entry.markdown) != mentions
    if wording == entry.markdown or notes.count(wording) != 1 or is_edited_there:
        return body
    corrected = new.markdown
    if f"{wording}." in notes:
        corrected = corrected.removesuffix(".")
    return _with_notes(body, notes.replace(wording, corrected))


def _with_notes(body: str, notes: str) -> str:
    head, heading, rest = body.partition("## Notes\n")
    return head + heading + rest.replace(notes_section(body), notes, 1)


def with_dissent(body: str, ref: str, markdown: str) -> str:
    """Replace or remove the dissent at the end of a decision's entry."""
    entry = read_entries(body).get(ref)
    if entry is None:
        return body
    line = entry.line.partition(_DISSENT)[0]
    return body.replace(entry.line, line + _DISSENT + markdown if markdown else line)

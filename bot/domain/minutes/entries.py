"""The lines of the minutes that list a decision or an action under its number."""

import html
import re
from collections.abc import Collection
from typing import NamedTuple

from bot.domain.minutes.edits import notes_section, without_notes

_ENTRY = re.compile(r"(?m)^- \*\*([DA]-\d{1,9})(?:(?: to|,) A-\d+)*\*\* (.+)\n?")
_DETAILS = re.compile(
    r" \(((?:[^()]|\([^()]*\))*)\)(?: (?:Supersede[sd]|Dissent:) .*)?$"
)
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


def with_current_entries(
    body: str, *, earlier: str, current: str, refs: Collection[str]
) -> str:
    """Bring these records up to date in the lists, and actions also in the notes.

    ``earlier`` is the text before it was edited, and ``current`` is newly generated.
    """
    old = read_entries(earlier)
    new = read_entries(current)
    for ref, entry in read_entries(body).items():
        if ref not in refs:
            continue
        if ref not in new:
            body = body.replace(f"\n{entry.line}", "")
            continue
        body = body.replace(entry.line, new[ref].line)
        if ref.startswith("D"):
            continue
        notes = notes_section(body)
        wording = old.get(ref, entry).markdown
        mentions = notes_section(earlier).count(entry.markdown)
        is_edited_there = notes.count(entry.markdown) != mentions
        if (
            wording != entry.markdown
            and notes.count(wording) == 1
            and not is_edited_there
        ):
            corrected = new[ref].markdown
            if f"{wording}." in notes:
                corrected = corrected.removesuffix(".")
            body = body.replace(notes, notes.replace(wording, corrected))
    return body


def with_dissent(body: str, ref: str, markdown: str) -> str:
    """Replace or remove the dissent at the end of a decision's entry."""
    entry = read_entries(body).get(ref)
    if entry is None:
        return body
    line = entry.line.partition(_DISSENT)[0]
    return body.replace(entry.line, line + _DISSENT + markdown if markdown else line)

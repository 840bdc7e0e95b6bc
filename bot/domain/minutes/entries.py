"""The lines of the minutes that list a decision or an action under its number."""

import html
import re
from collections.abc import Collection
from itertools import accumulate
from typing import NamedTuple

from bot.domain.common.comparing.merging import merge_texts
from bot.domain.common.folding import letters_only
from bot.domain.minutes.edits import notes_section

_ENTRY = re.compile(r"(?m)^- \*\*([DA]-\d{1,9})(?:(?: to|,) A-\d+)*\*\* (.+)\n?")
_DETAILS = re.compile(
    r" \(((?:[^()]|\([^()]*\))*)\)(?: (?:Supersede[sd]|Dissent:) .*)?$"
)


class Entry(NamedTuple):
    """A line, its wording as Markdown, and what follows that in brackets."""

    line: str
    markdown: str
    details: str

    @property
    def text(self) -> str:
        """The wording as plain text."""
        return html.unescape(self.markdown)

    def quotes(self, text: str) -> bool:
        """Whether it has this wording, apart from markup and bracketed remarks."""
        parts = f"{self.text} ({self.details})".casefold().split(" (")
        return letters_only(text.casefold()) in accumulate(map(letters_only, parts))


def read_entries(body: str) -> dict[str, Entry]:
    """Return the entries outside the notes, by reference."""
    entries = {}
    for match in _ENTRY.finditer(body.replace(notes_section(body), "")):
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
    """Bring these records up to date, both in the lists and in the notes.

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
        notes = notes_section(body)
        wording = old.get(ref, entry).markdown
        mentions = notes_section(earlier).count(entry.markdown)
        is_edited_there = notes.count(entry.markdown) != mentions
        # A longer sentence that starts like a decision says something else.
        runs_on = ref[0] == "D" and re.search(
            rf"{re.escape(wording)}(?<!\.) ?\w", notes
        )
        if (
            wording != entry.markdown
            and notes.count(wording) == 1
            and not is_edited_there
            and not runs_on
        ):
            corrected = new[ref].markdown
            if f"{wording}." in notes:
                corrected = corrected.removesuffix(".")
            body = body.replace(notes, notes.replace(wording, corrected))
    return body


def with_reworded_entry(body: str, ref: str, *, old: Entry, new: Entry) -> str:
    """Apply a change to a record's wording, keeping other edits to its line."""
    written = read_entries(body).get(ref)
    if written is None:
        return body
    merged = merge_texts(old.line, new.line, written.line).ours
    if merged == written.line:
        return body
    updated = with_current_entries(
        body.replace(written.line, new.line),
        earlier=body.replace(written.line, old.line),
        current=new.line,
        refs={ref},
    )
    return updated.replace(new.line, merged)

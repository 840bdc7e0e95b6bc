"""Carry edits to the text of minutes over to minutes made from corrected notes."""

import html
import re
from collections.abc import Sequence
from typing import NamedTuple

from bot.domain.common.diff import DiffRange, changed_ranges
from bot.domain.minutes.models import LATER_ADDITIONS, MinutesVersion
from bot.domain.minutes.text import normalise_spacing

# The reason of a version that applies an edit. It is stored, so it never changes.
AFTER_EDIT = "Decisions and actions updated"
FROM_NOTES = "From "
_NOTES_HEADING = re.compile(r"(?m)^## Notes$")
_GENERATED_END = re.compile(
    rf"(?m)^(?:## Notes from Slack|## Decisions|{LATER_ADDITIONS})$"
)
_ATTENDANCE = re.compile(r"(?s)\n## Present\n.*?(?=\n## |\Z)")
_LATER_SECTION = re.compile(rf"(?s)\n\n{LATER_ADDITIONS}\n.*?(?=\n\n## |\Z)")


class MergedText(NamedTuple):
    """New minutes with earlier edits, and how many of those could not be kept."""

    body: str
    replaced_edits: int = 0


def edited_text(versions: Sequence[MinutesVersion]) -> tuple[str, str] | None:
    """Return the minutes as made from notes and as they are now, if edited since."""
    valid = [version for version in versions if not version.is_withdrawn]
    originals = from_notes(valid)
    if not originals:
        return None
    # Restoring an older version made from notes is not an edit.
    restored = [version for version in originals if version.body == valid[-1].body]
    base = (restored or originals)[-1]
    composed = base.notes_import.composed if base.notes_import else ""
    is_edited = any(
        not version.notes_import for version in valid[valid.index(base) + 1 :]
    )
    original = composed or base.body
    edited = _LATER_SECTION.sub("", valid[-1].body)
    return (
        (original, edited) if (composed or is_edited) and original != edited else None
    )


def keep_edits(composed: str, versions: Sequence[MinutesVersion]) -> MergedText:
    """Carry edits over to newly composed minutes, except where those changed too."""
    texts = edited_text(versions)
    if texts is None:
        return MergedText(composed)
    original, edited, new = (text.split("\n") for text in (*texts, composed))
    changes = _replacements(original, new)
    merged = dict(changes)
    replaced = 0
    for span, lines in _replacements(original, edited).items():
        overlapping = [other for other in changes if _overlap(span, other)]
        if not overlapping:
            merged[span] = lines
        elif not set(lines) <= set(new):
            replaced += 1
    for (start, end), lines in sorted(merged.items(), reverse=True):
        original[start:end] = lines
    return MergedText(normalise_spacing("\n".join(original)), replaced)


def from_notes(versions: Sequence[MinutesVersion]) -> list[MinutesVersion]:
    """Return the versions in force that were made from notes."""
    return [v for v in versions if is_from_notes(v) and not v.is_withdrawn]


def last_applied(versions: Sequence[MinutesVersion]) -> str:
    """Return the last text that the decisions and actions were saved from, if any."""
    for version in reversed(versions):
        notes = version.notes_import
        is_applied = notes and (notes.has_statements or notes.has_approvals)
        if (is_applied or is_from_notes(version)) and not version.is_withdrawn:
            return version.body
    return ""


def with_attendance_of(body: str, source: str) -> str:
    """Return minutes with the attendance section of another text."""
    section = _ATTENDANCE.search(source)
    return _ATTENDANCE.sub(lambda _: section[0], body, count=1) if section else body


def notes_section(body: str) -> str:
    """Return the Markdown that minutes have below their generated sections."""
    notes = _NOTES_HEADING.split(body, maxsplit=1)
    if len(notes) == 1:
        return ""
    return _GENERATED_END.split(notes[1], maxsplit=1)[0].strip()


def notes_text(body: str) -> str:
    """Return the notes in minutes, as text that can be parsed again."""
    return html.unescape(notes_section(body))


def is_from_notes(version: MinutesVersion) -> bool:
    """Whether a version was made from the text of notes."""
    if version.notes_import:
        return version.notes_import.has_text
    return version.reason.startswith(FROM_NOTES)  # saved by an earlier release


def _replacements(
    old: Sequence[str], new: Sequence[str]
) -> dict[tuple[int, int], Sequence[str]]:
    """Map ranges of old lines to their new lines, one line at a time if possible."""
    spans: list[DiffRange] = []
    for span in changed_ranges(old, new):
        size = span.end - span.start
        if size != span.new_end - span.new_start:
            spans.append(span)
            continue
        for offset in range(size):
            start = span.start + offset
            new_start = span.new_start + offset
            spans.append(DiffRange(start, start + 1, new_start, new_start + 1))
    return {
        (span.start, span.end): new[span.new_start : span.new_end] for span in spans
    }


def _overlap(one: tuple[int, int], other: tuple[int, int]) -> bool:
    return one == other or (one[0] < other[1] and other[0] < one[1])


def last_step(versions: Sequence[MinutesVersion]) -> list[MinutesVersion]:
    """Return the latest version, after the edit that it applies if it does."""
    *earlier, latest = (version for version in versions if not version.is_withdrawn)
    is_pair = (
        latest.reason == AFTER_EDIT and earlier[1:] and not earlier[-1].notes_import
    )
    return [earlier[-1], latest] if is_pair else [latest]

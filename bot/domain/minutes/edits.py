"""The text that people write in minutes, and how their edits to it are kept."""

import html
import re
from collections.abc import Sequence
from itertools import pairwise

from bot.domain.minutes import lists
from bot.domain.minutes.ancestry import Restored, ancestry_of
from bot.domain.minutes.imports import ImportedItem, NotesImport
from bot.domain.minutes.models import (
    LATER_ADDITIONS,
    MinutesSource,
    MinutesVersion,
    latest_version,
)
from bot.domain.minutes.notes.template.places import is_printed
from bot.domain.minutes.text import join, normalise_spacing
from bot.domain.minutes.text_changes import TextChange, carry_over, changes_between

# The reasons that Convenor gives to versions. They are stored, so never change.
REWORDED = "The wording of a decision was corrected"
AFTER_EDIT = "Decisions and actions updated"
BY_HAND = "The lists were corrected"
FROM_NOTES = "From "
# Like the tags in printed minutes, so that a copy of them is skipped in the same way.
CORRECTION_MARK = " (recorded as {}, since corrected)"
UNSAVED_MARK = " (recorded as {}, without this change)"
WORDING_MARK = " (recorded as {}, whose wording differs)"
_MARK = re.compile(r" \(recorded as ([AD]-\d+), [a-z ]+\)")
_NOTES_HEADING = re.compile(r"(?m)^## Notes$")
_GENERATED_END = re.compile(
    rf"(?m)^(?:{lists.SLACK_NOTES}|{'|'.join(lists.HEADINGS)}|{LATER_ADDITIONS})$"
)
_SLACK_HEADING = re.compile(
    rf"\n\n(?:{lists.SLACK_NOTES}|{LATER_ADDITIONS})(?:\n\n|\Z)"
)
_GENERATED = {"", "## Present", "## Agenda", *lists.HEADINGS}
_ATTENDANCE = re.compile(r"(?s)\n## Present\n.*?(?=\n## |\Z)")
_REFERENCE = re.compile(r"\b[AD]-\d+")
_TABLE_ROW = re.compile(r"(?m)^.*[|\t].*")


def edited_text(versions: Sequence[MinutesVersion]) -> tuple[str, str] | None:
    """Return the minutes as made from notes and as they are now, if edited since."""
    valid = _ancestry(versions)
    originals = from_notes(valid)
    if not originals:
        return None
    base = originals[-1]
    composed = base.notes_import.composed if base.notes_import else ""
    is_edited = any(
        not version.notes_import
        or version.notes_import.is_edit
        or version.reason == BY_HAND
        for version in valid[valid.index(base) + 1 :]
    )
    original = composed or base.body
    edited = valid[-1].body
    return (
        (original, edited) if (composed or is_edited) and original != edited else None
    )


def has_withdrawn_edits(versions: Sequence[MinutesVersion]) -> bool:
    """Whether all versions are withdrawn, and not all were made from notes."""
    is_edited = not all(map(is_from_notes, versions[1:]))
    return is_edited and latest_version(versions) is None


def _ancestry(versions: Sequence[MinutesVersion]) -> list[MinutesVersion]:
    return ancestry_of(latest_version(versions), versions)


def with_earlier_edits(
    composed: str, versions: Sequence[MinutesVersion]
) -> tuple[str, tuple[TextChange, ...]]:
    """Return composed minutes with the edits that fit them, and the other edits."""
    original, edited = edited_text(versions) or (composed, composed)
    body, lost = _carry_over(original, edited, composed)
    if lost:  # edits to adjacent lines are only separate in their own versions
        valid = _ancestry(versions)
        since = valid[valid.index(from_notes(valid)[-1]) :]
        body = composed
        lost = ()
        for before, after in pairwise([original, *(each.body for each in since)]):
            body, more = _carry_over(before, after, body)
            lost += tuple(each for each in more if _is_part_of(each, edited))
    return with_records_of(body, composed, edited=edited), lost


def _carry_over(*minutes: str) -> tuple[str, tuple[TextChange, ...]]:
    before, after, text = (_split_slack_notes(each)[0] for each in minutes)
    if attendance_of(after) != attendance_of(before):  # the record has followed
        before = with_attendance_of(before, text)
    return carry_over(before, after, text)


def _is_part_of(edit: TextChange, body: str) -> bool:
    """Whether an edit is a deletion, or a text still has any of its lines."""
    return any(line in body for line in edit.after.split("\n"))


def own_changes(before: str, after: str) -> tuple[TextChange, ...]:
    """Return how two texts of minutes differ, apart from their lists."""
    changes = changes_between(lists.own_text(before), lists.own_text(after))
    return tuple(
        c for c in changes if html.unescape(c.before) != html.unescape(c.after)
    )


def with_remarks_of(composed: str, original: str, edited: str) -> str:
    """Add what was typed above the notes to minutes composed for another meeting."""
    generated = {*original.split("\n"), *composed.split("\n")}
    head = _NOTES_HEADING.split(lists.own_text(edited), maxsplit=1)[0]
    remarks = [line for line in head.split("\n")[1:] if line not in generated]
    attendance = attendance_of(composed)
    return composed.replace(attendance, f"\n{join([attendance, *remarks])}\n", 1)


def with_records_of(body: str, composed: str, edited: str) -> str:
    """Add the composed notes from Slack and lists, if the ``edited`` text has lists."""
    text, _ = _split_slack_notes(body)
    if from_slack := _split_slack_notes(composed)[1]:
        text = join([text, lists.SLACK_NOTES, from_slack])
    if not lists.is_rewritten(edited):
        text = lists.with_lists_of(text, composed)
    return normalise_spacing(text)


def slack_notes(body: str, versions: Sequence[MinutesVersion]) -> str | None:
    """Return the notes from Slack as saved minutes have them, with any edits.

    It is None if the minutes were written without them.
    """
    if not from_notes(_ancestry(versions)):
        latest = latest_version(versions)
        if not (latest and latest.takes_in.note) or lists.is_rewritten(body):
            return None
        body = body.replace(f"\n{lists.NOTES}\n\n{lists.NOTHING}\n", "")
        body = body.replace(f"\n{lists.NOTES}\n", f"\n{lists.SLACK_NOTES}\n", 1)
    return _split_slack_notes(body)[1]


def _split_slack_notes(body: str) -> tuple[str, str]:
    """Return the text of minutes before their notes from Slack, and those notes."""
    text, *notes = _SLACK_HEADING.split(lists.own_text(body), maxsplit=1)
    return text, "".join(notes)


def from_notes(versions: Sequence[MinutesVersion]) -> list[MinutesVersion]:
    """Return the versions in force that were made from notes."""
    return [v for v in versions if is_from_notes(v) and not v.is_withdrawn]


def last_applied(versions: Sequence[MinutesVersion]) -> list[str]:
    """Return the texts that the records were last saved from; at first, empty notes.

    Only scripts and earlier releases store a text without its records. There are
    several if notes were saved on top of such a text.
    """
    applied = [lists.NOTES]
    for version in _ancestry(versions):
        notes = version.notes_import
        if notes and notes.is_restored:  # the records are its original's
            continue
        if notes and notes.has_unanswered_edits:
            applied.append(notes.composed or version.body)
        elif is_from_notes(version) or (notes and _has_saved_records(notes)):
            applied = [version.body]
    return applied


def _has_saved_records(notes: NotesImport) -> bool:
    """Whether an import is more than the note of what a withdrawal took back."""
    return notes.is_edit or notes.has_changes or not notes.is_undone


def edited_items(versions: Sequence[MinutesVersion]) -> tuple[ImportedItem, ...]:
    """Return the decisions as the edits in these versions have worded them."""
    imports = filter(None, (version.notes_import for version in versions))
    return tuple(item for each in imports for item in each.edited_items)


def attendance_of(body: str) -> str:
    """Return the attendance section of minutes, with its heading."""
    section = _ATTENDANCE.search(body)
    return section[0] if section else ""


def with_attendance_of(body: str, source: str) -> str:
    """Return minutes with the attendance section of another text."""
    section = attendance_of(source)
    return _ATTENDANCE.sub(lambda _: section, body, count=1) if section else body


def with_new_attendance(body: str, *, before: str, after: str) -> str:
    """Update the generated attendance, keeping what people have added to it."""
    old, new = (attendance_of(each).split("\n") for each in (before, after))
    if old == new:
        return body
    own = [line for line in attendance_of(body).split("\n") if line not in old + new]
    return with_attendance_of(body, f"\n{join([attendance_of(after), *own])}\n")


def notes_section(body: str) -> str:
    """Return the Markdown that minutes have below their generated sections."""
    notes = _NOTES_HEADING.split(body, maxsplit=1)
    if len(notes) == 1:
        return ""
    return _GENERATED_END.split(notes[1], maxsplit=1)[0].strip()


def written_part(body: str) -> str:
    """Return minutes with spaces in place of what Convenor wrote, to keep offsets."""
    if lists.is_rewritten(body):
        return body
    entries = set(lists.lines_of(body))
    lines = []
    heading = ""
    for line in body.split("\n"):
        heading = line.strip() if line.startswith("## ") else heading
        is_entry = heading == LATER_ADDITIONS and line in entries
        lines.append(" " * len(line) if is_entry or heading in _GENERATED else line)
    return "\n".join(lines)


def written_text(body: str) -> str:
    """Return whatever may state a decision or action, as text that can be parsed."""
    written = without_marks(written_part(body))
    return html.unescape(normalise_spacing(written)) or lists.NOTES


def written_texts(body: str) -> tuple[str, str]:
    """Return the written text without its notes from Slack, and those notes."""
    text, *from_slack = _SLACK_HEADING.split(written_text(body), maxsplit=1)
    return text, "".join(from_slack)


def without_marks(text: str) -> str:
    """Return a text without the marks that say where it differs from the records."""
    return _MARK.sub("", text)


def marked_records(text: str) -> set[str]:
    """Return the references of the records that a text is marked as differing from."""
    return set(_MARK.findall(text))


def notes_text(body: str) -> str:
    """Return the notes in minutes, as text that can be parsed again."""
    return html.unescape(notes_section(body))


def is_download(text: str, record: MinutesSource) -> bool:
    """Whether a text is Convenor's own print of a meeting's minutes.

    A copy of other minutes lacks the numbers that only printing adds to these.
    """
    if not is_printed(text):
        return False
    own = {each.ref for each in record.decisions}
    own.update(each.action.ref for each in record.actions)
    notes = notes_section(record.newest.body) if record.newest else ""
    imports = (each.notes_import for each in from_notes(record.versions)[-1:])
    is_from_copy = any(
        e.is_template and not e.prepared_at for e in filter(None, imports)
    )
    if is_from_copy or not notes:  # in a copy, people number new rows themselves
        text = _TABLE_ROW.sub("", text)
    added = {*_REFERENCE.findall(text)} - {*_REFERENCE.findall(notes)}
    return bool(own & added)


def is_from_notes(version: MinutesVersion) -> bool:
    """Whether a version was made from the text of notes."""
    if version.notes_import:
        return version.notes_import.has_text
    return version.reason.startswith(FROM_NOTES)  # saved by an earlier release


def last_step(versions: Sequence[MinutesVersion]) -> list[MinutesVersion]:
    """Return the latest version, after the edit that it applies if it does."""
    *earlier, latest = (version for version in versions if not version.is_withdrawn)
    if latest.reason != AFTER_EDIT or not earlier[1:]:
        return [latest]
    edit = earlier[-1]
    is_edit = not edit.notes_import or Restored.match(edit.reason)
    return [edit, latest] if is_edit else [latest]

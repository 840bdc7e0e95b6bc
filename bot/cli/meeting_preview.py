"""The preview of notes on the command line: as text, and as JSON."""

import json
from collections.abc import Iterable, Iterator
from datetime import date

from bot.domain.actions import ALL_CLUSTERS
from bot.domain.meetings import Meeting, MinutesStatus
from bot.domain.minutes.drafts import (
    ImportedNotes,
    NotesItem,
    NotesItemKind,
    NotesPreview,
)
from bot.domain.minutes.notes.models import MAX_ITEMS
from templates.common.words import count, long_date

_HEADINGS = {
    NotesItemKind.DECISION: "Decisions",
    NotesItemKind.ACTION: "Actions",
    NotesItemKind.DONE: "Reported as done",
    NotesItemKind.CANCEL: "Saved earlier, but not in these notes (they stay open)",
}


def preview_json(preview: NotesPreview, meeting: Meeting | None = None) -> str:
    """Return the meeting, who was present, the decisions and the actions."""
    draft, meeting = preview.draft, meeting or preview.meeting
    value = {
        "meeting": str(meeting.ref) if meeting else None,
        "present": [*_attendees(preview), *draft.strangers],
        "decisions": [
            {"text": item.text, "selected": item.selected}
            for item in _items_of_kind(preview, NotesItemKind.DECISION)
        ],
        "actions": [
            {
                "text": item.text,
                "owner": _owner(preview, item) or None,
                "due": due.isoformat() if (due := _due(preview, item)) else None,
                "selected": item.selected,
            }
            for item in _items_of_kind(preview, NotesItemKind.ACTION)
        ],
    }
    return json.dumps(value, ensure_ascii=False, indent=2)


def preview_lines(preview: NotesPreview) -> Iterator[str]:
    """Yield the preview as text; [x] marks what will be saved."""
    draft, meeting = preview.draft, preview.meeting
    name = f"{meeting.ref} {meeting.title}" if meeting else "A new meeting"
    yield f"{name}, {long_date(draft.held_on)}"
    yield f"Present: {', '.join(_attendees(preview)) or 'no members named'}"
    if draft.attendance.apologies:
        yield f"Apologies: {', '.join(_names(preview, draft.attendance.apologies))}"
    if draft.strangers:
        yield f"Not recognised: {', '.join(draft.strangers)}"
    for kind, heading in _HEADINGS.items():
        if items := _items_of_kind(preview, kind):
            yield f"\n{heading}"
            yield from (_line(preview, item) for item in items)


def remarks(preview: NotesPreview, *, with_earlier: bool) -> Iterator[str]:
    """Yield warnings to show before saving; ``with_earlier`` adds completed actions."""
    draft, meeting = preview.draft, preview.meeting
    if draft.stated_meeting not in {None, draft.meeting}:
        yield f"These notes seem to be for M-{draft.stated_meeting}."
    elif meeting and draft.stated_on not in {None, draft.held_on}:
        yield (
            f"These notes are dated {draft.stated_on}, which isn't the date of "
            f"{meeting.ref}."
        )
    if meeting and draft.text and meeting.minutes_status is not MinutesStatus.NONE:
        yield (
            f"{meeting.ref} already has minutes. These will replace them as a new "
            "version."
        )
    if draft.is_attendance_only:
        yield (
            "Only attendance will be saved. To add actions, import the recap or your "
            "notes."
        )
    elif not draft.items:
        yield "No decisions or actions were found."
    if draft.is_truncated:
        yield f"Only the first {MAX_ITEMS} decisions and actions were read."
    for item in _items_of_kind(preview, NotesItemKind.DONE) if with_earlier else ():
        yield f"Reported as done: {_references(item)}"


def saved_summary(result: ImportedNotes) -> str:
    """Return a summary of what was saved."""
    meeting = result.record.meeting
    if result.is_attendance_only:
        present = count(len(meeting.attendance.present), "cluster")
        return f"Attendance saved for {meeting.ref}: {present} present."
    changes = (
        f"{count(result.decisions, 'new decision')}, "
        f"{count(result.actions, 'new action')}, {result.updated} updated, "
        f"{result.done} marked as done."
    )
    if not result.is_posted:
        return f"The minutes of {meeting.ref} are already up to date: {changes}"
    return f"Minutes saved for {meeting.ref}: {changes} The bot will post them."


def _items_of_kind(preview: NotesPreview, kind: NotesItemKind) -> list[NotesItem]:
    return [item for item in preview.draft.items if item.kind is kind]


def _names(preview: NotesPreview, keys: Iterable[str]) -> list[str]:
    return [
        "all" if key == ALL_CLUSTERS else preview.names.get(key, key) for key in keys
    ]


def _attendees(preview: NotesPreview) -> list[str]:
    attendance = preview.draft.attendance
    return _names(preview, (*attendance.present, *attendance.external_present))


def _owner(preview: NotesPreview, item: NotesItem) -> str:
    return ", ".join(filter(None, [*_names(preview, item.owners), item.written]))


def _due(preview: NotesPreview, item: NotesItem) -> date | None:
    """Return the date in the notes; a new action without one gets the next meeting."""
    return item.due or (None if item.numbers else preview.next_meeting)


def _references(item: NotesItem) -> str:
    letter = "D" if item.kind is NotesItemKind.DECISION else "A"
    return ", ".join(f"{letter}-{number}" for number in item.numbers)


def _line(preview: NotesPreview, item: NotesItem) -> str:
    details = [_references(item)]
    if item.kind is NotesItemKind.ACTION:
        owner, due = _owner(preview, item), _due(preview, item)
        if item.written and preview.sig_id:
            owner += " - several matches" if item.candidates else " - not in the group"
        details += [owner, f"due {long_date(due)}" if due else ""]
    suffix = "; ".join(filter(None, details))
    line = f"  [{'x' if item.selected else ' '}] {item.text}"
    return f"{line} ({suffix})" if suffix else line

"""The preview of parsed notes: the meeting, attendance and items to confirm."""

from collections.abc import Iterator, Mapping
from typing import Any

from slack_sdk.models.blocks import (
    ButtonElement,
)

from bot.domain.meetings import MinutesStatus
from bot.domain.minutes.drafts import (
    FIRST_ROW,
    FIRST_TO_REVIEW,
    OWN_DOWNLOAD,
    NotesDraft,
    NotesItemKind,
    NotesPreview,
)
from bot.domain.minutes.notes import TextKind
from bot.domain.minutes.notes.motions import is_motion
from templates.common.buttons import OTHER_CONTENT
from templates.common.forms import note
from templates.common.messages import (
    Confirm,
    Content,
    Post,
    button,
    row,
    section,
    truncate_list,
)
from templates.common.text import mrkdwn, truncate
from templates.common.words import count, long_date, series
from templates.meetings.formatting import bold_title
from templates.minutes import (
    last_check,
    preview_items,
    preview_list,
    preview_parts,
    routine,
)
from templates.minutes.buttons import CorrectButton, DraftItemRef
from templates.minutes.changes import differences, not_carried_over
from templates.minutes.live import minutes_button
from templates.minutes.messages import ANSWER
from templates.minutes.preview_parts import TICK, item_ref

SAVE = "notes_save"
SAVE_ALL = "notes_save_all"
SAVE_TICKED = "notes_save_ticked"
MEETING = preview_parts.MEETING
PAGES = ("notes_previous", "notes_next")
DISCARD = "notes_discard"
KEEP = "notes_keep_records"
KEEP_EDITS = "notes_keep_edits"
USE_NOTES = "notes_use_notes"
# Buttons of earlier releases, which now only show the preview again.
RETIRED = (
    KEEP_EDITS,
    USE_NOTES,
    "notes_apply_change",
    "notes_skip_change",
    "notes_review_changes",
    "notes_finish_review",
    "notes_earlier_changes",
)
READINGS = tuple(f"notes_reading_{number}" for number in range(5))
_MAX_OMISSIONS = 700
_MAX_NAMES = 450
_MAX_OWNERS = 100
_MAX_QUOTE = 160
_MAX_QUOTES = 15
_MAX_REPLIES = 2
_CLOSURES = {NotesItemKind.DONE, NotesItemKind.CANCEL}
_SOURCES = {
    TextKind.ATTENDANCE_REPORT: "I'll only save the attendance from this report.",
    TextKind.TRANSCRIPT: (
        "This is a transcript, so I'll only record who spoke. For decisions and "
        "actions, send me the recap from Teams, Zoom or Meet, or your own notes."
    ),
}
_DISCARD = Confirm(
    "Discard these notes?",
    "Nothing from them will be saved. This can't be undone.",
    "Discard",
    "Keep",
)


_DISCARD_TEXT = _DISCARD._replace(title="Discard these changes?")


def preview(view: NotesPreview, *, at: int = 0) -> Post:
    """Show what saving would do; ``at`` is the index of an item on the page to show."""
    draft = view.draft
    change = button("Change", MEETING, item_ref(view, 0))
    if draft.must_choose:
        discard = button("Discard", DISCARD, item_ref(view, 0), confirm=_DISCARD)
        return Post.of(
            _head(draft),
            section(_question(view), change),
            _readings(view),
            discard,
            other_content_button(draft),
        )
    if draft.is_download and draft.meeting:
        return Post.of(
            OWN_DOWNLOAD.format(number=draft.meeting),
            section("If this file is for another meeting, select *Change*.", change),
            minutes_button(draft.meeting, view.sig_id),
        )
    meeting = "\n".join(_meeting(view))
    warnings = "\n".join(f":warning: {warning}" for warning in _warnings(view))
    quotes = (
        _unread(draft),
        not_carried_over(draft.correction),
        differences(draft.changes),
    )
    recipients = preview_list.recipients(view)
    texts = meeting, warnings, recipients, *quotes
    pages = preview_list.pages_of(view, sum(map(len, texts)))
    page = next((each for each in pages if at < each.stop), pages[-1])
    return Post.of(
        _head(draft),
        preview_list.asked(view, page),
        None if page.start else (routine.review(view), routine.next_meeting(view)),
        None if page.start else routine.skipped_meeting(view),
        None if draft.is_edit else section(meeting, change),
        "\n".join(_attendance(view)) if draft.has_edited_attendance else None,
        (_question(view), _readings(view)) if draft.readings else None,
        warnings,
        None if page.start else quotes,
        preview_list.changes(view, page),
        note(" ".join(_remarks(view, page)).strip()),
        preview_list.item_controls(view, page),
        None if page.start else (recipients, *preview_list.guest_boxes(view)),
        _buttons(view, page),
        other_content_button(draft),
    )


def other_content_button(draft: NotesDraft) -> ButtonElement | None:
    """Return the button for an upload that may have been mistaken for notes."""
    source = draft.guessed_from
    return button("These aren't notes", OTHER_CONTENT, source) if source else None


def overlooked(view: NotesPreview) -> Post:
    """Ask whether to save the unticked suggestions and the unanswered changes."""
    items = view.draft.overlooked
    these, them = ("this", "it") if len(items) == 1 else ("these", "them")
    ref = item_ref(view, min(items) if min(items) < FIRST_TO_REVIEW else 0)
    return Post.of(
        f"*Save {these} too?* I wasn't sure about {them}, so nothing has been saved "
        "yet. What you leave out stays in the text of the minutes.",
        last_check.checklist(view),
        button(f"Save {these} too", SAVE_ALL, ref, style="primary"),
        button(f"Leave {them} out", SAVE_TICKED, ref),
        button("Back to the preview", PAGES[0], ref),
    )


def _head(draft: NotesDraft) -> str:
    if draft.is_by_hand:
        return (
            f"*Decisions and actions of M-{draft.meeting}.* Select *Edit an item* to "
            "correct or cancel one, then *Save changes*."
        )
    if draft.is_edit and draft.correction:
        return f"*Check the changes to M-{draft.meeting}.* Nothing has been saved yet."
    if draft.is_edit:
        return (
            f"*Check the changes.* The latest text of M-{draft.meeting} affects these "
            "records. Save them before you circulate or approve it."
        )
    subject = "attendance" if draft.is_attendance_only else "minutes"
    return f"*Check the {subject}.* Nothing has been saved yet."


def early_notes(draft: NotesDraft) -> str:
    """Say why the latest meeting isn't among the readings; empty if it is."""
    if draft.document or any(each.meeting == draft.meeting for each in draft.readings):
        return ""
    if draft.stated_meeting:
        return (
            f"They seem to be for M-{draft.stated_meeting}, which hasn't taken place."
        )
    day = long_date(draft.stated_on or draft.held_on)
    return f"They're dated {day}, which is in the future."


def _question(view: NotesPreview) -> str:
    """Ask which meeting, or which part of a running document, is meant."""
    draft = view.draft
    if early := early_notes(draft):
        return (
            f"*Which meeting are these notes for?* {early} Send them again after the "
            "meeting, or select *Change* if it has already been held."
        )
    if not (draft.document or draft.stated_on or draft.stated_meeting):
        return (
            "*Which meeting are these notes for?* They have no date, and "
            f"M-{draft.meeting} on {long_date(draft.held_on)} already has minutes."
        )
    if not draft.document:
        return (
            "*Which meeting are these notes for?* Their heading points to "
            f"M-{draft.meeting} on {long_date(draft.held_on)}, which already has "
            "minutes, so it may be left over from a copy."
        )
    if draft.must_choose:
        return (
            "This document seems to cover several meetings. *Which part shall I read?*"
        )
    return (
        "This document covers several meetings, so I've only read the part dated "
        f"{long_date(draft.stated_on or draft.held_on)}. You can choose another:"
    )


def _readings(view: NotesPreview) -> Content:
    draft = view.draft
    days = [each.day for each in draft.readings if each.part]
    buttons = []
    for index, reading in enumerate(draft.readings):
        label = long_date(reading.day)
        if reading.part == 0:
            label = "Whole document"
        elif reading.part is None and reading.meeting is None:
            label = f"A new meeting on {label}"
        elif reading.part is None:
            is_dated = reading.meeting == draft.meeting
            label = f"M-{reading.meeting}, {'as a correction' if is_dated else label}"
        elif days.count(reading.day) > 1:
            label += f" (part {days[: index + 1].count(reading.day)})"
        elif reading.day == draft.stated_on and not draft.must_choose:
            continue
        buttons.append(button(label, READINGS[index], item_ref(view, index)))
    return row(*buttons)


def read_checkboxes(body: Mapping[str, Any]) -> dict[int, bool]:
    """Return the checkbox states in the clicked message, by item index."""
    values = (body.get("state") or {}).get("values") or {}
    states = {block: inputs[TICK] for block, inputs in values.items() if TICK in inputs}
    states |= {a["block_id"]: a for a in body["actions"] if a["action_id"] == TICK}
    ticks: dict[int, bool] = {}
    for block, state in states.items():
        first = DraftItemRef.read(block).item
        ticked = {each["value"] for each in state.get("selected_options") or ()}
        if FIRST_TO_REVIEW <= first < FIRST_ROW:
            indexes = range(first, first + routine.LIST_LENGTH)
            ticks |= {index: str(index) in ticked for index in indexes}
        else:
            ticks[first] = bool(ticked)
    return ticks


def _meeting(view: NotesPreview) -> Iterator[str]:
    draft = view.draft
    name = bold_title(view.meeting) if view.meeting else "*A new meeting*"
    yield f"{name}, {long_date(draft.held_on)}"
    yield from _attendance(view)


def _attendance(view: NotesPreview) -> Iterator[str]:
    draft = view.draft
    attendance = draft.attendance
    present = preview_items.names(
        view, (*attendance.present, *attendance.external_present)
    )
    nobody = "no clusters" if draft.strangers or draft.without_cluster else "not stated"
    yield f"*Present:* {present or nobody}"
    if draft.without_cluster:
        others = truncate(mrkdwn(", ".join(draft.without_cluster)), _MAX_OWNERS)
        yield f"*Not counted (no cluster):* {others}"
    if attendance.apologies:
        yield f"*Apologies:* {preview_items.names(view, attendance.apologies)}"
    if draft.strangers:
        unknown = truncate(mrkdwn(", ".join(draft.strangers)), _MAX_NAMES)
        label = "Not in the group" if draft.is_template else "Not recognised"
        yield f"*{label}:* {unknown}"
    stored = view.meeting.attendance.present if view.meeting else ()
    if stored and attendance.present:
        if added := [key for key in attendance.present if key not in stored]:
            yield f"*Added to the attendance:* {preview_items.names(view, added)}"
        if removed := [key for key in stored if key not in attendance.present]:
            yield f"*Removed from the attendance:* {preview_items.names(view, removed)}"


def _warnings(view: NotesPreview) -> Iterator[str]:
    draft = view.draft
    meeting = view.meeting
    if draft.stated_meeting not in {None, draft.meeting}:
        is_past = any(m.number == draft.stated_meeting for m in view.meetings)
        suffix = "" if is_past else ", which hasn't taken place"
        yield f"These notes seem to be for M-{draft.stated_meeting}{suffix}."
    if meeting is None:
        other = "another meeting or date" if view.meetings else "another date"
        yield (
            f"There's no meeting on {long_date(draft.held_on)}, so saving will add "
            f"one. Select *Change* to choose {other}."
        )
    elif view.is_locked:
        yield (
            f"The minutes of {meeting.ref} have been approved and can't be edited. If "
            "these notes are for another meeting, select *Change*."
        )
    else:
        if draft.stated_on and draft.stated_on != draft.held_on:
            yield (
                f"These notes are dated {long_date(draft.stated_on)}, but "
                f"{meeting.ref} was on {long_date(draft.held_on)}. If they're for "
                "another meeting, select *Change*."
            )
        if draft.text and meeting.minutes_status is not MinutesStatus.NONE:
            yield (
                f"{meeting.ref} already has minutes. These will replace them; the "
                "earlier version is kept."
            )
    if view.has_withdrawn_edits:
        yield (
            "This meeting's minutes were withdrawn. Edits to them aren't included. To "
            "keep those, open the minutes and restore them first, with *Versions* "
            "under ⋯."
        )
    dropped = [i for i in draft.items if i.kind is NotesItemKind.WITHDRAW]
    if dropped and not draft.is_edit:  # they may be on a later page
        yield (
            f"I couldn't confirm {count(len(dropped), 'saved decision')} from these "
            "notes. I'll withdraw any that are ticked at the end of the list."
        )
    yield from _status_warnings(draft)
    yield from (
        "A later email may correct these notes. I haven't applied it, so please "
        f"check the items: “{truncate(mrkdwn(reply), _MAX_NAMES)}”"
        for reply in draft.replies[:_MAX_REPLIES]
    )
    if draft.omissions:
        yield truncate(mrkdwn(" ".join(draft.omissions)), _MAX_OMISSIONS)
    if draft.is_truncated:
        yield "I've listed only the first 200 decisions and actions."


def _status_warnings(draft: NotesDraft) -> Iterator[str]:
    """Yield what the user must know about items that may be on other pages."""
    omitted = sorted(n for item in draft.items if item.is_omitted for n in item.numbers)
    if omitted and not draft.is_edit:
        yield (
            "These notes no longer include the earlier changes to "
            f"{preview_items.action_refs(omitted)}. The end of the list shows what "
            "that changes."
        )
    closed = [
        f"{preview_items.action_refs(item.numbers)} ({preview_items.closure(item)})"
        for item in draft.items
        if item.kind is NotesItemKind.CLOSED and item.numbers
        if not (item.is_done or item.is_mention)
    ]
    if closed and not draft.is_by_hand:
        listed = truncate(series(closed), _MAX_NAMES)
        yield f"Still open in these notes, but staying closed: {listed}."
    if left_open := [number for item in draft.items for number in item.left_open]:
        listed = preview_items.action_refs(left_open)
        yield f"Closed in these notes, but staying open: {listed}."
    if unread := sum(item.is_unread and not item.is_asked for item in draft.items):
        yield (
            f"Please check the status or date of {count(unread, 'item')}, which I "
            "couldn't fully read. Use *Edit an item* to close or postpone an action."
        )


def _remarks(view: NotesPreview, page: range) -> Iterator[str]:
    draft = view.draft
    if draft.is_attendance_only:
        yield _SOURCES[draft.kind]
        return
    yield preview_list.unchanged(view)
    if unseen := draft.items[: page.start] + draft.items[page.stop :]:
        yield f"Showing items {page.start + 1} to {page.stop} of {len(draft.items)}."
        if asked := sum(item.is_asked for item in unseen):
            yield f"*Please also answer {count(asked, 'question')} on other pages.*"
        if closing := sum(i.selected and i.kind in _CLOSURES for i in unseen):
            yield f"*Saving will also close {count(closing, 'action')} on other pages.*"
    if draft.has_old_table:
        yield "One table only repeats earlier minutes, so I've skipped its rows."
    if not (draft.items or draft.is_edit):
        yield "I found no decisions or actions. You can add them below."
    decisions = (i for i in draft.items if i.kind is NotesItemKind.DECISION)
    if any(item.selected and is_motion(item.text) for item in decisions):
        yield "Decisions may be printed in the white paper, so edit out any names."
    if view.replies and not draft.is_edit:
        yield f"Includes {count(view.replies, 'note')} from Slack."
    yield _closing_remark(draft)


def _closing_remark(draft: NotesDraft) -> str:
    if draft.is_by_hand:
        return (
            "Only ticked items will be saved. To change the text too, use *Correct* "
            "instead. To reword a vote or a chair's decision, use `/decision list`."
        )
    if draft.is_edit:
        return "Minutes that have been posted will be posted again."
    return "The minutes will include your full text."


def _unread(draft: NotesDraft) -> str:
    asked = {each.entry for each in draft.unclear}
    unread = (each.replace(" | ", " · ") for each in draft.unread if each not in asked)
    quotes = [f"> {truncate(mrkdwn(each), _MAX_QUOTE)}" for each in unread]
    if not quotes:
        return ""
    lead = ":warning: *I couldn't read these entries* in full. They stay in the text:"
    return "\n".join([lead, *truncate_list(quotes, _MAX_QUOTES, "…and {} more.")])


def _buttons(view: NotesPreview, page: range) -> Iterator[ButtonElement]:
    start = page.start
    draft = view.draft
    if not view.is_locked:
        label = (
            "Save attendance" if draft.is_attendance_only else "Save and post minutes"
        )
        if draft.is_edit:
            label = "Save changes"
        yield button(label, SAVE, item_ref(view, start), style="primary")
    if start:
        yield button("Previous", PAGES[0], item_ref(view, start - 1))
    if page.stop < len(draft.items):
        yield button("Next", PAGES[1], item_ref(view, page.stop))
    if draft.is_edit and draft.correction:
        minutes = CorrectButton(
            sig_id=view.sig_id,
            number=draft.meeting or 0,
            answer_id=max(filter(draft.resolves.get, draft.resolves), default=0),
        )
        yield button("Back to the text", ANSWER, minutes)
        yield button("Discard", DISCARD, item_ref(view, start), confirm=_DISCARD_TEXT)
    elif not (draft.text or draft.is_attendance_only):  # the text is saved already
        yield button("Not now", KEEP, item_ref(view, start))
    else:
        yield button("Discard", DISCARD, item_ref(view, start), confirm=_DISCARD)

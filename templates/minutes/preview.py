"""The preview of parsed notes: the meeting, attendance and items to confirm."""

from collections.abc import Iterator, Mapping
from functools import partial
from typing import Any, NamedTuple

from slack_sdk.models.blocks import (
    ActionsBlock,
    ButtonElement,
    CheckboxesElement,
    StaticSelectElement,
)

from bot.domain.meetings import MinutesStatus
from bot.domain.minutes.drafts import (
    FIRST_APPROVAL,
    OWN_DOWNLOAD,
    NotesDraft,
    NotesItem,
    NotesItemKind,
    NotesPreview,
)
from bot.domain.minutes.notes import TextKind
from bot.domain.minutes.notes.motions import is_motion
from templates.common.button_values import ButtonValue, read_number, split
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
from templates.common.options import option
from templates.common.text import mrkdwn, truncate
from templates.common.words import count, long_date, series
from templates.meetings.formatting import bold_title
from templates.minutes import preview_items
from templates.minutes.changes import differences, not_carried_over
from templates.minutes.live import minutes_button

SAVE = "notes_save"
TICK = "notes_tick"
OWNER = "notes_owner"
CORRECT = "notes_correct"
NEW_ITEM = "notes_new_item"
MEETING = "notes_meeting"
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
LINKS = ("notes_link_none", "notes_link_1", "notes_link_2")
READINGS = tuple(f"notes_reading_{number}" for number in range(5))
# With these limits the fullest page stays below Slack's 13,000 characters.
PAGE_SIZE = 12
_SHORT_PAGE_SIZE = 7
_MAX_NAMES = 450
_MAX_OWNERS = 100
_MAX_LABEL = 45
_MAX_CANDIDATES = 5
_MAX_QUOTE = 160
_MAX_QUOTES = 15
_MAX_APPROVALS = 10
_MAY_NOT_APPROVE = "Only the chair and the secretariat can record this approval."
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


class DraftItemRef(NamedTuple):
    """Identifies the draft and item that a Slack element belongs to."""

    sig_id: int
    token: str
    item: int = 0

    @classmethod
    def read(cls, value: str) -> "DraftItemRef":
        """Parse a button value or block id."""
        sig_id, token, item = split(value, 3, ignore_rest=True)
        return cls(read_number(sig_id), token, read_number(item))

    def __str__(self) -> str:
        return f"{self.sig_id}:{self.token}:{self.item}"


class LinkButton(ButtonValue, template="{sig_id}:{token}:{item}:{number}"):
    """An answer to which action an item is; 0 stands for none of them."""

    sig_id: int
    token: str
    item: int
    number: int


def preview(view: NotesPreview, *, at: int = 0) -> Post:
    """Show what saving would do; ``at`` is the index of an item on the page to show."""
    draft = view.draft
    size = _page_size(view)
    start = max(0, min(at, len(draft.items) - 1)) // size * size
    subject = "attendance" if draft.is_attendance_only else "minutes"
    head = f"*Check the {subject}.* Nothing has been saved yet."
    change = button("Change", MEETING, _item_ref(view, start))
    discard = button("Discard", DISCARD, _item_ref(view, 0), confirm=_DISCARD)
    if draft.must_choose:
        return Post.of(head, section(_question(view), change), _readings(view), discard)
    if draft.is_download and draft.meeting:
        return Post.of(
            OWN_DOWNLOAD.format(number=draft.meeting),
            section("If this file is for another meeting, select *Change*.", change),
            minutes_button(draft.meeting, view.sig_id),
        )
    if draft.is_by_hand:
        head = (
            f"*Decisions and actions of M-{draft.meeting}.* Select *Edit an item* to "
            "correct or cancel one, then *Save changes*."
        )
    elif draft.is_edit:
        head = (
            f"*Check the changes.* The latest text of M-{draft.meeting} affects "
            "these records. Untick any decision or action that should stay as it is. "
            "Until you save, the minutes can't be circulated or approved."
        )
    return Post.of(
        head,
        None if draft.is_edit else section("\n".join(_meeting(view)), change),
        "\n".join(_attendance(view)) if draft.has_edited_attendance else None,
        (_question(view), _readings(view)) if draft.readings else None,
        "\n".join(f":warning: {warning}" for warning in _warnings(view)),
        None
        if start
        else (
            differences(draft.changes),
            not_carried_over(draft.correction),
            _unread(draft),
            _approvals(view),
        ),
        _items(view, start),
        note(" ".join(_remarks(view, start))),
        _corrections(view, start),
        _buttons(view, start),
    )


def _question(view: NotesPreview) -> str:
    """Ask which meeting, or which part of a running document, is meant."""
    draft = view.draft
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
        elif reading.part is None:
            is_dated = reading.meeting == draft.meeting
            label = f"M-{reading.meeting}, {'as a correction' if is_dated else label}"
        elif days.count(reading.day) > 1:
            label += f" (part {days[: index + 1].count(reading.day)})"
        elif reading.day == draft.stated_on and not draft.must_choose:
            continue
        buttons.append(button(label, READINGS[index], _item_ref(view, index)))
    return row(*buttons)


def read_checkboxes(body: Mapping[str, Any]) -> dict[int, bool]:
    """Return the checkbox states in the clicked message, by item index."""
    values = (body.get("state") or {}).get("values") or {}
    states = {block: inputs[TICK] for block, inputs in values.items() if TICK in inputs}
    states |= {a["block_id"]: a for a in body["actions"] if a["action_id"] == TICK}
    return {
        DraftItemRef.read(block).item: bool(state.get("selected_options"))
        for block, state in states.items()
    }


def _page_size(view: NotesPreview) -> int:
    """Return fewer items per page if there are changes or emails to show with them."""
    draft = view.draft
    has_changes = any(
        i.changed_fields or i.kept_fields or i.remark or i.adopts or i.warning
        for i in draft.items
    )
    has_warnings = (
        draft.replies
        or draft.omissions
        or draft.readings
        or any(_status_warnings(draft))
    )
    size = _SHORT_PAGE_SIZE if has_changes or has_warnings else PAGE_SIZE
    # An item takes the room of two approvals, or of three quotations.
    approvals = min(len(draft.approvals), _MAX_APPROVALS)
    return max(1, size - approvals // 2 - min(len(draft.unread), _MAX_QUOTES) // 3)


def _item_ref(view: NotesPreview, index: int) -> DraftItemRef:
    return DraftItemRef(view.sig_id, view.draft.token, index)


def _block_id(view: NotesPreview, index: int, role: str) -> str:
    """Return a block id that changes with each edit, as Slack caches state by id."""
    return f"{_item_ref(view, index)}:{view.draft.revision}:{role}"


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
        yield f"*Not recognised:* {unknown}"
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
            "keep those, open the minutes and restore them under *Versions* first."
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
        yield truncate(mrkdwn(" ".join(draft.omissions)), _MAX_NAMES)
    if draft.is_truncated:
        yield "I've listed only the first 200 decisions and actions."


def _status_warnings(draft: NotesDraft) -> Iterator[str]:
    """Yield what the user must know about items that may be on other pages."""
    if questions := sum(bool(item.choices) for item in draft.items):
        yield (
            f"I have a question about {count(questions, 'item')}. Any that you don't "
            "answer will be left out of the action list."
        )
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
        if item.kind is NotesItemKind.CLOSED and item.numbers and not item.is_done
    ]
    if closed and not draft.is_by_hand:
        listed = truncate(series(closed), _MAX_NAMES)
        yield f"Still open in these notes, but staying closed: {listed}."
    if left_open := [number for item in draft.items for number in item.left_open]:
        listed = preview_items.action_refs(left_open)
        yield f"Closed in these notes, but staying open: {listed}."
    unread = [str(n) for n, item in enumerate(draft.items, start=1) if item.is_unread]
    if unread:
        label = "items" if unread[1:] else "item"
        listed = truncate(series(unread), _MAX_LABEL)
        yield (
            f"Please check the status or date of {label} {listed}, which I couldn't "
            "fully read. Use *Edit an item* to close or postpone an action."
        )


def _remarks(view: NotesPreview, start: int) -> Iterator[str]:
    draft = view.draft
    if draft.is_attendance_only:
        yield _SOURCES[draft.kind]
        return
    if len(draft.items) > _page_size(view):
        last = min(start + _page_size(view), len(draft.items))
        yield f"Showing items {start + 1} to {last} of {len(draft.items)}."
        unseen = draft.items[:start] + draft.items[last:]
        if closing := sum(i.selected and i.kind in _CLOSURES for i in unseen):
            yield f"*Saving will also close {count(closing, 'action')} on other pages.*"
    if draft.has_old_table:
        yield (
            "One table only repeats earlier minutes, so I've skipped its rows. It will "
            "still be printed."
        )
    if not (draft.items or draft.is_edit):
        yield "I found no decisions or actions. You can add them below."
    elif not (draft.is_by_hand or all(item.selected for item in draft.items)):
        yield (
            "Only ticked items will be saved. I've left the ones I'm unsure about "
            "unticked."
        )
    decisions = (i for i in draft.items if i.kind is NotesItemKind.DECISION)
    if any(item.selected and is_motion(item.text) for item in decisions):
        yield "Decisions may be printed in the white paper, so edit out any names."
    if view.replies and not draft.is_edit:
        yield f"Includes {count(view.replies, 'note')} from Slack."
    yield _closing_remark(draft)


def _closing_remark(draft: NotesDraft) -> str:
    if draft.is_by_hand:
        return (
            "Only ticked items will be saved. The notes keep an action's words, marked "
            "as corrected; to change those too, use *Edit* instead. To reword a vote "
            "or a chair's decision, open it with `/decision list`."
        )
    if draft.is_edit:
        return (
            "The text has been saved. Select *Save changes* before you circulate or "
            "approve it; minutes that have been posted are then posted again."
        )
    return (
        "The minutes will include the full text, without any email headers. They also "
        "list the agenda and the actions finished since the last meeting."
    )


def _unread(draft: NotesDraft) -> str:
    if not draft.unread:
        return ""
    quotes = [f"> {truncate(mrkdwn(each), _MAX_QUOTE)}" for each in draft.unread]
    lead = ":warning: *I couldn't read these entries* in full. They stay in the text:"
    return "\n".join([lead, *truncate_list(quotes, _MAX_QUOTES, "…and {} more.")])


def _approvals(view: NotesPreview) -> Iterator[Content]:
    approvals = view.draft.approvals
    for index, each in enumerate(approvals[:_MAX_APPROVALS], start=FIRST_APPROVAL):
        noun = "Minutes of" if each.is_minutes else "Recommendation"
        text = f"*{noun} {each.ref}* {truncate(mrkdwn(each.title), _MAX_OWNERS)}"
        obstacle = each.obstacle or ("" if view.may_approve else _MAY_NOT_APPROVE)
        if obstacle:
            yield f"{text}\n:warning: {obstacle}"
        else:
            text = "\n".join([text, *preview_items.approval_notes(view, each)])
            box = _tick(preview_items.approval_label(each), is_on=each.selected)
            yield section(text, box, block_id=_block_id(view, index, "approval"))
    if rest := [each.ref for each in approvals[_MAX_APPROVALS:] if each.selected]:
        listed = truncate(series(rest), _MAX_NAMES)
        yield f"Saving will also record the outcome for {listed}."


def _items(view: NotesPreview, start: int) -> Iterator[Content]:
    previous = ""
    for index, item in _page(view, start):
        title = preview_items.heading(item)
        if view.draft.is_edit and not item.is_editable:
            title = "Saved by mistake?" if view.draft.is_by_hand else "Changes to undo"
        heading = "" if title == previous else f"*{title}*\n"
        previous = title
        text = f"{heading}*{index + 1}.* " + "\n".join(preview_items.lines(view, item))
        yield section(text, _checkbox(item), block_id=_block_id(view, index, "item"))
        if item.choices:
            yield row(*_answers(view, index, item))
        elif item.candidates and not item.is_done:
            menu = _menu(
                OWNER,
                "Select the owner",
                dict([*item.candidates.items()][:_MAX_CANDIDATES]),
            )
            yield ActionsBlock(
                block_id=_block_id(view, index, "owner"), elements=[menu]
            )


def _checkbox(item: NotesItem) -> CheckboxesElement | None:
    if item.choices or (item.kind is NotesItemKind.CLOSED and not item.numbers):
        return None
    return _tick(preview_items.tick_label(item), is_on=item.selected)


def _tick(label: str, *, is_on: bool) -> CheckboxesElement:
    checkbox = option("on", label)
    return CheckboxesElement(
        action_id=TICK,
        options=[checkbox],
        initial_options=[checkbox] if is_on else None,
    )


def _answers(
    view: NotesPreview, index: int, item: NotesItem
) -> Iterator[ButtonElement]:
    value = partial(LinkButton, sig_id=view.sig_id, token=view.draft.token, item=index)
    for action_id, number in zip(LINKS[1:], item.choices, strict=False):
        yield button(f"Same as A-{number}", action_id, value(number=number))
    label = "Not on the list" if item.is_done or not item.text else "New action"
    yield button(label, LINKS[0], value(number=0))


def _page(view: NotesPreview, start: int) -> list[tuple[int, NotesItem]]:
    return list(enumerate(view.draft.items))[start : start + _page_size(view)]


def _corrections(view: NotesPreview, start: int) -> Content:
    if view.draft.is_attendance_only:
        return None
    choices = {
        str(index): f"{index + 1}. {preview_items.title(item)}"
        for index, item in _page(view, start)
        if item.is_editable
    }
    add = button("Add an item", NEW_ITEM, _item_ref(view, len(view.draft.items)))
    menus = [_menu(CORRECT, "Edit an item", choices)] if choices else []
    return ActionsBlock(
        block_id=_block_id(view, start, "correct"), elements=[*menus, add]
    )


def _menu(
    action_id: str, label: str, choices: Mapping[str, str]
) -> StaticSelectElement:
    options = [option(key, truncate(text, _MAX_LABEL)) for key, text in choices.items()]
    return StaticSelectElement(action_id=action_id, placeholder=label, options=options)


def _buttons(view: NotesPreview, start: int) -> Iterator[ButtonElement]:
    draft = view.draft
    if not view.is_locked:
        label = (
            "Save attendance" if draft.is_attendance_only else "Save and post minutes"
        )
        if draft.is_edit:
            label = "Save changes"
        yield button(label, SAVE, _item_ref(view, start), style="primary")
    size = _page_size(view)
    if start:
        yield button("Previous", PAGES[0], _item_ref(view, start - size))
    if start + size < len(draft.items):
        yield button("Next", PAGES[1], _item_ref(view, start + size))
    if not (draft.text or draft.is_attendance_only):  # the text is saved already
        yield button("Not now", KEEP, _item_ref(view, start))
    else:
        yield button("Discard", DISCARD, _item_ref(view, start), confirm=_DISCARD)

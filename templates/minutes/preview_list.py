"""The list in a preview of notes: the questions, then a line for each change."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import pairwise

from slack_sdk.models.blocks import ActionsBlock

from bot.domain.minutes.drafts import (
    FIRST_APPROVAL,
    FIRST_GUEST,
    FIRST_SUGGESTION,
    NotesItem,
    NotesItemKind,
    NotesPreview,
)
from bot.domain.minutes.resending import AS_EDITED
from templates.common.messages import Content, button, pack_lines, section
from templates.common.text import mrkdwn, truncate
from templates.common.words import count, series
from templates.minutes import preview_items, questions
from templates.minutes.messages import suggestion_line
from templates.minutes.preview_parts import NEW_ITEM, block_id, item_ref, menu, tick

CORRECT = "notes_correct"
# The most items with a control of their own; a message has at most 50 blocks.
PAGE_SIZE = 12
# A message has at most 13,000 characters of JSON. Pages rest on these estimates.
_ROOM = 10_500
_LENGTH_OF_QUESTION = 1000
_LENGTH_OF_CHECKBOX = 520
_LENGTH_OF_OPTION = 125
_LENGTH_OF_REVIEW = 450
_MAX_ROWS = 3
_MAX_APPROVALS = 10
_MAX_GUESTS = 5
_MAX_TITLE = 100
_MAX_REFS = 450
_MAY_NOT_APPROVE = "Only the chair and the secretariat can record this approval."


def pages_of(view: NotesPreview, other_text: int) -> list[range]:
    """Return the items' indexes by page, given the length of the rest of a message."""
    draft = view.draft
    rows = min(len(draft.open_rows), _MAX_ROWS) + len(view.suggestions[:_MAX_ROWS])
    boxes = len(draft.approvals[:_MAX_APPROVALS]) + len(_offered_guests(view))
    length = other_text + rows * _LENGTH_OF_QUESTION
    length += boxes * (_LENGTH_OF_CHECKBOX + _MAX_TITLE)
    length += len(draft.unmentioned) * _LENGTH_OF_REVIEW
    length += _LENGTH_OF_QUESTION if view.following else 0
    length += len(view.skipped) * _LENGTH_OF_REVIEW
    controls = rows + boxes
    starts = [0]
    for index, item in enumerate(draft.items):
        has_control = item.is_asked or _has_checkbox(view, item)
        own = _length(view, item)
        if index and (length + own > _ROOM or controls + has_control > PAGE_SIZE):
            starts.append(index)
            controls = 0
            length = other_text
        controls += has_control
        length += own
    return [range(*pair) for pair in pairwise([*starts, len(draft.items)])]


def _length(view: NotesPreview, item: NotesItem) -> int:
    if item.is_asked:
        text = questions.item_question(view, item)
        return len(text) + _LENGTH_OF_OPTION + _LENGTH_OF_QUESTION
    checkbox = _LENGTH_OF_CHECKBOX if _has_checkbox(view, item) else 0
    return len(_text(view, item)) + _LENGTH_OF_OPTION + checkbox


def asked(view: NotesPreview, page: range) -> Iterator[Content]:
    """Yield the open questions on a page."""
    if not page.start:
        for index, unclear in [*view.draft.open_rows.items()][:_MAX_ROWS]:
            yield questions.about_row(view, index, unclear)
    for index in page:
        if (item := view.draft.items[index]).is_asked:
            yield questions.about_item(view, index, item)


def changes(view: NotesPreview, page: range) -> Iterator[Content]:
    """Yield what saving will do, followed by what it could do."""
    if not page.start:
        yield from _approvals(view)
        yield from _suggestions(view)
    by_heading = defaultdict(list)
    for index in page:
        item = view.draft.items[index]
        if not item.is_asked and _text(view, item):
            by_heading[_heading(view, item)].append((index, item))
    for heading in sorted(
        by_heading, key=lambda each: not by_heading[each][0][1].selected
    ):
        yield from _listed(view, heading, by_heading[heading])


def unchanged(view: NotesPreview) -> str:
    """Count the records that the notes mention without changing them."""
    items = (item for item in view.draft.items if not item.is_asked)
    number = view.draft.untouched + sum(not _text(view, item) for item in items)
    return f"{count(number, 'item')} unchanged." if number else ""


def _listed(
    view: NotesPreview, heading: str, items: Sequence[tuple[int, NotesItem]]
) -> Iterator[Content]:
    lead = f"*{heading}*\n"
    plain = [
        f"• {_text(view, item)}" for _, item in items if not _has_checkbox(view, item)
    ]
    if plain:
        yield pack_lines([lead.strip(), *plain])
        lead = ""
    for index, item in items:
        if _has_checkbox(view, item):
            box = tick(preview_items.tick_label(item), is_on=item.selected)
            yield section(
                lead + _text(view, item), box, block_id=block_id(view, index, "item")
            )
            lead = ""


def _heading(view: NotesPreview, item: NotesItem) -> str:
    if view.draft.is_edit and not item.is_editable:
        return "Saved by mistake?" if view.draft.is_by_hand else "Changes to undo"
    if view.draft.is_template and item.is_editable and not item.selected:
        return "Only in the text, unless you tick it"
    return preview_items.heading(item)


def _text(view: NotesPreview, item: NotesItem) -> str:
    """Return an item's line and any warnings; nothing if it changes nothing."""
    if _is_repetition(item) and not view.draft.is_by_hand:
        return ""
    lines = preview_items.lines(view, item)
    if item.entry and item.numbers and not item.is_decision:
        return " ".join([preview_items.action_refs(item.numbers), *lines])
    return "\n".join(lines)


def _is_repetition(item: NotesItem) -> bool:
    if item.warning == AS_EDITED:
        return True
    # A line in a review is a report, which isn't meant to reword its action.
    is_report = item.is_mention and item.kept_fields == ("text",)
    differs = item.kept_fields and not is_report
    is_noted = differs or item.is_unread or item.warning or item.left_open
    is_disputed = (
        item.ended or item.is_replaced or (item.closed_as and not item.is_done)
    )
    is_left_over = item.is_decision and item.result
    is_noted = is_noted or item.with_own_date
    return item.is_unchanged and not (is_noted or is_disputed or is_left_over)


def _has_checkbox(view: NotesPreview, item: NotesItem) -> bool:
    """Whether an item is an offer, unlike what was written in its place."""
    is_void = item.kind is NotesItemKind.CLOSED and not item.numbers
    is_hidden = _is_repetition(item) and not view.draft.is_by_hand
    return not (is_void or is_hidden or (item.entry and item.selected))


def _approvals(view: NotesPreview) -> Iterator[Content]:
    approvals = view.draft.approvals
    unclear = {each.subject for each in view.draft.open_rows.values()}
    for index, each in enumerate(approvals[:_MAX_APPROVALS], start=FIRST_APPROVAL):
        noun = "Minutes of" if each.is_minutes else "Recommendation"
        text = f"*{noun} {each.ref}* {truncate(mrkdwn(each.title), _MAX_TITLE)}"
        obstacle = each.obstacle or ("" if view.may_approve else _MAY_NOT_APPROVE)
        if obstacle:
            yield f"{text}\n:warning: {obstacle}"
        elif each.ref not in unclear and not each.is_repeated:
            text = "\n".join([text, *preview_items.approval_notes(view, each)])
            box = tick(preview_items.approval_label(each), is_on=each.selected)
            yield section(text, box, block_id=block_id(view, index, "approval"))
    if rest := [each.ref for each in approvals[_MAX_APPROVALS:] if each.selected]:
        listed = truncate(series(rest), _MAX_REFS)
        yield f"Saving will also record the outcome for {listed}."


def _suggestions(view: NotesPreview) -> Iterator[Content]:
    resolves = view.draft.resolves
    ordered = sorted(view.suggestions, key=lambda each: not resolves[each.id])
    for each in ordered[:_MAX_ROWS]:
        box = tick("Resolve it and tell its author", is_on=resolves[each.id])
        name = block_id(view, FIRST_SUGGESTION + each.id, "suggestion")
        yield section(suggestion_line(each), box, block_id=name)


def recipients(view: NotesPreview) -> str:
    """Say who will get the minutes, if anyone takes part by email."""
    if not (_will_post(view) and (view.email_members or view.email_guests)):
        return ""
    text = "The minutes will be posted in the channel"
    if members := [mrkdwn(each.display_name) for each in view.email_members]:
        text += f" and emailed to {truncate(series(members), _MAX_REFS)}"
    text += "."
    offered = len(_offered_guests(view))
    if offered:
        text += " Guests on email get this version only if you tick them."
    if rest := len(view.email_guests) - offered:
        guests = count(rest, "other guest" if offered else "guest")
        text += f" {guests} on email won't get it."
    return text


def guest_boxes(view: NotesPreview) -> Iterator[Content]:
    """Yield a checkbox for each guest who can be sent the minutes."""
    for key in _offered_guests(view):
        guest = view.email_guests[key]
        state = "present" if _was_present(view, key) else "not listed as present"
        text = f"{truncate(mrkdwn(guest.display_name), _MAX_TITLE)} (guest, {state})"
        box = tick("Email the minutes", is_on=view.draft.guests.get(guest.id, False))
        name = block_id(view, FIRST_GUEST + guest.id, "guest")
        yield section(text, box, block_id=name)


def _offered_guests(view: NotesPreview) -> list[str]:
    """Return the guests' keys, starting with those who are ticked or were present."""

    def rank(key: str) -> tuple[bool, bool]:
        is_ticked = view.draft.guests.get(view.email_guests[key].id)
        return not is_ticked, not _was_present(view, key)

    if not (view.may_approve and _will_post(view)):
        return []
    return sorted(view.email_guests, key=rank)[:_MAX_GUESTS]


def _will_post(view: NotesPreview) -> bool:
    return not (view.is_locked or view.draft.stays_draft(view.meeting))


def _was_present(view: NotesPreview, key: str) -> bool:
    draft = view.draft
    if view.meeting and draft.is_edit and not draft.has_edited_attendance:
        return key in view.meeting.attendance.external_present
    return key in draft.attendance.external_present


def item_controls(view: NotesPreview, page: range) -> Content:
    """Return the menu that edits an item of the page, and the button that adds one."""
    draft = view.draft
    if draft.is_attendance_only or (draft.is_edit and draft.correction and not page):
        return None
    items = {str(index): draft.items[index] for index in page}
    choices = {
        index: preview_items.title(item).strip() or "(no text)"
        for index, item in items.items()
        if item.is_editable
    }
    add = button("Add an item", NEW_ITEM, item_ref(view, len(draft.items)))
    menus = [menu(CORRECT, "Edit an item", choices)] if choices else []
    return ActionsBlock(
        block_id=block_id(view, page.start, "correct"), elements=[*menus, add]
    )

"""The parts of a preview that every meeting needs: finished actions, the next date."""

from collections.abc import Iterator
from itertools import groupby

from slack_sdk.models.blocks import ActionsBlock, CheckboxesElement, Option

from bot.domain.meetings import Meeting
from bot.domain.minutes.drafts import ImportedNotes, NotesDraft, NotesItem, NotesPreview
from bot.domain.minutes.notes.markup import strip_markup
from bot.domain.minutes.notes.prose import (
    find_meeting_change,
    find_new_time,
    find_skipped_months,
)
from bot.domain.scheduling.typed_details import read_details
from templates.common.buttons import open_button
from templates.common.menus import card_controls
from templates.common.messages import Content, Post, button, row, section
from templates.common.options import option
from templates.common.text import mrkdwn, truncate
from templates.common.words import long_date
from templates.minutes import preview_items
from templates.minutes.preview_parts import TICK, block_id, item_ref

MOVE_NEXT = "notes_move_next"
CANCEL_NEXT = "notes_cancel_next"
# https://docs.slack.dev/reference/block-kit/block-elements/checkboxes-element
LIST_LENGTH = 10
_MAX_QUOTE = 160


def review(view: NotesPreview) -> Iterator[Content]:
    """Ask which of the actions that the notes don't mention have been done."""
    items = view.draft.unmentioned
    if items:
        yield ":grey_question: *Which of these are done?* The others stay open."
    for part, indexes in groupby(items, key=lambda index: index // LIST_LENGTH):
        options = {index: _option(view, index, items[index]) for index in indexes}
        ticked = [each for index, each in options.items() if items[index].selected]
        boxes = CheckboxesElement(
            action_id=TICK, options=[*options.values()], initial_options=ticked or None
        )
        name = block_id(view, part * LIST_LENGTH, "review")
        yield ActionsBlock(block_id=name, elements=[boxes])


def _option(view: NotesPreview, index: int, item: NotesItem) -> Option:
    values = item.outcome
    facts = [preview_items.action_refs(item.numbers)]
    if item.is_for_some_clusters:
        facts.append(", ".join(view.names.get(key, "") for key in values.owners))
    elif item.is_copy:
        facts.append("tick only if every cluster has finished")
    if item.report:
        facts.append(f"“{strip_markup(item.report)}”")
    elif values.due:
        facts.append(f"due {long_date(values.due)}")
    return option(str(index), values.text, {str(index): " · ".join(facts)})


def next_meeting(view: NotesPreview) -> Iterator[Content]:
    """Name the meeting that the minutes will announce, with the ways to change it."""
    meeting = view.following
    if meeting is None or view.is_locked or not view.draft.text:
        return
    day = long_date(meeting.starts_local.date())
    lead = f"*Next meeting:* {meeting.ref} on {day}."
    change = find_meeting_change(view.draft.text)
    skipped = find_skipped_months(view.draft.text)
    is_about_others = skipped and f"{meeting.starts_local:%b}" not in change.title()
    is_settled = view.skips_meeting or is_about_others
    if change and not (is_settled or _is_as_noted(meeting, view.draft)):
        lead = (
            f":grey_question: *Is {meeting.ref} on {day} the next meeting?*\n"
            f"You wrote “{truncate(mrkdwn(strip_markup(change)), _MAX_QUOTE)}”"
        )
    yield f"{lead}\nThe minutes will give this date, unless it changes before you save."
    if view.may_schedule:
        yield row(
            button(f"Move {meeting.ref}", MOVE_NEXT, item_ref(view, meeting.number)),
            button(
                f"Cancel {meeting.ref}", CANCEL_NEXT, item_ref(view, meeting.number)
            ),
        )


def skipped_meeting(view: NotesPreview) -> Iterator[Content]:
    """Offer to cancel the meetings after the next one that the notes call off."""
    if view.following is None or view.is_locked or not view.may_schedule:
        return
    for meeting in view.skipped:
        if meeting.number != view.following.number:
            ref = item_ref(view, meeting.number)
            cancel = button(f"Cancel {meeting.ref}", CANCEL_NEXT, ref)
            yield section(_still_scheduled(meeting), cancel)


def skipped_after_saving(result: ImportedNotes) -> Iterator[Post]:
    """Offer to cancel the meetings that saved notes call off.

    Each offer is a message of its own, which its meeting's cancellation replaces.
    """
    for meeting in result.skipped:
        command = f"/meeting cancel {meeting.ref}"
        cancel = open_button(f"Cancel {meeting.ref}", command, result.sig_id)
        yield Post.of(_still_scheduled(meeting), card_controls([cancel]))


def _still_scheduled(meeting: Meeting) -> str:
    day = long_date(meeting.starts_local.date())
    return (
        f":grey_question: *{meeting.ref} on {day} is still scheduled.* Your notes say "
        "that there's no meeting in that month."
    )


def _is_as_noted(meeting: Meeting, draft: NotesDraft) -> bool:
    """Whether a meeting is on the day and at the time that the notes move it to."""
    start = meeting.starts_local
    noted = read_details(
        find_new_time(draft.text),
        today=draft.held_on,
        near=start.date(),
        zone=meeting.zone,
    ).values
    is_same_time = noted.get("time") in {None, f"{start:%H:%M}"}
    return noted.get("day") == str(start.date()) and is_same_time

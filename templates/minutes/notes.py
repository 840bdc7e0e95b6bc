"""Modals and short messages for importing meeting notes."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from itertools import islice
from typing import Annotated, Any

from slack_sdk.models.blocks import ButtonElement, InputBlock, RichTextInputElement
from slack_sdk.models.views import View

from bot.domain.meetings import Meeting, MeetingStatus, MinutesStatus
from bot.domain.minutes.answers import WHO_CAME
from bot.domain.minutes.drafts import (
    LEFT_OUT,
    MAX_DECISION,
    NEW_RECORD,
    ImportedNotes,
    NotesItem,
    NotesItemKind,
    NotesPreview,
)
from bot.domain.minutes.edits import is_from_notes
from templates.actions.formatting import ASSIGN, ActionButton
from templates.common import forms, requirements
from templates.common.forms import ModalState, StateKey
from templates.common.messages import Post, button, paragraph, section
from templates.common.options import option
from templates.common.text import mrkdwn, truncate
from templates.common.words import count, long_date, series
from templates.meetings.formatting import bold_title
from templates.minutes import requests
from templates.minutes.buttons import DraftItemRef, UndoMinutesButton
from templates.minutes.live import minutes_button
from templates.minutes.messages import circulate_button
from templates.minutes.moves import move_buttons
from templates.minutes.preview import other_content_button
from templates.minutes.preview_items import approval_outcome
from templates.minutes.questions import UNLISTED_OWNER, left_out
from templates.minutes.withdrawals import UNDO_NOTES

FORM = "notes_form"
ITEM_FORM = "notes_item"
MEETING_FORM = "notes_meeting_form"
SENTENCE = "notes_sentence"
FORWARD = "notes_forward"
REVIEW = "notes_review"
FINISH = "notes_finish"
CLUSTERS_FORM = "notes_clusters"
DISCARDED = paragraph("That has been discarded. Nothing was saved.")
KEPT = paragraph("The decisions and actions haven't been changed.")
IN_MESSAGES = paragraph(
    "I've sent you a preview. You'll find it in the *Messages* tab."
)
THREAD_UNREAD = paragraph(
    ":warning: Slack didn't let me read the meeting's thread, so replies there may be "
    "missing from the minutes. Please try again in a minute."
)
_EXTENSIONS = ("docx", "pdf", "md", "txt", "eml", "vtt", "csv")
RECHECKED = paragraph(
    ":warning: Minutes have been saved, edited or withdrawn since this preview was "
    "made, so I've updated it. Please check it and save again."
)
_STATUSES = {"open": "Open", "done": "Done", "cancelled": "Cancelled"}
_OTHER_DAY = "other"
_MAX_MEETINGS = 50
_MAX_UNOWNED = 10
_MAX_SENTENCES = 100  # the most that Slack shows
_MAX_TITLE = 300


@dataclass(frozen=True, kw_only=True)
class NotesState(ModalState):
    """The state of a notes modal. ``response_url`` updates the preview."""

    sig_id: Annotated[int, StateKey("g")] = 0
    number: Annotated[int, StateKey("i")] = 0
    token: Annotated[str, StateKey("n")] = ""
    index: Annotated[int, StateKey("x")] = 0
    response_url: Annotated[str, StateKey("r")] = ""


def form(state: NotesState, meeting: Meeting | None) -> View:
    """Ask for the notes, as text or as a file."""
    lead = (
        f"{bold_title(meeting)}, {long_date(meeting.starts_local.date())}"
        if meeting
        else ""
    )
    # Unlike a plain text input, this one is not limited to 3,000 characters.
    text = RichTextInputElement(action_id=forms.VALUE)
    hint = "Word, PDF, text or email. An attendance report or a transcript works too."
    return forms.modal(
        FORM,
        state,
        lead,
        forms.field("text", "Paste your notes or the recap", text),
        forms.file_input("file", "Or attach a file", _EXTENSIONS, hint=hint),
        forms.note("Replies in the meeting's thread are included automatically."),
        title="Add notes",
        submit="Preview",
    )


def item_form(
    state: NotesState,
    preview: NotesPreview,
    owners: Mapping[str, str],
    links: Mapping[str, str] | None = None,
) -> View:
    """Ask for the text, owner and date of one item, or of a new one."""
    items = preview.draft.items
    is_new = state.index >= len(items)
    item = (
        NotesItem(kind=NotesItemKind.ACTION, text="") if is_new else items[state.index]
    )
    kinds = {
        NotesItemKind.ACTION.value: "Action",
        NotesItemKind.DECISION.value: "Decision",
    }
    if not is_new:
        kinds[LEFT_OUT] = "Neither: leave it in the text only"
    owner_hint = _owner_hint(item)
    due_hint = (
        "Leave empty to use the date of the next meeting."
        if preview.next_meeting
        else None
    )
    kind = NotesItemKind.DECISION if item.is_decision else NotesItemKind.ACTION
    values = item.outcome
    link = None
    if links or item.adopts:
        labels = {NEW_RECORD: "None: it's a separate one", **(links or {})}
        link = forms.menu("link", "Same as", labels, item.link or None)
    status = None
    if not item.is_decision:
        status = forms.menu(
            "status", "Status (for an action)", _STATUSES, item.stated_status.value
        )
    sentence = _sentence_menu() if is_new and preview.draft.text else None
    return forms.modal(
        ITEM_FORM,
        state,
        forms.radios("kind", "Type", kinds, kind.value, required=True),
        sentence,
        forms.text(
            "text",
            "Text",
            values.text,
            limit=MAX_DECISION,
            lines=True,
            required=not sentence,
        ),
        forms.multi_select(
            "owners", "Owner (for an action)", owners, values.owners, hint=owner_hint
        ),
        forms.date_picker("due", "Due date (for an action)", values.due, hint=due_hint),
        status,
        link,
        title="Add an item" if is_new else "Edit an item",
        submit="Done",
    )


def _owner_hint(item: NotesItem) -> str:
    """Say whom the notes name, and what to do about an owner who isn't listed."""
    written = f"The notes say “{item.written[:200]}”. " if item.written else ""
    if item.unknown_owner and item.newcomers:
        return f"{written}Leave this as it is and I'll invite them to join."
    return f"{written}{UNLISTED_OWNER}"


def clusters_form(state: NotesState, preview: NotesPreview) -> View:
    """Ask which clusters have finished an action."""
    items = preview.draft.items[state.index : state.index + 1]
    quotes = (f"{mrkdwn(item.outcome.text)}: “{mrkdwn(item.remark)}”" for item in items)
    clusters = {key: preview.names.get(key, key) for key in preview.clusters}
    field = forms.multi_select(
        "clusters", "Who has finished?", clusters, (), required=True
    )
    return forms.modal(
        CLUSTERS_FORM, state, quotes, field, title="Done for some", submit="Done"
    )


def _sentence_menu() -> InputBlock:
    return forms.external_select(
        "sentence",
        "Sentence from the notes",
        SENTENCE,
        None,
        placeholder="Select one, or type to search",
        hint="I'll take the text, owner and date from it, unless you enter them below.",
    )


def sentence_options(sentences: Iterable[str], query: str) -> list[dict[str, Any]]:
    """Return the first sentences that have all the words of a query."""
    return matching_options({str(at): text for at, text in enumerate(sentences)}, query)


def matching_options(labels: Mapping[str, str], query: str) -> list[dict[str, Any]]:
    """Return the first options whose labels have all the words of a query."""
    options = (
        option(value, text).to_dict()
        for value, text in labels.items()
        if all(word in text.casefold() for word in query.casefold().split())
    )
    return list(islice(options, _MAX_SENTENCES))


def meeting_form(
    state: NotesState, preview: NotesPreview, names: Mapping[str, str] | None = None
) -> View:
    """Ask which meeting the notes belong to, and who attended.

    ``names`` are the guests' names by Slack user id, which are not stored.
    """
    draft = preview.draft
    meetings = {
        str(m.number): f"{m.ref}, {long_date(m.starts_local.date())}: {m.title}"
        for m in preview.meetings[:_MAX_MEETINGS]
    } | {_OTHER_DAY: "A meeting that isn't listed"}
    chosen = str(draft.meeting or _OTHER_DAY)
    is_asked = WHO_CAME in draft.open_rows.values()
    attendance = draft.expected if is_asked else draft.attendance
    keys = (*preview.clusters, *attendance.present, *attendance.apologies)
    clusters = {key: preview.names.get(key, key) for key in keys}
    came = attendance.external_present
    guests = {**{key: preview.names.get(key, key) for key in came}, **preview.guests}
    for key, user_id in preview.accounts.items():
        if names and key in guests and user_id in names:
            guests[key] = names[user_id]
    view = forms.modal(
        MEETING_FORM,
        state,
        forms.menu("meeting", "Meeting", meetings, chosen, required=True),
        forms.date_picker(
            "day",
            "Date, if it isn't listed",
            None if draft.meeting else draft.held_on,
        ),
        forms.multi_select("present", "Present", clusters, attendance.present),
        forms.multi_select("apologies", "Apologies", clusters, attendance.apologies),
        forms.multi_select("guests", "Guests present", guests, came)
        if guests
        else None,
        title="Meeting and attendance",
        submit="Done",
    )
    return requirements.require_if(view, day={"meeting": _OTHER_DAY})


def saved(result: ImportedNotes) -> Post:
    """Say what was saved, and offer the next step."""
    meeting = result.record.meeting
    read = minutes_button(meeting.number, result.sig_id)
    version = UndoMinutesButton(
        sig_id=result.sig_id, number=meeting.number, revision=result.record.revision
    )
    undo = [button("Undo", UNDO_NOTES, version)] if result.is_posted else []
    if result.is_attendance_only:
        is_written = result.record.newest is not None
        return paragraph(
            _attendance_saved(result),
            read if is_written else requests.add_button(result.sig_id, meeting),
            *undo,
        )
    counts = [
        result.decisions and count(result.decisions, "new decision"),
        result.actions and count(result.actions, "new action"),
        result.updated and f"{result.updated} updated",
        result.done and f"{result.done} marked as done",
        result.cancelled and f"{result.cancelled} cancelled",
        result.reopened and f"{result.reopened} reopened",
        result.withdrawn and f"{result.withdrawn} withdrawn",
    ]
    changes = series([text for text in counts if text])
    text = f":white_check_mark: The minutes of {bold_title(meeting)} have been posted"
    if result.is_held_back:
        text = f"The minutes of {bold_title(meeting)} have been saved, but not posted"
    elif not result.is_posted:
        text = f"The minutes of {bold_title(meeting)} are already up to date"
        if changes or meeting.minutes_status is MinutesStatus.DRAFT:
            text = f"The draft minutes of {bold_title(meeting)} have been saved"
    text += f": {changes}." if changes else "."
    unowned = [
        a.action for a in result.record.actions if a.action.needs_owner and not a.owner
    ]
    if result.actions > len(unowned):
        text += " I'll let the owners know."
    rows = (
        section(
            f"*{a.ref}* {truncate(mrkdwn(a.title), _MAX_TITLE)} has no owner yet.",
            button(
                "Assign", ASSIGN, ActionButton(sig_id=result.sig_id, number=a.number)
            ),
        )
        for a in unowned[:_MAX_UNOWNED]
    )
    text += _remarks(result)
    post = Post.of(
        text,
        left_out(result),
        rows,
        _next_steps(result, version),
        read,
        undo,
        move_buttons(result.sig_id, result.record),
    )
    return post.following("meeting", meeting.id)


def _attendance_saved(result: ImportedNotes) -> str:
    meeting = result.record.meeting
    present = count(len(meeting.attendance.present), "cluster")
    text = f"Attendance at {bold_title(meeting)} has been saved: {present} present."
    return f"{text} I've posted the corrected minutes." if result.is_posted else text


def _next_steps(
    result: ImportedNotes, version: UndoMinutesButton
) -> Iterator[ButtonElement]:
    record = result.record
    if result.unanswered and record.newest and is_from_notes(record.newest):
        yield button("Answer the questions", FINISH, version, style="primary")
    is_draft = record.meeting.minutes_status is MinutesStatus.DRAFT
    if (
        is_draft
        and record.meeting.status is MeetingStatus.HELD
        and not result.is_held_back
    ):
        yield circulate_button(record)


def _remarks(result: ImportedNotes) -> str:
    text = ""
    if result.replaced_edits:
        edits = count(result.replaced_edits, "edit")
        text += (
            f"\n:warning: I haven't carried over {edits}. "
            "For the earlier text, open the minutes and select *Versions* under ⋯."
        )
    for approval in result.approvals[:_MAX_UNOWNED]:
        sign = ":warning: " if approval.obstacle else ""
        text += f"\n{sign}{mrkdwn(approval_outcome(approval))}"
    return text


def offer_forwarding(preview: NotesPreview) -> Post:
    """Offer to forward the notes of someone who may not write minutes."""
    text = (
        "These look like meeting notes. Only the chair, the secretariat and editors "
        "can post minutes. Shall I forward your notes to them?"
    )
    ref = DraftItemRef(preview.sig_id, preview.draft.token)
    forward = button("Forward notes", FORWARD, ref, style="primary")
    return Post.of(text, forward, other_content_button(preview.draft))


def forward_confirmed(user_ids: Iterable[str]) -> Post:
    """Confirm who the notes were forwarded to."""
    names = series([f"<@{user_id}>" for user_id in user_ids])
    return paragraph(f"Thank you. I've forwarded your notes to {names}.")


def forwarded(loaded: tuple[str, NotesPreview]) -> Post:
    """Tell the minute-taker that a member has sent notes."""
    sender, preview = loaded
    name = f"<@{sender}>" if sender else "A member"
    origin = (
        f" from {bold_title(preview.meeting)}" if preview.meeting else " from a meeting"
    )
    ref = DraftItemRef(preview.sig_id, preview.draft.token)
    review = button("Review notes", REVIEW, ref, style="primary")
    return paragraph(f":memo: {name} has sent you notes{origin}.", review)

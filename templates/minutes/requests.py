"""The request for a past meeting's notes, and the replies to its buttons."""

from slack_sdk.models.blocks import ButtonElement

from bot.domain.meetings import Meeting, MinutesStatus
from bot.domain.meetings.reminders import MissingMinutes
from templates.common import menus
from templates.common.messages import Post, button, paragraph
from templates.common.text import mrkdwn
from templates.common.words import long_date
from templates.meetings.cards import MeetingButton, template_button
from templates.meetings.formatting import bold_title
from templates.minutes.live import minutes_button

ADD = "notes_add"
WAIVE = "minutes_waive"
NOT_HELD = "meeting_not_held"
WAS_HELD = "meeting_was_held"


def add_button(sig_id: int, meeting: Meeting) -> ButtonElement:
    """Return the button that opens the form for notes."""
    return button(
        "Add notes",
        ADD,
        MeetingButton(sig_id=sig_id, number=meeting.number),
        style="primary",
    )


def minutes_request(missing: MissingMinutes) -> Post:
    """Ask the minute-taker for the notes of a past meeting."""
    meeting = missing.meeting
    sig = missing.sig
    day = long_date(meeting.starts_local.date())
    name = f"{bold_title(meeting)} ({day}, {mrkdwn(sig.name)})"
    lead = "There are no minutes yet for" if missing.step else "Do you have notes from"
    text = (
        f":memo: {lead} {name}{'.' if missing.step else '?'}\nPaste your notes here, "
        "or send me the Word file, the PDF or the recap from Teams or Zoom. I'll turn "
        "them into minutes and actions for you to check."
    )
    if missing.step:
        text += " If you've already sent them, please save my preview."
    if missing.is_last:
        text += " This is my last reminder."
    buttons = [add_button(sig.id, meeting), template_button(sig.id, meeting)]
    if meeting.minutes_status is MinutesStatus.DRAFT:
        buttons.append(minutes_button(meeting.number, sig.id, label="Open draft"))
    value = MeetingButton(sig_id=sig.id, number=meeting.number)
    buttons.append(button("No minutes needed", WAIVE, value))
    if meeting.is_upcoming or meeting.is_assumed_held:
        buttons.append(button("It didn't take place", NOT_HELD, value))
    return Post.of(text, menus.controls(buttons))


def waived(sig_id: int, meeting: Meeting) -> Post:
    """Confirm that no minutes are expected."""
    text = (
        f"OK, I won't ask again about {bold_title(meeting)}. You can still add notes."
    )
    return paragraph(text, add_button(sig_id, meeting))


def not_held(sig_id: int, meeting: Meeting) -> Post:
    """Confirm that a meeting no longer counts as held."""
    text = (
        f"{bold_title(meeting)} has been marked as cancelled. Its agenda items will "
        "move to the next meeting."
    )
    return paragraph(
        text,
        button("Undo", WAS_HELD, MeetingButton(sig_id=sig_id, number=meeting.number)),
    )


def was_held(sig_id: int, meeting: Meeting) -> Post:
    """Confirm that a meeting counts as held again."""
    return paragraph(
        f"{bold_title(meeting)} has been marked as held again.",
        add_button(sig_id, meeting),
    )

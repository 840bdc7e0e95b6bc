"""Meetings in people's calendars: the button, what is said of files, the address."""

from slack_sdk.models.blocks import ActionsBlock

from bot.domain.calendars import Feed, Given
from bot.domain.meetings import Meeting
from templates.messages import Post, Sure, button, paragraph
from templates.text import cut, mrkdwn
from templates.times import reader_time

TAKE = "calendar_take"
RENEW = "calendar_renew"
SWITCH_OFF = "calendar_switch_off"
_TITLE = 200
_HOW = (
    "In your calendar program choose *Add calendar from URL* (Google: Other calendars; "
    "Outlook: Add calendar, Subscribe from web; Apple: File, New calendar "
    "subscription) and paste it there. It looks for changes by itself."
)
_KEEP = (
    "Whoever knows this address can read these meetings, so keep it to yourself. "
    "It is shown only now."
)
_RENEW = Sure(
    "A new address?",
    "The one you have stops at once, in every calendar program.",
    "Make a new one",
    "Keep it",
)
NO_ADDRESS = paragraph(
    "There is no calendar address here yet. Whoever runs Convenor can switch it on "
    "with the setting CONVENOR_URL. One meeting at a time works already: press "
    "*Add to my calendar* below a meeting, or type `/meeting calendar M-4`."
)


def block(meeting: Meeting) -> ActionsBlock:
    """Return the button that puts a meeting into the calendar of who presses it."""
    take = button("Add to my calendar", TAKE, meeting.id)
    return ActionsBlock(block_id=f"calendar_{meeting.id}", elements=[take])


def on_its_way(given: Given) -> Post:
    """Say where the file comes, or where it is already."""
    file = f"calendar file of {_name(given.meeting)}"
    if given.is_new:
        return paragraph(f"The {file} comes in our direct message: open it there.")
    return paragraph(f"You have the {file} already, in our direct message.")


def note(meeting: Meeting) -> Post:
    """Say what the file below is for; it comes right after this."""
    name, when = _name(meeting), reader_time(meeting.starts_at)
    if meeting.is_cancelled:
        text = f"{name} is *cancelled*. Open this file to take it out of your calendar."
    elif meeting.sequence:
        text = (
            f"{name} was changed: {when}. Open this file and your calendar changes the "
            "entry that is there."
        )
    else:
        text = (
            f"{name}, {when}: open this file to put it into your calendar. If the "
            "meeting changes, the new file comes here by itself."
        )
    return paragraph(text)


def feed(found: Feed, public_url: str) -> Post:
    """Show the address of a calendar just made, else how it stands."""
    group, value = mrkdwn(found.sig.name), f"{found.sig.id}:{found.mark}"
    if not found.mark:
        return paragraph(
            f"Your calendar address for *{group}* is switched off. Type "
            "`/meeting calendar` for a new one."
        )
    new = button("New address", RENEW, value, sure=_RENEW)
    off = button("Switch off", SWITCH_OFF, value, style="danger")
    if found.secret is None:
        text = (
            f"You have a calendar address for *{group}*. I keep no copy, so I cannot "
            "show it again. If you need it once more, make a new one; the one you have "
            "then stops."
        )
        return paragraph(text, new, off)
    address = f"{public_url}/calendar/{found.secret}.ics"
    text = f"Your calendar of all meetings of *{group}*:\n`{address}`"
    # A notification must not show the secret on a locked screen.
    return Post.of(text, _HOW, _KEEP, new, off, text=f"Your calendar of {group}")


def read_feed(value: str) -> tuple[int, str]:
    """Read what a button of the address carries: the group, and which address."""
    sig_id, _, mark = value.partition(":")
    return int(sig_id), mark


def _name(meeting: Meeting) -> str:
    return f"*{meeting.ref}* {mrkdwn(cut(meeting.title, _TITLE))}"

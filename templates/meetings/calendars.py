"""Slack messages and buttons for calendar files and the personal calendar feed."""

from slack_sdk.models.blocks import ButtonElement

from bot.domain.meetings import Meeting
from bot.domain.meetings.calendars import CalendarFeed, CalendarFileRequest
from templates.common.button_values import ButtonValue
from templates.common.messages import Confirm, Post, button, paragraph
from templates.common.text import mrkdwn, truncate
from templates.common.words import reader_time

ADD_TO_CALENDAR = "calendar_take"
RENEW = "calendar_renew"
SWITCH_OFF = "calendar_switch_off"
_TITLE = 200
_HOW_TO_SUBSCRIBE = (
    "Paste this link into your calendar app (Outlook: Add calendar > Subscribe from "
    "web; Google: Other calendars > From URL; Apple: File > New Calendar "
    "Subscription). Your calendar will then update automatically."
)
_KEEP_PRIVATE = (
    "Keep the link private, as anyone who has it can see these meetings. I can't show "
    "it again."
)
_RENEW = Confirm(
    "Create a new link?",
    "Your current link will stop working straight away, in every calendar app. This "
    "can't be undone.",
    "Create new link",
    "Keep current link",
)
NO_PUBLIC_URL = paragraph(
    "Calendar subscriptions aren't set up here yet. Your Convenor administrator can "
    "turn them on with the CONVENOR_URL setting. In the meantime, select *Add to my "
    "calendar* under any meeting."
)


class FeedButton(ButtonValue, template="{sig_id}[:{fingerprint}]"):
    """The group's calendar feed, as the user saw it."""

    sig_id: int
    fingerprint: str = ""


def add_button(meeting: Meeting) -> ButtonElement:
    """Return the button that sends the user a meeting's calendar file."""
    return button("Add to my calendar", ADD_TO_CALENDAR, meeting.id)


def file_requested(request: CalendarFileRequest) -> Post:
    """Confirm that the calendar file is being sent, or was sent before."""
    file = f"calendar file for {_name(request.meeting)}"
    if request.is_new:
        return paragraph(f"I'll send you the {file} in a direct message.")
    return paragraph(
        f"I've already sent you the {file}. You'll find it in our direct messages."
    )


def note(meeting: Meeting) -> Post:
    """Introduce the calendar file that follows this message."""
    name = _name(meeting)
    when = reader_time(meeting.starts_at)
    if meeting.is_cancelled:
        text = (
            f"{name} has been *cancelled*. Open this file to remove it from your "
            "calendar."
        )
    elif meeting.sequence:
        text = (
            f"{name} has been updated: {when}. Open this file to update your calendar."
        )
    else:
        text = (
            f"{name}, {when}: open this file to add it to your calendar. I'll send "
            "you a new one if the meeting changes."
        )
    return paragraph(text)


def feed(calendar_feed: CalendarFeed, public_url: str) -> Post:
    """Show a newly created feed link, or the status of the existing feed."""
    group = mrkdwn(calendar_feed.sig.name)
    value = FeedButton(
        sig_id=calendar_feed.sig.id, fingerprint=calendar_feed.fingerprint
    )
    if not calendar_feed.fingerprint:
        return paragraph(
            f"Your calendar link for *{group}* has been turned off for good. Type "
            "`/meeting calendar` if you need a new one."
        )
    new = button("New link", RENEW, value, confirm=_RENEW)
    off = button("Turn off", SWITCH_OFF, value, style="danger")
    if calendar_feed.secret is None:
        text = (
            f"You already have a calendar link for *{group}*. I don't store it, so I "
            "can't show it again. If you've lost it, create a new one to replace it."
        )
        return paragraph(text, new, off)
    address = f"{public_url}/calendar/{calendar_feed.secret}.ics"
    text = f"Your calendar link for all *{group}* meetings:\n`{address}`"
    # A notification must not show the secret on a locked screen.
    return Post.of(
        text,
        _HOW_TO_SUBSCRIBE,
        _KEEP_PRIVATE,
        new,
        off,
        text=f"Your calendar link for {group}",
    )


def _name(meeting: Meeting) -> str:
    return f"*{meeting.ref}* {mrkdwn(truncate(meeting.title, _TITLE))}"

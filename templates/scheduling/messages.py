"""Meeting announcements, reminders and confirmations.

They avoid words such as "tomorrow", because a reminder may be posted late.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace

from slack_sdk.models.blocks import ButtonElement

from bot.domain.meetings import Meeting
from bot.domain.meetings.reminders import MeetingReminder, ReminderStage, lacks_link
from bot.domain.meetings.views import MeetingView
from bot.domain.scheduling.views import (
    HolidayChoice,
    HolidayQuestion,
    MeetingChange,
    ScheduledMeetings,
    SeriesAnnouncement,
    SeriesChange,
)
from templates.common import forms
from templates.common.messages import (
    SECTION_LIMIT,
    Content,
    Post,
    blocks_of,
    button,
    fallback_text,
    paragraph,
    section,
)
from templates.common.text import mrkdwn, safe_url, truncate
from templates.common.words import reader_time
from templates.meetings import cards as meeting_cards
from templates.meetings import formatting as meeting_formatting
from templates.meetings import rsvps as rsvp_views
from templates.meetings.cards import AGENDA, MeetingButton

HOLIDAY_CHOICES = {f"meeting_holiday_{choice}": choice for choice in HolidayChoice}
NO_LINK = "There's no join link yet."
_LIST = 2500


def _card(lead: str) -> Callable[[MeetingView], Post]:
    return lambda view: meeting_cards.card(view, lead=lead.format(view.meeting.ref))


announced = _card(":calendar: *Upcoming meeting*")
moved = _card(":arrow_right: *{} has been rescheduled.* Please reply again.")
changed = _card(":pencil: *{} has been updated.*")
reopened = _card(":white_check_mark: *{} is going ahead after all.*")
# Sent privately to the representative of a cluster that has not replied.
rsvp_reminder = _card("*Is your cluster attending {}?*")


def with_outline(card: Post, meeting: Meeting, outline: str) -> Post:
    """Add the agenda in brief to an invitation, below its time and place."""
    head, *rest = card.blocks
    topics = section(outline, button("Agenda", AGENDA, meeting.number))
    return Post(text=card.text, blocks=(head, topics, *rest))


def superseded(meeting: Meeting) -> Post:
    """Replace an outdated message with the meeting's current status."""
    name = meeting_formatting.bold_title(meeting)
    if meeting.is_cancelled:
        return _post(f"{name} has been cancelled (see below).")
    return _post(
        f"{name} has been updated (see below).",
        meeting_formatting.when(meeting),
    )


def cancelled(view: MeetingView) -> Post:
    """Announce that a meeting is cancelled."""
    meeting = view.meeting
    text = (
        f":x: *{meeting.ref} has been cancelled:* {mrkdwn(meeting.title)}, "
        f"{reader_time(meeting.starts_at)}.\n{mrkdwn(meeting.cancelled_reason)}"
    ).rstrip()
    return paragraph(text)


def series(notice: SeriesAnnouncement) -> Post:
    """Announce a new or rescheduled series."""
    title = mrkdwn(notice.series.title)
    replaced = notice.series.replaces_id
    verb = "has a new schedule" if replaced else "has been scheduled"
    lines = [
        (
            f":calendar: *{title}* {verb}. We'll meet "
            f"{meeting_formatting.recurrence(notice.series)}."
        )
    ]
    lines += meeting_formatting.recurrence_notes(notice.series)
    if replaced and (reason := notice.meetings[0].note):
        lines.append(mrkdwn(reason))
    return _post(*lines, *_meeting_lines(notice.meetings))


def series_ended(notice: SeriesAnnouncement) -> Post:
    """Announce the end of a series and the meetings that it cancels."""
    lines = [
        (
            f":x: The series *{mrkdwn(notice.series.title)}* "
            f"({meeting_formatting.recurrence(notice.series)}) is ending."
        )
    ]
    if notice.cancelled:
        reason = mrkdwn(notice.cancelled[0].cancelled_reason)
        lines += [reason] if reason else []
        lines += [
            "These meetings have been cancelled:",
            *_meeting_lines(notice.cancelled),
        ]
    return _post(*lines)


def holiday_question(question: HolidayQuestion) -> Post:
    """Ask a chair about a meeting on a public holiday."""
    meeting = question.meeting
    text = (
        f"{meeting_formatting.bold_title(meeting)} "
        f"({meeting_formatting.local_start(meeting)}) falls on a public holiday: "
        f"{meeting_formatting.holidays(question.holidays)}. What would you like to do?"
    )
    value = MeetingButton(sig_id=question.sig_id, number=meeting.number)
    buttons = [
        button(choice.word, action, value) for action, choice in HOLIDAY_CHOICES.items()
    ]
    return paragraph(text, *buttons)


def holiday_resolved(meeting: Meeting) -> Post:
    """Replace the holiday question with its outcome."""
    name = meeting_formatting.bold_title(meeting)
    start = meeting_formatting.local_start(meeting)
    if meeting.is_cancelled:
        return _post(f"{name} ({start}) has been cancelled.")
    return _post(f"{name} will be on {start}.")


def scheduled(result: ScheduledMeetings, *, reader: str | None = None) -> Post:
    """Confirm a new meeting or series to the person who scheduled it."""
    if result.series is not None:
        lines = [
            (
                "Saved. The series repeats "
                f"{meeting_formatting.recurrence(result.series)}."
            ),
            *_meeting_lines(result.meetings, reader),
        ]
    elif result.meetings:
        lines = ["Saved.", *_meeting_lines(result.meetings, reader)]
    else:
        lines = [
            "This has already been scheduled. You'll find it under `/meeting list`."
        ]
    if result.sig.channel_id is not None and result.meetings:
        lines.append("I'll announce it in the channel.")
    if result.meetings and lacks_link(first := result.meetings[0]):
        text = "\n".join((*lines, f":warning: {NO_LINK}"))
        return paragraph(text, meeting_cards.link_button(result.sig.id, first))
    return _post(*lines)


def saved(result: MeetingChange, *, reader: str | None = None) -> Post:
    """Confirm a change to a meeting."""
    meeting = result.meeting
    first = "Saved." if result.is_new else "Nothing has changed."
    lines = [first, meeting_cards.summary(meeting, reader=reader)]
    if meeting.is_cancelled:
        lines.append(f":x: Cancelled. {mrkdwn(meeting.cancelled_reason)}".rstrip())
    if result.is_held_again:
        lines.append("It has been marked as held again.")
    elif result.is_new and (meeting.is_upcoming or meeting.is_cancelled):
        lines.append("I'll announce it in the channel.")
    return _post(*lines)


def series_changed(result: SeriesChange) -> Post:
    """Confirm a change to a series."""
    lines = [
        f"Saved. The series repeats {meeting_formatting.recurrence(result.series)}."
    ]
    if names := ", ".join(meeting.ref for meeting, _ in result.rescheduled):
        lines.append(f"Rescheduled: {names}.")
    if names := ", ".join(meeting.ref for meeting in result.unchanged):
        lines.append(
            f"Left as they are, because they were changed individually: {names}."
        )
    return _post(*lines)


def ended(result: MeetingChange, *, reader: str | None = None) -> Post:
    """Confirm the end of a series and list the cancelled meetings."""
    if not result.cancelled:
        return _post(
            "This series has already ended. Any remaining meetings are under "
            "`/meeting list`."
        )
    return _post(
        "The series has ended. These meetings have been cancelled:",
        *_meeting_lines(result.cancelled, reader),
    )


def _meeting_lines(entries: Sequence[Meeting], reader: str | None = None) -> list[str]:
    """Return one line per meeting. ``reader`` is the only reader's time zone."""
    return [
        f"• *{m.ref}* {meeting_formatting.when(m, reader=reader, both='{1} ({0})')}"
        for m in entries
    ]


def _post(*lines: str) -> Post:
    return paragraph(truncate("\n".join(lines), _LIST))


_TITLE = 200
_AGENDA_PROMPT = "To propose a topic, open the agenda."


def reminder(meeting_reminder: MeetingReminder, outline: str = "") -> Post:
    """Render a channel reminder, whose content depends on how soon the meeting is.

    ``outline`` is the agenda in brief, for the reminder on the day before.
    """
    meeting = meeting_reminder.meeting
    name = _name(meeting_reminder.meeting)
    going = []
    if meeting_reminder.forecast.seats:
        going.append(rsvp_views.attendance_line(meeting_reminder.forecast))
    blocks: list[Content] = [rsvp_views.buttons(meeting)]
    details = []
    accessory = None
    if meeting_reminder.is_emailed:
        start = meeting_formatting.local_start(meeting)
    else:
        start = meeting_formatting.when(meeting)
    if meeting_reminder.stage is ReminderStage.CALL:
        lines = [f"*Save the date:* {name}", meeting_formatting.when(meeting)]
        accessory = button("Agenda", AGENDA, meeting.number)
        blocks.append(forms.note(" ".join((*going, _AGENDA_PROMPT))))
        details = going
    elif meeting_reminder.stage is ReminderStage.NOW:
        lines = [f"*Starting soon:* {name}", start, *_where(meeting)]
        blocks = [_join_button(meeting)]
    else:
        if meeting_reminder.is_emailed:
            place = meeting_formatting.where(meeting)
            join = None
        else:
            place = meeting_formatting.where(replace(meeting, join_url=""))
            join = _join_button(meeting)
        lines = [f"*Reminder:* {name}", start, place]
        blocks = [join, outline, *blocks, *map(forms.note, going)]
        details = [outline, *going]
    if meeting_reminder.note:
        lines.append(f":warning: {mrkdwn(meeting_reminder.note)}")
    head = fallback_text(*lines, limit=SECTION_LIMIT)
    return Post(
        text=fallback_text(head, *details),
        blocks=blocks_of(section(head, accessory), blocks),
    )


def agenda(meeting_reminder: MeetingReminder, posted: Post) -> Post:
    """Render the agenda as a reminder, with RSVP buttons."""
    note = meeting_reminder.note and f":warning: {mrkdwn(meeting_reminder.note)}"
    blocks = blocks_of(
        posted.blocks, note, rsvp_views.buttons(meeting_reminder.meeting)
    )
    return Post(text=f"{posted.text}\n{note}" if note else posted.text, blocks=blocks)


def missing_link(loaded: tuple[int, Meeting]) -> Post:
    """Warn the chair that an upcoming online meeting has no join link."""
    sig_id, meeting = loaded
    text = (
        f":link: {_name(meeting)} ({reader_time(meeting.starts_at)}) has no "
        "join link yet. Add one and I'll include it in the reminders."
    )
    return paragraph(text, meeting_cards.link_button(sig_id, meeting))


def link_saved(changed: Sequence[Meeting]) -> Post:
    """Confirm which meetings have the new link."""
    refs = ", ".join(meeting.ref for meeting in changed)
    rest = " and the rest of the series" if len(changed) > 1 else ""
    return _post(f"The link has been saved for {refs}{rest}.")


def _name(meeting: Meeting) -> str:
    return f"*{meeting.ref} {truncate(mrkdwn(meeting.title), _TITLE)}*"


def _where(meeting: Meeting) -> Iterator[str]:
    if meeting.place:
        yield f"Location: {truncate(mrkdwn(meeting.place), _TITLE)}"


def _join_button(meeting: Meeting) -> ButtonElement | None:
    """Return a link button, which Slack opens itself, so it needs no handler."""
    address = safe_url(meeting.join_url)
    if not address:
        return None
    return ButtonElement(
        text="Join", action_id="meeting_join", url=address, style="primary"
    )

"""What the channel reads before a meeting, and who writes minutes after it.

Words such as "tomorrow" are not used: a reminder may be posted late.
"""

from collections.abc import Iterator

from bot.domain.meetings import Meeting, MeetingStatus
from bot.domain.meetings import MinutesStatus as Minutes
from bot.domain.meetings.reminders import MissingMinutes, Reminder, Rung
from templates import calendars, rsvps
from templates.documents.words import count, long_date
from templates.meetings import words
from templates.messages import SECTION_LIMIT, Post, paragraph, section
from templates.text import cut, link, mrkdwn
from templates.times import reader_time

_TITLE = 200
_COME = "*Will you come?* Press a button, so that we know whether there is a quorum."
_PROPOSE = (
    "*What should we talk about?* `/meeting agenda` with a few words proposes it."
)


def reminder(found: Reminder) -> Post:
    """Remind the channel of a meeting: what is asked depends on how far off it is."""
    meeting, name = found.meeting, _name(found.meeting)
    going = [rsvps.counts(found.forecast)] if found.forecast.seats else []
    blocks = [rsvps.buttons(meeting)]
    if found.rung is Rung.CALL:
        lines = [f"*Save the date:* {name}", _when(meeting), _COME, *going, _PROPOSE]
        blocks.append(calendars.block(meeting))
    elif found.rung is Rung.NOW:
        lines = [f"*Beginning soon:* {name}", _when(meeting), *_where(meeting)]
        blocks = []
    else:
        lines = [f"*Reminder:* {name}", _when(meeting), *_where(meeting), *going]
    if found.note:
        lines.append(f":warning: {mrkdwn(found.note)}")
    text = cut("\n".join(lines), SECTION_LIMIT)
    return Post(text=text, blocks=[section(text), *blocks])


def agenda(found: Reminder, posted: Post) -> Post:
    """Let the agenda be the reminder: with the buttons to say whether one comes."""
    blocks, text = [*posted.blocks], posted.text
    if found.note:
        note = f":warning: {mrkdwn(found.note)}"
        text, blocks = f"{text}\n{note}", [*blocks, section(note)]
    return Post(text=text, blocks=[*blocks, rsvps.buttons(found.meeting)])


def missing_minutes(found: MissingMinutes) -> Post:
    """Ask whoever writes the minutes for those of a meeting, in private."""
    meeting, group = found.meeting, mrkdwn(found.sig.name)
    day = long_date(meeting.starts_local.date())
    is_draft = meeting.minutes_status is Minutes.DRAFT
    state = "are still a draft" if is_draft else "are not written yet"
    text = (
        f"The minutes of {_name(meeting)} ({day}, {group}) {state}, so nobody in the "
        f"group has them.\n→ `/meeting minutes {meeting.ref}` in the group's channel "
        "shows what there is; correct it and send it round.\n"
    )
    if meeting.is_coming:
        text += f"→ Did it not take place? `/meeting cancel {meeting.ref}` says so.\n"
    elif meeting.status is MeetingStatus.IN_PROGRESS:
        text += "→ It is still open: `/meeting end` closes it.\n"
    text += "I ask once each working day until the minutes are sent round."
    return paragraph(text)


def _name(meeting: Meeting) -> str:
    return f"*{meeting.ref}* {cut(mrkdwn(meeting.title), _TITLE)}"


def _when(meeting: Meeting) -> str:
    """Say when it is: for each reader where they are, and in the meeting's own zone."""
    own, there = reader_time(meeting.starts_at), words.there(meeting)
    return f"For you {own} ({there}), {count(meeting.duration_minutes, 'minute')}."


def _where(meeting: Meeting) -> Iterator[str]:
    if address := link(meeting.join_url):
        yield f"Join: <{address}>"
    if meeting.place:
        yield f"Place: {cut(mrkdwn(meeting.place), _TITLE)}"

"""What the channel, the chair and whoever changed something hear of meetings.

Words such as "tomorrow" are not used: a reminder may be posted late.
"""

from collections.abc import Callable, Iterator, Sequence

from bot.domain.meetings import Meeting
from bot.domain.meetings.reminders import Reminder, Rung
from bot.domain.meetings.schedules import lacks_link
from bot.domain.meetings.views import (
    Changed,
    Choice,
    HolidayQuestion,
    Reshaping,
    Scheduled,
    SeriesNews,
    Shown,
)
from templates import calendars, meetings, rsvps
from templates.documents.words import count
from templates.meetings import cards
from templates.messages import SECTION_LIMIT, Post, blocks_of, button, paragraph, spoken
from templates.text import cut, link, mrkdwn
from templates.times import reader_time

CHOICES = {f"meeting_holiday_{choice}": choice for choice in Choice}
NO_LINK = "There is no link to join yet."
_LIST = 2500


def _card(lead: str) -> Callable[[Shown], Post]:
    return lambda shown: cards.post(shown, lead=lead.format(shown.meeting.ref))


announced = _card(":calendar: *{} is coming up.*")
moved = _card(":arrow_right: *{} was moved.* Please answer again.")
changed = _card(":pencil: *{} was changed.*")
reopened = _card(":white_check_mark: *{} takes place after all.*")
# In private, to the voice of a silent cluster.
nudge = _card("*Does your cluster come to {}?*")


def overtaken(meeting: Meeting) -> Post:
    """Say in place of an earlier message how the meeting is now."""
    name = meetings.named(meeting)
    if meeting.is_cancelled:
        return _post(f"{name} is cancelled; more below.")
    return _post(f"{name} was changed; more below. It is on", meetings.when(meeting))


def cancelled(shown: Shown) -> Post:
    """Say that a meeting does not take place."""
    meeting = shown.meeting
    said = (
        f":x: *{meeting.ref} is cancelled:* {mrkdwn(meeting.title)}, "
        f"{reader_time(meeting.starts_at)}.\n"
        f"{mrkdwn(meeting.cancelled_reason)}"
    ).rstrip()
    return paragraph(said)


def series(news: SeriesNews) -> Post:
    """Say that the group meets by a new rule."""
    title, replaced = mrkdwn(news.series.title), news.series.replaces_id
    verb = "has been rescheduled" if replaced else "has been scheduled"
    said = [f":calendar: *{title}* {verb}: {meetings.rule(news.series)}."]
    said += meetings.remarks(news.series)
    if replaced and (reason := news.meetings[0].note):
        said.append(mrkdwn(reason))
    return _post(*said, *_listed(news.meetings))


def series_ended(news: SeriesNews) -> Post:
    """Say that a series ends, and what is called off."""
    said = [f":x: *{mrkdwn(news.series.title)}* ends: {meetings.rule(news.series)}."]
    if news.called_off:
        reason = mrkdwn(news.called_off[0].cancelled_reason)
        said += [reason] if reason else []
        said += ["These are cancelled:", *_listed(news.called_off)]
    return _post(*said)


def question(asked: HolidayQuestion) -> Post:
    """Ask a chair about a meeting on a public holiday."""
    meeting = asked.meeting
    said = (
        f"{meetings.named(meeting)}, {meetings.there(meeting)}, is on a public "
        f"holiday: {meetings.holidays(asked.holidays)}. What shall it be?"
    )
    value = f"{asked.sig_id}:{meeting.number}"
    buttons = [button(each.word, action, value) for action, each in CHOICES.items()]
    return paragraph(said, *buttons)


def decided(meeting: Meeting) -> Post:
    """Say how it is now, in place of the question."""
    if meeting.is_cancelled:
        return _post(
            f"{meetings.named(meeting)}, {meetings.there(meeting)}: cancelled."
        )
    return _post(f"{meetings.named(meeting)}: it is on {meetings.there(meeting)}.")


def scheduled(done: Scheduled, *, reader: str | None = None) -> Post:
    """Say to whoever scheduled it that it is saved."""
    if done.series is not None:
        said = [
            f"Saved: {meetings.rule(done.series)}.",
            *_listed(done.meetings, reader),
        ]
    elif done.meetings:
        said = ["Saved.", *_listed(done.meetings, reader)]
    else:
        said = ["This is saved already: /meeting list shows it."]
    if done.sig.channel_id is not None and done.meetings:
        said.append("I'll announce it in the channel.")
    if done.meetings and lacks_link(first := done.meetings[0]):
        text = "\n".join((*said, f":warning: {NO_LINK}"))
        return paragraph(text, cards.link_button(done.sig.id, first))
    return _post(*said)


def saved(done: Changed, *, reader: str | None = None) -> Post:
    """Say to whoever changed a meeting how it is now."""
    meeting = done.meeting
    first = "Saved." if done.is_new else "Nothing has changed."
    said = [first, cards.summary(meeting, reader=reader)]
    if meeting.is_cancelled:
        said.append(f":x: Cancelled. {mrkdwn(meeting.cancelled_reason)}".rstrip())
    if done.is_new:
        said.append("I'll announce it in the channel.")
    return _post(*said)


def reshaped(done: Reshaping) -> Post:
    """Say to whoever changed a series what came of it."""
    said = [f"Saved: {meetings.rule(done.series)}."]
    if names := ", ".join(meeting.ref for meeting, _ in done.moved):
        said.append(f"Now at their new times: {names}.")
    if names := ", ".join(meeting.ref for meeting in done.kept):
        said.append(
            f"As they were, because of what was decided of them alone: {names}."
        )
    return _post(*said)


def ended(done: Changed, *, reader: str | None = None) -> Post:
    """Say to whoever ended a series what was called off."""
    if not done.called_off:
        return _post("The series has ended already: /meeting list shows what is left.")
    return _post("The series ends. Cancelled:", *_listed(done.called_off, reader))


def _listed(found: Sequence[Meeting], reader: str | None = None) -> list[str]:
    """Return a line for each; ``reader`` is the zone of the one person who reads it."""
    return [
        f"• *{each.ref}* {meetings.when(each, reader=reader, both='{1} ({0})')}"
        for each in found
    ]


def _post(*lines: str) -> Post:
    return paragraph(cut("\n".join(lines), _LIST))


_TITLE = 200
_COME = "*Will you come?* Please reply below."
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
    return Post.of(spoken(*lines, limit=SECTION_LIMIT), blocks)


def agenda(found: Reminder, posted: Post) -> Post:
    """Let the agenda be the reminder: with the buttons to say whether one comes."""
    note = found.note and f":warning: {mrkdwn(found.note)}"
    blocks = blocks_of(posted.blocks, note, rsvps.buttons(found.meeting))
    return Post(text=f"{posted.text}\n{note}" if note else posted.text, blocks=blocks)


def missing_link(found: tuple[int, Meeting]) -> Post:
    """Tell a chair that an online meeting is near and has no link."""
    sig_id, meeting = found
    text = (
        f":link: {_name(meeting)} is on {reader_time(meeting.starts_at)} and has no "
        "link to join yet. Add it, and I'll include it in the reminders."
    )
    return paragraph(text, cards.link_button(sig_id, meeting))


def link_saved(changed: Sequence[Meeting]) -> Post:
    """Confirm which meetings have the new link."""
    refs = ", ".join(each.ref for each in changed)
    rest = " and the rest of the series" if len(changed) > 1 else ""
    return _post(f"The link has been saved for {refs}{rest}.")


def _name(meeting: Meeting) -> str:
    return f"*{meeting.ref}* {cut(mrkdwn(meeting.title), _TITLE)}"


def _when(meeting: Meeting) -> str:
    """Say when it is: for each reader where they are, and in the meeting's own zone."""
    own, there = reader_time(meeting.starts_at), meetings.there(meeting)
    return f"For you {own} ({there}), {count(meeting.duration_minutes, 'minute')}."


def _where(meeting: Meeting) -> Iterator[str]:
    if address := link(meeting.join_url):
        yield f"Join: <{address}>"
    if meeting.place:
        yield f"Place: {cut(mrkdwn(meeting.place), _TITLE)}"

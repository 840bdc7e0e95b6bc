"""What the channel, the chair and whoever changed something hear of meetings."""

from collections.abc import Callable, Sequence

from bot.domain.meetings import Meeting
from bot.domain.meetings.views import (
    Changed,
    Choice,
    HolidayQuestion,
    Reshaping,
    Scheduled,
    SeriesNews,
    Shown,
)
from templates.meetings import cards, words
from templates.messages import Post, button, paragraph
from templates.text import cut, mrkdwn
from templates.times import reader_time

CHOICES = {f"meeting_holiday_{choice}": choice for choice in Choice}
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
    name = words.named(meeting)
    if meeting.is_cancelled:
        return _post(f"{name} is cancelled; more below.")
    return _post(f"{name} was changed; more below. It is on", words.when(meeting))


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
    verb = "meets from now on by another rule" if replaced else "has a new rhythm"
    said = [f":calendar: *{title}* {verb}: {words.rule(news.series)}."]
    said += words.remarks(news.series)
    if replaced and (reason := news.meetings[0].note):
        said.append(mrkdwn(reason))
    return _post(*said, *_listed(news.meetings))


def series_ended(news: SeriesNews) -> Post:
    """Say that a series ends, and what is called off."""
    said = [f":x: *{mrkdwn(news.series.title)}* ends: {words.rule(news.series)}."]
    if news.called_off:
        reason = mrkdwn(news.called_off[0].cancelled_reason)
        said += [reason] if reason else []
        said += ["These are cancelled:", *_listed(news.called_off)]
    return _post(*said)


def question(asked: HolidayQuestion) -> Post:
    """Ask a chair about a meeting on a public holiday."""
    meeting = asked.meeting
    said = (
        f"{words.named(meeting)}, {words.there(meeting)}, is on a public holiday: "
        f"{words.holidays(asked.holidays)}. What shall it be?"
    )
    value = f"{asked.sig_id}:{meeting.number}"
    buttons = [button(each.word, action, value) for action, each in CHOICES.items()]
    return paragraph(said, *buttons)


def decided(meeting: Meeting) -> Post:
    """Say how it is now, in place of the question."""
    if meeting.is_cancelled:
        return _post(f"{words.named(meeting)}, {words.there(meeting)}: cancelled.")
    return _post(f"{words.named(meeting)}: it is on {words.there(meeting)}.")


def scheduled(done: Scheduled, *, reader: str | None = None) -> Post:
    """Say to whoever scheduled it that it is saved."""
    if done.series is not None:
        said = [f"Saved: {words.rule(done.series)}.", *_listed(done.meetings, reader)]
    elif done.meetings:
        said = ["Saved.", *_listed(done.meetings, reader)]
    else:
        said = ["This is saved already: /meeting list shows it."]
    if done.sig.channel_id is not None and done.meetings:
        said.append("The channel hears of it from me.")
    return _post(*said)


def saved(done: Changed, *, reader: str | None = None) -> Post:
    """Say to whoever changed a meeting how it is now."""
    meeting = done.meeting
    first = "Saved." if done.is_new else "Nothing has changed."
    said = [first, cards.summary(meeting, reader=reader)]
    if meeting.is_cancelled:
        said.append(f":x: Cancelled. {mrkdwn(meeting.cancelled_reason)}".rstrip())
    if done.is_new:
        said.append("The channel hears of it from me.")
    return _post(*said)


def reshaped(done: Reshaping) -> Post:
    """Say to whoever changed a series what came of it."""
    said = [f"Saved: {words.rule(done.series)}."]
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


def _listed(meetings: Sequence[Meeting], reader: str | None = None) -> list[str]:
    """Return a line for each; ``reader`` is the zone of the one person who reads it."""
    return [
        f"• *{each.ref}* {words.when(each, reader=reader, both='{1} ({0})')}"
        for each in meetings
    ]


def _post(*lines: str) -> Post:
    return paragraph(cut("\n".join(lines), _LIST))

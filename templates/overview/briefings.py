"""Short answers that span features: recap, join link and notification settings."""

from collections.abc import Iterable, Sequence
from datetime import date

from slack_sdk.models.blocks import Block, ButtonElement

from bot.domain.group.models import Person, Sig
from bot.domain.meetings import Meeting
from bot.domain.meetings.decisions import IN_FORCE, RecordedDecision, state_label
from bot.domain.overview.home import Home
from bot.domain.practices import Practice
from templates.common import buttons
from templates.common.messages import Post, fallback_text, paragraph, section
from templates.common.text import mrkdwn, truncate
from templates.common.words import long_date, reader_time
from templates.meetings import formatting as meeting_formatting
from templates.overview import digests as digest_views
from templates.overview.home import summary

_MAX_ROWS = 5
_TITLE = 200
_NAMES = 1500
# A line of text, and the label and command of the button beside it.
Row = tuple[str, str, str]


def _button(sig: Sig, text: str, command: str, index: int = 0) -> ButtonElement:
    return buttons.button(text, buttons.INTENT_ACTIONS[index], sig.id, argument=command)


def _rows(sig: Sig, rows: Iterable[Row]) -> list[Block]:
    return [section(text, _button(sig, name, command)) for text, name, command in rows]


def _listing(sig: Sig, head: str, rows: Sequence[Row], *more: Block) -> Post:
    text = fallback_text(head, *(row[0] for row in rows))
    return Post.of(head, _rows(sig, rows), more, text=text)


def _title(ref: str, text: str) -> str:
    return f"*{ref}* {mrkdwn(truncate(' '.join(text.split()), _TITLE))}"


def _names(names: Iterable[str]) -> str:
    return mrkdwn(truncate(", ".join(sorted(names, key=str.casefold)), _NAMES))


def recap(
    home: Home,
    since: date,
    past_meetings: Sequence[Meeting],
    decisions: Sequence[RecordedDecision],
    practices: Sequence[Practice],
) -> Post:
    """Show what has happened since a day, newest first, then what needs attention."""
    groups = {
        ("meetings", "/meeting list past"): [
            (
                (
                    f"{meeting_formatting.bold_title(m)} took place on "
                    f"{long_date(m.starts_local)}."
                ),
                "Minutes",
                f"/meeting minutes {m.ref}",
            )
            for m in past_meetings
        ],
        ("decisions", "/decision list"): [
            (
                _decision_text(record),
                "View",
                f"/decision show {record.ref}",
            )
            for record in decisions
        ],
        ("practices", "/practice list"): [
            (
                f"New practice {_title(practice.ref, practice.content.title)}",
                "Read",
                f"/practice show {practice.ref}",
            )
            for practice in practices
        ],
    }
    rows: list[Row] = []
    for (noun, command), group in groups.items():
        rows += group[:_MAX_ROWS]
        if hidden := len(group[_MAX_ROWS:]):
            rows.append((f"_…and {hidden} more._", f"All {noun}", command))
    head = f"*Since {long_date(since)}*"
    if not rows:
        head = f"No meetings, decisions or new practices since {long_date(since)}."
    more = buttons.button("More", buttons.MORE, home.sig.id)
    return summary.fit_blocks(
        _listing(home.sig, head, rows, *summary.lines(home, more))
    )


def without_practice(
    sig: Sig, names: Sequence[str], *, has_clusters: bool, may_ask: bool = False
) -> Post:
    """Name the clusters that have shared no practice."""
    if not has_clusters:
        text = "The group has no clusters yet."
        return paragraph(text, _button(sig, "Show clusters", "/sig clusters"))
    text = "Every cluster has shared at least one practice."
    if names:
        text = f"*No practice shared yet:* {_names(names)}"
    ask = buttons.button("Ask", buttons.ASK_FOR_PRACTICES, sig.id)
    every = _button(sig, "All contributions", "/whitepaper coverage")
    return Post.of(text, ask if names and may_ask else None, every)


def join_link(sig: Sig, meeting: Meeting, *, may_change: bool) -> Post:
    """Give the join link of a meeting, or say that it has none."""
    head = f"{meeting_formatting.bold_title(meeting)}, {reader_time(meeting.starts_at)}"
    elements = [_button(sig, "View meeting", f"/meeting show {meeting.ref}")]
    if meeting.is_cancelled:
        return paragraph(f"{head}\nThis meeting has been cancelled.", *elements)
    if meeting.join_url:
        return paragraph(f"{head}\nJoin link: {mrkdwn(meeting.join_url)}", *elements)
    if may_change:
        elements.append(_button(sig, "Add link", f"/meeting link {meeting.ref}", 1))
    place = f" The location is {mrkdwn(meeting.place)}." if meeting.place else ""
    return paragraph(f"{head}\nThere's no join link yet.{place}", *elements)


def no_meeting(sig: Sig, *, may_schedule: bool) -> Post:
    """Say that there is no meeting to join."""
    text = "No meeting is scheduled, so there's no join link yet."
    if may_schedule:
        return paragraph(text, _button(sig, "Schedule a meeting", "/meeting schedule"))
    past = _button(sig, "Past meetings", "/meeting list past")
    return paragraph(f"{text} The chair can schedule one.", past)


def _decision_text(record: RecordedDecision) -> str:
    title = _title(record.ref, record.decision.text)
    if record.decision.status in IN_FORCE:
        return f"Decision {title}"
    return f"Proposal {title} ({state_label(record.decision)})"


def later_pause(sig: Sig, start: date, end: date | None) -> Post:
    """Say that a pause can't start later, and offer one from today."""
    text = (
        "I can't schedule a pause for later, so nothing has changed. You can ask me "
        f"again on {long_date(start)}"
    )
    if end is None:
        settings = _button(sig, "Reminder settings", "/sig pause")
        return paragraph(f"{text}, or pause your reminders from today.", settings)
    return paragraph(
        f"{text}, or pause your reminders from today until {long_date(end)}.",
        _button(sig, "Pause from today", f"/sig pause until {end.day} {end:%B %Y}"),
    )


def pause(sig: Sig, person: Person, today: date) -> Post:
    """Say whether someone gets reminders, with buttons to change that."""
    resume = _button(sig, "Resume reminders", "/sig pause off")
    if not person.is_reminded:
        return paragraph("Your reminders and weekly digest are turned off.", resume)
    if person.paused_until and person.is_paused(today):
        text = (
            "I won't send you reminders, surveys or the weekly digest up to and "
            f"including {long_date(person.paused_until)}. I'll only write about your "
            "own contributions or a decision that needs you. When you're back, ask me "
            "“What did I miss?”"
        )
        return paragraph(text, resume)
    status = (
        "I'll send you a digest on Monday mornings when something is due that week, "
        "and remind you before deadlines."
    )
    switch = digest_views.STOP
    if not person.wants_digest:
        status = "Your weekly digest is turned off. You still get other reminders."
        switch = digest_views.RESUME
    return paragraph(
        f"{status} These settings apply to Slack and email, in all your groups. To "
        "pause until a particular day, write “pause until 15 April”.",
        *digest_views.setting_buttons(sig, digest_views.PAUSE, switch),
        _button(sig, "Turn off all reminders", "/sig pause always"),
    )

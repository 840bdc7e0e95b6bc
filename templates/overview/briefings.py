"""Short answers that span features: recap, deadlines, missing replies and the pause."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date, datetime, timedelta

from slack_sdk.models.blocks import Block, ButtonElement

from bot.domain.common.references import RecordKind, label
from bot.domain.group.models import Person, Sig
from bot.domain.meetings import Meeting
from bot.domain.meetings.decisions import RecordedDecision
from bot.domain.meetings.rsvps import RsvpView
from bot.domain.overview.home import Home
from bot.domain.polls import Poll, PollView
from bot.domain.practices import Practice
from bot.domain.surveys import SurveyView
from bot.domain.whitepaper import Section
from bot.domain.whitepaper.comments import CommentPeriod
from templates import meetings, polls
from templates.common import buttons
from templates.common.messages import Post, fallback_text, paragraph, section
from templates.common.text import mrkdwn, truncate
from templates.common.words import long_date, reader_time
from templates.overview.home import summary
from templates.surveys import messages as survey_messages

_MAX_ROWS = 5
_MAX_DEADLINES = 15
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
                f"{meetings.bold_title(m)} took place on {long_date(m.starts_local)}.",
                "Minutes",
                f"/meeting minutes {m.ref}",
            )
            for m in past_meetings
        ],
        ("decisions", "/decision list"): [
            (
                f"Decision {_title(record.ref, record.decision.text)}",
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
    return _listing(home.sig, head, rows, *summary.lines(home, more))


def deadlines(
    home: Home,
    open_polls: Iterable[Poll],
    sections: Iterable[Section],
    periods: Iterable[CommentPeriod],
) -> Post:
    """List what is due, earliest first."""
    dated = sorted(_deadlines(home, open_polls, sections, periods))[:_MAX_DEADLINES]
    if not dated:
        text = "There are no deadlines at the moment."
        return paragraph(text, _button(home.sig, "Next meeting", "/meeting next"))
    rows = [
        (f"{long_date(day)}{' (overdue)' * (day < home.today)}: {text}", name, command)
        for day, (text, name, command) in dated
    ]
    return _listing(home.sig, "*Deadlines*", rows)


def _deadlines(
    home: Home,
    open_polls: Iterable[Poll],
    sections: Iterable[Section],
    periods: Iterable[CommentPeriod],
) -> Iterator[tuple[date, Row]]:
    def local(moment: datetime) -> date:
        return moment.astimezone(home.sig.zone_for(None)).date()

    for survey in home.surveys:
        name = f"the survey {survey_messages.subject(survey)}"
        text = f"{name} closes" if survey.own else f"reply to {name}"
        yield survey.last_day, (text, "View", "/sig ask list")
    for poll in open_polls:
        row = (
            f"vote in {polls.bold_title(poll)}",
            "View",
            f"/meeting poll {poll.number}",
        )
        yield local(poll.deadline_at), row
    for record in home.rounds.items:
        if record.round is not None:
            command = f"/whitepaper recommend {record.ref}"
            row = f"respond to recommendation *{record.ref}*", "View", command
            yield local(record.round.closes_at), row
    for action in home.actions.items:
        if action.due_on:
            ref = label(RecordKind.ACTION, action.number)
            yield (
                action.due_on,
                (_title(ref, action.title), "View", f"/action show {ref}"),
            )
    for period in periods:
        row = "comment on the white paper", "View", "/whitepaper comments"
        yield local(period.closes_at - timedelta(seconds=1)), row
    for due_on, part in ((s.due_on, s) for s in sections if s.due_on):
        text = f"white paper section “{mrkdwn(part.title)}”"
        yield due_on, (text, "View", f"/whitepaper section {part.key}")


def pending(
    sig: Sig,
    surveys: Iterable[SurveyView],
    poll_views: Iterable[PollView],
    replies: RsvpView | None,
) -> Post:
    """Show who hasn't replied to each open survey and poll and to the next invitation.

    Only the chair or secretariat see which clusters haven't answered a survey.
    """

    def missing(title: str, names: Sequence[str], *, may_name: bool = True) -> str:
        if not names:
            return f"{title}\nEvery cluster has replied."
        return f"{title}\nNo reply yet: {_names(names) if may_name else len(names)}"

    rows: list[Row] = []
    for survey in surveys:
        names = [survey.names.get(key, key) for key in survey.unanswered]
        text = missing(
            f"Survey {survey_messages.subject(survey)}", names, may_name=survey.may_lead
        )
        rows.append((text, "View", "/sig ask list"))
    for view in poll_views:
        names = [view.names.get(key, key) for key in view.tally.silent]
        command = f"/meeting poll {view.poll.number}"
        rows.append((missing(polls.bold_title(view.poll), names), "View", command))
    if replies and replies.is_open and replies.names:
        meeting = replies.meeting
        names = [replies.names.get(key, key) for key in replies.forecast.silent]
        text = missing(f"Invitation to {meetings.bold_title(meeting)}", names)
        rows.append((text, "Attendees", f"/meeting rsvp {meeting.ref}"))
    if not rows:
        text = "No survey, poll or invitation is waiting for replies."
        return paragraph(text, _button(sig, "Show the surveys", "/sig ask list"))
    return _listing(sig, "*Who hasn't replied yet*", rows[-_MAX_DEADLINES:])


def without_practice(sig: Sig, names: Sequence[str], *, has_clusters: bool) -> Post:
    """Name the clusters that have no practice in the white paper."""
    if not has_clusters:
        text = "The group has no clusters yet."
        return paragraph(text, _button(sig, "Show clusters", "/sig clusters"))
    text = "Every cluster has at least one practice in the white paper."
    if names:
        text = f"*No practice in the white paper yet:* {_names(names)}"
    return paragraph(text, _button(sig, "All contributions", "/whitepaper coverage"))


def join_link(sig: Sig, meeting: Meeting, *, may_change: bool) -> Post:
    """Give the join link of a meeting, or say that it has none."""
    head = f"{meetings.bold_title(meeting)}, {reader_time(meeting.starts_at)}"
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
    return paragraph(
        "Your reminders and weekly digest are on. You can pause them or turn them off. "
        "For a particular day, write “pause until 15 April”.",
        _button(sig, "Pause for 2 weeks", "/sig pause for 2 weeks"),
        _button(sig, "Turn off", "/sig pause always", 1),
    )

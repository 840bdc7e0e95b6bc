"""The summary: what needs the user's attention, the next meeting and the main buttons.

It is the reply to a bare command, a mention or a direct message, and the top of App
Home.
"""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from itertools import islice

from slack_sdk.models.blocks import Block, ButtonElement, SectionBlock

from bot.domain.actions import ActionStatus
from bot.domain.actions.overdue import is_escalated
from bot.domain.common.references import RecordKind, label
from bot.domain.meetings.rsvps import is_open
from bot.domain.overview.home import (
    ActionInvolvement,
    ChairAlerts,
    Home,
    OpenAction,
    ReviewTask,
)
from bot.domain.polls import Poll
from bot.domain.practices import Practice, PracticeStatus
from bot.domain.recommendations.rounds import RecommendationRecord
from bot.domain.waiting.models import ItemKind
from bot.domain.whitepaper import Section
from templates import inbox as inbox_views
from templates.actions import formatting as action_formatting
from templates.actions import reminders as action_reminders
from templates.common import buttons
from templates.common import words as wording
from templates.common.messages import Content, Post, blocks_of, button, row, section
from templates.common.text import mrkdwn, truncate
from templates.common.words import count, long_date, reader_time, sentence_case
from templates.group.checklist import checklist
from templates.meetings import formatting as meeting_formatting
from templates.meetings import rsvps as rsvp_views
from templates.overview import status as status_views
from templates.polls import messages as poll_messages
from templates.practices import buttons as practice_buttons
from templates.practices import labels
from templates.recommendations import messages as recommendation_messages
from templates.recommendations import modals as recommendation_modals
from templates.surveys import messages as survey_messages
from templates.whitepaper.outline import WRITE

_ATTENTION = "*Needs your attention*"
_NOTHING = "Nothing needs your attention."
_LINE_LENGTH = 600
_MAX_REFS = 8
_MAX_SURVEYS = 5
_TITLE = 200
_SUMMARY = 1500
_SHARES = {
    ActionInvolvement.CLUSTER: "assigned to your cluster",
    ActionInvolvement.HELPS: "you're helping",
}
_PRACTICE_BUTTONS = {
    PracticeStatus.DRAFT: ("Continue", practice_buttons.CONTINUE),
    PracticeStatus.IDEA: ("Complete", practice_buttons.COMPLETE),
    PracticeStatus.CHANGES_REQUESTED: ("Edit", practice_buttons.EDIT),
}


def screen(home: Home) -> Post:
    """Return the summary as a message."""
    more = buttons.button("More", buttons.MORE, home.sig.id)
    blocks = [section(f"*{mrkdwn(home.sig.name)}*"), *lines(home, more)]
    texts = (block.text for block in blocks if isinstance(block, SectionBlock))
    return Post(text="\n".join(t.text for t in texts if t and t.text), blocks=blocks)


def lines(home: Home, more: ButtonElement) -> list[Block]:
    """Return the summary's blocks; the chair and secretariat also get the top alert."""
    blocks = [
        *checklist(home.first_steps, home.sig.id),
        *inbox_views.blocks(home.inbox),
    ]
    blocks += _waiting(home)
    alert = [*islice(chair_alerts(home, home.alerts), 1)] if home.alerts else []
    if not blocks and home.waiting.meeting:
        blocks.append(section(f"{_ATTENTION}:"))
    elif not (blocks or alert):
        blocks.append(section(_NOTHING))
    blocks += _meeting(home) if home.first_steps.has_meeting else []
    blocks += alert
    elements = [more]
    if home.may_submit:
        share = buttons.button(
            "Share a practice", buttons.PROPOSE, home.sig.id, style="primary"
        )
        elements.insert(0, share)
    return [*blocks, *row(*elements)]


def _waiting(home: Home) -> list[Block]:
    """Show the most urgent task, and count the others."""
    first = next(_tasks(home), None)
    if first is None:
        return []
    items = home.waiting.items(home.sig.zone_for(None))
    # The invitation has its own place, with the next meeting.
    others = sum(item.kind is not ItemKind.INVITATION for item in items) - 1
    where = " below" if home.is_expanded else " under *More*"
    more = f" (plus {count(others, 'other item')}{where})" if others else ""
    return blocks_of(f"{_ATTENTION}{more}:", first)


def _tasks(home: Home) -> Iterator[Content]:
    """Yield the tasks that are waiting for the user, each with its buttons."""
    waiting = home.waiting
    yield from open_surveys(home)
    yield from (poll(item, home.sig.id) for item in waiting.polls)
    yield from map(recommendation, waiting.rounds)
    for item in waiting.reviews:
        yield review(ReviewTask(practice=item, asked_at=waiting.asked_at[item.id]))
    for view in waiting.in_question(home.today):
        yield action_reminders.overdue_question(view, home.today)
    for view in waiting.actions:
        text = action_formatting.line(view, home.today, with_owner=False)
        yield _row(text, action_formatting.button(action_formatting.DONE, view))
    for part in waiting.sections:
        yield unwritten_section(part, home.today)
    yield from map(practice, (*waiting.revisions, *waiting.ideas))


def _meeting(home: Home) -> list[Block]:
    if home.next is None:
        return [section("No meeting has been scheduled yet.")]
    meeting = home.next.meeting
    when = reader_time(meeting.starts_at)
    line = f"*Next meeting:* {meeting_formatting.bold_title(meeting)}, {when}"
    if not is_open(meeting, now=home.as_of):
        return [section(truncate(line, _LINE_LENGTH))]
    reply = rsvp_views.own_reply(home.next.reply, home.next.represented_by)
    return [
        section(truncate(f"{line}\n{reply}", _LINE_LENGTH)),
        rsvp_views.buttons(meeting),
    ]


def chair_alerts(home: Home, alerts: ChairAlerts) -> Iterator[Block]:
    """Yield the alerts for the chair and secretariat, most urgent first."""
    sig_id = home.sig.id
    if home.next is not None and home.next.is_quorum_at_risk(home.as_of):
        ref = home.next.meeting.ref
        attendees = buttons.button("Attendees", buttons.RSVPS, sig_id, argument=ref)
        yield _row(
            (
                f":rotating_light: *{ref}* "
                f"{rsvp_views.quorum_forecast(home.next.forecast)}"
            ),
            attendees,
        )
    if alerts.without_minutes:
        refs = _refs(alerts.without_minutes, RecordKind.MEETING)
        latest = label(RecordKind.MEETING, alerts.without_minutes[0])
        write = buttons.button("Add notes", buttons.MINUTES, sig_id, argument=latest)
        yield _row(f":memo: The minutes of {refs} are due.", write)
    if alerts.without_owner:
        total = count(len(alerts.without_owner), "action")
        refs = _refs(alerts.without_owner, RecordKind.ACTION)
        show = buttons.button("View", buttons.ALL_ACTIONS, sig_id)
        yield _row(f":bust_in_silhouette: {total} without an owner: {refs}.", show)
    if lost := wording.tally({"failed": alerts.failed, "missed": alerts.missed}):
        log = button("Delivery log", status_views.DELIVERY_LOG)
        yield _row(f":mailbox: Messages in the last 30 days: {lost}.", log)
    for survey in home.surveys[:_MAX_SURVEYS]:
        yield survey_messages.progress(survey)


def _refs(numbers: Sequence[int], kind: RecordKind) -> str:
    return ", ".join(label(kind, n) for n in numbers[:_MAX_REFS]) + _more(numbers)


def _more(numbers: Sequence[object]) -> str:
    return f" and {len(numbers) - _MAX_REFS} more" if len(numbers) > _MAX_REFS else ""


def open_surveys(home: Home) -> list[Block]:
    """Show the surveys that the user's cluster has not answered."""
    return [survey_messages.pending_row(s) for s in home.unanswered[:_MAX_SURVEYS]]


def action(home: Home, item: OpenAction) -> str:
    """Describe an action and its status."""
    ref = label(RecordKind.ACTION, item.number)
    facts = " · ".join(_facts(home, item))
    return f"*{ref}* {mrkdwn(truncate(item.title, _TITLE))}\n{facts}"


def _facts(home: Home, item: OpenAction) -> Iterable[str]:
    if item.due_on is None:
        yield "no due date"
    elif item.is_overdue(home.today):
        yield f":warning: was due on {long_date(item.due_on)}"
    elif item.due_on == home.today:
        yield "due today"
    else:
        yield f"due on {long_date(item.due_on)}"
    if item.status is ActionStatus.BLOCKED:
        reason = f": {mrkdwn(truncate(item.reason, _TITLE))}" if item.reason else ""
        yield f":no_entry: blocked{reason}"
    elif item.status is ActionStatus.IN_PROGRESS:
        yield "in progress"
    if item.snoozed_until and item.is_snoozed(home.today):
        yield f":zzz: snoozed until {long_date(item.snoozed_until)}"
    if is_escalated(item, home.today):
        yield "passed to the chair"
    if share := _SHARES.get(ActionInvolvement(item.share)):
        yield share


def practice(item: Practice) -> SectionBlock:
    """Show a practice and its status, with a button for the author's next step."""
    name, action_id = _PRACTICE_BUTTONS.get(
        item.status, ("Read", practice_buttons.READ)
    )
    state = labels.STATUSES[item.status]
    if item.label is not None:
        state += f", {labels.ACCEPTED_AS[item.label]}"
    text = f"{_practice_heading(item)}\n{sentence_case(state)}"
    return _row(text, practice_buttons.button(name, action_id, item))


def review(task: ReviewTask) -> SectionBlock:
    """Show a practice that the user was asked to review."""
    text = f"{_practice_heading(task.practice)}\nRequested {reader_time(task.asked_at)}"
    open_button = practice_buttons.button(
        "Review", practice_buttons.REVIEW, task.practice
    )
    return _row(text, open_button)


def poll(item: Poll, sig_id: int) -> SectionBlock:
    """Show a poll in which the user's cluster has not voted."""
    text = f"{poll_messages.bold_title(item)}\nCloses {reader_time(item.deadline_at)}"
    open_button = button(
        "Vote", poll_messages.ANSWER, poll_messages.value(item, sig_id)
    )
    return _row(text, open_button)


def recommendation(record: RecommendationRecord) -> SectionBlock:
    """Show a recommendation that the user's cluster has not responded to."""
    text = recommendation_modals.ref_and_title(record)
    if record.round is not None:
        until = reader_time(record.round.closes_at)
        text += f"\nRespond by {until}."
    return _row(text, recommendation_messages.open_button(record))


def unwritten_section(part: Section, today: date) -> SectionBlock:
    """Show a white paper section that the user has yet to write."""
    title = mrkdwn(truncate(part.title, _TITLE))
    text = f"Your white paper section still needs writing: *{title}*"
    if part.due_on is not None:
        due = "was due" if part.is_overdue(today) else "due"
        text += f", {due} {long_date(part.due_on)}"
    return _row(text, button("Write section", WRITE, part.id))


def _practice_heading(practice: Practice) -> str:
    title = mrkdwn(truncate(practice.content.title, _TITLE)) or "(untitled)"
    return f"*{practice.ref}* {title}"


def _row(text: str, accessory: ButtonElement) -> SectionBlock:
    return section(truncate(text, _SUMMARY), accessory)

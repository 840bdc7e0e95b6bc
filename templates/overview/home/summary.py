"""The summary: what needs the user's attention, the next meeting and the main buttons.

It is the reply to a bare command, a mention or a direct message, and the top of App
Home.
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice

from slack_sdk.models.blocks import Block, ButtonElement, SectionBlock

from bot.domain.actions import ActionStatus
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
from templates import inbox, recommendations
from templates import meetings as meeting_words
from templates import polls as poll_words
from templates.actions.formatting import DONE
from templates.common import buttons, words
from templates.common.messages import Post, button, row, section
from templates.common.text import mrkdwn, truncate
from templates.common.times import reader_time
from templates.common.words import count, long_date, sentence_case
from templates.group.checklist import checklist
from templates.meetings import rsvps
from templates.overview import status
from templates.practices import buttons as practice_buttons
from templates.practices import labels
from templates.recommendations import modals as recommendation_words
from templates.surveys import messages as call_cards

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
    texts = (each.text for each in blocks if isinstance(each, SectionBlock))
    return Post(text="\n".join(e.text for e in texts if e and e.text), blocks=blocks)


def lines(home: Home, more: ButtonElement) -> list[Block]:
    """Return the summary's blocks; the chair and secretariat also get the top alert."""
    blocks = [*checklist(home.first_steps, home.sig.id), *inbox.blocks(home.inbox)]
    blocks += _waiting(home) or ([] if blocks else [section(_NOTHING)])
    blocks += _meeting(home) if home.first_steps.has_meeting else []
    if home.holes is not None:
        blocks += islice(chair_alerts(home, home.holes), 1)
    elements = [more]
    if home.may_submit:
        share = buttons.button(
            "Share a practice", buttons.PROPOSE, home.sig.id, style="primary"
        )
        elements.insert(0, share)
    return [*blocks, *row(*elements)]


def _waiting(home: Home) -> list[Block]:
    """Show the most urgent task, and count the others."""
    tasks = list(_tasks(home))
    if not tasks:
        return []
    lists = (home.polls, home.rounds, home.reviews, home.actions)
    unseen = sum(each.total - len(each.items) for each in lists)
    others = len(tasks) + unseen - 1
    where = " below" if home.is_unfolded else " under *More*"
    more = f" (plus {count(others, 'other item')}{where})" if others else ""
    return [section(f"*Needs your attention*{more}:"), tasks[0]]


def _tasks(home: Home) -> Iterator[Block]:
    """Yield the user's pending tasks, each with one button, except snoozed actions."""
    yield from open_surveys(home)
    yield from (poll(each, home.sig.id) for each in home.polls.items)
    yield from map(recommendation, home.rounds.items)
    yield from map(review, home.reviews.items)
    for to_do in home.actions.items:
        if not to_do.is_snoozed(home.today):
            done = button("Done", DONE, home.sig.id, to_do.number)
            yield _row(action(home, to_do), done)
    for each in home.practices.items:
        if each.status is PracticeStatus.CHANGES_REQUESTED:
            yield practice(each)


def _meeting(home: Home) -> list[Block]:
    if home.next is None:
        return [section("No meeting has been scheduled yet.")]
    meeting = home.next.meeting
    when = reader_time(meeting.starts_at)
    line = f"*Next meeting:* {meeting_words.named(meeting)}, {when}"
    if not is_open(meeting, now=home.as_of):
        return [section(truncate(line, _LINE_LENGTH))]
    own = rsvps.own_reply(home.next.own, home.next.own_represented_by)
    return [section(truncate(f"{line}\n{own}", _LINE_LENGTH)), rsvps.buttons(meeting)]


def chair_alerts(home: Home, alerts: ChairAlerts) -> Iterator[Block]:
    """Yield the alerts for the chair and secretariat, most urgent first."""
    sig_id = home.sig.id
    if home.next is not None and home.next.is_in_danger(home.as_of):
        ref = home.next.meeting.ref
        attendees = buttons.button("Attendees", buttons.RSVPS, sig_id, about=ref)
        yield _row(
            f":rotating_light: *{ref}* {rsvps.quorum_forecast(home.next.forecast)}",
            attendees,
        )
    if alerts.without_minutes:
        refs = _refs(alerts.without_minutes, RecordKind.MEETING)
        latest = label(RecordKind.MEETING, alerts.without_minutes[0])
        write = buttons.button("Add notes", buttons.MINUTES, sig_id, about=latest)
        yield _row(f":memo: The minutes of {refs} are due.", write)
    if alerts.without_owner:
        many = count(len(alerts.without_owner), "action")
        refs = _refs(alerts.without_owner, RecordKind.ACTION)
        show = buttons.button("View", buttons.ALL_ACTIONS, sig_id)
        yield _row(f":bust_in_silhouette: {many} without an owner: {refs}.", show)
    if lost := words.tally({"failed": alerts.failed, "missed": alerts.missed}):
        log = button("Delivery log", status.BUTTON)
        yield _row(f":mailbox: Messages in the last 30 days: {lost}.", log)
    for each in home.calls[:_MAX_SURVEYS]:
        yield call_cards.progress(each)


def _refs(numbers: Sequence[int], kind: RecordKind) -> str:
    return ", ".join(label(kind, each) for each in numbers[:_MAX_REFS]) + _more(numbers)


def _more(numbers: Sequence[object]) -> str:
    return f" and {len(numbers) - _MAX_REFS} more" if len(numbers) > _MAX_REFS else ""


def open_surveys(home: Home) -> list[Block]:
    """Show the surveys that the user's cluster has not answered."""
    return [call_cards.pending_row(each) for each in home.unanswered[:_MAX_SURVEYS]]


def action(home: Home, to_do: OpenAction) -> str:
    """Describe an action and its status."""
    ref, facts = label(RecordKind.ACTION, to_do.number), " · ".join(_facts(home, to_do))
    return f"*{ref}* {mrkdwn(truncate(to_do.title, _TITLE))}\n{facts}"


def _facts(home: Home, to_do: OpenAction) -> Iterable[str]:
    if to_do.due_on is None:
        yield "no due date"
    elif to_do.is_overdue(home.today):
        yield f":warning: was due on {long_date(to_do.due_on)}"
    elif to_do.due_on == home.today:
        yield "due today"
    else:
        yield f"due on {long_date(to_do.due_on)}"
    if to_do.status is ActionStatus.BLOCKED:
        why = f": {mrkdwn(truncate(to_do.reason, _TITLE))}" if to_do.reason else ""
        yield f":no_entry: blocked{why}"
    elif to_do.status is ActionStatus.IN_PROGRESS:
        yield "in progress"
    if to_do.snoozed_until and to_do.is_snoozed(home.today):
        yield f":zzz: snoozed until {long_date(to_do.snoozed_until)}"
    if share := _SHARES.get(ActionInvolvement(to_do.share)):
        yield share


def practice(one: Practice) -> SectionBlock:
    """Show a practice and its status, with a button for the author's next step."""
    name, action_id = _PRACTICE_BUTTONS.get(one.status, ("Read", practice_buttons.READ))
    standing = labels.STATUSES[one.status]
    if one.label is not None:
        standing += f", {labels.ACCEPTED_AS[one.label]}"
    text = f"{_practice_heading(one)}\n{sentence_case(standing)}"
    return _row(text, practice_buttons.button(name, action_id, one))


def review(task: ReviewTask) -> SectionBlock:
    """Show a practice that the user was asked to review."""
    text = f"{_practice_heading(task.practice)}\nRequested {reader_time(task.asked_at)}"
    open_button = practice_buttons.button(
        "Review", practice_buttons.REVIEW, task.practice
    )
    return _row(text, open_button)


def poll(asked: Poll, sig_id: int) -> SectionBlock:
    """Show a poll that the user has not answered."""
    text = f"{poll_words.named(asked)}\nCloses {reader_time(asked.deadline_at)}"
    open_button = button("Vote", poll_words.ANSWER, poll_words.value(asked, sig_id))
    return _row(text, open_button)


def recommendation(record: RecommendationRecord) -> SectionBlock:
    """Show a recommendation that the user's cluster has not responded to."""
    text = recommendation_words.ref_and_title(record)
    if record.round is not None:
        until = reader_time(record.round.closes_at)
        text += f"\nRespond by {until}. Silence counts as agreement."
    return _row(text, recommendations.open_button(record))


def _practice_heading(practice: Practice) -> str:
    title = mrkdwn(truncate(practice.content.title, _TITLE)) or "(untitled)"
    return f"*{practice.ref}* {title}"


def _row(text: str, beside: ButtonElement) -> SectionBlock:
    return section(truncate(text, _SUMMARY), beside)

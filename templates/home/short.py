"""The one short screen: what waits for somebody, the next meeting, and the way on.

It opens wherever somebody begins: a command alone, a mention, a direct message, and
as the first lines of App Home.
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice

from slack_sdk.models.blocks import Block, ButtonElement, SectionBlock

from bot.domain.actions import ActionStatus
from bot.domain.home import Holes, Home, Share, Task, ToDo
from bot.domain.polls import Poll
from bot.domain.practices import Practice, PracticeStatus
from bot.domain.recommendations.rounds import Proposed
from bot.domain.references import Kind, label
from bot.domain.rsvps import is_open
from templates import calls as call_cards
from templates import inbox, labels, recommendations, rsvps, status
from templates import meetings as meeting_words
from templates import polls as poll_words
from templates.actions.words import DONE
from templates.documents.words import count, long_date, sentence_case
from templates.home import buttons
from templates.home.first_steps import checklist
from templates.messages import Post, button, row, section
from templates.practices import buttons as practice_buttons
from templates.recommendations import forms as recommendation_words
from templates.text import cut, mrkdwn
from templates.times import reader_time

_NOTHING = "Nothing needs your attention."
_SAID = 600
_NAMED = 8
_CALLS = 5
_TITLE = 200
_SUMMARY = 1500
_SHARES = {Share.CLUSTER: "your cluster does it", Share.HELPS: "you help"}
_PRACTICE_BUTTONS = {
    PracticeStatus.DRAFT: ("Continue", practice_buttons.CONTINUE),
    PracticeStatus.IDEA: ("Complete it", practice_buttons.COMPLETE),
    PracticeStatus.CHANGES_REQUESTED: ("Change it", practice_buttons.EDIT),
}


def screen(home: Home) -> Post:
    """Return the short screen as a message."""
    more = buttons.button("More", buttons.MORE, home.sig.id)
    blocks = [section(f"*{mrkdwn(home.sig.name)}*"), *lines(home, more)]
    said = (each.text for each in blocks if isinstance(each, SectionBlock))
    return Post(text="\n".join(e.text for e in said if e and e.text), blocks=blocks)


def lines(home: Home, more: ButtonElement) -> list[Block]:
    """Return the same few lines for everybody, and one more for those who lead."""
    blocks = [*checklist(home.first_steps, home.sig.id), *inbox.blocks(home.inbox)]
    blocks += _waiting(home) or ([] if blocks else [section(_NOTHING)])
    blocks += _meeting(home) if home.first_steps.has_meeting else []
    if home.holes is not None:
        blocks += islice(holes(home, home.holes), 1)
    ways = [more]
    if home.may_submit:
        share = buttons.button(
            "Share a practice", buttons.PROPOSE, home.sig.id, style="primary"
        )
        ways.insert(0, share)
    return [*blocks, *row(*ways)]


def _waiting(home: Home) -> list[Block]:
    """Show what waits longest or ends first, and count the others."""
    found = list(_tasks(home))
    if not found:
        return []
    lists = (home.polls, home.rounds, home.reviews, home.actions)
    unseen = sum(each.total - len(each.items) for each in lists)
    others = len(found) + unseen - 1
    where = " below" if home.is_unfolded else ": press *More*"
    more = f" (and {count(others, 'more thing')}{where})" if others else ""
    return [section(f"*Needs your attention*{more}:"), found[0]]


def _tasks(home: Home) -> Iterator[Block]:
    """Yield what waits; of actions those that nobody put off, with one button."""
    yield from calls(home)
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
        return [section("No meeting is planned yet.")]
    coming = home.next.meeting
    when = reader_time(coming.starts_at)
    said = f"*Next meeting:* {meeting_words.named(coming)}, {when}"
    if not is_open(coming, now=home.as_of):
        return [section(cut(said, _SAID))]
    own = rsvps.own(home.next.own, home.next.own_represented_by)
    return [section(cut(f"{said}\n{own}", _SAID)), rsvps.buttons(coming)]


def holes(home: Home, found: Holes) -> Iterator[Block]:
    """Yield what needs those who lead, the most urgent first, and the way on."""
    sig_id = home.sig.id
    if home.next is not None and home.next.is_in_danger(home.as_of):
        ref = home.next.meeting.ref
        who = buttons.button("Attendees", buttons.RSVPS, sig_id, about=ref)
        yield _row(f":rotating_light: *{ref}* {rsvps.quorum(home.next.forecast)}", who)
    if found.without_minutes:
        named = _refs(found.without_minutes, Kind.MEETING)
        latest = label(Kind.MEETING, found.without_minutes[0])
        write = buttons.button("Add notes", buttons.MINUTES, sig_id, about=latest)
        yield _row(f":memo: The minutes of {named} are due.", write)
    if found.without_owner:
        many = count(len(found.without_owner), "action")
        named = _refs(found.without_owner, Kind.ACTION)
        show = buttons.button("Show", buttons.ALL_ACTIONS, sig_id)
        yield _row(f":bust_in_silhouette: {many} without an owner: {named}.", show)
    if lost := status.tally({"failed": found.failed, "missed": found.missed}):
        log = button("Delivery log", status.BUTTON)
        yield _row(f":mailbox: Messages of the last 30 days: {lost}.", log)
    for each in home.calls[:_CALLS]:
        yield call_cards.progress(each)


def _refs(numbers: Sequence[int], kind: Kind) -> str:
    return ", ".join(label(kind, each) for each in numbers[:_NAMED]) + _more(numbers)


def _more(found: Sequence[object]) -> str:
    return f" and {len(found) - _NAMED} more" if len(found) > _NAMED else ""


def calls(home: Home) -> list[Block]:
    """Show what the group asks somebody's cluster."""
    return [call_cards.waiting(each) for each in home.unanswered[:_CALLS]]


def action(home: Home, to_do: ToDo) -> str:
    """Say what somebody has to do, and how it stands."""
    ref, facts = label(Kind.ACTION, to_do.number), " · ".join(_facts(home, to_do))
    return f"*{ref}* {mrkdwn(cut(to_do.title, _TITLE))}\n{facts}"


def _facts(home: Home, to_do: ToDo) -> Iterable[str]:
    if to_do.due_on is None:
        yield "no date yet"
    elif to_do.is_overdue(home.today):
        yield f":warning: was due on {long_date(to_do.due_on)}"
    elif to_do.due_on == home.today:
        yield "due today"
    else:
        yield f"due on {long_date(to_do.due_on)}"
    if to_do.status is ActionStatus.BLOCKED:
        why = f": {mrkdwn(cut(to_do.reason, _TITLE))}" if to_do.reason else ""
        yield f":no_entry: blocked{why}"
    elif to_do.status is ActionStatus.IN_PROGRESS:
        yield "begun"
    if to_do.snoozed_until and to_do.is_snoozed(home.today):
        yield f":zzz: snoozed until {long_date(to_do.snoozed_until)}"
    if said := _SHARES.get(Share(to_do.share)):
        yield said


def practice(one: Practice) -> SectionBlock:
    """Show a practice and its state, with what its author does next."""
    name, action_id = _PRACTICE_BUTTONS.get(one.status, ("Read", practice_buttons.READ))
    standing = labels.STATUSES[one.status]
    if one.label is not None:
        standing += f", {labels.ACCEPTED_AS[one.label]}"
    text = f"{_named(one)}\n{sentence_case(standing)}"
    return _row(text, practice_buttons.button(name, action_id, one))


def review(task: Task) -> SectionBlock:
    """Show what somebody was asked to review."""
    text = f"{_named(task.practice)}\nAsked {reader_time(task.asked_at)}"
    way = practice_buttons.button("Review", practice_buttons.REVIEW, task.practice)
    return _row(text, way)


def poll(asked: Poll, sig_id: int) -> SectionBlock:
    """Show a poll that somebody has not answered."""
    text = f"{poll_words.named(asked)}\nUntil {reader_time(asked.deadline_at)}"
    way = button("Answer", poll_words.ANSWER, poll_words.value(asked, sig_id))
    return _row(text, way)


def recommendation(asked: Proposed) -> SectionBlock:
    """Show a recommendation to which somebody's cluster has not answered."""
    text = recommendation_words.named(asked)
    if asked.round is not None:
        until = reader_time(asked.round.closes_at)
        text += f"\nUntil {until}. Silence is consent."
    return _row(text, recommendations.open_button(asked))


def _named(practice: Practice) -> str:
    title = mrkdwn(cut(practice.content.title, _TITLE)) or "(no title yet)"
    return f"*{practice.ref}* {title}"


def _row(text: str, beside: ButtonElement) -> SectionBlock:
    return section(cut(text, _SUMMARY), beside)

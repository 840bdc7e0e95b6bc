"""Date polls in Slack: the channel post, the personal card and the result."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from string import ascii_uppercase

from slack_sdk.models.blocks import ButtonElement, SectionBlock, StaticSelectElement

from bot.domain.common.zones import place_of
from bot.domain.meetings import Meeting
from bot.domain.polls import Poll, PollAnswer, PollState, PollView, Slot, SlotCount
from bot.domain.polls.drafts import NEW_MEETING
from bot.domain.polls.suggestions import outside_hours as find_outside_hours
from templates.common import forms, pagination, tables
from templates.common import words as wording
from templates.common.button_values import ButtonValue
from templates.common.buttons import INTENT_ACTIONS
from templates.common.buttons import button as run_button
from templates.common.messages import (
    Confirm,
    Content,
    Post,
    button,
    fallback_text,
    pack_lines,
    paragraph,
    section,
    truncate_list,
)
from templates.common.options import option
from templates.common.text import mrkdwn, truncate
from templates.common.words import reader_time
from templates.meetings.formatting import duration

ANSWER = "poll_answer"
SHOW = "poll_show"
SHOW_ANSWERS = "poll_show_answers"
EDIT = "poll_edit"
CLOSE = "poll_close"
DEADLINE = "poll_deadline"
ZONE = "poll_zone"
CANCEL = "poll_cancel"
DECIDE = "poll_decide"
SET_MEETING = "poll_set_meeting"
MODES: Mapping[str, str] = {
    "online": "Online",
    "in_person": "In person",
    "hybrid": "Hybrid",
}
RULE = (
    "Each cluster counts once. If several of its members vote, the most positive "
    "answer for each time counts."
)
TIE_RULE = (
    "Times are ranked by how many clusters can attend (yes or if need be). Ties go to "
    "the time with more yes votes, then to the earlier one."
)
_TITLE = 600
_NAMES = 500
_NAME = 80
_MAX_CLUSTERS = 40


class PollButton(ButtonValue, template="{poll_id}:{sig_id}:{slot_id}"):
    """The poll that a button refers to; ``slot_id`` is 0 unless it selects a time."""

    poll_id: int
    sig_id: int
    slot_id: int


class PollPurposeOption(ButtonValue, template="{poll_id}:{sig_id}:{meeting}"):
    """The meeting that a poll is for: a reference such as M-4, or a new one."""

    poll_id: int
    sig_id: int
    meeting: str


def value(poll: Poll, sig_id: int, slot_id: int = 0) -> str:
    """Return a button value: the poll, group and slot ids."""
    return str(PollButton(poll_id=poll.id, sig_id=sig_id, slot_id=slot_id))


def bold_title(poll: Poll) -> str:
    """Return the poll's reference and title in bold."""
    return f"*{poll.ref}: {truncate(mrkdwn(poll.title), _TITLE)}*"


def facts(poll: Poll) -> str:
    """Return the meeting's duration, format and location."""
    parts = [duration(poll.duration_minutes), MODES.get(poll.mode, poll.mode)]
    return " · ".join(filter(None, (*parts, truncate(mrkdwn(poll.place), _NAMES))))


def when(slot: Slot) -> str:
    """Return a slot's start, which Slack shows in the reader's time zone."""
    return f"*{reader_time(slot.starts_at)}*"


def deadline(poll: Poll) -> str:
    """Return the voting deadline in the poll's time zone."""
    return wording.deadline(poll.deadline_at, poll.zone)


def counts(view: PollView, count: SlotCount) -> str:
    """Return how many clusters can attend at one time."""
    clusters = wording.count(len(view.tally.seats), "cluster")
    text = f"{count.available} of {clusters} can attend"
    return f"{text} ({len(count.if_need_be)} if need be)" if count.if_need_be else text


def outside_hours(moment: datetime, minutes: int, zones: Iterable[str]) -> str:
    """List the cities where a time is outside working hours, if any."""
    outside = find_outside_hours(moment, minutes, tuple(zones))
    early = [f"{city(zone)} ({local:%H:%M})" for zone, local in outside.early]
    late = [f"{city(zone)} (until {local:%H:%M})" for zone, local in outside.late]
    parts = [
        f"early for {', '.join(early)}" if early else "",
        f"late for {', '.join(late)}" if late else "",
    ]
    return truncate("; ".join(part for part in parts if part), _NAMES)


def turnout(view: PollView) -> str:
    """Return how many clusters have voted."""
    seats = len(view.tally.seats)
    answered = len(view.tally.answered)
    return f"{answered} of {seats} clusters have voted."


def city(zone: str) -> str:
    """Return the city that a time zone is named after."""
    return mrkdwn(place_of(zone))


FEATURE = "polls"
_CLOSE = Confirm(
    "Close the poll now?",
    "Voting will end, and you can then select a time.",
    "Yes",
    "No",
)
_CANCEL = Confirm(
    "Cancel the poll?",
    "The votes won't be used and no meeting will be scheduled or moved. This can't "
    "be undone.",
    "Yes",
    "No",
)


def question(view: PollView) -> Post:
    """Render the channel post: the best time, the votes so far and the vote button."""
    buttons = [*_answer(view), *_view_answers(view)]
    headings = ["Your local time", *(answer.word for answer in PollAnswer)]
    table = tables.table(headings, (_row(view, count) for count in view.tally.counts))
    plain = _poll_post(view, _slot_list(view), buttons)
    return replace(plain, preferred=_poll_post(view, table, buttons))


def card(view: PollView) -> Post:
    """Show a poll to one reader, with their own buttons."""
    if view.may_lead and view.poll.state is PollState.CLOSED:
        return result(view)
    # Once there are votes, the best time is enough: *View answers* has the others.
    times = None if view.tally.answered else _slot_list(view)
    return _poll_post(view, times, _buttons(view))


def answers(view: PollView) -> Post:
    """Show the times that suit each cluster, and how votes are counted."""
    times = [
        f"*{_letter(view, count)}.* {_slot_text(view, count)}"
        for count in view.tally.counts
    ]
    manage = None
    if view.may_lead and not view.poll.is_ended:
        manage = button("Manage poll", SHOW, value(view.poll, view.sig_id))
    rules = forms.note(f"{RULE} {TIE_RULE}")
    return Post.of(bold_title(view.poll), times, _by_cluster(view), rules, manage)


def edit_choices(poll: Poll, sig_id: int) -> Post:
    """Offer the changes that a chair seldom needs."""
    button_value = value(poll, sig_id)
    return paragraph(
        f"What would you like to change in {bold_title(poll)}?",
        button("Change deadline", DEADLINE, button_value),
        button("Change time zone", ZONE, button_value),
        button("Cancel poll", CANCEL, button_value, confirm=_CANCEL),
    )


def _poll_post(view: PollView, *content: Content) -> Post:
    lead = ""
    if best := _best(view):
        label = "Best so far" if view.poll.is_open else "Best time"
        lead = f":star: *{label}: {reader_time(best.starts_at)}*\n{counts(view, best)}."
    return Post.of(_head(view), lead, content, forms.note(turnout(view)))


def _best(view: PollView) -> SlotCount | None:
    """Return the leading time that can still be chosen, if it suits anyone."""
    if view.poll.is_ended:
        return None
    return next((count for count in _choosable(view) if count.available), None)


def _row(view: PollView, count: SlotCount) -> list[tables.Cell]:
    is_best = count == _best(view)
    time = [tables.reader_time(count.starts_at, is_bold=is_best)]
    if note := _hours_note(view, count):
        time.append(tables.text(f"\n{note}"))
    totals = map(len, count.by_answer.values())
    return [time, *([tables.text(str(total), is_bold=is_best)] for total in totals)]


def _slot_list(view: PollView) -> list[str]:
    return [_slot_text(view, count) for count in view.tally.counts]


def _by_cluster(view: PollView) -> list[str]:
    """List each cluster once with the options that suit it, never naming people."""
    lines = sorted(_cluster_line(view, key) for key in view.tally.answered)
    if not lines:
        return []
    return pack_lines(["*Who can attend*", *truncate_list(lines, _MAX_CLUSTERS)])


def _cluster_line(view: PollView, key: str) -> str:
    parts = []
    for answer, label in (
        (PollAnswer.YES, "yes to"),
        (PollAnswer.IF_NEED_BE, "if need be"),
    ):
        letters = [
            _letter(view, count)
            for count in view.tally.counts
            if key in count.by_answer[answer]
        ]
        if letters:
            parts.append(f"{label} {', '.join(letters)}")
    name = truncate(mrkdwn(view.names.get(key, key)), _NAME)
    return f"• {name}: {'; '.join(parts) or 'none of these times'}"


def _letter(view: PollView, count: SlotCount) -> str:
    """Return a slot's label; a number could be mistaken for a day or a count."""
    return ascii_uppercase[view.tally.counts.index(count)]


def result(view: PollView) -> Post:
    """Show the result to the chair or secretariat, best time first."""
    poll = view.poll
    if poll.state is not PollState.CLOSED:
        return card(view)
    head = f"{bold_title(poll)} has closed. {turnout(view)}"
    if not view.tally.answered:
        head += " You can extend the deadline or select a time yourself."
    elif not _choosable(view):
        head += (
            " All the proposed times have passed. Start a new poll with `/meeting "
            "poll`."
        )
    elif poll.meeting:
        head += f" Select a time and I'll move {view.meeting_ref} and announce it."
    else:
        head += " Select a time and I'll schedule and announce the meeting."
    slots = [_choice(view, count) for count in view.tally.ranked]
    top = section(head, _purpose_menu(view))
    return Post.of("", top, slots, _buttons(view), text=head)


def purposes(movable: Iterable[Meeting], selected: str = "") -> dict[str, str]:
    """Label the choices of what a poll is for: a new meeting, or moving one."""
    labels = {NEW_MEETING: "Schedule a new meeting"}
    for meeting in movable:
        day = f"{meeting.starts_local:%-d %B}"
        labels[meeting.ref] = f"Move {meeting.ref} ({day}): {meeting.title}"
    if selected:
        labels.setdefault(selected, f"Move {selected}")
    return labels


def _purpose_menu(view: PollView) -> StaticSelectElement | None:
    """Let the chair say, before selecting a time, that it is for another meeting."""
    if not (view.movable or view.meeting_ref):
        return None
    options = {}
    for choice, label in purposes(view.movable, view.meeting_ref).items():
        purpose = PollPurposeOption(
            poll_id=view.poll.id, sig_id=view.sig_id, meeting=choice
        )
        options[choice] = option(str(purpose), label)
    return StaticSelectElement(
        action_id=SET_MEETING,
        options=list(options.values()),
        initial_option=options[view.meeting_ref or NEW_MEETING],
    )


def reminder(view: PollView) -> Post:
    """Privately remind someone whose cluster has not voted."""
    poll = view.poll
    text = (
        f"Your cluster hasn't voted in {bold_title(poll)} yet. Voting closes "
        f"{deadline(poll)}. One vote per cluster is enough."
    )
    return _with_buttons(text, view)


def zone_corrected(view: PollView) -> Post:
    """Notify a voter that the poll's time zone, and so its times, have changed."""
    poll = view.poll
    text = (
        f"The time zone of {bold_title(poll)} has been corrected to {city(poll.zone)} "
        "time. I've kept your answers, so please check that they still apply:"
    )
    return _with_buttons("\n".join((text, *map(when, poll.slots))), view)


def opened(poll: Poll) -> Post:
    """Confirm a new poll to its creator."""
    return paragraph(
        f"I'm posting {bold_title(poll)} in the channel. I'll privately remind anyone "
        f"who hasn't voted and send you the result when it closes ({deadline(poll)}). "
        f"To check progress, use `/meeting poll {poll.number}`."
    )


def answered(poll: Poll) -> Post:
    """Confirm a vote."""
    return paragraph(
        f"Thank you for voting in {bold_title(poll)}. You can change your answers "
        f"until {deadline(poll)} by selecting *Vote* again."
    )


def listing(
    polls: Sequence[Poll], *, sig_id: int, offset: int = 0, may_add: bool = False
) -> Post:
    """Show one page of polls."""
    if not polls:
        text = "No polls yet. The chair can start one with `/meeting poll`."
        new = run_button(
            "Start a poll", INTENT_ACTIONS[0], sig_id, argument="/meeting poll"
        )
        return Post.of(text, new if may_add else None)
    page = pagination.ListPage(polls, offset)
    lines = []
    rows = []
    head = f"*{wording.count(page.total, 'poll')}*{page.range_text}"
    for poll in page.entries:
        until = f" until {deadline(poll)}" if poll.is_open else ""
        lines.append(f"{bold_title(poll)}\n{poll.state.word}{until}")
        rows.append(section(lines[-1], button("View", SHOW, value(poll, sig_id))))
    return Post.of(head, rows, page.buttons(FEATURE), text=fallback_text(head, *lines))


def _head(view: PollView) -> str:
    poll = view.poll
    status = {
        PollState.OPEN: f"When can your cluster attend? Vote by {deadline(poll)}.",
        PollState.CLOSED: "Voting has closed. The chair will now select a time.",
        PollState.CANCELLED: "This poll has been cancelled.",
        PollState.DECIDED: (
            f"The meeting has been scheduled as *{view.meeting_ref}*. For details, "
            f"or to change it, use `/meeting show {view.meeting_ref}`."
        ),
    }[poll.state]
    if poll.meeting and not poll.is_ended:
        status = f"This poll is for a new date for *{view.meeting_ref}*. {status}"
    return f"{bold_title(poll)}\n{facts(poll)}\n{status}"


def _slot_text(view: PollView, count: SlotCount) -> str:
    """Describe a slot: its time, who can attend and where it is early or late."""
    parts = [reader_time(count.starts_at)]
    if view.tally.answered:
        totals = {"yes": len(count.yes), "if need be": len(count.if_need_be)}
        parts.append(wording.tally(totals) or f"{len(count.no)} no")
    if note := _hours_note(view, count):
        parts.append(f"_{note}_")
    return "\n".join(parts)


def _hours_note(view: PollView, count: SlotCount) -> str:
    if view.poll.is_ended:
        return ""
    note = outside_hours(count.starts_at, view.poll.duration_minutes, view.zones)
    return wording.sentence_case(note)


def _choice(view: PollView, count: SlotCount) -> SectionBlock:
    """Return a slot with the button that schedules the meeting."""
    is_winner = count == view.tally.ranked[0] and bool(view.tally.answered)
    text = _slot_text(view, count)
    if is_winner:
        text = f":trophy: *Best time*\n{text}\n_{_winner_reason(view)}_"
    if count not in _choosable(view):
        return section(f"{text}\n_This time has passed._")
    choose = button(
        "Select",
        DECIDE,
        value(view.poll, view.sig_id, count.slot_id),
        style="primary" if is_winner else None,
    )
    return section(text, choose)


def _winner_reason(view: PollView) -> str:
    """Explain why the top slot won, including any tie-break."""
    first, *others = view.tally.ranked
    if not others or first.available > others[0].available:
        return "Suits the most clusters"
    if len(first.yes) > len(others[0].yes):
        return "Tied on availability, but has more yes votes"
    return "The earliest of the best times"


def _choosable(view: PollView) -> Sequence[SlotCount]:
    return [count for count in view.tally.ranked if count.starts_at > view.as_of]


def _buttons(view: PollView) -> Iterator[ButtonElement]:
    poll = view.poll
    button_value = value(view.poll, view.sig_id)
    if view.may_answer:
        yield from _answer(view)
    yield from _view_answers(view)
    if not view.may_lead or poll.is_ended:
        return
    if poll.is_open:
        yield button("Close now", CLOSE, button_value, confirm=_CLOSE)
    elif not view.tally.answered:
        yield button("Extend deadline", DEADLINE, button_value)
    yield button("Edit poll", EDIT, button_value)


def _view_answers(view: PollView) -> Iterator[ButtonElement]:
    if view.tally.answered:
        yield button("View answers", SHOW_ANSWERS, value(view.poll, view.sig_id))


def _answer(view: PollView) -> Iterator[ButtonElement]:
    if view.poll.is_open:
        button_value = value(view.poll, view.sig_id)
        yield button("Vote", ANSWER, button_value, style="primary")


def _with_buttons(text: str, view: PollView) -> Post:
    view_button = button("View poll", SHOW, value(view.poll, view.sig_id))
    return Post.of(text, _answer(view), view_button, text=fallback_text(text))

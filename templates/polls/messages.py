"""Date polls in Slack: the channel post, the personal card and the result."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from slack_sdk.models.blocks import (
    ActionsBlock,
    ButtonElement,
    ConfirmObject,
    SectionBlock,
    StaticSelectElement,
)

from bot.domain.common.places.zones import place_of, zone_of
from bot.domain.meetings import Meeting
from bot.domain.meetings.models import MeetingFormat
from bot.domain.polls import Poll, PollAnswer, PollState, PollView, Slot, SlotCount
from bot.domain.polls.drafts import NEW_MEETING
from bot.domain.polls.suggestions import outside_hours as find_outside_hours
from templates.common import forms, pagination, tables
from templates.common import words as wording
from templates.common.button_values import ButtonValue
from templates.common.buttons import command_button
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
DECIDE_OTHER = "poll_decide_other"
SET_MEETING = "poll_set_meeting"
MODES: Mapping[str, str] = {mode.value: mode.word for mode in MeetingFormat}
_TITLE = 600
_NAMES = 500
_NAME = 80
_MAX_CLUSTERS = 40
_MAX_NON_VOTERS = 12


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
    if not seats:
        return "No votes yet."
    return f"{answered} of {wording.count(seats, 'cluster')} voted."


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
    if view.poll.is_ended:
        return _outcome(view)
    buttons = [*_answer(view), *_view_answers(view)]
    headings = ["Your local time", *(answer.word for answer in PollAnswer)]
    table = tables.table(headings, (_row(view, count) for count in view.tally.counts))
    plain = _poll_post(view, _slot_list(view), buttons)
    return replace(plain, preferred=_poll_post(view, table, buttons))


def card(view: PollView) -> Post:
    """Show a poll to one reader, with their own buttons."""
    if view.poll.is_ended:
        return _outcome(view)
    if view.may_lead and view.poll.state is PollState.CLOSED:
        return result(view)
    # Once there are votes, the best time is enough: *View answers* has the others.
    times = None if view.tally.answered else _slot_list(view)
    return _poll_post(view, times, _buttons(view))


def _outcome(view: PollView) -> Post:
    """Say how a poll ended, starting with the chosen date."""
    title = bold_title(view.poll)
    if view.poll.state is PollState.CANCELLED:
        return paragraph(f"{title}\nThis poll has been cancelled.")
    text = f"{title} was scheduled as *{view.meeting_ref}*."
    if view.meets_at:
        text = f":white_check_mark: *{reader_time(view.meets_at)}*\n{text}"
    return paragraph(text, *_view_answers(view))


def answers(view: PollView) -> Post:
    """Show the best time, each cluster's dates, and who has not voted."""
    poll = view.poll
    voters = sorted(_cluster_answers(view, key) for key in view.tally.answered)
    zone = city(poll.zone)
    has_hours = len({slot.starts_local.date() for slot in poll.slots}) < len(poll.slots)
    choose = None
    if view.may_lead and poll.state is PollState.CLOSED:
        choose = button("Select a time", SHOW, value(poll, view.sig_id))
    return Post.of(
        bold_title(poll),
        _best_time(view),
        pack_lines(truncate_list(voters, _MAX_CLUSTERS)),
        _non_voters(view),
        forms.note(f"The clusters' times are in {zone} time.") if has_hours else None,
        choose,
        _chair_buttons(view),
    )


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
    return Post.of(_head(view), _best_time(view), content, forms.note(turnout(view)))


def _best_time(view: PollView) -> str:
    best = _best(view)
    if best is None:
        return ""
    label = "Best so far" if view.poll.is_open else "Best time"
    return f":star: *{label}: {reader_time(best.starts_at)}*\n{counts(view, best)}."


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


def _non_voters(view: PollView) -> Content:
    names = sorted(_cluster_name(view, key) for key in view.tally.silent)
    listed = " · ".join(truncate_list(names, _MAX_NON_VOTERS))
    return forms.note(f"*No vote from:* {listed}") if names else None


def _cluster_answers(view: PollView, key: str) -> str:
    """List the dates that suit a cluster, never naming people."""
    best = _best(view)
    lines = []
    for answer in (PollAnswer.YES, PollAnswer.IF_NEED_BE):
        dates = [
            _short_date(view, count) + (" :star:" if count == best else "")
            for count in view.tally.counts
            if key in count.by_answer[answer]
        ]
        if dates:
            lines.append(f"{answer.word}: {', '.join(dates)}")
    summary = "\n".join(lines) or "None of these times"
    return f"*{_cluster_name(view, key)}*\n{summary}"


def _cluster_name(view: PollView, key: str) -> str:
    return truncate(mrkdwn(view.names.get(key, key)), _NAME)


def _local(view: PollView, count: SlotCount) -> datetime:
    return count.starts_at.astimezone(zone_of(view.poll.zone))


def _short_date(view: PollView, count: SlotCount) -> str:
    """Return a slot's day, with its time only if that day has several slots."""
    local = _local(view, count)
    days = [slot.starts_local.date() for slot in view.poll.slots]
    day = f"{local:%a %-d %b}"
    return f"{day} {local:%H:%M}" if days.count(local.date()) > 1 else day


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
    return Post.of(head, _purpose_menu(view), _choices(view), _buttons(view))


def purposes(movable: Iterable[Meeting], selected: str = "") -> dict[str, str]:
    """Label the choices of what a poll is for: a new meeting, or moving one."""
    labels = {NEW_MEETING: "Schedule a new meeting"}
    for meeting in movable:
        day = f"{meeting.starts_local:%-d %B}"
        labels[meeting.ref] = f"Move {meeting.ref} ({day}): {meeting.title}"
    if selected:
        labels.setdefault(selected, f"Move {selected}")
    return labels


def _purpose_menu(view: PollView) -> SectionBlock | None:
    """Let the chair say, before selecting a time, that it is for another meeting."""
    if not (view.movable or view.meeting_ref):
        return None
    options = {}
    for choice, label in purposes(view.movable, view.meeting_ref).items():
        purpose = PollPurposeOption(
            poll_id=view.poll.id, sig_id=view.sig_id, meeting=choice
        )
        options[choice] = option(str(purpose), label)
    menu = StaticSelectElement(
        action_id=SET_MEETING,
        options=list(options.values()),
        initial_option=options[view.meeting_ref or NEW_MEETING],
    )
    return section("What is the poll for?", menu)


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


def opened(poll: Poll, sig_id: int | None = None) -> Post:
    """Confirm a new poll to its creator."""
    return Post.of(
        f"I'm posting {bold_title(poll)} in the channel. I'll privately remind anyone "
        f"who hasn't voted and send you the result when it closes ({deadline(poll)}).",
        button("Manage poll", SHOW, value(poll, sig_id)) if sig_id else None,
    )


def closed(poll: Poll, chairs_channel_id: str | None) -> Post:
    """Tell the chair who closed a poll where its result is sent."""
    place = f"<#{chairs_channel_id}>" if chairs_channel_id else "my direct message"
    return paragraph(f"{bold_title(poll)} is now closed. Select a time in {place}.")


def answered(poll: Poll, votes: Mapping[int, PollAnswer] | None = None) -> Post:
    """Confirm a vote, repeating the times that suit the voter."""
    lines = [f"Thank you for voting in {bold_title(poll)}."]
    if votes:
        suitable = [
            f"• {votes[slot.id].word}: {reader_time(slot.starts_at)}"
            for slot in poll.slots
            if votes.get(slot.id, PollAnswer.NO) is not PollAnswer.NO
        ]
        lines += suitable or ["None of the times suit you."]
    lines.append("To change your answers, select *Vote* again before the poll closes.")
    return paragraph("\n".join(lines))


def listing(
    polls: Sequence[Poll], *, sig_id: int, offset: int = 0, may_add: bool = False
) -> Post:
    """Show one page of polls."""
    if not polls:
        text = "No polls yet. The chair can start one with `/meeting poll`."
        new = command_button("Start a poll", "/meeting poll", sig_id)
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
    status = "Voting has closed. The chair will now select a time."
    if poll.is_open:
        status = f"When can your cluster attend? Vote by {deadline(poll)}."
    if poll.meeting:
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
    note = outside_hours(count.starts_at, view.poll.duration_minutes, view.zones)
    return wording.sentence_case(note)


def _choices(view: PollView) -> Iterator[Content]:
    """Offer the best time as a button, and the other future times in a menu."""
    controls: list[ButtonElement | StaticSelectElement] = []
    best = _best(view)
    if best:
        parts = (_best_time(view), _tie_break(view), _hours_note(view, best))
        yield " ".join(filter(None, parts))
        verb = "Move to" if view.poll.meeting else "Schedule"
        label = f"{verb} {_short_date(view, best)}"
        chosen = value(view.poll, view.sig_id, best.slot_id)
        controls.append(button(label, DECIDE, chosen, style="primary"))
    if others := [count for count in _choosable(view) if count != best]:
        label = "Another time" if best else "Select a time"
        controls.append(_time_menu(view, label, others))
    if controls:
        yield ActionsBlock(elements=controls)


def _time_menu(
    view: PollView, label: str, times: Iterable[SlotCount]
) -> StaticSelectElement:
    options = []
    for count in times:
        time = f"{_local(view, count):%a %-d %b %H:%M} {place_of(view.poll.zone)}"
        chosen = value(view.poll, view.sig_id, count.slot_id)
        options.append(option(chosen, f"{time} · {count.available} can attend"))
    confirm = ConfirmObject(
        title="Use this time?", text="I'll announce it in the channel."
    )
    return StaticSelectElement(
        action_id=DECIDE_OTHER, placeholder=label, options=options, confirm=confirm
    )


def _tie_break(view: PollView) -> str:
    """Explain why the top slot won, if another suits as many clusters."""
    first, *others = _choosable(view)
    if not others or first.available > others[0].available:
        return ""
    if len(first.yes) > len(others[0].yes):
        return "Tied on availability, but has more yes votes."
    return "The earliest of the best times."


def _choosable(view: PollView) -> Sequence[SlotCount]:
    return [count for count in view.tally.ranked if count.starts_at > view.as_of]


def _buttons(view: PollView) -> Iterator[ButtonElement]:
    if view.may_answer:
        yield from _answer(view)
    yield from _view_answers(view)
    yield from _chair_buttons(view)


def _chair_buttons(view: PollView) -> Iterator[ButtonElement]:
    poll = view.poll
    button_value = value(poll, view.sig_id)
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

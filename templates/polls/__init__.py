"""A poll as a message: the question in the channel, its state, the chairs' result."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import datetime

from slack_sdk.models.blocks import ButtonElement, SectionBlock

from bot.domain.polls import Board, Count, Poll, PollAnswer, PollState, Slot
from bot.domain.polls.suggesting import unsocial
from bot.domain.zones import place_of
from templates import forms, pages
from templates.documents import words
from templates.meetings import length
from templates.messages import (
    SECTION_LIMIT,
    Post,
    Sure,
    button,
    paragraph,
    section,
    spoken,
)
from templates.text import cut, mrkdwn
from templates.times import reader_time

ANSWER = "poll_answer"
SHOW = "poll_show"
CLOSE = "poll_close"
DEADLINE = "poll_deadline"
ZONE = "poll_zone"
CANCEL = "poll_cancel"
DECIDE = "poll_decide"
MODES: Mapping[str, str] = {
    "online": "Online",
    "in_person": "In one place",
    "hybrid": "Both: in one place and online",
}
RULE = (
    "One voice per cluster: of several people of a cluster the best answer counts, for "
    "each time."
)
TIE_RULE = (
    "First is the time at which most clusters can come (yes or if need be); if two are "
    "equal, the one with more yes, then the earlier one."
)
_TITLE = 600
_NAMES = 500


def value(poll: Poll, sig_id: int, slot_id: int = 0) -> str:
    """Return what a button carries: the poll, its group, and one of its times."""
    return f"{poll.id}:{sig_id}:{slot_id}"


def named(poll: Poll) -> str:
    """Return the poll with its title."""
    return f"*{poll.ref}: {cut(mrkdwn(poll.title), _TITLE)}*"


def facts(poll: Poll) -> str:
    """Return how long the meeting is, and where."""
    found = [length(poll.duration_minutes), MODES.get(poll.mode, poll.mode)]
    return " · ".join(filter(None, (*found, cut(mrkdwn(poll.place), _NAMES))))


def when(slot: Slot) -> str:
    """Return a time as its reader's clock shows it."""
    return f"*{reader_time(slot.starts_at)}*"


def deadline(poll: Poll) -> str:
    """Return until when people answer."""
    return reader_time(poll.deadline_at)


def counts(board: Board, count: Count) -> str:
    """Return who can come at a time: clusters, never people."""
    groups = {
        PollAnswer.YES: (":white_check_mark:", count.yes),
        PollAnswer.IF_NEED_BE: (":large_yellow_circle:", count.if_need_be),
        PollAnswer.NO: (":x:", count.no),
    }
    said = [
        f"{sign} {len(found)} {answer.word.lower()} ({_named(board, found)})"
        for answer, (sign, found) in groups.items()
        if found
    ]
    return " · ".join(said) or "No answer yet."


def fairness(moment: datetime, minutes: int, zones: Iterable[str]) -> str:
    """Say in which places a time is outside working hours; nothing where in none."""
    found = unsocial(moment, minutes, tuple(zones))
    early = [f"{city(zone)} ({there:%H:%M})" for zone, there in found.early]
    late = [f"{city(zone)} (until {there:%H:%M})" for zone, there in found.late]
    said = [
        f"early for {', '.join(early)}" if early else "",
        f"late for {', '.join(late)}" if late else "",
    ]
    return cut("; ".join(each for each in said if each), _NAMES)


def taking_part(board: Board) -> str:
    """Return how many clusters have answered."""
    seats, answered = len(board.tally.seats), len(board.tally.answered)
    return f"{answered} of {seats} clusters have answered."


def _named(board: Board, keys: Iterable[str]) -> str:
    names = sorted(board.names.get(key, key) for key in keys)
    return cut(mrkdwn(", ".join(names)), _NAMES)


def city(zone: str) -> str:
    """Return the place that a zone is called after."""
    return mrkdwn(place_of(zone))


FEATURE = "polls"
_PLACES = "Outside 9:00 to 17:00"
_CLOSE = Sure(
    "Close the poll now?",
    "Nobody can answer any more. You choose a time next.",
    "Yes",
    "No",
)
_CANCEL = Sure(
    "Cancel the poll?",
    "The answers are of no use then, and none is chosen.",
    "Yes",
    "No",
)


def question(board: Board) -> Post:
    """Return what stands in the channel: the times, the count, how to answer."""
    return _shown(board, _answer(board))


def card(board: Board) -> Post:
    """Show one poll to one reader, with what they may do about it."""
    if board.may_lead and board.poll.state is PollState.CLOSED:
        return result(board)
    return _shown(board, _buttons(board))


def _shown(board: Board, buttons: Iterable[ButtonElement]) -> Post:
    slots = [_about(board, count) for count in board.tally.counts]
    note = forms.note(f"{taking_part(board)} {RULE}")
    return Post.of(_head(board), slots, buttons, note)


def result(board: Board) -> Post:
    """Tell those who lead the group what came out, the winner first."""
    poll = board.poll
    if poll.state is not PollState.CLOSED:
        return card(board)
    head = f"{named(poll)} is closed. {taking_part(board)}"
    if not board.tally.answered:
        head += " With no answer there is no winner: give more time, or choose one."
    elif not _choosable(board):
        head += " All its times are over: ask for new ones with `/meeting poll`."
    else:
        head += " Choose a time, and the meeting is made and announced."
    slots = [_choice(board, count) for count in board.tally.ranked]
    return Post.of(head, slots, _buttons(board), forms.note(f"{TIE_RULE} {RULE}"))


def reminder(board: Board) -> Post:
    """Ask somebody, in private, whose cluster has not answered."""
    poll = board.poll
    text = (
        f"Your cluster has not answered {named(poll)} yet. It is open until "
        f"{deadline(poll)}. One answer per cluster is enough."
    )
    return _with_buttons(text, board)


def zone_corrected(board: Board) -> Post:
    """Tell somebody who answered that the times are others than they saw."""
    poll = board.poll
    text = (
        f"The time zone of {named(poll)} was corrected: its times are in "
        f"{city(poll.zone)} time now. Your answers are kept. Please look whether they "
        "still hold:"
    )
    return _with_buttons("\n".join((text, *map(when, poll.slots))), board)


def opened(poll: Poll) -> Post:
    """Say that a poll is on its way."""
    return paragraph(
        f"{named(poll)} goes to the channel now. I remind those who have not "
        "answered, in private, and bring you the result at the deadline: "
        f"{deadline(poll)}. `/meeting poll {poll.number}` shows how it stands."
    )


def answered(poll: Poll) -> Post:
    """Say that an answer is in."""
    return paragraph(
        f"Thank you, your answer to {named(poll)} is in. You can change it until "
        f"{deadline(poll)}: press *Answer* again."
    )


def listing(polls: Sequence[Poll], *, sig_id: int, offset: int = 0) -> Post:
    """List the polls, a page at a time."""
    if not polls:
        return paragraph(
            "No polls yet. The chair asks for a date with `/meeting poll`."
        )
    page, lines, rows = pages.Page(polls, offset), [], []
    head = f"*{words.count(page.total, 'poll')}*{page.shown}"
    for poll in page.entries:
        until = f" until {deadline(poll)}" if poll.is_open else ""
        lines.append(f"{named(poll)}\n{poll.state.word}{until}")
        rows.append(section(lines[-1], button("Show", SHOW, value(poll, sig_id))))
    return Post.of(head, rows, page.buttons(FEATURE), text=spoken(head, *lines))


def _head(board: Board) -> str:
    poll = board.poll
    said = {
        PollState.OPEN: "When can your cluster come? Please answer until "
        f"{deadline(poll)}.",
        PollState.CLOSED: "The time for answers is over; the chair chooses now.",
        PollState.CANCELLED: "This poll was cancelled.",
        PollState.DECIDED: f"Decided: *{board.meeting_ref}*. "
        f"`/meeting show {board.meeting_ref}` shows when and where.",
    }[poll.state]
    return f"{named(poll)}\n{facts(poll)}\n{said}"


def _about(board: Board, count: Count) -> str:
    """Return a time, who can come, and for whom it is early or late."""
    poll = board.poll
    slot = poll.slot(count.slot_id)
    if slot is None:
        return counts(board, count)
    lines = [when(slot), counts(board, count)]
    note = fairness(slot.starts_at, poll.duration_minutes, board.zones)
    if note and not poll.is_ended:
        lines.append(f"_{_PLACES}: {note}_")
    return cut("\n".join(lines), SECTION_LIMIT)


def _choice(board: Board, count: Count) -> SectionBlock:
    """Return a time with the button that makes the meeting."""
    is_winner = count == board.tally.ranked[0] and bool(board.tally.answered)
    text = _about(board, count)
    if is_winner:
        text = f":trophy: *{_why(board)}*\n{text}"
    if count not in _choosable(board):
        return section(f"{text}\n_This time is over._")
    choose = button(
        "Make this the meeting",
        DECIDE,
        value(board.poll, board.sig_id, count.slot_id),
        style="primary" if is_winner else None,
    )
    return section(text, choose)


def _why(board: Board) -> str:
    """Say why the winner is first, where another time is as good."""
    first, *others = board.tally.ranked
    if not others or first.can_come > others[0].can_come:
        return "Most clusters can come"
    if len(first.yes) > len(others[0].yes):
        return "As many can come as at another time, and more said yes"
    return "As good as another time, and earlier"


def _choosable(board: Board) -> Sequence[Count]:
    return [each for each in board.tally.ranked if each.starts_at > board.as_of]


def _buttons(board: Board) -> Iterator[ButtonElement]:
    poll, carried = board.poll, value(board.poll, board.sig_id)
    if board.may_answer:
        yield from _answer(board)
    if not board.may_lead or poll.is_ended:
        return
    if poll.is_open:
        yield button("Close now", CLOSE, carried, sure=_CLOSE)
    more = "Change the deadline" if poll.is_open else "Give more time"
    yield button(more, DEADLINE, carried)
    yield button("Correct the time zone", ZONE, carried)
    yield button("Cancel the poll", CANCEL, carried, sure=_CANCEL)


def _answer(board: Board) -> Iterator[ButtonElement]:
    if board.poll.is_open:
        carried = value(board.poll, board.sig_id)
        yield button("Answer", ANSWER, carried, style="primary")


def _with_buttons(text: str, board: Board) -> Post:
    shown = button("Show the poll", SHOW, value(board.poll, board.sig_id))
    return Post.of(text, _answer(board), shown, text=spoken(text))

"""Words and ids that the views of polls share. All texts are mrkdwn, escaped."""

from collections.abc import Iterable, Mapping
from datetime import datetime

from bot.domain.polls import Board, Count, Poll, PollAnswer, Slot
from bot.domain.polls.suggesting import unsocial
from bot.domain.zones import place_of
from templates.meetings.words import length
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

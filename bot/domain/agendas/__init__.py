"""Points of an agenda: what one may say, what can become of it, and their order.

::

    proposed --accept--> accepted --finish--> done
    proposed, accepted --defer--> deferred (goes on in the next meeting)
    proposed, accepted, deferred --withdraw--> withdrawn
    deferred --it was done after all--> done
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from enum import IntEnum, StrEnum

from bot.domain.errors import InvalidInputError, InvalidTransitionError
from bot.domain.meetings import (
    COMING,
    AgendaItem,
    AgendaState,
    Meeting,
    MeetingStatus,
    MinutesStatus,
)
from bot.domain.practices import Practice
from bot.domain.records import Worded
from bot.domain.references import Kind, is_reference, parse
from bot.domain.registers.typed import Typed


class AgendaKind(Worded):
    """What a point of an agenda is about."""

    OPENING = "opening", "Opening"
    MINUTES_APPROVAL = "minutes_approval", "Approval of minutes"
    ACTION_REVIEW = "action_review", "Review of actions"
    PRACTICE_PRESENTATION = "practice_presentation", "A practice is presented"
    DISCUSSION = "discussion", "Discussion"
    DECISION = "decision", "Decision"
    NETWORK_LIAISON = "network_liaison", "News of other networks"
    WHITE_PAPER = "white_paper", "White paper"
    AOB = "aob", "Any other business"


class OpeningKind(StrEnum):
    """With what a meeting opens, in this order, unless it has a point of that kind."""

    MINUTES = AgendaKind.MINUTES_APPROVAL.value
    ACTIONS = AgendaKind.ACTION_REVIEW.value
    NETWORKS = AgendaKind.NETWORK_LIAISON.value


class Move(IntEnum):
    """Where a point goes in the order."""

    UP = -1
    DOWN = 1


TITLE_LIMIT = 120
LONGEST = 480
USUAL_MINUTES = 10
PRESENTATION_MINUTES = 15
# A group that proposes more than this for one meeting needs a second meeting.
MOST_ITEMS = 60
TAKES_SPACE = {AgendaState.PROPOSED, AgendaState.ACCEPTED, AgendaState.DONE}
WAITING = {AgendaState.PROPOSED, AgendaState.ACCEPTED}
_SET_ASIDE = {AgendaState.DEFERRED, AgendaState.WITHDRAWN}
OPEN = {*COMING, MeetingStatus.IN_PROGRESS}
_WRONG_MINUTES = f"Write how many minutes it takes, from 1 to {LONGEST}."
_FULL = (
    f"This agenda has {MOST_ITEMS} points already. Propose it for the next meeting, "
    "or ask the chair to withdraw some."
)
_STEPS: Mapping[AgendaState, set[AgendaState]] = {
    AgendaState.PROPOSED: {AgendaState.ACCEPTED, *_SET_ASIDE},
    AgendaState.ACCEPTED: {AgendaState.DONE, *_SET_ASIDE},
    AgendaState.DONE: {AgendaState.ACCEPTED},
    AgendaState.DEFERRED: {AgendaState.DONE, AgendaState.WITHDRAWN},
    AgendaState.WITHDRAWN: {AgendaState.ACCEPTED},
}
STATE_WORDS = {each: each.word for each in AgendaState}


def split(text: str) -> tuple[str, str]:
    """Split what follows a command into the name of a meeting and the rest.

    ``M-5 Licence of the paper`` names one; ``5 minutes for news`` does not.
    """
    first, _, rest = text.strip().partition(" ")
    is_alone = not rest and (first.isdecimal() or first.lower() == "next")
    if is_alone or is_reference(first, Kind.MEETING):
        return first, rest.strip()
    return "", text.strip()


def presentation(practice: Practice, cluster: str | None) -> AgendaItem:
    """Return a point at which a cluster, named by its key, presents a practice."""
    title = f"{practice.ref} {practice.content.title}"
    return AgendaItem(
        position=0,
        kind=AgendaKind.PRACTICE_PRESENTATION,
        title=title[:TITLE_LIMIT],
        minutes=PRESENTATION_MINUTES,
        presenter=cluster,
        practice=practice.number,
    )


def read(form: Typed, item: AgendaItem) -> AgendaItem:
    """Return a point with what its form says, but for what has to be looked up.

    What is wrong is noted in the form.
    """
    title = form.line("title", TITLE_LIMIT, missing="Say in a few words what it is.")
    kind = form.choice("kind", set(AgendaKind)) or AgendaKind.DISCUSSION
    minutes, practice = form.count("minutes"), None
    if minutes is None or not 1 <= minutes <= LONGEST:
        form.problems["minutes"] = _WRONG_MINUTES
        minutes = USUAL_MINUTES
    if named := form.raw("practice").strip():
        try:
            practice = parse(named, Kind.PRACTICE)
        except InvalidInputError as error:
            form.complain("practice", str(error))
    if form.raw("person") and form.raw("cluster"):
        form.complain("cluster", "Choose a person or a cluster, not both.")
    return replace(
        item, title=title or "", kind=kind, minutes=minutes, practice=practice
    )


def after(item: AgendaItem, state: AgendaState) -> AgendaItem:
    """Return a point in another state; the same state again is no change.

    Raises:
        InvalidTransitionError: the point cannot get there from where it is.
    """
    if item.state is state:
        return item
    if state not in _STEPS[item.state]:
        raise InvalidTransitionError(
            f"“{item.title}” is {item.state.word}, so it cannot be "
            f"{state.word}. Look at the agenda again: /meeting agenda."
        )
    return replace(item, state=state)


def possible(item: AgendaItem) -> tuple[AgendaState, ...]:
    """Return what can become of a point, its present state first."""
    following = _STEPS[item.state]
    return (item.state, *(each for each in AgendaState if each in following))


def is_open(meeting: Meeting, *, now: datetime) -> bool:
    """Whether an agenda can still change: until the meeting is over."""
    is_over = meeting.status in COMING and meeting.ends_at <= now
    return meeting.status in OPEN and not is_over


def require_open(meeting: Meeting, *, now: datetime) -> None:
    """Let a meeting pass whose agenda can still change.

    Raises:
        InvalidTransitionError: it is over, or cancelled.
    """
    if meeting.status is MeetingStatus.CANCELLED:
        raise InvalidTransitionError(
            f"{meeting.ref} was cancelled. Propose it for another meeting: "
            "/meeting list shows them."
        )
    if not is_open(meeting, now=now):
        raise InvalidTransitionError(
            f"{meeting.ref} is over. /meeting agenda and your words propose a point "
            "for the next one."
        )


def is_correctable(meeting: Meeting) -> bool:
    """Whether one can still say what a meeting did that is over."""
    is_final = meeting.minutes_status is MinutesStatus.APPROVED
    return meeting.status is MeetingStatus.HELD and not is_final


def require_space(meeting: Meeting) -> None:
    """Let a meeting pass whose agenda has room for one more.

    Raises:
        InvalidInputError: it has none.
    """
    if len(in_state(meeting, *TAKES_SPACE)) >= MOST_ITEMS:
        raise InvalidInputError({"title": _FULL})


def carried(item: AgendaItem, position: int) -> AgendaItem:
    """Return what goes on of a point in another meeting.

    What was put off by the chair had their word already.
    """
    is_proposed = item.state is AgendaState.PROPOSED
    state = AgendaState.PROPOSED if is_proposed else AgendaState.ACCEPTED
    return replace(
        item, id=0, position=position, state=state, carried_from_id=item.id, version=1
    )


def following(
    meetings: Iterable[Meeting], meeting: Meeting, *, now: datetime
) -> Meeting | None:
    """Return the next meeting after one, of those still to come."""
    found = [
        each
        for each in meetings
        if each.status in COMING
        and each.number != meeting.number
        and each.ends_at > now
        and (each.starts_at, each.number) > (meeting.starts_at, meeting.number)
    ]
    return min(found, key=lambda each: (each.starts_at, each.number), default=None)


def in_state(meeting: Meeting, *states: AgendaState) -> tuple[AgendaItem, ...]:
    """Return the points of a meeting that are in one of these states, in order."""
    return _in_order(each for each in meeting.agenda if each.state in states)


def listed(meeting: Meeting) -> tuple[AgendaItem, ...]:
    """Return what the meeting goes through, in order."""
    return in_state(meeting, AgendaState.ACCEPTED, AgendaState.DONE)


def last_position(meeting: Meeting) -> int:
    """Return the position after which a new point comes."""
    return max((each.position for each in meeting.agenda), default=0)


def place_of(items: Iterable[AgendaItem], item_id: int) -> int:
    """Return where a point stands among some, from 1; 0 where it is none of them."""
    ids = [each.id for each in _in_order(items)]
    return ids.index(item_id) + 1 if item_id in ids else 0


def moved(
    items: Sequence[AgendaItem], item_id: int, move: Move
) -> tuple[AgendaItem, ...]:
    """Return the same points with one of them a place further up or down.

    The first stays the first when it is moved up, the last the last.
    """
    return placed(items, item_id, place_of(items, item_id) + move)


def placed(
    items: Sequence[AgendaItem], item_id: int, place: int
) -> tuple[AgendaItem, ...]:
    """Return the same points with one of them at a place that counts from 1.

    Positions count from 1 without gaps afterwards.
    """
    chosen = [each for each in items if each.id == item_id]
    rest = [each for each in _in_order(items) if each.id != item_id]
    at = max(place, 1) - 1
    order = enumerate([*rest[:at], *chosen, *rest[at:]], start=1)
    return tuple(replace(each, position=position) for position, each in order)


def _in_order(items: Iterable[AgendaItem]) -> tuple[AgendaItem, ...]:
    return tuple(sorted(items, key=lambda each: (each.position, each.id)))


def has_vote(meeting: Meeting) -> bool:
    """Whether a decision is on the agenda, or a vote was taken in the meeting."""
    items = in_state(meeting, AgendaState.ACCEPTED, AgendaState.DONE)
    is_planned = any(each.kind == AgendaKind.DECISION for each in items)
    return is_planned or any(each.kind == "vote" for each in meeting.decisions)

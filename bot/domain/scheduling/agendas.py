"""Agenda items: validation, state machine and ordering.

::

    proposed --accept--> accepted --finish--> done
    proposed, accepted --defer--> deferred (continues in the next meeting)
    proposed, accepted, deferred --withdraw--> withdrawn
    deferred --covered after all--> done
    proposed --minuted--> done
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from enum import IntEnum, StrEnum

from bot.domain.common.errors import InvalidInputError, InvalidTransitionError
from bot.domain.common.form_input import FormReader
from bot.domain.common.references import RecordKind, is_reference, parse
from bot.domain.meetings.agendas import (
    AgendaKind,
    in_order,
    in_state,
    presentation_title,
)
from bot.domain.meetings.models import (
    ITEM_TITLE_LIMIT,
    UPCOMING,
    AgendaItem,
    AgendaState,
    Meeting,
    MeetingStatus,
    MinutesStatus,
)
from bot.domain.practices import Practice

OTHER_BUSINESS = frozenset({"aob", "any other business"})


class StandingItemKind(StrEnum):
    """The standing items, in order. Each is skipped if the agenda has its type."""

    MINUTES = AgendaKind.MINUTES_APPROVAL.value
    ACTIONS = AgendaKind.ACTION_REVIEW.value
    NETWORKS = AgendaKind.NETWORK_LIAISON.value


class MoveDirection(IntEnum):
    """The direction in which an agenda item is moved."""

    UP = -1
    DOWN = 1


TITLE_LIMIT = ITEM_TITLE_LIMIT
MAX_MINUTES = 480
DEFAULT_MINUTES = 10
PRESENTATION_MINUTES = 15
# A group that needs more items than this needs a second meeting.
MAX_ITEMS = 60
TAKES_SPACE = {AgendaState.PROPOSED, AgendaState.ACCEPTED, AgendaState.DONE}
WAITING = {AgendaState.PROPOSED, AgendaState.ACCEPTED}
_SET_ASIDE = {AgendaState.DEFERRED, AgendaState.WITHDRAWN}
OPEN = {*UPCOMING, MeetingStatus.IN_PROGRESS}
_WRONG_MINUTES = f"Enter a duration from 1 to {MAX_MINUTES} minutes."
_FULL = (
    f"This agenda already has {MAX_ITEMS} items. Propose yours for the next meeting, "
    "or ask the chair to remove some."
)
_TRANSITIONS: Mapping[AgendaState, set[AgendaState]] = {
    AgendaState.PROPOSED: {AgendaState.ACCEPTED, *_SET_ASIDE},
    AgendaState.ACCEPTED: {AgendaState.DONE, *_SET_ASIDE},
    AgendaState.DONE: {AgendaState.ACCEPTED},
    AgendaState.DEFERRED: {AgendaState.DONE, AgendaState.WITHDRAWN},
    AgendaState.WITHDRAWN: {AgendaState.ACCEPTED},
}
STATE_LABELS = {state: state.word for state in AgendaState}


def split_reference(text: str) -> tuple[str, str]:
    """Split a command's arguments into a meeting reference and the rest.

    ``M-5 Licence of the paper`` names a meeting; ``5 minutes for news`` does not.
    """
    first, _, rest = text.strip().partition(" ")
    is_alone = not rest and (first.isdecimal() or first.lower() == "next")
    if is_alone or is_reference(first, RecordKind.MEETING):
        return first, rest.strip()
    return "", text.strip()


def presentation(practice: Practice, cluster: str | None) -> AgendaItem:
    """Return an agenda item in which the cluster with this key presents a practice."""
    return AgendaItem(
        position=0,
        kind=AgendaKind.PRACTICE_PRESENTATION,
        title=presentation_title(practice.ref, practice.title_for_guests),
        minutes=PRESENTATION_MINUTES,
        presenter=cluster,
        practice=practice.number,
    )


def parse_form(form: FormReader, item: AgendaItem) -> AgendaItem:
    """Apply a form's input to an agenda item, except for fields that need a lookup.

    Problems are recorded on the form.
    """
    title = form.line("title", TITLE_LIMIT, missing="Please enter a topic.")
    kind = form.choice("kind", set(AgendaKind)) or AgendaKind.DISCUSSION
    minutes = form.count("minutes")
    practice = None
    if minutes is None or not 1 <= minutes <= MAX_MINUTES:
        form.problems["minutes"] = _WRONG_MINUTES
        minutes = DEFAULT_MINUTES
    if reference := form.raw("practice").strip():
        try:
            practice = parse(reference, RecordKind.PRACTICE)
        except InvalidInputError as error:
            form.add_error("practice", str(error))
    if form.raw("person") and form.raw("cluster"):
        form.add_error("cluster", "Select either a person or a cluster, not both.")
    return replace(
        item, title=title or "", kind=kind, minutes=minutes, practice=practice
    )


def with_state(item: AgendaItem, state: AgendaState) -> AgendaItem:
    """Change an agenda item's state. Setting the same state does nothing.

    Raises:
        InvalidTransitionError: The transition is not allowed.
    """
    if item.state is state:
        return item
    if state not in _TRANSITIONS[item.state]:
        raise InvalidTransitionError(
            f"“{item.title}” is {item.state.word}, so it can't be {state.word}. Use "
            "/meeting agenda to see the latest version.",
            next_step="/meeting agenda",
        )
    return replace(item, state=state)


def allowed_states(item: AgendaItem) -> tuple[AgendaState, ...]:
    """Return the item's current state followed by the states it can move to."""
    following = _TRANSITIONS[item.state]
    return (item.state, *(state for state in AgendaState if state in following))


def is_open(meeting: Meeting, *, now: datetime) -> bool:
    """Whether the agenda can be edited, which it can until the meeting ends."""
    is_over = meeting.status in UPCOMING and meeting.ends_at <= now
    return meeting.status in OPEN and not is_over


def require_open(meeting: Meeting, *, now: datetime) -> None:
    """Check that a meeting's agenda can still be edited.

    Raises:
        InvalidTransitionError: The meeting has ended or was cancelled.
    """
    if meeting.status is MeetingStatus.CANCELLED:
        raise InvalidTransitionError(
            f"{meeting.ref} has been cancelled. Use /meeting list to find another "
            "meeting for your item.",
            next_step="/meeting list",
        )
    if not is_open(meeting, now=now):
        raise InvalidTransitionError(
            f"{meeting.ref} has ended. To propose an item for the next meeting, type "
            "/meeting agenda followed by your topic."
        )


def is_correctable(meeting: Meeting) -> bool:
    """Whether a past meeting's agenda can be corrected, until its minutes are final."""
    is_final = meeting.minutes_status is MinutesStatus.APPROVED
    return meeting.status is MeetingStatus.HELD and not is_final


def require_space(meeting: Meeting) -> None:
    """Check that the agenda has room for another item.

    Raises:
        InvalidInputError: The agenda is full.
    """
    if len(in_state(meeting, *TAKES_SPACE)) >= MAX_ITEMS:
        raise InvalidInputError({"title": _FULL})


def carry_over(item: AgendaItem, position: int) -> AgendaItem:
    """Return the copy of an item that continues in another meeting.

    An item that the chair deferred counts as accepted.
    """
    is_proposed = item.state is AgendaState.PROPOSED
    state = AgendaState.PROPOSED if is_proposed else AgendaState.ACCEPTED
    return replace(
        item, id=0, position=position, state=state, carried_from_id=item.id, version=1
    )


def next_meeting(
    meetings: Iterable[Meeting], meeting: Meeting, *, now: datetime
) -> Meeting | None:
    """Return the first upcoming meeting after the given one."""
    later = [
        other
        for other in meetings
        if other.status in UPCOMING
        and other.number != meeting.number
        and other.ends_at > now
        and (other.starts_at, other.number) > (meeting.starts_at, meeting.number)
    ]
    return min(later, key=lambda other: (other.starts_at, other.number), default=None)


def last_position(meeting: Meeting) -> int:
    """Return the highest position on the agenda."""
    return max((item.position for item in meeting.agenda), default=0)


def position_of(items: Iterable[AgendaItem], item_id: int) -> int:
    """Return an item's 1-based position in the list, or 0 if it is absent."""
    ids = [item.id for item in in_order(items)]
    return ids.index(item_id) + 1 if item_id in ids else 0


def before_other_business(
    items: Sequence[AgendaItem], item_id: int
) -> Sequence[AgendaItem]:
    """Move one item above "Any other business", if it is below."""
    above = in_order(items)[: position_of(items, item_id)]
    for place, item in enumerate(above, start=1):
        if _is_other_business(item) and not _is_other_business(above[-1]):
            return move_to(items, item_id, place)
    return items


def _is_other_business(item: AgendaItem) -> bool:
    is_named = item.title.casefold() in OTHER_BUSINESS
    return is_named or item.kind == AgendaKind.AOB


def move_item(
    items: Sequence[AgendaItem], item_id: int, move: MoveDirection
) -> tuple[AgendaItem, ...]:
    """Move one item up or down by one place, stopping at either end."""
    return move_to(items, item_id, position_of(items, item_id) + move)


def move_to(
    items: Sequence[AgendaItem], item_id: int, place: int
) -> tuple[AgendaItem, ...]:
    """Move one item to a 1-based position and renumber all items without gaps."""
    target = [item for item in items if item.id == item_id]
    rest = [item for item in in_order(items) if item.id != item_id]
    index = max(place, 1) - 1
    order = enumerate([*rest[:index], *target, *rest[index:]], start=1)
    return tuple(replace(item, position=position) for position, item in order)

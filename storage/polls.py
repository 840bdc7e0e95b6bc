"""Storage for date polls, their slots and votes."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Any

from sqlmodel import Session

from bot.domain.common.errors import ErrorMessage
from bot.domain.group.models import PersonState
from bot.domain.polls import Poll, PollAnswer, PollState, PollVote, Slot
from storage.common.conditions import Not
from storage.common.mapping import record_of, values_of
from storage.common.queries import Repository, TableQuery, cached_in_reads, column
from storage.common.statements import (
    delete_rows,
    insert_new,
    insert_record,
    update_rows,
    update_versioned,
)
from storage.group.directory import CLUSTERS, KEY
from storage.group.members import MEMBERS
from storage.tables import MeetingRow, PollAnswerRow, PollRow, PollSlotRow

_NOT_FOUND = ErrorMessage(
    "That poll doesn't exist in this group. Use /meeting poll list to see them all.",
    next_step="/meeting poll list",
)
_POLLS = TableQuery(
    Poll, PollRow, "-number", meeting=(PollRow.meeting_id, MeetingRow.number)
)
_SLOTS = TableQuery(Slot, PollSlotRow, "position")
_ANSWERS = TableQuery(
    PollVote,
    PollAnswerRow,
    poll_id=(PollAnswerRow.slot_id, PollSlotRow.poll_id),
    cluster=(PollAnswerRow.cluster_id, *KEY),
)


def add(session: Session, sig_id: int, poll: Poll, *, source: str) -> Poll:
    """Insert a poll with the group's next number.

    The caller must hold the group's lock. ``source`` is the idempotency key of its
    form.
    """
    number = max(column(session, PollRow.number, sig_id=sig_id), default=0) + 1
    names = {"sig_id": sig_id, "source": source, "number": number}
    poll_id = insert_record(session, PollRow, poll, **names)
    for slot in poll.slots:
        insert_record(session, PollSlotRow, slot, poll_id=poll_id)
    return get(session, sig_id, poll_id)


def polls(session: Session, sig_id: int, **where: Any) -> tuple[Poll, ...]:
    """Return the group's polls, newest first, optionally filtered."""
    rows = _POLLS.rows(session, sig_id=sig_id, **where)
    slots = _SLOTS.by(session, "poll_id", poll_id=[row.id for row in rows])
    return tuple(record_of(Poll, row, slots=slots[row.id]) for row in rows)


@cached_in_reads
def undecided(session: Session, sig_id: int) -> tuple[Poll, ...]:
    """Return the polls that are open, or closed without a time having been chosen."""
    return polls(session, sig_id, state=(PollState.OPEN, PollState.CLOSED))


_RECORDS = Repository(PollRow, polls, _NOT_FOUND)
get = _RECORDS.get
lock = _RECORDS.lock
first = _RECORDS.first
get_by_number = Repository(PollRow, polls, _NOT_FOUND, key="number").get


def save(session: Session, poll: Poll, **links: int | None) -> Poll:
    """Update a poll and its slots, and return the new version.

    ``links`` are additional foreign keys, such as that of the resulting meeting.

    Raises:
        StaleVersionError: It was changed after it was read.
    """
    values = values_of(poll, PollRow) | links
    update_versioned(session, PollRow, poll, stale=poll.conflict_message, **values)
    for slot in poll.slots:
        update_rows(session, PollSlotRow, {"starts_at": slot.starts_at}, id=slot.id)
    return replace(poll, version=poll.version + 1)


def ballots(session: Session, sig_id: int, poll_id: int) -> tuple[PollVote, ...]:
    """Return a poll's votes, with the cluster that each voter now represents."""
    return tuple(ballots_by_poll(session, sig_id, [poll_id])[poll_id])


def ballots_by_poll(
    session: Session, sig_id: int, poll_ids: Collection[int]
) -> Mapping[int, list[PollVote]]:
    """Return the votes in several polls, in a fixed number of queries."""
    keys = {row.id: row.key for row in CLUSTERS.rows(session, sig_id=sig_id)}
    roster = MEMBERS.rows(session, sig_id=sig_id, state=Not(PersonState.ERASED))
    active = [row for row in roster if row.state is PersonState.ACTIVE]
    members = [row for row in active if row.is_confirmed]
    current = {row.person_id: keys.get(row.cluster_id) for row in members}
    votes: dict[int, list[PollVote]] = {poll_id: [] for poll_id in poll_ids}
    for row in _ANSWERS.rows(session, poll_id=poll_ids):
        vote = record_of(PollVote, row, speaks_for=current.get(row.person_id))
        votes[row.poll_id].append(vote)
    return votes


def answers_of(
    session: Session, poll_id: int, person_id: int
) -> Mapping[int, PollAnswer]:
    """Return one person's answers, by slot id."""
    rows = _ANSWERS.rows(session, poll_id=poll_id, person_id=person_id)
    return {row.slot_id: PollAnswer(row.answer) for row in rows}


def answer(
    session: Session,
    poll: Poll,
    answers: Mapping[int, PollAnswer],
    *,
    person_id: int,
    cluster_id: int,
) -> None:
    """Replace one person's answers."""
    slot_ids = [slot.id for slot in poll.slots]
    delete_rows(session, PollAnswerRow, person_id=person_id, slot_id=slot_ids)
    voter = {"person_id": person_id, "cluster_id": cluster_id}
    for slot_id, choice in answers.items():
        insert_new(session, PollAnswerRow, slot_id=slot_id, answer=choice, **voter)


def voter_ids(session: Session, poll_id: int) -> frozenset[int]:
    """Return the ids of the people who have answered."""
    return frozenset(row.person_id for row in _ANSWERS.rows(session, poll_id=poll_id))

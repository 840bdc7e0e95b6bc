"""Storage for decisions and their votes."""

from dataclasses import replace
from typing import Any

from sqlmodel import Session

from bot.domain.common.errors import ErrorMessage
from bot.domain.common.references import RecordKind
from bot.domain.meetings import Decision
from bot.domain.meetings.decisions import (
    IN_FORCE,
    ClusterVote,
    RecordedDecision,
    VoteChoice,
)
from storage.common.mapping import record_of
from storage.common.queries import Repository, TableQuery, column, first_or_raise, pairs
from storage.common.statements import insert_row, revise_rows, update_versioned, upsert
from storage.group.directory import KEY
from storage.group.sigs import next_number
from storage.meetings.child_rows import decision_values
from storage.meetings.records import DECISIONS, to_decision
from storage.tables import BallotRow, DecisionRow

_NOT_FOUND = ErrorMessage(
    "There's no decision D-{}. Use /decision list to see them all.",
    next_step="/decision list",
)
_BALLOTS = TableQuery(
    lambda row: record_of(
        ClusterVote, row, choice=VoteChoice(row.choice), cast_at=row.updated_at
    ),
    BallotRow,
    cluster=(BallotRow.cluster_id, *KEY),
)


def _load(session: Session, **where: Any) -> tuple[RecordedDecision, ...]:
    """Return decisions by number."""
    rows = sorted(DECISIONS.rows(session, **where), key=lambda row: row.number)
    ids = [row.id for row in rows]
    later = DECISIONS.by(session, "supersedes_id", supersedes_id=ids, status=IN_FORCE)
    ballots = _BALLOTS.by(session, "decision_id", decision_id=ids)
    return tuple(
        record_of(
            RecordedDecision,
            row,
            decision=to_decision(row),
            superseded_by=min((d.number for d in later[row.id]), default=None),
            ballots=ballots[row.id],
        )
        for row in rows
    )


_RECORDS = Repository(DecisionRow, _load, _NOT_FOUND, key="number")
all_decisions = _RECORDS.all
first = _RECORDS.first
find = _RECORDS.get
lock = _RECORDS.lock


def of_meeting(session: Session, meeting_id: int) -> tuple[RecordedDecision, ...]:
    """Return a meeting's decisions, in order."""
    return _load(session, meeting_id=meeting_id)


def by_id(session: Session, sig_id: int, decision_id: int) -> RecordedDecision:
    """Return a decision by id, raising like ``find`` if it does not exist."""
    return first_or_raise(
        _load(session, sig_id=sig_id, id=decision_id), "That decision no longer exists."
    )


def add(
    session: Session,
    sig_id: int,
    decision: Decision,
    *,
    meeting_id: int | None,
    source: str,
) -> RecordedDecision:
    """Store a new decision with the group's next number."""
    number = next_number(session, sig_id, RecordKind.DECISION)
    scope = {"sig_id": sig_id, "meeting_id": meeting_id}
    last = max(column(session, DecisionRow.position, **scope), default=-1)
    values = decision_values(replace(decision, number=number), leave=()) | scope
    values["supersedes_id"] = _id_of(session, sig_id, decision.supersedes)
    insert_row(session, DecisionRow, position=last + 1, source=source, **values)
    return find(session, sig_id, number)


def save(session: Session, sig_id: int, decision: Decision) -> RecordedDecision:
    """Update a decision.

    Raises:
        StaleVersionError: It was changed after it was read.
    """
    stale = (
        f"Someone else has just changed {decision.ref}. Check it with /decision show "
        f"{decision.ref}."
    )
    values = decision_values(decision)
    values["supersedes_id"] = _id_of(session, sig_id, decision.supersedes)
    update_versioned(session, DecisionRow, decision, stale=stale, **values)
    return find(session, sig_id, decision.number)


def touch(session: Session, decision_id: int) -> None:
    """Increment the version after a vote, so that each tally is posted once."""
    revise_rows(session, DecisionRow, {}, id=decision_id)


def cast(
    session: Session,
    decision_id: int,
    *,
    cluster_id: int,
    choice: VoteChoice,
    person_id: int,
) -> bool:
    """Store or replace a cluster's vote. Return False if it is unchanged."""
    key = {"decision_id": decision_id, "cluster_id": cluster_id}
    if choice in column(session, BallotRow.choice, **key):
        return False
    upsert(session, BallotRow, key, {"choice": choice.value, "person_id": person_id})
    return True


def voters(session: Session, decision_id: int) -> dict[int, int | None]:
    """Return who cast each cluster's vote, by cluster id."""
    return pairs(
        session, BallotRow.cluster_id, BallotRow.person_id, decision_id=decision_id
    )


def _id_of(session: Session, sig_id: int, number: int | None) -> int | None:
    if number is None:
        return None
    ids = column(session, DecisionRow.id, sig_id=sig_id, number=number)
    return first_or_raise(ids, _NOT_FOUND.format(number))

"""Storage for recommendations, their evidence and themes, and their rounds."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

from sqlmodel import Session

from bot.domain.common.errors import ErrorMessage, InvalidInputError, StaleVersionError
from bot.domain.common.references import RecordKind
from bot.domain.recommendations import Recommendation
from bot.domain.recommendations.rounds import (
    OPEN,
    ClusterStance,
    RecommendationRecord,
    Round,
)
from storage.common.mapping import record_of, values_of
from storage.common.queries import (
    Repository,
    Row,
    TableQuery,
    cached_in_reads,
    column,
    first_or_raise,
    linked,
    pairs,
)
from storage.common.statements import add_links, delete_rows, update_rows, upsert
from storage.group.directory import KEY
from storage.group.registers import ids_of
from storage.group.sigs import next_number
from storage.group.themes import ids_by_slug
from storage.meetings.child_rows import write_numbered
from storage.meetings.records import decision_ids, practice_ids
from storage.tables import (
    DecisionRow,
    PracticeRow,
    RecommendationPositionRow,
    RecommendationPracticeRow,
    RecommendationRoundRow,
    RecommendationRow,
    RecommendationThemeRow,
    ThemeRow,
    WhitePaperRow,
)

# The round number under which a proposer's endorsement is stored.
NO_ROUND = 0
_ROWS = TableQuery(
    Recommendation,
    RecommendationRow,
    "number",
    decision=(RecommendationRow.decision_id, DecisionRow.number),
    other=(RecommendationRow.other_id, RecommendationRow.number),
)
_EVIDENCE = linked(RecommendationPracticeRow.practice_id, PracticeRow.number)
_THEMES = linked(RecommendationThemeRow.theme_id, ThemeRow.slug)


def all_recommendations(session: Session, sig_id: int) -> tuple[Recommendation, ...]:
    """Return the group's recommendations, by number."""
    pairs = with_rows(session, sig_id=sig_id)
    return tuple(recommendation for _, recommendation in pairs)


def with_rows(session: Session, **where: Any) -> list[tuple[Row, Recommendation]]:
    """Return the matching recommendations by number, each with its row."""
    return _with_links(session, _ROWS.rows(session, **where))


def _with_links(
    session: Session, rows: Sequence[Row]
) -> list[tuple[Row, Recommendation]]:
    ids = [row.id for row in rows]
    evidence = _EVIDENCE.by(session, "recommendation_id", recommendation_id=ids)
    themes = _THEMES.by(session, "recommendation_id", recommendation_id=ids)
    return [
        (
            row,
            record_of(
                Recommendation, row, evidence=evidence[row.id], themes=themes[row.id]
            ),
        )
        for row in rows
    ]


def save(session: Session, sig_id: int, changed: Iterable[Recommendation]) -> None:
    """Insert or update recommendations by number.

    Raises:
        InvalidInputError: A practice, theme or decision does not exist in the group.
    """
    changed = list(changed)
    decisions = decision_ids(session, sig_id)
    values = []
    for rec in changed:
        if (number := rec.decision) is not None and number not in decisions:
            raise InvalidInputError({"decision": f"There's no decision D-{number}."})
        link = {"decision_id": decisions.get(number or 0)}
        values.append(values_of(rec, RecommendationRow) | link)
    rows = write_numbered(session, RecommendationRow, sig_id, values)
    practices = practice_ids(session, sig_id)
    themes = ids_by_slug(session, sig_id)
    for recommendation in changed:
        owner = {"recommendation_id": rows[recommendation.number].id}
        for table in (RecommendationPracticeRow, RecommendationThemeRow):
            delete_rows(session, table, **owner)
        evidence = ids_of("practice", recommendation.evidence, known=practices)
        theme_ids = ids_of("theme", recommendation.themes, known=themes)
        add_links(session, RecommendationPracticeRow, owner, "practice_id", evidence)
        add_links(session, RecommendationThemeRow, owner, "theme_id", theme_ids)


_ROUNDS = TableQuery(
    Round,
    RecommendationRoundRow,
    "number",
    sig_id=(RecommendationRoundRow.recommendation_id, RecommendationRow.sig_id),
    about=(RecommendationRoundRow.recommendation_id, RecommendationRow.number),
)
_POSITIONS = TableQuery(
    lambda row: (row.number, record_of(ClusterStance, row)),
    RecommendationPositionRow,
    "said_at",
    cluster=(RecommendationPositionRow.cluster_id, *KEY),
)


@cached_in_reads
def _load_records(
    session: Session, sig_id: int, **where: Any
) -> tuple[RecommendationRecord, ...]:
    """Return recommendations by number, each with its last round."""
    rows = _ROWS.rows(session, sig_id=sig_id, **where)
    ids = [row.id for row in rows]
    scope: dict[str, Any] = {"recommendation_id": ids} if where else {"sig_id": sig_id}
    rounds = _ROUNDS.by(session, "recommendation_id", **scope)
    return _records_of(session, rows, rounds)


@cached_in_reads
def unsettled(session: Session, sig_id: int) -> tuple[RecommendationRecord, ...]:
    """Return the recommendations that are undecided, reworded or in consultation."""
    consulting = _in_consultation(session, sig_id)
    rows = [
        row
        for row in _ROWS.rows(session, sig_id=sig_id)
        if row.status in OPEN or row.has_outdated_replies or row.id in consulting
    ]
    rounds = _ROUNDS.by(session, "recommendation_id", sig_id=sig_id)
    return _records_of(session, rows, rounds)


def _in_consultation(session: Session, sig_id: int) -> set[int]:
    rounds = _ROUNDS.rows(session, sig_id=sig_id)
    return {row.recommendation_id for row in rounds if row.ended_at is None}


def _records_of(
    session: Session, rows: Sequence[Row], rounds: Mapping[int, Sequence[Round]]
) -> tuple[RecommendationRecord, ...]:
    ids = [row.id for row in rows]
    positions = _POSITIONS.by(session, "recommendation_id", recommendation_id=ids)
    last = {id_: history[-1] for id_, history in rounds.items()}
    records = []
    for row, recommendation in _with_links(session, rows):
        latest = last.get(row.id)
        current = latest.number if latest else NO_ROUND
        stances = [stance for number, stance in positions[row.id] if number == current]
        record = record_of(
            RecommendationRecord,
            row,
            recommendation=recommendation,
            round=latest,
            positions=tuple(stances),
        )
        records.append(record)
    return tuple(records)


_NOT_FOUND = ErrorMessage(
    (
        "There's no recommendation R-{}. See /whitepaper recommendations for the full "
        "list."
    ),
    next_step="/whitepaper recommendations",
)
_RECORDS = Repository(RecommendationRow, _load_records, _NOT_FOUND, key="number")
list_records = _RECORDS.all
first = _RECORDS.first
find = _RECORDS.get
lock = _RECORDS.lock


def is_left_out(session: Session, record: RecommendationRecord) -> bool:
    """Whether an editor has left the recommendation out of the paper."""
    lists = column(session, WhitePaperRow.left_out, sig_id=record.sig_id)
    return any(record.ref in refs for refs in lists)


def by_source(
    session: Session, sig_id: int, source: str
) -> RecommendationRecord | None:
    """Return the recommendation created by the modal with this nonce."""
    return first(session, sig_id, source=f"{sig_id}:{source}")


def add(
    session: Session,
    sig_id: int,
    new: Recommendation,
    *,
    source: str,
    author_id: int,
    cluster_id: int | None,
) -> RecommendationRecord:
    """Store a new recommendation with the group's next number."""
    number = next_number(session, sig_id, RecordKind.RECOMMENDATION)
    save(session, sig_id, [replace(new, number=number)])
    author = {"author_id": author_id, "author_cluster_id": cluster_id}
    values = {"source": f"{sig_id}:{source}", **author}
    update_rows(session, RecommendationRow, values, sig_id=sig_id, number=number)
    return find(session, sig_id, number)


def update(session: Session, changed: RecommendationRecord) -> RecommendationRecord:
    """Update a recommendation and its round, with optimistic locking.

    Raises:
        StaleVersionError: It has changed since it was read.
    """
    other_id = None
    number = changed.other
    if number is not None:
        ids = column(
            session, RecommendationRow.id, sig_id=changed.sig_id, number=number
        )
        other_id = first_or_raise(ids, f"There's no recommendation R-{number}.")
    values = {
        "other_id": other_id,
        "reason": changed.reason,
        "has_outdated_replies": changed.has_outdated_replies,
    }
    unchanged = {"id": changed.id, "version": changed.version}
    if not update_rows(session, RecommendationRow, values, **unchanged):
        raise StaleVersionError(
            f"Someone else has just edited {changed.ref}. Check the latest version "
            f"with /whitepaper recommend {changed.ref}"
        )
    save(session, changed.sig_id, [changed.recommendation])
    if changed.round is not None:
        key = {"recommendation_id": changed.id, "number": changed.round.number}
        times = values_of(changed.round, RecommendationRoundRow, leave=key)
        upsert(session, RecommendationRoundRow, key, times)
    return find(session, changed.sig_id, changed.recommendation.number)


def save_position(
    session: Session,
    record: RecommendationRecord,
    position: ClusterStance,
    *,
    cluster_id: int,
    person_id: int,
) -> None:
    """Save a cluster's reply in the open round, replacing any earlier one."""
    table = RecommendationPositionRow
    values = values_of(position, table) | {"person_id": person_id}
    key = _latest_round(record) | {"cluster_id": cluster_id}
    upsert(session, table, key, values)


def delete_endorsement(session: Session, record: RecommendationRecord) -> None:
    """Delete the endorsement that the proposer gave before any round."""
    table = RecommendationPositionRow
    delete_rows(session, table, recommendation_id=record.id, number=NO_ROUND)


def carry_endorsement(session: Session, record: RecommendationRecord) -> None:
    """Make the proposer's endorsement its reply in the first round."""
    key = {"recommendation_id": record.id, "number": NO_ROUND}
    update_rows(session, RecommendationPositionRow, {"number": 1}, **key)


def voters(session: Session, record: RecommendationRecord) -> dict[int, int | None]:
    """Return who gave each cluster's reply in the latest round, by cluster id."""
    table = RecommendationPositionRow
    return pairs(session, table.cluster_id, table.person_id, **_latest_round(record))


def _latest_round(record: RecommendationRecord) -> dict[str, int]:
    number = record.round.number if record.round else NO_ROUND
    return {"recommendation_id": record.id, "number": number}


def overdue(session: Session, now: datetime) -> list[tuple[int, int]]:
    """Return the group id and number of recommendations whose round is overdue."""
    rounds = _ROUNDS.rows(session, ended_at=None)
    return sorted((row.sig_id, row.about) for row in rounds if row.closes_at <= now)


def open_rounds(session: Session, sig_id: int) -> tuple[RecommendationRecord, ...]:
    """Return the recommendations whose round has not been tallied yet."""
    # Filtered here, so that the chair's inbox reuses the cached results.
    ids = _in_consultation(session, sig_id)
    records = unsettled(session, sig_id) if ids else ()
    return tuple(record for record in records if record.id in ids)

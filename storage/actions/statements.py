"""Storage for what minutes and people have said about actions and decisions."""

from collections.abc import Sequence
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col

from bot.domain.actions.statements import Statement
from storage.common.mapping import values_of
from storage.common.queries import TableQuery, pairs
from storage.common.statements import insert_all_new, update_rows
from storage.group.directory import directory, former_identifiers
from storage.tables import ActionItemRow, DecisionRow, MeetingRow, StatementRow

_LINKS: dict[str, Any] = {
    "action": ActionItemRow,
    "decision": DecisionRow,
    "meeting": MeetingRow,
}
_STATEMENTS = TableQuery(
    Statement,
    StatementRow,
    action=(StatementRow.action_id, ActionItemRow.number),
    decision=(StatementRow.decision_id, DecisionRow.number),
    meeting=(StatementRow.meeting_id, MeetingRow.number),
)


def all_statements(
    session: Session, sig_id: int, **where: Any
) -> tuple[Statement, ...]:
    """Return the group's statements in the order of saving, optionally filtered."""
    return _STATEMENTS.all(session, sig_id=sig_id, **where)


def save(session: Session, sig_id: int, statements: Sequence[Statement]) -> None:
    """Insert the statements without an id, and update the others."""
    ids = {}
    for name, table in _LINKS.items():
        if numbers := {getattr(each, name) for each in statements} - {None}:
            ids[name] = pairs(
                session, table.number, table.id, sig_id=sig_id, number=numbers
            )
    new = []
    for statement in statements:
        values = values_of(statement, StatementRow) | {"sig_id": sig_id}
        for name, by_number in ids.items():
            values[f"{name}_id"] = by_number.get(getattr(statement, name))
        if statement.id:
            update_rows(session, StatementRow, values, id=statement.id)
        else:
            new.append(values)
    insert_all_new(session, StatementRow, new)


def version(session: Session, sig_id: int) -> int:
    """Return a number that grows whenever minutes are saved or withdrawn."""
    withdrawn = sa.func.count().filter(col(StatementRow.is_withdrawn))
    query = sa.select(sa.func.count() + withdrawn).where(
        col(StatementRow.sig_id) == sig_id, col(StatementRow.meeting_id).is_not(None)
    )
    return session.connection().execute(query).scalar_one()


def forget_erased(session: Session, sig_id: int) -> None:
    """Remove the keys of people who are neither members nor former members."""
    parties = set(directory(session, sig_id).names)
    parties.update(*former_identifiers(session, sig_id).values())
    for statement in all_statements(session, sig_id):
        kept = statement.with_parties(parties)
        if kept != statement:
            save(session, sig_id, [kept])


def last_id(session: Session, sig_id: int, before: datetime) -> int:
    """Return the id of the last statement that was known before a moment, or 0."""
    last = sa.func.max(StatementRow.id)
    saved = last.filter(col(StatementRow.created_at) < before)
    # A group that has been imported since then has no older rows.
    query = sa.select(sa.func.coalesce(saved, last, 0)).where(
        col(StatementRow.sig_id) == sig_id, col(StatementRow.at) < before
    )
    return int(session.connection().execute(query).scalar_one())

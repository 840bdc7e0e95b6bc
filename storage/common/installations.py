"""OAuth installations, one per workspace."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col

from bot.domain.common.keys import GreetingKey
from storage.common.conditions import Before
from storage.common.mapping import values_of
from storage.common.queries import TableQuery
from storage.common.statements import delete_rows, update_rows, upsert
from storage.tables import InstallationRow, OutboxRow


@dataclass(frozen=True, slots=True, kw_only=True)
class Installation:
    """The app in one workspace; ``due_at`` is its next token refresh or its erasure."""

    team_id: str
    name: str
    bot_id: str
    bot_user_id: str
    sealed: str = field(repr=False)
    due_at: datetime
    removed_at: datetime | None = None


_ALL = TableQuery(Installation, InstallationRow, "due_at")


def find(session: Session, team_id: str) -> Installation | None:
    return _ALL.first(session, team_id=team_id)


def list_all(
    session: Session, *, due: datetime | None = None
) -> Sequence[Installation]:
    """Return all installations, or those due by the given time."""
    return _ALL.all(session, due_at=Before(due)) if due else _ALL.all(session)


def save(session: Session, new: Installation) -> None:
    """Insert or replace a workspace's installation."""
    key = {"team_id": new.team_id}
    upsert(session, InstallationRow, key, values_of(new, InstallationRow))


def update(session: Session, before: Installation, **values: Any) -> bool:
    """Update it; False if another process has changed it since it was read."""
    return update_rows(session, InstallationRow, values, **_unchanged(before))


def delete(session: Session, before: Installation) -> bool:
    """Delete it and its greetings, unless the app has been reinstalled since."""
    is_greeting = col(OutboxRow.key).startswith(
        GreetingKey.prefix(team_id=before.team_id)
    )
    if is_deleted := bool(delete_rows(session, InstallationRow, **_unchanged(before))):
        session.exec(sa.delete(OutboxRow).where(is_greeting))
    return is_deleted


def _unchanged(before: Installation) -> dict[str, Any]:
    return {"team_id": before.team_id, "sealed": before.sealed, "due_at": before.due_at}

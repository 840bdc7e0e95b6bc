"""What is planned about action items: compared with what is wanted, put right.

And who wants no weekly summary.
"""

from collections.abc import Collection, Iterable, Mapping
from datetime import date, datetime
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.actions.reminders import ACTIVE, Task
from bot.domain.members import Member
from bot.domain.outbox import Message, MessageKind, MessageState
from storage import outbox
from storage.mapping import record_of
from storage.planning import Plan, compared, still_waiting
from storage.statements import put
from storage.tables import ActionItemRow, DigestPauseRow, OutboxRow

_SENT = (MessageState.SENT, MessageState.CLAIMED)


def tasks(
    session: Session,
    sig_id: int,
    *,
    numbers: Collection[int] | None = None,
    due: tuple[date, date] | None = None,
    owner: Member | None = None,
) -> tuple[Task, ...]:
    """Return the group's actions: those with these numbers, or all that are active.

    With ``due`` only those that are due between two days, both of them included; with
    ``owner`` only those of that person, or of their cluster.
    """
    which = col(ActionItemRow.status).in_([status.value for status in ACTIVE])
    if numbers is not None:
        which = col(ActionItemRow.number).in_(list(numbers))
    query = (
        select(ActionItemRow)
        .where(ActionItemRow.sig_id == sig_id, which)
        .order_by(col(ActionItemRow.number))
        .execution_options(populate_existing=True)
    )
    if due is not None:
        query = query.where(col(ActionItemRow.due_on).between(*due))
    if owner is not None:
        is_theirs = col(ActionItemRow.owner_person_id) == owner.person.id
        cluster = col(ActionItemRow.owner_cluster_id) == (owner.place.cluster_id or 0)
        query = query.where(sa.or_(is_theirs, cluster))
    return tuple(record_of(Task, row) for row in session.exec(query))


def plan(
    session: Session,
    sig_id: int,
    wanted: Iterable[Message],
    *,
    kind: MessageKind,
    about: Collection[int] | None,
    now: datetime,
) -> Plan:
    """Compare what is wanted with what is planned ``about`` these rows, or any.

    What was begun or sent stays as it is, and what is over is left to the worker, who
    notes that it was missed. What nobody could send while it was of use waits again if
    it is of use at another time.
    """
    planned = still_waiting(session, sig_id, [kind], about)
    going = (row for row in planned if row.not_after is None or row.not_after >= now)
    return compared(session, wanted, going, change=_changes, now=now)


def told(
    session: Session,
    sig_id: int,
    kind: MessageKind,
    *,
    about: Collection[int],
    since: datetime,
) -> tuple[Message, ...]:
    """Return what people have read, or read in a moment, about these rows."""
    query = (
        select(OutboxRow.key)
        .where(
            OutboxRow.sig_id == sig_id,
            OutboxRow.kind == kind.value,
            col(OutboxRow.object_id).in_(list(about)),
            col(OutboxRow.state).in_(_SENT),
            col(OutboxRow.due_at) > since,
        )
        .order_by(col(OutboxRow.id))
    )
    found = (outbox.by_key(session, key) for key in session.exec(query).all())
    return tuple(each for each in found if each is not None)


def pauses(session: Session, sig_id: int) -> Mapping[int, date | None]:
    """Return, by person, until when somebody wants no summary; None: at all."""
    query = select(DigestPauseRow).where(DigestPauseRow.sig_id == sig_id)
    query = query.execution_options(populate_existing=True)
    return {row.person_id: row.until for row in session.exec(query)}


def pause(session: Session, sig_id: int, person_id: int, *, until: date | None) -> None:
    """Note that somebody wants no summary until a day, or at all."""
    key = {"sig_id": sig_id, "person_id": person_id}
    put(session, DigestPauseRow, key, {"until": until})


def resume(session: Session, sig_id: int, person_id: int) -> None:
    """Note that somebody wants the summary again."""
    session.connection().execute(
        sa.delete(DigestPauseRow).where(
            col(DigestPauseRow.sig_id) == sig_id,
            col(DigestPauseRow.person_id) == person_id,
        )
    )


def _changes(row: OutboxRow, wanted: Message, now: datetime) -> Mapping[str, Any]:
    """Return what becomes of a row that is wanted; nothing where it is right.

    One that was called off before its time waits again; one that had nothing to say
    when its time came does not.
    """
    values = {
        "recipient": wanted.recipient,
        "due_at": wanted.due_at,
        "not_after": wanted.not_after,
    }
    again = values | {"state": MessageState.PENDING, "reason": None, "retry_at": None}
    if row.state is MessageState.CANCELLED:
        return again if min(row.due_at, wanted.due_at) > now else {}
    if row.state is MessageState.MISSED:
        is_of_use = wanted.not_after is not None and wanted.not_after > now
        return again if is_of_use and row.not_after != wanted.not_after else {}
    if row.state is not MessageState.PENDING:
        return {}
    return {name: new for name, new in values.items() if getattr(row, name) != new}

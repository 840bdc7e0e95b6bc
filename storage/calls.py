"""What the group asks its clusters, their answers, and what is planned about it."""

from collections import defaultdict
from collections.abc import Collection
from dataclasses import replace
from datetime import datetime

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.calls import Answer, Brought, Call
from bot.domain.errors import NotFoundError
from bot.domain.practices import PracticeStatus
from storage.mapping import record_of, values_of
from storage.statements import advance, insert_new, put
from storage.tables import (
    CallAnswerRow,
    CallPracticeRow,
    CallRow,
    ClusterRow,
    OrganisationRow,
    PracticeRevisionRow,
    PracticeRow,
)

# These are nobody's answer any more.
_GONE = (PracticeStatus.WITHDRAWN, PracticeStatus.REJECTED)
_STALE = "Somebody else changed this question just now. See /sig ask list."


def add(session: Session, sig_id: int, call: Call) -> Call:
    """Store a new call; nobody else may add one before the commit."""
    row = CallRow(sig_id=sig_id, **values_of(call, CallRow))
    session.add(row)
    session.flush()
    return get(session, sig_id, row.id)


def by_nonce(session: Session, sig_id: int, nonce: str) -> Call | None:
    """Return the call that a form has made already."""
    return next(iter(_load(session, sig_id, col(CallRow.nonce) == nonce)), None)


def calls(session: Session, sig_id: int) -> tuple[Call, ...]:
    """Return the calls of a group, the newest first."""
    return _load(session, sig_id)


def open_calls(session: Session, sig_id: int, now: datetime) -> tuple[Call, ...]:
    """Return those that take answers, the newest first."""
    is_open = col(CallRow.closes_at) > now, col(CallRow.is_withdrawn).is_(False)
    return _load(session, sig_id, *is_open)


def get(session: Session, sig_id: int, call_id: int) -> Call:
    """Return a call of the group.

    Raises:
        NotFoundError: the group has none with this id.
    """
    found = _load(session, sig_id, col(CallRow.id) == call_id)
    if not found:
        raise NotFoundError("There is no such question in this group. /sig ask list")
    return found[0]


def lock(session: Session, sig_id: int, call_id: int) -> Call:
    """Return a call that nobody else changes or answers before the commit.

    Raises:
        NotFoundError: the group has none with this id.
    """
    query = select(CallRow.id).where(CallRow.sig_id == sig_id, CallRow.id == call_id)
    session.exec(query.with_for_update()).first()
    return get(session, sig_id, call_id)


def save(session: Session, call: Call) -> Call:
    """Store what was changed about a call; return its new version.

    Raises:
        StaleVersionError: somebody saved it since it was read.
    """
    advance(session, CallRow, call, stale=_STALE, **values_of(call, CallRow))
    return replace(call, version=call.version + 1)


def say(session: Session, call_id: int, answer: Answer, *, cluster_id: int) -> None:
    """Store what a cluster says, in place of its last word."""
    key = {"call_id": call_id, "cluster_id": cluster_id}
    put(session, CallAnswerRow, key, values_of(answer, CallAnswerRow))


def bring(session: Session, sig_id: int, call_id: int | None, practice_id: int) -> None:
    """Note that a practice is written for a call of the group, if it is for any."""
    query = select(CallRow.id).where(CallRow.sig_id == sig_id, CallRow.id == call_id)
    if call_id is not None and session.exec(query).first() is not None:
        insert_new(session, CallPracticeRow, call_id=call_id, practice_id=practice_id)


def of_practice(session: Session, sig_id: int, practice_id: int) -> tuple[Call, ...]:
    """Return the calls for which a practice was written."""
    asked = select(CallPracticeRow.call_id).where(
        CallPracticeRow.practice_id == practice_id
    )
    return _load(session, sig_id, col(CallRow.id).in_(asked))


def _load(
    session: Session, sig_id: int, *conditions: sa.ColumnElement[bool]
) -> tuple[Call, ...]:
    query = (
        select(CallRow)
        .where(CallRow.sig_id == sig_id, *conditions)
        .order_by(col(CallRow.id).desc())
        .execution_options(populate_existing=True)
    )
    rows = session.exec(query).all()
    if not rows:
        return ()
    ids = [row.id for row in rows]
    answers, practices = _answers(session, ids), _practices(session, ids)
    return tuple(
        record_of(
            Call,
            row,
            answers=tuple(answers[row.id]),
            practices=tuple(practices[row.id]),
        )
        for row in rows
    )


def _answers(
    session: Session, call_ids: Collection[int]
) -> defaultdict[int, list[Answer]]:
    query = (
        select(CallAnswerRow, OrganisationRow.key)
        .join(ClusterRow, col(ClusterRow.id) == CallAnswerRow.cluster_id)
        .join(OrganisationRow, col(OrganisationRow.id) == ClusterRow.organisation_id)
        .where(col(CallAnswerRow.call_id).in_(call_ids))
        .order_by(col(CallAnswerRow.said_at), col(CallAnswerRow.cluster_id))
        .execution_options(populate_existing=True)
    )
    found: defaultdict[int, list[Answer]] = defaultdict(list)
    for row, key in session.exec(query):
        found[row.call_id].append(record_of(Answer, row, cluster=key or ""))
    return found


def _practices(
    session: Session, call_ids: Collection[int]
) -> defaultdict[int, list[Brought]]:
    """Return what was shared for each call; drafts are not yet."""
    is_newest = sa.and_(
        col(PracticeRevisionRow.practice_id) == PracticeRow.id,
        col(PracticeRevisionRow.revision) == PracticeRow.revision,
    )
    query = (
        select(
            CallPracticeRow.call_id,
            PracticeRow,
            PracticeRevisionRow.title,
            OrganisationRow.key,
        )
        .join(PracticeRow, col(PracticeRow.id) == CallPracticeRow.practice_id)
        .join(PracticeRevisionRow, is_newest)
        .outerjoin(ClusterRow, col(ClusterRow.id) == PracticeRow.cluster_id)
        .outerjoin(
            OrganisationRow, col(OrganisationRow.id) == ClusterRow.organisation_id
        )
        .where(
            col(CallPracticeRow.call_id).in_(call_ids),
            col(PracticeRow.number).is_not(None),
            col(PracticeRow.status).not_in(_GONE),
        )
        .order_by(col(PracticeRow.number))
    )
    found: defaultdict[int, list[Brought]] = defaultdict(list)
    for call_id, row, title, key in session.exec(query):
        found[call_id].append(
            Brought(
                number=row.number or 0,
                title=title,
                cluster=key or "",
                said_at=row.submitted_at or row.created_at,
            )
        )
    return found

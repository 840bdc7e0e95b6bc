"""What the group asks its clusters, their answers, and what is planned about it."""

from collections import defaultdict
from collections.abc import Collection
from dataclasses import replace
from datetime import datetime
from typing import Any

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.calls import Answer, Brought, Call
from bot.domain.practices import PracticeStatus
from storage.conditions import After
from storage.directory import KEY
from storage.mapping import values_of
from storage.queries import Query, Records, column
from storage.statements import advance, insert_new, insert_record, put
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
_NONE = "There is no such question in this group. /sig ask list"
_CALLS = Query(Call, CallRow, "-id")
_ANSWERS = Query(
    Answer, CallAnswerRow, "said_at", cluster=(CallAnswerRow.cluster_id, *KEY)
)


def add(session: Session, sig_id: int, call: Call) -> Call:
    """Store a new call; nobody else may add one before the commit."""
    return get(session, sig_id, insert_record(session, CallRow, call, sig_id=sig_id))


def calls(session: Session, sig_id: int, **where: Any) -> tuple[Call, ...]:
    """Return the calls of a group, or some, the newest first."""
    found = _CALLS.all(session, sig_id=sig_id, **where)
    ids = [each.id for each in found]
    answers = _ANSWERS.by(session, "call_id", call_id=ids)
    brought = _practices(session, ids) if ids else {}
    return tuple(
        replace(each, answers=answers[each.id], practices=tuple(brought[each.id]))
        for each in found
    )


def open_calls(session: Session, sig_id: int, now: datetime) -> tuple[Call, ...]:
    """Return those that take answers, the newest first."""
    return calls(session, sig_id, closes_at=After(now), is_withdrawn=False)


def open_for_practices(session: Session, sig_id: int, now: datetime) -> list[int]:
    """Return the ids of the open calls that ask for practices."""
    is_open = {"closes_at": After(now), "is_withdrawn": False}
    return column(session, CallRow.id, sig_id=sig_id, is_for_practices=True, **is_open)


_KEPT = Records(CallRow, calls, _NONE)
get, lock, first = _KEPT.get, _KEPT.lock, _KEPT.first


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
    if call_id and column(session, CallRow.id, sig_id=sig_id, id=call_id):
        insert_new(session, CallPracticeRow, call_id=call_id, practice_id=practice_id)


def of_practice(session: Session, practice_id: int) -> list[int]:
    """Return the ids of the calls for which a practice was written."""
    return column(session, CallPracticeRow.call_id, practice_id=practice_id)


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

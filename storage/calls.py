"""Surveys, their answers and the practices shared in response."""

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

# Practices in these statuses no longer count as answers.
_GONE = (PracticeStatus.WITHDRAWN, PracticeStatus.REJECTED)
_STALE = "Someone else has just changed this survey. See /sig ask list."
_NONE = "I can't find that survey in this group. See /sig ask list."
_CALLS = Query(Call, CallRow, "-id")
_ANSWERS = Query(
    Answer, CallAnswerRow, "said_at", cluster=(CallAnswerRow.cluster_id, *KEY)
)


def add(session: Session, sig_id: int, call: Call) -> Call:
    """Store a new survey; the caller must hold the group's lock."""
    return get(session, sig_id, insert_record(session, CallRow, call, sig_id=sig_id))


def calls(session: Session, sig_id: int, **where: Any) -> tuple[Call, ...]:
    """Return a group's surveys, optionally filtered, newest first."""
    surveys = _CALLS.all(session, sig_id=sig_id, **where)
    ids = [each.id for each in surveys]
    answers = _ANSWERS.by(session, "call_id", call_id=ids)
    shared = _practices(session, ids) if ids else {}
    return tuple(
        replace(each, answers=answers[each.id], practices=tuple(shared[each.id]))
        for each in surveys
    )


def open_calls(session: Session, sig_id: int, now: datetime) -> tuple[Call, ...]:
    """Return the open surveys, newest first."""
    return calls(session, sig_id, closes_at=After(now), is_withdrawn=False)


def open_for_practices(session: Session, sig_id: int, now: datetime) -> list[int]:
    """Return the ids of the open surveys that ask for practices."""
    is_open = {"closes_at": After(now), "is_withdrawn": False}
    return column(session, CallRow.id, sig_id=sig_id, is_for_practices=True, **is_open)


_KEPT = Records(CallRow, calls, _NONE)
get, lock, first = _KEPT.get, _KEPT.lock, _KEPT.first


def save(session: Session, call: Call) -> Call:
    """Update a survey and return it with its new version.

    Raises:
        StaleVersionError: It has been modified since it was read.
    """
    advance(session, CallRow, call, stale=_STALE, **values_of(call, CallRow))
    return replace(call, version=call.version + 1)


def say(session: Session, call_id: int, answer: Answer, *, cluster_id: int) -> None:
    """Store a cluster's answer, replacing any earlier one."""
    key = {"call_id": call_id, "cluster_id": cluster_id}
    put(session, CallAnswerRow, key, values_of(answer, CallAnswerRow))


def bring(session: Session, sig_id: int, call_id: int | None, practice_id: int) -> None:
    """Link a practice to a survey, if ``call_id`` is one of the group's."""
    if call_id and column(session, CallRow.id, sig_id=sig_id, id=call_id):
        insert_new(session, CallPracticeRow, call_id=call_id, practice_id=practice_id)


def of_practice(session: Session, practice_id: int) -> list[int]:
    """Return the ids of the surveys that a practice responds to."""
    return column(session, CallPracticeRow.call_id, practice_id=practice_id)


def _practices(
    session: Session, call_ids: Collection[int]
) -> defaultdict[int, list[Brought]]:
    """Return the practices shared for each survey, excluding drafts."""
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
    by_survey: defaultdict[int, list[Brought]] = defaultdict(list)
    for call_id, row, title, key in session.exec(query):
        by_survey[call_id].append(
            Brought(
                number=row.number or 0,
                title=title,
                cluster=key or "",
                said_at=row.submitted_at or row.created_at,
            )
        )
    return by_survey

"""Queries for a group's status; their number does not grow with the data."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime

import sqlalchemy as sa
from sqlmodel import Session, col, select

from bot.domain.actions import FINISHED, ActionStatus
from bot.domain.common.outbox import (
    LATE,
    DeliveryLogEntry,
    MessageKind,
    MessageState,
    MessageSubject,
    subject_of,
)
from bot.domain.common.permissions import REPRESENTATIVE_ROLES, Role
from bot.domain.common.references import RecordKind, label
from bot.domain.group.models import PersonState, ProposalState, Sig
from bot.domain.meetings.keys import reminder_minutes_of
from bot.domain.overview.status import (
    DELIVERY_WINDOW,
    ActionCounts,
    DeliveryStats,
    LastEdition,
    PersonRef,
    expires_soon,
)
from bot.domain.whitepaper import Snapshot
from bot.domain.whitepaper.outline import initial_paper
from storage import recommendations as recommendation_rows
from storage.common.conditions import Not
from storage.common.mapping import record_of
from storage.common.queries import Row, column, columns, pairs
from storage.group import clusters as cluster_rows
from storage.group import networks as network_rows
from storage.group import themes as theme_rows
from storage.group.members import MEMBERS
from storage.group.successions import PARTS
from storage.meetings.records import MEETINGS
from storage.practices.summaries import PracticeSummary
from storage.tables import (
    ActionItemRow,
    ClusterProposalRow,
    EditionRow,
    MeetingRow,
    OutboxRow,
    PracticeRow,
)
from storage.whitepaper import papers as paper_rows

# The number of problem deliveries listed.
_MAX_PROBLEMS = 3
_UNSENT = (MessageState.PENDING, MessageState.CLAIMED)
_LOST = (MessageState.MISSED, MessageState.FAILED)
_STATE = col(OutboxRow.state)
_IS_DELIVERY = col(OutboxRow.kind) != MessageKind.REPLY
_DUE = col(OutboxRow.due_at)
_WAITED = sa.extract("epoch", col(OutboxRow.sent_at)) - sa.extract("epoch", _DUE)
_IS_LATE = (_STATE == MessageState.SENT) & (LATE.total_seconds() < _WAITED)

_TABLES: Mapping[RecordKind, type[MeetingRow | PracticeRow]] = {
    RecordKind.MEETING: MeetingRow,
    RecordKind.PRACTICE: PracticeRow,
}


def actions(session: Session, sig_id: int, today: date) -> ActionCounts:
    """Count the action items that are not finished."""
    row = ActionItemRow
    count = sa.func.count()
    is_unowned = col(row.owner_person_id).is_(None) & col(row.owner_cluster_id).is_(
        None
    )
    query = sa.select(
        count.label("open"),
        count.filter(col(row.due_on) < today).label("overdue"),
        count.filter(col(row.status) == ActionStatus.BLOCKED).label("blocked"),
        count.filter(is_unowned).label("without_owner"),
    ).where(col(row.sig_id) == sig_id, col(row.status).not_in(FINISHED))
    return ActionCounts(**session.connection().execute(query).one()._asdict())


def last_edition(session: Session, sig_id: int) -> LastEdition | None:
    """Return the version and date of the latest edition."""
    editions = columns(session, EditionRow.label, EditionRow.as_of, sig_id=sig_id)
    return (
        LastEdition(version=editions[-1][0], as_of=editions[-1][1])
        if editions
        else None
    )


def heirs(session: Session, sig_id: int) -> Mapping[int, set[int]]:
    """Return each cluster's successor ids, by cluster id."""
    successors: defaultdict[int, set[int]] = defaultdict(set)
    for part in PARTS.rows(session, sig_id=sig_id, undone_at=None):
        successors[part.predecessor_id].add(part.successor_id)
    return successors


def light_snapshot(
    session: Session, sig: Sig, summaries: Iterable[PracticeSummary]
) -> Snapshot:
    """Return a light snapshot, without long texts, for finding the paper's gaps.

    The full snapshot gives the same result but takes several times as long to load.
    """
    return Snapshot(
        group_name=sig.name,
        objectives=sig.objectives,
        paper=paper_rows.paper(session, sig.id) or initial_paper(sig),
        themes=theme_rows.themes(session, sig.id),
        clusters=cluster_rows.clusters(session, sig.id),
        networks=network_rows.networks(session, sig.id),
        practices=tuple(summary.practice for summary in summaries),
        recommendations=recommendation_rows.all_recommendations(session, sig.id),
        meetings=MEETINGS.all(session, sig_id=sig.id),
    )


def delivery(session: Session, sig_id: int, now: datetime) -> DeliveryStats:
    """Count the last 30 days' messages: sent, late, missed, failed and pending."""
    is_pending = _STATE.in_(_UNSENT) & (now >= _DUE)
    ended = _STATE.in_((MessageState.SENT, *_LOST)) & (now - DELIVERY_WINDOW <= _DUE)
    grouping = _STATE, col(OutboxRow.reason), _IS_LATE
    query = sa.select(*grouping, sa.func.count(), sa.func.min(_DUE)).group_by(*grouping)
    query = query.where(
        col(OutboxRow.sig_id) == sig_id, _IS_DELIVERY, is_pending | ended
    )
    numbers = Counter[MessageState]()
    reasons = Counter[str]()
    late = 0
    waiting = []
    for state, reason, is_late, count, oldest in session.connection().execute(query):
        numbers[state] += count
        late += count if is_late else 0
        if state is MessageState.FAILED:
            reasons[reason or ""] += count
        if state in _UNSENT:
            waiting.append(oldest)
    stats = DeliveryStats(
        sent=numbers[MessageState.SENT],
        late=late,
        missed=numbers[MessageState.MISSED],
        failed=numbers[MessageState.FAILED],
        waiting=sum(numbers[state] for state in _UNSENT),
        waiting_since=min(waiting, default=None),
        reasons=tuple(sorted(reasons.items(), key=lambda pair: (-pair[1], pair[0]))),
    )
    if stats.is_healthy:
        return stats
    is_problem = _STATE.in_((*_LOST, *_UNSENT)) | _IS_LATE
    problems = latest(session, sig_id, now, is_problem, limit=_MAX_PROBLEMS)
    return replace(stats, problems=problems)


def lost_messages(
    session: Session, sig_id: int, now: datetime
) -> Counter[MessageState]:
    """Count the last 30 days' missed and failed messages."""
    query = select(_STATE).where(_is_logged(sig_id, now), _STATE.in_(_LOST))
    return Counter(session.exec(query).all())


def latest_lost(
    session: Session, sig_id: int, now: datetime, *, limit: int
) -> tuple[DeliveryLogEntry, ...]:
    """Return the last 30 days' missed and failed messages, newest first."""
    return latest(session, sig_id, now, _STATE.in_(_LOST), limit=limit)


def _is_logged(sig_id: int, now: datetime) -> sa.ColumnElement[bool]:
    return sa.and_(
        col(OutboxRow.sig_id) == sig_id,
        _STATE != MessageState.CANCELLED,
        _IS_DELIVERY,
        _DUE.between(now - DELIVERY_WINDOW, now),
    )


def people(
    session: Session, sig_id: int, today: date
) -> tuple[tuple[PersonRef, ...], tuple[PersonRef, ...]]:
    """Return the members without a cluster, and the guests who expire soon.

    Imported people without a Slack account are skipped, as they cannot select a
    cluster.
    """
    where = {"sig_id": sig_id, "state": PersonState.ACTIVE}
    unassigned = MEMBERS.rows(
        session, role=REPRESENTATIVE_ROLES, cluster_id=None, **where
    )
    guests = MEMBERS.rows(session, role=Role.EXTERNAL, expires_on=Not(None), **where)
    guests.sort(key=lambda row: row.expires_on)
    return (
        tuple(_person_ref(row) for row in unassigned if row.user_id),
        tuple(
            _person_ref(row) for row in guests if expires_soon(row.expires_on, today)
        ),
    )


def open_proposals(session: Session, sig_id: int) -> tuple[str, ...]:
    """Return the names of the proposed clusters awaiting a decision."""
    where = {"sig_id": sig_id, "state": ProposalState.OPEN}
    return tuple(column(session, ClusterProposalRow.name, **where))


def latest(
    session: Session,
    sig_id: int,
    now: datetime,
    *only: sa.ColumnElement[bool],
    limit: int,
) -> tuple[DeliveryLogEntry, ...]:
    """Return the messages due in the last 30 days, excluding cancelled ones."""
    query = select(OutboxRow).where(_is_logged(sig_id, now), *only)
    query = query.order_by(_DUE.desc(), col(OutboxRow.id).desc()).limit(limit)
    rows = session.exec(query.execution_options(populate_existing=True)).all()
    names = _names(session, sig_id, [subject_of(row.key) for row in rows])
    return tuple(
        record_of(
            DeliveryLogEntry,
            row,
            kind=MessageKind(row.kind),
            is_private=row.recipient[0] not in "CG",
            reference=names.get(subject_of(row.key), ""),
            minutes=reminder_minutes_of(row.key),
            reason=row.reason or "",
        )
        for row in rows
    )


def _names(
    session: Session, sig_id: int, subjects: Sequence[MessageSubject | None]
) -> Mapping[MessageSubject | None, str]:
    """Return the references (such as M-4) of the records that messages are about."""
    references: dict[MessageSubject | None, str] = {}
    for kind, table in _TABLES.items():
        ids = [s.id for s in subjects if s and s.kind is kind]
        numbered = pairs(session, table.number, table.id, sig_id=sig_id, id=ids)
        references |= {
            MessageSubject(kind=kind, id=i): label(kind, n) for n, i in numbered.items()
        }
    return references


def _person_ref(row: Row) -> PersonRef:
    description = row.title or row.role.replace("_", " ")
    return PersonRef(
        user_id=row.user_id, description=description, expires_on=row.expires_on
    )
